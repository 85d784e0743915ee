"""Time that a test controls."""

import itertools
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from types import SimpleNamespace

from stand_ins._patches import answer, replace, replace_in_place, wrap

DAY = 86_400  # seconds; no real work of a test takes as long


@dataclass
class Clock:
    now: float = 0.0

    def advance(self, seconds: float) -> None:
        self.now += seconds


def stop_clock() -> Clock:
    """Let no time pass but that by which the returned clock is advanced."""
    clock = Clock()
    for name in "time.monotonic", "time.perf_counter":
        replace(name, lambda: clock.now)
    return clock


def skip_pauses(instead: Callable[[float], object]) -> None:
    """Call a function with the seconds of each pause, which then takes no time."""
    replace("time.sleep", instead)


def _add_clock() -> Clock:
    """Return a clock whose time is added to the real one in measurements."""
    clock, real_time = Clock(), time.perf_counter
    replace("time.perf_counter", lambda: real_time() + clock.now)
    return clock


def let_compositing_take_a_day() -> None:
    clock = _add_clock()
    wrap("isomer.media.drawing.foreground.place_over", lambda place, *layers: clock.advance(DAY) or place(*layers))


def let_timing_of_parts_take_a_day(seconds_by_part: dict[str, float]) -> None:
    """Let the benchmark need a day to find these times of the network's parts."""
    clock = _add_clock()
    answer("isomer.cli.measuring.parts.part_timer", lambda *_: clock.advance(DAY) or seconds_by_part)


def report_openvino_node_times(mean_seconds: list[float]) -> list[int]:
    """Let OpenVINO report these means for every node, one per run; return a list that gets the numbers of nodes."""
    from openvino import InferRequest

    profile, means, counts = InferRequest.profiling_info.fget, iter(mean_seconds), []

    def profile_with_known_times(request: object) -> list[SimpleNamespace]:
        names = [node.node_name for node in profile(request) if node.status == node.Status.EXECUTED]
        counts.append(len(names))
        mean = timedelta(seconds=next(means))
        return [SimpleNamespace(node_name=name, real_time=mean) for name in names]

    replace("openvino.InferRequest.profiling_info", property(profile_with_known_times))
    return counts


def let_server_tasks_run_out_of_time() -> None:
    """Let days pass whenever the server waits for a worker. Its event loop keeps the real time."""
    seconds = itertools.count(step=10 * DAY)
    replace_in_place("isomer.serve.workers.worker_process.time", SimpleNamespace(monotonic=lambda: next(seconds)))


def set_date_of_job_queue(timestamp: float) -> None:
    replace_in_place("isomer.serve.job_queue.time", SimpleNamespace(time=lambda: timestamp))
