"""A cover is as coarse as the hidden object is large."""

import cv2
import numpy as np
import pytest

from isomer.media import OUTPUT_FORMATS, RenderOptions, SegmentedFrame
from isomer.options import VideoOptions

SIDE = 256


def measure_eyes(width, background):
    """Hide a round face of a width; return the fraction of the contrast of its eyes that is left."""
    image, mask, center = np.full((SIDE, SIDE, 3), 200, np.uint8), np.zeros((SIDE, SIDE), np.uint8), SIDE // 2 + 5
    cv2.circle(mask, (center, center), width // 2, 1, cv2.FILLED)
    for x in center - width // 5, center + width // 5:
        cv2.circle(image, (x, center - width // 8), width // 10, (0, 0, 0), cv2.FILLED)
    frame = SegmentedFrame(0, image, 0.0, "", probability=mask.astype(np.float32))
    options = RenderOptions.from_options(VideoOptions(invert=True, background=background))
    hidden, is_eye = OUTPUT_FORMATS["composites"].render(frame, options)[..., 0], image[..., 0] == 0
    return (hidden[(mask > 0) & ~is_eye].mean() - hidden[is_eye].mean()) / 200


@pytest.mark.parametrize("background", ["blur", "pixelate"])
@pytest.mark.parametrize("width", [60, 110, 180, 300])
def test_the_features_of_a_face_of_any_size_vanish(width, background):
    assert measure_eyes(width, background) < 0.4


@pytest.mark.parametrize("background", ["blur:4", "pixelate:8"])
def test_a_given_size_stays(background):
    assert measure_eyes(180, background) > 0.7
