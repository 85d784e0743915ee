"""Channels, languages, subtitles, chapters and the marks of 360-degree and stereo video in written videos."""

import os
import re
import struct
import warnings
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from fractions import Fraction
from pathlib import Path

import av
import numpy as np
import pytest
from encoded_videos import encode, moving_images

from isomer.media import OUTPUT_FORMATS, RenderOptions, SegmentedFrame, open_frames, open_output
from isomer.media.frame import SourceView
from isomer.media.reading.sampling import SampledFrames
from isomer.options import VideoOptions

FORMAT_BY_SUFFIX = {".mp4": "composite", ".mkv": "composite", ".mov": "prores", ".webm": "cutout"}
MILLISECOND, RATE = Fraction(1, 1000), 48_000
CUES = [(200, 700, "Anna <i>speaks</i>"), (900, 1300, "Grüße"), (1500, 1900, "Bye")]
CHAPTERS = [(0, 600, "Anna's flat"), (600, 1400, "Straße"), (1400, 2000, "End")]


def write_source(
    path: Path,
    layouts: Sequence[str] = ("mono",),
    *,
    codec: str = "pcm_s16le",
    languages: Sequence[str] = ("eng",),
    cues: Sequence[tuple[int, int, str]] = (),
    subtitle_codec: str = "srt",
    chapters: Sequence[tuple[int, int, str]] = (),
    fonts: Sequence[str] = (),
    seconds: float = 2,
    audio_seconds: float | None = None,
) -> Path:
    """Write a video of 10 frames a second. Channel n of each audio track has a tone of 400 n Hz, from n = 1."""
    with av.open(str(path), "w") as file:
        video = file.add_stream("libx264", rate=10, width=64, height=48, options={"preset": "ultrafast"})
        options = {"aac_coder": "fast"} if codec == "aac" else {}
        tracks = [file.add_stream(codec, RATE, options, layout=layout) for layout in layouts]
        for track, language in zip(tracks, languages, strict=False):
            track.metadata.update(language=language, title="Anna's microphone")
        subtitles = file.add_mux_stream(subtitle_codec) if cues else None
        if subtitles:
            subtitles.metadata["language"] = "fra"
        for name in fonts:
            file.add_attachment(name, "font/ttf", f"letters of {name}".encode())
        file.set_chapters(
            [
                {"id": number, "start": start, "end": end, "time_base": MILLISECOND, "metadata": {"title": title}}
                for number, (start, end, title) in enumerate(chapters, start=1)
            ]
        )
        for index, image in enumerate(moving_images(round(10 * seconds), 64, 48)):
            picture = av.VideoFrame.from_ndarray(image, "rgb24")
            picture.pts = index
            file.mux(video.encode(picture))
        file.mux(video.encode(None))
        for start, end, text in cues:
            packet = av.Packet(text.encode(errors="surrogateescape"))
            packet.stream, packet.time_base = subtitles, MILLISECOND
            packet.pts, packet.dts, packet.duration = start, start, end - start
            file.mux(packet)
        for track, layout in zip(tracks, layouts, strict=True):
            for start in range(0, round((audio_seconds or seconds) * RATE), 4000):
                cycles = np.outer(np.arange(start, start + 4000) / RATE, 400 * np.arange(1, track.cctx.channels + 1))
                samples = (8000 * np.sin(2 * np.pi * cycles)).astype(np.int16).reshape(1, -1)
                frame = av.AudioFrame.from_ndarray(samples, "s16", layout)
                frame.rate, frame.pts = RATE, start
                file.mux(track.encode(frame))
            file.mux(track.encode(None))
    return path


def write(video: Path, suffix: str, start: str | None = None, end: str | int | None = None, **options: object) -> Path:
    chosen = VideoOptions(**options)
    source = SampledFrames(open_frames(video, audio=chosen.audio), start=start, end=end)
    output, path = OUTPUT_FORMATS[FORMAT_BY_SUFFIX[suffix]], video.with_name(f"out{suffix}")
    with open_output(output, path, source, RenderOptions.from_options(chosen, source)) as writer:
        for frame in source:
            writer.write(SegmentedFrame.from_frame(frame, np.ones(frame.size[::-1], np.float32)))
    return path


