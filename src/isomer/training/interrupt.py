"""Handling of Ctrl-C, SIGTERM and a closed terminal: the loop stops after the current step."""

import signal
from types import FrameType

from isomer.system.processes import STOP_SIGNALS


class StopRequest:
    """Context in which the first of `STOP_SIGNALS` only sets `is_set`. Ignored signals (nohup) stay ignored."""

    def __init__(self) -> None:
        self.is_set = False

    def __enter__(self) -> StopRequest:
        signals = [number for number in STOP_SIGNALS if signal.getsignal(number) is not signal.SIG_IGN]
        self._previous_handlers = {number: signal.signal(number, self._set) for number in signals}
        return self

    def __exit__(self, *_: object) -> None:
        self._restore()

    def _set(self, number: int, frame: FrameType | None) -> None:
        self.is_set = True
        self._restore()

    def _restore(self) -> None:
        for number, handler in self._previous_handlers.items():
            signal.signal(number, handler)
