from itertools import product, repeat

import cv2
import numpy as np
import pytest
import torch
from edge_scene import KINDS, draw_edge_scene
from edges import score
from stand_ins.limits import set_limits
from stand_ins.networks import record_graph_inputs, use_graph

from isomer.edges.edge_memory import CarriedTiles, EdgeMemory
from isomer.edges.edge_pixels import enlarge
from isomer.edges.edge_refiner import EdgeRefiner
from isomer.edges.grid import Grid
from isomer.edges.tiles import place_tiles
from isomer.flow import ANCHOR_INTERVAL
from isomer.masks import probability_to_uint8
from isomer.media import Frame, SegmentedFrame
from isomer.media.images.decoded import RGBImage
from isomer.runtime.networks.edges import TILE
from recipes.edges import train

EACH_KIND = pytest.mark.parametrize("edges", ["refined", "matte"])


def coarsen(alpha: np.ndarray, cell: int = 8) -> np.ndarray:
    """Return a map as a network would predict it: correct, but coarse."""
    small = cv2.resize(alpha, None, fx=1 / cell, fy=1 / cell, interpolation=cv2.INTER_AREA)
    return probability_to_uint8(cv2.resize(small, alpha.shape[::-1]))


def refine(image: np.ndarray, values: np.ndarray, edges: str = "refined") -> SegmentedFrame:
    return EdgeRefiner(edges)(Frame(0, image, 0, ""), values)


