"""Tests get their stand-ins from `tests/stand_ins`, and no stand-in outlasts its test."""

import ast
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import numpy as np
import pytest
from stand_ins import temporarily
from stand_ins.work import forbid_work

from isomer import Segmenter

TESTS = Path(__file__).parent
PATCHING_CALLS = {"setattr", "delattr", "setitem", "delitem"}


def find_patches(code: str) -> Iterator[str]:
    """Yield the calls and imports that patch, and the assignments to something that was imported from Isomer."""
    nodes = list(ast.walk(ast.parse(code)))
    imports = [node for node in nodes if isinstance(node, ast.ImportFrom)]
    product = {name.asname or name.name for node in imports if "isomer" in str(node.module) for name in node.names}
    for node in nodes:
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in PATCHING_CALLS:
            target = ".".join(map(ast.unparse, node.args[:2])).replace("'", "")
            if not target.startswith("sys.argv"):
                yield ast.unparse(node)
        elif isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
            if ast.unparse(node).partition(".")[0] in {"isomer", *product}:
                yield ast.unparse(node)
        elif isinstance(node, ast.Attribute) and ast.unparse(node).endswith("mock.patch"):
            yield ast.unparse(node)
        elif isinstance(node, ast.ImportFrom):
            is_mock = node.module == "unittest.mock" and any(name.name == "patch" for name in node.names)
            if is_mock or node.module == "stand_ins._patches":
                yield ast.unparse(node)


def test_only_the_package_of_stand_ins_patches() -> None:
    example = "from isomer import masks; masks.iou = min; m.setattr('a.b', 0); mock.patch('a.b')"
    assert len(list(find_patches(example))) == 3
    files = [file for file in TESTS.rglob("*.py") if file.parent.name not in ("stand_ins", "programs")]
    assert [(file.name, patch) for file in files for patch in find_patches(file.read_text(encoding="utf-8"))] == []


def test_forbidden_work_fails_a_test_even_if_the_error_is_caught_and_is_allowed_afterwards(color_network) -> None:
    def segment() -> list[object]:
        return list(Segmenter(size=64, tracking=0, detail=0, edges="map")(np.zeros((2, 64, 64, 3), np.uint8)))

    def segment_and_catch() -> None:
        with temporarily(), suppress(AssertionError):
            forbid_work("segmenting")
            segment()

    with pytest.raises(pytest.fail.Exception, match="forbids"):
        segment_and_catch()
    assert len(segment()) == 2
