"""Timing of the pipeline and its stages."""

from __future__ import annotations

import os
import platform
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import partial
from importlib import metadata
from importlib.util import find_spec
from itertools import cycle, islice, pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

import numpy as np
from numpy.typing import NDArray

from isomer.benchmark.parts import part_timer
from isomer.errors import InputError
from isomer.flow import create_flow, flow_to_image, select_key_frames
from isomer.flow.correspondence import KeyFrameMatcher
from isomer.flow.interpolation import interpolate
from isomer.flow.warp import resize_map
from isomer.media import OUTPUT_FORMATS, Frame, SegmentedFrame, open_frames, open_output
from isomer.media.images.resize import downscale, network_size, resize_image
from isomer.model.weights import find_checkpoint
from isomer.model.zoo import create_model
from isomer.objects.detail import DetailRefiner
from isomer.option_group import OptionGroup, option
from isomer.options import SegmenterOptions
from isomer.pipeline import segment_video
from isomer.runtime import Runtime, create_backend
from isomer.runtime.machine import processor
from isomer.segment.edges.stream import refine_edges
from isomer.segment.key_frames import KeyFrame
from isomer.segment.segmenter import Segmenter
from isomer.segment.smoothing import smooth

if TYPE_CHECKING:
    from isomer.model.network import Isomer

T = TypeVar("T")

_KEY_FRAME_STAGES = ("flow", "flow colours", "resize", "network", "smoothing")
STAGES = ("decode", *_KEY_FRAME_STAGES, "interpolation", "detail", "upsample", "edges", "overlay and encode")
"""Stages of the pipeline, in order. They overlap, so the pipeline takes less than their sum.

Five stages process key frames only, interpolation the other frames. Smoothing and interpolation include their flow.
"""


@dataclass(frozen=True)
class BenchmarkOptions(OptionGroup):
    """Options of a benchmark."""

    frames: int = option(72, "length of the rendered video in frames", minimum=2, maximum=10**6)
    repeats: int = option(30, "runs per stage", minimum=1, maximum=10**6)
    rounds: int = option(3, "pipeline runs", minimum=1, maximum=10**6)


@dataclass
class Measurement:
    """Result for one configuration, with one time in seconds per repeat."""

    configuration: SegmenterOptions
    input_size: tuple[int, int]  # (width, height) of the network's input
    parameters: int | None  # number of parameters of the network; None without a checkpoint or without PyTorch
    flops: int | None  # operations of the network per frame; a multiplication and an addition are two. None as above
    key_share: float  # fraction of key frames in the video, in (0, 1]
    # times per frame by stage (see `STAGES`); for the network, times per batch divided by its frames
    stages: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    # times per batch by part of the network, measured separately; empty for ONNX Runtime
    parts: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    path: list[float] = field(default_factory=list)  # times per frame of the pipeline, from video to overlay
    # maximum memory of the process so far and of the GPU, in bytes
    peak_memory: dict[str, int] = field(default_factory=dict)

    def summary(self) -> dict[str, Any]:
        """Return the results as plain types: medians and 95th percentiles in milliseconds.

        `stages_ms` is the time per processed frame, `stages_of_all_frames_ms` per frame of the video.
        """
        return {
            "configuration": self.configuration.as_dict(SegmenterOptions),
            "input_size": list(self.input_size),
            "parameters": self.parameters,
            "flops": self.flops,
            "key_share": round(self.key_share, 4),
            "stages_ms": {name: percentiles(self.stages[name]) for name in STAGES},
            "stages_of_all_frames_ms": {
                name: round(1000 * float(np.median(self.stages[name])) * self._fraction(name), 3) for name in STAGES
            },
            "parts_ms": {name: percentiles(times) for name, times in self.parts.items()},
            "path_ms": percentiles(self.path),
            "frames_per_second": 1 / float(np.median(self.path)),
            "peak_memory_bytes": self.peak_memory,
        }

    def _fraction(self, stage: str) -> float:
        """Return the fraction of frames that a stage processes."""
        if stage == "interpolation":
            return 1 - self.key_share
        return self.key_share if stage in _KEY_FRAME_STAGES else 1.0


