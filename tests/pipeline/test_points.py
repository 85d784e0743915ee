"""A point means the thing under it in every frame, also where the stream takes two things for one."""

from pathlib import Path

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.tracking import doubt_every_meaning

import isomer
from isomer.cli.main import main
from isomer.masks import iou
from isomer.media.images.files import read_gray, write_image
from isomer.media.reading.sampling import SampledFrames
from isomer.objects.corrections import Correction
from isomer.options import VideoOptions
from isomer.pipeline.selection import open_selection

OWNER, DOG = 1, 2
BOXES = [
    MovingBox(RED, (70, 130), lambda n: (60, 30)),
    MovingBox(BLUE, (70, 70), lambda n: (130 + 8 * max(n - 3, 0), 90)),
]
FRAMES, TRUTH = zip(*render_boxes(BOXES, 8), strict=True)  # they touch in the first four
IMAGES = [frame.image for frame in FRAMES]

pytestmark = pytest.mark.usefixtures("color_sam", "color_network")


@pytest.fixture(autouse=True)
def clip(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for frame in FRAMES:
        write_image(tmp_path / "clip" / f"{frame.name}.png", frame.image)


def worst(masks, *ids):
    return min(iou(mask, np.isin(truth, ids)) for mask, truth in zip(masks, TRUTH, strict=True))


def read(folder):
    return [read_gray(path) > 127 for path in sorted(Path(folder).rglob("*.png"))]


def run(command):
    assert main([*command.split(), "-q"]) == 0


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("option", "thing"),
    [
        ("--at 95,50@0", OWNER),
        ("--at 200,120@7", DOG),
        ("--keep 95,150@7", OWNER),
        ("--keep 160,120@0", DOG),
        ("--drop 95,50@7", DOG),
    ],
)
def test_one_of_two_who_touch(option, thing):
    run(f"segment clip --tracking 0 --detail 0 --format masks -o out {option}")
    assert worst(read("out"), thing) > 0.9


def test_a_point_means_the_same_in_a_project_which_stays_as_it_is():
    run("objects clip --tracking 0 --detail 0 -o clip.isomer.json")
    stored = {path: path.read_bytes() for path in Path().glob("clip.*")}
    run("segment clip.isomer.json --drop 95,50@7 --format masks -o out")
    assert worst(read("out"), DOG) > 0.9
    assert stored == {path: path.read_bytes() for path in Path().glob("clip.*")}


def test_a_correction_has_the_quality_of_its_project(color_sam):
    run("objects clip --quality best --tracking 0 --detail 0 -o clip.isomer.json")
    color_sam.sides.clear()
    run("correct clip.isomer.json --remove 160,120@0")
    assert set(color_sam.sides) - {224} == {672}


@pytest.mark.heavy
def test_frames_in_memory_and_a_dataset_take_a_point():
    frames = isomer.Segmenter(backend=ColorBackend(), tracking=0, detail=0)(IMAGES, at=(160, 120, 0))
    assert worst([frame.mask() for frame in frames], DOG) > 0.9
    frames = isomer.Segmenter(backend=ColorBackend(), tracking=0, detail=0, drop=[(160, 120, 0)])(
        isomer.open_frames("clip")
    )
    assert worst([frame.mask() for frame in frames], OWNER) > 0.9
    Path("dataset").mkdir()
    Path("clip").rename("dataset/clip")
    run("predict dataset --tracking 0 --detail 0 --keep 0.3,0.3@0 -o maps")
    assert worst(read("maps"), OWNER) > 0.9


def test_a_click_means_the_whole_and_can_mean_a_part_or_the_pair():
    doubt_every_meaning()
    with isomer.Session(IMAGES) as session:
        meanings = session.list_meanings(0, 0.3, 0.25)
        areas = [round(mask.mean() / (TRUTH[0] == OWNER).mean(), 1) for mask in meanings]
        assert (areas[0], sorted(areas)) == (1, [0.5, 1, 1.5])
        session.add(Correction(0, add=((0.3, 0.25),), meaning=areas.index(0.5)))
        assert session.mask(0).mean() == pytest.approx((TRUTH[0] == OWNER).mean() / 2, rel=0.1)


def test_the_thing_at_a_point_is_found_on_both_sides_of_a_gap_and_of_a_blank_frame():
    dog = MovingBox(BLUE, (50, 50), lambda n: None if 3 <= n < 9 else (40 if n < 3 else 200, 120))
    frames, truths = zip(*render_boxes([MovingBox(RED, (70, 70), lambda n: (110, 20)), dog], 16), strict=True)
    images = [np.zeros_like(frame.image) if frame.index == 13 else frame.image for frame in frames]
    segmenter = isomer.Segmenter(backend=ColorBackend(), tracking=0, detail=0, key_interval=2)
    masks = [frame.mask() for frame in segmenter(images, at=(225, 145, 11))]
    assert min(iou(masks[n], truths[n] == 2) for n in (0, 10, 11, 15)) > 0.85
    assert not any(masks[n].any() for n in (5, 13))


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("keep", "at", "start", "arrival", "seconds"),
    [(["0.7,0.6@0"], None, 0, 0, 3), ([], "0.7,0.6@4", 0, 0, 5), (["0.7,0.6@2"], None, 2, 0, 3), ([2], None, 0, 9, 8)],
)
def test_a_short_sticker_tracks_only_the_frames_that_it_needs(keep, at, start, arrival, seconds):
    dog = MovingBox(BLUE, (70, 70), lambda n: (190, 80) if n >= arrival else None)
    for frame, _ in render_boxes([BOXES[0], dog], 16):
        write_image(Path(f"long/{frame.name}.png"), frame.image[::2, ::2])
    frames = SampledFrames(isomer.open_frames("long", fps=2), start=start)
    options = VideoOptions(
        backend=ColorBackend(), tracking=0, detail=0, key_interval=1, sticker_for="telegram", keep=keep
    )
    with open_selection(frames, options, None, at) as (_, results, selected):
        assert 2 * seconds <= len(results) <= 2 * seconds + 3
        assert results.objects.select(selected.keep, ()) == {results.labels[len(results) - 1][57, 112]}


LATE_DOG = [
    frame.image
    for frame, _ in render_boxes([BOXES[0], MovingBox(BLUE, (40, 50), lambda n: (230, 60) if n > 2 else None)], 8)
]


def test_drop_says_how_many_frames_it_empties():
    with pytest.warns(UserWarning, match="drop: leaves no object in 3 of 8 frames"):
        list(
            isomer.Segmenter(backend=ColorBackend(), tracking=0, detail=0, key_interval=1, smoothing=0, drop=[1])(
                LATE_DOG
            )
        )
