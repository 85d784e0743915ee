"""Seeking gives the frames that reading from the start gives, without decoding all before them."""

import warnings
from collections.abc import Iterable
from fractions import Fraction
from pathlib import Path
from typing import Any

import av
import cv2
import numpy as np
import pytest
from encoded_videos import encode, moving_images
from hypothesis import given, settings
from hypothesis import strategies as st
from stand_ins.work import count_work

from isomer.media import DamagedVideoWarning, Frame, open_frames
from isomer.media.frame import read_frames, seek_frames
from isomer.media.reading.sampling import SampledFrames

COUNT = 90
X264 = {"options": {"x264-params": "keyint=10:scenecut=0:bframes=3:b-adapt=0"}}
VARIABLE = [0.04 * index + 1.7 * (index > 20) + 0.013 * (index % 3) for index in range(COUNT)]
SEEKABLE: dict[str, dict[str, Any]] = {
    "b-frames.mp4": X264 | {"audio": True},
    "open-gop.mp4": {"options": {"x264-params": "keyint=10:scenecut=0:bframes=3:b-adapt=0:open-gop=1"}},
    "variable.mp4": X264 | {"times": VARIABLE},
    "fragments.mp4": X264 | {"container": {"movflags": "frag_keyframe+empty_moov"}},
    "edit-list.mp4": X264 | {"times": [0.04 * (index - 3) for index in range(COUNT)]},
    "rounded.mkv": X264 | {"fps": Fraction(30000, 1001), "audio": True},
    "broadcast.ts": X264 | {"audio": True},
    # Without a pool, x265 for Windows divides by zero in such small frames, if it has run before.
    "hevc.mp4": {"codec": "libx265", "options": {"x265-params": "keyint=10:log-level=0:pools=1:frame-threads=1"}},
    "vp8.webm": {"codec": "libvpx", "options": {"g": "10"}},
    "vp9.webm": {"codec": "libvpx-vp9", "options": {"g": "10", "deadline": "realtime"}},
    "prores.mov": {"codec": "prores", "pixel_format": "yuv422p10le"},
    "mpeg4.avi": {"codec": "mpeg4", "options": {"g": "10"}},
    "mpeg2.ts": {"codec": "mpeg2video", "options": {"g": "10", "bf": "2"}},
}
OTHERS: dict[str, dict[str, Any]] = {
    "b-frames.avi": X264,
    "raw.h264": X264,
    "intra-refresh.mp4": {"options": {"x264-params": "keyint=10:intra-refresh=1"}},
    "program.mpg": {"codec": "mpeg2video", "options": {"g": "10", "bf": "2"}},
    "animation.gif": {"codec": "gif", "pixel_format": "rgb8"},
}


def describe(frames: Iterable[Frame]) -> list[tuple[object, ...]]:
    return [(frame.index, frame.time, frame.duration, frame.name, hash(frame.image.tobytes())) for frame in frames]


@pytest.mark.parametrize("name", [*SEEKABLE, *OTHERS])
def test_seeking_gives_the_same_frames(name: str, tmp_path: Path) -> None:
    path = encode(tmp_path / name, moving_images(COUNT, 64, 32), **(SEEKABLE | OTHERS)[name])
    frames = list(open_frames(path))
    source = open_frames(path)
    for start in (9, 10, 11, 47, 80, len(frames) - 1, len(frames), 19):
        assert describe(read_frames(source, start, start + 12)) == describe(frames[start : start + 12])
    for time in (0.5, 1.61, 2.9):
        assert describe(seek_frames(open_frames(path), time=time)) == describe(seek_frames(frames, time=time))

    decoded = count_work("decoding a packet")
    assert describe(read_frames(source, 85)) == describe(frames[85:])
    assert len(decoded) < 25 or name in OTHERS


@pytest.mark.heavy
@settings(max_examples=40)
@given(st.lists(st.integers(8, 90), min_size=8, max_size=14), st.sampled_from([".mkv", ".mov"]))
def test_the_time_of_a_frame_starts_with_that_frame_at_any_rate(
    tmp_path_factory: pytest.TempPathFactory, milliseconds: list[int], suffix: str
) -> None:
    times = (np.cumsum([0, *milliseconds]) / 1000).tolist()
    path = tmp_path_factory.mktemp("variable") / f"clip{suffix}"
    container = {"video_track_timescale": "600"} if suffix == ".mov" else {}  # that of phones
    encode(path, moving_images(len(times), 32, 16), times=times, container=container, **X264)
    with av.open(str(path)) as file:
        stated = [frame.time for frame in file.decode(video=0)]  # as ffprobe and players show them
    source = open_frames(path)
    for index, time in enumerate(stated[:-2]):
        excerpt = SampledFrames(source, start=f"{time - stated[0]:.3f}s", end=f"{stated[index + 2] - stated[0]:.3f}s")
        assert [frame.index for frame in excerpt] == [index, index + 1]


@pytest.mark.parametrize(("stored", "last"), [(3, 3), (4, 4), (5, 5), (9, 4)])
def test_a_stored_excerpt_keeps_its_last_frame_if_that_is_at_its_end(tmp_path: Path, stored: int, last: int) -> None:
    excerpt = SampledFrames(open_frames(encode(tmp_path / "clip.mp4", moving_images(12, 32, 16))), end="0.2s")
    excerpt.keep_last_frame(stored)
    assert [frame.index for frame in excerpt] == list(range(last + 1))


def test_a_source_that_met_damage_keeps_the_indices_of_reading_from_the_start(tmp_path: Path) -> None:
    path = encode(tmp_path / "clip.mp4", moving_images(COUNT, 64, 32), **X264)
    with av.open(str(path)) as file:
        position, size = [(packet.pos, packet.size) for packet in file.demux()][23]
    data = bytearray(path.read_bytes())
    data[position : position + size] = b"\xff" * size
    path.write_bytes(data)
    source = open_frames(path)
    with pytest.warns(DamagedVideoWarning):
        frames = list(source)
    assert len(frames) < COUNT
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", DamagedVideoWarning)
        assert describe(read_frames(source, 60)) == describe(frames[60:])


@pytest.mark.parametrize("renumber", [False, True])
def test_folders_and_excerpts_seek(tmp_path: Path, renumber: bool) -> None:
    for index, image in enumerate(moving_images(20, 16, 16)):
        cv2.imwrite(str(tmp_path / f"{index:05d}.png"), image)
    excerpt = SampledFrames(open_frames(tmp_path, fps=25), 3, "0.2s", 18, renumber=renumber)
    frames = list(excerpt)
    assert [frame.index + 5 * renumber for frame in frames] == [5, 8, 11, 14, 17]
    assert frames[0].time == (0 if renumber else 0.2)
    for start in range(20):
        assert describe(read_frames(excerpt, start)) == describe(frame for frame in frames if frame.index >= start)
    (tmp_path / "00005.png").write_bytes(b"never read")
    assert np.array_equal(next(read_frames(excerpt, frames[2].index)).image, frames[2].image)