def benchmark(
    configurations: Sequence[SegmenterOptions],
    video: str | Path,
    repeats: int = BenchmarkOptions.repeats,
    rounds: int = BenchmarkOptions.rounds,
) -> list[Measurement]:
    """Measure configurations alternately, so that other load on the machine affects all of them alike.

    Args:
        configurations: Options to measure.
        video: Video for the pipeline; its first `repeats` + 1 frames are for the stages.
        repeats: Runs per stage.
        rounds: Runs of the pipeline.

    Raises:
        InputError: An option is out of range, or the video cannot be read or has only one frame.
    """
    BenchmarkOptions(repeats=repeats, rounds=rounds)  # checks the values
    for configuration in configurations:
        Segmenter(**configuration.as_dict(SegmenterOptions))  # reports bad options now, not at the end
    frames = list(islice(open_frames(video), repeats + 1))
    if len(frames) < 2:
        raise InputError(f"{video}: has only one frame; motion needs at least two")
    width, height = open_frames(video).size
    runs = [_Run(configuration, video, (width, height)) for configuration in configurations]
    for source, target in pairwise(frames):
        for run in runs:
            run.time_stages(source, target)
    for run in runs:
        run.time_decoding(video, len(frames))
        run.time_encoding(video, frames)
    for _ in range(rounds):
        for run in runs:
            run.time_pipeline(video)
    return [run.result for run in runs]


def machine() -> dict[str, Any]:
    """Return the processor, GPU, system and versions of this machine."""
    return {
        "processor": processor(),
        "cores": os.cpu_count(),
        "gpu": _gpu(),
        "system": platform.platform(),
        "python": platform.python_version(),
        "versions": {name: metadata.version(name) for name in ("openvino", "onnxruntime", "torch") if find_spec(name)},
        "load": os.getloadavg()[0] if hasattr(os, "getloadavg") else None,
    }


def percentiles(times: Sequence[float]) -> dict[str, float]:
    """Return the median and the 95th percentile of seconds, in milliseconds."""
    median, p95 = np.percentile(times, (50, 95)) * 1000
    return {"median": round(float(median), 3), "p95": round(float(p95), 3)}


