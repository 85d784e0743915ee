"""A project loses no edit and no correction, and finds its video after a move."""

import json
import shutil
import unicodedata
from collections.abc import Callable
from pathlib import Path
from typing import Any

import av
import numpy as np
import pytest
from drawn_objects import BOXES, HEIGHT, WIDTH, render_boxes
from stand_ins.work import open_next_project_with, while_corrections_are_tracked

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media.images.files import write_image
from isomer.objects.corrections import Correction
from isomer.options import VideoOptions
from isomer.pipeline import add_corrections, find_objects, open_project, segment_video
from isomer.pipeline.projects import create_project_from_masks
from isomer.storage import Results
from isomer.storage.project import default_project_path, read_project

CLICK, OTHER_CLICK = Correction(0, add=((0.9, 0.1),)), Correction(1, add=((0.1, 0.9),))
NAME = "caf\u00e9"

pytestmark = pytest.mark.usefixtures("color_sam")


@pytest.fixture(scope="module")
def template(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Folder with masks, and with a job that has a video in `footage` and its project in `projects`."""
    folder = tmp_path_factory.mktemp("template")
    video = folder / "job" / "footage" / f"{NAME}.mp4"
    video.parent.mkdir(parents=True)
    with video.open("wb") as file, av.open(file, "w", "mp4") as container:
        stream = container.add_stream("libx264", rate=24)
        stream.cctx.width, stream.cctx.height = WIDTH, HEIGHT
        for frame, _ in render_boxes(BOXES, 4):
            container.mux(stream.encode(av.VideoFrame.from_ndarray(frame.image, "rgb24")))
            write_image(folder / "masks" / f"{frame.name}.png", frame.mask(0.5).astype(np.uint8) * 255)
        container.mux(stream.encode())
    create_project_from_masks(folder / "masks", video, folder / "job/projects/a.isomer.json", VideoOptions())
    return folder


@pytest.fixture
def project(template: Path, tmp_path: Path) -> Path:
    """A project that was copied with the folder of its job, and names a video that is gone as the absolute one."""
    shutil.copytree(template, tmp_path, dirs_exist_ok=True)
    path = tmp_path / "job/projects/a.isomer.json"
    edit(path, absolute_video=f"/gone/job/footage/{NAME}.mp4")
    return path


def edit(path: Path, change: Callable[[dict[str, Any]], object] = dict, **values: object) -> None:
    content = json.loads(path.read_text()) | values
    change(content)
    path.write_text(json.dumps(content))


def find_video(path: Path) -> Path:
    with open_project(path) as opened:
        return opened.frames.path.resolve()


def count_stored_corrections(path: Path) -> int:
    with Results.open(default_project_path(path)) as results:
        return len(results.corrections)


def test_other_writers_are_refused_while_a_correction_is_tracked(
    project: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    video, codes = str(find_video(project)), []
    commands = [
        ["correct", str(project), "--add", "0.1,0.9@1"],
        ["objects", video, "-o", str(project)],
        ["convert", str(tmp_path / "masks"), "--video", video, "-o", str(project)],
    ]
    while_corrections_are_tracked(lambda: codes.extend(map(main, commands)))
    add_corrections(project, [CLICK])
    assert (codes, capsys.readouterr().err.count("another command is changing it")) == ([2, 2, 2], 3)
    assert add_corrections(project, [OTHER_CLICK]).corrections == (CLICK, OTHER_CLICK)
    assert sorted(path.name for path in project.parent.iterdir()) == ["a.isomer.json", "a.isomer.zip"]


def test_an_edit_during_a_correction_stays(project: Path) -> None:
    while_corrections_are_tracked(lambda: edit(project, lambda c: c["objects"][0].update(category="dog"), drop=["2"]))
    add_corrections(project, [CLICK])
    stored = read_project(project)
    assert (stored.corrections, list(stored.options.drop)) == ((CLICK,), ["2"])
    assert find_objects(project, VideoOptions())[0].name == "dog"


def test_corrections_that_are_edited_during_a_correction_stay(project: Path) -> None:
    while_corrections_are_tracked(lambda: edit(project, corrections=[OTHER_CLICK.to_dict()]))
    with pytest.raises(InputError, match="was changed meanwhile"):
        add_corrections(project, [CLICK])
    assert (read_project(project).corrections, count_stored_corrections(project)) == ((OTHER_CLICK,), 0)


def test_a_reader_does_not_replace_the_masks_of_a_later_correction(project: Path) -> None:
    edit(project, corrections=[CLICK.to_dict()])
    with Results.open(default_project_path(project)) as stored:  # a copy, since Windows replaces no open file
        results = stored.copy()
    open_next_project_with(results)

    while_corrections_are_tracked(lambda: add_corrections(project, [OTHER_CLICK]))
    find_video(project)
    assert count_stored_corrections(project) == 2


def test_masks_of_edited_corrections_are_stored(project: Path) -> None:
    """Windows does not replace the zip while it is open for reading."""
    edit(project, corrections=[CLICK.to_dict()])
    find_video(project)
    assert count_stored_corrections(project) == 1
    add_corrections(project, undo=True)
    assert count_stored_corrections(project) == 0
    assert sorted(path.name for path in project.parent.iterdir()) == ["a.isomer.json", "a.isomer.zip"]


def test_an_edited_category_names_its_object(project: Path, tmp_path: Path) -> None:
    add_corrections(project, [CLICK])
    edit(project, lambda content: content["objects"][1].update(category="sports ball"))
    segment_video(project, tmp_path / "coco.json", formats=["coco"], objects=True, keep=["sports ball"], edges="map")
    coco = json.loads((tmp_path / "coco.json").read_text())
    names = {category["id"]: category["name"] for category in coco["categories"]}
    assert [names[annotation["category_id"]] for annotation in coco["annotations"]] == ["sports ball"] * 4
    add_corrections(project, undo=True)
    assert [obj.name for obj in find_objects(project, VideoOptions())] == [None, "sports ball"]
    edit(project, lambda content: content["objects"][1].update(category=None))
    assert [obj.name for obj in find_objects(project, VideoOptions())] == [None, None]


@pytest.mark.parametrize(
    "change",
    [lambda objects: objects.pop(), lambda objects: objects[0].update(number=7), lambda objects: objects.clear()],
    ids=["deleted", "renumbered", "emptied"],
)
def test_other_edits_of_objects_are_refused(project: Path, change: Callable[[list[Any]], object]) -> None:
    edit(project, lambda content: change(content["objects"]))
    with pytest.raises(InputError, match='in "objects" only "category" can change; undo the edit or delete the key'):
        find_objects(project, VideoOptions())
    edit(project, lambda content: content.pop("objects"))
    assert [obj.id for obj in add_corrections(project).objects] == [1, 2]


def test_edits_without_effect_are_refused(project: Path, tmp_path: Path) -> None:
    text = project.read_text()
    shutil.copy(tmp_path / "masks/00000.png", project.with_name("00000.png"))
    shutil.copy(tmp_path / "masks/00001.png", project.with_name("00001.png"))
    for edited, problem in (
        (text.replace("{", '{"keep": ["1"], ', 1), 'has the key "keep" twice'),
        (text.replace("{", '{"start": 1, ', 1), "begins with frame 0, not at 1"),
        (json.dumps(json.loads(text) | {"video": "."}), "not the video of this project"),
    ):
        project.write_text(edited)
        with pytest.raises(InputError, match=problem):
            find_video(project)


def test_a_project_is_moved_with_its_video_or_alone(project: Path, template: Path, tmp_path: Path) -> None:
    assert read_project(project).video == f"../footage/{NAME}.mp4"
    assert find_video(project) == (tmp_path / "job/footage" / f"{NAME}.mp4").resolve()
    alone = shutil.copytree(template / "job/projects", tmp_path / "elsewhere/projects") / project.name
    assert find_video(alone) == (template / "job/footage" / f"{NAME}.mp4").resolve()


def test_a_project_with_only_an_absolute_path_is_moved_with_its_video(project: Path, tmp_path: Path) -> None:
    edit(project, lambda content: content.update(video=content.pop("absolute_video")))
    assert find_video(project) == (tmp_path / "job/footage" / f"{NAME}.mp4").resolve()


@pytest.mark.parametrize(
    "name", ["footage/holiday.mov", f"footage/{unicodedata.normalize('NFD', NAME)}.mp4", "projects/a.mp4"]
)
def test_a_renamed_video_is_found_by_its_content(project: Path, tmp_path: Path, name: str) -> None:
    video = (tmp_path / "job/footage" / f"{NAME}.mp4").rename(tmp_path / "job" / name)
    video.with_name("another.mp4").write_bytes(video.read_bytes() + b"\0")
    assert find_video(project).samefile(video)
    assert main(["correct", str(video if video.stem == "a" else project), "--add", "0.9,0.1@0", "-q"]) == 0
    assert read_project(project).corrections == (CLICK,)


def test_a_folder_of_frames_is_found_by_its_name_only(project: Path, tmp_path: Path) -> None:
    frames, path = tmp_path / NAME, tmp_path / "b.isomer.json"
    for number, file in enumerate(sorted((tmp_path / "masks").iterdir())):
        write_image(frames / f"{NAME}{number}.png", np.full((HEIGHT, WIDTH), 9, np.uint8))
        file.rename(file.with_name(f"{NAME}{number}.png"))
    create_project_from_masks(tmp_path / "masks", frames, path, VideoOptions())
    for entry in (*frames.iterdir(), frames):  # as a Mac's file system spells them
        frames = entry.rename(entry.with_name(unicodedata.normalize("NFD", entry.name)))
    assert find_video(path).samefile(frames)
    assert frames.rename(tmp_path / "b").samefile(find_video(path))
    (tmp_path / "b").rename(tmp_path / "c")
    with pytest.raises(InputError, match="no such file"):
        find_video(path)
