"""Random motions of a composition, and the main objects that follow from them."""

from collections.abc import Collection, Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.synthetic.composition import Composition, Kind, blend
from isomer.datasets.synthetic.scene import Image, Mask
from isomer.media.annotations.mask_image import UNKNOWN

type _Field = NDArray[np.float32]  # motion in pixels on a coarse grid, [h, w, 2]

_COARSE = 4  # pixels per cell of a field
# Prominence from which an object at rest is a main one beside others that move.
_NEAR: dict[Kind, float] = {"person": 0.09, "animal": 0.09, "vehicle": 0.25, "thing": 0.2}
_SPECK = 2 / _NEAR["person"]  # a person at rest is a main object beside moving ones of half the prominence
_TOGETHER = 0.7  # fraction of the companions that move when their leading object does
_IN_STEP = 0.6  # fraction of the further moving objects that keep pace with another, as cars on a road do
_DRAGGING = 0.35  # fraction of the moving animals and vehicles with which hands, a blanket, water or dust move
_MIN_PROMINENCE = 0.008  # below it, it is unknown whether an object at rest is the main one


def choose_moving(rng: np.random.Generator, composition: Composition) -> set[int]:
    """Return the indices of the objects that move: mostly the leading one, sometimes others or none."""
    count = len(composition.kinds)
    if composition.lead is None or rng.random() < (0.4 if count == 1 else 0.1):
        return set()
    moving = {composition.lead if rng.random() < 0.75 else int(rng.integers(count))}
    if composition.companion is not None and composition.lead in moving and rng.random() < _TOGETHER:
        moving.add(composition.companion)
    while rng.random() < 0.3:
        moving.add(int(rng.integers(count)))
    return moving


def select_main_objects(labels: Mask, kinds: Sequence[Kind], moving: Collection[int]) -> Mask:
    """Return the mask of the main objects of a label map, uint8 [H, W]: 255, 0, and 128 where either is right.

    Objects that move are main ones, and so are those that rest near the camera. If none moves, the most prominent are.
    An object is left out if another main one is far more prominent.
    """
    cells = labels[::2, ::2]
    rows, columns = (np.linspace(-0.5, 0.5, side) ** 2 for side in cells.shape)
    weights = np.exp(-2 * rows[:, None] - 4 * columns) / cells.size
    prominence = np.bincount(cells.ravel(), weights.ravel(), len(kinds) + 1)[1:]
    is_moving = np.array([index in moving for index in range(len(kinds))], bool) & (prominence > 0)
    nearness = prominence / np.array([_NEAR[kind] for kind in kinds])
    # A score of 1 makes a main object, and one below a half makes background.
    if is_moving.any():
        largest = prominence[is_moving | (nearness >= 1)].max()
        # The motion of a speck does not outweigh an object that is far more prominent.
        dominance = nearness / (_SPECK * prominence[is_moving].max())
        at_rest = np.minimum(np.maximum(nearness, dominance) ** 2, 2 * prominence / largest)
        scores = np.where(is_moving, prominence / (0.2 * largest), at_rest)
    else:
        scores = (nearness / max(0.6 * nearness.max(initial=0), 1e-9)) ** 2
        if len(kinds) > 1:
            scores = np.where(prominence < _MIN_PROMINENCE, np.minimum(scores, 0.5), scores)
    values = np.select([scores >= 1, scores >= 0.5], [255, UNKNOWN], 0)
    return np.asarray(np.r_[0, values].astype(np.uint8)[labels], np.uint8)


def render_next_frame(rng: np.random.Generator, composition: Composition, moving: Collection[int]) -> Image:
    """Return the frame after that of a composition, uint8 RGB [H, W, 3], with a random motion of the camera."""
    return _Animator(rng, composition).render(moving)


