"""The script benchmarks/replay.py."""

import cv2
import numpy as np
import pytest
import replay

from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource, write_clip
from isomer.tracking.rules import Rules


def test_the_nearest_anchors_move_to_the_few_frames_with_a_true_mask():
    assert replay.place_anchors(range(71), [0, 24, 48], Rules()) == [0, 10, 24, 30, 40, 48, 60, 70]


@pytest.mark.heavy
@pytest.mark.parametrize("options", [[], ["--fill"]])
def test_a_second_run_stores_nothing_and_scores_the_same(tmp_path, capsys, options):
    scene = SceneSource(draw_scene(np.random.default_rng(0), (428, 240)), 3)
    (tmp_path / "set" / "car").mkdir(parents=True)
    write_clip(scene, tmp_path / "set" / "car.mp4")
    for frame, truth in scene.with_masks():
        cv2.imwrite(str(tmp_path / "set" / "car" / f"{frame.index:05}.png"), (truth > 0) * np.uint8(255))

    runs = []
    for _ in range(2):
        files = ["--store", str(tmp_path / "store"), "--sheet", str(tmp_path / "sheet.png")]
        replay.main([str(tmp_path / "set"), *files, *options])
        stored = {file.name: file.stat().st_mtime_ns for file in (tmp_path / "store").iterdir()}
        runs.append((capsys.readouterr().out, stored))

    assert runs[0] == runs[1]
    assert float(runs[0][0].splitlines()[-1].split("|")[2]) > 85
    assert cv2.imread(str(tmp_path / "sheet.png")).any()
