"""A click changes only the object under it, and warns if it changes nothing."""

import numpy as np
import pytest
from drawn_objects import BLUE, HEIGHT, RED, WIDTH, MovingBox, render_boxes
from flawed_results import store_labels

from isomer import Session
from isomer.cli.main import main
from isomer.masks import iou
from isomer.media.annotations.rle import encode_rle
from isomer.media.images.files import write_image
from isomer.objects.corrections import Correction, Stroke

COUNT, GREEN = 4, (40, 190, 60)
LARGE, OTHER = MovingBox(RED, (120, 140), lambda n: (20, 20)), MovingBox(BLUE, (90, 140), lambda n: (210, 20))
SMALL = MovingBox(GREEN, (14, 14), lambda n: (140, 80))  # it touches the large one
ON_LARGE, ON_OTHER, ON_SMALL = (80, 90), (255, 90), (147, 87)

pytestmark = pytest.mark.usefixtures("color_sam")


def during(frames, color, size, corner):
    return MovingBox(color, size, lambda n: corner if n in frames else None)


def open_session(boxes, ids, certainty=255):
    """Return a session in which the boxes have these IDs, 0 for missing ones, and the true labels."""
    frames, truth = zip(*render_boxes(boxes, COUNT), strict=True)
    results = store_labels(np.array([0, *ids], np.uint8)[np.array(truth)], certainty=certainty)
    return Session([frame.image for frame in frames], results), np.array(truth)


def read_masks(session, object_id=None):
    return np.array(list(session.masks(object_id)))


def test_a_click_on_a_wrong_part_of_one_of_two_objects_leaves_both():
    session, truth = open_session([LARGE, SMALL, OTHER], [1, 1, 2])
    session.click(1, *ON_SMALL, remove=True)
    masks = read_masks(session)
    assert masks[truth == 2].mean() < 0.2
    assert masks[truth == 1].mean() > 0.99
    assert masks[truth == 3].all()


def test_a_click_on_an_object_that_is_missing_for_a_while_gives_it_its_id_back():
    session, truth = open_session(
        [during([0, 1, 2], RED, (120, 140), (20, 20)), during([3], RED, (120, 140), (22, 20))], [1, 0]
    )
    session.click(3, *ON_LARGE)
    assert iou(read_masks(session, 1), truth > 0) > 0.95
    assert session.list_changed_frames(1) == [(3, 3)]


def test_a_click_on_the_larger_half_of_one_object_does_not_remove_it_as_a_whole():
    """Its ID has more than this half, so the tracker has not told the two apart."""
    session, _ = open_session([LARGE, during(range(COUNT), BLUE, (50, 140), (140, 20))], [1, 1])
    session.click(1, *ON_LARGE, remove=True)
    assert not session.results.steps[1].targets[0]["is_whole"]


@pytest.mark.parametrize(("shown", "stays"), [([1], False), ([1, 2], True)], ids=["alone", "beside a flaw"])
def test_a_mask_removes_an_object_that_it_leaves_out_only_if_that_is_its_one_change(shown, stays):
    session, truth = open_session([LARGE, during(range(COUNT), RED, (120, 25), (20, 160)), OTHER], [1, 0, 2])
    session.add(Correction(1, mask=dict(encode_rle(np.isin(truth[1], shown).view(np.uint8)))))
    masks = read_masks(session)
    assert masks[np.isin(truth, shown)].mean() > 0.98
    assert masks[truth == 3].mean() == pytest.approx(int(stays), abs=0.01)


def test_an_erased_leftover_that_is_only_faint_is_followed():
    session, truth = open_session([LARGE, OTHER], [1, 2])
    for position, labels in enumerate(truth):
        values = np.array([0, 255, 90], np.uint8)[labels]
        session.results.store_frame(position, values, None, np.uint8(labels == 1))
    session.add(Correction(1, brush=Stroke(((0.8, 0.3), (0.8, 0.7)), 0.4, erase=True)))
    session.finish()
    maps = np.array(session.results.maps)
    assert maps[truth == 2].mean() < 10
    assert (maps[truth == 1] == 255).all()


def test_a_click_on_the_outline_of_one_of_two_objects_does_not_remove_it():
    session, truth = open_session([LARGE, OTHER], [1, 2])
    session.click(1, 22, 90, remove=True)
    masks = read_masks(session)
    assert masks[truth == 1].mean() > 0.9
    assert masks[truth == 2].all()


def test_removing_an_object_leaves_a_small_one_that_touches_it():
    session, truth = open_session([OTHER, during(range(COUNT), GREEN, (10, 10), (200, 80)), LARGE], [1, 2, 3])
    session.click(1, *ON_OTHER, remove=True)
    masks = read_masks(session)
    assert not masks[truth == 1].any()
    assert masks[truth == 2].mean() > 0.85


@pytest.mark.parametrize("is_tracked", [True, False])
def test_a_selected_object_is_removed_whole_from_another_frame(is_tracked):
    session, truth = open_session([LARGE, OTHER], [1, 1])
    session.select(0, ON_OTHER[0] / WIDTH, ON_OTHER[1] / HEIGHT)
    if is_tracked:
        session.finish()
    session.click(2, *ON_OTHER, remove=True)
    np.testing.assert_array_equal(read_masks(session), truth == 1)


def test_a_click_to_add_takes_nothing_away_from_an_uncertain_object():
    ear, missing = during(range(COUNT), GREEN, (30, 30), (140, 20)), during(range(COUNT), RED, (120, 25), (20, 160))
    session, truth = open_session([LARGE, ear, missing], [1, 1, 0], certainty=170)
    before = read_masks(session)
    session.click(1, 80, 172)
    masks = read_masks(session)
    assert masks[before].all()
    assert masks[truth == 3].mean() > 0.9


