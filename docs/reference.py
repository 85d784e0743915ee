"""Write the reference of the commands and of the Python API from the code.

    python docs/reference.py

Both pages are committed, so that they can be read in a checkout; a test fails if they are out of date.
"""

import argparse
import inspect
import re
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from pkgutil import resolve_name
from typing import Any, NamedTuple

from isomer import segment_video
from isomer.cli.main import build_parser

FOLDER = Path(__file__).parent

API = {
    "isomer.segment_video": "",
    "isomer.pipeline.Summary": "",
    "isomer.read_segmented": "",
    "isomer.Segmenter": "__call__ feed live",
    "isomer.SegmentedFrame": "mask alpha_values label_map to_supervision",
    "isomer.open_frames": "",
    "isomer.media.Frame": "",
    "isomer.Session": "click select list_meanings add track finish undo redo delete limit list_changed_frames "
    "mask masks",
    "isomer.objects.corrections.Correction": "",
    "isomer.pipeline.find_objects": "",
    "isomer.pipeline.add_corrections": "",
    "isomer.media.convert.convert_masks": "",
    "isomer.batch.segment_batch": "",
    "isomer.FlowEstimator": "__call__",
    "isomer.flow.DISFlow": "",
    "isomer.flow.RAFTFlow": "",
    "isomer.flow.FlowFiles": "",
    "isomer.create_model": "",
    "isomer.list_models": "",
    "isomer.load_checkpoint": "",
    "isomer.model.network.Isomer": "forward forward_with_heat_maps",
    "isomer.model.network.IsomerConfig": "",
    "isomer.model.hub.HubIsomer": "from_network",
    "isomer.evaluate_zvos": "",
    "isomer.evaluate_vsod": "",
    "isomer.evaluate.Evaluation": "",
    "isomer.errors.InputError": "",
}
"""The functions and classes that the reference describes in full, each with the names of its methods there."""

FURTHER_NAMES = (
    "isomer.batch.BatchOptions",
    "isomer.batch.Resources",
    "isomer.batch.inputs.find_videos",
    "isomer.datasets.splits.select_sequences",
    "isomer.flow.flow_to_image",
    "isomer.flow.frames_with_flow",
    "isomer.media.annotations.rle.decode_rle",
    "isomer.media.annotations.source.open_masks",
    "isomer.media.images.files.encode_image",
    "isomer.media.images.files.write_image",
    "isomer.media.output_paths",
    "isomer.media.reading.pipe.open_pipe",
    "isomer.media.writing.fonts.list_font_names",
    "isomer.metrics.FramePair",
    "isomer.model.checkpoint.save_model",
    "isomer.objects.regions.frame_tracker.ObjectTracker",
    "isomer.objects.regions.video_tracker.track_objects",
    "isomer.options.VideoOptions",
    "isomer.pipeline.draw_correction_sheet",
)
"""The other public names, each of which gets one line."""

_NOTE = "<!-- Written by docs/reference.py. Change the code, and run it again. -->"
_COMMANDS_INTRODUCTION = """\
`isomer clip.mp4` is short for `isomer segment clip.mp4`. `isomer COMMAND --help` explains a command and its
main options, and `--help-all` lists all of them.

* One progress bar covers all steps of a command. Without a terminal, you get a line every ten seconds.
* [Formats](formats.md#what-is-written) lists the values of `--format`.
* `-q` prints only warnings and errors. `-v` also prints debug messages and tracebacks.
* With `--json`, standard output is one JSON object, such as `{"outputs": ["masks"], "frames": 72, "seconds": 2.9}`.
* For completion in your shell, run `pip install ".[completion]"`, and follow `isomer completion --help`."""
_API_INTRODUCTION = """\
This page lists what is public. Any other name can change in any release.
[Python](python.md) has examples. Bad input raises `InputError`; `help()` lists the cases of each function."""
_OPTIONS = "The other arguments are the [options of the commands](cli.md#shared-options), with `_` for `-`."
_OTHER_ARGUMENTS = "The others are those of [`segment_video`](#isomersegment_video)."
_EVERYWHERE = {"--help", "--help-all", "--quiet", "--verbose"}


class _Row(NamedTuple):
    """An argument's long flag, which is empty if it is positional, and its line in a table."""

    flag: str
    text: str


