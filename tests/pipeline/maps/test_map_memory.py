"""When the slow networks run, and what the frames between get."""

from collections.abc import Callable

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from stand_ins.networks import use_detail_network

from isomer.flow import ANCHOR_INTERVAL
from isomer.masks import iou
from isomer.pipeline import Segmenter


class CountingBackend(ColorBackend):
    runs = 0

    def start(self, frames: np.ndarray, flows: np.ndarray) -> Callable[[], np.ndarray]:
        self.runs += len(frames)
        return super().start(frames, flows)


@pytest.fixture
def detail_runs() -> list[None]:
    return use_detail_network(lambda rough: rough)


def segment(boxes: list[MovingBox], count: int, **options: object) -> tuple[int, list[float]]:
    """Return the runs of the main network, and J of each frame."""
    backend, rendered = CountingBackend(), list(render_boxes(boxes, count))
    segmenter = Segmenter(backend=backend, size=192, tracking=0, edges="map", **options)
    frames = segmenter([frame.image for frame, _ in rendered])
    scores = [iou(frame.mask(), labels > 0) for frame, (_, labels) in zip(frames, rendered, strict=True)]
    return backend.runs, scores


AT_REST = MovingBox(RED, (90, 120), lambda index: (40 + index // 16, 40))


def test_at_rest_the_slow_networks_run_only_at_anchors(detail_runs: list[None]) -> None:
    main_runs, scores = segment([AT_REST], ANCHOR_INTERVAL + 13)
    assert min(scores) > 0.93
    assert main_runs == 2
    assert len(detail_runs) == 6  # the key frames


@pytest.mark.heavy
@pytest.mark.parametrize(("key_interval", "expected"), [(1, 25), (6, 5), (12, 3), (24, 2)])
@pytest.mark.usefixtures("detail_runs")
def test_the_main_network_runs_at_least_as_often_as_requested(key_interval: int, expected: int) -> None:
    assert segment([AT_REST], 25, key_interval=key_interval)[0] == expected


def test_somebody_who_walks_in_is_in_the_mask_before_the_next_anchor(detail_runs: list[None]) -> None:
    walker = MovingBox(BLUE, (80, 120), lambda index: (max(320 - 8 * (index - 14), 200), 50))
    main_runs, scores = segment([AT_REST, walker], 44)
    assert min(scores[26:]) > 0.9
    assert main_runs > 1


def test_frames_in_which_the_flow_loses_the_outline_get_their_own_detail(detail_runs: list[None]) -> None:
    jumper = MovingBox(RED, (60, 60), lambda index: (30 + 70 * (index % 4), 20 + 90 * (index % 2)))
    main_runs, _ = segment([jumper], 13)
    assert main_runs < len(detail_runs)


@pytest.mark.usefixtures("detail_runs")
def test_the_batch_size_changes_neither_the_maps_nor_which_are_recalled() -> None:
    assert segment([AT_REST], 30, batch=2)[1] == segment([AT_REST], 30)[1]
