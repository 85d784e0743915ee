"""SAM 2 on the part of a frame around an object, so that small objects get as many pixels as large ones."""

from collections.abc import Sequence
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability, iou
from isomer.objects.geometry import Box, Point, box_around, draw_box, spread_points
from isomer.runtime.networks.hair import forget_far_hair, widen_hair
from isomer.runtime.networks.sam2 import SIDE, Memory, PointKind, Proposal, Sam2

CERTAIN = np.float32(10)
"""Logit of a pixel that certainly is on the object."""
WHOLE_FRAME: Box = (0.0, 0.0, 1.0, 1.0)
_CORNERS = PointKind.TOP_LEFT, PointKind.BOTTOM_RIGHT
_MARGIN = 0.2  # space around the object, as a fraction of its longer side
_GRID = 12  # windows begin and end at multiples of this part of the frame, so that similar masks share their features
_NEARLY_BEST = 0.75  # fraction of the best estimated IoU from which on a larger mask is preferred
_ROUGH_WEIGHT = 0.3  # of the logits of a rough mask in its outline, so that parts stay about which SAM 2 is unsure


class Candidate(NamedTuple):
    """One meaning of some points."""

    logits: Logits
    quality: float  # SAM 2's estimate of the IoU with the true mask

    @property
    def mask(self) -> Mask:
        """Pixels of the object."""
        return self.logits > 0

    @property
    def stability(self) -> float:
        """IoU of the masks at the logits 1 and -1, which is low for a pattern of undecided pixels."""
        return iou(self.logits > 1, self.logits > -1)


class Sought(NamedTuple):
    """What is known of an object that is to be found in a frame."""

    references: Sequence[Memory]
    recent: Sequence[Memory] = ()  # the nearest first
    expected: Mask | None = None
    takes_median: bool = False  # of all of SAM 2's answers, and not the one that fits best


def prefer_large(candidates: Sequence[Candidate]) -> Candidate:
    """Return the largest of the candidates that are nearly the best: rather a whole person than a shirt."""
    needed = _NEARLY_BEST * max(candidate.quality for candidate in candidates)
    return max(candidates, key=lambda candidate: (candidate.quality >= needed, np.count_nonzero(candidate.mask)))


def place_window(around: Mask) -> Box:
    """Return the part of the frame that shows a mask with a margin; the whole frame for an empty mask."""
    if not around.any():
        return WHOLE_FRAME
    size = np.array(around.shape[::-1])
    corner, sides = np.reshape(box_around(around), (2, 2)) * size
    wider = np.minimum(sides + 2 * _MARGIN * sides.max(), size)
    start = np.clip(corner + (sides - wider) / 2, 0, size - wider)
    first, last = np.floor(_GRID * start / size + 0.25), np.ceil(_GRID * (start + wider) / size - 0.25)
    # The margin of a tiny mask is less than what the rounding takes.
    first = np.minimum(first, np.floor(_GRID * corner / size))
    last = np.maximum(last, np.ceil(_GRID * (corner + sides - 0.5) / size))
    x, y, width, height = (np.r_[first, last - first] / _GRID).tolist()
    return WHOLE_FRAME if width * height > 0.7 else (x, y, width, height)


