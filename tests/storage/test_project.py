"""Project files: stored results are selected from and corrected without segmenting the video again."""

import json
import shutil
import zipfile
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from drawn_objects import BOXES, HEIGHT, WIDTH, ColorBackend, render_boxes
from numpy.typing import NDArray
from palettes import read_palette
from stand_ins.networks import forbid_main_network

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.flow.dis import DISFlow
from isomer.media import OUTPUT_FORMATS, RenderOptions, open_frames, open_outputs
from isomer.media.images.files import decode_gray, read_gray, read_image, write_image
from isomer.objects.corrections import Correction
from isomer.options import VideoOptions
from isomer.pipeline import add_corrections, find_objects, segment_video
from isomer.pipeline.projects import refuse_other_results
from isomer.storage import Results
from isomer.storage.project import FIXED_OPTIONS, default_project_path, read_project, save_project

COUNT = 16

pytestmark = pytest.mark.usefixtures("color_sam")


@pytest.fixture(scope="module")
def template(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Folder with a drawn clip, its project and a contact sheet."""
    folder = tmp_path_factory.mktemp("project")
    (folder / "clip").mkdir()
    for frame, _ in render_boxes(BOXES, COUNT):
        write_image(folder / "clip" / f"{frame.name}.png", frame.image)
    # The flow is blind to the green box that pops up, so each frame is a key frame.
    options = VideoOptions(backend=ColorBackend(), tracking=0, key_interval=1)
    find_objects(folder / "clip", options, folder / "clip.isomer.json", folder / "sheet.png")
    return folder


@pytest.fixture
def project(template: Path, tmp_path: Path) -> Path:
    """A project file whose video is not segmented again."""

    shutil.copytree(template, tmp_path, dirs_exist_ok=True)
    forbid_main_network()
    return tmp_path / "clip.isomer.json"


def masks(project: Path, **options: Any) -> list[NDArray[np.bool_]]:
    out = project.with_name("masks")
    segment_video(project, out, formats=["masks"], **options)
    return [read_gray(out / f"{index:05d}.png") > 0 for index in range(COUNT)]


@pytest.fixture
def truth() -> list[NDArray[np.uint8]]:
    return [truth for _, truth in render_boxes(BOXES, COUNT)]


def test_a_project_lists_its_objects(project: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["objects", str(project), "--json"]) == 0
    objects = json.loads(capsys.readouterr().out)["objects"]
    assert objects == json.loads(project.read_text())["objects"]
    assert [obj["number"] for obj in objects] == [1, 2, 3]
    assert main(["objects", str(project)]) == 0
    assert len(capsys.readouterr().out.splitlines()) == 4


def test_an_object_added_by_a_correction_is_listed(project: Path, capsys: pytest.CaptureFixture[str]) -> None:
    for arguments, message in ((["--object", "4"], "object 4 is new"), (["--object", "4"], ": 1 correction\n")):
        assert main(["correct", str(project), "--add", "0.9,0.1@0.5s", *arguments]) == 0
        assert message in capsys.readouterr().out
    objects = find_objects(project, VideoOptions())
    assert [obj.id for obj in objects] == [1, 2, 3, 4]
    added_object = objects[3]
    assert (added_object.best_frame, added_object.spans[0][0] <= 12 <= added_object.spans[0][1]) == (12, True)
    assert added_object.frames > 1
    assert added_object.area > 0


def test_a_removed_object_is_gone_from_its_shot(project: Path, truth: list[NDArray[np.uint8]]) -> None:
    add_corrections(project, [Correction(0, remove=(object_center(truth[0], 2),))])
    assert 2 not in [obj.id for obj in find_objects(project, VideoOptions())]
    actual_masks = masks(project)
    for index in (0, 12, 15):
        assert actual_masks[index][truth[index] == 2].mean() < 0.1
        assert actual_masks[index][truth[index] == 1].mean() > 0.9


def test_a_new_object_must_have_the_next_free_id(project: Path) -> None:
    with pytest.raises(InputError, match=r"^object=5: no such object; use 1 to 3, or 4 to add one"):
        add_corrections(project, [Correction(3, add=((0.5, 0.5),), object_id=5)])
    add_corrections(
        project, [Correction(3, add=((0.9, 0.1),), object_id=4), Correction(4, add=((0.2, 0.9),), object_id=5)]
    )


def test_a_zip_of_another_length_is_refused(project: Path, capsys: pytest.CaptureFixture[str]) -> None:
    document = json.loads(project.read_text())
    for frame_times in (document["moments"][:-1], [*document["moments"], [16, 0.7]]):
        project.write_text(json.dumps(document | {"moments": frame_times}))
        assert main(["segment", str(project), "-o", str(project.with_name("out.mp4")), "-q"]) == 2
        error = capsys.readouterr().err
        assert "has other frames than" in error
        assert error.count("\n") == 1


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("format_name", "name"),
    [("palette", "given"), ("coco", "given.json"), ("youtube-vis", "given.json"), ("cvat", "given.xml")],
)
def test_a_project_of_imported_masks_keeps_their_object_ids(
    format_name: str, name: str, project: Path, truth: list[NDArray[np.uint8]]
) -> None:
    """The object IDs stay the same in every format that has them."""
    masks_path = project.with_name(name)
    renumbered = [np.choose(labels, [0, 7, 2, 40]).astype(np.uint8) for labels in truth]
    with open_outputs(
        [(OUTPUT_FORMATS[format_name], masks_path)], open_frames(project.with_name("clip")), RenderOptions()
    ) as (writer,):
        for (frame, _), labels in zip(render_boxes(BOXES, COUNT), renumbered, strict=True):
            writer.write(replace(frame, labels=labels))
    path = project.with_name("back.isomer.json")
    assert main(["convert", str(masks_path), "--video", str(project.with_name("clip")), "-o", str(path), "-q"]) == 0
    objects = {obj.id: obj for obj in find_objects(path, VideoOptions())}
    assert set(objects) == {2, 7, 40}
    assert (objects[40].frames, objects[40].spans) == (6, ((10, 15),))
    out = project.with_name("rendered")
    segment_video(path, out, formats=["masks"], edges="map", keep=["7"])
    for index in (0, 12):
        mask = read_gray(out / f"{index:05d}.png") > 0
        assert (mask & (truth[index] == 1)).sum() / (mask | (truth[index] == 1)).sum() > 0.95


def test_binary_masks_become_a_project_with_tracked_objects(project: Path) -> None:
    masks_path = project.with_name("given")
    masks_path.mkdir()
    for frame, _ in render_boxes(BOXES, COUNT):
        write_image(masks_path / f"{frame.name}.png", frame.mask(0.5).astype(np.uint8) * 255)
    path = project.with_name("back.isomer.json")
    assert main(["convert", str(masks_path), "--video", str(project.with_name("clip")), "-o", str(path), "-q"]) == 0
    assert [obj.frames for obj in find_objects(path, VideoOptions())] == [16, 16, 6]


def test_converting_masks_to_a_project_needs_the_video(project: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["convert", str(project.with_name("clip")), "-o", str(project.with_name("back.isomer.json"))]) == 2
    assert "needs --video" in capsys.readouterr().err


@pytest.mark.parametrize("option", [{"size": 512}, {"quality": "best"}, {"flow": "raft"}, {"stride": 2}])
def test_segmentation_options_cannot_change_in_a_project(project: Path, option: dict[str, Any]) -> None:
    for call in (lambda: masks(project, **option), lambda: find_objects(project, VideoOptions(**option))):
        with pytest.raises(InputError, match=f"^{next(iter(option))}=.*: cannot change in a project file"):
            call()
    with pytest.raises(InputError, match=r"^threshold=0\.3: cannot change"):
        find_objects(project, VideoOptions(threshold=0.3))
    with pytest.raises(InputError, match="a project already"):
        find_objects(project, VideoOptions(), project.with_name("other.isomer.json"))


SAME_OPTIONS = {  # a value, another spelling of it, and another value
    "quality": ("fast", "fast", "best"),
    "model": (Path("mine.onnx"), "mine.onnx", "other.onnx"),
    "size": (np.int64(256), 256, 320),
    "flow": (DISFlow(), DISFlow(), "raft"),
    "max_step": (2, 2, 3),
    "key_interval": (5, 5, 7),
    "views": (2, 2, 4),
    "smoothing": (2, 2.0, 3),
    "precision": ("float", "float", "int8"),
    "crop": ((0, 0, 128, 96), "0,0,128,96", "0,0,96,96"),
    "detail": (0, 0, 128),
    "tracking": (896, 896, 672),
    "bars": (False, False, None),
    "stride": (2, 2, 3),
    "start": (2, "2", 3),
    "end": ("0.2s", "0.20s", "0.3s"),
}


@pytest.mark.parametrize("name", FIXED_OPTIONS)
def test_a_project_accepts_the_options_that_it_was_made_with(template: Path, tmp_path: Path, name: str) -> None:
    (value, respelled, other), path = SAME_OPTIONS[name], tmp_path / "made.isomer.json"
    with Results.open(template / "clip.isomer.zip") as results:
        save_project(path, results, open_frames(template / "clip"), VideoOptions(**{name: value}))
    for same in value, respelled:
        refuse_other_results(VideoOptions(**{name: same}), read_project(path), FIXED_OPTIONS)
    if other is not None:
        with pytest.raises(InputError, match=f"^{name}=.*: cannot change"):
            refuse_other_results(VideoOptions(**{name: other}), read_project(path), FIXED_OPTIONS)


def test_the_options_of_a_project_outlast_a_correction(project: Path, truth: list[NDArray[np.uint8]]) -> None:
    add_corrections(project, [Correction(0, remove=(object_center(truth[0], 2),))])
    assert len(masks(project, key_interval=1)) == COUNT


def test_the_stored_threshold_and_any_device_or_backend_are_accepted(project: Path) -> None:
    document = json.loads(project.read_text())
    project.write_text(json.dumps(document | {"threshold": 0.4}))
    assert find_objects(project, VideoOptions(threshold=0.4, device="cpu", backend="torch"))


def test_dropping_all_objects_causes_a_warning(project: Path, recwarn: pytest.WarningsRecorder) -> None:
    assert not any(mask.any() for mask in masks(project, drop=["all"]))
    assert [str(warning.message) for warning in recwarn] == ["keep and drop leave no object"]


def test_a_project_is_not_converted(project: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["convert", str(project), "-o", str(project.with_name("out.json"))]) == 2
    assert "use isomer segment" in capsys.readouterr().err


def test_the_sheet_shows_each_object(project: Path) -> None:
    sheet = read_image(project.with_name("sheet.png")).astype(int)
    rows = np.array_split(sheet, 3)
    for row, channel in zip(rows, (0, 2, 1), strict=True):
        thumbnail = row[:, :252]
        strongest = thumbnail.argmax(axis=2)[np.ptp(thumbnail, axis=2) > 60]
        assert np.bincount(strongest, minlength=3).argmax() == channel


def test_the_stored_selection_applies_unless_another_is_given(project: Path, truth: list[NDArray[np.uint8]]) -> None:
    document = json.loads(project.read_text())
    project.write_text(json.dumps(document | {"keep": ["1"]}))
    assert not masks(project)[12][truth[12] == 2].any()
    assert masks(project, keep=["2"])[12][truth[12] == 2].mean() > 0.9


def test_masks_and_labels_use_the_stored_threshold_unless_another_is_given(project: Path, tmp_path: Path) -> None:
    with zipfile.ZipFile(default_project_path(project)) as archive:
        probability = decode_gray(archive.read("maps/00012.png"), "map")
    document = json.loads(project.read_text())

    def mask_fractions(project_threshold: float, **options: float) -> list[float]:
        project.write_text(json.dumps(document | {"threshold": project_threshold}))
        segment_video(project, tmp_path / "out", formats=["masks", "palette"], objects=True, edges="map", **options)
        paths = tmp_path / "out/clip_masks/00012.png", tmp_path / "out/clip_palette/00012.png"
        return [float((read(path) > 0).mean()) for read, path in zip((read_gray, read_palette), paths, strict=True)]

    loose, strict = ((probability >= threshold * 255).mean() for threshold in (0.1, 0.9))
    assert loose > strict
    tolerance = (loose - strict) / 3
    assert mask_fractions(0.1) == pytest.approx([loose] * 2, abs=tolerance)
    assert mask_fractions(0.9) == pytest.approx([strict] * 2, abs=tolerance)
    assert mask_fractions(0.1, threshold=0.9) == pytest.approx([strict] * 2, abs=tolerance)


def object_center(truth: NDArray[np.uint8], object_id: int) -> tuple[float, float]:
    y, x = (float(np.mean(coordinates)) for coordinates in np.nonzero(truth == object_id))
    return x / WIDTH, y / HEIGHT


def test_a_painted_mask_replaces_the_mask_of_the_object(
    project: Path, tmp_path: Path, truth: list[NDArray[np.uint8]]
) -> None:
    painted = np.zeros((HEIGHT, WIDTH), np.uint8)
    painted[20:60, 200:260] = 255
    write_image(tmp_path / "painted.png", np.dstack([painted, painted // 4, painted // 8]))  # in red
    assert main(["correct", str(project), "--mask", f"{tmp_path / 'painted.png'}@10", "--object", "3", "-q"]) == 0
    mask = masks(project, keep=["3"])[10]
    assert ((mask > 0) & (painted > 0)).sum() / ((mask > 0) | (painted > 0)).sum() > 0.9


def test_a_mask_of_another_shape_is_stretched(project: Path, tmp_path: Path) -> None:
    painted = np.zeros((256, 256), np.uint8)
    painted[32:64, 160:224] = 255
    write_image(tmp_path / "square.png", painted)
    with pytest.warns(UserWarning, match=f"256x256 but the video is {WIDTH}x{HEIGHT}"):
        assert main(["correct", str(project), "--mask", f"{tmp_path / 'square.png'}@10", "--object", "3", "-q"]) == 0
    mask, expected = masks(project, keep=["3"])[10], np.zeros((HEIGHT, WIDTH), bool)
    expected[HEIGHT // 8 : HEIGHT // 4, WIDTH * 5 // 8 : WIDTH * 7 // 8] = True
    assert (mask & expected).sum() / (mask | expected).sum() > 0.85


def test_an_empty_mask_means_that_no_object_is_visible(project: Path, tmp_path: Path) -> None:
    write_image(tmp_path / "black.png", np.zeros((10, 20), np.uint8))
    assert main(["correct", str(project), "--mask", f"{tmp_path / 'black.png'}@10", "-q"]) == 0
    assert not masks(project)[10].any()


def test_a_box_smaller_than_a_pixel_changes_nothing(project: Path) -> None:
    before = masks(project)[10]
    with pytest.warns(UserWarning, match="the box changes nothing"):
        assert main(["correct", str(project), "--box", "0.5,0.5,0.0001,0.0001@10", "-q"]) == 0
    np.testing.assert_array_equal(masks(project)[10], before)


def test_a_box_removes_the_part_of_the_object_outside_it(project: Path, truth: list[NDArray[np.uint8]]) -> None:
    left, top, right, bottom = 20, 10, 65, 100  # half of object 1
    box = (left / WIDTH, top / HEIGHT, (right - left) / WIDTH, (bottom - top) / HEIGHT)
    add_corrections(project, [Correction(5, box=box, object_id=1)])
    mask = masks(project, keep=["1"])[5]
    assert not mask[:, right + 4 :].any()
    assert masks(project)[5][truth[5] == 2].mean() > 0.9


def test_a_box_applies_to_the_object_inside_it(project: Path, truth: list[NDArray[np.uint8]]) -> None:
    rows, columns = np.nonzero(truth[5] == 1)
    right, bottom = columns.min() + np.ptp(columns) // 8, rows.max() + 1
    assert truth[5][bottom // 2, right // 2] != 1  # the middle of the box is beside it
    add_corrections(project, [Correction(5, box=(0.0, 0.0, right / WIDTH, bottom / HEIGHT))])
    assert not masks(project, keep=["1"], edges="map")[5][:, right + 4 :].any()


def test_undo_removes_the_last_correction(project: Path, truth: list[NDArray[np.uint8]]) -> None:
    before = masks(project)
    x, y = object_center(truth[0], 2)
    for arguments in (["--remove", f"{x},{y}@0s"], ["--add", "0.9,0.1@0.5s"]):
        assert main(["correct", str(project), *arguments, "-q"]) == 0
    assert len(read_project(project).corrections) == 2
    for _ in range(2):
        add_corrections(project, undo=True)
    for mask, expected in zip(masks(project), before, strict=True):
        np.testing.assert_array_equal(mask, expected)
    with pytest.raises(InputError, match="no correction to undo"):
        add_corrections(project, undo=True)


def edit_document(change: Callable[[dict[str, Any]], object]) -> Callable[[Path], None]:
    def apply(project: Path) -> None:
        document = json.loads(project.read_text())
        change(document)
        project.write_text(json.dumps(document))

    return apply


def remove_entry(archive: Path, name: str) -> None:
    with zipfile.ZipFile(archive) as file:
        other_entries = {entry: file.read(entry) for entry in file.namelist() if entry != name}
    with zipfile.ZipFile(archive, "w") as file:
        for entry, content in other_entries.items():
            file.writestr(entry, content)


BROKEN = {
    "not JSON": lambda project: project.write_text("{"),
    "while decoding a JSON array": lambda project: project.write_text("[" * 99_999),
    "'str' object has no attribute": edit_document(lambda document: document.update(corrections=["x"])),
    "cannot convert float infinity": edit_document(
        lambda document: document.update(corrections=[{"frame": float("inf")}])
    ),
    'not a project file (no "isomer_project")': edit_document(lambda document: document.pop("isomer_project")),
    "made by a later Isomer": edit_document(lambda document: document.update(format=99)),
    '"isomer_project" must be 1 to 1, not x': edit_document(lambda document: document.update(isomer_project="x")),
    'no "size"': edit_document(lambda document: document.pop("size")),
    "must be an object ID, a point": edit_document(lambda document: document.update(keep=["him"])),
    "a correction outside the frame": edit_document(
        lambda document: document.update(corrections=[{"frame": 3, "add": [[2, 0]]}])
    ),
    "runs do not make up": edit_document(
        lambda document: document.update(corrections=[{"frame": 3, "mask": {"size": [2, 2], "counts": "1"}}])
    ),
    "stride=0: must be 1 or more": edit_document(lambda document: document.update(stride=0)),
    "threshold=2.0: must be": edit_document(lambda document: document.update(threshold=2)),
    '"moments" must have 2 or more entries': edit_document(lambda document: document.update(moments=[])),
    '"number" of an object must be 1 to 255': edit_document(lambda document: document["objects"][0].update(number=256)),
    "maps/00003.png: missing": lambda project: remove_entry(default_project_path(project), "maps/00003.png"),
    "frame 99 is not in it": edit_document(lambda document: document.update(corrections=[{"frame": 99}])),
    'unknown key "remvoe"': edit_document(lambda document: document.update(corrections=[{"frame": 3, "remvoe": []}])),
    "more than 256 points": edit_document(
        lambda document: document.update(corrections=[{"frame": 3, "add": [[0.5, 0.5]] * 257}])
    ),
    "more than 1000 corrections": edit_document(lambda document: document.update(corrections=[{"frame": 3}] * 1001)),
    "a mask of more than": edit_document(
        lambda document: document.update(
            corrections=[{"frame": 3, "mask": {"size": [60000] * 2, "counts": [60000**2]}}]
        )
    ),
    "no such file": lambda project: project.write_text(
        json.dumps(json.loads(project.read_text()) | {"video": "clop", "absolute_video": "/clop", "sample": "1-0"})
    ),
    "not the video of this project; restore the original file": lambda project: write_image(
        project.with_name("clip") / "x.png", np.zeros((192, 320), np.uint8)
    ),
    "cannot be read": lambda project: default_project_path(project).unlink(),
}


@pytest.mark.parametrize("name", ["sheet.mp4", "sheet"])
def test_a_bad_sheet_suffix_is_refused_before_reading_the_video(name: str, tmp_path: Path) -> None:
    with pytest.raises(InputError, match=f"{name}: not an image format"):
        find_objects(tmp_path / "clip.mp4", VideoOptions(), None, tmp_path / name)


@pytest.mark.parametrize("problem", BROKEN)
def test_a_broken_project_is_refused_in_a_line(
    problem: str, project: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    BROKEN[problem](project)
    assert main(["segment", str(project), "-o", str(tmp_path / "out.mp4"), "-q"]) == 2
    stderr = capsys.readouterr().err
    assert problem in stderr
    assert stderr.count("\n") == 1
    assert not (tmp_path / "out.mp4").exists()


@pytest.mark.parametrize(
    ("arguments", "problem"),
    [
        (["--add", "0.5"], "--add 0.5: must be a point"),
        (["--add", "0.5,0.5@99s"], "--add 0.5,0.5@99s: after the last frame, 15"),
        (["--box", "0.5,0.5,0.6,0.1@0"], "--box 0.5,0.5,0.6,0.1@0: a box outside the frame"),
        (["--box", "0.5,0.5@0"], "--box 0.5,0.5@0: must be a box"),
        (["--object", "0", "--add", "0.5,0.5@0"], "--object 0: must be 1 to 255"),
        (["--mask", "missing.png@0"], "missing.png: "),
    ],
)
def test_a_bad_correction_is_refused_in_a_line(
    arguments: list[str], problem: str, project: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    before = project.read_text()
    assert main(["correct", str(project), *arguments]) == 2
    assert capsys.readouterr().err.startswith(f"isomer: {problem}")
    assert project.read_text() == before


def test_the_object_at_a_point_is_segmented(
    project: Path, tmp_path: Path, truth: list[NDArray[np.uint8]], color_network: None
) -> None:
    arguments = ["segment", str(project.with_name("clip")), "--format", "masks", "--size", "256", "-q"]
    x, y = object_center(truth[5], 2)
    assert main([*arguments, "--at", f"{x},{y}@5", "-o", str(tmp_path / "known")]) == 0
    mask = read_gray(tmp_path / "known/00012.png") > 0
    assert mask[truth[12] == 2].mean() > 0.9
    assert not mask[truth[12] == 1].any()
    assert main([*arguments, "--at", "2,0.1@5", "-o", str(tmp_path / "none")]) == 2
    assert not (tmp_path / "none").exists()


def test_outputs_of_the_object_at_a_point_go_next_to_a_symlinked_video(
    project: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "here").mkdir()
    monkeypatch.chdir(tmp_path / "here")
    Path("link").symlink_to(project.with_name("clip"))
    assert segment_video("link", formats=["masks"], backend=ColorBackend(), at="0.5,0.5@5").outputs == (
        Path("link_masks"),
    )
    assert Path("link_masks/00005.png").is_file()
