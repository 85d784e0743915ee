import io
import sys
import threading

import pytest
from stand_ins.clocks import Clock, stop_clock
from stand_ins.limits import set_limits
from stand_ins.terminals import Terminal, use_standard_error

from isomer.cli.main import _format_warning
from isomer.system.progress import Progress, erase_bar, show_progress
from isomer.system.steps import WRITING, advance


@pytest.fixture
def clock() -> Clock:
    set_limits(progress_line_seconds=10)
    return stop_clock()


def test_progress_prints_a_line_every_ten_seconds_without_a_terminal(
    clock: Clock, capsys: pytest.CaptureFixture[str]
) -> None:
    with Progress(100, "frame") as progress:
        for _ in range(100):
            clock.advance(0.25)
            progress.step()
    captured = capsys.readouterr()
    assert captured.err.splitlines() == [
        "isomer: 40 of 100 frames, 4.0 frames/s [00:10<00:15]",
        "isomer: 80 of 100 frames, 4.0 frames/s [00:20<00:05]",
    ]
    assert captured.out == ""


def test_progress_without_a_total_prints_the_count(clock: Clock, capsys: pytest.CaptureFixture[str]) -> None:
    with Progress(None, "video") as progress:
        clock.advance(20)
        progress.step()
        progress.write("failed: broken.mp4")
    assert capsys.readouterr().err.splitlines() == ["isomer: 1 videos [00:20]", "isomer: failed: broken.mp4"]


def test_bar_on_a_terminal_disappears_at_the_end(clock: Clock) -> None:
    use_standard_error(Terminal())
    with Progress(2, "frame") as progress:
        clock.advance(60)
        progress.step()
        progress.step()
    captured = sys.stderr.getvalue()  # type: ignore[attr-defined]
    assert " 50%|######      | 1 of 2 frames [01:00]" in captured
    assert "isomer:" not in captured
    assert captured.rpartition("\r")[2].strip() == ""


@pytest.mark.parametrize("stream", [io.StringIO, Terminal, lambda: None])
def test_hidden_progress_prints_nothing(stream: type, clock: Clock) -> None:
    """Also without a standard error."""
    use_standard_error(stream())
    with Progress(5, "frame", shown=False) as progress:
        clock.advance(60)
        progress.step()
    assert sys.stderr is None or sys.stderr.getvalue() == ""  # type: ignore[attr-defined]


def test_progress_works_with_a_closed_standard_error(clock: Clock, capsys: pytest.CaptureFixture[str]) -> None:
    use_standard_error(None)
    with Progress(5, "frame") as progress:
        clock.advance(60)
        progress.step()
        progress.write("failed")
    assert capsys.readouterr().out == ""


def test_a_job_has_one_bar_that_goes_on_without_work_and_makes_room_for_warnings() -> None:
    drawn = threading.Semaphore(0)

    class Watched(Terminal):
        def write(self, text: str) -> int:
            if "writing: 1 of 4 frames" in text:
                drawn.release()
            return super().write(text)

    use_standard_error(Watched())
    with show_progress():
        with show_progress():
            advance(WRITING, 1, 4)
        assert all(drawn.acquire(timeout=60) for _ in range(2))
        erased, message = _format_warning("look").rsplit("\r", 1)
    assert (erased.strip(), message) == ("", "isomer: warning: look\n")
    assert len(erased) > len(" 25%|###         | writing: 1 of 4 frames")
    assert erase_bar() == ""
