"""The edge network is told where hair is, however the maps reach it."""

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.work import count_work

from isomer import Segmenter
from isomer.options import VideoOptions
from isomer.pipeline import read_results
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.store import create_results
from isomer.runtime.networks.hair import UNKNOWN_HAIR
from isomer.storage import Results


@pytest.fixture
def frames():
    """A red box, which `ColorSam` takes for hairy, and a blue one pass by."""
    boxes = [
        MovingBox(RED, (50, 50), lambda n: (20 + 4 * n, 15)),
        MovingBox(BLUE, (50, 50), lambda n: (20 + 4 * n, 110)),
    ]
    return [frame for frame, _ in render_boxes(boxes, 20)]


def create_stream(**options):
    return Segmenter(backend=ColorBackend(), tracking=448, detail=0, size=128, **options)._stream


@pytest.mark.parametrize("crop", [None, "12,8,200,164"])
def test_the_map_of_hair_moves_with_its_object_and_is_unknown_far_away(color_sam, frames, crop):
    for n, maps in enumerate(create_stream(crop=crop).draw_maps(frames)):
        scale = len(maps.hair) / maps.frame.size[1]
        red, blue = (maps.hair[int(y * scale), int((45 + 4 * n) * scale)] for y in (40, 135))
        assert red > 220
        assert blue < 35
        if n == 0:
            assert maps.hair[int(90 * scale), int(170 * scale)] == pytest.approx(UNKNOWN_HAIR, abs=1)


@pytest.mark.heavy
@pytest.mark.parametrize("is_live", [False, True])
def test_without_the_tracker_a_car_is_known_to_be_bald_and_dinov2_runs_no_more_often(images, is_live):
    stream = Segmenter(quality="fast", detail=0)._stream
    dinov2_runs, network_runs = count_work("running DINOv2"), count_work("running the main network")
    for maps in stream.draw_maps(images[:6], MapTask(is_live=is_live)):
        is_car = cv2.resize(maps.values, maps.hair.shape[::-1]) > 127
        assert maps.hair[is_car].mean() < 25
        assert maps.hair[0, 0] == pytest.approx(UNKNOWN_HAIR, abs=1)
    assert len(dinov2_runs) == len(network_runs) > 0


@pytest.mark.heavy
def test_stored_results_give_the_edges_of_a_stream(color_sam, frames, tmp_path):
    stream, options = create_stream(), VideoOptions()
    with create_results(frames, options, stream=stream) as results:
        results.save(tmp_path / "results.zip")
    with Results.open(tmp_path / "results.zip") as results:
        assert all(results.read_hair(position) is not None for position in range(len(frames)))
        stored = [frame.alpha_values() for frame in read_results(frames, results, options)]
    np.testing.assert_array_equal(
        stored, [frame.alpha_values() for frame in stream.add_edges(stream.draw_maps(frames))]
    )