def describe_commands() -> Iterator[str]:
    """Yield the paragraphs of the page of commands."""
    yield from ("# Commands", _NOTE, _COMMANDS_INTRODUCTION)
    parsers = _list_parsers()
    rows = {name: _list_rows(parser) for name, parser in parsers.items()}
    shared = _find_shared_rows(rows)
    groups = _group_rows(shared, parsers)
    for name, parser in parsers.items():
        summary = (parser.description or "").partition("\n")[0]  # the pages of the topics say the rest
        yield from (f"## isomer {name}", _escape(summary))
        if own_rows := [row for row in rows[name] if row not in shared]:
            yield _format_table(own_rows)
        if names := [text for title, group in groups.items() for text in _name_rows(title, group, rows[name])]:
            yield f"[Shared options](#shared-options): {'; '.join(names)}."
        if parser.epilog and not parser.epilog.startswith("formats:"):  # those have their page
            yield f"```text\n{parser.epilog}\n```"
    yield from ("## Shared options", "If a command's own table has one of these options, that table applies to it.")
    for title, group in groups.items():
        yield from (f"### {title}", _format_table(group))


def _list_parsers() -> dict[str, argparse.ArgumentParser]:
    [commands] = (action for action in build_parser()._actions if isinstance(action, argparse._SubParsersAction))
    return commands.choices


def _list_rows(parser: argparse.ArgumentParser) -> list[_Row]:
    actions = (action for group in parser._action_groups for action in group._group_actions)
    return [
        _Row(
            action.option_strings[-1] if action.option_strings else "",
            f"| `{_spell(action)}` | {_escape(action.help % vars(action))} |".replace("\n", " "),
        )
        for action in actions
        if action.help and action.help != argparse.SUPPRESS and _EVERYWHERE.isdisjoint(action.option_strings)
    ]


def _find_shared_rows(rows: dict[str, list[_Row]]) -> list[_Row]:
    """Return the options that several commands describe alike; of a flag with several texts, the most common one."""
    counts = Counter(row for command_rows in rows.values() for row in command_rows if row.flag.startswith("--"))
    commonest = {row.flag: row for row, count in reversed(counts.most_common()) if count > 1}
    return [row for row in counts if commonest.get(row.flag) == row]


def _group_rows(rows: list[_Row], parsers: dict[str, argparse.ArgumentParser]) -> dict[str, list[_Row]]:
    """Return options by the title under which `--help-all` lists them, in the first command that has them."""
    help_groups = [group for parser in parsers.values() for group in parser._action_groups]
    groups: dict[str, list[_Row]] = {}
    for row in rows:
        titles = (
            group.title for group in help_groups for each in group._group_actions if row.flag in each.option_strings
        )
        groups.setdefault(next(titles), []).append(row)
    return groups


def _name_rows(title: str, group: list[_Row], command_rows: list[_Row]) -> Iterator[str]:
    """Yield which options of a group a command has, if any: their flags, or the group and those that it lacks."""
    present = [f"`{row.flag}`" for row in group if row in command_rows]
    lacking = [f"`{row.flag}`" for row in group if row not in command_rows]
    if not lacking:
        yield f"*{title}*"
    elif len(lacking) + len(title.split()) < len(present):
        yield f"*{title}* except {', '.join(lacking)}"
    elif present:
        yield ", ".join(present)


def _format_table(rows: list[_Row]) -> str:
    return "\n".join(["| argument | meaning |", "| --- | --- |", *(row.text for row in rows)])


def _spell(action: argparse.Action) -> str:
    """Return an argument as a user types it."""
    value = action.metavar or (",".join(map(str, action.choices)) if action.choices else action.dest.upper())
    values = "" if action.nargs == 0 else f"{value} ..." if action.nargs in ("+", "*") else str(value)
    return f"{', '.join(action.option_strings)} {values}".strip()


