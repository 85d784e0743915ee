"""Skipping the tests of packages that are missing, with the reason for it."""

import sys
from importlib.util import find_spec
from types import ModuleType

import pytest


def _explain(package: str) -> str:
    if package in ("onnxruntime", "ray") and sys.version_info >= (3, 15):
        return f"needs {package}, which has no wheel for Python 3.15"
    return f"needs {package}"


def import_or_skip(package: str, minversion: str | None = None) -> ModuleType:
    """Import a package that may be Ray or ONNX Runtime, or skip the test or its file."""
    __tracebackhide__ = True  # the report names the test
    return pytest.importorskip(package, minversion, _explain(package))


needs_onnxruntime = pytest.mark.skipif(find_spec("onnxruntime") is None, reason=_explain("onnxruntime"))
