"""A color key for a green or blue screen. It uses nothing of Isomer, so its alpha can judge Isomer's edges."""

import cv2
import numpy as np
from numpy.typing import NDArray

type Image = NDArray[np.uint8]

_OBJECT, _SCREEN = 0.25, 0.85  # tint of a pixel, as a fraction of the screen's, below and above which it is certain
_BRIGHTNESS = 0.2  # weight of brightness beside hue; with more, the stripes of a shirt fray its outline
_NOISE = 0.1  # alpha within this of 0 or 1 is the noise of the video
_SPREADS = 1, 4  # pixels over which colors are averaged; a wider one counts where a narrower one finds none


def key_screen(image: Image) -> tuple[Image, Image]:
    """Return the colors and the alpha of what is before a screen, which must fill most of an RGB image's border."""
    colors = image.astype(np.float32)
    typical = np.median(np.concatenate([colors[0], colors[:, 0], colors[:, -1]]), axis=0)
    channel = 1 + int(typical[2] > typical[1])
    tint = _measure_tint(colors, channel)
    screen = _spread(colors, _erode(tint > _measure_tint(typical, channel) / 2, 4))  # its light is uneven
    tint /= np.maximum(_measure_tint(screen, channel), 1)
    is_object, is_screen = _erode(tint < _OBJECT, 1), _erode(tint > _SCREEN, 1)

    # Videos store the tint at half their resolution, so alpha comes from the whole color: its position between the
    # screen and the nearest certain pixels of the object.
    inner = _spread(colors, is_object)
    contrast = inner - screen
    axis = contrast - (1 - _BRIGHTNESS) * contrast.mean(axis=2, keepdims=True)
    alpha = np.sum((colors - screen) * axis, axis=2) / np.maximum(np.sum(contrast * axis, axis=2), 1)
    alpha = np.clip((alpha - _NOISE) / (1 - 2 * _NOISE), 0, 1)
    alpha[is_object], alpha[is_screen] = 1, 0

    colors += (1 - alpha[..., None]) * contrast
    colors[..., channel] -= np.maximum(_measure_tint(colors, channel), 0)  # a colored rim would give the outline away
    return np.rint(colors.clip(0, 255)).astype(np.uint8), np.rint(255 * alpha).astype(np.uint8)


def _measure_tint(colors: NDArray[np.float32], channel: int) -> NDArray[np.float32]:
    """Return by how much one channel exceeds the other two."""
    return colors[..., channel] - np.maximum(colors[..., 0], colors[..., 3 - channel])


def _erode(mask: NDArray[np.bool_], pixels: int) -> NDArray[np.bool_]:
    return cv2.erode(mask.view(np.uint8), np.ones((2 * pixels + 1,) * 2, np.uint8)) > 0


def _spread(colors: NDArray[np.float32], mask: NDArray[np.bool_]) -> NDArray[np.float32]:
    """Return for each pixel the mean color of the nearest ones in a mask."""
    weighted = np.dstack([colors, np.ones_like(colors[..., 0])]) * mask[..., None]
    blurred = [cv2.GaussianBlur(weighted, (0, 0), spread) for spread in _SPREADS]
    total = sum(0.01**rank * values for rank, values in enumerate([*blurred, weighted.mean(axis=(0, 1))]))
    return total[..., :3] / total[..., 3:]
