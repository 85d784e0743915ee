"""Shards: ranges of frames of a long video, segmented separately and merged to exactly the result of the whole.

The tracker reads what it needs of the whole video, and its maps of a frame do not depend on where it begins.

Without it, the stream remembers only a few frames. Each `ANCHOR_INTERVAL` frames, it restarts the key frames, their
temporal step and the networks, and it averages maps over two such intervals at most. So a shard is exact if it starts
reading two intervals before its own, which also covers the cuts and the backward flow, and reads `_LOOK_AHEAD` frames
beyond its end.
"""

import math
from dataclasses import dataclass

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.key_frames import MAX_KEY_DISTANCE, MAX_STEP

MIN_SHARD = 24
"""Fewest frames of a shard that users can ask for."""

# Up to the next key frame and its neighbor; then their flow, and as many for a flash that may be a cut.
_LOOK_AHEAD = 2 * (MAX_KEY_DISTANCE + MAX_STEP)


@dataclass(frozen=True)
class Shard:
    """A range of frames of a video. Positions count the segmented frames only, every `stride`-th."""

    start: int  # position of the first frame
    stop: int | None  # position after the last frame; None for the end of the video

    @property
    def needed(self) -> tuple[int, int | None]:
        """Start and stop of the frames on which its maps may depend, without the tracker."""
        start = max(self.start // ANCHOR_INTERVAL - 2, 0) * ANCHOR_INTERVAL
        return start, None if self.stop is None else self.stop + _LOOK_AHEAD


def split(frames: int, max_frames: int) -> list[Shard]:
    """Split a video of about this many frames into shards of about equal length, at most `max_frames`."""
    count = math.ceil(frames / max_frames)
    starts = [index * frames // count for index in range(count)]
    return [Shard(start, stop) for start, stop in zip(starts, [*starts[1:], None], strict=True)]
