import cv2
import numpy as np
import pytest
from edge_scene import KINDS, draw_edge_scene
from numpy.typing import NDArray
from stand_ins.limits import set_limits

from isomer.media import Frame, RenderOptions, SegmentedFrame
from isomer.media.drawing import rendering
from isomer.media.drawing.foreground import cut_out, place_over

type Image = NDArray[np.uint8]


def segmented_frame(
    mask: NDArray[np.bool_], labels: Image | None = None, alpha: NDArray[np.float32] | None = None
) -> SegmentedFrame:
    image = np.random.default_rng(0).integers(0, 256, (*mask.shape, 3), dtype=np.uint8)
    return SegmentedFrame.from_frame(Frame(0, image, 0, "0"), mask.astype(np.float32), labels, alpha)


def square(size: int = 64, low: int = 20, high: int = 44) -> NDArray[np.bool_]:
    mask = np.zeros((size, size), bool)
    mask[low:high, low:high] = True
    return mask


def distance(mask: NDArray[np.bool_]) -> NDArray[np.float64]:
    """How far each pixel is from the nearest of a mask, by brute force."""
    inside = np.argwhere(mask)
    y, x = np.indices(mask.shape)
    return np.sqrt(((np.stack([y, x], -1)[:, :, None] - inside) ** 2).sum(-1).min(-1))


def test_grow_and_shrink_are_by_distance() -> None:
    mask = square()
    grown = rendering.render_mask(segmented_frame(mask), RenderOptions(grow=6)) > 0
    assert np.array_equal(grown, distance(mask) < 6.5)
    shrunk = rendering.render_mask(segmented_frame(mask), RenderOptions(shrink=5)) > 0
    assert np.array_equal(~shrunk, distance(~mask) < 5.5)
    gap = mask.copy()
    gap[30:33] = False
    closed = rendering.render_mask(segmented_frame(gap), RenderOptions(grow=3, shrink=3)) > 0
    assert np.array_equal(closed[:, 24:40], mask[:, 24:40])


def test_holes_are_filled_and_small_regions_removed() -> None:
    mask = square()
    holey = mask.copy()
    holey[30:34, 30:34] = False
    assert np.array_equal(rendering.render_mask(segmented_frame(holey), RenderOptions(fill_holes=True)) > 0, mask)
    specked = mask.copy()
    specked[2:5, 2:5] = True
    assert np.array_equal(rendering.render_mask(segmented_frame(specked), RenderOptions(min_area=10)) > 0, mask)
    assert np.array_equal(rendering.render_mask(segmented_frame(specked), RenderOptions(min_area=9)) > 0, specked)


def test_adjustments_change_every_rendering_but_the_probabilities() -> None:
    render_options = RenderOptions(grow=2)
    frame = segmented_frame(square())
    for render in (
        rendering.render_mask,
        rendering.render_matte,
        rendering.render_labels,
        rendering.render_overlay,
        rendering.render_cutout,
    ):
        assert not np.array_equal(render(frame, render_options), render(frame, RenderOptions()))
    assert np.array_equal(
        rendering.render_probabilities(frame, render_options), rendering.render_probabilities(frame, RenderOptions())
    )


def test_objects_grow_into_the_background_and_keep_their_ids() -> None:
    labels = np.zeros((40, 60), np.uint8)
    labels[10:30, 10:25] = 3
    labels[10:30, 35:50] = 7
    grown = rendering.render_labels(segmented_frame(labels > 0, labels), RenderOptions(grow=4))
    assert (grown[20, 8], grown[20, 27], grown[20, 33], grown[20, 30]) == (3, 3, 7, 0)
    assert np.array_equal(grown[labels > 0], labels[labels > 0])


def test_the_matte_is_the_alpha_of_the_frame() -> None:
    alpha = np.linspace(0, 1, 64 * 64, dtype=np.float32).reshape(64, 64)
    matte = rendering.render_matte(segmented_frame(square(), alpha=alpha), RenderOptions())
    assert np.array_equal(matte, np.rint(255 * alpha))


