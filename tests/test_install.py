"""Install commands in README, docs and messages, and the files of a release."""

import ast
import json
import re
import shlex
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest
import yaml
from stand_ins.machines import pretend_platform, pretend_python, pretend_python_version
from stand_ins.networks import use_detector
from stand_ins.packages import install, uninstall

import isomer
from isomer.cli.main import add_command, build_parser, main
from isomer.errors import how_to_install, how_to_use_cuda
from isomer.weights import BUNDLED_WEIGHTS, NETWORKS

ROOT = Path(__file__).resolve().parents[1]
SOURCES = sorted((ROOT / "src").rglob("*.py"))
PAGES = [
    *ROOT.glob("*.md"),
    *ROOT.glob("docs/**/*.md"),
    *ROOT.glob("docs/**/*.py"),
    *ROOT.glob("benchmarks/*.md"),
    *ROOT.glob("benchmarks/*.py"),
    *ROOT.glob("configs/*.yaml"),
    *ROOT.glob("src/isomer/weights/*.md"),
    *ROOT.glob(".github/**/*.yml"),
    *(ROOT / name for name in ("Dockerfile", "mkdocs.yml", "hubconf.py", "constraints.txt", ".pre-commit-config.yaml")),
]
_WORD = r"(?:\"[^\"\n]+\"|[\w./<>=\[\]-]+)"
_COMMAND = re.compile(rf"pip install ({_WORD}(?: {_WORD})*)")
_GIT_COMMAND = re.compile(r'(?:pip|uv tool) install [\w .-]+ "(isomer-vos\[\w+\]) @ git\+https://HOST/PATH\.git"')


@cache
def parse_sources() -> list[ast.Constant | ast.Call]:
    """Return the constants and calls of the program."""
    trees = (ast.parse(source.read_text(encoding="utf-8")) for source in SOURCES)
    return [node for tree in trees for node in ast.walk(tree) if isinstance(node, ast.Constant | ast.Call)]


def read_texts() -> Iterator[str]:
    """Yield the texts of all pages, notebook cells and strings of the program."""
    yield from (page.read_text(encoding="utf-8") for page in PAGES)
    for notebook in ROOT.glob("examples/*.ipynb"):
        yield from ("".join(cell["source"]) for cell in json.loads(notebook.read_text(encoding="utf-8"))["cells"])
    for node in parse_sources():
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.value


def find_extras() -> Iterator[str]:
    """Yield the extras in messages about missing packages."""
    for node in parse_sources():
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
            position = {"how_to_install": 0, "require": 1}.get(node.func.id)
            if position is not None and node.args[position:] and isinstance(node.args[position], ast.Constant):
                yield node.args[position].value


def find_pip_commands() -> list[str]:
    """Return the arguments of all written `pip install` commands, except for that with a placeholder for a URL."""
    return sorted({match[1] for text in read_texts() for match in _COMMAND.finditer(_GIT_COMMAND.sub("", text))})


def read_project() -> dict[str, Any]:
    """Return the section `project` of pyproject.toml."""
    return tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]


def test_pip_commands_do_not_name_a_package_index() -> None:
    for text in (_GIT_COMMAND.sub("", text) for text in read_texts()):
        assert "isomer-vos[" not in text
        assert not any("isomer" in command for command in _COMMAND.findall(text))
        assert "pip install '" not in text, "double quotes are understood by PowerShell and cmd as well"


def test_pip_commands_name_existing_extras() -> None:
    extras = set(read_project()["optional-dependencies"])
    named_extras = {
        extra
        for command in find_pip_commands()
        for words in re.findall(r"\.\[(.+)\]", command)
        for extra in words.split(",")
    }
    assert {"torch", "train", "test", "serve"} <= named_extras <= extras
    assert {"torch", "cluster"} <= {*find_extras()} <= extras


@pytest.fixture(scope="module")
def pip() -> list[str]:
    """Return the command for a dry run of pip, which needs a package index."""
    dry_run = [sys.executable, "-m", "pip", "install", "--dry-run", "-q", "--disable-pip-version-check"]
    probe = [*dry_run, "--ignore-installed", "--no-deps", "--retries", "0", "hatchling"]
    if subprocess.run(probe, capture_output=True, check=False).returncode:
        pytest.skip("needs pip and a package index")
    return dry_run


def test_the_extra_for_tests_has_the_packages_of_all_others() -> None:
    """So its installation shows that all extras can be installed together."""
    extras = read_project()["optional-dependencies"]

    def list_packages(extra: str) -> Iterator[str]:
        for requirement in extras[extra]:
            if included := re.fullmatch(r"isomer-vos\[(.+)\]", requirement):
                yield from (package for name in included[1].split(",") for package in list_packages(name))
            else:
                yield requirement

    assert {package for extra in extras for package in list_packages(extra)} == set(list_packages("test"))


