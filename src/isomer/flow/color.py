"""Color images of optical flow: the hue is the direction, the saturation the speed (Baker et al., IJCV 2011)."""

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.estimator import Flow

_ANGLES, _SPEEDS = 4096, 255  # steps of the color table: its error is below one gray level


def _create_wheel() -> NDArray[np.float64]:
    """Return the 55 colors of the Middlebury wheel, RGB in [0, 1], float64 [55, 3]."""
    corners = ((1, 0, 0), (1, 1, 0), (0, 1, 0), (0, 1, 1), (0, 0, 1), (1, 0, 1), (1, 0, 0))  # red to red
    steps = (15, 6, 4, 11, 13, 6)
    return np.concatenate([
        np.linspace(start, end, count, endpoint=False)
        for start, end, count in zip(corners, corners[1:], steps, strict=False)
    ])  # fmt: skip


def _create_table() -> NDArray[np.uint8]:
    """Return the colors of all speeds, white first, and directions in [0, 2 pi]: uint8 [_SPEEDS + 1, _ANGLES + 1, 3].

    As in the original code, the wheel covers [-pi, pi] of the opposite direction, and its last color is not followed by
    the first.
    """
    wheel = _create_wheel()
    angle = np.arange(_ANGLES + 1) % _ANGLES * (2 * np.pi / _ANGLES)
    opposite = np.arctan2(-np.sin(angle), -np.cos(angle)) / np.pi
    position = (opposite + 1) / 2 * (len(wheel) - 1)
    low = np.floor(position).astype(int)
    weight = (position - low)[:, None]
    color = (1 - weight) * wheel[low] + weight * wheel[(low + 1) % len(wheel)]
    table = np.empty((_SPEEDS + 1, *color.shape), np.uint8)
    # Row by row: for the whole table, allocating memory takes longer than the computation.
    for row, saturation in zip(table, np.linspace(0, 1, _SPEEDS + 1), strict=True):
        row[:] = 255 * (1 - saturation * (1 - color))
    return table


_TABLE = _create_table()


def motion_scale(flow: Flow, floor: float = 1 / 256) -> float:
    """Return the speed with full saturation, in pixels: the 99th percentile of all speeds.

    It is at least `floor` times the diagonal of the flow, so that a still scene is white instead of amplified noise.
    """
    speed = np.hypot(flow[::4, ::4, 0], flow[::4, ::4, 1])
    return max(float(np.percentile(speed, 99)), floor * float(np.hypot(*flow.shape[:2])))


def flow_to_image(flow: Flow, scale: float | None = None) -> NDArray[np.uint8]:
    """Return the color image of a flow, uint8 RGB [h, w, 3]: white without motion.

    Args:
        flow: Flow, float32 [h, w, 2], in pixels.
        scale: Speed with full saturation, in pixels; `motion_scale(flow)` by default.
    """
    speed, angle = cv2.cartToPolar(np.ascontiguousarray(flow[..., 0]), np.ascontiguousarray(flow[..., 1]))
    row = np.minimum(speed * (_SPEEDS / (scale or motion_scale(flow))), _SPEEDS)
    column = angle * np.float32(_ANGLES / (2 * np.pi))
    return cv2.remap(_TABLE, column, row, cv2.INTER_NEAREST).astype(np.uint8, copy=False)
