"""Corrections as they are typed on the command line."""

from __future__ import annotations

from pathlib import Path

import cv2
import numpy as np
import pytest
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.media.annotations.rle import decode_rle
from isomer.objects.correction_parser import parse_corrections
from isomer.objects.tracked_object import FrameTime

INSIDE = np.zeros((24, 32), np.uint8)
INSIDE[4:16, 8:20] = 255
NOISE = np.random.default_rng(0).integers(0, 256, (24, 32, 3), np.uint8)


@pytest.mark.parametrize(
    "image",
    [INSIDE, INSIDE // 255, np.dstack([INSIDE // 4, 0 * INSIDE, 0 * INSIDE]), np.dstack([NOISE, INSIDE])],
    ids=["white", "ones", "painted blue", "cutout"],
)
def test_masks_are_read_from_gray_color_and_alpha_images(image: NDArray[np.uint8], tmp_path: Path) -> None:
    cv2.imwrite(str(tmp_path / "mask.png"), image)
    (correction,) = parse_corrections([FrameTime(0, 0.0)], mask=[f"{tmp_path / 'mask.png'}@0"])
    assert correction.mask is not None
    np.testing.assert_array_equal(decode_rle(**correction.mask) != 0, INSIDE != 0)


def test_photograph_is_refused_as_a_mask(tmp_path: Path) -> None:
    cv2.imwrite(str(tmp_path / "photo.png"), NOISE)
    with pytest.raises(InputError, match="is a photograph, not a mask"):
        parse_corrections([FrameTime(0, 0.0)], mask=[f"{tmp_path / 'photo.png'}@0"])
