"""Temporary files."""

import re
from pathlib import Path

import numpy as np
import pytest
from stand_ins.disks import fill_disk_after_opening, use_temporary_folder

from isomer.errors import InputError
from isomer.system.spool import Spool


def test_full_disk_gives_an_error_with_the_folder(tmp_path: Path) -> None:
    fill_disk_after_opening()
    use_temporary_folder(tmp_path / "small")
    spool = Spool(np.uint8)
    with pytest.raises(
        InputError,
        match=rf"^{re.escape(str(tmp_path))}/small: no space for temporary files \(No space left on device\)",
    ):
        spool.append(np.zeros((8, 8), np.uint8))
