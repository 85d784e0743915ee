"""A click selects a thing in its frame, and the tracker carries it through the shot. These tests run SAM 2."""

from itertools import islice

import flawed_results
import numpy as np
import pytest
from drawn_objects import BLUE, HEIGHT, RED, WIDTH, MovingBox, render_boxes
from flawed_results import ON_PAW, ON_SHADOW, PAW, SHADOW, WITH_SHADOW, WITHOUT_PAW, open_flawed_session, store_labels

from isomer import Session
from isomer.errors import InputError
from isomer.masks import iou
from isomer.media.annotations.rle import encode_rle
from isomer.objects.corrections import Correction

COUNT = 5
BOXES = [MovingBox(RED, (90, 110), lambda n: (20 + 2 * n, 40)), MovingBox(BLUE, (80, 90), lambda n: (200 - n, 70))]
FRAMES, TRUTH = zip(*render_boxes(BOXES, COUNT), strict=True)
IMAGES = [frame.image for frame in FRAMES]
ON_RED, ON_BLUE = (70, 120), (240, 115)

pytestmark = pytest.mark.usefixtures("shared_features")


def open_session(labels, cuts=()):
    return Session(IMAGES, store_labels(labels, cuts))


def worst(masks, *ids):
    return min(iou(mask, np.isin(truth, ids)) for mask, truth in zip(masks, TRUTH, strict=True))


def share_one_id():
    return open_session([np.minimum(truth, 1) for truth in TRUTH])


def test_frames_in_memory_a_click_and_masks():
    with Session(IMAGES) as session:
        assert iou(session.click(2, *ON_BLUE), TRUTH[2] == 2) > 0.9
        assert not session.mask(0).any()
        assert session.pending == COUNT
        assert list(session.track()) == [3, 1, 4, 0]
        assert worst(session.masks(), 2) > 0.9
        assert [(obj.id, obj.frames) for obj in session.results.objects.objects] == [(1, COUNT)]


def test_the_points_of_one_correction_add_one_object_and_each_thing_is_tracked_once():
    points = tuple((x / WIDTH, y / HEIGHT) for x, y in (ON_RED, (60, 100), ON_BLUE, (230, 100)))
    with Session(IMAGES) as session:
        assert session.add(Correction(0, add=points)) == 1
        assert [obj.id for obj in session.results.objects.objects] == [1]
        assert iou(session.mask(0), TRUTH[0] > 0) > 0.9
        assert session.pending == 2 * COUNT


def test_a_click_on_a_missing_part_completes_the_object_and_leaves_the_other():
    labels = [truth.copy() for truth in TRUTH]
    for frame_labels in labels:
        frame_labels[100:, :150] = 0
    session = open_session(labels)
    session.click(0, *ON_RED)
    assert worst(session.masks(1), 1) > 0.9
    assert worst(session.masks(2), 2) == 1


@pytest.mark.heavy
def test_a_click_splits_objects_that_share_an_id():
    session = share_one_id()
    assert session.select(0, ON_BLUE[0] / WIDTH, ON_BLUE[1] / HEIGHT) == 2
    assert worst(session.masks(2), 2) > 0.9
    assert worst(session.masks(1), 1) > 0.99


@pytest.mark.heavy
def test_a_click_removes_one_of_two_objects_that_share_an_id_and_undo_restores_it():
    session = share_one_id()
    session.click(0, *ON_BLUE, remove=True)
    assert worst(session.masks(), 1) > 0.9
    assert session.undo()
    assert worst(session.masks(), 1, 2) == 1
    assert not session.undo()
    assert session.redo()
    assert worst(session.masks(), 1) > 0.9


@pytest.mark.heavy
def test_a_click_drops_a_whole_object_from_its_shot_only():
    session = open_session(TRUTH, cuts=[3])
    session.click(1, *ON_BLUE, remove=True)
    for position, mask in enumerate(session.masks()):
        np.testing.assert_array_equal(mask, TRUTH[position] == 1 if position < 3 else TRUTH[position] > 0)


def test_a_click_to_remove_on_the_background_changes_nothing():
    session = open_session(TRUTH)
    with pytest.warns(UserWarning, match="changes nothing"):
        session.click(1, 160, 10, remove=True)
    assert worst(session.masks(), 1, 2) == 1


