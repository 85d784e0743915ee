"""Training samples for the detail network: close-ups of examples, with further errors in their rough maps."""

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.synthetic.motion import similarity
from isomer.datasets.synthetic.scene import Image
from isomer.flow.motion_cues import CUES
from isomer.flow.warp import warp_backward
from isomer.masks import probability_from_uint8, probability_to_uint8
from isomer.media.images.resize import downscale
from isomer.training.augmentation import degrade, random_crop, warp_image
from isomer.training.simulated_motion import simulate_motion, smooth_noise
from recipes.detail.rough_maps import Example

_FRAMES = 0.2  # fraction of the samples that are frames of a video; there are few videos, and many photographs
_UNCHANGED = 0.7  # fraction of these with their real motion; all other samples are composed, and their motion simulated
# Fraction of the composed samples that lie between two key frames, whose maps the flow brings; and the fraction of
# these that have no rough map of their own.
_BETWEEN, _FILLED = 0.65, 0.65
_NO_MOTION = 0.1  # fraction without cues
_CLUTTERED = 0.25  # fraction of the composed samples before another background: most photographs have plain ones
_BYSTANDER = 0.35  # fraction with other objects beside theirs, mostly behind it
_COMPANION = 0.08  # fraction with a second object in the mask
_SHADOW = 0.25  # fraction with a shadow or a reflection
_OCCLUDED = 0.12  # fraction with poles or twigs in front, of those that are far from the camera
_PRINTED = 0.35  # fraction of all samples with prints, badges and straps on the object
_BLURRED = 0.4  # fraction whose map is mostly the blurred mask: a tracker's maps have all parts, and no wrong ones
_NEAR = 0.35  # share of the frame from which on a close-up is of an object near the camera
_MIN_IOU = 0.55  # of a rough map with the mask; below it the map shows another object, which is no matter of detail
_MIN_RECALL = 0.8  # from maps that lack more of the mask, the network would learn to add whatever stands out
_MIN_AREA = 200  # pixels of an object


class DetailSample(NamedTuple):
    """A close-up, and the same with other noise and other errors of its map, which stands for the frame before."""

    present: Example
    earlier: Example
    carried: NDArray[np.float32] | None = None  # the input `last` from two key frames, in place of the frame before


