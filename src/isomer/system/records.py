"""Store any value that is made of records, containers and arrays, without pickle: loading it runs no foreign code.

A record is an instance of a class. All its attributes are stored, so a new one needs no code here; those that its class
lists in `_CACHES` are stored empty, and a method `stored_attributes` returns others to store in their place. Shared and
circular references are kept.
"""

import json
import sys
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Mapping
from enum import Enum
from functools import cache, partial
from itertools import chain
from pathlib import Path
from threading import Lock
from types import FunctionType, MethodType
from typing import Any

import numpy as np

_PLAIN = type(None), bool, int, float, str
_CONTAINERS = list, set, dict, deque, Counter, OrderedDict, defaultdict
_BUILT_IN = {kind.__name__: kind for kind in (*_CONTAINERS, int, float)}
_BUILDERS: Mapping[str, Callable[..., object]] = {
    "tuple": lambda *items: items,
    "frozenset": lambda *items: frozenset(items),
    "range": range,
    "slice": slice,
    "scalar": lambda array: array[()],
    "named tuple": lambda kind, *items: tuple.__new__(kind, items),
    "member": lambda kind, name: kind[name],
    "method": MethodType,
    "partial": lambda function, values, named: partial(function, *values, **named),
    "cache": cache,
    "lock": Lock,
}
"""Constructors of the immutable values, by the kind that `_split` returns; each takes the parts."""


def save_record(path: Path, value: object, packages: tuple[str, ...], name: Callable[[object], str | None]) -> None:
    """Write a value as a zip of arrays.

    Args:
        path: The file.
        value: The value.
        packages: Prefixes of the modules whose classes and functions the value may contain.
        name: Returns a name for each value that is not to be stored, such as a network; None for the others.

    Raises:
        TypeError: The value contains something that cannot be stored, such as a lambda.
    """
    arrays, names, seen = dict[str, Any](), set[str](), dict[int, tuple[int, object]]()

    def encode(value: Any) -> Any:
        if type(value) in _PLAIN:
            return value
        if (given := name(value)) is not None:
            names.add(given)
            return ["given", given]
        if isinstance(value, (type, FunctionType)):
            if _find(value.__module__, value.__qualname__, packages) is not value:
                raise TypeError(f"{value.__module__}.{value.__qualname__} cannot be stored")
            return ["code", value.__module__, value.__qualname__]
        if parts := _split(value):
            return [parts[0], *map(encode, parts[1:])]
        if id(value) in seen:
            return ["again", seen[id(value)][0]]
        number = len(seen)
        seen[id(value)] = number, value  # the reference keeps Python from reusing its `id`
        if isinstance(value, np.ndarray):
            arrays[str(number)] = value
            return ["array", number]
        if hasattr(value, "__slots__") and not hasattr(value, "__dict__"):
            raise TypeError(f"{type(value).__qualname__} cannot be stored, because it has slots")
        caches = getattr(value, "_CACHES", ())
        attributes = (
            value.stored_attributes() if hasattr(value, "stored_attributes") else getattr(value, "__dict__", {})
        )
        fields = {key: type(item)() if key in caches else item for key, item in attributes.items()}
        items = chain(*value.items()) if isinstance(value, dict) else value if isinstance(value, _CONTAINERS) else ()
        lists = _list_arguments(value), items, chain(*fields.items())
        return ["record", number, encode(type(value)), *(list(map(encode, values)) for values in lists)]

    structure = json.dumps([encode(value), sorted(names)])
    with path.open("wb") as file:
        np.savez(file, structure=np.frombuffer(structure.encode(), np.uint8), **arrays)


def load_record(path: Path, packages: tuple[str, ...], provide: Callable[[set[str]], Mapping[str, object]]) -> Any:
    """Read a file of `save_record`; `provide` returns the values that were named instead of stored, by name."""
    seen: dict[int, Any] = {}

    def decode(node: Any) -> Any:
        match node:
            case ["given", name]:
                return given[name]
            case ["code", module, name]:
                if (code := _find(module, name, packages)) is None:
                    raise TypeError(f"{module}.{name} cannot be loaded")
                return code
            case ["again", number]:
                return seen[number]
            case ["array", number]:
                return seen.setdefault(number, files[str(number)])
            case ["record", number, stated, arguments, items, fields]:
                kind = decode(stated)
                value = seen[number] = kind(*map(decode, arguments)) if kind in _CONTAINERS else object.__new__(kind)
                for item in _pair(list(map(decode, items))) if isinstance(value, dict) else map(decode, items):
                    _add(value, item)
                getattr(value, "__dict__", {}).update(_pair(list(map(decode, fields))))
                return value
            case [kind, *parts]:
                return _BUILDERS[kind](*map(decode, parts))
        return node

    with np.load(path, allow_pickle=False) as files:
        structure, names = json.loads(files["structure"].tobytes())
        given = provide(set(names))
        return decode(structure)


def list_given(path: Path) -> set[str]:
    """Return the names of the values that `load_record` will ask for."""
    with np.load(path, allow_pickle=False) as files:
        return set(json.loads(files["structure"].tobytes())[1])


def _split(value: Any) -> tuple[Any, ...] | None:
    """Return the kind and the parts of a value for `_BUILDERS`; None for a mutable value."""
    match value:
        case np.generic():
            return "scalar", np.asarray(value)
        case Enum():
            return "member", type(value), value.name
        case tuple() if type(value) is not tuple:
            return "named tuple", type(value), *value
        case tuple() | frozenset():
            return type(value).__name__, *value
        case range() | slice():
            return type(value).__name__, value.start, value.stop, value.step
        case MethodType():
            return "method", value.__func__, value.__self__
        case partial():
            return "partial", value.func, value.args, value.keywords
    if hasattr(value, "cache_info"):
        return "cache", value.__wrapped__
    return ("lock",) if isinstance(value, type(Lock())) else None


def _list_arguments(value: object) -> tuple[object, ...]:
    """Return the arguments that make an empty container like a given one."""
    if isinstance(value, defaultdict):
        return (value.default_factory,)
    return ((), value.maxlen) if isinstance(value, deque) else ()


def _add(container: Any, item: Any) -> None:
    if isinstance(container, dict):
        container[item[0]] = item[1]
    else:
        (container.add if isinstance(container, set) else container.append)(item)


def _pair(items: list[Any]) -> list[tuple[Any, Any]]:
    return list(zip(items[::2], items[1::2], strict=True))


def _find(module: str, name: str, packages: tuple[str, ...]) -> object:
    """Return a container's class, or a class or function that is defined in one of some packages; else None."""
    if module in ("builtins", "collections"):
        return _BUILT_IN.get(name)
    found: object = sys.modules.get(module)
    for part in name.split("."):
        found = getattr(found, part, None)
    is_own = module.startswith(packages) and getattr(found, "__module__", None) == module
    return found if is_own else None
