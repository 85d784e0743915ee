from __future__ import annotations

import cv2
import numpy as np
import pytest
from edge_scene import KINDS, draw_edge_scene
from numpy.typing import NDArray

from isomer.flow import DISFlow
from isomer.media import Frame, SegmentedFrame
from isomer.segment.edges import refinement, stream
from isomer.segment.edges.guided_filter import GuidedFilter, apply_fit
from isomer.segment.edges.refinement import EdgeRefiner

Plane = NDArray[np.float32]


def noise(height: int, width: int, seed: int = 0) -> NDArray[np.uint8]:
    return np.random.default_rng(seed).integers(0, 256, (height, width, 3), dtype=np.uint8)


def coarsen(alpha: Plane, cell: int = 8) -> Plane:
    """Return a matte as a network would predict it: correct, but coarse."""
    small = cv2.resize(alpha, None, fx=1 / cell, fy=1 / cell, interpolation=cv2.INTER_AREA)
    return np.asarray(cv2.resize(small, alpha.shape[::-1]), np.float32)


def estimate_alpha(image: NDArray[np.uint8], probability: Plane) -> Plane:
    return EdgeRefiner(image, probability).matte() / np.float32(255)


def test_guided_filter_fit_equals_least_squares_in_each_window() -> None:
    """The reference is a ridge regression in each window."""
    image, values = noise(14, 15), np.random.default_rng(1).random((14, 15)).astype(np.float32)
    radius, variance = 2, 1e-3
    guided_filter = GuidedFilter(image, radius, variance)
    padded = np.pad(image / 255 - 0.5, ((radius,) * 2, (radius,) * 2, (0, 0)), "reflect")
    padded_values = np.pad(values, radius, "reflect")
    side = 2 * radius + 1
    fits = np.empty((14, 15, 4))
    for y in range(14):
        for x in range(15):
            window_colors = padded[y : y + side, x : x + side].reshape(-1, 3)
            window_values = padded_values[y : y + side, x : x + side].ravel()
            covariance = np.cov(window_colors.T, bias=True) + variance * np.eye(3)
            slopes = np.linalg.solve(
                covariance,
                ((window_colors - window_colors.mean(0)) * (window_values - window_values.mean())[:, None]).mean(0),
            )
            fits[y, x] = (*slopes, window_values.mean() - slopes @ window_colors.mean(0))
    expected = cv2.blur(fits, (side, side), borderType=cv2.BORDER_REFLECT_101)
    np.testing.assert_allclose(np.stack(guided_filter.fit(values), -1), expected, atol=2e-4)


@pytest.mark.parametrize("seed", range(6))
def test_refinement_adds_no_small_regions_or_holes(seed: int) -> None:
    """Small regions and holes are those of the map; pixels of the object are connected by their corners too."""
    disc = cv2.circle(np.zeros((240, 427), np.float32), (210, 120), 70, 1, -1)
    probability = np.asarray(cv2.GaussianBlur(disc, (0, 0), 25), np.float32)
    refined = EdgeRefiner(noise(240, 427, seed), probability).refined() >= 0.5
    for side, old, connectivity in ((refined, probability >= 0.5, 8), (~refined, probability < 0.5, 4)):
        _, regions = cv2.connectedComponents(side.view(np.uint8), connectivity=connectivity)
        for label in range(1, int(regions.max()) + 1):
            region = regions == label
            assert old[region].mean() >= 0.5 or region.sum() > 50


def test_guided_filter_preserves_a_linear_function_of_color() -> None:
    image = noise(40, 50)
    values = np.asarray(image @ np.array([0.5, -0.2, 0.3]) / 255 + 0.1, np.float32)
    actual = GuidedFilter(image, 4, 1e-6).filter(values)
    np.testing.assert_allclose(actual, values, atol=1e-3)


def test_matte_solver_matches_a_direct_solution() -> None:
    """The reference solves the energy's matrix directly, with one column per pixel."""
    image = noise(9, 10)
    rng = np.random.default_rng(2)
    target = np.asarray(rng.random((9, 10)), np.float32)
    weights = np.asarray(rng.uniform(0.2, 1, (9, 10)), np.float32)
    guided_filter = GuidedFilter(image, 1, 0.05)
    units = np.eye(90, dtype=np.float32).reshape(90, 9, 10)
    smoothness = np.stack([(unit - guided_filter.filter(unit)).ravel() for unit in units], 1)
    inner = np.ix_(range(90), range(90))
    expected = np.linalg.solve(smoothness[inner] + np.diag(weights.ravel()), (weights * target).ravel()).reshape(9, 10)
    actual = refinement._solve(guided_filter, target, weights, steps=60)
    np.testing.assert_allclose(actual[2:-2, 2:-2], np.clip(expected, 0, 1)[2:-2, 2:-2], atol=0.02)


