"""The descriptions of options as they are at run time, for pages that are made from source."""

from __future__ import annotations

from importlib import import_module
from inspect import getdoc
from typing import Any

from griffe import Class, Extension, Function


class DocumentedOptions(Extension):
    """Puts the options into docstrings."""

    def on_class(self, *, cls: Class, **_: Any) -> None:
        """See `_describe`."""
        _describe(cls)

    def on_function(self, *, func: Function, **_: Any) -> None:
        """See `_describe`."""
        _describe(func)


def _describe(documented: Class | Function) -> None:
    """Replace a docstring by that of the object itself, where it stands for options."""
    if documented.docstring and "**options: " in documented.docstring.value:
        module, _, name = documented.path.rpartition(".")
        documented.docstring.value = getdoc(getattr(import_module(module), name)) or ""
