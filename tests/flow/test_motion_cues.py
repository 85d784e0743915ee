"""Motion cues and chains of flow, on frames whose motion is known."""

import cv2
import numpy as np

from isomer.flow.correspondence import KeyFrameMatcher
from isomer.flow.motion_cues import compute_motion_cues
from isomer.media import Frame

TEXTURE = cv2.resize(np.random.default_rng(0).integers(0, 256, (60, 100), np.uint8), (600, 360))
BODY, LIMB = np.s_[70:130, 140:200], np.s_[130:170, 166:172]


def draw(time):
    """Return a frame: the background moves 2 pixels to the left per frame, an object with a limb 7 to the right."""
    image = TEXTURE[:192, 50 + 2 * time : 390 + 2 * time].copy()
    for rows, columns in BODY, LIMB:
        image[rows, columns.start + 7 * time : columns.stop + 7 * time] = TEXTURE[::-1][rows, columns]
    return image


def test_a_thin_limb_moves_with_its_object_and_not_with_the_camera():
    rough = np.zeros((192, 340), np.float32)
    rough[BODY] = 1
    neighbors = [KeyFrameMatcher(320).link(draw(0), draw(time)) for time in (-1, 1)]
    cues = compute_motion_cues(neighbors, rough)
    limb, beside = (np.median(cues[part], (0, 1)) for part in (LIMB, np.s_[135:170, 174:180]))
    assert limb[0] > 120 > 60 > beside[0]
    assert beside[2] > 120 > 60 > limb[2]
    window = np.s_[40:180, 100:250]
    assert np.array_equal(compute_motion_cues(neighbors, rough, window), cues[window])


def test_background_motion_is_unknown_if_the_mask_fills_the_frame():
    cues = compute_motion_cues([KeyFrameMatcher(320).link(draw(0), draw(1))], np.ones((192, 340), np.float32))
    assert not cues[..., :2].any()
    assert cues[..., 2:].all()


def test_flow_between_key_frames_follows_an_object_farther_than_its_size():
    first, *between, last = (Frame(n, np.dstack([draw(n)] * 3), n, "") for n in range(11))
    matcher = KeyFrameMatcher(320)
    matcher([], first, starts_shot=True)
    interval = matcher(between, last, starts_shot=False)
    assert np.allclose(interval.forward.flow[100, 170], (70, 0), atol=2)
    assert np.allclose(interval.backward.flow[100, 240], (-70, 0), atol=2)
    assert np.allclose(list(interval.between)[2].to_after.flow[100, 191], (49, 0), atol=2)
