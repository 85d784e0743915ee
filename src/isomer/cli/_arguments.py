"""Arguments that several commands share, and how a command prints its result."""

import argparse
import json
import logging
import re
from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path
from types import MappingProxyType
from typing import Any

from isomer.cli._parser import StoreValues
from isomer.errors import ArgumentWarning, InputError, format_command, printable
from isomer.options import SegmenterOptions, VideoOptions
from isomer.options.option_group import Option, OptionGroup, get_options
from isomer.options.spelling import spell_words
from isomer.serve.options import Limits
from isomer.system.addresses import hide_credentials

TRAINING = ("train", "torch", "safetensors", "lightning_fabric", "pydantic", "yaml", "tensorboard")
"""Extra and packages that the commands for training need."""

HELP_GROUPS: Mapping[str, Collection[str]] = {
    "Output": ("formats", "aspect", "frame", "frame_type", "start", "end", "stride", "fps", "audio"),
    "Object": ("crop", "bars", "threshold", "objects", "names", "keep", "drop", "commercial"),
    "Edges and background": (
        *("edges", "fill_holes", "min_area", "grow", "shrink", "feather"),
        *("background", "fit", "defocus", "blend", "invert", "untouched", "premultiplied"),
    ),
    "Titles, stickers and other layers": (
        *("title", "title_font", "title_color", "title_size", "title_place", "behind", "behind_size", "behind_place"),
        *("object_size", "object_place", "sticker_for", "sticker", "sticker_side", "outline"),
    ),
    "Speed and quality": ("quality", "model", "size", "tracking", "detail", "key_interval", "smoothing", "device"),
    "Advanced": ("backend", "precision", "flow", "max_step", "views", "batch", "ahead", "max_pixels", "reuse"),
}
"""Options of a video by the title of their group in the help, in the order of the help."""

_LIMITS = "Limits"  # title of the limits of a server in the help

_MAIN_OPTIONS = {
    "formats",
    "start",
    "end",
    "keep",
    "edges",
    "background",
    "invert",
    "title",
    "sticker_for",
    "quality",
}
"""Options of a video in the short help; --help-all has the others too."""

_TEXTS = {
    "drop": "leave these objects out of the mask; values as for --keep",
    "title": r"write this text behind the object; \n begins a new line",
    "audio": "write videos without audio",
    "reuse": "compute the masks again, and keep none in the cache",
    "bars": "treat black or blurred bars as a part of the picture",
}
"""Help texts that differ from the option's description because they name flags."""

_NAMES_IN_MESSAGES = {*get_options(VideoOptions), "missing", "overwrite", "protocol", "raw", "resume", "video"}


def option_flag(name: str) -> str:
    """Return the flag of an option or argument: `--max-step` for `max_step`."""
    return "--format" if name == "formats" else f"--{name.replace('_', '-')}"


def spell_options(message: str) -> str:
    """Return a message of the library with flags in place of argument names.

    `out: use max_step=1` becomes `out: use --max-step 1`; the subject, which may be any file, and quotations in
    parentheses stay as they are.
    """

    def spell(match: re.Match[str]) -> str:
        name, equals = match.groups()
        is_name = name in _NAMES_IN_MESSAGES and (equals or "_" in name)
        if is_name and equals == "=False":
            return option_flag(f"no_{name}")
        return option_flag(name) + " " * (equals == "=") if is_name else match[0]

    subject, colon, rest = message.partition(": ")
    return subject + colon + re.sub(r"(?<![\w./(-])([a-z_]+)(=True|=False|=|(?![\w./-]))", spell, rest)


def describe_warning(warning: Warning | str) -> str:
    """Return a warning of the library with flags in place of argument names, and without passwords."""
    if isinstance(warning, ArgumentWarning):
        warning = f"{option_flag(warning.argument)}: {warning.problem}"
    return spell_options(hide_credentials(str(warning)))


def find_option_with_value(value: str) -> str:
    """Return the option of a video that has this value, such as `--format cutout`, or nothing if there is none."""
    from isomer.media import OUTPUT_FORMATS

    choices = {name: option.choices for name, option in get_options(VideoOptions).items()}
    choices["formats"] = tuple(OUTPUT_FORMATS)
    return next((f"{option_flag(name)} {value}" for name, values in choices.items() if value in values), "")


