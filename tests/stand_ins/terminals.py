"""Standard streams: terminals with somebody who types, closed streams and broken pipes."""

import errno
import io
import sys
from types import SimpleNamespace

import pytest

from stand_ins._patches import answer, open_patch, replace, replace_in_place


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


def type_on_terminal(text: str) -> None:
    """Pretend that a user is at a terminal, and types this when asked."""
    replace_in_place("sys.stdin", Terminal(text))
    open_patch().setattr(sys.stderr, "isatty", lambda: True)


def use_standard_error(stream: io.StringIO | None) -> None:
    """Send standard error to a stream; None closes it."""
    replace_in_place("sys.stderr", stream)


def format_log_as_command(caplog: pytest.LogCaptureFixture) -> None:
    """Let `caplog.text` have the lines that the command prints where pytest does not take its log."""
    from isomer.cli.main import _LogFormatter

    open_patch().setattr(caplog.handler, "formatter", _LogFormatter())


def keep_standard_output() -> None:
    """Keep the command from discarding standard output after a broken pipe: it is that of the tests."""
    answer("isomer.cli.main._drop_output", None)


def break_pipe_as_windows_does(command: str) -> None:
    """Let a command find that the reader of its output has left, which is an invalid argument on Windows."""

    def run(_: object) -> int:
        replace_in_place("isomer.cli.main.sys", SimpleNamespace(platform="win32", stderr=sys.stderr))
        raise OSError(errno.EINVAL, "Invalid argument")

    keep_standard_output()
    replace(f"isomer.cli.{command}.run", run)
