"""Runs SAM 2 (Ravi et al., 2024): the mask of an object from points, a rough mask, or its masks in other frames.

The weights are in the package, see `weights/sam2.md`.
"""

from collections.abc import Callable, Sequence
from copy import copy
from enum import IntEnum
from functools import cache, partial
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Logits, Probability, to_probability
from isomer.runtime import Runtime
from isomer.runtime.machine import count_streams, count_threads
from isomer.runtime.network import Inputs, NetworkFunction, load_network
from isomer.runtime.networks.hair import read_hair

SIDE_STEP = 224
"""Side in pixels of the encoder's largest attention window; the side of its input is a multiple."""
SIDE = 2 * SIDE_STEP
"""Usual side of the square to which images are resized."""
SMALL_SIDE = SIDE_STEP
"""Side of the small images, which take a quarter of the time."""
MASK_SIDE = SIDE // 4
"""Side of the masks that the network returns for it."""
PLAIN_DECODER = "plain decoder"
"""The decoder for one object without points, which is all that tracking needs. For that one shape it is faster."""
_LIGHT_PARTS = "memory_encoder", "decoder"
_PARTS = "encoder", "memory_attention", *_LIGHT_PARTS
_MAX_INTERPOLATED = 1.5  # reduction up to which cubic interpolation keeps a third of a line of one pixel


class PointKind(IntEnum):
    """What a point says about the object; the numbers are the network's."""

    NOTHING = -1
    OUTSIDE = 0
    INSIDE = 1
    TOP_LEFT = 2
    BOTTOM_RIGHT = 3


type PromptPoint = tuple[float, float, PointKind]
"""x and y as fractions of the image's sides, and what is there."""


class Features(NamedTuple):
    """Features of an image at strides 4, 8 and 16; 3 MB at the usual size."""

    fine: NDArray[np.float32]
    middle: NDArray[np.float32]
    coarse: NDArray[np.float32]

    @property
    def side(self) -> int:
        """Side of the image."""
        return 4 * self.mask_side

    @property
    def mask_side(self) -> int:
        """Side of the masks that the network returns, a quarter of the image's."""
        return int(self.fine.shape[-1])

    def describe_cells(self) -> NDArray[np.float32]:
        """Return those of strides 8 and 16 for each cell of stride 8, [h, w, channels]."""
        middle, coarse = (level[0].transpose(1, 2, 0) for level in (self.middle, self.coarse))
        halves = (cv2.resize(half, middle.shape[:2]) for half in np.split(coarse, 2, 2))  # OpenCV takes 128 channels
        return np.dstack([middle, *halves])


class Proposal(NamedTuple):
    """One of the network's answers."""

    logits: Logits  # square, see `Features.mask_side`
    quality: float  # the network's estimate of the IoU with the true mask
    pointer: NDArray[np.float32]  # description of the whole object, [256]
    is_visible: bool  # whether the object is in the image at all


class Memory(NamedTuple):
    """An image with the mask of an object, by which it is found in other images."""

    cells: NDArray[np.float32]
    pointer: NDArray[np.float32]


