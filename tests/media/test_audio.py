"""Audio in written videos: complete, in sync with the frames, and copied where possible."""

import warnings
from collections.abc import Sequence
from fractions import Fraction
from itertools import count, takewhile
from pathlib import Path

import av
import numpy as np
import pytest
from av.stream import Disposition
from numpy.typing import NDArray

from isomer.media import OUTPUT_FORMATS, SegmentedFrame, open_frames, open_output
from isomer.media.images.files import write_image

SIZE = (64, 48)
EVENT = 0.1
"""Duration of a flash and its beep, in seconds."""
SAMPLE_FORMATS = {
    **dict.fromkeys(("aac", "ac3", "libmp3lame"), "fltp"),
    **dict.fromkeys(("flac", "mp2", "pcm_s16le"), "s16"),
    "libopus": "flt",
}
FORMAT_BY_SUFFIX = {".mp4": "overlay", ".mkv": "overlay", ".mov": "prores", ".webm": "cutout"}


def beeps(events: Sequence[float], start: float, end: float, channels: int, rate: int) -> NDArray[np.float32]:
    """Audio from second `start` to `end`, float32 [channels, samples], which is silent but at the events."""
    time = np.arange(round(start * rate), round(end * rate)) / rate
    is_beep = np.any([(event <= time) & (time < event + EVENT) for event in events], axis=0)
    wave = np.where(is_beep, np.sin(2 * np.pi * 1000 * time), 0) * 0.5
    return np.repeat(wave[None], channels, axis=0).astype(np.float32)


def write_video(
    path: Path,
    events: Sequence[float],
    times: Sequence[float],
    *,
    codec: str = "aac",
    rate: int = 48_000,
    layouts: Sequence[str] = ("mono",),
    spans: Sequence[tuple[float, float]] = ((0, 2),),
    offset: float = 0,
    default: int = 0,
) -> Path:
    """Write a black video with a white flash and a beep at each event.

    Args:
        path: Path of the file.
        events: Times of the flashes and beeps in seconds.
        times: Times of the frames in seconds.
        codec: Audio codec.
        rate: Audio samples per second.
        layouts: Channel layout of each audio track; empty for no audio.
        spans: Start and end of each piece of audio in seconds.
        offset: Seconds added to all timestamps.
        default: Index of the default audio track.
    """
    with av.open(str(path), "w") as file:
        video = file.add_stream("libx264", rate=25, options={"preset": "ultrafast"})
        video.cctx.width, video.cctx.height, video.cctx.pix_fmt = *SIZE, "yuv420p"
        video.cctx.time_base = Fraction(1, 1000)
        settings = {"format": SAMPLE_FORMATS[codec], "options": {"aac_coder": "fast"} if codec == "aac" else {}}
        tracks = [file.add_stream(codec, rate=rate, layout=layout, **settings) for layout in layouts]
        for track_index, track in enumerate(tracks):
            track.disposition = int(track_index == default)
        for time in times:
            is_white = any(event <= time + 1e-9 < event + EVENT for event in events)
            image = np.full((SIZE[1], SIZE[0], 3), 255 * is_white, np.uint8)
            picture = av.VideoFrame.from_ndarray(image, "rgb24").reformat(format="yuv420p", threads=1)
            picture.pts, picture.time_base = round((time + offset) * 1000), Fraction(1, 1000)
            file.mux(video.encode(picture))
        file.mux(video.encode(None))
        for track_index, track in enumerate(tracks):
            channels = len(track.cctx.layout.channels)
            for start, end in spans:
                wave = beeps(events, start, end, channels, rate) * (track_index == default)
                for position in range(0, wave.shape[1], 960):
                    block = wave[:, position : position + 960]
                    frame = audio_frame(block, SAMPLE_FORMATS[codec], track.cctx.layout.name, rate)
                    frame.pts = round((start + offset) * rate) + position
                    frame.time_base = Fraction(1, rate)
                    file.mux(track.encode(frame))
            file.mux(track.encode(None))
    return path


