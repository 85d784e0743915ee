"""The scripts whole.py, floors.py and sheets.py in benchmarks."""

import os
import shlex
import shutil
import sys
from pathlib import Path

import cv2
import floors
import numpy as np
import pytest
import sheets
import speed
import whole
from stand_ins.limits import set_limits
from stand_ins.scripts import measure_commands_by, use_as_long_video

needs_wait4 = pytest.mark.skipif(not hasattr(os, "wait4"), reason="measures processes with wait4")
FRAMES, SIZE = 11, (320, 240)  # the diagonal is 400 pixels, so a flaw is thicker than 6 and a pop than 4


def box(left: int, width: int = 100) -> np.ndarray:
    mask = np.zeros(SIZE[::-1], np.uint8)
    mask[50:150, left : left + width] = 255
    return mask


def write_video(folder: Path, step: int = 0) -> Path:
    """Write a texture that moves to the right by `step` pixels a frame, with the true masks of two frames."""
    (folder / "box").mkdir(parents=True)
    texture = cv2.resize(np.random.default_rng(0).integers(0, 256, (12, 16, 3), np.uint8), SIZE)
    writer = cv2.VideoWriter(str(folder / "box.mp4"), cv2.VideoWriter.fourcc(*"mp4v"), 24, SIZE)
    for index in range(FRAMES):
        writer.write(np.roll(texture, step * index, axis=1))
    writer.release()
    for index in (0, 5):
        left = 40 + step * index
        cv2.imwrite(str(folder / "box" / f"{index:05}.png"), box(left) | (box(left + 100, 20) & 128))
    (folder / "held.tsv").write_text("video\tframe\tx\ty\tkeep\twhat\nbox\t0\t90\t100\t1\tbag\n")
    return folder / "box.mp4"


def write_mattes(folder: Path, mattes: list[np.ndarray]) -> Path:
    folder.mkdir(parents=True)
    for index, matte in enumerate(mattes):
        cv2.imwrite(str(folder / f"{index:05}.png"), matte)
    return folder


@pytest.mark.parametrize(
    ("width", "expected"),
    [
        (100, (100, 0, 0)),
        (98, (99, 0, 0)),  # an outline
        (80, (90, 50, 20)),  # a part vanishes and returns
        (120, (100, 0, 20)),  # it may be kept, but not for one frame
        (145, (90, 50, 20)),
    ],
)
def test_scores_of_one_changed_frame(tmp_path, width, expected) -> None:
    mattes = [box(40, width if index == 5 else 100) for index in range(FRAMES)]
    scores, _ = whole.score(write_video(tmp_path), write_mattes(tmp_path / "mattes", mattes))
    assert scores == pytest.approx(expected)
    assert scores.is_clean == (expected[1:] == (0, 0))


def test_motion_is_no_pop(tmp_path) -> None:
    mattes = write_mattes(tmp_path / "mattes", [box(40 + 8 * index) for index in range(FRAMES)])
    assert whole.score(write_video(tmp_path / "moving", 8), mattes)[0].pops == 0
    assert whole.score(write_video(tmp_path / "resting"), mattes)[0].pops == 100


def test_kept_mattes_are_scored_and_drawn(tmp_path, capsys) -> None:
    write_video(tmp_path / "data")
    write_mattes(tmp_path / "kept" / "box", [box(60, 120)] * FRAMES)
    cv2.imwrite(str(tmp_path / "photo.png"), np.full((9, 9, 3), (0, 200, 0), np.uint8))
    paths = {"--mattes": "kept", "--sheet": "sheet.png", "--composites": "looks", "--photo": "photo.png"}

    assert whole.main([str(tmp_path / "data"), *(f"{flag}={tmp_path / name}" for flag, name in paths.items())]) == 0

    assert "| **all** | 66.7 | 100 | 0.0 | 0 of 1 |  |  |" in capsys.readouterr().out
    sheet, composites = (cv2.imread(str(tmp_path / name)) for name in ("sheet.png", "looks/box.jpg"))
    assert (sheet[100, 50].argmax(), sheet[100, 170].argmax()) == (0, 2)  # missing in blue, extra in red
    assert composites.shape == (240, 2 * 320, 3)
    assert composites[200, 250] == pytest.approx((0, 200, 0), abs=4)


@pytest.mark.parametrize(
    ("options", "runs", "color"),
    [("", [(0, 7), (8, 10)], (255, 255, 255)), ("--frames 3 5 --photo photo.png", [(3, 5)], (0, 200, 0))],
)
def test_sheets_show_consecutive_frames(tmp_path, monkeypatch, options, runs, color) -> None:
    monkeypatch.chdir(tmp_path)
    set_limits(sheet_frames=8, sheet_tile_size=SIZE)
    images = list(whole.read_images(write_video(tmp_path / "data", 8)))
    mattes = [box(20 * index) for index in range(FRAMES)]
    write_mattes(tmp_path / "kept" / "box", mattes)
    cv2.imwrite("photo.png", np.full((9, 9, 3), color, np.uint8))

    assert sheets.main(f"data/box.mp4 -o looks --mattes kept {options}".split()) == 0

    paths = sorted(Path("looks").iterdir())
    assert [path.name for path in paths] == [f"box-{first:05}-{last:05}.png" for first, last in runs]
    for path, (first, last) in zip(paths, runs, strict=True):
        for position, index in enumerate(range(first, last + 1)):
            row, column = divmod(position, 6)
            tile = cv2.imread(str(path))[240 * row :, 320 * column :][:240, :320]
            expected = np.where(mattes[index][..., None] > 0, images[index], color)
            assert np.array_equal(tile[16:], expected[16:])  # below the number


