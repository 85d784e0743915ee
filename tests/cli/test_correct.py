"""Ranges, lists and sheets of corrections, and deleting them: in the command, in Python and in the project file."""

import json
import shutil
from pathlib import Path

import numpy as np
import pytest
from flawed_results import ON_PAW, ON_SHADOW, PAW, SHADOW, list_frames_with, save_flawed_project
from stand_ins.disks import after_creating_partial_output

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media.images.files import read_image
from isomer.objects.corrections import Correction
from isomer.pipeline import add_corrections, open_project
from isomer.storage.project import find_video, lock_project, read_project

ADD_PAW, REMOVE_SHADOW = "--add 84,155@3", "--remove 48,67@5"
PROJECT = Path("clip.isomer.json")
WITH_PAW, WITH_SHADOW = [0, 6, 7], [3, 4, 5, 6, 7]  # before any correction

pytestmark = pytest.mark.usefixtures("color_sam")


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    save_flawed_project(tmp_path)


@pytest.fixture
def correct(capsys):
    """Run the command, and return the lines that it prints."""

    def run(arguments):
        assert main(["correct", str(PROJECT), *arguments.split()]) == 0
        return capsys.readouterr().out.splitlines()

    return run


def list_frames():
    """Return the frames that have the paw, and those that have the shadow."""
    with open_project(PROJECT) as opened:
        return list_frames_with(PAW, opened.results), list_frames_with(SHADOW, opened.results)


def read_files():
    return {path: path.read_bytes() for path in Path().iterdir() if path.is_file()}


def edit_corrections(change):
    document = json.loads(PROJECT.read_text())
    change(document["corrections"])
    PROJECT.write_text(json.dumps(document))


@pytest.mark.parametrize(
    ("limits", "line", "frames"),
    [
        ("", "(add 84,155@3): frames 1 to 5", [0, 1, 2, 3, 4, 5, 6, 7]),
        ("--start 3 --end 3", "(add 84,155@3, start 3, end 3): frame 3", [0, 3, 6, 7]),
        ("--start 0.09s", "(add 84,155@3, start 2): frames 2 to 5", [0, 2, 3, 4, 5, 6, 7]),
    ],
)
def test_the_command_says_which_frames_have_changed(correct, limits, line, frames):
    assert correct(f"{ADD_PAW} {limits}")[:2] == [f"correction 1 {line}", f"{PROJECT}: 1 correction"]
    assert list_frames() == (frames, WITH_SHADOW)


def test_a_limit_alone_changes_the_last_correction_and_keeps_its_other_limit(correct):
    correct(f"{ADD_PAW} --end 3")
    correct(f"{REMOVE_SHADOW} --start 4")
    assert correct("--end 5")[0] == "correction 2 (remove 48,67@5, start 4, end 5): frames 4 to 5"
    assert correct("--start 0")[0] == "correction 2 (remove 48,67@5, start 0, end 5): frames 3 to 5"
    assert list_frames() == ([0, 1, 2, 3, 6, 7], [6, 7])


def test_corrections_are_listed_without_a_change_and_any_is_deleted(correct):
    correct(f"{ADD_PAW} {REMOVE_SHADOW}")
    paw, shadow, stored = "(add 84,155@3): frames 1 to 5", "(remove 48,67@5): frames 3 to 7", read_files()
    assert correct("--list") == [f"correction 1 {paw}", f"correction 2 {shadow}", f"{PROJECT}: 2 corrections"]
    listed = json.loads("".join(correct("--list --json")))["list"]
    assert [(entry["number"], entry["changed"]) for entry in listed] == [(1, [[1, 5]]), (2, [[3, 7]])]
    assert read_files() == stored
    assert correct("--delete 1 --list")[:2] == [f"deleted correction 1 {paw}", f"correction 1 {shadow}"]
    assert list_frames() == (WITH_PAW, [])


def test_deleting_all_corrections_restores_the_files(correct):
    stored = read_files()
    correct(f"{ADD_PAW} {REMOVE_SHADOW}")
    correct("--delete 2 1")
    assert read_files() == stored


