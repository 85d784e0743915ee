"""Jobs that releases have stored open with their maps, objects and corrections."""

import io
import json
import shutil
import zipfile
from pathlib import Path

import numpy as np
import pytest
from PIL import Image
from serving import Start, decode_video, masks, wait
from stand_ins.workers import segment_bright

from isomer.masks import iou
from isomer.options import VideoOptions
from isomer.pipeline.store import open_session
from isomer.serve.jobs import read_job
from isomer.serve.options import Limits
from isomer.serve.workers import tasks
from isomer.storage import Results
from isomer.storage.job import job_results

STORED = Path(__file__).parents[1] / "compat/stored"
FORMAT_2 = sorted(
    path.parents[1].relative_to(STORED).as_posix() for path in STORED.glob("r[4-8]/*/*/masks/results.json")
)

pytestmark = pytest.mark.filterwarnings("ignore:frame \\d+:UserWarning")


def copy_job(name: str, tmp_path: Path) -> Path:
    """Copy the one job in a stored folder to where a server finds it."""
    [folder] = Path(shutil.copytree(STORED / name, tmp_path / "jobs")).iterdir()
    return folder


def read_arrays(folder: Path | zipfile.Path) -> dict[int, np.ndarray]:
    arrays = {}
    for file in folder.iterdir() if folder.exists() else ():
        with file.open("rb") as stream:
            arrays[int(file.name.removesuffix(".png"))] = np.array(Image.open(stream))
    return arrays


def assert_same_arrays(actual, expected: dict[int, np.ndarray]) -> None:
    assert len(actual) == len(expected) > 1
    for position, values in expected.items():
        np.testing.assert_array_equal(actual[position], values, err_msg=f"position {position}")


@pytest.mark.parametrize("name", FORMAT_2)
def test_format_2_has_its_record_and_the_stored_arrays_and_objects_of_each_step(name: str, tmp_path: Path) -> None:
    stored, folder = STORED / name, Path(shutil.copytree(STORED / name, tmp_path / "job"))
    record = json.loads((stored / "job.json").read_bytes())
    assert {"format": 2, **read_job(folder / "job.json").to_dict()}.items() >= record.items()
    opened, maps, labels = Results.open(job_results(folder)), {}, {}
    assert [correction.frame for correction in opened.corrections] == [c["frame"] for c in record["corrections"]]
    for number, step in enumerate(json.loads((stored / "masks/results.json").read_bytes())["steps"]):
        files = stored / "masks" / (f"corrections/{number}" if number else "")
        maps |= read_arrays(files / "maps")
        labels |= read_arrays(files / "objects")
        results = opened.at_step(number)
        assert_same_arrays(results.maps, maps)
        assert_same_arrays(results.labels, labels)
        assert [obj.id for obj in results.objects.objects] == [obj["number"] for obj in step["objects"]]


@pytest.mark.heavy
@pytest.mark.parametrize(("name", "prefix"), [("r8/jobs", "r8/masks/job_"), ("r9/jobs", "r9/masks/")])
def test_a_job_gives_its_masks_after_each_redo_and_undo(name: str, prefix: str, start: Start, tmp_path: Path) -> None:
    """Those of format 2 and 3 each have a click, a stroke, and a click that was undone."""
    address = f"/v1/jobs/{copy_job(name, tmp_path).name}"
    client = start()
    job = client.get(address).json()

    def check(count: int) -> None:
        expected = np.array(Image.open(STORED / f"{prefix}{count}.png")).reshape(-1, 180, 320)
        assert min(map(iou, masks(client, job, edges="map") > 0, expected, strict=False)) > 0.99, f"{count} corrections"

    check(2)
    assert client.post(f"{address}/corrections/redo").is_success
    for count in 3, 2, 1:
        check(count)
        assert client.delete(f"{address}/corrections/last").is_success
    check(0)


def test_a_job_of_0_8_0_has_its_look_its_upload_and_its_corrected_masks(start: Start, tmp_path: Path) -> None:
    """The page has stored it with a click, a color, a title, an outline and an uploaded picture."""
    folder = copy_job("r10/jobs", tmp_path)
    record, address = json.loads((folder / "job.json").read_bytes()), f"/v1/jobs/{folder.name}"
    [download] = folder.glob("outputs/*/*/composite.mp4")
    released = np.array(decode_video(download.read_bytes()), float)
    shutil.rmtree(folder / "outputs")  # so that they are made again
    client = start()
    job = client.get(address).json()
    look = job["settings"]
    assert look == record["settings"]
    [correction] = job["corrections"]
    assert correction.items() >= record["corrections"][0].items()

    expected = np.array(Image.open(STORED / "r10/masks/job.png")).reshape(-1, 180, 320)
    assert min(map(iou, masks(client, job, edges="map") > 0, expected, strict=False)) > 0.99
    upload = client.get(f"{address}/backgrounds/{look['background-id'].removeprefix('upload:')}")
    assert Image.open(io.BytesIO(upload.content)).size == (64, 36)
    outline = f"{look['outline-color']}:{look['outline-width']}"
    layers = {"background": look["color"], "title": look["title"], "outline": outline}
    composite = decode_video(client.get(f"{address}/results/composite", params=layers).content)
    assert np.abs(composite - released).mean() < 3


