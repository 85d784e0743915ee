"""Sources of segmented frames: a video, which the network segments, and a project file, which has the results."""

from __future__ import annotations

import logging
from collections.abc import Callable, Generator, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from pathlib import Path

from isomer.media import FrameSource, SegmentedFrame, open_frames
from isomer.media.reading.sampling import SampledFrames
from isomer.options import SegmenterOptions, VideoOptions
from isomer.results.project import is_project
from isomer.results.project_reader import ProjectReader
from isomer.segment.pass_progress import FramesWithProgress
from isomer.segment.segmenter import Segmenter
from isomer.segment.tracking import restore_frames, segment_frames

_log = logging.getLogger(__name__)


@dataclass(frozen=True)
class SegmentedSource:
    """A video that can be segmented.

    Attributes:
        frames: Frames to segment.
        options: Options, completed with those of a project file.
        segment: Loads the model if it is needed and returns the stream of segmented frames. Its argument is called
            after each frame.
    """

    frames: FrameSource
    options: VideoOptions
    segment: Callable[[Callable[[], object]], Generator[SegmentedFrame, None, None]]


def open_source(
    path: str | Path, options: VideoOptions, image16: bool, progress: bool = False
) -> AbstractContextManager[SegmentedSource]:
    """Open a video file, a folder of images or a project file.

    Args:
        path: Path of the file or folder.
        options: Options of the run.
        image16: Whether outputs need frames with more than 8 bits per channel.
        progress: Whether to show the progress of the work before the first result: slow corrections, early passes.

    Raises:
        InputError: The file or an option is invalid.
    """
    return (_open_project if is_project(path) else _open_video)(path, options, image16, progress)


@contextmanager
def _open_video(path: str | Path, options: VideoOptions, image16: bool, progress: bool) -> Iterator[SegmentedSource]:
    source = open_frames(path, options.max_pixels, fps=options.fps, audio=options.audio, deep=image16)
    _log.debug("%s: %d x %d pixels, %s frames, %.5g a second", source.path, *source.size, source.count, source.fps)
    frames = SampledFrames(source, options.stride, options.start, options.end)

    def segment(on_frame: Callable[[], object]) -> Generator[SegmentedFrame, None, None]:
        counted = FramesWithProgress(frames, options.preset_values.passes, progress)
        return segment_frames(Segmenter(**options.as_dict(SegmenterOptions)), counted, options, on_frame)

    yield SegmentedSource(frames, options, segment)


@contextmanager
def _open_project(path: str | Path, options: VideoOptions, image16: bool, progress: bool) -> Iterator[SegmentedSource]:
    with ProjectReader(path, options, deep=image16) as project:
        options = project.project.completed(options)

        def segment(on_frame: Callable[[], object]) -> Generator[SegmentedFrame, None, None]:
            maps = project.maps(progress=progress)
            return restore_frames(project.frames(), maps, project.objects, options, on_frame)

        yield SegmentedSource(project.source, options, segment)
