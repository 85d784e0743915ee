"""The steps of a job, and how far it is. `isomer.system.progress` and the server show that.

Code that does the work calls `plan`, `advance` and `count_items`. They do nothing unless `watch_job` is active.
"""

import math
import time
from collections import deque
from collections.abc import Callable, Generator, Iterable, Iterator, Sized
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass
from threading import Event, Lock, Thread
from typing import NamedTuple

TICK_SECONDS = 0.25  # between two reports of a job's status
_MIN_SECONDS, _MAX_SECONDS = 3, 60  # shortest and longest time over which a speed is measured
_MIN_SAMPLES = 16  # samples of a speed that are kept however old they are, for slow work
_MAX_FRACTION = 0.99  # largest fraction that is shown before a job ends


class JobStep(NamedTuple):
    """One kind of work. If several steps are unfinished, the status shows the one with the lowest rank."""

    rank: int
    name: str
    unit: str  # what it counts; empty if its length is only a guess, so that it has no time left
    seconds: float  # usual time per unit on a laptop: the step's weight in the bar, not a base for the time left


DOWNLOADING = JobStep(0, "downloading a network", "megabyte", 0.1)
FOLLOWING = JobStep(1, "following what is to be hidden", "", 0.2)
CORRECTING = JobStep(2, "tracking the chosen object", "", 0.2)
CUTTING = JobStep(3, "finding the cuts", "frame", 0.005)
SEARCHING = JobStep(4, "searching for objects", "frame", 0.05)
FINDING = JobStep(5, "finding the subject", "step", 0.3)
SEGMENTING = JobStep(6, "segmenting", "frame", 0.2)
REFINING = JobStep(7, "drawing edges", "frame", 0.03)
WRITING = JobStep(8, "writing", "frame", 0.04)
FITTING = JobStep(9, "fitting the sticker", "", 0.05)


class Status(NamedTuple):
    """How far a job is."""

    step: str  # name of what it does now
    fraction: float | None = None  # of the whole job; it only rises. None while a step has no known length
    unit: str = ""  # of the next three; empty if there is nothing to count
    done: int = 0
    total: int | None = None
    rate: float | None = None  # units per second, once that is steady
    seconds_left: int | None = None  # of the whole job, once that is known


@dataclass
class _Work:
    total: int | None
    seconds: float  # weight of a unit
    done: int = 0

    @property
    def is_finished(self) -> bool:
        return self.done == self.total

    @property
    def rest(self) -> float:
        return self.seconds * max((self.total or 0) - self.done, 0)


class _Sample(NamedTuple):
    time: float
    done: int  # units of the current step
    work: float  # weighted units of all steps, since writing runs beside segmenting


