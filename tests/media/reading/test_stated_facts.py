"""Times as people type them, excerpts with their audio, and what a file states besides its frames."""

import json
import zipfile
from fractions import Fraction
from pathlib import Path
from xml.etree import ElementTree

import av
import cv2
import numpy as np
import pytest
from encoded_videos import encode, moving_images
from stand_ins.limits import set_limits

from isomer.cli.main import main
from isomer.errors import ArgumentWarning, InputError
from isomer.media import open_frames
from isomer.media.annotations.source import open_masks
from isomer.media.convert import convert_masks
from isomer.media.reading.sampling import SampledFrames, resolve_timecode, select_frames
from isomer.options import parse_fps
from isomer.options.object_selector import parse_time
from isomer.storage.project import read_project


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


def test_timecodes_of_points_count_from_that_of_the_whole_video(tmp_path: Path) -> None:
    source = open_frames(encode(tmp_path / "clip.mp4", moving_images(40), fps=24))
    source.timecode = "10:00:00:20"
    excerpt = SampledFrames(source, start=10)
    texts = ["0.5,0.5@10:00:01:12", "me@home.png@10:00:01:12", "10:00:01:12", "0.5,0.5@1,5s"]
    assert [resolve_timecode(text, excerpt) for text in texts] == ["0.5,0.5@16", "me@home.png@16", "16", texts[-1]]


def test_an_index_that_is_the_number_of_an_image_gets_a_warning(tmp_path: Path) -> None:
    plate = open_frames(write_masks(tmp_path / "plate", range(1001, 1009)))
    with pytest.warns(ArgumentWarning, match=r"counts frames from 0, whatever their names; for 01006\.png give 5"):
        select_frames(plate, 1, None, "1006")
    with pytest.raises(InputError, match="with frames 0 to 7"):
        select_frames(plate, 1, 1003, None)
    assert select_frames(plate, 1, 2, 5).count == 4
    assert select_frames(open_frames(write_masks(tmp_path / "ffmpeg", range(1, 9))), 1, 2, 5).count == 4


def test_an_index_has_the_time_of_its_frame_at_a_variable_rate(tmp_path: Path) -> None:
    source = open_frames(
        encode(tmp_path / "clip.mp4", moving_images(5), times=[0, 0.1, 1, 1.2, 1.5], audio=True), audio=True
    )
    excerpt = SampledFrames(source, start=2, end=3)
    assert (excerpt.tracks.start, excerpt.tracks.length) == pytest.approx((1, 0.5))


@pytest.mark.parametrize("name", ["coco", "cvat", "youtube-vis", "zip"])
def test_annotations_of_an_excerpt_return_to_their_frames(tmp_path: Path, name: str) -> None:
    video = encode(tmp_path / "clip.mp4", moving_images(20))
    with pytest.warns(UserWarning, match="of 20 frames"):
        [file] = convert_masks(write_masks(tmp_path / "masks", range(8, 12)), formats=[name], video=video).outputs
    with pytest.warns(UserWarning, match="4 of 20 frames"):
        convert_masks(file, tmp_path / "out", formats=["cutouts"], video=video)
    assert sorted(int(path.stem) for path in (tmp_path / "out").iterdir()) == [8, 9, 10, 11]


@pytest.fixture
def excerpt_project(tmp_path: Path) -> Path:
    """Return the project of frames 30 to 39 of a video with audio, at 25 frames a second from timecode 10:00:00:00."""
    video = encode(tmp_path / "plain.mov", moving_images(50), audio=True)
    with av.open(str(video)) as source, av.open(str(tmp_path / "clip.mov"), "w") as file:
        file.metadata["timecode"] = "10:00:00:00"
        streams = [file.add_stream_from_template(stream) for stream in source.streams]
        streams[0].cctx.framerate = Fraction(25)
        for packet in source.demux():
            if packet.size:
                packet.stream = streams[packet.stream.index]
                file.mux(packet)
    masks, project = write_masks(tmp_path / "masks", range(30, 40)), tmp_path / "clip.isomer.json"
    assert main(["convert", str(masks), "--video", str(tmp_path / "clip.mov"), "-o", str(project), "-q"]) == 0
    return project


