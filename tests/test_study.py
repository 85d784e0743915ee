"""The script benchmarks/study.py."""

import importlib
import json
from types import ModuleType

import pytest


@pytest.fixture
def study() -> ModuleType:
    pytest.importorskip("lightning_fabric")
    return importlib.import_module("study")


def test_finished_runs_are_compared_without_training(study, tmp_path, capsys) -> None:
    runs = [
        ("isomer", 0, 5, 50, 70),
        ("isomer", 1, 5, 54, 70),
        ("published", 0, 5, 48, 66),
        ("published", 1, 5, 52, 68),
        ("isomer", 2, 5, 99, 99),  # the other fusion lacks this seed
        ("vanilla", 0, 9, 99, 99),  # of another length
    ]
    results = tmp_path / "results.jsonl"
    with results.open("w") as file:
        for variant, seed, steps, goat, libby in runs:
            scores = {"goat": goat, "libby": libby}
            print(json.dumps({"variant": variant, "seed": seed, "steps": steps, "scores": scores}), file=file)

    study.main(["no-data", "--results", str(results), "--steps", "5", "--variants", "isomer", "published"])

    # The goat loses 2 and Libby 3: a standard error of 0.5, times Student's 12.706.
    rows = capsys.readouterr().out.splitlines()[2:]
    assert rows == ["| `isomer` | 60.0 | 62.0 |  |", "| `published` | 57.0 | 60.0 | -2.5 (-8.9 to +3.9) |"]


def test_runs_of_one_seed_differ_only_in_their_fusion(study) -> None:
    configs = [study.configure(variant, 1, 40).model_dump() for variant in study.VARIANTS]
    assert [config["model"].pop("fusion") for config in configs] == ["isomer", "published", "vanilla"]
    assert len({config.pop("output") for config in configs}) == 3
    assert configs[0] == configs[1] == configs[2]
    assert configs[0]["validation"] is None  # nothing is selected on the sequences that are scored
