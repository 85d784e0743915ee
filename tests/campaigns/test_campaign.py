"""A seeded part of the campaign, of the kinds that are quick."""

import subprocess
import sys
from pathlib import Path

import pytest
from optional_packages import import_or_skip

if sys.platform != "linux":
    pytest.skip("the campaign looks into /proc", allow_module_level=True)
for extra in ("torch", "safetensors", "pydantic", "yaml", "ray"):
    import_or_skip(extra)

KINDS = ["media", "images", "documents", "manifests", "recipes", "checkpoints", "flows", "zips", "streams", "names"]


@pytest.mark.slow
def test_every_try_ends_in_the_right_result_or_one_line(tmp_path: Path) -> None:
    command = [sys.executable, Path(__file__).with_name("run.py"), "--share", "0.015", *KINDS]
    process = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert process.returncode == 0, process.stdout + process.stderr
    tries_by_kind = {
        cells[0]: int(cells[1]) for line in process.stdout.splitlines()[2:] if (cells := line.strip("| ").split(" | "))
    }
    assert tries_by_kind.keys() == set(KINDS)
    assert min(tries_by_kind.values()) > 0
