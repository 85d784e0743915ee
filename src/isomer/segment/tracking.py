"""Segmented frames with tracked objects, from the network or from stored probability maps."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.files import FileTransaction
from isomer.flow import Flow
from isomer.flow.backward import add_backward_flow
from isomer.media import Frame, SegmentedFrame, open_frames
from isomer.media.images.files import check_image_suffix, write_image
from isomer.media.reading.sampling import SampledFrames
from isomer.media.writing.stream import warn_if_empty
from isomer.objects.contact_sheet import contact_sheet
from isomer.objects.tracked_object import TrackedObject
from isomer.objects.video_objects import VideoObjects
from isomer.objects.video_tracker import VideoTracker
from isomer.options import SegmenterOptions, VideoOptions, parse_crop
from isomer.prefetch import prefetch
from isomer.progress import Progress
from isomer.results.project import SUFFIX, is_project
from isomer.results.project_reader import ProjectReader, refuse_other_results
from isomer.results.project_writer import create_project, relative_video_path
from isomer.segment.edges.stream import refine_edges
from isomer.segment.key_frames import Prediction
from isomer.segment.pass_progress import FramesWithProgress
from isomer.segment.segmenter import Segmenter, upsample_predictions
from isomer.spool import Spool, probability_from_uint8, probability_to_uint8

_LOWEST_THRESHOLD = 0.1
"""Lowest probability at which the network may have found an object."""


def segment_frames(
    segmenter: Segmenter,
    frames: Iterable[Frame],
    options: VideoOptions,
    on_frame: Callable[[], object] = lambda: None,
) -> Generator[SegmentedFrame, None, None]:
    """Yield the segmented frames of a video, with the selected objects only.

    Args:
        segmenter: Segments the frames.
        frames: Frames of the video; read twice if objects are tracked.
        options: Options of tracking, edges and the threshold.
        on_frame: Called after each frame that the network has processed.

    Raises:
        ArgumentError: `keep` or `drop` names an object that does not exist.
    """
    if options.needs_tracking:
        with VideoTracker(options.threshold) as tracker, Spool(np.uint8) as maps:
            objects = track_video(segmenter, frames, maps, tracker, on_frame)
            yield from restore_frames(frames, maps, objects, options)
        return
    with closing(segmenter(frames)) as segmented_frames:
        for frame in _warn_if_empty(segmented_frames, options.threshold, frames):
            yield frame
            del frame
            on_frame()


def _warn_if_empty(
    segmented_frames: Iterable[SegmentedFrame], threshold: float, source: Iterable[Frame]
) -> Generator[SegmentedFrame, None, None]:
    path = getattr(source, "path", None)
    return warn_if_empty(segmented_frames, threshold, path.name if path else "video", _LOWEST_THRESHOLD)


def track_video(
    segmenter: Segmenter,
    frames: Iterable[Frame],
    maps: Spool[np.uint8],
    tracker: VideoTracker,
    on_frame: Callable[[], object] = lambda: None,
) -> VideoObjects:
    """Segment a video, store its probability maps and return its objects.

    Args:
        segmenter: Segments the frames.
        frames: Frames of the video.
        maps: Receives the probability maps times 255, uint8 [h, w], one per frame.
        tracker: Tracks the objects.
        on_frame: Called after each frame.
    """

    def predict() -> Iterator[tuple[SegmentedFrame, Flow | None]]:
        with closing(segmenter.predict_maps(frames)) as predictions:
            for frame, probability, flow in predictions:
                stored = probability_to_uint8(probability)
                maps.append(stored)
                yield SegmentedFrame.from_frame(frame, probability_from_uint8(stored)), flow
                on_frame()

    return tracker.track(predict())


def restore_frames(
    frames: Iterable[Frame],
    maps: Iterable[NDArray[np.uint8]],
    objects: VideoObjects | None,
    options: VideoOptions,
    on_frame: Callable[[], object] = lambda: None,
) -> Generator[SegmentedFrame, None, None]:
    """Yield the segmented frames of a video from stored probability maps, with the selected objects only.

    Args:
        frames: Frames of the video.
        maps: Probability maps times 255, uint8 [h, w] of any size, one per frame.
        objects: Objects of the video; None if the outputs need no objects.
        options: Options of objects, edges and the threshold.
        on_frame: Called after each frame.

    Raises:
        ArgumentError: `keep` or `drop` names an object that does not exist.
    """
    selected = objects.select(options.keep, options.drop) if objects else None

    def restore() -> Iterator[Prediction]:
        for position, (frame, stored) in enumerate(zip(frames, maps, strict=True)):
            probability = probability_from_uint8(stored)
            if objects:
                probability = objects.remove_unselected(position, probability, selected)
            yield Prediction(frame, probability, None)

    window = None if options.crop is None else parse_crop(str(options.crop))
    upsampled = upsample_predictions(restore())
    if options.edges == "matte":
        upsampled = add_backward_flow(frame for frame, _ in upsampled)
    segmented: Iterator[SegmentedFrame] = (frame for frame, _ in refine_edges(upsampled, options.edges, window))
    if objects:
        segmented = objects.add_labels(segmented, options.threshold, selected)
    with closing(prefetch(segmented, options.ahead)) as stream:
        if objects and objects.objects and selected is not None and not selected:
            warnings.warn("keep and drop leave no object", stacklevel=2)
            checked = stream
        else:
            checked = _warn_if_empty(stream, options.threshold, frames)
        for frame in checked:
            yield frame if options.objects else replace(frame, labels=None)
            del frame
            on_frame()


def find_objects(
    video: str | Path,
    options: VideoOptions,
    out: str | Path | None = None,
    sheet: str | Path | None = None,
    *,
    progress: bool = False,
) -> Sequence[TrackedObject]:
    """Return the objects of a video or of a project file.

    Args:
        video: Video file, folder of images or project file.
        options: Options of the segmentation; those of a project file cannot change.
        out: Project file to write, `<name>.isomer.json`; None for no file.
        sheet: Contact sheet to write, a PNG; None for no file.
        progress: Whether to show a progress bar on standard error.

    Raises:
        InputError: The video or an option is invalid, or a file cannot be written.
    """
    if out is not None and not is_project(out):
        raise InputError(f"{out}: a project's name ends in {SUFFIX}; choose another")
    if sheet is not None:
        check_image_suffix(sheet)
    if is_project(video):
        if out is not None:
            raise InputError(f"{video}: a project already; copy its two files to keep another")
        with ProjectReader(video, options) as project:
            refuse_other_results(options, project.project, ("threshold",))
            project.maps(progress=progress)  # applies the corrections to the objects
            if sheet is not None:
                write_image(sheet, contact_sheet(project.objects, project.frames()))
            return project.objects.objects
    frames = SampledFrames(
        open_frames(video, options.max_pixels, fps=options.fps), options.stride, options.start, options.end
    )
    with FileTransaction() as transaction, VideoTracker(options.threshold) as tracker, Spool(np.uint8) as maps:
        with Progress(frames.count, "frame", shown=progress) as bar:
            segmenter = Segmenter(**options.as_dict(SegmenterOptions))
            counted = FramesWithProgress(frames, options.preset_values.passes, progress)
            objects = track_video(segmenter, counted, maps, tracker, bar.step)
        if out is not None:
            path = Path(out)
            create_project(
                path, transaction, frames, relative_video_path(path.parent, frames.path), options, objects, maps
            )
        if sheet is not None:
            write_image(sheet, contact_sheet(objects, frames))
        return objects.objects
