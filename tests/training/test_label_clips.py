import shutil
from collections.abc import Sequence
from pathlib import Path

import cv2
import numpy as np
import pytest
from numpy.typing import NDArray
from stand_ins.networks import forbid_sam_encoder, use_detector
from stand_ins.training import use_labeller
from stand_ins.work import forbid_work

from isomer.datasets.label_table import read_label_table
from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource, write_clip
from isomer.datasets.synthetic.cutout_images import CutoutFolder
from isomer.errors import InputError
from isomer.flow.warp import resize_map
from isomer.masks import iou
from isomer.media.images.files import write_image
from isomer.recipes import label_clips
from isomer.recipes.labels.labeller import Label, Labeller, close_holes, join, remove_specks
from isomer.recipes.labels.review import parse_correction, read_review
from isomer.recipes.labels.subject import (
    DetectedThing,
    find_companions,
    find_things,
    measure_salience,
    select_main_things,
)
from isomer.recipes.labels.teacher import Teacher
from isomer.runtime.networks.detector import Detection
from isomer.runtime.networks.dinov2 import Dinov2


def detect(name: str, left: int, top: int, right: int, bottom: int) -> DetectedThing:
    area = np.zeros((100, 100), bool)
    area[top:bottom, left:right] = True
    return DetectedThing(name, 0.95, area)


def select(kind: str, detections: list[DetectedThing]) -> list[str]:
    main = select_main_things(kind, detections)
    return [thing.name for thing in (*main, *find_companions(main, detections))]


def test_a_rider_keeps_the_bicycle_and_loses_the_bystander() -> None:
    rider, bystander = detect("person", 35, 10, 65, 70), detect("person", 0, 0, 8, 25)
    bicycles = [detect("bicycle", 30, 45, 70, 90), detect("bicycle", 80, 70, 100, 90)]
    assert select("person", [bystander, *bicycles, rider]) == ["person", "bicycle"]


def test_the_kind_selects_among_the_things() -> None:
    scene = [detect("couch", 0, 20, 100, 100), detect("person", 10, 10, 60, 90), detect("cat", 62, 50, 80, 70)]
    assert select("animal", scene) == select("thing", scene) == ["cat"]
    assert select("near", scene) == ["person"]


def test_any_thing_at_a_person_may_belong_to_them_but_furniture_does_not() -> None:
    scene = [detect("person", 30, 10, 70, 100), detect("chair", 25, 30, 75, 100), detect("laptop", 40, 60, 65, 80)]
    assert select("person", [*scene, detect("cup", 85, 80, 95, 90)]) == ["person", "laptop"]


@pytest.mark.heavy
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

    def label(kind: str, images: Sequence[NDArray[np.uint8]], review: Sequence[str]) -> Label:
        labelled.append(list(review))
        return Label({0: images[0][..., 0] > 0}, ["cat"]) if kind == "animal" else Label({}, verdict="nothing found")

    def run(*options: str) -> None:
        monkeypatch.setattr("sys.argv", ["label_clips", str(tmp_path / "pictures"), str(tmp_path / "out"), *options])
        label_clips.main()

    use_labeller(label)
    mask = detect("cat", 10, 20, 50, 60).area * np.uint8(255)
    for name in "animal_a", "animal_b", "animal_c", "thing_d":
        write_image(tmp_path / "pictures" / f"{name}.png", np.dstack([mask] * 3))
    (tmp_path / "wrong.txt").write_text("animal_b\n")
    run("--limit", "2")
    assert len(labelled) == 2
    run("--drop", str(tmp_path / "wrong.txt"))
    count = len(labelled)
    (tmp_path / "review.txt").write_text("animal_c\t= 20,30\n")
    for _ in range(2):  # only a new correction costs a run, and the earlier review stays in force
        run("--review", str(tmp_path / "review.txt"))
    assert labelled[count:] == [["=", "20,30"]]
    verdicts = {row.name: row.verdict for row in read_label_table(tmp_path / "out")}
    assert verdicts == {"animal_a": "kept", "animal_b": "dropped", "animal_c": "kept", "thing_d": "nothing found"}
    cutouts = CutoutFolder(tmp_path / "out")
    assert [image.stem for image, _ in cutouts.pairs] == ["animal_a", "animal_c"]
    assert np.array_equal(cutouts[0].mask, mask)
    assert (tmp_path / "out/sheet_00.jpg").is_file()


