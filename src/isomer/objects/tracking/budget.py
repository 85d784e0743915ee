"""The time for more key frames than every shot gets. Without a bound, fast videos would take many times as long."""

from __future__ import annotations

from isomer.objects.rules import TRACKING
from isomer.objects.tracking.group import ObjectGroup

_OBJECT_COST = 0.4  # time of finding one object in a key frame, as a fraction of that of SAM 2's encoder


class Budget:
    """The time that a group's tracker may still take, in runs of SAM 2's encoder. It grows with every frame.

    The less is left, the more urgent a key frame has to be, so that the worst gaps get theirs also late in a shot.
    """

    def __init__(self, group: ObjectGroup, key_interval: int) -> None:
        self._group, self._savings = group, TRACKING.max_savings
        self._allowance = TRACKING.allowance / key_interval  # a short interval asks for more key frames

    def add_frame(self) -> None:
        """Add the time of one frame."""
        self._savings = min(self._savings + self._allowance, TRACKING.max_savings)

    def spend(self, urgency: float) -> bool:
        """Pay for a key frame if it is urgent enough, and return whether it is paid. Full savings pay from 1 on."""
        cost = 1 + _OBJECT_COST * max(len(self._group.tracks), 1)
        if self._savings < cost or urgency * self._savings < TRACKING.max_savings:
            return False
        self._savings -= cost
        return True
