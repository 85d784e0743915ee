"""Times as people type them, excerpts with their audio, and what a file states besides its frames."""

from __future__ import annotations

from fractions import Fraction
from pathlib import Path

import av
import cv2
import numpy as np
import pytest
from encoded_videos import encode, moving_images

from isomer.errors import InputError
from isomer.media import open_frames
from isomer.media.annotations.source import open_masks
from isomer.media.convert import convert_masks
from isomer.media.reading.sampling import SampledFrames
from isomer.object_selector import parse_time
from isomer.options import parse_fps


def write_masks(folder: Path, indices: range) -> Path:
    folder.mkdir()
    for index in indices:
        cv2.imwrite(str(folder / f"{index:05d}.png"), np.pad(np.full((32, 64), 255, np.uint8), 16))
    return folder


@pytest.mark.parametrize("start", ["00:00:01:12", "01:00:01:12", "00:00:01,500", "1,5s"])
def test_times_as_editors_show_them(tmp_path: Path, start: str) -> None:
    source = open_frames(encode(tmp_path / "clip.mp4", moving_images(40), fps=24))
    source.timecode = "01:00:00:00"
    assert next(iter(SampledFrames(source, start=start))).index == 36
    with pytest.raises(InputError, match="must end with 00 to 23"):
        SampledFrames(source, start="00:00:00:24")


def test_drop_frame_timecodes_and_rates_as_floats() -> None:
    assert parse_time("00;01;00;02").resolve(29.97).value == 1800
    assert parse_fps(str(30000 / 1001)) == Fraction(30000, 1001)
    for absurd in ("1e30", "1e999999999", "1e-30", "nan"):
        with pytest.raises(ValueError, match="must be"):
            parse_fps(absurd)


def test_a_held_frame_is_cut_at_both_ends_of_an_excerpt(tmp_path: Path) -> None:
    source = open_frames(encode(tmp_path / "clip.mp4", moving_images(5), times=[0, 0.2, 3, 3.2, 9]))
    frames = [(frame.index, frame.time, frame.duration) for frame in SampledFrames(source, start="1s", end="4s")]
    np.testing.assert_allclose(frames, [(1, 1, 2), (2, 3, 0.2), (3, 3.2, 0.8)])


@pytest.mark.parametrize("step", [1, 2])
def test_masks_of_an_excerpt_get_its_length_and_audio(tmp_path: Path, step: int) -> None:
    video = encode(tmp_path / "clip.mp4", moving_images(60), audio=True)
    masks = write_masks(tmp_path / "masks", range(24, 36, step))
    with pytest.warns(UserWarning, match="of 60 frames"):
        convert_masks(masks, tmp_path / "out.mp4", formats=["overlay"], video=video)
    with av.open(str(tmp_path / "out.mp4")) as file:
        lengths = [float(stream.duration * stream.time_base) for stream in file.streams]
    assert lengths == pytest.approx([0.48, 0.48], abs=0.07)


@pytest.mark.parametrize(("order", "name", "output"), [("tff", "out.mov", "prores"), ("bff", "out.mp4", "overlay")])
def test_interlaced_videos_stay_marked(tmp_path: Path, order: str, name: str, output: str) -> None:
    options = {"field_order": {"tff": "tb", "bff": "bt"}[order]}
    video = encode(tmp_path / "clip.mkv", moving_images(3), codec="ffv1", options=options)
    masks = write_masks(tmp_path / "masks", range(3))
    convert_masks(masks, tmp_path / name, formats=[output], video=video)
    assert open_frames(tmp_path / name).presentation.field_order == order
    with av.open(str(tmp_path / name)) as file:
        assert [frame.interlaced_frame for frame in file.decode(video=0)] == [True] * 3
    with pytest.warns(UserWarning, match="not marked as interlaced"):
        convert_masks(masks, tmp_path / "out.webm", video=video)


def test_single_shapes_of_cvat_are_one_object_and_tracks_times_frames_are_limited(tmp_path: Path) -> None:
    def write(count: int, tracks: list[str]) -> Path:
        size = "<original_size><width>16</width><height>16</height></original_size>"
        body = "".join(f'<track id="{index}">{shapes}</track>' for index, shapes in enumerate(tracks))
        path = tmp_path / "a.xml"
        path.write_text(f"<annotations><meta><task><size>{count}</size>{size}</task></meta>{body}</annotations>")
        return path

    box = '<box frame="{}" outside="{}" xtl="2" ytl="2" xbr="9" ybr="9"/>'
    singles = [box.format(index, 0) + box.format(index + 1, 1) for index in range(300)]
    assert {int(frame.labels.max()) for frame in open_masks(write(300, singles))} == {1}
    with pytest.raises(InputError, match="tracks times frames"):
        open_masks(write(2**20, [box.format(0, 0)] * 200))
