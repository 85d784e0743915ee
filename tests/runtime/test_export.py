import re
import subprocess
import sys
from fractions import Fraction
from pathlib import Path

import numpy as np
import pytest
import torch
from optional_packages import import_or_skip, needs_onnxruntime
from stand_ins.packages import break_openvino_export, uninstall
from stand_ins.work import record_exports

from isomer.cli import export as cli_export
from isomer.cli.main import main
from isomer.datasets.synthetic.clip import SceneSource, write_clip
from isomer.datasets.synthetic.scene import Scene
from isomer.errors import InputError
from isomer.media import open_frames
from isomer.model.network import Isomer
from isomer.pipeline import Segmenter
from isomer.runtime import create_backend
from isomer.runtime.exporting import export
from isomer.runtime.exporting.export import FORMATS, export_network
from isomer.runtime.exporting.quantization import export_int8


@pytest.mark.heavy
@pytest.mark.parametrize("processing", [True, pytest.param(False, marks=pytest.mark.heavy)])
def test_openvino_matches_pytorch_for_any_batch_and_size(network: Isomer, tmp_path: Path, processing: bool) -> None:
    ov = pytest.importorskip("openvino")
    assert export_network(network, tmp_path / "net.xml", "openvino", processing=processing) < 1e-3
    assert sorted(path.name for path in tmp_path.iterdir()) == ["net.bin", "net.xml"]
    compiled = ov.Core().compile_model(tmp_path / "net.xml", "CPU", {"INFERENCE_PRECISION_HINT": "f32"})
    images = np.random.default_rng(0).integers(0, 256, (2, 4, 32, 128, 3), np.uint8)
    mean, std = (np.float32(values) for values in (network.mean, network.std))
    normalized = ((images / np.float32(255) - mean) / std).transpose(0, 1, 4, 2, 3)
    with torch.inference_mode():
        logits = network(*torch.from_numpy(normalized))
    inputs = images if processing else normalized
    (actual,) = compiled({"frames": inputs[0], "flows": np.ascontiguousarray(inputs[1])}).values()
    expected = logits.sigmoid()[:, 0] if processing else logits
    np.testing.assert_allclose(actual, expected.numpy(), atol=1e-3 if processing else 2e-2)


