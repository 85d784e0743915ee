"""Projects of format 1 give the masks that they gave, and their files are never destroyed."""

from __future__ import annotations

import shutil
from pathlib import Path

import numpy as np
import pytest

from isomer._legacy.jobs import replay_job
from isomer.masks import iou
from isomer.media import open_frames
from isomer.media.images.files import read_gray
from isomer.pipeline import add_corrections, segment_video
from isomer.results import Results
from isomer.results.project import read_project

STORED = Path(__file__).parents[1] / "compat/stored/r3"


def read_masks(project: Path) -> np.ndarray:
    [folder] = segment_video(project, project.with_name("out"), formats=["masks"]).outputs
    return np.stack([read_gray(path) > 0 for path in sorted(folder.iterdir())])


@pytest.mark.heavy
def test_a_project_is_migrated_once_and_its_files_stay(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copy(STORED / "cars.mp4", tmp_path)
    project = Path(shutil.copy(STORED / "project/held.isomer.json", tmp_path))
    files = [project, Path(shutil.copy(STORED / "project/maps.isomer.zip", tmp_path / "held.isomer.zip"))]
    original = [file.read_bytes() for file in files]
    held, plain = (read_gray(STORED / f"masks/{name}.png").reshape(-1, 180, 320) > 0 for name in ("held", "project"))
    assert min(map(iou, read_masks(project), held)) > 0.96
    assert [file.read_bytes() for file in files] == original

    monkeypatch.setattr("isomer._legacy.migration.migrate", None)
    with pytest.warns(UserWarning, match=r"with an earlier Isomer, use held\.format-1\.isomer\.json"):
        add_corrections(project, undo=True)
    assert [(tmp_path / f"held.format-1.isomer.{suffix}").read_bytes() for suffix in ("json", "zip")] == original
    shutil.rmtree(project.with_suffix(".cache"))
    while read_project(project).corrections:
        add_corrections(project, undo=True)
    assert min(map(iou, read_masks(project), plain)) > 0.96


def test_a_job_without_its_objects_gets_the_ids_that_its_corrections_name(tmp_path: Path) -> None:
    (stored,) = (STORED.with_name("r2") / "jobs").iterdir()
    shutil.copy(stored / "maps.zip", tmp_path)
    frames = open_frames(STORED.with_name("r2") / "cars.mp4")
    with Results() as old, Results() as new:
        replay_job(old, stored, frames, lambda positions: (), [])
        replay_job(new, tmp_path, frames, lambda positions: (), [])
        expected, labels = (np.stack(list(results.labels)) for results in (old, new))
    assert expected.max() > 1
    np.testing.assert_array_equal(labels, expected)
