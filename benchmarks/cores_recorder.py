"""Records the tasks of one run of `isomer`; a part of `cores.py`, which starts it in a process of its own.

    python benchmarks/cores_recorder.py FILE segment VIDEO ...

The pipeline runs in a single thread, so that no task disturbs the time of another. Each task is noted under the thread
that would have run it, and each queue as the semaphores that `isomer.system.prefetch` would have waited for.
"""

from __future__ import annotations

import pickle
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Generator, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from itertools import count
from pathlib import Path
from types import FunctionType
from typing import Any, TypeVar

from cores_simulator import Acquire, Release, Step, Task

T = TypeVar("T")
U = TypeVar("U")

MAIN, WORKERS = "main thread", "workers"
"""Names of threads. Each item of `Stages.map` has a thread `workers N`, and the others are `thread N`."""
_LARGE_MACHINE = 16  # cores that the pipeline is told it has, so that it asks for its fraction of them for each network
_ENCODING = "overlay and encode"  # the stage that gives a frame to the encoder
_ROUNDS = 5  # runs of a network on one core and on all, of which the fastest count


@dataclass
class Recording:
    """The steps of a run by thread, and what `cores.py` needs to complete them."""

    threads: dict[str, list[Step]] = field(default_factory=lambda: defaultdict(list))
    semaphores: dict[str, int] = field(default_factory=dict)  # their values at the start
    pools: dict[str, int] = field(default_factory=dict)  # semaphores that start at one per core, with their maximum
    networks: dict[str, list[tuple[str, int]]] = field(default_factory=dict)  # the thread and position of each call
    load: float = 1.0  # processor time of the recorded thread as a fraction of its wall time
    has_compiled: bool = False  # whether a network was missing in the cache, which a usual run does not pay for
    exit_code: int = 0


class Recorder:
    """Stands in for the threads of `isomer.system.prefetch`, and observes the marks of `isomer.system.timing`."""

    def __init__(self, clock: Callable[[], float] = time.thread_time) -> None:
        self.recording, self._clock, self._numbers = Recording(), clock, count(1)
        self._thread, self._stages, self._last_time, self._frames = MAIN, ["start"], 0.0, 0

    def add(self, *steps: Step) -> None:
        """End the task of the current thread, and add steps after it."""
        now = self._clock()
        self.recording.threads[self._thread] += [Task(self._stages[-1], now - self._last_time), *steps]
        self._last_time = now

    @contextmanager
    def observe(self, stage: str) -> Iterator[None]:
        """Note the work in this context under a stage."""
        self.add()
        self._stages.append(stage)
        try:
            yield
        finally:
            self.add()
            self._stages.pop()
        if stage == _ENCODING:
            self.add(Acquire("encoder: free"), Release("encoder: frames"))
            self._frames += 1

    def prefetch(self, items: Iterable[T], ahead: int = 2, queue: str = "") -> Generator[T, None, None]:
        """Yield the items, like `isomer.system.prefetch.prefetch`."""
        if ahead == 0:
            yield from items
            return
        thread, iterator, end = queue or f"thread {next(self._numbers)}", iter(items), object()
        self.recording.semaphores[f"{thread}: free"] = ahead
        self.recording.threads[thread].append(Acquire(f"{thread}: start"))
        self.add(Release(f"{thread}: start"))
        self._stages[0] = "other"
        while True:
            item = self._run_in(thread, partial(next, iterator, end), [f"{thread}: free"], [f"{thread}: items"])
            self.add(Acquire(f"{thread}: items"), Release(f"{thread}: free"))
            if item is end:
                return
            yield item

    def map(self, function: Callable[[T], U], items: Iterable[T], workers: int) -> Iterator[U]:
        """Yield the results, like `isomer.system.prefetch.Stages.map` with one worker per core, up to `workers`."""
        feeder = f"thread {next(self._numbers)}"
        pool = f"{feeder}: workers"
        self.recording.pools |= {f"{feeder}: free": workers, pool: workers}

        def submit(item: T) -> tuple[str, T]:
            worker = f"{WORKERS} {next(self._numbers)}"
            self.add(Release(f"{worker}: start"))
            return worker, item

        for worker, item in self.prefetch(map(submit, items), workers, feeder):
            with self.observe("filling"):
                result = self._run_in(
                    worker, partial(function, item), [f"{worker}: start", pool], [pool, f"{worker}: done"]
                )
            self.add(Acquire(f"{worker}: done"))
            yield result

    def call_network(self, name: str, core_fraction: float, infer: Callable[[], T]) -> T:
        """Run a network as a task of its own."""
        self.add()
        outputs = infer()
        self.add()
        steps = self.recording.threads[self._thread]
        steps[-1] = steps[-1]._replace(core_fraction=core_fraction)
        self.recording.networks.setdefault(name, []).append((self._thread, len(steps) - 1))
        return outputs

    def add_encoder(self, seconds: float, threads: int) -> None:
        """Add threads that encode one frame each at a time, with this processor time for all frames."""
        self.recording.semaphores["encoder: free"] = threads
        for frame in range(self._frames):
            steps = Acquire("encoder: frames"), Task("encoder", seconds / self._frames), Release("encoder: free")
            self.recording.threads[f"encoder {frame % threads}"] += steps

    def _run_in(self, thread: str, work: Callable[[], T], acquired: list[str], released: list[str]) -> T:
        self.add()
        caller, self._thread = self._thread, thread
        self.recording.threads[thread] += map(Acquire, acquired)
        # py-spy reports the files of the functions on the stack, so one file is named after the thread.
        call = FunctionType(_call.__code__.replace(co_filename=f"[{group_of(thread)}]"), {})
        try:
            return call(work)
        finally:
            self.add(*map(Release, released))
            self._thread = caller


