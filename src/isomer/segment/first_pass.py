"""The first of several passes over a video: it learns what the main object looks like."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator
from types import TracebackType

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Probability, remove_regions
from isomer.media import Frame
from isomer.runtime import Runtime
from isomer.segment.appearance import AppearanceModel
from isomer.segment.key_frames import KeyFrame
from isomer.segment.network_input import PreparedFrame
from isomer.segment.third_pass import redraw_main_object
from isomer.spool import Spool, probability_from_uint8, probability_to_uint8


class FirstPass:
    """Results of the first pass, for the later ones; a context manager.

    Attributes:
        features: Appearance features of the key frames that `learn` has yet to see; the pass appends them.
    """

    def __init__(self) -> None:
        self.features: deque[NDArray[np.float32]] = deque()
        self._appearance = AppearanceModel()
        self._maps, self._redrawn = Spool(np.uint8), Spool(np.uint8)
        self._roles: list[tuple[bool, bool]] = []  # `is_key` and `starts_shot` of every frame

    def __enter__(self) -> FirstPass:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._maps.__exit__(kind, error, trace)
        self._redrawn.__exit__(kind, error, trace)

    def record(self, frames: Iterable[PreparedFrame]) -> Iterator[PreparedFrame]:
        """Yield the frames and remember which are key frames, for `replay`."""
        for prepared in frames:
            self._roles.append((prepared.is_key, prepared.starts_shot))
            yield prepared

    def learn(self, key_frames: Iterable[tuple[KeyFrame, Probability]]) -> None:
        """Store the maps of the key frames and learn from them what the main object looks like."""
        for key_frame, probability in key_frames:
            flow = key_frame.interval.backward.flow if key_frame.interval else None
            stored = probability_to_uint8(probability)
            self._maps.append(stored)
            self._appearance.add(probability_from_uint8(stored), self.features.popleft(), flow)

    def replay(self, frames: Iterable[Frame]) -> Iterator[PreparedFrame]:
        """Yield the same frames of a later pass, with the same key frames and without network inputs."""
        for frame, (is_key, starts_shot) in zip(frames, self._roles, strict=True):
            yield PreparedFrame(frame, is_key, starts_shot, None)

    def cleaned_maps(self) -> Iterator[Probability]:
        """Yield the probability maps of the key frames without regions that do not resemble the main object."""
        return map(remove_regions, map(probability_from_uint8, self._maps), self._appearance.regions_to_remove())

    def redrawn_maps(self, frames: Iterable[Frame], runtime: Runtime) -> Iterator[Probability]:
        """Return the `cleaned_maps` after the tracker has redrawn the main object; it reads all frames at once."""
        images = (prepared.frame.image for prepared in self.replay(frames) if prepared.is_key)
        starts_shot = [starts_shot for is_key, starts_shot in self._roles if is_key]
        key_interval = 1 if len(starts_shot) == len(self._roles) else 2  # 1: every frame was asked for
        key_frames = zip(images, self.cleaned_maps(), strict=True)
        for probability in redraw_main_object(key_frames, starts_shot, key_interval, runtime):
            self._redrawn.append(probability_to_uint8(probability))
        next(key_frames, None)  # there are no more, but readers report a damaged file at their end
        return map(probability_from_uint8, self._redrawn)