class _Animator:
    """Draws the motions of one frame. They are small, so a pixel is looked up at its position minus its motion."""

    def __init__(self, rng: np.random.Generator, composition: Composition):
        self.rng, self.composition = rng, composition
        height, width = composition.photograph.shape[:2]
        self.size, self.diagonal = (width, height), float(np.hypot(width, height))
        self.pixels = np.dstack(np.meshgrid(np.arange(width, dtype=np.float32), np.arange(height, dtype=np.float32)))
        self.grid = np.asarray(cv2.resize(self.pixels, (width // _COARSE, height // _COARSE)), np.float32)
        self.is_camera_fixed = rng.random() < 0.25 or composition.is_screen
        self.pan = self.draw_shift(0.008, 0.4) * (not self.is_camera_fixed)
        self.shift: _Field | None = None  # of the last object that moves

    def render(self, moving: Collection[int]) -> Image:
        rng, composition = self.rng, self.composition
        camera = self.pan + self.turn(np.divide(self.size, 2), 0 if self.is_camera_fixed else 0.005, 0.008)
        ground = camera + self.draw_depth()[..., None] * self.pan
        behind = ground + self.draw_ripples()
        fields: dict[int | None, _Field] = {}
        for sprite in sorted(composition.sprites, key=lambda sprite: not sprite.is_solid):
            if sprite.owner in fields:
                continue
            column, row = np.clip(np.divide(sprite.foot, _COARSE), 0, np.subtract(ground.shape[1::-1], 1)).astype(int)
            field = camera + (ground - camera)[row, column]  # what stands on the ground moves like it
            if sprite.owner is None:
                field = field + self.pan * np.float32(rng.uniform(0, 1.5))
                if rng.random() < 0.5:  # a camera in the hand shifts what is near in any direction, and a bed gives way
                    field = field + self.draw_shift(0.006, 1) + self.draw_ripples()
            elif sprite.owner in moving:
                own = self.draw_own_motion(sprite.alpha, composition.kinds[sprite.owner])
                field = field + own
                if composition.kinds[sprite.owner] in ("animal", "vehicle") and rng.random() < _DRAGGING:
                    behind = behind + own * self.draw_wake(sprite.alpha)
            elif composition.kinds[sprite.owner] in ("person", "animal") and rng.random() < 0.4:  # bystanders fidget
                field = field + self.draw_vectors(8, 16) * np.float32(self.diagonal * rng.uniform(0, 0.0012))
            fields[sprite.owner] = field
        frame = self.move(composition.background if 0 in moving else composition.photograph, self.look_up(behind))
        for sprite in composition.sprites:
            field, (x, y, width, height) = fields[sprite.owner], cv2.boundingRect(sprite.alpha)
            reach = int(np.abs(field).max()) + 2
            box = np.s_[max(y - reach, 0) : y + height + reach, max(x - reach, 0) : x + width + reach]
            lookup = self.look_up(field)[box]
            blend(frame[box], self.move(sprite.image, lookup), self.move(sprite.alpha, lookup))
        if composition.overlay:
            blend(frame, *composition.overlay)
        return frame

    def look_up(self, field: _Field) -> _Field:
        return np.asarray(self.pixels - cv2.resize(field.astype(np.float32), self.size), np.float32)

    def move(self, image: Image, lookup: _Field) -> Image:
        moved = cv2.remap(image, lookup[..., 0], lookup[..., 1], cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)
        return np.asarray(moved, np.uint8)

    def draw_shift(self, median: float, vertical: float) -> _Field:
        """Return a shift (x, y) in pixels, whose length has a median as a fraction of the diagonal."""
        speed, angle = min(self.rng.lognormal(np.log(median), 0.8), 0.05), self.rng.uniform(0, 2 * np.pi)
        return np.asarray(self.diagonal * speed * np.array([np.cos(angle), vertical * np.sin(angle)]), np.float32)

    def turn(self, center: NDArray[np.float64], rotation: float, zoom: float) -> _Field:
        """Return a random rotation and zoom with these deviations; none without rotation."""
        angle, growth = self.rng.normal(0, (rotation, zoom)) * bool(rotation)
        return np.asarray((self.grid - center) @ np.array([[growth, angle], [-angle, growth]]), np.float32)

    def draw_noise(self, fewest: int, most: int) -> _Field:
        """Return smooth noise [h, w] with a variance of about 1 and so many nodes per side."""
        nodes = self.rng.standard_normal(self.rng.integers(fewest, most, 2), np.float32)
        return np.asarray(cv2.resize(nodes, self.grid.shape[1::-1], interpolation=cv2.INTER_CUBIC), np.float32)

    def draw_vectors(self, fewest: int, most: int) -> _Field:
        return np.dstack([self.draw_noise(fewest, most), self.draw_noise(fewest, most)])

    def draw_depth(self) -> _Field:
        """Return how much more than the camera's shift each cell moves, [h, w]: a ground, hills and steps."""
        rng, nearness = self.rng, np.zeros(self.grid.shape[:2], np.float32)
        if rng.random() < 0.5:
            horizon = rng.uniform(0, 0.7)
            nearness += (self.grid[..., 1] / self.size[1] - horizon).clip(0) / (1 - horizon) * rng.uniform(0.2, 1.5)
        if rng.random() < 0.4:
            hills = self.draw_noise(2, 6)
            nearness += (np.clip(12 * (hills - 0.3), 0, 1) if rng.random() < 0.6 else hills / 2) * rng.uniform(0.1, 0.7)
        return nearness

    def draw_ripples(self) -> _Field:
        """Return the motion of water, leaves or dust in a part of the background; mostly none."""
        if self.rng.random() > 0.3 or self.composition.is_screen:
            return np.zeros_like(self.grid)
        part = np.clip(3 * (self.draw_noise(2, 6) - self.rng.uniform(-0.5, 1)), 0, 1)[..., None]
        waves = self.draw_vectors(6, 30) * self.diagonal * self.rng.uniform(0.001, 0.008)
        return np.asarray(part * (waves + self.draw_shift(0.003, 0.6)), np.float32)

    def draw_wake(self, alpha: Mask) -> _Field:
        """Return how much of an object's motion each cell of the background has, [h, w, 1]."""
        inside = cv2.resize(alpha, self.grid.shape[1::-1]) / np.float32(255)
        near = cv2.GaussianBlur(inside, (0, 0), 1 + self.rng.uniform(0.1, 0.3) * float(inside.sum()) ** 0.5)
        return np.asarray(np.clip(8 * near * self.draw_noise(3, 7), 0, 1)[..., None], np.float32)

    def draw_own_motion(self, alpha: Mask, kind: Kind) -> _Field:
        """Return the motion of an object against the ground: it shifts, turns and, if it lives, bends."""
        rng, (x, y, width, height) = self.rng, cv2.boundingRect(alpha)
        center, extent = np.array([x + width / 2, y + height / 2]), max(width, height, 8)
        shift = self.draw_shift(0.009, 0.5)
        if rng.random() < 0.4 and not self.is_camera_fixed:  # the camera follows it
            shift = 0.2 * shift - self.pan * np.float32(rng.uniform(0.7, 1.2))
        shift = self.shift = self.shift if self.shift is not None and rng.random() < _IN_STEP else shift
        field = shift + self.turn(center, 0.025, 0.015)
        if kind in ("person", "animal") or rng.random() < 0.2:
            nodes = int(np.clip(3 * max(self.size) / extent, 3, 20))
            field = field + self.draw_vectors(nodes, nodes + 4) * min(extent, 120) * rng.uniform(0.003, 0.03)
            for _ in range(rng.integers(3)):  # limbs
                part = np.clip(6 * (self.draw_noise(nodes, nodes + 4) - 0.7), 0, 1)
                field = field + part[..., None] * self.draw_shift(0.008, 1)
            if rng.random() < 0.25:  # a part rests, such as the legs of someone who waves
                side = (self.grid - center) @ rng.normal(0, 1, 2) / extent
                field = field * np.clip(0.6 + 4 * side, 0, 1)[..., None]
        # An object whose motion the flow cannot show would be a main one without any sign of it.
        is_inside = cv2.resize(alpha, self.grid.shape[1::-1]) > 127
        speed = float(np.linalg.norm(field[is_inside], axis=1).mean()) if is_inside.any() else np.inf
        needed = 0.003 * self.diagonal + 0.2 * float(np.linalg.norm(self.pan))
        return np.asarray(field * np.clip(needed / max(speed, 1e-6), 1, 4), np.float32)