def test_the_sheet_shows_each_changed_frame_before_and_after(correct):
    correct(f"{ADD_PAW} --end 3")
    correct(f"{REMOVE_SHADOW} --start 5 --end 6 --sheet new.png")
    red, green, blue = np.moveaxis(read_image(Path("new.png")).astype(int), 2, 0)
    is_shadow = (green - red > 80) & (green - blue > 80)
    assert [picture.mean() > 0.03 for picture in np.array_split(is_shadow, 4, axis=1)] == [True, False, True, False]
    correct("--sheet all.png")  # five frames need two rows
    assert len(read_image(Path("all.png"))) == 2 * len(is_shadow)


def test_a_project_without_corrections_has_an_empty_list_and_a_sheet(correct):
    assert correct("--list --sheet sheet.png")[0] == f"{PROJECT}: 0 corrections"
    assert read_image(Path("sheet.png")).size


@pytest.mark.parametrize(
    ("arguments", "problem"),
    [
        (f"{REMOVE_SHADOW} --start 6", "--start 6: leaves out the corrected frame, 5"),
        (f"{REMOVE_SHADOW} --start 5 --end 4", "--end 4: leaves out the corrected frame, 5"),
        (f"{REMOVE_SHADOW} --end 99", "--end 99: after the last frame"),
        (f"{REMOVE_SHADOW} --start soon", "--start soon: "),
        ("--start 4", "--start 4: leaves out the corrected frame, 3"),
        ("--undo --end 4", "--end 4: limits new corrections"),
        ("--delete 2", "correction 2: no such correction; use 1"),
        (f"--delete 1 3 {REMOVE_SHADOW}", "correction 3: no such correction"),
        (f"{REMOVE_SHADOW} --sheet sheet.mp4", "sheet.mp4: not an image format"),
        (f"{REMOVE_SHADOW} --sheet clip.isomer.zip/sheet.png", "sheet.png"),
    ],
)
def test_bad_arguments_are_refused_in_a_line_and_change_nothing(correct, capsys, arguments, problem):
    correct(f"{ADD_PAW} --start 3 --end 3")
    stored = read_files()
    assert main(["correct", str(PROJECT), *arguments.split()]) == 2
    [line] = capsys.readouterr().err.splitlines()
    assert problem in line
    assert read_files() == stored


@pytest.mark.parametrize("arguments", ["--list", "--delete 1", "--end 3", "--sheet sheet.png"])
def test_a_video_without_a_project_is_not_segmented_to_look_at_its_corrections(capsys, arguments):
    PROJECT.unlink()
    assert main(["correct", "clip", *arguments.split()]) == 2
    assert "has no corrections yet" in capsys.readouterr().err
    assert not PROJECT.exists()


@pytest.mark.parametrize("arguments", ["--undo", "--delete 1", "--end 3", REMOVE_SHADOW])
def test_a_command_that_fails_at_its_sheet_has_changed_nothing(correct, arguments):
    correct(ADD_PAW)
    before = read_files()
    after_creating_partial_output(lambda _: Path("sheet.png").mkdir(exist_ok=True))
    assert main(["correct", str(PROJECT), *arguments.split(), "--sheet", "sheet.png"]) == 2
    assert read_files() == before


def test_a_first_correction_that_fails_leaves_no_project(color_network, capsys):
    video = find_video(PROJECT, read_project(PROJECT))
    for path in Path().glob("*.isomer.*"):
        path.unlink()
    before = read_files()
    assert main(["correct", str(video), "--add", "84,155@99"]) == 2
    assert "84,155@99" in capsys.readouterr().err
    assert read_files() == before


def test_the_list_and_the_sheet_need_no_lock(correct, tmp_path_factory):
    correct(ADD_PAW)
    sheet = tmp_path_factory.mktemp("elsewhere") / "sheet.png"
    with lock_project(PROJECT.absolute()):  # under another spelling it is the lock of another command
        assert correct(f"--list --sheet {sheet}")[0].startswith("correction 1")
        assert main(["correct", str(PROJECT), "--undo"]) == 2
    assert sheet.exists()


