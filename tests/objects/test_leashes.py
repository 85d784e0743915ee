"""A slack leash is a bent line that hangs on an object and moves at some time."""

import cv2
import numpy as np
import pytest
from drawn_objects import RED, ColorBackend, MovingBox, render_boxes

from isomer import Segmenter
from isomer.masks import iou
from isomer.objects.tracking.leashes import find_curves
from isomer.stream.loop import MapTask


def walk(n):
    return 150 + 4 * min(n, 24), 50


def sag(x, y, depth=45):
    """Return the points of a leash that hangs on the left of a box at a place."""
    along = np.linspace(0, 1, 40)
    return np.c_[x - 90 * along, y + 30 + depth * np.sin(np.pi * along**0.8)]


def draw(points, corner):
    """Return a picture of a box on a plain floor, and the masks of the box and of a dark line."""
    [(frame, box)] = render_boxes([MovingBox(RED, (60, 80), lambda _: corner)], 1)
    line = cv2.polylines(np.zeros_like(box), [np.rint(points).astype(np.int32)], False, 1, 2) > box
    image = np.where(box[..., None], frame.image, 130 + frame.image // 4)
    image[line] = 30
    return image, box > 0, line


def test_a_bent_line_at_an_object_is_a_curve():
    image, box, line = draw(sag(150, 50), (150, 50))
    [curve] = find_curves(image, box)
    assert iou(curve, line) > 0.8


@pytest.mark.parametrize("points", [sag(150, 50, depth=5), sag(125, 50)], ids=["nearly straight", "apart"])
def test_other_lines_are_none(points):
    image, box, _ = draw(points, (150, 50))
    assert not list(find_curves(image, box))


def test_a_line_among_others_is_none():
    image, box, _ = draw(sag(150, 50), (150, 50))
    image[::9, :150:9] = image[1::9, :150:9] = 30
    assert not list(find_curves(image, box))


def segment(find_points, length):
    images, _, lines = zip(*(draw(find_points(n), walk(n)) for n in range(length)), strict=True)
    segmenter = Segmenter(quality="best", backend=ColorBackend(), tracking=448, detail=0)
    maps = list(segmenter._stream.draw_maps(images, MapTask(has_objects=True)))
    return maps, [(item.main_values[line] > 127).mean() for item, line in zip(maps, lines, strict=True)]


@pytest.mark.slow
def test_sam_keeps_a_leash_also_while_it_lies_still():
    maps, kept = segment(lambda n: sag(*walk(n)), 60)
    assert min(kept) > 0.6
    assert maps[-1].holders == {2: 1}


@pytest.mark.slow
def test_a_crack_in_the_floor_is_no_leash():
    _, kept = segment(lambda _: sag(200, 50), 14)
    assert max(kept) < 0.2
