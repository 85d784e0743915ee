"""Errors for bad input and for packages that are not installed."""

import json
import os
import re
import shlex
import shutil
import sys
import warnings
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from difflib import get_close_matches
from importlib.util import find_spec
from pathlib import Path

_WITHOUT_WHEELS = {"cluster", "export", "onnx"}  # the extras with Ray or ONNX Runtime, which Python 3.15 lacks


class InputError(ValueError):
    """Bad input; the message is one line, `SUBJECT: what is wrong; what to do`.

    The command line prints the message alone and exits with code 2.
    """


class ArgumentError(InputError):
    """An argument has an invalid value.

    The message names it as Python does, `size=32: ...`; the command line names the option, `--size 32: ...`.

    Attributes:
        argument: Name of the argument.
        value: Value of the argument; "" if the message names the argument alone.
        problem: What is wrong, and what to do.
    """

    def __init__(self, argument: str, value: object, problem: str) -> None:
        super().__init__(argument, value, problem)  # all three, so that it can be pickled
        self.argument, self.value, self.problem = argument, value, problem

    def __str__(self) -> str:
        value = "" if self.value == "" else f"={self.value}"
        return f"{self.argument}{value}: {self.problem}"


class ArgumentWarning(UserWarning):
    """An argument has no effect."""

    def __init__(self, argument: str, problem: str) -> None:
        super().__init__(argument, problem)
        self.argument, self.problem = argument, problem

    def __str__(self) -> str:
        return f"{self.argument}: {self.problem}"


_collected: ContextVar[list[Warning] | None] = ContextVar("warnings about maps", default=None)


def warn_about_maps(warning: Warning) -> None:
    """Warn of a flaw in the maps that are being computed. The warning is stored with them, for later runs."""
    collected = _collected.get()
    if collected is not None and str(warning) not in map(str, collected):
        collected.append(warning)
    warnings.warn(warning, stacklevel=3)


@contextmanager
def collect_warnings(collected: list[Warning]) -> Iterator[None]:
    """Add the warnings of `warn_about_maps` to a list, in this thread and in the stages that it starts."""
    _collected.set(collected)
    try:
        yield
    finally:
        _collected.set(None)  # not `reset`, which fails if another thread closes the caller's generator


class MissingPackageError(InputError, ImportError):
    """A package is not installed; the message has the command that installs it."""


def require(what: str, extra: str, *packages: str) -> None:
    """Raise MissingPackageError unless some packages can be imported, without importing them.

    Its message names `what` needs them, and the `extra` of Isomer that installs them.
    """
    for package in packages:
        if find_spec(package) is None:
            raise MissingPackageError(f"{what}: needs {package}; {how_to_install(extra)}")


def how_to_install(extra: str = "") -> str:
    """Return the command that installs an extra, or by default Isomer itself; it works in any folder."""
    # The newest OpenCV has no wheel for older Macs.
    command = "pip install --prefer-binary" if sys.platform == "darwin" else "pip install"
    package = f"{_find_folder() or 'isomer-vos'}{f'[{extra}]' if extra else ''}"
    if extra in _WITHOUT_WHEELS and _lacks_wheels():
        return f"in an environment of Python 3.14, run: {command} {_quote(package)}"
    return f"run: {for_this_python(command)} {_quote(package)}"


def how_to_use_cuda() -> str:
    """Return the commands that put every network on an NVIDIA GPU."""
    command = 'pip install "onnxruntime-gpu[cuda,cudnn]"'
    if _lacks_wheels():
        return f"install Isomer in an environment of Python 3.14, and there run: {command}"
    return f"run: {for_this_python('pip uninstall -y onnxruntime')}; then run: {for_this_python(command)}"


def for_this_python(command: str) -> str:
    """Return a command of pip in a form that changes the environment of this Python, even if another one is active."""
    if find_spec("pip") is None:  # as in the environments of uv
        return f"uvx pip --python {_quote(sys.executable)}{command.removeprefix('pip')}"
    pip = shutil.which("pip")
    is_active = pip is not None and Path(pip).parent == Path(sys.executable).parent
    return command if is_active else f"{format_command(sys.executable, '-m')} {command}"


def _lacks_wheels() -> bool:
    """Whether this Python can install neither Ray nor ONNX Runtime."""
    return sys.version_info >= (3, 15)


def format_command(*words: object) -> str:
    """Return a command, or a part of one, that can be pasted into a shell; on Windows into PowerShell and cmd."""
    is_windows = sys.platform == "win32"
    plain = r"[\w\\/:.=+-]+" if is_windows else r"[\w/:.=+,@%-]+"
    line = " ".join(word if re.fullmatch(plain, word) else _quote(word) for word in map(_spell, words))
    if is_windows and line.startswith(("'", '"')):
        # PowerShell takes a program in quotes for a text unless `&` comes first, which cmd refuses.
        return f"& {line}" if line.startswith("'") else f"cmd /c call {line}"
    return line


def _spell(word: object) -> str:
    """Return a word of a command as text; a path must not read as an option."""
    text = str(word)
    looks_like_option = isinstance(word, Path) and text.startswith("-") and text != "-"
    return f".{os.sep}{text}" if looks_like_option else text


def _quote(word: str) -> str:
    """Put a word in double quotes, which all shells understand, or in single ones if it would be expanded in those."""
    if sys.platform != "win32":
        return shlex.quote(word) if re.search(r'[$`"\\!]', word) else f'"{word}"'
    if re.search('[$`"\u201c-\u201e]|%.+%', word):  # no spelling suits both shells, and PowerShell is the default
        return "'" + re.sub("['\u2018-\u201b]", r"\g<0>\g<0>", word) + "'"  # it reads typographic quotes too
    return '"' + re.sub(r"\\+$", r"\g<0>\g<0>", word) + '"'  # a single backslash would escape the quote


def _find_folder() -> Path | None:
    """Return the folder that Isomer was installed from, or None if it was a wheel or a URL, which pip remembers."""
    from importlib import metadata
    from urllib.request import url2pathname

    try:
        origin = json.loads(metadata.distribution("isomer-vos").read_text("direct_url.json") or "{}")
    except metadata.PackageNotFoundError:  # it runs without installation
        return Path(__file__).parents[2]
    folder = Path(url2pathname(origin["url"], require_scheme=True)) if "dir_info" in origin else None
    return folder if folder and folder.is_dir() else None


def suggestion(word: str, known: Iterable[str]) -> str:
    """Return ` (did you mean ...?)` with the most similar known word, or nothing if none is similar."""
    by_lower = {name.lower(): name for name in known}
    close = get_close_matches(word.lower(), by_lower, n=1)
    return f" (did you mean {by_lower[close[0]]}?)" if close else ""


def reason(error: BaseException) -> str:
    """Return the reason of an error without the file name, for a message that already has it."""
    return str(getattr(error, "strerror", None) or brief(error))


def reword_pydantic(message: str) -> str:
    """Return a message of pydantic as this project words its own: `must be greater than 0`."""
    return message.replace("Input should be", "must be")


def brief(message: object) -> str:
    """Return a message of another library on one line, with at most 200 characters."""
    text = " ".join(str(message).split())
    return text if len(text) <= 200 else f"{text[:200]}..."


def printable(text: str, *, keep_lines: bool = False) -> str:
    """Return a text with escapes for control characters and undecodable bytes, which terminals and files misread."""
    if keep_lines:
        return "\n".join(map(printable, text.split("\n")))
    return re.sub(r"[\x00-\x1f\x7f-\x9f\ud800-\udfff]", lambda match: ascii(match[0])[1:-1], text)