@pytest.mark.heavy
def test_pip_accepts_the_commands_for_other_packages(pip: list[str]) -> None:
    others = [command for command in find_pip_commands() if not re.search(r"(?:^|[ \"])\.", command)]
    command = [*pip, "--no-deps", *(word for command in others for word in shlex.split(command))]
    process = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert process.returncode == 0, process.stderr


def test_pip_understands_the_git_urls_of_the_readme() -> None:
    parse = pytest.importorskip("pip._vendor.packaging.requirements").Requirement
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    (package,) = set(_GIT_COMMAND.findall(readme))  # that of pip and of uv
    (local_url,) = re.findall(r"write `(git\+file:[^`]+)`", readme)
    requirement, project = parse(f"{package} @ {local_url}"), read_project()
    assert requirement.name == project["name"]
    assert requirement.extras <= project["optional-dependencies"].keys()


def find_readme_commands() -> list[str]:
    """Return the commands in the first table of the README."""
    (table, *_) = re.findall(r"(?:^\|.*\n)+", (ROOT / "README.md").read_text(encoding="utf-8"), flags=re.MULTILINE)
    return re.findall(r"`(isomer [^`]+)`", table)


@pytest.fixture
def blind_detector() -> None:
    """Stand in for the detector, without which hiding everybody is refused; the clip has no people."""
    use_detector(lambda image: [])


