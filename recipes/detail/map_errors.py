"""The errors of the maps that the detail network gets: of the main network, of SAM 2, and of its own results."""

import cv2
import numpy as np

from isomer import opencv
from isomer.datasets.synthetic.scene import Image
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Probability, probability_from_uint8, to_probability
from recipes.noise import smooth_flow, smooth_noise

NEAR = 0.35
"""Share of the frame from which on a close-up is of an object near the camera."""

_WRONG_KEY = 0.1  # fraction of the key frames that lack a part, or have one too many


def simulate_key(rng: np.random.Generator, mask: Image) -> Probability:
    """Return the map of a key frame: it is a little coarse and a little off, and now and then a part is wrong."""
    side = len(mask)
    smooth = cv2.GaussianBlur(probability_from_uint8(mask), (0, 0), rng.uniform(0.003, 0.01) * side)
    smooth = _displace(rng, np.asarray(smooth, np.float32), rng.uniform(0, 0.006))
    if rng.random() < _WRONG_KEY:
        smooth = _change_part(rng, smooth)
    return to_probability(np.float32(rng.uniform(8, 16)) * (smooth - np.float32(rng.normal(0.5, 0.04))))


def simulate_small(rng: np.random.Generator, mask: Image, others: Image) -> Probability:
    """Return the logits of SAM 2 in a small close-up, given what is beside the object. Thin parts are often lost."""
    side, cells = len(mask), int(rng.integers(36, 72))
    coarse = opencv.resize(mask, (cells, cells), interpolation=cv2.INTER_AREA)
    if rng.random() < 0.3:
        coarse = leak(rng, coarse, opencv.resize(others, (cells, cells)))
    values = probability_from_uint8(spoil(rng, coarse, 1) if rng.random() < 0.6 else coarse)
    values = _displace(rng, values, rng.uniform(0, 0.01))
    if rng.random() < 0.3:
        values = _change_part(rng, values)
    smooth = cv2.GaussianBlur(values, (0, 0), rng.uniform(0.4, 1.3))
    logits = rng.uniform(7, 14) * (smooth - rng.normal(0.5, 0.05)) + rng.uniform(0, 1) * smooth_noise(rng, cells, 6, 30)
    return resize_map(logits.astype(np.float32), side, side)


def repeat_errors(rng: np.random.Generator, other: Probability, errors: Probability) -> Probability:
    """Return the map of the frame before with some errors of this one's, or the network would learn to copy it."""
    weight = np.clip(rng.uniform(-0.2, 1.2) + 0.5 * smooth_noise(rng, len(other)), 0, 1)
    return np.asarray(np.clip(other + weight * errors, 0, 1), np.float32)


def _change_part(rng: np.random.Generator, values: Probability) -> Probability:
    """Return a map with a hole, without a part, or with something beside its object."""
    side = len(values)
    spot = np.clip(6 * (smooth_noise(rng, side, 4, 14) - rng.uniform(0.9, 1.6)), 0, 1) * rng.uniform(0.5, 1)
    near = np.clip(3 * cv2.blur(values, (side // 7,) * 2), 0, 1) * rng.integers(2)
    return np.asarray(values + spot * (near - values), np.float32)


def _displace(rng: np.random.Generator, probability: Probability, reach: float) -> Probability:
    """Return a map whose parts have moved by about some fraction of its side."""
    side = len(probability)
    return warp_backward(probability, np.float32(reach * side) * smooth_flow(rng, side))


def leak(rng: np.random.Generator, rough: Image, region: Image) -> Image:
    """Return a map that reaches a little into a neighboring region."""
    near = cv2.GaussianBlur(rough, (0, 0), rng.uniform(0.01, 0.08) * len(rough)) * rng.uniform(0.5, 2.5)
    return np.asarray(np.maximum(rough, np.minimum(near, cv2.blur(region, (7, 7)))), np.uint8)


def doubt(rng: np.random.Generator, rough: Image, region: Image) -> Image:
    """Return a map that is undecided about a whole region."""
    doubt = np.clip(rng.uniform(0.3, 0.75) + 0.2 * smooth_noise(rng, len(rough)), 0, 0.9)
    return np.asarray(np.maximum(rough, doubt * cv2.blur(region, (9, 9))), np.uint8)


def spoil(rng: np.random.Generator, rough: Image, share: float) -> Image:
    """Add the errors of maps between key frames, which are means of warped maps, and of unknown kinds of things.

    They are rarer in the close-up of a large share of the frame.
    """
    side, probability, rate = len(rough), probability_from_uint8(rough), 1 - 0.6 * min(share / NEAR, 1)
    if rng.random() < 0.25 * rate:  # limbs are lost, or the gaps between them
        disc = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, [int(rng.integers(5, max(side // 9, 6))) | 1] * 2)
        plump = cv2.morphologyEx(rough, cv2.MORPH_OPEN if rng.random() < 0.55 else cv2.MORPH_CLOSE, disc)
        probability += np.float32(rng.uniform(0.7, 1)) * (plump / np.float32(255) - probability)
    if rng.random() < 0.3 * rate:  # the outline bulges out, around shadows and bystanders, and caves in
        inside, outside = (cv2.distanceTransform(x.view(np.uint8), cv2.DIST_L2, 3) for x in (rough > 127, rough < 128))
        noise = smooth_noise(rng, side) + rng.normal(0.2, 0.4)
        depth = (inside - outside) / side + rng.uniform(0.02, 0.07) * (noise - noise.clip(-0.5, 0.5))
        probability += np.float32(rng.uniform(0.6, 1)) * (np.clip(0.5 + 20 * depth.clip(-1, 1), 0, 1) - probability)
    if rng.random() < 0.6:
        reach = rng.uniform(0.003, 0.025)
        probability = (_displace(rng, probability, reach) + _displace(rng, probability, reach)) / 2
    if rng.random() < 0.5 * rate:
        blurred = np.clip(cv2.GaussianBlur(probability, (0, 0), rng.uniform(0.003, 0.025) * side), 0.003, 0.997)
        logits = np.log(blurred / (1 - blurred)) + rng.uniform(0, 2) * smooth_noise(rng, side)
        probability = 1 / (1 + np.exp(-rng.uniform(1, 2) * logits))
    if rng.random() < 0.2 * rate:  # the network is unsure of the object, for instance on moving water
        probability *= np.clip(rng.uniform(0.5, 0.95) + 0.25 * smooth_noise(rng, side, 3, 7), 0.15, 1)
    return np.asarray(255 * probability.clip(0, 1) + 0.5, np.uint8)
