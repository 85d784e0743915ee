"""Flags and abbreviations of released versions still work."""

from __future__ import annotations

from argparse import ArgumentParser

import pytest

from isomer.cli import _aliases
from isomer.cli._aliases import RELEASED, modernize
from isomer.cli.main import build_parser


def command_parser(command_name: str) -> ArgumentParser:
    return build_parser(command_name)._subparsers._group_actions[0].choices[command_name]


@pytest.mark.parametrize("command_name", RELEASED)
def test_every_released_flag_and_abbreviation_is_understood(command_name: str) -> None:
    """In each release, an abbreviation stood for the one flag that begins with it, unless an older one had it."""
    flags = command_parser(command_name)._option_string_actions
    meanings: dict[str, str] = {}
    released_flags = ["--help"]
    for added_names in RELEASED[command_name]:
        released_flags += [f"--{name}" for name in added_names.split()]
        for flag in released_flags:
            for end in range(3, len(flag) + 1):
                if flag[:end] == flag or sum(other.startswith(flag[:end]) for other in released_flags) == 1:
                    meanings.setdefault(flag[:end], flag)
    for abbreviation, flag in meanings.items():
        (current_form,) = modernize(command_name, [flag], flags)
        assert current_form.partition("=")[0] in flags
        assert [*modernize(command_name, [abbreviation], flags)] == [current_form]


@pytest.mark.parametrize(
    ("command", "current_form"),
    [
        ("segment clip.mp4 --back auto --str=2", "segment clip.mp4 --backend auto --stride=2"),
        ("segment clip.mp4 --background blur", "segment clip.mp4 --background blur"),
        ("prepare in out --back 0 1", "prepare in out --background 0 1"),
        ("convert --to palette masks out", "convert --format=palette masks out"),
        ("convert masks out --to=palette", "convert masks out --format=palette"),
        ("convert masks -o out -- --to", "convert masks -o out -- --to"),
        ("segment --kind masks mask -o mask", "segment --format masks mask -o mask"),
        ("segment --ki=mask", "segment --format=mask"),
    ],
)
def test_old_flags_are_translated_to_current_ones(
    command: str, current_form: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_aliases, "FLAGS", {**_aliases.FLAGS, "segment --kind": "--format"})
    monkeypatch.setattr(_aliases, "RELEASED", {**RELEASED, "segment": (*RELEASED["segment"], "kind")})
    command_name, *words = command.split()
    assert [
        command_name,
        *modernize(command_name, words, {"--background", "--output", "--format"}),
    ] == current_form.split()
