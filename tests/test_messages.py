"""Messages of the library name arguments; only the command line names its options."""

import ast
import re
import subprocess
import sys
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
    assert [text for _, text in strings if not re.search("pip install|uvx pip|isomer [a-z]+ ", text)] == []


def test_escape_sequences_in_names_do_not_reach_the_terminal(tmp_path: Path) -> None:
    """A name that would clear the screen, in an error of a command and of the parser, a warning, a log and a result."""
    program = """if True:
        import argparse, logging, warnings
        from isomer.cli._arguments import print_result
        from isomer.cli.main import main
        name = "a\\x1b[2J\\x9b\\rb"
        main([name])
        warnings.warn(name)
        logging.getLogger("isomer.batch").info("%s", name)
        print_result(argparse.Namespace(quiet=False), f"{name}\\n{name}")
        main(["models", f"--{name}"])
    """
    process = subprocess.run([sys.executable, "-c", program], cwd=tmp_path, capture_output=True, text=True)
    assert [r"a\x1b[2J\x9b\rb" in line for line in (process.stderr + process.stdout).splitlines()] == [True] * 6
