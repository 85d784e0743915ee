"""A script replaces Isomer's unchanged outputs, and nothing else."""

import json
import shutil
import sys
import zipfile
from collections.abc import Callable
from pathlib import Path

import av
import numpy as np
import pytest
from drawn_objects import BOXES, render_boxes
from optional_packages import import_or_skip
from PIL import Image, PngImagePlugin
from stand_ins.disks import after_creating_partial_output
from stand_ins.shortcuts import export_an_addition

from isomer import segment_video
from isomer.batch import BatchOptions, segment_batch
from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS
from isomer.media.convert import convert_masks
from isomer.media.images.files import read_image, write_image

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


def read_files() -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}


@pytest.fixture
def forget(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Callable[[], None]:
    """Return a function after which no file has a checksum, as if 0.8.0 or another machine had written it."""
    return lambda: monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path_factory.mktemp("cache")))


def retouch(path: Path) -> None:
    """Change a pixel of a PNG in an editor that keeps its text."""
    with Image.open(path) as image:
        text = PngImagePlugin.PngInfo()
        for key, value in image.text.items():
            text.add_text(key, value)
        image.putpixel((0, 0), 7)
        image.save(path, pnginfo=text, compress_level=1)


def write_video(path: str, codec: str = "libx264", encoder: str = "", **container_options: str) -> None:
    with av.open(path, "w", container_options=container_options) as container:
        stream = container.add_stream(codec, rate=24)
        stream.metadata.update({"encoder": encoder} if encoder else {})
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


