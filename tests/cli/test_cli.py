"""The command as a user runs it, on a real encoded video."""

import json
import os
import shutil
import subprocess
import sys
import zipfile
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import av
import cv2
import numpy as np
import pytest
from stand_ins.packages import uninstall
from stand_ins.work import forbid_work

from isomer.cli.main import build_parser, main
from isomer.model.zoo import model_card

# An untrained network may find nothing.
pytestmark = pytest.mark.filterwarnings("ignore:.*no object found:UserWarning")


class Result(NamedTuple):
    code: int
    out: str
    err: str


type Run = Callable[..., Result]

QUICK = "--size=64", "--tracking=0", "--detail=0"


@pytest.fixture
def run(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Run:
    """Run the command in this process, which spares each test the import of torch."""

    def run(*arguments: object, cwd: Path) -> Result:
        monkeypatch.chdir(cwd)
        capsys.readouterr()
        code = main([str(argument) for argument in arguments])
        return Result(code, *capsys.readouterr())

    return run


def write_clip(path: Path, frames: int = 4, size: tuple[int, int] = (96, 64), aspect: str = "1/1") -> None:
    """A textured square that moves over a still texture, H.264."""
    rng = np.random.default_rng(0)
    background = cv2.resize(rng.integers(0, 255, (8, 12, 3), np.uint8), size, interpolation=cv2.INTER_CUBIC)
    with av.open(str(path), "w") as container:
        stream = container.add_stream("libx264", rate=24, options={"aspect": aspect})
        stream.cctx.width, stream.cctx.height, stream.cctx.pix_fmt = *size, "yuv420p"
        for i in range(frames):
            image = background.copy()
            cv2.rectangle(image, (10 + 4 * i, 20), (34 + 4 * i, 44), (250, 40, 40), -1)
            container.mux(stream.encode(av.VideoFrame.from_ndarray(image, "rgb24")))
        container.mux(stream.encode())


@pytest.fixture(scope="module")
def folder(weights: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with a clip, a random network, and bad inputs of every kind."""
    folder = tmp_path_factory.mktemp("cli")
    write_clip(folder / "clip.mp4")
    write_clip(folder / "one.mp4", frames=1)
    shutil.copy(weights, folder / "random.safetensors")
    (folder / "text.mp4").write_text("this is no video\n")
    (folder / "broken.safetensors").write_bytes((folder / "random.safetensors").read_bytes()[:5000])
    mixed = folder / "mixed"
    mixed.mkdir()
    for i, side in enumerate((32, 48)):
        cv2.imwrite(str(mixed / f"{i}.png"), np.zeros((side, side, 3), np.uint8))
    (folder / "file").write_text("in the way\n")
    return folder


def test_help_lists_commands_and_imports_nothing_heavy(tmp_path: Path) -> None:
    command = [sys.executable, "-X", "importtime", "-m", "isomer.cli.main", "--help"]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=True)
    assert "segment" in result.stdout
    imported = {line.rpartition("|")[2].strip() for line in result.stderr.splitlines()}
    assert "argparse" in imported
    assert not imported & {"torch", "cv2", "numpy", "av"}


@pytest.mark.parametrize(("name", "code"), [("isomer_dinov2", 0), ("edges", 0), ("isomer_mobilenet_v3", 2)])
def test_command_flushes_its_output_and_returns_its_exit_code(name: str, code: int) -> None:
    """The command exits without Python's shutdown, so it must flush its output pipes itself."""
    command = [sys.executable, "-m", "isomer.cli.main", "models", name]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert result.returncode == code
    assert result.stdout == (model_card(name) if code == 0 else "")
    assert ("unknown model" in result.stderr) == (code == 2)


def test_python_m_isomer_runs_the_command() -> None:
    result = subprocess.run(
        [sys.executable, "-m", "isomer", "models", "nope"], capture_output=True, text=True, check=False
    )
    assert (result.returncode, result.stdout) == (2, "")
    assert result.stderr.startswith("isomer: nope: unknown model")


@pytest.mark.heavy
@pytest.mark.skipif(os.name == "nt", reason="shells there close no streams")
@pytest.mark.parametrize("redirections", ["<&-", ">&-", "2>&-", "<&- >&- 2>&-"])
def test_command_works_with_closed_standard_streams(redirections: str, folder: Path) -> None:
    """Output of a library must not end up in a file that reuses the descriptor of a closed stream."""
    (folder / "scans").mkdir(exist_ok=True)
    cv2.imwrite(str(folder / "scans" / "0.png"), np.full((32, 32), 255, np.uint8))
    command = f"'{sys.executable}' -m isomer.cli.main convert scans -o closed.zip {redirections}"
    assert subprocess.run(command, shell=True, cwd=folder, check=False).returncode == 0
    with zipfile.ZipFile(folder / "closed.zip") as archive:
        assert archive.testzip() is None


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="no /dev/full here")
def test_a_full_standard_output_gets_one_line() -> None:
    command = [sys.executable, "-m", "isomer.cli.main", "models"]
    with Path("/dev/full").open("w") as full:
        result = subprocess.run(command, stdout=full, stderr=subprocess.PIPE, text=True, check=False)
    assert result.returncode == 2
    assert result.stderr == "isomer: the system: No space left on device; make room, or raise the limit\n"


@pytest.mark.skipif(sys.platform != "linux", reason="has no such limit, or keeps it not")
@pytest.mark.parametrize(("mib", "code"), [(600, 2), (2047, 2), (4096, 0)])
def test_low_address_space_limit_is_refused_before_libraries_load(mib: int, code: int, tmp_path: Path) -> None:
    command = f"ulimit -v {mib * 1024}; '{sys.executable}' -m isomer synth a.mp4 --size 64x48 --frames 2"
    result = subprocess.run(command, shell=True, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert result.returncode == code
    assert (tmp_path / "a.mp4").exists() == (code == 0)
    error_lines = [line for line in result.stderr.splitlines() if "warning" not in line]
    assert [line.partition(";")[0] for line in error_lines] == [
        f"isomer: ulimit -v: {mib} MiB of address space is too little"
    ] * (code == 2)


@pytest.fixture(scope="module")
def mask_inputs(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Small and large masks: as a folder, a zip, a video, JSON, saliency maps and a dataset."""
    folder = tmp_path_factory.mktemp("pictures")
    for name, side in (("small", 32), ("large", 64)):
        for subfolder in (f"{name}/masks", f"{name}/maps/s", f"{name}/set/JPEGImages/s", f"{name}/set/Annotations/s"):
            (folder / subfolder).mkdir(parents=True)
            for index in range(3):
                mask = np.zeros((side, side), np.uint8)
                mask[8:20, 8 + index : 20 + index] = 255
                cv2.imwrite(str(folder / subfolder / f"{index}.png"), mask)
        for suffix in (".zip", ".mkv", ".json"):
            assert main(["convert", str(folder / name / "masks"), "-o", str(folder / name / f"m{suffix}"), "-q"]) == 0
    return folder


@pytest.mark.parametrize(
    "command",
    [
        "convert large/masks -o out",
        "convert large/m.zip -o out",
        "convert large/m.mkv -o out",
        "convert large/m.json -o out",
        "convert small/masks -o out.mkv --video small/m.mkv --format composite --background large/masks/0.png",
        "convert small/masks -o out.mkv --video small/m.mkv --format composite --background large/m.mkv",
        "evaluate zvos large/maps small/set/Annotations --protocol all-frames --workers 1",
        "evaluate vsod small/maps large/set/Annotations --workers 1 --protocol isomer",
        "prepare large/set out --flow none",
        "prepare large out --stills masks:masks",
        "predict large/set -o out --backend torch --size 64",
    ],
)
def test_max_pixels_applies_to_every_command_that_reads_images(command: str, run: Run, mask_inputs: Path) -> None:
    result = run(*command.split(), "--max-pixels", "1024", cwd=mask_inputs)
    output = result.err + result.out
    assert result.code == (1 if command.startswith("prepare") else 2)  # prepare skips bad sequences
    assert "1024 pixels" in output
    assert "large" in output
    assert not list(mask_inputs.glob("out*")) or command.startswith(("prepare", "predict"))


@pytest.mark.heavy
def test_max_pixels_can_be_raised_above_the_default(run: Run, tmp_path: Path) -> None:
    (tmp_path / "masks").mkdir()
    cv2.imwrite(str(tmp_path / "masks" / "0.png"), np.zeros((8200, 8200), np.uint8))
    assert run("convert", "masks", "-o", "out", cwd=tmp_path).err.endswith(
        "masks/0.png: an image of 8200 x 8200, which is more than 67108864 pixels; make it smaller\n"
    )
    assert run("convert", "masks", "-o", "out", "--max-pixels", "67240000", cwd=tmp_path).code == 0


def test_file_names_that_the_terminal_cannot_encode_are_escaped(folder: Path) -> None:
    (folder / "scans").mkdir(exist_ok=True)
    cv2.imwrite(str(folder / "scans" / "0.png"), np.full((32, 32), 255, np.uint8))
    command = [sys.executable, "-m", "isomer.cli.main", "convert", "scans", "-o", "日本.zip"]
    environment = os.environ | {"PYTHONIOENCODING": "ascii"}
    result = subprocess.run(command, cwd=folder, env=environment, capture_output=True, check=False)
    assert (result.returncode, result.stdout) == (0, b"1 frames: wrote \\u65e5\\u672c.zip\n")


def test_segment_writes_an_overlay_next_to_the_video_and_prints_its_name(run: Run, folder: Path) -> None:
    result = run("segment", "clip.mp4", "--model", "random.safetensors", *QUICK, cwd=folder)
    assert result.code == 0, result.err
    assert "4 frames" in result.out
    assert "clip_overlay.mp4" in result.out
    with av.open(str(folder / "clip_overlay.mp4")) as container:
        stream = container.streams.video[0]
        assert (stream.cctx.name, stream.cctx.width, stream.cctx.height) == ("h264", 96, 64)
        assert sum(1 for _ in container.decode(stream)) == 4


def test_segment_writes_several_outputs_into_a_folder(run: Run, folder: Path, tmp_path: Path) -> None:
    result = run(
        "segment", folder / "clip.mp4", "-o", tmp_path, "--format", "masks", "cutout", "--stride", 2,
        "--model", folder / "random.safetensors", *QUICK, cwd=tmp_path,
    )  # fmt: skip
    assert result.code == 0, result.err
    masks = sorted((tmp_path / "clip_masks").iterdir())
    assert [mask.name for mask in masks] == ["00000.png", "00002.png"]
    assert set(np.unique(cv2.imread(str(masks[0]), cv2.IMREAD_UNCHANGED))) <= {0, 255}
    assert (tmp_path / "clip_cutout.webm").stat().st_size > 0


@pytest.mark.heavy
def test_outputs_of_an_anamorphic_video_keep_its_aspect_ratio(run: Run, folder: Path, tmp_path: Path) -> None:
    write_clip(tmp_path / "dv.mp4", frames=3, size=(180, 144), aspect="64/45")
    formats = ["overlay", "mask", "prores", "cutout"]
    result = run(
        "segment", "dv.mp4", "-o", tmp_path, "--format", *formats, *QUICK,
        "--model", folder / "random.safetensors", cwd=tmp_path,
    )  # fmt: skip
    assert result.code == 0, result.err
    geometries = {}
    for path in tmp_path.glob("dv_*"):
        with av.open(str(path)) as container:
            stream = container.streams.video[0]
            geometries[path.name] = (stream.cctx.width, stream.cctx.height, str(stream.sample_aspect_ratio))
    assert geometries == {
        "dv_overlay.mp4": (180, 144, "64/45"),
        "dv_mask.mp4": (180, 144, "64/45"),
        "dv_cutout.mov": (180, 144, "64/45"),
        "dv_cutout.webm": (256, 144, "1/1"),  # FFmpeg's WebM cannot store the aspect ratio
    }


BAD = {
    "missing": (["missing.mp4"], "missing.mp4: no such file"),
    "text": (["text.mp4"], "text.mp4: not a video"),
    "one frame": (["one.mp4"], "one.mp4: has only one frame"),
    "stride": (["clip.mp4", "--stride", "9"], "clip.mp4: has only one frame at a stride of 9"),
    "mixed sizes": (["mixed"], "mixed"),
    "output in a file": (["clip.mp4", "-o", "file/x.mp4"], "x.mp4: cannot be written"),
    "folder named as a picture": (
        ["clip.mp4", "--format", "masks", "-o", "new.png"],
        "new.png: this format is a folder",
    ),
    "folder named as a video": (
        ["clip.mp4", "--format", "mask", "gif", "-o", "new.mp4"],
        "new.mp4: several formats need",
    ),
    "unknown model": (["clip.mp4", "--model", "isomer_mobilnet_v2"], "isomer_swin_tiny"),
    "broken checkpoint": (["clip.mp4", "--model", "broken.safetensors"], "broken.safetensors: not readable"),
    "threshold": (["clip.mp4", "--threshold", "2"], "--threshold"),
    "size": (["clip.mp4", "--size", "1"], "--size"),
    "device": (["clip.mp4", "--device", "abacus"], "--device abacus"),
    "flow": (["clip.mp4", "--flow", "farneback"], "--flow farneback: must be dis or raft"),
}


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["missing", "-o", "maps"], "missing: no such folder"),
        (["mixed", "-o", "maps"], "mixed: no sequences found"),
        (["dataset", "-o", "made"], "made: contains maps with other options"),
        (["dataset", "-o", "file"], "file: is a file, not a folder"),
        (["dataset", "-o", "maps", "--flow", "farneback"], "--flow farneback: must be dis or raft"),
    ],
)
def test_predict_refuses_bad_input_before_it_loads_the_model(
    run: Run, folder: Path, tmp_path: Path, arguments: list[str], message: str
) -> None:

    forbid_work("loading networks")
    (tmp_path / "dataset" / "camel").mkdir(parents=True)
    cv2.imwrite(str(tmp_path / "dataset" / "camel" / "0.png"), np.zeros((32, 32, 3), np.uint8))
    (tmp_path / "mixed").mkdir()
    (tmp_path / "made").mkdir()
    (tmp_path / "made" / "predictions.json").write_text('{"size": 64}\n')
    (tmp_path / "file").touch()
    before = sorted(tmp_path.rglob("*"))
    result = run("predict", *arguments, "--model", folder / "random.safetensors", cwd=tmp_path)
    assert (result.code, result.err.count("\n")) == (2, 1)
    assert message in result.err
    assert sorted(tmp_path.rglob("*")) == before


@pytest.mark.parametrize("case", BAD)
def test_bad_input_gets_one_line_and_exit_code_2_and_writes_nothing(run: Run, folder: Path, case: str) -> None:
    arguments, message = BAD[case]
    if "--model" not in arguments:
        arguments = [*arguments, "--model", "random.safetensors"]
    before = sorted(folder.rglob("*"))
    result = run("segment", *arguments, cwd=folder)
    assert result.code == 2
    assert message in result.err
    assert result.err.count("\n") == 1
    assert sorted(folder.rglob("*")) == before


def test_quiet_prints_nothing_and_json_prints_only_json(run: Run, folder: Path, tmp_path: Path) -> None:
    command = ["segment", folder / "clip.mp4", "-o", tmp_path / "o.mp4", "--model", folder / "random.safetensors"]
    command += QUICK
    quiet = run(*command, "--backend", "torch", "-q", cwd=tmp_path)
    assert quiet == (0, "", "")
    summary = json.loads(run(*command, "--json", cwd=tmp_path).out)
    outputs = [str(tmp_path / "o.mp4")]
    assert summary == {"outputs": outputs, "frames": 4, "seconds": summary["seconds"], "replaced": outputs}
    assert summary["seconds"] > 0


def test_predict_prints_a_line_per_sequence_or_json(run: Run, folder: Path, tmp_path: Path) -> None:
    for name in ("camel", "dog"):
        (tmp_path / "data" / name).mkdir(parents=True)
        for index in range(2):
            cv2.imwrite(str(tmp_path / "data" / name / f"{index}.png"), np.zeros((32, 32, 3), np.uint8))
    command = ["predict", "data", "-o", "maps", "--model", folder / "random.safetensors", *QUICK]
    assert run(*command, cwd=tmp_path).out.splitlines() == [
        "camel: 2 maps written in maps/camel",
        "dog: 2 maps written in maps/dog",
        "4 maps of 2 sequences in maps",
    ]
    summary = json.loads(run(*command, "--ahead", "0", "--json", cwd=tmp_path).out)
    assert summary["sequences"] == [
        {"name": name, "folder": f"maps/{name}", "frames": 2, "skipped": True} for name in ("camel", "dog")
    ]
    assert run(*command, "-q", cwd=tmp_path).out == ""
    assert "other options" in run(*command, "--views", "2", cwd=tmp_path).err


@pytest.mark.slow
@pytest.mark.parametrize("is_packaged", [True, False])
def test_predict_mixes_no_weights(run: Run, folder: Path, tmp_path: Path, is_packaged: bool) -> None:
    for name in ("camel", "dog"):
        (tmp_path / "data" / name).mkdir(parents=True)
        for index in range(2):
            cv2.imwrite(str(tmp_path / "data" / name / f"{index}.png"), np.zeros((32, 32, 3), np.uint8))
    command = ["predict", "data", "-o", "maps", "--size", "64", "--tracking", "0", "--detail", "0", "--edges", "map"]
    command += [] if is_packaged else ["--model", str(folder / "random.safetensors"), "--backend", "torch"]
    assert run(*command, "--sequences", "camel", cwd=tmp_path).code == 0
    path = tmp_path / "maps/predictions.json"
    earlier = json.loads(path.read_text()) | {"program" if is_packaged else "weights": 32 * "0"}
    path.write_text(json.dumps(earlier))
    if is_packaged:
        assert "camel: 2 maps written" in run(*command, cwd=tmp_path).out
    else:
        assert "other options" in run(*command, cwd=tmp_path).err
        assert json.loads(path.read_text()) == earlier


@pytest.mark.parametrize(("option", "is_verbose"), [([], False), (["-v"], True)])
def test_verbose_prints_debug_messages_and_the_traceback(option: list[str], is_verbose: bool, folder: Path) -> None:
    command = [sys.executable, "-m", "isomer.cli.main", "segment", "one.mp4", *option]
    process = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert process.returncode == 2
    *lines, last_line = process.stderr.splitlines()
    assert last_line.startswith("isomer: one.mp4: has only one frame")
    assert ("isomer: one.mp4: 96 x 64 pixels, 1 frames, 24 a second" in lines) == is_verbose
    assert any("Traceback" in line for line in lines) == is_verbose
    assert is_verbose or not lines


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["segmnt", "clip.mp4"], "segmnt: no such command (did you mean segment?); isomer --help lists them"),
        (["xyz"], "xyz: no such command; isomer --help lists them"),
        (["--size", "64", "a.mp4"], "a.mp4: no such file or folder; check the path"),
        (["segment", "a.mp4", "--sise=64"], "--sise: no such option (did you mean --size?); see isomer segment --help"),
        (
            ["segment", "a.mp4", "--fromat", "b"],
            "--fromat: no such option (did you mean --format?); see isomer segment --help",
        ),
        (
            ["segment", "a.mp4", "--crop", "10", "10", "320", "240"],
            "--crop: write X,Y,W,H without blanks, such as 10,10,320,240; see isomer segment --help",
        ),
        (["-q", "segment", "a.mp4"], "-q: goes after segment; see isomer segment --help"),
        (
            ["segment", "a.mp4", "b.mp4"],
            "b.mp4: one argument too many; to name the output: -o b.mp4; see isomer segment --help",
        ),
        (["segment"], "the following arguments are required: INPUT; see isomer segment --help"),
        (["segment", "a.mp4", "--size"], "--size: expected one argument; see isomer segment --help"),
        *(
            (
                [*command_name.split(), "https://videos.example/a.mp4"],
                f"{name}https://videos.example/a.mp4: is a URL, not a file; download it first{help_hint}",
            )
            for command_name, name, help_hint in (
                ("segment", "INPUT: ", "; see isomer segment --help"),
                ("convert", "INPUT: ", "; see isomer convert --help"),
                ("predict -o out", "DATASET: ", "; see isomer predict --help"),
                ("train", "CONFIG: ", "; see isomer train --help"),
                ("batch -o out", "", ""),
            )
        ),
        (
            ["segment", "--format", "masks", "overlay", "clip.mp4"],
            "--format: clip.mp4 is not a format; to name the file: -o clip.mp4; see isomer segment --help",
        ),
    ],
)
def test_usage_errors_get_one_line(arguments: list[str], message: str, capsys: pytest.CaptureFixture[str]) -> None:
    try:
        code = main(arguments)
    except SystemExit as system_exit:
        code = system_exit.code
    assert code == 2
    assert capsys.readouterr().err == f"isomer: {message}\n"


def test_misspelled_format_gets_a_suggestion(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="2"):
        main(["segment", "clip.mp4", "--format", "masks", "ovelay"])
    stderr = capsys.readouterr().err
    assert stderr.startswith("isomer: --format: ovelay: no such format (did you mean overlay?); use overlay, mask")
    assert stderr.count("\n") == 1


@pytest.mark.parametrize(
    ("words", "answer"),
    [("help", "usage: isomer "), ("help objects", "usage: isomer objects "), ("version", "isomer ")],
)
def test_help_and_version_need_no_dashes(words: str, answer: str, capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="0"):
        main(words.split())
    assert capsys.readouterr().out.startswith(answer)


def test_isomer_without_arguments_lists_the_commands(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="2"):
        main([])
    captured = capsys.readouterr()
    assert captured.out == ""
    assert captured.err.startswith("usage: isomer")
    assert "\n    segment " in captured.err


@pytest.mark.parametrize(
    "words",
    [
        ["r.yaml", "a=1", "b=2", "--resume", "-q"],
        ["r.yaml", "--resume", "a=1", "b=2", "-q"],
        ["--resume", "r.yaml", "a=1", "-q", "b=2"],
        ["r.yaml", "a=1", "--resume", "-q", "b=2"],
    ],
)
def test_options_and_arguments_go_in_any_order(words: list[str]) -> None:
    arguments = build_parser("train").parse_args(["train", *words])
    assert (arguments.config, arguments.overrides) == (Path("r.yaml"), ["a=1", "b=2"])
    assert (arguments.resume, arguments.quiet, arguments.dry_run) == (True, True, False)


@pytest.mark.parametrize("words", ["-q -- -clip.mp4", "--format masks -q -- -clip.mp4", "-q --size 64 -- -clip.mp4"])
def test_file_name_after_two_dashes_may_start_with_a_dash(words: str) -> None:
    arguments = build_parser("segment").parse_args(["segment", *words.split()])
    assert (arguments.input, arguments.quiet) == (Path("-clip.mp4"), True)


@pytest.mark.parametrize("command_name", ["completion", "export", "prune", "train"])
def test_missing_package_is_reported_before_missing_arguments(
    command_name: str, capsys: pytest.CaptureFixture[str]
) -> None:
    uninstall("shtab", "torch")
    assert main([command_name]) == 2
    stderr = capsys.readouterr().err
    assert stderr.startswith(f"isomer: isomer {command_name}: needs ")
    assert "pip install" in stderr
    with pytest.raises(SystemExit, match="0"):
        main([command_name, "--help"])


def test_bash_completes_commands_options_and_values(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    pytest.importorskip("shtab", reason="needs the extra completion")
    bash = shutil.which("bash") or pytest.skip("no bash here")
    assert main(["completion", "bash"]) == 0
    (tmp_path / "script").write_text(capsys.readouterr().out)

    def complete(*words: str) -> list[str]:
        line = " ".join(f"'{word}'" for word in ("isomer", *words))
        script = f". ./script; COMP_WORDS=({line}); COMP_CWORD={len(words)}; _shtab_isomer; echo ${{COMPREPLY[@]}}"
        return subprocess.run([bash, "-c", script], cwd=tmp_path, capture_output=True, text=True).stdout.split()

    assert complete("seg") == ["segment"]
    assert complete("live", "--th") == ["--threshold"]
    assert complete("batch", "--flow", "") == ["dis", "raft"]
    assert complete("segment", "--format", "mas") == ["mask", "masks"]
    (tmp_path / "clip.mp4").touch()
    assert complete("segment", "cl") == ["clip.mp4"]
