import cv2
import numpy as np
import pytest

from isomer.flow.cuts import find_cuts, is_blank
from isomer.media import Frame


def scene(seed: int, count: int = 6) -> list[np.ndarray]:
    """Return a pan over blotches, with a tint that depends on the seed."""
    rng = np.random.default_rng(seed)
    blotches = cv2.resize(rng.uniform(0.2, 1, (14, 24)), (240, 140), interpolation=cv2.INTER_CUBIC)
    image = blotches[..., None] * np.roll([200, 130, 60], seed)
    return [image[:, 2 * index : 2 * index + 200] for index in range(count)]


def cuts_of(images: list[np.ndarray]) -> list[int]:
    return find_cuts(Frame(n, np.clip(image, 0, 255).astype(np.uint8), n / 24, "") for n, image in enumerate(images))


def fade(images: list[np.ndarray], color: float, weights: np.ndarray) -> list[np.ndarray]:
    return [weight * image + (1 - weight) * color for image, weight in zip(images, weights, strict=True)]


def test_other_scenes_are_cuts_even_of_one_frame_and_between_black_bars() -> None:
    images = scene(0) + scene(1, 1) + scene(2) + scene(3)
    assert cuts_of(images) == [6, 7, 13]
    assert cuts_of([np.pad(image, ((25, 25), (40, 40), (0, 0))) for image in images]) == [6, 7, 13]


@pytest.mark.parametrize("position", [0, 3, 9])
@pytest.mark.parametrize("length", [1, 3])
@pytest.mark.parametrize(
    ("gain", "offset", "rows"), [(1, 64, 140), (2.5, 0, 140), (1, 255, 140), (2, 60, 70), (0, 0, 140)]
)
def test_a_flash_is_no_cut(position: int, length: int, gain: float, offset: float, rows: int) -> None:
    images = [image.copy() for image in scene(0, 10)]
    for image in images[position : position + length]:
        image[:rows] = gain * image[:rows] + offset
    assert cuts_of(images) == []


def test_a_flash_that_hides_the_scene_is_no_cut_if_the_scene_returns() -> None:
    images = scene(0)
    images[2:4] = [image + 150 for image in scene(1, 2)]
    assert cuts_of(images) == []
    assert cuts_of(images[:4]) == [2]


@pytest.mark.parametrize("color", [0, 255])
@pytest.mark.parametrize("lowest", [0, 0.1])
def test_a_fade_is_a_cut_only_if_another_scene_follows(color: int, lowest: float) -> None:
    weights = np.linspace(lowest, 1, 6)
    fade_out = fade(scene(0, 12)[:6], color, weights[::-1])
    assert cuts_of(fade_out + fade(scene(0, 12)[6:], color, weights)) == []
    assert cuts_of(fade_out + fade(scene(1), color, weights)) == [6 if lowest else 7]


def test_flat_colors_are_blank_and_a_small_thing_on_them_is_not() -> None:
    noise = np.random.default_rng(0).integers(0, 5, (360, 640, 3), np.uint8)
    for color in ((0, 0, 0), (250, 250, 250), (0, 177, 64)):
        image = noise + np.array(color, np.uint8)
        assert is_blank(image)
        image[100:108, 200:208] = 120
        assert not is_blank(image)


def draw_blotches(seed, size, color):
    coarse = np.random.default_rng(seed).integers(0, 90, (size[1] // 12, size[0] // 12, 1)) + color
    return cv2.resize(np.uint8(coarse), size, interpolation=cv2.INTER_CUBIC)


def test_a_quick_pan_and_somebody_who_passes_the_lens_are_no_cuts():
    colors = (160, 20, 20), (20, 160, 20), (20, 20, 160)
    room, *others = (draw_blotches(seed, (320, 180), color) for seed, color in enumerate(colors))
    panorama = np.hstack([room, *others])
    assert cuts_of([panorama[:, x : x + 320] for x in (0, 0, 0, 160, 320, 480, 640, 640)]) == []
    passing = [np.hstack([others[0][:, 320 - x :], room[:, x:]]) for x in (0, 0, 110, 220, 320, 320)]
    assert cuts_of(passing) == []


@pytest.mark.parametrize("is_upright", [False, True])
def test_a_swing_that_smears_the_picture_is_no_cut_but_a_calm_scene_of_stripes_is(is_upright):
    colors = (100, 0, 0), (0, 100, 0), (0, 0, 100)
    panorama = np.hstack([draw_blotches(seed, (320, 180), color) for seed, color in enumerate(colors)])
    panorama += (
        np.random.default_rng(0).integers(0, 2, (30, 3, 1), np.uint8).repeat(6, 0).repeat(320, 1) * 60
    )  # shelves
    offsets = [0, 0, 0, 40, 160, 380, 600, 380, 160, 40, 0, 0, 0]
    blurs = (np.abs(np.gradient(offsets)) // 2 + 1).astype(int).tolist()
    swing = [cv2.blur(panorama[:, x : x + 320], (blur, 1)) for x, blur in zip(offsets, blurs, strict=True)]
    swing = [np.ascontiguousarray(image.swapaxes(0, 1)) if is_upright else image for image in swing]
    assert cuts_of(swing) == []
    assert cuts_of([swing[6]] * 3 + [swing[5]] * 3) == [3]


def test_a_banner_that_stays_does_not_hide_a_cut():
    first, second, banner = (draw_blotches(seed, (320, 180), np.full(3, 80 * seed)) for seed in range(3))
    assert cuts_of([np.vstack([image[:135], banner[135:]]) for image in [first] * 3 + [second] * 3]) == [3]
