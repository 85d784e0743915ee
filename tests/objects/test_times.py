"""A time means the frame that a player shows then."""

from fractions import Fraction
from pathlib import Path

import av
import numpy as np
import pytest

from isomer.corrections.parser import parse_corrections, parse_limits
from isomer.errors import InputError
from isomer.media import open_frames
from isomer.objects.tracked_object import FrameTime
from isomer.objects.video_objects import position_of
from isomer.options.object_selector import parse_time
from isomer.pipeline.points import locate_point, resolve_points

STARTS, END = [0, 40, 80, 3120, 3160], 6000  # milliseconds; frame 2 and the last one are held
TIMES = [FrameTime(index, start / 1000) for index, start in enumerate(STARTS)]


@pytest.fixture(scope="module")
def recording(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("times") / "recording.mov"
    with av.open(str(path), "w") as container:
        stream = container.add_stream("png", rate=25, width=32, height=32, pix_fmt="rgb24")
        for start, end in zip(STARTS, [*STARTS[1:], END], strict=True):
            [packet] = stream.encode(av.VideoFrame.from_ndarray(np.full((32, 32, 3), 99, np.uint8), "rgb24"))
            packet.time_base, packet.pts, packet.dts, packet.duration = Fraction(1, 1000), start, start, end - start
            container.mux(packet)
    return path


@pytest.mark.parametrize(
    ("time", "index"), [("0s", 0), ("0.035s", 0), ("0.04s", 1), ("2.5s", 2), ("0:03.1", 2), ("3.12s", 3), ("5.5s", 4)]
)
def test_points_and_limits_mean_the_frame_that_is_shown(recording: Path, time: str, index: int) -> None:
    source = open_frames(recording)
    [correction] = parse_corrections(TIMES, [("add", f"0.5,0.5@{time}")], source=source)
    [point] = resolve_points("at", [f"0.5,0.5@{time}"], source)
    assert (correction.frame, locate_point(source, str(point)).position) == (index, index)
    assert parse_limits(TIMES, source, start=time, end=time) == {"start": index, "end": index}


def test_a_time_after_the_last_frame_has_ended_is_refused(recording: Path) -> None:
    with pytest.raises(InputError, match="after the last frame"):
        parse_limits(TIMES, open_frames(recording), end="7s")


def test_a_time_that_is_rounded_to_milliseconds_means_its_frame() -> None:
    times = [FrameTime(index, index * 1001 / 30000) for index in range(100)]
    assert [position_of(times, parse_time(f"{frame.time:.3f}s")) for frame in times] == list(range(100))
