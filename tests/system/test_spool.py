"""Temporary files."""

from __future__ import annotations

import numpy as np
import pytest

from isomer.errors import InputError
from isomer.system.spool import Spool


def test_full_disk_gives_an_error_with_the_folder(monkeypatch: pytest.MonkeyPatch) -> None:
    try:
        full_device = open("/dev/full", "wb")  # noqa: PTH123, SIM115
    except OSError:
        pytest.skip("no /dev/full here")
    monkeypatch.setattr("tempfile.TemporaryFile", lambda **_: full_device)
    monkeypatch.setattr("tempfile.gettempdir", lambda: "/small")
    spool = Spool(np.uint8)
    with pytest.raises(InputError, match=r"^/small: no space for temporary files \(No space left on device\)"):
        spool.append(np.zeros((8, 8), np.uint8))
