"""The time for more key frames than every shot gets. Without a bound, fast videos would take many times as long."""

from collections.abc import Sequence
from functools import partial

from isomer.objects.rules import KeyFramePace
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.track import Track

_OBJECT_COST = 0.4  # time of finding one object in a key frame, as a fraction of that of SAM 2's encoder


class Budget:
    """The time that the tracker of a group may still take, in runs of SAM 2's encoder.

    It grows with every frame, and lasts over cuts. The less is left, the more urgent a key frame has to be, so that the
    worst gaps get theirs also late in a video. Where the first object comes or the last one goes, the flow has nothing
    to carry, so that has savings of its own.
    """

    def __init__(self, pace: KeyFramePace, key_interval: int) -> None:
        self._max_savings = pace.max_savings
        self._savings = dict.fromkeys((False, True), pace.max_savings)  # by whether they are for coming and going
        self._allowance = pace.allowance / key_interval  # a short interval asks for more key frames

    def add_frame(self) -> None:
        """Add the time of one frame."""
        self._savings = {use: min(time + self._allowance, self._max_savings) for use, time in self._savings.items()}

    def spend(self, tracks: Sequence[Track], urgency: float, *, comes_or_goes: bool = False) -> bool:
        """Pay for a key frame if it is urgent enough, and return whether it is paid. Full savings pay from 1 on."""
        cost, savings = 1 + _OBJECT_COST * max(len(tracks), 1), self._savings[comes_or_goes]
        if savings < cost or urgency * savings < self._max_savings:
            return False
        self._savings[comes_or_goes] -= cost
        return True

    def add_key_frames(self, tracker: KeyFrameTracker, tracks: Sequence[Track], start: int, end: int) -> list[int]:
        """Divide an interval as far as the time allows; see `KeyFrameTracker.add_key_frames`."""
        at_start, at_end = (any(position in track.logits for track in tracks) for position in (start, end))
        spend = partial(self.spend, tracks, comes_or_goes=at_start != at_end)
        return tracker.add_key_frames(tracks, start, end, spend)
