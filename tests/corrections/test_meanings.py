"""In doubt, a click or a box takes less."""

import numpy as np
import pytest
from drawn_objects import BLUE, HEIGHT, RED, WIDTH, MovingBox, render_boxes
from flawed_results import ON_SHADOW, save_flawed_project, store_labels

from isomer import Session
from isomer.corrections.flaws import FlawSearch, Proposal, Traits
from isomer.corrections.layers import Layers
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


def rank_proposals(shown, point, adds, proposals, brightness=0, unsure=False):
    """Return the first flaw, given masks with whether they are regions of one color, and with their `edge`."""
    image = np.dstack([np.full(shown.shape, brightness, np.uint8)] * 3)
    results = store_labels([np.uint8(shown)])
    results.store_frame(0, np.uint8(shown * np.where(unsure, 180, 255)), None, np.uint8(shown))
    search = FlawSearch(image, Layers(results, 0), point, adds)
    plain = Traits(*[0] * len(Traits._fields))
    return search.rank([Proposal(mask, plain._replace(edge=edge), is_color) for mask, is_color, edge in proposals])[0]


def draw_boxes(*boxes):
    mask = np.zeros((100, 200), bool)
    for x, y, width, height in boxes:
        mask[y : y + height, x : x + width] = True
    return mask


def test_a_region_of_the_clicked_color_does_not_leak_into_a_twig():
    body, arm, twig = (0, 0, 60, 100), (60, 50, 60, 30), (100, 5, 2, 45)
    proposals = [(draw_boxes(arm, twig), True, 1), *[(draw_boxes(arm), False, 0)] * 3]
    flaw = rank_proposals(draw_boxes(body), (0.45, 0.65), True, proposals)
    assert flaw[draw_boxes(arm)].mean() > 0.95
    assert flaw[draw_boxes(twig)].mean() < 0.1


@pytest.mark.parametrize(
    ("width", "contrast", "loses_end"), [(10, 0, True), (10, 120, False), (40, 0, False)], ids=["post", "gap", "block"]
)
def test_a_thin_flaw_goes_on_to_its_end_although_few_proposals_do(width, contrast, loses_end):
    body, middle, end = (0, 0, 90, 100), (90, 0, width, 60), (90, 60, width, 30)
    proposals = [*[(draw_boxes(middle), False, 0)] * 3, (draw_boxes(middle, end, (70, 0, 20, 90)), False, 0)]
    point = (90 + width / 2) / 200, 0.3
    flaw = rank_proposals(draw_boxes(body, middle, end), point, False, proposals, contrast * draw_boxes(end))
    assert flaw[draw_boxes(end)].mean() == pytest.approx(int(loses_end), abs=0.2)
    assert flaw[:, :88].sum() == 0


@pytest.mark.parametrize(("hand", "loses_arm"), [([(130, 20, 30, 60)], False), ([], True)], ids=["hand", "no hand"])
def test_in_doubt_a_removal_cuts_nothing_off(hand, loses_arm):
    body, arm, gap = (0, 0, 90, 100), (90, 30, 40, 16), (90, 46, 40, 30)
    proposals = [*[(draw_boxes(arm, gap), False, 0)] * 3, (draw_boxes(gap), False, 0)]
    flaw = rank_proposals(draw_boxes(body, arm, gap, *hand), (0.55, 0.55), False, proposals)
    assert flaw[draw_boxes(gap)].mean() > 0.7
    assert flaw[draw_boxes(arm)].mean() == pytest.approx(int(loses_arm), abs=0.2)


@pytest.mark.parametrize("is_unsure", [True, False])
def test_a_removal_spares_what_the_tracker_is_surer_of_than_of_the_clicked_gap(is_unsure):
    body, leg, gap = (0, 0, 90, 100), (90, 30, 40, 16), (90, 46, 40, 30)
    proposals = [*[(draw_boxes(leg, gap), False, 0)] * 5, (draw_boxes(gap), False, 0)]
    unsure = draw_boxes(gap) & is_unsure
    flaw = rank_proposals(draw_boxes(body, leg, gap), (0.55, 0.55), False, proposals, unsure=unsure)
    assert flaw[draw_boxes(gap)].mean() > 0.7
    assert flaw[draw_boxes(leg)].mean() == pytest.approx(int(not is_unsure), abs=0.25)


def test_a_click_on_what_a_correction_has_added_takes_back_only_that():
    """The post has the color of the person's leg."""
    boxes = [(RED, (100, 70), 20, 20), (BLUE, (30, 70), 90, 90), (BLUE, (40, 70), 120, 90)]
    moving = [MovingBox(color, size, lambda n, x=x, y=y: (x + 2 * n, y)) for color, size, x, y in boxes]
    frames, truth = zip(*render_boxes(moving, 3), strict=True)
    session = Session([frame.image for frame in frames], store_labels([np.uint8(np.isin(t, (1, 2))) for t in truth]))
    session.click(1, 140, 125)
    assert np.array(list(session.masks()))[np.equal(truth, 3)].mean() > 0.9
    session.click(1, 140, 125, remove=True)
    masks = np.array(list(session.masks()))
    assert masks[np.equal(truth, 3)].mean() < 0.1
    assert masks[np.equal(truth, 2)].mean() > 0.8


def test_a_click_removes_all_of_a_thing_apart_although_the_mask_lacks_its_middle():
    """It is like a goal without its net. One post has the ID of the person, and the rest another one."""
    body, goal = MovingBox(RED, (70, 150), lambda n: (20, 10 + 3 * n)), MovingBox(BLUE, (100, 100), lambda n: (170, 50))
    frames, truth = zip(*render_boxes([body, goal], 3), strict=True)
    labels = np.array(truth, np.uint8)
    labels[:, 50:150, 170:194] = 1
    labels[:, 62:122, 194:258] = 0
    session = Session([frame.image for frame in frames], store_labels(list(labels)), detail=0)
    session.click(1, 184, 132, remove=True)
    np.testing.assert_array_equal(list(session.masks()), np.equal(truth, 1))
