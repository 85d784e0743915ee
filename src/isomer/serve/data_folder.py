"""The folder in which the local pages keep their data."""

import os
import sys
from pathlib import Path

from isomer.errors import InputError


def find_data_folder() -> Path:
    """Return the folder for the user's work, which unlike a cache no cleaning tool deletes."""
    if base := os.environ.get("XDG_DATA_HOME") or os.environ.get("LOCALAPPDATA"):
        return Path(base, "isomer-demo")  # on Windows, `isomer` beside it is the cache
    try:
        home = Path.home()
    except RuntimeError as error:
        raise InputError("no home folder for your data; name a folder in XDG_DATA_HOME") from error
    return home / ("Library/Application Support" if sys.platform == "darwin" else ".local/share") / "isomer-demo"
