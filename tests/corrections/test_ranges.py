"""The range of a correction in a session: as long as its flaw, or as the user limits it; and deleting any of them."""

from dataclasses import replace
from itertools import islice

import numpy as np
import pytest
from flawed_results import (
    BODY,
    COUNT,
    NEIGHBOR,
    ON_PAW,
    ON_SHADOW,
    PAW,
    SHADOW,
    WITH_SHADOW,
    WITHOUT_PAW,
    list_frames_with,
    open_flawed_session,
)
from stand_ins.networks import forbid_tracker

from isomer.errors import InputError
from isomer.objects.corrections import Correction

ADD_PAW, REMOVE_SHADOW = Correction(3, add=(ON_PAW,)), Correction(5, remove=(ON_SHADOW,))
REMOVE_NEIGHBOR = Correction(3, remove=((0.64, 0.5),))
EMPTY = Correction(3, mask={"size": [1, 1], "counts": "1"})

pytestmark = pytest.mark.usefixtures("color_sam")


def correct(*corrections, cuts=()):
    session = open_flawed_session(cuts)
    for correction in corrections:
        session.add(correction)
    session.finish()
    return session


def test_a_correction_lasts_as_long_as_its_flaw():
    session = correct(ADD_PAW, REMOVE_SHADOW)
    assert (list_frames_with(PAW, session.results), list_frames_with(SHADOW, session.results)) == ([*range(COUNT)], [])
    flaws = [[(frames[0], frames[-1])] for frames in (WITHOUT_PAW, WITH_SHADOW)]
    assert [session.list_changed_frames(number) for number in (1, 2)] == flaws


def test_a_correction_ends_at_a_cut_even_if_its_range_goes_on():
    assert correct(replace(ADD_PAW, start=0, end=7), cuts=[2, 5]).list_changed_frames(1) == [(2, 4)]


@pytest.mark.parametrize(
    ("correction", "start", "end", "changed"),
    [
        (ADD_PAW, 3, 3, (3, 3)),
        (ADD_PAW, 2, None, (2, 5)),
        (ADD_PAW, None, 4, (1, 4)),
        (ADD_PAW, 0, 99, (1, 5)),
        (REMOVE_NEIGHBOR, 2, 6, (2, 6)),
        (Correction(3, box=(0.18, 0.13, 0.34, 0.78)), 3, 4, (3, 4)),
        (Correction(3, redraw=True), 2, 4, (2, 4)),
    ],
)
def test_a_range_limits_every_kind_of_correction(correction, start, end, changed):
    assert correct(replace(correction, start=start, end=end)).list_changed_frames(1) == [changed]


@pytest.mark.parametrize(
    ("start", "end", "emptied"), [(None, None, [3]), (1, 6, [1, 2, 3, 4, 5, 6]), (2, None, [2, 3]), (None, 4, [3, 4])]
)
@pytest.mark.parametrize("is_limited_later", [False, True])
def test_an_empty_mask_empties_its_range_also_beyond_a_cut(start, end, emptied, is_limited_later):
    session = correct(REMOVE_SHADOW, EMPTY if is_limited_later else replace(EMPTY, start=start, end=end), cuts=[5])
    session.limit(2, start, end)
    assert [n for n, mask in enumerate(session.masks()) if not mask.any()] == emptied


def test_an_empty_mask_of_one_object_leaves_the_other():
    session = correct(replace(EMPTY, object_id=NEIGHBOR, start=2, end=4))
    assert [list_frames_with(thing, session.results) for thing in (BODY, NEIGHBOR)] == [
        [*range(COUNT)],
        [0, 1, 5, 6, 7],
    ]


@pytest.mark.parametrize("then", [lambda session: None, lambda session: session.limit(1, 0, 7)])
def test_a_correction_is_read_in_its_frame_as_the_earlier_ones_leave_it(then):
    session = open_flawed_session()
    session.add(replace(REMOVE_NEIGHBOR, frame=0))
    session.add(Correction(7, add=REMOVE_NEIGHBOR.remove, start=5))
    then(session)
    session.finish()
    assert list_frames_with(NEIGHBOR, session.results) == [5, 6, 7]


def test_an_addition_waits_for_a_removal_that_makes_its_frame_look_as_if_it_had_lost_an_object():
    session = open_flawed_session()
    session.add(replace(EMPTY, start=0, end=7))
    assert [session.can_read(each) for each in (REMOVE_NEIGHBOR, ADD_PAW, REMOVE_SHADOW)] == [True, False, False]
    assert session.add(Correction(3, add=REMOVE_NEIGHBOR.remove)) == 3  # a new object, as after waiting


def test_a_new_correction_does_not_make_the_one_before_begin_again():
    session = open_flawed_session()
    session.add(REMOVE_NEIGHBOR)
    first = list(islice(session.track(), 4))
    session.add(replace(ADD_PAW, start=3, end=3))
    assert sorted([*first, *session.track()]) == [0, 1, 2, 4, 5, 6, 7]