def help_group(parser: argparse.ArgumentParser, title: str) -> argparse._ArgumentGroup:
    """Return the group of arguments with this title, which is added if it does not exist."""
    for group in parser._action_groups:
        if group.title == title:
            return group
    return parser.add_argument_group(title)


def add_options(
    parser: argparse.ArgumentParser,
    group: type[OptionGroup],
    *,
    title: str | None = None,
    only: Collection[str] = (),
    without: Collection[str] = (),
    defaults: Mapping[str, object] = MappingProxyType({}),
    texts: Mapping[str, str] = MappingProxyType({}),
) -> None:
    """Add options of a group, all by default, below `title` or the titles of `HELP_GROUPS`."""
    declared = {
        name: option
        for name, option in get_options(group).items()
        if name not in without and (name in only or not only)
    }
    if "formats" in declared:
        _list_formats(parser)
    if "reuse" in declared:  # a program has to ask for it, but a user at a terminal expects it
        defaults = {"reuse": True, **defaults}
    for name, default in defaults.items():
        declared[name] = replace(declared[name], default=default, default_text="" if default == () else str(default))
    for name, text in texts.items():
        declared[name] = replace(declared[name], description=text)
    for heading, names in HELP_GROUPS.items():
        for name in names:
            if name in declared:
                _add_option(help_group(parser, title or heading), name, declared.pop(name))
    for name, option in declared.items():
        _add_option(help_group(parser, title or "options"), name, option)


def _add_option(group: argparse._ArgumentGroup, name: str, option: Option) -> None:
    """Add one option to a group of the help."""
    flag, text = option_flag(name), _TEXTS.get(name, option.description).replace("%", "%%")
    if option.default_text and option.kind is not bool:
        text += f" (default: {option.default_text})"
    add = partial(group.add_argument, dest=name, default=option.default, help=text)
    if name == "formats":
        from isomer.media import OUTPUT_FORMATS  # only in commands that need it anyway

        action = add(flag, nargs="+", type=_check_format, choices=tuple(OUTPUT_FORMATS), metavar="F")
    elif option.kind is bool and option.default:
        action = add(f"--no-{flag[2:]}", action="store_false")
    elif option.kind is bool:
        action = add(flag, action="store_true")
    elif name == "untouched":
        action = add(flag, nargs=1, metavar=option.metavar)
    elif option.kind is tuple:
        action = add(flag, nargs="+", metavar=option.metavar)
    elif name == "title":
        action = add(flag, type=lambda value: value.replace(r"\n", "\n"), metavar=option.metavar)
    else:
        action = add(flag, type=option.respell, metavar=option.metavar or "N")
    is_advanced = group.title in {*HELP_GROUPS, _LIMITS} and name not in _MAIN_OPTIONS
    action.is_advanced = is_advanced  # type: ignore[attr-defined]


def _list_formats(parser: argparse.ArgumentParser) -> None:
    """List the output formats below all arguments."""
    from isomer.media import OUTPUT_FORMATS

    formats = (f"  {name:<15}{output.help}" for name, output in OUTPUT_FORMATS.items())
    parser.epilog = "\n".join(("formats:", *formats))


def _check_format(text: str) -> str:
    """Return the name of an output format; the error for anything else says where it belongs."""
    from isomer.media import find_format

    try:
        find_format(spell_words(text))
    except InputError as error:
        raise argparse.ArgumentTypeError(_explain_format(text) or str(error)) from None
    return spell_words(text)


def _explain_format(text: str) -> str:
    """Return what to do with a word that is no output format but means something else."""
    from isomer.media.detection import VIDEO_SUFFIXES

    if Path(text).exists():
        return f"{text} is a file, not a format; put the input first, name the output by -o"
    if f".{text.lower()}" in VIDEO_SUFFIXES and text != "gif":
        return f"{text} is the end of a name, which chooses the format too: -o NAME.{text}"
    if len(Path(text).parts) > 1 or Path(text).suffix:
        return f"{text} is not a format; to name the file: -o {text}"
    return ""