def test_corrections_are_in_percent_and_a_wrong_one_names_its_line(tmp_path: Path) -> None:
    assert parse_correction("-40,55") == (False, None, [(0.4, 0.55)])
    assert parse_correction("75,25,25,100,50,50") == (True, (0.25, 0.25, 0.5, 0.75), [(0.5, 0.5)])
    for wrong in "40", "40,55,60", "40,101", "0.4,0.5", "x":
        (tmp_path / "review.txt").write_text(f"a\nb\to {wrong}\n")
        with pytest.raises(InputError, match="line 2"):
            read_review(tmp_path / "review.txt")


def test_things_that_touch_have_no_seam_and_others_do_not_grow() -> None:
    columns = np.tile(np.arange(60, dtype=np.float32), (20, 1))
    left = 2 * (20 - columns)
    assert (join(left, 2 * (columns - 21)) > 0).all()
    assert np.array_equal(join(left, 2 * (columns - 40)) > 0, (columns < 20) | (columns > 40))


def test_specks_go_and_holes_are_closed_only_on_request() -> None:
    body = detect("", 20, 20, 80, 100).area
    holed = body & ~detect("", 40, 40, 50, 50).area & ~detect("", 45, 85, 55, 100).area
    noisy = holed ^ detect("", 5, 5, 7, 7).area ^ detect("", 30, 30, 32, 32).area
    assert np.array_equal(remove_specks(noisy), holed)
    assert np.array_equal(close_holes(holed), body)


@pytest.mark.slow
def test_a_review_adds_and_removes_things_without_encoding_again(tmp_path: Path) -> None:
    regions = np.zeros((200, 200), np.uint8)
    cv2.rectangle(regions, (60, 30), (130, 190), 1, -1)
    cv2.circle(regions, (140, 100), 20, 2, -1)
    cv2.circle(regions, (30, 150), 16, 3, -1)
    image = np.uint8([(200, 200, 200), (30, 40, 160), (220, 40, 30), (30, 150, 40)])[regions]
    boxes = {"person": (0.3, 0.15, 0.35, 0.8), "cup": (0.6, 0.4, 0.2, 0.2)}
    use_detector(lambda _: [Detection(box, {name: 0.99}) for name, box in boxes.items()])
    label = Labeller(Teacher(tmp_path))
    first = label("person", [image])
    assert first.things == ["person", "cup"]
    assert iou(first.masks[0], np.isin(regions, (1, 2))) > 0.95
    forbid_sam_encoder()
    assert iou(label("person", [image], ["-72,50", "15,75"]).masks[0], np.isin(regions, (1, 3))) > 0.93
    assert iou(label("person", [image], ["=", "60,40,80,60"]).masks[0], regions == 2) > 0.9


def test_missing_images_are_copied_again_without_labelling(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    sources, out, scene = tmp_path / "sources", tmp_path / "out", draw_scene(np.random.default_rng(0), (96, 64))
    write_image(sources / "animal_picture.png", scene.render(0)[0])
    write_clip(SceneSource(scene, 8), sources / "animal_clip.mp4")
    monkeypatch.setattr("sys.argv", ["label_clips", str(sources), str(out)])
    use_labeller(lambda *_: Label({2: scene.render(2)[1] > 0}, ["cat"]))
    label_clips.main()
    files = {file: file.read_bytes() for file in out.rglob("*.*") if file.is_file()}
    assert sorted(int(file.stem) for file in out.glob("animal_clip/frames/*")) == [2, 3, 4, 5, 6]

    for folder in "images", "animal_clip/frames":
        shutil.rmtree(out / folder)
    forbid_work("labelling")
    label_clips.main()
    assert {file: file.read_bytes() for file in out.rglob("*.*") if file.is_file()} == files
