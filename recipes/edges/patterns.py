"""Drawn signs, shelves, tiles, railings and patterned cloth: sharp lines in strong colors, which are not hair."""

import string

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.flow.warp import warp_backward
from recipes.edges.hair import Values
from recipes.noise import smooth_noise

_CANVAS = 1024  # side in pixels of the drawing, of which a pattern shows the middle
_FONTS = cv2.FONT_HERSHEY_SIMPLEX, cv2.FONT_HERSHEY_DUPLEX, cv2.FONT_HERSHEY_TRIPLEX
_FONT_HEIGHT = 22  # pixels of a capital at a scale of 1


def draw_pattern(rng: np.random.Generator, texture: Values, colors: Values) -> Values:
    """Return a pattern of the size of a square RGB texture, which may show through it; it takes some colors [n, 3]."""
    side = len(texture)
    palette = [_draw_color(rng, colors) for _ in range(rng.integers(2, 9))]
    canvas = np.asarray(cv2.resize(texture.clip(0, 255).astype(np.uint8), (_CANVAS, _CANVAS)), np.uint8)
    if rng.random() < 0.7:
        cv2.rectangle(canvas, (0, 0), (_CANVAS, _CANVAS), palette[0], cv2.FILLED)
    painters = _paint_panels, _paint_text, _paint_bars, _paint_dots
    is_used = rng.random(len(painters)) < (0.5, 0.45, 0.45, 0.1)
    for index in np.flatnonzero(is_used) if is_used.any() else [rng.integers(len(painters))]:
        painters[index](rng, canvas, palette)
    angle = rng.choice((0, 90)) + rng.normal(0, 3) if rng.random() < 0.6 else rng.uniform(0, 360)
    turn = np.asarray(cv2.getRotationMatrix2D((_CANVAS / 2, _CANVAS / 2), angle, 1.0), np.float64)
    turn[:, 2] -= _CANVAS / 2 - side
    large = cv2.warpAffine(canvas, turn, (2 * side, 2 * side), borderMode=cv2.BORDER_REFLECT)
    pattern = np.asarray(cv2.resize(large, (side, side), interpolation=cv2.INTER_AREA), np.float32)
    folds = np.dstack([smooth_noise(rng, side, 2, 7) for _ in range(2)]) * np.float32(10 * rng.random() ** 3)
    light = np.exp(rng.uniform(0, 0.2) * smooth_noise(rng, side, 2, 8))[..., None]
    return np.asarray(warp_backward(pattern, folds) * light, np.float32)


def _draw_color(rng: np.random.Generator, colors: Values) -> list[float]:
    """Return nearly black, nearly white, a strong color or about one of those given."""
    choices = (
        rng.uniform(5, 60) + rng.uniform(0, 15, 3),
        rng.uniform(190, 240) + rng.uniform(0, 15, 3),
        255 * rng.beta(0.6, 0.6, 3),
        (colors[rng.integers(len(colors))] * np.exp(rng.normal(0, 0.12) + rng.normal(0, 0.05, 3))).clip(0, 255),
    )
    return [float(level) for level in choices[rng.choice(len(choices), p=(0.17, 0.18, 0.3, 0.35))]]


def _pick_color(rng: np.random.Generator, palette: list[list[float]]) -> list[float]:
    return palette[int(rng.integers(len(palette)))]


def _draw_size(rng: np.random.Generator, smallest: float, largest: float) -> int:
    return round(float(np.exp(rng.uniform(np.log(smallest), np.log(largest)))))


def _paint_panels(rng: np.random.Generator, canvas: Image, palette: list[list[float]]) -> None:
    """Paint rows of rectangles with joints: tiles, bricks, posters, or books on shelves."""
    width, height, joint = _draw_size(rng, 20, 300), _draw_size(rng, 40, 260), _draw_size(rng, 2, 24)
    joint_color, unevenness = _pick_color(rng, palette), 0.6 * rng.integers(2)
    colors = palette if rng.random() < 0.75 else palette[-1:]
    for top in range(-int(rng.integers(height)), _CANVAS, height):
        left = -round(unevenness * rng.uniform(0, width))
        while left < _CANVAS:
            right = left + joint + round(width * (1 + unevenness * rng.uniform(-1, 1)))
            cv2.rectangle(canvas, (left, top), (right, top + height), _pick_color(rng, colors), cv2.FILLED)
            cv2.rectangle(canvas, (left, top), (right, top + height), joint_color, joint)
            left = right


def _paint_text(rng: np.random.Generator, canvas: Image, palette: list[list[float]]) -> None:
    letters, top = list(string.ascii_letters + string.digits + 12 * " "), 0
    usual_height, spacing = _draw_size(rng, 16, 110), rng.uniform(1.3, 3)
    while top < _CANVAS:
        height = usual_height * rng.uniform(0.7, 1.3)
        top += round(spacing * height)
        text, font = "".join(rng.choice(letters, round(2 * _CANVAS / height))), _FONTS[rng.integers(len(_FONTS))]
        thickness = max(round(height * rng.uniform(0.06, 0.22)), 1)
        cv2.putText(canvas, text, (0, top), font, height / _FONT_HEIGHT, _pick_color(rng, palette), thickness)


def _paint_bars(rng: np.random.Generator, canvas: Image, palette: list[list[float]]) -> None:
    """Paint parallel lines in up to three directions: railings, blinds, fences, stripes and checks."""
    for angle in rng.permutation([0, np.pi / 2, rng.uniform(0, np.pi)])[: rng.integers(1, 4)]:
        distance, color = _draw_size(rng, 16, 300), _pick_color(rng, palette)
        thickness = _draw_size(rng, 2, min(distance / 2, 40))
        along, across = np.array([[np.cos(angle), np.sin(angle)], [-np.sin(angle), np.cos(angle)]])
        for offset in np.arange(-_CANVAS, _CANVAS, distance) + rng.uniform(0, distance):
            start, end = (_CANVAS / 2 + offset * across + sign * _CANVAS * along for sign in (-1, 1))
            cv2.line(canvas, start.astype(int).tolist(), end.astype(int).tolist(), color, thickness)


def _paint_dots(rng: np.random.Generator, canvas: Image, palette: list[list[float]]) -> None:
    """Paint ovals or rings, as on printed cloth."""
    size = _draw_size(rng, 12, 90)
    thickness = cv2.FILLED if rng.random() < 0.5 else max(size // 8, 2)
    for center in rng.uniform(0, _CANVAS, (round(0.5 * (_CANVAS / size) ** 2), 2)):
        oval = center.tolist(), (size * rng.uniform(0.4, 1.2, 2)).tolist(), rng.uniform(0, 180)
        cv2.ellipse(canvas, oval, _pick_color(rng, palette), thickness)