def read_samples(path: Path) -> tuple[np.ndarray, list[str]]:
    """Return the first audio track as [samples, channels], and the names of its channels."""
    with av.open(str(path)) as file:
        frames = list(file.decode(audio=0))
    names = [channel.name for channel in frames[0].layout.channels]
    blocks = [
        frame.to_ndarray().T if frame.format.is_planar else frame.to_ndarray().reshape(-1, len(names))
        for frame in frames
    ]
    return np.concatenate(blocks).astype(float), names


def hear_tones(samples: np.ndarray) -> list[list[int]]:
    """Return the numbers of the tones in each channel."""
    count = samples.shape[1]
    spectrum = np.abs(np.fft.rfft(samples[4800:9600], axis=0))[40 * np.arange(1, count + 1)]
    return [[int(tone) + 1 for tone in np.flatnonzero(channel > 0.1 * spectrum.max())] for channel in spectrum.T]


def read_cues(path: Path) -> list[tuple[int, int, str]]:
    with av.open(str(path)) as file:
        return [
            (round(packet.pts * ticks), round((packet.pts + packet.duration) * ticks), subtitle.dialogue.decode())
            for packet in file.demux(subtitles=0)
            if packet.size and (ticks := Fraction(packet.time_base) / MILLISECOND)
            for subtitle in packet.decode()
            if subtitle.dialogue
        ]


def read_chapters(path: Path) -> list[tuple[int, int, str]]:
    with av.open(str(path)) as file:
        return [
            (round(chapter["start"] * ticks), round(chapter["end"] * ticks), chapter["metadata"]["title"])
            for chapter in file.chapters()
            if (ticks := Fraction(chapter["time_base"]) / MILLISECOND)
        ]


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
@pytest.mark.parametrize(
    "layout", ["FL", "downmix", "quad", "4.0", "3.0(back)", "6 channels", "7 channels", "8 channels", "16 channels"]
)
def test_no_channel_is_mixed_or_lost(tmp_path: Path, suffix: str, layout: str) -> None:
    samples, names = read_samples(write(write_source(tmp_path / "clip.mov", [layout], seconds=0.3), suffix))
    assert hear_tones(samples) == [[tone + 1] for tone in range(av.AudioLayout(layout).nb_channels)]
    if suffix == ".mov":
        assert names == read_samples(tmp_path / "clip.mov")[1]


@pytest.mark.parametrize("suffix", [".mp4", ".mov", ".webm"])
@pytest.mark.parametrize("layout", ["FL+FC+FR+SL+SR", "FL+FR+FC+LFE+BC+SL+SR"])
def test_each_speaker_keeps_its_channel(tmp_path: Path, suffix: str, layout: str) -> None:
    samples, names = read_samples(write(write_source(tmp_path / "clip.mov", [layout], seconds=0.3), suffix))
    tones = dict(zip(({"BL": "SL", "BR": "SR"}.get(name, name) for name in names), hear_tones(samples), strict=True))
    for tone, speaker in enumerate(layout.split("+"), start=1):
        assert tones[speaker] == [tone] or speaker == "LFE"  # which plays only bass


