"""Arrays of a frame's size that are computed at their first use."""

import zlib
from abc import ABC, abstractmethod
from collections.abc import Callable
from typing import Any

import numpy as np
from numpy.typing import NDArray


class LazyArray[Value: np.generic](ABC):
    """Compact data, such as YUV planes or 8-bit alpha, from which a `lazy_field` computes its array."""

    _array: NDArray[Value] | None = None
    _checksum = 0

    @abstractmethod
    def compute(self) -> NDArray[Value]:
        """Return the array, contiguous."""

    @property
    def array(self) -> NDArray[Value]:
        """The array, the same one each time."""
        if self._array is None:
            array = self.compute()
            self._checksum, self._array = zlib.crc32(array.data), array
        return self._array

    @property
    def is_edited(self) -> bool:
        """Whether a user has written into `array`, so that the compact data is out of date."""
        return self._array is not None and zlib.crc32(self._array.data) != self._checksum


def lazy_field(name: str, compute: Callable[[Any], object] | None = None) -> Any:
    """Return a property for a field of a dataclass, which stores an array or a `LazyArray` and returns the array.

    If the field stores None, `compute` returns the array, given the instance.
    """

    def get(instance: object) -> object:
        value = vars(instance)[name]
        if value is None and compute:
            return compute(instance)
        return value.array if isinstance(value, LazyArray) else value

    def store(instance: object, value: object) -> None:
        vars(instance)[name] = value

    return property(get, store)
