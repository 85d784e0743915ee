"""Which videos of a run were damaged, so that its outputs lack frames. Unlike a warning, no filter hides that."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path

DAMAGE_EXIT_CODE = 3
"""Exit code of a command that has written its outputs without the damaged frames of a video."""

_records: ContextVar[tuple[set[Path], ...]] = ContextVar("sets for the damaged videos of this run", default=())


@contextmanager
def record_damage() -> Iterator[set[Path]]:
    """Yield a set that gets the videos whose damage this thread, or a stage that it starts, comes upon."""
    damaged: set[Path] = set()
    token = _records.set((*_records.get(), damaged))
    try:
        yield damaged
    finally:
        _records.reset(token)


def report_damage(video: Path) -> None:
    """Record that frames of a video are missing among those that are being read."""
    for damaged in _records.get():
        damaged.add(video)
