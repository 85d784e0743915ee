"""The viewport of each frame, for outputs of another shape."""

from bisect import bisect_left
from contextlib import closing

import numpy as np

from isomer.masks import Mask, Window, join_windows, window_box, window_size
from isomer.media.frame import Presentation, Source, SourceView, get_presentation, pixel_aspect
from isomer.objects.camera_operator import plan_path
from isomer.options import VideoOptions
from isomer.options.values import parse_aspect
from isomer.pipeline.outputs import SegmentedFrames, select_maps
from isomer.storage import Results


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


def add_viewports(frames: SegmentedFrames, source: Source, results: Results, options: VideoOptions) -> SegmentedFrames:
    """Yield frames of some results with their viewports if the options have an aspect, shot by shot."""
    indices, viewports = [time.index for time in results.frame_times], dict[int, Window]()
    with closing(frames):
        for frame in frames:
            position = bisect_left(indices, frame.index)
            if options.aspect is not None and position not in viewports:
                viewports = plan_viewports(source, results, options, [results.shot_at(position)])
            yield frame.replace(viewport=viewports.get(position))


def plan_viewports(source: Source, results: Results, options: VideoOptions, shots: list[range]) -> dict[int, Window]:
    """Return the viewports of the frames of some shots, by position. They follow the selected objects, inside bars."""
    maps, size = select_maps(results, options), crop_source(source, results, options).size
    whole = _join_pictures(source, results)
    axis = int(size[0] == window_size(whole)[0])

    def read_mask(position: int) -> Mask:
        values, box = maps[position], window_box(results.pictures[position] or whole)
        left, top, width, height = np.multiply(box, values.shape[::-1] * 2) // (source.size * 2)
        return values[top : top + height + 1, left : left + width + 1] >= 255 * options.threshold

    viewports = {}
    for shot in shots:
        box = window_box(results.pictures[shot.start] or whole)
        ratio, length = float(pixel_aspect(source) * box[2] / box[3]), box[2 + axis]
        times = {position: results.frame_times[position].time for position in shot}
        starts = box[axis] + (length - size[axis]) * plan_path(read_mask, times, ratio, length / size[axis], axis)
        # Colors have half the resolution, and interlaced fields alternate, so the viewport moves by two pixels.
        side = whole[1 - axis]
        starts = 2 * np.rint(starts / 2).clip(side.start // 2, (side.stop - size[axis]) // 2).astype(int)
        for position, start in zip(shot, starts.tolist(), strict=True):
            span = slice(start, start + size[axis])
            viewports[position] = (span, whole[1]) if axis else (whole[0], span)
    return viewports
