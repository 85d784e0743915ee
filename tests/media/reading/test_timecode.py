"""Timecodes as cameras write them, in the outputs and as the start of an excerpt."""

from fractions import Fraction
from pathlib import Path

import av
import numpy as np
import pytest

from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS, FrameSource, SegmentedFrame, open_frames, open_output
from isomer.media.reading.demux import read_tag
from isomer.media.reading.sampling import SampledFrames

NTSC = Fraction(30000, 1001)


def record(path: Path, timecode: str, rate: Fraction, numbers: list[int]) -> Path:
    """Write the frames with these numbers, as a camera does that drops the others."""
    with av.open(str(path), "w") as file:
        file.metadata["timecode"] = timecode
        stream = file.add_stream("libx264", rate=rate, width=32, height=32, options={"preset": "ultrafast"})
        for number in numbers:
            picture = av.VideoFrame.from_ndarray(np.full((32, 32, 3), number, np.uint8), "rgb24")
            picture.pts = number
            file.mux(stream.encode(picture))
        file.mux(stream.encode(None))
    return path


def write_timecode(source: FrameSource, name: str = "prores", suffix: str = ".mov") -> str | None:
    """Write an output, and return the timecode that FFmpeg reads from it."""
    path = source.path.with_name(f"out{suffix}")
    with open_output(OUTPUT_FORMATS[name], path, source) as writer:
        for frame in source:
            writer.write(SegmentedFrame.from_frame(frame, np.ones((32, 32), np.float32)))
    with av.open(str(path)) as file:
        return read_tag(file.metadata | file.streams.video[0].metadata, "timecode")


@pytest.mark.parametrize("suffix", [".mov", ".mkv"])
@pytest.mark.parametrize(
    ("rate", "timecode", "later"),
    [
        (NTSC, "16:37:59;25", "16:38:00;07"),
        (Fraction(25), "01:00:00:24", "01:00:01:09"),
        (Fraction(120), "01:00:00:105", "01:00:00:115"),
    ],
)
def test_timecodes_count_dropped_frames(tmp_path: Path, suffix: str, rate: Fraction, timecode: str, later: str) -> None:
    source = open_frames(record(tmp_path / f"clip{suffix}", timecode, rate, [0, 1, 2, 3, 6, 7, 8, 10, 11, 12]))
    assert write_timecode(source) == timecode
    excerpt = SampledFrames(source, start=later)
    assert [frame.index for frame in excerpt] == [7, 8, 9]
    assert write_timecode(excerpt) == later
    with pytest.raises(InputError, match=f"must end with 00 to {round(rate) - 1}"):
        SampledFrames(source, start=f"01:00:00:{round(rate)}")


@pytest.mark.parametrize(
    ("name", "suffix"),
    [("matte", ".mp4"), ("hevc", ".mp4"), ("composite", ".mov"), ("mask", ".mkv"), ("cutout", ".webm")],
)
def test_every_video_has_the_timecode(tmp_path: Path, name: str, suffix: str) -> None:
    source = open_frames(record(tmp_path / "clip.mov", "10:00:00;05", NTSC, [0, 1, 2]))
    assert write_timecode(source, name, suffix) == "10:00:00;05"


def test_a_timecode_of_another_track_counts(tmp_path: Path) -> None:
    """As in Sony's files, the video track does not refer to it."""
    video = record(tmp_path / "clip.mp4", "14:23:10:05", Fraction(25), [0, 1, 2])
    video.write_bytes(video.read_bytes().replace(b"tref", b"free"))
    assert write_timecode(open_frames(video)) == "14:23:10:05"


@pytest.mark.parametrize(("stated", "written"), [("noon", None), ("1:00:00;3", "01:00:00:03")])
def test_an_irregular_timecode_does_not_stop_a_run(tmp_path: Path, stated: str, written: str | None) -> None:
    source = open_frames(record(tmp_path / "clip.mkv", stated, Fraction(25), [0, 1, 2]))
    assert write_timecode(SampledFrames(source)) == written


def test_a_rate_that_quicktime_cannot_count_gets_a_warning(tmp_path: Path) -> None:
    source = open_frames(record(tmp_path / "clip.mkv", "01:00:00:00", Fraction(500), [0, 1, 2]))
    with pytest.warns(UserWarning, match="cannot have a timecode at more than 255 frames/s"):
        assert write_timecode(source) is None
