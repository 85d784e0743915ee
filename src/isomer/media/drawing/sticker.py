"""A sticker: the object, cropped by one steady window per shot, with room for its rim."""

import math
from collections.abc import Callable, Generator, Iterable, Sequence
from copy import deepcopy
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError
from isomer.masks import Window, find_window, join_windows, window_box
from isomer.media.drawing.placement import PixelBox, move_frame, paste
from isomer.media.drawing.rendering import RenderOptions, render_matte
from isomer.media.frame import Frame, Source, display_size
from isomer.media.images.decoded import Size
from isomer.media.matte import Matte, SoftAlpha
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.title_pass import place_title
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

    time: float
    duration: float
    shot: int  # number of its shot, from 0
    starts_shot: bool


class Sticker:
    """The crop of a sticker and the place of its title.

    Both follow the maps and not the edges, so one frame can be drawn exactly without the edges of all others.

    Attributes:
        source: Properties of the sticker.
        frames: Its frames by index.
        options: Options to draw these once they are moved.

    Raises:
        ArgumentError: The rim leaves no room for the object.
    """

    def __init__(self, segmented: Iterable[SegmentedFrame], source: Source, options: RenderOptions) -> None:
        with Spool(np.uint8) as masks:
            self.frames, windows = _find_windows(segmented, replace(options, aligner=deepcopy(options.aligner)), masks)
            size, self._boxes, options = _fit_windows(windows, source, options)
            self.source = _StickerSource(source.path, size, source.fps, len(self.frames), bool(options.sticker_side))
            self.options = options.for_moved_frames()
            if self.options.title:
                boxes = [self._boxes[frame.shot] for frame in self.frames.values()]
                first = len(masks) - len(boxes)  # a messenger's sticker begins with the object
                place_title(
                    self.options, size, [None] * len(boxes), lambda n: paste(masks[first + n], boxes[n], size), ()
                )

    def move(self, image: Frame, alpha: NDArray[np.uint8]) -> SegmentedFrame:
        """Return a frame of the source, with the alpha of its object, as one of the sticker."""
        frame = self.frames[image.index]
        timed = image.replace(time=frame.time, duration=frame.duration, load_image16=None)
        moved = move_frame(timed, alpha, self._boxes[frame.shot], self.source.size)
        return moved.replace(starts_shot=frame.starts_shot)


def crop_to_sticker(
    segmented: Iterable[SegmentedFrame], source: Source, images: Iterable[Frame], options: RenderOptions
) -> tuple[Source, Generator[SegmentedFrame], RenderOptions]:
    """Read the frames, and return the source, the frames and the render options of their `Sticker`.

    Only the alpha is kept meanwhile, so `images` has to give the frames of the source once more.
    """
    spool = Spool(np.uint8)
    alphas: dict[int, Callable[[], NDArray[np.uint8]]] = {}

    def keep_alpha(frame: SegmentedFrame) -> SegmentedFrame:
        if options.blending:  # the crop lacks the light of the scene
            options.blending.follow(frame)
        if not alphas or options.only_index in (None, frame.index):  # the first one sets the clock
            alphas[frame.index] = spool.append(render_matte(frame.with_edits(), options))
        return frame

    def read() -> Generator[SegmentedFrame]:
        shown = sticker.frames.keys() & alphas.keys()
        last_index = max(shown)
        with spool:
            for image in images:
                if image.index in shown:
                    yield sticker.move(image, alphas[image.index]())
                if image.index == last_index:
                    return

    sticker = Sticker(map(keep_alpha, segmented), source, options)
    return sticker.source, read(), sticker.options


def _render_rough_matte(frame: SegmentedFrame, options: RenderOptions) -> NDArray[np.uint8]:
    """Return the matte of a frame as it is before its edges are refined."""
    if isinstance(matte := vars(frame)["probability"], Matte):
        alpha = SoftAlpha((cv2.resize(matte.values, frame.size) >= 255 * options.threshold) * np.uint8(255))
        frame = frame.replace(probability=alpha, alpha=alpha)
    return render_matte(frame, options)


def _find_windows(
    segmented: Iterable[SegmentedFrame], options: RenderOptions, masks: Spool[np.uint8]
) -> tuple[dict[int, _StickerFrame], list[PixelBox | None]]:
    """Return the frames of a sticker by index, and the box around the object in each shot that has one.

    A sticker for a messenger begins with the object, because its first frame is its thumbnail. Reading stops at the
    messenger's maximum length; the last frame then lasts beyond it, so that the writer reports the shortening.
    """
    frames: dict[int, _StickerFrame] = {}
    shots: list[list[Window]] = []  # the windows around the object in the frames of each shot
    max_seconds, end = options.messenger.max_seconds if options.messenger else math.inf, math.inf
    for frame in segmented:
        alpha = _render_rough_matte(frame.with_edits(), options)
        mask = alpha > 127  # the gap around the rim has room for a soft fringe
        if mask.any() and options.messenger and end == math.inf:
            frames, shots, end = {}, [], frame.time + max_seconds - 1e-6
        if frame.time >= end:
            index, last = frames.popitem()
            frames[index] = last._replace(duration=math.inf)
            break
        if starts_shot := frame.starts_shot or not shots:
            shots.append([])
        if options.title:
            masks.append(alpha)
        frames[frame.index] = _StickerFrame(frame.time, frame.duration, len(shots) - 1, starts_shot)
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
