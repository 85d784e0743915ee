"""Scenes of moving layers, with rendered frames, masks and exact optical flow."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import reduce
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.synthetic.motion import Displacement, Matrix, Motion, Movement

type Image = NDArray[np.uint8]
type Mask = NDArray[np.uint8]


@dataclass(frozen=True)
class Layer:
    """An image with alpha and motion."""

    image: Image  # RGB image, uint8 [h, w, 3]
    # alpha, uint8 [h, w], or None for a background, which is mirrored at its borders. Pixels of at most half opacity,
    # such as a shadow, do not count in mask and flow
    alpha: Mask | None
    placement: Matrix  # transform from image pixels to frame pixels before any motion, float64 [3, 3]
    # motions of the layer relative to the scene. The last one is applied first, such as the motion of a limb before
    # that of its body
    motions: Sequence[Movement] = ()
    parallax: float = 1.0  # fraction of the camera's motion that applies to the layer
    deformations: Sequence[Displacement] = ()  # displacements of a soft body, or of a background with depth
    primary: bool = False  # whether the layer belongs to the main object

    def matrix(self, camera: Motion, t: float) -> Matrix:
        """Return the transform from image pixels to frame pixels at time t, float64 [3, 3]."""
        steps = (motion(t) for motion in reversed(self.motions))
        layer_matrix = reduce(lambda matrix, step: step @ matrix, steps, self.placement)
        return np.asarray(camera(t * self.parallax) @ layer_matrix)

    def render(self, camera: Motion, size: tuple[int, int], t: float) -> tuple[Image, Mask | None]:
        """Return RGB image, uint8 [H, W, 3], and alpha, uint8 [H, W], or None for a background, at a time in frames."""
        matrix = self.matrix(camera, t)
        if not self.deformations:
            image = cv2.warpAffine(self.image, matrix[:2], size, borderMode=cv2.BORDER_REFLECT_101)
            alpha = None if self.alpha is None else _bytes(cv2.warpAffine(self.alpha, matrix[:2], size))
        else:
            inverse = np.linalg.inv(matrix)[:2].astype(np.float32)
            points = _grid(size) + self._displace(t)
            lookup = points @ inverse[:, :2].T + inverse[:, 2]
            image = _look_up(self.image, lookup, cv2.BORDER_REFLECT_101)
            alpha = None if self.alpha is None else _bytes(_look_up(self.alpha, lookup, cv2.BORDER_CONSTANT))
        return _bytes(image), alpha

    def flow(self, camera: Motion, size: tuple[int, int], start: float, end: float) -> NDArray[np.float32]:
        """Return the flow of the layer from frame `start` to frame `end`, float32 [H, W, 2], in pixels."""
        step = (self.matrix(camera, end) @ np.linalg.inv(self.matrix(camera, start)))[:2].astype(np.float32)
        grid = _grid(size)
        rigid = grid + self._displace(start) if self.deformations else grid
        rigid = rigid @ step[:, :2].T + step[:, 2]
        if not self.deformations:
            return np.asarray(rigid - grid, np.float32)
        # Find the frame pixel q that shows the point, q + d(q) = rigid, by fixed-point iteration.
        displacement, q = self._displace(end), rigid
        for _ in range(4):
            q = rigid - _look_up(displacement, q, cv2.BORDER_REPLICATE)
        return np.asarray(q - grid, np.float32)

    def _displace(self, t: float) -> NDArray[np.float32]:
        """Return the sum of the deformations at a time in frames, float32 [H, W, 2]."""
        return np.asarray(sum(deformation(t) for deformation in self.deformations), np.float32)


@dataclass(frozen=True)
class Scene:
    """Layers and a moving camera."""

    layers: Sequence[Layer]  # layers from back to front; the first is an opaque background
    camera: Motion  # motion of the camera, which moves all layers
    size: tuple[int, int]  # size of the frames as (width, height)
    sources: tuple[str, ...] = ()  # files of the images

    def render(self, t: float) -> tuple[Image, Mask]:
        """Return the frame at time t, uint8 RGB [H, W, 3], and the mask of the main object, uint8 [H, W], 0 or 255."""
        frame = np.zeros((self.size[1], self.size[0], 3), np.uint8)
        mask = np.zeros(frame.shape[:2], np.uint8)
        for layer in self.layers:
            image, alpha = layer.render(self.camera, self.size, t)
            if alpha is None:
                frame = image
                continue
            weight = alpha.astype(np.uint16)[..., None]
            frame = ((image * weight + frame * (255 - weight) + 127) // 255).astype(np.uint8)
            mask[alpha > 127] = 255 if layer.primary else 0
        return frame, mask

    def flow(self, start: float, end: float) -> NDArray[np.float32]:
        """Return the exact flow from frame `start` to frame `end`, float32 [H, W, 2], in pixels."""
        flow = np.zeros((self.size[1], self.size[0], 2), np.float32)
        for layer in self.layers:
            _, alpha = layer.render(self.camera, self.size, start)
            visible = np.ones(flow.shape[:2], bool) if alpha is None else alpha > 127
            flow[visible] = layer.flow(self.camera, self.size, start, end)[visible]
        return flow


def _look_up(image: NDArray[Any], lookup: NDArray[np.float32], border: int) -> NDArray[Any]:
    """Return the values of an image at positions [H, W, 2], by bilinear interpolation."""
    no_map: Any = None  # `lookup` has both coordinates; OpenCV's stubs do not allow None
    return cv2.remap(image, lookup, no_map, cv2.INTER_LINEAR, borderMode=border)


def _bytes(array: NDArray[Any]) -> NDArray[np.uint8]:
    return np.asarray(array, np.uint8)


def _grid(size: tuple[int, int]) -> NDArray[np.float32]:
    """Return the coordinates (x, y) of each pixel, float32 [H, W, 2]."""
    x, y = np.meshgrid(np.arange(size[0], dtype=np.float32), np.arange(size[1], dtype=np.float32))
    return np.stack([x, y], -1)
