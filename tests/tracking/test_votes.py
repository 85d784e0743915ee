"""What rests needs a surer vote than what moves."""

import cv2
import numpy as np
import pytest

from isomer.flow.frame_window import HeldFrames
from isomer.media import Frame
from isomer.options import QUALITY_PRESETS
from isomer.tracking.references import Finder
from isomer.tracking.rules import Rules, choose_rules
from isomer.tracking.votes import VoteReader

POSITIONS = range(5)
SUBJECT, MUG, SCRAP = np.s_[30:160, 60:170], np.s_[120:160, 170:210], np.s_[40:56, 240:256]


def draw_texture(seed):
    noise = np.random.default_rng(seed).integers(0, 256, (24, 48, 3), np.uint8)
    return cv2.resize(noise, (384, 192), interpolation=cv2.INTER_CUBIC)


def read(vote, moving, pan=0, rules=Rules()):
    """Return the mask of the first anchor of a room in which only some places change."""
    frames = HeldFrames(cached_frames=1)
    for position in POSITIONS:
        image = draw_texture(0)
        for place in moving:
            image[place] = draw_texture(1 + position)[place]
        seen = image[:, pan * position :][:, :320].copy()
        frames.add(position, Frame(position, seen, position, str(position)))
    return VoteReader(Finder(frames, sam=None), POSITIONS, rules)(0, vote).mask


def draw_vote(subject=0.99, mug=0.0, scrap=0.0):
    vote = np.zeros((192, 320), np.float32)
    vote[SUBJECT], vote[MUG], vote[SCRAP] = subject, mug, scrap
    return vote


@pytest.mark.parametrize("pan", [0, 3])
def test_a_doubtful_thing_at_rest_is_left_although_it_touches_the_subject(pan):
    mask = read(draw_vote(mug=0.7), [SUBJECT], pan)
    assert mask[SUBJECT].all()
    assert mask[MUG].mean() < 0.2


def test_a_doubtful_thing_stays_if_it_moves():
    assert read(draw_vote(mug=0.7), [SUBJECT, MUG])[MUG].mean() > 0.95


def test_a_sure_thing_stays_although_it_rests():
    assert read(draw_vote(mug=0.99), [SUBJECT])[MUG].all()


def test_a_doubtful_subject_stays_if_nothing_moves():
    assert read(draw_vote(subject=0.6), [])[SUBJECT].all()


@pytest.mark.parametrize("moves", [False, True])
def test_a_sure_scrap_stays_only_if_it_moves(moves):
    assert read(draw_vote(scrap=0.99), [SUBJECT, SCRAP] if moves else [SUBJECT])[SCRAP].any() == moves


def test_hiding_doubts_nothing():
    rules = choose_rules(QUALITY_PRESETS["default"], is_for_hiding=True)
    assert read(draw_vote(mug=0.7), [SUBJECT], rules=rules)[MUG].all()
