"""What the detail network reads of one close-up, the same in training and in use; see `weights/free_detail.md`."""

from collections.abc import Sequence
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.motion_cues import CUES, compute_motion_cues
from isomer.flow.warp import pixel_grid, resize_map
from isomer.masks import Probability, Window
from isomer.media.images.decoded import Image
from isomer.media.images.resize import downscale
from isomer.objects.filling.close_ups import Corners

KEY_PLANES = 7
"""Number of planes that describe the two key frames around a frame."""

_BINS = 16  # of a histogram, for each of red, green and blue
_RARE = 2.0  # pixels of a color that tell nothing yet
_MATCH = np.exp(-np.arange(256) / 24).astype(np.float32)  # by the difference of two colors


class KnownMap(NamedTuple):
    """The finished map of another frame.

    Attributes:
        probability: The map.
        link: Correspondence to that frame.
        picture: Its RGB image, of any size. Only the two key frames around a frame have one.
    """

    probability: Probability
    link: Correspondence
    picture: Image | None = None


def read_motion(
    close_up: Image, rough: Probability, box: Corners, neighbors: Sequence[Correspondence], known: Sequence[KnownMap]
) -> dict[str, NDArray[Any]]:
    """Return the inputs `cues`, `last` and `keys` of a square close-up, given the rough map of its whole frame."""
    side = len(close_up) // 2
    (top, left), (height, width) = box[0], (box[1] - box[0]) / side
    cells = (pixel_grid(side, side) + 0.5).transpose(2, 0, 1)
    x, y = float(left) + float(width) * cells[0], float(top) + float(height) * cells[1]
    colors = downscale(close_up, (side, side))

    total, weights = np.zeros((2, side, side), np.float32)
    planes = []
    for probability, (flow, confidence, _), picture in known:
        rows, columns = confidence.shape
        right, down = cv2.split(_look_up(flow, x, y))
        sources = x + right / columns, y + down / rows
        carried, weight = 2 * _look_up(probability, *sources) - 1, _look_up(confidence, x, y)
        total += weight * carried
        weights += weight
        if picture is not None:
            red, green, blue = cv2.split(cv2.absdiff(colors, _look_up(picture, *sources)))
            planes += [carried, weight, cv2.LUT(cv2.max(cv2.max(red, green), blue), _MATCH)]
    keys = np.zeros((KEY_PLANES, side, side), np.float32)
    if planes:
        keys[:] = [*planes, _compare_colors(colors, box, known)]
    return {"cues": _crop_cues(neighbors, rough, box, side), "last": total / np.maximum(weights, 1), "keys": keys}


def _compare_colors(colors: Image, box: Corners, known: Sequence[KnownMap]) -> NDArray[np.float32]:
    """Return whose each color is in this part of the key frames: 1 is the object's, and -1 the background's.

    It needs no flow, so it holds for a limb that the flow has lost.
    """
    balance, counts = np.zeros((2, _BINS**3))
    size = len(colors) // 2, len(colors) // 2
    for probability, _, picture in known:
        if picture is not None:
            bins = _to_bins(cv2.resize(picture[to_window(box, picture.shape[:2])], size)).ravel()
            signs = 2 * resize_map(probability[to_window(box, probability.shape)], *size).ravel() - 1
            balance += np.bincount(bins, signs, _BINS**3)
            counts += np.bincount(bins, minlength=_BINS**3)
    return (balance / (counts + _RARE)).astype(np.float32)[_to_bins(colors)]


def _to_bins(colors: cv2.typing.MatLike) -> NDArray[np.uint16]:
    red, green, blue = (plane.astype(np.uint16) for plane in cv2.split(colors // (256 // _BINS)))
    return np.asarray((red * _BINS + green) * _BINS + blue, np.uint16)


def _crop_cues(neighbors: Sequence[Correspondence], rough: Probability, box: Corners, side: int) -> NDArray[np.uint8]:
    if not neighbors:
        return np.zeros((side, side, CUES), np.uint8)
    shape = neighbors[0].confidence.shape
    return downscale(compute_motion_cues(neighbors, resize_map(rough, *shape), to_window(box, shape)), (side, side))


def _look_up(values: NDArray[Any], x: NDArray[Any], y: NDArray[Any]) -> NDArray[Any]:
    """Return the values at positions that are fractions of the width and the height."""
    rows, columns = values.shape[:2]
    return cv2.remap(values, x * columns - 0.5, y * rows - 0.5, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)


def to_window(box: Corners, shape: tuple[int, ...]) -> Window:
    """Return the rows and columns of a box in an image of this shape, at least one of each."""
    (top, left), (bottom, right) = np.rint(box * shape).astype(int).tolist()
    bottom, right = max(bottom, 1), max(right, 1)
    return slice(min(top, bottom - 1), bottom), slice(min(left, right - 1), right)
