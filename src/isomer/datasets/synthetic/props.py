"""Drawn things that the photographs lack: rods, boards, seats, leaves, pictures, name bars and slides.

All lengths and places are in pixels. A function that returns a mask gives uint8 [H, W] with soft edges.
"""

import string
from itertools import product

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.synthetic.motion import Point
from isomer.datasets.synthetic.scene import Image, Mask

type Rectangle = tuple[int, int, int, int]
"""Left, top, width and height."""

_SKIN = (30, 135, 80), (255, 175, 128)  # lowest and highest YCrCb; the chroma is alike for all tones
_SUBPIXEL = 4  # bits of the fractions in OpenCV's coordinates


def find_skin(image: Image) -> NDArray[np.bool_]:
    """Return the pixels of an RGB image that have a color of skin."""
    return np.asarray(cv2.inRange(cv2.cvtColor(image, cv2.COLOR_RGB2YCrCb), *_SKIN) > 0)


def find_hands(image: Image, alpha: Mask) -> list[Point]:
    """Return the far ends of the patches of skin that are neither at the top of a person nor at the bottom."""
    left, top, width, height = cv2.boundingRect(alpha)
    if not width:
        return []
    box = np.s_[top : top + height, left : left + width]
    skin = (find_skin(image[box]) & (alpha[box] > 127)).view(np.uint8)
    _, regions, statistics, _ = cv2.connectedComponentsWithStats(skin)
    hands = []
    for number, (_, y, _, rows, area) in enumerate(statistics[1:], 1):
        if 0.25 * height < y and y + rows < 0.8 * height and 0.002 < area / (width * height) < 0.06:
            pixels = np.argwhere(regions == number)[:, ::-1]
            x, y = pixels[np.argmax(np.linalg.norm(pixels - (width / 2, 0.2 * height), axis=1))]
            hands.append((float(left + x), float(top + y)))
    return hands


def draw_rod(rng: np.random.Generator, size: tuple[int, int], grip: Point, angle: float, extent: float) -> Mask:
    """Return the mask of a rod for a person of some extent. It may have heads, as clubs and barbells do, or a flag."""
    mask, direction = np.zeros(size[::-1], np.uint8), _to_vector(angle)
    length, thickness = extent * rng.uniform(0.4, 1.5), max(extent * np.exp(rng.uniform(-4.8, -2.8)), 1)
    start = grip - direction * length * (rng.uniform(0.3, 0.5) if rng.random() < 0.3 else 0.06)
    _fill_rectangle(mask, start + direction * length / 2, (length, thickness), angle)
    axes = extent * np.exp(rng.uniform(-2.8, -0.9)) * np.array([rng.uniform(0.5, 1.5), 1])
    if rng.random() < 0.12:
        along, across = extent * rng.uniform(0.25, 0.6, 2)
        beside = _to_vector(angle + rng.choice((-1, 1)) * np.pi / 2) * across / 2
        _fill_rectangle(mask, start + direction * (length - along / 2) + beside, (along, across), angle)
        return mask
    for end in (start + direction * length, start)[: rng.choice(3, p=(0.4, 0.48, 0.12))]:
        cv2.ellipse(mask, (end.tolist(), axes.tolist(), np.degrees(angle)), 255, -1, cv2.LINE_AA)
    return mask


def draw_board(size: tuple[int, int], center: Point, sides: Point, angle: float, rounding: float = 0.0) -> Mask:
    """Return the mask of a rectangle; the radius of its corners is the fraction `rounding` of its shorter side."""
    mask, radius = np.zeros(size[::-1], np.uint8), rounding * min(sides)
    corners = _fill_rectangle(mask, np.array(center), (sides[0] - 2 * radius, sides[1] - 2 * radius), angle)
    cv2.polylines(mask, [corners], True, 255, max(round(2 * radius), 1), cv2.LINE_AA, _SUBPIXEL)
    return mask


