"""The maps that SAM 2 and the flow give for a scene, which the edge network learns to refine."""

from collections.abc import Callable, Sequence

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.flow.frame_window import HeldFrames
from isomer.flow.interpolation import interpolate_frame
from isomer.masks import Mask, Probability, to_probability
from isomer.media import Frame
from isomer.runtime.networks.hair import widen_map
from isomer.runtime.networks.sam2 import SMALL_SIDE, load_sam2
from isomer.tracking.close_up import CloseUp, place_window

type MapScene = Callable[[np.random.Generator, Sequence[Image], Sequence[Mask]], Sequence[Probability]]
"""Function from three frames, and the object's masks in them, to the maps of the first two."""

_KEYED = 0.4  # fraction of the scenes whose second frame is a key frame; in the others it is filled in
_SHARPNESS = 1.3, 2.6  # range of the factor of logits: SAM 2 is less sure of a prompted object than of a tracked one
_HAIR_CELL = 8  # side of a pixel of the map of hair, in those of the other maps


def map_by_sam2(rng: np.random.Generator, images: Sequence[Image], masks: Sequence[Mask]) -> list[Probability]:
    """Return maps like the tracker's, with the mistakes of SAM 2 and of the flow; see `MapScene`."""
    last, sharpness = 1 if rng.random() < _KEYED else 2, rng.uniform(*_SHARPNESS)
    (before, hair), (now, _) = (_outline(images[position], masks[position], sharpness) for position in (0, last))
    if last == 2:
        frames = HeldFrames(cached_frames=len(images))
        for position, image in enumerate(images):
            frames.add(position, Frame(position, image, 0.0, ""))
        now = interpolate_frame(before, now, frames.between(0, 1, 2))
    return [widen_map(before, hair), widen_map(now, hair)]


def _outline(image: Image, mask: Mask, sharpness: float) -> tuple[Probability, Probability]:
    """Return SAM 2's map of an object, and that of its hair. A scene is a part of a frame, so it gets few pixels."""
    height, width = mask.shape
    close_up = CloseUp(load_sam2(), image, place_window(mask), (height, width), SMALL_SIDE)
    rough = 10 * cv2.GaussianBlur(mask.astype(np.float32), (0, 0), height / 50) - 5
    probability = to_probability(np.float32(sharpness) * close_up.outline(np.asarray(rough, np.float32)))
    return probability, close_up.find_hair(probability, (height // _HAIR_CELL, width // _HAIR_CELL))
