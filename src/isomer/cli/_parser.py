"""Parser of a command line: arguments in any order, one-line errors, and a short help beside the whole one."""

import argparse
import re
import shutil
import textwrap
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Any, NoReturn

from isomer.errors import InputError, printable
from isomer.options.spelling import read_number, spell_words
from isomer.system.addresses import hide_credentials
from isomer.system.files import local_path

_COMMON_FLAGS = {"--quiet", "--verbose", "--json", "--help"}  # flags of every command, which its short help leaves out

_LISTS_WITHOUT_FILES = {"--format", "--keep", "--drop"}
"""Flags of lists that have no file among their values."""


class StoreValues(argparse.Action):
    """The action of arguments with values. A list replaces its default, and grows when its flag is repeated."""

    def __call__(self, parser: object, namespace: argparse.Namespace, values: Any, flag: str | None = None) -> None:
        """Store the values of one flag."""
        earlier = getattr(namespace, self.dest, self.default)
        is_repeated = flag is not None and self.nargs in ("+", "*", 1) and earlier is not self.default
        setattr(namespace, self.dest, [*earlier, *values] if is_repeated else values)


class Parser(argparse.ArgumentParser):
    """Parser that prints errors in one line, adds up repeated lists, and refuses URLs where it expects files."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.register("type", Path, _parse_path)
        self.register("type", float, _parse_float)
        self.register("action", None, StoreValues)

    def _get_value(self, action: argparse.Action, arg_string: str) -> Any:
        """Convert a word of the command line; a choice may have any spelling."""
        is_choice = action.nargs != argparse.PARSER and spell_words(arg_string) in (action.choices or ())
        return super()._get_value(action, spell_words(arg_string) if is_choice else arg_string)

    def error(self, message: str) -> NoReturn:
        """Print the message and exit with code 2."""
        message = re.sub(r"^argument (\S+): ", r"\1: ", message)
        if re.fullmatch(
            "--(background|outline|title-color): expected one argument", message
        ):  # the shell takes #ff8800 for a comment
            message += '; put a color in quotes, such as "#ff8800"'
        self.exit(2, f"isomer: {printable(hide_credentials(message))}; see {self.prog} --help\n")


class HelpFormatter(argparse.RawDescriptionHelpFormatter):
    """Formatter that writes `--keep OBJECT ...` for a list of values."""

    def _format_args(self, action: argparse.Action, default_metavar: str) -> str:
        if action.nargs == argparse.ONE_OR_MORE and isinstance(action.metavar, str):
            return f"{action.metavar} ..."
        return super()._format_args(action, default_metavar)


class CommandListFormatter(argparse.HelpFormatter):
    """Formatter that lists commands in groups, given their names by the title of each group."""

    def __init__(self, prog: str, groups: Mapping[str, Sequence[str]], **options: Any) -> None:
        super().__init__(prog, **options)
        self._groups, self._action_max_length = groups, 16  # room for the names

    def _format_action(self, action: argparse.Action) -> str:
        if not isinstance(action, argparse._SubParsersAction):
            return super()._format_action(action)
        commands, parts = {command.dest: command for command in action._get_subactions()}, []
        self._indent()
        for title, names in self._groups.items():
            parts += [f"  {title}\n", *(self._format_action(commands[name]) for name in names)]
        self._dedent()
        return "".join(parts)


class CommandParser(Parser):
    """Parser of one command: accepts arguments between options."""

    _has_short_help = False

    def parse_known_args(self, args: Any = None, namespace: Any = None) -> Any:
        """Parse as `parse_known_intermixed_args` does."""
        lists = {flag for action in self._actions if action.nargs == "+" for flag in action.option_strings}
        words = _separate_lists(args, lists & _LISTS_WITHOUT_FILES)
        return self.parse_known_intermixed_args(words, namespace)

    def add_help_arguments(self) -> None:
        """Add --help and, if that leaves out options, --help-all; set the usage line."""
        formatter = self._get_formatter()
        formatter.add_usage(None, [action for action in self._actions if _is_required(action)], [], "")
        self.usage = f"{' '.join(formatter.format_help().split())} [options]"
        self._action_groups.sort(key=lambda group: group.title == "options")  # to the end
        self._has_short_help = any(getattr(action, "is_advanced", False) for action in self._actions)
        options = self._action_groups[-1]
        options.add_argument("-h", "--help", action=_PrintHelp, help="show the main options")
        help_all = "show all options" if self._has_short_help else argparse.SUPPRESS  # where --help shows all
        options.add_argument("--help-all", action="help", help=help_all)

    def format_short_help(self) -> str:
        """Return the help without advanced options, which fits a screen."""
        if not self._has_short_help:
            return self.format_help()
        formatter = HelpFormatter(self.prog, max_help_position=18, width=shutil.get_terminal_size().columns)
        formatter.add_usage(self.usage, [], [])
        formatter.add_text((self.description or "").partition("\n")[0])
        formatter.start_section(None)
        formatter.add_arguments(action for action in self._actions if _is_main(action))
        formatter.end_section()
        formats = re.findall(r"^  (\S+)", self.epilog or "", flags=re.MULTILINE)
        formatter.add_text(textwrap.fill(f"formats: {' '.join(formats)}", formatter._width) if formats else None)
        return formatter.format_help().replace("\n\n", "\n", 1)


def _is_required(action: argparse.Action) -> bool:
    return action.help != argparse.SUPPRESS and (action.required or not action.option_strings)


def _is_main(action: argparse.Action) -> bool:
    """Return whether an action is in the short help."""
    return not getattr(action, "is_advanced", False) and not _COMMON_FLAGS & set(action.option_strings)


class _PrintHelp(argparse.Action):
    """Prints the short help and exits."""

    def __init__(self, option_strings: list[str], dest: str, help: str) -> None:  # noqa: A002 (argparse's name)
        super().__init__(option_strings, argparse.SUPPRESS, nargs=0, default=argparse.SUPPRESS, help=help)

    def __call__(self, parser: Any, *_: object) -> NoReturn:
        print(parser.format_short_help(), end="")
        raise SystemExit(0)


def _parse_path(text: str) -> Path:
    try:
        return local_path(text)
    except InputError as error:
        raise argparse.ArgumentTypeError(str(error)) from None


def _parse_float(text: str) -> float:
    number = read_number(text, float)
    if not isinstance(number, float):
        raise argparse.ArgumentTypeError(f"{text} is not a number")
    return number


def _separate_lists(words: Sequence[str], flags: Collection[str]) -> list[str]:
    """Return the words with lists as the parser reads them.

    `overlay,masks` becomes two values. In `--format masks clip.mp4` the file is no value, but the input: it goes to the
    front.
    """
    inputs: list[str] = []
    rest: list[str] = []
    flag = ""
    for index, word in enumerate(words):
        if word == "--":
            return [*inputs, *rest, *words[index:]]
        if word == "-" and flag in flags and rest[-1] != flag:
            inputs.append(word)
        elif word.startswith("-"):
            flag = word
            rest.append(word)
        elif flag not in flags:
            rest.append(word)
        elif words[0].startswith("-") and rest[-1] != flag and Path(word).suffix and Path(word).exists():
            inputs.append(word)
        else:
            rest += [word] if "@" in word else [value for value in word.split(",") if value]  # a point has commas
    return inputs + rest
