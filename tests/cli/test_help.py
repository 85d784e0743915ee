"""The help: short enough for a screen, complete with --help-all."""

import argparse
import re
from pathlib import Path

import pytest

import isomer.cli
from isomer.cli.main import build_parser, main


def test_the_help_of_segment_fits_a_screen(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setenv("LINES", "24")
    with pytest.raises(SystemExit, match="0"):
        main(["segment", "--help"])
    lines = capsys.readouterr().out.splitlines()
    assert len(lines) <= 24
    assert {"--edges", "--title", "--sticker-for"} <= {line.split()[0] for line in lines if line}
    assert max(map(len, lines)) <= 80


def test_everyday_commands_come_first_and_research_last(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="0"):
        main(["--help"])
    text = capsys.readouterr().out
    assert text.partition("  every day\n")[2].split()[0] == "segment"
    assert text.index("demo") < text.index("  research\n") < text.index("train")
    modules = {file.stem for file in Path(isomer.cli.__path__[0]).glob("[!_]*.py")}
    assert set(re.findall(r"^    (\w+)  ", text, re.MULTILINE)) == modules - {"main"}


def test_remove_does_not_lead_to_an_option_that_sounds_like_it(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="2"):
        main(["clip.mp4", "--remove", "person"])
    assert "--drop leaves an object out of the mask, nothing erases it" in capsys.readouterr().err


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
