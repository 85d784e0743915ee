"""The real layer that finds heads."""

import cv2
import numpy as np
import pytest

from isomer.runtime import Runtime
from isomer.runtime.networks.heads import find_heads


def draw_cat():
    """Return a drawing of a cat whose head is at the lower left, below its thick back."""
    image, fur, dark = np.full((200, 300, 3), (170, 200, 160), np.uint8), (215, 140, 60), (30, 20, 20)
    cv2.ellipse(image, (180, 85), (90, 45), 0, 0, 360, fur, -1)
    for x in 130, 155, 215, 245:
        cv2.line(image, (x, 100), (x, 180), fur, 16)
    cv2.line(image, (260, 70), (288, 20), fur, 10)
    cv2.circle(image, (65, 120), 42, fur, -1)
    for side in -1, 1:
        cv2.fillPoly(image, [np.array([(65 + 40 * side, 108), (65 + 36 * side, 62), (65 + 8 * side, 82)])], fur)
        cv2.circle(image, (65 + 17 * side, 112), 9, (240, 240, 200), -1)
        cv2.circle(image, (65 + 17 * side, 112), 5, dark, -1)
        cv2.line(image, (65, 135), (65 + 13 * side, 145), dark, 2)
    return cv2.circle(image, (65, 131), 5, (140, 50, 60), -1)


@pytest.mark.heavy
@pytest.mark.parametrize("turn", [1, -1], ids=["as drawn", "mirrored"])
def test_the_head_is_told_from_the_body(turn):
    heads = find_heads(np.ascontiguousarray(draw_cat()[:, ::turn]), Runtime())[:, ::turn]
    assert heads[5:7, 1:3].min() > 0.5
    assert heads[:, 5:].mean() < 0.1
