"""A composed frame without motion, in layers; `composer.py` creates it.

`animation.py` gives one frame many motions. Which objects are the main ones depends on the motion, so
neither the frame nor the seams of a cutout give them away.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image, Mask

type Kind = Literal["person", "animal", "vehicle", "thing"]


@dataclass(frozen=True)
class Sprite:
    """A layer of a composed frame."""

    image: Image  # RGB, uint8 [H, W, 3]
    alpha: Mask  # uint8 [H, W]
    foot: tuple[float, float]  # (x, y) in pixels where it stands; lower sprites hide higher ones
    owner: int | None = None  # index of the object with which it moves; None for scenery, such as a post
    is_solid: bool = True  # whether it counts in masks, unlike a shadow or a mirror image


@dataclass(frozen=True)
class Composition:
    """A frame in layers."""

    photograph: Image  # what lies behind the sprites, uint8 RGB [H, W, 3]
    # the same without object 0, if that is the photograph's own, for when it moves away
    background: Image
    sprites: Sequence[Sprite]  # from back to front
    kinds: Sequence[Kind]  # of each object
    lead: int | None  # index of the object that moves most often
    sources: tuple[str, ...]  # files of the images
    # An image and its alpha that lie on the screen, such as a name bar. What they hide still counts in masks.
    overlay: tuple[Image, Mask] | None = None
    companion: int | None = None  # index of an object that often moves when the leading one does
    is_screen: bool = False  # whether it is the recording of a screen, which has no camera to move

    def render(self) -> tuple[Image, Mask]:
        """Return the frame, uint8 RGB [H, W, 3], and a label map, uint8 [H, W]: the object's index + 1, or 0."""
        frame, labels = self.photograph.copy(), np.zeros(self.photograph.shape[:2], np.uint8)
        for sprite in self.sprites:
            blend(frame, sprite.image, sprite.alpha)
            if sprite.is_solid:
                labels[sprite.alpha > 127] = 0 if sprite.owner is None else sprite.owner + 1
        if self.overlay:
            blend(frame, *self.overlay)
        return frame, labels


def blend(frame: Image, image: Image, alpha: Mask) -> None:
    """Draw an image with its alpha over a frame of the same size, in place."""
    x, y, width, height = cv2.boundingRect(alpha)
    if width:
        box = np.s_[y : y + height, x : x + width]
        weight = alpha[box] / np.float32(255)
        frame[box] = cv2.blendLinear(image[box], frame[box], weight, 1 - weight)
