"""A sheet of the frames that corrections have changed: their cutouts before and after, enlarged at the change."""

from collections.abc import Iterable

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.parts import surround
from isomer.masks import Mask
from isomer.media import Frame, SegmentedFrame
from isomer.objects.contact_sheet import draw_text_row, write_text
from isomer.options import VideoOptions
from isomer.pipeline.outputs import refine_results
from isomer.storage import Results

_MAX_FRAMES = 120  # on a sheet; of more, it has evenly spaced ones
_COLUMNS = 4  # pairs of pictures side by side
_SIDE, _CAPTION, _GAP = 224, 24, 8  # pixels
_MARGIN = 0.1  # around a change in its picture, as a fraction of the frame's longer side
_BACKGROUND = 255, 0, 255  # few things have this color


def draw_correction_sheet(
    frames: Iterable[Frame], results: Results, options: VideoOptions, first: int = 1
) -> NDArray[np.uint8]:
    """Return the sheet of the corrections from a number on, uint8 RGB [H, W, 3]."""
    numbers = range(first, len(results.steps))
    changed = sorted({position for number in numbers for position in results.changed_positions(number)})
    if not changed:
        return draw_text_row("no frame has changed")
    positions = range(changed[0], changed[-1] + 1)
    shown = set(changed[:: -(-len(changed) // _MAX_FRAMES)])
    before, after = (
        refine_results(frames, each, options, True, positions) for each in (results.at_step(first - 1), results)
    )
    pairs = [_draw_pair(old, new) for n, old, new in zip(positions, before, after, strict=True) if n in shown]
    columns = min(len(pairs), _COLUMNS)
    pairs += [np.full_like(pairs[0], 255)] * (-len(pairs) % columns)
    return np.vstack([np.hstack(pairs[start : start + columns]) for start in range(0, len(pairs), columns)])


def _draw_pair(before: SegmentedFrame, after: SegmentedFrame) -> NDArray[np.uint8]:
    """Return one frame before and after, under a caption."""
    differs: Mask = cv2.absdiff(before.alpha_values(), after.alpha_values()) > 64
    box = surround(differs if differs.any() else ~differs, _MARGIN * max(after.size))
    x, y, width, height = box * np.tile(after.size, 2)
    window = np.s_[int(y) : int(y + height) + 1, int(x) : int(x + width) + 1]
    pair = np.full((_CAPTION + _SIDE + _GAP, 2 * _SIDE + 3 * _GAP, 3), 255, np.uint8)
    for left, frame, caption in (_GAP, before, f"frame {after.index}, before"), (_GAP + _SIDE + 2, after, "after"):
        alpha = frame.alpha_values()[window][..., None] / 255
        cutout = np.rint(alpha * frame.image[window] + (1 - alpha) * _BACKGROUND).astype(np.uint8)
        scale = _SIDE / max(cutout.shape[:2])
        columns, rows = (max(round(side * scale), 1) for side in cutout.shape[1::-1])
        interpolation = cv2.INTER_AREA if scale < 1 else cv2.INTER_LINEAR
        picture = cv2.resize(cutout, (columns, rows), interpolation=interpolation)
        pair[_CAPTION : _CAPTION + rows, left : left + columns] = picture
        write_text(pair, caption, (left, _CAPTION - 7), 0.5)
    return pair
