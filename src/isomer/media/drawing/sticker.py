"""A sticker: the object, cropped by one steady window per shot, with room for its rim."""

import math
from collections.abc import Callable, Generator, Iterable, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError
from isomer.masks import Window, find_window, join_windows, window_box
from isomer.media.drawing.placement import PixelBox, move_frame
from isomer.media.drawing.rendering import RenderOptions, render_matte
from isomer.media.frame import Frame, Source, display_size
from isomer.media.images.decoded import Size
from isomer.media.segmented_frame import SegmentedFrame
from isomer.system.spool import Spool

_RIM_FRACTION = 50  # the default width of the rim is the longer side divided by this
_GAP_FRACTION = 64  # the same for the gap between the rim and the edge


@dataclass
class _StickerSource:
    """A `Source` with square pixels and without audio."""

    path: Path
    size: Size
    fps: Fraction
    count: int | None
    has_fixed_size: bool  # whether the user has chosen the size, so that no format may change it


class _StickerFrame(NamedTuple):
    """What is kept of a frame until the windows are known."""

    read_alpha: Callable[[], NDArray[np.uint8]]
    time: float
    duration: float
    shot: int  # number of its shot, from 0


def crop_to_sticker(
    segmented: Iterable[SegmentedFrame], source: Source, images: Iterable[Frame], options: RenderOptions
) -> tuple[Source, Generator[SegmentedFrame], RenderOptions]:
    """Read the frames, and return the source, the frames and the render options of their sticker.

    Only the alpha is kept meanwhile, so `images` has to give the frames of the source once more.

    Raises:
        ArgumentError: The rim leaves no room for the object.
    """
    alphas = Spool(np.uint8)
    frames, windows = _find_windows(segmented, options, alphas)
    size, boxes, options = _fit_windows(windows, source, options)

    def read() -> Generator[SegmentedFrame]:
        last_index, shot = max(frames), None
        with alphas:
            for image in images:
                if frame := frames.get(image.index):
                    timed = image.replace(time=frame.time, duration=frame.duration, load_image16=None)
                    moved = move_frame(timed, frame.read_alpha(), boxes[frame.shot], size)
                    yield moved.replace(starts_shot=frame.shot != shot)
                    shot = frame.shot
                if image.index == last_index:
                    return

    sticker = _StickerSource(source.path, size, source.fps, len(frames), options.sticker_side is not None)
    return sticker, read(), options.for_moved_frames()


def sketch_sticker(
    sketches: Iterable[SegmentedFrame], scale: float, source: Source, options: RenderOptions
) -> tuple[Size, dict[int, PixelBox], RenderOptions]:
    """Estimate a sticker from frames that are smaller by a factor, which takes far less time than their edges.

    Returns:
        Its size, the box of each of its frames by index, and the options to draw these once they are moved.
    """
    lengths: dict[str, Any] = {name: round(scale * getattr(options, name)) for name in ("grow", "shrink")}
    small = replace(options, **lengths, min_area=round(scale**2 * options.min_area), feather=0, blending=None)
    with Spool(np.uint8) as alphas:
        frames, windows = _find_windows(sketches, small, alphas)
    enlarged = [window and PixelBox(*(round(side / scale) for side in window)) for window in windows]
    size, boxes, options = _fit_windows(enlarged, source, options)
    return size, {index: boxes[frame.shot] for index, frame in frames.items()}, options.for_moved_frames()


def _find_windows(
    segmented: Iterable[SegmentedFrame], options: RenderOptions, alphas: Spool[np.uint8]
) -> tuple[dict[int, _StickerFrame], list[PixelBox | None]]:
    """Return the frames of a sticker by index, and the box around the object in each shot that has one.

    A sticker for a messenger begins with the object, because its first frame is its thumbnail. Reading stops at the
    messenger's maximum length; the last frame then lasts beyond it, so that the writer reports the shortening.
    """
    frames: dict[int, _StickerFrame] = {}
    shots: list[list[Window]] = []  # the windows around the object in the frames of each shot
    max_seconds, end = options.messenger.max_seconds if options.messenger else math.inf, math.inf
    for frame in segmented:
        if options.blending:  # the crop lacks the light of the scene
            options.blending.follow(frame)
        alpha = render_matte(frame.with_edits(), options)
        mask = alpha > 127  # the gap around the rim has room for a soft fringe
        if mask.any() and options.messenger and end == math.inf:
            frames, shots, end = {}, [], frame.time + max_seconds - 1e-6
        if frame.time >= end:
            index, last = frames.popitem()
            frames[index] = last._replace(duration=math.inf)
            break
        if frame.starts_shot or not shots:
            shots.append([])
        frames[frame.index] = _StickerFrame(alphas.append(alpha), frame.time, frame.duration, len(shots) - 1)
        if mask.any():
            shots[-1].append(find_window(mask))
    return frames, [PixelBox(*window_box(join_windows(windows))) if windows else None for windows in shots]


def _fit_windows(
    windows: Sequence[PixelBox | None], source: Source, options: RenderOptions
) -> tuple[Size, list[PixelBox], RenderOptions]:
    """Return the size of a sticker, the box of the whole frame in it for each shot, and options with its rim."""
    fallback = next(filter(None, windows), PixelBox(0, 0, *source.size))
    filled = [window or fallback for window in windows]
    if options.outline:
        rim = max(fit_window(window, source, options)[2] for window in filled)
        options = replace(options, outline=options.outline._replace(width=rim))
    sizes, boxes, _ = zip(*(fit_window(window, source, options) for window in filled), strict=True)
    width, height = map(max, zip(*sizes, strict=True))
    if options.messenger and options.messenger.is_square:
        width = height = options.messenger.side
    centered = [
        box._replace(left=box.left + (width - size[0]) // 2, top=box.top + (height - size[1]) // 2)
        for size, box in zip(sizes, boxes, strict=True)
    ]
    return (width, height), centered, options


def fit_window(window: PixelBox, source: Source, options: RenderOptions) -> tuple[Size, PixelBox, int]:
    """Return the size of the sticker of a window, the box of the whole frame in it, and the width of its rim."""
    stretch = np.divide(display_size(source), source.size)
    sides = stretch * window[2:]
    longer = options.sticker_side or sides.max()
    rim = (options.outline.width or max(2, round(longer / _RIM_FRACTION))) if options.outline else 0
    margin = rim + max(2, round(longer / _GAP_FRACTION))
    if options.sticker_side and 4 * margin > longer:
        raise ArgumentError("outline", rim, f"is too wide for a sticker of {longer} pixels; use a narrower one")
    scale = (longer - 2 * margin) / sides.max() if options.sticker_side else 1.0
    size = 2 * np.ceil(np.round(scale * sides / 2 + margin, 6))  # videos need even sides
    size = np.minimum(size, options.sticker_side or np.inf)
    corner = (size - scale * sides) / 2 - scale * stretch * window[:2]
    width, height = size.astype(int).tolist()
    return (width, height), PixelBox(*np.rint(np.r_[corner, scale * stretch * source.size]).astype(int).tolist()), rim
