"""Choices that rest on more than one vote: the mirror image, scenery, crowds, and who has gone."""

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes

from isomer import Segmenter
from isomer.masks import iou


class Doubting(ColorBackend):
    """Gives what is blue one probability in the left half of what it reads, and another in the right half."""

    def __init__(self, left, right):
        self.left, self.right = left, right

    def start(self, frames, flows):
        is_left = np.arange(frames.shape[2]) < frames.shape[2] / 2
        factor = np.where(frames.argmax(-1) == 2, np.where(is_left, self.left, self.right), 1)
        maps = np.float32(super().start(frames, flows)() * factor)
        return lambda: maps


def render(boxes, length):
    frames, truths = zip(*render_boxes(boxes, length), strict=True)
    return [frame.image for frame in frames], np.array(truths)


def segment(images, backend=None, **options):
    segmenter = Segmenter(backend=backend or ColorBackend(), tracking=448, detail=0, edges="map", **options)
    return np.array([frame.mask() for frame in segmenter([np.ascontiguousarray(image) for image in images])])


@pytest.mark.parametrize(("left", "right", "is_kept"), [(0.8, 0.45, True), (0.2, 0.7, False)])
def test_a_video_and_its_mirror_image_have_the_same_objects_although_their_votes_differ(
    color_sam, left, right, is_kept
):
    boxes = [MovingBox(RED, (60, 120), lambda n: (20, 30 + n)), MovingBox(BLUE, (60, 90), lambda n: (185 + 3 * n, 55))]
    images, truths = render(boxes, 16)
    plain = segment(images, Doubting(left, right))
    mirrored = segment([image[:, ::-1] for image in images], Doubting(left, right))[:, :, ::-1]
    assert [masks[truths == 2].mean() > 0.5 for masks in (plain, mirrored)] == [is_kept, is_kept]


@pytest.mark.parametrize(("speed", "is_kept"), [(0, False), (3, True)], ids=["at rest", "carried"])
def test_a_small_doubtful_thing_is_kept_only_if_it_goes_with_its_holder(color_sam, speed, is_kept):
    holder = MovingBox(RED, (150, 130), lambda n: (40 + 3 * n, 20))
    images, truths = render([holder, MovingBox(BLUE, (22, 22), lambda n: (120 + speed * n, 150))], 20)
    masks = segment(images, Doubting(0.86, 0.86))
    assert (masks[truths == 2].mean() > 0.5) == is_kept


@pytest.mark.parametrize(("last_step", "is_kept"), [(3, False), (20, True)], ids=["nudged once", "moves on"])
def test_motion_makes_up_for_doubtful_votes_only_if_it_lasts(color_sam, last_step, is_kept):
    doubtful = MovingBox(BLUE, (60, 90), lambda n: (185 + 3 * min(n, last_step), 55))
    images, truths = render([MovingBox(RED, (60, 120), lambda n: (20, 30 + n)), doubtful], 20)
    masks = segment(images, Doubting(0.95, 0.95))
    assert (masks[truths == 2].mean() > 0.5) == is_kept


@pytest.mark.heavy
@pytest.mark.parametrize("count", [7, 30])
def test_nobody_is_left_out_of_a_crowd(color_sam, count):
    def place(number):
        return lambda n: (6 + 52 * (number % 6) + n, 6 + 36 * (number // 6))

    images, truths = render([MovingBox(RED, (28, 22), place(number)) for number in range(count)], 4)
    masks = segment(images)
    assert min(masks[truths == 1 + number].mean() for number in range(count)) > 0.6
    assert iou(masks, truths > 0) > 0.6


class Blind(ColorBackend):
    """Sees only what has a strong color, and nothing at all after some votes."""

    def __init__(self, votes):
        self.votes = votes

    def start(self, frames, flows):
        self.votes -= 1
        maps = super().start(frames, flows)() * np.float32(self.votes >= 0)
        return lambda: maps


@pytest.mark.parametrize("has_gone", [False, True], ids=["rests", "has dissolved"])
def test_an_object_that_the_votes_miss_stays_only_while_it_is_there(color_sam, has_gone):
    color_sam.attend = lambda features, references, *_: features._replace(coarse=references[0].cells)  # never lets go
    images, truths = render([MovingBox(RED, (70, 90), lambda _: (100, 50))], 47)
    if has_gone:
        opacities = np.clip((40 - np.arange(47)) / 16, 0, 1)
        images = [np.uint8(a * x + (1 - a) * y) for a, x, y in zip(opacities, images, render([], 47)[0], strict=True)]
    masks = segment(images, Blind(votes=3))
    assert iou(masks[10], truths[10] > 0) > 0.9
    assert masks[-1].any() != has_gone


def test_best_has_the_objects_of_the_default(color_sam):
    boxes = [MovingBox(RED, (60, 120), lambda n: (20, 30 + n)), MovingBox(BLUE, (60, 90), lambda _: (200, 55))]
    images, truths = render(boxes, 16)
    for vote, ids in (0.9, [1]), (1, [1, 2]):
        for quality in "default", "best":
            masks = segment(images, Doubting(vote, vote), quality=quality)
            assert [number for number in (1, 2) if masks[truths == number].mean() > 0.5] == ids


@pytest.mark.heavy
@pytest.mark.parametrize(("vote", "is_kept"), [(1, True), (0, False)], ids=["a bat", "the road in a wheel"])
def test_best_loses_a_small_part_of_the_default_only_if_the_votes_lack_it(color_sam, vote, is_kept):
    encode = color_sam.encode

    def tell_colors_apart_only_with_more_pixels(image, side=448):
        features = encode(image, side)
        return features if side > 448 else features._replace(fine=np.minimum(features.fine, 1))

    part = MovingBox(BLUE, (26, 26), lambda n: (120 + 3 * n, 80) if n > 5 else None)
    images, truths = render([MovingBox(RED, (90, 120), lambda n: (30 + 3 * n, 40)), part], 40)
    color_sam.encode = tell_colors_apart_only_with_more_pixels
    masks = segment(images, Doubting(vote, vote), quality="best")
    assert (masks[20:][truths[20:] == 2].mean() > 0.6) == is_kept


@pytest.mark.heavy
def test_best_does_not_keep_what_only_its_finer_close_ups_take_for_the_object(color_sam):
    encode = color_sam.encode

    def confuse_the_colors(image, side=448):
        features = encode(image, side)
        return features._replace(fine=np.minimum(features.fine, 1)) if side > 448 else features

    smoke = MovingBox(BLUE, (50, 90), lambda n: (100 + 3 * n, 50) if n > 14 else None)
    images, truths = render([MovingBox(RED, (70, 90), lambda n: (30 + 3 * n, 50)), smoke], 40)
    color_sam.encode = confuse_the_colors
    masks = segment(images, Doubting(0, 0), quality="best")
    assert iou(masks[truths != 2], truths[truths != 2] == 1) > 0.9
    assert masks[truths == 2].mean() < 0.5
