"""The segmented frames of a video or of its project, with its corrections, for a program that needs arrays."""

from collections.abc import Generator
from contextlib import closing
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Unpack

from isomer.media import FrameSource, RenderOptions, SegmentedFrame, open_frames
from isomer.media.drawing.rendering import render_matte
from isomer.media.matte import SoftAlpha
from isomer.media.reading.avif import AVIFSource
from isomer.media.reading.folder import FolderSource
from isomer.media.reading.sampling import select_frames
from isomer.media.reading.video import VideoSource
from isomer.media.reading.webp import WebPSource
from isomer.options import VideoOptions
from isomer.options.keywords import ArrayKeywords, read_keywords, show_keywords
from isomer.pipeline.corrected import correct_other_results, find_corrected, has_requested_masks
from isomer.pipeline.outputs import SegmentedFrames, read_results
from isomer.pipeline.points import Location
from isomer.pipeline.projects import open_project, select_in_project
from isomer.pipeline.selection import open_selection, resolve_selection
from isomer.pipeline.video import check_input
from isomer.storage.project import is_project
from isomer.system.progress import show_progress


@show_keywords(ArrayKeywords)
def read_segmented(
    video: str | Path, *, at: Location | None = None, progress: bool = False, **options: Unpack[ArrayKeywords]
) -> Generator[SegmentedFrame]:
    """Yield the frames of a video with the masks and the alpha that `segment_video` would write.

    The whole video is segmented before the first frame comes, and memory does not grow with its length.

    Args:
        video: Video file, folder of images or project file. The corrections in `clip.isomer.json` apply to `clip.mp4`
            beside it too.
        at: Point on the object to segment instead of the main one, as for `segment_video`.
        progress: Whether to show a progress bar on standard error.
        **options: Those of `isomer.options.VideoOptions` that decide the masks.

    Raises:
        InputError: The video or an option is invalid.
    """
    chosen = read_keywords("read_segmented", options, ArrayKeywords)
    check_input(video, at, chosen)
    if is_project(video):
        return _read_project(Path(video), chosen, progress=progress)
    source = open_frames(video, chosen.max_pixels, fps=chosen.fps, deep=True)
    frames = select_frames(source, chosen.stride, chosen.start, chosen.end)
    return read_video(frames, find_corrected(source.path), chosen, at, progress)


def find_corrections(frames: object) -> Path | None:
    """Return the project file with the corrections of some frames, if they are a whole video from `open_frames`."""
    if isinstance(frames, (VideoSource, FolderSource, WebPSource, AVIFSource)):
        return find_corrected(frames.path)
    return None


def read_video(
    frames: FrameSource, project: Path | None, options: VideoOptions, at: Location | None = None, progress: bool = False
) -> SegmentedFrames:
    """Yield the segmented frames of a video, with the corrections of its project file if it has one."""
    if project and not at and has_requested_masks(project, options):
        yield from _read_project(project, options, frames.path, progress)
        return
    options, point = resolve_selection(frames, options, at)
    correct = partial(correct_other_results, project, frames.path) if project else None
    with show_progress(progress), open_selection(frames, options, None, point, correct) as selection:
        yield from _add_alpha(read_results(*selection, progress), selection.options)


def _read_project(
    path: Path, options: VideoOptions, video: Path | None = None, progress: bool = False
) -> SegmentedFrames:
    whole = replace(options, start=None, end=None)
    with open_project(path, whole, video=video, image16=True, progress=progress) as opened:
        _, positions = opened.select_excerpt(options.start, options.end)
        with select_in_project(opened, options) as selection:
            yield from _add_alpha(read_results(*selection, progress, positions=positions), selection.options)


def _add_alpha(frames: SegmentedFrames, options: VideoOptions) -> SegmentedFrames:
    """Yield frames with the alpha of a matte, which depends on the threshold and on the input's own alpha."""
    render_options = RenderOptions(threshold=options.threshold)
    with closing(frames):
        for frame in frames:
            yield frame.replace(alpha=SoftAlpha(render_matte(frame, render_options)))
