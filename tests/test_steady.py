"""The script steady.py in benchmarks."""

from types import SimpleNamespace

import cv2
import numpy as np
import pytest
import steady


def see_all(images):
    return [SimpleNamespace(mask=lambda image=image: image[..., 0] > 127) for image in images]


def see_the_left(images):
    return see_all(image * (np.arange(40) < 30)[:, None] for image in images)


def miss_the_first(images):
    return see_all(image * bool(number) for number, image in enumerate(images))


@pytest.mark.parametrize(
    ("segmenter", "expected"),
    [(see_all, (100, 100, 100)), (see_the_left, (50, 100, 100)), (miss_the_first, (100, 80, 80))],
)
def test_each_run_shows_its_own_kind_of_accident(tmp_path, segmenter, expected):
    (tmp_path / "frames").mkdir()
    for number in range(10):
        image = np.zeros((40, 40, 3), np.uint8)
        image[number : number + 20] = 255
        cv2.imwrite(str(tmp_path / "frames" / f"{number}.png"), image)
    overlaps = steady.measure(tmp_path, segmenter)
    assert overlaps == pytest.approx(expected)
    assert steady.count_unsteady([overlaps], with_later=False) == (min(expected) < 95)