@pytest.mark.parametrize("logit", [1.5, 8])
def test_a_click_on_a_foot_does_not_take_the_bush_beside_it(color_sam, logit):
    def with_the_bush(features, points=(), decode=color_sam.decode):
        *others, touching = decode(features, points)
        logits = np.where(features.fine == features.fine[features.fine > 0][-1], logit, 8)  # the foot is lowest
        return [*others, touching._replace(logits=np.where(touching.logits > 0, logits, -8).astype(np.float32))]

    color_sam.decode = with_the_bush
    body, foot = during(range(COUNT), RED, (60, 120), (60, 20)), during(range(COUNT), BLUE, (26, 26), (94, 140))
    session, truth = open_session([body, foot, during(range(COUNT), GREEN, (150, 100), (120, 55))], [1, 0, 0])
    session.click(0, 105, 155)
    mask = session.mask(0)
    assert mask[truth[0] == 2].mean() > 0.8
    assert mask[truth[0] == 3].mean() < 0.05


def test_a_first_click_does_not_take_a_poor_mask_of_the_whole_frame(color_sam):
    def with_the_frame(features, points=(), decode=color_sam.decode):
        *others, last = decode(features, points)
        return [*others, last._replace(logits=np.full_like(last.logits, 2), quality=0.1)]

    color_sam.decode = with_the_frame
    session, truth = open_session([during(range(COUNT), RED, (30, 30), (140, 80))], [0])
    assert iou(session.click(0, 155, 95), truth[0] == 1) > 0.8


def test_a_click_to_add_does_not_take_over_another_object():
    turning = during([0, 1], BLUE, (90, 140), (210, 20)), during([2, 3], RED, (90, 140), (210, 20))
    session, truth = open_session([LARGE, *turning, during(range(COUNT), RED, (120, 25), (20, 160))], [1, 2, 2, 0])
    session.click(0, 80, 172)
    np.testing.assert_array_equal(read_masks(session, 2), np.isin(truth, (2, 3)))


def test_a_removed_part_that_the_tracker_confuses_with_the_whole_leaves_it():
    turning = during([0, 1], RED, (50, 60), (90, 60)), during([2, 3], GREEN, (50, 60), (90, 60))
    session, truth = open_session([*turning, SMALL], [1, 1, 1])
    session.click(0, *ON_SMALL, remove=True)
    masks = read_masks(session)
    assert masks[:2][truth[:2] == 3].mean() < 0.2
    assert masks[np.isin(truth, (1, 2))].mean() > 0.99


def test_an_added_part_that_the_tracker_confuses_with_the_background_adds_little():
    body, paw = during(range(COUNT), RED, (30, 30), (140, 80)), during(range(COUNT), RED, (30, 12), (140, 110))
    session, truth = open_session([during([2, 3], RED, (300, 180), (10, 6)), body, paw], [0, 1, 0])
    session.click(0, 155, 116)
    masks = read_masks(session)
    assert masks[:2][truth[:2] == 3].mean() > 0.8
    assert masks[truth == 1].mean() < 0.03


@pytest.mark.parametrize("object_id", [1, 2], ids=["as a part", "as a new object"])
def test_a_large_added_part_is_not_followed_into_scenery_that_slides_in(object_id):
    body, wing = during(range(COUNT), RED, (30, 30), (140, 80)), during([0], GREEN, (30, 24), (140, 110))
    shore = [during([n], GREEN, (width, 60), (WIDTH - width, 0)) for n, width in ((1, 20), (2, 50), (3, 120))]
    session, truth = open_session([body, wing, *shore], [1, 0, 0, 0, 0])
    session.click(0, 155, 122, object_id=object_id)
    masks = read_masks(session)
    assert masks[0][truth[0] == 2].mean() > 0.8
    np.testing.assert_array_equal(masks[2:], truth[2:] == 1)


def test_a_thing_that_grows_is_followed():
    sides, body = (30, 40, 50, 66), during(range(COUNT), RED, (70, 70), (20, 60))
    growing = [during([n], BLUE, (side, side), (240 - side // 2, 90 - side // 2)) for n, side in enumerate(sides)]
    session, truth = open_session([body, *growing], [1, 2, 2, 2, 2])
    session.click(0, 240, 90, remove=True)
    assert iou(read_masks(session), truth == 1) > 0.99


@pytest.mark.parametrize(
    ("point", "options", "reason"),
    [
        (ON_OTHER, {"remove": True}, "no object is at its point"),
        (ON_LARGE, {"remove": True, "object_id": 2}, "object 2 is not at its point"),
        (ON_LARGE, {}, "an object already has its point"),
    ],
)
def test_a_click_that_changes_nothing_says_why_at_once(point, options, reason):
    session, truth = open_session([LARGE], [1])
    with pytest.warns(UserWarning, match=f"frame 1: the click changes nothing, because {reason}"):
        session.click(1, *point, **options)
    np.testing.assert_array_equal(read_masks(session), truth > 0)


def test_the_command_gives_the_warning(tmp_path, color_network):
    for frame, _ in render_boxes([OTHER], 2):
        write_image(tmp_path / "clip" / f"{frame.name}.png", frame.image)
    with pytest.warns(UserWarning, match="frame 1: the click changes nothing"):
        assert main(["correct", str(tmp_path / "clip"), "--remove", "80,90@1", "-q"]) == 0
