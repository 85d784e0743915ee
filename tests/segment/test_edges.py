from __future__ import annotations

import cv2
import numpy as np
import pytest
from edge_scene import KINDS, draw_edge_scene
from matting import SAD
from numpy.typing import NDArray

from isomer.flow import DISFlow
from isomer.media import Frame, SegmentedFrame
from isomer.segment.edges import refinement, stream
from isomer.segment.edges.guided_filter import GuidedFilter, apply_fit
from isomer.segment.edges.refinement import EdgeRefiner
from isomer.segment.edges.trimap import sample_planes

Plane = NDArray[np.float32]


def noise(height: int, width: int, seed: int = 0) -> NDArray[np.uint8]:
    return np.random.default_rng(seed).integers(0, 256, (height, width, 3), dtype=np.uint8)


def soft(alpha: Plane, cell: int = 8) -> Plane:
    """What a network makes of a matte: right, but coarse."""
    small = cv2.resize(alpha, None, fx=1 / cell, fy=1 / cell, interpolation=cv2.INTER_AREA)
    return np.asarray(cv2.resize(small, alpha.shape[::-1]), np.float32)


def test_the_fit_is_that_of_least_squares_in_each_window() -> None:
    """The oracle: linear regression with a penalty, window by window."""
    image, values = noise(14, 15), np.random.default_rng(1).random((14, 15)).astype(np.float32)
    radius, variance = 2, 1e-3
    colours = GuidedFilter(image, radius, variance)
    padded = np.pad(image / 255 - 0.5, ((radius,) * 2, (radius,) * 2, (0, 0)), "reflect")
    padded_values = np.pad(values, radius, "reflect")
    side = 2 * radius + 1
    fits = np.empty((14, 15, 4))
    for y in range(14):
        for x in range(15):
            seen = padded[y : y + side, x : x + side].reshape(-1, 3)
            said = padded_values[y : y + side, x : x + side].ravel()
            covariance = np.cov(seen.T, bias=True) + variance * np.eye(3)
            slopes = np.linalg.solve(covariance, ((seen - seen.mean(0)) * (said - said.mean())[:, None]).mean(0))
            fits[y, x] = (*slopes, said.mean() - slopes @ seen.mean(0))
    expected = cv2.blur(fits, (side, side), borderType=cv2.BORDER_REFLECT_101)
    np.testing.assert_allclose(np.stack(colours.fit(values), -1), expected, atol=2e-4)


@pytest.mark.parametrize("seed", range(6))
def test_refined_edges_have_no_specks(seed: int) -> None:
    """Small regions and holes are those of the map; pixels of the object are connected by their corners too."""
    disc = cv2.circle(np.zeros((240, 427), np.float32), (210, 120), 70, 1, -1)
    probability = np.asarray(cv2.GaussianBlur(disc, (0, 0), 25), np.float32)
    refined = EdgeRefiner(noise(240, 427, seed), probability).refined() >= 0.5
    for side, old, connectivity in ((refined, probability >= 0.5, 8), (~refined, probability < 0.5, 4)):
        _, regions = cv2.connectedComponents(side.view(np.uint8), connectivity=connectivity)
        for label in range(1, int(regions.max()) + 1):
            region = regions == label
            assert old[region].mean() >= 0.5 or region.sum() > 50


def test_planes_are_sampled_as_if_they_were_resized_to_their_window() -> None:
    planes = list(np.random.default_rng(0).random((5, 12, 20), np.float32))
    window, sampled = np.s_[30:210, 50:310], np.zeros((5, 240, 320), np.float32)
    batches = list(sample_planes(planes, window, np.arange(240 * 320), 320))
    assert len(batches) > 1
    for pixels, values in batches:
        sampled.reshape(5, -1)[:, pixels] = values
    for plane, result in zip(planes, sampled, strict=True):
        np.testing.assert_allclose(result[window], cv2.resize(plane, (260, 180)), atol=0.03)  # OpenCV 4: 1/32 cell


def test_a_function_of_colour_is_its_own_fit() -> None:
    image = noise(40, 50)
    values = np.asarray(image @ np.array([0.5, -0.2, 0.3]) / 255 + 0.1, np.float32)
    found = GuidedFilter(image, 4, 1e-6).filter(values)
    np.testing.assert_allclose(found, values, atol=1e-3)


def test_the_solution_is_that_of_the_linear_system() -> None:
    """The oracle: the matrix of the energy, a column a pixel, solved directly."""
    image = noise(9, 10)
    rng = np.random.default_rng(2)
    said = np.asarray(rng.random((9, 10)), np.float32)
    hold = np.asarray(rng.uniform(0.2, 1, (9, 10)), np.float32)
    colours = GuidedFilter(image, 1, 0.05)
    units = np.eye(90, dtype=np.float32).reshape(90, 9, 10)
    smoothness = np.stack([(unit - colours.filter(unit)).ravel() for unit in units], 1)
    inner = np.ix_(range(90), range(90))
    expected = np.linalg.solve(smoothness[inner] + np.diag(hold.ravel()), (hold * said).ravel()).reshape(9, 10)
    found = refinement._solve(colours, said, hold, steps=60)
    np.testing.assert_allclose(found[2:-2, 2:-2], np.clip(expected, 0, 1)[2:-2, 2:-2], atol=0.02)


