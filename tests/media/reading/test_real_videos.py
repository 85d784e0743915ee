"""A video is read with the frames, order and times that were encoded, however the file is built."""

import os
import struct
import warnings
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryDirectory

import av
import numpy as np
import pytest
from encoded_videos import encode, quadrants
from hypothesis import assume, given, settings
from hypothesis import strategies as st
from real_videos import FORMATS, Format, concatenate_files, read_number, with_filter, write_video

from isomer.media import DamagedVideoWarning, Frame, open_frames


def read(path: Path) -> list[Frame]:
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        return list(open_frames(path))


def read_numbers(frames: Sequence[Frame]) -> list[int]:
    return [read_number(frame.image) for frame in frames]


def assert_no_gaps(frames: Sequence[Frame]) -> None:
    """Check that every frame lasts until the next one."""
    for frame, following in pairwise(frames):
        assert frame.duration > 0
        assert frame.time + frame.duration == pytest.approx(following.time, abs=1e-9)


WITH_AUDIO = [name for name, video_format in FORMATS.items() if video_format.audio_codec]
STEPS = st.lists(st.integers(2, 60).map(lambda step: 10 * step), min_size=1, max_size=12)


@settings(max_examples=150, deadline=None)
@given(st.sampled_from(sorted(FORMATS)), STEPS, st.sampled_from([0, 40, 2500, 100_000]), st.sampled_from([10, 25, 60]))
def test_frames_and_times_are_read_as_encoded(name: str, steps: list[int], offset: int, rate: int) -> None:
    video_format = FORMATS[name]
    assume(len(steps) >= video_format.min_frames)
    with TemporaryDirectory() as folder:
        frames = read(
            write_video(Path(folder) / "a", video_format, steps, offset=0 if video_format.rate else offset, rate=rate)
        )
    assert read_numbers(frames) == list(range(len(steps)))
    assert_no_gaps(frames)
    times = np.arange(len(steps)) / video_format.rate if video_format.rate else np.cumsum([0, *steps[:-1]]) / 1000
    assert np.allclose([frame.time for frame in frames], times, atol=1.01 * video_format.tick)
    if video_format.stores_last_duration:
        last_duration = 1 / video_format.rate if video_format.rate else steps[-1] / 1000
        assert frames[-1].duration == pytest.approx(last_duration, abs=1.01 * video_format.tick)


@settings(max_examples=50, deadline=None)
@given(
    st.sampled_from(WITH_AUDIO),
    st.lists(st.just("sound"), max_size=2),
    st.lists(st.just("sound"), max_size=1),
    st.integers(1, 9),
)
def test_the_order_of_streams_does_not_matter(name: str, before: list[str], after: list[str], count: int) -> None:
    assume(count >= FORMATS[name].min_frames)
    with TemporaryDirectory() as folder:
        frames = read(write_video(Path(folder) / "a", FORMATS[name], [40] * count, before=before, after=after))
    assert read_numbers(frames) == list(range(count))


@pytest.mark.parametrize("name", ["mp4", "mov", "mkv"])
@pytest.mark.parametrize(
    ("before", "after"),
    [(["video"], []), ([], ["video"]), (["sound", "video"], ["video", "sound"]), (["cover"], []), ([], ["cover"])],
)
def test_the_default_video_stream_is_read(tmp_path: Path, name: str, before: list[str], after: list[str]) -> None:
    path = write_video(tmp_path / "a", FORMATS[name], [40] * 5, before=before, after=after)
    assert read_numbers(read(path)) == list(range(5))


@contextmanager
def same_priority() -> Iterator[None]:
    """Undo what SVT-AV1 does as root: its caller becomes a real-time thread, and so do those that it starts later.

    OpenMP threads that spin at real-time priority would never yield to the thread that they wait for.
    """
    if not hasattr(os, "sched_getscheduler"):
        yield
        return
    policy, parameters = os.sched_getscheduler(0), os.sched_getparam(0)
    try:
        yield
    finally:
        os.sched_setscheduler(0, policy, parameters)


