"""Composed frames without motion: a photograph with its own object, and cutouts beside it.

`isomer.synthetic.animation` gives one frame many motions. Which objects are the main ones depends on the motion, so
neither the frame nor the seams of a cutout give them away.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path
from typing import Literal, NamedTuple

import cv2
import numpy as np

from isomer.datasets.label_table import read_label_table
from isomer.datasets.masks import read_image_mask, read_image_with_mask
from isomer.masks import find_outline
from isomer.media.images.files import read_image
from isomer.options.object_names import CATEGORY_IDS
from isomer.synthetic.cutout_images import Cutout
from isomer.synthetic.motion import Matrix, similarity
from isomer.synthetic.scene import Image, Mask
from isomer.synthetic.scene_sampler import SceneSampler

Kind = Literal["person", "animal", "vehicle", "thing"]

_VEHICLES, _ANIMALS = range(2, 10), range(16, 26)  # IDs of COCO
_RIDDEN = {"bicycle", "motorcycle", "horse", "boat", "elephant"}
_KINDS: dict[Kind, float] = {"person": 0.4, "animal": 0.27, "vehicle": 0.18, "thing": 0.15}  # fractions of the cutouts
_MAX_HOLE = 0.22  # fraction of a photograph that may be filled in when it serves as a background
_FOREGROUND = 0.35  # fraction of the people and animals before which something lies near the camera
_HELD = 0.5  # fraction of the leading people who hold a thing
_CACHED = 2048  # photographs in memory, about 1 MB each at 448 pixels


@dataclass(frozen=True)
class Sprite:
    """A layer of a composed frame."""

    image: Image  # RGB, uint8 [H, W, 3]
    alpha: Mask  # uint8 [H, W]
    foot: tuple[float, float]  # (x, y) in pixels where it stands; lower sprites hide higher ones
    owner: int | None = None  # index of the object with which it moves; None for scenery, such as a post
    is_solid: bool = True  # whether it counts in masks, unlike a shadow or a mirror image


@dataclass(frozen=True)
class Composition:
    """A frame in layers."""

    photograph: Image  # what lies behind the sprites, uint8 RGB [H, W, 3]
    # the same without object 0, if that is the photograph's own, for when it moves away
    background: Image
    sprites: Sequence[Sprite]  # from back to front
    kinds: Sequence[Kind]  # of each object
    lead: int | None  # index of the object that moves most often
    sources: tuple[str, ...]  # files of the images

    def render(self) -> tuple[Image, Mask]:
        """Return the frame, uint8 RGB [H, W, 3], and a label map, uint8 [H, W]: the object's index + 1, or 0."""
        frame, labels = self.photograph.copy(), np.zeros(self.photograph.shape[:2], np.uint8)
        for sprite in self.sprites:
            blend(frame, sprite.image, sprite.alpha)
            if sprite.is_solid:
                labels[sprite.alpha > 127] = 0 if sprite.owner is None else sprite.owner + 1
        return frame, labels


def blend(frame: Image, image: Image, alpha: Mask) -> None:
    """Draw an image with its alpha over a frame of the same size, in place."""
    x, y, width, height = cv2.boundingRect(alpha)
    if width:
        box = np.s_[y : y + height, x : x + width]
        weight = alpha[box] / np.float32(255)
        frame[box] = cv2.blendLinear(image[box], frame[box], weight, 1 - weight)


class _Photograph(NamedTuple):
    files: tuple[Path, Path]  # image and mask
    weight: float
    name: str  # of its object, as in COCO
    area: float  # of its object, as a fraction
    is_whole: bool  # whether the borders cut little of its object
    is_bust: bool  # whether mainly the lower border does

    @property
    def kind(self) -> Kind:
        number = CATEGORY_IDS.get(self.name)
        return (
            "person"
            if number == 1
            else "animal"
            if number in _ANIMALS
            else "vehicle"
            if number in _VEHICLES
            else "thing"
        )


