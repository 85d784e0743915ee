"""Projects that releases have stored open with their maps, objects and corrections."""

import io
import json
import shutil
import zipfile
from pathlib import Path

import cv2
import numpy as np
import pytest
from PIL import Image
from stand_ins.networks import forbid_tracker
from stand_ins.work import forbid_work

from isomer.masks import iou
from isomer.media.annotations.rle import decode_rle
from isomer.objects.corrections import Correction, Stroke
from isomer.pipeline import add_corrections, open_project, segment_video
from isomer.storage.project import read_project

STORED = Path(__file__).with_name("stored")
FORMAT_2 = sorted(path.relative_to(STORED).as_posix() for path in STORED.glob("r[4-8]/**/*.isomer.json"))
VIDEOS = dict.fromkeys(("r4/project/cars.isomer.json", "r4/named_project/cars.isomer.json"), STORED / "r3/cars.mp4")

# Whether today's tracker agrees with a correction of format 1 is not the subject here.
pytestmark = pytest.mark.filterwarnings("ignore:frame \\d+:UserWarning")


def copy_project(name: str, folder: Path) -> Path:
    """Copy the files of a stored project into a folder, with its video."""
    stored, release = STORED / name, STORED / name.partition("/")[0]
    project = Path(shutil.copy(stored, folder))
    results = stored.with_suffix(".zip")
    shutil.copy(results if results.exists() else stored.with_name("maps.isomer.zip"), project.with_suffix(".zip"))
    if stored.with_suffix(".cache").exists():
        shutil.copytree(stored.with_suffix(".cache"), project.with_suffix(".cache"))
    shutil.copy(VIDEOS.get(name) or release / json.loads(stored.read_bytes())["video"], folder)
    return project


def read_arrays(archive: Path | io.BytesIO, folder: str) -> dict[int, np.ndarray]:
    """Return the PNG files in a folder of a zip, by position."""
    with zipfile.ZipFile(archive) as files:
        names = [name for name in files.namelist() if name.startswith(f"{folder}/")]
        return {int(Path(name).stem): np.array(Image.open(files.open(name))) for name in names}


def assert_same_arrays(actual, expected: dict[int, np.ndarray]) -> None:
    assert len(actual) == len(expected) > 1
    for position, values in expected.items():
        np.testing.assert_array_equal(actual[position], values, err_msg=f"position {position}")


def assert_same_corrections(corrections, listed: list[dict]) -> None:
    for correction, content in zip(corrections, listed, strict=True):
        actual = json.loads(json.dumps(correction.to_dict()))
        for key in "frame", "add", "remove", "box", "mask", "number", "redraw", "meaning":
            assert (actual.get(key) or None) == (content.get(key) or None), key


def write_masks(project: Path, kind: str = "masks", **options) -> np.ndarray:
    [folder] = segment_video(project, project.with_name(kind), formats=[kind], **options).outputs
    return np.stack([Image.open(path) for path in sorted(folder.iterdir())])


def read_released_masks(name: str) -> np.ndarray:
    """Return the masks that a release has written; their PNG has the frames below each other."""
    return np.array(Image.open(STORED / name)).reshape(-1, 180, 320)


@pytest.mark.parametrize("name", FORMAT_2)
def test_format_2_has_the_stored_arrays_and_objects_after_each_correction(name: str, tmp_path: Path) -> None:
    project = copy_project(name, tmp_path)
    content, archive = json.loads(project.read_bytes()), STORED / name.replace(".json", ".zip")
    with zipfile.ZipFile(archive) as files:
        steps = json.loads(files.read("results.json"))["steps"]
    with open_project(project) as opened:
        assert_same_corrections(opened.results.corrections, content["corrections"])
        names = [obj.name for obj in opened.results.at_step(0).objects.objects]
        assert names == [obj.get("category") for obj in content["objects"]]
        maps, labels = {}, {}
        for number, step in enumerate(steps):
            folder = f"corrections/{number}/" if number else ""
            maps |= read_arrays(archive, f"{folder}maps")
            labels |= read_arrays(archive, f"{folder}objects")
            results = opened.results.at_step(number)
            assert_same_arrays(results.maps, maps)
            assert_same_arrays(results.labels, labels)
            objects = [(obj.id, obj.frames) for obj in results.objects.objects]
            assert objects == [(obj["number"], obj["frames"]) for obj in step["objects"]]


