from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import numpy as np
import pytest
from numpy.typing import NDArray

from isomer.datasets.label_table import read_label_table
from isomer.flow.warp import resize_map
from isomer.masks import iou
from isomer.media.images.files import write_image
from isomer.networks.dinov2 import Dinov2
from isomer.recipes import label_clips
from isomer.recipes.label_clips import DetectedThing, Label, find_things, measure_salience, select_main_things
from isomer.synthetic.cutout_images import CutoutFolder


def detect(name: str, left: int, top: int, right: int, bottom: int) -> DetectedThing:
    area = np.zeros((100, 100), bool)
    area[top:bottom, left:right] = True
    return DetectedThing(name, 0.95, area)


def select(kind: str, detections: list[DetectedThing]) -> list[str]:
    return [thing.name for thing in select_main_things(kind, detections)]


def test_a_rider_keeps_the_bicycle_and_loses_the_bystander() -> None:
    rider, bystander = detect("person", 35, 10, 65, 70), detect("person", 0, 0, 8, 25)
    bicycles = [detect("bicycle", 30, 45, 70, 90), detect("bicycle", 80, 70, 100, 90)]
    assert select("person", [bystander, *bicycles, rider]) == ["person", "bicycle"]


def test_the_kind_selects_among_the_things() -> None:
    scene = [detect("couch", 0, 20, 100, 100), detect("person", 10, 10, 60, 90), detect("cat", 62, 50, 80, 70)]
    assert select("animal", scene) == select("thing", scene) == ["cat"]
    assert select("near", scene) == ["person"]


def test_a_car_is_salient_and_the_land_around_it_is_not(scene) -> None:
    image, mask = scene.render(0)
    salience = resize_map(measure_salience(Dinov2(), image), *mask.shape)
    assert salience[mask > 0].mean() > 0.6
    assert salience[mask == 0].mean() < 0.25


def test_a_salient_thing_replaces_a_detection_elsewhere() -> None:
    cup, salient = detect("cup", 0, 0, 20, 20), detect("", 40, 40, 80, 90).area
    (thing,) = find_things("thing", [cup], salient)
    assert iou(thing.area, salient) > 0.9
    assert [thing.name for thing in find_things("thing", [cup], cup.area)] == ["cup"]
    assert not find_things("thing", [], np.zeros_like(salient))


def test_pictures_become_cutouts_in_several_runs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    labelled = []

    def label(kind: str, images: Sequence[NDArray[np.uint8]]) -> Label:
        labelled.append(kind)
        return Label({0: images[0][..., 0] > 0}, ["cat"]) if kind == "animal" else Label({}, verdict="nothing found")

    def run(*options: str) -> None:
        monkeypatch.setattr("sys.argv", ["label_clips", str(tmp_path / "pictures"), str(tmp_path / "out"), *options])
        label_clips.main()

    monkeypatch.setattr(label_clips, "Labeller", lambda: label)
    mask = detect("cat", 10, 20, 50, 60).area * np.uint8(255)
    for name in "animal_a", "animal_b", "animal_c", "thing_d":
        write_image(tmp_path / "pictures" / f"{name}.png", np.dstack([mask] * 3))
    (tmp_path / "wrong.txt").write_text("animal_b\n")
    run("--limit", "2")
    assert len(labelled) == 2
    run("--drop", str(tmp_path / "wrong.txt"))
    assert len(labelled) == 4
    verdicts = {row.name: row.verdict for row in read_label_table(tmp_path / "out")}
    assert verdicts == {"animal_a": "kept", "animal_b": "dropped", "animal_c": "kept", "thing_d": "nothing found"}
    cutouts = CutoutFolder(tmp_path / "out")
    assert [image.stem for image, _ in cutouts.pairs] == ["animal_a", "animal_c"]
    assert np.array_equal(cutouts[0].mask, mask)
    assert (tmp_path / "out/sheet_00.jpg").is_file()
