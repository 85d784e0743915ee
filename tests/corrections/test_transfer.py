"""Under other options and in excerpts, a correction is what it has meant, and its click is not read again."""

from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest
from flawed_results import (
    BODY,
    COUNT,
    FRAMES,
    LABELS,
    NEIGHBOR,
    ON_PAW,
    ON_SHADOW,
    PAW,
    SHADOW,
    TRUTH,
    open_flawed_session,
    save_flawed_project,
)

from isomer import Session, segment_video
from isomer.media.annotations.rle import encode_rle
from isomer.media.images.files import read_gray
from isomer.objects.corrections import Correction, Stroke
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.pipeline import add_corrections, find_objects
from isomer.storage import Results

ADD_PAW, REMOVE_SHADOW = Correction(3, add=(ON_PAW,)), Correction(5, remove=(ON_SHADOW,))
REMOVE_NEIGHBOR = Correction(3, remove=((0.64, 0.5),))
ALL = range(COUNT)

pytestmark = pytest.mark.usefixtures("color_sam")


def label(body=1, neighbor=2, paw=0, shadow=0):
    """Return other results' labels, given the ID of each thing."""
    return np.uint8([0, body, neighbor, paw, shadow])[TRUTH]


def transfer(corrections, labels, indices=ALL, chosen=()):
    """Make corrections in the flawed results, and return a session of other ones that has taken them over."""
    stored = open_flawed_session()
    for correction in corrections:
        stored.add(correction)
    stored.finish()
    results, labels = Results(), labels[list(indices)]
    for index, frame_labels in zip(indices, labels, strict=True):
        results.append(FrameTime(index, index / 24), (frame_labels > 0) * np.uint8(255))
    results.set_objects(VideoObjects(objects_in(labels, results.frame_times), results.frame_times, labels), [])
    session = Session([FRAMES[index] for index in indices], results, detail=0)
    for number in range(1, len(corrections) + 1):
        session.take_over(stored.results, number, chosen)
    return session


def list_frames(session, thing, object_id=None):
    """Return the indices of the frames that have a thing; none may have only some of it."""
    indices = [frame.index for frame in session.results.frame_times]
    shares = [mask[TRUTH[n] == thing].mean() for n, mask in zip(indices, session.masks(object_id), strict=True)]
    assert all(share < 0.15 or share > 0.85 for share in shares), shares
    return [index for index, share in zip(indices, shares, strict=True) if share > 0.5]


def test_a_removed_person_stays_removed_as_a_whole_where_the_click_would_take_a_part():
    assert list_frames(transfer([REMOVE_NEIGHBOR], label(body=0)), NEIGHBOR) == []


def test_a_click_that_has_added_a_part_does_not_split_an_object_that_has_it():
    session = transfer([ADD_PAW], label(neighbor=1, paw=1))
    assert [list_frames(session, thing, 1) for thing in (BODY, NEIGHBOR, PAW)] == [[*ALL]] * 3


def test_a_flaw_is_mended_in_further_frames_of_the_other_masks():
    assert list_frames(transfer([REMOVE_SHADOW], label(shadow=1)), SHADOW) == []


def test_a_correction_keeps_its_object_under_another_id():
    session = transfer([replace(ADD_PAW, object_id=NEIGHBOR)], label(body=2, neighbor=1))
    assert [list_frames(session, PAW, object_id) for object_id in (1, 2)] == [[*ALL], []]


@pytest.mark.parametrize("indices", [range(2), range(6, 8), range(0, COUNT, 2)], ids=["before", "after", "stride"])
def test_corrections_reach_into_frames_without_their_own(indices):
    session = transfer([ADD_PAW, REMOVE_SHADOW, replace(REMOVE_NEIGHBOR, start=1, end=6)], LABELS, indices)
    assert (list_frames(session, PAW), list_frames(session, SHADOW)) == ([*indices], [])
    assert list_frames(session, NEIGHBOR) == [index for index in indices if index in (0, 7)]


def test_the_order_of_corrections_stays():
    add_again = Correction(7, add=REMOVE_NEIGHBOR.remove, start=5)
    assert list_frames(transfer([REMOVE_NEIGHBOR, add_again], label(), range(2, 7)), NEIGHBOR) == [5, 6]


def test_a_mask_that_mends_one_object_does_not_remove_the_other_where_nothing_is_to_mend():
    mask = dict(encode_rle(np.isin(TRUTH[2], (BODY, PAW)).view(np.uint8)))
    session = transfer([Correction(2, mask=mask, start=2, end=2)], label(paw=1, shadow=1))
    assert list_frames(session, NEIGHBOR) == [*ALL]
    assert list_frames(session, SHADOW) == [index for index in ALL if index != 2]


@pytest.mark.filterwarnings("ignore:.*changes nothing")
def test_a_stroke_and_an_empty_mask_hold_in_other_masks():
    stroke = Correction(1, brush=Stroke((ON_SHADOW,), 0.13, erase=True), start=1, end=1)
    session = transfer(
        [stroke, Correction(6, mask={"size": [1, 1], "counts": "1"}, start=4)], label(shadow=1), range(6)
    )
    assert (list_frames(session, SHADOW), list_frames(session, NEIGHBOR)) == ([0, 2, 3], [0, 1, 2, 3])


def test_a_box_takes_nothing_from_somebody_who_shares_the_id_in_the_other_masks():
    session = transfer([Correction(4, box=(0.18, 0.13, 0.34, 0.78))], label(neighbor=1, shadow=1))
    assert list_frames(session, NEIGHBOR) == [*ALL]
    assert 4 not in list_frames(session, SHADOW)


def test_the_chosen_object_stays_although_it_was_removed():
    assert list_frames(transfer([REMOVE_NEIGHBOR], label(body=0, neighbor=1), chosen=[1]), NEIGHBOR, 1) == [*ALL]


@pytest.mark.parametrize(
    ("options", "has_neighbor"), [({"start": 5, "smoothing": 0}, False), ({"at": "0.64,0.5@1", "end": 2}, True)]
)
def test_a_run_on_the_video_takes_the_corrections_over(options, has_neighbor, tmp_path, color_network):
    add_corrections(save_flawed_project(tmp_path), [REMOVE_NEIGHBOR])
    [out] = segment_video(tmp_path / "clip", tmp_path / "out", formats=["masks"], edges="map", **options).outputs
    for path in Path(out).glob("*.png"):
        share = (read_gray(path) > 0)[TRUTH[int(path.stem)] == NEIGHBOR].mean()
        assert share > 0.95 if has_neighbor else share < 0.05


def test_a_run_beside_the_frames_of_the_project_says_that_it_lacks_a_correction(tmp_path, color_network):
    project = save_flawed_project(tmp_path)
    find_objects(tmp_path / "clip", VideoOptions(end=3), project, overwrite=True)
    add_corrections(project, [REMOVE_NEIGHBOR])
    with pytest.warns(UserWarning, match="correction 1: its project lacks the frames of this run"):
        segment_video(tmp_path / "clip", tmp_path / "out", formats=["masks"], edges="map", start=6)
