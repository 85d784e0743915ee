"""Draw plain shapes with their masks, as cutouts for training.

    python -m recipes.draw_shapes BACKGROUNDS OUT [--count N]

In photographs, plain areas are walls and furniture. Without these pictures a network learns that nothing plain is an
object, and misses a ball, a box or a chair however it moves.
"""

from collections.abc import Sequence
from itertools import product
from pathlib import Path

import cv2
import numpy as np

from isomer.datasets.images import list_images
from isomer.datasets.synthetic.cutout_images import Cutout
from isomer.datasets.synthetic.scene import Image, Mask
from isomer.errors import InputError
from isomer.media.images.files import read_image, write_image
from isomer.recipes.arguments import create_path_parser, run_recipe

_WIDTH, _HEIGHT = 448, 320  # of the pictures, in pixels
_FURNITURE = 0.4  # fraction of the pictures; no labelled photograph has any as its subject
_MIN_CONTRAST = 40  # between the mean colors of a shape and of what it covers, in levels of 255


def draw_cutout(rng: np.random.Generator, photographs: Sequence[Path]) -> Cutout:
    """Return one shape before a drawn background or one of some photographs."""
    if rng.random() < 0.3:
        image = np.asarray(cv2.resize(read_image(photographs[int(rng.integers(len(photographs)))]), (_WIDTH, _HEIGHT)))
    else:
        image = _draw_surface(rng, plain=0.3, grainy=0.5)
    light = _draw_furniture(rng) if rng.random() < _FURNITURE else _draw_outline(rng)
    is_inside, surface = light > 0, image
    while np.abs(surface[is_inside].mean(0) - image[is_inside].mean(0)).max() < _MIN_CONTRAST:
        surface = (_draw_surface(rng, plain=0.7, grainy=0.15) * (light[..., None] / 255)).astype(np.uint8)
    return Cutout(np.where(is_inside[..., None], surface, image), is_inside * np.uint8(255))


def _draw_furniture(rng: np.random.Generator) -> Image:
    """Return the brightness of a chair or a table from any side; 0 is the background."""
    leg, board, floor, back = rng.uniform((0.05, 0.1, -2.2, 1.4), (0.14, 0.5, -1.4, 2.8))
    # Each part is a box, as its limits across, in depth and in height. Later ones are drawn over earlier ones.
    parts = [((x - leg, x + leg), (y - leg, y + leg), (floor, 0)) for x, y in product((-0.85, 0.85), repeat=2)]
    if rng.random() < 0.4:  # a column on a cross
        thin, foot = (-leg, leg), (floor, floor + 2 * leg)
        parts = [((-1.2, 1.2), thin, foot), (thin, (-1.2, 1.2), foot), (thin, thin, (floor, 0))]
    parts.append(((-1, 1), (-1, 1), (0, board)))
    if rng.random() < 0.8:
        parts.append(((-1, 1), (1 - board, 1), (board, back)))
    turn, tilt = rng.uniform(0, 2 * np.pi), rng.uniform(0.1, 0.5)
    view = np.array([[np.cos(turn), tilt * np.sin(turn)], [-np.sin(turn), tilt * np.cos(turn)], [0, -1]])
    center, scale = np.array([_WIDTH * rng.uniform(0.25, 0.75), _HEIGHT * 0.52]), _HEIGHT * rng.uniform(0.08, 0.14)
    light = np.zeros((_HEIGHT, _WIDTH), np.uint8)
    for limits in parts:
        corners = (center + scale * np.array(list(product(*limits))) @ view).astype(np.int32)
        cv2.fillConvexPoly(light, cv2.convexHull(corners), int(rng.integers(120, 220)))
        cv2.fillConvexPoly(light, cv2.convexHull(corners[1::2].copy()), 255)  # its top
    return light


def _draw_outline(rng: np.random.Generator) -> Mask:
    """Return the mask of a rectangle, an ellipse or a polygon."""
    center = np.array([_WIDTH, _HEIGHT]) * rng.uniform(0.25, 0.75, 2)
    radii = _HEIGHT * rng.uniform(0.08, 0.22) * np.exp(rng.uniform(-0.4, 0.4, 2))
    corners = int(rng.choice((3, 4, 5, 6, 64), p=(0.06, 0.5, 0.05, 0.04, 0.35)))
    angles = 2 * np.pi * (np.arange(corners) + 0.5) / corners
    turn = rng.uniform(0, np.pi) * (rng.random() < 0.3)
    rotation = np.array([[np.cos(turn), np.sin(turn)], [-np.sin(turn), np.cos(turn)]])
    points = center + (np.stack([np.cos(angles), np.sin(angles)], 1) * radii) @ rotation
    mask = np.zeros((_HEIGHT, _WIDTH), np.uint8)
    cv2.fillConvexPoly(mask, points.round().astype(np.int32), 255)
    return mask


def _draw_surface(rng: np.random.Generator, plain: float, grainy: float) -> Image:
    """Return an image of one color or of smooth patches, perhaps with grain; both arguments are probabilities."""
    colors = np.full((_HEIGHT, _WIDTH, 3), rng.uniform(0, 255, 3 if rng.random() < 0.7 else 1))
    for probability, nodes in (1 - plain, rng.integers(2, 30)), (grainy, rng.integers(60, _HEIGHT)):
        if rng.random() < probability:
            noise = rng.normal(0, rng.uniform(8, 60), (nodes, nodes * _WIDTH // _HEIGHT, 3))
            colors += cv2.resize(noise, (_WIDTH, _HEIGHT), interpolation=cv2.INTER_CUBIC)
    return np.asarray(colors.clip(0, 255), np.uint8)


def main() -> None:
    """Write `OUT/images` and `OUT/masks`."""
    parser = create_path_parser(__doc__, backgrounds="folder of photographs without objects", out="output folder")
    parser.add_argument("--count", type=int, default=400, help="number of pictures (default: %(default)s)")
    arguments = parser.parse_args()
    if not (arguments.backgrounds.is_dir() and (photographs := list_images(arguments.backgrounds))):
        raise InputError(f"{arguments.backgrounds}: no images; give a folder of photographs")
    for number in range(arguments.count):
        cutout = draw_cutout(np.random.default_rng(number), photographs)
        write_image(arguments.out / "images" / f"{number:04d}.png", cutout.image)
        write_image(arguments.out / "masks" / f"{number:04d}.png", cutout.mask)


if __name__ == "__main__":
    run_recipe(main)
