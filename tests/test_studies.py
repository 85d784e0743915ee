"""The script benchmarks/study.py."""

from __future__ import annotations

import importlib
import json
import sys
from pathlib import Path
from types import ModuleType

import numpy as np
import pytest


@pytest.fixture
def study() -> ModuleType:
    pytest.importorskip("lightning_fabric")
    return importlib.import_module("study")


def create_result(variant: str, seed: int, j: float, f: float) -> str:
    scores = {
        "DIS": {"goat": {"J": j, "F": f}, "libby": {"J": j + 0.2, "F": f}},
        "stored": {"goat": {"J": j / 2, "F": f}, "libby": {"J": j / 2, "F": f}},
    }
    return json.dumps({"variant": variant, "seed": seed, "steps": 5, "scores": scores}) + "\n"


def test_study_prints_saved_results_without_training(study, tmp_path, monkeypatch, capsys) -> None:
    lines = [create_result("published", 0, 0.3, 0.4), create_result("published", 1, 0.4, 0.6)]
    lines += [create_result("isomer", 0, 0.33, 0.43), create_result("isomer", 1, 0.42, 0.62)]
    (tmp_path / "results.jsonl").write_text("".join(lines))
    command = ["study.py", "no-data", "--encoder-weights", "none", "--results", str(tmp_path / "results.jsonl")]
    monkeypatch.setattr(
        sys, "argv", [*command, "--steps", "5", "--seeds", "0", "1", "--variants", "isomer", "published"]
    )
    study.main()
    output = capsys.readouterr().out
    # J 40 and 50, F 40 and 60: J&F 40 and 55; less isomer's 43 and 57: -3 and -2, a deviation of the mean of 0.5,
    # times Student's 12.706. By RAFT 27.5 and 40, less isomer's 29.75 and 41.5.
    assert "| published | 2 | 47.5 ± 10.6 | -2.5 (-8.9 to +3.9) | 33.8 ± 8.8 | -1.9 (-6.6 to +2.9) |" in output
    assert "| published | 42.5 ± 10.6 | 52.5 ± 10.6 |" in output  # J&F of goat and libby by DIS
    assert "| published | 1 | 5 | 50.0, 60.0 | 20.0, 60.0 | `model.fusion=published` |" in output


def test_study_caches_samples(study, tmp_path) -> None:

    class Samples:
        created = 0

        def __getitem__(self, index: int) -> tuple[int, bytes]:
            self.created += 1
            return index, np.random.default_rng(index).bytes(8)

    samples = Samples()
    first, second = study.CachedSamples(samples, tmp_path / "a"), study.CachedSamples(samples, tmp_path / "a")
    assert first[3] == second[3] == first[3] == Samples()[3]
    assert first[4] != first[3]
    assert samples.created == 2


def test_variants_are_valid_configs(study) -> None:
    config_file = Path(__file__).parents[1] / study.CONFIG
    common_config = study.load_config(config_file, study.COMMON)
    assert common_config.validation is None  # nothing is selected on the held-out sequences
    configs = [study.load_config(config_file, [*study.COMMON, *changes]) for changes in study.VARIANTS.values()]
    assert all(a != b for i, a in enumerate(configs) for b in configs[:i])
