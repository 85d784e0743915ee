"""Predicted changes remove an object as a whole, and nothing of the others."""

import numpy as np

from isomer._legacy.corrections.region_changes import remove_remainders, remove_whole_regions

LABELS = np.zeros((20, 40), np.uint8)  # objects are apart here, so their IDs do not matter


def test_object_that_mostly_resembles_the_removed_one_is_removed_whole():
    probability, change = np.zeros((20, 40), np.float32), np.zeros((20, 40), np.float32)
    main, other = np.s_[4:12, 4:12], np.s_[4:12, 24:32]
    probability[main] = probability[other] = 0.99
    change[other] = -2.5
    change[4:8, 24:32] = -1.5  # too little for pixels as certain as these
    change[4:7, 4:12] = -3.0  # of the main object, some cells look alike
    logits = np.log(probability / (1 - probability) + 1e-9) + remove_whole_regions(
        change, probability, LABELS, 0.5, lambda _: False
    )
    assert (logits[other] < 0).all()
    assert (logits[main] > 0).all()


def test_weaker_change_removes_an_object_unlike_the_main_one():
    probability, change = np.zeros((20, 40), np.float32), np.zeros((20, 40), np.float32)
    probability[4:12, 4:12] = probability[4:12, 24:32] = 0.99
    change[4:12, 4:12] = change[4:12, 24:32] = -1.6
    is_removed = remove_whole_regions(change, probability, LABELS, 0.5, lambda region: bool(region[5, 25])) < -5
    assert is_removed[4:12, 24:32].all()
    assert not is_removed[:, :20].any()


def test_additions_stay_where_nothing_is_removed():
    probability, change = np.zeros((20, 40), np.float32), np.zeros((20, 40), np.float32)
    probability[4:12, 4:12], change[4:12, 12:16] = 0.9, 3.0
    np.testing.assert_array_equal(remove_whole_regions(change, probability, LABELS, 0.5, lambda _: True), change)


def test_small_remainder_of_a_region_is_removed():
    before = np.zeros((20, 40), np.float32)
    before[4:14, 4:14] = before[4:14, 24:34] = 0.8
    after = before.copy()
    after[4:12, 4:14] = 0.1  # a fifth is left
    after[4:8, 24:34] = 0.1  # six tenths are left
    cleaned = remove_remainders(after, before, LABELS, 0.5, is_corrected=False)
    assert (cleaned[:, :20] < 0.5).all()
    np.testing.assert_array_equal(cleaned[:, 20:], after[:, 20:])
    # In a corrected frame the user may want to keep this part: only tiny regions are removed.
    np.testing.assert_array_equal(remove_remainders(after, before, LABELS, 0.5, is_corrected=True), after)
    after[5:14, 4:14] = after[4, 5:14] = 0.1
    assert (remove_remainders(after, before, LABELS, 0.5, is_corrected=True)[:, :20] < 0.5).all()


def test_removing_one_of_two_touching_objects_keeps_the_other():
    probability, change, labels = np.zeros((20, 40), np.float32), np.zeros((20, 40), np.float32), LABELS.copy()
    main, other = np.s_[4:12, 4:12], np.s_[4:12, 12:20]
    probability[main] = probability[other] = 0.99
    labels[main], labels[other] = 1, 2
    change[other] = -2.5
    is_removed = remove_whole_regions(change, probability, labels, 0.5, lambda _: False) < -5
    assert is_removed[other].all()
    assert not is_removed[main].any()
    after = np.where(labels == 2, 0.1, probability).astype(np.float32)
    after[4:12, 12] = 0.6  # the rest of the other object, which is less of the region of both than of itself
    cleaned = remove_remainders(after, probability, labels, 0.5, is_corrected=False)
    assert (cleaned[other] < 0.5).all()
    np.testing.assert_array_equal(cleaned[main], after[main])
