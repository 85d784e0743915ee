"""How alike two views of objects are, by the shapes and the colors of the parts that both show.

`benchmarks/identities.py` measures it, and has chosen its values.
"""

from collections.abc import Callable
from functools import cache, cached_property, partial
from typing import NamedTuple, Self

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, find_window
from isomer.media.images.resize import resize_image
from isomer.runtime import Runtime
from isomer.runtime.networks.dinov2 import PATCH, Dinov2

LIKELY, CERTAIN = 0.66, 0.78
"""Likeness from which on two views probably show one object, and from which on they surely do."""
_CELLS = 16  # patches along each side of the square in which an object is read
_SIDE = _CELLS * PATCH
_MIN_COVER = 0.4  # fraction of a patch that the object has to cover
_TALL = 1.3  # height by width from which on the top of an object is read again, as a close-up would show it
_GRAY = 127  # replaces the background, which is alike in two people of one room
_BLACK = 12  # levels that are added before the logarithm, so that noise in the dark has no color
_MAX_LIGHT = np.array([0.35, 0.08, 0.08])  # change of a color that another light explains
_COLOR_SCALE = np.array([1, 4, 4])  # hue tells more than brightness
_COLOR_WEIGHT = 0.29  # in the likeness; the rest is that of the shapes

type Describe = Callable[[NDArray[np.uint8]], NDArray[np.float32]]
"""Function from a square RGB image to the features of its patches, [h, w, n]."""


class Patches(NamedTuple):
    """The patches of an object, in an order that shows no picture."""

    features: NDArray[np.float16]  # of length 1, [n, channels]
    colors: NDArray[np.float32]  # logarithms of brightness, red by green and blue by green, [n, 3]


class ObjectView:
    """An object in one frame. The network runs only if it is compared or stored, which most never are.

    Args:
        image: RGB image of the frame, of any size.
        mask: Pixels of the object, of any size; an empty one is like nothing.
        describe: The network.
    """

    def __init__(self, image: NDArray[np.uint8], mask: Mask, describe: Describe) -> None:
        alpha = np.asarray(cv2.resize(mask * np.uint8(255), image.shape[1::-1]), np.uint8)
        layer = np.dstack([image, alpha])[find_window(alpha > 0)]
        height, width = layer.shape[:2]
        top = layer[: max(height // 3, 1)]
        parts = [layer, top[find_window(top[..., 3] > 0)]] if height > _TALL * width else [layer]
        self._squares, self._describe = [_to_square(part) for part in parts if part.size], describe

    @classmethod
    def from_parts(cls, parts: list[Patches]) -> Self:
        """Return the view that has had these `parts`."""
        view = cls.__new__(cls)
        view.parts = parts
        return view

    @cached_property
    def parts(self) -> list[Patches]:
        """What is compared of the object and, if it is tall, of its top."""
        return [_read_patches(square, self._describe) for square in self._squares]

    def compare(self, other: ObjectView) -> float:
        """Return the likeness to another view, up to 1."""
        return max((max(_compare(a, b), _compare(b, a)) for a in self.parts for b in other.parts), default=0)


def load_describer(runtime: Runtime) -> Describe:
    """Return DINOv2 for views; it is loaded at its first call."""
    return partial(_describe, cache(partial(Dinov2, runtime)))


def _describe(load: Callable[[], Dinov2], image: NDArray[np.uint8]) -> NDArray[np.float32]:
    return load()(image, _SIDE)


def _to_square(layer: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Return an RGBA image in the middle of a square of the network's size."""
    scale = _SIDE / max(layer.shape[:2])
    height, width = (max(round(side * scale), 1) for side in layer.shape[:2])
    top, left, square = (_SIDE - height) // 2, (_SIDE - width) // 2, np.zeros((_SIDE, _SIDE, 4), np.uint8)
    square[top : top + height, left : left + width] = resize_image(np.ascontiguousarray(layer), (width, height))
    return square


def _read_patches(square: NDArray[np.uint8], describe: Describe) -> Patches:
    alpha = square[..., 3:] / np.float32(255)
    features = describe(np.asarray(alpha * square[..., :3] + (1 - alpha) * _GRAY, np.uint8))
    means = np.dstack([alpha * square[..., :3], alpha]).reshape(_CELLS, PATCH, _CELLS, PATCH, 4).mean((1, 3))
    is_covered = means[..., 3] >= min(_MIN_COVER, means[..., 3].max())
    features = features[is_covered][:, features.shape[2] // 2 :]  # of the last block, which a pose changes least
    red, green, blue = np.log(means[is_covered][:, :3] / np.maximum(means[is_covered][:, 3:], 1e-6) + _BLACK).T
    colors = np.column_stack([(red + green + blue) / 3, red - green, blue - green])
    directions = (features / np.linalg.norm(features, axis=1, keepdims=True)).astype(np.float16)
    order = np.argsort(colors[:, 0], kind="stable")  # in the order of their places, the colors would be a thumbnail
    return Patches(directions[order], colors[order])


def _compare(one: Patches, other: Patches) -> float:
    """Return how well the patches of one part are found in another, which may show more."""
    similarity = one.features.astype(np.float32) @ other.features.astype(np.float32).T
    shapes = np.sort(similarity.max(1))[len(similarity) // 2 :].mean()  # the worse half may be hidden in the other
    difference = one.colors - other.colors[similarity.argmax(1)]
    light = np.clip(np.median(difference, 0), -_MAX_LIGHT, _MAX_LIGHT)
    colors = np.exp(-np.abs(difference - light) @ _COLOR_SCALE).mean()
    return float((1 - _COLOR_WEIGHT) * shapes + _COLOR_WEIGHT * colors)
