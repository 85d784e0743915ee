"""One frame of a video: which it is, and which others are needed to segment it and to draw it as the video has it."""

from collections.abc import Callable, Sequence
from contextlib import closing
from itertools import islice
from typing import Any

import cv2
import numpy as np

from isomer.errors import ArgumentError
from isomer.flow.cuts import split_into_shots
from isomer.media import FrameSource, SegmentedFrame
from isomer.media.drawing.cover import COVER_CONTEXT
from isomer.media.frame import read_frames, seek_frames
from isomer.media.matte import SoftAlpha
from isomer.media.reading.sampling import SampledFrames, resolve_timecode
from isomer.objects.tracked_object import FrameTime
from isomer.objects.video_objects import position_of
from isomer.options import VideoOptions
from isomer.options.backgrounds import is_file
from isomer.options.object_selector import list_names, parse_time
from isomer.pipeline.outputs import SegmentedFrames, select_maps
from isomer.storage import Results

_CONTEXT = 12  # frames before and after a single one that are segmented with it, because motion tells the object


def locate_frame(frames: FrameSource, text: str | int, option: str = "frame", times: Sequence[FrameTime] = ()) -> int:
    """Return the index of the frame that is shown at a time, or at that of a point; else raise an ArgumentError.

    With the `times` of the frames, none has to be decoded.
    """
    try:
        time = parse_time(resolve_timecode(str(text), frames).rpartition("@")[2])
        if not times:
            near = seek_frames(frames, int(time.value)) if time.is_index else seek_frames(frames, time=time.value)
            times = [FrameTime(frame.index, frame.time) for frame in (*islice(frames, 1), *islice(near, 2))]
        if len(times) < 2:
            raise ValueError("after the last frame; choose an earlier one")
        return times[position_of(times, time)].index
    except ValueError as error:
        raise ArgumentError(option, text, str(error)) from None


def select_context(frames: FrameSource, options: VideoOptions, at: str | None) -> FrameSource:
    """Return the frames to segment for `frame`: those near it in its shot, and up to any point on an object."""
    selectors = [("at", at), *((name, str(value)) for name in ("keep", "drop") for value in getattr(options, name))]
    points = {text: name for name, text in selectors if text and "@" in text}
    if any(text not in (None, "all", *points) and not list_names([str(text)]) for _, text in selectors):
        return frames  # an ID or a rule such as `largest` means an object of the whole video
    indices = [locate_frame(frames, text, name) for text, name in (points | {str(options.frame): "frame"}).items()]
    reach = _CONTEXT * options.stride
    near = read_frames(frames, max(min(indices) - reach, 0), max(indices) + reach + 1)
    shots = {frame.index: shot for shot, _, frame in split_into_shots(near)}
    needed = [index for index, shot in shots.items() if shots[min(indices)] <= shot <= shots[max(indices)]]
    needed = needed if len(needed) > 1 else list(shots)  # motion needs two frames
    return SampledFrames(frames, start=needed[0], end=needed[-1])


def read_still(
    read: Callable[..., SegmentedFrames],
    source: FrameSource,
    results: Results,
    options: VideoOptions,
    index: int,
    positions: range | None,
) -> SegmentedFrames:
    """Yield the frame with an index, and those that change its image; see `write_results`."""
    position, positions = results.position_of(index), positions or range(len(results))
    shot, reach = results.shot_at(position), COVER_CONTEXT if options.hiding else 0
    shot = range(max(shot.start, positions.start), min(shot.stop, positions.stop))
    if not options.is_sticker:  # whose crop surrounds the object in all frames
        start = shot.start if options.object_place else max(position - reach, shot.start)  # a moved object stays inside
        positions = range(start, min(position + reach + 1, shot.stop))

    # The first frame sets the clock of the layers and the color of a title, and that of the shot sets the blend.
    earlier = [next(iter(source))] if options.has_layer_behind or is_file(options.background) else []
    if options.blend:
        earlier += islice(seek_frames(source, results.frame_times[shot.start].index), 1)
    for frame in earlier:
        if frame.index < results.frame_times[positions.start].index:
            nearest = results.position_of(max(frame.index, results.frame_times[0].index))
            alpha: Any = SoftAlpha(np.asarray(cv2.resize(select_maps(results, options)[nearest], frame.size), np.uint8))
            picture = None if options.hiding else results.pictures[nearest]
            yield SegmentedFrame.from_frame(frame, alpha, alpha=alpha).replace(starts_shot=True, picture=picture)
    with closing(read(results, options, positions=positions)) as segmented:
        if options.blend and positions.start > shot.start:
            yield next(segmented).replace(starts_shot=False)
        yield from segmented
