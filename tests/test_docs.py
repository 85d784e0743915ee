import argparse
import ast
import re
import runpy
import shlex
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from html.parser import HTMLParser
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name
from urllib.parse import unquote, urlsplit

import pytest

import isomer
from isomer.cli.main import add_command, build_parser
from isomer.media import OUTPUT_FORMATS

ROOT = Path(__file__).resolve().parents[1]
PAGES = [
    "README.md",
    "benchmarks/README.md",
    *(f"docs/{page.name}" for page in sorted((ROOT / "docs").glob("*.md"))),
]


@pytest.fixture(scope="module")
def site(tmp_path_factory) -> Path:
    for module in ("mkdocs", "material"):
        pytest.importorskip(module, reason="the documentation needs the extra docs")
    folder = tmp_path_factory.mktemp("site")
    command = [sys.executable, "-m", "mkdocs", "build", "--strict", "--site-dir", str(folder)]
    process = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    assert process.returncode == 0, process.stdout + process.stderr
    return folder


class Page(HTMLParser):
    """Links, loaded files, anchors and text of a page."""

    def __init__(self, path: Path):
        super().__init__()
        self.links: list[str] = []
        self.loaded: list[str] = []
        self.ids: set[str] = set()
        self.text = ""
        self.feed(path.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        values = {name: value or "" for name, value in attrs}
        self.ids |= {values[name] for name in ("id", "name") if name in values}
        if "src" in values:
            self.loaded.append(values["src"])
        if "href" in values:
            (self.links if tag == "a" else self.loaded).append(values["href"])

    def handle_data(self, data: str) -> None:
        self.text += data


@pytest.fixture(scope="module")
def pages(site) -> dict[Path, Page]:
    return {path: Page(path) for path in sorted(site.rglob("*.html")) if path.name != "404.html"}


def test_site_builds_without_warnings(site) -> None:
    """Pages outside the navigation and broken links give warnings."""
    assert all((site / page.name).with_suffix(".html").is_file() for page in (ROOT / "docs").glob("*.md"))


def test_internal_links_are_valid(site, pages) -> None:
    for path, page in pages.items():
        for link in page.links + page.loaded:
            target = urlsplit(link)
            if target.scheme or target.netloc:
                continue
            target_file = (path.parent / unquote(target.path)).resolve() if target.path else path
            target_file = target_file / "index.html" if target_file.is_dir() else target_file
            assert target_file.is_file(), f"{path.name} links to {link}"
            if target.fragment and target_file in pages:
                assert unquote(target.fragment) in pages[target_file].ids, f"{path.name} links to {link}"


def test_pages_load_no_external_files(pages) -> None:
    for path, page in pages.items():
        for address in page.loaded:
            assert not urlsplit(address).netloc, f"{path.name} loads {address}"


def test_all_commands_and_options_are_documented(site, pages) -> None:
    page = pages[site / "cli.html"]
    actions = [a for a in build_parser()._actions if isinstance(a, argparse._SubParsersAction)]
    commands = actions[0].choices
    assert "segment" in commands
    for name, command in commands.items():
        assert f"isomer-{name}" in page.ids
        for action in command._actions:
            if action.help != argparse.SUPPRESS and action.option_strings:
                assert any(option in page.text for option in action.option_strings), f"isomer {name} {action.dest}"


def test_the_reference_is_that_of_the_code() -> None:
    pytest.importorskip("huggingface_hub")
    reference = runpy.run_path(str(ROOT / "docs" / "reference.py"))
    for name, text in reference["write_pages"]().items():
        assert (ROOT / "docs" / name).read_text(encoding="utf-8") == text, "run python docs/reference.py"
    assert {f"isomer.{name}" for name in isomer.__all__} - {"isomer.__version__"} <= reference["API"].keys()


def test_the_reference_has_every_function_and_class_that_the_manual_shows() -> None:
    """That includes the manual of 0.8.0. The pages for contributors and for upgrading may name internal ones."""
    pytest.importorskip("huggingface_hub")
    pytest.importorskip("torch")
    reference = runpy.run_path(str(ROOT / "docs" / "reference.py"))
    public = [resolve_name(name) for name in (*reference["API"], *reference["FURTHER_NAMES"])]
    files = [page for page in PAGES if page not in ("docs/api.md", "docs/design.md", "docs/upgrading.md")]
    files += ["examples/quickstart.ipynb", "tests/compat/manual_0_8_0.txt"]
    text = "".join((ROOT / file).read_text(encoding="utf-8") for file in files)
    names = set(re.findall(r"(?<![\w./])isomer(?:\.\w+)+", text))
    for module, imported in re.findall(r"from (isomer[\w.]*) import ([\w, ]+)", text):
        names |= {f"{module}.{name}" for name in imported.split(", ")}
    shown = {}
    for name in names:
        if not re.search(r"\.[A-Z]\w*\.|\.recipes\.", name):  # members go with their class, and recipes are commands
            with suppress(AttributeError):  # the name of a file, such as isomer.onnx
                shown[name] = resolve_name(name)
    assert "isomer.options.VideoOptions" in shown
    assert [name for name, target in shown.items() if callable(target) and target not in public] == []


def test_shared_options_stand_once() -> None:
    page = (ROOT / "docs" / "cli.md").read_text(encoding="utf-8")
    commands, shared = page.split("\n## Shared options\n")
    rows = re.findall(r"^\| `-.*$", shared, flags=re.MULTILINE)
    assert rows
    assert [row for row in rows if row in commands] == []
    for flags in re.findall(r"^\[Shared options\]\(#shared-options\): (.*)$", commands, flags=re.MULTILINE):
        for flag in re.findall(r"`([^`]+)`", flags):
            assert len(re.findall(rf"^\| `(?:-\w, )?{flag}[ `,]", shared, flags=re.MULTILINE)) == 1, flag


def test_the_reference_tells_which_options_each_command_has(parser) -> None:
    commands, shared = (ROOT / "docs" / "cli.md").read_text(encoding="utf-8").split("\n## Shared options\n")

    def find_flags(text: str) -> set[str]:
        return set(re.findall(r"^\| `(?:-\w, )?(-[\w-]+)", text, flags=re.MULTILINE))

    groups = {section.partition("\n")[0]: find_flags(section) for section in shared.split("### ")[1:]}
    (parsers,) = (action.choices for action in parser._actions if isinstance(action, argparse._SubParsersAction))
    for section in commands.split("\n## isomer ")[1:]:
        flags = find_flags(section)
        for part in section.partition("(#shared-options): ")[2].partition("\n")[0].split("; "):
            named, title = set(re.findall(r"`([^`]+)`", part)), re.match(r"\*(.+)\*", part)
            flags |= groups[title[1]] - named if title else named
        actions = [action for action in parsers[section.split()[0]]._actions if action.help != argparse.SUPPRESS]
        expected = {action.option_strings[-1] for action in actions if action.option_strings}
        assert flags == expected - {"--help", "--help-all", "--quiet", "--verbose"}


def test_the_page_expects_the_relative_times_of_the_readme() -> None:
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| (?:`--quality )?(fast|default|best)\b.* \| ([\d.]+) \| [\d.]+ GB \|$", readme, re.MULTILINE)
    times = ", ".join(f"{quality}: {time}" for quality, time in rows)
    assert f"RELATIVE_TIME = {{ {times} }}" in (ROOT / "src/isomer/serve/page/expected-time.js").read_text("utf-8")


def test_the_readme_has_the_figures_of_the_benchmarks() -> None:
    figures = (ROOT / "benchmarks" / "README.md").read_text(encoding="utf-8")
    columns = []
    for measure in ("flawed", "relative time", "peak memory, GB"):
        cells = re.findall(rf"^\| `whole` \| {measure} \|(.*)$", figures, re.MULTILINE)  # a row for each processor
        columns.append(re.findall(r"[\d.]+", "".join(cells)))
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    rows = re.findall(r"\| ([\d.]+) % \| ([\d.]+) \| ([\d.]+) GB \|$", readme, re.MULTILINE)
    assert rows == list(zip(*columns, strict=True))
    [davis] = re.findall(r"^\| all 20 validation sequences .* \| ([\d.]+) \| ([\d.]+) \|$", figures, re.MULTILINE)
    assert re.findall(r"the default scores ([\d.]+) of 100 .* `best` ([\d.]*\d)", readme) == [davis]


def test_all_output_formats_are_documented() -> None:
    page = (ROOT / "docs" / "formats.md").read_text(encoding="utf-8")
    formats = page.split("\n## What is written\n")[1].split("\n## ")[0]
    rows = dict(re.findall(r"^\| `([\w-]+)`[ *]+\| (.*) \|$", formats, flags=re.MULTILINE))
    assert rows.keys() == OUTPUT_FORMATS.keys()
    for format_name, output in OUTPUT_FORMATS.items():
        assert rows[format_name].startswith(
            f"{output.help} | `clip{output.suffix}{'/' if output.is_folder else ''}` | "
        )


def test_images_are_small() -> None:
    images = [path for path in (ROOT / "docs" / "images").iterdir() if path.is_file()]
    assert images
    for image in images:
        assert image.stat().st_size < (1_000_000 if image.suffix == ".gif" else 200_000), image.name


def test_the_readme_and_the_manual_show_all_images() -> None:
    text = "".join((ROOT / page).read_text(encoding="utf-8") for page in (*PAGES, "mkdocs.yml"))
    shown = set(re.findall(r"(?<!media/)images/([\w-]+\.\w+)", text))
    assert shown == {path.name for path in ROOT.glob("docs/images/*")}


def test_the_scripts_that_pages_name_exist() -> None:
    text = "".join((ROOT / page).read_text(encoding="utf-8") for page in (*PAGES, "CONTRIBUTING.md"))
    scripts = set(re.findall(r"benchmarks/\w+\.py", text))
    assert scripts
    assert [script for script in scripts if not (ROOT / script).is_file()] == []


def code_blocks(page: str, *languages: str) -> Iterator[str]:
    text = (ROOT / page).read_text(encoding="utf-8")
    for language, block in re.findall(r"^```(\w+)\n(.*?)^```$", text, flags=re.MULTILINE | re.DOTALL):
        if language in languages:
            yield block


@pytest.mark.parametrize("page", PAGES)
def test_python_examples_import_existing_names(page) -> None:
    for block in code_blocks(page, "python"):
        for node in ast.walk(ast.parse(block)):
            if isinstance(node, ast.ImportFrom) and (node.module or "").startswith("isomer"):
                module = import_module(node.module)
                assert all(hasattr(module, alias.name) for alias in node.names), ast.unparse(node)
            if isinstance(node, ast.Attribute) and ast.unparse(node.value) == "isomer":
                assert hasattr(import_module("isomer"), node.attr), ast.unparse(node)


@pytest.fixture(scope="module")
def parser() -> argparse.ArgumentParser:
    return build_parser()


@pytest.mark.parametrize("page", PAGES)
def test_options_in_sentences_exist(page, parser) -> None:
    """Each `--option` outside the code blocks is one of a command, of a recipe or of a script in benchmarks."""
    (commands,) = (action for action in parser._actions if isinstance(action, argparse._SubParsersAction))
    known = {flag for command in commands.choices.values() for flag in command._option_string_actions}
    for script in *ROOT.glob("benchmarks/*.py"), *ROOT.glob("recipes/**/*.py"), *ROOT.glob("src/isomer/recipes/*.py"):
        known |= set(re.findall(r'"(--[\w-]+)"', script.read_text(encoding="utf-8")))
    text = re.sub(r"^```.*?^```$", "", (ROOT / page).read_text(encoding="utf-8"), flags=re.MULTILINE | re.DOTALL)
    named = {flag for code in re.findall(r"`([^`]+)`", text) for flag in re.findall(r"(?<!\S)--[a-z][\w-]*", code)}
    assert named - known == set()


@pytest.mark.parametrize("page", PAGES)
def test_shell_examples_are_valid_commands(page, parser, capsys) -> None:
    """The parser accepts each `isomer ...` in a shell block."""
    for block in code_blocks(page, "sh", "bash", "console"):
        for line in block.replace("\\\n", " ").splitlines():
            for command in line.removeprefix("$ ").split("&&"):
                words = shlex.split(command, comments=True)
                if words[:1] != ["isomer"]:
                    continue
                try:
                    parser.parse_args(add_command(words[1:]))
                except SystemExit:
                    pytest.fail(f"{command.strip()}: {capsys.readouterr().err.splitlines()[-1]}")
