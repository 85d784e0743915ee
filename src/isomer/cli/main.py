"""The `isomer` command; each file of this folder without an underscore is one of its commands."""

import argparse
import atexit
import errno
import io
import logging
import os
import re
import signal
import sys
import warnings
from collections.abc import Sequence
from contextlib import nullcontext, redirect_stdout, suppress
from functools import partial
from importlib import import_module
from itertools import takewhile
from pathlib import Path
from typing import NoReturn

import isomer.cli
from isomer.cli._arguments import describe_warning, find_option_with_value, help_group, option_flag, spell_options
from isomer.cli._parser import CommandListFormatter, CommandParser, HelpFormatter, Parser
from isomer.cli._signals import TerminationHandler
from isomer.errors import (
    ArgumentError,
    InputError,
    brief,
    format_command,
    printable,
    require,
    suggestion,
)
from isomer.system.addresses import hide_credentials
from isomer.system.damage import DAMAGE_EXIT_CODE, record_damage
from isomer.system.files import suggest_file
from isomer.system.process_settings import let_idle_threads_sleep, return_large_blocks
from isomer.system.progress import erase_bar
from isomer.system.recorded_warnings import record_warnings

_COMMAND_GROUPS = {
    "every day": ("segment", "demo", "objects", "correct", "live", "batch", "convert"),
    "installation and products": ("doctor", "models", "completion", "serve", "export", "benchmark"),
    "research": ("predict", "evaluate", "prepare", "train", "prune", "synth"),
}
"""The commands in the order of the help, by the title of their group."""
_COMMANDS = [name for names in _COMMAND_GROUPS.values() for name in names]
_OUTPUTS = ("out", "output", "sheet", "json", "plot", "save")
"""Names of the arguments of all commands that are written to."""
_SYNONYMS = {
    **dict.fromkeys(("--rim", "--border", "--stroke", "--contour"), "--outline"),
    **dict.fromkeys(("--text", "--caption", "--headline"), "--title"),
    **dict.fromkeys(("--hide", "--anonymize", "--blur-faces"), "--keep all --invert --background blur"),
    "--output": "-o",
    "--font": "--title-font",
    "--color": "--title-color",
    "--logo": "--behind",
    "--bg": "--background",
    "--blur": "--background blur",
    "--scale": "--object-size",
    "--move": "--object-place",
    "--max-side": "--sticker-side",
}
"""Options by the names that other programs have for them. The nearest spelling of `--rim` would be `--stride`."""
_ERASING = ("--remove", "--erase", "--delete", "--inpaint")
_MAX_NAME_WORDS = 20
"""Maximum number of words of an unquoted file name that an error recognizes."""
_MIN_ADDRESS_SPACE = 2**31
"""Bytes that OpenVINO, PyTorch and the stacks of threads reserve, though they hardly use them."""


def build_parser(only: str | None = None) -> argparse.ArgumentParser:
    """Return the parser with all commands.

    The docstring of a command's module is its help. Its functions `add_arguments` and `run` do the rest; `NEEDS`, if
    it has that, is the extra that it needs and its packages, see `isomer.errors.require`. `PIPES` names the
    arguments that may be pipes.

    Args:
        only: Command whose arguments are added, because some need slow imports; None for all commands.
    """
    parser = Parser(
        prog="isomer",
        description="Segment the main object of a video: isomer clip.mp4",
        epilog="isomer COMMAND --help lists the options of a command.",
        formatter_class=partial(CommandListFormatter, groups=_COMMAND_GROUPS),
    )
    parser.add_argument("--version", action="version", version=f"isomer {isomer.__version__}")
    commands = parser.add_subparsers(title="commands", metavar="COMMAND", required=True, parser_class=CommandParser)
    for name in _COMMANDS:
        command = import_module(f"isomer.cli.{name}")
        description = (command.__doc__ or "").strip()
        summary = description.splitlines()[0].rstrip(".")
        command_parser = commands.add_parser(
            name,
            help=summary[0].lower() + summary[1:],
            description=description,
            formatter_class=HelpFormatter,
            add_help=False,
        )
        if only in (None, name):
            command.add_arguments(command_parser)
            _add_verbosity(command_parser)
        command_parser.add_help_arguments()
        command_parser.set_defaults(run=command.run, parser=command_parser)
    return parser


