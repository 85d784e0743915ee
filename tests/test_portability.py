"""What can be checked on any system about Windows and macOS."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[1]
POSIX_ONLY = re.compile(
    r"(import|from) (fcntl|grp|pty|pwd|resource|termios)\b"
    r"|signal\.SIG(?!INT|TERM|_)|os\.(fork|gete?uid|killpg|mkfifo|sched_|setsid|sysconf|uname)"
)


def find_posix_names(node: ast.AST) -> Iterator[str]:
    """Yield the names that Windows lacks, in the code that an import runs unconditionally."""
    if isinstance(node, ast.Import | ast.ImportFrom | ast.Attribute) and POSIX_ONLY.match(ast.unparse(node)):
        yield ast.unparse(node)
    if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
        children = [*node.decorator_list, node.args]
    else:
        children = [] if isinstance(node, ast.Lambda | ast.BoolOp | ast.Try) else ast.iter_child_nodes(node)
    for child in children:
        if isinstance(child, ast.If) and "allow_module_level" in ast.unparse(child):
            return
        yield from find_posix_names(child)


@pytest.mark.parametrize(
    ("source", "names"),
    [
        ("import resource", ["import resource"]),
        ("@parametrize('n', [signal.SIGINT, signal.SIGHUP])\ndef test(): os.fork()", ["signal.SIGHUP"]),
        ("if is_windows: skip(allow_module_level=True)\nimport fcntl", []),
    ],
)
def test_names_that_windows_lacks_are_found(source: str, names: list[str]) -> None:
    assert list(find_posix_names(ast.parse(source))) == names


def test_modules_and_tests_can_be_imported_on_windows() -> None:
    for file in (*ROOT.glob("src/**/*.py"), *ROOT.glob("tests/**/test_*.py"), *ROOT.glob("tests/**/conftest.py")):
        if POSIX_ONLY.search(source := file.read_text(encoding="utf-8")):
            assert list(find_posix_names(ast.parse(source))) == [], file


def test_workflow_finds_its_tests_and_the_commands_of_the_readme() -> None:
    assert [name for name in (ROOT / ".ci/portable_tests.txt").read_text().split() if not (ROOT / name).exists()] == []
    patterns = re.findall(r"'(\^.+)'", (ROOT / ".github/workflows/ci.yml").read_text())
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    assert [len(re.findall(f"{pattern}.*isomer segment", readme, re.MULTILINE)) for pattern in patterns] == [1, 1]
