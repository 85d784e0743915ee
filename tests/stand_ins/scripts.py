"""The measurements and the data of the scripts in `benchmarks`."""

import shutil
from collections.abc import Callable
from pathlib import Path
from pkgutil import resolve_name

from stand_ins._patches import answer, replace


def measure_commands_by(measure: Callable[[list[str]], object]) -> None:
    """Let a function get the commands that the scripts would run and time."""
    for script in "whole", "speed":
        replace(f"{script}.measure_command", measure)


def use_as_long_video(video: Path) -> None:
    """Time a short video instead of clips that are joined to a long one."""
    replace("speed.join_clips", lambda *arguments: shutil.copy(video, arguments[-1]))


def use_labelled_points(table: Path) -> None:
    replace("points.TABLE", table)


def measure_fusion_in_this_process() -> None:
    """Start no process for each measurement, which would import PyTorch, and keep the settings of PyTorch."""
    replace("fusion._measure_in_new_process", resolve_name("fusion.measure"))
    answer("torch.set_num_threads", None)
    answer("torch.backends.mha.set_fastpath_enabled", None)
