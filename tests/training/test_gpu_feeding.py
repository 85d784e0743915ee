"""What a GPU gets, so that it does not wait for the processor. Only its name stands in for it."""

from pathlib import Path

import pytest
import torch
from stand_ins.machines import pretend_cores
from stand_ins.training import score_validation_as_perfect
from stand_ins.work import forbid_work

from isomer.training.build import build_samples, count_workers
from isomer.training.config import load_config
from isomer.training.validation import Validator


@pytest.mark.parametrize("name", ["finetune", "isomer_dinov2", "isomer_swin_tiny_stage1"])
@pytest.mark.parametrize(
    ("cores", "device", "processes", "workers"),
    [(32, "cuda", 1, 8), (32, "cuda", 8, 3), (2, "cuda", 2, 1), (32, "cpu", 1, 1), (1, "cpu", 1, 0)],
)
def test_a_gpu_gets_workers_unless_the_user_gives_their_number(
    name: str, cores: int, device: str, processes: int, workers: int
) -> None:
    pretend_cores(cores)
    assert count_workers(load_config(name), device, processes) == workers
    assert count_workers(load_config(name, ["data.workers=0"]), device, processes) == 0


def test_the_processor_computes_no_features_for_a_gpu(config_file: Path) -> None:
    forbid_work("loading features for training")
    overrides = ["model.encoder=dinov2", "data.reuse=4", "data.motion_from_frame=0", "data.real=1"]
    config = load_config(config_file, [*overrides, "validation={path: videos/0, size: [64, 64]}"])
    assert build_samples(config, device="cuda")[0].features is None

    network = torch.nn.Linear(1, 1, device="meta")
    network.config, network.stride = config.model, 32
    score_validation_as_perfect()
    assert Validator(config.validation, config.data.root)(network)["J&F"] == 1
