"""A signal that ends a command leaves nothing half-written, in every command."""

import signal
from collections.abc import Iterator
from pathlib import Path

import cv2
import numpy as np
import pytest
from stand_ins.disks import after_creating_partial_output

from isomer.cli.main import main

if not hasattr(signal, "SIGHUP"):
    pytest.skip("the system ends a command otherwise", allow_module_level=True)

NETWORK = ["--model", "random.safetensors", "--size", "64", "--tracking=0", "--detail=0", "--backend", "torch"]
COMMANDS = {
    "segment": ["in/a", "-o", "out", "--format", "overlay", "masks", "zip", "coco", *NETWORK],
    "predict": ["in", "-o", "out", *NETWORK],
    "convert": ["masks", "-o", "out/masks.mp4"],
    "prepare": ["in", "out", "--layout", "{sequence}:{sequence}", "--jobs", "1"],
    "synth": ["out/scene.mp4", "--frames", "2"],
}


@pytest.fixture
def folder(weights: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The working folder, with a sequence, its masks and a network."""
    for name, level in (("in/a", 90), ("masks", 255)):
        (tmp_path / name).mkdir(parents=True)
        for index in range(3):
            image = np.zeros((64, 96), np.uint8)
            image[20:40, 10 + index : 40] = level
            cv2.imwrite(str(tmp_path / name / f"{index}.png"), image)
    (tmp_path / "random.safetensors").symlink_to(weights)
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.fixture(params=[signal.SIGTERM, signal.SIGHUP])
def signal_number(request: pytest.FixtureRequest) -> Iterator[signal.Signals]:
    """Yield a signal with its default handler, and restore the previous handler afterwards."""
    previous_handler = signal.signal(request.param, signal.SIG_DFL)  # nohup ignores it
    yield request.param
    signal.signal(request.param, previous_handler)


@pytest.fixture
def partial_paths(signal_number: signal.Signals) -> list[Path]:
    """Send the signal twice whenever a partial file or folder is created; return the list of their paths."""
    paths: list[Path] = []

    def send_signal_twice(path: Path) -> None:
        paths.append(path)
        assert path.exists()
        try:
            signal.raise_signal(signal_number)
        finally:
            signal.raise_signal(signal_number)

    after_creating_partial_output(send_signal_twice)
    return paths


@pytest.mark.parametrize("command", COMMANDS)
def test_signal_leaves_no_partial_files(
    command: str,
    signal_number: signal.Signals,
    partial_paths: list[Path],
    folder: Path,
    capsys: pytest.CaptureFixture[str],
) -> None:
    before = sorted(folder.rglob("*"))
    assert main([command, *COMMANDS[command]]) == 128 + signal_number
    assert capsys.readouterr().err.splitlines()[-1] == f"isomer: ended by {signal_number.name}"
    assert len(partial_paths) == 1
    assert [path for path in sorted(folder.rglob("*")) if path not in before and path.name.startswith(".")] == []
    assert signal.getsignal(signal_number) is signal.SIG_DFL


def test_ignored_signal_stays_ignored(signal_number: signal.Signals, partial_paths: list[Path], folder: Path) -> None:
    """For example under `nohup`."""
    signal.signal(signal_number, signal.SIG_IGN)
    assert main(["convert", *COMMANDS["convert"]]) == 0
    assert len(partial_paths) == 1
    assert (folder / "out" / "masks.mp4").exists()
