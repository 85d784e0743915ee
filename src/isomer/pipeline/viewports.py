"""The viewport of each frame, for outputs of another shape."""

from bisect import bisect_left
from contextlib import closing

import numpy as np

from isomer.masks import Mask, Window, window_box
from isomer.media.drawing.viewport import crop_source
from isomer.media.frame import Source, pixel_aspect
from isomer.objects.camera_operator import plan_path
from isomer.options import VideoOptions
from isomer.pipeline.outputs import SegmentedFrames, select_maps
from isomer.storage import Results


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
    maps, size = select_maps(results, options), crop_source(source, options.aspect).size
    axis, whole = int(size[0] == source.size[0]), (slice(0, source.size[1]), slice(0, source.size[0]))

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
        starts = 2 * np.rint(starts / 2).clip(0, (source.size[axis] - size[axis]) // 2).astype(int)
        for position, start in zip(shot, starts.tolist(), strict=True):
            span = slice(start, start + size[axis])
            viewports[position] = (span, whole[1]) if axis else (whole[0], span)
    return viewports