def test_the_corrections_of_a_job_of_0_7_0_are_listed_limited_and_deleted(start: Start, tmp_path: Path) -> None:
    job = {"id": copy_job("r8/jobs", tmp_path).name}
    client, address = start(), f"/v1/jobs/{job['id']}/corrections"
    released = [np.array(Image.open(STORED / f"r8/masks/job_{n}.png")).reshape(-1, 180, 320) > 0 for n in range(3)]
    listed = client.get(address).json()["corrections"]
    assert [(bool(entry["changed"]), entry["is_complete"]) for entry in listed] == [(True, True)] * 2

    frame = listed[1]["correction"]["frame"]
    assert client.patch(f"{address}/2", json={"start": frame, "end": frame}).is_success
    assert client.get(address).json()["corrections"][1]["changed"] == [[frame, frame]]
    expected = released[1].copy()
    expected[frame] = released[2][frame]
    assert min(map(iou, masks(client, job, edges="map") > 0, expected, strict=False)) > 0.99

    assert client.delete(f"{address}/1").is_success
    expected = np.where(expected != released[1], expected, released[0])
    assert min(map(iou, masks(client, job, edges="map") > 0, expected, strict=False)) > 0.97


@pytest.mark.heavy
def test_a_correction_that_0_7_0_has_left_halfway_reaches_all_frames(start: Start, tmp_path: Path) -> None:
    folder = copy_job("r8/jobs", tmp_path)
    record, state = (json.loads((folder / name).read_bytes()) for name in ("job.json", "masks/results.json"))
    state["steps"][1:], state["undone"] = [state["steps"][1] | {"is_complete": False}], []
    (folder / "masks/results.json").write_text(json.dumps(state))
    (folder / "job.json").write_text(json.dumps(record | {"corrections": record["corrections"][:1], "undone": []}))
    for path in folder.glob("masks/corrections/1/*/0000[045].png"):
        path.unlink()
    assert masks(start(session=open_session), record, edges="map")[:, 70, 160].all()


@pytest.mark.parametrize("release", ["r2", "r3"])
def test_format_1_keeps_its_maps_its_objects_and_its_files(release: str, tmp_path: Path, color_sam) -> None:
    folder = copy_job(f"{release}/jobs", tmp_path)
    original = {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}
    tasks.upgrade(folder, VideoOptions(), Limits())
    assert original == {path: path.read_bytes() for path in original}
    assert (folder / "job-format-1.json").read_bytes() == original[folder / "job.json"]
    results = Results.open(job_results(folder))
    assert [correction.frame for correction in results.corrections] == [4, 12]
    with zipfile.ZipFile(folder / "maps.zip") as maps, zipfile.ZipFile(folder / "objects-0.50.zip") as objects:
        assert_same_arrays(results.at_step(0).maps, read_arrays(zipfile.Path(maps, "maps/")))
        assert_same_arrays(results.at_step(0).labels, read_arrays(zipfile.Path(objects, "objects/")))
    if release == "r3":  # which stored the masks after the last correction
        with zipfile.ZipFile(folder / "corrected-0.50-9a2757a4ea0c56d3.zip") as corrected:
            assert_same_arrays(results.maps, read_arrays(zipfile.Path(corrected, "maps/")))
            assert_same_arrays(results.labels, read_arrays(zipfile.Path(corrected, "objects/")))
        assert [obj.id for obj in results.objects.objects] == [1, 3]


@pytest.mark.heavy
def test_a_server_gives_the_masks_of_a_first_job_and_finishes_its_queued_one(start: Start, tmp_path: Path) -> None:
    done, queued = "Ky5mZxJENoCRPf9A4LuGKA", "2RHiZVCv8wlOaf36LkFE6A"
    shutil.copytree(STORED / "jobs", tmp_path / "jobs")
    client = start(segment_bright)
    assert len(masks(client, {"id": done})) == 12
    maps = Results.open(job_results(tmp_path / "jobs" / done)).maps
    assert_same_arrays(maps, read_arrays(STORED / "jobs" / done / "probabilities"))
    assert client.get(f"/v1/jobs/{done}/objects").json()["objects"]
    assert wait(client, {"id": queued})["state"] == "done"


def test_an_unfinished_job_whose_model_is_gone_goes_on_and_says_so(start: Start, tmp_path: Path) -> None:
    folder = tmp_path / "jobs"
    shutil.copytree(STORED / "r4/demo", folder)
    client = start(segment_bright)
    queued, done = (
        client.get(f"/v1/jobs/{name}").json() for name in ("mosAVP9YDEVtVPHl7Qd9Sg", "COEt-enQNrlOBbBJcy4png")
    )
    job = wait(client, queued)
    assert (job["state"], job["free_weights"]) == ("done", True)
    assert "a model that no longer comes with Isomer" in job["warning"]
    assert done["warning"] is None
