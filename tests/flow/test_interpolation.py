"""Interpolation between key frames, compared with known motion and with a loop over pixels."""

from itertools import pairwise
from typing import TYPE_CHECKING

import cv2
import numpy as np
import pytest
from numpy.typing import NDArray
from stand_ins.work import count_work

from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource
from isomer.flow import DISFlow, select_key_frames
from isomer.flow.correspondence import Correspondence, IntermediateFrame, KeyFrameMatcher
from isomer.flow.interpolation import Interpolator, interpolate_frame
from isomer.flow.warp import locate_sources, look_up, warp_backward, warp_flow
from isomer.media import Frame
from isomer.metrics import RegionSimilarity
from isomer.pipeline import Segmenter

if TYPE_CHECKING:
    from isomer.model.network import Isomer

SHAPE = (24, 40)


def frame(index: int, image: NDArray[np.uint8]) -> Frame:
    return Frame(index, image, index / 24, f"{index:05d}")


def intermediate_frame(
    position: float,
    to_before: tuple[float, float],
    to_after: tuple[float, float],
    confidence: tuple[float, float] = (1, 1),
) -> IntermediateFrame:
    links = [
        Correspondence(np.full((*SHAPE, 2), vector, np.float32), np.full(SHAPE, value, np.float32))
        for vector, value in zip((to_before, to_after), confidence, strict=True)
    ]
    return IntermediateFrame(frame(1, np.zeros((*SHAPE, 3), np.uint8)), position, *links)


def bilinear(values: NDArray[np.float32], x: float, y: float) -> float:
    """Sample a value bilinearly; the border pixels are repeated outside."""
    left, top = int(np.floor(x)), int(np.floor(y))
    total = 0.0
    for row, column in ((top, left), (top, left + 1), (top + 1, left), (top + 1, left + 1)):
        weight = (1 - abs(x - column)) * (1 - abs(y - row))
        total += weight * float(values[np.clip(row, 0, SHAPE[0] - 1), np.clip(column, 0, SHAPE[1] - 1)])
    return total


def test_backward_warp_equals_a_loop_over_pixels() -> None:
    rng = np.random.default_rng(0)
    values = rng.random(SHAPE).astype(np.float32)
    flow = rng.uniform(-9, 9, (*SHAPE, 2)).astype(np.float32)
    actual = warp_backward(values, flow)
    for row, column in np.ndindex(SHAPE):
        x, y = flow[row, column] + (column, row)
        # OpenCV: 1/32 pixel.
        assert actual[row, column] == pytest.approx(bilinear(values, float(x), float(y)), abs=0.02)


def test_warping_a_flow_and_a_map_together_equals_warping_each() -> None:
    rng = np.random.default_rng(0)
    other, flow = rng.uniform(-9, 9, (2, *SHAPE, 2)).astype(np.float32)
    values = rng.random(SHAPE, np.float32)
    expected = [warp_backward(plane, flow) for plane in (*cv2.split(other), values)]
    np.testing.assert_allclose(np.dstack(warp_flow(other, values, flow)), np.dstack(expected), atol=1e-4)


def test_object_at_constant_speed_is_interpolated_at_its_position() -> None:
    """An object goes 8 pixels to the right from key frame to key frame; a quarter of the way it has gone 2."""
    maps = []
    for x in (10, 18, 12):
        maps.append(np.zeros(SHAPE, np.float32))
        maps[-1][8:14, x : x + 6] = 1
    before, after, expected = maps
    actual = interpolate_frame(before, after, intermediate_frame(0.25, (-2, 0), (6, 0)))
    np.testing.assert_allclose(actual, expected, atol=1e-6)


def test_maps_are_weighted_by_their_distance_in_time() -> None:
    static_frame = intermediate_frame(0.25, (0, 0), (0, 0))
    actual = interpolate_frame(np.full(SHAPE, 0.2, np.float32), np.full(SHAPE, 1.0, np.float32), static_frame)
    np.testing.assert_allclose(actual, 0.4, atol=1e-6)
    assert actual.dtype == np.float32


@pytest.mark.parametrize("factor", [0.5, 3])
def test_maps_of_any_size_keep_it(factor: float) -> None:
    def draw(left: int) -> NDArray[np.float32]:
        probability = np.zeros((round(factor * SHAPE[0]), round(factor * SHAPE[1])), np.float32)
        probability[:, round(factor * left) : round(factor * (left + 6))] = 1
        return probability

    actual = interpolate_frame(draw(10), draw(18), intermediate_frame(0.5, (-4, 0), (4, 0)))
    np.testing.assert_allclose(actual, draw(14), atol=1e-6)


@pytest.mark.parametrize(
    ("confidence", "expected"), [((1, 0.5), 0.2 + 0.8 / 7), ((0, 1), 1.0), ((1, 0), 0.2), ((0, 0), 0.4)]
)
def test_maps_are_weighted_by_confidence(confidence: tuple[float, float], expected: float) -> None:
    static_frame = intermediate_frame(0.25, (0, 0), (0, 0), confidence)
    actual = interpolate_frame(np.full(SHAPE, 0.2, np.float32), np.full(SHAPE, 1.0, np.float32), static_frame)
    np.testing.assert_allclose(actual, expected, atol=4e-3)


def panning(count: int) -> list[Frame]:
    """Return frames that move 2 pixels to the left per frame."""
    wide = cv2.GaussianBlur(np.random.default_rng(0).integers(0, 255, (96, 200, 3), dtype=np.uint8), (0, 0), 2)
    return [frame(i, np.ascontiguousarray(wide[:, 2 * i : 2 * i + 160])) for i in range(count)]