def _call(work: Callable[[], T]) -> T:
    return work()


def group_of(thread: str) -> str:
    """Return the name that a thread has in common with those that do the same work."""
    return WORKERS if thread.startswith(WORKERS) else thread


class _Networks:
    """Stands in for `isomer.runtime.openvino_core.compile_model`: each network runs on one core, and is recorded."""

    def __init__(self, recorder: Recorder, compile_model: Callable[..., Any]) -> None:
        self._recorder, self._compile = recorder, compile_model
        self._examples: dict[str, tuple[Callable[[int], Any], object]] = {}  # how to compile a network, and an input
        self.other_seconds = 0.0  # processor time for loading them in OpenVINO's own threads

    def compile(self, read: Callable[[], Any], shapes: object, device: str, settings: Any, folder: Path | None) -> Any:
        name, threads = f"{folder} {shapes} {settings}", settings.get("INFERENCE_NUM_THREADS", _LARGE_MACHINE)
        threads //= settings.get("NUM_STREAMS", 1)

        def read_and_note() -> Any:
            self._recorder.recording.has_compiled = True
            return read()

        def compile_for(cores: int, read: Callable[[], Any] = read) -> Any:
            limits = {"INFERENCE_NUM_THREADS": cores, "NUM_STREAMS": 1, "ENABLE_CPU_PINNING": False}
            return self._compile(read, shapes, device, settings | limits, folder)

        def infer(run: Callable[..., Any], inputs: object, **options: object) -> Any:
            if threads > 1:
                self._examples[name] = compile_for, inputs
            return self._recorder.call_network(name, threads / _LARGE_MACHINE, partial(run, inputs, **options))

        def create_request() -> Any:
            request = type(compiled).create_infer_request(compiled)
            request.infer = request.start_async = partial(infer, request.infer)
            return request

        with self._recorder.observe("loading networks"):
            start = _time_other_threads()
            compiled = compile_for(1, read_and_note)
            seconds = max(_time_other_threads() - start, 0)
            self._recorder.add(Task("loading networks", seconds))
        self.other_seconds += seconds
        compiled.create_infer_request = create_request
        return compiled

    def measure_parallel_fractions(self, cores: int) -> None:
        """Run each network on one core and on all in turn, and give its tasks the fraction of Amdahl's law."""
        recording = self._recorder.recording
        for name, (compile_for, inputs) in self._examples.items():
            requests = [compile_for(threads).create_infer_request() for threads in (1, cores)]
            rounds = [[_time_request(request, inputs) for request in requests] for _ in range(_ROUNDS)]
            alone, together = map(min, zip(*rounds, strict=True))
            parallel = min(max((1 - together / alone) / (1 - 1 / cores), 0), 1)
            for thread, position in recording.networks[name]:
                recording.threads[thread][position] = recording.threads[thread][position]._replace(parallel=parallel)


def _time_request(request: Any, inputs: object) -> float:
    start = time.perf_counter()
    request.infer(inputs, share_inputs=True)
    return time.perf_counter() - start


def _time_other_threads() -> float:
    return time.process_time() - time.thread_time()


def record(arguments: list[str]) -> Recording:
    """Run a command of `isomer`. This changes the package for good, and has to come before its other imports."""
    from isomer.system import prefetch, process_settings, timing

    process_settings.let_idle_threads_sleep()
    process_settings.return_large_blocks()
    import cv2

    from isomer.runtime import machine, openvino_core

    cv2.setNumThreads(1)
    recorder, cores = Recorder(), machine.usable_cores()
    networks = _Networks(recorder, openvino_core.compile_model)
    machine.usable_cores, openvino_core.compile_model = lambda: _LARGE_MACHINE, networks.compile
    prefetch.prefetch, prefetch.Stages.add_executor = recorder.prefetch, lambda _: None
    prefetch.Stages.map = lambda stages, function, items, workers: (
        recorder.map(function, items, workers) if stages.ahead else map(function, items)
    )
    from isomer.cli.main import main
    from isomer.media.writing import video

    start, start_seconds, other_seconds = time.perf_counter(), time.thread_time(), _time_other_threads()
    with timing.observe_stages(recorder.observe):
        try:
            recorder.recording.exit_code = main(arguments)
        except SystemExit:  # from the parser of the options
            recorder.recording.exit_code = 2
    recorder.add()
    recorder.recording.load = (time.thread_time() - start_seconds) / (time.perf_counter() - start)
    recorder.add_encoder(max(_time_other_threads() - other_seconds - networks.other_seconds, 0), video._THREADS)
    if not recorder.recording.exit_code and not recorder.recording.has_compiled:
        networks.measure_parallel_fractions(cores)
    return recorder.recording


if __name__ == "__main__":
    Path(sys.argv[1]).write_bytes(pickle.dumps(vars(record(sys.argv[2:]))))
