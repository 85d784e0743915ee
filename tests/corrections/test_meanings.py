"""In doubt, a click or a box takes less."""

import numpy as np
import pytest
from drawn_objects import BLUE, HEIGHT, RED, WIDTH, MovingBox, render_boxes
from flawed_results import ON_SHADOW, save_flawed_project, store_labels

from isomer import Session
from isomer.errors import InputError
from isomer.objects.corrections import Correction
from isomer.pipeline import add_corrections

pytestmark = pytest.mark.usefixtures("color_sam")


def test_a_click_on_the_wall_inside_a_thing_removes_only_the_wall(color_sam):
    """The tracker is sure of the whole thing, and that has an ID of its own."""
    image, labels = np.full((HEIGHT, WIDTH, 3), 200, np.uint8), np.zeros((HEIGHT, WIDTH), np.uint8)
    image[20:170, 20:120], labels[20:170, 20:120] = RED, 1
    image[20:170, 200:240], labels[20:170, 200:240] = BLUE, 2
    image[40:150, 212:228] = 200

    def outline_the_thing(features, points=(), decode=color_sam.decode):
        rows, columns = np.nonzero(features.fine == 4)
        logits = np.full(features.fine.shape, -8, np.float32)
        logits[rows.min() : rows.max() + 1, columns.min() : columns.max() + 1] = 8
        first, part, *wholes = decode(features, points)
        return [first, part, *(each._replace(logits=logits) for each in wholes)]

    color_sam.decode = outline_the_thing
    session = Session([image], store_labels([labels]))
    meanings = session.list_meanings(0, 220 / WIDTH, 0.5, remove=True)
    is_wall = (labels == 2) & (image[..., 0] == 200)
    assert meanings[0][is_wall].mean() > 0.8
    assert meanings[0][(labels == 2) & ~is_wall].mean() < 0.1


def test_a_click_on_a_post_that_has_the_color_of_a_person_leaves_the_person():
    image, labels = np.full((HEIGHT, WIDTH, 3), 200, np.uint8), np.zeros((HEIGHT, WIDTH), np.uint8)
    image[20:170, 100:130], labels[20:170, 100:130] = 40, 1
    image[20:170, 130:140], labels[20:170, 130:140] = 44, 1
    assert Session([image], store_labels([labels])).click(0, 131, 90, remove=True)[labels > 0].mean() > 0.6


@pytest.mark.parametrize(("width", "has_arm"), [(150, True), (96, False)], ids=["around it", "beside it"])
def test_a_box_keeps_a_small_part_that_the_tracker_overlooks_if_it_encloses_that(width, has_arm):
    body, arm = MovingBox(RED, (90, 140), lambda n: (60, 20 + 3 * n)), MovingBox(BLUE, (40, 16), lambda n: (150, 60))
    frames, truth = zip(*render_boxes([body, arm], 3), strict=True)
    session = Session([frame.image for frame in frames], store_labels([np.uint8(each > 0) for each in truth]), detail=0)
    session.add(Correction(0, box=(56 / WIDTH, 0.05, width / WIDTH, 0.9)))
    masks = np.array(list(session.masks()))
    assert masks[np.equal(truth, 1)].mean() > 0.95
    assert masks[np.equal(truth, 2)].mean() == pytest.approx(int(has_arm), abs=0.2)


def test_a_meaning_that_a_new_click_lacks_is_refused(tmp_path):
    path = save_flawed_project(tmp_path)
    stored = path.read_bytes()
    with pytest.raises(InputError, match=r"frame 5: the click has only \d meanings; choose one of them"):
        add_corrections(path, [Correction(5, remove=(ON_SHADOW,), meaning=20)])
    assert path.read_bytes() == stored
