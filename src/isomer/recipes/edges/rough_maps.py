"""The maps that Isomer gives for a scene, which the edge network learns to refine."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cache

import cv2
import numpy as np

from isomer.flow import Flow
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Mask, Probability, iou, probability_to_uint8, to_probability
from isomer.networks.sam2 import SIDE, SIDE_STEP, load_sam2
from isomer.objects.geometry import box_around, spread_points
from isomer.objects.tracking.close_up import WHOLE_FRAME, CloseUp
from isomer.objects.tracking.key_tracker import LAST_LOGITS
from isomer.objects.tracking.track import to_map
from isomer.pipeline import Segmenter
from isomer.synthetic.scene import Image

MapScene = Callable[[np.random.Generator, Sequence[Image], Mask, Flow], Sequence[Probability]]
"""Function from three frames, and the object's mask and motion in the second, to the maps of the first two."""

_SIZES = 128, 192  # of the stream; they are small, because a scene is only a part of a frame
_MIN_SHARE = 0.42  # of a side of SAM 2's close-up that a scene takes
_STEEPNESS = np.float32(4)  # of the logits of a target, whose doubt is no transparency
_MIN_QUALITY, _MIN_STABILITY, _AREAS = 0.85, 0.92, (0.05, 0.7)  # of a mask that may serve as a target


def map_by_stream(rng: np.random.Generator, images: Sequence[Image], _: Mask, __: Flow) -> list[Probability]:
    """Return the maps of the quality `fast`; see `MapScene`."""
    return [frame.probability for frame in _load_stream(_SIZES[rng.integers(len(_SIZES))])(images)]


def map_by_tracker(rng: np.random.Generator, images: Sequence[Image], mask: Mask, flow: Flow) -> list[Probability]:
    """Return SAM 2's map of the object, and the same along its motion; see `MapScene`."""
    width, height = (SIDE * _MIN_SHARE ** (rng.random() * rng.uniform(0.6, 1, 2))).astype(int).tolist()
    borders = 0, SIDE - height, 0, SIDE - width
    image = cv2.resize(images[1], (width, height), interpolation=cv2.INTER_AREA)
    small = np.pad(resize_map(mask.astype(np.float32), height, width) > 0.5, np.reshape(borders, (2, 2)))
    padded = np.asarray(cv2.copyMakeBorder(image, *borders, cv2.BORDER_CONSTANT, value=cv2.mean(image)), np.uint8)
    close_up, points = CloseUp(load_sam2(), padded, WHOLE_FRAME, small.shape), spread_points(small, 5)
    candidates = close_up.decode(points, box=box_around(small)) + close_up.decode(points)
    logits = max(candidates, key=lambda candidate: iou(candidate.mask, small)).logits[:height, :width]
    logits = logits + np.float32(rng.uniform(0, 0.5)) * logits.clip(*LAST_LOGITS)  # as the tracker adds its last ones
    probability = to_map(resize_map(logits, *mask.shape))
    return [warp_backward(probability, -flow), probability]


def outline_photograph(image: Image) -> Image | None:
    """Return 255 times SAM 2's mask of the thing in the middle of a photograph; None if it is not sure of one.

    It has more pixels than the maps of scenes, so that it shows their mistakes.
    """
    close_up = CloseUp(load_sam2(), image, WHOLE_FRAME, (len(image), image.shape[1]), SIDE + SIDE_STEP)
    sure = [c for c in close_up.decode([(0.5, 0.5)]) if c.quality > _MIN_QUALITY and c.stability > _MIN_STABILITY]
    fitting = [candidate for candidate in sure if _AREAS[0] < candidate.mask.mean() < _AREAS[1]]
    best = max(fitting, key=lambda candidate: candidate.mask.mean(), default=None)
    return None if best is None else probability_to_uint8(to_probability(_STEEPNESS * best.logits))


@cache
def _load_stream(size: int) -> Segmenter:
    return Segmenter(size=size, detail=size, appearance=0, edges="map", ahead=0)
