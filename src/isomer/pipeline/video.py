"""Segment a video and write masks, overlays, cutouts and other outputs."""

import logging
import time
from contextlib import ExitStack
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Unpack

from isomer.errors import ArgumentError
from isomer.media import find_format, open_frames, output_paths
from isomer.media.reading.pipe import open_pipe
from isomer.media.reading.sampling import select_frames
from isomer.media.writing.format_choice import choose_formats
from isomer.media.writing.formats import find_existing, warn_unused_options
from isomer.media.writing.still import find_formats
from isomer.options import VideoOptions
from isomer.options.keywords import VideoKeywords, read_keywords, show_keywords
from isomer.pipeline.corrected import find_corrected, write_corrected
from isomer.pipeline.points import Location, check_location
from isomer.pipeline.projects import open_project, write_project
from isomer.pipeline.selection import resolve_selection
from isomer.pipeline.writing import segment_to_outputs
from isomer.storage.project import is_project
from isomer.system.damage import record_damage
from isomer.system.progress import show_progress
from isomer.system.recorded_warnings import record_warnings
from isomer.system.replacing import allow_overwriting

_log = logging.getLogger(__name__)


@dataclass(frozen=True)
class Summary:
    """Result of `segment_video`.

    Attributes:
        outputs: Files and folders written, in the order of `formats`.
        frames: Number of segmented frames.
        seconds: Time that the call took.
        frames_to_check: Indices of the frames in which a hidden object may show; None unless an output hides objects.
        replaced: Those of the outputs that have taken the place of earlier ones.
        warnings: Texts of the warnings that the call has issued or logged.
        is_damaged: Whether the outputs lack frames, because the video is damaged there.
    """

    outputs: tuple[Path, ...]
    frames: int
    seconds: float
    frames_to_check: tuple[int, ...] | None = None
    replaced: tuple[Path, ...] = ()
    warnings: tuple[str, ...] = ()
    is_damaged: bool = False


@show_keywords(VideoKeywords)
def segment_video(
    video: str | Path,
    output: str | Path | None = None,
    *,
    at: Location | None = None,
    progress: bool = False,
    overwrite: bool = False,
    **options: Unpack[VideoKeywords],
) -> Summary:
    """Segment the main object of a video and write an overlay, masks or other outputs.

    Args:
        video: Video file, folder of images or project file. A project file has results, so the network does not run.
            The corrections in `clip.isomer.json` apply to `clip.mp4` beside it too.
            `-` is standard input; a named pipe works too.
        output: File or folder to write; by default next to the video. Several formats need a folder. Without `formats`,
            its suffix, `background` and the layers choose the format. `-` is standard output.
        at: Point on the object with its time, such as `"0.42,0.55@3.2s"` or `(538, 396, 80)`, to segment this object
            instead of the main one. Whole numbers are pixels and a frame index; others are fractions and seconds.
        progress: Whether to show a progress bar on standard error.
        overwrite: Whether to replace any file but a project. Otherwise only empty files and unchanged outputs of
            Isomer are replaced, and other files are an error.
        **options: Those of `isomer.options.VideoOptions`.

    Raises:
        InputError: The video, the output or an option is invalid; no output is written.
        BrokenPipeError: The output is a pipe, and its reader has left.
    """
    with show_progress(progress), record_warnings() as recorded:
        summary = write_video(
            video, output, read_keywords("segment_video", options, VideoKeywords), at, overwrite=overwrite or None
        )
    return replace(summary, warnings=tuple(map(str, recorded)))


def write_video(
    video: str | Path,
    output: str | Path | None,
    options: VideoOptions,
    at: Location | None,
    *,
    overwrite: bool | None = None,
) -> Summary:
    """Do what `segment_video` describes, with options that have been read; for `overwrite` see `output_paths`."""
    started, options = time.perf_counter(), choose_formats(options, output)
    check_input(video, at, options)
    output_formats = list(find_formats(options).values())
    warn_unused_options(options, list(map(find_format, options.formats)))
    image16 = any(form.needs_image16 for form in output_formats)
    with allow_overwriting(overwrite), record_damage() as damaged, ExitStack() as stack:
        opened = None
        if is_project(video):
            opened = stack.enter_context(open_project(video, replace(options, start=None, end=None), image16=image16))
            frames = opened.frames
        else:
            stack.enter_context(open_pipe(video, waits=bool(at) or options.needs_all_frames or options.is_sticker))
            source = open_frames(video, options.max_pixels, fps=options.fps, audio=options.audio, deep=image16)
            _log.debug("%s: %d x %d pixels, %s frames, %.5g a second", video, *source.size, source.count, source.fps)
            frames = select_frames(source, options.stride, options.start, options.end)
        options, point = resolve_selection(frames, options, at)
        paths = output_paths(frames, output, output_formats, overwrite=overwrite)
        outputs, replaced = list(zip(output_formats, paths, strict=True)), find_existing(paths)
        if opened:
            count = write_project(opened, outputs, options)
        elif project := find_corrected(frames.path):
            count = write_corrected(project, frames, outputs, options, point)
        else:
            count = segment_to_outputs(frames, outputs, options, at=point)
    seconds = time.perf_counter() - started
    return Summary(paths, count.total, seconds, count.to_check, replaced, is_damaged=bool(damaged))


def check_input(video: str | Path, at: Location | None, options: VideoOptions) -> None:
    """Raise ArgumentError unless a video is a path, and a point goes with it and with the options."""
    if not isinstance(video, (str, Path)):
        raise ArgumentError("video", type(video).__name__, "not a path; isomer.Segmenter takes frames")
    if at and is_project(video):
        raise ArgumentError("at", at, "not for project files; use isomer correct --add")
    if at:
        check_location(at, options)
