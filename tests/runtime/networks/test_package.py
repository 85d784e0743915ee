"""The networks in the package: all files of a model match, and segmenting needs no PyTorch."""

import subprocess
import sys
from pathlib import Path

import numpy as np
import pytest
from optional_packages import import_or_skip
from stand_ins.networks import round_dinov2_input_like_opencv
from stand_ins.packages import uninstall

import isomer
from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource
from isomer.errors import how_to_install
from isomer.metrics import RegionSimilarity
from isomer.model.zoo import list_models
from isomer.pipeline import Segmenter
from isomer.weights import BUNDLED_WEIGHTS, NETWORKS

BUNDLED_MODELS = [name for name in list_models() if (BUNDLED_WEIGHTS / f"{name}.safetensors").is_file()]


@pytest.mark.heavy
@pytest.mark.parametrize("model", BUNDLED_MODELS)
@pytest.mark.usefixtures("unrounded")
def test_onnx_file_and_checkpoint_match(model: str) -> None:
    pytest.importorskip("torch")

    round_dinov2_input_like_opencv()
    frames = SceneSource(draw_scene(np.random.default_rng(0), (256, 144)), 3)
    options = {"size": 192, "key_interval": 1, "edges": "map", "precision": "float", "detail": 0, "tracking": 0}
    expected = [r.probability for r in Segmenter(model, backend="torch", device="cpu", **options)(frames)]
    for backend in ("openvino", "onnx"):
        import_or_skip({"openvino": "openvino", "onnx": "onnxruntime"}[backend])
        actual = [r.probability for r in Segmenter(model, backend=backend, **options)(frames)]
        assert np.abs(np.subtract(actual, expected)).max() < 1e-3
    assert all((probability > 0.5).any() for probability in expected)


@pytest.mark.heavy
@pytest.mark.parametrize("model", BUNDLED_MODELS)
def test_int8_masks_match_float32(model: str) -> None:
    pytest.importorskip("openvino")
    frames = SceneSource(draw_scene(np.random.default_rng(0), (256, 144)), 3)

    def maps(**options: str) -> np.ndarray:
        segmenter = Segmenter(model, size=192, key_interval=1, edges="map", tracking=0, **options)
        return np.stack([result.probability for result in segmenter(frames)])

    expected, actual = maps(backend="openvino", precision="float"), maps(backend="openvino", precision="int8")
    similarity = RegionSimilarity()
    for pair in zip(expected, actual, strict=True):
        similarity.step(*(np.where(map_ >= 0.5, 255, 0).astype(np.uint8) for map_ in pair))
    assert 0.95 < similarity.result().mean < 1


@pytest.mark.parametrize("model", BUNDLED_MODELS)
def test_weights_are_stored_once_and_in_float16(model: str) -> None:
    onnx = pytest.importorskip("onnx")
    file = NETWORKS[model].locate(".onnx")
    kernels = [tensor for tensor in onnx.load(file, load_external_data=False).graph.initializer if len(tensor.dims) > 1]
    assert {tensor.data_type for tensor in kernels} == {onnx.TensorProto.FLOAT16}
    assert file.stat().st_size < NETWORKS[model].locate(".safetensors").stat().st_size / 2


@pytest.mark.parametrize("name", [*(file for file in NETWORKS["sam2"].files if file.endswith(".onnx")), "dinov2.onnx"])
def test_converted_weights_of_others_state_that_they_were_changed(name: str) -> None:
    onnx = pytest.importorskip("onnx")
    assert "Apache License 2.0. Changed by" in onnx.load(BUNDLED_WEIGHTS / name).doc_string


@pytest.mark.heavy
def test_segmenting_imports_no_pytorch(car_clip: Path, tmp_path: Path) -> None:
    """In a new process in which PyTorch cannot be imported."""
    pytest.importorskip("openvino")
    code = (
        "import sys; sys.modules['torch'] = sys.modules['safetensors'] = None;"
        "from isomer.cli.main import main;"
        "sys.exit(main(['segment', sys.argv[1], '-o', sys.argv[2], '--format', 'masks', '--size', '192', '-q']))"
    )
    process = subprocess.run([sys.executable, "-c", code, car_clip, tmp_path / "masks"], capture_output=True, text=True)
    assert process.returncode == 0, process.stderr
    assert len(list((tmp_path / "masks").iterdir())) == 3


@pytest.mark.heavy
def test_other_checkpoints_need_pytorch(tmp_path: Path) -> None:
    (tmp_path / "own.safetensors").write_bytes(b"weights")
    code = (
        "import sys; import importlib.util as util; found = util.find_spec;"
        "util.find_spec = lambda name, *rest: None if name == 'torch' else found(name, *rest);"
        "from isomer.cli.main import main; sys.exit(main(sys.argv[1:]))"
    )
    clip = Path(__file__).resolve().parents[3] / "examples" / "clip.mp4"
    words = ["segment", clip, "--model", tmp_path / "own.safetensors", "-o", tmp_path / "out.mp4"]
    process = subprocess.run([sys.executable, "-c", code, *map(str, words)], capture_output=True, text=True)
    assert process.returncode == 2
    assert process.stderr.splitlines()[-1] == f"isomer: own.safetensors: needs torch; {how_to_install('torch')}"
    assert sorted(path.name for path in tmp_path.iterdir()) == ["own.safetensors"]


def test_load_checkpoint_needs_pytorch() -> None:
    uninstall("torch")
    with pytest.raises(ImportError, match=r'isomer\.load_checkpoint: needs torch; .*pip install ".+\[torch\]"'):
        _ = isomer.load_checkpoint
