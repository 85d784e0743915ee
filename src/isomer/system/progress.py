"""Progress of long work on standard error: a bar on a terminal, otherwise a line every ten seconds."""

from __future__ import annotations

import sys
import time

from tqdm import tqdm

from isomer.errors import printable

LINE_INTERVAL = 10  # seconds between two lines


class Progress:
    """Context manager that shows the progress of its work.

    Args:
        total: Number of steps; None if it is unknown.
        unit: Name of a step, such as "frame".
        shown: Whether to show the progress.
        title: Which part of the work it is, if there are several.
    """

    def __init__(self, total: int | None, unit: str, *, shown: bool = True, title: str = "") -> None:
        is_terminal = sys.stderr is not None and sys.stderr.isatty()
        # Even a disabled bar creates a semaphore, and Python warns of it if the server kills the worker that has it.
        self._bar = tqdm(desc=title, total=total, unit=unit, leave=False) if shown and is_terminal else None
        self._has_lines = shown and not is_terminal
        self._unit, self._prefix = unit, title and f"{title}: "
        self._total = total
        self._done = 0
        self._start = self._last_line = time.monotonic()

    def step(self) -> None:
        """Count one more step."""
        if self._bar is not None:
            self._bar.total = self._total
            self._bar.update()
        self._done += 1
        now = time.monotonic()
        if self._has_lines and now - self._last_line >= LINE_INTERVAL:
            self._last_line = now
            total = "" if self._total is None else f" of {self._total}"
            rate = self._done / (now - self._start)
            self.write(f"{self._prefix}{self._done}{total} {self._unit}s, {rate:.1f} {self._unit}s/s")

    def advance_to(self, count: float) -> None:
        """Count steps until so many are done."""
        while self._done < int(count):
            self.step()

    def report(self, done: int, total: int) -> None:
        """Count one more step of a part of the work, which is step `done` of its `total`."""
        self._total = self._done + 1 + total - done
        self.step()

    def write(self, line: str) -> None:
        """Print a line, above the bar if there is one."""
        if sys.stderr is not None:
            write = print if self._bar is None else self._bar.write
            write(f"isomer: {printable(line)}", file=sys.stderr)

    def __enter__(self) -> Progress:
        return self

    def __exit__(self, *_: object) -> None:
        if self._bar is not None:
            self._bar.close()