class Sam2:
    """The network, without any state of a video."""

    def __init__(self, runtime: Runtime = Runtime()) -> None:
        self._runtime = runtime
        # Large images pass each part one after the other. Small ones run side by side, one on each core.
        load, streams = partial(load_network, "sam2", runtime), count_streams()
        self._large = _load_parts(partial(load, threads=count_threads()), _LIGHT_PARTS)
        self._small = _load_parts(partial(load, threads=streams, streams=streams), _PARTS)

    def with_own_encoder(self) -> Sam2:
        """Return the network for a side that is rarely needed: its 250 MB are free again once it is dropped."""
        target, other = self._runtime.on_device(), copy(self)
        if target is None or target.device == "cpu":  # on other devices, loading takes too long
            other._large = self._large | {"encoder": load_network("sam2", self._runtime, "encoder", is_light=True)}
        return other

    def encode(self, image: NDArray[np.uint8], side: int = SIDE) -> Features:
        """Return the features of an RGB image, uint8 [H, W, 3], resized to a square; this is the slowest step."""
        return Features(*self._get_part("encoder", side)({"image": _to_square(image, side)}))

    def find_hair(self, features: Features) -> Probability:
        """Return the probability of hair or fur in 28 x 28 cells; it means nothing away from an object."""
        cells = read_hair("sam2", features.describe_cells())
        return np.asarray(cv2.resize(cells, (SMALL_SIDE // 8,) * 2, interpolation=cv2.INTER_AREA), np.float32)

    def attend(self, features: Features, references: Sequence[Memory], *recent: Memory | None) -> Features:
        """Return features in which `decode` finds the object of references and of recent frames, nearest first."""
        if len(references) == 1 and not any(recent):
            references = [*references] * 2  # the result is the same, and one network less is compiled
        memories = [*references, *filter(None, recent)]
        inputs: Inputs = {
            "coarse": features.coarse,
            "memories": np.stack([memory.cells for memory in memories]),
            "pointers": np.stack([memory.pointer for memory in memories]),
            "ages": np.maximum(np.arange(len(memories), dtype=np.int64) - len(references) + 1, 0),
        }
        return features._replace(coarse=self._get_part("memory_attention", features.side)(inputs)[0])

    def decode(
        self, features: Features, points: Sequence[PromptPoint] = (), mask: Logits | None = None
    ) -> list[Proposal]:
        """Return four masks: the first for a prompt that is clear, the others for one with several meanings."""
        return self.decode_batch([features], [points], mask)[0]

    def decode_batch(
        self, features: Sequence[Features], points: Sequence[Sequence[PromptPoint]], mask: Logits | None = None
    ) -> list[list[Proposal]]:
        """Return `decode` for several objects of one image, which have equally many points, in one run."""
        first = features[0]
        mask = np.zeros((1, 1), np.float32) if mask is None else mask
        inputs: Inputs = {
            "fine": first.fine,
            "middle": first.middle,
            "coarse": np.concatenate([item.coarse for item in features]),
            "mask": cv2.resize(mask, (first.mask_side,) * 2, interpolation=cv2.INTER_AREA),
            "points": np.array([prompt or [(0, 0, PointKind.NOTHING)] for prompt in points], np.float32),
        }
        part = PLAIN_DECODER if len(points) == 1 and not points[0] else "decoder"
        answers = zip(*self._get_part(part, first.side)(inputs), strict=True)
        return [
            [Proposal(logits[n], float(qualities[n]), pointers[n], bool(visibility > 0)) for n in range(4)]
            for logits, qualities, pointers, visibility in answers
        ]

    def memorize(
        self, features: Features, mask: Logits, like: Memory | None = None, *, keeps_doubt: bool = False
    ) -> Memory:
        """Return the memory of a mask.

        Args:
            features: Features of the image.
            mask: Logits of the object, of any size.
            like: Another memory of the same object, which saves a run of the decoder.
            keeps_doubt: Whether the memory has the probability of each pixel, and not only the likelier side.
        """
        pointer = (like or self.decode(features, mask=10 * np.sign(mask))[0]).pointer
        logits = opencv.resize(mask, (features.side, features.side))
        probability = to_probability(logits) if keeps_doubt else (logits > 0).astype(np.float32)
        inputs: Inputs = {"coarse": features.coarse, "mask": probability}
        return Memory(self._get_part("memory_encoder", features.side)(inputs)[0], pointer)

    def _get_part(self, part: str, side: int) -> NetworkFunction:
        return (self._small if side == SMALL_SIDE else self._large)[part]


def _load_parts(load: Callable[..., NetworkFunction], light_parts: Sequence[str]) -> dict[str, NetworkFunction]:
    parts = {part: load(part, is_light=part in light_parts) for part in _PARTS}
    return parts | {PLAIN_DECODER: load("decoder", is_light=True, has_one_shape=True)}


def _to_square(image: NDArray[np.uint8], side: int) -> NDArray[np.uint8]:
    """Resize an image. Where a side shrinks much, its pixels are averaged: interpolation would skip thin lines."""
    height, width = image.shape[:2]
    if min(height, width) > side or max(height, width) > _MAX_INTERPOLATED * side:
        image = np.asarray(
            cv2.resize(image, (min(width, side), min(height, side)), interpolation=cv2.INTER_AREA), np.uint8
        )
    return np.asarray(cv2.resize(image, (side, side), interpolation=cv2.INTER_CUBIC), np.uint8)


load_sam2 = cache(Sam2)
"""Return the network for a runtime; it is loaded once."""
