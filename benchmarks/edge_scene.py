"""Scenes for measuring mattes: objects with hair, motion blur or defocus, and their exact alpha."""

from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.synthetic.car_scene import landscape, noise
from isomer.datasets.synthetic.motion import Motion, bounce, similarity, swing
from isomer.datasets.synthetic.scene import Image, Layer, Mask, Scene

KINDS = ("hair", "motion blur", "defocus")
"""Kinds of difficult edges."""

_OVERSAMPLING = 2  # creatures are drawn this many times larger than rendered, against aliasing


class Exposure(NamedTuple):
    """A frame with motion blur, and the alpha and colors of the main object."""

    image: Image  # RGB frame, uint8 [H, W, 3]
    alpha: NDArray[np.float32]  # alpha of the object, float32 [H, W] in [0, 1]
    # RGB colors of the object without the background, float32 [H, W, 3], 0 to 255; black where alpha is 0
    colors: NDArray[np.float32]


class EdgeScene(NamedTuple):
    """A scene and its camera settings."""

    scene: Scene  # the scene, for frames 0 to 40
    shutter: float = 0.0  # exposure time in frames
    samples: int = 1  # number of points in time that an exposed frame averages

    def expose(self, t: float) -> Exposure:
        """Return the frame at time t, in frames: the mean of evenly spaced samples while the shutter is open."""
        width, height = self.scene.size
        frame, foreground = np.zeros((2, height, width, 3), np.float32)  # foreground: colors of the object times alpha
        alpha = np.zeros((height, width), np.float32)
        for instant in t + self.shutter * np.arange(self.samples) / self.samples:
            sample = np.zeros((3, height, width, 3), np.float32)  # frame, foreground and alpha
            for layer in self.scene.layers:
                image, opacity = layer.render(self.scene.camera, self.scene.size, float(instant))
                weight = np.float32(1) if opacity is None else (opacity / np.float32(255))[..., None]
                is_object = np.float32(layer.primary)
                sample += weight * (np.stack([image, image * is_object, np.full_like(frame, is_object)]) - sample)
            frame += sample[0]
            foreground += sample[1]
            alpha += sample[2, ..., 0]
        colors = foreground / np.maximum(alpha, np.float32(1e-6))[..., None]
        image = np.rint(frame / self.samples).astype(np.uint8)
        return Exposure(image, np.clip(alpha / np.float32(self.samples), 0, 1), np.asarray(colors, np.float32))