class _Bounded(StoreValues):
    """Action that refuses numbers outside of `bounds`, with the message of a declared option."""

    def __init__(self, bounds: tuple[float, float | None], **settings: Any) -> None:
        super().__init__(**settings)
        self._option = Option(None, "", settings["type"], minimum=bounds[0], maximum=bounds[1])

    def __call__(self, parser: object, namespace: argparse.Namespace, values: Any, flag: str | None = None) -> None:
        for value in values if self.nargs else [values]:
            self._option.check(self.dest, value)
        super().__call__(parser, namespace, values, flag)


def add_number(
    parser: argparse._ActionsContainer, flag: str, bounds: tuple[float, float | None], text: str, **settings: Any
) -> None:
    """Add a numeric option that only one command has; it is a whole number N, unless argparse's `settings` differ."""
    settings = {"type": int, "metavar": "N", **settings}
    parser.add_argument(flag, action=_Bounded, bounds=bounds, help=text, **settings)


def add_server_options(parser: argparse.ArgumentParser, **limits: int) -> None:
    """Add the options of segmenting on a server, and its limits."""
    names = {*get_options(SegmenterOptions), "threshold", "objects", "names", "commercial", "audio"}
    names.remove("crop")  # that of a job, not of all
    add_options(parser, VideoOptions, only=names)
    add_options(parser, Limits, title=_LIMITS, defaults=limits)


def parse_options[Group: OptionGroup](group: type[Group], arguments: argparse.Namespace) -> Group:
    """Return a group with the options of a command line; those that the command lacks have their defaults."""
    return group.from_dict(vars(arguments))


def add_max_pixels(parser: argparse.ArgumentParser) -> None:
    """Add --max-pixels alone, for a command that reads images but does not segment them."""
    add_options(parser, VideoOptions, title="options", only=("max_pixels",))


def max_pixels_of(arguments: argparse.Namespace) -> int:
    """Return the value of --max-pixels."""
    return VideoOptions(max_pixels=arguments.max_pixels).max_pixels


def add_value_arguments(parser: argparse.ArgumentParser, what: str) -> None:
    """Add --background and --unknown, the meaning of the values in masks or annotations."""
    for flag, pixels in (("--background", "the background"), ("--unknown", "unknown pixels")):
        text = f"{what} values of {pixels} (default: detected)"
        parser.add_argument(flag, type=int, nargs="+", metavar="VALUE", help=text)


def add_json_argument(parser: argparse.ArgumentParser | argparse._ArgumentGroup) -> None:
    """Add --json, for `print_result`."""
    parser.add_argument("--json", action="store_true", help="print a JSON summary")


def format_summary(arguments: argparse.Namespace, summary: Mapping[str, object]) -> str:
    """Return the summary of a command as JSON, with its warnings if there are any, and whether a video was damaged."""
    content = {key: value for key, value in summary.items() if key != "warnings"}  # those lack the command's wording
    if arguments.warnings:
        content["warnings"] = list(map(describe_warning, arguments.warnings))
    if arguments.damaged_videos:
        content["is_damaged"] = True
    return json.dumps(content, indent=2, default=str)


def print_result(arguments: argparse.Namespace, text: str, **summary: object) -> None:
    """Print the result of a command: the summary as JSON with --json, nothing with --quiet, otherwise the text."""
    if getattr(arguments, "json", False) is True:  # it may also name a file
        print(format_summary(arguments, summary))
    elif not arguments.quiet:
        print(printable(text, keep_lines=True))


def print_next_step(arguments: argparse.Namespace, text: str, *command: object) -> None:
    """Print what a user may do next, on standard error because programs read the last line of standard output."""
    if not getattr(arguments, "json", False):
        line = f"{text}: {format_command(*command)}" if command else text
        logging.getLogger("isomer").info(line)


def add_config_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the config file of a training and the values that override it: CONFIG and KEY=VALUE."""
    parser.add_argument("config", type=Path, metavar="CONFIG", help="config file of a training")
    parser.add_argument(
        "overrides",
        nargs="*",
        default=[],
        metavar="KEY=VALUE",
        help="override a config value, such as optimizer.steps=200",
    )
