"""Drawn hair and fur of many kinds."""

from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from recipes.noise import smooth_noise

Values = NDArray[np.float32]

_OVERSAMPLING = 2  # strands are drawn this many times larger, against aliasing
_SEGMENTS = 14  # straight pieces of a strand
_POROUS = 0.2  # fraction of the straight coats that have gaps inside their outline; the curlier, the more
_COLORS = ((18, 15, 14), (45, 32, 26), (85, 58, 40), (150, 110, 70), (200, 170, 120), (150, 75, 35), (185, 180, 175))


class Style(NamedTuple):
    """A kind of hair. Pairs are the ranges from which each coat draws its value."""

    length: tuple[float, float]  # of a strand, in pixels
    lean: tuple[float, float]  # angle between the strands and the normal of the outline
    curl: tuple[float, float]  # angle by which a strand turns per segment
    clump: tuple[float, float]  # number of strands that grow together


STYLES = {
    "fur": Style((5, 28), (0.0, 1.1), (0.01, 0.1), (1, 10)),
    "straight": Style((30, 110), (1.15, 1.55), (0.01, 0.05), (2, 24)),
    "wavy": Style((25, 90), (0.7, 1.5), (0.08, 0.3), (3, 24)),
    "curly": Style((20, 75), (0.0, 1.4), (0.35, 1.0), (3, 20)),
    "locks": Style((25, 80), (0.3, 1.4), (0.2, 0.7), (20, 70)),
    "frizzy": Style((8, 35), (0.0, 1.2), (0.4, 1.1), (1, 3)),
}


