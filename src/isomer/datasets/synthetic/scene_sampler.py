"""Random scenes from images with masks, with moving objects and a moving camera."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.images import image_files
from isomer.datasets.synthetic.cutout_images import Cutout, CutoutFolder
from isomer.datasets.synthetic.motion import (
    Displacement,
    Matrix,
    Motion,
    Movement,
    Point,
    bend,
    shift_by_depth,
    similarity,
    swing,
)
from isomer.datasets.synthetic.scene import Image, Layer, Mask, Scene
from isomer.media.images.files import read_image


class SceneSampler:
    """Creates random scenes from cutouts and background images.

    In half of the scenes an object moves in its own image, with the background behind it filled in. The others have up
    to three moving objects on another background. Both can have objects at rest, which belong to the background, and an
    occluder in the foreground. Objects are rigid, bend, or swing a limb; some have a shadow, some enter or leave the
    frame. The camera pans, zooms, rolls, rests, or follows the object, with more parallax for nearer layers and pixels.
    Some backgrounds ripple like water and leaves.

    Args:
        cutouts: Folders with `images` and `masks`.
        backgrounds: Folders of images without objects.
        weights: How often each folder of cutouts is sampled, relative to the others; all alike by default.
    """

    def __init__(self, cutouts: Sequence[Path], backgrounds: Sequence[Path], weights: Sequence[float] | None = None):
        self.cutouts = [CutoutFolder(folder) for folder in cutouts]
        relative = np.ones(len(cutouts)) if weights is None else np.asarray(weights, np.float64)
        self.weights = (relative / relative.sum()).tolist()
        self.backgrounds = [file for folder in backgrounds for file in image_files(folder)]

    def __call__(self, rng: np.random.Generator, size: tuple[int, int]) -> Scene:
        """Create a scene of a size (width, height), which depends only on the state of the random number generator."""
        return _SceneBuilder(self, rng, size).build()

    def still(self, rng: np.random.Generator, size: tuple[int, int]) -> Scene:
        """Create a scene of a whole photograph, in which the object rests or moves only a part of itself."""
        return _SceneBuilder(self, rng, size).build_still()


class _SceneBuilder:
    """Creates one scene."""

    def __init__(self, sampler: SceneSampler, rng: np.random.Generator, size: tuple[int, int]):
        self.sampler, self.rng, self.size = sampler, rng, size
        self.center = (size[0] / 2, size[1] / 2)
        self.sources: list[str] = []
        self.camera = self.camera_motion()

    def build(self) -> Scene:
        rng = self.rng
        kind = rng.choice(["in place", "composed", "empty"], p=[0.5, 0.45, 0.05])
        if kind == "in place":
            layers = self.object_in_its_image()
        else:
            layers = [self.background(), *self.resting_objects((0.3, 0.3, 0.2, 0.12, 0.08))]
            for _ in range(0 if kind == "empty" else rng.choice([1, 2, 3], p=[0.7, 0.2, 0.1])):
                layers += self.placed_object(moving=True)
        if rng.random() < 0.25:
            layers.append(self.occluder())
        return Scene(layers, self.camera, self.size, tuple(self.sources))

    def build_still(self) -> Scene:
        rng, cutout = self.rng, self.cutout()
        placement = self.cover_around(cutout)
        deformations = [self.gesture(cutout, placement)] if rng.random() < 0.6 else []
        parallax = rng.uniform(0.5, 1.8) if rng.random() < 0.5 else 1.0
        layers = [
            Layer(cutout.image, None, placement),
            Layer(cutout.image, cutout.mask, placement, parallax=parallax, deformations=deformations, primary=True),
        ]
        camera = self.camera if rng.random() < 0.5 else Motion(self.center)
        return Scene(layers, camera, self.size, tuple(self.sources))

    def cover_around(self, cutout: Cutout) -> Matrix:
        """Return a placement in which a photograph covers the frame, often so large that the frame cuts its object."""
        rng, size, sides = self.rng, np.array(self.size), np.array(cutout.mask.shape[::-1])
        scale = (size / sides).max() * np.exp(rng.uniform(0, 0.7 if rng.random() < 0.4 else 0.2))
        x, y, w, h = cutout.box
        reach = (size - 1) / 2 / scale
        focus = np.clip((x + w * rng.uniform(0.3, 0.7), y + h * rng.uniform(0.2, 0.6)), reach, sides - 1 - reach)
        return similarity(0.0, scale, (focus[0], focus[1]), self.center, mirror=rng.random() < 0.5)

    def gesture(self, cutout: Cutout, placement: Matrix) -> Displacement:
        """Return the motion of one part of an object, such as a hand or a head."""
        rng, (x, y, w, h) = self.rng, cutout.box
        center = placement @ (x + w * rng.random(), y + h * rng.random(), 1)
        radius = min(self.size) * rng.uniform(0.08, 0.35)
        rows, columns = np.ogrid[: self.size[1], : self.size[0]]
        weight = np.exp(-(((columns - center[0]) ** 2 + (rows - center[1]) ** 2) ** 2) / radius**4)
        field = np.asarray(weight[..., None] * rng.normal(0, self.speed(0.012), 2), np.float32)
        return bend(field, 0.0, 1.0)

    def camera_motion(self) -> Motion:
        if self.rng.random() < 0.15:
            return Motion(self.center)
        speed, angle = self.speed(0.012), self.rng.uniform(0, 2 * np.pi)
        shift = (speed * np.cos(angle), 0.5 * speed * np.sin(angle))
        return Motion(self.center, shift, self.rng.normal(0, 0.006), self.rng.normal(0, 0.01))

    def speed(self, median: float) -> float:
        """Return a log-normal speed in pixels per frame; `median` is a fraction of the frame's diagonal."""
        return float(np.hypot(*self.size) * median * np.exp(self.rng.normal(0, 0.8)))

    def object_motion(self, center: Point) -> Motion:
        speed, angle = self.speed(0.016), self.rng.uniform(0, 2 * np.pi)
        shift = (speed * np.cos(angle), 0.6 * speed * np.sin(angle))
        if self.rng.random() < 0.35:  # the camera follows the object, so that only the background moves in the frame
            follow = -self.rng.uniform(0.6, 1.1)
            shift = tuple(follow * c + 0.15 * s for c, s in zip(self.camera.shift, shift, strict=True))
        return Motion(center, shift, self.rng.normal(0, 0.03), self.rng.normal(0, 0.02))

    def cutout(self) -> Cutout:
        folder = self.sampler.cutouts[self.rng.choice(len(self.sampler.cutouts), p=self.sampler.weights)]
        index = int(self.rng.integers(len(folder)))
        self.sources.append(str(folder.pairs[index][0]))
        return folder[index]

    def background_image(self) -> Image:
        path = self.sampler.backgrounds[int(self.rng.integers(len(self.sampler.backgrounds)))]
        self.sources.append(str(path))
        return read_image(path)

    def cover(self, image: Image, max_scale: float) -> Matrix:
        """Return a placement in which an image covers the frame, up to `max_scale` times larger than needed."""
        height, width = image.shape[:2]
        scale = max(self.size[0] / width, self.size[1] / height) * self.rng.uniform(1, max_scale)
        lowest = (self.size[0] - width * scale, self.size[1] - height * scale)
        x, y = lowest[0] * self.rng.random(), lowest[1] * self.rng.random()
        mirror = self.rng.random() < 0.5
        return similarity(0.0, scale, (width if mirror else 0, 0), (x, y), mirror=mirror)

    def background(self) -> Layer:
        """Return a background image, or the image of a cutout with the object removed."""
        image = self.background_image() if self.rng.random() < 0.6 else self.cutout().background
        return Layer(image, None, self.cover(image, 1.6), deformations=self.background_deformations())

    def background_deformations(self) -> list[Displacement]:
        """Return the parallax of ground, hills and steps in depth, ripples like those of water, both or neither."""
        rng, parts = self.rng, list[Displacement]()
        if rng.random() < 0.6:
            nearness = np.zeros(self.size[::-1], np.float32)
            if rng.random() < 0.6:
                horizon = rng.uniform(0, 0.8)
                rows = np.linspace(0, 1, self.size[1], dtype=np.float32)[:, None]
                nearness += np.clip((rows - horizon) / (1 - horizon), 0, 1) * rng.uniform(0.2, 1.2)
            if rng.random() < 0.6:
                hills = self.noise(rng.integers(2, 6))
                if rng.random() < 0.6:  # a step in depth instead of a slope
                    hills = np.clip((hills - rng.uniform(-0.3, 0.5)) * 12, 0, 1)
                nearness += hills * np.float32(rng.uniform(0.1, 0.8))
            parts.append(shift_by_depth(nearness, self.camera.shift))
        if rng.random() < 0.15:
            bottom = np.linspace(-1, 1, self.size[1], dtype=np.float32)[:, None]
            water = np.clip((bottom + self.noise(3) - rng.uniform(-0.5, 0.5)) * 4, 0, 1)[..., None]
            for _ in range(2):
                waves = [self.noise(rng.integers(8, 24)) for _ in range(2)]
                field = np.stack(waves, -1) * water * np.float32(min(self.size) * rng.uniform(0.004, 0.02))
                parts.append(bend(field, rng.uniform(0, 2 * np.pi), rng.uniform(0.3, 1.5)))
        return parts

    def noise(self, nodes: int | np.integer[Any]) -> NDArray[np.float32]:
        """Return smooth noise with `nodes` x `nodes` bumps and a standard deviation of about 1, float32 [H, W]."""
        coarse = self.rng.normal(0, 1, (nodes, nodes)).astype(np.float32)
        return cv2.resize(coarse, self.size, interpolation=cv2.INTER_CUBIC).astype(np.float32, copy=False)

    def resting_objects(self, probabilities: Sequence[float]) -> list[Layer]:
        """Return objects that belong to the background; `probabilities[n]` is the probability of n objects."""
        count = self.rng.choice(len(probabilities), p=probabilities)
        return [layer for _ in range(count) for layer in self.placed_object(moving=False)]

    def object_in_its_image(self) -> list[Layer]:
        """Return an object that moves in its own image; sometimes only the camera moves."""
        cutout = self.cutout()
        placement = self.cover(cutout.image, 1.4)
        background = Layer(cutout.background, None, placement, deformations=self.background_deformations())
        if self.rng.random() < 0.12:
            return [background, Layer(cutout.image, cutout.alpha, placement, primary=True)]
        return [background, *self.resting_objects((0.65, 0.2, 0.1, 0.05)), *self.moving_object(cutout, placement)]

    def placed_object(self, *, moving: bool) -> list[Layer]:
        """Return a cutout at a random position in the frame or partly outside."""
        rng, cutout = self.rng, self.cutout()
        x, y, w, h = cutout.box
        side = min(self.size) * np.exp(rng.uniform(np.log(0.18), np.log(0.95)))
        margin = 0.1 if rng.random() < 0.85 else -0.1
        target = (rng.uniform(margin, 1 - margin) * self.size[0], rng.uniform(0.2, 0.85) * self.size[1])
        placement = similarity(
            rng.normal(0, 0.15), side / max(w, h), (x + w / 2, y + h / 2), target, mirror=rng.random() < 0.5
        )
        if moving:
            return self.moving_object(cutout, placement)
        return [Layer(cutout.image, cutout.alpha, placement, parallax=rng.uniform(1, 1.3))]

    def moving_object(self, cutout: Cutout, placement: Matrix) -> list[Layer]:
        """Return a moving object that is rigid, bends or has a limb, sometimes with a shadow."""
        x, y, w, h = cutout.box
        center = placement @ (x + w / 2, y + h / 2, 1)
        extent = float(np.sqrt(abs(np.linalg.det(placement[:2, :2])))) * max(w, h)
        motion = self.object_motion((center[0], center[1]))
        layers = [self.shadow(cutout, placement, motion)] if self.rng.random() < 0.15 else []
        kind = self.rng.choice(["rigid", "bending", "jointed"], p=[0.3, 0.5, 0.2])
        if kind == "jointed":
            return layers + self.jointed_object(cutout, placement, motion)
        deformations = [self.bending(extent)] if kind == "bending" else []
        body = Layer(cutout.image, cutout.alpha, placement, (motion,), deformations=deformations, primary=True)
        return [*layers, body]

    def bending(self, extent: float) -> Displacement:
        """Return the deformation of a soft object; `extent` is its longer side in pixels."""
        rng = self.rng
        nodes = rng.normal(0, extent * rng.uniform(0.01, 0.08), (rng.integers(3, 6), rng.integers(3, 6), 2))
        smooth = cv2.resize(nodes.astype(np.float32), self.size, interpolation=cv2.INTER_CUBIC)
        return bend(smooth.astype(np.float32), rng.uniform(0, 2 * np.pi), rng.uniform(0.2, 1.0))

    def jointed_object(self, cutout: Cutout, placement: Matrix, motion: Movement) -> list[Layer]:
        """Return an object cut in two along a line; one piece swings around the middle of the cut."""
        rng = self.rng
        x, y, w, h = cutout.box
        angle = rng.uniform(0, 2 * np.pi)
        normal = np.array([np.cos(angle), np.sin(angle)])
        point = np.array([x + w / 2, y + h / 2]) + normal * rng.uniform(0.05, 0.3) * np.array([w, h])
        rows, columns = np.mgrid[: cutout.mask.shape[0], : cutout.mask.shape[1]].astype(np.float32)
        distance = (columns - point[0]) * normal[0] + (rows - point[1]) * normal[1]  # signed, from the line
        cut = np.argwhere((np.abs(distance) < 1) & (cutout.mask > 0))
        if len(cut) == 0:
            return [Layer(cutout.image, cutout.alpha, placement, (motion,), primary=True)]
        joint = placement @ (*cut.mean(0)[::-1], 1)
        joint_position = joint[0], joint[1]
        rotation = swing(joint_position, rng.uniform(0.1, 0.5), rng.uniform(0, 2 * np.pi), rng.uniform(0.1, 0.6))
        overlap = 0.04 * max(w, h)  # closes the joint while the limb swings
        limb = np.where(distance > -overlap, cutout.alpha, 0).astype(np.uint8)
        trunk = np.where(distance < overlap, cutout.alpha, 0).astype(np.uint8)
        return [
            Layer(cutout.image, trunk, placement, (motion,), primary=True),
            Layer(cutout.image, limb, placement, (motion, rotation), primary=True),
        ]

    def shadow(self, cutout: Cutout, placement: Matrix, motion: Movement) -> Layer:
        """Return the shadow of an object on the ground."""
        _, y, w, h = cutout.box
        lean, length = self.rng.uniform(-1.2, 1.2), self.rng.uniform(0.15, 0.6)
        foot = y + h
        shear = np.array([[1, lean, -lean * foot], [0, length, foot - length * foot], [0, 0, 1]])
        soft = cv2.GaussianBlur(cutout.mask, (0, 0), 1 + 0.015 * max(w, h)) * self.rng.uniform(0.2, 0.45)
        return Layer(np.zeros_like(cutout.image), soft.astype(np.uint8), placement @ shear, (motion,))

    def occluder(self) -> Layer:
        """Return a textured ellipse or post in the foreground, which hides part of the scene."""
        rng, texture = self.rng, self.background_image()
        height, width = texture.shape[:2]
        alpha: Mask = np.zeros((height, width), np.uint8)
        center = (int(rng.uniform(0.2, 0.8) * width), int(rng.uniform(0.3, 0.9) * height))
        if rng.random() < 0.5:
            axes = (int(rng.uniform(0.03, 0.08) * width), height)
        else:
            axes = (int(rng.uniform(0.08, 0.25) * width), int(rng.uniform(0.08, 0.25) * height))
        cv2.ellipse(alpha, center, axes, rng.uniform(-20, 20), 0, 360, 255, -1, cv2.LINE_AA)
        return Layer(texture, alpha, self.cover(texture, 1.0), parallax=rng.uniform(1.0, 1.6))
