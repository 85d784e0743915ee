"""A part that a correction adds belongs to its object, also if the two do not touch."""

import numpy as np
import pytest
from drawn_objects import BLUE, HEIGHT, RED, WIDTH, MovingBox, render_boxes
from flawed_results import store_labels

from isomer import Session
from isomer.objects.corrections import Correction, Stroke

COUNT = 3
PERSON, OTHER, HAND, BALL = 1, 2, 3, 4
BOXES = [
    MovingBox(RED, (80, 140), lambda n: (50 + n, 40)),
    MovingBox(BLUE, (60, 110), lambda n: (170 + n, 70)),
    MovingBox(RED, (22, 24), lambda n: (14 + n, 60)),
    MovingBox((220, 210, 10), (20, 20), lambda n: (290, 6)),
]
FRAMES, TRUTH = zip(*render_boxes(BOXES, COUNT), strict=True)
ON_PERSON, ON_OTHER, ON_HAND, ON_BALL = (
    (x / WIDTH, y / HEIGHT) for x, y in [(90, 110), (200, 125), (26, 72), (300, 16)]
)
CLICK, STROKE = Correction(1, add=(ON_HAND,)), Correction(1, brush=Stroke((ON_HAND,), 0.085))

pytestmark = pytest.mark.usefixtures("color_sam")


def open_session(other_id=OTHER):
    labels = [np.uint8([0, PERSON, other_id, 0, 0])[truth] for truth in TRUTH]
    return Session([frame.image for frame in FRAMES], store_labels(labels), detail=0)


def list_things(session, object_id=None):
    """Return the things that an object has in all frames."""
    masks = np.array(list(session.masks(object_id)))
    return [thing for thing in (PERSON, OTHER, HAND, BALL) if masks[np.equal(TRUTH, thing)].mean() > 0.8]


def test_a_hand_beside_a_person_gets_their_id_and_a_thing_far_away_a_new_one():
    session = open_session()
    assert [session.add(each) for each in (CLICK, Correction(1, add=(ON_BALL,)))] == [PERSON, 3]
    assert [list_things(session, object_id) for object_id in (PERSON, 3)] == [[PERSON, HAND], [BALL]]


def test_what_is_covered_beside_a_person_is_not_shown_with_them():
    assert open_session().add(Correction(1, add=(ON_HAND,), for_cover=True)) == 3


@pytest.mark.parametrize("correction", [CLICK, STROKE], ids=["click", "stroke"])
@pytest.mark.parametrize("other_id", [OTHER, PERSON], ids=["own ID", "shared ID"])
@pytest.mark.parametrize(("point", "things"), [(ON_PERSON, [PERSON, HAND]), (ON_OTHER, [OTHER])])
def test_selecting_somebody_takes_their_added_hand_and_no_other(correction, other_id, point, things):
    session = open_session(other_id)
    session.add(correction)
    assert list_things(session, session.select(0, *point)) == things


def test_removing_a_person_takes_their_added_hand():
    session = open_session()
    session.add(CLICK)
    session.add(Correction(0, remove=(ON_PERSON,)))
    assert list_things(session) == [OTHER]


@pytest.mark.parametrize(("for_cover", "things"), [(False, [PERSON, HAND]), (True, [PERSON])])
@pytest.mark.parametrize("other_id", [OTHER, PERSON], ids=["own ID", "shared ID"])
def test_selecting_somebody_takes_a_hand_that_only_the_second_tracking_misses(other_id, for_cover, things):
    """For a cover it does not, because the hand may be a stranger's."""
    hand = MovingBox((220, 210, 10), (22, 24), lambda n: (14 + n, 60))
    images = [frame.image for frame, _ in render_boxes([*BOXES[:2], hand, BOXES[3]], COUNT)]
    labels = [np.uint8([0, PERSON, other_id, PERSON, PERSON])[truth] for truth in TRUTH]
    session = Session(images, store_labels(labels), detail=0)
    assert (
        list_things(session, session.add(Correction(0, add=(ON_PERSON,), select=True, for_cover=for_cover))) == things
    )
