"""The frames between two key frames, with a stand-in that knows boxes by color."""

import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes

from isomer.flow.frame_window import HeldFrames
from isomer.masks import iou
from isomer.runtime.networks.hair import widen_map
from isomer.runtime.networks.sam2 import SMALL_SIDE, _to_square
from isomer.tracking.close_up import WHOLE_FRAME
from isomer.tracking.filler import Filler
from isomer.tracking.key_frames import create_key_frame
from isomer.tracking.references import Finder, Reference
from isomer.tracking.tracks import Track


def fill(sam, boxes, length, has_small_steps=True):
    """Return the filled frames with their true labels, the tracks, and the sides of the images that filling encodes."""
    frames, truths = HeldFrames(cached_frames=99), []
    for frame, truth in render_boxes(boxes, length):
        frames.add(frame.index, frame)
        truths.append(truth)
    finder, tracks = Finder(frames, sam), [Track(()) for _ in boxes]

    def create_key(position):
        masks = (truths[position] == number for number in range(1, len(boxes) + 1))
        references = (Reference.from_mask(position, WHOLE_FRAME, mask) for mask in masks)
        return create_key_frame(finder, position, dict(zip(tracks, references, strict=True)))

    first, last = create_key(0), create_key(length - 1)
    sam.sides.clear()
    filled = list(Filler(sam=sam if has_small_steps else None)(frames, first, last, tracks))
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


@pytest.mark.parametrize("shape", [(200, 1000), (1000, 1000), (300, 330)])
def test_a_close_up_keeps_every_thin_line(shape):
    for column in range(100, 110):
        image = np.zeros((*shape, 3), np.uint8)
        image[:, column] = 255
        assert _to_square(image, SMALL_SIDE)[100, :, 0].sum() > 0.4 * 255 * SMALL_SIDE / shape[1]


def test_a_finished_map_is_widened_most_in_hair_and_its_sure_pixels_stay():
    united = np.tile(np.clip(np.linspace(-0.5, 1.5, 200, dtype=np.float32), 0, 1), (64, 1))
    hair = np.repeat(np.float32([[0], [1]]), 4, 0)
    widened = widen_map(united, hair)
    assert np.allclose(widened[united % 1 == 0], united[united % 1 == 0], atol=1e-6)
    assert (united[0] > 0.5).sum() < (widened[0] > 0.5).sum() < (widened[-1] > 0.5).sum()
