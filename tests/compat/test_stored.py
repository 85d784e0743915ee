"""Files that released versions stored, and files as a later version might store them."""

import json
import re
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from isomer.batch.manifest import Manifest, read_settings
from isomer.batch.options import BatchOptions
from isomer.datasets.layouts import find_sequences
from isomer.errors import InputError
from isomer.options.output_settings import resume_options
from isomer.pipeline.dataset import read_settings as read_predictions
from isomer.serve.job_store import JobStore
from isomer.serve.jobs import read_job
from isomer.serve.options import Limits
from isomer.storage import Results
from isomer.storage.project import read_project
from isomer.system import stored_formats as formats
from isomer.system.stored_formats import BATCH_MANIFEST

STORED = Path(__file__).with_name("stored")
DONE, QUEUED = "Ky5mZxJENoCRPf9A4LuGKA", "2RHiZVCv8wlOaf36LkFE6A"

type Change = Callable[[dict[str, Any]], object]


def test_project_keeps_its_keys() -> None:
    path = STORED / "project/a.isomer.json"
    assert json.loads(read_project(path).to_json()) == json.loads(path.read_text())


def test_manifest_keeps_its_keys(tmp_path: Path) -> None:
    path = tmp_path / "manifest.json"
    shutil.copy(STORED / "r8/stopped/manifest.json", path)
    before = json.loads(path.read_text())
    Manifest(path, {}).save()
    assert json.loads(path.read_text()) == {"format": 1, **before}


def test_jobs_keep_their_keys(tmp_path: Path) -> None:
    shutil.copytree(STORED / "jobs", tmp_path / "jobs")
    store = JobStore(tmp_path / "jobs", Limits())
    jobs = {job.id: job for job in store.recover()}
    store.close()
    assert jobs.keys() == {DONE, QUEUED}
    folder = tmp_path / "jobs" / DONE
    said = json.loads((folder / "job.json").read_text())
    added = {"quality": "default", "corrections": [], "undone": [], "progress": 1.0, "settings": {}}
    added |= {"step": None, "seconds_left": None, "revision": 0, "is_damaged": False}
    assert jobs[DONE].to_dict() == said | added | {"names": False, "commercial": False, "free_weights": False}


def test_project_with_a_cut_keeps_its_keys_and_its_shots() -> None:
    path = STORED / "r7/cut.isomer.json"
    assert json.loads(read_project(path).to_json()) == json.loads(path.read_text()) | {"format": 3}
    results = Results.open(path.with_suffix(".zip"))
    assert list(results.cuts) == [52]
    assert [(obj.holder, obj.probably) for obj in results.objects.objects][1:] == [(1, None), (None, 1)]


def in_json(name: str, change: Change) -> Callable[[Path], Path]:
    """Return what copies a stored JSON file and changes it."""

    def write(folder: Path) -> Path:
        path = folder / Path(name).name
        content = json.loads((STORED / name).read_text())
        change(content)
        path.write_text(json.dumps(content))
        return path

    return write


def in_flow(folder: Path) -> Path:
    shutil.copytree(STORED / "prepared", folder / "prepared")
    path = folder / "prepared/car/flow/estimator.txt"
    path.write_text("dis\nformat 2\n")
    return path


LATER: dict[str, tuple[Callable[[Path], Path], Callable[[Path], object]]] = {
    "project": (in_json("project/a.isomer.json", lambda c: c.update(isomer_project=2)), read_project),
    "project's results": (in_json("project/a.isomer.json", lambda c: c.update(format=99)), read_project),
    "project's key": (in_json("project/a.isomer.json", lambda c: c.update(notes="x")), read_project),
    "object's key": (in_json("project/a.isomer.json", lambda c: c["objects"][0].update(notes="x")), read_project),
    "manifest": (in_json("batch/manifest.json", lambda c: c.update(format=2)), read_settings),
    "record's key": (
        in_json("batch/manifest.json", lambda c: next(iter(c["videos"].values())).update(a=1)),
        read_settings,
    ),
    "record's state": (
        in_json("batch/manifest.json", lambda c: next(iter(c["videos"].values())).update(state="paused")),
        read_settings,
    ),
    "setting": (
        in_json("batch/manifest.json", lambda c: c["settings"].update(sharpen=2)),
        lambda path: resume_options(BatchOptions(), read_settings(path), path, BATCH_MANIFEST),
    ),
    "predictions": (
        in_json("maps/predictions.json", lambda c: c.update(format=2)),
        lambda p: read_predictions(p.parent),
    ),
    "job": (in_json(f"jobs/{DONE}/job.json", lambda c: c.update(format=99)), read_job),
    "job's key": (in_json(f"jobs/{DONE}/job.json", lambda c: c.update(owner="x")), read_job),
    "job's state": (in_json(f"jobs/{DONE}/job.json", lambda c: c.update(state="archived")), read_job),
    "prepared data": (in_flow, lambda path: find_sequences(path.parents[2])),
}


@pytest.mark.parametrize("case", LATER)
def test_what_a_later_version_stored_is_refused_and_stays(case: str, tmp_path: Path) -> None:
    write, read = LATER[case]
    path = write(tmp_path)
    before = path.read_bytes()
    with pytest.raises(InputError) as caught:
        read(path)
    names_key = 'unknown key "notes".*; correct it or, if the file was ' if case.endswith("t's key") else ""
    assert re.fullmatch(
        f"{re.escape(str(path))}: {names_key}made by a later Isomer[;,] update Isomer", str(caught.value)
    )
    assert path.read_bytes() == before


def test_a_server_leaves_jobs_that_it_cannot_read(tmp_path: Path) -> None:
    for name, text in (("later", '{"state": "archived"}'), ("damaged", "{"), ("never-accepted", None)):
        folder = tmp_path / name.ljust(22, "0")
        folder.mkdir()
        (folder / "video").write_text("video")
        if text is not None:
            (folder / "job.json").write_text(text)
    store = JobStore(tmp_path, Limits())
    assert store.recover() == []
    store.close()
    assert sorted(path.parent.name.rstrip("0") for path in tmp_path.glob("*/video")) == ["damaged", "later"]


@pytest.mark.parametrize(
    "record",
    [{"state": []}, {"state": "done", "corrections": 3}, {"state": "done", "corrections_hold": 1, "corrections": [3]}],
)
def test_a_record_with_wrong_types_does_not_stop_the_server(record: dict[str, object], tmp_path: Path) -> None:
    path = tmp_path / ("0" * 22) / "job.json"
    path.parent.mkdir()
    path.write_text(json.dumps(record))
    store = JobStore(tmp_path, Limits())
    assert store.recover() == []
    store.close()
    assert path.exists()


def test_the_documentation_has_the_number_of_each_format() -> None:
    text = (Path(__file__).parents[2] / "docs/formats.md").read_text()
    for stored in (value for value in vars(formats).values() if isinstance(value, formats.StoredFormat)):
        assert f"| {stored.name} | {stored.number} |" in text
