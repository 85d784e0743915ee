"""Messages of the library name arguments; only the command line names its options."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import isomer

ROOT = Path(isomer.__file__).parent
DOCUMENTED = (ast.Module, ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)


def read_strings(file: Path) -> Iterator[str]:
    """Yield the strings of a module without docstrings."""
    tree = ast.parse(file.read_text(encoding="utf-8"))
    docstrings = {node.body[0] for node in ast.walk(tree) if isinstance(node, DOCUMENTED) and node.body}
    for node in ast.walk(tree):
        if isinstance(node, ast.Expr) and node in docstrings:
            continue
        for child in ast.iter_child_nodes(node):
            if isinstance(child, ast.Constant) and isinstance(child.value, str):
                yield child.value


def test_messages_of_the_library_name_no_command_line_options() -> None:
    """`serve` and programs of their own may name options, because only a command line starts them."""
    files = [file for file in ROOT.rglob("*.py") if not {"cli", "serve"} & set(file.relative_to(ROOT).parts)]
    files = [file for file in files if "add_argument(" not in file.read_text(encoding="utf-8")]
    assert len(files) > 100
    strings = [(file.name, text) for file in files for text in read_strings(file) if re.search(r"--[a-z]{2}", text)]
    assert [text for _, text in strings if not re.search("pip install|isomer [a-z]+ ", text)] == []
