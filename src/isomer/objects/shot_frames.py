"""The frames that corrections may change, shot by shot."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.flow.key_frames import split_into_shots
from isomer.media import Frame
from isomer.media.images.resize import resize_image
from isomer.objects.change_model import Keys
from isomer.objects.mask_corrector import FrameFeatures, load_corrector, resize_frame
from isomer.objects.tracked_object import FrameTime

REACH = 600
"""Maximum distance in frames from a correction to a frame that it changes, which limits memory and time."""
FLOW_SIDE = 192
"""Short side in pixels of the images on which the optical flow is estimated."""
_KEY_INTERVAL = 6  # maximum distance in frames between two key frames


class Scene(NamedTuple):
    """A frame of a shot."""

    position: int  # position of the frame in the video
    frame: Frame  # the frame with a small image, for the optical flow
    image: NDArray[np.uint8] | None  # input of the network on key frames, else None


class Shot(NamedTuple):
    """The frames of a shot; the first, the last and the corrected ones are key frames."""

    scenes: list[Scene]
    keys: dict[int, Keys]  # of the key frames, by position
    features: dict[int, FrameFeatures]  # of the corrected frames


def find_affected_frames(positions: Iterable[int], count: int, reach: int = REACH) -> list[int]:
    """Return the positions of the frames, of `count`, that corrections at some positions may change."""
    reached = {other for position in positions for other in range(position - reach, position + reach + 1)}
    return sorted(reached & set(range(count)))


class ShotReader:
    """Reads the frames around corrected ones, and keeps them with their features for the next correction.

    Args:
        read_frames: Reads frames of the video in order, at least those at the given positions.
    """

    def __init__(self, read_frames: Callable[[Collection[int]], Iterable[Frame]]) -> None:
        self.read_frames = read_frames
        self._scenes: dict[int, Scene] = {}
        self._keys: dict[int, Keys] = {}
        self._features: dict[int, FrameFeatures] = {}  # of corrected frames
        self._cuts: set[int] = set()  # positions of the frames after them

    def read(self, times: Sequence[FrameTime], corrected: Collection[int]) -> list[Shot]:
        """Return the shots with the frames at some positions, as far as corrections reach."""
        affected = set(find_affected_frames(corrected, len(times)))
        for kept, needed in (self._scenes, affected), (self._keys, affected), (self._features, corrected):
            for position in kept.keys() - needed:
                del kept[position]

        def starts_shot(position: int) -> bool:
            return position in self._cuts or not {position - 1, position} <= affected

        def is_key(position: int) -> bool:
            return (
                position % _KEY_INTERVAL == 0
                or position in corrected
                or starts_shot(position)
                or starts_shot(position + 1)
            )

        missing = affected.intersection(find_affected_frames(affected - self._scenes.keys(), len(times), reach=1))
        missing |= {position for position, _, image in self._scenes.values() if image is None and is_key(position)}
        if missing:
            self._scenes |= {
                position: Scene(position, _shrink(frame), resize_frame(frame.image) if is_key(position) else None)
                for position, frame in self._read_with_cuts(times, missing)
            }
        runs: list[list[Scene]] = []
        for position, scene in sorted(self._scenes.items()):
            if starts_shot(position):
                runs.append([])
            runs[-1].append(scene if is_key(position) else scene._replace(image=None))
        return [self._add_features(run, corrected) for run in runs if any(scene.position in corrected for scene in run)]

    def _read_with_cuts(self, times: Sequence[FrameTime], wanted: set[int]) -> Iterator[tuple[int, Frame]]:
        """Yield frames with their positions, each once it is known whether a cut follows."""
        positions = {times[position].index: position for position in wanted}
        frames = (frame for frame in self.read_frames(sorted(wanted)) if frame.index in positions)
        numbered = ((shot, positions[frame.index], frame) for shot, _, frame in split_into_shots(frames))
        shot, position, frame = next(numbered)
        for following in numbered:
            if following[:2] == (shot + 1, position + 1):
                self._cuts.add(position + 1)
            yield position, frame
            shot, position, frame = following
        yield position, frame

    def _add_features(self, scenes: list[Scene], corrected: Collection[int]) -> Shot:
        images = {position: image for position, _, image in scenes if image is not None}
        for position, image in images.items():
            if position not in (self._features if position in corrected else self._keys):
                features = load_corrector().read_frame(image)
                self._keys[position] = features.keys.copy()
                if position in corrected:
                    self._features[position] = features
        return Shot(scenes, {position: self._keys[position] for position in images}, self._features)


def _shrink(frame: Frame) -> Frame:
    height, width = frame.image.shape[:2]
    scale = min(FLOW_SIDE / min(height, width), 1)
    image = resize_image(frame.image, (round(width * scale), round(height * scale)))
    return replace(frame, image=image, load_image16=None)
