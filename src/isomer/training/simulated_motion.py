"""Motion in still images: their layers are moved to make the frames before and after, and the flow is estimated."""

from collections.abc import Sequence
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.synthetic.scene import Image
from isomer.flow import Flow
from isomer.flow.correspondence import Correspondence, KeyFrameMatcher
from isomer.flow.motion_cues import compute_motion_cues
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Probability, Window, probability_from_uint8
from isomer.media.images.resize import downscale

_SIDES = (64, 80, 96, 112)  # that close-ups have on the grid of the flow
_BORDER = 24  # pixels of mirrored background around them: near an object, the flow is that of the object
_CONTRAST = np.float32(1.5)  # of carried maps, which the coarse grid has blurred
_MATCHER = KeyFrameMatcher(0)


class SimulatedMotion(NamedTuple):
    """The neighbors of a square image, on the grid of the flow."""

    links: Sequence[Correspondence]  # to each
    maps: Sequence[Probability]  # of the object in each
    window: Window  # part of the grid that has the image

    def compute_cues(self, rough: Image) -> Image:
        """Return the cues for a rough map times 255, at its size."""
        side = len(self.maps[0][self.window])
        probability = np.pad(downscale(probability_from_uint8(rough), (side, side)), _BORDER)
        return np.asarray(cv2.resize(compute_motion_cues(self.links, probability, self.window), rough.shape), np.uint8)

    def carry_maps(self, side: int) -> tuple[NDArray[np.float32], NDArray[np.float32]]:
        """Return the maps as the flow brings them to the image, and its confidence; [neighbors, side, side] each."""
        carried = [warp_backward(values, link.flow) for values, link in zip(self.maps, self.links, strict=True)]
        maps, confidences = (
            np.stack([resize_map(plane[self.window], side, side) for plane in planes])
            for planes in (carried, [link.confidence for link in self.links])
        )
        return np.clip(_CONTRAST * (maps - 0.5) + 0.5, 0, 1), confidences


def simulate_motion(
    rng: np.random.Generator, image: Image, layers: Sequence[tuple[Image, float]], values: Image
) -> SimulatedMotion:
    """Move a square image and a map times 255. Layers are masks from back to front, each with its relative speed."""
    side = int(rng.choice(_SIDES))
    gray, probability, *masks = (
        downscale(np.asarray(plane, np.float32), (side, side))
        for plane in (cv2.cvtColor(image, cv2.COLOR_RGB2GRAY), values / 255, *(mask / 255 for mask, _ in layers))
    )
    speed = min(rng.lognormal(np.log(0.045), 0.9), 0.18) * side
    background = np.pad(_fill(gray, np.max(masks, 0)), _BORDER, "reflect")
    window, side = (slice(_BORDER, _BORDER + side),) * 2, len(background)
    close_up, gray = gray, background.copy()
    gray[window] = close_up
    probability, *masks = (np.pad(plane, _BORDER) for plane in (probability, *masks))
    flows = [_move_object(rng, side) * np.float32(speed * factor) for _, factor in layers]
    parallax = rng.lognormal(-1.5, 1) * smooth_noise(rng, side, 2, 5)[..., None] * rng.normal(0, 1, 2)
    waves, grain = rng.uniform(0, 3) * (rng.random() < 0.1), rng.uniform(0, 3)
    links, maps = [], []
    for time in rng.uniform(0.4, 1.6, 1) if rng.random() < 0.1 else rng.uniform(0.4, 1.6, 2) * (-1, 1):
        camera = rng.normal(0, 0.2)
        shift = time * parallax + waves * smooth_noise(rng, side, 10, 30)[..., None] + camera
        other, shown = warp_backward(background, shift.astype(np.float32)), np.zeros_like(gray)
        for mask, flow in zip(masks, flows, strict=True):
            moved = np.float32(time) * flow + np.float32(camera) + _move_limbs(rng, flow)
            alpha = warp_backward(mask, moved)
            other += alpha * (warp_backward(gray, moved) - other)
            shown = (1 - alpha) * shown + warp_backward(np.minimum(mask, probability), moved)
        other += grain * (rng.standard_normal(other.shape, np.float32) + smooth_noise(rng, side))
        maps.append(shown)
        links.append(_MATCHER.link(gray.astype(np.uint8), other.clip(0, 255).astype(np.uint8)))
    return SimulatedMotion(links, maps, window)


def smooth_noise(rng: np.random.Generator, side: int, fewest: int = 4, most: int = 10) -> NDArray[np.float32]:
    """Return noise with a variance of about 1 and between `fewest` and `most` cells per side, float32 [side, side]."""
    cells = rng.standard_normal(rng.integers(fewest, most, 2), np.float32)
    return np.asarray(cv2.resize(cells, (side, side), interpolation=cv2.INTER_CUBIC), np.float32)


def _move_object(rng: np.random.Generator, side: int) -> Flow:
    flow = rng.normal(0, (1, 0.5)) + rng.random() * np.dstack([smooth_noise(rng, side, 3, 9) for _ in range(2)])
    if rng.random() < 0.3:  # parts rest, such as a foot on the ground or the body of someone who waves
        flow *= np.clip(1.5 * smooth_noise(rng, side, 3, 6) + rng.uniform(-0.5, 1), 0, 1)[..., None]
    return np.asarray(flow, np.float32)


def _move_limbs(rng: np.random.Generator, flow: Flow) -> Flow:
    """Return a further motion of some parts of a layer. It is faster than the rest, so that the flow loses them."""
    side, speed = len(flow), float(np.abs(flow).mean())
    parts = np.clip(1.5 * (smooth_noise(rng, side, 5, 10) - 0.3), 0, 1)[..., None]
    return np.asarray(parts * rng.normal(0, min(4 * speed, 0.08 * side) * rng.random(), 2), np.float32)


def _fill(gray: NDArray[np.float32], hole: NDArray[np.float32]) -> NDArray[np.float32]:
    """Fill a hole with the brightness of its surroundings and the texture of another place."""
    size, known = (len(gray) // 4,) * 2, 1.001 - hole
    texture = np.roll(gray - cv2.blur(gray, (7, 7)), len(gray) // 2, 1)
    filling = cv2.blur(gray * known, size) / cv2.blur(known, size) + texture
    return np.asarray(gray + hole * (filling - gray), np.float32)
