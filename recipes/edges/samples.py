"""Training samples for the edge network: tiles on the outline of a scene's rough map."""

from typing import NamedTuple

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.flow.warp import warp_backward
from isomer.masks import probability_from_uint8
from isomer.runtime.networks.edges import TILE, compute_trust
from isomer.runtime.networks.hair import UNKNOWN_HAIR
from recipes.edges.hair import Values
from recipes.noise import smooth_noise


class MapErrors(NamedTuple):
    """How the maps of samples are wrong.

    Attributes:
        real: Fraction of the samples that take their scene's map, if it has one. The others have simulated errors.
        reach: Largest usual distance in cells between a simulated outline and the true one.
        spotted: Fraction of the simulated maps with a hole or a speck.
        keeps_sides: Whether a map that is unsure of a region still has it on the right side of 0.5.
    """

    real: float
    reach: float
    spotted: float
    keeps_sides: bool


STREAM_ERRORS = MapErrors(0.9, 5, 0.15, keeps_sides=False)
TRACKER_ERRORS = MapErrors(0.95, 3, 0.02, keeps_sides=True)
"""The tracker knows the object better than a tile can, and parts would come and go if tiles overruled it."""

_LASTING = 0.7  # fraction of the simulated errors that the frame before has too
_DOUBTED = 0.2  # fraction of the samples whose map is unsure of a large region, on either side of the outline
_PRINTED = 0.3  # fraction with spots on the object, so that another color alone is no evidence of a hole
_UNTOLD, _MISSED, _MISTAKEN = 0.08, 0.02, 0.12  # fractions whose map of hair is unknown, lacks hair, or has too much
_OFF_CENTER = 10  # standard deviation of the distance from the outline to the center of a sample, in its pixels


def find_outline(scene: Image) -> Image:
    """Return some points (y, x) of a scene, divided by 2, uint8 [n, 2]: on its true outline, and in its soft pixels."""
    alpha = scene[::2, ::2, 3]
    mask = (alpha > 127).view(np.uint8)
    is_soft = cv2.blur(((alpha > 12) & (alpha < 243)).astype(np.float32), (7, 7)) > 0.6
    points = np.argwhere(mask > cv2.erode(mask, np.ones((3, 3), np.uint8)))[::4], np.argwhere(is_soft)[::10]
    return np.concatenate(points).astype(np.uint8)


def has_strands(scene: Image) -> bool:
    """Return whether a scene has much hair whose alpha is known."""
    alpha, hair, known = scene[::4, ::4, 3], scene[::4, ::4, 7], scene[::4, ::4, 8]
    return bool(np.mean((alpha > 12) & (alpha < 243) & (hair > 127) & (known > 127)) > 0.02)


def draw_sample(
    rng: np.random.Generator, scene: Image, outline: Image, kind: MapErrors = STREAM_ERRORS
) -> tuple[Image, Image, Image, Image, Image]:
    """Return a sample, all in uint8.

    Returns:
        A tile with RGB, the map and the map of hair; the same place at twice the size, with RGB, alpha, ropes, hair,
        and how well alpha is known; the tile of the frame before; its true alpha; and the trust in it.
    """
    place, errors, other_errors = rng.integers(1 << 30, size=3).tolist()
    is_real, (now, earlier) = rng.random() < kind.real, np.split(scene, 2, 2)
    tile, target = _draw_tile(now, outline, place, errors, is_real, kind)
    before, old = _draw_tile(
        earlier, outline, place, errors if is_real or rng.random() < _LASTING else other_errors, is_real, kind
    )
    grays = (np.asarray(cv2.cvtColor(values[..., :3], cv2.COLOR_RGB2GRAY), np.uint8) for values in (tile, before))
    old_alpha = np.asarray(cv2.resize(old[..., 3], (TILE, TILE), interpolation=cv2.INTER_AREA), np.uint8)
    return tile, target, before, old_alpha, compute_trust(*grays)


def _draw_tile(
    scene: Image, outline: Image, place: int, errors: int, is_real: bool, kind: MapErrors
) -> tuple[Image, Image]:
    """Return a tile and its target; `place` is the seed of the picture, and `errors` that of the map."""
    rng = np.random.default_rng(place)
    center = 2.0 * outline[rng.integers(len(outline))] + rng.normal(0, _OFF_CENTER, 2)
    top, left = np.clip(center - TILE, 0, len(scene) - 2 * TILE).astype(int)
    crop = np.rot90(scene[top : top + 2 * TILE, left : left + 2 * TILE], int(rng.integers(4)))[:: rng.choice((-1, 1))]
    large, streamed = np.ascontiguousarray(crop[..., :4]), np.ascontiguousarray(crop[..., 4])
    if rng.random() < _PRINTED:
        large[..., :3] = _add_print(rng, large, scene[tuple(rng.integers(len(scene), size=2))][:3])
    large = np.asarray(cv2.transform(large, _draw_recoloring(rng)), np.uint8)
    tile = np.asarray(cv2.resize(large, (TILE, TILE), interpolation=cv2.INTER_AREA), np.uint8)
    thin = cv2.resize(np.ascontiguousarray(crop[..., 5:8]), (TILE, TILE), interpolation=cv2.INTER_AREA)
    thin = thin / np.float32(255)  # ropes, the lines behind, and hair
    hair, rng = _simulate_hair(rng, thin[..., 2]), np.random.default_rng(errors)
    if is_real and streamed.max() > 127:
        rough = _displace(rng, cv2.resize(streamed, (TILE, TILE)) / np.float32(255), 3 * rng.random() ** 2)
    else:
        rough = _simulate_map(rng, probability_from_uint8(tile[..., 3]), kind)
    if rng.random() < _DOUBTED:
        region = np.clip(rng.uniform(1, 4) * (smooth_noise(rng, TILE, 2, 5) - 0.4), 0, 1)
        level = rng.uniform(0.2, 0.85) + 0.1 * smooth_noise(rng, TILE, 4, 12)
        rough = rough + region * ((0.5 + np.abs(level - 0.5) * (2 * rough - 1) if kind.keeps_sides else level) - rough)
    # A tile cannot tell a leash from a joint of the floor; the stream can, and is less sure of the joint.
    for lines, strength in (thin[..., 0], rng.uniform(0.7, 1.6)), (thin[..., 1], rng.uniform(0, 0.6)):
        if lines.any():
            rough = np.maximum(rough, _simulate_lines(rng, lines, strength))
    tile[..., 3] = np.clip(255 * rough + 0.5, 0, 255)
    return np.dstack([tile, hair]), np.dstack([large, crop[..., 5], crop[..., 7:]])


