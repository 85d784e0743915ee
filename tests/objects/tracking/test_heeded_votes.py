"""A vote decides where the tracker is unsure."""

import numpy as np
import pytest
from drawn_objects import BLUE, ColorBackend, MovingBox, render_boxes

from isomer import Segmenter
from isomer.objects.tracking.votes import heed_vote

BODY = 20  # pixels of which both are sure


def decide(logits, vote, *, is_taken=False, body_vote=0.999):
    """Return whether one pixel beside a body is kept."""
    taken = np.array([[False] * BODY + [is_taken]])
    return heed_vote(np.float32([[8] * BODY + [logits]]), np.float32([[body_vote] * BODY + [vote]]), taken)[0, -1] > 0


@pytest.mark.parametrize(("logits", "vote", "is_kept"), [(-1, 1, True), (1, 0, False), (-4, 1, False), (4, 0, True)])
def test_even_a_certain_vote_changes_only_what_the_tracker_is_unsure_of(logits, vote, is_kept):
    assert decide(logits, vote) == is_kept


def test_a_vote_gives_an_object_nothing_of_another_one():
    assert not decide(-1, 1, is_taken=True)
    assert not decide(1, 0, is_taken=True)


def test_a_vote_that_doubts_the_object_has_no_say():
    assert decide(1, 0, body_vote=0.6)


@pytest.mark.heavy
def test_a_foot_that_the_tracker_just_misses_comes_back(color_sam):
    frames, truths = zip(*render_boxes([MovingBox(BLUE, (100, 140), lambda n: (20 + n, 20))], 120), strict=True)
    decode = color_sam.decode_batch

    def miss_the_foot(features, points):
        answers = decode(features, points)
        for proposal in (proposal for answer in answers for proposal in answer if proposal.is_visible):
            rows = np.flatnonzero((proposal.logits > 0).any(1))
            foot = proposal.logits[rows[-len(rows) // 6] :]
            foot[foot > 0] = -1
        return answers

    segmenter = Segmenter(backend=ColorBackend(), tracking=448, detail=0, edges="map", smoothing=0)
    color_sam.decode_batch = miss_the_foot
    masks = [frame.mask() for frame in segmenter([frame.image for frame in frames])]
    kept = [mask[145:155][truth[145:155] > 0].mean() for mask, truth in zip(masks, truths, strict=True)]
    assert np.mean(kept[:48]) > 0.5, "the frames of the first choice"
    assert np.mean(kept[72:108]) > 0.5
