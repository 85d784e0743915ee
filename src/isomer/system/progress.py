"""Progress of long work on standard error: a bar on a terminal, otherwise a line every ten seconds."""

import os
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress

from isomer.errors import printable
from isomer.system.steps import TICK_SECONDS, JobProgress, JobStep, Status, get_job, watch_job

LINE_INTERVAL = 10  # seconds between two lines
_BAR_FORMAT = "{percentage:3.0f}%|{bar:12}| {desc}"


@contextmanager
def show_progress(is_shown: bool = True) -> Iterator[None]:
    """Show the steps that run in this context as one job; within another job, they are a part of that one."""
    if not is_shown or get_job():
        yield
        return
    with closing(_Display()) as display, watch_job(display.show):
        yield


class Progress:
    """Context manager that shows how many of some equal items are done, such as the videos of a batch.

    `total` is None if their number is unknown. `unit` is the name of an item, such as "video".
    """

    def __init__(self, total: int | None, unit: str, *, shown: bool = True) -> None:
        self._display, self._is_shown = _Display(), shown
        self._job, self._step, self._done = JobProgress(), JobStep(0, "", unit, 1.0), 0
        self._job.advance(self._step, 0, total)
        self._job.read_status()  # so that the first item begins the measurement
        self._last_report = time.monotonic()

    def step(self) -> None:
        """Count one more item."""
        self._done += 1
        self._job.advance(self._step, self._done)
        if self._is_shown and (now := time.monotonic()) - self._last_report >= TICK_SECONDS:
            self._last_report = now
            self._display.show(self._job.read_status())

    def write(self, line: str) -> None:
        """Print a line, above the bar if there is one."""
        _write(f"{erase_bar()}isomer: {printable(line)}\n")

    def __enter__(self) -> Progress:
        return self

    def __exit__(self, *_: object) -> None:
        self._display.close()


def erase_bar() -> str:
    """Return the text to print before a message, so that it takes the line of the bar; the bar returns below it."""
    return f"\r{' ' * bar.width}\r" if (bar := _Display.on_terminal) else ""


class _Display:
    """Prints the status of a job.

    It has tqdm draw each line, but keeps no instance of it: that shows nothing on a terminal of unknown size.
    """

    on_terminal: _Display | None = None  # a terminal has only one last line, so other bars wait until this one ends

    def __init__(self) -> None:
        self.width = 0  # of the bar that is on the terminal, in characters
        self._start = self._last_line = time.monotonic()

    def show(self, status: Status) -> None:
        now = time.monotonic()
        if sys.stderr is not None and sys.stderr.isatty():
            _Display.on_terminal = _Display.on_terminal or self
            if _Display.on_terminal is self:
                room = _count_columns() - 1  # a wrapped line could not be replaced
                if len(line := _draw_bar(status, now - self._start)) > room:
                    line = _draw_bar(status._replace(rate=None), now - self._start)
                line = line.ljust(self.width)[:room]
                self.width = len(line)
                _write(f"\r{line}")
        elif now - self._last_line >= LINE_INTERVAL:
            self._last_line = now
            _write(f"isomer: {_describe(status, now - self._start)}\n")

    def close(self) -> None:
        if _Display.on_terminal is self:
            with suppress(OSError):  # the terminal may be closed
                _write(erase_bar())
            _Display.on_terminal = None


def _draw_bar(status: Status, seconds: float) -> str:
    from tqdm import tqdm

    text = _describe(status, seconds)
    if status.fraction is None:
        return text
    is_ascii = not (sys.stderr.encoding or "").lower().startswith("utf")
    return str(tqdm.format_meter(status.fraction, 1, seconds, prefix=text, ascii=is_ascii, bar_format=_BAR_FORMAT))


def _describe(status: Status, seconds: float) -> str:
    """Return such a text as "segmenting: 40 of 100 frames, 4.0 frames/s [00:10<00:15]"."""
    from tqdm import tqdm

    total = "" if status.total is None else f" of {status.total}"
    rate = "" if status.rate is None else f", {status.rate:.1f} {status.unit}s/s"
    count = status.unit and f"{status.done}{total} {status.unit}s{rate}"
    left = "" if status.seconds_left is None else f"<{tqdm.format_interval(status.seconds_left)}"
    return f"{': '.join(filter(None, (status.step, count)))} [{tqdm.format_interval(seconds)}{left}]"


def _count_columns() -> int:
    try:
        return os.get_terminal_size(sys.stderr.fileno()).columns or 80
    except OSError, ValueError:
        return 80


def _write(text: str) -> None:
    if sys.stderr is not None:
        print(text, end="", file=sys.stderr, flush=True)