@pytest.mark.heavy
@needs_wait4
def test_the_command_runs_once_for_its_options(tmp_path, capsys) -> None:
    write_video(tmp_path / "data")
    arguments = [str(tmp_path / "data"), "--mattes", str(tmp_path / "kept"), "--quality", "fast"]
    assert whole.main(arguments) == 0
    table = capsys.readouterr().out
    assert all(float(cell) > 0 for cell in table.splitlines()[-1].split("|")[-3:-1])

    assert whole.main(arguments) == 0
    assert capsys.readouterr().out == table
    assert whole.main(arguments[:-2]) == 2
    assert "made with --quality fast" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("script", "arguments", "message"),
    [
        (whole, "nothing", "no videos"),
        (whole, "whole --videos cat", "cat: no such video; choose from box"),
        (whole, "whole --composites looks", "give both"),
        (whole, "whole --sheet sheet.txt", "not the name of an image"),
        (whole, "whole --mattes short", "one matte of the same size for each frame"),
        (sheets, "cat.mp4 -o looks", "cat.mp4: not a video"),
        (sheets, "whole/box.mp4 -o looks --frames 8 11", "--frames 8 11: must be 0 to 10"),
        (sheets, "whole/box.mp4 -o looks --frames 5 4", "--frames 5 4: must be 0 to 10"),
        (sheets, "whole/box.mp4 -o looks --photo cat.jpg", "cat.jpg"),
        (sheets, "whole/box.mp4 -o whole/box.mp4", "not a folder"),
        (sheets, "whole/box.mp4 -o looks --mattes short", "one matte of the same size for each frame"),
        (floors, ".", "everyday: not found"),
        (floors, ". --sets time", "--against: no such command"),
        (floors, ". --sets alpha --qualities fast", "no floors there"),
    ],
)
def test_bad_input_gives_one_line(tmp_path, monkeypatch, capsys, script, arguments, message) -> None:
    monkeypatch.chdir(tmp_path)
    write_video(tmp_path / "whole")
    write_mattes(tmp_path / "short" / "box", [box(40)] * 3)
    assert script.main(arguments.split()) == 2
    [line] = capsys.readouterr().err.splitlines()
    assert message in line


def test_a_missing_ffmpeg_gives_one_line(tmp_path, monkeypatch, capsys) -> None:
    video = write_video(tmp_path)
    monkeypatch.setenv("PATH", "")
    with pytest.raises(SystemExit, match="2"):
        speed.join_clips([video], 3, "64x48", tmp_path / "joined.mp4")
    assert capsys.readouterr().err == "ffmpeg: no such command; install it\n"


@pytest.mark.parametrize(("width", "code", "verdict"), [(100, 0, "holds"), (80, 1, "**broken**")])
def test_a_broken_floor_sets_the_exit_code(tmp_path, capsys, width, code, verdict) -> None:
    write_video(tmp_path / "whole")
    write_mattes(tmp_path / "best" / "whole" / "box", [box(40, width)] * FRAMES)
    assert floors.main([str(tmp_path), "--qualities", "best", "--sets", "whole", "--outputs", str(tmp_path)]) == code
    floor = floors.FLOORS["best"]["whole"]["J"]
    assert f"| best | whole | J | {width:.2f} | {floor:g} | {verdict} |" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("measure", "value", "is_broken"),
    [
        ("J", 99, False),
        ("J&F", 49.6, False),
        ("J", 49.5, True),
        ("pops", 0, False),
        ("edge", 50.7, True),
        ("J", np.nan, True),
    ],
)
def test_a_floor_has_a_direction_and_a_tolerance(measure, value, is_broken) -> None:
    assert floors.Check("default", "whole", measure, value, 50.1, 0.5).is_broken == is_broken


def test_held_counts_each_thing_once_and_hazy_only_thick_patches(tmp_path) -> None:
    video, thin, thick = write_video(tmp_path / "whole"), box(40) | (box(140, 4) & 128), box(40) | (box(140, 20) & 128)
    mattes = write_mattes(tmp_path / "mattes" / "box", [box(40)] * 7 + [thin] * 3 + [thick])
    points = [(141, 1, "bag"), (143, 1, "bag"), (60, 1, "bag"), (70, 1, "bag"), (90, 0, "road")]
    rows = "".join(f"box\t0\t{x}\t100\t{keep}\t{what}\n" for x, keep, what in points)
    (tmp_path / "held.tsv").write_text("video\tframe\tx\ty\tkeep\twhat\n" + rows)
    assert whole.score_held(tmp_path / "held.tsv", mattes.parent) == (75 + 0) / 2
    assert whole.measure_haze(video, mattes) == pytest.approx(100 / FRAMES)


