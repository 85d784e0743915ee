"""The script points.py in benchmarks, and the scripts that show where a video goes wrong."""

import csv
import re
from collections import Counter
from pathlib import Path

import alpha_clips
import cv2
import edges
import floors
import numpy as np
import points
import pytest
import sheets
import whole
from stand_ins.limits import set_limits
from stand_ins.networks import forbid_main_network
from stand_ins.scripts import use_labelled_points

FRAMES, RED, GRAY = 8, (220, 30, 30), (128, 128, 128)


def draw_box(index: int) -> np.ndarray:
    """Return the alpha of a box that moves to the right."""
    alpha = np.zeros((96, 128), np.uint8)
    alpha[24:72, 20 + 4 * index : 60 + 4 * index] = 255
    return alpha


def write_video(path: Path, background: tuple[int, int, int] = GRAY) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    alphas = map(draw_box, range(FRAMES))
    alpha_clips.write_clip(path, ((np.uint8(np.where(alpha[..., None], RED, background)), alpha) for alpha in alphas))
    return path


@pytest.fixture
def data(tmp_path) -> Path:
    """Two videos with points. The box covers x from 20 to 59 in frame 0, and from 48 to 87 in frame 7."""
    rows = """video half kind thing frame x y
        clips/a choosing subject box 0 40 48
        clips/a choosing held cup 7 80 48
        clips/a choosing held club 0 80 48
        clips/a choosing held club 0 100 48
        clips/a choosing held club 7 100 48
        clips/a choosing touching chair 0 30 48
        clips/a choosing touching chair 7 30 48
        clips/b reporting subject box 7 30 48
        clips/b reporting held secret 0 80 48
        clips/b reporting touching chair 0 80 48"""
    use_labelled_points(tmp_path / "points.tsv")
    points.TABLE.write_text("".join("\t".join(row.split()) + "\n" for row in rows.splitlines()))
    for name in "ab":
        write_video(tmp_path / "clips" / f"{name}.mp4")
    return tmp_path


@pytest.mark.parametrize("options", [[], ["--votes"]])
def test_each_thing_weighs_the_same_and_one_half_is_listed(data, color_network, capsys, options) -> None:
    for name in () if options else "ab":
        for index in range(FRAMES):
            whole.write_image(data / "kept" / "clips" / name / f"{index:05}.png", draw_box(index))

    assert points.main([str(data), "--masks", str(data / "kept"), *options]) == 0

    output = capsys.readouterr().out
    assert "| choosing | 50.0 | 50.0 | 50.0 | 0.0 |\n| reporting | 100.0 | 0.0 | 50.0 | 100.0 |" in output
    assert "| clips/a | held | club | 3 of 3 |" in output
    assert "cup" not in output
    assert "secret" not in output


def test_floors_score_the_half_for_reporting(data, capsys) -> None:
    for index in range(FRAMES):
        whole.write_image(data / "default" / "clips" / "b" / f"{index:05}.png", draw_box(index))

    floors.main([str(data), "--sets", "points", "--outputs", str(data)])

    output = capsys.readouterr().out
    assert "| wrong on held | 100.00 |" in output
    assert re.search(r"\| wrong on touching \| 0.00 \| [\d.]+ \| holds \|", output)
    assert "| wrong on held and touching | 50.00 |" in output


def test_kept_votes_serve_only_their_options(data, color_network, capsys) -> None:
    arguments = [str(data), "--votes", "--half", "choosing", "--masks", str(data / "kept")]
    assert points.main(arguments) == 0
    output = capsys.readouterr().out
    assert sorted(path.name for path in (data / "kept").rglob("*.png")) == ["00000.png", "00007.png"]

    forbid_main_network()
    assert points.main(arguments) == 0
    assert capsys.readouterr().out == output
    assert points.main([*arguments, "--size", "128"]) == 2
    assert "made with no options" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("script", "arguments", "message"),
    [
        (points, "clips", "a.mp4: not found"),
        (points, ". --votes --model none.safetensors", "none.safetensors"),
        (points, ". --votes --keep all", "--keep all: not an option of the networks"),
        (sheets, "clips/a.mp4 -o looks --stages --mattes kept", "leave out --photo and --mattes"),
    ],
)
def test_bad_input_gives_one_line(data, monkeypatch, capsys, script, arguments, message) -> None:
    monkeypatch.chdir(data)
    assert script.main(arguments.split()) == 2
    [line] = capsys.readouterr().err.splitlines()
    assert message in line


def test_the_halves_are_large_and_apart() -> None:
    rows = list(csv.DictReader(points.TABLE.read_text().splitlines(), delimiter="\t"))
    things = {points.Thing(row["video"], row["half"], row["kind"], row["thing"]) for row in rows}
    videos = {thing.video for thing in things}
    counts = Counter((thing.half, thing.kind) for thing in things)
    assert len({(thing.video, thing.half) for thing in things}) == len(videos) >= 80
    assert {thing.video for thing in things if thing.kind == "subject"} == videos
    assert len(counts) == 6
    assert min(counts.values()) >= 20

    lists = (Path(__file__).parents[1] / "configs").rglob("clips.txt")
    assert not videos & {f"clips/{Path(name).stem}" for path in lists for name in path.read_text().split()}


def test_stages_are_drawn_side_by_side(tmp_path, color_network) -> None:
    set_limits(sheet_tile_size=(128, 96))
    video = write_video(tmp_path / "box.mp4")

    assert sheets.main([str(video), "-o", str(tmp_path / "looks"), "--stages", "--frames", "0", "7"]) == 0

    paths = sorted((tmp_path / "looks").iterdir())
    assert [path.name for path in paths] == ["box-stages-00000-00003.png", "box-stages-00004-00007.png"]
    tiles = np.vstack([whole.read_photo(path) for path in paths]).reshape(FRAMES, 96, 4, 128, 3).swapaxes(1, 2)
    is_drawn = tiles[:, :, 16:].any(axis=(2, 3, 4))  # below the label
    assert is_drawn[0, 0]
    assert np.array_equal(is_drawn[:, 1], is_drawn[:, 0])
    assert is_drawn[:, 1].sum() == 3
    assert is_drawn[:, 2:].all()
    for index, stage in np.argwhere(is_drawn):
        is_red = tiles[index, stage, 16:, :, 0] < 100
        assert np.mean(is_red != (draw_box(index)[16:] > 0)) < 0.03


@pytest.mark.parametrize("screen", [(40, 170, 60), (50, 120, 250)])
def test_a_keyed_video_gets_three_backgrounds(tmp_path, screen) -> None:
    video, photo = write_video(tmp_path / "box.mp4", screen), np.random.default_rng(0).integers(0, 256, (9, 12, 3))
    whole.write_image(tmp_path / "photos" / "a.png", cv2.resize(np.uint8(photo), (128, 96)))

    alpha_clips.main(
        [str(tmp_path / "out"), "--scenes", "0", "--screens", str(video), "--backgrounds", str(tmp_path / "photos")]
    )

    tops = {}
    for clip in edges.find_clips(tmp_path / "out"):
        assert edges.score(edges.read_truth(clip), map(draw_box, range(FRAMES)))[0] < 2
        tops[clip.stem] = np.array(list(whole.read_images(clip)), float)[:, :16]
    changes = {name: np.abs(top[-1] - top[0]).mean() for name, top in tops.items()}
    assert changes["box-still"] < 3 < 20 < changes["box-drifting"]
    assert tops["box-dark"].mean() < tops["box-still"].mean() / 3