def describe_api() -> Iterator[str]:
    """Yield the paragraphs of the page of the Python API."""
    yield from ("# Python reference", _NOTE, _API_INTRODUCTION)
    for path, methods in API.items():
        target = resolve_name(path)
        yield from _describe(f"## {path}", path.rpartition(".")[2], target)
        for method in methods.split():
            yield from _describe(
                f"### {target.__name__}.{method}".replace("__", r"\_\_"), method, getattr(target, method)
            )
    yield "## Further names"
    rows = ["| name | what it is |", "| --- | --- |"]
    for path in FURTHER_NAMES:
        summary = (inspect.getdoc(resolve_name(path)) or "").partition("\n")[0]
        rows.append(f"| `{path}` | {_escape(summary)} |")
    yield "\n".join(rows)


def _describe(heading: str, name: str, target: Any) -> Iterator[str]:
    yield heading
    if not (isinstance(target, type) and (issubclass(target, Exception) or getattr(target, "_is_protocol", False))):
        yield f"```text\n{_spell_call(name, inspect.signature(target))}\n```"
    inherited = [] if target is segment_video else _split_items(inspect.getdoc(segment_video) or "")
    for paragraph in (inspect.getdoc(target) or "").split("\n\n"):
        title, _, body = paragraph.partition(":\n")
        if re.fullmatch("Args|Attributes|Returns|Raises|Yields", title):
            items = [item for item in _split_items(body) if not item.startswith("InputError: ")]  # see the introduction
            if not items:
                continue
            own_items = [item for item in items if not _repeats_option(item) and item not in inherited]
            yield f"**{title.replace('Args', 'Arguments')}**"
            yield "\n".join("* " + _escape(re.sub(r"^(\S+): ", r"`\1`: ", item)) for item in own_items)
            if own_items != items:
                yield _OTHER_ARGUMENTS if inherited else _OPTIONS
        else:
            yield _escape(" ".join(paragraph.split()))


def _split_items(text: str) -> list[str]:
    """Return the items `name: text` of a docstring or of one of its sections, each on one line."""
    return [" ".join(item.split()) for item in re.split(r"\n {4}(?=\S+: )|\n\n", f"\n{text}") if item]


def _repeats_option(item: str) -> bool:
    """Return whether an item `name: text` says no more than the help of `isomer segment --name`."""
    name, _, text = item.partition(": ")
    help_text = _list_segment_helps().get(f"--{name.replace('_', '-')}")
    return help_text is not None and help_text.replace("--", "").startswith(text.removesuffix("."))


@cache
def _list_segment_helps() -> dict[str, str]:
    actions = _list_parsers()["segment"]._option_string_actions
    return {flag: (action.help or "") % vars(action) for flag, action in actions.items()}


def _spell_call(name: str, signature: inspect.Signature) -> str:
    """Return a call with the default of each argument, on lines of at most about 100 characters."""
    words, lines = [], [f"{name}("]
    for parameter in signature.parameters.values():
        stars = {parameter.VAR_POSITIONAL: "*", parameter.VAR_KEYWORD: "**"}.get(parameter.kind, "")
        if parameter.kind is parameter.KEYWORD_ONLY and not any(word.startswith("*") for word in words):
            words.append("*")
        is_plain = isinstance(parameter.default, (str, int, float, type(None))) or type(parameter.default) is tuple
        default = "" if parameter.default is parameter.empty else f"={parameter.default!r}" if is_plain else "=..."
        words += [] if parameter.name == "self" else [f"{stars}{parameter.name}{default}"]
    for word in words:
        if len(lines[-1] + word) > 100:
            lines[-1:] = lines[-1].rstrip(), "    "
        lines[-1] += f"{word}, "
    return "\n".join(lines).removesuffix(", ") + ")"


def _escape(text: str) -> str:
    """Return a text in which nothing outside of code reads as HTML, a link or a cell."""
    parts = re.split(r"(`[^`]*`)", text)
    parts[::2] = [re.sub(r"([\\|*]|(?<=\])\()", r"\\\1", part).replace("<", "&lt;") for part in parts[::2]]
    return "".join(parts)


def write_pages() -> dict[str, str]:
    """Return the text of both pages by the names of their files."""
    pages = {"cli.md": describe_commands(), "api.md": describe_api()}
    return {name: "\n\n".join(paragraphs) + "\n" for name, paragraphs in pages.items()}


if __name__ == "__main__":
    for file, page in write_pages().items():
        (FOLDER / file).write_text(page, encoding="utf-8")
