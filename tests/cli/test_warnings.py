"""Warnings reach those who do not read standard error."""

import json
from pathlib import Path

import pytest
from drawn_objects import RED, MovingBox, render_boxes
from PIL import Image

from isomer import segment_video
from isomer.batch import BatchOptions, segment_batch
from isomer.cli.main import main

pytestmark = [pytest.mark.usefixtures("color_network"), pytest.mark.filterwarnings("default::UserWarning")]

QUICK = "--quality", "fast", "--edges", "map"


@pytest.fixture(autouse=True)
def videos(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Write the videos `box`, and `empty`, which has no object."""
    monkeypatch.chdir(tmp_path)
    for name, boxes in {"box": [MovingBox(RED, (70, 90), lambda index: (20 + index, 50))], "empty": []}.items():
        Path(name).mkdir()
        for frame, _ in render_boxes(boxes, 3):
            Image.fromarray(frame.image).save(f"{name}/{frame.index}.png")


@pytest.mark.parametrize("command", ["segment", "batch"])
def test_json_has_the_warnings_as_the_command_words_them(command, capsys, recwarn):
    assert main([command, "empty", "-o", "out", "--format", "masks", "--fit", "contain", *QUICK, "--json", "-q"]) == 0
    unused, empty = json.loads(capsys.readouterr().out)["warnings"]
    assert unused.startswith("--fit: has no effect")
    assert "empty: no object found" in empty


def test_a_run_without_warnings_lists_none(capsys):
    assert main(["objects", "box", "--quality", "fast", "--json"]) == 0
    assert list(json.loads(capsys.readouterr().out)) == ["objects"]


def test_python_gets_the_warnings_also_in_the_summary(recwarn):
    options = {"formats": ["masks"], "quality": "fast", "edges": "map"}
    summary = segment_video("empty", "out", **options)
    assert summary.warnings == tuple(str(warning.message) for warning in recwarn)
    assert summary.warnings[0].startswith("empty: no object found")
    [warning] = segment_batch(["box", "empty"], "batch", BatchOptions(**options)).warnings
    assert warning.endswith(summary.warnings[0])