class Composer:
    """Creates random compositions from the images of a scene sampler.

    Args:
        scenes: Its cutouts with their weights, and its backgrounds.
        names: For each folder of cutouts, COCO's name of the objects that its `labels.tsv` does not name.
        reflection: Fraction of the pasted leading objects that have a mirror image below them.
    """

    def __init__(self, scenes: SceneSampler, names: Sequence[str], reflection: float = 0.0):
        self.backgrounds, self.reflection = scenes.backgrounds, reflection
        self.photographs: list[_Photograph] = []
        for folder, weight, default in zip(scenes.cutouts, scenes.weights, names, strict=True):
            named = {row.name: row.things[0] for row in read_label_table(folder.path) if row.things}
            for files in folder.pairs:
                mask = read_image_mask(files[1]) > 0
                top, left, right, bottom = (side.mean() for side in (mask[1], mask[:, 1], mask[:, -2], mask[-2]))
                # A short cut at one side looks as if something hid the rest, and few vehicles have none.
                is_whole = max(top, bottom, min(left, right)) < 0.1 and max(left, right) < 0.36
                shape = bool(is_whole), bool(top < 0.1 <= bottom and max(left, right) < 0.25)
                name = named.get(files[0].stem, default)
                self.photographs.append(_Photograph(files, weight / len(folder), name, float(mask.mean()), *shape))
        whole = [each for each in self.photographs if each.is_whole]
        groups: dict[str, list[_Photograph]] = {kind: [each for each in whole if each.kind == kind] for kind in _KINDS}
        groups["ridden"] = [each for each in whole if each.name in _RIDDEN]
        groups["bust"] = [each for each in self.photographs if each.is_bust and each.kind in ("person", "animal")]
        groups["roomy"] = [each for each in self.photographs if each.area < _MAX_HOLE]
        groups["any"] = self.photographs
        self._groups = {
            name: (group, np.cumsum([each.weight for each in group])) for name, group in groups.items() if group
        }

    def __call__(self, rng: np.random.Generator, size: tuple[int, int]) -> Composition:
        """Create a composition of a size (width, height), which depends only on the state of the generator."""
        return _Builder(self, rng, size).build()

    def still(self, rng: np.random.Generator, size: tuple[int, int]) -> Composition:
        """Create a composition of one photograph with its own object."""
        builder = _Builder(self, rng, size)
        images = builder.add_photograph("any", 0.15)
        builder.add_held(0)
        builder.add_foreground(0)
        return builder.finish(*images, lead=0)

    def choose(self, rng: np.random.Generator, group: str) -> _Photograph:
        """Return a photograph of a group by its weight; any if the group has none."""
        photographs, sums = self._groups.get(group, self._groups["any"])
        return photographs[int(np.searchsorted(sums, rng.random() * sums[-1]))]


@lru_cache(maxsize=_CACHED)
def _read_cutout(files: tuple[Path, Path]) -> Cutout:
    return Cutout(*read_image_with_mask(*files))


def _warp(image: Image, placement: Matrix, size: tuple[int, int], border: int) -> Image:
    """Transform an image or a mask; it is halved first where sampling would skip pixels."""
    while abs(np.linalg.det(placement[:2, :2])) < 0.25 and min(image.shape[:2]) > 8:
        image, placement = np.asarray(cv2.pyrDown(image), np.uint8), placement @ np.diag([2.0, 2.0, 1.0])
    return np.asarray(cv2.warpAffine(image, placement[:2], size, borderMode=border), np.uint8)


