"""Short shots with a mask in every frame: parts of real clips, and scenes of puppets."""

from collections.abc import Sequence
from typing import NamedTuple

import cv2
import numpy as np

from isomer.datasets.synthetic.motion import Matrix, similarity
from isomer.datasets.synthetic.scene import Image
from isomer.training.augmentation import random_crop, warp_image
from recipes.detail.map_errors import NEAR, doubt, leak
from recipes.detail.props import add_prints, draw_poles, draw_shadow
from recipes.detail.puppets import Layer, Pose, add_arm, cut_into_limbs, draw_pose, fill_hole, film

SIDE, BORDER = 320, 32
"""Side of a shot's frame in pixels, and the border around its close-up, in which the flow finds the camera's motion."""

_SIZE = SIDE, SIDE
_GRIDS = (100, 120, 140, 160, 200, 240)  # sides that a frame has on the grid of the flow
_CLUTTERED = 0.3  # fraction of the scenes before another background: most photographs have plain ones
_BYSTANDER = 0.35  # fraction with another object beside theirs, mostly behind it
_COMPANION = 0.15  # fraction with a second object in the mask, often a small one such as a ball
_SHADOW = 0.25  # fraction with a shadow or a reflection
_OCCLUDED = 0.1  # fraction with poles or twigs in front, of those that are far from the camera
_PRINTED = 0.25  # fraction with prints, badges and straps on the object
_ARMED, _STRAY_ARM = 0.45, 0.15  # fractions with drawn arms on the object, and with one that is not the object's
_STILL = 0.45  # fraction whose camera does not move
_BLURRED = 0.3  # fraction whose rough map is mostly the blurred mask
_MIN_IOU = 0.55  # of a rough map with the mask; below it the map shows another object, which is no matter of detail
_MIN_RECALL = 0.8  # from maps that lack more of the mask, the network would learn to add whatever stands out


class Photo(NamedTuple):
    """An RGB image with the mask of its object, and the main network's map times 255 at any size, if there is one."""

    image: Image
    mask: Image
    rough: Image | None = None


class Shot(NamedTuple):
    """A frame, and those around it.

    Attributes:
        present: RGB and the mask of the frame, uint8 [SIDE, SIDE, 4].
        frames: The same of all frames, at the size of the flow.
        rough: A map of the frame times 255, like the main network's.
        others: Mask of what could be mistaken for the object.
        share: Area of its close-up as a fraction of a video's frame.
    """

    present: Image
    frames: Sequence[Image]
    rough: Image
    others: Image
    share: float