def audio_frame(block: NDArray[np.float32], sample_format: str, layout: str, rate: int) -> av.AudioFrame:
    samples = np.ascontiguousarray(block if sample_format.endswith("p") else block.T.reshape(1, -1))
    if sample_format == "s16":
        samples = (samples * 32767).astype(np.int16)
    frame = av.AudioFrame.from_ndarray(samples, sample_format, layout)
    frame.sample_rate = rate
    return frame


def frame_times(seconds: float, end: float = 2) -> list[float]:
    return list(takewhile(lambda time: time < end - 1e-6, (round(index * seconds, 6) for index in count())))


def write(video: Path, suffix: str, stride: int = 1, audio: bool = True) -> Path:
    """Write an output with a frame for every `stride`-th frame."""
    output = OUTPUT_FORMATS[FORMAT_BY_SUFFIX[suffix]]
    source = open_frames(video, audio=audio)
    with open_output(output, video.with_name(f"out{suffix}"), source) as writer:
        for frame in source:
            if frame.index % stride == 0:
                writer.write(SegmentedFrame.from_frame(frame, np.ones(SIZE[::-1], np.float32)))
    return writer.path


def beep_times(path: Path, track: int = 0) -> list[float]:
    """Return the start times of the beeps in seconds, after the file's edit list is applied."""
    samples, starts = [], []
    with av.open(str(path)) as file:
        for frame in file.decode(audio=track):
            if frame.time is None:  # samples that the decoder added
                continue
            block = frame.to_ndarray().astype(np.float64)
            block = block.reshape(-1, len(frame.layout.channels)).T if not frame.format.is_planar else block
            scale = 32768 if frame.format.name.startswith("s16") else 1
            samples.append(np.abs(block).max(axis=0) / scale)
            starts.append(frame.time + np.arange(frame.samples) / frame.sample_rate)
    level, time = np.concatenate(samples), np.concatenate(starts)
    loud = time[level > 0.2]
    return [] if not loud.size else [loud[0], *loud[1:][np.diff(loud) > EVENT / 2]]


def flash_times(path: Path) -> list[float]:
    """Return the start times of the flashes in seconds."""
    times, was_white = [], False
    with av.open(str(path)) as file:
        for picture in file.decode(video=0):
            is_white = picture.to_ndarray(format="gray").mean() > 100
            if is_white and not was_white:
                times.append(picture.time)
            was_white = is_white
    return times


def assert_in_sync(path: Path, events: Sequence[float], tolerance: float = 0.003) -> None:
    assert np.abs(np.array(beep_times(path)) - flash_times(path)).max() < tolerance
    assert np.abs(np.array(beep_times(path)) - events).max() < tolerance


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
@pytest.mark.parametrize(
    ("container", "codec"),
    [
        (".mp4", "aac"),
        (".mkv", "libopus"),
        (".mkv", "libmp3lame"),
        (".mov", "pcm_s16le"),
        (".ts", "mp2"),
        (".ts", "aac"),
    ],
)
def test_audio_is_in_sync(tmp_path: Path, suffix: str, container: str, codec: str) -> None:
    events = [0.4, 1.2]
    path = write(write_video(tmp_path / f"clip{container}", events, frame_times(0.2), codec=codec), suffix)
    assert_in_sync(path, events, tolerance=0.025 if codec == "mp2" else 0.003)
    with av.open(str(path)) as file:
        (audio_stream,) = file.streams.audio
        assert float(file.duration / av.time_base) == pytest.approx(2 if container == ".ts" else 1.84, abs=0.05)
        assert len(audio_stream.cctx.layout.channels) == 1


