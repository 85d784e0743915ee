import cv2
import numpy as np
from hypothesis import given
from hypothesis import strategies as st

from isomer.datasets.synthetic.motion import Motion, similarity
from isomer.datasets.synthetic.scene import Layer, Scene
from isomer.flow import DISFlow
from isomer.training.augmentation import (
    add_clutter,
    degrade,
    motion_blur_kernel,
    random_crop,
    random_object_point,
    recolor,
    reflect,
    warp_flow,
    warp_image,
)

seeds = st.integers(0, 2**32 - 1)


@given(seeds, st.booleans(), st.booleans())
def test_flow_matches_the_transform(seed: int, mirror: bool, with_camera: bool) -> None:
    """The expected flow is computed from the matrices: q' = C M (A M^-1 p' + b) for the flow q = A p + b."""
    rng = np.random.default_rng(seed)
    width, height, size = 90, 70, (44, 36)
    field = np.eye(3)
    field[:2] += rng.normal(0, 0.05, (2, 3)) * [1, 1, 40]
    x, y = np.meshgrid(np.arange(width), np.arange(height))
    points = np.stack([x, y, np.ones_like(x)], -1)
    flow = (points @ field[:2].T - points[..., :2]).astype(np.float32)
    matrix = similarity(rng.uniform(-0.3, 0.3), rng.uniform(0.8, 1.5), (45, 35), (19.5, 19.5), mirror=mirror)
    camera = similarity(0.03, 1.02, (20, 20), (21.0, 19.0)) if with_camera else np.eye(3)

    result = warp_flow(flow, (width, height), matrix, size, camera if with_camera else None)

    transform = camera @ matrix @ field @ np.linalg.inv(matrix)
    u, v = np.meshgrid(np.arange(size[0]), np.arange(size[1]))
    points_in_crop = np.stack([u, v, np.ones_like(u)], -1)
    source = points_in_crop @ np.linalg.inv(matrix)[:2].T
    inside = (source > 1).all(-1) & (source < [width - 2, height - 2]).all(-1)
    expected = points_in_crop @ transform[:2].T - points_in_crop[..., :2]
    assert inside.any()
    np.testing.assert_allclose(result[inside], expected[inside], atol=0.05)


def test_mirrored_flow_matches_dis_on_mirrored_frames() -> None:
    """Mirroring changes the sign of x."""
    rng = np.random.default_rng(0)
    image = cv2.resize(rng.uniform(0, 255, (20, 20, 3)), (160, 160), interpolation=cv2.INTER_CUBIC)
    layer = Layer(image.clip(0, 255).astype(np.uint8), None, np.eye(3))
    scene = Scene([layer], Motion((48, 48), (3.0, 1.0), 0.0, 0.02), (96, 96))
    first, second = scene.render(0)[0], scene.render(1)[0]
    mirror = similarity(0.0, 1.0, (95, 0), (0, 0), mirror=True)
    vectors = warp_flow(scene.flow(0, 1), (96, 96), mirror, (96, 96))
    estimate = DISFlow().estimate(warp_image(first, mirror, (96, 96)), warp_image(second, mirror, (96, 96)))
    inner = np.s_[12:-12, 12:-12]
    assert np.abs(estimate - vectors)[inner].mean() < 0.25
    assert np.abs(estimate - scene.flow(0, 1)[:, ::-1])[inner].mean() > 2  # the field's usual mistake


def test_coarse_flow_is_scaled_to_the_frame() -> None:
    flow = np.full((24, 32, 2), (1.5, -0.5), np.float32)
    result = warp_flow(flow, (128, 96), np.eye(3), (64, 64))
    np.testing.assert_allclose(result, np.broadcast_to([6, -2], result.shape), atol=1e-4)


sides = st.tuples(st.integers(40, 400), st.integers(40, 400))


@given(seeds, sides, sides)
def test_crops_are_inside_the_frame(seed: int, source_size: tuple[int, int], size: tuple[int, int]) -> None:
    matrix = random_crop(np.random.default_rng(seed), source_size, size)
    right, bottom = size[0] - 0.5, size[1] - 0.5
    corners = np.array([[-0.5, -0.5, 1], [right, -0.5, 1], [-0.5, bottom, 1], [right, bottom, 1]])
    source = corners @ np.linalg.inv(matrix)[:2].T
    assert (source >= -0.5 - 1e-6).all()
    assert (source <= np.array(source_size) - 0.5 + 1e-6).all()