def test_a_correction_of_one_frame_tracks_nothing(color_sam):
    session = open_flawed_session()
    session.add(replace(ADD_PAW, start=3, end=3))
    color_sam.sought.clear()
    assert (list(session.track()), color_sam.sought, session.pending) == ([], [], 0)


def test_shortening_and_deleting_need_no_network():
    session = correct(ADD_PAW, REMOVE_SHADOW, REMOVE_NEIGHBOR)
    forbid_tracker()
    session.close()
    session.limit(2, 4, 6)
    session.delete(1)
    session.finish()
    assert session.results.corrections == [replace(REMOVE_SHADOW, start=4, end=6), REMOVE_NEIGHBOR]
    frames = [list_frames_with(thing, session.results) for thing in (PAW, SHADOW, NEIGHBOR)]
    assert frames == [[0, 6, 7], [3, 7], []]


@pytest.mark.parametrize("ranges", [[(3, 3), (None, None)], [(2, 4), (3, None)], [(0, 7), (3, 4), (1, 3)]])
def test_a_range_that_is_changed_later_gives_the_maps_of_one_that_was_given_at_once(ranges):
    session = correct(ADD_PAW, REMOVE_SHADOW)
    for start, end in ranges:
        session.limit(1, start, end)
        session.finish()
    expected = correct(replace(ADD_PAW, start=start, end=end), REMOVE_SHADOW)
    np.testing.assert_array_equal(session.results.maps, expected.results.maps)
    assert session.results.objects.objects == expected.results.objects.objects


def test_an_object_has_the_frames_that_a_limited_or_deleted_removal_gives_back():
    session = correct(REMOVE_NEIGHBOR, ADD_PAW)
    assert [obj.id for obj in session.results.objects.objects] == [1]
    session.limit(1, 2, 4)
    assert [obj.spans for obj in session.results.objects.objects] == [((0, 7),), ((0, 1), (5, 7))]
    session.delete(1)
    assert [obj.frames for obj in session.results.objects.objects] == [COUNT, COUNT]


def test_a_deleted_correction_cannot_be_restored_and_leaves_no_trace(tmp_path):
    session = correct(ADD_PAW, REMOVE_SHADOW)
    session.delete(1)
    assert not session.redo()
    session.results.save(tmp_path / "deleted.zip")
    correct(REMOVE_SHADOW).results.save(tmp_path / "without.zip")
    assert (tmp_path / "deleted.zip").read_bytes() == (tmp_path / "without.zip").read_bytes()


def test_a_selection_does_not_restore_an_undone_click_at_the_same_point():
    session = correct(ADD_PAW)
    lists = [], [replace(ADD_PAW, select=True)], [ADD_PAW]
    assert [session.keep_only(corrections) for corrections in lists] == [[], [1], []]


def test_corrections_that_are_moved_or_get_one_before_them_are_not_read_again():
    add_again = Correction(7, add=REMOVE_NEIGHBOR.remove, start=5)
    session = correct(REMOVE_NEIGHBOR, add_again)
    assert session.keep_only([add_again, REMOVE_NEIGHBOR]) == []
    assert list_frames_with(NEIGHBOR, session.results) == []
    assert session.keep_only([REMOVE_SHADOW, REMOVE_NEIGHBOR, add_again]) == [1]
    session.insert(1, REMOVE_SHADOW)
    session.finish()

    # The kept patches were followed in frames that still had the shadow, so a pixel of their seams may differ.
    maps, expected = (each.results.maps for each in (session, correct(REMOVE_SHADOW, REMOVE_NEIGHBOR, add_again)))
    np.testing.assert_allclose(np.array(maps, int), np.array(expected, int), atol=8)


@pytest.mark.parametrize(
    ("act", "message"),
    [
        (lambda session: session.add(replace(ADD_PAW, start=4)), "outside the correction's start and end"),
        (lambda session: session.add(replace(ADD_PAW, start=5, end=1)), "outside the correction's start and end"),
        (lambda session: session.limit(1, 0, 2), "correction 1: its range must include its frame, 3"),
        (lambda session: session.limit(2, 0, 5), "correction 2: no such correction; use 1"),
        (lambda session: session.delete(0), "correction 0: no such correction"),
        (lambda session: session.delete(-1), "correction -1: no such correction"),
        (lambda session: session.list_changed_frames(0), "correction 0: no such correction"),
        (lambda session: session.list_changed_frames(2), "correction 2: no such correction"),
    ],
)
def test_bad_input_is_refused_and_changes_nothing(act, message):
    kept = replace(ADD_PAW, start=3, end=3)
    session = correct(kept)
    with pytest.raises(InputError, match=message):
        act(session)
    assert (session.results.corrections, session.list_changed_frames(1)) == ([kept], [(3, 3)])