def draw_ground_shadow(rng: np.random.Generator, body: Image) -> Image:
    """Return the alpha of the shadow that lies between the wheels or the feet of a body, and a little around them."""
    _, top, width, height = cv2.boundingRect(body)
    start, alpha = top + int(max(height - width * rng.uniform(0.15, 0.45), 0.5 * height)), np.zeros_like(body)
    if (points := cv2.findNonZero((body[start:] > 127).view(np.uint8))) is None:
        return alpha
    feet = cv2.convexHull(points)[:, 0] + (0, start)
    cast = feet + width * np.array([rng.normal(0, 0.07), abs(rng.normal(0, 0.035))])  # the light is seldom right above
    cv2.fillConvexPoly(alpha, cv2.convexHull(np.r_[feet, cast].astype(np.int32)), 255)
    return np.asarray(cv2.GaussianBlur(alpha, (0, 0), 0.5 + 0.025 * width * rng.random() ** 2), np.uint8)


def draw_seat(rng: np.random.Generator, size: tuple[int, int], body: Rectangle) -> Mask:
    """Return the mask of a chair's or a sofa's back that shows behind the shoulders of a body."""
    left, top, width, height = body
    x, back = left + width * rng.normal(0.5, 0.08), top + height * rng.uniform(0.05, 0.55)
    sides, angle = (width * np.exp(rng.uniform(-0.2, 1)), top + height - back), rng.normal(0, 0.04)
    mask = draw_board(size, (x, back + sides[1] / 2), sides, angle, rng.uniform(0.03, 0.4))
    if rng.random() < 0.35:  # a headrest
        rest = width * rng.uniform(0.45, 0.8), height * rng.uniform(0.2, 0.4)
        mask = np.maximum(mask, draw_board(size, (x, back - 0.4 * rest[1]), rest, angle, rng.uniform(0.2, 0.45)))
    return mask


def draw_leaves(rng: np.random.Generator, size: tuple[int, int], root: Point, tip: Point) -> tuple[Image, Mask]:
    """Return some branches that reach from one point toward another, with blades or round leaves, and their mask."""
    image, alpha = np.zeros((*size[::-1], 3), np.uint8), np.zeros(size[::-1], np.uint8)
    green = np.array([rng.uniform(0.4, 1.1), 1, rng.uniform(0.1, 0.5)]) * rng.uniform(70, 210)
    reach, direction = np.hypot(*np.subtract(tip, root)), np.arctan2(tip[1] - root[1], tip[0] - root[0])
    length, slenderness = reach * rng.uniform(0.15, 0.45), np.exp(rng.uniform(0.7, 3))
    count, opening = int(1.5 * slenderness + 6), rng.uniform(0.5, 1.1)
    for angle in direction + rng.normal(0, 0.25, rng.integers(1, 4)):
        for along, side in product(np.linspace(0, 0.9, count), (-1, 1)):
            lean = angle + side * opening * (1.1 - along**2) + rng.normal(0, 0.5 / slenderness)
            center = root + along * reach * _to_vector(angle) + length / 2 * _to_vector(lean)
            leaf = center.tolist(), (length, max(length / slenderness, 1.5)), np.degrees(lean)
            cv2.ellipse(image, leaf, (green * rng.uniform(0.5, 1.3)).tolist(), -1, cv2.LINE_AA)
            cv2.ellipse(alpha, leaf, 255, -1, cv2.LINE_AA)
    return image, alpha


def draw_paint(rng: np.random.Generator, size: tuple[int, int]) -> Image:
    """Return an image of one color with some shading; half of the colors are gray, as of metal and leather."""
    color = 255 * rng.random(3 if rng.random() < 0.5 else 1) ** 1.5
    shading = np.exp(rng.normal(0, rng.uniform(0.05, 0.35), (*rng.integers(3, 24, 2), 1))) * color * np.ones(3)
    return np.asarray(cv2.resize(shading.clip(0, 255).astype(np.uint8), size, interpolation=cv2.INTER_CUBIC), np.uint8)


