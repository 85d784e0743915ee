"""The close-up in which the tracker seeks an object in the next key frame."""

import numpy as np
import pytest
from color_sam import ColorSam
from drawn_objects import BLUE, RED, MovingBox, render_boxes

from isomer.flow.frame_window import HeldFrames
from isomer.objects.tracking.key_tracker import KeyFrameTracker


class RecordingSam(ColorSam):
    def encode(self, image, *arguments):
        self.last_image = image
        return super().encode(image, *arguments)


@pytest.mark.parametrize(
    ("has_changed", "leaves_room", "has_wing"), [(True, True, True), (True, False, False), (False, True, False)]
)
def test_a_fast_object_gets_room_for_a_wing(has_changed, leaves_room, has_wing):
    body, wing = MovingBox(RED, (100, 50), lambda _: (110, 100)), MovingBox(BLUE, (30, 40), lambda _: (150, 64))
    (first, truth), (second, _) = render_boxes([wing, body], 2)
    if has_changed:  # beyond what the flow can follow
        second.image[truth == 2] = np.random.default_rng(0).choice([(250, 120, 120), (110, 0, 0)], 5000)
        second.image[truth == 2, 0] |= 128
    frames, sam = HeldFrames(4), RecordingSam()
    frames.add(0, first)
    frames.add(1, second)
    tracker = KeyFrameTracker(sam, frames, leaves_room=leaves_room)
    track = tracker.begin(0, np.where(truth == 2, 8, -8).astype(np.float32), truth == 2)
    tracker.advance([track], 0, 1)
    is_blue = sam.last_image[..., 2].astype(int) - sam.last_image[..., 0] > 80
    assert (np.count_nonzero(is_blue) == np.count_nonzero(truth == 1)) == has_wing
