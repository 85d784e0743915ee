"""Shards: ranges of frames of a long video, segmented separately and merged to exactly the result of the whole.

The map of a key frame depends on the maps of its neighbors, on the frame and on its flow, and the flow on the temporal
step, which `isomer.flow.select_key_frames` adapts from key frame to key frame. So all that a shard inherits from the
frames before it is that step and the position of the next key frame, and every `ANCHOR_INTERVAL`-th frame is a key
frame. Therefore a shard

1. is exact from its `seam` on, the anchor before its start, so that the key frame before its first frame is exact. It
   begins `WARM_UP` frames earlier, with an unknown step, and goes on `look_ahead` frames beyond its end, where its last
   maps and flows look;
2. records which frames the flow of each key frame connects. If a shard and its predecessor connect the frame at their
   seam to the same frame, they have the same step there: either a shot began since the warm-up, and the step with it,
   or enough of the shot lies before the seam for the step to be that distance;
3. is repaired if they do not: segmented again with its predecessor's step, until its flows connect the same frames as
   before.

The first shard is exact. If all seams agree, so is each next one.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from itertools import pairwise

import numpy as np
from numpy.typing import NDArray

from isomer.flow import ANCHOR_INTERVAL, FlowEstimator
from isomer.media import Frame

WARM_UP = 2 * ANCHOR_INTERVAL
"""Frames before a seam: a multiple of `ANCHOR_INTERVAL`, long enough to reach any step. More make repairs rarer."""


def look_ahead(max_step: int, key_interval: int) -> int:
    """Return how many frames a shard reads beyond its end, for these options of `isomer.Segmenter`.

    They are the first frame of its successor, those to the next key frame, and those that its flow may lead to.
    """
    return key_interval + max_step + 1


@dataclass(frozen=True)
class Shard:
    """A range of frames of a video. Positions count the segmented frames only, every `stride`-th."""

    start: int  # position of the first frame
    stop: int | None  # position after the last frame; None for the end of the video
    step: int | None = None  # temporal step at the seam, for repairs only

    @property
    def seam(self) -> int:
        """Position from which on the results are exact; they are written from `start` on."""
        return max(0, self.start - ANCHOR_INTERVAL)


def split(frames: int, max_frames: int) -> list[Shard]:
    """Split a video into shards of equal length (to within `ANCHOR_INTERVAL`) that begin at anchors.

    Args:
        frames: Approximate number of frames of the video.
        max_frames: Maximum number of frames of a shard.
    """
    anchors = math.ceil(frames / ANCHOR_INTERVAL)
    count = math.ceil(anchors / (max_frames // ANCHOR_INTERVAL))
    starts = [index * anchors // count * ANCHOR_INTERVAL for index in range(count)]
    return [Shard(start, stop) for start, stop in zip(starts, [*starts[1:], None], strict=True)]


class ShardBoundaries:
    """The shards of one video, in order and without gaps, and whether each continues its predecessor."""

    def __init__(self, shards: list[Shard]) -> None:
        self.shards = shards
        self._pairs: dict[int, list[int]] = {}
        self._missing = {shard.start for shard in shards}

    def add(self, shard: Shard, pairs: list[int]) -> None:
        """Add the recorded flow of a shard: `RecordingFlow.pair` from its seam to the first frame of its successor."""
        self._pairs[shard.start] = pairs
        self._missing.discard(shard.start)

    @property
    def complete(self) -> bool:
        """Whether all shards were added."""
        return not self._missing

    def repairs(self) -> list[Shard]:
        """Return the shards that do not continue their predecessors. They have to be segmented and added again."""
        repairs = []
        for before, after in pairwise(self.shards):
            left = _at(self._pairs[before.start], after.seam - before.seam)
            right = _at(self._pairs[after.start], 0)
            if left != right:
                repairs.append(replace(after, step=abs(left)))
        self._missing = {shard.start for shard in repairs}
        return repairs


def _at(pairs: list[int], index: int) -> int:
    return pairs[index] if index < len(pairs) else 0


class RecordingFlow:
    """A `FlowEstimator` that records which frames it connects, and can lead the key frames to a temporal step.

    Args:
        estimate: Estimator of the flow.
        key_interval: Maximum distance of key frames. An `ANCHOR_INTERVAL` has room for as many of them as it takes to
            double a step of 1 up to the largest one.
    """

    takes_small_frames = True  # as the estimators that have a name; see `isomer.segment.parking`

    def __init__(self, estimate: FlowEstimator, key_interval: int) -> None:
        self._estimate = estimate
        self._key_interval = key_interval
        self.begin()

    def begin(self, start: int = 0, step: int | None = None, stride: int = 1) -> None:
        """Start a video or a shard.

        Args:
            start: Index of the first frame whose results count.
            step: Temporal step to reach at `start`: frames before it get a made-up flow. None for real flow.
            stride: Distance of the segmented frames.
        """
        self._targets: dict[int, int] = {}
        self._start = start
        self._step = step
        self._stride = stride

    def __call__(self, source: Frame, target: Frame) -> NDArray[np.float32]:
        """Return the flow from `source` to `target`; see `FlowEstimator`."""
        if self._step is not None and source.index < self._start:
            # The step is halved where everything moves, and doubled where nothing does. Without motion the next key
            # frame is as far away as possible, otherwise it is the next frame.
            doublings = math.ceil(math.log2(self._step))
            is_still = source.index >= self._start - doublings * self._key_interval * self._stride
            return np.full((16, 16, 2), 0 if is_still else 16, np.float32)
        self._targets.setdefault(source.index, target.index)  # with several views, backward flow follows
        return self._estimate(source, target)

    def pair(self, frame: Frame) -> int:
        """Return the signed distance, in positions, to the frame that the flow of a frame leads to; 0 without flow."""
        return (self._targets.get(frame.index, frame.index) - frame.index) // self._stride