def _simulate_hair(rng: np.random.Generator, hair: Values) -> Image:
    """Return a map of hair times 255 with the mistakes of the tracker's."""
    if rng.random() < _UNTOLD:
        return np.full(hair.shape, UNKNOWN_HAIR, np.uint8)
    found = hair * rng.uniform(0.45, 0.9) * (rng.random() >= _MISSED) + 0.25 * rng.random() ** 2
    mistaken = (smooth_noise(rng, TILE, 2, 4) + 0.5).clip(0, 1) * rng.uniform(0, 0.9) * (rng.random() < _MISTAKEN)
    return np.asarray(255 * np.maximum(found, mistaken).clip(0, 1), np.uint8)


def _add_print(rng: np.random.Generator, layer: Image, color: Image) -> Image:
    """Return the RGB of an RGBA image with spots of about that color where it is opaque."""
    spots = np.clip(rng.uniform(2, 10) * (smooth_noise(rng, len(layer), 4, 20) - rng.uniform(0.3, 1.2)), 0, 1)
    spots = spots * cv2.blur(cv2.erode((layer[..., 3] > 250).astype(np.float32), np.ones((7, 7))), (5, 5))
    change = color * np.exp(rng.normal(0, 0.3, 3)) - cv2.blur(layer[..., :3], (9, 9))
    return np.asarray((layer[..., :3] + spots[..., None] * change).clip(0, 255), np.uint8)


def _draw_recoloring(rng: np.random.Generator) -> Values:
    """Return a matrix [4, 5] that changes the colors of RGBA."""
    saturation, gain = np.exp(rng.normal(0, 0.3)), np.exp(rng.normal(-0.1, 0.2) + rng.normal(0, 0.05, (3, 1)))
    matrix = np.eye(4, 5, dtype=np.float32)
    matrix[:3, :3] = gain * (saturation * np.eye(3) + (1 - saturation) / 3)
    matrix[:3, 4] = rng.normal(4, 8)
    if rng.random() < 0.15:
        matrix[:3] = matrix[rng.permutation(3)]
    return matrix


def _simulate_map(rng: np.random.Generator, alpha: Values, kind: MapErrors) -> Values:
    """Return a map that lacks detail, is out of place, bulges or caves in, and may have a hole or a speck."""
    smooth = cv2.GaussianBlur(alpha, (0, 0), np.exp(rng.uniform(-0.7, 1.4)))
    mask = (smooth > rng.uniform(0.12, 0.6)).view(np.uint8)
    inside, outside = (cv2.distanceTransform(side, cv2.DIST_L2, 3).clip(0, TILE) for side in (mask, 1 - mask))
    error = kind.reach * rng.random() ** 2
    depth = inside - outside + error * (smooth_noise(rng, TILE, 2, 6) + rng.normal(0.2, 0.5))
    if rng.random() < kind.spotted:
        spot, sign = np.zeros((TILE, TILE), np.uint8), rng.choice((-1, -1, 1))
        cv2.ellipse(spot, (rng.uniform(12, 52, 2).tolist(), rng.uniform(3, 20, 2).tolist(), rng.uniform(0, 180)), 1, -1)
        depth = np.where(spot, sign * rng.uniform(0.3, 3), depth)
    softness = np.exp(rng.uniform(-1, 0.5) + 0.4 * smooth_noise(rng, TILE, 2, 5)) * (1 + error / 4)
    rough = cv2.GaussianBlur(np.asarray(0.5 + 0.5 * np.tanh(depth / (2 * softness)), np.float32), (0, 0), 0.8)
    return _displace(rng, np.asarray(rough, np.float32), error / 2)


def _simulate_lines(rng: np.random.Generator, lines: Values, strength: float) -> Values:
    """Return a map that has lines too wide, and faint in places."""
    wide = cv2.GaussianBlur(lines, (0, 0), rng.uniform(0.6, 1.6))
    peak = strength * (1 + 0.25 * smooth_noise(rng, TILE, 2, 8))
    return _displace(rng, np.asarray((peak * wide / (wide.max() + 0.02)).clip(0, 1), np.float32), rng.random())


def _displace(rng: np.random.Generator, rough: Values, reach: float) -> Values:
    """Return a map as after interpolation along a wrong flow."""
    return warp_backward(rough, np.float32(reach) * np.dstack([smooth_noise(rng, TILE, 2, 5) for _ in range(2)]))
