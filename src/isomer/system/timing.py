"""Marks of the pipeline's stages, for `isomer benchmark`; outside `record_stages`, they do nothing."""

import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar

# While stages are recorded: the seconds of each run by stage, and for each running stage those of the stages within it.
_record: ContextVar[tuple[dict[str, list[float]], list[float]] | None] = ContextVar("stages", default=None)


@contextmanager
def record_stages() -> Iterator[dict[str, list[float]]]:
    """Collect the seconds of each run of each stage in this thread, without those of the stages that it calls."""
    times = defaultdict[str, list[float]](list)
    token = _record.set((times, [0.0]))
    try:
        yield times
    finally:
        _record.reset(token)


@contextmanager
def timed(stage: str) -> Iterator[None]:
    """Mark a block or, as a decorator, a function as one run of a stage."""
    if (record := _record.get()) is None:
        yield
        return
    times, inner = record
    inner.append(0.0)
    start = time.perf_counter()
    try:
        yield
        times[stage].append(time.perf_counter() - start - inner[-1])  # not at the end of an iterator, which raises
    finally:
        inner.pop()
        inner[-1] += time.perf_counter() - start


def timed_items[T](stage: str, items: Iterator[T]) -> Iterator[T]:
    """Mark the computation of each item as one run of a stage."""

    def time_each() -> Iterator[T]:
        with suppress(StopIteration):
            while True:
                with timed(stage):
                    item = next(items)
                yield item

    return items if _record.get() is None else time_each()