def test_degrade_changes_both_frames_alike_except_for_noise() -> None:
    rng = np.random.default_rng(0)
    image = cv2.resize(rng.uniform(0, 255, (10, 10, 3)), (64, 64)).astype(np.uint8)
    changed_count, same_light_count = 0, 0
    for seed in range(60):
        first, second = degrade(np.random.default_rng(seed), image, image)
        assert first.shape == image.shape
        assert first.dtype == np.uint8
        changed_count += np.abs(first.astype(int) - image).mean() > 2
        same_light_count += np.abs(first.mean((0, 1)) - second.mean((0, 1))).max() < 1
    assert changed_count > 50
    assert same_light_count == 60


@given(seeds)
def test_motion_blur_kernel_is_a_line_with_sum_1(seed: int) -> None:
    kernel = motion_blur_kernel(np.random.default_rng(seed))
    assert abs(kernel.sum() - 1) < 1e-5
    y, x = np.nonzero(kernel)
    assert len(x) >= 3
    spread = np.linalg.eigvalsh(np.cov(np.stack([x, y]).astype(float)))
    assert spread[0] < 0.5 < spread[1]


@given(seeds, st.integers(40, 279), st.integers(40, 139))
def test_crop_around_the_object_contains_it(seed: int, x: int, y: int) -> None:
    """A tall crop has at most a third of the frame's width, so by chance it would mostly miss the object."""
    rng, mask = np.random.default_rng(seed), np.zeros((180, 320), np.uint8)
    assert random_object_point(rng, mask) is None
    mask[y, x] = 255
    column, row, _ = random_crop(rng, (320, 180), (54, 96), random_object_point(rng, mask)) @ (x, y, 1)
    assert 0 <= column < 54
    assert 0 <= row < 96


@given(seeds)
def test_a_reflection_is_in_the_frames_but_not_in_the_mask(seed: int) -> None:
    mask = np.zeros((100, 80), np.uint8)
    mask[20:60, 20:60] = 255
    frame = np.dstack([mask] * 3)
    first, second, new_mask = reflect(np.random.default_rng(seed), frame, frame, mask)
    level = np.flatnonzero(new_mask.any(1))[-1] + 1
    assert 45 <= level < 60
    assert (new_mask[:level] == mask[:level]).all()
    for image in (first, second):
        assert (image[:level] == frame[:level]).all()
        water = image[level + 8 : level + 16]
        assert water[:, 32:48].mean() > water[:, :6].mean() + 50


def test_an_object_that_the_frame_cuts_has_no_reflection() -> None:
    mask = np.zeros((100, 80), np.uint8)
    mask[20:, 20:60] = 255
    frame = np.dstack([mask] * 3)
    assert (reflect(np.random.default_rng(0), frame, frame, mask)[2] == mask).all()


def square_on_gray():
    mask = np.zeros((100, 80), np.uint8)
    mask[20:70, 20:60] = 255
    return np.full((100, 80, 3), 100, np.uint8), mask


def test_recoloring_changes_the_object_or_its_background_but_not_both() -> None:
    frame, mask = square_on_gray()
    inside, outside = (cv2.erode(part, np.ones((3, 3), np.uint8)) > 0 for part in (mask, ~mask))
    changes = [(recolor(np.random.default_rng(seed), frame, mask) != frame).any(2) for seed in range(30)]
    assert {(True, False), (False, True)} <= (kinds := {(c[inside].any(), c[outside].any()) for c in changes})
    assert (True, True) not in kinds


def test_clutter_never_belongs_to_the_object_and_hides_little_of_it() -> None:
    frame, mask = square_on_gray()
    visible = set()
    for seed in range(40):
        image, new_mask = add_clutter(np.random.default_rng(seed), frame, mask, np.full((30, 30, 3), 250, np.uint8))
        assert (image[new_mask > 0] < 250).all()
        assert (image[new_mask != mask] > 100).all()
        visible.add(new_mask.sum() / mask.sum())
    assert 0.6 <= min(visible) < max(visible) == 1