def add_hair(
    rng: np.random.Generator, colors: Values, alpha: Values, cover: Values | None = None
) -> tuple[Values, Values, Values]:
    """Return an object with a coat of hair on all or a part of it, and that part.

    Args:
        rng: Random number generator.
        colors: RGB of the object, float32 [side, side, 3] in [0, 255], also outside of it.
        alpha: Its alpha, float32 [side, side] in [0, 1].
        cover: Where a photograph shows hair, whose colors the strands take; None for a random part.
    """
    side = len(alpha)
    style = list(STYLES.values())[rng.integers(len(STYLES))]
    length, lean, curl, clump = (rng.uniform(*limits) for limits in style)
    lean *= rng.choice((-1, 1))
    is_dyed = cover is None and rng.random() < 0.65
    if cover is None:
        cover = np.asarray(np.clip(4 * smooth_noise(rng, side, 2, 5) + rng.uniform(0, 6), 0, 1), np.float32)
    if is_dyed:
        tint = np.array(_COLORS[int(len(_COLORS) * rng.random() ** 1.6)]) * rng.uniform(0.85, 1.15, 3)
        coat = tint.astype(np.float32) * np.exp(0.25 * smooth_noise(rng, side, 3, 14))[..., None]
        colors = colors + cover[..., None] * (coat - colors)
    smooth = cv2.GaussianBlur(cv2.resize(alpha, (side // 4,) * 2), (0, 0), 2.5)
    depth, down, right = (cv2.resize(plane, (side, side)) for plane in (smooth, *np.gradient(smooth)))
    direction = np.arctan2(-down - 1e-3, -right) + lean + rng.uniform(0.05, 0.5) * smooth_noise(rng, side, 5, 20)
    is_root = (cover > 0.7) & (alpha > 0.5)
    rim, inner = np.argwhere(is_root & (depth < 0.9)), np.argwhere(is_root)
    if not len(rim):
        return colors, alpha, np.zeros_like(cover)
    if rng.random() < _POROUS + curl:
        alpha = alpha * (1 - cover * _draw_gaps(rng, alpha))
    contrast, density = rng.uniform(0.15, 0.7), np.exp(rng.uniform(-1.2, 1.2))
    fineness = rng.uniform(0.15, 0.5)  # a hair is thinner than a pixel, so most outer hair is a haze
    # From the dense coat to single hairs that stand out: roots, amount, length, strands per clump, opacity.
    layers = (
        (inner, 2.0, 0.7, clump, 1.0),
        (rim, 2.5 * density, 0.9, clump, rng.uniform(0.4, 1)),
        (rim, 6 * density * rng.random(), 1.1, min(clump, 4), fineness),
        (rim, 0.3 * density * rng.random(), 1.4, 1.0, 2 * fineness),
    )
    for roots, amount, scale, strands, strength in layers:
        count = min(int(amount * len(roots) / (length * strands)), 3000 // int(strands)) + 1
        starts = roots[rng.integers(len(roots), size=count)]
        angles = direction[tuple(starts.T)] + rng.normal(0, 0.25 if strands < 5 else 0.1, count)
        opacity, shade = _draw_strands(rng, _grow(rng, starts, angles, scale * length, curl, int(strands)), side)
        opacity *= np.float32(strength)
        alpha = opacity + (1 - opacity) * alpha
        gain = np.exp(contrast * (shade + rng.uniform(-0.2, 0.5) * (1 - depth))) - 1  # light catches the outer hair
        colors = colors + (opacity / (alpha + 1e-4) * gain)[..., None] * (colors + 20)
    return np.asarray(colors.clip(0, 255), np.float32), alpha, cover


def _draw_gaps(rng: np.random.Generator, alpha: Values) -> Values:
    """Return where the background shows through a coat, in [0, 1]: less and less from its outline inward."""
    side, cells = len(alpha), int(len(alpha) / rng.uniform(2, 8))
    depth = cv2.distanceTransform((alpha > 0.5).view(np.uint8), cv2.DIST_L2, 3) / rng.uniform(6, 30)
    grain = rng.uniform(0.2, 0.6) * smooth_noise(rng, side, cells, cells + 1) + 0.3 * smooth_noise(rng, side, 8, 24)
    return np.asarray(np.clip(rng.uniform(1, 4) * (0.8 - depth + grain), 0, 1), np.float32)


def _grow(
    rng: np.random.Generator, starts: NDArray[np.intp], angles: Values, length: float, curl: float, strands: int
) -> NDArray[np.float64]:
    """Return the points (x, y) of the strands of clumps, [clumps, strands, _SEGMENTS, 2]."""
    count, along = len(starts), np.linspace(0, 1, _SEGMENTS)
    phase = rng.uniform(0, 2 * np.pi, (count, 1)) + rng.uniform(4, 16, (count, 1)) * along
    turns = np.cumsum(rng.normal(0, curl / 3, (count, 1)) + rng.normal(0, curl / 2, (count, _SEGMENTS)), 1)
    headings = (angles[:, None] + turns + 2 * curl * np.sin(phase))[:, None]
    headings = headings + np.cumsum(rng.normal(0, 0.02 + curl / 6, (count, strands, _SEGMENTS)), 2)
    steps = length / _SEGMENTS * rng.uniform(0.4, 1.2, (count, 1, 1)) * rng.uniform(0.6, 1.1, (count, strands, 1))
    offsets = rng.normal(0, 0.6 * np.sqrt(strands), (count, strands, 1, 2))
    offsets = offsets * (1 - rng.uniform(-0.3, 0.9) * along[:, None])  # clumps end in a tip, or fray
    path = np.cumsum(steps[..., None] * np.stack([np.cos(headings), np.sin(headings)], -1), 2)
    return np.asarray(starts[:, None, None, ::-1] + offsets + path)


def _draw_strands(rng: np.random.Generator, clumps: NDArray[np.float64], side: int) -> tuple[Values, Values]:
    """Return the opacity of strands in [0, 1], and their brightness in [-1, 1]."""
    canvas = np.zeros((_OVERSAMPLING * side,) * 2, np.uint8)
    shades = (rng.uniform(0, 4, (len(clumps), 1)) + rng.uniform(0, 4, clumps.shape[:2])).astype(int)
    points, thickness = np.rint(8 * _OVERSAMPLING * clumps).astype(np.int32), int(rng.choice((1, 1, 1, 2)))
    for shade in range(8):
        cv2.polylines(canvas, list(points[shades == shade]), False, 16 + 32 * shade, thickness, shift=3)
    covered, total = (
        np.asarray(cv2.resize(plane, (side, side), interpolation=cv2.INTER_AREA), np.float32) / 255
        for plane in (cv2.compare(canvas, np.zeros_like(canvas), cv2.CMP_GT), canvas)
    )
    return np.asarray(covered, np.float32), np.asarray(2 * total / (covered + 1e-4) - 1, np.float32)
