"""Choices that rest on more than one vote: crowds, and the objects of the best quality."""

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes

from isomer import Segmenter
from isomer.flow.shot import Shot
from isomer.masks import iou
from isomer.tracking.agreement import sharpen
from isomer.tracking.close_up import WHOLE_FRAME
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules
from isomer.tracking.tracks import run_in_turn


class Doubting(ColorBackend):
    """Gives what is blue some probability."""

    def __init__(self, probability):
        self.probability = probability

    def start(self, frames, flows):
        factor = np.where(frames.argmax(-1) == 2, self.probability, 1)
        maps = np.float32(super().start(frames, flows)() * factor)
        return lambda: maps


def render(boxes, length):
    frames, truths = zip(*render_boxes(boxes, length), strict=True)
    return [frame.image for frame in frames], np.array(truths)


def segment(images, backend=None, **options):
    segmenter = Segmenter(backend=backend or ColorBackend(), tracking=448, detail=0, edges="map", **options)
    return np.array([frame.mask() for frame in segmenter([np.ascontiguousarray(image) for image in images])])


@pytest.mark.heavy
@pytest.mark.parametrize("count", [7, 30])
def test_nobody_is_left_out_of_a_crowd(color_sam, count):
    def place(number):
        return lambda n: (6 + 52 * (number % 6) + n, 6 + 36 * (number // 6))

    images, truths = render([MovingBox(RED, (28, 22), place(number)) for number in range(count)], 4)
    masks = segment(images)
    assert min(masks[truths == 1 + number].mean() for number in range(count)) > 0.6
    assert iou(masks, truths > 0) > 0.6


def test_best_has_the_objects_of_the_default(color_sam):
    boxes = [MovingBox(RED, (60, 120), lambda n: (20, 30 + n)), MovingBox(BLUE, (60, 90), lambda _: (200, 55))]
    images, truths = render(boxes, 16)
    for vote, ids in (0.4, [1]), (1, [1, 2]):
        for quality in "default", "best":
            masks = segment(images, Doubting(vote), quality=quality)
            assert [number for number in (1, 2) if masks[truths == number].mean() > 0.5] == ids


def test_best_does_not_keep_in_an_anchor_what_only_its_finer_close_up_takes(color_sam):
    encode = color_sam.encode

    def confuse_the_colors(image, side):
        features = encode(image, side)
        return features._replace(fine=np.minimum(features.fine, 1))

    boxes = [MovingBox(RED, (70, 90), lambda n: (30, 50)), MovingBox(BLUE, (50, 90), lambda n: (100, 50))]
    [(frame, truth)] = render_boxes(boxes, 1)
    color_sam.encode = confuse_the_colors
    finder = Finder(Shot(lambda _: frame, range(1)), color_sam, 672)
    [drawn] = sharpen(finder, [Reference.from_mask(0, WHOLE_FRAME, truth == 1)], (), Rules(), run_in_turn)
    assert color_sam.sides == [672]
    assert iou(drawn.mask, truth == 1) > 0.9
