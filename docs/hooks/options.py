"""The descriptions of options as they are at run time, for pages that are made from source."""

from __future__ import annotations

from importlib import import_module
from inspect import getdoc, signature
from typing import Any

from griffe import Class, Extension, Function, Parameter, ParameterKind


class DocumentedOptions(Extension):
    """Puts the options into docstrings and signatures."""

    def on_class(self, *, cls: Class, **_: Any) -> None:
        """See `_describe`."""
        _describe(cls)

    def on_function(self, *, func: Function, **_: Any) -> None:
        """See `_describe`."""
        _describe(func)


def _describe(documented: Class | Function) -> None:
    """Replace `**options` in a docstring and a signature by the keywords that the object itself shows."""
    if documented.docstring and " **options: " in documented.docstring.value:
        module, _, name = documented.path.rpartition(".")
        target = getattr(import_module(module), name)
        documented.docstring.value = getdoc(target) or ""
        function = documented.members["__init__"] if isinstance(documented, Class) else documented
        del function.parameters["options"]
        for keyword in signature(target).parameters.values():
            if keyword.name not in function.parameters:
                kind, default = ParameterKind.keyword_only, repr(keyword.default)
                function.parameters.add(
                    Parameter(keyword.name, annotation=keyword.annotation, kind=kind, default=default)
                )
