"""What composed people hold, what only touches them, and what lies on the screen."""

from pathlib import Path

import cv2
import numpy as np
import pytest
from stand_ins.training import compose_only_pairs, compose_only_slides, surround_people_only_with

from isomer.datasets.synthetic.animation import choose_moving, render_next_frame
from isomer.datasets.synthetic.composer import compose, compose_still
from isomer.datasets.synthetic.photographs import Photographs
from isomer.datasets.synthetic.props import find_hands
from isomer.datasets.synthetic.scene_sampler import SceneSampler
from isomer.media.images.files import write_image

SIZE, WALL, SHIRT, SKIN = (128, 128), (90, 90, 90), (20, 40, 200), (200, 150, 120)


def draw_person(skin=SKIN):
    image = np.full((128, 128, 3), WALL, np.uint8)
    image[40:, 44:84] = image[60:70, 84:104] = SHIRT
    image[14:40, 54:74] = image[60:70, 104:114] = skin
    return image, (image != WALL).any(2) * np.uint8(255)


@pytest.fixture
def photographs(tmp_path: Path) -> Photographs:
    image, mask = draw_person()
    write_image(tmp_path / "people/images/a.png", image)
    write_image(tmp_path / "people/masks/a.png", mask)
    write_image(tmp_path / "walls/a.png", np.full_like(image, WALL))
    return Photographs(SceneSampler([tmp_path / "people"], [tmp_path / "walls"], [1]), ["person"])


def render_pairs(photographs, name):
    """Yield frames with their masks, without and with one kind of thing around the person."""
    for seed in range(20):
        pair = []
        for kind in None, name:
            surround_people_only_with(kind)
            frame, labels = compose_still(photographs, np.random.default_rng(seed), SIZE).render()
            pair += [frame.astype(int), labels > 0]
        yield pair


@pytest.mark.parametrize("skin", [SKIN, (110, 70, 50), (245, 205, 190)])
def test_a_hand_is_found_and_a_face_is_none(skin) -> None:
    ((x, y),) = find_hands(*draw_person(skin))
    assert 104 <= x < 114
    assert 60 <= y < 70


def test_a_held_thing_is_in_the_mask_and_joins_the_body(photographs) -> None:
    growths = []
    for plain, body, frame, mask in render_pairs(photographs, "held"):
        is_changed = np.abs(frame - plain).max(2) > 40
        assert not (is_changed & (cv2.dilate(mask.view(np.uint8), np.ones((5, 5), np.uint8)) == 0)).any()
        assert mask[body].all()
        growths.append(mask.sum() - body.sum())
    assert np.median(growths) > 20


def test_some_held_things_are_large_and_the_fingers_stay_in_front(photographs) -> None:
    sizes = []
    for plain, body, frame, _ in render_pairs(photographs, "held"):
        is_changed = np.abs(frame - plain).max(2) > 10
        is_skin = cv2.erode((plain == SKIN).all(2).view(np.uint8), np.ones((3, 3))) > 0
        for x, y in np.int32(find_hands(plain.astype(np.uint8), body * np.uint8(255))):
            assert not (is_changed & is_skin)[y - 2 : y + 3, x - 2 : x + 3].any()
        sizes.append(is_changed.sum() / body.sum())
    assert max(sizes) > 0.3


@pytest.mark.parametrize(("name", "covers_body"), [("touched", False), ("name bar", True)])
def test_things_behind_a_body_and_a_name_bar_leave_its_mask_alone(photographs, name, covers_body) -> None:
    inside, outside = [], []
    for plain, body, frame, mask in render_pairs(photographs, name):
        assert np.array_equal(mask, body)
        is_changed, core = (
            np.abs(frame - plain).max(2) > 20,
            cv2.erode(body.view(np.uint8), np.ones((5, 5)), borderValue=0) > 0,
        )
        inside.append(is_changed[core].any())
        outside.append(is_changed[~body].any())
    assert np.mean(outside) > 0.7
    assert np.mean(inside) > 0.7 if covers_body else not any(inside)


@pytest.mark.parametrize("name", ["petted", "overgrown"])
def test_what_reaches_in_from_outside_hides_a_part_of_an_animal_and_is_not_in_its_mask(
    photographs, tmp_path, name
) -> None:
    image, mask = draw_person()
    image[60:70, 84:104] = SKIN  # a bare arm
    mask[-10:] = 0  # only people whom the frame does not cut are pasted
    write_image(tmp_path / "people/masks/a.png", mask)
    write_image(tmp_path / "people/images/a.png", image)
    write_image(tmp_path / "cats/images/a.png", np.where(mask[..., None], SHIRT, WALL).astype(np.uint8))
    write_image(tmp_path / "cats/masks/a.png", mask)
    sampler = SceneSampler([tmp_path / "cats", tmp_path / "people"], [tmp_path / "walls"], [1, 1e-9])
    hidden = []
    for plain, body, frame, mask in render_pairs(Photographs(sampler, ["cat", "person"]), name):
        assert not (mask & ~body).any()
        is_covered = np.abs(frame - plain).max(2) > 130
        assert not (cv2.erode(is_covered.view(np.uint8), np.ones((3, 3))) & mask).any()
        hidden.append((body & ~mask).any())
    assert np.mean(hidden) > 0.5


def test_the_shadow_between_two_wheels_moves_with_the_car_and_is_not_in_its_mask(photographs, tmp_path) -> None:
    mask = np.zeros((128, 128), np.uint8)
    mask[50:80, 24:104] = mask[80:94, 28:40] = mask[80:94, 88:100] = 255
    write_image(tmp_path / "cars/images/a.png", np.where(mask[..., None], SHIRT, WALL).astype(np.uint8))
    write_image(tmp_path / "cars/masks/a.png", mask)
    cars = Photographs(SceneSampler([tmp_path / "cars"], [tmp_path / "walls"], [1]), ["car"])
    is_dark = []
    for seed in range(30):
        scene = compose_still(cars, np.random.default_rng(seed), SIZE)
        frame, labels = scene.render()
        x, y, width, height = cv2.boundingRect(labels)
        below = y + height * 7 // 8, x + width // 2
        assert not labels[below]
        assert {sprite.owner for sprite in scene.sprites} == {0}
        is_dark.append(frame[below].max() < 0.8 * WALL[0])
    assert 0.15 < np.mean(is_dark) < 0.8


def test_on_a_slide_only_the_speaker_is_an_object_and_moves(photographs) -> None:
    compose_only_slides()
    for seed in range(10):
        rng = np.random.default_rng(seed)
        slide = compose(photographs, rng, (192, 128))
        frame, labels = slide.render()
        is_near = cv2.dilate(labels, np.ones((41, 41), np.uint8)) > 0
        is_changed = (render_next_frame(rng, slide, {0}) != frame).any(2)
        assert slide.kinds == ["person"]
        assert 0 < labels.mean() < 0.2
        assert is_changed[is_near].any()
        assert not is_changed[~is_near].any()


def test_a_companion_is_a_second_object_that_mostly_moves_with_the_leading_one(photographs) -> None:
    compose_only_pairs()
    pairs = [compose(photographs, np.random.default_rng(seed), SIZE) for seed in range(12)]
    pairs = [pair for pair in pairs if pair.companion is not None]
    assert np.mean([pair.companion + 1 in pair.render()[1] for pair in pairs]) > 0.7
    rng = np.random.default_rng(0)
    draws = [(pair, choose_moving(rng, pair)) for pair in pairs * 40]
    assert np.mean([pair.companion in moving for pair, moving in draws if pair.lead in moving]) > 0.65
