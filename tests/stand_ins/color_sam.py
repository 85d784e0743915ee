"""A stand-in for SAM 2 that knows the boxes of `drawn_objects` by their colors, for tests of the code around it."""

from collections.abc import Sequence

import cv2
import numpy as np
from drawn_objects import find_extremes
from numpy.typing import NDArray

from isomer.masks import Logits, touched_regions
from isomer.runtime.networks.sam2 import MASK_SIDE, SIDE, SMALL_SIDE, Features, Memory, PointKind, PromptPoint, Proposal


class ColorSam:
    """A thing is a region of one strong color, or else a disk around a point; in other frames it has the same colors.

    Features are the color of each cell, 1 to 6 or 0 for gray; after `attend` their `coarse` is the object's mask.
    """

    def __init__(self) -> None:
        self.encoded = 0  # images so far, without the small ones
        self.sides: list[int] = []  # of all images that it has encoded
        self.memorized = 0  # masks so far
        self.sought: list[int] = []  # colors of the objects that it has tracked into an image

    def with_own_encoder(self) -> ColorSam:
        return self

    def encode(self, image: NDArray[np.uint8], side: int = SIDE) -> Features:
        self.encoded += side > SMALL_SIDE
        self.sides.append(side)
        small = cv2.resize(image, (MASK_SIDE, MASK_SIDE))
        lowest, highest = find_extremes(small)
        saturation = highest - lowest
        is_high = small > (highest - saturation / 2)[..., None]
        colors = np.where(saturation > 70, is_high @ (1, 2, 4), 0)
        return Features(colors, colors, colors < 0)

    def find_hair(self, features: Features) -> NDArray[np.float32]:
        """What is red is hairy."""
        return cv2.resize(np.float32(features.fine == 1), (28, 28), interpolation=cv2.INTER_AREA)

    def memorize(
        self, features: Features, mask: Logits, like: Memory | None = None, keeps_doubt: bool = False
    ) -> Memory:
        self.memorized += 1
        inside = cv2.resize(mask, (MASK_SIDE, MASK_SIDE)) > 0
        shares = np.bincount(features.fine[inside], minlength=7) / np.bincount(features.fine.ravel(), minlength=7).clip(
            1
        )
        largest = np.bincount(features.fine[inside], minlength=1).argmax()
        colors = [color for color in range(1, 7) if shares[color] > 0.5 or color == largest]
        return Memory(inside, np.array(colors, int))

    def attend(self, features: Features, references: Sequence[Memory], *recent: Memory | None) -> Features:
        """Find the colors that at least half of the references have, as SAM 2 draws what they have in common."""
        counts = np.bincount(np.concatenate([reference.pointer for reference in references]))
        colors = np.flatnonzero(2 * counts >= len(references))
        self.sought += colors.tolist()
        return features._replace(coarse=np.isin(features.fine, colors) if counts.any() else references[0].cells)

    def decode_batch(
        self, features: Sequence[Features], points: Sequence[Sequence[PromptPoint]]
    ) -> list[list[Proposal]]:
        return list(map(self.decode, features, points, strict=False))

    def decode(self, features: Features, points: Sequence[PromptPoint] = ()) -> list[Proposal]:
        """Return the thing; then, as SAM 2 does, a part that it is surer of, the thing, and all that touches it."""
        colors, mask = features.fine, features.coarse
        cells = [
            (*np.minimum((int(x * MASK_SIDE), int(y * MASK_SIDE)), MASK_SIDE - 1).tolist(), k) for x, y, k in points
        ]
        if cells and cells[0][2] == PointKind.TOP_LEFT:
            box = cv2.rectangle(np.zeros(mask.shape, np.uint8), cells[0][:2], cells[1][:2], 1, cv2.FILLED) > 0
            if all(kind != PointKind.INSIDE for *_, kind in cells):
                mask = box & (colors == 1 + np.bincount(colors[box], minlength=4)[1:].argmax())
        for x, y, kind in cells:
            disk = cv2.circle(np.zeros(mask.shape, np.uint8), (x, y), 8, 1, cv2.FILLED) > 0
            thing = touched_regions(colors == colors[y, x], disk) if colors[y, x] else disk
            mask = {PointKind.INSIDE: mask | thing, PointKind.OUTSIDE: mask & ~thing}.get(kind, mask)
        middle = np.nonzero(mask)[0].mean() if mask.any() else 0
        part = mask & ((np.arange(MASK_SIDE)[:, None] > middle) == (bool(cells) and cells[-1][1] > middle))
        # Of two things as one it is unsure.
        masks = (
            (mask, 0.9),
            (part, 0.95 if len(cells) == 1 else 0.5),
            (mask, 0.9),
            (touched_regions(colors > 0, mask) | mask, 0.8),
        )
        return [
            Proposal(np.where(m, sure, -8).astype(np.float32), quality, np.zeros(1), bool(mask.any()))
            for m, quality in masks
            for sure in [8 if len(set(np.unique(colors[m])) - {0}) < 2 else 0.4]
        ]