def test_a_video_that_is_copied_with_its_project_is_corrected_by_itself(correct):
    correct(ADD_PAW)
    video = find_video(PROJECT, read_project(PROJECT))
    copy = video.copy(video.with_stem("copy"))
    for path in Path().glob("clip.isomer.*"):
        shutil.copy(path, path.name.replace("clip", "copy"))
    assert main(["correct", str(copy), *REMOVE_SHADOW.split()]) == 0
    project = read_project("copy.isomer.json")
    assert (len(read_project(PROJECT).corrections), len(project.corrections)) == (1, 2)
    assert find_video(Path("copy.isomer.json"), project) == copy


def test_python_limits_and_deletes_by_the_numbers_before_the_call():
    add_corrections(PROJECT, [Correction(3, add=(ON_PAW,)), Correction(5, remove=(ON_SHADOW,), end=5)])
    project = add_corrections(PROJECT, [Correction(1, add=(ON_PAW,), end=1)], delete=[1], limit={2: (5, None)})
    assert [(each.frame, each.start, each.end) for each in project.corrections] == [(5, 5, None), (1, None, 1)]
    assert list_frames() == ([0, 1, 6, 7], [3, 4])


@pytest.mark.parametrize(
    ("arguments", "problem"),
    [
        ({"delete": [2]}, "correction 2: no such correction"),
        ({"limit": {0: (None, None)}}, "correction 0: no such correction"),
        ({"limit": {1: (4, None)}}, "must include its frame, 3"),
        ({"corrections": [Correction(5, remove=(ON_SHADOW,), end=4)]}, "must include its frame, 5"),
    ],
)
def test_python_refuses_bad_numbers_and_ranges(arguments, problem):
    add_corrections(PROJECT, [Correction(3, add=(ON_PAW,), start=3, end=3)])
    stored = read_files()
    with pytest.raises(InputError, match=problem):
        add_corrections(PROJECT, **arguments)
    assert read_files() == stored


def test_corrections_are_limited_deleted_and_painted_in_the_project_file(correct):
    correct(f"{ADD_PAW} {REMOVE_SHADOW}")
    edit_corrections(lambda corrections: corrections[0].update(start=2, end=3))
    assert list_frames() == ([0, 2, 3, 6, 7], [])
    edit_corrections(lambda corrections: corrections[0].pop("end"))
    assert list_frames() == ([0, 2, 3, 4, 5, 6, 7], [])
    edit_corrections(lambda corrections: corrections.pop(0))
    assert list_frames() == (WITH_PAW, [])
    stroke = {"frame": 2, "brush": {"points": [ON_PAW], "radius": 0.13}, "start": 2, "end": 2}
    edit_corrections(lambda corrections: corrections.append(stroke))
    assert list_frames() == ([0, 2, 6, 7], [])


@pytest.mark.parametrize(
    ("keys", "problem"),
    [
        ({"start": 4}, "must include its frame, 3"),
        ({"end": "soon"}, "soon"),
        ({"end": [4]}, "invalid project file"),
        ({"ende": 4}, 'unknown key "ende"'),
        ({"brush": {"points": [], "radius": 0.1}}, "a brush needs points"),
        ({"brush": {"points": [[0.5, 0.5]]}}, 'no "radius"'),
    ],
)
def test_a_bad_range_or_stroke_in_the_project_file_is_refused_in_a_line(capsys, keys, problem):
    edit_corrections(lambda corrections: corrections.append({"frame": 3} | keys))
    assert main(["correct", str(PROJECT), "--list"]) == 2
    [line] = capsys.readouterr().err.splitlines()
    assert problem in line


def test_a_script_that_is_run_again_changes_nothing(correct):
    lines, files = [correct(ADD_PAW)[0], correct(REMOVE_SHADOW)[0]], read_files()
    assert [correct(ADD_PAW)[0], correct(REMOVE_SHADOW)[0]] == lines
    assert read_files() == files
    assert correct(f"{ADD_PAW} --end 4")[0] == "correction 1 (add 84,155@3, end 4): frames 1 to 4"


def test_a_click_that_a_later_one_has_taken_back_can_be_made_again(correct):
    correct(REMOVE_SHADOW)
    correct(REMOVE_SHADOW.replace("remove", "add"))
    assert 5 in list_frames()[1]
    assert correct(REMOVE_SHADOW)[0].startswith("correction 3 ")
    assert 5 not in list_frames()[1]
