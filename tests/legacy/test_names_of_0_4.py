"""Names of versions 0.4.0 and 0.5.0 that Isomer no longer uses still do what they did."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import patch

import numpy as np
import pytest

from isomer import Segmenter, open_frames
from isomer.cli.main import build_parser
from isomer.masks import iou
from isomer.media import SegmentedFrame
from isomer.media.images.files import decode_gray
from isomer.objects.corrections import Correction
from isomer.objects.regions.video_tracker import track_objects
from isomer.objects.tracked_object import FrameTime, LazyMaps, objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.results import Results

STORED = Path(__file__).parents[1] / "compat/stored/r6"

pytestmark = pytest.mark.filterwarnings("ignore:.*deprecated:DeprecationWarning")


def draw_labels() -> Any:
    labels = np.zeros((90, 160), np.uint8)
    labels[27:63, 16:48] = 1
    return labels


def store_square(results: Any, count: int = 3) -> Any:
    """Fill results with one object at rest."""
    labels = draw_labels()
    for index in range(count):
        results.append(FrameTime(index, index / 25), labels * np.uint8(255))
    maps = LazyMaps(count, lambda _: labels)
    results.set_objects(VideoObjects(objects_in(maps, results.frame_times), results.frame_times, maps), [])
    return results


@pytest.fixture(scope="module")
def cars() -> list[SegmentedFrame]:
    """Frames whose maps lack the second car, as they lack any bystander that is no twin of the main object."""
    with patch("isomer.stream.loop.add_twins", lambda probability, _: probability):
        return list(Segmenter(quality="fast")(list(open_frames(STORED / "cars.mp4"))[:3]))


def test_convert_takes_t_for_threshold() -> None:
    assert build_parser("convert").parse_args(["convert", "masks", "--t", "0.4"]).threshold == 0.4


def test_results_write_undo_and_redo_a_step() -> None:
    correction, empty = Correction(1, remove=((0.2, 0.5),)), np.zeros((90, 160), np.uint8)
    with store_square(Results()) as results:
        assert results.begin(correction).correction == correction
        results.write(1, empty, empty)
        results.commit()
        assert results.count_emptied(1) == 1
        assert results.objects.objects[0].spans == ((0, 0), (2, 2))
        assert results.undo() == correction
        assert results.labels[1].any()
        assert results.redo() == correction
        assert not results.labels[1].any()


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, (False, False, False)),
        ({"objects": True}, (False, False, True)),
        ({"names": True}, (False, True, True)),
        ({"quality": "best"}, (True, True, True)),
    ],
)
def test_options_tell_what_they_need(values: dict[str, Any], expected: tuple[bool, ...]) -> None:
    options: Any = VideoOptions(**values)
    assert (options.redraws, options.needs_choice, options.needs_results) == expected


@pytest.mark.heavy
def test_track_objects_finds_the_car_that_a_segmenter_has_left_out(cars: list[SegmentedFrame]) -> None:
    truth = decode_gray((STORED / "masks/cars.png").read_bytes(), "cars.png").reshape(-1, 180, 320)[:3]
    labels = np.array([frame.labels for frame in track_objects(iter(cars), keep=["all"])])
    assert labels.max() == 2
    for car in np.unique(truth)[1:]:
        assert max(iou(labels == object_id, truth == car) for object_id in (1, 2)) > 0.7


@pytest.mark.heavy
def test_track_objects_adds_nothing_without_all_or_to_changed_frames(cars: list[SegmentedFrame]) -> None:
    changed = [replace(frame, probability=frame.probability.copy()) for frame in cars]
    for frames in track_objects(iter(cars)), track_objects(changed, keep=["all"]):
        assert [frame.label_map().max() for frame in frames] == [1, 1, 1]