class _Builder:
    """Creates one composition."""

    def __init__(self, composer: Composer, rng: np.random.Generator, size: tuple[int, int]):
        self.composer, self.rng, self.size = composer, rng, size
        self.sprites: list[Sprite] = []
        self.kinds: list[Kind] = []
        self.sources: list[str] = []

    def build(self) -> Composition:
        rng, draw = self.rng, self.rng.random()
        images = self.add_photograph("roomy", 0.6) if draw < 0.42 else self.create_background()
        if draw > 0.96:
            return self.finish(*images, lead=None)
        if draw > 0.86:
            self.add_bust()
        elif draw > 0.25:  # so some photographs' own objects are bystanders
            self.add_lead()
        lead = len(self.kinds) - 1
        if rng.random() < 0.35:
            self.add_row("vehicle" if rng.random() < 0.3 else "person")
        for _ in range(rng.choice(4, p=(0.45, 0.3, 0.15, 0.1))):
            kind = self.kinds[lead] if rng.random() < 0.5 else self.choose_kind()
            self.add_object(kind, self.draw_extent(0.14, 0.6), rng.uniform(0, 1), rng.uniform(0.3, 0.75))
        if rng.random() < 0.3:
            self.add_scenery()
        self.add_held(lead)
        self.add_foreground(lead)
        return self.finish(*images, lead=lead)

    def finish(self, photograph: Image, background: Image, lead: int | None) -> Composition:
        sprites = sorted(self.sprites, key=lambda sprite: sprite.foot[1] if sprite.is_solid else -np.inf)
        return Composition(photograph, background, sprites, self.kinds, lead, tuple(self.sources))

    def choose_kind(self) -> Kind:
        return list(_KINDS)[self.rng.choice(len(_KINDS), p=list(_KINDS.values()))]

    def draw_extent(self, smallest: float, largest: float) -> float:
        """Return the longer side of an object in pixels, between two fractions of the frame's shorter side."""
        return min(self.size) * float(np.exp(self.rng.uniform(np.log(smallest), np.log(largest))))

    def read(self, group: str) -> tuple[Cutout, Kind]:
        photograph = self.composer.choose(self.rng, group)
        self.sources.append(str(photograph.files[0]))
        return _read_cutout(photograph.files), photograph.kind

    def warp(self, image: Image, placement: Matrix, border: int = cv2.BORDER_REFLECT_101) -> Image:
        return _warp(image, placement, self.size, border)

    def add_photograph(self, group: str, distant: float) -> tuple[Image, Image]:
        """Add the object of a photograph in its place; return the photograph and its background.

        With the probability `distant` the photograph is smaller than the frame, and its mirrored background goes on.
        """
        rng, (cutout, kind) = self.rng, self.read(group)
        size, sides, (x, y, w, h) = np.array(self.size), np.array(cutout.mask.shape[::-1]), cutout.box
        scale = (size / sides).max() * np.exp(rng.uniform(0, 0.5 if rng.random() < 0.3 else 0.1))
        if rng.random() < distant or (h * scale > 1.8 * size[1] and rng.random() < 0.7):
            scale = (size / sides).min() * rng.uniform(0.55 if group == "roomy" else 0.9, 1.25)
        room = size - scale * sides
        focus = scale * np.array((x + w * rng.uniform(0.3, 0.7), y + h * rng.uniform(0.25, 0.6)))
        corner = np.clip(size * rng.normal(0.5, 0.1, 2) - focus, np.minimum(room, 0), np.maximum(room, 0))
        if room[1] > 0 and y + h >= sides[1] - 2:  # an object that is cut below stays at the lower border
            corner[1] = room[1]
        center = corner + scale * sides / 2
        placement = similarity(0.0, scale, tuple(sides / 2), (center[0], center[1]), mirror=rng.random() < 0.5)
        background = self.warp(cutout.background, placement)
        image, photograph = self.warp(cutout.image, placement), background.copy()
        blend(photograph, image, self.warp(np.full_like(cutout.mask, 255), placement, cv2.BORDER_CONSTANT))
        foot, alpha = placement @ (x + w / 2, y + h, 1), self.warp(cutout.mask, placement, cv2.BORDER_CONSTANT)
        self.sprites.append(Sprite(image, alpha, (foot[0], foot[1]), 0))
        self.kinds.append(kind)
        return photograph, background

    def create_background(self) -> tuple[Image, Image]:
        """Return a photograph without an object, twice."""
        rng = self.rng
        if rng.random() < 0.65:
            path = self.composer.backgrounds[int(rng.integers(len(self.composer.backgrounds)))]
            self.sources.append(str(path))
            image = read_image(path)
        else:
            image = self.read("roomy")[0].background
        size, sides = np.array(self.size), np.array(image.shape[1::-1])
        scale = (size / sides).max() * rng.uniform(1, 1.5)
        center = size / 2 + (scale * sides - size) * rng.uniform(-0.5, 0.5, 2)
        placement = similarity(0.0, scale, tuple(sides / 2), (center[0], center[1]), mirror=rng.random() < 0.5)
        image = self.warp(image, placement)
        return image, image

    def place(self, cutout: Cutout, extent: float, center: tuple[float, float], angle: float) -> Sprite:
        """Return a cutout as a part of the last object, with a longer side and a center in pixels."""
        rng, (x, y, w, h) = self.rng, cutout.box
        scale, box = extent / max(w, h), np.s_[y : y + h, x : x + w]
        placement = similarity(angle, scale, (w / 2, h / 2), center, mirror=rng.random() < 0.5)
        image = np.asarray(cv2.convertScaleAbs(cutout.image[box], alpha=rng.uniform(0.65, 1.1)), np.uint8)
        alpha = self.warp(cutout.alpha[box], placement, cv2.BORDER_CONSTANT)
        left, top, width, height = cv2.boundingRect(alpha)
        # Only the colors around the object are needed, and warping takes most of the time of a composition.
        left, top, frame = max(left - 4, 0), max(top - 4, 0), np.zeros((*alpha.shape, 3), np.uint8)
        part = frame[top : top + height + 8, left : left + width + 8]
        placement[:2, 2] -= left, top
        part[:] = _warp(image, placement, (part.shape[1], part.shape[0]), cv2.BORDER_REPLICATE)
        if rng.random() < 0.3:
            part[:] = cv2.GaussianBlur(part, (0, 0), rng.uniform(0.5, 1.1))
        return Sprite(frame, alpha, (center[0], center[1] + scale * h / 2), len(self.kinds) - 1)

    def add_object(self, group: str, extent: float, x: float, y: float, angle: float = 0.0) -> Sprite:
        """Add a cutout with its center at fractions of the frame's sides, sometimes with a shadow."""
        cutout, kind = self.read(group)
        self.kinds.append(kind)
        sprite = self.place(cutout, extent, (x * self.size[0], y * self.size[1]), angle + self.rng.normal(0, 0.05))
        self.sprites.append(sprite)
        if self.rng.random() < 0.2:
            self.add_projection(sprite, is_shadow=True)
        return sprite

    def add_lead(self) -> None:
        """Add the object that the camera is likely to show: upright, tumbling, or a rider with a vehicle."""
        rng, extent = self.rng, self.draw_extent(0.28, 1.0)
        x, y = rng.normal((0.5, 0.55), (0.15, 0.09)).clip(0.1, 0.9)
        if rng.random() < 0.15:
            sprite = self.add_object("ridden", 0.8 * extent, x, y + 0.1 * extent / self.size[1])
            left, top, width, height = cv2.boundingRect(sprite.alpha)
            center = (left + width * rng.uniform(0.4, 0.6), top + height * rng.uniform(-0.1, 0.2))
            rider = self.place(self.read("person")[0], extent * rng.uniform(0.5, 0.8), center, rng.normal(0, 0.25))
            self.sprites.append(replace(rider, foot=(sprite.foot[0], sprite.foot[1] + rng.choice((-0.1, 0.1)))))
            return
        kind = self.choose_kind()
        is_tumbling = rng.random() < (0.3 if kind == "person" else 0.05)
        angle = rng.uniform(-np.pi, np.pi) if is_tumbling else rng.normal(0, 0.1)
        sprite = self.add_object(kind, extent * (1.2 if kind == "vehicle" else 1), x, y, angle)
        if rng.random() < self.composer.reflection:
            self.add_projection(sprite, is_shadow=False)

    def add_bust(self) -> None:
        """Add a person or an animal near the camera, whom the lower border cuts."""
        cutout, kind = self.read("bust")
        (_, _, w, h), (width, height) = cutout.box, self.size
        scale = min(height * self.rng.uniform(0.6, 1) / h, 1.2 * width / w)
        self.kinds.append(kind)
        center = (width * self.rng.normal(0.5, 0.1), height + 3 - scale * h / 2)
        self.sprites.append(self.place(cutout, scale * max(w, h), center, 0.0))

    def add_row(self, kind: Kind) -> None:
        """Add an audience or parked vehicles."""
        rng, count = self.rng, int(self.rng.integers(4, 13) if kind == "person" else self.rng.integers(2, 6))
        extent, y, slope = self.draw_extent(0.22, 0.62), rng.uniform(0.28, 0.5), rng.normal(0, 0.08)
        start, end = rng.uniform(-0.05, 0.3), rng.uniform(0.7, 1.05)
        for x in np.linspace(start, end, count) + rng.normal(0, 0.025, count):
            self.add_object(kind, extent * rng.uniform(0.85, 1.15), x, y + slope * (x - 0.5) + rng.normal(0, 0.015))

    def add_projection(self, sprite: Sprite, *, is_shadow: bool) -> None:
        """Add the shadow of a sprite or its mirror image, which move with it but are no part of it."""
        rng, foot = self.rng, sprite.foot[1] - 1
        lean, length = (rng.uniform(-1.2, 1.2), rng.uniform(-0.5, 0.5)) if is_shadow else (0, -rng.uniform(0.7, 1))
        matrix = np.array([[1, lean, -lean * foot], [0, length, foot - length * foot]])
        alpha = cv2.blur(cv2.warpAffine(sprite.alpha, matrix, self.size), (3, 3)) * rng.uniform(0.3, 0.7)
        image = np.zeros_like(sprite.image)
        if not is_shadow:
            image = np.asarray(cv2.blur(cv2.warpAffine(sprite.image, matrix, self.size), (5, 2)), np.uint8)
        self.sprites.append(Sprite(image, alpha.astype(np.uint8), sprite.foot, sprite.owner, is_solid=False))

    def add_held(self, lead: int) -> None:
        """Sometimes add a small thing to the upper part of a person, as a cup in a hand is. It is a part of them."""
        rng, body = self.rng, next(sprite for sprite in self.sprites if sprite.owner == lead)
        _, top, width, height = cv2.boundingRect(body.alpha)
        rows, columns = np.nonzero(find_outline(body.alpha > 127)[: top + 3 * height // 4])
        if self.kinds[lead] != "person" or not len(rows) or rng.random() > _HELD:
            return
        (cutout, kind), point = self.read("thing"), rng.integers(len(rows))
        if kind == "thing":
            extent, center = (width * height) ** 0.5 * rng.uniform(0.15, 0.35), (columns[point], rows[point])
            sprite = self.place(cutout, extent, center, rng.normal(0, 0.6))
            self.sprites.append(
                replace(sprite, foot=(body.foot[0], body.foot[1] + rng.choice((-0.1, 0.1))), owner=lead)
            )

    def add_foreground(self, lead: int) -> None:
        """Sometimes add something large at the lower border, before a person or an animal, such as a cushion."""
        rng, (width, height) = self.rng, self.size
        if self.kinds[lead] not in ("person", "animal") or rng.random() > _FOREGROUND:
            return
        center = width * rng.uniform(0.1, 0.9), height * rng.uniform(0.85, 1.1)
        cutout, kind = self.read("thing")
        if kind == "thing" and rng.random() < 0.5:
            sprite = self.place(cutout, self.draw_extent(0.6, 1.2), center, rng.normal(0, 0.3))
            image, alpha = sprite.image, sprite.alpha
        else:
            axes = 2 * width * rng.uniform(0.25, 1.2), 2 * height * rng.uniform(0.15, 0.4)
            alpha = np.zeros((height, width), np.uint8)
            cv2.ellipse(alpha, (center, axes, rng.normal(0, 12)), 255, -1, cv2.LINE_AA)
            image = self.create_background()[0] if rng.random() < 0.6 else self.create_material()
        self.sprites.append(Sprite(image, alpha, (center[0], 2.0 * height)))

    def create_material(self) -> Image:
        """Return an enlarged part of a thing, such as its cloth."""
        cutout = self.read("thing")[0]
        x, y, w, h = cutout.box
        part = cutout.image[y + h // 3 : y + h - h // 3, x + w // 3 : x + w - w // 3]
        return np.asarray(cv2.convertScaleAbs(cv2.resize(part, self.size), alpha=self.rng.uniform(0.3, 1)), np.uint8)

    def add_scenery(self) -> None:
        """Add posts, a rail or a bush of another photograph before the objects."""
        rng, (width, height) = self.rng, self.size
        alpha, shape = np.zeros((height, width), np.uint8), rng.integers(3)
        for _ in range(rng.integers(1, 4) if shape < 2 else 25):
            thickness = int(min(self.size) * rng.uniform(0.008, 0.035 if shape < 2 else 0.06)) + 1
            center = (int(width * rng.random()), int(height * rng.uniform(0.5 if shape == 1 else 0.8, 1)))
            axes = ((thickness, 2 * height), (2 * width, thickness), (thickness, 3 * thickness))[shape]
            cv2.ellipse(alpha, center, axes, rng.normal(0, 6 if shape < 2 else 40), 0, 360, 255, -1, cv2.LINE_AA)
        self.sprites.append(Sprite(self.create_background()[0], alpha, (width / 2, 2.0 * height)))
