"""Sticks and wheels, of which SAM 2 draws too little and too much."""

import cv2
import numpy as np
import pytest
from color_sam import ColorSam
from drawn_objects import BLUE, RED

from isomer.flow.frame_window import HeldFrames
from isomer.masks import iou
from isomer.media import Frame
from isomer.networks.detector import Detection
from isomer.objects.geometry import box_around, cell_at
from isomer.objects.tracking.attached import is_scenery
from isomer.objects.tracking.close_up import Candidate
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.sticks import extend_stick
from isomer.objects.tracking.wheels import open_wheels


@pytest.mark.parametrize(
    ("holder", "thing", "expected"),
    [
        (np.s_[60:160, 100:140], np.s_[0:150, 140:148], True),  # a post
        (np.s_[60:160, 100:140], np.s_[30:150, 140:148], False),  # a staff
        (np.s_[60:140, 60:220], np.s_[140:152, 55:225], True),  # under a car
        (np.s_[60:160, 120:140], np.s_[160:170, 90:170], False),  # a board
    ],
)
def test_posts_and_the_shadow_under_a_car_are_scenery(holder, thing, expected):
    masks = np.zeros((2, 192, 320), bool)
    masks[0][thing] = masks[1][holder] = True
    assert is_scenery(*masks) == expected


def to_logits(mask):
    return np.where(mask, 8, -8).astype(np.float32)


def test_a_stick_of_three_colors_is_completed_from_one_and_ends_where_the_picture_does():
    image = np.full((240, 400, 3), 128, np.uint8)
    for left, color in (100, RED), (160, BLUE), (200, (40, 190, 60)):
        image[118:124, left:280] = color
    frames = HeldFrames(0)
    frames.add(0, Frame(0, image, 0.0, ""))
    part, stick = (image == RED).all(2), (image != 128).any(2)
    mask = extend_stick(KeyFrameTracker(ColorSam(), frames), 0, to_logits(part), np.zeros_like(part)) > 0
    assert iou(mask, stick) > 0.7
    assert np.flatnonzero(mask.any(0))[[0, -1]] == pytest.approx((100, 279), abs=4)


class ObedientCloseUp:
    """Leaves out every pixel that is as bright as one of the points, so a point on the bicycle would erase it."""

    def __init__(self, image):
        self.gray = image.mean(2)

    def decode(self, remove, box):
        is_left_out = [abs(self.gray - self.gray[cell_at(point, self.gray.shape)]) < 20 for point in remove]
        return [Candidate(to_logits(~np.any(is_left_out, 0)), 1)]


@pytest.mark.parametrize(
    ("name", "filling", "is_open"), [("bicycle", None, True), ("bicycle", RED, False), ("umbrella", None, False)]
)
@pytest.mark.parametrize("has_specks", [False, True])
def test_a_wheel_is_opened_where_it_has_the_colors_of_the_road(name, filling, is_open, has_specks):
    image = np.random.default_rng(0).integers(150, 160, (200, 200, 3), np.uint8)
    disk = cv2.circle(np.zeros((200, 200), np.uint8), (100, 100), 62, 1, cv2.FILLED) > 0
    image[disk] = filling or image[disk]
    cv2.circle(image, (100, 100), 60, (20, 20, 20), 4)
    cv2.line(image, (100, 130), (100, 40), (20, 20, 20), 7)  # the fork, through the deepest place
    thing, rider = Detection(box_around(disk), {name: 1}), np.zeros_like(disk)
    is_dark, filled = disk & (image.max(2) < 30), disk.copy()
    if has_specks:
        filled[::6, ::6] = is_dark[::6, ::6]
    mask = open_wheels(ObedientCloseUp(image), thing, to_logits(filled), rider, image) > 0
    assert np.array_equal(mask, is_dark if is_open else filled)
