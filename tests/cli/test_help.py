"""The help: short enough for a screen, complete with --help-all."""

from __future__ import annotations

import argparse

import pytest

from isomer.cli.main import build_parser, main


def test_the_help_of_segment_fits_a_screen(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setenv("LINES", "24")
    with pytest.raises(SystemExit, match="0"):
        main(["segment", "--help"])
    lines = capsys.readouterr().out.splitlines()
    assert len(lines) <= 24
    assert any(line.startswith("  --edges") for line in lines)
    assert max(map(len, lines)) <= 80


def test_segment_is_the_first_command(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="0"):
        main(["--help"])
    assert capsys.readouterr().out.partition("  COMMAND\n")[2].split()[0] == "segment"


def test_help_all_lists_every_option(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="0"):
        main(["segment", "--help-all"])
    text = capsys.readouterr().out
    (commands,) = (
        action for action in build_parser("segment")._actions if action.dest == "==SUPPRESS==" and action.choices
    )
    for action in commands.choices["segment"]._actions:
        assert action.help == argparse.SUPPRESS or all(flag in text for flag in action.option_strings)
    titles = ["Output:", "Object:", "Edges and background:", "Speed and quality:", "Advanced:", "options:", "formats:"]
    assert [line for line in text.splitlines() if line in titles] == titles
