"""A network that computes wrong values must not go unnoticed, so each one is tested before it is used.

On the processor it has to reproduce a stored answer, once on each machine. On another device its first result is
compared with the processor's, in every run.
"""

import json
import logging
from collections.abc import Callable, Sequence
from threading import Lock
from time import perf_counter

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError, brief, how_to_install
from isomer.runtime.cache import derive_folder, get_network_folder, load_or_create
from isomer.runtime.devices import Runtime, describe_failure
from isomer.runtime.machine import describe_processor
from isomer.runtime.probes import PROBES, Inputs, compare_samples, measure_error, take_samples
from isomer.runtime.ways import BundledGraph, Way

type NetworkFunction = Callable[[Inputs], list[NDArray[np.float32]]]
"""Function from the inputs by name to the outputs; several threads may call it."""

TOLERANCES = {"float32": 0.01, "float16": 0.1, "bfloat16": 0.3, "int8": 0.4}
"""Largest result of `compare_samples`, by precision. A constant has 1; 8-bit integers have up to 0.26."""
_DEVICE_TOLERANCE = 0.1
_TIMED_RUNS, _TIMED_SECONDS = 5, 1.0  # a way is timed until either is reached
_CLEARLY_FASTER = 0.8  # fraction of an earlier way's time that a later one has to beat; chance must not decide
_CHOICE = "way.json"

_log = logging.getLogger(__name__)


def check_way(graph: BundledGraph, way: Way, run: NetworkFunction) -> float:
    """Run the probe of a graph, and return the result of `compare_samples`.

    Raises:
        ValueError: The error is too large for the precision.
    """
    probe = PROBES[str(graph)]()
    error = compare_samples(str(graph), take_samples(run(probe)))
    if error > TOLERANCES[way.precision]:
        raise ValueError(f"its results are {error:.0%} off")
    return error


def select_way(graph: BundledGraph, groups: Sequence[Sequence[Way]], load: Callable[[Way], NetworkFunction]) -> Way:
    """Return the fastest way that passes the test, of the first group that has one; see `list_ways`.

    The choice is stored, so that a machine gives the same bytes in every run. If it cannot be, nothing is timed.

    Raises:
        InputError: No way works.
    """
    if str(graph) not in PROBES:
        return groups[0][0]
    packages = sorted({Runtime(way.backend).package for group in groups for way in group})
    folder = derive_folder(get_network_folder(graph.path, packages, "tested"), (groups, describe_processor()))
    return load_or_create(
        folder,
        lambda entry: Way(*json.loads((entry / _CHOICE).read_text())),
        lambda: _test_ways(graph, groups if folder else [[way] for group in groups for way in group], load),
        lambda way, entry: (entry / _CHOICE).write_text(json.dumps(way)),
    )


def _test_ways(graph: BundledGraph, groups: Sequence[Sequence[Way]], load: Callable[[Way], NetworkFunction]) -> Way:
    problems = []
    for group in groups:
        best, best_time = None, float("inf")
        for way in group:
            try:
                check_way(graph, way, run := load(way))
                seconds = _measure_time(graph, run) if len(group) > 1 else 0
            except MemoryError, InputError:  # these say nothing about the way
                raise
            except Exception as error:  # runtimes have no common base class
                problems.append(f"{way}: {brief(error)}")
                continue
            if seconds < _CLEARLY_FASTER * best_time:
                best, best_time = way, seconds
        if best:
            if problems:
                _log.warning("%s: fails on this processor (%s); %s runs it", graph, "; ".join(problems), best)
            return best
    raise no_way(graph, problems[-1], groups)


def no_way(graph: BundledGraph, problem: str, groups: Sequence[Sequence[Way]]) -> InputError:
    """Return the error for a graph that fails in all ways."""
    missing = {"onnx", "openvino"} - {way.backend for group in groups for way in group}
    remedy = f"for another backend, {how_to_install(min(missing))}" if missing else "report this with isomer doctor"
    return InputError(f"{graph}: fails on this processor ({problem}); {remedy}")


def _measure_time(graph: BundledGraph, run: NetworkFunction) -> float:
    """Return the seconds of the fastest of a few runs, which other programs disturb least."""
    probe, times = PROBES[str(graph)](), list[float]()
    while len(times) < _TIMED_RUNS and sum(times) < _TIMED_SECONDS:
        start = perf_counter()
        run(probe)
        times.append(perf_counter() - start)
    return min(times)


class Fallback:
    """A network that another one replaces if it ever raises an error. Both are loaded when they are first needed.

    `load_other` and `note`, which returns the warning, get that error. `errors_to_pass` are raised as they are, because
    the other network would have them too.
    """

    def __init__(
        self,
        load: Callable[[], NetworkFunction],
        load_other: Callable[[Exception], NetworkFunction],
        note: Callable[[Exception], str],
        errors_to_pass: tuple[type[Exception], ...] = (),
    ) -> None:
        self._load, self._load_other, self._note, self._errors_to_pass = load, load_other, note, errors_to_pass
        self._run: NetworkFunction | None = None
        self._other: NetworkFunction | None = None
        self._lock = Lock()

    def __call__(self, inputs: Inputs) -> list[NDArray[np.float32]]:
        """Return the outputs."""
        if self._other:
            return self._other(inputs)
        try:
            with self._lock:
                self._run = run = self._run or self._load()
            return run(inputs)
        except self._errors_to_pass:
            raise
        except Exception as error:  # drivers and runtimes have no common base class
            other = self._load_other(error)
            outputs = other(inputs)  # if it fails too, the input is to blame, and nothing changes
            with self._lock:
                if not self._other:
                    self._run, self._other = None, other
                    _log.warning("%s", self._note(error))
            return outputs


def run_on_device(
    name: str,
    device: str,
    load: Callable[[], NetworkFunction],
    load_on_cpu: Callable[[], NetworkFunction],
    load_reference: Callable[[], NetworkFunction] | None = None,
) -> NetworkFunction:
    """Return a network on a device. The processor takes over if their first results differ, or the device fails.

    `load_reference` loads it on the processor for the comparison, if that needs more precision than `load_on_cpu` has.
    """

    def load_compared() -> NetworkFunction:
        run, is_compared = load(), False

        def run_compared(inputs: Inputs) -> list[NDArray[np.float32]]:
            nonlocal is_compared
            outputs = run(inputs)
            if (
                not is_compared
                and measure_error(outputs, (load_reference or load_on_cpu)()(inputs)) > _DEVICE_TOLERANCE
            ):
                raise ValueError("its results differ from the processor's")
            is_compared = True
            return outputs

        return run_compared

    return Fallback(
        load_compared,
        lambda _: load_on_cpu(),
        lambda error: f"{device}: fails with {name} ({describe_failure(error)}); the processor runs it",
    )
