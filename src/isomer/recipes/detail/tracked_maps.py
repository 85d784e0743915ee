"""Close-ups with the maps that filling gives to the detail network, and with SAM 2's map of the frame as the target."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np

from isomer.flow.frame_window import HeldFrames
from isomer.flow.interpolation import Interpolator
from isomer.flow.warp import resize_map
from isomer.masks import Probability, probability_from_uint8, probability_to_uint8
from isomer.media import Frame, open_frames
from isomer.networks.sam2 import Sam2
from isomer.objects.tracking.filling import Detail, Filler, FinishedFrame
from isomer.objects.tracking.track import Track
from isomer.pipeline import Segmenter
from isomer.stream.detail import crop_close_ups
from isomer.synthetic.motion import similarity
from isomer.synthetic.scene import Image
from isomer.system.files import atomic_path
from isomer.training.augmentation import warp_image

SIDE = 224
"""Side of the close-ups in pixels."""
_MAX_FRAMES = 48  # of a clip that are labelled
_COMPOSED = 0.6  # fraction of the intervals in which the object moves through another clip
_SMALL = 0.2  # fraction in which filling may take small close-ups
_MAX_LENGTH = 7  # steps of an interval; most clips have only 8 to 16 frames a second
_MIN_AREA = 300  # pixels of an object


class Clip(NamedTuple):
    """Frames with 255 times the probability of their object."""

    images: Image  # [N, H, W, 3]
    masks: Image  # [N, H, W]


class TrackedExample(NamedTuple):
    """The network's inputs for a close-up, and its target. All arrays are uint8, because thousands are kept."""

    image: Image
    rough: Image
    cues: Image
    last: Image  # from 0 for -1 to 254 for 1
    share: float
    mask: Image


def label_clip(video: Path, folder: Path, teacher: Segmenter) -> Clip:
    """Return the first frames of a video with a teacher's maps, which are kept in a folder for the next run."""
    if not (path := folder / f"{video.parent.name}-{video.stem}.npz").exists():
        frames = list(teacher(frame for frame, _ in zip(open_frames(video), range(_MAX_FRAMES), strict=False)))
        masks = [probability_to_uint8(frame.probability) for frame in frames]
        folder.mkdir(parents=True, exist_ok=True)
        with atomic_path(path) as temporary, temporary.open("wb") as file:
            np.savez(file, images=[frame.image for frame in frames], masks=masks)
    with np.load(path) as file:
        return Clip(**file)


def create_examples(rng: np.random.Generator, clips: Sequence[Clip], sam: Sam2) -> list[TrackedExample]:
    """Fill one random interval, whose ends have the teacher's maps, and return some close-ups from it."""
    clip = _cut_interval(rng, clips, int(rng.integers(2, _MAX_LENGTH + 1)))
    if rng.random() < _COMPOSED:
        clip = _compose(rng, clip, _cut_interval(rng, clips, len(clip.images) - 1))
    if min(np.count_nonzero(mask > 127) for mask in clip.masks) < _MIN_AREA:
        return []
    frames, track = HeldFrames(cached_frames=4 * _MAX_LENGTH), Track([], {})
    for position, image in enumerate(clip.images):
        frames.add(position, Frame(position, np.ascontiguousarray(image), position, str(position)))

    def finish(position: int) -> FinishedFrame:
        probability = resize_map(probability_from_uint8(clip.masks[position]), *frames.map_shape(position))
        logits = np.log((probability + 1e-3) / (1 + 1e-3 - probability))
        return FinishedFrame(position, {track: logits}, logits.shape)

    recorder = _Recorder(rng, clip)
    filler = Filler(recorder, sam if rng.random() < _SMALL else None)
    for _ in filler(frames, finish(0), finish(len(clip.images) - 1)):
        pass
    return recorder.examples


class _Recorder(Detail):
    """Keeps what the detail network would get."""

    def __init__(self, rng: np.random.Generator, clip: Clip) -> None:
        self.examples: list[TrackedExample] = []
        self._rng, self._clip = rng, clip

    def draw_small(
        self, interpolator: Interpolator, before: Probability, after: Probability, rough: Probability
    ) -> Probability:
        self.examples += self._crop(interpolator, before, after, rough)
        return rough

    def draw_between(self, interpolator: Interpolator, before: Probability, after: Probability) -> Probability:
        rough = interpolator.draw_object(before, after)
        if self._rng.random() < 2 / (len(self._clip.images) - 2):  # neighboring frames are much alike
            self.examples += self._crop(interpolator, before, after, rough)
        return rough

    def _crop(
        self, interpolator: Interpolator, before: Probability, after: Probability, rough: Probability
    ) -> Iterator[TrackedExample]:
        frame, _, *links = interpolator.between
        known = list(zip((before, after), links, strict=True))
        truth = resize_map(probability_from_uint8(self._clip.masks[frame.index]), *rough.shape)
        for window, inputs in crop_close_ups(frame.decoded, rough, rough, SIDE, links, known):
            last = np.rint(127 * inputs["last"][0] + 127).astype(np.uint8)
            small, mask = (probability_to_uint8(resize_map(values[window], SIDE, SIDE)) for values in (rough, truth))
            yield TrackedExample(inputs["image"][0], small, inputs["cues"][0], last, float(inputs["share"][0]), mask)


def _cut_interval(rng: np.random.Generator, clips: Sequence[Clip], length: int) -> Clip:
    """Return so many steps of a random clip, forward or backward; a short clip goes forth and back."""
    images, masks = clips[int(rng.integers(len(clips)))]
    count, step = len(images), int(rng.choice((1, 1, 2)))
    start = int(rng.integers(max(count - step * length, 1)))
    way = np.r_[0:count, count - 2 : 0 : -1].take(start + step * np.arange(length + 1), mode="wrap")
    way = way[:: rng.choice((1, -1))]
    return Clip(images[way], masks[way])


def _compose(rng: np.random.Generator, front: Clip, behind: Clip) -> Clip:
    """Return the object of one clip as it moves and turns in front of another, over which the camera pans."""
    (height, width), count = behind.masks.shape[1:], len(front.images)
    size, side = np.array((width, height)), np.sqrt(width * height)
    x, y, *sides = cv2.boundingRect(front.masks.max(0) // 128)
    center = x + sides[0] / 2, y + sides[1] / 2
    scale = min(rng.uniform(0.35, 1.1) * side / max(*sides, 1), 1.4)
    place, angle = size * rng.uniform(0.35, 0.65, 2), rng.normal(0, 0.3)
    speed, pan = (rng.normal(0, side * rng.uniform(0, 0.025), 2) for _ in range(2))
    turn, growth = rng.normal(0, 0.05), rng.normal(0, 0.015)
    images, masks = [], []
    for time, image, mask, background in zip(np.arange(count) - count / 2, *front, behind.images, strict=True):
        matrix = similarity(angle + turn * time, scale * np.exp(growth * time), center, tuple(place + speed * time))
        camera = similarity(0, 1.2, tuple(size / 2), tuple(size / 2 + pan * time))
        masks.append(cv2.warpAffine(mask, matrix[:2], (width, height)))
        # SAM 2's maps are soft, and reach a little into the first background.
        weight = np.clip(masks[-1] / np.float32(100) - 0.9, 0, 1)
        layers = warp_image(image, matrix, (width, height)), warp_image(background, camera, (width, height))
        images.append(cv2.blendLinear(*layers, weight, 1 - weight))
    return Clip(np.array(images), np.array(masks))