@pytest.mark.parametrize(
    ("suffix", "codec", "expected"),
    [
        (".mp4", "aac", "aac"),
        (".mp4", "libopus", "opus"),
        (".mp4", "libmp3lame", "mp3"),
        (".mp4", "flac", "flac"),
        (".mov", "flac", "aac"),
        (".mp4", "mp2", "aac"),
        (".mp4", "pcm_s16le", "aac"),
        (".mkv", "mp2", "mp2"),
        (".mov", "pcm_s16le", "pcm_s16le"),
        (".mov", "libopus", "aac"),
        (".webm", "libopus", "opus"),
        (".webm", "aac", "opus"),
    ],
)
def test_audio_is_copied_where_the_container_takes_it(tmp_path: Path, suffix: str, codec: str, expected: str) -> None:
    video = write_video(tmp_path / "clip.mkv", [0.4], frame_times(0.04), codec=codec)
    path = write(video, suffix)
    with av.open(str(video)) as before, av.open(str(path)) as after:
        assert after.streams.audio[0].cctx.codec.canonical_name == expected
        if codec.endswith(expected):
            original, copied = (b"".join(map(bytes, file.demux(audio=0))) for file in (before, after))
            assert copied in original
            assert len(copied) > 0.95 * len(original)  # audio before the first frame may be dropped


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
def test_audio_is_in_sync_at_a_variable_frame_rate(tmp_path: Path, suffix: str) -> None:
    times = [0, 0.04, 0.3, 0.5, 0.52, 0.54, 0.9, 1.3, 1.35, 1.5, 1.9]
    assert_in_sync(write(write_video(tmp_path / "clip.mkv", [0.5, 1.3], times), suffix), [0.5, 1.3])


@pytest.mark.parametrize("stride", [2, 5])
def test_audio_is_in_sync_with_a_stride(tmp_path: Path, stride: int) -> None:
    assert_in_sync(write(write_video(tmp_path / "clip.mp4", [0.4, 1.2], frame_times(0.04)), ".mp4", stride), [0.4, 1.2])


@pytest.mark.heavy
@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
@pytest.mark.parametrize("codec", ["aac", "libopus", "pcm_s16le"])
@pytest.mark.parametrize("start", [-0.5, 0.3])
def test_audio_that_begins_before_or_after_the_video_is_in_sync(
    tmp_path: Path, suffix: str, codec: str, start: float
) -> None:
    video = write_video(tmp_path / "clip.mkv", [-0.3, 0.8], frame_times(0.2), codec=codec, spans=[(start, 2)], offset=1)
    assert_in_sync(write(video, suffix), [0.8], tolerance=0.005)


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
@pytest.mark.parametrize("codec", ["aac", "pcm_s16le"])
def test_gaps_in_the_audio_are_kept(tmp_path: Path, suffix: str, codec: str) -> None:
    video = write_video(tmp_path / "clip.mkv", [0.2, 1.6], frame_times(0.2), codec=codec, spans=[(0, 0.5), (1.5, 2)])
    assert_in_sync(write(video, suffix), [0.2, 1.6], tolerance=0.03)


@pytest.mark.heavy
@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
@pytest.mark.parametrize("layout", ["mono", "stereo", "5.1", "5.1(side)"])
def test_the_number_of_channels_is_kept(tmp_path: Path, suffix: str, layout: str) -> None:
    path = write(
        write_video(tmp_path / "clip.mkv", [0.4], frame_times(0.2), codec="pcm_s16le", layouts=[layout]), suffix
    )
    with av.open(str(path)) as file:
        assert file.streams.audio[0].cctx.layout.nb_channels == av.AudioLayout(layout).nb_channels
    assert_in_sync(path, [0.4])


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
def test_channels_may_have_another_order(tmp_path: Path, suffix: str) -> None:
    """QuickTime may have the sides before the back."""
    video = write_video(tmp_path / "clip.mov", [0.4], frame_times(0.04), codec="pcm_s16le", layouts=["7.1"])
    usual_layout, other_layout = (
        b"chan" + bytes.fromhex(layout) for layout in ("00000000 00010000 0000063f", "00000000 00800008 00000000")
    )
    data = video.read_bytes()
    assert usual_layout in data
    video.write_bytes(data.replace(usual_layout, other_layout))
    with av.open(str(write(video, suffix))) as file:
        assert file.streams.audio[0].cctx.channels == 8


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
@pytest.mark.parametrize(("codec", "rate"), [("libmp3lame", 8000), ("pcm_s16le", 11111), ("flac", 192_000)])
def test_audio_of_any_sample_rate_is_in_sync(tmp_path: Path, suffix: str, codec: str, rate: int) -> None:
    path = write(write_video(tmp_path / "clip.mkv", [0.4, 1.2], frame_times(0.2), codec=codec, rate=rate), suffix)
    assert_in_sync(path, [0.4, 1.2], tolerance=0.005)


