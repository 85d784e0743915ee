"""Each region of a painted mask goes to the object whose color it has, or else to the one that it touches."""

import json
from pathlib import Path

import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes
from flawed_results import store_labels
from PIL import Image

from isomer import Session
from isomer.corrections.parser import parse_corrections
from isomer.media.images.files import DAVIS_PALETTE
from isomer.objects.corrections import Correction

GREEN, YELLOW = (40, 190, 60), (230, 200, 40)
LARGE, SMALL = MovingBox(RED, (120, 140), lambda n: (20, 20)), MovingBox(BLUE, (70, 90), lambda n: (190, 70))
HEAD = MovingBox(GREEN, (40, 40), lambda n: (205, 30))  # on the small one
HAND = MovingBox(YELLOW, (40, 40), lambda n: (140, 100))  # at the large one
STRANGER = MovingBox(GREEN, (40, 120), lambda n: (275, 40))
WHITE, ANY_COLORS = [(0, 0, 0), *[(255, 255, 255)] * 3], [(0, 0, 0), (0, 162, 232), (237, 28, 36), (255, 242, 0)]

pytestmark = pytest.mark.usefixtures("color_sam")


def correct(folder: Path, boxes: list[MovingBox], stored: list[int], painted: list[int], colors: object) -> list[int]:
    """Paint a frame of boxes that have some IDs; return the ID that each box then has in all frames, 0 for none."""
    frames, truth = zip(*render_boxes(boxes, 3), strict=True)
    truth = np.array(truth)
    results = store_labels(np.uint8([0, *stored])[truth])
    Image.fromarray(np.uint8(colors)[np.uint8([0, *painted])[truth[1]]]).save(folder / "mask.png")
    (correction,) = parse_corrections(results.frame_times, [("mask", f"{folder / 'mask.png'}@1")])
    with Session([frame.image for frame in frames], results) as session:
        session.add(Correction.from_dict(json.loads(json.dumps(correction.to_dict()))))  # as a project stores it
        session.finish()
        masks = {obj.id: np.array(list(session.masks(obj.id))) for obj in session.results.objects.objects}
    return [
        next((n for n, mask in masks.items() if mask[truth == box].mean() > 0.85), 0)
        for box in range(1, len(boxes) + 1)
    ]


@pytest.mark.parametrize("colors", [DAVIS_PALETTE, ANY_COLORS, WHITE], ids=["IDs", "any colors", "white"])
def test_each_object_gets_its_own_missing_part(colors: object, tmp_path: Path) -> None:
    assert correct(tmp_path, [LARGE, SMALL, HEAD, HAND], [1, 2, 0, 0], [1, 2, 2, 1], colors) == [1, 2, 2, 1]


@pytest.mark.parametrize("colors", [DAVIS_PALETTE, ANY_COLORS], ids=["IDs", "any colors"])
@pytest.mark.parametrize("stored", [0, 1], ids=["missing", "with the wrong object"])
def test_the_color_counts_more_than_the_touch(stored: int, colors: object, tmp_path: Path) -> None:
    assert correct(tmp_path, [LARGE, SMALL, HAND], [1, 2, stored], [1, 2, 2], colors) == [1, 2, 2]


@pytest.mark.parametrize("painted", [[1, 1, 3], [0, 0, 3]], ids=["with the objects", "alone"])
def test_a_part_in_another_color_goes_to_what_it_touches(painted: list[int], tmp_path: Path) -> None:
    assert correct(tmp_path, [LARGE, SMALL, HEAD], [1, 2, 0], painted, ANY_COLORS) == [1, 2, 2]


@pytest.mark.parametrize("colors", [DAVIS_PALETTE, WHITE], ids=["IDs", "white"])
def test_somebody_who_stands_apart_is_a_new_object(colors: object, tmp_path: Path) -> None:
    assert correct(tmp_path, [LARGE, SMALL, STRANGER], [1, 2, 0], [1, 2, 3], colors) == [1, 2, 3]


def test_one_color_alone_does_not_renumber_its_object(tmp_path: Path) -> None:
    assert correct(tmp_path, [LARGE, SMALL, HEAD], [1, 2, 0], [0, 1, 1], DAVIS_PALETTE) == [1, 2, 2]
