"""Drawn ropes, leashes, rods and spokes."""

import cv2
import numpy as np

from recipes.edges.hair import Values

_OVERSAMPLING = 3  # against aliasing


def draw_ropes(rng: np.random.Generator, roots: Values) -> tuple[Values, Values]:
    """Return the RGB color and the opacity of long thin lines that begin where a square map is above 0.5."""
    side, starts = len(roots), np.argwhere(roots > 0.5)
    canvas, along = np.zeros((_OVERSAMPLING * side,) * 2, np.uint8), np.linspace(0, 1, 40)
    width, sag = np.exp(rng.uniform(0.1, 1.8)), 2 * rng.random() ** 3
    for _ in range(rng.integers(1, 4) if len(starts) else 0):
        start, heading, length = starts[rng.integers(len(starts))][::-1], rng.uniform(0, 2 * np.pi), rng.uniform(3, 12)
        for angle in heading + rng.normal(0, 0.3, rng.choice((1, 1, 2, 5))):  # a bundle fans out
            angles = angle + rng.normal(0, sag) * along
            points = start + length * np.cumsum(np.column_stack([np.cos(angles), np.sin(angles)]), 0)
            thickness = round(_OVERSAMPLING * width)
            cv2.polylines(canvas, [np.rint(_OVERSAMPLING * points).astype(np.int32)], False, 255, thickness)
    color = rng.uniform(0, 255, 3) if rng.random() < 0.3 else rng.choice((25, 225)) + rng.uniform(-25, 25, 3)
    opacity = cv2.resize(canvas, (side, side), interpolation=cv2.INTER_AREA) / 255
    return np.asarray(color, np.float32), np.asarray(opacity, np.float32)
