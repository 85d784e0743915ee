"""A script replaces a file that it names and Isomer's own outputs, and nothing else."""

import json
from pathlib import Path

import av
import numpy as np
import pytest
from drawn_objects import BOXES, render_boxes
from PIL import Image
from stand_ins.shortcuts import export_an_addition

from isomer import segment_video
from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS
from isomer.media.images.files import write_image

pytestmark = pytest.mark.usefixtures("color_network")

CONVERT = "convert drawn --video clip"


@pytest.fixture(autouse=True)
def clip(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for frame, labels in render_boxes(BOXES, 3):
        write_image(Path(f"clip/take{frame.index}.png"), frame.image)
        write_image(Path(f"drawn/take{frame.index}.png"), (labels > 0).astype(np.uint8) * 255)


def run(words: str) -> int:
    return main([*words.split(), "-q"])


def write_video(path: str, codec: str = "libx264", **container_options: str) -> None:
    with av.open(path, "w", container_options=container_options) as container:
        stream = container.add_stream(codec, rate=24)
        stream.cctx.width, stream.cctx.height = 64, 64
        for frame, _ in render_boxes(BOXES, 3):
            container.mux(stream.encode(av.VideoFrame.from_ndarray(frame.image, "rgb24")))
        container.mux(stream.encode())


@pytest.mark.parametrize("name", OUTPUT_FORMATS)
def test_every_format_replaces_its_own_output_and_no_other(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    command, output = f"{CONVERT} --format {name}", Path(f"clip{OUTPUT_FORMATS[name].suffix}")
    assert run(command) == run(command) == 0
    file = max(output.iterdir()) if output.is_dir() else output
    file.write_text("mine")
    assert run(command) == 2
    assert f"{file}: exists, and is no output of Isomer" in capsys.readouterr().err
    assert file.read_text() == "mine"
    assert run(f"{command} --overwrite") == 0
    assert file.read_bytes() != b"mine"


@pytest.mark.parametrize("messenger", ["telegram", "whatsapp", "discord"])
def test_a_sticker_replaces_an_earlier_one(messenger: str) -> None:
    assert run(f"{CONVERT} --sticker-for {messenger}") == run(f"{CONVERT} --sticker-for {messenger}") == 0


def test_valid_files_of_other_programs_stay() -> None:
    write_video("clip_overlay.mp4")
    write_video("clip_mask.mp4", fflags="+bitexact")
    write_video("clip_cutout.webm", "libvpx-vp9")
    for name in ("clip_preview.gif", "clip_preview.webp"):
        Image.new("RGB", (8, 8)).save(name)
    assert run(f"{CONVERT} --format coco") == 0
    coco = Path("clip_coco.json")
    coco.write_text(json.dumps(json.loads(coco.read_text())))  # as an annotation tool saves it
    for name in ("overlay", "mask", "cutout", "gif", "webp", "coco"):
        assert run(f"{CONVERT} --format {name}") == 2


def test_a_named_file_is_replaced_but_not_one_in_a_named_folder() -> None:
    Path("out").mkdir()
    Path("out/clip_mask.mp4").write_text("mine")
    assert run(f"{CONVERT} --format mask coco -o out") == run(f"{CONVERT} --format mask -o out") == 2
    assert [file.read_text() for file in Path("out").iterdir()] == ["mine"]
    assert run(f"{CONVERT} --format mask -o out/clip_mask.mp4") == 0


def test_images_of_other_names_do_not_stop_a_run() -> None:
    write_video("clip.mp4")
    write_image(Path("out/logo.png"), np.zeros((8, 8), np.uint8))
    Path("out/00001.exr").write_text("a plate")
    with pytest.warns(UserWarning, match="such as logo.png, which stay"):
        segment_video("clip.mp4", "out", formats=["masks"], size=96, edges="map")


@pytest.mark.filterwarnings("error")
def test_python_keeps_images_with_the_numbers_of_frames() -> None:
    write_video("clip.mp4")
    write_image(photo := Path("out/00002.png"), np.zeros((8, 8), np.uint8))
    before = photo.read_bytes()
    with pytest.raises(InputError, match=r"00002\.png: exists"):
        segment_video("clip.mp4", "out", formats=["masks"])
    assert [file.read_bytes() for file in Path("out").iterdir()] == [before]
    segment_video("clip.mp4", "out", formats=["masks"], size=96, edges="map", overwrite=True)
    assert photo.read_bytes() != before


def check_refusal(command: str, file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """Check that a command refuses in one line because of a file, changes nothing, and obeys --overwrite."""
    before = {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}
    capsys.readouterr()
    assert run(command) == 2
    output, error = capsys.readouterr()
    assert (output, error.count("\n")) == ("", 1)
    assert f"{file}: exists, and is no output of Isomer" in error
    assert {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()} == before
    assert run(f"{command} --overwrite") == run(command) == 0
    assert file.read_bytes() != before[file]


@pytest.mark.parametrize("folder", ["frames", "masks", "flow"])
def test_synth_keeps_the_images_of_a_dataset(folder: str, capsys: pytest.CaptureFixture[str]) -> None:
    write_image(photo := Path(f"out/00001/{folder}/00000.png"), np.zeros((8, 8), np.uint8))
    check_refusal("synth out --size 32x32 --frames 2 --count 2", photo, capsys)


def test_plots_keep_other_images(capsys: pytest.CaptureFixture[str]) -> None:
    pytest.importorskip("matplotlib")
    for name in ("truth/car/0", "ours/car/0", "plots/logo", "plots/J-car"):
        write_image(Path(f"{name}.png"), np.eye(8, dtype=np.uint8) * 255)
    command = "evaluate zvos ours truth --protocol all-frames --measures J --workers 1 --plots plots"
    check_refusal(command, Path("plots/J-car.png"), capsys)


@pytest.mark.parametrize(
    ("options", "name"),
    [
        ("", "best.onnx"),
        ("--format torch", "best.pt2"),
        ("--format openvino -o net.xml", "net.bin"),
        ("--format package -o net.onnx", "net.safetensors"),
    ],
)
def test_export_keeps_files_that_are_not_named(
    options: str, name: str, weights: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    for package in ("onnxscript", "onnxruntime", "openvino"):
        pytest.importorskip(package)

    export_an_addition()
    for file in ("runs/best.safetensors", name):  # a checkpoint as a training writes it
        Path(file).parent.mkdir(exist_ok=True)
        Path(file).write_bytes(weights.read_bytes())
    check_refusal(f"export runs/best.safetensors {options}", Path(name), capsys)