class JobProgress:
    """The steps of one job. Any thread may call its methods."""

    def __init__(self) -> None:
        self.has_ended = Event()
        self._lock = Lock()
        self._steps: dict[JobStep, _Work] = {}
        self._has_begun = self._is_steady = False
        self._fraction = self._work = 0.0
        self._timed: tuple[JobStep, int] | None = None  # the step of the samples, and its count before them
        self._samples: deque[_Sample] = deque()

    def plan(self, step: JobStep, total: int | None, effort: float = 1.0) -> None:
        """Announce a step of so many units, or None if that is unknown; each takes `effort` times the usual time."""
        with self._lock:
            self._steps[step] = _Work(total, effort * step.seconds)

    def limit_frames(self, count: int) -> None:
        """Limit the total of each planned step to `count` frames; a step that exceeds it has an unknown total."""
        with self._lock:
            for step, work in self._steps.items():
                if step.unit == "frame" and work.total is not None and not work.done:
                    work.total = min(work.total, count)

    def advance(self, step: JobStep, done: int, total: int | None = None) -> None:
        """Set the number of done units of a step, and its total if that has changed; if they are equal, it ends."""
        with self._lock:
            work = self._steps.setdefault(step, _Work(None, step.seconds))
            work.total = total if total is not None else None if done > (work.total or 0) else work.total
            gain, work.done = work.seconds * max(done - work.done, 0), done
            # A later step reports 0 before the earlier ones are planned, which does not count as a beginning.
            self._has_begun |= done > 0 or step.rank <= SEGMENTING.rank
            self._work += gain
            if gain and work.total is not None:
                # What is left of the bar stands for the work that is left, so new work slows it but never sets it back.
                rest = sum(other.rest for other in self._steps.values())
                self._fraction += (1 - self._fraction) * gain / (gain + rest)

    def read_status(self) -> Status:
        """Return the status now. The speed is measured from one call to the next."""
        with self._lock:
            unfinished = {step: work for step, work in self._steps.items() if not work.is_finished}
            is_bounded = bool(self._steps) and all(work.total is not None for work in unfinished.values())
            fraction = min(self._fraction, _MAX_FRACTION) if is_bounded else None
            if _set_ups or not self._has_begun or not unfinished:
                self._timed = None
                name = "finishing" if self._has_begun else "starting"
                return Status("setting up the networks for the first run" if _set_ups else name, fraction)
            step = min(unfinished)
            work = unfinished[step]
            if step is SEGMENTING and not work.done:  # the networks load, or the first interval is drawn
                self._timed = None
                return Status("finding the subject", fraction)
            if not step.unit or not (speeds := self._measure_speeds(step, work.done)):
                return Status(step.name, fraction, step.unit, work.done, work.total)
            rest = sum(other.rest for other in unfinished.values())
            guessed = sum(other.rest for other in unfinished.values() if not other.done)
            seconds_left = math.ceil(rest / speeds[1]) if is_bounded and guessed <= rest / 2 else None
            return Status(step.name, fraction, step.unit, work.done, work.total, speeds[0], seconds_left)

    def _measure_speeds(self, step: JobStep, done: int) -> tuple[float, float] | None:
        """Return the units and the work per second, if the two halves of the samples agree on them.

        The samples begin after a first unit, which waits for networks and for the frames that are read ahead.
        """
        samples, now = self._samples, time.monotonic()
        if not self._timed or self._timed[0] != step or done < self._timed[1]:
            self._timed, self._is_steady = (step, done), False
            samples.clear()
        if done > self._timed[1]:
            samples.append(_Sample(now, done, self._work))
        while len(samples) > _MIN_SAMPLES and now - samples[0].time > _MAX_SECONDS:
            samples.popleft()
        if len(samples) < 3 or now - samples[0].time < _MIN_SECONDS:
            return None
        first, middle, last = samples[0], samples[len(samples) // 2], samples[-1]
        early = (middle.done - first.done) * (last.time - middle.time)
        late = (last.done - middle.done) * (middle.time - first.time)
        tolerance = 4 if self._is_steady else 2  # frames come in bursts, and the time must not blink with them
        self._is_steady = 0 < max(early, late) <= tolerance * min(early, late)
        seconds = last.time - first.time
        return ((last.done - first.done) / seconds, (last.work - first.work) / seconds) if self._is_steady else None


_current_job: ContextVar[JobProgress | None] = ContextVar("current_job", default=None)
_set_ups: list[None] = []  # one entry for each that runs; all jobs of a process wait for the same networks


def get_job() -> JobProgress | None:
    """Return the job that this thread works for, if any; `isomer.system.prefetch` passes it on to its threads."""
    job = _current_job.get()
    return None if job is None or job.has_ended.is_set() else job


@contextmanager
def watch_job(report: Callable[[Status], object]) -> Iterator[None]:
    """Treat the work in this context as one job, and report its status from another thread until the context ends."""
    job = JobProgress()

    def tick() -> None:
        with suppress(OSError):  # nobody reads it anymore
            while not job.has_ended.wait(TICK_SECONDS):
                report(job.read_status())

    thread = Thread(target=tick, name="isomer-progress", daemon=True)
    _current_job.set(job)
    try:
        with suppress(RuntimeError):  # the system has no thread left, and the work matters more
            thread.start()
        yield
    finally:
        job.has_ended.set()  # a generator may end in another thread, which cannot reset the variable
        if thread.is_alive():
            thread.join()


def plan(step: JobStep, total: int | None, effort: float = 1.0) -> None:
    """Announce a step of the current job, as early as it is known; see `JobProgress.plan`."""
    if job := get_job():
        job.plan(step, total, effort)


def plan_frames(step: JobStep, frames: object, effort: float = 1.0) -> None:
    """Announce a step with one unit per frame."""
    if job := get_job():
        job.plan(step, guess_count(frames), effort)


def guess_count(frames: object) -> int | None:
    """Return the number of frames that a source or a collection states, if it does."""
    return len(frames) if isinstance(frames, Sized) else getattr(frames, "count", None)


def advance(step: JobStep, done: int, total: int | None = None) -> None:
    """Report how far a step of the current job is; see `JobProgress.advance`."""
    if job := get_job():
        job.advance(step, done, total)


def count_items[T](step: JobStep, items: Iterable[T], done: int = 0) -> Generator[T]:
    """Yield items, each of which is one unit of a step after the first `done`; the step ends with them."""
    advance(step, done)
    try:
        for item in items:
            yield item
            del item  # its memory is free while the next one is computed
            advance(step, done := done + 1)
    finally:
        advance(step, done, done)


@contextmanager
def mark_set_up() -> Iterator[None]:
    """Mark work that only a first run has to do. It can come at any time, and is no part of a step's speed."""
    _set_ups.append(None)
    try:
        yield
    finally:
        _set_ups.pop()
