"""Shards: ranges of frames of a long video, segmented separately and merged to exactly the result of the whole.

The stream remembers only a few frames. At every anchor (each `ANCHOR_INTERVAL` frames), it restarts the key frames,
their temporal step and the networks, and it averages maps over the last two anchors at most. So a shard is exact if it
starts reading two anchors before its own, which also covers the cuts and the backward flow, and reads `_LOOK_AHEAD`
frames beyond its end.

The tracker may restart only every `RESTART_INTERVAL` frames, and does so only if that loses no object. Tracked shards
begin at those frames. If the tracker does not restart at the end of a shard, that shard continues to the next restart,
and the shards that it has covered are skipped.
"""

import math
from dataclasses import dataclass

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.key_frames import MAX_KEY_DISTANCE, MAX_STEP
from isomer.objects.tracking.tracked_frames import RESTART_INTERVAL

MIN_SHARD = 24
"""Fewest frames of a shard that users can ask for."""

# Up to the next key frame and its neighbor; then their flow, and as many for a flash that may be a cut.
_LOOK_AHEAD = 2 * (MAX_KEY_DISTANCE + MAX_STEP)


@dataclass(frozen=True)
class Shard:
    """A range of frames of a video. Positions count the segmented frames only, every `stride`-th."""

    start: int  # position of the first frame
    stop: int | None  # position after the last frame; None for the end of the video
    is_tracked: bool = False  # whether the tracker draws its maps
    last_start: int = 0  # position at which the last shard of the video starts

    @property
    def needed(self) -> tuple[int, int | None]:
        """Start and stop of the frames on which its maps may depend."""
        first = self.start - self.start % RESTART_INTERVAL if self.is_tracked else self.start
        start = max(first // ANCHOR_INTERVAL - 2, 0) * ANCHOR_INTERVAL
        return start, None if self.stop is None or self.is_tracked else self.stop + _LOOK_AHEAD

    def ends_before(self, position: int, is_restart: bool) -> bool:
        """Whether the next shard takes over at this position; see `FrameMaps.is_restart`."""
        if self.stop is None or not self.is_tracked:
            return position == self.stop
        return is_restart and position in range(self.stop, self.last_start + 1, self.stop - self.start)


def split(frames: int, max_frames: int, is_tracked: bool = False) -> list[Shard]:
    """Split a video of about this many frames into shards of about equal length, at most `max_frames`.

    If the tracker draws the maps, a shard has one `RESTART_INTERVAL` or several.
    """
    count = math.ceil(frames / max_frames)
    starts = [index * frames // count for index in range(count)]
    if is_tracked:
        starts = list(range(0, frames, max(max_frames // RESTART_INTERVAL, 1) * RESTART_INTERVAL))
    return [Shard(start, stop, is_tracked, starts[-1]) for start, stop in zip(starts, [*starts[1:], None], strict=True)]
