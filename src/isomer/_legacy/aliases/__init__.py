"""Names of earlier releases, which still work with a `DeprecationWarning` that gives the new name.

`tables` lists them; to move or rename a released name, add a line there. The other modules contain code without a
replacement. Nothing is imported before an old name is used.
"""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import find_spec
from operator import attrgetter
from types import CodeType, ModuleType
from typing import TYPE_CHECKING, Any, cast

from isomer._legacy.aliases.tables import MODULES, NAMES
from isomer.system.deprecation import renamed_arguments, warn_deprecated

if TYPE_CHECKING:
    from importlib.abc import InspectLoader, Loader  # whose import takes longer than all the rest of `import isomer`

Replacement = str | tuple[str, ...]
"""Value in `tables.NAMES`; see there."""


def install() -> None:
    """Make the old names importable in this process."""
    sys.meta_path.insert(0, AliasFinder(MODULES, NAMES))


def find_name(module: str, name: str, names: Mapping[str, Mapping[str, Replacement]] = NAMES) -> Any:
    """Return the replacement of an old name in a module, with a warning; raises AttributeError for an unknown one."""
    replacement = names.get(module, {}).get(name)
    if replacement is None:
        raise AttributeError(f"module {module!r} has no attribute {name!r}")
    target, recommended = (replacement, replacement) if isinstance(replacement, str) else replacement
    target, _, arguments = target.partition("(")
    warn_deprecated(f"{module}.{name}", recommended.removesuffix(f"({arguments}").replace(":", "."), stacklevel=4)
    value = _load(target)
    if arguments:
        return renamed_arguments(**dict(pair.split("=") for pair in arguments.rstrip(")").split(", ")))(value)
    return value


def _load(target: str) -> Any:
    module, _, attribute = target.partition(":")
    return getattr(import_module(module), attribute)


class AliasFinder:
    """Import finder for old modules, which also adds old names to today's modules.

    It has to be the first finder, because Python would import the remaining folder of a renamed package as an empty
    one. Its arguments are tables like `MODULES` and `NAMES`.
    """

    def __init__(self, modules: Mapping[str, str], names: Mapping[str, Mapping[str, Replacement]]) -> None:
        self._modules = modules
        self._names = names
        self._old_packages: dict[str, list[str]] = {}
        for old, new in modules.items():
            self._old_packages.setdefault(new, []).append(old)

    def find_spec(
        self, fullname: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return the import specification of an old module, or of one with old names; None for all others."""
        old = fullname if fullname in self._modules else self._old_name(fullname, path)
        if new := self._new_name(old):
            warn_deprecated(old, new, stacklevel=3)
            found = find_spec(new)
            origin = found.origin if found else None  # the name of the program, for `python -m`
            is_package = any(name.startswith(f"{old}.") for name in self._modules)
            return ModuleSpec(fullname, cast("Loader", _RenamedModule(new, is_package)), origin=origin)
        if fullname not in self._names:
            return None
        spec = PathFinder.find_spec(fullname, path, target)
        if spec and spec.loader:
            execute = spec.loader.exec_module

            def execute_and_add(module: ModuleType) -> None:
                execute(module)
                _add_names(module, self._names)

            spec.loader.exec_module = execute_and_add  # type: ignore[method-assign]
        return spec

    def _old_name(self, module: str, path: Sequence[str] | None) -> str:
        """Return the name that a program has asked for: for `from old import name`, Python imports `new.name`."""
        package, _, last = module.rpartition(".")
        for old_package in self._old_packages.get(package, ()):
            if (old := f"{old_package}.{last}") in self._modules:
                spec = PathFinder.find_spec(module, path)
                return module if spec and spec.origin else old
        return module

    def _new_name(self, module: str) -> str | None:
        """Return the new name of a module, by its own entry or that of its closest package; None without an entry."""
        package, rest = module, ""
        while package not in self._modules:
            package, dot, last = package.rpartition(".")
            if not dot:
                return None
            rest = f".{last}{rest}"
        return self._modules[package] + rest


class _RenamedModule:
    """Loader that returns the new module itself, so that classes are identical under both names."""

    def __init__(self, name: str, is_package: bool) -> None:
        self._name, self._is_package = name, is_package

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        module = import_module(self._name)
        self._spec = module.__spec__
        if self._is_package:  # it may be a single module now, in which Python would seek no others
            vars(module).setdefault("__path__", [])
        return module

    def exec_module(self, module: ModuleType) -> None:
        module.__spec__ = self._spec  # the import replaced it by that of the old name
        # From now on `runpy` asks that loader for the code by the old name, which it would refuse.
        loader: Any = self._spec and self._spec.loader
        get_code, name = loader.get_code, self._name
        loader.get_code = lambda _: get_code(name)

    def get_code(self, _: str) -> CodeType | None:
        """Return the code of the new module, for `python -m`."""
        spec = find_spec(self._name)
        assert spec is not None
        return cast("InspectLoader", spec.loader).get_code(self._name)


class _RenamedAttribute:
    """Descriptor for the old name of an attribute, a method or a property."""

    def __init__(self, old: str, new: str) -> None:
        self._old, self._new = old, new

    def __get__(self, instance: object, owner: type) -> Any:
        warn_deprecated(f"{owner.__name__}.{self._old}", self._new, stacklevel=3)
        return attrgetter(self._new)(owner if instance is None else instance)

    def __set__(self, instance: object, value: object) -> None:
        warn_deprecated(f"{type(instance).__name__}.{self._old}", self._new, stacklevel=3)
        setattr(instance, self._new, value)


class _RemovedMethod:
    """Descriptor for a method or a property that is no longer in its class."""

    def __init__(self, old: str, function: str, recommended: str) -> None:
        self._old, self._function, self._recommended = old, function, recommended

    def __get__(self, instance: object, owner: type) -> Any:
        warn_deprecated(f"{owner.__name__}.{self._old}", self._recommended, stacklevel=3)
        return _load(self._function).__get__(instance, owner)


def _add_names(module: ModuleType, names: Mapping[str, Mapping[str, Replacement]]) -> None:
    """Add old names to a module and its classes."""
    for old, new in names[module.__name__].items():
        owner, _, name = old.partition(".")
        if name:
            attribute = _RenamedAttribute(name, new) if isinstance(new, str) else _RemovedMethod(name, *new)
            setattr(getattr(module, owner), name, attribute)
    own = vars(module).get("__getattr__")

    def get_name(name: str) -> Any:
        if own and name not in names[module.__name__]:
            return own(name)
        return find_name(module.__name__, name, names)

    vars(module)["__getattr__"] = get_name
