"""Frames with textured boxes that move, their true labels, and a backend that segments the boxes."""

from collections.abc import Callable, Iterator, Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media import SegmentedFrame
from isomer.runtime import Backend

WIDTH, HEIGHT = 320, 192
RED, BLUE = (200, 30, 40), (30, 60, 200)

type Position = Callable[[int], tuple[int, int] | None]


class MovingBox:
    """A textured box with its top left corner at `position(index)`, or absent if that is None."""

    def __init__(self, color: tuple[int, int, int], size: tuple[int, int], position: Position) -> None:
        width, height = size
        noise = np.random.default_rng(sum(color)).integers(-25, 26, (height // 4 + 1, width // 4 + 1, 3))
        coarse = np.clip(np.array(color) + noise, 0, 255).astype(np.uint8)
        self.texture = cv2.resize(coarse, size, interpolation=cv2.INTER_CUBIC)
        self.position = position


def render_boxes(
    boxes: Sequence[MovingBox], count: int, posts: Sequence[int] = ()
) -> Iterator[tuple[SegmentedFrame, NDArray[np.uint8]]]:
    """Yield frames with their true labels: boxes back to front, IDs from 1, behind posts that are 16 pixels wide."""
    coarse = np.random.default_rng(0).integers(60, 190, (HEIGHT // 8, WIDTH // 8, 1)).repeat(3, axis=2).astype(np.uint8)
    background = cv2.resize(coarse, (WIDTH, HEIGHT), interpolation=cv2.INTER_CUBIC)
    for index in range(count):
        image, labels = background.copy(), np.zeros((HEIGHT, WIDTH), np.uint8)
        for object_id, box in enumerate(boxes, start=1):
            if (corner := box.position(index)) is not None:
                height, width = box.texture.shape[:2]
                left, top = max(corner[0], 0), max(corner[1], 0)
                right, bottom = min(corner[0] + width, WIDTH), min(corner[1] + height, HEIGHT)
                if left < right and top < bottom:
                    visible = box.texture[top - corner[1] : bottom - corner[1], left - corner[0] : right - corner[0]]
                    image[top:bottom, left:right] = visible
                    labels[top:bottom, left:right] = object_id
        for post in posts:
            image[:, post : post + 16] = 20
            labels[:, post : post + 16] = 0
        probability = (labels > 0).astype(np.float32)
        yield SegmentedFrame(index, image, index / 24, f"{index:05d}", probability=probability), labels


def find_extremes(images: NDArray[np.uint8]) -> tuple[NDArray[np.uint8], NDArray[np.uint8]]:
    """Return the lowest and the highest channel of each pixel; `min` and `max` are slow along so short an axis."""
    red, green, blue = np.moveaxis(images, -1, 0)
    return np.minimum(np.minimum(red, green), blue), np.maximum(np.maximum(red, green), blue)


class ColorBackend(Backend):
    """A backend that segments what is not gray."""

    stride, workers = 32, 1

    def start(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> Callable[[], NDArray[np.float32]]:
        lowest, highest = find_extremes(frames)
        saturation = np.float32(highest - lowest)
        return lambda: np.clip((saturation - 40) / 80, 0, 1)


BOXES = [
    MovingBox(RED, (90, 90), lambda index: (20, 10)),
    MovingBox(BLUE, (40, 40), lambda index: (140 + index, 80)),
    MovingBox((40, 190, 60), (30, 30), lambda index: (260, 150) if index > 9 else None),
]


class SlowToSee(ColorBackend):
    """Shows what is blue only once it is in the lower part of the frame."""

    def start(self, frames, flows):
        is_blue = (frames.argmax(-1) == 2) & (np.ptp(frames, axis=-1) > 60)
        is_seen = is_blue[:, int(0.8 * frames.shape[1]) :].any((1, 2), keepdims=True)
        maps = super().start(frames, flows)() * (is_seen | (frames.argmax(-1) == 0))
        return lambda: maps