class CloseUpSampler:
    """Creates random samples from the examples of still images and of frames of videos."""

    def __init__(self, images: Sequence[Example], frames: Sequence[Example]) -> None:
        self._images, self._frames = (
            [example for example in examples if np.count_nonzero(example.mask) >= _MIN_AREA]
            for examples in (images, frames or images)
        )

    def __call__(self, rng: np.random.Generator, side: int) -> DetailSample:
        """Return a square sample, which depends only on the state of the random number generator."""
        sample, layers = _close_up(rng, self._frames if rng.random() < _FRAMES else self._images, side), None
        if sample.cues is None or rng.random() > _UNCHANGED:
            sample, layers = self._compose(rng, sample)
        if rng.random() < _PRINTED:
            sample = _decorate(rng, sample, self._other(rng, side).image)
        image, mask, rough, cues, share = sample
        if rng.random() < 0.15:
            image = np.ascontiguousarray(image[..., rng.permutation(3)])
        image, earlier_image = degrade(rng, image, image)
        rough, earlier_rough = _spoil(rng, rough, share), _spoil(rng, rough, share)
        carried = None
        if rng.random() < _NO_MOTION:
            cues = np.zeros((side, side, CUES), np.uint8)
        elif layers:
            motion = simulate_motion(rng, image, layers, mask if rng.random() < 0.6 else earlier_rough)
            if rng.random() < _BETWEEN:
                filled, carried = _interpolate(rng, *motion.carry_maps(side))
                rough = filled if rng.random() < _FILLED else rough
            cues = motion.compute_cues(rough)
        return DetailSample(
            Example(image, mask, rough, cues, share), Example(earlier_image, mask, earlier_rough, cues, share), carried
        )

    def _compose(self, rng: np.random.Generator, sample: Example) -> tuple[Example, list[tuple[Image, float]]]:
        """Return a sample with more things in it, and its layers for `simulate_motion`."""
        image, mask, rough, _, share = sample
        side, layers, shadow = len(image), [], np.zeros_like(mask)
        if rng.random() < _CLUTTERED:
            behind = self._frames[rng.integers(len(self._frames))] if rng.random() < 0.5 else self._other(rng, side)
            part = warp_image(behind.image, random_crop(rng, behind.image.shape[1::-1], (side, side)), (side, side))
            inner = np.asarray(cv2.erode(mask, np.ones((3, 3), np.uint8)), np.uint8)  # without a rim of its background
            image = _blend(part, image, inner // 2 + mask // 2)
        for _ in range(rng.integers(1, 3) * (rng.random() < _BYSTANDER)):
            other, alpha = _place_beside(rng, self._other(rng, side))
            if rng.random() < 0.2:
                mask, rough = np.minimum(mask, 255 - alpha), np.minimum(rough, 255 - cv2.blur(alpha, (15, 15)))
            alpha, stands = np.minimum(alpha, 255 - mask), rng.random() < 0.7
            image, rough = _blend(image, other, alpha), _leak(rng, rough, alpha)
            if stands and rng.random() < 0.4:
                rough = _doubt(rng, rough, alpha)
            layers.append((alpha, rng.uniform(0, 0.15 if stands else 1)))
        if rng.random() < _SHADOW:
            image, shadow = _add_shadow(rng, image, mask)
            rough = (_doubt if rng.random() < 0.3 else _leak)(rng, rough, shadow)
        layers.append((np.maximum(mask, shadow), float(rng.random() < 0.95)))
        if rng.random() < _COMPANION:
            other, alpha = _place_beside(rng, self._other(rng, side))
            image, mask = _blend(image, other, alpha), np.maximum(mask, alpha)
            rough = np.maximum(rough, (rng.uniform(0.7, 1) * cv2.blur(alpha, (9, 9))).astype(np.uint8))
            layers.append((alpha, rng.uniform(0.3, 1.5)))
        if rng.random() < _OCCLUDED and share < _NEAR:
            lines = _draw_lines(rng, side)
            image = _blend(image, np.ascontiguousarray(_close_up(rng, self._frames, side).image[::-1]), lines)
            mask = np.minimum(mask, 255 - lines)
            rough = (rough * (1 - rng.random() * cv2.blur(lines, (11, 11)) / 255)).astype(np.uint8)
            layers.append((lines, max(rng.uniform(-1, 1), 0)))
        return Example(image, mask, rough, share=share), layers

    def _other(self, rng: np.random.Generator, side: int) -> Example:
        return _close_up(rng, self._images, side)


def _close_up(rng: np.random.Generator, examples: Sequence[Example], side: int) -> Example:
    """Return the part around the object of a random example, stretched to a square."""
    image, mask, rough, cues, share = examples[int(rng.integers(len(examples)))]
    needed = max(_MIN_IOU * np.maximum(mask, rough).sum(), _MIN_RECALL * mask.sum())
    if np.minimum(mask, rough).sum() < needed or rng.random() < _BLURRED:
        blurred = cv2.GaussianBlur(mask, (0, 0), rng.uniform(0.01, 0.05) * np.sqrt(np.count_nonzero(mask)))
        weight = rng.uniform(0, 0.5)
        rough = (weight * rough + (1 - weight) * blurred).astype(np.uint8)
    size = np.array(mask.shape[::-1])
    corner, sides = np.reshape(cv2.boundingRect((np.maximum(mask, rough) > 127).view(np.uint8)), (2, 2))
    wider = np.clip((sides + 0.3 * sides.max()) * rng.uniform(0.7, 1.25) * rng.uniform(0.9, 1.1, 2), 48, size)
    x, y = np.clip(corner + sides / 2 + rng.normal(0, 0.06, 2) * wider, wider / 2, size - wider / 2)
    angle = rng.normal(0, 0.1) + np.pi / 2 * rng.integers(4) * (rng.random() < 0.15)
    scale = side / wider
    turn = similarity(angle, 1, (x * scale[0], y * scale[1]), (side / 2, side / 2), mirror=rng.random() < 0.5)
    warp = partial(warp_image, matrix=turn @ np.diag([*scale, 1]), size=(side, side))
    share *= float(np.prod(wider / size))
    return Example(warp(image), warp(mask), warp(rough), None if cues is None else warp(cues), share)


def _decorate(rng: np.random.Generator, sample: Example, other: Image) -> Example:
    """Return a sample with prints, badges and straps on its object, often in the colors of its background."""
    image, mask, rough, *_ = sample
    side, depth = len(mask), cv2.distanceTransform((mask > 127).view(np.uint8), cv2.DIST_L2, 3)
    places = np.argwhere(depth > max(0.6 * depth.max(), 0.05 * side))
    for y, x in places[rng.integers(len(places), size=rng.integers(1, 4))].tolist() if len(places) else ():
        shape, radius = np.zeros_like(mask), float(depth[y, x])
        if rng.random() < 0.45:  # straps, which may reach the outline, and meet like those of a lanyard
            for angle in rng.normal(-np.pi / 2, 0.6, rng.integers(1, 3)):
                end = np.rint((x, y) + rng.uniform(1, 3) * radius * np.array((np.cos(angle), np.sin(angle))))
                cv2.line(shape, (x, y), end.astype(int).tolist(), 255, int(rng.integers(2, 3 + int(radius) // 4)))
        else:
            box = (x, y), (radius * rng.uniform(0.25, 1.1, 2)).tolist(), rng.normal(0, 20)
            cv2.fillConvexPoly(shape, cv2.boxPoints(box).astype(np.int32), 255)
            if rng.random() < 0.5:  # letters and patterns
                shape *= smooth_noise(rng, side, 12, 50) > rng.uniform(-0.7, 0.3)
        shape, kind = np.minimum(shape, mask), rng.random()
        colors = np.roll(image, rng.integers(side // 4, 3 * side // 4, 2), (0, 1)) if kind < 0.25 else other
        if kind > 0.45:
            background = image[::4, ::4][mask[::4, ::4] < 128]
            color = rng.choice(background) if len(background) and kind > 0.7 else rng.choice((10, 128, 240), 3)
            colors = np.asarray(cv2.addWeighted(np.full_like(image, color), 0.9, image, 0.1, 0), np.uint8)
        image = _blend(image, colors, shape)
        rough = (rough * (1 - max(rng.uniform(-0.6, 0.4), 0) * cv2.blur(shape, (15, 15)) / 255)).astype(np.uint8)
    return sample._replace(image=image, rough=rough)


def _interpolate(
    rng: np.random.Generator, maps: NDArray[np.float32], confidences: NDArray[np.float32]
) -> tuple[Image, NDArray[np.float32]]:
    """Return the rough map and the input `last` of a frame, given the maps that the flow brings from key frames."""
    # Key frames are a little off, and the flow drifts, also where it is confident.
    reach = rng.uniform(0.002, 0.02)
    maps = np.stack([_displace(rng, values, reach) for values in maps])
    weights = (confidences + 1e-3) * rng.uniform(0.2, 1, (len(maps), 1, 1))
    last = (confidences * (2 * maps - 1)).sum(0) / np.maximum(confidences.sum(0), 1) * (rng.random() < 0.6)
    return probability_to_uint8(np.average(maps, 0, weights).astype(np.float32)), np.asarray(last, np.float32)


def _displace(rng: np.random.Generator, probability: NDArray[np.float32], reach: float) -> NDArray[np.float32]:
    """Return a map whose parts have moved by about some fraction of its side."""
    side = len(probability)
    return warp_backward(probability, reach * side * np.dstack([smooth_noise(rng, side), smooth_noise(rng, side)]))


def simulate_last(rng: np.random.Generator, result: NDArray[np.float32], mask: Image) -> NDArray[np.float32]:
    """Return the network's input `last`, from its probabilities for `DetailSample.earlier` and the true mask.

    It is often missing, shifted or wrong, or the network would learn to copy it.
    """
    side, kind = len(result), rng.random()
    if kind < 0.25:
        return np.zeros_like(result)
    if kind < 0.6:  # in places, the frame before was easier
        weight = np.clip(rng.uniform(0, 1.2) + 0.5 * smooth_noise(rng, side), 0, 1)
        result = result + weight * (probability_from_uint8(downscale(mask, (side, side))) - result)
    if rng.random() < 0.15:  # it had a hole, or something else
        spot = np.clip(6 * (smooth_noise(rng, side, 4, 12) - rng.uniform(0.8, 1.5)), 0, 1)
        result = result + spot * (np.clip(3 * cv2.blur(result, (side // 5,) * 2), 0, 1) * rng.integers(2) - result)
    speed = min(rng.lognormal(np.log(0.006), 1.1), 0.08) * side  # error of the flow, in pixels
    error = np.float32(speed) * np.dstack([smooth_noise(rng, side, 3, 14) for _ in range(2)])
    moved = warp_backward(np.asarray(result, np.float32), error)
    # As in a video, the confidence is low where wrong flow crosses an outline, unless both sides are equally bright.
    contrast = np.clip(rng.uniform(0, 2) + smooth_noise(rng, side), 0, None)
    doubt = contrast * cv2.blur(np.abs(moved - result), (3, 3)) + 0.2 * np.sqrt(speed) * smooth_noise(rng, side, 8, 40)
    return np.asarray((2 * moved - 1) * np.exp(-2 * doubt**2), np.float32)


def _place_beside(rng: np.random.Generator, other: Example) -> tuple[Image, Image]:
    """Return the image and the mask of a sample, smaller and off the center."""
    side = len(other.image)
    x, y = side * (0.5 + rng.choice((-1, 1)) * rng.uniform(0.15, 0.45)), side * rng.uniform(0.2, 0.8)
    matrix = similarity(0, rng.uniform(0.4, 1), (side / 2, side / 2), (x, y))
    alpha = np.asarray(cv2.warpAffine(other.mask, matrix[:2], (side, side)), np.uint8)
    return warp_image(other.image, matrix, (side, side)), alpha


def _add_shadow(rng: np.random.Generator, image: Image, mask: Image) -> tuple[Image, Image]:
    """Return the image with a shadow or a reflection, and the mask of that."""
    _, top, _, height = cv2.boundingRect(mask)
    ground, slant, length = top + height * rng.uniform(0.85, 1), rng.normal(0, 0.5), rng.uniform(0.1, 0.8)
    matrix = np.array([(1, slant, -slant * ground), (0, -length, (1 + length) * ground)])
    if rng.random() < 0.3:  # the light comes from above
        matrix = np.array([(1, 0, 0.1 * slant * height), (0, 0.6, 0.4 * (top + height) + 0.2 * length * height)])
    mirrored = cv2.GaussianBlur(cv2.warpAffine(np.dstack([image, mask]), matrix, mask.shape), (0, 0), rng.uniform(1, 3))
    alpha = np.minimum(mirrored[..., 3], 255 - mask)
    colors, opacity = mirrored[..., :3] * max(rng.uniform(-0.5, 0.7), 0), alpha * rng.uniform(0.4, 0.85)
    return _blend(image, colors.astype(np.uint8), opacity.astype(np.uint8)), alpha


def _leak(rng: np.random.Generator, rough: Image, region: Image) -> Image:
    """Return a map that reaches a little into a neighboring region."""
    near = cv2.GaussianBlur(rough, (0, 0), rng.uniform(0.01, 0.08) * len(rough)) * rng.uniform(0.5, 2.5)
    return np.asarray(np.maximum(rough, np.minimum(near, cv2.blur(region, (7, 7)))), np.uint8)


def _doubt(rng: np.random.Generator, rough: Image, region: Image) -> Image:
    """Return a map that is undecided about a whole region."""
    doubt = np.clip(rng.uniform(0.3, 0.75) + 0.2 * smooth_noise(rng, len(rough)), 0, 0.9)
    return np.asarray(np.maximum(rough, doubt * cv2.blur(region, (9, 9))), np.uint8)


def _spoil(rng: np.random.Generator, rough: Image, share: float) -> Image:
    """Add the errors of maps between key frames, which are means of warped maps, and of unknown kinds of things.

    They are rarer in the close-up of a large share of the frame.
    """
    side, probability, rate = len(rough), probability_from_uint8(rough), 1 - 0.6 * min(share / _NEAR, 1)
    if rng.random() < 0.25 * rate:  # limbs are lost, or the gaps between them
        disc = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, [int(rng.integers(5, side // 9)) | 1] * 2)
        plump = cv2.morphologyEx(rough, cv2.MORPH_OPEN if rng.random() < 0.55 else cv2.MORPH_CLOSE, disc)
        probability += np.float32(rng.uniform(0.7, 1)) * (plump / np.float32(255) - probability)
    if rng.random() < 0.3 * rate:  # the outline bulges out, around shadows and bystanders, and caves in
        inside, outside = (cv2.distanceTransform(x.view(np.uint8), cv2.DIST_L2, 3) for x in (rough > 127, rough < 128))
        noise = smooth_noise(rng, side) + rng.normal(0.2, 0.4)
        depth = (inside - outside) / side + rng.uniform(0.02, 0.07) * (noise - noise.clip(-0.5, 0.5))
        probability += np.float32(rng.uniform(0.6, 1)) * (np.clip(0.5 + 20 * depth.clip(-1, 1), 0, 1) - probability)
    if rng.random() < 0.6:
        reach = rng.uniform(0.003, 0.025)
        probability = (_displace(rng, probability, reach) + _displace(rng, probability, reach)) / 2
    if rng.random() < 0.5 * rate:
        blurred = np.clip(cv2.GaussianBlur(probability, (0, 0), rng.uniform(0.003, 0.025) * side), 0.003, 0.997)
        logits = np.log(blurred / (1 - blurred)) + rng.uniform(0, 2) * smooth_noise(rng, side)
        probability = 1 / (1 + np.exp(-rng.uniform(1, 2) * logits))
    if rng.random() < 0.2 * rate:  # the network is unsure of the object, for instance on moving water
        probability *= np.clip(rng.uniform(0.5, 0.95) + 0.25 * smooth_noise(rng, side, 3, 7), 0.15, 1)
    return probability_to_uint8(probability)


def _draw_lines(rng: np.random.Generator, side: int) -> Image:
    lines, count = np.zeros((side, side), np.uint8), rng.integers(1, 5)
    for top, bottom in rng.integers(side, size=(count, 2)).tolist():
        end = (top + bottom) // 2, int(rng.integers(-side, side // 2))
        cv2.line(lines, (bottom, side), end, 255, int(rng.integers(2, 3 + side // (10 * count))), cv2.LINE_AA)
    return lines


def _blend(behind: Image, front: Image, alpha: Image) -> Image:
    weight = cv2.GaussianBlur(alpha / np.float32(255), (3, 3), 0)
    return np.asarray(cv2.blendLinear(front, behind, weight, 1 - weight), np.uint8)
