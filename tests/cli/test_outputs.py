"""Where a command writes, what it writes there, and what it asks before it replaces something."""

import shutil
from pathlib import Path

import cv2
import numpy as np
import pytest
from stand_ins.terminals import type_on_terminal
from stand_ins.work import finish_videos_at_once

from isomer.cli.main import main


@pytest.fixture
def folder(car_clip: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A folder with a short video, in which the commands run."""
    shutil.copy(car_clip, tmp_path / "clip.mp4")
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.mark.parametrize(
    ("words", "output"),
    [
        ("clip.mp4", "clip_overlay.mp4"),
        ("clip.mp4 -o out.webm", "out.webm"),
        ("segment clip.mp4 -o out.gif", "out.gif"),
        ("clip.mp4 -o new/", "new/clip_overlay.mp4"),
        ("clip.mp4 --format mask -o new", "new/clip_mask.mp4"),
        ("clip.mp4 --background blur", "clip_composite.mp4"),
        ("--format mask clip.mp4", "clip_mask.mp4"),
        ("--keep all --format mask,coco clip.mp4 -o new", "new/clip_coco.json"),
        ("clip.mp4 -o demo", "demo/clip_overlay.mp4"),
    ],
)
@pytest.mark.usefixtures("color_network")
def test_the_output_has_the_name_and_the_format_that_are_given(words: str, output: str, folder: Path) -> None:
    assert main([*words.split(), "--size", "192", "-q"]) == 0
    assert (folder / output).stat().st_size > 0


@pytest.mark.parametrize(
    ("words", "remedy"),
    [
        ("clip.mp4 --format out.mp4", "to name the file: -o out.mp4"),
        ("clip.mp4 --output out.mp4", "did you mean -o?"),
        ("segment clip.mp4 out.mp4", "to name the output: -o out.mp4"),
        ("segment clip.mp4 clip.mp4 clip.mp4", "for several, isomer batch VIDEO ... -o FOLDER"),
        ("segment .", "use isomer batch . -o FOLDER"),
        ("CLIP.mov", "CLIP.mov: no such file or folder (did you mean clip.mp4?)"),
        ("clip", "clip: no such command (did you mean clip.mp4?)"),
        ("clip.mp4 --background Clip.mp", "no such color or file (did you mean clip.mp4?)"),
        ("clip.mp4 --background", 'put a color in quotes, such as "#ff8800"'),
        ("clip.mp4 --matte", "did you mean --edges matte?"),
        ("clip.mp4 --cutout", "did you mean --format cutout?"),
        ("clip.mp4 -o my new clip.mov", "my new clip.mov: has blanks; put it in quotes"),
        pytest.param(f"CLIP.mov --title {'a' * 280}", "CLIP.mov: no such file or folder", id="long title"),
        ("objects .", "contains videos, not images; give one of them"),
    ],
)
def test_a_likely_mistake_gets_the_command_that_helps(
    words: str, remedy: str, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    try:
        code = main(words.split())
    except SystemExit as exit_:
        code = exit_.code
    assert code == 2
    assert remedy in capsys.readouterr().err
    assert [file.name for file in folder.iterdir()] == ["clip.mp4"]


@pytest.mark.parametrize("words", ["my clip.mp4", "objects my clip.mp4", "clip.mp4 --background my clip.mp4"])
def test_a_name_with_blanks_needs_quotes(words: str, folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "my clip.mp4").write_bytes((folder / "clip.mp4").read_bytes())
    try:
        code = main(words.split())
    except SystemExit as exit_:
        code = exit_.code
    assert code == 2
    assert "isomer: my clip.mp4: has blanks; put it in quotes" in capsys.readouterr().err


@pytest.mark.usefixtures("color_network")
def test_times_without_a_unit_get_a_hint_that_they_are_frame_indices(
    folder: Path, caplog: pytest.LogCaptureFixture
) -> None:
    assert main(["clip.mp4", "--start", "1", "--end", "2", "--size", "192"]) == 0
    assert "numbers alone are frame indices; for seconds, write --start 1s --end 2s" in caplog.text


@pytest.mark.parametrize(
    ("words", "remedies"),
    [
        ("clip.mp4", ["isomer correct clip.mp4 --add", "isomer objects clip.mp4"]),
        ("clip.mp4 --keep 1", ["isomer correct clip.mp4 --add"]),
        ("clip.mp4 --at 0.3,0.7@0", []),
        ("clip.isomer.json", ["isomer correct clip.isomer.json --add"]),
    ],
)
def test_hints_name_the_remedies_that_are_left(
    words: str, remedies: list[str], folder: Path, caplog: pytest.LogCaptureFixture
) -> None:
    (folder / "clip.isomer.json").touch()
    finish_videos_at_once()
    assert main(words.split()) == 0
    assert len(caplog.messages) == len(remedies)
    assert all(remedy in hint for remedy, hint in zip(remedies, caplog.messages, strict=True))


def test_image_argument_gets_a_hint_to_use_background(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    cv2.imwrite("my beach.jpg", np.zeros((32, 32, 3), np.uint8))
    for words in (["clip.mp4", "my beach.jpg"], ["my beach.jpg", "clip.mp4"]):
        with pytest.raises(SystemExit, match="2"):
            main(words)
        assert 'to put it behind the object: --background "my beach.jpg"' in capsys.readouterr().err


@pytest.mark.parametrize(
    ("answer", "flags", "is_replaced"),
    [("y\n", [], True), ("\n", [], False), ("", [], False), ("n\n", ["--overwrite"], True)],
)
def test_a_file_of_the_user_is_replaced_only_after_a_yes(
    answer: str, flags: list[str], is_replaced: bool, folder: Path
) -> None:
    cv2.imwrite(str(folder / "0.png"), np.full((32, 32), 255, np.uint8))
    (folder / "masks").mkdir()
    (folder / "0.png").rename(folder / "masks" / "0.png")
    (folder / "mine.zip").write_text("mine")
    type_on_terminal(answer)
    assert main(["convert", "masks", "-o", "mine.zip", "-q", *flags]) == (0 if is_replaced else 2)
    assert ((folder / "mine.zip").read_bytes() != b"mine") == is_replaced


@pytest.mark.parametrize(
    "words",
    [
        "segment clip.mp4 -o mine",
        "live clip.mp4 -o mine",
        "convert clip.mp4 -o mine",
        "objects clip.mp4 -o mine",
        "objects clip.mp4 --sheet mine",
        "synth mine.mp4",
        "evaluate zvos . . --save new.csv mine.csv",
        "benchmark --json mine",
        "benchmark --plot mine",
        "export isomer_dinov2 --format openvino -o mine.xml",
        "export isomer_dinov2 --format package -o mine.onnx",
    ],
)
def test_every_command_asks_before_it_replaces_a_file(
    words: str, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    for name in ("mine", "mine.mp4", "mine.csv", "mine.bin", "mine.safetensors"):
        (folder / name).write_text("mine")
    type_on_terminal("n\n")
    assert main(words.split()) == 2
    assert "exists; replace it? [y/N]" in capsys.readouterr().err
    assert {file.read_text() for file in folder.glob("mine*")} == {"mine"}


def test_folder_with_images_of_the_user_is_not_replaced_without_a_yes(folder: Path) -> None:
    for name in ("photos", "masks"):
        (folder / name).mkdir()
        cv2.imwrite(str(folder / name / "0.png"), np.full((32, 32), 255, np.uint8))
    before = (folder / "photos" / "0.png").read_bytes()
    type_on_terminal("\n")
    assert main(["convert", "masks", "--format", "masks", "-o", "photos", "-q"]) == 2
    assert (folder / "photos" / "0.png").read_bytes() == before
    assert main(["convert", "masks", "--format", "masks", "-o", "new", "-q"]) == 0
    type_on_terminal("")  # our own images need no answer
    assert main(["convert", "masks", "--format", "masks", "-o", "new", "-q"]) == 0


@pytest.mark.parametrize(
    ("words", "names"),
    [
        ("segment clip.mp4 --size 192 --format mask masks", ["clip_mask{}.mp4", "clip_masks{}"]),
        ("convert drawn.v1 --format zip masks -o out", ["out/drawn.v1_masks{}.zip", "out/drawn.v1_masks{}"]),
    ],
)
@pytest.mark.usefixtures("color_network")
def test_a_default_name_is_free_on_a_terminal_and_otherwise_its_replacement_is_named(
    words: str, names: list[str], folder: Path, caplog: pytest.LogCaptureFixture
) -> None:
    def run(*flags: str) -> str:
        caplog.clear()
        assert main([*words.split(), *flags]) == 0
        return caplog.messages[-1] if caplog.messages else ""

    Path("drawn.v1").mkdir()
    cv2.imwrite("drawn.v1/0.png", np.full((32, 32), 255, np.uint8))
    first = [Path(name.format("")) for name in names]
    assert "replaced" not in run()
    assert run() == f"replaced the earlier {first[0]}, {first[1]}"
    first[0].write_text("earlier")
    type_on_terminal("")
    assert "replaced" not in run()
    assert first[0].read_text() == "earlier"
    assert all(Path(name.format("-2")).exists() for name in names)
    assert run("--overwrite").startswith("replaced")
    assert first[0].read_bytes() != b"earlier"
    assert not list(folder.rglob("*-3*"))
