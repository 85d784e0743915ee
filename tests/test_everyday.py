"""The script benchmarks/everyday.py."""

import cv2
import everyday
import numpy as np
import pytest

from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource, write_clip


def test_only_frames_with_a_true_mask_are_scored(tmp_path) -> None:
    clip = tmp_path / "car.mp4"
    write_clip(SceneSource(draw_scene(np.random.default_rng(0), (160, 90)), 3), clip)
    truth, half, empty = np.zeros((3, 90, 160), bool)
    truth[20:40, 20:60] = half[20:40, 20:40] = True
    (tmp_path / "car").mkdir()
    for index in (0, 2):
        cv2.imwrite(str(tmp_path / "car" / f"{index:05}.png"), truth * np.uint8(255))

    score = everyday.score(clip, [truth, empty, half])

    assert (score.j, score.worst) == pytest.approx((0.75, 0.5))
    everyday.write_sheet(tmp_path / "sheet.png", [score.row] * 3)
    assert cv2.imread(str(tmp_path / "sheet.png")).shape == (2 * 120, 12 * 160, 3)
