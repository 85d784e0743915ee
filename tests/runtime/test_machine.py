"""Limits of control groups, with files as Docker, systemd and SLURM make them."""

from pathlib import Path

import pytest
from stand_ins.machines import pretend_control_groups, pretend_cores

from isomer.runtime import machine

QUOTA, PERIOD = "cpu/cpu.cfs_quota_us", "cpu/cpu.cfs_period_us"


@pytest.mark.parametrize(
    ("groups", "files", "cores", "memory"),
    [
        ("0::/", {"cpu.max": "200000 100000", "memory.max": "4096"}, 2, 4096),
        ("0::/", {"cpu.max": "150000 100000"}, 2, None),
        ("0::/", {"cpu.max": "1000 100000"}, 1, None),
        ("0::/", {"cpu.max": "9900000 100000"}, 8, None),
        ("0::/", {"cpu.max": "max 100000", "memory.max": "max"}, 8, None),
        ("0::/job/step", {"job/cpu.max": "150000 50000", "job/step/cpu.max": "max 100000"}, 3, None),
        ("0::/job/step", {"job/step/memory.max": "8192", "job/memory.max": "4096", "other/cpu.max": "1 1"}, 8, 4096),
        ("3:cpu,cpuacct:/docker/1f\n0::/", {QUOTA: "400000", PERIOD: "100000"}, 4, None),
        ("3:cpu:/\n4:memory:/job", {QUOTA: "-1", PERIOD: "1000", "memory/job/memory.limit_in_bytes": "4096"}, 8, 4096),
        (None, {}, 8, None),
    ],
)
def test_the_lowest_limit_counts(
    groups: str | None, files: dict[str, str], cores: int, memory: int | None, tmp_path: Path
) -> None:
    pretend_cores(8)
    all_memory = machine.memory_limit()
    pretend_control_groups(tmp_path, groups, files)
    assert (machine.usable_cores(), machine.memory_limit()) == (cores, memory or all_memory)