@pytest.mark.slow
def test_command_exports_onnx(weights: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    onnx = pytest.importorskip("onnx")
    onnxruntime = import_or_skip("onnxruntime")
    pytest.importorskip("onnxscript")
    assert main(["export", str(weights), "-o", str(tmp_path / "net.onnx"), "--format", "onnx"]) == 0
    assert "differ from PyTorch's by at most" in capsys.readouterr().out
    onnx.checker.check_model(tmp_path / "net.onnx", full_check=True)
    session = onnxruntime.InferenceSession(tmp_path / "net.onnx", providers=["CPUExecutionProvider"])
    assert [(port.name, port.type) for port in session.get_inputs()] == [
        ("frames", "tensor(uint8)"),
        ("flows", "tensor(uint8)"),
    ]
    assert [port.name for port in session.get_outputs()] == ["probabilities"]


@pytest.mark.parametrize(
    ("file", "name"),
    [pytest.param("a.onnx", "onnx", marks=needs_onnxruntime), ("a.xml", "openvino"), ("a.pt2", "torch")],
)
def test_command_exports_a_named_model_in_each_format(file: str, name: str) -> None:
    calls = record_exports()
    assert main(["export", "isomer_dinov2", "-o", file, *["--format", name] * (name != "onnx")]) == 0
    assert [(network.config.encoder, *rest) for network, *rest in calls] == [("dinov2", Path(file), name)]


@pytest.mark.slow
def test_torch_program_loads_without_isomer(network: Isomer, tmp_path: Path) -> None:
    assert export_network(network, tmp_path / "net.pt2", "torch") < 1e-3
    code = (
        "import sys, torch; program = torch.export.load(sys.argv[1]).module();"
        "images = torch.zeros(1, 96, 64, 3, dtype=torch.uint8);"
        "assert program(images, images.clone()).shape == (1, 96, 64); assert 'isomer' not in sys.modules"
    )
    subprocess.run([sys.executable, "-W", "ignore", "-c", code, str(tmp_path / "net.pt2")], check=True)


def test_wrong_suffix_is_refused(network: Isomer, tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"net\.bin: has another suffix than this format; use \.xml"):
        export_network(network, tmp_path / "net.bin", "openvino")
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("probability", [0.5, np.nan])
def test_file_with_wrong_results_is_not_written(probability: float, network: Isomer, tmp_path: Path) -> None:
    pytest.importorskip("openvino")
    break_openvino_export(probability)
    with pytest.raises(RuntimeError, match="differs from PyTorch's"):
        export_network(network, tmp_path / "net.xml", "openvino")
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("blocked", ["net.bin", "net.xml"])
def test_graph_and_weights_appear_together_or_not_at_all(blocked: str, tmp_path: Path) -> None:
    (tmp_path / "out" / blocked).mkdir(parents=True)
    (tmp_path / "made").mkdir()
    for name in "net.bin", "net.xml":
        (tmp_path / "made" / name).write_text(name)
    with pytest.raises(InputError, match="is a folder"):
        export.publish_files(tmp_path / "made/net.xml", tmp_path / "out/net.xml")
    assert [path.name for path in (tmp_path / "out").iterdir()] == [blocked]


def test_error_names_the_missing_package(network: Isomer, tmp_path: Path) -> None:
    uninstall("openvino")
    with pytest.raises(InputError, match=r'needs openvino; run: .*pip install ".+\[openvino\]"'):
        export_network(network, tmp_path / "net.xml", "openvino")


def test_suffixes_of_the_command_match_the_formats() -> None:
    assert {name: form.suffix for name, form in FORMATS.items()} | {"package": ".onnx"} == cli_export._SUFFIXES


@pytest.fixture
def clip(scene: Scene, tmp_path: Path) -> Path:
    write_clip(SceneSource(scene, 8, Fraction(25)), tmp_path / "clip.mp4")
    return tmp_path / "clip.mp4"


@pytest.mark.slow
def test_int8_file_works_as_a_model_and_its_accuracy_is_printed(
    weights: Path, clip: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    pytest.importorskip("nncf")
    ov = pytest.importorskip("openvino")
    out = tmp_path / "int8" / "net.xml"
    out.parent.mkdir()
    assert main(["export", str(weights), "-o", str(out), "--format", "openvino", "--int8", str(clip)]) == 0
    match = re.search(r"over 2 frames held back, .* by (\S+) in the mean, .* J = (\S+)", capsys.readouterr().out)
    assert match
    kinds = [(node.get_type_name(), node.get_output_element_type(0)) for node in ov.Core().read_model(out).get_ops()]
    assert sum(kind == "FakeQuantize" for kind, _ in kinds) > 50
    assert sum(kind == "Constant" and str(dtype) == "<Type: 'int8_t'>" for kind, dtype in kinds) > 50

    segmenter_inputs = list(
        Segmenter(weights, backend="torch", tracking=0, detail=0, key_interval=1).network_inputs(open_frames(clip))
    )
    inputs = [np.concatenate(images) for images in zip(*segmenter_inputs[3::4], strict=True)]
    expected, actual = create_backend(weights, "torch", "cpu")(*inputs), create_backend(out)(*inputs)
    assert float(match[1]) == pytest.approx(float(np.abs(actual - expected).mean()), rel=0.1)
    masks = zip(expected >= 0.5, actual >= 0.5, strict=True)
    assert float(match[2]) == pytest.approx(np.mean([(a & b).sum() / (a | b).sum() for a, b in masks]), abs=0.02)
    np.testing.assert_array_equal(actual, create_backend(str(out), "openvino")(*inputs))
    assert 0 < np.abs(actual - expected).mean() < 0.1
    for height, width in ((32, 64), (160, 96)):  # not the calibrated size
        images = np.zeros((2, height, width, 3), np.uint8)
        assert create_backend(out)(images, images).shape == (2, height, width)


@pytest.mark.parametrize("options", [["--format", "onnx"], ["--format", "openvino", "--raw"]])
def test_int8_needs_openvino_with_processing(
    weights: Path, clip: Path, options: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["export", str(weights), *options, "--int8", str(clip)]) == 2
    assert "--int8: needs --format openvino without --raw" in capsys.readouterr().err


def test_int8_error_names_the_missing_package(network: Isomer, tmp_path: Path) -> None:
    pytest.importorskip("openvino")
    uninstall("nncf")
    with pytest.raises(InputError, match=r'8-bit integers: needs nncf; .*pip install ".+\[int8\]"'):
        export_int8(network, tmp_path / "net.xml", [])


def test_int8_refuses_too_few_frames(network: Isomer, tmp_path: Path) -> None:
    pytest.importorskip("nncf")
    image = np.zeros((1, 32, 64, 3), np.uint8)
    with pytest.raises(InputError, match="3 frames are too few to calibrate on"):
        export_int8(network, tmp_path / "net.xml", [(image, image)] * 3)
    assert not (tmp_path / "net.xml").exists()
