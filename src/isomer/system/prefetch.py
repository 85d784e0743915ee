"""Pipeline stages that work ahead, each in a thread of its own."""

import atexit
from collections.abc import Callable, Generator, Iterable, Iterator
from concurrent.futures import CancelledError, Future, ThreadPoolExecutor
from contextlib import ExitStack, closing
from contextvars import copy_context
from queue import SimpleQueue
from threading import Event, Semaphore, Thread, local

from isomer.errors import ArgumentError

_EXIT_SECONDS = 5
"""How long the end of the interpreter waits for the item in progress."""
_START_SECONDS = 1
"""How long the end of a stream waits for its thread to start."""
_NO_THREADS = "cannot start more threads; use ahead=0"


class _StageState(local):
    stops: tuple[Event, ...] = ()  # of the stage of this thread, and of those that wait for it


_state = _StageState()


def check_stop() -> None:
    """Raise CancelledError in a stage whose items nobody waits for; for stages that take seconds for one item."""
    if any(stop.is_set() for stop in _state.stops):
        raise CancelledError


class Stages(ExitStack):
    """Stages of one pipeline; leaving the context ends their threads.

    Args:
        ahead: Number of items that each stage prepares in advance; 0 for no threads.
    """

    def __init__(self, ahead: int) -> None:
        super().__init__()
        self.ahead = ahead

    def prefetch[T](self, items: Iterable[T], ahead: int | None = None) -> Iterator[T]:
        """Add a stage that prepares the items; `ahead` replaces that of the pipeline."""
        return self.enter_context(closing(prefetch(items, self.ahead if ahead is None else ahead)))

    def map[T, U](self, function: Callable[[T], U], items: Iterable[T], workers: int) -> Iterator[U]:
        """Add a stage that applies a function to several items at once, and returns the results in order.

        The items come from a thread of their own, which waits while all workers are busy or their results unread.
        """
        if not self.ahead or workers == 1:
            return map(function, items)
        stopped, executor = Event(), ThreadPoolExecutor(workers, "isomer-worker")
        self.callback(executor.shutdown, cancel_futures=True)
        self.callback(stopped.set)

        def work(stops: tuple[Event, ...], item: T) -> U:
            _state.stops = (*stops, stopped)
            return function(item)

        def submit(item: T) -> Future[U]:
            try:
                return executor.submit(copy_context().run, work, _state.stops, item)
            except RuntimeError as error:
                raise ArgumentError("ahead", self.ahead, _NO_THREADS) from error

        return map(Future.result, self.prefetch(map(submit, items), workers))


def prefetch[T](items: Iterable[T], ahead: int = 2) -> Generator[T]:
    """Yield the items, which a thread prepares in advance.

    An exception of `items` is raised in the place of its item. Closing the generator ends the thread and closes
    `items`.

    Args:
        items: Items to yield; only the thread iterates over them.
        ahead: Number of items prepared in advance; 0 for no thread.

    Raises:
        ArgumentError: The system cannot start another thread.
    """
    if ahead == 0:
        yield from items
        return
    results: SimpleQueue[tuple[T] | BaseException | None] = SimpleQueue()  # an item, an error, or None at the end
    free_places = Semaphore(ahead)
    started, stopped = Event(), Event()
    stops = (*_state.stops, stopped)

    def work() -> None:
        _state.stops = stops
        started.set()
        iterator = iter(items)
        try:
            while free_places.acquire() and not stopped.is_set():
                results.put((next(iterator),))
        except StopIteration:
            pass
        except BaseException as error:
            results.put(error)
        finally:
            results.put(None)
            if isinstance(iterator, Generator):
                iterator.close()

    def stop(timeout: float | None = None) -> None:
        stopped.set()
        free_places.release()
        if started.wait(_START_SECONDS):  # a signal can end `thread.start()` before the thread runs
            thread.join(timeout)

    thread = Thread(target=copy_context().run, args=[work], name="isomer-prefetch", daemon=True)
    atexit.register(stop, _EXIT_SECONDS)  # native code must not run while the interpreter ends
    try:
        try:
            thread.start()
        except RuntimeError as error:
            raise ArgumentError("ahead", ahead, _NO_THREADS) from error
        while (result := results.get()) is not None:
            if isinstance(result, BaseException):
                raise result
            free_places.release()
            yield result[0]
            del result  # it may be large
    finally:
        atexit.unregister(stop)
        stop()
