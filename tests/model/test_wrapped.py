"""Checkpoints in the published layout, with the wrappers and prefixes of training code."""

from pathlib import Path
from typing import Any

import numpy as np
import pytest
import torch

from isomer.errors import InputError
from isomer.model.checkpoint import load_checkpoint
from isomer.model.config import IsomerConfig
from isomer.model.network import Isomer
from isomer.model.zoo import create_model

type State = dict[str, torch.Tensor]


@pytest.fixture(scope="module")
def state() -> State:
    torch.manual_seed(0)
    return Isomer(IsomerConfig("mit_b0", "published", head_width=16)).state_dict()


def add_prefix(prefix: str, state: State) -> State:
    return {prefix + name: tensor for name, tensor in state.items()}


def assert_loads(path: Path, state: State) -> None:
    loaded = create_model(str(path)).state_dict()
    assert loaded.keys() == state.keys()
    assert all(torch.equal(loaded[name], tensor) for name, tensor in state.items())


@pytest.mark.parametrize(
    ("wrapper", "prefix"),
    [
        ("network", "module."),
        ("state_dict", "model."),
        ("state_dict", "model._orig_mod."),
        ("model", ""),
        ("model_state_dict", "_orig_mod."),
        ("net", "module.module."),
    ],
)
def test_wrappers_and_prefixes_are_removed(wrapper: str, prefix: str, state: State, tmp_path: Path) -> None:
    content: dict[str, Any] = {"epoch": 3, "best": np.float64(0.88), "seen": np.int64(7), "optimizer": {}}
    torch.save(content | {wrapper: add_prefix(prefix, state)}, tmp_path / "a.pth")
    assert_loads(tmp_path / "a.pth", state)


@pytest.mark.heavy
@pytest.mark.parametrize("name", ["a.pth.tar", "a.pt", "a.ckpt", "a.bin", "checkpoint"])
def test_any_suffix_loads(name: str, state: State, tmp_path: Path) -> None:
    torch.save(state, tmp_path / name)
    assert_loads(tmp_path / name, state)


def test_other_tensors_are_ignored(state: State, tmp_path: Path) -> None:
    torch.save({"state_dict": add_prefix("model.", state) | {"loss.weight": torch.ones(2)}}, tmp_path / "a.ckpt")
    assert_loads(tmp_path / "a.ckpt", state)


def test_pickled_objects_are_refused(state: State, tmp_path: Path) -> None:
    torch.save({"network": state, "path": Path("a")}, tmp_path / "a.pth")
    with pytest.raises(InputError, match="contains Python objects, whose loading can run code"):
        load_checkpoint(tmp_path / "a.pth")


def test_error_for_a_training_state_names_its_weights(state: State, tmp_path: Path) -> None:
    torch.save({"config": "{}", "model": state, "average": state}, tmp_path / "last.pt")
    with pytest.raises(InputError, match=r"give last\.safetensors"):
        load_checkpoint(tmp_path / "last.pt")