def test_sound_after_long_silence_is_encoded(tmp_path: Path) -> None:
    """The default coder of AAC in FFmpeg 9.1 never ends on it."""
    video = write_video(tmp_path / "clip.mkv", [0.6, 1.2], frame_times(0.2), codec="pcm_s16le", rate=24_000)
    assert_in_sync(write(video, ".mp4"), [0.6, 1.2], tolerance=0.005)


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
def test_all_audio_tracks_are_kept(tmp_path: Path, suffix: str) -> None:
    layouts = ["stereo", "mono", "stereo"]
    video = write_video(tmp_path / "clip.mkv", [0.4], frame_times(0.2), layouts=layouts, default=1)
    path = write(video, suffix)
    with av.open(str(path)) as file:
        assert [track.cctx.layout.name for track in file.streams.audio] == layouts
        assert [bool(track.disposition & Disposition.default) for track in file.streams.audio] == [False, True, False]
    assert [beep_times(path, track) for track in range(3)] == [[], [pytest.approx(0.4, abs=0.003)], []]


def test_an_edit_list_is_followed(tmp_path: Path) -> None:
    """An MP4 whose first half second is edited away, of frames and audio alike."""
    video = write_video(tmp_path / "clip.mp4", [0.2, 1], frame_times(0.04))
    cut = tmp_path / "cut.mp4"
    with av.open(str(video)) as file, av.open(str(cut), "w") as copy:
        streams = {stream.index: copy.add_stream_from_template(stream) for stream in file.streams}
        for packet in file.demux():
            if packet.size:
                shift = round(0.5 / packet.time_base)
                packet.pts, packet.dts = packet.pts - shift, packet.dts - shift
                packet.stream = streams[packet.stream_index]
                copy.mux(packet)
    first_frame = next(iter(open_frames(cut)))
    assert first_frame.time == 0
    assert_in_sync(write(cut, ".mp4"), [0.5], tolerance=0.025)


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
def test_a_video_without_audio_causes_no_warning(tmp_path: Path, suffix: str) -> None:
    silent = write_video(tmp_path / "clip.mp4", [], frame_times(0.04), layouts=[])
    images = tmp_path / "images"
    images.mkdir()
    for name in "ab":
        write_image(images / f"{name}.png", np.zeros((*SIZE[::-1], 3), np.uint8))
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        for source in (silent, images):
            with av.open(str(write(source, suffix))) as file:
                assert not file.streams.audio


def test_audio_can_be_left_out(tmp_path: Path) -> None:
    with av.open(str(write(write_video(tmp_path / "clip.mp4", [0.4], frame_times(0.04)), ".mp4", audio=False))) as file:
        assert not file.streams.audio