@pytest.mark.parametrize(
    ("name", "masks", "count"),
    [
        ("r8/project/cars.isomer.json", "r8/masks/project", 2),
        pytest.param("r6/followed/cars.isomer.json", "r6/masks/followed", 2, marks=pytest.mark.heavy),
        pytest.param("r5/clicked/cars.isomer.json", "r5/masks/clicked", 2, marks=pytest.mark.heavy),
        pytest.param("r4/edited/cars.isomer.json", "r4/masks/edited", 4, marks=pytest.mark.heavy),
    ],
)
def test_format_2_gives_the_masks_of_its_release_after_each_undo(name: str, masks: str, count: int, tmp_path: Path):
    project = copy_project(name, tmp_path)
    for remaining in range(count, -1, -1):
        expected = read_released_masks(f"{masks}_{remaining}.png")
        has_ids = expected.dtype != bool
        actual = write_masks(project, "palette" if has_ids else "masks", objects=has_ids, edges="map")
        assert min(map(iou, actual > 0, expected > 0, strict=False)) > 0.99, f"{remaining} corrections"
        if has_ids:
            assert (actual == expected)[(actual > 0) & (expected > 0)].mean() > 0.995
        if remaining:
            add_corrections(project, undo=True)


def read_steps(project: Path) -> list[np.ndarray]:
    """Return the maps before any correction and after each, at the size of the video."""
    with open_project(project) as opened:
        steps = map(opened.results.at_step, range(len(opened.results.steps)))
        return [np.array([cv2.resize(values, opened.project.size) for values in step.maps]) for step in steps]


def test_a_correction_of_0_7_0_is_limited_without_a_network(tmp_path: Path) -> None:
    forbid_tracker()
    project = copy_project("r8/project/cars.isomer.json", tmp_path)
    _, first, second = read_steps(project)
    frame = read_project(project).corrections[1].frame
    add_corrections(project, limit={2: (frame, frame)})
    expected = np.where((np.arange(len(first)) == frame)[:, None, None], second, first)
    assert (expected != first).any()
    assert (expected != second).any()
    np.testing.assert_array_equal(read_steps(project)[2], expected)
    add_corrections(project, undo=True)
    np.testing.assert_array_equal(read_steps(project)[-1], first)


def test_a_correction_of_0_7_0_is_deleted_and_the_later_one_stays(tmp_path: Path) -> None:
    forbid_tracker()
    project = copy_project("r8/project/cars.isomer.json", tmp_path)
    automatic, first, second = (maps > 127 for maps in read_steps(project))
    add_corrections(project, delete=[1])
    expected = np.where(first != second, second, automatic)
    assert iou(expected, second) < 0.95
    assert iou(read_steps(project)[1] > 127, expected) > 0.99
    assert json.loads(project.read_bytes())["format"] == 3  # 0.7.0 would overlook the patches


def test_a_patch_lies_over_the_corrections_of_0_7_0_and_leaves_the_rest_of_alpha(tmp_path: Path, color_sam) -> None:
    project = copy_project("r8/project/cars.isomer.json", tmp_path)
    before = write_masks(project, "cutouts", end=3)[..., 3]
    add_corrections(project, [Correction(2, brush=Stroke(((0.05, 0.1),), 0.05), start=2, end=2)])
    after = write_masks(project, "cutouts", end=3)[..., 3]
    assert (before[2, 18, 16], after[2, 18, 16]) == (0, 255)
    after[2, :30, :30] = before[2, :30, :30]
    np.testing.assert_array_equal(after, before)


def test_the_edges_keep_a_mask_that_was_painted_with_0_7_0(tmp_path: Path) -> None:
    project = copy_project("r8/project/cars.isomer.json", tmp_path)
    painted = decode_rle(**json.loads(project.read_bytes())["corrections"][-1]["mask"]) > 0
    assert write_masks(project, end=4)[3][painted].all()


def test_format_3_gives_its_masks_after_each_undo(tmp_path: Path) -> None:
    """It has a click with a range, and a stroke."""
    project = copy_project("r9/project/cars.isomer.json", tmp_path)
    for remaining in 2, 1, 0:
        expected = read_released_masks(f"r9/masks/{remaining}.png")
        assert iou(write_masks(project, edges="map") > 0, expected) > 0.998, f"{remaining} corrections"
        if remaining:
            add_corrections(project, undo=True)


def test_a_project_of_0_8_0_gives_its_masks_and_ids_after_each_undo(tmp_path: Path) -> None:
    """It has a click with a range, a removed object, and a painted mask."""
    project = copy_project("r10/project/cars.isomer.json", tmp_path)
    with open_project(project) as opened:
        assert_same_corrections(opened.results.corrections, json.loads(project.read_bytes())["corrections"])
    for remaining in 3, 2, 1, 0:
        expected = read_released_masks(f"r10/masks/project_{remaining}.png")
        actual = write_masks(project, "palette", objects=True, edges="map")
        assert min(map(iou, actual > 0, expected > 0, strict=False)) > 0.99, f"{remaining} corrections"
        assert (actual == expected)[(actual > 0) & (expected > 0)].mean() > 0.995, f"{remaining} corrections"
        if remaining:
            add_corrections(project, undo=True)


