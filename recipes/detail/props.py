"""What is drawn into the scenes of the detail network: prints on an object, its shadow, poles and arms."""

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image
from recipes.noise import smooth_noise

_DARK_SKIN, _LIGHT_SKIN = np.array((70, 45, 35)), np.array((240, 200, 180))


def add_prints(rng: np.random.Generator, image: Image, mask: Image, other: Image) -> Image:
    """Return an image with prints, badges and straps on its object, often in the colors of its background."""
    side, depth = len(mask), cv2.distanceTransform((mask > 127).view(np.uint8), cv2.DIST_L2, 3)
    places = np.argwhere(depth > max(0.6 * depth.max(), 0.05 * side))
    for y, x in places[rng.integers(len(places), size=rng.integers(1, 4))].tolist() if len(places) else ():
        shape, radius = np.zeros_like(mask), float(depth[y, x])
        if rng.random() < 0.45:  # straps, which may reach the outline, and meet like those of a lanyard
            for angle in rng.normal(-np.pi / 2, 0.6, rng.integers(1, 3)):
                end = np.rint((x, y) + rng.uniform(1, 3) * radius * np.array((np.cos(angle), np.sin(angle))))
                cv2.line(shape, (x, y), end.astype(int).tolist(), 255, int(rng.integers(2, 3 + int(radius) // 4)))
        else:
            box = (x, y), (radius * rng.uniform(0.25, 1.1, 2)).tolist(), rng.normal(0, 20)
            cv2.fillConvexPoly(shape, cv2.boxPoints(box).astype(np.int32), 255)
            if rng.random() < 0.5:  # letters and patterns
                shape *= smooth_noise(rng, side, 12, 50) > rng.uniform(-0.7, 0.3)
        shape, kind = np.minimum(shape, mask), rng.random()
        colors = np.roll(image, rng.integers(side // 4, 3 * side // 4, 2), (0, 1)) if kind < 0.25 else other
        if kind > 0.45:
            background = image[::4, ::4][mask[::4, ::4] < 128]
            color = rng.choice(background) if len(background) and kind > 0.7 else rng.choice((10, 128, 240), 3)
            colors = np.asarray(cv2.addWeighted(np.full_like(image, color), 0.9, image, 0.1, 0), np.uint8)
        image = _blend(image, colors, shape)
    return image


def draw_shadow(rng: np.random.Generator, image: Image, mask: Image) -> tuple[Image, Image]:
    """Return the colors and the alpha of an object's shadow or reflection."""
    _, top, _, height = cv2.boundingRect(mask)
    ground, slant, length = top + height * rng.uniform(0.85, 1), rng.normal(0, 0.5), rng.uniform(0.1, 0.8)
    matrix = np.array([(1, slant, -slant * ground), (0, -length, (1 + length) * ground)])
    if rng.random() < 0.3:  # the light comes from above
        matrix = np.array([(1, 0, 0.1 * slant * height), (0, 0.6, 0.4 * (top + height) + 0.2 * length * height)])
    mirrored = cv2.GaussianBlur(cv2.warpAffine(np.dstack([image, mask]), matrix, mask.shape), (0, 0), rng.uniform(1, 3))
    colors = cv2.convertScaleAbs(mirrored[..., :3], alpha=max(rng.uniform(-0.5, 0.7), 0))
    return np.asarray(colors, np.uint8), (mirrored[..., 3] * rng.uniform(0.3, 0.85)).astype(np.uint8)


def draw_poles(rng: np.random.Generator, side: int) -> Image:
    """Return the alpha of some poles or twigs."""
    lines, count = np.zeros((side, side), np.uint8), rng.integers(1, 5)
    for top, bottom in rng.integers(side, size=(count, 2)).tolist():
        end = (top + bottom) // 2, int(rng.integers(-side, side // 2))
        cv2.line(lines, (bottom, side), end, 255, int(rng.integers(2, 3 + side // (10 * count))), cv2.LINE_AA)
    return lines


def draw_skin(rng: np.random.Generator, image: Image, mask: Image) -> Image:
    """Return the surface of an arm: skin, or a patch of an object's own colors all over the image."""
    side, inside = len(image), np.argwhere(cv2.erode(mask[::4, ::4], np.ones((5, 5), np.uint8)))
    if len(inside) and rng.random() < 0.65:
        y, x = (4 * inside[rng.integers(len(inside))]).clip(8, side - 8)
        patch = cv2.copyMakeBorder(image[y - 8 : y + 8, x - 8 : x + 8], 0, side // 2, 0, side // 2, cv2.BORDER_REFLECT)
        return np.asarray(cv2.resize(patch, (side, side)), np.uint8)
    color = (_DARK_SKIN + rng.random() * (_LIGHT_SKIN - _DARK_SKIN)) * np.exp(rng.normal(0, 0.05, 3))
    return np.asarray(cv2.add(np.zeros_like(image), (*color.tolist(), 0)), np.uint8)


def draw_segment(
    rng: np.random.Generator, surface: Image, start: np.ndarray, end: np.ndarray, width: float, has_hand: bool
) -> tuple[Image, Image]:
    """Return the colors and the alpha of a round part of an arm between two points (x, y)."""
    side, direction = len(surface), (end - start) / np.hypot(*(end - start))
    alpha = np.zeros((side, side), np.uint8)
    for along in np.linspace(0, 1, 24):  # it swells like a muscle, and tapers
        radius = width / 2 * (1 - 0.3 * along + 0.15 * np.sin(np.pi * along))
        cv2.circle(
            alpha,
            np.rint(8 * (start + along * (end - start))).astype(int).tolist(),
            round(8 * radius),
            255,
            -1,
            shift=3,
        )
    if has_hand:
        heading, palm = np.arctan2(direction[1], direction[0]) + rng.normal(0, 0.4), end + 0.3 * width * direction
        cv2.ellipse(alpha, (palm.tolist(), (1.3 * width, 0.9 * width), float(np.degrees(heading))), 255, -1)
        length = width * rng.uniform(0.6, 1.5)
        for angle in heading + rng.uniform(0.1, 0.4) * np.array((-3, -1, 0, 1, 2)):
            tip = palm + length * np.array((np.cos(angle), np.sin(angle)))
            cv2.line(alpha, palm.astype(int).tolist(), tip.astype(int).tolist(), 255, max(round(width / 5), 1))
    roundness = cv2.blur(np.roll(alpha, rng.integers(-3, 4, 2).tolist(), (0, 1)), (int(width) + 1,) * 2)
    light = 1 + rng.uniform(0.2, 0.9) * (roundness / np.float32(255) - 0.75) + 0.1 * smooth_noise(rng, side, 8, 40)
    colors = cv2.multiply(surface, cv2.merge([light.astype(np.float32)] * 3), dtype=cv2.CV_8U)
    return np.asarray(colors, np.uint8), np.asarray(cv2.GaussianBlur(alpha, (0, 0), rng.uniform(0.5, 1.1)), np.uint8)


def _blend(behind: Image, front: Image, alpha: Image) -> Image:
    weight = cv2.GaussianBlur(alpha / np.float32(255), (3, 3), 0)
    return np.asarray(cv2.blendLinear(front, behind, weight, 1 - weight), np.uint8)