@pytest.mark.parametrize("distance", [4, 7, 9, 11])  # from 7 on the key frames are calm, and flows span three frames
def test_flow_leads_to_both_key_frames(distance: int) -> None:
    frames, matcher = panning(distance + 1), KeyFrameMatcher(size=320)
    assert matcher([], frames[0], starts_shot=True) is None
    interval = matcher(frames[1:-1], frames[-1], starts_shot=False)
    assert interval
    between = list(interval.between)
    assert [(item.frame.index, item.position) for item in between] == [(n, n / distance) for n in range(1, distance)]
    expected = [(interval.forward, -2 * distance), (interval.backward, 2 * distance)]
    for offset, item in enumerate(between, 1):
        expected += [(item.to_before, 2 * offset), (item.to_after, 2 * (offset - distance))]
    for correspondence, x in expected:
        assert np.median(correspondence.flow[..., 0]) == pytest.approx(x, abs=0.2)


def test_a_flash_between_calm_key_frames_lowers_the_confidence_of_its_own_frame_only() -> None:
    frames, matcher = panning(10), KeyFrameMatcher(size=320)
    frames[4] = frame(4, 255 - frames[4].image // 2)
    matcher([], frames[0], starts_shot=True)
    interval = matcher(frames[1:-1], frames[-1], starts_shot=False)
    assert interval
    assert [item.frame.index for item in interval.between if np.median(item.to_before.confidence) < 0.9] == [4]


def test_confidence_is_high_where_frames_agree_and_low_elsewhere() -> None:
    frames, matcher = panning(2), KeyFrameMatcher(size=320)
    matcher([], frames[0], starts_shot=True)
    matching_interval = matcher([], frames[1], starts_shot=False)
    other_frame = frame(2, 255 - frames[1].image // 2)
    mismatched_interval = matcher([], other_frame, starts_shot=False)
    assert matching_interval
    assert mismatched_interval
    assert np.median(matching_interval.backward.confidence) > 0.95
    assert np.median(mismatched_interval.backward.confidence) < 0.3
    assert 0 <= mismatched_interval.backward.confidence.min() <= matching_interval.backward.confidence.max() <= 1


def test_key_frames_are_not_matched_across_a_cut() -> None:
    frames, matcher = panning(3), KeyFrameMatcher(size=320)
    matcher([], frames[0], starts_shot=True)
    assert matcher([], frames[1], starts_shot=True) is None
    assert matcher([], frames[2], starts_shot=False) is not None


@pytest.mark.usefixtures("every_region")
@pytest.mark.parametrize("batch", [1, 3])
def test_the_segmenter_interpolates_between_its_own_maps(network: Isomer, batch: int) -> None:
    frames = list(SceneSource(draw_scene(np.random.default_rng(0), (128, 96)), 14))
    results = list(
        Segmenter(network, size=96, tracking=0, detail=0, device="cpu", batch=batch, key_interval=4, edges="map")(
            frames
        )
    )
    assert [result.index for result in results] == list(range(14))
    probabilities = [result.probability for result in results]
    keys = [m.frame.index for m in select_key_frames(frames, DISFlow(), key_interval=4) if m.flows]
    assert 4 < len(keys) < 14
    matcher = KeyFrameMatcher(size=96)
    matcher([], frames[0], starts_shot=True)
    for before, after in pairwise(keys):
        interval = matcher(frames[before + 1 : after], frames[after], starts_shot=False)
        assert interval
        for item in interval.between:
            expected = Interpolator(item, (96, 128)).draw_object(probabilities[before], probabilities[after])
            assert np.abs(probabilities[item.frame.index] - expected).mean() < 0.002  # which is at another resolution
            assert np.abs(probabilities[item.frame.index] - probabilities[before]).mean() > 0.001


def test_key_interval_1_runs_the_network_on_every_frame(network: Isomer) -> None:
    frames = list(SceneSource(draw_scene(np.random.default_rng(0), (128, 96)), 9))
    segmenter = Segmenter(network, size=96, tracking=0, detail=0, device="cpu", key_interval=1, edges="map")

    runs = count_work("running the main network")
    assert len(list(segmenter(frames))) == len(runs) == 9


@pytest.mark.heavy
def test_interpolated_masks_score_as_well_as_predicted_ones() -> None:
    pytest.importorskip("torch")
    frames = SceneSource(draw_scene(np.random.default_rng(0), (428, 240)), 13)
    masks = [mask for _, mask in frames.with_masks()]
    means = []
    for interval in (1, 4):
        similarity = RegionSimilarity()
        for result in Segmenter(backend="torch", device="cpu", size=224, key_interval=interval, tracking=0)(frames):
            similarity.step(np.rint(255 * result.probability).astype(np.uint8), masks[result.index])
        means.append(similarity.result().mean)
    assert means[1] > 0.7
    assert means[1] > means[0] - 0.02


@pytest.mark.parametrize("flow_shape", [(12, 20), SHAPE, (48, 120)])
def test_a_window_of_a_map_is_carried_by_a_flow_of_any_size(flow_shape) -> None:
    values = np.random.default_rng(0).random(SHAPE, np.float32)
    flow = np.full((*flow_shape, 2), np.multiply((3, -2), flow_shape[::-1]) / SHAPE[::-1], np.float32)
    carried = look_up(values, locate_sources(flow, SHAPE, np.s_[6:18, 10:30]))
    np.testing.assert_allclose(carried, values[4:16, 13:33], atol=1e-4)
