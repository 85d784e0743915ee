from __future__ import annotations

import numpy as np
import pytest

from isomer.errors import MissingPackageError
from isomer.flow.correspondence import Correspondence
from isomer.stream.second_opinion import add_logits, follow_logits, load_appearance_network


def test_missing_runtime_error_names_the_package_to_install(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("isomer.runtime.devices.find_spec", lambda name: None)
    monkeypatch.setattr("isomer.errors.find_spec", lambda name: None)
    with pytest.raises(MissingPackageError, match=r"the network appearance: needs openvino; .*pip install"):
        load_appearance_network()


def test_appearance_is_warped_along_the_flow() -> None:
    logits = np.indices((20, 32), np.float32)[1]
    flow = np.full((40, 64, 2), (8, -4), np.float32)  # 4 cells to the right and 2 up
    moved = follow_logits(logits, Correspondence(flow, np.full((40, 64), 0.5, np.float32)))
    np.testing.assert_allclose(moved[:, :-4], logits[:, 4:] / 2)


def test_logits_change_only_uncertain_pixels() -> None:
    probability = np.array([[0.5, 0.5, 0.98, 0.02]], np.float32)
    corrected = add_logits(probability, np.array([[3, -3, -3, 3]], np.float32))
    assert (corrected > 0.5).tolist() == [[True, False, True, False]]
    np.testing.assert_allclose(add_logits(probability, np.zeros((1, 4), np.float32)), probability, atol=0.01)


def test_logits_make_no_object_of_an_empty_map() -> None:
    logits = np.full((1, 2), 10, np.float32)
    assert add_logits(np.array([[0.01, 0.02]], np.float32), logits).max() < 0.1
    assert add_logits(np.array([[0.01, 0.4]], np.float32), logits).min() > 0.5