def garble_audio(path: Path, video: Path, start: float) -> Path:
    """Copy a video with random bytes in place of its audio from second `start` on."""
    rng = np.random.default_rng(0)
    with av.open(str(video)) as file, av.open(str(path), "w") as copy:
        streams = {stream.index: copy.add_stream_from_template(stream) for stream in file.streams}
        for packet in file.demux():
            if not packet.size:
                continue
            target = streams[packet.stream_index]
            if packet.stream.type == "audio" and packet.pts * packet.time_base >= start:
                nonsense = av.Packet(rng.bytes(packet.size))
                nonsense.pts, nonsense.dts, nonsense.duration = packet.pts, packet.dts, packet.duration
                nonsense.time_base = packet.time_base
                packet = nonsense
            packet.stream = target
            copy.mux(packet)
    return path


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
def test_undecodable_audio_is_left_out_with_one_warning(tmp_path: Path, suffix: str) -> None:
    video = garble_audio(
        tmp_path / "bad.mkv", write_video(tmp_path / "clip.mkv", [0.4], frame_times(0.04), codec="ac3"), -1
    )
    with pytest.warns(UserWarning, match="audio") as caught:
        path = write(video, suffix)
    assert [str(w.message) for w in caught] == ["bad.mkv: its audio cannot be decoded; the outputs have none"]
    with av.open(str(path)) as file:
        assert not file.streams.audio
        assert len(list(file.decode(video=0))) == 50


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
def test_audio_is_kept_up_to_the_damage(tmp_path: Path, suffix: str) -> None:
    intact = write_video(tmp_path / "clip.mkv", [0.4, 1.7], frame_times(0.04), codec="ac3")
    with pytest.warns(UserWarning, match="audio") as caught:
        path = write(garble_audio(tmp_path / "bad.mkv", intact, 1.2), suffix)
    assert [str(w.message) for w in caught] == ["bad.mkv: some of its audio cannot be decoded and is left out"]
    assert beep_times(path) == pytest.approx([0.4], abs=0.003)


def test_audio_stays_in_sync_across_a_timestamp_jump(tmp_path: Path) -> None:
    parts = [write_video(tmp_path / f"{offset}.ts", [0.4], frame_times(0.04), offset=offset) for offset in (1, 500)]
    joined_path = tmp_path / "joined.ts"
    joined_path.write_bytes(b"".join(part.read_bytes() for part in parts))
    path = write(joined_path, ".mp4")
    assert len(beep_times(path)) == 2
    assert np.abs(np.array(beep_times(path)) - flash_times(path)).max() < 0.05


def test_the_same_audio_gives_the_same_bytes(tmp_path: Path) -> None:
    video = write_video(tmp_path / "clip.mkv", [0.4], frame_times(0.04), codec="mp2")
    for suffix in (".mp4", ".webm"):
        assert write(video, suffix).read_bytes() == write(video, suffix).read_bytes()


@pytest.mark.parametrize("layout", ["mono", "stereo", "quad", "5.1"])
def test_webm_takes_audio_of_any_layout(tmp_path: Path, layout: str) -> None:
    clip = tmp_path / "clip.mkv"
    with av.open(str(clip), "w") as file:
        video, audio = file.add_stream("libx264", rate=25), file.add_stream("pcm_s16le", rate=48_000, layout=layout)
        video.cctx.width, video.cctx.height, video.cctx.pix_fmt = 64, 48, "yuv420p"
        channels = len(audio.cctx.layout.channels)
        for index in range(4):
            picture = av.VideoFrame.from_ndarray(np.full((48, 64, 3), 60 * index, np.uint8), "rgb24")
            file.mux(video.encode(picture.reformat(format="yuv420p")))
            noise = av.AudioFrame.from_ndarray(np.full((1, 1920 * channels), index, np.int16), "s16", layout)
            noise.rate = 48_000
            file.mux(audio.encode(noise))
        file.mux(video.encode(None))
    source = open_frames(clip, audio=True)
    with open_output(OUTPUT_FORMATS["cutout"], tmp_path / "out.webm", source) as writer:
        for frame in source:
            writer.write(SegmentedFrame.from_frame(frame, np.ones((48, 64), np.float32)))
    with av.open(str(tmp_path / "out.webm")) as file:
        assert len(file.streams.audio[0].cctx.layout.channels) == channels
