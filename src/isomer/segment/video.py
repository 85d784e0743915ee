"""Segment a video and write masks, overlays, cutouts and other outputs."""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from isomer.errors import ArgumentError
from isomer.flow import FlowEstimator
from isomer.media import RenderOptions, find_format, open_outputs, output_paths
from isomer.media.writing.formats import warn_unused_options
from isomer.media.writing.stream import write_frames
from isomer.option_group import document_options
from isomer.options import VideoOptions
from isomer.progress import Progress
from isomer.segment.sources import open_source

if TYPE_CHECKING:
    from isomer.model.network import Isomer
    from isomer.runtime import Backend


@dataclass(frozen=True)
class Summary:
    """Result of `segment_video`.

    Attributes:
        outputs: Files and folders written, in the order of `formats`.
        frames: Number of segmented frames.
        seconds: Time from the first frame read to the last output closed.
    """

    outputs: tuple[Path, ...]
    frames: int
    seconds: float


@document_options(VideoOptions)
def segment_video(  # noqa: D417 (`document_options` adds the options)
    video: str | Path,
    output: str | Path | None = None,
    *,
    formats: Sequence[str] = VideoOptions.formats,
    quality: str = VideoOptions.quality,
    model: str | Path | Isomer | None = VideoOptions.model,
    size: int | None = VideoOptions.size,
    backend: str | Backend = VideoOptions.backend,
    device: str = VideoOptions.device,
    flow: str | FlowEstimator | None = VideoOptions.flow,
    max_step: int = VideoOptions.max_step,
    key_interval: int | None = VideoOptions.key_interval,
    views: int | None = VideoOptions.views,
    smoothing: float | None = VideoOptions.smoothing,
    passes: int | None = VideoOptions.passes,
    detail: int | None = VideoOptions.detail,
    precision: str | None = VideoOptions.precision,
    edges: str = VideoOptions.edges,
    crop: str | Sequence[int] | None = VideoOptions.crop,
    batch: int = VideoOptions.batch,
    ahead: int = VideoOptions.ahead,
    threshold: float = VideoOptions.threshold,
    fill_holes: bool = VideoOptions.fill_holes,
    min_area: int = VideoOptions.min_area,
    grow: int = VideoOptions.grow,
    shrink: int = VideoOptions.shrink,
    feather: float = VideoOptions.feather,
    stride: int = VideoOptions.stride,
    objects: bool = VideoOptions.objects,
    keep: Sequence[str | int] = VideoOptions.keep,
    drop: Sequence[str | int] = VideoOptions.drop,
    background: str | Path = VideoOptions.background,
    fit: str = VideoOptions.fit,
    premultiplied: bool = VideoOptions.premultiplied,
    audio: bool = VideoOptions.audio,
    max_pixels: int = VideoOptions.max_pixels,
    start: str | int | None = VideoOptions.start,
    end: str | int | None = VideoOptions.end,
    fps: str | float | None = VideoOptions.fps,
    at: str | None = None,
    progress: bool = False,
) -> Summary:
    """Segment the main object of a video and write an overlay, masks or other outputs.

    Args:
        video: Video file, folder of images or project file. A project file has results, so the network does not run.
        output: File or folder to write; by default next to the video. Several formats need a folder.
        options: see `isomer.options.VideoOptions`, a keyword each.
        at: Point on the object with its time, such as `0.42,0.55@3.2s`, to segment this object instead of the main one.
        progress: Whether to show a progress bar on standard error.

    Raises:
        InputError: The video, the output or an option is invalid; no output is written.
    """
    options = VideoOptions.from_dict(locals())
    if not isinstance(video, (str, Path)):
        raise ArgumentError("video", type(video).__name__, "not a path; isomer.Segmenter takes frames")
    if at:
        from isomer.segment.pointing import segment_object_at  # which needs this module

        return segment_object_at(video, output, at, options, progress=progress)
    output_formats = [find_format(name) for name in dict.fromkeys(formats)]
    warn_unused_options(options, output_formats)
    with ExitStack() as stack:
        image16 = any(form.needs_image16 for form in output_formats)
        source = stack.enter_context(open_source(video, options, image16, progress))
        paths = output_paths(source.frames, output, output_formats)
        render_options = RenderOptions.from_options(source.options, source.frames)
        outputs = zip(output_formats, paths, strict=True)
        writers = stack.enter_context(open_outputs(outputs, source.frames, render_options))
        segmented_frames = source.segment(lambda: bar.step())  # slow corrections show their own progress first
        bar = stack.enter_context(Progress(source.frames.count, "frame", shown=progress))
        started = time.perf_counter()
        count = write_frames(segmented_frames, writers)
    return Summary(paths, count, time.perf_counter() - started)
