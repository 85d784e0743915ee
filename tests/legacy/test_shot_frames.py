"""What `ShotReader` keeps between corrections saves work and changes nothing."""

from functools import partial

import numpy as np
import pytest

from isomer._legacy.corrections import shot_frames
from isomer._legacy.corrections.shot_frames import ShotReader
from isomer.media import Frame
from isomer.objects.tracked_object import FrameTime

CUT = 15
NOISE = np.random.default_rng(0).integers(0, 90, (32, 48, 3), np.uint8)
FRAMES = [Frame(2 * n, np.roll(NOISE if n < CUT else ~NOISE, n, 1), n / 24, str(n)) for n in range(40)]
TIMES = [FrameTime(frame.index, frame.time) for frame in FRAMES]


@pytest.mark.heavy
def test_shots_do_not_depend_on_earlier_corrections(monkeypatch):
    monkeypatch.setattr(shot_frames, "find_affected_frames", partial(shot_frames.find_affected_frames, reach=5))
    reader = ShotReader(lambda positions: [FRAMES[n] for n in positions])
    for corrected, keys in [
        ({9}, [[4, 6, 9, 12, 14]]),
        ({9, 20}, [[4, 6, 9, 12, 14], [15, 18, 20, 24, 25]]),
        ({11, 37}, [[6, 11, 12, 14], [32, 36, 37, 39]]),
        ({22, 33}, [[17, 18, 22, 24, 30, 33, 36, 38]]),
    ]:
        shots = reader.read(TIMES, corrected)
        assert [[frame.position for frame in shot if frame.read_input] for shot in shots] == keys
        fresh = ShotReader(lambda _: FRAMES)
        for shot, fresh_shot in zip(shots, fresh.read(TIMES, corrected), strict=True):
            np.testing.assert_equal(
                reader.add_features(shot, corrected).keys, fresh.add_features(fresh_shot, corrected).keys
            )


def test_a_further_correction_reads_only_its_frame():
    requests = []
    reader = ShotReader(lambda positions: requests.append(positions) or FRAMES)
    for corrected in {3}, {3, 8}, {3}:
        reader.read(TIMES, corrected)
    assert requests == [list(range(40)), [8]]