def main(argv: Sequence[str] | None = None) -> int:
    """Run a command line and return its exit code: 2 for bad input, 3 for a damaged video, 128 + N after signal N."""
    warnings.formatwarning = _format_warning
    handler = logging.StreamHandler()
    handler.setFormatter(_LogFormatter())
    logging.basicConfig(handlers=[handler])
    log = logging.getLogger("isomer")
    log.setLevel(logging.INFO)
    os.environ.setdefault("OPENCV_LOG_LEVEL", "SILENT")  # its messages on a broken image would double ours
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):  # file names may have characters that its encoding lacks
            stream.reconfigure(errors="backslashreplace")
    termination = TerminationHandler()
    try:
        words = add_command(sys.argv[1:] if argv is None else argv)
        name = next((word for word in words if not word.startswith("-")), "")
        if name not in ("", "completion", "doctor", "models"):
            _check_address_space()
        with record_warnings() as first_warnings:
            if name not in ("", "doctor"):  # which prints more
                _warn_of_opencv()
            arguments = _parse(name, words)
        if arguments.quiet or arguments.verbose:
            log.setLevel(logging.WARNING if arguments.quiet else logging.DEBUG)
        is_piped = _check_pipes(name, arguments)
        with (
            termination,
            redirect_stdout(sys.stderr) if is_piped else nullcontext(),
            record_warnings() as recorded,
            record_damage() as damaged,
        ):
            recorded += first_warnings
            arguments.warnings, arguments.damaged_videos = recorded, damaged  # for `format_summary`
            code = int(arguments.run(arguments))
            print(end="", flush=True)
            # A correction reads only some frames, and is complete whichever they are.
            return code or (DAMAGE_EXIT_CODE if damaged and name != "correct" else 0)
    except ArgumentError as error:
        subject = f"{option_flag(error.argument)} {error.value}".rstrip()
        return _fail(spell_options(f"{subject}: {error.problem}"))
    except InputError as error:
        if path := _find_unquoted(words):
            return _fail(f"{path}: has blanks; put it in quotes")
        # What is an option of other commands is a key in the config of a training.
        message = str(error).replace("background=", "background: ") if name == "train" else str(error)
        return _fail(spell_options(message))
    except ImportError as error:
        return _fail(f"{brief(error)}; run isomer doctor")
    except KeyboardInterrupt:
        how = "interrupted" if termination.signal is signal.SIGINT else f"ended by {termination.signal.name}"
        with suppress(OSError):  # the terminal may be closed
            print(f"isomer: {how}", file=sys.stderr)
        return 128 + termination.signal
    except BrokenPipeError:  # the reader of the output, such as `head`, has ended
        _drop_output()
        return 1
    except OSError as error:  # not of a file of the user, but for instance of the disk that standard output goes to
        _drop_output()
        if sys.platform == "win32" and error.errno == errno.EINVAL and not error.filename:  # its broken pipe
            return 1
        is_access = isinstance(error, (PermissionError, FileNotFoundError, IsADirectoryError, NotADirectoryError))
        remedy = "check it and its permissions" if is_access else "make room, or raise the limit"
        return _fail(f"{error.filename or 'the system'}: {error.strerror or error}; {remedy}")
    except MemoryError:
        return _fail("not enough memory; choose a smaller video, or raise the limit")


def console() -> NoReturn:
    """Run the command, then end the process at once, which saves a fifth of a second of freeing memory."""
    for number in range(3):  # a file opened by a library must not get the number of a closed standard stream
        try:
            os.fstat(number)
        except OSError:
            os.open(os.devnull, os.O_RDWR)
    let_idle_threads_sleep()
    return_large_blocks()
    code = main()
    atexit._run_exitfuncs()
    os._exit(code)


def add_command(words: Sequence[str]) -> Sequence[str]:
    """Return a command line with its command: that of a file alone, or of options before it, is `segment`."""
    first = next((word for word in words if word == "-" or not word.startswith("-")), "")
    path = Path(first)
    if first in ("help", "version") and first == words[0] and not path.exists():
        return [*words[1:], f"--{first}"]
    if first in {"", *_COMMANDS}:
        return words
    is_file = first == "-" or bool(path.suffix) or len(path.parts) > 1 or path.exists()
    begins_with_option = first != words[0] and {*_COMMANDS}.isdisjoint(words)
    return ["segment", *words] if is_file or begins_with_option else words


def _add_verbosity(parser: argparse.ArgumentParser) -> None:
    group = help_group(parser, "options").add_mutually_exclusive_group()
    group.add_argument("-q", "--quiet", action="store_true", help="print warnings and errors only")
    group.add_argument("-v", "--verbose", action="store_true", help="print debug messages")


def _parse(name: str, words: Sequence[str]) -> argparse.Namespace:
    """Parse a command line; errors suggest the command or option that may be meant."""
    if name and name not in _COMMANDS:
        hint = suggestion(name, _COMMANDS) or suggest_file(Path(name))
        raise InputError(f"{name}: no such command{hint}; isomer --help lists them")
    parser = build_parser(name)
    if not words:
        parser.print_help(sys.stderr)
        parser.exit(2)
    if name and not {"-h", "--help", "--help-all"} & set(words):
        needs = getattr(import_module(f"isomer.cli.{name}"), "NEEDS", ())
        if needs:
            require(f"isomer {name}", *needs)
    arguments, unknown = parser.parse_known_args(words)
    if unknown:
        if path := _find_unquoted(words) or _find_unquoted_output(words):
            arguments.parser.error(f"{path}: has blanks; put it in quotes")
        for flag, boxes in ("crop", [vars(arguments).get("crop")]), ("untouched", vars(arguments).get("untouched", ())):
            if any(re.fullmatch("[0-9]+,?", box or "") for box in boxes):
                arguments.parser.error(f"--{flag}: write X,Y,W,H without blanks, such as 10,10,320,240")
        arguments.parser.error(_explain_unknown(name, unknown, arguments))
    return arguments


