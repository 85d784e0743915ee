"""Segment a video into its results: the command, a batch and the server all do it here."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import closing

from isomer.flow import Flow
from isomer.flow.backward import add_backward_flow
from isomer.media import Frame, FrameSource
from isomer.networks.detector import load_detector
from isomer.objects.tracked_object import FrameTime
from isomer.objects.video_tracker import VideoTracker
from isomer.options import SegmenterOptions, VideoOptions
from isomer.pipeline.detection import detect_to_results
from isomer.progress import Progress
from isomer.results import Results
from isomer.runtime import Runtime
from isomer.segment import Segmenter
from isomer.segment.pass_progress import FramesWithProgress
from isomer.spool import probability_from_uint8
from isomer.tracking.session import Session


def segment_to_results(
    segmenter: Segmenter,
    frames: Iterable[Frame],
    results: Results,
    on_frame: Callable[[Frame], object] = lambda frame: None,
) -> None:
    """Segment a video, store its maps, and give its objects their IDs.

    Args:
        segmenter: Segments the frames.
        frames: Frames of the video.
        results: Empty results, which receive the maps, the objects and the cuts.
        on_frame: Called with each frame as soon as its maps are the last ones of `results`.
    """

    def store() -> Iterator[tuple[Frame, Flow | None]]:
        for frame, values, main_values, flow in stream:
            results.append(FrameTime(frame.index, frame.time), values, main_values)
            on_frame(frame)
            yield frame, flow

    with closing(segmenter.predict_stored_maps(frames)) as stream:
        _identify(store(), results)


def create_results(
    frames: FrameSource, options: VideoOptions, progress: bool = False, *, only_selected: bool = False
) -> Results:
    """Load the networks and segment a video into temporary results.

    Args:
        frames: Frames of the video.
        options: Options of the segmentation.
        progress: Whether to show a bar on standard error.
        only_selected: Whether the results may lack the objects that outputs with these options do not show.
    """
    results = Results(threshold=options.threshold)
    if options.uses_detector:
        load_detector(Runtime.from_options(options))  # its download has a bar of its own
        with Progress(frames.count, "frame", shown=progress) as bar:
            detect_to_results(frames, results, options, on_progress=bar.advance_to, only_selected=only_selected)
        return results
    segmenter = Segmenter(**options.as_dict(SegmenterOptions))
    with Progress(frames.count, "frame", shown=progress) as bar:
        counted = FramesWithProgress(frames, options.preset_values.passes, progress)
        segment_to_results(segmenter, counted, results, lambda _: bar.step())
    return results


def open_session(frames: FrameSource, results: Results, options: VideoOptions) -> Session:
    """Return a session that corrects results."""
    return Session(frames, results, detail=options.preset_values.detail, runtime=Runtime.from_options(options))


def finish_tracking(session: Session, progress: bool = False) -> None:
    """Carry the corrections of a session to all frames; `progress` shows a bar on standard error."""
    with Progress(session.pending, "frame", shown=progress and session.pending > 0) as bar:
        for _ in session.track():
            bar.step()


def identify_objects(frames: Iterable[Frame], results: Results) -> None:
    """Find the cuts of a video, and give IDs to the objects in maps that `results` has from elsewhere."""
    _identify(add_backward_flow(frames), results)


def _identify(frames: Iterable[tuple[Frame, Flow | None]], results: Results) -> None:
    """Store objects and cuts; each frame comes with the flow to the one before, or None at the start of a shot."""
    cuts = []
    with VideoTracker(results.threshold) as tracker:
        for position, (frame, flow) in enumerate(frames):
            tracker.add(frame, probability_from_uint8(results.maps[position]), flow)
            if position and flow is None:
                cuts.append(position)
        results.set_objects(tracker.objects(), cuts)
