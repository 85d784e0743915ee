"""Commands in messages can be pasted into the shells of the user's system."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from stand_ins import temporarily
from stand_ins.machines import pretend_platform, pretend_python
from stand_ins.packages import install

from isomer.cli.main import build_parser, main
from isomer.errors import format_command, how_to_install

WORDS = ["clip.mp4", "my clip.mp4", "Tom's (1) & more;.mp4", "0.4,0.5@3s", "#1 [a]*", "50%", "a^b", "é", r"C:\a\b.mp4"]
PRINT_ARGUMENTS = "import json, sys; print(json.dumps(sys.argv[1:]))"


def paste(line: str, folder: Path | None = None) -> list[str]:
    """Run a line in sh, or in cmd on Windows, and return the list that it prints."""
    return json.loads(subprocess.run(line, shell=True, cwd=folder, check=True, capture_output=True).stdout)


def test_the_shell_passes_the_words_unchanged() -> None:
    words = WORDS if sys.platform == "win32" else [*WORDS, "$HOME", "`pwd`", 'a"b', "~", "a\\", ""]
    assert paste(format_command(sys.executable, "-c", PRINT_ARGUMENTS, *words)) == words


def test_a_final_backslash_does_not_swallow_the_next_word() -> None:
    folder, option = paste(format_command(sys.executable, "-c", PRINT_ARGUMENTS, "my clips\\", "-o"))
    assert (Path(folder), option) == (Path("my clips\\"), "-o")


def test_the_install_command_runs_a_python_with_blanks_in_its_path(tmp_path: Path) -> None:
    """The module `pip` of the current folder takes the place of the real one."""
    (tmp_path / "pip.py").write_text(PRINT_ARGUMENTS)
    is_windows = sys.platform == "win32"
    python = tmp_path / ("my python.bat" if is_windows else "my python")
    python.write_text(f'@"{sys.executable}" %*' if is_windows else f'#!/bin/sh\nexec "{sys.executable}" "$@"')
    python.chmod(0o755)
    pretend_python(python)
    (folder := tmp_path / "my programs").mkdir()
    install(tmp_path, "isomer-vos", "1", origin={"dir_info": {}, "url": folder.as_uri()})
    arguments = paste(how_to_install("serve").removeprefix("run: "), tmp_path)
    assert (arguments[0], arguments[-1]) == ("install", f"{folder}[serve]")


@pytest.mark.parametrize(
    ("words", "line"),
    [
        (["isomer", r"C:\clips\a.mp4"], r"isomer C:\clips\a.mp4"),
        (["isomer", r"C:\my clips\a.mp4", "--at", "X,Y@T"], r'isomer "C:\my clips\a.mp4" --at "X,Y@T"'),
        (["isomer", "Tom's $5.mp4"], "isomer 'Tom''s $5.mp4'"),
        ([r"C:\Program Files\python.exe", "-m"], r'cmd /c call "C:\Program Files\python.exe" -m'),
        ([r"C:\$a\python.exe", "-m"], r"& 'C:\$a\python.exe' -m"),
    ],
)
def test_commands_for_windows(words: list[str], line: str) -> None:
    with temporarily():
        pretend_platform("win32")
        command = format_command(*words)
    assert command == line


@pytest.mark.skipif(sys.platform != "win32" or not shutil.which("pwsh"), reason="needs PowerShell, which Wine lacks")
def test_powershell_passes_the_words_unchanged(tmp_path: Path) -> None:
    words = [*WORDS, "Tom's $HOME", "a`b", "%PATH%"]
    script = tmp_path / "line.ps1"
    script.write_text(format_command(sys.executable, "-c", PRINT_ARGUMENTS, *words), encoding="utf-8")
    assert paste(f'pwsh -NoProfile -File "{script}"') == words


def test_the_hint_for_a_folder_of_videos_can_be_pasted(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    folder = tmp_path / "Tom's clips"
    folder.mkdir()
    (folder / "a.mp4").touch()
    assert main(["segment", str(folder)]) == 2
    hint = capsys.readouterr().err.strip().partition("or use isomer ")[2]
    assert paste(f'"{sys.executable}" -c "{PRINT_ARGUMENTS}" {hint}') == ["batch", str(folder), "-o", "FOLDER"]


def test_a_path_that_begins_with_a_dash_is_not_pasted_as_an_option() -> None:
    line = format_command(sys.executable, "-c", PRINT_ARGUMENTS, "segment", Path("./-clip.mp4"), "-o", Path("-"))
    arguments = build_parser("segment").parse_args(paste(line))
    assert (Path(arguments.input), arguments.out) == (Path("-clip.mp4"), Path("-"))
