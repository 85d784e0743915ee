"""A list of the warnings of a run, for summaries and for clients, who do not see standard error."""

import logging
import warnings
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from contextvars import ContextVar
from typing import Any

type _Records = tuple[list[Warning], ...]

_own: ContextVar[_Records] = ContextVar("lists for the warnings of this run", default=())
_running: dict[int, list[Warning]] = {}  # the lists of all runs of this process, by their `id`


@contextmanager
def record_warnings() -> Iterator[list[Warning]]:
    """Yield a list that gets each different warning for the user, whether it is issued or logged.

    The warnings are still shown. Those that the filters of `warnings` or the level of the log hold back are left out,
    and so are those of runs in other threads.
    """
    # The hook stays, since `catch_warnings` would take it away from a run in another thread.
    if not isinstance(warnings.showwarning, _RecordingHook):
        warnings.showwarning = _RecordingHook(warnings.showwarning)
    # This is Python's own default, but setting it lets a warning come again that an earlier run has given.
    warnings.filterwarnings("default", category=UserWarning, append=True)
    log = logging.getLogger("isomer")
    handlers: list[logging.Handler] = [_RecordingHandler(logging.WARNING)]
    if logging.lastResort and not log.hasHandlers():  # it prints only as long as there is no other
        handlers.append(logging.lastResort)
    recorded: list[Warning] = []
    with ExitStack() as stack:
        for handler in handlers:
            log.addHandler(handler)
            stack.callback(log.removeHandler, handler)
        _running[id(recorded)] = recorded
        stack.callback(_running.pop, id(recorded))
        stack.callback(_own.reset, _own.set((*_own.get(), recorded)))
        yield recorded


@contextmanager
def capture_warnings() -> Iterator[list[Warning]]:
    """Record the warnings of a worker's task in place of showing them. The caller passes them on."""
    token = _own.set(())
    try:
        with warnings.catch_warnings(record=True):
            warnings.simplefilter("always")
            with record_warnings() as recorded:
                yield recorded
    finally:
        _own.reset(token)


def _record(warning: Warning) -> None:
    # A thread of a pool does not know the run that it works for.
    for recorded in _own.get() or tuple(_running.values()):
        if str(warning) not in map(str, recorded):
            recorded.append(warning)


class _RecordingHook:
    def __init__(self, show: Callable[..., None]) -> None:
        self._show = show

    def __call__(self, message: Warning | str, *details: Any, **named: Any) -> None:
        if isinstance(message, UserWarning):
            _record(message)
        self._show(message, *details, **named)


class _RecordingHandler(logging.Handler):
    def emit(self, record: logging.LogRecord) -> None:
        _record(UserWarning(record.getMessage()))
