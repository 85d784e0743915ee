"""The viewport of each frame, for outputs of another shape."""

from bisect import bisect_left
from contextlib import closing

import numpy as np

from isomer import opencv
from isomer.masks import Mask, Probability, Window, find_window, join_windows, window_box, window_size
from isomer.media.frame import (
    FrameSource,
    Presentation,
    Source,
    SourceView,
    get_presentation,
    pixel_aspect,
    read_frames,
)
from isomer.objects.camera_operator import plan_path
from isomer.options import VideoOptions
from isomer.options.values import parse_aspect
from isomer.pipeline.outputs import SegmentedFrames, select_maps
from isomer.runtime import Runtime
from isomer.runtime.networks.heads import CELLS, find_heads
from isomer.storage import Results
from isomer.storage.stored_parts import StoredWork
from isomer.system.fingerprint import fingerprint

_CONTEXT = 32  # the margin around an object in which heads are sought is the mask's longer side divided by this


def crop_source(source: Source, results: Results, options: VideoOptions) -> Source:
    """Return the properties of a source whose pictures are cropped as little as possible to the options' aspect."""
    if options.aspect is None:
        return source
    width, height = window_size(_join_pictures(source, results))
    ratio = parse_aspect(str(options.aspect)) / pixel_aspect(source)
    fitting = (max(2 * round(side / 2), 2) for side in (height * ratio, width / ratio))  # videos need even sides
    if (size := tuple(map(min, (width, height), fitting, strict=True))) == source.size:
        return source
    # A part of a 360-degree or stereo video is a flat one.
    return SourceView(source, size=size, presentation=Presentation(get_presentation(source).field_order))


def _join_pictures(source: Source, results: Results) -> Window:
    """Return the rows and columns inside the bars that all frames have; with bars, their limits are even."""
    if not all(results.pictures):
        return slice(0, source.size[1]), slice(0, source.size[0])
    joined = join_windows([picture for picture in results.pictures if picture])
    rows, columns = (slice(side.start + side.start % 2, side.stop - side.stop % 2) for side in joined)
    return rows, columns


def add_viewports(
    frames: SegmentedFrames, source: FrameSource, results: Results, options: VideoOptions
) -> SegmentedFrames:
    """Yield frames of some results with their viewports if the options have an aspect, shot by shot."""
    indices, viewports = [time.index for time in results.frame_times], dict[int, Window]()
    with closing(frames):
        for frame in frames:
            position = bisect_left(indices, frame.index)
            if options.aspect is not None and position not in viewports:
                viewports = plan_viewports(source, results, options, [results.shot_at(position)])
            yield frame.replace(viewport=viewports.get(position))


def plan_viewports(
    source: FrameSource, results: Results, options: VideoOptions, shots: list[range]
) -> dict[int, Window]:
    """Return the viewports of the frames of some shots, by position. They follow the selected objects, inside bars."""
    return dict(pair for shot in shots for pair in enumerate(_plan_shot(source, results, options, shot), shot.start))


def _plan_shot(source: FrameSource, results: Results, options: VideoOptions, shot: range) -> list[Window]:
    """Return the viewports of one shot. Its heads are kept beside the edges, so that the next plan decodes no frame."""
    maps, size = select_maps(results, options), crop_source(source, results, options).size
    notes, runtime = StoredWork(results.edges_folder), Runtime.from_options(options)
    whole, times = _join_pictures(source, results), results.frame_times[shot.start : shot.stop]
    picture, frames = results.pictures[shot.start] or whole, read_frames(source, times[0].index)

    def read_mask(number: int) -> Mask:
        values = maps[shot[number]]
        left, top, width, height = np.multiply(window_box(picture), values.shape[::-1] * 2) // (source.size * 2)
        return values[top : top + height + 1, left : left + width + 1] >= 255 * options.threshold

    def read_heads(number: int, mask: Mask) -> Probability:
        window, heads = find_window(mask, max(mask.shape) // _CONTEXT), np.zeros(mask.shape, np.float32)
        name = f"heads-{fingerprint(times[number].index, picture, mask.shape, window, runtime)}"
        if (note := notes.read(name)) is None:
            frame = next(frame for frame in frames if frame.index == times[number].index)
            image = frame.decoded.resize(mask.shape[::-1], picture)[window]
            notes.write(name, note := find_heads(image, runtime).tobytes())
        heads[window] = opencv.resize(np.frombuffer(note, np.float32).reshape(CELLS, CELLS), window_size(window))
        return heads

    axis, box = int(size[0] == window_size(whole)[0]), window_box(picture)
    path = plan_path(read_mask, read_heads, [frame.time for frame in times], box[2 + axis] / size[axis], axis)
    starts, side = box[axis] + (box[2 + axis] - size[axis]) * path, whole[1 - axis]
    # Colors have half the resolution, and interlaced fields alternate, so the viewport moves by two pixels.
    starts = 2 * np.rint(starts / 2).clip(side.start // 2, (side.stop - size[axis]) // 2).astype(int)
    spans = (slice(start, start + size[axis]) for start in starts.tolist())
    return [(span, whole[1]) if axis else (whole[0], span) for span in spans]
