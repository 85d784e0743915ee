"""The script benchmarks/cores.py, with its simulator and its recorder."""

from __future__ import annotations

from collections.abc import Iterator

import cores
import pytest
from cores_recorder import MAIN, Recorder
from cores_simulator import Acquire, Release, Task, simulate

from isomer.system.timing import observe_stages, timed

ITEMS = 24


class Run:
    """A recorder whose clock only `work` advances."""

    def __init__(self) -> None:
        self.now = 0.0
        self.recorder = Recorder(lambda: self.now)
        self.recording = self.recorder.recording

    def work(self, stage: str, seconds: float) -> None:
        with observe_stages(self.recorder.observe), timed(stage):
            self.now += seconds

    def stage(self, name: str, seconds: list[float], items: Iterator[object]) -> Iterator[None]:
        for _, duration in zip(items, seconds, strict=True):
            yield self.work(name, duration)

    def predict(self, count: int) -> tuple[float, str]:
        prediction = cores.predict(self.recording, count)
        return prediction.seconds, cores.find_limit(self.recording, prediction, count)[0]


@pytest.mark.parametrize("count", cores.CORES)
def test_a_chain_gains_nothing(count) -> None:
    threads = {str(n): [Acquire(str(n)), Task("link", n + 1), Release(str(n + 1))] for n in reversed(range(4))}
    assert simulate(threads, {"0": 1}, count).seconds == pytest.approx(1 + 2 + 3 + 4)


@pytest.mark.parametrize("count", cores.CORES)
@pytest.mark.parametrize("core_fraction", [1, 0.25])
def test_a_network_follows_amdahls_law(count, core_fraction) -> None:
    prediction = simulate({"one": [Task("network", 10, parallel=0.8, core_fraction=core_fraction)]}, {}, count)
    assert prediction.seconds == pytest.approx(2 + 8 / max(count * core_fraction, 1))


@pytest.mark.parametrize("count", cores.CORES)
@pytest.mark.parametrize("locked", [0, 1])
def test_threads_share_the_cores_and_the_lock(count, locked) -> None:
    prediction = simulate({str(n): [Task("work", 3, locked)] for n in range(8)}, {}, count)
    assert prediction.seconds == pytest.approx(24 if locked else 24 / min(count, 8))
    assert prediction.lock_seconds == pytest.approx(24 * locked)


def test_work_without_the_lock_runs_beside_it() -> None:
    threads = {"a": [Task("python", 2, 1)], "b": [Task("python", 3, 1)], "c": [Task("native", 4)]}
    assert simulate(threads, {}, 2).busy_seconds == pytest.approx({"a": 4, "b": 5, "c": 4})


def test_a_deadlock_is_no_prediction() -> None:
    with pytest.raises(RuntimeError, match="wait forever for never"):
        simulate({"one": [Acquire("never")]}, {}, 2)


@pytest.mark.parametrize("ahead", [0, 1, 4])
def test_a_pipeline_has_the_pace_of_its_slowest_stage(ahead) -> None:
    run = Run()
    run.now += 5  # the start
    items: Iterator[object] = iter(range(ITEMS))
    for name, seconds in ("read", 1), ("track", 3):
        items = run.recorder.prefetch(run.stage(name, [seconds] * ITEMS, items), ahead)
    assert len(list(run.stage("write", [2] * ITEMS, items))) == ITEMS

    assert run.predict(1) == (pytest.approx(5 + 6 * ITEMS), "the cores")
    assert run.predict(4) == (pytest.approx(5 + (6 + 3 * (ITEMS - 1) if ahead else 6 * ITEMS)), "track")


@pytest.mark.parametrize("ahead", [1, 2, 5])
def test_a_full_queue_stops_its_producer(ahead) -> None:
    run = Run()
    items = run.recorder.prefetch(run.stage("read", [1] * ITEMS, iter(range(ITEMS))), ahead)
    list(run.stage("write", [100] + [0] * (ITEMS - 1), items))
    assert run.predict(2)[0] == pytest.approx(100 + ITEMS - ahead)


@pytest.mark.parametrize("count", cores.CORES)
def test_filling_has_one_worker_per_core_up_to_its_limit(count) -> None:
    run = Run()
    assert list(run.recorder.map(lambda n: run.work("detail", 2) or -n, range(ITEMS), 8)) == [-n for n in range(ITEMS)]
    assert run.predict(count) == (pytest.approx(2 * ITEMS / min(count, 8)), "the workers" if count > 8 else "the cores")


def test_the_encoder_has_its_own_threads() -> None:
    run = Run()
    for _ in range(ITEMS):
        run.work("overlay and encode", 0)
    run.recorder.add_encoder(48, threads=4)
    assert run.predict(2)[0] == pytest.approx(24)
    assert run.predict(16) == (pytest.approx(12), "encoder")


def test_the_lock_limits_workers_that_hold_it() -> None:
    run = Run()
    list(run.recorder.map(lambda _: run.work("detail", 2), range(ITEMS), 8))
    cores.add_lock_times(run.recording, {"workers": 2 * ITEMS})
    assert run.predict(8) == (pytest.approx(2 * ITEMS), "the global lock")


def test_the_start_and_the_networks_get_no_time_under_the_lock() -> None:
    run = Run()
    run.now += 5
    run.work("edges", 4)
    with run.recorder.observe("tracking"):
        run.recorder.call_network("sam2", 0.5, lambda: setattr(run, "now", run.now + 7))
    cores.add_lock_times(run.recording, {MAIN: 1})
    assert [task for task in run.recording.threads[MAIN] if task.seconds] == [
        Task("start", 5),
        Task("edges", 4, locked=0.25),
        Task("tracking", 7, core_fraction=0.5),
    ]


def test_a_sample_counts_for_the_innermost_thread() -> None:
    writing = "main (isomer/cli/main.py);write_outputs (isomer/pipeline/outputs.py)"
    lines = [
        "main (isomer/cli/main.py);_parse (isomer/cli/main.py) 1",
        f"{writing} 2",
        f"{writing};_call ([thread 1]);refine (isomer/stream/stream.py) 4",
        f"{writing};_call ([thread 1]);_call ([workers]);warp (isomer/flow/warp.py) 8",
        f"{writing};_call ([workers]);divide (isomer/objects/tracking/gaps.py) 16",
        f"{writing};_call ([workers]);Recorder.add (cores_recorder.py) 32",
    ]
    assert cores.count_samples(lines) == {MAIN: 2, "thread 1": 4, "workers": 24}


@pytest.mark.parametrize(
    ("platform", "count", "video", "message"),
    [
        ("linux", 2, "cat.mp4", "cat.mp4: not found"),
        ("linux", 1, "clip.mp4", "two cores or more"),
        ("darwin", 2, "clip.mp4", "use Linux"),
        ("linux", 2, "clip.mp4", "pip install py-spy"),
    ],
)
def test_bad_input_gives_one_line(tmp_path, monkeypatch, capsys, platform, count, video, message) -> None:
    (tmp_path / "clip.mp4").touch()
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(cores, "usable_cores", lambda: count)
    monkeypatch.setattr(cores.sys, "platform", platform)
    assert cores.main([str(tmp_path / video)]) == 2
    [line] = capsys.readouterr().err.splitlines()
    assert message in line
