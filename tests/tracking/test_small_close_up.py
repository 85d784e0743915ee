"""Small close-ups leave out the space between objects, and answer in the coordinates of the frame."""

import numpy as np
import pytest
from drawn_objects import RED, MovingBox, render_boxes

from isomer.masks import iou
from isomer.tracking.small_close_up import SmallCloseUp

LEFT = MovingBox(RED, (30, 60), lambda n: (10 + 4 * n, 60))
RIGHT = MovingBox(RED, (24, 40), lambda n: (280, 70 + 4 * n))


@pytest.mark.parametrize("scale", [1, 3], ids=["image as large as the maps", "larger image"])
def test_objects_far_apart_are_found_at_their_places(color_sam, scale):
    images, masks = [], []
    for frame, labels in render_boxes([LEFT, RIGHT], 2):
        images.append(frame.image.repeat(scale, 0).repeat(scale, 1))
        masks.append(labels > 0)
    memory = SmallCloseUp(color_sam, images[0], masks[0]).memorize(np.where(masks[0], np.float32(8), np.float32(-8)))
    [logits] = SmallCloseUp(color_sam, images[1], masks[0]).find_all([[memory]], [masks[0]])
    assert iou(logits > 0, masks[1]) > 0.9


def test_the_network_gets_no_pixel_of_the_space_between_them(color_sam):
    [(frame, labels)] = render_boxes([LEFT, RIGHT], 1)
    image, seen, encode = frame.image.copy(), [], color_sam.encode
    image[:, 70:250] = 255
    color_sam.encode = lambda part, side: seen.append(part) or encode(part, side)
    SmallCloseUp(color_sam, image, labels > 0)
    assert not (seen[0] == 255).all(2).any()
    assert np.count_nonzero((seen[0] == frame.image[80, 20]).all(2)) > 0


def test_a_mask_that_reaches_that_space_is_cut_off(color_sam):
    [(frame, labels)] = render_boxes([LEFT, RIGHT], 1)
    close_up, with_arm = SmallCloseUp(color_sam, frame.image, labels > 0), labels > 0
    with_arm[80:84, 40:52] = True
    assert not close_up.cuts_off(labels > 0)
    assert close_up.cuts_off(with_arm)