class _Run:
    """Measures one configuration; creating it includes the warm-up."""

    def __init__(self, configuration: SegmenterOptions, video: str | Path, frame_size: tuple[int, int]):
        values = configuration.preset_values
        self._backend = create_backend(
            values.model, configuration.backend, configuration.device, precision=values.precision
        )
        self._size = network_size(*frame_size, values.size, self._backend.stride)
        parameters = flops = None
        model = values.model
        if isinstance(model, (str, Path)) and find_checkpoint(model) and find_spec("torch"):
            network = create_model(model)
            parameters = sum(p.numel() for p in network.parameters())
            flops = count_flops(network, self._size)
        runtime = Runtime(configuration.backend, configuration.device, values.precision)
        self._flow = create_flow(values.flow, runtime) if isinstance(values.flow, str) else values.flow
        frames = select_key_frames(
            open_frames(video),
            self._flow,
            configuration.max_step,
            key_interval=values.key_interval,
            is_sparse=values.detail > 0,
        )
        key_share = float(np.mean([bool(frame.flows) for frame in frames]))
        self.result = Measurement(configuration, self._size, parameters, flops, key_share)
        images = configuration.batch * values.views
        blank = np.zeros((images, self._size[1], self._size[0], 3), np.uint8)
        self._parts = part_timer(self._backend, blank.shape)
        self._add_detail = DetailRefiner(values.detail, runtime)
        self._add_detail.warm_up()
        for _ in range(3):
            self._backend(blank, blank)
            self._parts(blank, blank)

    def time_stages(self, source: Frame, target: Frame) -> None:
        """Run each stage between decoding and encoding once."""
        batch, views = self.result.configuration.batch, self.result.configuration.preset_values.views
        pairs = [(source, target), (target, source)][:views]  # two or more views use backward flow too
        flows = self._time("flow", lambda: [self._flow(*pair) for pair in pairs])
        colors = self._time("flow colours", lambda: [flow_to_image(flow) for flow in islice(cycle(flows), views)])
        image, *flow_images = self._time(
            "resize",
            lambda: [downscale(source.image, self._size), *(resize_image(flow, self._size) for flow in colors)],
        )
        inputs = np.stack([image] * batch * views), np.stack(flow_images * batch)
        maps = self._time("network", partial(self._backend, *inputs), batch)
        self._time("smoothing", partial(self._smooth, source, target, maps[0]))
        matcher = KeyFrameMatcher(self.result.configuration.preset_values.size)
        gray_images = matcher.gray(source), matcher.gray(target)
        self._time(
            "interpolation", lambda: list(interpolate(maps[0], maps[0], [matcher.between(source, 0.5, *gray_images)]))
        )
        neighbors = [matcher.link(*gray_images)] * 2
        refined = self._time("detail", partial(self._add_detail, source.image, maps[0], neighbors))
        probability = self._time("upsample", partial(resize_map, refined, *source.image.shape[:2]))
        segmented_frames = [
            (SegmentedFrame.from_frame(frame, probability), flow)
            for frame, flow in ((source, None), (target, flows[0]))
        ]
        self._time("edges", lambda: list(refine_edges(segmented_frames, self.result.configuration.edges)), 2)
        for part, seconds in self._parts(*inputs).items():
            self.result.parts[part].append(seconds)

    def _smooth(self, source: Frame, target: Frame, probability: NDArray[np.float32]) -> None:
        weight = self.result.configuration.preset_values.smoothing
        if not weight:
            return
        matcher = KeyFrameMatcher(self.result.configuration.preset_values.size)
        key_frames = [KeyFrame(frame, None, matcher([], frame, frame is source), []) for frame in (source, target)]
        for _ in smooth([(key_frame, probability) for key_frame in key_frames], weight):  # each has one neighbor
            pass

    def time_decoding(self, video: str | Path, count: int) -> None:
        frames = iter(open_frames(video))
        for _ in range(count):
            self._time("decode", partial(next, frames))

    def time_encoding(self, video: str | Path, frames: Sequence[Frame]) -> None:
        probability = _disc(*open_frames(video).size)
        with (
            tempfile.TemporaryDirectory() as folder,
            open_output(OUTPUT_FORMATS["overlay"], Path(folder) / "overlay.mp4", open_frames(video)) as writer,
        ):
            for frame in frames:
                self._time("overlay and encode", partial(writer.write, SegmentedFrame.from_frame(frame, probability)))

    def time_pipeline(self, video: str | Path) -> None:
        options = self.result.configuration.as_dict(SegmenterOptions)
        with tempfile.TemporaryDirectory() as folder:
            summary = segment_video(video, Path(folder) / "overlay.mp4", **options)
        self.result.path.append(summary.seconds / summary.frames)
        self.result.peak_memory = _peak_memory()

    def _time(self, stage: str, work: Callable[[], T], frames: int = 1) -> T:
        start = time.perf_counter()
        result = work()
        self.result.stages[stage].append((time.perf_counter() - start) / frames)
        return result


def _disc(width: int, height: int) -> NDArray[np.float32]:
    """Return a probability map with a disc, whose outline the overlay draws."""
    y, x = np.ogrid[:height, :width]
    return np.asarray(np.hypot(x - width / 2, y - height / 2) < height / 4, np.float32)


def count_flops(network: Isomer, size: tuple[int, int]) -> int:
    """Count the operations for one image of (width, height); a multiplication and an addition are two."""
    import torch
    from torch.utils.flop_counter import FlopCounterMode

    image = torch.zeros(1, 3, size[1], size[0])
    with FlopCounterMode(display=False) as counter:
        network.requires_grad_(False)(image, image)
    return int(counter.get_total_flops())


def _peak_memory() -> dict[str, int]:
    peak = {}
    if sys.platform != "win32":
        import resource

        unit = 1 if sys.platform == "darwin" else 1024
        peak["process"] = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * unit
    if "torch" in sys.modules:
        import torch

        if torch.cuda.is_available():
            peak["gpu"] = torch.cuda.max_memory_allocated()
    return peak


def _gpu() -> str | None:
    """Return the name of PyTorch's default GPU, or None."""
    if not find_spec("torch"):
        return None
    import torch

    return torch.cuda.get_device_name() if torch.cuda.is_available() else None