class CloseUp:
    """A part of a frame with its features. Points, boxes and logits are those of the whole frame.

    Args:
        sam: The network.
        image: RGB image of the frame, uint8 [H, W, 3].
        window: The part.
        shape: Height and width of the logits.
        side: Side in pixels of the square in which the network reads the part.
    """

    def __init__(
        self, sam: Sam2, image: NDArray[np.uint8], window: Box, shape: tuple[int, int], side: int = SIDE
    ) -> None:
        self.window, self._sam, self._shape, self._side = window, sam, shape, side
        size = np.array(image.shape[1::-1])
        start = np.floor(np.array(window[:2]) * size).astype(int)
        end = np.minimum(np.ceil(np.add(window[:2], window[2:]) * size), size).astype(int)
        self._corner, self._sides = start / size, (end - start) / size  # x and y, as fractions of the frame
        self._features = sam.encode(image[start[1] : end[1], start[0] : end[0]], side)

    def decode(
        self, add: Sequence[Point] = (), remove: Sequence[Point] = (), box: Box | None = None
    ) -> list[Candidate]:
        """Return four masks for points and a box: the first if these are clear, the others if they are ambiguous."""
        points = []
        if box:
            corners = np.clip(self._locate([box[:2], (box[0] + box[2], box[1] + box[3])]), 0, 1).tolist()
            points += [(x, y, kind) for (x, y), kind in zip(corners, _CORNERS, strict=True)]
        for group, kind in (add, PointKind.INSIDE), (remove, PointKind.OUTSIDE):
            points += [(x, y, kind) for x, y in self._locate(group).tolist() if 0 <= x <= 1 and 0 <= y <= 1]
        proposals = self._sam.decode(self._features, points)
        return [Candidate(self._paste(proposal.logits), proposal.quality) for proposal in proposals]

    def outline(self, rough: Logits) -> Logits:
        """Return the logits of the object that a rough mask shows.

        The prompts are points and a box: given the mask itself, the network would repeat its errors.
        """
        mask = rough > 0
        box, points = box_around(mask), spread_points(mask, 8, np.clip(rough, 0, 4))
        answers = self.decode(box=box), self.decode(points[:5], box=box), self.decode(points)
        nearest = [max(answer, key=lambda candidate: iou(candidate.mask, mask)).logits for answer in answers]
        return np.asarray(np.mean(nearest, 0) + _ROUGH_WEIGHT * rough, np.float32)

    def find(self, references: Sequence[Memory]) -> Proposal | None:
        """Return `find_all` of one object."""
        return self.find_all([Sought(references)])[0]

    def find_all(self, objects: Sequence[Sought]) -> list[Proposal | None]:
        """Return objects of other frames, with logits of the whole frame; None for one that is not visible.

        The decoder takes them as one batch. The attention does not: it would be compiled for each number of objects.
        """
        features = [self._sam.attend(self._features, sought.references, *sought.recent) for sought in objects]
        answers = self._sam.decode_batch(features, [()] * len(objects)) if objects else []
        return [self._choose(answer, sought) for answer, sought in zip(answers, objects, strict=True)]

    def memorize(self, logits: Logits, like: Memory | None = None, *, keeps_doubt: bool = False) -> Memory:
        """Return the memory of the object's mask; see `Sam2.memorize`."""
        part = self._crop(resize_map(logits, *self._shape), self._side)
        return self._sam.memorize(self._features, part, like, keeps_doubt=keeps_doubt)

    def find_hair(self, united: Probability, shape: tuple[int, int]) -> Probability:
        """Return the map of hair of the frame in some shape, given that of its objects."""
        cells, size = self._sam.find_hair(self._features), shape[::-1]
        inside = cv2.resize(self._crop(united, 4 * len(cells)), cells.shape, interpolation=cv2.INTER_AREA)
        wider = widen_hair(cells, inside)
        hair = cv2.warpAffine(wider, self._to_frame(len(cells), shape), size, borderMode=cv2.BORDER_REPLICATE)
        return forget_far_hair(hair, cv2.resize(united, size, interpolation=cv2.INTER_AREA))

    def cuts_off(self, mask: Mask) -> bool:
        """Whether a mask reaches a border of the part behind which the frame goes on."""
        outside = ~draw_box((*self._corner, *self._sides), self._shape)
        return bool(cv2.dilate(outside.view(np.uint8), np.ones((7, 7), np.uint8))[mask].any())

    def _choose(self, proposals: Sequence[Proposal], sought: Sought) -> Proposal | None:
        """Return the median of SAM 2's masks, or the one that is like the expected: not now a shirt, then a person."""
        shape, expected = proposals[0].logits.shape, sought.expected
        near = np.zeros(shape, bool) if expected is None else self._crop(expected.astype(np.float32), shape[0]) > 0.5
        best = max(proposals[1:], key=lambda proposal: proposal.quality + iou(proposal.logits > 0, near))
        logits = np.median([proposal.logits for proposal in proposals], 0) if sought.takes_median else best.logits
        return best._replace(logits=self._paste(logits)) if best.is_visible else None

    def _locate(self, points: Sequence[Point]) -> NDArray[np.float64]:
        """Return points of the frame as fractions of the part's sides, [N, 2]."""
        return np.asarray((np.reshape(points, (-1, 2)) - self._corner) / self._sides, np.float64)

    def _to_frame(self, side: int, shape: tuple[int, int]) -> NDArray[np.float64]:
        """Return the affine matrix from the pixels of the part, resized to a square, to those of a map of the frame."""
        scale = self._sides * shape[::-1] / side
        return np.column_stack([np.diag(scale), self._corner * shape[::-1] + (scale - 1) / 2])

    def _crop(self, logits: Logits, side: int) -> Logits:
        flags = cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
        part = cv2.warpAffine(
            logits, self._to_frame(side, self._shape), (side, side), None, flags, cv2.BORDER_REPLICATE
        )
        return np.asarray(part, np.float32)

    def _paste(self, logits: Logits) -> Logits:
        whole = np.full(self._shape, -CERTAIN, np.float32)
        size = self._shape[::-1]
        left, top = np.minimum(np.rint(self._corner * size), np.subtract(size, 1)).astype(int)
        right, bottom = np.rint((self._corner + self._sides) * size).astype(int)
        part = whole[top : max(bottom, top + 1), left : max(right, left + 1)]
        part[:] = cv2.resize(logits, part.shape[::-1], interpolation=cv2.INTER_CUBIC)
        return whole