def test_the_preview_of_the_page_has_one_track_that_browsers_play(tmp_path: Path) -> None:
    source = open_frames(write_source(tmp_path / "clip.mkv", ["9 channels", "mono"], cues=CUES), audio=True)
    view, path = SourceView(source, tracks=source.tracks.for_browsers()), tmp_path / "preview.mp4"
    with open_output(OUTPUT_FORMATS["mask"], path, view) as writer:
        for frame in source:
            writer.write(SegmentedFrame.from_frame(frame, np.ones(frame.size[::-1], np.float32)))
    with av.open(str(path)) as file:
        assert [stream.type for stream in file.streams] == ["video", "audio"]
    assert hear_tones(read_samples(path)[0]) == [[1], [2]]


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
def test_tracks_keep_their_languages_and_titles(tmp_path: Path, suffix: str) -> None:
    video = write_source(tmp_path / "clip.mkv", ["mono", "stereo"], languages=["eng", "deu"], cues=CUES)
    with av.open(str(write(video, suffix))) as file:
        tags = [stream.metadata for stream in (*file.streams.audio, *file.streams.subtitles)]
    assert [tag["language"] for tag in tags] == ["eng", "ger" if suffix == ".mov" else "deu", "fra"]
    assert tags[1].get("title", tags[1].get("name")) == "Anna's microphone"


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
@pytest.mark.parametrize("source_suffix", [".mkv", ".mp4", ".webm"])
def test_subtitles_and_chapters_are_kept_and_cut_to_an_excerpt(tmp_path: Path, source_suffix: str, suffix: str) -> None:
    first = write(write_source(tmp_path / "clip.mkv", cues=CUES, chapters=CHAPTERS), source_suffix)
    assert read_cues(first) == [(200, 700, "Anna speaks"), *CUES[1:]]
    assert read_chapters(first) == CHAPTERS
    excerpt = write(first.rename(first.with_stem("first")), suffix, "0.5s", 10, audio=False)
    assert read_cues(excerpt) == [(0, 200, "Anna speaks"), (400, 600, "Grüße")]
    assert read_chapters(excerpt) == [(0, 100, "Anna's flat"), (100, 600, "Straße")]


@pytest.mark.parametrize("suffix", [".mp4", ".mkv"])
def test_a_first_chapter_keeps_a_late_start(tmp_path: Path, suffix: str) -> None:
    video = write_source(tmp_path / "clip.mkv", chapters=CHAPTERS[1:])
    assert read_chapters(write(video, suffix))[-2:] == CHAPTERS[1:]


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="Windows has no named pipes in folders")
@pytest.mark.parametrize("suffix", [".mkv", ".mov"])
def test_a_pipe_gets_chapters_and_in_matroska_subtitles(tmp_path: Path, suffix: str) -> None:
    video, pipe = write_source(tmp_path / "clip.mkv", cues=CUES[1:], chapters=CHAPTERS), tmp_path / f"out{suffix}"
    os.mkfifo(pipe)
    with ThreadPoolExecutor() as pool, warnings.catch_warnings(record=True, action="always") as caught:
        received = pool.submit(pipe.read_bytes)
        write(video, suffix)
    (file := tmp_path / f"received{suffix}").write_bytes(received.result())
    assert read_chapters(file) == CHAPTERS
    if suffix == ".mkv":
        assert (read_cues(file), caught) == (CUES[1:], [])
    else:
        assert "a .mov in a pipe cannot hold its subtitles" in str(caught[0].message)


def test_subtitles_that_overlap_are_shown_together_in_mp4(tmp_path: Path) -> None:
    cues = [(100, 900, "a"), (100, 300, "b"), (600, 5000, "c")]
    shown = read_cues(write(write_source(tmp_path / "clip.mkv", cues=cues), ".mp4"))
    assert shown == [(100, 300, "a\nb"), (300, 600, "a"), (600, 900, "a\nc"), (900, 2000, "c")]


def test_subtitles_that_cannot_be_kept_are_named_in_a_warning(tmp_path: Path) -> None:
    images = write_source(tmp_path / "disc.mkv", cues=[(200, 700, "\udc80\0\0")], subtitle_codec="pgssub")
    with av.open(str(write(images, ".mkv"))) as file:
        assert [bytes(packet) for packet in file.demux(subtitles=0) if packet.size] == [b"\x80\0\0"]
    with pytest.warns(UserWarning, match=r"a \.mp4 cannot hold its subtitles \(hdmv_pgs_subtitle\); write a \.mkv"):
        write(images, ".mp4")
    garbled = write_source(tmp_path / "garbled.mkv", cues=[(200, 700, "Gr\udcfc\udcdfe"), CUES[2]])
    with pytest.warns(UserWarning, match="some of its subtitles cannot be decoded"):
        assert read_cues(write(garbled, ".mp4")) == CUES[2:]


