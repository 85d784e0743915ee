"""A cache for slow results that several threads may ask for at the same time."""

from collections.abc import Callable, Hashable
from functools import lru_cache
from threading import Lock


class Once[Value]:
    """A value that only the first of several threads computes, while the others wait for it."""

    def __init__(self) -> None:
        self._lock, self._values = Lock(), list[Value]()

    def get(self, compute: Callable[[], Value]) -> Value:
        """Return the value; the function runs only if there is none yet."""
        with self._lock:
            if not self._values:
                self._values.append(compute())
            return self._values[0]


class RecentValues[Value]:
    """The values of the `size` keys that were used last."""

    def __init__(self, size: int) -> None:
        self._find_slot = lru_cache(size)(lambda _: Once[Value]())

    def get(self, key: Hashable, compute: Callable[[], Value]) -> Value:
        """Return the value of a key; the function runs only if there is none."""
        return self._find_slot(key).get(compute)