@pytest.mark.heavy
def test_interrupted_tracking_is_finished_after_another_click_and_by_another_session():
    with Session(IMAGES) as session:
        session.click(0, *ON_RED)
        assert list(islice(session.track(), 2)) == [1, 2]
        session.click(0, *ON_BLUE)
        later = Session(IMAGES, session.results)
        assert worst(later.masks(1), 1) > 0.9
        assert worst(later.masks(2), 2) > 0.9
        assert later.pending == 0


def test_a_click_removes_what_lies_in_front_of_an_object():
    [(frame, truth)] = render_boxes([BOXES[0], MovingBox((150, 30, 90), (30, 30), lambda n: (50, 80))], 1)
    with Session([frame.image]) as session:
        session.add(Correction(0, mask=dict(encode_rle(np.minimum(truth, 1)))))
        mask = session.click(0, 65, 95, remove=True)
    assert mask[truth == 2].mean() < 0.13  # a rim of one pixel, which the edges of an output settle
    assert mask[truth == 1].mean() > 0.9


def test_a_loose_box_selects_a_flat_thing_and_not_its_surroundings():
    image = np.random.default_rng(0).integers(40, 90, (128, 192, 3), np.uint8)
    image[40:80, 18:58] = 220, 180, 60
    with Session([image]) as session:
        session.add(Correction(0, box=(0.05, 0.25, 0.3, 0.45)))
        assert iou(session.mask(0), image[..., 0] == 220) > 0.8


def test_a_painted_mask_stays_as_it_is_and_is_tracked():
    painted = TRUTH[0] == 1
    painted[60:63, 30:33] = False
    with Session(IMAGES) as session:
        session.add(Correction(0, mask=dict(encode_rle(painted.view(np.uint8)))))
        masks = list(session.masks())
    np.testing.assert_array_equal(masks[0], painted)
    assert worst(masks, 1) > 0.9


@pytest.mark.parametrize(
    ("act", "message"),
    [
        (lambda: Session(iter(IMAGES)), "cannot be read again"),
        (lambda: Session([]), "frames: none"),
        (lambda: Session([IMAGES[0][..., 0]]), "pass RGB images"),
        (lambda: Session([IMAGES[0], IMAGES[1][:50]]), "pass one size"),
        (lambda: Session(IMAGES).click(COUNT, 1, 1), "use one of 0 to 4"),
        (lambda: Session(IMAGES).click(0, WIDTH, 1), "outside the frame"),
        (lambda: Session(IMAGES).click(0, 20.5, 30.5), "pixels as integers"),
    ],
)
def test_bad_input_is_refused(act, message):
    with pytest.raises(InputError, match=message):
        act()


def test_a_click_on_a_missing_part_adds_nothing_on_the_far_side_of_the_object():
    columns = np.arange(WIDTH)
    with open_session([(truth == 1) * np.uint8(abs(columns - 68) < 20) for truth in TRUTH]) as session:
        mask = session.click(2, 32, 95)
    assert mask[(TRUTH[2] == 1) & (columns < 68)].mean() > 0.95
    assert not mask[:, 100:].any()


@pytest.mark.parametrize(
    ("frame", "point", "remove"),
    [(3, ON_PAW, False), pytest.param(5, ON_SHADOW, True, marks=pytest.mark.heavy)],
    ids=["a missing paw", "a shadow"],
)
def test_a_click_mends_a_flaw_in_all_its_frames_and_harms_no_other(frame, point, remove):
    thing, flawed = (SHADOW, WITH_SHADOW) if remove else (PAW, WITHOUT_PAW)
    right = np.where(thing == flawed_results.TRUTH, not remove, flawed_results.LABELS > 0)
    with open_flawed_session() as session:
        before = (np.array(list(session.masks())) != right).sum((1, 2))
        session.click(frame, *point, remove=remove)
        after = (np.array(list(session.masks())) != right).sum((1, 2))
    assert (after[flawed] < 0.25 * before[flawed]).all(), after
    assert (np.delete(after, flawed) < 0.05 * before.max()).all(), after
