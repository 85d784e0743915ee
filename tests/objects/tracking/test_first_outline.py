import numpy as np
import pytest

from isomer.objects.geometry import cell_at
from isomer.objects.tracking.close_up import Candidate
from isomer.objects.tracking.outline import drop_doubted_pieces, outline_objects
from isomer.objects.tracking.wholes import Proposals

BODY, FOOT, FLOOR = np.zeros((3, 90, 120), bool)
BODY[10:70, 30:90], FOOT[70:78, 30:45], FLOOR[70:78, 70:90] = True, True, True


class Undecided:
    """A close-up in which half of the masks have the foot, and the best of all has a strip of the floor instead."""

    def decode(self, *_, **__):
        masks = BODY | FLOOR, BODY | FOOT, BODY | FOOT, BODY
        qualities = 2.0, 0.5, 0.5, 0.5
        return [Candidate(np.where(m, 8, -8).astype(np.float32), q) for m, q in zip(masks, qualities, strict=True)]


@pytest.mark.parametrize("shown", [BODY | FOOT, BODY])
def test_the_map_decides_where_masks_of_one_thing_disagree(shown):
    (logits,) = outline_objects(Undecided(), shown, shown, shown.sum())
    np.testing.assert_array_equal(logits > 0, shown)


class Repeating:
    """A close-up that answers with the first logits if they have the middle of the prompt, and else with the last."""

    def __init__(self, *answers):
        self.answers = answers

    def decode(self, add=(), remove=(), box=None):
        x, y, width, height = box or (*add[0], 0, 0)
        is_first = self.answers[0][cell_at((x + width / 2, y + height / 2), BODY.shape)] > 0
        return [Candidate(np.float32(self.answers[0 if is_first else -1]), 0.9)] * 4


@pytest.mark.parametrize(("logit", "is_closed"), [(-0.4, True), (-2.0, False)], ids=["undecided", "a true gap"])
def test_a_first_outline_keeps_only_the_holes_that_the_network_is_sure_of(logit, is_closed):
    logits, shown = np.where(BODY, 8.0, -8.0), BODY.copy()
    logits[20:28, 40:48], shown[20:28, 40:48] = logit, False
    (outline,) = outline_objects(Repeating(logits), shown, shown, shown.sum())
    np.testing.assert_array_equal(outline > 0, BODY if is_closed else shown)


def test_a_whole_that_has_most_of_an_earlier_object_gets_all_of_it():
    driver, head, tractor = np.zeros((3, *BODY.shape), bool)
    driver[2:52, 35:85], head[2:14, 35:85], tractor[62:88, 25:95] = True, True, True
    close_up, shown = Repeating(np.where(driver, 8, -8), np.where(tractor | driver & ~head, 8, -8)), driver | tractor
    (outline,) = outline_objects(close_up, shown, shown, shown.sum())
    np.testing.assert_array_equal(outline > 0, shown)


@pytest.mark.parametrize(("logit", "vote", "is_kept"), [(2, 0.6, False), (8, 0.6, True), (2, 0.99, True)])
def test_a_speck_stays_if_the_tracker_or_the_votes_are_sure_of_it(logit, vote, is_kept):
    piece = np.zeros_like(BODY)
    piece[40:47, 100:107] = True
    logits = drop_doubted_pieces(np.float32(np.select([BODY, piece], [8, logit], -8)), np.float32(BODY + vote * piece))
    np.testing.assert_array_equal(logits > 0, BODY | piece if is_kept else BODY)


class PersonWithMug:
    """A close-up in which a box has both, and one point the body, or the mug, or also the body if it is a hand."""

    MUG = np.zeros_like(BODY)
    MUG[30:48, 90:106] = True

    def __init__(self, is_hand):
        self.is_hand = is_hand

    def decode(self, add=(), remove=(), box=None):
        is_on_mug = bool(add) and self.MUG[cell_at(add[0], BODY.shape)]
        part, both = self.MUG if is_on_mug else BODY, BODY | self.MUG
        masks = [both] * 2 if box else [part, both if self.is_hand and is_on_mug else part]
        return [Candidate(np.where(mask, 8, -8).astype(np.float32), 0.9) for mask in masks]


@pytest.mark.parametrize("is_hand", [False, True])
def test_a_click_takes_the_person_only_if_a_single_point_joins_it_with_them(is_hand):
    point, both = (0.82, 0.43), BODY | PersonWithMug.MUG
    proposals = Proposals(PersonWithMug(is_hand), both, [point])
    best = proposals.rank(c for c in proposals.candidates if c.mask[cell_at(point, BODY.shape)])[0]
    np.testing.assert_array_equal(best.candidate.mask, both if is_hand else PersonWithMug.MUG)
