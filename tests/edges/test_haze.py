"""Thick half-transparent patches are decided, unless the picture shows them."""

import numpy as np
import pytest

from isomer.edges.haze import clear_haze

SHAPE = 120, 200
DIAGONAL = 750  # so a patch is thick from 15 cells on


def clear(alpha, gray):
    cleared, colors = alpha.astype(np.float32), np.uint8(gray)[..., None].repeat(4, 2)
    clear_haze(cleared, np.zeros(SHAPE, np.float32), colors, DIAGONAL)
    return cleared


def draw_patch(values, width):
    alpha = np.zeros(SHAPE, np.float32)
    alpha[:, :60] = 1
    alpha[40:80, 60 : 60 + width] = np.broadcast_to(values, SHAPE)[40:80, :width]
    return alpha


@pytest.mark.parametrize(("value", "decided"), [(0.1, 0), (0.85, 1)])
def test_a_thick_patch_that_the_picture_does_not_show_is_decided(value, decided):
    alpha = draw_patch(value, 40)
    cleared = clear(alpha, np.random.default_rng(0).integers(0, 256, SHAPE))
    np.testing.assert_allclose(cleared[48:72, 68:92], decided, atol=0.01)
    np.testing.assert_array_equal(cleared[alpha != value], alpha[alpha != value])


def test_hair_stays_soft():
    alpha = draw_patch(np.random.default_rng(0).uniform(0.1, 0.85, SHAPE), 40)
    np.testing.assert_array_equal(clear(alpha, 220 - 180 * alpha), alpha)


def test_a_soft_outline_stays_soft():
    alpha = draw_patch(0.2, 8)
    np.testing.assert_array_equal(clear(alpha, np.full(SHAPE, 128)), alpha)