def _check_pipes(name: str, arguments: argparse.Namespace) -> bool:
    """Refuse pipes that a command would take for files; return whether its output is standard output."""
    allowed = getattr(import_module(f"isomer.cli.{name}"), "PIPES", ())
    is_piped = False
    for key, path in vars(arguments).items():
        is_output = key in _OUTPUTS and isinstance(path, Path)
        if not (path == Path("-") or (is_output and path.exists())):
            continue
        from isomer.media.writing.pipe import is_output_pipe, is_standard_output  # slow, and rarely needed

        if is_output_pipe(path) and key not in allowed:
            raise InputError(f"{path}: isomer {name} takes no pipe here; name a file or a folder")
        is_piped |= is_output and is_standard_output(path)
    return is_piped


def _find_unquoted(words: Sequence[str]) -> str | None:
    """Return a path with blanks that the shell has split into words, or None."""
    starts = [index for index, word in enumerate(words) if not Path(word).exists()]
    joined = (" ".join(words[start:end]) for start in starts for end in range(start + 2, start + _MAX_NAME_WORDS))
    return next((text for text in joined if Path(text).exists()), None)


def _find_unquoted_output(words: Sequence[str]) -> str | None:
    """Return the name of a new output with blanks, or None, for a command line with too many arguments."""
    output = [*words[words.index("-o") + 1 :]] if "-o" in words else []
    rest = [*takewhile(lambda word: not word.startswith("-") and not Path(word).exists(), output[1:])]
    return " ".join([output[0], *rest]) if rest else None


def _explain_unknown(name: str, unknown: Sequence[str], arguments: argparse.Namespace) -> str:
    """Return what to do about arguments that a command does not have."""
    word = unknown[0].partition("=")[0]
    flags = [flag for action in arguments.parser._actions for flag in action.option_strings]
    if word in flags:
        return f"{word}: goes after {name}"
    if word.startswith("-"):
        meant = find_option_with_value(word.lstrip("-"))
        meant = _SYNONYMS.get(word, meant)
        hint = f" (did you mean {meant}?)" if meant.partition(" ")[0] in flags else suggestion(word, flags)
        if word in _ERASING and "--drop" in flags:
            hint = (
                "; --background replaces the surroundings, --drop leaves an object out of the mask, nothing erases it"
            )
        return f"{word}: no such option{hint}"
    if name != "segment":
        return f"{word}: one argument too many"
    if image := next((path for path in map(Path, [arguments.input, *unknown]) if _is_image(path)), None):
        return f"{image}: is an image; to put it behind the object: {format_command('--background', image)}"
    if all(Path(name).exists() for name in unknown):
        return f"{word}: one video at a time; for several, isomer batch VIDEO ... -o FOLDER"
    return f"{word}: one argument too many; to name the output: {format_command('-o', word)}"


def _is_image(path: Path) -> bool:
    from isomer.media.images.files import IMAGE_SUFFIXES

    return path.suffix.lower() in IMAGE_SUFFIXES and path.is_file()


def _fail(message: str) -> int:
    """Print an error, with the traceback if messages are verbose, and return the exit code."""
    logging.getLogger("isomer").debug("", exc_info=True)
    print(f"isomer: {printable(hide_credentials(message))}", file=sys.stderr)
    return 2


def _drop_output() -> None:
    """Discard printed text that cannot be written, which would fail again at the interpreter's end."""
    if sys.stdout is not None:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def _check_address_space() -> None:
    """Refuse a limit under which libraries crash, hang or print wrong errors while they load."""
    from isomer.runtime.machine import resource_limit

    limit = resource_limit("RLIMIT_AS")
    if limit is not None and limit < _MIN_ADDRESS_SPACE:
        raise InputError(
            f"ulimit -v: {limit >> 20} MiB of address space is too little; raise it to {_MIN_ADDRESS_SPACE >> 20} MiB"
        )


def _warn_of_opencv() -> None:
    """Warn of a broken OpenCV, whose own errors do not tell the cause."""
    from isomer.cli.checks.installation import check_opencv

    if problem := check_opencv():
        warnings.warn(f"{problem}; run isomer doctor", stacklevel=1)


class _LogFormatter(logging.Formatter):
    def format(self, record: logging.LogRecord) -> str:
        text = hide_credentials(super().format(record))
        if record.levelno in (logging.INFO, logging.WARNING):  # details for debugging stay as they are
            text = spell_options(text)
        return f"{erase_bar()}isomer: {printable(text, keep_lines=True)}"


def _format_warning(message: Warning | str, *_: object, **__: object) -> str:
    return f"{erase_bar()}isomer: warning: {printable(describe_warning(message))}\n"


if __name__ == "__main__":
    console()
