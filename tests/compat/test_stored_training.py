"""Checkpoints and training states of releases. `expected.json` has the logits and the weights after the next step."""

import json
import lzma
import shutil
from pathlib import Path

import numpy as np
import pytest

torch = pytest.importorskip("torch", reason="needs the extra train")

from isomer.cli.main import main  # noqa: E402
from isomer.model.checkpoint import load_checkpoint  # noqa: E402
from isomer.training.checkpoint import load_stored_config  # noqa: E402

STORED = Path(__file__).with_name("stored")
RELEASES = sorted(path.parent.name for path in STORED.glob("*/last.pt.xz"))


def unpack(release: str, name: str, folder: Path) -> Path:
    folder.mkdir(exist_ok=True)
    (folder / name).write_bytes(lzma.decompress((STORED / release / f"{name}.xz").read_bytes()))
    return folder / name


def read_expected(release: str, key: str):
    return json.loads((STORED / release / "expected.json").read_text())[key]


@pytest.mark.parametrize("release", RELEASES)
def test_a_checkpoint_gives_the_logits_of_0_7_0(release: str, tmp_path: Path) -> None:
    model = load_checkpoint(unpack(release, "checkpoint.safetensors", tmp_path))
    frame = 4 * torch.sin(torch.arange(3 * 64 * 64) / 37).reshape(1, 3, 64, 64)
    with torch.inference_mode():
        logits = torch.nn.functional.avg_pool2d(model(frame, frame.flip(2)), 16)[0, 0]
    np.testing.assert_allclose(logits, read_expected(release, "logits"), atol=1e-4)
    assert model.metadata == {"license": "CC0-1.0"}


@pytest.mark.heavy
@pytest.mark.parametrize("config", ["config.yaml", "run/last.pt"])
@pytest.mark.parametrize("release", RELEASES)
def test_a_training_goes_on_without_its_initial_weights(release: str, config: str, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    shutil.copytree(STORED / "prepared", "prepared")
    shutil.copy(STORED / release / "config.yaml", tmp_path)
    state = unpack(release, "last.pt", tmp_path / "run")
    start = unpack(release, "checkpoint.safetensors", tmp_path).rename("run/last.safetensors")
    architecture = load_checkpoint(start).config  # that of 0.7.0 is pruned

    assert main(["train", config, "optimizer.steps=2", "--resume"]) == 0
    weights = torch.load(state, weights_only=True)["model"]
    for name, values in read_expected(release, "step_2").items():
        np.testing.assert_allclose(weights[name].flatten(), values, atol=1e-4)  # a step changes them by 5e-4

    start.unlink()
    assert main(["train", config, "optimizer.steps=3", "--resume"]) == 0
    trained = load_checkpoint(start)
    assert (trained.config, trained.metadata["step"], trained.metadata["license"]) == (architecture, "3", "CC0-1.0")


@pytest.mark.heavy
@pytest.mark.parametrize("stated", [[], ["data.videos.0.unknown=[128]"]])
def test_a_state_tells_whether_the_values_of_masks_were_stated(stated: list[str], tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    shutil.copytree(STORED / "prepared", "prepared")
    state = unpack("r8", "last.pt", tmp_path / "run")
    assert "unknown" not in load_stored_config(state).data.videos[0].model_fields_set
    assert main(["train", str(state), "optimizer.steps=2", *stated, "--resume"]) == 0
    assert ("unknown" in load_stored_config(state).data.videos[0].model_fields_set) == bool(stated)
