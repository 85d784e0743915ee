"""`isomer doctor` on working and damaged installations."""

import json
import os
import subprocess
import sys
from pathlib import Path

import av
import cv2
import numpy as np
import pytest
from optional_packages import import_or_skip
from stand_ins.devices import pretend_devices, pretend_gpu_driver, pretend_unusable_cuda_in_pytorch
from stand_ins.machines import name_processor, pretend_control_groups
from stand_ins.packages import break_warping, damage_opencv, install, remove_codecs, uninstall
from stand_ins.shortcuts import run_self_test_once, skip_self_test

import isomer
from isomer.cli.checks import installation, self_test
from isomer.cli.checks.machine import check_cache, check_gpu
from isomer.cli.checks.result import CheckState
from isomer.cli.main import main
from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource
from isomer.errors import for_this_python, how_to_install
from isomer.media import OUTPUT_FORMATS
from isomer.media.images.files import read_gray
from isomer.metrics import RegionSimilarity
from isomer.options import BACKENDS
from isomer.pipeline import segment_video
from isomer.runtime import machine
from isomer.weights import BUNDLED_WEIGHTS

type Capture = pytest.CaptureFixture[str]
type Patch = pytest.MonkeyPatch


def report(capsys: Capture) -> dict:
    """Return the JSON report, after a check that the exit code matches it."""
    capsys.readouterr()
    code = main(["doctor", "--json"])
    output = json.loads(capsys.readouterr().out)
    states = {name: finding["state"] for name, finding in output["findings"].items()}
    assert output["wrong"] == [name for name, state in states.items() if state == "wrong"]
    assert code == (1 if output["wrong"] else 0)
    return output


@pytest.fixture
def no_self_test() -> None:
    skip_self_test()


@pytest.fixture
def one_self_test() -> None:
    run_self_test_once()