def test_an_animated_avif_is_read_whole(tmp_path: Path) -> None:
    video_format = Format(".avif", "libsvtav1", options={"preset": "12", "svtav1-params": "lp=1"})
    if video_format.codec not in av.codecs_available:
        pytest.skip("this PyAV encodes no AV1")
    with same_priority():
        path = write_video(tmp_path / "a", video_format, [40] * 6)
    with av.open(str(path)) as file:
        assert [stream.frames for stream in file.streams.video] == [1, 6]
    assert read_numbers(read(path)) == list(range(6))


def test_a_stream_that_appears_late_loses_no_frame(tmp_path: Path) -> None:
    """The audio begins after the part of the file that FFmpeg probes for streams."""
    silent = write_video(tmp_path / "a", FORMATS["flv"], [40] * 200)
    with_audio = write_video(tmp_path / "b", FORMATS["flv"], [40] * 3, before=["sound"])
    path = tmp_path / "c.flv"
    path.write_bytes(silent.read_bytes() + with_audio.read_bytes()[13:])  # without a second header
    with av.open(str(path)) as file:
        assert len(file.streams) == 1
    assert read_numbers(read(path)) == [*range(200), *range(3)]


START_TIMES = st.lists(st.sampled_from([1, 3, 5.4, 9, 13, 60, 1000, 20_000, 50_000]), min_size=2, max_size=4)


@settings(max_examples=40, deadline=None)
@given(START_TIMES)
def test_time_continues_across_timestamp_jumps(start_times: list[float]) -> None:
    """Parts of a transport stream, each with a clock of its own: ffmpeg keeps gaps of up to 10 s and no others."""
    count, step = 6, 0.04
    expected: list[float] = []
    with TemporaryDirectory() as folder:
        parts = []
        for index, start in enumerate(start_times):
            offset = round(1000 * start)
            name = Path(folder) / str(index)
            parts.append(write_video(name, FORMATS["ts"], [40] * count, offset=offset, first=index * count))
            gap = 0.0 if index == 0 else start - (start_times[index - 1] + count * step)
            first_time = (expected[-1] + step if expected else 0.0) + (gap if 0 <= gap <= 10 else 0.0)
            expected += [first_time + step * position for position in range(count)]
        frames = read(concatenate_files(Path(folder) / "all.ts", parts))
    assert read_numbers(frames) == list(range(count * len(start_times)))
    assert np.allclose([frame.time for frame in frames], expected, atol=1e-3)


@pytest.mark.parametrize("start_times", [(1, 1000), (1000, 1)])
def test_time_continues_across_timestamp_jumps_with_audio(tmp_path: Path, start_times: tuple[int, int]) -> None:
    parts = [
        write_video(tmp_path / f"{start}", FORMATS["ts"], [40] * 25, offset=1000 * start, before=["sound"])
        for start in start_times
    ]
    frames = read(concatenate_files(tmp_path / "all.ts", parts))
    assert read_numbers(frames) == 2 * list(range(25))
    assert frames[-1].time + frames[-1].duration == pytest.approx(2, abs=0.1)
    assert open_frames(tmp_path / "all.ts").count in (50, None)


def test_a_long_pause_in_matroska_is_kept(tmp_path: Path) -> None:
    times = [frame.time for frame in read(write_video(tmp_path / "a", FORMATS["mkv"], [40, 90_000, 40]))]
    assert times == pytest.approx([0, 0.04, 90.04])


def test_an_impossible_timestamp_is_ignored(tmp_path: Path) -> None:
    """The 4-byte timestamp of a frame in the middle of a Flash video is corrupted."""
    path = write_video(tmp_path / "a", FORMATS["flv"], [40] * 9)
    with av.open(str(path)) as file:
        packet = [packet for packet in file.demux(video=0) if packet.size][4]
        position = packet.pos
    data = bytearray(path.read_bytes())
    assert data[position] == 9  # a video tag: kind, size, stamp
    data[position + 7] = 0x7F
    path.write_bytes(data)
    frames = read(path)
    assert read_numbers(frames) == list(range(9))
    assert frames[-1].time < 1


