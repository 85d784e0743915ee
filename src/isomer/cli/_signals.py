"""Signals that end a command: like Ctrl-C, they leave no partial files."""

import signal
import threading
from types import FrameType

_SIGNALS = [getattr(signal, name) for name in ("SIGTERM", "SIGHUP") if hasattr(signal, name)]


class TerminationHandler:
    """Context manager in which the first SIGTERM or SIGHUP raises KeyboardInterrupt, as Ctrl-C does.

    Later ones, which schedulers send, are ignored while the command removes partial files. Signals that are ignored
    (nohup) or have another handler stay as they are.
    """

    def __init__(self) -> None:
        self.signal = signal.SIGINT
        self._handled: list[signal.Signals] = []

    def __enter__(self) -> TerminationHandler:
        if threading.current_thread() is threading.main_thread():  # only that one can handle signals
            self._handled = [number for number in _SIGNALS if signal.getsignal(number) is signal.SIG_DFL]
        for number in self._handled:
            signal.signal(number, self._interrupt)
        return self

    def __exit__(self, *_: object) -> None:
        for number in self._handled:
            signal.signal(number, signal.SIG_DFL)

    def _interrupt(self, number: int, frame: FrameType | None) -> None:
        for handled in self._handled:
            signal.signal(handled, signal.SIG_IGN)
        self.signal = signal.Signals(number)
        raise KeyboardInterrupt
