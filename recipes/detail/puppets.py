"""Photographs that move like puppets: their limbs are cut out and swing about joints, and fast parts are blurred.

At time 0 the layers give the photograph as it is, with its real outlines. Only the other frames are made up.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

import cv2
import numpy as np

from isomer import opencv
from isomer.datasets.synthetic.motion import Matrix, similarity
from isomer.datasets.synthetic.scene import Image
from isomer.flow.warp import warp_backward
from recipes.detail.props import draw_segment, draw_skin
from recipes.noise import smooth_flow, smooth_noise

type Pose = Callable[[float], Matrix]
"""Function from a time in frames to the transform of a layer; at 0 it changes nothing."""

_COARSE = 4  # side in pixels of the cells in which limbs are found
_MAX_LIMBS, _MIN_LIMB = 4, 10  # number of an object's limbs that move, and the cells of the smallest
_MAX_TURN = 0.6  # radians by which a joint turns in one frame
_IGNORED = 0.04  # fraction of the limbs that are no part of the object, as a thing in a hand may be
_SHARP = 1.5  # pixels that a layer may move during the exposure without being blurred


class Layer(NamedTuple):
    """A rigid part of a scene."""

    pixels: Image  # RGB times alpha, and alpha
    pose: Pose
    is_object: bool

    @classmethod
    def cut_out(cls, image: Image, alpha: Image, pose: Pose, is_object: bool) -> Layer:
        """Return the layer of a part of an RGB image."""
        pixels = cv2.multiply(cv2.cvtColor(image, cv2.COLOR_RGB2RGBA), cv2.merge([alpha] * 4), scale=1 / 255)
        return cls(np.asarray(pixels, np.uint8), pose, is_object)


def draw_pose(rng: np.random.Generator, side: int, speed: float, parent: Pose | None = None) -> Pose:
    """Return the motion of a body that travels about so many sides in a frame, and turns and grows a little."""
    velocity, acceleration = rng.normal(0, speed * side, (2, 2)) * ((1, 0.6), (0.15, 0.2))
    (turn, growth), (x, y) = rng.normal(0, (speed, 0.5 * speed)), rng.uniform(0.3, 0.7, 2) * side

    def pose(time: float) -> Matrix:
        right, down = time * velocity + time**2 * acceleration
        own = similarity(time * turn, np.exp(time * growth), (x, y), (x + right, y + down))
        return parent(time) @ own if parent else own

    return pose


def _swing(rng: np.random.Generator, parent: Pose, joint: np.ndarray, speed: float) -> Pose:
    """Return the motion of a limb about a joint (x, y). It also gets shorter, as one that turns toward the camera."""
    turn, change, growth = np.clip(rng.normal(0, speed, 3), -_MAX_TURN, _MAX_TURN) * (1, 0.25, 0.25)
    center = joint[0], joint[1]
    return lambda time: (
        parent(time)
        @ similarity(time * turn + time**2 * change, np.exp(np.clip(time * growth, -0.7, 0.3)), center, center)
    )


def cut_into_limbs(
    rng: np.random.Generator, image: Image, mask: Image, pose: Pose, speed: float, is_object: bool
) -> list[Layer]:
    """Return the body of an object and its thin parts, whose joints turn by about `speed` radians in a frame."""
    body, layers = mask, []
    for cells, joint in _find_limbs(rng, mask):
        is_kept, limb_pose = is_object and rng.random() > _IGNORED, _swing(rng, pose, _COARSE * joint + 1.5, speed)
        distances = np.where(cells, np.hypot(*(np.indices(cells.shape)[::-1] - joint[:, None, None])), -1)
        parts, middle = [(cells, joint, limb_pose)], rng.uniform(0.4, 0.6) * distances.max()
        if len(bend := np.argwhere(np.abs(distances - middle) < 1)) and middle > 4:
            elbow = bend.mean(0)[::-1]
            far_pose = _swing(rng, limb_pose, _COARSE * elbow + 1.5, speed)
            parts = [(cells & (distances <= middle), joint, limb_pose), (distances > middle, elbow, far_pose)]
        for part, pivot, part_pose in parts:
            # It overlaps its neighbor, so that no gap opens at the joint.
            wider = cv2.circle(part * np.uint8(255), pivot.astype(int).tolist(), 2 * is_kept, 255, -1)
            layers.append(Layer.cut_out(image, mask & _enlarge(wider), part_pose, is_kept))
        body = body & ~_enlarge(cells * np.uint8(255))
    return [Layer.cut_out(image, body, pose, is_object), *layers]


def _enlarge(cells: cv2.typing.MatLike) -> Image:
    return np.asarray(cv2.resize(cells, None, fx=_COARSE, fy=_COARSE, interpolation=cv2.INTER_NEAREST), np.uint8)


def _find_limbs(rng: np.random.Generator, mask: Image) -> Iterator[tuple[np.ndarray, np.ndarray]]:
    """Yield the cells of the largest thin parts of a mask, each with the cell (x, y) at which it joins the rest."""
    cells = (cv2.resize(mask, None, fx=1 / _COARSE, fy=1 / _COARSE, interpolation=cv2.INTER_AREA) > 0).view(np.uint8)
    depth = cv2.distanceTransform(np.pad(cells, 1), cv2.DIST_L2, 3)[1:-1, 1:-1]
    radius = rng.uniform(0.3, 0.85) * depth.max()
    from_core = cv2.distanceTransform((depth < radius).view(np.uint8), cv2.DIST_L2, 3) - radius
    _, labels, statistics, _ = cv2.connectedComponentsWithStats(cells & (from_core > 1))
    for label in 1 + np.argsort(-statistics[1:, cv2.CC_STAT_AREA])[:_MAX_LIMBS]:
        limb = labels == label
        if np.count_nonzero(limb) >= _MIN_LIMB and np.ptp(from_core[limb]) > 3:
            yield limb, np.argwhere(limb & (from_core < from_core[limb].min() + 1.5)).mean(0)[::-1]


def add_arm(
    rng: np.random.Generator, image: Image, mask: Image, pose: Pose, speed: float, is_object: bool
) -> list[Layer]:
    """Return a drawn arm with an elbow and a hand, which begins somewhere in a mask."""
    side, inside = len(mask), np.argwhere(mask[::_COARSE, ::_COARSE] > 127)
    if not len(inside):
        return []
    start, heading = _COARSE * inside[rng.integers(len(inside))][::-1].astype(float), rng.uniform(0, 2 * np.pi)
    width, surface, layers = side * np.exp(rng.uniform(-3.9, -2.4)), draw_skin(rng, image, mask), []
    for has_hand in False, True:
        end = start + side * rng.uniform(0.08, 0.2) * np.array((np.cos(heading), np.sin(heading)))
        pose = _swing(rng, pose, start, speed)
        layers.append(Layer.cut_out(*draw_segment(rng, surface, start, end, width, has_hand), pose, is_object))
        start, heading, width = end, heading + rng.normal(0, 0.8), 0.78 * width
        surface = draw_skin(rng, image, mask) if rng.random() < 0.3 else surface
    return layers


def fill_hole(image: Image, mask: Image) -> Image:
    """Return an image without its object: with the colors around it, and the texture of another place."""
    side = len(image)
    small = cv2.resize(image, (20, 20), interpolation=cv2.INTER_AREA).astype(np.float32)
    is_known = opencv.resize(mask, (20, 20), interpolation=cv2.INTER_AREA) < 16
    known = np.dstack([is_known] * 3).astype(np.float32) + 1e-4
    colors = opencv.gaussian_blur(small * known, (0, 0), 2) / opencv.gaussian_blur(known, (0, 0), 2)
    other = np.roll(image, side // 2, 1)
    texture = cv2.subtract(other, cv2.blur(other, (15, 15)), dtype=cv2.CV_16S)
    filling = cv2.add(cv2.resize(colors.astype(np.uint8), (side, side)), texture, dtype=cv2.CV_8U)
    return np.asarray(cv2.copyTo(filling, (mask == 255).view(np.uint8), image.copy()), np.uint8)


def film(
    rng: np.random.Generator, background: Image, camera: Pose, layers: Sequence[Layer], times: Sequence[int], side: int
) -> tuple[Image, list[Image]]:
    """Return the frame at time 0, and the frames at some times with so many pixels; all have RGB and the mask."""
    exposure = rng.uniform(0, 0.7) * (rng.random() < 0.75)
    blurred = [_blur_motion(layer, exposure) for layer in layers]
    backdrop = np.asarray(cv2.merge([*cv2.split(background), np.zeros(background.shape[:2], np.uint8)]), np.uint8)
    present = _stack(backdrop, [(layer.pixels, layer.is_object) for layer in blurred])

    def shrink(image: Image) -> Image:
        return np.asarray(cv2.resize(image, (side, side), interpolation=cv2.INTER_AREA), np.uint8)

    scale = np.diag([side / len(present)] * 2 + [1])
    scale[:2, 2] = (scale[0, 0] - 1) / 2

    def move(image: Image, pose: Pose, time: int, border: int = cv2.BORDER_CONSTANT) -> Image:
        matrix = scale @ pose(time) @ np.linalg.inv(scale)
        return np.asarray(cv2.warpAffine(image, matrix[:2], (side, side), borderMode=border), np.uint8)

    small_present, small_backdrop = shrink(present), shrink(backdrop)
    # A limb is not equally fast in all frames.
    small = [
        shrink((layer if rng.random() < 0.3 else other).pixels) for layer, other in zip(layers, blurred, strict=True)
    ]
    change = _draw_change(rng, small_present[..., 3])
    frames = []
    for time in times:
        moved = [(move(pixels, layer.pose, time), layer.is_object) for pixels, layer in zip(small, layers, strict=True)]
        frame = _stack(move(small_backdrop, camera, time, cv2.BORDER_REFLECT), moved) if time else small_present
        frames.append(change(frame, time))
    return present, frames


def _draw_change(rng: np.random.Generator, mask: Image) -> Callable[[Image, int], Image]:
    """Return what no rigid layer does in time: cloth and water ripple, light shifts, and a camera has noise."""
    side = len(mask)
    around = np.maximum(cv2.blur(mask, (side // 8,) * 2) / np.float32(255), np.float32(rng.random() ** 4))
    ripple = smooth_flow(rng, side, 3, 9) + np.float32(rng.uniform(0, 0.6)) * smooth_flow(rng, side, 12, 40)
    ripple *= np.float32(side * min(rng.lognormal(-5.6, 0.8), 0.015)) * around[..., None]
    light = np.float32(min(rng.lognormal(0.8, 1), 12)) * smooth_noise(rng, side, 5, 40) * around
    grain = rng.standard_normal((2 * side, side), np.float32) * np.float32(3 * rng.random() ** 2)

    def change(frame: Image, time: int) -> Image:
        start = rng.integers(side)
        offset = time * light + grain[start : start + side]
        offsets = cv2.merge([offset, offset, offset, np.zeros_like(offset)])
        return np.asarray(cv2.add(warp_backward(frame, time * ripple), offsets, dtype=cv2.CV_8U), np.uint8)

    return change


def _blur_motion(layer: Layer, exposure: float) -> Layer:
    """Return a layer as it is seen in an exposure of so many frames: as the mean of eight moments."""
    x, y, width, height = cv2.boundingRect(cv2.extractChannel(layer.pixels, 3))
    corners = np.array([(x, x + width, x, x + width), (y, y, y + height, y + height), (1, 1, 1, 1)])
    if np.abs(layer.pose(exposure) @ corners - corners).max() < _SHARP:
        return layer
    pixels, size = layer.pixels, layer.pixels.shape[1::-1]
    for time in exposure / 2, -exposure / 4, -exposure / 8:
        moved = cv2.warpAffine(pixels, layer.pose(time)[:2], size)
        pixels = np.asarray(cv2.addWeighted(pixels, 0.5, moved, 0.5, 0), np.uint8)
    return layer._replace(pixels=pixels)


def _stack(backdrop: Image, layers: Sequence[tuple[Image, bool]]) -> Image:
    """Return RGB and the mask of the object, given the pixels of layers from back to front, and whose they are."""
    frame = backdrop.copy()
    for pixels, is_object in layers:
        x, y, width, height = cv2.boundingRect(alpha := opencv.extract_channel(pixels, 3))
        if width:
            window = np.s_[y : y + height, x : x + width]
            behind = cv2.multiply(frame[window], cv2.merge([~alpha[window]] * 4), scale=1 / 255)
            frame[window] = cv2.add(behind, cv2.multiply(pixels[window], (1, 1, 1, float(is_object))))
    return frame
