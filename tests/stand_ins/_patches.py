"""The few ways in which the modules of this package replace something, and how that is undone.

A name is the dotted path of a definition. It is imported when it is used, so a test needs only its own packages.
"""

import sys
from collections.abc import Callable, Iterator, MutableMapping
from contextlib import ExitStack, contextmanager
from pkgutil import resolve_name
from types import ModuleType
from typing import Any

import pytest

# The first is never closed: it serves the processes that a test starts.
_scopes = [ExitStack()]


@contextmanager
def temporarily() -> Iterator[None]:
    """Take back, at the end of the block, the stand-ins that were asked for within it."""
    with ExitStack() as scope:
        _scopes.append(scope)
        scope.callback(_scopes.remove, scope)
        yield


def open_patch() -> pytest.MonkeyPatch:
    """Return pytest's tool for changes, which are undone with the other stand-ins."""
    return _scopes[-1].enter_context(pytest.MonkeyPatch.context())


def replace_in_place(name: str, stand_in: object) -> None:
    """Replace an attribute of one module or class, and no other name of the same object."""
    owner, _, attribute = name.rpartition(".")
    open_patch().setattr(resolve_name(owner), attribute, stand_in)


def replace(name: str, stand_in: object) -> None:
    """Replace something where it is defined, and in each module of Isomer that imports it."""
    owner, _, attribute = name.rpartition(".")
    original = resolve_name(name)
    replace_in_place(name, stand_in)
    if isinstance(resolve_name(owner), ModuleType) and not attribute.startswith("_"):
        _exchange_imports(attribute, original, stand_in)
        # This also reaches the modules that are first imported in between, which would keep the stand-in.
        _scopes[-1].callback(_exchange_imports, attribute, stand_in, original)


def _exchange_imports(attribute: str, old: object, new: object) -> None:
    for name, module in sys.modules.copy().items():
        if name.startswith("isomer") and attribute in vars(module) and vars(module)[attribute] is old:
            setattr(module, attribute, new)


def replace_item(mapping: MutableMapping[Any, Any], key: object, stand_in: object) -> None:
    open_patch().setitem(mapping, key, stand_in)


def wrap(name: str, wrapper: Callable[..., Any]) -> None:
    """Let a wrapper take the calls of a function or method; it gets the original before the arguments."""
    original = resolve_name(name)
    replace(name, lambda *arguments, **options: wrapper(original, *arguments, **options))


def record(name: str, describe: Callable[..., Any] = lambda *_, **__: None) -> list[Any]:
    """Return a list that gets a description of each call's arguments; the function still does its work."""
    calls = []

    def note(original: Callable[..., Any], *arguments: Any, **options: Any) -> Any:
        calls.append(describe(*arguments, **options))
        return original(*arguments, **options)

    wrap(name, note)
    return calls


def answer(name: str, result: object) -> None:
    """Let a function return a result without any work."""
    replace(name, lambda *_, **__: result)


def fail(name: str, error: BaseException) -> None:
    """Let a function raise an error."""

    def raise_error(*_: object, **__: object) -> None:
        raise error

    replace(name, raise_error)


def forbid(name: str) -> None:
    """Fail the test if a function is called, even if the caller catches the error."""
    message = f"{name} was called, which this test forbids"
    fail(name, AssertionError(message))
    calls = record(name)
    _scopes[-1].callback(lambda: calls and pytest.fail(message))


def empty_cache(name: str) -> None:
    """Empty the cache of a function now and at the end, so that no result passes between this test and others."""
    clear = resolve_name(name).cache_clear
    clear()
    _scopes[-1].callback(clear)


def bypass_cache(name: str) -> None:
    """Let a cached function do its work at each call."""
    replace(name, resolve_name(name).__wrapped__)
