"""The networks that some options need. They know nothing of a video, so one set serves many."""

from dataclasses import replace

import numpy as np

from isomer.edges.edge_refiner import EdgeRefiner
from isomer.flow import create_flow
from isomer.flow.network_input import InputBuilder, NetworkInput, limit_size
from isomer.masks import Probability
from isomer.objects.filling.detail import DetailRefiner
from isomer.objects.likeness import load_describer
from isomer.options import SegmenterOptions
from isomer.pipeline.maps.inference import BatchRunner
from isomer.runtime import Runtime, create_backend
from isomer.runtime.backend import read_encoder
from isomer.runtime.backends.shared_dinov2 import FrameFeatures, SharedDinov2Backend
from isomer.runtime.machine import count_threads
from isomer.runtime.networks.sam2 import load_sam2

_DINOV2_WEIGHT = 0.4  # that its maps keep beside detail, without the tracker: it is better at what belongs to an object


class StreamNetworks:
    """Loads the networks.

    Attributes:
        preset: Values of the options, and what the model needs.
        inputs: Selects key frames, and creates the main network's inputs.
        main: Runs the main network.
        features: Has DINOv2's features of its inputs; None for a model with another encoder.
        sam: The tracker's network; None without tracking.
        describe: Reads the objects that return, to tell who is who.
        detail: Adds limbs and gaps.
        edges: Draws the edges; it loads its network when it is used.

    Raises:
        InputError: The model or the device does not exist.
    """

    def __init__(self, options: SegmenterOptions) -> None:
        preset, runtime, backend = options.preset_values, Runtime.from_options(options), options.backend
        if isinstance(backend, str):
            threads = count_threads() if preset.detail or preset.tracking else None  # else it has all cores to itself
            backend = create_backend(preset.model, backend, options.device, 1, preset.precision, threads)
        has_dinov2 = read_encoder(backend) == "dinov2"
        has_own_backend = not isinstance(options.backend, str)
        # Such a model is trained on scenes with bystanders, to leave them out; see `isomer.objects.faint_objects`.
        self.preset = replace(preset, has_faint_bystanders=has_dinov2)
        if has_dinov2 and not has_own_backend:
            preset = limit_size(preset)
        estimator = create_flow(preset.flow, runtime) if isinstance(preset.flow, str) else preset.flow
        self.inputs = InputBuilder(estimator, preset, backend.stride, options.max_step)
        self.main = BatchRunner(backend, options.batch, preset.views)
        self.features: FrameFeatures | None = None
        if isinstance(backend, SharedDinov2Backend):
            self.features = backend.features
        elif has_dinov2 and not has_own_backend:  # other backends keep theirs to themselves
            self.features = FrameFeatures(runtime)
        rough_weight = _DINOV2_WEIGHT if has_dinov2 and not preset.tracking else 0.0
        self.detail = DetailRefiner(
            preset.detail, runtime, is_parallel=bool(preset.tracking), rough_weight=rough_weight
        )
        self.sam = load_sam2(runtime) if preset.tracking else None
        self.describe = load_describer(runtime)
        self.edges = EdgeRefiner(options.edges, runtime, options.window)

    def predict(self, inputs: NetworkInput) -> Probability:
        """Return the main network's map of one frame."""
        return np.asarray(self.main.predict([inputs])[0])

    def warm_up(self, width: int, height: int) -> None:
        """Run the networks once for frames of this size, because they are compiled at their first call."""
        size = self.inputs.network_size(width, height)
        self.main.warm_up(*size)
        self.detail.warm_up()
        self.edges.warm_up()
