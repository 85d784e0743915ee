"""The conversion to YUV against the formulas of BT.709."""

import numpy as np
import pytest

from isomer.media.images.yuv import to_planes, to_video_frame


@pytest.mark.parametrize("shape", [(2, 2), (130, 6), (270, 54)])
@pytest.mark.parametrize("channels", [3, 4])
def test_planes_are_those_of_bt709(shape, channels):
    image = np.random.default_rng(0).integers(0, 256, (*shape, channels), np.uint8)
    red, green, blue = image.transpose(2, 0, 1)[:3] / 255
    luma = 0.2126 * red + 0.7152 * green + 0.0722 * blue
    chroma = np.array([(blue - luma) / 1.8556, (red - luma) / 1.5748])
    chroma = chroma.reshape(2, shape[0] // 2, 2, shape[1] // 2, 2).mean((2, 4))
    expected = np.concatenate([16 + 219 * luma.ravel(), 128 + 224 * chroma.ravel()])
    planes = [
        np.frombuffer(plane, np.uint8).reshape(plane.height, -1)[:, : plane.width].ravel()
        for plane in to_video_frame(to_planes(image)).planes
    ]
    np.testing.assert_allclose(np.concatenate(planes[:3]), expected, atol=1.1)
    np.testing.assert_array_equal(np.ravel(planes[3:]), image[..., 3:].ravel())
