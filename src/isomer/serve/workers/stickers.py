"""Stickers for the page. The stored maps give their crop, because the edges of all frames would take too long."""

from dataclasses import replace

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS, FrameSource, RenderOptions, SegmentedFrame
from isomer.media.drawing.placement import PixelBox, move_frame, paste
from isomer.media.drawing.rendering import render_matte
from isomer.media.drawing.sticker import sketch_sticker
from isomer.media.drawing.titles.title import Title
from isomer.media.frame import Pixels, Source, seek_frames
from isomer.media.images.decoded import Size
from isomer.media.matte import SoftAlpha
from isomer.media.writing.title_pass import place_title
from isomer.options import VideoOptions
from isomer.pipeline.outputs import refine_results, select_maps
from isomer.storage import Results

_SKETCH_SIDE = 960  # longer side in pixels of the masks by which a sticker is cropped


def draw_sticker(source: FrameSource, results: Results, options: VideoOptions, position: int) -> Pixels:
    """Return a frame of the sticker of some options, in their one format."""
    render_options = RenderOptions.from_options(options, source)
    size, boxes, moved_options = _plan_sticker(source, results, options, render_options)
    if position not in boxes:
        raise InputError(f"frame {position}: is not in the sticker; use {min(boxes)} to {max(boxes)}")
    if render_options.blending:
        start = results.shot_at(position).start
        render_options.blending.start_shot(next(seek_frames(source, start)).replace(picture=results.pictures[start]))
    if moved_options.title and not moved_options.title.is_placed:
        moved_options = replace(moved_options, title=place_on_sticker(source, results, options)[0])
    [frame] = refine_results(source, results, options, keeps_network=True, positions=range(position, position + 1))
    timed = frame.replace(time=frame.time - results.frame_times[min(boxes)].time)
    moved = move_frame(timed, render_matte(frame, render_options), boxes[position], size)
    return OUTPUT_FORMATS[options.formats[0]].render(moved, moved_options)


def _plan_sticker(
    source: Source, results: Results, options: VideoOptions, render_options: RenderOptions
) -> tuple[Size, dict[int, PixelBox], RenderOptions]:
    """Return what `sketch_sticker` does for the maps of some results."""
    maps, scale = select_maps(results, options), min(1, _SKETCH_SIDE / max(source.size))
    size = round(scale * source.size[0]), round(scale * source.size[1])
    blank = SegmentedFrame.from_mask(0, "", 0.0, np.zeros(size[::-1], np.uint8))

    def sketch(position: int) -> SegmentedFrame:
        alpha = SoftAlpha((cv2.resize(maps[position], size) >= 255 * options.threshold) * np.uint8(255))
        time = results.frame_times[position].time
        return blank.replace(index=position, time=time, alpha=alpha, starts_shot=position in results.cuts)

    return sketch_sticker(map(sketch, range(len(results))), scale, source, render_options)


def place_on_sticker(source: Source, results: Results, options: VideoOptions) -> tuple[Title, Size]:
    """Return the title of some options, placed on their sticker, and the size of that."""
    size, boxes, render_options = _plan_sticker(source, results, options, RenderOptions.from_options(options, source))
    maps, first = select_maps(results, options), min(boxes)

    def read_map(number: int) -> NDArray[np.uint8]:
        return paste(maps[first + number], boxes[first + number], size)

    place_title(render_options, size, [None] * len(boxes), read_map, cuts=())
    assert render_options.title
    return render_options.title, size
