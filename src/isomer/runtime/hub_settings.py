"""The environment variables of the Hugging Face Hub, read as its own client reads them."""

from __future__ import annotations

import os
from contextlib import suppress
from pathlib import Path

from isomer.weights import HUB

_TIMEOUT, _MAX_TIMEOUT = 30, 3600  # seconds without an answer: by default, and at most


def is_enabled(variable: str) -> bool:
    """Return whether an environment variable is set to a word for yes."""
    return os.environ.get(variable, "").lower() in ("1", "on", "true", "yes")


def get_endpoint() -> str:
    """Return the address of the Hub or of its mirror, without a slash at the end."""
    return (os.environ.get("HF_ENDPOINT") or HUB).rstrip("/")


def get_timeout() -> float:
    """Return the seconds to wait for an answer; raises ValueError if a variable is no number."""
    timeouts = (float(os.environ.get(f"HF_HUB_{step}_TIMEOUT") or _TIMEOUT) for step in ("ETAG", "DOWNLOAD"))
    return min(max(timeouts), _MAX_TIMEOUT)


def locate_hub_cache() -> Path | None:
    """Return the folder in which the Hub's client keeps its files; None without a home folder."""
    return _locate("HF_HUB_CACHE", "hub")


def read_token() -> str:
    """Return the user's token, from `HF_TOKEN` or from the file of `hf auth login`; "" if there is none."""
    if is_enabled("HF_HUB_DISABLE_IMPLICIT_TOKEN"):
        return ""
    token = os.environ.get("HF_TOKEN", "").strip()
    if not token and (path := _locate("HF_TOKEN_PATH", "token")):
        with suppress(OSError, ValueError):
            token = path.read_text(encoding="utf-8-sig").strip()
    return token


def _locate(variable: str, name: str) -> Path | None:
    """Return the path in a variable, or else that of a name in `HF_HOME`."""
    home = os.environ.get("HF_HOME") or Path(os.environ.get("XDG_CACHE_HOME") or "~/.cache", "huggingface")
    try:
        return Path(os.path.expandvars(os.environ.get(variable) or Path(home, name))).expanduser()
    except RuntimeError:
        return None
