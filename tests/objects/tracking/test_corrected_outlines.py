"""Votes correct an outline. A red body has a blue thing beside it, and the first outline is wrong about that."""

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.limits import set_limits
from stand_ins.tracking import outline_objects_by

from isomer import Segmenter
from isomer.masks import iou
from isomer.pipeline.map_task import MapTask
from isomer.runtime.networks.sam2 import MASK_SIDE, Memory


class Voter(ColorBackend):
    """Gives what is blue a probability, by the number of the vote."""

    def __init__(self, vote_for_blue):
        self.vote_for_blue, self.calls = vote_for_blue, 0

    def start(self, frames, flows):
        self.calls += 1
        factor = np.where(frames.argmax(-1) == 2, np.float32(self.vote_for_blue(self.calls)), 1)
        maps = super().start(frames, flows)() * factor
        return lambda: maps


@pytest.fixture(autouse=True)
def sam(color_sam):
    """Let the tracker follow all colors of an outline."""

    def memorize(features, mask, like=None):
        inside = cv2.resize(getattr(mask, "logits", mask), (MASK_SIDE, MASK_SIDE)) > 0
        return Memory(inside, [n for n in np.unique(features.fine) if n and inside[features.fine == n].mean() > 0.5])

    color_sam.memorize = memorize
    color_sam.attend = lambda features, known, *_: features._replace(coarse=np.isin(features.fine, known[0].pointer))
    return color_sam


def keeps_thing(vote_for_blue, *, is_outlined, length=50, is_generous=False):
    """Return for each frame whether its mask has the thing."""

    def outline(close_up, *_):
        return [close_up.decode([(0.45, 0.5)])[3 if is_outlined else 0].logits * 20]

    outline_objects_by(outline)
    body = MovingBox(RED, (130, 140), lambda n: (50 + n // 2, 20))
    frames, truths = zip(
        *render_boxes([body, MovingBox(BLUE, (22, 22), lambda n: (180 + n // 2, 80))], length), strict=True
    )
    stream = Segmenter(backend=Voter(vote_for_blue), tracking=448, detail=0, edges="map")._stream
    task = MapTask(is_for_hiding=is_generous)
    pairs = list(zip(stream.draw_maps([frame.image for frame in frames], task), truths, strict=True))
    assert all(maps.values[truth == 1].mean() > 127 for maps, truth in pairs)
    return [bool(maps.values[truth == 2].mean() > 127) for maps, truth in pairs]


@pytest.mark.parametrize("is_outlined", [False, True])
def test_clear_votes_correct_a_first_outline_in_all_frames(is_outlined):
    assert set(keeps_thing(lambda _: not is_outlined, is_outlined=is_outlined)) == {not is_outlined}


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("vote", "is_outlined"),
    [(lambda _: 0.6, False), (lambda _: 0.3, True), (lambda n: n == 2, False), (lambda n: n != 2, True)],
)
def test_unsure_or_single_votes_change_nothing(vote, is_outlined):
    assert set(keeps_thing(vote, is_outlined=is_outlined)) == {is_outlined}


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("vote", "left", "speed", "is_kept"),
    [(0.94, 150, 0, False), (0.94, 90, 0, False), (1, 150, 0, True), (0.94, 150, 3, True)],
    ids=["doubtful", "doubtful and touching", "certain", "moving"],
)
def test_beside_another_object_one_at_rest_needs_certain_votes(vote, left, speed, is_kept):
    size = (50, 50) if left == 90 else (90, 130)  # apart, it is the larger one and is outlined first
    boxes = [MovingBox(RED, (70, 120), lambda n: (20, 30 + n)), MovingBox(BLUE, size, lambda n: (left + speed * n, 55))]
    frames, truths = zip(*render_boxes(boxes, 16), strict=True)
    segmenter = Segmenter(backend=Voter(lambda _: vote), tracking=448, detail=0, edges="map")
    for frame, truth in zip(segmenter([frame.image for frame in frames]), truths, strict=True):
        assert [frame.mask()[truth == number].mean() > 0.5 for number in (1, 2)] == [True, is_kept]


@pytest.mark.heavy
def test_a_later_correction_happens_once_and_lasts():
    kept = keeps_thing(lambda number: number > 5, is_outlined=False, length=160)
    assert (kept[0], kept[-1]) == (False, True)
    assert kept == sorted(kept)


def test_nothing_is_taken_from_somebody_who_is_to_be_hidden():
    assert all(keeps_thing(lambda _: 0, is_outlined=True, is_generous=True))


@pytest.mark.parametrize("wrong", [0, 1])
def test_of_two_first_outlines_the_one_that_fits_all_votes_is_taken(wrong):
    def outline(close_up, *_):
        """In one of two frames, take the ground for the object."""
        calls.append(close_up)
        return [close_up.decode([(0.85, 0.5) if len(calls) - 1 == wrong else (0.35, 0.5)])[0].logits * 20]

    calls = []
    outline_objects_by(outline)
    set_limits(outline_rounds=1)
    frames, truths = zip(*render_boxes([MovingBox(RED, (130, 140), lambda n: (50 + n, 20))], 20), strict=True)
    segmenter = Segmenter(backend=ColorBackend(), tracking=448, detail=0, edges="map")
    for frame, truth in zip(segmenter([frame.image for frame in frames]), truths, strict=True):
        assert iou(frame.mask(), truth == 1) > 0.9
    assert len(calls) == 2 - wrong  # a good first one needs no second
