from __future__ import annotations

import io
import re
import shutil
import subprocess
import sys

import pytest

from isomer.cli.main import main
from isomer.system.progress import Progress


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    now = [0.0]
    monkeypatch.setattr("isomer.system.progress.LINE_INTERVAL", 10)
    monkeypatch.setattr("isomer.system.progress.time.monotonic", lambda: now[0])
    return now


def test_progress_prints_a_line_every_ten_seconds_without_a_terminal(
    clock: list[float], capsys: pytest.CaptureFixture[str]
) -> None:
    with Progress(100, "frame") as progress:
        for _ in range(100):
            clock[0] += 0.25
            progress.step()
    captured = capsys.readouterr()
    assert captured.err.splitlines() == [
        "isomer: 40 of 100 frames, 4.0 frames/s",
        "isomer: 80 of 100 frames, 4.0 frames/s",
    ]
    assert captured.out == ""


def test_progress_without_a_total_prints_the_count(clock: list[float], capsys: pytest.CaptureFixture[str]) -> None:
    with Progress(None, "video") as progress:
        clock[0] += 20
        progress.step()
        progress.write("failed: broken.mp4")
    assert capsys.readouterr().err.splitlines() == ["isomer: 1 videos, 0.1 videos/s", "isomer: failed: broken.mp4"]


def test_bar_on_a_terminal_disappears_at_the_end(clock: list[float], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "stderr", Terminal())
    with Progress(2, "frame") as progress:
        clock[0] += 60
        progress.step()
        progress.step()
    captured = sys.stderr.getvalue()  # type: ignore[attr-defined]
    assert "2/2" in captured or "0/2" in captured
    assert "isomer:" not in captured
    assert captured.rpartition("\r")[2].strip() == ""


@pytest.mark.parametrize("stream", [io.StringIO, Terminal, lambda: None])
def test_hidden_progress_prints_nothing(stream: type, clock: list[float], monkeypatch: pytest.MonkeyPatch) -> None:
    """Also without a standard error."""
    monkeypatch.setattr(sys, "stderr", stream())
    with Progress(5, "frame", shown=False) as progress:
        clock[0] += 60
        progress.step()
    assert sys.stderr is None or sys.stderr.getvalue() == ""  # type: ignore[attr-defined]


def test_progress_works_with_a_closed_standard_error(
    clock: list[float], monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(sys, "stderr", None)
    with Progress(5, "frame") as progress:
        clock[0] += 60
        progress.step()
        progress.write("failed")
    assert capsys.readouterr().out == ""


@pytest.mark.parametrize("command", ["segment", "objects"])
def test_best_shows_one_progress_for_the_stream_and_the_tracker(
    command, tmp_path, monkeypatch, capsys, color_sam, car_clip
):
    clip = shutil.copy(car_clip, tmp_path)
    monkeypatch.setattr("isomer.system.progress.LINE_INTERVAL", 0)
    assert main([command, clip, "--quality", "best", "--size", "192"]) == 0
    counts = [int(count) for count in re.findall(r"(\d) of 3 frames", capsys.readouterr().err)]
    first_bar = counts[: counts.index(3) + 1]
    assert first_bar == sorted(first_bar)
    assert len(set(first_bar)) > 2


def test_killed_worker_that_has_shown_no_bar_leaves_no_warning(tmp_path) -> None:
    script = tmp_path / "parent.py"
    script.write_text(
        "import multiprocessing, os\n"
        "from isomer.system.progress import Progress\n"
        "def work():\n"
        "    Progress(1, 'frame').write('working')\n"
        "    os._exit(0)\n"
        "if __name__ == '__main__':\n"
        "    multiprocessing.get_context('spawn').Process(target=work).start()\n"
    )
    assert subprocess.run([sys.executable, script], capture_output=True, text=True).stderr == "isomer: working\n"
