import numpy as np
import pytest

from isomer.objects.geometry import cell_at
from isomer.tracking.close_up import Candidate
from isomer.tracking.wholes import Proposals

BODY, FOOT, FLOOR = np.zeros((3, 90, 120), bool)
BODY[10:70, 30:90], FOOT[70:78, 30:45], FLOOR[70:78, 70:90] = True, True, True


class Repeating:
    """A close-up that answers with the first logits if they have the middle of the prompt, and else with the last."""

    def __init__(self, *answers):
        self.answers = answers

    def decode(self, add=(), remove=(), box=None):
        x, y, width, height = box or (*add[0], 0, 0)
        is_first = self.answers[0][cell_at((x + width / 2, y + height / 2), BODY.shape)] > 0
        return [Candidate(np.float32(self.answers[0 if is_first else -1]), 0.9)] * 4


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