@pytest.mark.parametrize("name", OUTPUT_FORMATS)
def test_one_changed_byte_protects_an_output_of_every_format(name: str) -> None:
    output = Path(f"clip{OUTPUT_FORMATS[name].suffix}")
    assert run(f"{CONVERT} --format {name}") == run(f"{CONVERT} --format {name} --invert") == 0
    file = max(output.iterdir()) if output.is_dir() else output
    data = bytearray(file.read_bytes())
    data[len(data) // 2] ^= 1
    file.write_bytes(data)
    assert run(f"{CONVERT} --format {name} -o {output}") == 2
    assert file.read_bytes() == data


@pytest.mark.parametrize("name", OUTPUT_FORMATS)
def test_a_script_runs_again_without_the_checksums(name: str, forget: Callable[[], None]) -> None:
    """A document shows no edit, so it is replaced only by the same bytes."""
    command = f"{CONVERT} --format {name}"
    assert run(command) == 0
    forget()
    assert run(command) == 0
    forget()
    before, is_document = read_files(), OUTPUT_FORMATS[name].suffix.endswith((".json", ".xml"))
    assert run(f"{command} --invert") == (2 if is_document else 0)
    assert (read_files() == before) == is_document


@pytest.mark.parametrize("has_checksums", [True, False])
def test_edited_outputs_stay(has_checksums: bool, forget: Callable[[], None]) -> None:
    assert run(f"{CONVERT} --format masks palette coco zip") == 0
    for folder in "clip_masks", "clip_palette":
        retouch(Path(folder, "take1.png"))
    coco = Path("clip_coco.json")
    coco.write_text(coco.read_text().replace('"object"', '"my dog"'))
    with zipfile.ZipFile("clip_masks.zip", "a") as archive:
        archive.write("drawn/take0.png", "extra.png")
    if not has_checksums:
        forget()
    before = read_files()
    for name in "masks", "palette", "coco", "zip":
        assert run(f"{CONVERT} --format {name}") == 2
    assert read_files() == before


@pytest.mark.parametrize("has_checksums", [True, False])
def test_a_shorter_run_removes_only_unchanged_frames(has_checksums: bool, forget: Callable[[], None]) -> None:
    Path("numbered").mkdir()
    for index in range(5):
        shutil.copy("drawn/take0.png", f"numbered/{index:05}.png")
    convert_masks("numbered", "out", "masks")
    retouch(Path(shutil.copy("out/00000.png", "out/edited.png")))
    shutil.copy("out/00000.png", "out/best.png")
    retouch(Path("out/00003.png"))
    for index in 2, 3, 4:
        Path(f"numbered/{index:05}.png").unlink()
    if not has_checksums:
        forget()
    with pytest.warns(UserWarning, match="such as 00003.png, which stay"):
        convert_masks("numbered", "out", "masks", overwrite=True)
    assert sorted(path.stem for path in Path("out").iterdir()) == ["00000", "00001", "00003", "best", "edited"]


def test_a_moved_folder_keeps_its_proofs() -> None:
    assert run(f"{CONVERT} --format coco cvat -o first") == 0
    Path("first").rename("second")
    assert run(f"{CONVERT} --format coco cvat -o second --invert") == 0


@pytest.mark.parametrize(
    "name",
    [
        "clip.isomer.json",
        "clip.isomer.zip",
        "CLIP.ISOMER.JSON",
        "b.isomer.zip",
        pytest.param("a.json", marks=pytest.mark.skipif(sys.platform == "win32", reason="links need rights there")),
    ],
)
def test_no_output_replaces_a_project_or_looks_like_one(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(f"{CONVERT} -o clip.isomer.json") == 0
    if name == "a.json":
        Path(name).symlink_to("clip.isomer.json")
    before, kind = read_files(), "zip" if name.endswith("zip") else "coco"
    assert run(f"segment clip --format {kind} -o {name} --overwrite") == 2
    assert "is the name of a project" in capsys.readouterr().err
    with pytest.raises(InputError, match="is the name of a project"):
        convert_masks("drawn", name, kind, overwrite=True)
    assert read_files() == before


@pytest.mark.parametrize("edit", [('"drop": []', '"drop": ["1"]'), ('"number": 1,', '"number": 1, "category": "cat",')])
def test_an_edited_project_stays(edit: tuple[str, str]) -> None:
    command, project = f"{CONVERT} -o clip.isomer.json", Path("clip.isomer.json")
    assert run(command) == run(f"{command} --threshold 0.4") == 0
    automatic = project.read_text()
    project.write_text(automatic.replace(*edit))
    before = read_files()
    assert (run(f"{command} --threshold 0.4"), run(f"{command} --threshold 0.6")) == (0, 2)
    assert read_files() == before
    assert run(f"{command} --threshold 0.4 --overwrite") == 0
    assert project.read_text() == automatic


@pytest.mark.parametrize("name", ["clip.isomer.json", "clip.isomer.zip"])
def test_a_project_replaces_no_other_file(name: str) -> None:
    Path(name).write_text("mine")
    before = read_files()
    assert run(f"{CONVERT} -o clip.isomer.json") == 2
    assert read_files() == before
    assert run(f"{CONVERT} -o clip.isomer.json --overwrite") == 0
    Path("clip.isomer.json").unlink()  # to begin again
    assert run(f"{CONVERT} -o clip.isomer.json") == 0


@pytest.mark.parametrize("messenger", ["telegram", "whatsapp", "discord"])
def test_a_sticker_replaces_an_earlier_one(messenger: str) -> None:
    assert run(f"{CONVERT} --sticker-for {messenger}") == run(f"{CONVERT} --sticker-for {messenger}") == 0


def test_valid_files_of_other_programs_stay() -> None:
    write_video("clip_overlay.mp4")
    write_video("clip_mask.mp4", fflags="+bitexact")
    write_video("clip_cutout.webm", "libvpx-vp9")
    write_video("clip_composite_hevc.mp4", "libx265", fflags="+bitexact")
    write_video("clip_matte.mp4", "mpeg4", fflags="+bitexact")
    write_video("exact.webm", "libvpx-vp9", "Lavc libvpx-vp9", fflags="+bitexact")  # as by ffmpeg -bitexact
    assert run(f"{CONVERT} --format cutout -o exact.webm") == 2
    for name in ("clip_preview.gif", "clip_preview.webp"):
        Image.new("RGB", (8, 8)).save(name)
    assert run(f"{CONVERT} --format coco") == 0
    coco = Path("clip_coco.json")
    coco.write_text(json.dumps(json.loads(coco.read_text())))  # as an annotation tool saves it
    for name in ("overlay", "mask", "matte", "hevc", "cutout", "gif", "webp", "coco"):
        assert run(f"{CONVERT} --format {name}") == 2


def test_a_named_file_is_replaced_only_if_it_is_empty() -> None:
    Path("out").mkdir()
    Path("out/clip_mask.mp4").write_text("mine")
    for options in "mask coco -o out", "mask -o out", "mask -o out/clip_mask.mp4":
        assert run(f"{CONVERT} --format {options}") == 2
    with pytest.raises(InputError, match="is no output of Isomer"):
        segment_video("clip", "out/clip_mask.mp4", overwrite=False)
    assert [file.read_text() for file in Path("out").iterdir()] == ["mine"]
    Path("out/clip_mask.mp4").write_text("")
    assert run(f"{CONVERT} --format mask -o out/clip_mask.mp4") == 0


def test_a_file_that_appears_during_the_run_stays() -> None:
    after_creating_partial_output(lambda _: Path("clip_coco.json").write_text("mine"))
    assert run(f"{CONVERT} --format masks coco") == 2
    assert [path.read_text() for path in Path().glob("*clip_*")] == ["mine"]


def test_a_batch_keeps_a_retouched_mask_unless_it_may_overwrite() -> None:
    options = BatchOptions(formats=["masks"], size=96, edges="map")
    segment_batch(["clip"], "out", options)
    retouch(mask := Path("out/clip_masks/take1.png"))
    retouched = mask.read_bytes()
    shutil.copy("clip/take1.png", "clip/take2.png")  # so that the video is segmented again
    with pytest.raises(InputError, match=r"take1\.png: exists"):
        segment_batch(["clip"], "out", options)
    assert mask.read_bytes() == retouched
    assert segment_batch(["clip"], "out", options, overwrite=True).done == 1
    assert mask.read_bytes() != retouched


def test_write_image_replaces_only_what_isomer_has_written() -> None:
    black, white = np.zeros((8, 8), np.uint8), np.full((8, 8), 255, np.uint8)
    write_image(path := Path("mine.png"), black)
    write_image(path, white)
    retouch(path)
    with pytest.raises(InputError, match="overwrite=True"):
        write_image(path, black)
    assert read_image(path).min() == 7
    write_image(path, black, overwrite=True)
    assert not read_image(path).any()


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
    before = read_files()
    capsys.readouterr()
    assert run(command) == 2
    output, error = capsys.readouterr()
    assert (output, error.count("\n")) == ("", 1)
    assert f"{file}: exists, and is no output of Isomer" in error
    assert read_files() == before
    assert run(f"{command} --overwrite") == run(command) == 0
    assert file.read_bytes() != before[file]


@pytest.mark.parametrize("folder", ["frames", "masks", "flow"])
def test_synth_keeps_the_images_of_a_dataset(folder: str, capsys: pytest.CaptureFixture[str]) -> None:
    write_image(photo := Path(f"out/00001/{folder}/00000.png"), np.zeros((8, 8), np.uint8))
    check_refusal("synth out --size 32x32 --frames 2 --count 2", photo, capsys)


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("synth a.mp4 --size 32x32 --frames 2", "a.mp4"),
        ("synth a.mp4 --size 32x32 --frames 2 --masks b.mp4", "b.mp4"),
        ("objects clip --size 96 -o new.isomer.json --sheet a.png", "a.png"),
        ("correct clip --sheet a.png", "a.png"),
        ("evaluate zvos truth truth --protocol all-frames --measures J --workers 1 --save a.csv a.tex", "a.tex"),
        ("live clip --size 96 -o a.mp4", "a.mp4"),
    ],
)
def test_every_command_keeps_a_named_file(command: str, name: str, capsys: pytest.CaptureFixture[str]) -> None:
    shutil.copytree("drawn", "truth/car")
    assert run(f"{CONVERT} -o clip.isomer.json") == 0
    Path(name).write_text("mine")
    check_refusal(command, Path(name), capsys)


