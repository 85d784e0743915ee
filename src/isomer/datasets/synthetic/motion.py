"""Motions of synthetic scenes: smooth functions of the time in frames."""

from collections.abc import Callable
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

type Matrix = NDArray[np.float64]  # 3x3, homogeneous
type Point = tuple[float, float]

type Movement = Callable[[float], Matrix]
"""Function that returns the transform from pixels of frame 0 to a time."""

type Displacement = Callable[[float], NDArray[np.float32]]
"""Function that returns the offset from each pixel to the point it shows at a time, float32 [H, W, 2], in pixels."""


@dataclass(frozen=True)
class Motion:
    """A `Movement`: uniform shift, rotation and zoom."""

    center: Point  # center of rotation and zoom, (x, y) in pixels
    shift: Point = (0.0, 0.0)  # shift per frame, (x, y) in pixels
    rotation: float = 0.0  # rotation per frame in radians
    zoom: float = 0.0  # natural logarithm of the zoom factor per frame

    def __call__(self, t: float) -> Matrix:
        """Return the transform from pixels of frame 0 to time t."""
        matrix = similarity(self.rotation * t, float(np.exp(self.zoom * t)), self.center, self.center)
        matrix[:2, 2] += np.multiply(self.shift, t)
        return matrix


def swing(joint: Point, amplitude: float, phase: float, rate: float) -> Movement:
    """Return the motion of a limb around its joint, by amplitude * sin(phase + rate * t) radians."""
    return lambda t: similarity(amplitude * np.sin(phase + rate * t), 1.0, joint, joint)


def bounce(amplitude: Point, phase: float, rate: float) -> Movement:
    """Return a shift by amplitude * sin(phase + rate * t), with the amplitude (x, y) in pixels."""

    def move(t: float) -> Matrix:
        x, y = np.multiply(amplitude, np.sin(phase + rate * t))
        return np.array([[1, 0, x], [0, 1, y], [0, 0, 1]])

    return move


def bend(field: NDArray[np.float32], phase: float, rate: float) -> Displacement:
    """Return the displacement of a soft body, field * sin(phase + rate * t); the field is [H, W, 2], in pixels."""
    return lambda t: np.asarray(field * np.sin(phase + rate * t), np.float32)


def shift_by_depth(nearness: NDArray[np.float32], shift: Point) -> Displacement:
    """Return the parallax of a background with depth: nearer pixels shift more when the camera moves.

    Args:
        nearness: Additional shift of each pixel as a fraction of `shift`, float32 [H, W].
        shift: Shift of the flat background, (x, y) in pixels per frame.
    """
    return lambda t: np.asarray(nearness[..., None] * np.multiply(shift, -t), np.float32)


def similarity(angle: float, scale: float, source: Point, target: Point, *, mirror: bool = False) -> Matrix:
    """Return a transform that rotates, scales and shifts such that `source` moves to `target`, float64 [3, 3].

    The angle is in radians; `mirror` mirrors horizontally first.
    """
    a, b = scale * np.cos(angle), scale * np.sin(angle)
    sign = -1 if mirror else 1
    linear = np.array([[a * sign, -b], [b * sign, a]])
    matrix = np.eye(3)
    matrix[:2, :2] = linear
    matrix[:2, 2] = np.subtract(target, linear @ source)
    return matrix
