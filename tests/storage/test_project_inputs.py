"""A project belongs to its frames alone, its corrections apply to its video too, and no command erases them."""

import json
import shutil
from pathlib import Path

import numpy as np
import pytest
from drawn_objects import BOXES, render_boxes

from isomer.cli.main import main
from isomer.media.images.files import read_gray, read_image, write_image
from isomer.storage.project import read_project

pytestmark = pytest.mark.usefixtures("color_network")

COUNT = 4
TRUTH = [labels for _, labels in render_boxes(BOXES, COUNT)]
PROJECT = Path("clip.isomer.json")
OBJECTS = "objects clip -o clip.isomer.json --size 96"
CONVERT = "convert drawn --video clip -o clip.isomer.json"


@pytest.fixture(autouse=True)
def clip(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for frame, labels in render_boxes(BOXES, COUNT):
        write_image(Path(f"clip/{frame.name}.png"), frame.image)
        write_image(Path(f"drawn/{frame.name}.png"), (labels > 0).astype(np.uint8) * 255)


def run(words: str) -> int:
    return main([*words.split(), "-q"])


def remove_second_box(creation: str = OBJECTS) -> None:
    y, x = np.argwhere(TRUTH[0] == 2).mean(axis=0).round().astype(int)
    assert run(creation) == run(f"correct clip --remove {x},{y}@0") == 0


def find_shown_boxes(words: str) -> list[int]:
    assert run(f"{words} --format masks --edges map -o out") == 0
    mask = read_gray(Path("out/00000.png")) > 0
    return [box for box in (1, 2) if mask[TRUTH[0] == box].mean() > 0.5]


def read_files() -> list[bytes]:
    return [PROJECT.read_bytes(), PROJECT.with_suffix(".zip").read_bytes()]


def change_pixel(file: str) -> None:
    image = read_image(Path(file)).copy()
    image[0, 0] = 255 - image[0, 0]
    write_image(Path(file), image)


def test_a_project_refuses_other_images_of_the_same_names(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(OBJECTS) == 0
    change_pixel("clip/00002.png")
    assert run("clip.isomer.json --format masks -o out") == 2
    assert "not the video of this project" in capsys.readouterr().err


def test_a_project_finds_frames_that_are_copied_renamed_or_left_behind() -> None:
    assert run(OBJECTS) == 0
    Path("alone").mkdir()
    for name in ("clip.isomer.json", "clip.isomer.zip"):
        shutil.copyfile(name, f"alone/{name}")
    assert run("objects alone/clip.isomer.json") == 0
    Path("alone/clip").mkdir()
    for number, file in enumerate(sorted(Path("clip").iterdir())):
        shutil.copyfile(file, f"alone/clip/take{number}.png")
    shutil.rmtree("clip")
    Path("alone/clip/notes.txt").write_text("no frame")
    assert run("objects alone/clip.isomer.json") == 0


@pytest.mark.parametrize("creation", [OBJECTS, CONVERT])
def test_a_script_that_is_run_again_keeps_the_corrections(creation: str) -> None:
    remove_second_box(creation)
    before = read_files()
    assert run(creation) == 0
    assert read_files() == before
    assert run(f"{creation} --overwrite") == 0
    assert not read_project(PROJECT).corrections


@pytest.mark.parametrize(
    ("first", "changed_file", "second"),
    [
        (OBJECTS, None, f"{OBJECTS} --stride 2"),
        (OBJECTS, None, f"{OBJECTS} --threshold 0.3"),
        (OBJECTS, None, OBJECTS.replace("96", "128")),
        (OBJECTS, None, CONVERT),
        (CONVERT, None, "objects clip -o clip.isomer.json"),
        (OBJECTS, "clip/00001.png", OBJECTS),
        (CONVERT, "drawn/00001.png", CONVERT),
    ],
)
def test_other_inputs_do_not_erase_corrections(
    first: str, changed_file: str | None, second: str, capsys: pytest.CaptureFixture[str]
) -> None:
    remove_second_box(first)
    before = read_files()
    if changed_file:
        change_pixel(changed_file)
    assert run(second) == 2
    assert "has corrections for" in capsys.readouterr().err
    assert read_files() == before


def test_a_typo_in_a_project_does_not_lose_its_corrections() -> None:
    remove_second_box()
    PROJECT.write_text(PROJECT.read_text().replace(",", "", 1))
    before = read_files()
    assert run(OBJECTS) == run("clip --format masks") == 2
    assert read_files() == before


@pytest.mark.parametrize("options", ["", "--size 96", "--end 2", "--size 128", "--stride 2", "--keep all"])
def test_a_run_on_a_video_uses_its_corrections(options: str) -> None:
    assert find_shown_boxes(f"clip {options}") == [1, 2]
    remove_second_box()
    before = read_files()
    assert find_shown_boxes(f"clip {options}") == [1]
    assert read_files() == before


def test_a_project_of_an_excerpt_does_not_shorten_a_run_on_its_video() -> None:
    remove_second_box(f"{OBJECTS} --end 1")
    assert find_shown_boxes("clip") == [1]
    assert len(list(Path("out").iterdir())) == COUNT


@pytest.mark.parametrize("options", ["", "--size 128"])
def test_the_objects_of_a_video_are_the_corrected_ones(options: str, capsys: pytest.CaptureFixture[str]) -> None:
    remove_second_box()
    capsys.readouterr()
    assert run(f"objects clip --json {options}") == 0
    assert len(json.loads(capsys.readouterr().out)["objects"]) == 1


def test_corrections_are_not_put_on_other_frames(capsys: pytest.CaptureFixture[str]) -> None:
    remove_second_box()
    change_pixel("clip/00001.png")
    with pytest.warns(UserWarning, match="clip has changed since it was corrected"):
        assert find_shown_boxes("clip") == [1, 2]