@pytest.mark.parametrize(("rows", "width", "expected"), [((100, 150), 2, 0), ((50, 100), 12, 0), ((100, 150), 12, 500)])
def test_fringe_is_soft_alpha_away_from_the_lower_outline(tmp_path, rows, width, expected) -> None:
    matte = box(40)
    matte[slice(*rows), 140 : 140 + width] = 100
    fringe = whole.measure_fringe(write_video(tmp_path), write_mattes(tmp_path / "mattes", [matte] * FRAMES))
    assert fringe == pytest.approx(100 * expected / 198)  # the lower half has 198 pixels of outline


def test_fringe_breaks_its_floor(tmp_path, capsys) -> None:
    shutil.copy(write_video(tmp_path / "fresh"), tmp_path / "fresh" / "talk-box.mp4")
    write_mattes(tmp_path / "default" / "fresh" / "talk-box", [box(40) | (box(140, 12) & 100)] * FRAMES)
    assert floors.main([str(tmp_path), "--sets", "fresh", "--outputs", str(tmp_path)]) == 1
    floor = floors.FLOORS["default"]["fresh"]["fringe"]
    assert f"| default | fresh | fringe | 252.53 | {floor:g} | **broken** |" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("left", "side", "level", "expected"),
    [(200, 3, 51, True), (200, 3, 50, False), (200, 6, 255, False), (141, 3, 255, True), (140, 3, 255, False)],
)
def test_a_speck_is_visible_small_and_apart(left, side, level, expected) -> None:
    matte = box(40)
    matte[100 : 100 + side, left : left + side] = level
    assert whole.has_speck(matte) == expected
    assert not whole.has_speck(0 * matte)


def test_specks_break_their_floor(tmp_path, capsys) -> None:
    write_video(tmp_path / "hard")
    speck = np.pad(np.full((3, 3), 255, np.uint8), ((0, SIZE[1] - 3), (0, SIZE[0] - 3)))
    write_mattes(tmp_path / "default" / "hard" / "box", [box(40) | speck] * 2 + [box(40)] * (FRAMES - 2))
    assert floors.main([str(tmp_path), "--sets", "hard", "--outputs", str(tmp_path)]) == 1
    assert "| default | hard | specks | 18.18 |" in capsys.readouterr().out


def test_davis_train_is_scored_on_its_frames_and_masks(tmp_path, capsys) -> None:
    sequence = tmp_path / "video" / "davis-train" / "box"
    for name in ("frames", "masks"):
        write_mattes(sequence / name, [box(40)] * 4)
    # J and F are 0 in one of the two frames that the protocol scores.
    write_mattes(tmp_path / "default" / "davis-train" / "box", [box(40), box(40), box(200), box(40)])
    commands = []
    measure_commands_by(commands.append)
    floor = floors.FLOORS["default"]["davis-train"]["J&F"]

    assert floors.main([str(tmp_path), "--sets", "davis-train", "--outputs", str(tmp_path)]) == 1

    assert f"| default | davis-train | J&F | 50.00 | {floor:g} | **broken** |" in capsys.readouterr().out
    assert [command[3:5] for command in commands] == [["predict", str(sequence.parent)]]


@pytest.mark.parametrize(
    ("quality", "seconds", "jobs", "code"),
    [
        ("default", 9.9, ["whole", "presenter"], 0),
        ("default", 10.1, ["whole", "presenter"], 1),
        ("best", 10.1, ["whole", "presenter"], 1),
    ],
)
def test_time_is_compared_in_turn_with_another_version(tmp_path, capsys, quality, seconds, jobs, code) -> None:
    other, is_other_by_run = [sys.executable, "old.py"], []

    def measure_command(command: list[str]) -> speed.CommandRun:
        assert quality == (command[command.index("--quality") + 1] if "--quality" in command else "default")
        if "mattes" in command:
            write_mattes(Path(command[command.index("-o") + 1]), [box(40)] * FRAMES)
            if "--end" not in command:
                is_other_by_run.append(command[:2] == other)
        return speed.CommandRun(1, 10 if command[:2] == other else seconds, 1)

    measure_commands_by(measure_command)
    video = write_video(tmp_path / "whole")
    use_as_long_video(video)
    (tmp_path / "everyday").mkdir()
    (tmp_path / "everyday" / "talk-plants.mp4").touch()
    write_mattes(tmp_path / quality / "whole" / "box", [box(40, 50)] * FRAMES)  # of a run without its pair
    sets = ["time", "whole"] if "whole" in jobs else ["time"]
    arguments = [str(tmp_path), "--qualities", quality, "--sets", *sets, "--outputs", str(tmp_path)]
    for _ in range(2):
        assert floors.main([*arguments, "--against", shlex.join(other)]) == code
        rows = [row.split(" | ") for row in capsys.readouterr().out.splitlines() if "times the other" in row]
        assert [(row[1], row[3]) for row in rows] == [(job, f"{seconds / 10:.2f}") for job in jobs]
    assert is_other_by_run == ([False, True] if "whole" in jobs else [])
