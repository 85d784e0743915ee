"""The maps that Isomer gives for a scene, which the edge network learns to refine."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cache

import cv2
import numpy as np

from isomer.flow import Flow
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Mask, Probability, iou
from isomer.networks.sam2 import SIDE, load_sam2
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


@cache
def _load_stream(size: int) -> Segmenter:
    return Segmenter(size=size, detail=size, appearance=0, edges="map", ahead=0)
