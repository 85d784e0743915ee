"""Timing of the pipeline and its stages."""

import os
import platform
import sys
import tempfile
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from importlib import metadata
from importlib.util import find_spec
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np

from isomer.cli.measuring.parts import part_timer
from isomer.errors import InputError
from isomer.media import find_format, open_frames
from isomer.media.images.resize import network_size
from isomer.media.reading.sampling import SampledFrames
from isomer.model.weights import find_checkpoint
from isomer.model.zoo import create_model
from isomer.options import SegmenterOptions, VideoOptions
from isomer.options.option_group import OptionGroup, option
from isomer.pipeline import segment_video
from isomer.pipeline.outputs import segment_frames, write_outputs
from isomer.pipeline.store import load_stream
from isomer.runtime import create_backend
from isomer.runtime.machine import processor
from isomer.system.timing import record_stages, timed

if TYPE_CHECKING:
    from isomer.model.network import Isomer

STAGES = (
    *("decode", "cuts", "flow", "flow colours", "resize", "matching", "network", "memory"),
    *("smoothing", "interpolation", "detail", "tracking", "small close-ups"),
    *("upsample", "edges", "overlay and encode", "other"),
)
"""Stages of the pipeline, in order; `system.timing` marks them there. They overlap, so it takes less than their sum.

Those from flow to smoothing run on key frames, the networks only where the memory is stale; interpolation runs on the
other frames. Matching is the flow between them.
"Overlay and encode" draws and writes any format. "Other" runs once, and is mostly the second and third pass.
"""


@dataclass(frozen=True)
class BenchmarkOptions(OptionGroup):
    """Options of a benchmark."""

    frames: int = option(72, "length of the rendered video in frames", minimum=2, maximum=10**6)
    repeats: int = option(30, "frames, after the first, on which stages are timed", minimum=1, maximum=10**6)
    rounds: int = option(3, "pipeline runs", minimum=1, maximum=10**6)


@dataclass
class Measurement:
    """Result for one configuration, with one time in seconds per repeat."""

    configuration: SegmenterOptions
    input_size: tuple[int, int]  # (width, height) of the network's input
    parameters: int | None  # number of parameters of the network; None without a checkpoint or without PyTorch
    flops: int | None  # operations of the network per frame; a multiplication and an addition are two. None as above
    key_share: float  # fraction of key frames among those on which the stages were timed, in (0, 1]
    # times of the runs of each stage (see `STAGES`)
    stages: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    # times per batch by part of the network, measured separately; empty for ONNX Runtime
    parts: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    path: list[float] = field(default_factory=list)  # times per frame of the pipeline, from video to output
    # maximum memory of the process so far and of the GPU, in bytes
    peak_memory: dict[str, int] = field(default_factory=dict)
    frames: int = 1  # number of frames on which the stages were timed

    def summary(self) -> dict[str, Any]:
        """Return the results as plain types: medians and 95th percentiles in milliseconds.

        `stages_ms` is the time per run of a stage, `stages_of_all_frames_ms` per frame of the video.
        """
        return {
            "configuration": self.configuration.as_dict(SegmenterOptions),
            "input_size": list(self.input_size),
            "parameters": self.parameters,
            "flops": self.flops,
            "key_share": round(self.key_share, 4),
            "stages_ms": {name: percentiles(self.stages[name] or [0.0]) for name in STAGES},
            "stages_of_all_frames_ms": {name: round(1000 * sum(self.stages[name]) / self.frames, 3) for name in STAGES},
            "parts_ms": {name: percentiles(times) for name, times in self.parts.items()},
            "path_ms": percentiles(self.path),
            "frames_per_second": 1 / float(np.median(self.path)),
            "peak_memory_bytes": self.peak_memory,
        }


def benchmark(
    configurations: Sequence[SegmenterOptions],
    video: str | Path,
    repeats: int = BenchmarkOptions.repeats,
    rounds: int = BenchmarkOptions.rounds,
    output_format: str = "overlay",
) -> list[Measurement]:
    """Measure configurations alternately, so that other load on the machine affects all of them alike.

    Args:
        configurations: Options to measure.
        video: Video for the pipeline; its first `repeats` + 1 frames are for the stages.
        repeats: Frames, after the first, on which the stages are timed; also runs of the parts of the network.
        rounds: Runs of the pipeline.
        output_format: Name of the format to write.

    Raises:
        InputError: An option is out of range, or the video cannot be read or has only one frame.
    """
    BenchmarkOptions(repeats=repeats, rounds=rounds)  # checks the values
    if len(list(islice(open_frames(video), 2))) < 2:
        raise InputError(f"{video}: has only one frame; motion needs at least two")
    runs = [_Run(configuration, video, output_format) for configuration in configurations]
    for run in runs:
        run.time_stages(repeats + 1)
        run.time_parts()
    for _ in range(rounds):
        for run in runs:
            run.time_pipeline()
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
    """Measures one configuration."""

    def __init__(self, configuration: SegmenterOptions, video: str | Path, output_format: str):
        self._video, self._format_name, self._format = video, output_format, find_format(output_format)
        self._options = configuration.as_dict(SegmenterOptions)
        # Without threads, stages do not slow each other.
        self._stream = load_stream(VideoOptions(**dict[str, Any](self._options, ahead=0)))
        values = configuration.preset_values
        backend = configuration.backend
        if isinstance(backend, str):
            backend = create_backend(values.model, backend, configuration.device, precision=values.precision)
        self._backend = backend
        size = network_size(*open_frames(video).size, values.size, self._backend.stride)
        parameters = flops = None
        model = values.model
        if isinstance(model, (str, Path)) and find_checkpoint(model) and find_spec("torch"):
            network = create_model(model)
            parameters = sum(p.numel() for p in network.parameters())
            flops = count_flops(network, size)
        self.result = Measurement(configuration, size, parameters, flops, key_share=1)

    def time_stages(self, count: int) -> None:
        """Run the pipeline on at most so many frames, one stage at a time."""
        self._write(2)  # compiles the networks
        with record_stages() as stages, timed("other"):
            self.result.frames = self._write(count)
        self.result.stages = stages
        self.result.key_share = 1 - len(stages["interpolation"]) / self.result.frames

    def _write(self, count: int) -> int:
        frames = SampledFrames(open_frames(self._video, deep=self._format.needs_image16), end=count - 1)
        options = VideoOptions(**self._options)
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
            output = self._format, Path(folder) / f"clip{self._format.suffix}"
            return write_outputs(frames, segment_frames(frames, options, self._stream), [output], options).total

    def time_parts(self) -> None:
        """Run the network alone, because timing its parts slows it down."""
        configuration, (width, height) = self.result.configuration, self.result.input_size
        blank = np.zeros((configuration.batch * configuration.preset_values.views, height, width, 3), np.uint8)
        time_parts = part_timer(self._backend, blank.shape)
        time_parts(blank, blank)  # the first run is slow
        for _ in range(self.result.frames - 1):
            for part, seconds in time_parts(blank, blank).items():
                self.result.parts[part].append(seconds)

    def time_pipeline(self) -> None:
        """Run the pipeline on the whole video, as the command does."""
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
            summary = segment_video(self._video, folder, formats=[self._format_name], **self._options)
        self.result.path.append(summary.seconds / summary.frames)
        self.result.peak_memory = _peak_memory()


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