@pytest.mark.usefixtures("color_sam")
def test_masks_of_an_excerpt_become_a_project_with_its_audio(excerpt_project: Path, tmp_path: Path) -> None:
    arguments = ["segment", str(excerpt_project), "--edges", "map", "-o", str(tmp_path / "out.mp4"), "-q"]
    assert main([*arguments, "--keep", "0.5,0.5@10:00:01:10"]) == 0
    with av.open(str(tmp_path / "out.mp4")) as file:
        streams = (*file.streams.video, *file.streams.audio)
        assert [float(stream.duration * stream.time_base) for stream in streams] == pytest.approx([0.4, 0.4], abs=0.07)


@pytest.mark.parametrize("time", ["0.2s", "5", "10:00:00:05"])
def test_a_time_before_the_excerpt_is_refused(
    excerpt_project: Path, time: str, capsys: pytest.CaptureFixture[str]
) -> None:
    for command, option in (("correct", "--remove"), ("segment", "--keep")):
        assert main([command, str(excerpt_project), option, f"0.5,0.5@{time}", "-q"]) == 2
        assert "before the first frame, 30, at 1.20 s" in capsys.readouterr().err
    assert not read_project(excerpt_project).corrections


def test_a_project_keeps_the_frames_that_its_timecodes_once_meant(tmp_path: Path) -> None:
    """Counted without the four frames that this video lacks, these timecodes are the frames 6 and 9."""
    video = encode(tmp_path / "clip.mp4", moving_images(16), times=[n / 25 for n in (0, *range(5, 20))])
    masks, project = write_masks(tmp_path / "masks", range(6, 10)), tmp_path / "clip.isomer.json"
    assert main(["convert", str(masks), "--video", str(video), "-o", str(project), "-q"]) == 0
    content = json.loads(project.read_text())
    assert (int(content["start"]), int(content["end"])) == (6, 9)
    content |= {"start": "00:00:00:06", "end": "00:00:00:09"}
    project.write_text(json.dumps(content))
    assert main(["segment", str(project), "--format", "masks", "-o", str(tmp_path / "out"), "-q"]) == 0
    assert sorted(int(path.stem) for path in (tmp_path / "out").glob("*.png")) == [6, 7, 8, 9]


def test_a_project_of_masks_keeps_the_rate_of_its_images(tmp_path: Path) -> None:
    masks, project = str(write_masks(tmp_path / "masks", range(3))), str(tmp_path / "a.isomer.json")
    assert main(["convert", masks, "--video", masks, "--fps", "30", "-o", project, "-q"]) == 0
    assert main(["segment", project, "--edges", "map", "-o", str(tmp_path / "out.mp4"), "-q"]) == 0
    assert open_frames(tmp_path / "out.mp4").fps == 30


def test_the_documents_of_a_zip_are_limited_together(tmp_path: Path) -> None:
    set_limits(zip_document_bytes=2**20)
    masks = write_masks(tmp_path / "masks", range(2))

    def write(*sizes: int) -> Path:
        with zipfile.ZipFile(tmp_path / "masks.zip", "w", zipfile.ZIP_DEFLATED) as archive:
            for file in masks.iterdir():
                archive.write(file, file.name)
            for index, size in enumerate(sizes):
                archive.writestr(f"{index}.json", b" " * size)
        return tmp_path / "masks.zip"

    assert open_masks(write(2**19, 2**19)).count == 2
    with pytest.raises(InputError, match="its JSON and XML files are larger than 1 MiB together"):
        open_masks(write(2**19, 2**19, 1))
    with pytest.raises(InputError, match=r"0\.json is larger than 1 MiB"):
        open_masks(write(2**20 + 1))


@pytest.mark.parametrize(("name", "written"), [("take\x1b2", "take?2"), ("a\uffff", "a?"), ("<a> & ]]>", "<a> & ]]>")])
def test_any_name_gives_well_formed_xml(tmp_path: Path, name: str, written: str) -> None:
    convert_masks(write_masks(tmp_path / name, range(2)), tmp_path / "a.xml")
    assert ElementTree.parse(tmp_path / "a.xml").findtext("meta/task/name") == written
    assert open_masks(tmp_path / "a.xml").count == 2
