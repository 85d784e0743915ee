from __future__ import annotations

import numpy as np

from isomer.recipes.label_clips import Detection, select_main_things


def detect(name: str, left: int, top: int, right: int, bottom: int) -> Detection:
    area = np.zeros((100, 100), bool)
    area[top:bottom, left:right] = True
    return Detection(name, 0.95, area)


def select(kind: str, detections: list[Detection]) -> list[str]:
    return [thing.name for thing in select_main_things(kind, detections)]


def test_a_rider_keeps_the_bicycle_and_loses_the_bystander() -> None:
    rider, bystander = detect("person", 35, 10, 65, 70), detect("person", 0, 0, 8, 25)
    bicycles = [detect("bicycle", 30, 45, 70, 90), detect("bicycle", 80, 70, 100, 90)]
    assert select("person", [bystander, *bicycles, rider]) == ["person", "bicycle"]


def test_the_kind_selects_among_the_things() -> None:
    scene = [detect("couch", 0, 20, 100, 100), detect("person", 10, 10, 60, 90), detect("cat", 62, 50, 80, 70)]
    assert select("animal", scene) == select("thing", scene) == ["cat"]
    assert select("near", scene) == ["person"]