def test_feathered_edges_are_soft_and_stay_in_place() -> None:
    alpha = rendering.render_matte(segmented_frame(square(96, 24, 72)), RenderOptions(feather=8))[48].astype(int)
    assert alpha[10] == 0
    assert alpha[48] == 255
    assert (np.diff(alpha[:48]) >= 0).all()
    assert alpha[23] + alpha[24] == pytest.approx(255, abs=2)
    assert 6 <= np.count_nonzero((alpha[:48] > 25) & (alpha[:48] < 230)) <= 12


@pytest.mark.parametrize("kind", KINDS)
def test_foreground_estimation_removes_background_colors(kind: str) -> None:
    image, alpha, colors = draw_edge_scene(np.random.default_rng(2), kind, (427, 240)).expose(2)
    alpha8 = np.rint(255 * alpha).astype(np.uint8)
    foreground = cut_out([image], alpha8)[0]
    assert np.array_equal(foreground[alpha8 == 255], image[alpha8 == 255])
    is_mixed = (alpha > 0.1) & (alpha < 0.9)
    error_before, error_after = (
        np.abs(estimate[is_mixed] - colors[is_mixed]).mean() for estimate in (image.astype(float), foreground)
    )
    assert error_after < 0.55 * error_before
    assert not foreground[cv2.dilate(alpha8, np.ones((17, 17))) == 0].any()


def test_foreground_colors_match_pymatting() -> None:
    pymatting = pytest.importorskip("pymatting", reason="needs pymatting")
    image, alpha, _ = draw_edge_scene(np.random.default_rng(2), "hair", (214, 120)).expose(2)
    alpha8 = np.rint(255 * alpha).astype(np.uint8)
    expected = 255 * pymatting.estimate_foreground_ml(image / 255, alpha8 / 255)
    is_mixed = (alpha8 > 0) & (alpha8 < 255)
    foreground = cut_out([image], alpha8)[0].astype(float)
    assert np.abs(foreground - expected)[is_mixed].mean() < 0.25 * np.abs(image - expected)[is_mixed].mean()


def test_foreground_colors_match_at_8_and_16_bits() -> None:
    image, alpha, _ = draw_edge_scene(np.random.default_rng(2), "hair", (214, 120)).expose(2)
    alpha8 = np.rint(255 * alpha).astype(np.uint8)
    foreground16 = cut_out([image.astype(np.uint16) * 257], alpha8)[0]
    np.testing.assert_allclose(foreground16 / 257, cut_out([image], alpha8)[0], atol=1)


def test_a_smaller_grid_for_large_frames_adds_little_error() -> None:
    image, alpha, colors = draw_edge_scene(np.random.default_rng(2), "defocus", (640, 360)).expose(2)
    alpha8 = np.rint(255 * alpha).astype(np.uint8)
    is_mixed = (alpha > 0.1) & (alpha < 0.9)
    full_estimate = cut_out([image], alpha8)[0].astype(float)
    set_limits(edge_color_cells=2_000)
    reduced_estimate = cut_out([image], alpha8)[0].astype(float)
    assert np.abs(reduced_estimate - colors)[is_mixed].mean() < 1.3 * np.abs(full_estimate - colors)[is_mixed].mean()


@pytest.mark.parametrize("size", [(1, 1), (3, 50), (121, 215)])
def test_a_composite_is_the_cutout_over_the_background(size: tuple[int, int]) -> None:
    rng = np.random.default_rng(0)
    image, background = rng.integers(0, 256, (2, *size, 3), dtype=np.uint8)
    alpha = np.clip(rng.integers(-20, 276, size), 0, 255).astype(np.uint8)
    weight = alpha[..., None] / 255
    expected = weight * cut_out([image], alpha)[0] + (1 - weight) * background
    np.testing.assert_allclose(place_over([image], alpha, [background])[0], expected, atol=1)
