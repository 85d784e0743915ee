"""Shards: ranges of frames of a long video, segmented separately and merged to exactly the result of the whole.

The memory of the stream is bounded. At every anchor the key frames, their temporal step and the networks start anew,
and an average has no map from before the anchor before the last. So a shard is exact if it reads from one anchor
earlier still, for the cuts and the flow to earlier frames, and beyond its end as far as its last maps look.
"""

from __future__ import annotations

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
        """Start and stop of the frames on which its maps depend."""
        start = max(self.start // ANCHOR_INTERVAL - 2, 0) * ANCHOR_INTERVAL
        return start, None if self.stop is None else self.stop + _LOOK_AHEAD


def split(frames: int, max_frames: int) -> list[Shard]:
    """Split a video into shards of about equal length.

    Args:
        frames: Approximate number of frames of the video.
        max_frames: Maximum number of frames of a shard.
    """
    count = math.ceil(frames / max_frames)
    starts = [index * frames // count for index in range(count)]
    return [Shard(start, stop) for start, stop in zip(starts, [*starts[1:], None], strict=True)]
