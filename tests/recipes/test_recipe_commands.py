"""The commands of the recipes refuse bad input as those of `isomer` do."""

import runpy
import sys
from importlib.util import find_spec

import numpy as np
import pytest


def run_refused(name, words, monkeypatch, capsys):
    """Run a recipe that has to end with exit code 2, and return its one line."""
    monkeypatch.setattr(sys, "argv", [name, *words.split()])
    with pytest.raises(SystemExit) as ended:
        runpy.run_path(find_spec(name).origin, run_name="__main__")
    (line,) = capsys.readouterr().err.splitlines()
    assert ended.value.code == 2
    return line


@pytest.mark.parametrize(
    ("module", "words"),
    [
        ("detail.train", "out.safetensors --images missing"),
        ("dinov2", "missing out.onnx"),
        ("raft", "missing out.onnx"),
        ("detr", "missing/out.onnx"),
    ],
)
def test_a_missing_path_gets_one_line(module, words, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    assert "missing" in run_refused(f"recipes.{module}", words, monkeypatch, capsys)
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize("is_damaged", [True, False])
def test_wrong_weights_get_one_line(is_damaged, tmp_path, monkeypatch, capsys):
    content = pytest.importorskip("safetensors.numpy").save({"other": np.zeros(3, np.float32)})
    (tmp_path / "wrong").write_bytes(content[:-1] if is_damaged else content)
    monkeypatch.chdir(tmp_path)
    line = run_refused("recipes.dinov2", "wrong out.onnx", monkeypatch, capsys)
    assert line.startswith("wrong: not readable" if is_damaged else "wrong: tensor '")
    assert [path.name for path in tmp_path.iterdir()] == ["wrong"]
