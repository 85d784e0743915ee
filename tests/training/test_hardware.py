"""Training without shared memory or a GPU, and with wrong SLURM settings."""

import os
import pickle
import subprocess
import sys
from pathlib import Path

import pytest
import torch

from isomer.cli.main import main
from isomer.training.build import build_samples
from isomer.training.config import load_config
from isomer.training.samples import collate


@pytest.mark.slow
def test_worker_batches_need_no_shared_memory(config_file: Path) -> None:
    """A limit on the file size simulates a small /dev/shm."""
    resource = pytest.importorskip("resource", reason="needs limits of processes")
    samples = build_samples(load_config(config_file))
    batch = collate([samples[0], samples[1]])
    copy = pickle.loads(pickle.dumps(batch))
    for name in ("frame", "flow", "mask"):
        assert torch.equal(getattr(copy, name), getattr(batch, name))
        assert getattr(copy, name).is_contiguous(memory_format=torch.channels_last)

    code = (
        "from pathlib import Path\n"
        "from isomer.training.build import *\n"
        "from isomer.training.config import load_config\n"
        "if __name__ == '__main__':\n"
        f"    config = load_config(Path({str(config_file)!r}), ['optimizer.steps=2'])\n"
        "    loader = build_loader(build_samples(config), MicroBatches(config.optimizer, 0, 0, 1), 1, pin=False)\n"
        "    print(sum(len(batch.frame) for batch in loader))\n"
    )
    (config_file.parent / "load.py").write_text(code)
    process = subprocess.run(
        [sys.executable, config_file.parent / "load.py"],
        capture_output=True,
        text=True,
        env=os.environ | {"PYTHONDONTWRITEBYTECODE": "1"},  # the limit would cut compiled modules short, for good
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (20_000, 20_000)),
    )
    assert process.stdout == "8\n", process.stderr


@pytest.mark.skipif(torch.cuda.is_available(), reason="needs a machine without a GPU")
def test_missing_gpu_gives_a_one_line_error(config_file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["train", str(config_file), "hardware.accelerator=cuda"]) == 2
    expected = "isomer: hardware.accelerator: cuda is not available; use auto or cpu\n"
    assert capsys.readouterr().err == expected


def test_wrong_slurm_settings_give_a_one_line_error(
    config_file: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    for name, value in {"NTASKS": "2", "JOB_NAME": "train", "JOB_ID": "1", "PROCID": "0", "LOCALID": "0"}.items():
        monkeypatch.setenv(f"SLURM_{name}", value)
    monkeypatch.setenv("SLURM_NODEID", "0")
    assert main(["train", str(config_file)]) == 2
    error = capsys.readouterr().err
    assert error.startswith("isomer: hardware: ")
    assert error.count("\n") == 1


def test_command_prints_the_path_of_the_weights(
    config_file: Path, capsys: pytest.CaptureFixture[str], caplog: pytest.LogCaptureFixture
) -> None:
    assert main(["train", str(config_file), "optimizer.steps=2", "log_every=50"]) == 0
    assert capsys.readouterr().out.startswith("step 1/2  loss ")
    weights = config_file.parent / "run/last.safetensors"
    assert f"wrote {weights}: isomer segment --model {weights} clip.mp4" in caplog.messages
    assert main(["models", str(weights)]) == 0
    card = capsys.readouterr().out
    assert "| Training data | videos, stills |" in card
    assert "Not stated." in card