@pytest.mark.heavy
@pytest.mark.usefixtures("one_self_test")
def test_report_fits_one_screen(capsys: Capture) -> None:
    name_processor("a processor with a name of sixty characters, as some have it")
    assert main(["doctor"]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert len(lines) <= 24
    assert max(map(len, lines)) <= 100
    assert lines[0].startswith(f"isomer {isomer.__version__}, Python {sys.version.split()[0]}")
    assert lines[-1] == "nothing is wrong"
    text = "\n".join(lines)
    assert f"av {av.__version__}" in text
    assert f"numpy {np.__version__}" in text
    assert f"opencv    {cv2.__version__}" in text


@pytest.mark.heavy
@pytest.mark.usefixtures("one_self_test")
def test_json_report_has_details(capsys: Capture, shared_cache: Path) -> None:
    output = report(capsys)
    assert output["isomer"] == isomer.__version__
    findings = output["findings"]
    assert findings["packages"]["details"]["versions"]["numpy"] == np.__version__
    assert {"openvino", "onnx", "torch"} == set(BACKENDS[1:]) <= set(findings)
    for name in BACKENDS[1:]:
        if findings[name]["state"] == "ok":
            assert findings[name]["details"]["similarity"] >= 0.98
            assert findings[name]["details"]["difference"] <= 0.004  # of 8-bit integers
    tested = findings["networks"]["details"]
    assert {f"{name}.onnx" for name in tested} == {file.name for file in BUNDLED_WEIGHTS.glob("*.onnx")} - {"detr.onnx"}
    assert {result["way"].split()[0] for result in tested.values()} == {"OpenVINO"}  # no fallback hides a fault
    assert findings["cache"]["details"]["folder"] == str(shared_cache)
    assert findings["limits"]["details"]["open_files"] == machine.resource_limit("RLIMIT_NOFILE")


def test_the_size_of_the_cache_is_that_of_all_its_files(tmp_path: Path, monkeypatch: Patch) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    for name, size in (("a", 100), ("b", 23)):
        (tmp_path / "isomer" / name).mkdir(parents=True)
        (tmp_path / "isomer" / name / "network").write_bytes(bytes(size))
    assert check_cache().details["bytes"] == 123


def test_stored_maps_match_the_rendered_scene() -> None:
    scene = SceneSource(draw_scene(np.random.default_rng(0), (256, 144)), 3)
    region = RegionSimilarity()
    for stored, (_, mask) in zip(np.split(read_gray(self_test._MAPS), 3), scene.with_masks(), strict=True):
        region.step(stored, mask)
    assert min(region.values) > 0.9


@pytest.mark.heavy
@pytest.mark.parametrize("stage", ["smoothing", "interpolation"])
def test_self_test_detects_wrong_warping(stage: str) -> None:
    """Warping is used for the smoothing of key frames and for the interpolation."""

    break_warping(stage)
    result = self_test.check_backend("openvino")
    assert result.state is CheckState.wrong
    assert "masks are wrong" in result.message


def test_missing_backends_are_reported_with_the_command_that_installs_them(capsys: Capture) -> None:
    uninstall("openvino", "onnxruntime", "torch")
    output = report(capsys)
    assert [output["findings"][name]["state"] for name in BACKENDS[1:]] == ["absent"] * 3
    assert output["findings"]["onnx"]["says"] == f"needs onnxruntime; {how_to_install('onnx')}"
    assert output["wrong"] == ["runtime"]  # no backend can run the network


@pytest.fixture
def damaged_pyav(tmp_path: Path) -> dict[str, str]:
    """Return an environment in which PyAV lacks a library."""
    (tmp_path / "av.py").write_text("raise ImportError('libavcodec.so.62: cannot open shared object file')\n")
    path = os.pathsep.join([str(tmp_path), *sys.path])
    return os.environ | {"PYTHONPATH": path}


def run_command(*arguments: str, environment: dict[str, str]) -> subprocess.CompletedProcess[str]:
    start = [sys.executable, "-m", "isomer.cli.main"]
    return subprocess.run([*start, *arguments], env=environment, capture_output=True, text=True, check=False)


@pytest.mark.heavy
def test_damaged_package_does_not_stop_the_other_checks(damaged_pyav: dict[str, str]) -> None:
    process = run_command("doctor", environment=damaged_pyav)
    assert (process.returncode, process.stderr) == (1, "")
    lines = process.stdout.splitlines()
    assert "failed  packages  ImportError: libavcodec.so.62: cannot open shared object file" in lines
    assert any(line.startswith("ok      opencv") for line in lines)
    assert any(line.startswith("ok      limits") for line in lines)
    assert " failed: packages, codecs, " in lines[-1]


def test_other_commands_suggest_the_doctor(damaged_pyav: dict[str, str]) -> None:
    process = run_command("segment", "clip.mp4", environment=damaged_pyav)
    assert process.returncode == 2
    assert process.stderr == "isomer: libavcodec.so.62: cannot open shared object file; run isomer doctor\n"


@pytest.mark.usefixtures("no_self_test")
def test_two_opencv_packages_give_a_warning(tmp_path: Path, capsys: Capture) -> None:
    installed_name = next(name for name in installation._OPENCVS if installation._version(name))
    other_name = next(name for name in installation._OPENCVS if not installation._version(name))
    install(tmp_path, other_name, "4.12.0.88")
    with pytest.warns(UserWarning, match=r'overwrite each other.s files; .*pip install ".+"; run isomer doctor'):
        assert main(["segment", "missing.mp4"]) == 2
    finding = report(capsys)["findings"]["opencv"]
    assert finding["state"] == "wrong"
    assert finding["says"].startswith(
        f"{cv2.__version__}, from {installed_name} {installation._version(installed_name)}: "
    )
    assert other_name in finding["says"]


@pytest.mark.parametrize("keeps_folder", [False, True], ids=["nothing", "a folder without code"])
@pytest.mark.usefixtures("no_self_test")
def test_remains_of_opencv_are_refused(capsys: Capture, keeps_folder: bool) -> None:
    damage_opencv(keeps_folder=keeps_folder)
    assert main(["segment", "missing.mp4"]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith(f"isomer: OpenCV is damaged; run: {for_this_python('pip')} uninstall -y opencv-")
    assert line.endswith(f"; then, {how_to_install()}")
    assert report(capsys)["wrong"] == ["opencv"]


def test_version_comparison_matches_pip() -> None:
    specifiers = pytest.importorskip("packaging.specifiers", reason="needs packaging")
    for requirement in (">=4.10,<6", "<3,>=2.0", ">=2025.0,<2027", ">=8", ""):
        for version in (
            "4.9.0.80",
            "4.10",
            "4.10.0",
            "5.0.0.93",
            "6.0",
            "2.13.0+cpu",
            "1.26.4",
            "3",
            "2026.4.1",
            "2027",
        ):
            assert installation._is_supported(version, requirement) == specifiers.SpecifierSet(requirement).contains(
                version
            )


@pytest.mark.usefixtures("no_self_test")
def test_unsupported_versions_are_reported(tmp_path: Path, capsys: Capture) -> None:
    requirements = ["av>=99,<100", "numpy>=2.0,<3", 'nncf>=3.0,<4; extra == "int8"', "opencv-python-headless>=1,<2"]
    install(tmp_path, "isomer-vos", isomer.__version__, requires=requirements)
    output = report(capsys)
    assert output["wrong"] == ["packages", "opencv"]
    assert (
        f'av is {av.__version__}, not >=99,<100; run: {for_this_python("pip")} install "av>=99,<100"'
        in output["findings"]["packages"]["says"]
    )
    assert "numpy" not in output["findings"]["packages"]["says"]
    assert 'pip install "opencv-python-headless>=1,<2"' in output["findings"]["opencv"]["says"]


def test_missing_codecs_are_reported() -> None:
    assert installation.check_codecs().state is CheckState.ok
    remove_codecs("libvpx-vp9", "libdav1d", "libaom-av1")
    result = installation.check_codecs()
    assert result.state is CheckState.wrong
    assert result.message.startswith(
        f"FFmpeg cannot write VP9 and cannot read AV1; run: {for_this_python('pip')} install "
    )


@pytest.mark.heavy
def test_checked_encoders_match_the_output_formats(tmp_path: Path) -> None:
    codecs = {"h264": "H.264", "hevc": "HEVC", "vp9": "VP9", "prores": "ProRes", "webp": "WebP", "gif": "GIF"}
    outputs = segment_video(self_test._CLIP, tmp_path, formats=list(OUTPUT_FORMATS), device="cpu", size=192).outputs
    used_codecs = set()
    for path in outputs:
        if path.suffix not in ("", ".zip", ".json", ".xml"):
            with av.open(str(path)) as container:
                used_codecs.add(codecs[container.streams.video[0].cctx.name.removesuffix("_anim")])
    assert used_codecs | {"AAC", "Opus"} == set(installation._ENCODERS)  # the clip is silent


@pytest.mark.usefixtures("no_self_test")
def test_unwritable_cache_is_reported(tmp_path: Path, capsys: Capture, monkeypatch: Patch) -> None:
    (tmp_path / "isomer").write_text("a file where the folder should be")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    assert report(capsys)["wrong"] == ["cache"]


@pytest.fixture
def gpu_driver() -> None:
    pretend_gpu_driver()


def test_two_packages_of_onnx_runtime_are_reported(tmp_path: Path) -> None:
    for name in "onnxruntime", "onnxruntime-gpu":
        install(tmp_path, name, "1.22.0")
    result = installation.check_packages()
    assert result.state is CheckState.wrong
    assert "pip uninstall -y onnxruntime-gpu onnxruntime; then install only onnxruntime-gpu" in result.message


def test_gpu_without_pytorch_is_reported(gpu_driver: None) -> None:
    uninstall("torch")
    result = check_gpu()
    assert result.state is CheckState.absent
    assert result.message.endswith('pip install "onnxruntime-gpu[cuda,cudnn]"') or sys.platform == "darwin"


@pytest.mark.filterwarnings("ignore:Specified provider")
def test_cuda_without_its_libraries_is_reported(gpu_driver: None) -> None:
    ort = import_or_skip("onnxruntime")
    if "CUDAExecutionProvider" in ort.get_available_providers():
        pytest.skip("CUDA may work here")
    pretend_devices(onnx=["cuda"])
    result = check_gpu()
    assert result.state is CheckState.wrong
    assert "onnxruntime-gpu[cuda,cudnn]" in result.message


@pytest.mark.parametrize(
    ("cuda_version", "state", "message"),
    [
        (None, CheckState.absent, "is built without GPU support"),
        ("12.8", CheckState.wrong, "cannot use it: The NVIDIA driver on your system is too old (found version 11040)."),
    ],
)
def test_unusable_gpu_is_reported_with_the_reason(
    gpu_driver: None, cuda_version: str | None, state: CheckState, message: str
) -> None:
    pytest.importorskip("torch", reason="needs PyTorch")

    error = "The NVIDIA driver on your system is too old (found version 11040).\nPlease update it."
    pretend_unusable_cuda_in_pytorch(cuda_version, error)
    result = check_gpu()
    assert result.state is state
    assert message in result.message


@pytest.mark.skipif(sys.platform != "linux", reason="sets Linux's limits")
def test_limits_match_ulimit() -> None:
    limits = 'machine.resource_limit("RLIMIT_NOFILE"), machine.resource_limit("RLIMIT_FSIZE"), machine.memory_limit()'
    code = f"from isomer.runtime import machine; print({limits})"
    shell = f"ulimit -n 123; ulimit -f 2048; ulimit -v 4000000; exec {sys.executable} -c '{code}'"
    process = subprocess.run(["bash", "-c", shell], capture_output=True, text=True, check=True)
    assert process.stdout.split() == ["123", str(2048 * 1024), str(4_000_000 * 1024)]


@pytest.mark.skipif(sys.platform != "linux", reason="reads Linux's files")
def test_memory_limit_follows_the_limit_of_a_container(tmp_path: Path) -> None:
    lines = dict(line.split(":") for line in Path("/proc/meminfo").read_text().splitlines())
    physical = int(lines["MemTotal"].split()[0]) * 1024
    for text, expected in (("max", physical), ("1000000", 1_000_000)):
        pretend_control_groups(tmp_path, "0::/", {"memory.max": text})
        assert machine.memory_limit() == expected
