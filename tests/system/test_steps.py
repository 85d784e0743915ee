"""The progress of a job, against the true times of simulated work and the order of real work."""

from collections.abc import Iterator
from itertools import groupby
from pathlib import Path

import pytest
from PIL import Image
from stand_ins.clocks import Clock, stop_clock
from stand_ins.work import record_statuses

from isomer import segment_video
from isomer.media.convert import convert_masks
from isomer.runtime.cache import load_or_create
from isomer.system.steps import (
    FOLLOWING,
    REFINING,
    SEGMENTING,
    WRITING,
    JobProgress,
    JobStep,
    Status,
    get_job,
    watch_job,
)

TICK = 0.25


def simulate(job: JobProgress, events: list[tuple[float, JobStep, int]], clock: Clock) -> list[tuple[float, Status]]:
    """Report events, each at its time; return the true time left with the status at each tick."""
    events, statuses = sorted(events), []
    end = events[-1][0]
    while events:
        while events and events[0][0] <= clock.now:
            job.advance(*events.pop(0)[1:])
        statuses.append((end - clock.now, job.read_status()))
        clock.advance(TICK)
    return statuses


def bursts(step: JobStep, start: float, seconds: float, size: int, first: int = 0) -> list[tuple[float, JobStep, int]]:
    """Return the events of a step that ends with frame 200; each burst of `size` frames takes so many seconds."""
    counts = range(first + size, 201, size)
    return [(start + number * seconds, step, done) for number, done in enumerate(counts, start=1)]


@pytest.fixture
def clock() -> Clock:
    return stop_clock()


@pytest.fixture
def job() -> JobProgress:
    job = JobProgress()
    job.plan(SEGMENTING, 200)
    job.plan(WRITING, 200)
    return job


@pytest.mark.parametrize(
    "events",
    [
        bursts(SEGMENTING, 60, 0.1, 1) + bursts(WRITING, 60, 0.1, 1),
        bursts(SEGMENTING, 5, 4, 8) + bursts(WRITING, 5.5, 4, 8),
        bursts(SEGMENTING, 5, 1, 4) + bursts(WRITING, 55, 0.2, 1),
        bursts(SEGMENTING, 5, 1, 4) + bursts(WRITING, 55, 0.02, 1),
        [(0, SEGMENTING, 160), *bursts(SEGMENTING, 5, 1, 2, 160), *bursts(WRITING, 25, 0.1, 1)],
    ],
    ids=["slow start", "bursts", "slow writing", "quick writing", "goes on"],
)
def test_the_time_left_is_near_the_truth_and_the_bar_only_rises(job: JobProgress, events: list, clock: Clock) -> None:
    statuses = simulate(job, [(0, SEGMENTING, 0), *events], clock)
    ratios = [(status.seconds_left + 1) / (left + 1) for left, status in statuses if status.seconds_left]
    assert len(ratios) > 40
    assert 1 / 3 < min(ratios) <= max(ratios) < 3
    fractions = [status.fraction for _, status in statuses]
    assert fractions == sorted(fractions)
    assert (fractions[-1], statuses[-1][1].step) == (0.99, "finishing")


def test_work_that_turns_up_late_is_named_and_does_not_set_the_bar_back(job: JobProgress) -> None:
    job.advance(SEGMENTING, 200)
    job.advance(WRITING, 150)
    before = job.read_status()
    job.advance(FOLLOWING, 0, 50)
    assert job.read_status()[:2] == ("following what is to be hidden", before.fraction)
    job.advance(FOLLOWING, 0, 0)
    job.plan(WRITING, 200)
    job.advance(WRITING, 100)
    assert job.read_status().fraction == pytest.approx((1 + before.fraction) / 2)


def test_a_short_sticker_of_a_long_video_counts_only_its_frames(statuses: list[Status], tmp_path: Path) -> None:
    for name in "frames", "masks":
        (tmp_path / name).mkdir()
        for index in range(40):
            Image.new("L", (16, 16), 255).save(tmp_path / name / f"{index}.png")
    with pytest.warns(UserWarning, match="shortened"):
        convert_masks(tmp_path / "masks", video=tmp_path / "frames", fps=1, sticker_for="discord")
    assert max(status.total for status in statuses if status.unit) < 10


def test_a_video_of_unknown_length_has_a_speed_but_no_end(clock: Clock) -> None:
    _, status = simulate(JobProgress(), bursts(REFINING, 0, TICK, 1), clock)[-1]
    assert status == Status("drawing edges", None, "frame", 200, None, 4.0, None)


def test_the_set_up_of_a_first_run_is_named(job: JobProgress, tmp_path: Path) -> None:
    name = load_or_create(
        tmp_path / "entry",
        lambda entry: (entry / "name").read_text(),
        lambda: job.read_status().step,
        lambda name, entry: (entry / "name").write_text(name),
    )
    assert (name, job.read_status().step) == ("setting up the networks for the first run", "starting")


@pytest.fixture
def statuses() -> Iterator[list[Status]]:
    """The status after each report of the work in a test."""

    statuses = record_statuses()
    with watch_job(lambda status: None):
        yield statuses
    assert get_job() is None


@pytest.mark.filterwarnings("ignore")
@pytest.mark.parametrize(
    ("options", "steps"),
    [
        ({}, ["segmenting", "finishing"]),
        ({"title": "HI", "keep": ["largest"]}, ["segmenting", "drawing edges", "writing", "finishing"]),
        ({"sticker_for": "discord"}, ["segmenting", "writing", "fitting the sticker"]),
    ],
)
def test_a_run_goes_through_its_steps_once(
    options: dict, steps: list[str], statuses: list[Status], car_clip: Path, tmp_path: Path, color_network, color_sam
) -> None:
    segment_video(car_clip, tmp_path, size=192, edges="map", **options)
    names = [name for name, _ in groupby(status.step for status in statuses if "first run" not in status.step)]
    assert [name for name in names if name in steps] == steps  # others may keep up with the tracker, or not
    fractions = [status.fraction for status in statuses]
    assert fractions == sorted(fractions)
    assert fractions[-1] > 0.8
