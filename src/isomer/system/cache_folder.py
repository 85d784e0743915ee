"""The folder in which Isomer keeps what it can compute or download again."""

import os
from pathlib import Path


def locate_cache() -> Path | None:
    """Return the path of the user's cache folder, which may be missing or read-only; None without a home folder."""
    base = os.environ.get("XDG_CACHE_HOME") or os.environ.get("LOCALAPPDATA")
    try:
        return (Path(base) if base else Path.home() / ".cache") / "isomer"
    except RuntimeError:
        return None


def cache_folder() -> Path | None:
    """Return the cache folder of the user, created if necessary, or None if it is not writable."""
    folder = locate_cache()
    return folder if folder and create_writable(folder) else None


def create_writable(folder: Path) -> bool:
    """Create a folder if necessary, and return whether it is writable."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError:
        return False
    return os.access(folder, os.W_OK)
