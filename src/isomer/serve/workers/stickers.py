"""Stickers for the page, planned by the stored maps as those of downloads are."""

import numpy as np

from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS, FrameSource, RenderOptions, SegmentedFrame
from isomer.media.drawing.rendering import render_matte
from isomer.media.drawing.sticker import Sticker
from isomer.media.frame import Pixels, Source, seek_frames
from isomer.media.matte import Matte
from isomer.options import VideoOptions
from isomer.pipeline.outputs import refine_results, select_maps
from isomer.storage import Results


def draw_sticker(source: FrameSource, results: Results, options: VideoOptions, position: int) -> Pixels:
    """Return a frame of the sticker of some options, in their one format."""
    sticker = plan_sticker(source, results, options)
    first, last = min(sticker.frames), max(sticker.frames)
    if not first <= position <= last:
        raise InputError(f"frame {position}: is not in the sticker; use {first} to {last}")
    if blending := sticker.options.blending:
        start = results.shot_at(position).start
        blending.start_shot(next(seek_frames(source, start)).replace(picture=results.pictures[start]))
    [frame] = refine_results(source, results, options, keeps_network=True, positions=range(position, position + 1))
    moved = sticker.move(frame, render_matte(frame, RenderOptions.from_options(options, source)))
    timed = moved.replace(time=moved.time - sticker.frames[first].time)
    return OUTPUT_FORMATS[options.formats[0]].render(timed, sticker.options)


def plan_sticker(source: Source, results: Results, options: VideoOptions) -> Sticker:
    """Return the sticker of some options, without decoding a frame."""
    maps, nothing = select_maps(results, options), np.zeros(source.size[::-1], np.uint8)
    blank = SegmentedFrame.from_mask(0, "", 0.0, nothing)

    def sketch(position: int) -> SegmentedFrame:
        frame = blank.replace(
            index=position, time=results.frame_times[position].time, picture=results.pictures[position]
        )
        return frame.replace(probability=Matte(nothing, maps[position], nothing), starts_shot=position in results.cuts)

    return Sticker(map(sketch, range(len(results))), source, RenderOptions.from_options(options, source))