@pytest.mark.parametrize("has_others", [True, False])
def test_attached_fonts_stay_in_matroska_and_are_named_in_a_warning_elsewhere(tmp_path: Path, has_others: bool) -> None:
    fonts = ["Anna.ttf", "Grüße.ttf"]
    video = write_source(tmp_path / "clip.mkv", cues=CUES if has_others else (), fonts=fonts)
    with av.open(str(write(video, ".mkv", "0.5s", audio=has_others))) as file:
        kept = [(each.metadata["filename"], each.mimetype, each.data) for each in file.streams.attachments]
    assert kept == [(name, "font/ttf", f"letters of {name}".encode()) for name in fonts]
    with pytest.warns(UserWarning, match=r"a \.webm cannot hold its attached files, such as fonts; write a \.mkv"):
        write(video, ".webm", audio=has_others)
    assert b"Anna" not in write(video, ".mkv", background="blur", invert=True).read_bytes()


def write_captioned(path: Path, pairs: dict[int, bytes]) -> Path:
    """Write H.264 in which each frame has a pair of bytes of CEA-608 (ATSC A/53): those given by frame, or padding."""
    with av.open(str(write_source(path.with_name("plain.ts"), [], languages=[]))) as plain, av.open(path, "w") as file:
        stream = file.add_stream_from_template(plain.streams.video[0])
        for index, packet in enumerate(packet for packet in plain.demux() if packet.size):
            payload = b"\xb5\x00\x31GA94\x03\x41\xff\xfc" + pairs.get(index, b"\x80\x80") + b"\xff"
            message = b"\0\0\1\x06\x04" + bytes([len(payload)]) + payload + b"\x80"
            start = re.search(b"\0\0\1[\x65\x41]", data := bytes(packet)).start()  # of the first slice
            captioned = av.Packet(data[:start] + message + data[start:])
            captioned.stream, captioned.time_base = stream, packet.time_base
            captioned.pts, captioned.dts, captioned.is_keyframe = packet.pts, packet.dts, packet.is_keyframe
            file.mux(captioned)
    return path


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
def test_captions_inside_the_frames_are_named_in_a_warning(tmp_path: Path, suffix: str) -> None:
    with pytest.warns(UserWarning, match=f"out{suffix}: lacks the closed captions inside the frames"):
        write(write_captioned(tmp_path / "clip.mp4", {15: b"\xc8\xe9"}), suffix)


def test_no_warning_names_captions_that_an_output_would_not_have(tmp_path: Path) -> None:
    video = write_captioned(tmp_path / "clip.mp4", {15: b"\xc8\xe9"})
    with warnings.catch_warnings(record=True, action="always") as caught:
        write(video, ".mp4", end=5)
        write(video, ".mp4", background="blur", invert=True)
        write(write_captioned(tmp_path / "padded.mp4", {}), ".mp4")
    assert [warning for warning in caught if "captions" in str(warning.message)] == []


@pytest.mark.parametrize("suffix", [".mp4", ".mkv"])
def test_a_video_that_hides_people_has_no_text_of_its_source(tmp_path: Path, suffix: str) -> None:
    video = write_source(tmp_path / "clip.mkv", ["mono"] * 2, languages=["eng", "Anna"], cues=CUES, chapters=CHAPTERS)
    assert b"Anna" in write(video, suffix, background="blur").read_bytes()
    hidden = write(video, suffix, background="blur", invert=True)
    assert b"Anna" not in hidden.read_bytes()
    with av.open(str(hidden)) as file:
        assert [stream.type for stream in file.streams] == ["video", "audio", "audio"]
        assert file.streams.audio[0].language == "eng"
        assert not file.chapters()


@pytest.mark.parametrize("suffix", FORMAT_BY_SUFFIX)
@pytest.mark.parametrize("codec", ["pcm_s16le", "aac", "libopus", "flac"])
@pytest.mark.parametrize("excerpt", [(None, None), ("0.1s", "0.4s")])
def test_audio_ends_with_the_last_frame(tmp_path: Path, suffix: str, codec: str, excerpt: tuple[str, str]) -> None:
    video = write_source(tmp_path / "clip.mkv", codec=codec, seconds=0.6, audio_seconds=1)
    path, seconds = write(video, suffix, *excerpt), 0.3 if excerpt[0] else 0.6
    with av.open(str(path)) as file:
        assert file.duration / av.time_base == pytest.approx(seconds, abs=0.022 if suffix == ".mkv" else 0.01)
    if codec == "pcm_s16le":  # which is encoded again
        assert len(read_samples(path)[0]) == pytest.approx(seconds * RATE, abs=48)


