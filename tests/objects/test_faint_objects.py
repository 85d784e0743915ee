"""Traces in the default model's maps become bystanders."""

import numpy as np
import pytest

from isomer.objects.faint_objects import add_all_traces, add_faint_objects, add_twins


@pytest.mark.parametrize(("trace", "side", "is_found"), [(0.01, 60, True), (0.01, 20, False), (0.0001, 60, False)])
def test_a_large_trace_is_a_bystander_and_a_fringe_is_none(trace, side, is_found):
    main, fringe, other = np.s_[40:140, 20:100], np.s_[40:140, 100:140], np.s_[60 : 60 + side, 200 : 200 + side]
    probability = np.zeros((180, 320), np.float32)
    probability[main], probability[fringe], probability[other] = 1, 0.01, trace
    expected = probability >= 0.5
    expected[other] = is_found
    assert np.array_equal(add_faint_objects(probability) >= 0.5, expected)


@pytest.mark.parametrize(("trace", "side"), [(0.003, 60), (0.02, 20)])
def test_hiding_takes_every_bystander_and_small_clear_traces_too(trace, side):
    other = np.s_[60 : 60 + side, 200 : 200 + side]
    probability = np.zeros((180, 320), np.float32)
    probability[40:140, 20:100], probability[other] = 1, trace
    probability[160:162, 120:300] = 0.02  # too thin for an object
    expected = probability >= 0.5
    expected[other] = True
    hidden = add_all_traces(probability) >= 0.5
    assert hidden[other].mean() > 0.95
    assert hidden[40:140, 20:100].all()
    assert not hidden[~expected].any()


def test_a_speck_that_is_shown_does_not_hide_the_trace_around_it():
    probability = np.zeros((180, 320), np.float32)
    probability[40:140, 20:100], probability[60:120, 200:260], probability[80:83, 220:223] = 1, 0.1, 0.6
    assert np.array_equal(add_faint_objects(probability) >= 0.5, probability > 0)


@pytest.mark.parametrize(
    ("looks", "side", "is_added"),
    [((1, 0.2), 80, True), ((0.2, 1), 80, False), ((1, 0.2), 48, False)],
    ids=["a twin", "something else", "far behind"],
)
def test_a_trace_is_a_main_object_too_if_it_is_like_that_in_looks_and_size(looks, side, is_added):
    other = np.s_[48 : 48 + side, 192 : 192 + side]
    probability, features = np.zeros((192, 320), np.float32), np.zeros((12, 20, 2), np.float32)
    probability[48:128, 16:96], probability[other] = 1, 0.01
    features[:, :10], features[:, 10:] = (1, 0), looks
    expected = probability >= 0.5
    expected[other] = is_added
    assert np.array_equal(add_twins(probability, features) >= 0.5, expected)
