"""When the frames of live sources are due, on a clock that the tests move themselves."""

import numpy as np
import pytest

from isomer.media.streams.pacing import Pace, Timing

TIMES = np.arange(300) / 25


def play(timing, sent, start=0.0):
    """Return when each frame is shown, given when it is sent and when the reader begins."""
    pace, now, shown = Pace(timing), start, []
    for frame_time, arrival in zip(TIMES, sent, strict=True):
        now = max(now, arrival) + 0.001  # decoding
        now += pace.find_delay(frame_time, now)
        shown.append(now)
    return np.array(shown)


def test_a_recording_plays_at_its_own_rate():
    np.testing.assert_allclose(play(Timing.RECORDED, 0 * TIMES, start=3), 3 + TIMES, atol=0.002)


def test_after_a_stall_a_recording_goes_on_and_a_broadcast_catches_up():
    sent = np.where(TIMES < 1, 0, 10.0)
    np.testing.assert_allclose(play(Timing.RECORDED, sent), TIMES + 9 * (TIMES >= 1), atol=0.002)
    np.testing.assert_allclose(play(Timing.BROADCAST, sent)[-10:], TIMES[-10:], atol=0.002)
    pace = Pace(Timing.RECORDED)
    assert [pace.find_delay(*times) for times in ((0, 0), (1, 10), (2, 10))] == [0, 0, 1]
    assert pace.stalled == 9


@pytest.mark.parametrize("timing", [Timing.REAL_TIME, Timing.UNTIMED])
@pytest.mark.parametrize("speed", [1, 1.05])
def test_a_camera_is_not_late_by_the_time_that_the_start_took(timing, speed):
    sent = TIMES / speed
    assert (play(timing, sent, start=4) - sent)[150:].max() < 0.01


def test_bursts_are_spread_over_their_time():
    shown = play(Timing.REAL_TIME, np.floor(TIMES) + 1, start=4)
    np.testing.assert_allclose(np.diff(shown[175:]), 1 / 25, atol=0.002)
    assert (shown - TIMES)[175:].max() < 1.01
