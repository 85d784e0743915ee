"""Ranges, lists and sheets of corrections, and deleting them: in the command, in Python and in the project file."""

import json
import shutil
from pathlib import Path

import numpy as np
import pytest
from drawn_objects import RED
from flawed_results import ON_PAW, ON_SHADOW, PAW, SHADOW, list_frames_with, save_flawed_project
from stand_ins.disks import after_creating_partial_output

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media.images.files import read_image
from isomer.objects.corrections import Correction
from isomer.pipeline import add_corrections, open_project
from isomer.pipeline.sheets.changes import choose_positions
from isomer.pipeline.sheets.pictures import Grid
from isomer.storage.project import find_video, lock_project, read_project

ADD_PAW, REMOVE_SHADOW, REMOVE_BODY = "--add 84,155@3", "--remove 48,67@5", "--remove 100,60@0"
GREEN, RING = (40, 190, 60), (255, 40, 40)  # of the shadow, and of the mark of a click that removes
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


def find_color(path, color, tolerance=0):
    """Return which pixels of a sheet have a color."""
    return np.abs(read_image(Path(path)).astype(int) - color).max(axis=2) <= tolerance


def test_the_sheet_shows_the_source_with_the_click_and_the_cutout_before_and_after(correct):
    correct(f"{ADD_PAW} --end 3")
    correct(f"{REMOVE_SHADOW} --start 5 --end 5 --sheet new.png")
    shadows = np.array_split(find_color("new.png", GREEN, 25), 3, axis=1)
    rings = np.array_split(find_color("new.png", RING), 3, axis=1)
    assert [picture.mean() > 0.1 for picture in shadows] == [True, True, False]
    assert [picture.sum() > 50 for picture in rings] == [True, False, False]
    correct("--sheet all.png")
    assert find_color("all.png", RED, 25).sum() > 2 * find_color("new.png", RED, 25).sum()  # it has the paw too


def test_the_sheet_shows_where_a_click_has_missed(correct):
    with pytest.warns(UserWarning, match="changes nothing"):
        correct("--remove 5,5@0 --sheet sheet.png")
    assert find_color("sheet.png", RING).sum() > 50


@pytest.mark.parametrize("group_size", [2, 3])
@pytest.mark.parametrize("count", [1, 2, 5, 7, 12])
def test_a_sheet_fits_on_a_screen(count, group_size):
    grid = Grid.fit(count, group_size)
    group = {str(n): np.zeros((grid.side, grid.side, 3), np.uint8) for n in range(group_size)}
    height, width, _ = grid.draw([group] * count).shape
    assert (width <= 1920, height <= 1080, grid.side >= 190) == (True, True, True)


def test_of_many_frames_the_sheet_has_the_marked_ones_and_both_ends():
    positions = choose_positions({100, 101}, set(range(50, 500)))
    assert len(positions) == 12
    assert {50, 100, 101, 499} <= set(positions)
    assert np.diff(positions).max() < 80


def count_mask(position):
    with open_project(PROJECT) as opened:
        return np.count_nonzero(opened.results.maps[position] > 127)


def test_meanings_are_drawn_without_a_change_and_each_is_taken_by_its_number(correct):
    stored, whole = read_files(), count_mask(0)
    meanings = json.loads("".join(correct(f"{REMOVE_BODY} --meanings meanings.png --json")))["meanings"]
    assert len(meanings) > 1
    assert read_files() == stored | {Path("meanings.png"): Path("meanings.png").read_bytes()}
    for meaning in meanings:
        lines = correct(f"{REMOVE_BODY} --end 0 --meaning {meaning['number']}")
        assert lines[-1] == f"{PROJECT}: 1 correction"  # it has replaced the one before
        assert whole - count_mask(0) == pytest.approx(meaning["pixels"], rel=0.1)
    assert lines[-2] == f"correction 1 (remove 100,60@0, meaning {len(meanings)}, end 0): frame 0"


def test_the_meanings_of_a_click_that_is_made_are_those_that_it_had(correct):
    lines = correct(f"{REMOVE_BODY} --meanings before.png")[:-1]
    correct(f"{REMOVE_BODY} --end 1")
    assert correct(f"{REMOVE_BODY} --meanings again.png")[:-1] == correct("--meanings last.png")[:-1] == lines
    assert Path("before.png").read_bytes() == Path("again.png").read_bytes() == Path("last.png").read_bytes()
    assert correct("--meaning 2")[1].startswith("correction 1 (remove 100,60@0, meaning 2, end 1)")
    stored = read_files()
    correct(REMOVE_BODY)  # as the first line of a script that is run again
    assert read_files() == stored


def test_the_meanings_in_a_video_without_a_project_leave_none(color_network):
    for path in Path().glob("*.isomer.*"):
        path.unlink()
    assert main(["correct", "clip", *REMOVE_BODY.split(), "--meanings", "meanings.png"]) == 0
    assert sorted(path.name for path in Path().iterdir()) == ["clip", "meanings.png"]


def test_a_point_without_a_meaning_gets_a_warning_and_a_sheet_that_shows_it(correct):
    with pytest.warns(UserWarning, match="nothing to remove at this point"):
        assert correct("--remove 5,5@0 --meanings meanings.png") == ["meanings.png: 0 meanings"]
    assert find_color("meanings.png", RING).sum() > 50


def test_strokes_paint_and_erase(correct):
    lines = correct("--erase 48,55,48,80@5 --paint 75,154,95,154@3 --radius 18")
    assert [line.partition(":")[0] for line in lines[:2]] == [
        "correction 1 (erase 48,55,...@5)",
        "correction 2 (paint 75,154,...@3)",
    ]
    with_paw, with_shadow = list_frames()
    assert (3 in with_paw, 5 in with_shadow) == (True, False)


def test_corrections_keep_their_typed_order(correct):
    lines = correct(f"{REMOVE_SHADOW} {ADD_PAW} --add 48,67@5")
    assert [line.split("(")[1].split(")")[0] for line in lines[:3]] == ["remove 48,67@5", "add 84,155@3", "add 48,67@5"]
    assert 5 in list_frames()[1]


@pytest.mark.parametrize("end", ["8", "0.34s", "00:00:00:08"])
def test_the_length_of_the_video_is_an_end(correct, end):
    assert correct(f"{REMOVE_SHADOW} --end {end}")[0] == "correction 1 (remove 48,67@5, end 7): frames 3 to 7"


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
        (f"{REMOVE_SHADOW} {ADD_PAW} --meaning 2", "--meaning 2: needs one point"),
        (f"{REMOVE_SHADOW} --meaning 0", "--meaning 0: "),
        ("--box 1,1,50,50@0 --meanings m.png", "--meanings m.png: needs one point"),
        (f"{REMOVE_SHADOW} --meanings m.png --undo", "leave out --undo"),
        ("--undo --meaning 2", "--meaning 2: takes a new point"),
        (f"{REMOVE_SHADOW} --radius 5", "--radius 5: is the size of a brush"),
        ("--paint 10,10@0 --radius wide", "--radius wide: must be 1 to"),
        ("--paint 10,10,20@0", "--paint 10,10,20@0: must be one or more points"),
        ("--erase 10,10", "--erase 10,10: must be one or more points with a time"),
        ("--erase 10,10,900,10@0", "outside the frame"),
        ("--erase 0.5,nan@0", "must be 0 to 1"),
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


@pytest.mark.parametrize("arguments", ["--list", "--delete 1", "--end 3", "--sheet a.png", "--meanings a.png"])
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