@pytest.mark.parametrize("size", [(96, 160), (241, 427), (480, 853)])
def test_a_border_that_is_off_comes_back_to_the_picture(size: tuple[int, int]) -> None:
    height, width = size
    disc = np.zeros(size, np.float32)
    cv2.circle(disc, (width // 2, height // 2), height // 3, 1, -1)
    image = np.where(disc[..., None] > 0, np.array((200, 60, 40), np.uint8), np.array((40, 90, 160), np.uint8))
    image = np.asarray(image + noise(*size) % 8, np.uint8)
    off = soft(np.roll(disc, max(2, height // 120), axis=1))
    before = np.mean((off >= 0.5) != (disc > 0))
    for found in (EdgeRefiner(image, off).refined(), EdgeRefiner(image, off).opacity()):
        assert found.dtype == np.float32
        assert found.shape == size
        assert found.min() >= 0
        assert found.max() <= 1
        assert np.mean((found >= 0.5) != (disc > 0)) < 0.35 * before


def test_what_is_certain_stays() -> None:
    probability = np.zeros((64, 96), np.float32)
    assert np.array_equal(EdgeRefiner(noise(64, 96), probability).refined(), probability)
    assert not EdgeRefiner(noise(64, 96), probability).opacity().any()
    probability[:, 48:] = 1
    found = EdgeRefiner(noise(64, 96), probability).refined()
    assert np.array_equal(found[:, :20], probability[:, :20])
    assert np.array_equal(found[:, 76:], probability[:, 76:])


def test_specks_are_dropped_and_small_holes_closed() -> None:
    probability = np.zeros((240, 320), np.float32)
    probability[60:180, 80:240] = 1
    probability[118:122, 158:162] = 0
    probability[20:24, 20:24] = 0.9
    alpha = EdgeRefiner(np.full((240, 320, 3), 128, np.uint8), probability).opacity()
    assert alpha[112:128, 152:168].min() > 0.9
    assert alpha[10:34, 10:34].max() < 0.1


@pytest.mark.parametrize("kind", KINDS)
def test_a_matte_is_nearer_to_the_truth_than_the_map(kind: str) -> None:
    scene = draw_edge_scene(np.random.default_rng(4), kind, (427, 240))
    exposed = scene.expose(3)
    probability = soft(exposed.alpha)
    region = cv2.dilate(((exposed.alpha > 0.02) & (exposed.alpha < 0.98)).view(np.uint8), np.ones((11, 11))) > 0
    ramp = np.clip(2 * probability - np.float32(0.5), 0, 1)
    errors = []
    for alpha in (ramp, EdgeRefiner(exposed.image, probability).opacity()):
        measure = SAD()
        measure.step(alpha, exposed.alpha, region)
        errors.append(measure.result())
    assert errors[1] < 0.75 * errors[0]


def test_what_the_map_is_sure_of_is_opaque_before_a_crowd() -> None:
    for seed in range(3):
        image, alpha, _ = draw_edge_scene(np.random.default_rng(seed), "hair", (427, 240), crowd=50).expose(3)
        is_inside = cv2.erode(alpha, np.ones((11, 11))) == 1
        assert np.mean(EdgeRefiner(image, soft(alpha)).opacity()[is_inside] < 0.9) < 0.01


def test_what_the_map_is_unsure_of_is_not_see_through() -> None:
    """A limb beside the body, before a crowd: only its edges may be soft."""
    probability = np.zeros((240, 427), np.float32)
    probability[40:200, 150:230] = 1
    probability[90:150, 230:330] = 0.6
    image = cv2.GaussianBlur(noise(240, 427), (0, 0), 4)
    limb = EdgeRefiner(image, probability).opacity()[105:135, 245:315]
    assert np.mean((limb > 0.1) & (limb < 0.9)) < 0.01
    assert limb.mean() > 0.9


def test_opacity_is_averaged_along_the_flow_where_frames_look_alike() -> None:
    image = noise(60, 80)
    moved = np.roll(image, 3, axis=1)
    alpha = np.zeros((60, 80), np.float32)
    alpha[:, 30:50] = 0.9
    flow = np.full((30, 40, 2), (-1.5, 0), np.float32)  # half the size: three pixels of the frame's
    steady = stream.MatteSmoother()
    assert np.array_equal(steady(image, alpha, None), alpha)
    found = steady(moved, np.zeros_like(alpha), flow)
    np.testing.assert_allclose(found[:, 35:51], 0.9 * 0.8 / 1.8, atol=0.01)
    assert found[:, :30].max() == 0
    assert np.array_equal(steady(noise(60, 80, 9), alpha, None), alpha)


def test_the_stream_adds_what_is_asked_for() -> None:
    exposed = [draw_edge_scene(np.random.default_rng(1), "defocus", (214, 120)).expose(t) for t in range(3)]
    given = []
    for index, (image, alpha, _) in enumerate(exposed):
        step = DISFlow().estimate(image, exposed[index - 1].image) if index else None
        given.append((SegmentedFrame.from_frame(Frame(index, image, index / 24, str(index)), soft(alpha)), step))
    assert [result for result, _ in stream.refine_edges(given, "map")] == [result for result, _ in given]
    refined = [result for result, _ in stream.refine_edges(given, "refined")]
    matte = [result for result, _ in stream.refine_edges(given, "matte")]
    for (before, _), one, other in zip(given, refined, matte, strict=True):
        assert one.alpha is None
        assert other.alpha is not None
        assert np.array_equal(one.probability, other.probability)
        assert not np.array_equal(one.probability, before.probability)
        assert one.name == other.name == before.name
    part = [result for result, _ in stream.refine_edges(given[1:], "matte")]
    assert np.array_equal(part[1].alpha, matte[2].alpha)  # a part of a video has what the whole has


def test_predicted_is_the_sum() -> None:
    planes = [np.full((2, 3), value, np.float32) for value in (1, 2, 3, 4)]
    colours = [np.full((2, 3), value, np.float32) for value in (0.1, 0.2, 0.3)]
    np.testing.assert_allclose(apply_fit(planes, colours), 0.1 + 0.4 + 0.9 + 4)
