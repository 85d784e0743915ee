"""Waiting for another thread or process. What never comes fails its test, and the other tests go on."""

from collections.abc import Callable, Iterator
from time import monotonic, sleep  # by name, so that no stand-in for the clock replaces them

import pytest

_PATIENCE = 300  # seconds; so long that a slow machine fails no test


def attempts(pause: float = 0.02) -> Iterator[None]:
    """Yield with pauses of this many seconds, and fail if the loop over them is never left."""
    end = monotonic() + _PATIENCE
    while monotonic() < end:
        yield
        sleep(pause)
    pytest.fail(f"still waiting after {_PATIENCE} seconds")


def wait_until[Value](condition: Callable[[], Value], pause: float = 0.05) -> Value:
    """Return the first true value of a function."""
    return next(filter(None, (condition() for _ in attempts(pause))))