def test_a_file_that_starts_late_is_counted_and_read_completely(tmp_path: Path) -> None:
    path = write_video(tmp_path / "a", FORMATS["mkv"], [40] * 10, offset=2500)
    assert open_frames(path).count == 10
    data = path.read_bytes()
    # As mkvmerge writes it: the duration is the length, not the end.
    position = data.index(b"\x44\x89\x88") + 3
    assert struct.unpack_from(">d", data, position)[0] == pytest.approx(2900)
    data = data[:position] + struct.pack(">d", 400) + data[position + 8 :]
    path.write_bytes(data.replace(b"Lavf", b"mkvm"))
    assert open_frames(path).count == 10
    assert len(read(path)) == 10


@pytest.mark.parametrize("fraction", [0.5, 0.9])
def test_truncation_is_detected_in_a_file_that_starts_late(tmp_path: Path, fraction: float) -> None:
    path = write_video(tmp_path / "a", FORMATS["mkv"], [40] * 30, offset=2500)
    data = path.read_bytes()
    path.write_bytes(data[: int(fraction * len(data))])
    with pytest.warns(DamagedVideoWarning):
        list(open_frames(path))


def test_a_time_base_in_the_header_is_not_taken_for_the_frame_rate(tmp_path: Path) -> None:
    """The header gives a mean rate of 60000 fps in a DV file, and 48 in an AVI with two ticks per frame."""
    dv = encode(tmp_path / "a.dv", [quadrants(720, 576)] * 3, codec="dvvideo", options={})
    assert open_frames(dv).fps == 25
    avi = write_video(tmp_path / "b", FORMATS["avi"], [40] * 8)
    assert open_frames(avi).fps == 25


@pytest.mark.parametrize(
    ("change", "upright"),
    [
        ("rotate=90", lambda image: np.rot90(image)),
        ("rotate=180", lambda image: np.rot90(image, 2)),
        ("flip=horizontal", np.fliplr),
    ],
)
def test_the_orientation_of_the_first_frame_applies_to_all(tmp_path: Path, change: str, upright: object) -> None:
    """Only the key frames of the codec carry the SEI message."""
    source = write_video(tmp_path / "a", FORMATS["mp4"], [40] * 8)
    path = with_filter(tmp_path / "b.mp4", source, f"h264_metadata=display_orientation=insert:{change}")
    frames = read(path)
    assert len(frames) == 8
    for frame, original in zip(frames, read(source), strict=True):
        assert np.array_equal(frame.image, upright(original.image))


@pytest.mark.parametrize("name", ["mkv", "webm"])
@pytest.mark.parametrize("from_end", [1, 4, 9, 19])
def test_damage_near_the_end_loses_only_the_damaged_frame(tmp_path: Path, name: str, from_end: int) -> None:
    """Frames that other decoder threads are working on are not lost with the damaged one."""
    video_format = FORMATS[name]
    options = {"bf": "0", "intra-refresh": "0", "g": "1"} if name == "mkv" else {"g": "1"}
    video_format = Format(video_format.suffix, video_format.codec, options={**video_format.options, **options})
    path = write_video(tmp_path / "a", video_format, [40] * 20)
    with av.open(str(path)) as file:
        packet = [bytes(packet) for packet in file.demux(video=0) if packet.size][-from_end]
    data = path.read_bytes()
    offset = data.index(packet[8:])
    path.write_bytes(data[:offset] + bytes(len(packet) - 8) + data[offset + len(packet) - 8 :])
    with pytest.warns(DamagedVideoWarning):
        frames = list(open_frames(path))
    assert read_numbers(frames) == [number for number in range(20) if number != 20 - from_end]