def draw_edge_scene(
    rng: np.random.Generator, kind: str, size: tuple[int, int] = (854, 480), crowd: int = 0
) -> EdgeScene:
    """Draw a creature with two limbs that crosses a landscape. Parts of it are about as bright as the background.

    Args:
        rng: Random number generator for shapes, colors and speeds.
        kind: One of `KINDS`. Strands of hair are one or two pixels wide, the shutter is open for half a frame, and
            defocused edges are up to a fortieth of the height wide.
        size: Size of the frames as (width, height).
        crowd: Number of creatures at rest behind it.
    """
    width, height = size
    pan = -width * rng.uniform(0.002, 0.004)
    background = landscape(rng, size, pan)
    extent = height * rng.uniform(0.4, 0.55)
    position = width * rng.uniform(0.35, 0.45), height * rng.uniform(0.5, 0.6)
    speed = 3.0 if kind == "motion blur" else 1.0
    walk = Motion(position, (speed * width * rng.uniform(0.004, 0.006) - pan * 0.8, 0.0))
    step = bounce((0.0, height * rng.uniform(0.004, 0.01) * speed), rng.uniform(0, 2 * np.pi), 0.7)
    blur = height / 480 * rng.uniform(2, 4) if kind == "defocus" else 0.0
    strands = 900 if kind == "hair" else 0
    color = rng.uniform(30, 225, 3)
    limbs = []
    for side in (-1, 1):
        joint = position[0] + side * 0.3 * extent, position[1] + rng.uniform(-0.1, 0.1) * extent
        tilt = rng.uniform(0.3, 1.2)
        rotation = swing(joint, rng.uniform(0.2, 0.5), rng.uniform(0, 2 * np.pi), rng.uniform(0.2, 0.4) * speed)
        shape = (0.34 * extent, 0.075 * extent)
        image, alpha = _creature(rng, shape, color, strands // 3, height / 480, blur)
        middle = alpha.shape[1] / 2, alpha.shape[0] / 2
        end = joint[0] + side * 0.26 * extent * np.cos(tilt), joint[1] + 0.26 * extent * np.sin(tilt)
        placement = similarity(side * tilt, 1 / _OVERSAMPLING, middle, end)
        limbs.append(Layer(image, alpha, placement, (walk, step, rotation), primary=True))
    shape = (0.36 * extent, 0.48 * extent)
    image, alpha = _creature(rng, shape, color, strands, height / 480, blur)
    placement = similarity(0.0, 1 / _OVERSAMPLING, (alpha.shape[1] / 2, alpha.shape[0] / 2), position)
    trunk = Layer(image, alpha, placement, (walk, step), primary=True)
    spectators = [_crowd(rng, size, color, crowd)] if crowd else []
    scene = Scene([*background, *spectators, *limbs, trunk], Motion((width / 2, height / 2), (pan, 0.0)), size)
    return EdgeScene(scene, 0.5, 16) if kind == "motion blur" else EdgeScene(scene)


def _crowd(rng: np.random.Generator, size: tuple[int, int], color: NDArray[np.float64], count: int) -> Layer:
    """Draw creatures at rest, as one layer; every third has about the color of the main object."""
    width, height = size
    canvas = int(1.2 * width), height
    image, alpha = np.zeros((height, canvas[0], 3), np.uint8), np.zeros((height, canvas[0]), np.uint8)
    for index in range(count):
        radii = height * rng.uniform(0.05, 0.08), height * rng.uniform(0.1, 0.16)
        own_color = rng.uniform(20, 235, 3) if index % 3 else color + rng.normal(0, 10, 3)
        coat, opacity = _creature(rng, radii, own_color, 0, height / 480, height / 480)
        position = canvas[0] * rng.uniform(0, 1), height * rng.uniform(0.3, 0.75)
        matrix = similarity(0.0, 1 / _OVERSAMPLING, (opacity.shape[1] / 2, opacity.shape[0] / 2), position)[:2]
        weight = cv2.warpAffine(opacity, matrix, canvas)[..., None] / np.float32(255)
        image = np.asarray(image + weight * (cv2.warpAffine(coat, matrix, canvas) - image.astype(np.float32)), np.uint8)
        alpha = np.maximum(alpha, np.asarray(255 * weight[..., 0], np.uint8))
    return Layer(image, alpha, np.eye(3))


def _creature(
    rng: np.random.Generator,
    radii: tuple[float, float],
    color: NDArray[np.float64],
    strands: int,
    pixel: float,
    blur: float,
) -> tuple[Image, Mask]:
    """Draw an uneven ellipse with a spotted coat and its alpha, `_OVERSAMPLING` times larger than it is rendered."""
    radius = np.array(radii) * _OVERSAMPLING
    margin = int(_OVERSAMPLING * (26 * pixel + 3 * blur)) + 4
    half = radius.astype(int) + margin
    size = (int(2 * half[0]), int(2 * half[1]))
    waves = [rng.normal(0, 0.05 / k) * np.sin(k * _ANGLES + rng.uniform(0, 2 * np.pi)) for k in range(2, 7)]
    rim = half + radius * (1 + np.sum(waves, 0))[:, None] * np.stack([np.cos(_ANGLES), np.sin(_ANGLES)], -1)
    alpha = np.zeros(size[::-1], np.uint8)
    cv2.fillPoly(alpha, [rim.astype(np.int32)], 255, cv2.LINE_AA)
    for _ in range(strands):
        start = rim[rng.integers(len(rim))]
        outward = (start - half) / np.linalg.norm(start - half)
        along = rng.uniform(0, 1, 2)[0] * np.linspace(0.3, 1, 9)[:, None] * _OVERSAMPLING * 22 * pixel
        bend = rng.normal(0, 0.35) * along**2 / (_OVERSAMPLING * 22 * pixel)
        strand = start - outward * 4 + outward * along + np.array([-outward[1], outward[0]]) * bend
        thickness = max(1, round(_OVERSAMPLING * pixel * rng.uniform(0.6, 1.4)))
        cv2.polylines(alpha, [strand.astype(np.int32)], False, 255, thickness, cv2.LINE_AA)
    coat = 1 + 0.13 * noise(rng, size, (70, 70)) + 0.07 * noise(rng, size, (6, 6), 2)
    spots = np.clip(noise(rng, size, (90, 90), 3) * 2 - 1, 0, 1)[..., None]
    coat_colors = (color + (rng.uniform(30, 225, 3) - color) * spots) * coat[..., None]
    sigma = _OVERSAMPLING * max(blur, 0.35)
    image = cv2.GaussianBlur(np.clip(coat_colors, 0, 255).astype(np.float32), (0, 0), sigma)
    return np.asarray(image, np.uint8), np.asarray(cv2.GaussianBlur(alpha, (0, 0), sigma), np.uint8)


_ANGLES = np.linspace(0, 2 * np.pi, 720, endpoint=False)