def draw_name_bar(rng: np.random.Generator, size: tuple[int, int]) -> tuple[Image, Mask]:
    """Return a bar with text across the lower third of a frame, or the text alone, and its mask."""
    width, height = size
    left, rows = int(width * rng.uniform(0, 0.3)), int(min(size) * rng.uniform(0.06, 0.17))
    bar = left, int(height * rng.uniform(0.62, 0.86)), int((width - left) * rng.uniform(0.55, 1)), rows
    color = rng.uniform(0, 255, 3 if rng.random() < 0.6 else 1)
    image, alpha = np.full((height, width, 3), color, np.uint8), np.zeros((height, width), np.uint8)
    if rng.random() < 0.8:
        alpha[_to_slices(bar)] = min(rng.uniform(170, 400), 255)
    text = _write(rng, size, bar, 0.45 * rows)
    image[text > 0] = 0 if color.mean() > 127 else 255
    return image, np.maximum(alpha, text)


def draw_slide(rng: np.random.Generator, size: tuple[int, int]) -> Image:
    """Return a slide with a title and some lines of text."""
    (width, height), line = size, min(size) * rng.uniform(0.04, 0.07)
    paper = rng.uniform(225, 255) if rng.random() < 0.7 else rng.uniform(0, 70, 3)
    slide = np.full((height, width, 3), paper, np.uint8)
    if rng.random() < 0.6:
        slide[: int(3 * line)] = rng.uniform(0, 255, 3)
    for number in 0, *range(2, rng.integers(2, 7)):
        place = width // 20, int(line * (0.5 + 2 * number)), int(width * rng.uniform(0.3, 0.7)), int(2 * line)
        slide[_write(rng, size, place, line) > 127] = 255 - paper
    return slide


def hang_picture(wall: Image, picture: Image, place: Rectangle, border: int = 0, color: int = 0) -> None:
    """Draw a picture with a gray border onto an image, in place; what lies outside the image is left out."""
    left, top, width, height = place
    wall[_to_slices((left - border, top - border, width + 2 * border, height + 2 * border))] = color
    shown, part = cv2.resize(picture, (width, height), interpolation=cv2.INTER_AREA), wall[_to_slices(place)]
    part[:] = shown[max(-top, 0) :, max(-left, 0) :][: part.shape[0], : part.shape[1]]


def _to_vector(angle: float) -> NDArray[np.float64]:
    return np.array([np.cos(angle), np.sin(angle)])


def _to_slices(rectangle: Rectangle) -> tuple[slice, slice]:
    left, top, width, height = rectangle
    return np.s_[max(top, 0) : max(top + height, 0), max(left, 0) : max(left + width, 0)]


def _fill_rectangle(mask: Mask, center: NDArray[np.float64], sides: Point, angle: float) -> NDArray[np.int32]:
    """Draw a rotated rectangle, and return its corners as OpenCV's coordinates with fractions."""
    corners = np.rint(cv2.boxPoints((center.tolist(), sides, np.degrees(angle))) * 2**_SUBPIXEL).astype(np.int32)
    cv2.fillConvexPoly(mask, corners, 255, cv2.LINE_AA, _SUBPIXEL)
    return np.asarray(corners, np.int32)


def _write(rng: np.random.Generator, size: tuple[int, int], place: Rectangle, height: float) -> Mask:
    """Return the mask of a line of random letters of some height in a rectangle."""
    left, top, width, rows = place
    letters = rng.choice(list(string.ascii_letters + 10 * " "), int(width / max(height, 1)))
    mask, origin = np.zeros(size[::-1], np.uint8), (left + int(height / 2), top + int((rows + height) / 2))
    cv2.putText(mask, "".join(letters), origin, cv2.FONT_HERSHEY_SIMPLEX, height / 22, 255, 1, cv2.LINE_AA)
    return mask