@pytest.mark.heavy
def test_format_3_has_what_it_takes_to_follow_a_correction_further(tmp_path: Path) -> None:
    project = copy_project("r9/project/cars.isomer.json", tmp_path)
    add_corrections(project, limit={1: (1, 4)})
    assert (write_masks(project, edges="map")[:, 70, 160] > 0).tolist() == [False, True, True, True, True, False]


@pytest.mark.heavy
@pytest.mark.parametrize("name", ["r2/project/cars.isomer.json", "r3/project/held.isomer.json"])
def test_format_1_has_its_maps_and_objects_and_a_step_for_each_correction(name: str, tmp_path: Path, color_sam) -> None:
    project = copy_project(name, tmp_path)
    content, archive = json.loads(project.read_bytes()), project.with_suffix(".zip")
    original = project.read_bytes(), archive.read_bytes()
    with open_project(project) as opened:
        assert_same_corrections(opened.results.corrections, content["corrections"])
        automatic = opened.results.at_step(0)
        assert_same_arrays(automatic.maps, read_arrays(archive, "maps"))
        assert_same_arrays(automatic.labels, read_arrays(archive, "objects"))
        assert [obj.id for obj in automatic.objects.objects] == [obj["number"] for obj in content["objects"]]
    assert (project.read_bytes(), archive.read_bytes()) == original


@pytest.mark.heavy
def test_the_tracker_applies_a_correction_of_format_1_that_has_no_stored_masks(tmp_path: Path) -> None:
    project = copy_project("r3/project/added.isomer.json", tmp_path)
    tree = 12, 70, 160  # frame, row and column of the click
    assert not read_released_masks("r3/masks/project.png")[tree]
    assert write_masks(project)[tree]


def test_format_1_keeps_the_corrected_masks_in_its_cache(tmp_path: Path, color_sam) -> None:
    project = copy_project("r3/project/redrawn.isomer.json", tmp_path)
    [corrected] = project.with_suffix(".cache").iterdir()
    with open_project(project) as opened:
        assert_same_arrays(opened.results.maps, read_arrays(corrected, "maps"))
        assert_same_arrays(opened.results.labels, read_arrays(corrected, "objects"))
        assert [obj.id for obj in opened.results.objects.objects] == [1, 3]


def test_format_1_from_the_page_keeps_the_corrected_masks_in_its_zip(tmp_path: Path, color_sam) -> None:
    shutil.unpack_archive(STORED / "r3/page_project.zip", tmp_path)
    shutil.copy(STORED / "r3/cars.mp4", tmp_path)
    with zipfile.ZipFile(tmp_path / "cars.isomer.zip") as files:
        corrected = io.BytesIO(files.read("corrected-0.5-9a2757a4ea0c56d3.zip"))
    with open_project(tmp_path / "cars.isomer.json") as opened:
        assert_same_arrays(opened.results.maps, read_arrays(corrected, "maps"))
        assert_same_arrays(opened.results.labels, read_arrays(corrected, "objects"))


def test_format_1_keeps_the_masks_that_a_later_release_has_converted(tmp_path: Path, color_sam) -> None:
    project = copy_project("r3/project/added.isomer.json", tmp_path)
    cache = shutil.copytree(STORED / "r8/added.isomer.cache", project.with_suffix(".cache"))
    [converted] = cache.iterdir()
    with open_project(project) as opened:
        expected = read_arrays(converted, "maps") | read_arrays(converted, "corrections/1/maps")
        assert_same_arrays(opened.results.maps, expected)


@pytest.mark.heavy
def test_damaged_files_in_the_cache_of_format_1_are_made_again(tmp_path: Path, color_sam) -> None:
    project = copy_project("r3/project/redrawn.isomer.json", tmp_path)
    for _ in range(2):  # first the corrected masks, then also the converted results
        for path in project.with_suffix(".cache").iterdir():
            path.write_bytes(path.read_bytes()[:1000])
        with open_project(project) as opened:
            assert len(opened.results.corrections) == 3


def test_format_1_is_converted_once_and_backed_up_before_a_change(tmp_path: Path, color_sam) -> None:
    project = copy_project("r3/project/added.isomer.json", tmp_path)
    original = [project.with_suffix(suffix).read_bytes() for suffix in (".json", ".zip")]
    with open_project(project):
        forbid_work("migrating corrections")
    with pytest.warns(UserWarning, match=r"with an earlier Isomer, use added\.format-1\.isomer\.json"):
        add_corrections(project, undo=True)
    assert [(tmp_path / f"added.format-1.isomer.{suffix}").read_bytes() for suffix in ("json", "zip")] == original
    shutil.rmtree(project.with_suffix(".cache"))
    assert (
        min(
            map(
                iou,
                write_masks(project, edges="map") > 0,
                read_released_masks("r3/masks/project.png") > 0,
                strict=False,
            )
        )
        > 0.9
    )