def test_audio_that_goes_on_for_long_is_cut_with_a_warning(tmp_path: Path) -> None:
    video = write_source(tmp_path / "clip.mkv", seconds=0.5, audio_seconds=2)
    with pytest.warns(UserWarning, match=r"its audio goes on after the last frame; the outputs end at 0\.5 s"):
        write(video, ".mp4")
    with warnings.catch_warnings(action="error"):
        write(video, ".mp4", end="0.3s")


def add_box(video: Path, name: bytes, content: bytes, parents: list[bytes]) -> None:
    """Append a box to the last of some nested boxes of an MP4 whose index is at its end."""
    data, added = bytearray(video.read_bytes()), box(name, content)
    for parent in parents:
        start = data.rindex(parent) - 4
        (size,) = struct.unpack_from(">I", data, start)
        struct.pack_into(">I", data, start, size + len(added))
    data[start + size : start + size] = added
    video.write_bytes(data)


def box(name: bytes, content: bytes) -> bytes:
    return struct.pack(">I4s", 8 + len(content), name) + content


def write_marked(path: Path, projection: bytes | None, stereo_mode: int = 0, yaw: int = 0) -> Path:
    """Write an MP4 with the boxes of Google's Spherical Video V2."""
    encode(path, moving_images(3))
    sample = [b"moov", b"trak", b"mdia", b"minf", b"stbl", b"stsd", b"avc1"]
    if stereo_mode:
        add_box(path, b"st3d", bytes([0, 0, 0, 0, stereo_mode]), sample)
    if projection:
        pose = box(b"prhd", struct.pack(">4i", 0, yaw << 16, 0, 0))
        add_box(path, b"sv3d", box(b"svhd", bytes(5)) + box(b"proj", pose + projection), sample)
    return path


def read_marks(path: Path) -> tuple[bytes, bytes]:
    with av.open(str(path)) as file:
        marks = file.streams.video[0].cctx.coded_side_data
        assert file.streams.video[0].sample_aspect_ratio in (0, 1)
    return marks.get("spherical", b""), marks.get("stereo_3d", bytes(8))[:8]


WHOLE_SPHERE = box(b"equi", bytes(20))
HALF_SPHERE = box(b"equi", struct.pack(">5I", 0, 0, 0, 2**30, 2**30))
CUBE = box(b"cbmp", struct.pack(">3I", 0, 0, 4))


@pytest.mark.parametrize("suffix", [".mp4", ".mkv", ".webm"])
@pytest.mark.parametrize(
    ("projection", "stereo_mode", "yaw"), [(WHOLE_SPHERE, 0, 0), (None, 2, 0), (HALF_SPHERE, 2, 0), (CUBE, 1, -90)]
)
def test_marks_of_360_degree_and_stereo_video_stay(
    tmp_path: Path, suffix: str, projection: bytes | None, stereo_mode: int, yaw: int
) -> None:
    video = write_marked(tmp_path / "clip.mp4", projection, stereo_mode, yaw)
    assert read_marks(write(video, suffix)) == read_marks(video) != (b"", bytes(8))


def test_quicktime_keeps_a_whole_sphere_and_warns_of_other_marks(tmp_path: Path) -> None:
    video = write_marked(tmp_path / "clip.mp4", WHOLE_SPHERE)
    assert read_marks(write(video, ".mov"))[0] == read_marks(video)[0]
    with pytest.warns(UserWarning, match=r"out\.mov: cannot be marked as 360 degrees and stereo 3D .* write a \.mp4"):
        assert read_marks(write(write_marked(video, WHOLE_SPHERE, 1), ".mov")) == (b"", bytes(8))
