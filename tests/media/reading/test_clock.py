"""Frame times and durations from missing, rounded or disordered timestamps."""

from fractions import Fraction
from itertools import pairwise

import av
import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from isomer.media.reading.timestamps import FrameTimestamps

type Timestamps = tuple[int | None, int | None, int]
TICK = Fraction(1, 1000)


def read(timestamps: list[Timestamps]) -> list[tuple[float, float]]:
    frame_timestamps = FrameTimestamps(TICK, Fraction(25))
    timings = []
    for pts, dts, duration in timestamps:
        picture = av.VideoFrame(16, 16, "gray")
        picture.pts, picture.dts, picture.duration = pts, dts, duration
        timings.append(frame_timestamps.read(picture))
    return timings


TIMESTAMPS = st.tuples(
    st.none() | st.integers(-(2**40), 2**40), st.none() | st.integers(-(2**40), 2**40), st.integers(0, 2**20)
)


@given(st.lists(TIMESTAMPS, min_size=1, max_size=20))
def test_time_starts_at_zero_and_increases(timestamps: list[Timestamps]) -> None:
    timings = read(timestamps)
    assert timings[0][0] == 0
    assert all(earlier < later for (earlier, _), (later, _) in pairwise(timings))
    assert all(duration > 0 for _, duration in timings)


@given(st.lists(st.integers(1, 5000), min_size=1, max_size=20), st.integers(-(10**9), 10**9))
def test_increasing_timestamps_are_kept_up_to_rounding(steps: list[int], first_pts: int) -> None:
    pts = first_pts + np.cumsum([0, *steps])
    timings = read(
        [(int(timestamp), int(timestamp) - 80, step) for timestamp, step in zip(pts, [*steps, 1000], strict=True)]
    )
    assert [time for time, _ in timings] == pytest.approx((pts - first_pts) / 1000, abs=0.0011)
    assert timings[-1][1] == pytest.approx(1)


@pytest.mark.parametrize("fps", [Fraction(24000, 1001), Fraction(30), Fraction(60)])
def test_a_constant_rate_stays_constant_with_rounded_timestamps(fps: Fraction) -> None:
    """Matroska and FLV have whole milliseconds."""
    timestamps = FrameTimestamps(TICK, fps)
    for index in range(100):
        picture = av.VideoFrame(16, 16, "gray")
        picture.pts = round(1000 * index / fps)
        picture.duration = round(1000 / fps)
        assert timestamps.read(picture) == (float(index / fps), float(1 / fps))


def test_durations_add_up_without_timestamps() -> None:
    assert [time for time, _ in read([(None, None, 50)] * 4)] == pytest.approx([0, 0.05, 0.1, 0.15])
    assert [time for time, _ in read([(None, None, 0)] * 3)] == pytest.approx([0, 0.04, 0.08])


def test_dts_is_used_if_pts_is_out_of_order() -> None:
    """Frames come in display order, but carry the timestamps of packets in decoding order: 0 3 1 2 6 4 5 9 7 8."""
    pts = [40 * timestamp for timestamp in (0, 2, 3, 1, 5, 6, 4, 8, 9, 7)]
    times = [time for time, _ in read([(timestamp, 40 * index + 120, 40) for index, timestamp in enumerate(pts)])]
    assert np.diff(times[4:]) == pytest.approx(0.04)


def test_a_duration_of_one_tick_is_replaced_by_the_frame_interval() -> None:
    assert read([(0, 0, 1), (40, 40, 1), (80, 80, 1)])[-1][1] == pytest.approx(0.04)
    assert read([(0, 0, 1), (1, 1, 1), (2, 2, 1)])[-1][1] == pytest.approx(0.001)
