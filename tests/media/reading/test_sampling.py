from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path

import av
import numpy as np
import pytest

from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS, Frame, SegmentedFrame, open_frames, open_output
from isomer.media.reading.sampling import SampledFrames
from isomer.media.reading.timecode import advance_timecode
from isomer.media.writing.frames import write_frames

RATE = 16_000


class Clip:
    """Seven frames at 10 frames per second, the last of which lasts for two seconds."""

    path, size, fps, count = Path("clip.gif"), (16, 16), Fraction(10), 7

    def __iter__(self) -> Iterator[Frame]:
        for index in range(7):
            yield Frame(index, np.zeros((16, 16, 3), np.uint8), index / 10, str(index), 0.1 if index < 6 else 2)


def test_a_sampled_frame_lasts_until_the_next() -> None:
    frames = list(SampledFrames(Clip(), 3))
    assert [frame.index for frame in frames] == [0, 3, 6]
    assert [frame.duration for frame in frames] == pytest.approx([0.3, 0.3, 2])
    assert [frame.duration for frame in SampledFrames(Clip(), 4)] == pytest.approx([0.4, 2.2])


def test_the_last_frame_at_a_constant_rate_lasts_as_long_as_the_others() -> None:
    assert [frame.duration for frame in SampledFrames(Clip(), 2, end=4)] == pytest.approx([0.2, 0.2, 0.2])


@pytest.mark.parametrize(
    ("timecode", "fps", "count", "expected"),
    [
        ("01:02:03:20", Fraction(24), 6, "01:02:04:02"),
        ("01:00:59;28", Fraction(30000, 1001), 2, "01:01:00;02"),  # ;00 and ;01 do not exist
        ("01:09:59;29", Fraction(30000, 1001), 1, "01:10:00;00"),
        ("00:00:00;00", Fraction(60000, 1001), 2 * 17_982, "00:10:00;00"),
        ("23:59:59:24", Fraction(25), 1, "00:00:00:00"),
    ],
)
def test_timecodes_count_frames(timecode: str, fps: Fraction, count: int, expected: str) -> None:
    assert advance_timecode(timecode, fps, count) == expected


@pytest.mark.parametrize(
    ("stride", "start", "end", "indices"),
    [
        (1, 2, 4, [2, 3, 4]),
        (1, "0.2s", "0.5s", [2, 3, 4]),
        (1, "0.21s", None, [2, 3, 4, 5, 6]),
        (1, "0.26s", None, [3, 4, 5, 6]),
        (2, "1", "5", [1, 3, 5]),
        (3, None, "0.5s", [0, 3]),
        (1, 5, 99, [5, 6]),
    ],
)
def test_start_and_end_are_a_time_or_an_index(
    stride: int, start: str | int | None, end: str | int | None, indices: list[int]
) -> None:
    frames = SampledFrames(Clip(), stride, start, end)
    for _ in range(2):
        assert [frame.index for frame in frames] == indices
    assert frames.count == len(indices)


def test_a_selection_of_fewer_than_two_frames_is_an_error() -> None:
    with pytest.raises(InputError, match=r"clip\.gif: has no frame from 3s; it is 0\.7 s long"):
        SampledFrames(Clip(), start="3s")
    with pytest.raises(InputError, match="has only one frame at a stride of 2 from 3 to 4; motion"):
        SampledFrames(Clip(), 2, 3, 4)


def test_an_excerpt_has_its_own_audio(tmp_path: Path) -> None:
    """Three seconds of video, of which only the second one is loud."""
    samples = np.zeros((1, 3 * RATE), np.float32)
    samples[0, RATE : 2 * RATE] = np.sin(np.arange(RATE) * 0.2)
    with av.open(str(tmp_path / "clip.mp4"), "w") as file:
        video = file.add_stream("libx264", rate=10)
        audio = file.add_stream("aac", rate=RATE, layout="mono", options={"aac_coder": "fast"})  # the default hangs
        video.cctx.width, video.cctx.height, video.cctx.pix_fmt = 64, 64, "yuv420p"
        for level in range(30):
            file.mux(video.encode(av.VideoFrame.from_ndarray(np.full((64, 64, 3), 8 * level, np.uint8), "rgb24")))
        audio_frame = av.AudioFrame.from_ndarray(samples, "fltp", "mono")
        audio_frame.sample_rate = RATE
        for stream, last_frame in ((video, None), (audio, audio_frame), (audio, None)):
            file.mux(stream.encode(last_frame))
    frames = SampledFrames(open_frames(tmp_path / "clip.mp4", audio=True), start="1s", end="2s")
    for name, output in (("copied.mp4", "overlay"), ("encoded.webm", "cutout")):
        with open_output(OUTPUT_FORMATS[output], tmp_path / name, frames) as writer:
            segmented = (SegmentedFrame.from_frame(frame, np.ones((64, 64), np.float32)) for frame in frames)
            assert write_frames(segmented, [writer]) == 10
        with av.open(str(tmp_path / name)) as file:
            assert [frame.time for frame in file.decode(video=0)] == pytest.approx([i / 10 for i in range(10)])
        with av.open(str(tmp_path / name)) as file:
            output_samples = np.concatenate([frame.to_ndarray()[0] for frame in file.decode(audio=0)])
            rate = file.streams.audio[0].cctx.rate
        assert len(output_samples) / rate == pytest.approx(1, abs=0.15)
        assert np.abs(output_samples[rate // 5 : rate * 4 // 5]).max() > 0.5