def test_sheets_and_tables_are_written_again_without_the_checksums(forget: Callable[[], None]) -> None:
    shutil.copytree("drawn", "truth/car")
    assert run(f"{CONVERT} -o clip.isomer.json") == 0
    evaluate = "evaluate zvos truth truth --protocol all-frames --measures J --workers 1 --save a.csv a.tex a.json"
    for _ in range(2):
        assert run("objects clip.isomer.json --sheet a.png") == run(evaluate) == 0
        forget()


def test_predict_keeps_a_retouched_map_of_another_version(capsys: pytest.CaptureFixture[str]) -> None:
    shutil.copytree("clip", "data/car/frames")
    command = "predict data -o maps --size 96 --edges map"
    assert run(command) == 0
    retouch(Path("maps/car/take1.png"))
    settings = Path("maps/predictions.json")
    settings.write_text(json.dumps(json.loads(settings.read_text()) | {"program": "another"}))
    check_refusal(command, Path("maps/car/take1.png"), capsys)


def test_a_sheet_that_fails_takes_the_new_project_back() -> None:
    after_creating_partial_output(lambda _: Path("a.png").write_text("mine"))
    assert run("objects clip --size 96 -o clip.isomer.json --sheet a.png") == 2
    assert sorted(path.name for path in Path().iterdir()) == ["a.png", "clip", "drawn"]


def test_synth_writes_a_sequence_whole_or_not_at_all() -> None:
    Path("out/00000/flow/00001.png").mkdir(parents=True)
    assert run("synth out --size 32x32 --frames 3") == 2
    assert [path for path in Path("out").rglob("*") if path.is_file()] == []


def test_plots_that_fail_take_the_tables_back() -> None:
    pytest.importorskip("matplotlib")
    shutil.copytree("drawn", "truth/car")
    Path("plots").write_text("no folder")
    before = read_files()
    assert (
        run("evaluate zvos truth truth --protocol all-frames --measures J --workers 1 --save a.csv --plots plots") == 2
    )
    assert read_files() == before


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
        import_or_skip(package)

    export_an_addition()
    for file in ("runs/best.safetensors", name):  # a checkpoint as a training writes it
        Path(file).parent.mkdir(exist_ok=True)
        Path(file).write_bytes(weights.read_bytes())
    check_refusal(f"export runs/best.safetensors {options}", Path(name), capsys)
