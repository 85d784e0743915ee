"""Shrinking of images."""

import cv2
import numpy as np
import pytest

from isomer.media.images.resize import downscale


@pytest.mark.parametrize("shape", [(40, 56), (90, 130), (271, 483), (1080, 1920), (700, 50)])
def test_downscale_is_close_to_area_means(shape):
    waves = np.multiply.outer(*(np.sin(np.linspace(0, 9, side)) for side in shape))
    image = (128 + 80 * waves + np.random.default_rng(0).normal(0, 4, shape)).astype(np.uint8)
    expected = cv2.resize(image, (32, 24), interpolation=cv2.INTER_AREA)
    assert cv2.absdiff(downscale(image, (32, 24)), expected).mean() < 1.5
