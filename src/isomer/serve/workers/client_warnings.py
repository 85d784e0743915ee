"""The warnings of worker processes on their way to the client for whom the work was done."""

import json
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path

HEADER = "Isomer-Warnings"
"""Header of an answer with the warnings about it, a JSON list of texts."""

_gathered: ContextVar[list[str] | None] = ContextVar("warnings for a client", default=None)


@contextmanager
def gather_warnings() -> Iterator[list[str]]:
    """Yield a list that gets the warnings of this request or job, instead of the list of an outer context."""
    gathered: list[str] = []
    token = _gathered.set(gathered)
    try:
        yield gathered
    finally:
        _gathered.reset(token)


def pass_on_warnings(texts: Iterable[str]) -> None:
    """Add warnings to the list of the present request or job, each once."""
    gathered = _gathered.get()
    if gathered is not None:
        gathered += [text for text in texts if text not in gathered]


def keep_warnings(result: Path, texts: list[str]) -> None:
    """Store the warnings about a result beside it, because it is written once and may be fetched many times."""
    if texts:
        _warnings_path(result).write_text(json.dumps(texts), encoding="utf-8")


def pass_on_kept_warnings(result: Path) -> None:
    """Add the stored warnings about a result to the list of the present request."""
    with suppress(FileNotFoundError):
        pass_on_warnings(json.loads(_warnings_path(result).read_text(encoding="utf-8")))


def _warnings_path(result: Path) -> Path:
    return result.with_name(f"{result.name}.warnings")
