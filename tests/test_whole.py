"""The scripts benchmarks/whole.py and benchmarks/floors.py."""

from __future__ import annotations

import os
import shlex
import sys
from pathlib import Path

import cv2
import floors
import numpy as np
import pytest
import speed
import whole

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


@pytest.mark.parametrize(("seconds", "code"), [(29, 0), (31, 1)])
def test_time_is_compared_in_turn_with_another_version(tmp_path, monkeypatch, seconds, code) -> None:
    other, is_other_by_run = [sys.executable, "old.py"], []

    def measure_command(command: list[str]) -> speed.CommandRun:
        write_mattes(Path(command[command.index("-o") + 1]), [box(40)] * FRAMES)
        if "--end" not in command:
            is_other_by_run.append(command[:2] == other)
        return speed.CommandRun(1, 10 if command[:2] == other else seconds, 1)

    monkeypatch.setattr(whole, "measure_command", measure_command)
    write_video(tmp_path / "whole")
    write_mattes(tmp_path / "default" / "whole" / "box", [box(40, 50)] * FRAMES)  # of a run without its pair
    arguments = [str(tmp_path), "--qualities", "default", "--sets", "whole", "time", "--outputs", str(tmp_path)]
    for _ in range(2):
        assert floors.main([*arguments, "--against", shlex.join(other)]) == code
    assert is_other_by_run == [False, True]