def cut_shot(rng: np.random.Generator, clip: Sequence[Photo], times: Sequence[int]) -> Shot:
    """Return the frames at some times around a random one of a clip, perhaps faster, backward or shaken."""
    reach = max(map(abs, times))
    step = min(int(rng.choice((1, 1, 2, 3))), (len(clip) - 1) // (2 * reach)) * int(rng.choice((-1, 1)))
    middle = int(rng.integers(reach * abs(step), len(clip) - reach * abs(step)))
    matrix, share = _place_close_up(rng, clip[middle].mask)
    camera, grid = draw_pose(rng, SIDE, 0.01 * rng.random() ** 2), int(rng.choice(_GRIDS))
    frames = []
    for time in times:
        image, mask, _ = clip[middle + step * time]
        frames.append(
            warp_image(np.asarray(cv2.merge([*cv2.split(image), mask]), np.uint8), camera(time) @ matrix, _SIZE)
        )
    present = frames[times.index(0)]
    small = [np.asarray(cv2.resize(frame, (grid, grid), interpolation=cv2.INTER_AREA), np.uint8) for frame in frames]
    mask = np.ascontiguousarray(present[..., 3])
    return Shot(present, small, _blur_mask(rng, mask), np.zeros_like(mask), share)


def stage_shot(
    rng: np.random.Generator, photos: Sequence[Photo], scenery: Sequence[Image], times: Sequence[int]
) -> Shot:
    """Return the frames at some times of a scene around a random photograph."""
    (image, mask, rough), share = _take_close_up(rng, photos)
    assert rough is not None
    pace = rng.lognormal(0.25, 0.7)  # of all that moves
    camera = draw_pose(rng, SIDE, min(0.008 * rng.lognormal(0, 0.9), 0.04) * (rng.random() > _STILL))
    pose = draw_pose(rng, SIDE, min(0.008 * pace * rng.lognormal(0, 0.7), 0.05), camera if rng.random() < 0.5 else None)
    if rng.random() < _CLUTTERED:
        background = _crop_scenery(rng, scenery)
        mask = cv2.erode(mask, np.ones((3, 3), np.uint8)) // 2 + mask // 2 + (mask == 255)  # without a rim of its own
    else:
        background = fill_hole(image, mask)
    if rng.random() < _PRINTED:
        image = add_prints(rng, image, mask, _crop_scenery(rng, scenery))

    layers = cut_into_limbs(rng, image, mask, pose, 0.1 * pace, is_object=True)
    own_layers = len(layers)
    for _ in range(rng.integers(1, 3) * (rng.random() < _ARMED)):
        layers += add_arm(rng, image, mask, pose, 0.2 * pace, is_object=True)
    if rng.random() < _COMPANION:
        other_pose = draw_pose(rng, SIDE, min(0.015 * pace, 0.06), layers[-1].pose)
        layers.append(Layer.cut_out(*_place_beside(rng, photos, np.exp(rng.uniform(-2.8, 0))), other_pose, True))
    for layer in layers[own_layers:]:
        found = cv2.convertScaleAbs(cv2.blur(layer.pixels[..., 3], (11, 11)), alpha=rng.uniform(0.6, 1))
        rough = np.maximum(rough, found)

    others = np.zeros_like(mask)
    for layer, is_in_front in _draw_others(rng, Photo(image, mask), photos, pose, camera, pace):
        layers.insert(len(layers) if is_in_front else 0, layer)
        others = np.maximum(others, layer.pixels[..., 3])
    if others.any():
        rough = (doubt if rng.random() < 0.25 else leak)(rng, rough, others)
    if rng.random() < _OCCLUDED and share < NEAR:
        layers.append(Layer.cut_out(_crop_scenery(rng, scenery), draw_poles(rng, SIDE), camera, is_object=False))
    return Shot(*film(rng, background, camera, layers, times, int(rng.choice(_GRIDS))), rough, others, share)


def _draw_others(
    rng: np.random.Generator, photo: Photo, photos: Sequence[Photo], pose: Pose, camera: Pose, pace: float
) -> list[tuple[Layer, bool]]:
    """Return layers that are not the object, each with whether it is in front: bystanders, arms and a shadow."""
    layers = []
    if rng.random() < _BYSTANDER:
        image, mask = _place_beside(rng, photos, rng.uniform(0.4, 1))
        own_pose = draw_pose(rng, SIDE, 0.01 * pace * (rng.random() < 0.5), camera)
        layers.append((Layer.cut_out(image, mask, own_pose, is_object=False), rng.random() < 0.2))
    if rng.random() < _STRAY_ARM:
        far = cv2.compare(cv2.blur(photo.mask, (SIDE // 3,) * 2), np.zeros_like(photo.mask), cv2.CMP_EQ)
        speed = 0.15 * pace * rng.integers(2)
        layers += [
            (layer, False) for layer in add_arm(rng, photo.image, np.asarray(far, np.uint8), camera, speed, False)
        ]
    if rng.random() < _SHADOW:
        layers.append((Layer.cut_out(*draw_shadow(rng, photo.image, photo.mask), pose, is_object=False), False))
    return layers


def _take_close_up(rng: np.random.Generator, photos: Sequence[Photo]) -> tuple[Photo, float]:
    """Return the part around the object of a random photograph as a frame, and its `Shot.share`."""
    image, mask, rough = photos[int(rng.integers(len(photos)))]
    matrix, share = _place_close_up(rng, mask)
    stretch = np.diag([*np.divide(mask.shape, mask.shape if rough is None else rough.shape)[::-1], 1])
    stretch[:2, 2] = (np.diag(stretch)[:2] - 1) / 2
    image, mask = warp_image(image, matrix, _SIZE), warp_image(mask, matrix, _SIZE)
    if rough is not None:
        rough = warp_image(rough, matrix @ stretch, _SIZE)
        needed = max(_MIN_IOU * np.maximum(mask, rough).sum(), _MIN_RECALL * mask.sum())
        if np.minimum(mask, rough).sum() >= needed and rng.random() > _BLURRED:
            return Photo(image, mask, rough), share
    return Photo(image, mask, _blur_mask(rng, mask)), share


def _place_close_up(rng: np.random.Generator, mask: Image) -> tuple[Matrix, float]:
    """Return the transform of an image to a frame whose close-up has its object, and that part's share of a video."""
    size = np.array(mask.shape[::-1])
    corner, sides = np.reshape(cv2.boundingRect((mask > 127).view(np.uint8)), (2, 2))
    wider = np.clip((sides + 0.3 * sides.max()) * rng.uniform(0.75, 1.35) * rng.uniform(0.9, 1.15, 2), 48, 1.1 * size)
    x, y = np.clip(corner + sides / 2 + rng.normal(0, 0.06, 2) * wider, wider / 2.2, size - wider / 2.2)
    angle = rng.normal(0, 0.1) + np.pi / 2 * rng.integers(4) * (rng.random() < 0.1)
    scale = (SIDE - 2 * BORDER) / wider
    turn = similarity(angle, 1, (x * scale[0], y * scale[1]), (SIDE / 2, SIDE / 2), mirror=rng.random() < 0.5)
    return turn @ np.diag([*scale, 1]), min(float(np.prod(wider / size)), 1) * rng.uniform(0.15, 1)


def _blur_mask(rng: np.random.Generator, mask: Image) -> Image:
    reach = int(rng.uniform(0.02, 0.1) * np.sqrt(np.count_nonzero(mask))) | 1
    return np.asarray(cv2.blur(cv2.blur(mask, (reach, reach)), (reach, reach)), np.uint8)


def _place_beside(rng: np.random.Generator, photos: Sequence[Photo], scale: float) -> tuple[Image, Image]:
    """Return the image and the mask of a random photograph, smaller and off the center."""
    (image, mask, _), _ = _take_close_up(rng, photos)
    x, y = SIDE * (0.5 + rng.choice((-1, 1)) * rng.uniform(0.12, 0.38)), SIDE * rng.uniform(0.2, 0.8)
    matrix = similarity(0, scale, (SIDE / 2, SIDE / 2), (x, y))
    return warp_image(image, matrix, _SIZE), np.asarray(cv2.warpAffine(mask, matrix[:2], _SIZE), np.uint8)


def _crop_scenery(rng: np.random.Generator, scenery: Sequence[Image]) -> Image:
    image = scenery[int(rng.integers(len(scenery)))]
    return warp_image(image, random_crop(rng, image.shape[1::-1], _SIZE), _SIZE)