def draw_disc(height: int, width: int) -> tuple[np.ndarray, np.ndarray]:
    disc = cv2.circle(np.zeros((height, width), np.float32), (width // 2, height // 2), height // 3, 1, -1)
    noise = np.random.default_rng(0).integers(0, 8, (height, width, 3), np.uint8)
    return np.where(disc[..., None] > 0, np.uint8([220, 120, 90]), np.uint8([30, 60, 120])) + noise, disc


@EACH_KIND
@pytest.mark.parametrize("size", [(96, 160), (481, 853), (722, 1279)])
def test_a_shifted_outline_is_aligned_with_the_image(size: tuple[int, int], edges: str) -> None:
    image, disc = draw_disc(*size)
    values = coarsen(np.roll(disc, max(2, size[0] // 120), axis=1))
    before, after = (np.mean(refine(image, values, kind).mask() != (disc > 0)) for kind in ("map", edges))
    assert after < 0.25 * before


@pytest.mark.parametrize("kind", [KINDS[0], *(pytest.param(kind, marks=pytest.mark.heavy) for kind in KINDS[1:])])
def test_alpha_is_nearer_to_the_truth_than_the_map(kind: str) -> None:
    errors = {"map": 0, "refined": 0, "matte": 0}
    for seed in range(6):  # single scenes vary by a third
        image, alpha, _ = draw_edge_scene(np.random.default_rng(seed), kind, (427, 240)).expose(3)
        for name in errors:
            errors[name] += np.abs(refine(image, coarsen(alpha), name).alpha_values() - 255 * alpha).sum()
    assert max(errors["refined"], errors["matte"]) < 0.9 * errors["map"]


@EACH_KIND
def test_the_inside_is_opaque_before_a_crowd(edges: str) -> None:
    image, alpha, _ = draw_edge_scene(np.random.default_rng(1), "hair", (427, 240), crowd=50).expose(3)
    is_inside = cv2.erode(alpha, np.ones((11, 11))) == 1
    assert np.mean(refine(image, coarsen(alpha), edges).alpha_values()[is_inside] < 230) < 0.01


@pytest.mark.parametrize("threshold", [0.5, 0.3, 0.9])
def test_mask_and_alpha_are_those_of_the_probability_map(threshold: float) -> None:
    image, alpha, _ = draw_edge_scene(np.random.default_rng(4), "hair", (427, 240)).expose(3)
    frame = refine(image, coarsen(alpha))
    plain = SegmentedFrame.from_frame(frame, frame.probability.copy())
    assert np.array_equal(frame.mask(threshold), plain.mask(threshold))
    assert np.array_equal(frame.alpha_values(threshold), plain.alpha_values(threshold))


@pytest.mark.heavy
def test_the_tracker_s_outline_is_softer_where_the_network_is_told_of_hair() -> None:
    soft = {0: 0, 255: 0}
    for seed, hair in product(range(3), soft):
        image, alpha, _ = draw_edge_scene(np.random.default_rng(seed), "hair", (427, 240)).expose(3)
        refined = EdgeRefiner("refined")(Frame(0, image, 0, ""), coarsen(alpha), np.uint8([[hair]]))
        soft[hair] += np.count_nonzero((refined.alpha_values() > 12) & (refined.alpha_values() < 243))
    assert soft[255] > 1.15 * soft[0]


def test_smooth_hair_gets_no_haze_before_a_grainy_background_of_its_color() -> None:
    truth = cv2.circle(np.zeros((240, 320), np.uint8), (160, 120), 50, 255, -1, cv2.LINE_AA)
    grain = cv2.resize(np.random.default_rng(0).uniform(0.8, 1.2, (120, 160)), (320, 240))
    image = np.uint8(((70, 40, 25) - truth[..., None] / 255 * (20, 10, 3)) * grain[..., None])
    refined = EdgeRefiner("refined")(Frame(0, image, 0, ""), cv2.blur(truth, (9, 9)), np.uint8([[220]]))
    assert np.count_nonzero(refined.alpha_values()[cv2.dilate(truth, np.ones((7, 7))) == 0] > 12) < 15


@pytest.mark.parametrize(("width", "is_loose"), [(7, False), (33, True)])
def test_only_hair_with_a_wide_outline_gets_a_second_run(width: int, is_loose: bool) -> None:
    """The network of this test draws the red of the picture."""
    counts = []

    def draw_red(inputs):
        counts[-1] += len(inputs["tiles"])
        return [np.moveaxis(inputs["tiles"][..., :1] * np.float32([1 / 255, 0]), 3, 1)]

    use_graph("edges", draw_red)
    alpha = cv2.blur(np.tile((np.arange(1280) < 600) * np.uint8(255), (720, 1)), (width, 1))
    for hair in 0, 255:
        counts.append(0)
        EdgeRefiner("refined")(Frame(0, np.dstack([alpha] * 3), 0, ""), alpha, np.uint8([[hair]]))
    assert (counts[1] > counts[0]) == is_loose


def test_a_drawn_rope_stays_and_leaves_the_outline_beside_it_to_the_network() -> None:
    image, disc = draw_disc(200, 320)
    values, rope = coarsen(np.roll(disc, 3, axis=1)), np.zeros(disc.shape, np.uint8)
    for start, end in (60, 20), (100, 100), (140, 180):
        cv2.line(rope, (205, start), (315, end), 255, 2)
    without, with_rope = (refine(image, each).alpha_values() for each in (values, values | rope))
    assert with_rope[rope > 0].min() == 255
    is_beside = cv2.dilate(rope, np.ones((9, 9))) == 0
    errors = [
        np.abs(alpha / 255 - disc)[20:180, 200:][is_beside[20:180, 200:]].sum()
        for alpha in (without, with_rope, values)
    ]
    assert errors[1] - errors[0] < 0.25 * (errors[2] - errors[0])


@EACH_KIND
@pytest.mark.parametrize("softness", [1, 2])
def test_a_hard_or_steep_map_is_aligned_too(softness: int, edges: str) -> None:
    image, disc = draw_disc(120, 160)
    steep = cv2.blur(probability_to_uint8(np.roll(disc, 3, axis=1)), (softness, softness))
    frame = refine(image, steep, edges)
    assert np.abs(frame.alpha_values() / 255 - disc).sum() < 0.8 * np.abs(steep / 255 - disc).sum()


def test_a_rope_that_the_map_has_too_wide_is_kept_and_drawn_thin() -> None:
    image, disc = draw_disc(200, 320)
    rope = np.zeros_like(disc)
    for end in (20, 100, 180):
        cv2.line(rope, (225, 90), (315, end), 1, 1)
    image[rope > 0] = 230
    values = np.maximum(coarsen(disc), probability_to_uint8(cv2.GaussianBlur(3 * rope, (0, 0), 1.2).clip(0, 1)))
    mask, beside = refine(image, values).mask()[:, 240:], (rope == 0)[:, 240:]
    assert mask[~beside].mean() > 0.9
    assert mask[beside].sum() < 0.5 * (values > 127)[:, 240:][beside].sum()


@pytest.mark.parametrize(("edges", "max_error"), [("refined", 0.8), ("matte", 0.65)])
def test_the_background_shows_through_the_gaps_of_hair(edges: str, max_error: float) -> None:
    image, disc = draw_disc(200, 320)
    is_rim = cv2.distanceTransform((disc > 0).view(np.uint8), cv2.DIST_L2, 3) < 12
    grain = cv2.GaussianBlur(np.random.default_rng(0).normal(size=disc.shape), (0, 0), 1.5)
    truth = disc * np.where(is_rim, np.clip(0.7 + 5 * grain, 0, 1), 1)
    image = np.rint(truth[..., None] * (30, 22, 20) + (1 - truth[..., None]) * (120, 170, 220)).astype(np.uint8)
    alpha = EdgeRefiner(edges)(Frame(0, image, 0, ""), coarsen(disc), np.uint8([[255]])).alpha_values() / 255
    assert np.abs(alpha - truth)[is_rim].sum() < max_error * np.abs(disc - truth).sum()


def test_a_lower_threshold_takes_faint_regions_and_the_map_keeps_them() -> None:
    image, disc = draw_disc(120, 160)
    values = probability_to_uint8(0.4 * disc)
    assert not refine(image, values).mask().any()
    np.testing.assert_allclose(refine(image, values).probability, 0.4 * disc, atol=0.01)
    assert np.mean(refine(image, values).mask(0.3) == (disc > 0)) > 0.99


def test_a_window_limits_the_object() -> None:
    image, disc = draw_disc(120, 160)
    frame = EdgeRefiner("matte", window=np.s_[10:110, 80:150])(Frame(0, image, 0, ""), coarsen(disc))
    assert not frame.alpha[:, :80].any()
    assert np.abs(frame.alpha - disc)[:, 80:].mean() < 0.02


@EACH_KIND
@pytest.mark.parametrize("size", [(1, 1), (2, 900), (700, 3), (65, 63)])
def test_frames_of_any_size_get_alpha_of_their_size(size: tuple[int, int], edges: str) -> None:
    rng = np.random.default_rng(0)
    refine_frame = EdgeRefiner(edges).start_video()
    for image in rng.integers(0, 256, (2, *size, 3), np.uint8):
        frame = refine_frame(Frame(0, image, 0, ""), rng.integers(0, 256, (4, 6), np.uint8))
        assert frame.alpha_values().shape == frame.probability.shape == size


@pytest.mark.parametrize(("speed", "max_runs"), [(0.05, 0.35), (3, 1.2)])
def test_tiles_at_rest_are_remembered_and_follow_the_outline(speed: float, max_runs: float) -> None:
    image, disc = draw_disc(200, 320)
    refiner, calls = EdgeRefiner("refined"), record_graph_inputs("edges")
    errors, runs = [], []
    for refine_frame in refiner, refiner.start_video():
        calls.clear()
        errors.append(0)
        for index in range(12):
            shift = np.float32([[1, 0, speed * index], [0, 1, 0]])
            moved, truth = (cv2.warpAffine(x, shift, (320, 200), borderMode=cv2.BORDER_REFLECT) for x in (image, disc))
            errors[-1] += np.abs(
                refine_frame(Frame(index, moved, 0, ""), coarsen(truth)).alpha_values() - 255 * truth
            ).sum()
        runs.append(sum(len(inputs["tiles"]) for inputs in calls))
    assert 0 < runs[1] <= max_runs * runs[0]
    outline = 12 * 2 * np.pi * (200 // 3)
    assert (errors[1] - errors[0]) / 255 / outline < 0.03  # pixels; an outline that stood still would be off by 0.17


def test_a_moving_outline_is_calmer_than_with_single_frames() -> None:
    rng, disc = np.random.default_rng(0), draw_disc(200, 320)[1]
    texture = cv2.resize(rng.integers(60, 200, (25, 40, 3), np.uint8), (320, 200))  # the picture hides the outline
    frames = [Frame(n, np.roll(texture, 5 * n, 1), 0, "") for n in range(10)]
    maps = [coarsen(np.roll(disc, (rng.integers(-2, 3), 5 * n + rng.integers(-2, 3)), (0, 1))) for n in range(10)]

    def flicker(refine_frame):
        alphas = [
            np.roll(f.alpha_values() / 255, -5 * f.index, 1) for f in map(refine_frame, frames, maps, strict=False)
        ]
        return np.abs(np.diff(alphas, axis=0)).sum()

    refiner = EdgeRefiner("refined")
    assert flicker(refiner.start_video()) < 0.9 * flicker(refiner)


@EACH_KIND
@pytest.mark.parametrize("jump", [15, 100])
def test_an_object_that_jumps_leaves_no_trace(jump: int, edges: str) -> None:
    image, disc = draw_disc(200, 420)
    refine_frame = EdgeRefiner(edges).start_video()
    for shift in 0, jump:
        truth = np.roll(disc, shift, 1)
        alpha = refine_frame(Frame(0, np.roll(image, shift, 1), 0, ""), coarsen(truth)).alpha_values()
    is_outline = cv2.morphologyEx(truth, cv2.MORPH_GRADIENT, np.ones((5, 5))) > 0
    assert np.abs(alpha / 255 - truth)[~is_outline].max() < 0.2


def test_a_part_that_the_map_drops_goes_at_once() -> None:
    image, disc = draw_disc(200, 320)
    half = disc * (np.arange(320) < 160)
    refiner, frame = EdgeRefiner("refined"), Frame(0, image, 0, "")
    refine_frame = refiner.start_video()
    refine_frame(frame, coarsen(disc))
    after, alone = (refine(frame, coarsen(half)).mask()[:, 164:].sum() for refine in (refine_frame, refiner))
    assert after <= alone + 20


def test_a_part_that_the_map_gains_slowly_keeps_no_hole() -> None:
    image, disc = draw_disc(200, 320)
    half = disc * (np.arange(320) < 160)
    refine_frame = EdgeRefiner("refined").start_video()
    for certainty in 0, 0.3, 0.55, 0.8, 1:
        alpha = refine_frame(Frame(0, image, 0, ""), coarsen(np.maximum(half, certainty * disc))).alpha_values()
    assert alpha[cv2.erode(disc, np.ones((13, 13))) > 0].min() > 200


def test_edges_forget_the_frames_before_an_anchor() -> None:
    image, disc = draw_disc(96, 160)
    noise = np.random.default_rng(1).integers(0, 4, (ANCHOR_INTERVAL + 2, *image.shape), np.uint8)
    frames, refiner = [Frame(0, noisy, 0, "") for noisy in image + noise], EdgeRefiner("refined")
    whole, shard = (
        [frame.alpha_values() for frame in map(refiner.start_video(), part, repeat(coarsen(disc)))][-2:]
        for part in (frames, frames[ANCHOR_INTERVAL:])
    )
    assert np.array_equal(whole, shard)


def test_pixels_are_computed_as_in_the_training() -> None:
    rng = np.random.default_rng(0)
    image = np.dstack([rng.integers(0, 256, (2 * TILE, 2 * TILE), np.uint8)] * 3)
    outputs = np.float32([rng.uniform(0.2, 0.8, (TILE, TILE)), rng.uniform(-0.1, 0.1, (TILE, TILE))])
    expected = train.enlarge(torch.from_numpy(outputs)[None], torch.from_numpy(image)[None])[0, 0].clamp(0, 1)
    actual = enlarge(Grid(2, *outputs, np.zeros((1, 1), np.uint8), RGBImage(image).luma((TILE, TILE))), RGBImage(image))
    np.testing.assert_allclose(actual / 255, expected, atol=0.035)  # a haze of 0.03 is removed


@pytest.mark.parametrize(("cell", "size"), [(1, (37, 50)), (2, (70, 96)), (3, (69, 99))])
def test_pixels_get_the_detail_of_luma_up_to_the_borders(cell: int, size: tuple[int, int]) -> None:
    rng, (rows, columns) = np.random.default_rng(0), np.divide(size, cell).astype(int)
    image = RGBImage(np.dstack([rng.integers(0, 256, size, np.uint8)] * 3))
    outputs = np.float32([rng.uniform(0.2, 0.8, (rows, columns)), rng.uniform(-0.1, 0.1, (rows, columns))])
    alpha, slope, smooth = (cv2.resize(np.float32(x), image.size) for x in (*outputs, image.luma((columns, rows))))
    expected = (alpha + 4 * slope * (image.planes[0][..., 0] - smooth) / 255 - 0.03) / 0.94
    actual = enlarge(Grid(cell, *outputs, np.zeros((1, 1), np.uint8), image.luma((columns, rows))), image)
    np.testing.assert_allclose(actual, 255 * expected.clip(0, 1), atol=0.6)


def test_each_point_of_the_outline_lies_well_inside_a_tile() -> None:
    outline = np.pad(np.random.default_rng(0).random((150, 210)) < 0.002, 8)
    is_covered = np.zeros(outline.shape, bool)
    for window in place_tiles(outline):
        assert is_covered[window].shape == (TILE, TILE)
        is_covered[window][8:-8, 8:-8] = True
    assert is_covered[outline > 0].all()


def test_a_straight_outline_gets_no_more_tiles_than_its_length_needs() -> None:
    outline = np.zeros((400, 400), bool)
    outline[8:344, 55:57] = True  # seven times the 48 cells between the margins of a tile
    windows = list(place_tiles(outline))
    assert len(windows) == 7
    assert list(place_tiles(outline, windows[1:])) == windows[:1]


@pytest.mark.parametrize("shift", [0, 13, 30])
def test_a_slanted_outline_gets_as_few_tiles_wherever_it_lies(shift) -> None:
    outline, steps = np.zeros((400, 400), bool), np.arange(6 * 48)
    outline[10 + steps, 10 + shift + steps] = True
    assert len(list(place_tiles(outline))) == 6


def test_the_measures_of_alpha_have_their_closed_form() -> None:
    truth = np.zeros((120, 120), np.uint8)
    truth[:, 60:] = 255
    shifted, holed = np.roll(truth, -1, 1), truth.copy()
    shifted[:, -1], holed[20:30, 90:100] = 255, 0
    np.testing.assert_allclose(score([truth, shifted], [truth] * 2), [50 / 16, 100 / 16, 0], atol=1e-4)
    np.testing.assert_allclose(score([truth, holed], [truth] * 2), [0, 0, 50])


def test_a_thin_part_that_the_tracker_is_sure_of_stays_although_the_picture_does_not_show_it() -> None:
    values = np.zeros((240, 320), np.uint8)
    values[40:200, 40:140] = values[118:121, 140:280] = 255
    image = np.full((240, 320, 3), 90, np.uint8)
    image[40:200, 40:140] = 220
    mask = EdgeRefiner("refined")(Frame(0, image, 0.0, "0"), values).mask()
    assert mask[118:121, 160:280].all()


def test_alpha_of_a_moving_outline_is_that_of_its_own_frame_and_not_a_moved_one() -> None:
    image, disc = draw_disc(200, 320)
    refiner = EdgeRefiner("refined")
    use_graph("edges", lambda inputs: [np.moveaxis(inputs["tiles"][..., 3:] * np.float32([1 / 255, 0]), 3, 1)])
    refine_frame = refiner.start_video()
    for n in range(6):  # the map grows by a pixel per frame, which the flow of the picture does not show
        values = cv2.dilate(coarsen(np.roll(disc, 3 * n, 1), 4), np.ones((3, 3), np.uint8), iterations=n)
        frame = Frame(0, np.roll(image, 3 * n, 1), 0, "")
        np.testing.assert_allclose(
            refine_frame(frame, values).alpha_values(), refiner(frame, values).alpha_values(), atol=2
        )


@pytest.mark.parametrize(("trust", "expected"), [(255, 0.4 * 0.7 + 0.6 * 0.4), (0, 0.7)])
def test_only_a_doubtful_patch_in_the_same_picture_is_held_back(trust: int, expected: float) -> None:
    old, new = np.zeros((1, TILE, TILE), np.uint8), np.zeros((1, TILE, TILE), np.float32)
    for part in np.s_[0, 10:30, 10:30], np.s_[0, :, 50:53]:  # a patch, and a soft outline
        old[part], new[part] = 0.4 * 255, 0.7
    slowed = new.copy()
    CarriedTiles(old, np.full_like(old, trust)).slow_patches(slowed)
    assert slowed[0, 20, 20] == pytest.approx(expected, abs=0.01)
    np.testing.assert_array_equal(slowed[..., 40:], new[..., 40:])


@pytest.mark.parametrize(("width", "left"), [(20, 0), (4, 204)])
def test_only_a_thick_patch_beyond_the_map_fades(width: int, left: int) -> None:
    inputs = np.random.default_rng(0).integers(0, 256, (TILE, TILE, 4), np.uint8)
    inputs[..., 3] = 0
    alpha, memory = np.zeros((TILE, TILE), np.uint8), EdgeMemory()
    alpha[10:50, 30 : 30 + width] = 204
    peaks = []
    for _ in range(4):  # as with a network that repeats the last alpha
        memory.keep(inputs, alpha / np.float32(255))
        [alpha] = memory.carry(inputs, [np.s_[0:TILE, 0:TILE]]).alpha
        peaks.append(alpha.max())
    assert peaks[0] > 127
    assert peaks[-1] == left


@pytest.mark.parametrize(("is_loose", "hair"), [(True, 255), (True, 0), (False, 255)])
def test_only_loose_hair_gets_a_second_run(is_loose, hair) -> None:
    truth, rng = cv2.circle(np.zeros((720, 1280), np.uint8), (640, 360), 150, 255, -1), np.random.default_rng(0)
    for angle, length in rng.uniform((0, 170), (2 * np.pi, 230), (300 * is_loose, 2)):
        tip = round(640 + length * np.cos(angle)), round(360 + length * np.sin(angle))
        cv2.line(truth, (640, 360), tip, 255, 1, cv2.LINE_AA)
    frame = Frame(0, np.uint8(220 - truth[..., None] * (0.6, 0.7, 0.75)), 0, "")
    inputs = frame, cv2.blur(truth, (21, 21)), np.full((1, 1), hair, np.uint8)
    refiner = EdgeRefiner("refined", keeps_network=True)
    twice = refiner(*inputs).alpha_values()
    set_limits(loose_hair_fraction=1)
    once = refiner(*inputs).alpha_values()
    if is_loose and hair:
        assert cv2.absdiff(twice, truth).sum() < cv2.absdiff(once, truth).sum()
    else:
        np.testing.assert_array_equal(twice, once)