@pytest.mark.parametrize("size", [(96, 160), (241, 427), (480, 853)])
def test_shifted_edge_is_aligned_with_the_image(size: tuple[int, int]) -> None:
    height, width = size
    disc = np.zeros(size, np.float32)
    cv2.circle(disc, (width // 2, height // 2), height // 3, 1, -1)
    image = np.where(disc[..., None] > 0, np.array((200, 60, 40), np.uint8), np.array((40, 90, 160), np.uint8))
    image = np.asarray(image + noise(*size) % 8, np.uint8)
    shifted_map = coarsen(np.roll(disc, max(2, height // 120), axis=1))
    initial_error = np.mean((shifted_map >= 0.5) != (disc > 0))
    for actual in (EdgeRefiner(image, shifted_map).refined(), estimate_alpha(image, shifted_map)):
        assert actual.dtype == np.float32
        assert actual.shape == size
        assert actual.min() >= 0
        assert actual.max() <= 1
        assert np.mean((actual >= 0.5) != (disc > 0)) < 0.35 * initial_error


def test_refinement_keeps_certain_pixels() -> None:
    probability = np.zeros((64, 96), np.float32)
    assert np.array_equal(EdgeRefiner(noise(64, 96), probability).refined(), probability)
    assert not estimate_alpha(noise(64, 96), probability).any()
    probability[:, 48:] = 1
    actual = EdgeRefiner(noise(64, 96), probability).refined()
    assert np.array_equal(actual[:, :20], probability[:, :20])
    assert np.array_equal(actual[:, 76:], probability[:, 76:])


def test_matte_drops_small_regions_and_closes_small_holes() -> None:
    probability = np.zeros((240, 320), np.float32)
    probability[60:180, 80:240] = 1
    probability[118:122, 158:162] = 0
    probability[20:24, 20:24] = 0.9
    alpha = estimate_alpha(np.full((240, 320, 3), 128, np.uint8), probability)
    assert alpha[112:128, 152:168].min() > 0.9
    assert alpha[10:34, 10:34].max() < 0.1


@pytest.mark.parametrize("kind", KINDS)
def test_a_matte_is_nearer_to_the_truth_than_the_map(kind: str) -> None:
    scene = draw_edge_scene(np.random.default_rng(4), kind, (427, 240))
    exposed = scene.expose(3)
    probability = coarsen(exposed.alpha)
    region = cv2.dilate(((exposed.alpha > 0.02) & (exposed.alpha < 0.98)).view(np.uint8), np.ones((11, 11))) > 0
    ramp = np.clip(2 * probability - np.float32(0.5), 0, 1)
    errors = []
    for alpha in (ramp, estimate_alpha(exposed.image, probability)):
        errors.append(np.abs(alpha - exposed.alpha)[region].sum())
    assert errors[1] < 0.75 * errors[0]


def test_certain_pixels_are_opaque_on_a_cluttered_background() -> None:
    for seed in range(3):
        image, alpha, _ = draw_edge_scene(np.random.default_rng(seed), "hair", (427, 240), crowd=50).expose(3)
        is_inside = cv2.erode(alpha, np.ones((11, 11))) == 1
        assert np.mean(estimate_alpha(image, coarsen(alpha))[is_inside] < 0.9) < 0.01


def test_uncertain_limb_is_not_transparent() -> None:
    """A limb beside the body, before a crowd: only its edges may be soft."""
    probability = np.zeros((240, 427), np.float32)
    probability[40:200, 150:230] = 1
    probability[90:150, 230:330] = 0.6
    image = cv2.GaussianBlur(noise(240, 427), (0, 0), 4)
    limb = estimate_alpha(image, probability)[105:135, 245:315]
    assert np.mean((limb > 0.1) & (limb < 0.9)) < 0.01
    assert limb.mean() > 0.9


def test_alpha_is_averaged_along_the_flow_where_frames_match() -> None:
    image = noise(60, 80)
    shifted_image = np.roll(image, 3, axis=1)
    alpha = np.zeros((60, 80), np.uint8)
    alpha[:, 30:50] = 230
    flow = np.full((30, 40, 2), (-1.5, 0), np.float32)  # half the size: three pixels of the frame's
    smoother = stream.MatteSmoother()
    assert np.array_equal(smoother(image, alpha, None), alpha)
    actual = smoother(shifted_image, np.zeros_like(alpha), flow)
    np.testing.assert_allclose(actual[:, 35:51], 230 * 0.8 / 1.8, atol=1)
    assert actual[:, :30].max() == 0
    assert np.array_equal(smoother(noise(60, 80, 9), alpha, None), alpha)


def test_refine_edges_returns_the_map_refined_map_or_matte() -> None:
    exposed = [draw_edge_scene(np.random.default_rng(1), "defocus", (214, 120)).expose(t) for t in range(3)]
    inputs = []
    for index, (image, alpha, _) in enumerate(exposed):
        flow = DISFlow().estimate(image, exposed[index - 1].image) if index else None
        inputs.append((SegmentedFrame.from_frame(Frame(index, image, index / 24, str(index)), coarsen(alpha)), flow))
    assert [result for result, _ in stream.refine_edges(inputs, "map")] == [result for result, _ in inputs]
    refined = [result for result, _ in stream.refine_edges(inputs, "refined")]
    matte = [result for result, _ in stream.refine_edges(inputs, "matte")]
    for (before, _), refined_frame, matte_frame in zip(inputs, refined, matte, strict=True):
        assert refined_frame.alpha is None
        assert matte_frame.alpha is not None
        assert np.array_equal(refined_frame.probability, matte_frame.probability)
        assert not np.array_equal(refined_frame.probability, before.probability)
        assert refined_frame.name == matte_frame.name == before.name
    shard = [result for result, _ in stream.refine_edges(inputs[1:], "matte")]
    assert np.array_equal(shard[1].alpha, matte[2].alpha)  # a shard gets the same matte as the whole video


def test_apply_fit_is_a_weighted_sum_of_colors_plus_an_offset() -> None:
    planes = [np.full((2, 3), value, np.float32) for value in (1, 2, 3, 4)]
    colors = [np.full((2, 3), value, np.float32) for value in (0.1, 0.2, 0.3)]
    np.testing.assert_allclose(apply_fit(planes, colors), 0.1 + 0.4 + 0.9 + 4)