@pytest.mark.heavy
@pytest.mark.parametrize("command", find_readme_commands())
@pytest.mark.usefixtures("color_sam", "blind_detector")
def test_commands_in_the_readme_table_work(
    command: str, car_clip: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """They need the installation in its first line; `.ci/run main` runs that too, and them with SAM 2."""
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    (line,) = re.findall(r"<!-- run -->\n```bash\n(.+)\n```", readme)
    assert '. .venv/bin/activate && pip install --prefer-binary ".[demo]" && isomer ' in line
    words = shlex.split(command)[1:]
    if {"demo", "car"} & {*words}:  # one runs until it is ended, the other downloads the detector
        build_parser().parse_args(add_command(words))
        return
    shutil.copy(car_clip, tmp_path / "clip.mp4")
    cv2.imwrite(str(tmp_path / "beach.jpg"), np.full((60, 80, 3), 200, np.uint8))
    monkeypatch.chdir(tmp_path)
    assert main([*words, "-q", *([] if words[0] == "correct" else ["--size", "192"])]) == 0


def test_install_commands_match_the_source_of_isomer(tmp_path: Path) -> None:
    """An installation from a wheel or a URL has no folder to name, nor has one whose folder is gone."""
    folder = tmp_path / "my programs"
    folder.mkdir()
    wheel = {"archive_info": {}, "url": "file:///isomer.whl"}
    for origin, package in (
        (wheel, "isomer-vos"),
        ({"dir_info": {}, "url": folder.as_uri()}, folder),
        ({"dir_info": {}, "url": f"{folder.as_uri()}/gone"}, "isomer-vos"),
    ):
        install(tmp_path, "isomer-vos", "1", origin=origin)
        assert how_to_install("serve").endswith(f' "{package}[serve]"')


def test_install_commands_ask_for_another_python_only_where_wheels_are_missing() -> None:
    pretend_python_version(3, 15)
    assert how_to_install("serve").startswith("run: ")
    assert how_to_install("cluster").startswith("in an environment of Python 3.14, run: pip install ")


def test_the_advice_for_cuda_names_a_python_that_has_its_wheel() -> None:
    pretend_python_version(3, 15)
    assert how_to_use_cuda().startswith("install Isomer in an environment of Python 3.14, and there run: pip install ")


def test_install_commands_for_macs_prefer_wheels() -> None:
    how_to_install()  # its imports depend on the real system
    pretend_platform("darwin")
    assert ' install --prefer-binary "' in how_to_install()


def test_install_commands_use_the_pip_of_the_environment(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in "own", "other":
        (tmp_path / name).mkdir()
        (tmp_path / name / ("pip.exe" if sys.platform == "win32" else "pip")).touch(0o755)
    pretend_python(python := tmp_path / "own" / "python")
    for programs, command in ("own", "pip"), ("other", f"{python} -m pip"), ("none", f"{python} -m pip"):
        monkeypatch.setenv("PATH", str(tmp_path / programs))
        assert how_to_install().startswith(f"run: {command} install ")


def test_install_commands_work_in_an_environment_without_pip(tmp_path: Path) -> None:
    pretend_python(python := tmp_path / "python")
    uninstall("pip")
    assert how_to_install("torch").startswith(f'run: uvx pip --python "{python}" install ')


def test_dockerfile_and_readme_have_the_same_install_command() -> None:
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    (line,) = re.findall(r"<!-- container -->\n```bash\n(.+)\n```", readme)
    assert [command for name, command in read_dockerfile() if name == "RUN" and "pip" in command] == [line]


def read_dockerfile() -> list[tuple[str, str]]:
    """Return the instructions of the Dockerfile with their arguments."""
    text = (ROOT / "Dockerfile").read_text(encoding="utf-8").replace("\\\n", " ")
    lines = [line for line in text.splitlines() if line.strip() and not line.startswith("#")]
    return [(name, rest) for name, _, rest in (line.partition(" ") for line in lines)]


def test_dockerfile_copies_the_required_files() -> None:
    steps = read_dockerfile()
    arguments_by_step = dict(steps)
    assert steps[0][0] == "FROM"
    assert arguments_by_step["FROM"].split(":")[1].removesuffix("-slim") in " ".join(read_project()["classifiers"])
    copied = {source for name, rest in steps if name == "COPY" for source in rest.split()[:-1]}
    assert all((ROOT / source).exists() for source in copied)
    required = {"pyproject.toml", "src", "configs", read_project()["readme"], *read_project()["license-files"]}
    assert {path.split("/")[0] for path in required} == copied


def test_container_has_a_user_and_a_health_check() -> None:
    steps = read_dockerfile()
    arguments_by_step = dict(steps)
    assert arguments_by_step["USER"] == "isomer"
    assert [name for name, _ in steps].index("USER") < [name for name, _ in steps].index("ENTRYPOINT")
    entry, arguments = json.loads(arguments_by_step["ENTRYPOINT"]), json.loads(arguments_by_step["CMD"])
    assert entry == [f"{arguments_by_step['WORKDIR']}/.venv/bin/isomer"]
    serve = build_parser().parse_args(arguments)
    assert str(serve.data) == arguments_by_step["VOLUME"]
    assert str(serve.port) == arguments_by_step["EXPOSE"]
    python, option, code = json.loads(arguments_by_step["HEALTHCHECK"].partition("CMD ")[2])
    assert (python, option) == ("python3", "-c")
    assert f"http://127.0.0.1:{serve.port}/health" in code
    ast.parse(code)


def test_version_and_date_are_consistent() -> None:
    citation = yaml.safe_load((ROOT / "CITATION.cff").read_text(encoding="utf-8"))
    changelog = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")
    assert citation["version"] == isomer.__version__
    released = re.findall(r"^## (\S+) - (\S+)$", changelog, flags=re.MULTILINE)
    assert released[0] == (isomer.__version__, citation["date-released"])


def test_the_package_has_only_listed_weights_and_all_allow_paid_work() -> None:
    listed = {file for spec in NETWORKS.values() for file in (*spec.files, spec.card.name)}
    assert {path.name for path in BUNDLED_WEIGHTS.glob("*.*") if path.suffix != ".py"} == listed | {"answers.npz"}
    stated = re.search(r'^license = "(.*)"$', (ROOT / "pyproject.toml").read_text(encoding="utf-8"), re.MULTILINE)
    assert set(stated[1].split(" AND ")) == {"Apache-2.0", "BSD-3-Clause", "OFL-1.1"}
    assert {spec.license for spec in NETWORKS.values()} == {"Apache-2.0", "BSD-3-Clause"}


def test_bug_reports_require_the_output_of_doctor() -> None:
    form = yaml.safe_load((ROOT / ".github" / "ISSUE_TEMPLATE" / "bug.yml").read_text(encoding="utf-8"))
    (field,) = [field for field in form["body"] if field["id"] == "doctor"]
    assert "isomer doctor" in field["attributes"]["description"]
    assert field["validations"]["required"] is True


def test_pre_commit_hooks_use_the_pinned_tools() -> None:
    pinned = re.findall(r"^([\w.-]+)==", (ROOT / "constraints.txt").read_text(encoding="utf-8"), flags=re.MULTILINE)
    (repository,) = yaml.safe_load((ROOT / ".pre-commit-config.yaml").read_text(encoding="utf-8"))["repos"]
    for hook in repository["hooks"]:
        python, option, tool, *_ = shlex.split(hook["entry"])
        assert (python, option, hook["language"]) == ("python", "-m", "system")
        assert tool in pinned
