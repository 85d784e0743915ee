"""Simulates threads that compute and wait for each other, on any number of cores; a part of `cores.py`."""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple


class Task(NamedTuple):
    """Work of one thread, between two marks or waits."""

    stage: str
    seconds: float  # processor time on one core
    locked: float = 0.0  # fraction of it under Python's global lock
    parallel: float = 0.0  # fraction of it that spreads over several cores
    core_fraction: float = 1.0  # of all cores, over which it may spread


class Acquire(NamedTuple):
    """Waits until a semaphore is above 0, and lowers it."""

    semaphore: str


class Release(NamedTuple):
    """Raises a semaphore."""

    semaphore: str


Step = Task | Acquire | Release


class Prediction(NamedTuple):
    """Wall times of a simulated run, in seconds."""

    seconds: float
    lock_seconds: float  # in which a thread holds the global lock
    busy_seconds: Mapping[str, float]  # in which a thread has a task, by its name


class _Part(NamedTuple):
    """A part of a task in which its need for cores does not change."""

    seconds: float
    cores: int = 1
    is_locked: bool = False


def simulate(threads: Mapping[str, Sequence[Step]], semaphores: Mapping[str, int], cores: int) -> Prediction:
    """Run threads until all have ended. If they need more cores than there are, all slow down alike.

    Args:
        threads: The steps of each thread, by its name.
        semaphores: Their values at the start; those not named are 0.
        cores: Number of cores.

    Raises:
        RuntimeError: Threads wait forever.
    """
    programs = {name: _split_tasks(steps, cores) for name, steps in threads.items()}
    values, waiting = Counter(semaphores), defaultdict[str, deque[str]](deque)
    ready, running = deque(threads), dict[str, _Part]()
    seconds, lock_seconds, busy_seconds = 0.0, 0.0, dict.fromkeys(threads, 0.0)

    def resume(name: str) -> None:
        """Take the steps of a thread until it computes, waits or ends."""
        for step in programs[name]:
            if isinstance(step, _Part):
                running[name] = step
                return
            if isinstance(step, Release):
                values[step.semaphore] += 1
                if waiting[step.semaphore]:
                    ready.append(waiting[step.semaphore].popleft())
            else:
                values[step.semaphore] -= 1
                if values[step.semaphore] < 0:
                    waiting[step.semaphore].append(name)
                    return

    while ready or running:
        if ready:
            resume(ready.popleft())
            continue
        # Threads that need the lock take turns on one core.
        locked = sum(part.is_locked for part in running.values())
        needs = {name: 1 / locked if part.is_locked else part.cores for name, part in running.items()}
        speed = min(cores / sum(needs.values()), 1)
        remaining = {name: part.seconds / (speed * needs[name]) for name, part in running.items()}
        elapsed = min(remaining.values())
        seconds += elapsed
        lock_seconds += elapsed if locked else 0
        for name, part in list(running.items()):
            busy_seconds[name] += elapsed
            running[name] = part._replace(seconds=(remaining[name] - elapsed) * speed * needs[name])
            if remaining[name] == elapsed:
                del running[name]
                ready.append(name)
    if blocked := [semaphore for semaphore, names in waiting.items() if names]:
        raise RuntimeError(f"threads wait forever for {', '.join(blocked)}")
    return Prediction(seconds, lock_seconds, busy_seconds)


def _split_tasks(steps: Sequence[Step], cores: int) -> Iterator[_Part | Acquire | Release]:
    for step in steps:
        if isinstance(step, Task):
            parts = (
                _Part(step.seconds * step.locked, is_locked=True),
                _Part(step.seconds * (1 - step.locked - step.parallel)),
                _Part(step.seconds * step.parallel, max(int(step.core_fraction * cores), 1)),
            )
            yield from (part for part in parts if part.seconds > 0)
        else:
            yield step
