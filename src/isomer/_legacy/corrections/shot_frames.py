"""The frames that corrections may change, shot by shot."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer._legacy.corrections.change_model import Keys
from isomer._legacy.corrections.mask_corrector import FrameFeatures, load_corrector, resize_frame
from isomer._legacy.cuts import split_into_shots
from isomer.media import Frame
from isomer.media.images.resize import resize_image
from isomer.objects.tracked_object import FrameTime
from isomer.system.spool import Spool

_REACH = 600  # maximum distance in frames from a correction to a frame that it changes; it limits memory and time
FLOW_SIDE = 192
"""Short side in pixels of the images on which the optical flow is estimated."""
_KEY_INTERVAL = 6  # maximum distance in frames between two key frames


class ShotFrame(NamedTuple):
    """A frame of a shot; its images are in a temporary file."""

    position: int  # position of the frame in the video
    read_small: Callable[[], NDArray[np.uint8]]  # reads the image for the optical flow
    read_input: Callable[[], NDArray[np.uint8]] | None  # reads the input of the network; only key frames have one

    def to_frame(self) -> Frame:
        """Return a frame with the small image."""
        return Frame(self.position, self.read_small(), 0.0, "")


class Shot(NamedTuple):
    """The frames of a shot; the first, the last and the corrected ones are key frames."""

    frames: list[ShotFrame]
    keys: dict[int, Keys]  # of the key frames, by position
    features: dict[int, FrameFeatures]  # of the corrected frames


def find_affected_frames(positions: Iterable[int], count: int, reach: int = _REACH) -> list[int]:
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
        self._images = Spool(np.uint8, compress=False)  # in memory they would take 400 MB for each correction
        self._stored_keys = Spool(np.float32, compress=False)
        self._frames: dict[int, ShotFrame] = {}
        self._read_keys: dict[int, Callable[[], Keys]] = {}
        self._features: dict[int, FrameFeatures] = {}  # of corrected frames
        self._cuts: set[int] = set()  # positions of the frames after them

    def read(self, times: Sequence[FrameTime], corrected: Collection[int]) -> list[list[ShotFrame]]:
        """Return the frames of the shots with some positions, as far as corrections reach."""
        affected = set(find_affected_frames(corrected, len(times)))
        for kept, needed in (self._frames, affected), (self._features, corrected):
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

        missing = affected.intersection(find_affected_frames(affected - self._frames.keys(), len(times), reach=1))
        missing |= {position for position, frame in self._frames.items() if not frame.read_input and is_key(position)}
        if missing:
            self._frames |= {
                position: self._store(position, frame.image, is_key(position))
                for position, frame in self._read_with_cuts(times, missing)
            }
        shots: list[list[ShotFrame]] = []
        for position, frame in sorted(self._frames.items()):
            if starts_shot(position):
                shots.append([])
            shots[-1].append(frame if is_key(position) else frame._replace(read_input=None))
        return [shot for shot in shots if any(frame.position in corrected for frame in shot)]

    def add_features(self, frames: list[ShotFrame], corrected: Collection[int]) -> Shot:
        """Return a shot of `read` with the features of its key frames."""
        inputs = {frame.position: frame.read_input for frame in frames if frame.read_input}
        for position, read_input in inputs.items():
            if position not in (self._features if position in corrected else self._read_keys):
                features = load_corrector().read_frame(read_input())
                self._read_keys[position] = self._stored_keys.append(features.keys)
                if position in corrected:
                    self._features[position] = features
        return Shot(frames, {position: self._read_keys[position]() for position in inputs}, self._features)

    def _read_with_cuts(self, times: Sequence[FrameTime], wanted: set[int]) -> Iterator[tuple[int, Frame]]:
        """Yield frames with their positions, each once it is known whether a cut follows."""
        positions = {times[position].index: position for position in wanted}
        frames = (frame for frame in self.read_frames(sorted(wanted)) if frame.index in positions)
        numbered = ((shot, positions[frame.index], frame) for shot, frame in split_into_shots(frames))
        shot, position, frame = next(numbered)
        for following in numbered:
            if following[:2] == (shot + 1, position + 1):
                self._cuts.add(position + 1)
            yield position, frame
            shot, position, frame = following
        yield position, frame

    def _store(self, position: int, image: NDArray[np.uint8], is_key: bool) -> ShotFrame:
        height, width = image.shape[:2]
        scale = min(FLOW_SIDE / min(height, width), 1)
        read_small = self._images.append(resize_image(image, (round(width * scale), round(height * scale))))
        return ShotFrame(position, read_small, self._images.append(resize_frame(image)) if is_key else None)
