"""The frames between two key frames, and the search for a lost object, with a stand-in that knows boxes by color."""

import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes

from isomer.flow.frame_window import HeldFrames
from isomer.masks import iou
from isomer.objects.filling.filler import Filler
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.runtime.networks.hair import widen_map
from isomer.runtime.networks.sam2 import SMALL_SIDE, _to_square


def track(sam, boxes, length):
    """Return a tracker that has each box in the first frame, their tracks, and the true labels."""
    frames, truths = HeldFrames(cached_frames=99), []
    for frame, truth in render_boxes(boxes, length):
        frames.add(frame.index, frame)
        truths.append(truth)
    tracker = KeyFrameTracker(sam, frames)
    masks = [truths[0] == number for number in range(1, len(boxes) + 1)]
    return tracker, [tracker.begin(0, np.where(mask, 8, -8).astype(np.float32), mask) for mask in masks], truths


def fill(sam, boxes, length, has_small_steps=True):
    """Return the filled frames with their true labels, the tracks, and the sides of the images that filling encodes."""
    tracker, tracks, truths = track(sam, boxes, length)
    tracker.advance(tracks, 0, length - 1, truths[-1] > 0)
    first, last = (tracker.finish(tracks, position) for position in (0, length - 1))
    sam.sides.clear()
    filled = list(Filler(sam=sam if has_small_steps else None)(tracker.frames, first, last, tracks))
    return list(zip(filled, truths[:-1], strict=True)), tracks, sam.sides


def test_the_flow_alone_fills_a_steady_move(color_sam):
    frames, _, sides = fill(color_sam, [MovingBox(RED, (70, 80), lambda n: (40 + n, 60))], 9)
    assert min(iou(filled.united > 0.5, truth == 1) for filled, truth in frames) > 0.9
    assert sides == []
    assert all(filled.hair[truth[::8, ::8] == 1].mean() > 0.9 for filled, truth in frames)  # what is red is hairy


@pytest.mark.parametrize("has_small_steps", [True, False])
def test_small_close_ups_find_what_the_flow_loses(color_sam, has_small_steps):
    boxes = [
        MovingBox(RED, (60, 60), lambda n: (30 + [0, 50, 100, 150, 200][n], 10 + [0, 20, 25, 20, 0][n])),
        MovingBox(BLUE, (50, 40), lambda n: (30 + n, 140)),
    ]
    frames, tracks, sides = fill(color_sam, boxes, 5, has_small_steps)
    filled, truth = frames[2]
    scores = [iou(filled.objects[item] > 0.5, truth == number) for number, item in enumerate(tracks, 1)]
    assert (min(scores) > 0.8) == has_small_steps
    assert set(sides) == ({SMALL_SIDE} if has_small_steps else set())


def test_an_object_that_jumps_in_every_frame_gets_a_small_close_up_in_most(color_sam):
    frames, _, sides = fill(color_sam, [MovingBox(RED, (70, 80), lambda n: (90 + 47 * n % 70, 30 + 31 * n % 50))], 13)
    assert np.median([iou(filled.united > 0.5, truth == 1) for filled, truth in frames]) > 0.9
    assert 2 + 4 < len(sides) <= 2 + 2 * 11  # both key frames, and at most two tries in each other frame


def test_a_lost_object_keeps_its_last_sighting_however_long_it_is_away(color_sam):
    box = MovingBox(RED, (70, 80), lambda n: (40 + 9 * n, 60) if n < 3 else None)
    tracker, (item,), _ = track(color_sam, [box], 7)
    for position in range(1, 7):
        tracker.advance([item], position - 1, position)
        item.leave_behind(position, position.__ne__)
    assert (list(item.logits), list(item.memories), len(item.recall(6, 7, 1))) == ([], [2], 1)


@pytest.mark.parametrize("shape", [(200, 1000), (1000, 1000), (300, 330)])
def test_a_close_up_keeps_every_thin_line(shape):
    for column in range(100, 110):
        image = np.zeros((*shape, 3), np.uint8)
        image[:, column] = 255
        assert _to_square(image, SMALL_SIDE)[100, :, 0].sum() > 0.4 * 255 * SMALL_SIDE / shape[1]


@pytest.mark.parametrize(("place", "is_confirmed"), [((42, 60), True), ((200, 90), False), (None, False)])
def test_a_small_close_up_confirms_only_what_the_flow_has_carried_well(color_sam, place, is_confirmed):
    tracker, tracks, _ = track(color_sam, [MovingBox(RED, (70, 80), lambda n: place if n else (40, 60))], 2)
    assert tracker.confirm(tracks, 0, 1) == is_confirmed == (1 in tracks[0].logits)


def test_a_finished_map_is_widened_most_in_hair_and_its_sure_pixels_stay():
    united = np.tile(np.clip(np.linspace(-0.5, 1.5, 200, dtype=np.float32), 0, 1), (64, 1))
    hair = np.repeat(np.float32([[0], [1]]), 4, 0)
    widened = widen_map(united, hair)
    assert np.allclose(widened[united % 1 == 0], united[united % 1 == 0], atol=1e-6)
    assert (united[0] > 0.5).sum() < (widened[0] > 0.5).sum() < (widened[-1] > 0.5).sum()
