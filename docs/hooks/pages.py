"""Pages that are made when the site is built, from what they describe, so that they cannot go stale."""

from __future__ import annotations

import argparse
import re
from collections.abc import Iterator
from html import escape
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from isomer.cli._parser import HelpFormatter
from isomer.cli.main import build_parser

_ROOT = Path(__file__).parents[2]
_COMMANDS = "<!-- commands -->"
_CARDS = "<!-- cards -->"
_QUALITIES = "<!-- qualities -->"


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add the page of figures to the site, with the table of the README."""
    figures = (_ROOT / "benchmarks" / "README.md").read_text(encoding="utf-8")
    table = re.search(r"^\| \| J \| flawed.*?^$", (_ROOT / "README.md").read_text("utf-8"), re.MULTILINE | re.DOTALL)
    assert table, "the README has no table of the qualities"
    figures = figures.replace(_QUALITIES, table[0])
    files.append(File.generated(config, "benchmarks.md", content=figures.replace("](../docs/", "](")))
    return files


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    """Insert the commands and the model cards, and link to the page of figures."""
    if _COMMANDS in markdown:
        markdown = markdown.replace(_COMMANDS, "\n".join(_describe(build_parser(), 1)))
    if _CARDS in markdown:
        cards = sorted((_ROOT / "src" / "isomer" / "weights").glob("*.md"))
        markdown = markdown.replace(_CARDS, "\n".join(_demoted(card.read_text("utf-8")) for card in cards))
    return markdown.replace("](../benchmarks/README.md", "](benchmarks.md")


def _demoted(markdown: str) -> str:
    """Push every heading one level down."""
    blocks = re.split(r"(^```.*?^```$)", markdown, flags=re.MULTILINE | re.DOTALL)
    blocks[::2] = [re.sub(r"^#", "##", block, flags=re.MULTILINE) for block in blocks[::2]]
    return "".join(blocks)


def _describe(parser: argparse.ArgumentParser, level: int) -> Iterator[str]:
    """Yield the lines of a section about a parser, then those of its commands."""
    formatter = HelpFormatter(parser.prog, max_help_position=0, width=100)
    arguments, commands = list[argparse.Action](), dict[str, argparse.ArgumentParser]()
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            commands |= action.choices
        elif action.help != argparse.SUPPRESS:
            arguments.append(action)
    if level > 1:
        yield f"\n{'#' * level} {parser.prog}\n"
        yield _text(parser.description or "")
        formatter.add_usage(parser.usage, [], [], prefix="")
        yield f"\n```text\n{formatter.format_help().strip()}\n```\n"
    if level > 1 and arguments:
        yield "| argument | |\n| --- | --- |"
        for action in arguments:
            invocation = formatter._format_action_invocation(action)
            meaning = formatter._expand_help(action) if action.help else ""
            yield f"| `` {_cell(invocation)} `` | {escape(_cell(meaning), quote=False)} |"
    if level > 1 and parser.epilog:
        yield f"\n```text\n{parser.epilog}\n```\n"
    for command in commands.values():
        yield from _describe(command, level + 1)


def _text(description: str) -> str:
    """Leave code as it is and let nothing else read as HTML."""
    parts = re.split(r"(`[^`]*`)", description)
    parts[::2] = [escape(part, quote=False) for part in parts[::2]]
    return "".join(parts)


def _cell(text: str) -> str:
    return " ".join(text.split()).replace("|", "\\|")
