"""The passes, with SAM 2 itself. The votes are the true masks, with the mistakes that a test names."""

import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes
from stand_ins.work import count_work

from isomer.flow.frame_window import HeldFrames
from isomer.flow.shot import Shot
from isomer.masks import iou
from isomer.media import Frame
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import load_sam2
from isomer.tracking.anchors import list_anchors
from isomer.tracking.close_up import WHOLE_FRAME
from isomer.tracking.disputes import drop_scraps
from isomer.tracking.passes import ShotTracker
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules
from isomer.tracking.votes import Vote

HOST = MovingBox(RED, (90, 110), lambda index: (30 + index, 40))
LENGTH = 14  # five anchors: 0, 3, 6, 10 and 13


def track(images, votes):
    """Return the masks of the anchors by position."""
    frames = HeldFrames(cached_frames=len(images))
    for position, image in enumerate(images):
        frames.add(position, Frame(position, image, position / 24, str(position)))
    finder = Finder(frames, load_sam2(Runtime()))
    tracker = ShotTracker(finder, finder, lambda position, _: lambda: Vote(np.float32(votes[position]), np.asarray))
    return {interval.first.position: interval.first.agreed.mask for interval in tracker.track(range(len(images)))}


def render(*boxes, length=LENGTH):
    frames, labels = zip(*render_boxes(boxes, length), strict=True)
    return [frame.image for frame in frames], np.array(labels)


def find_worst_overlap(masks, truths):
    assert {0, len(truths) - 1} <= masks.keys()
    return min(iou(mask, truths[position]) for position, mask in masks.items())


@pytest.mark.parametrize("length", [1, 2, 3, 9, 30, 337, 338, 18_000])
def test_anchors_span_a_shot_without_a_long_gap(length):
    anchors = list_anchors(range(length), Rules())
    assert (anchors[0], anchors[-1]) == (0, length - 1)
    assert all(0 < gap <= 48 for gap in np.diff(anchors))
    assert len(anchors) <= max(8, length / 24 + 2)


def test_no_length_of_a_shot_needs_many_more_anchors_than_its_gaps_demand():
    for length in range(337, 2000, 7):
        gaps = np.diff(list_anchors(range(length), Rules()))
        assert gaps.max() <= 48
        assert len(gaps) <= 1.4 * np.ceil((length - 1) / 48)


def test_a_single_frame_is_drawn_from_its_own_vote():
    images, labels = render(HOST, length=1)
    assert find_worst_overlap(track(images, labels > 0), labels > 0) > 0.9


def test_blank_frames_have_no_object_whatever_the_votes_show():
    images = [np.zeros((96, 160, 3), np.uint8)] * 3
    masks = track(images, np.ones((3, 96, 160), bool))
    assert list(masks) == [0, 2]
    assert not np.any(list(masks.values()))


@pytest.mark.heavy
def test_the_other_frames_outvote_a_wrong_one():
    images, labels = render(HOST)
    votes = labels > 0
    votes[0, 95:] = False  # the lower half of the object
    votes[6, 60:130, 120:170] = True  # the background beside it
    assert find_worst_overlap(track(images, votes), labels > 0) > 0.9


@pytest.mark.heavy
@pytest.mark.parametrize("direction", [1, -1], ids=["comes", "leaves"])
def test_a_guest_is_there_exactly_while_in_view(direction):
    guest = MovingBox(BLUE, (70, 100), lambda index: (330 - 30 * (index - 9), 50) if index > 10 else None)
    images, labels = render(HOST, guest)
    images, truths = images[::direction], labels[::direction] > 0
    assert find_worst_overlap(track(images, truths), truths) > 0.85


@pytest.mark.heavy
@pytest.mark.parametrize(("speed", "is_taken"), [(0, False), (4, True)], ids=["rests", "moves"])
def test_a_thing_in_half_of_the_votes_is_taken_or_left_for_the_whole_shot(speed, is_taken):
    images, labels = render(HOST, MovingBox(BLUE, (60, 70), lambda index: (235 - speed * index, 60)))
    votes = labels > 0
    votes[[0, 13]] = labels[[0, 13]] == 1
    truths = labels > 0 if is_taken else labels == 1
    assert find_worst_overlap(track(images, votes), truths) > 0.9


@pytest.mark.heavy
def test_a_subject_with_weak_votes_stays_where_a_vote_has_only_something_else():
    stand = MovingBox(BLUE, (24, 24), lambda _: (200, 150))
    images, labels = render(MovingBox(RED, (90, 110), lambda _: (30, 40)), stand)
    votes = np.where(labels == 1, 0.51, labels == 2)
    votes[0] = labels[0] == 2
    masks = track(images, votes)
    assert min(mask[labels[position] == 1].mean() for position, mask in masks.items()) > 0.9


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("host_speed", "speed", "is_taken"), [(3, 0, False), (3, 3, True), (0, 0, True)], ids=["rests", "moves", "all rest"]
)
def test_a_small_thing_in_all_votes_is_left_if_only_the_subject_moves(host_speed, speed, is_taken):
    host = MovingBox(RED, (90, 110), lambda index: (30 + host_speed * index, 40))
    images, labels = render(host, MovingBox(BLUE, (28, 28), lambda index: (260 - speed * index, 80)), length=9)
    masks = track(images, labels > 0)
    assert {bool(mask[labels[position] == 2].mean() > 0.5) for position, mask in masks.items()} == {is_taken}


def test_a_ball_that_is_too_fast_for_the_flow_is_no_scrap():
    ball = MovingBox(BLUE, (8, 8), lambda index: (300 - 45 * index, 20 + 60 * index))
    images, labels = render(MovingBox(RED, (90, 110), lambda index: (10 + 3 * index, 40)), ball, length=3)
    frames = [Frame(position, image, position / 24, str(position)) for position, image in enumerate(images)]
    vote = Reference.from_mask(0, WHOLE_FRAME, labels[0] > 0)
    assert drop_scraps(Finder(Shot(frames.__getitem__, range(3)), None), vote, Rules()).mask[labels[0] == 2].all()


@pytest.mark.heavy
def test_a_long_calm_shot_is_drawn_once_without_the_mistakes_of_its_votes():
    images, labels = render(MovingBox(RED, (90, 110), lambda index: (30 + index // 50, 40)), length=101)
    votes = labels > 0
    votes[43, 10:24, 200:214] = True  # an anchor
    drawings = count_work("drawing from references")
    masks = track(images, votes)
    assert find_worst_overlap(masks, labels > 0) > 0.92
    assert not masks[43][10:24, 200:214].any()
    assert len(drawings) == len(masks)
