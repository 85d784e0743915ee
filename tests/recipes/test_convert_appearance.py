from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest

torch = pytest.importorskip("torch", reason="needs PyTorch")
onnxruntime = pytest.importorskip("onnxruntime")
pytest.importorskip("onnxscript")

from isomer.recipes.appearance.convert import export_appearance  # noqa: E402
from isomer.recipes.appearance.network import AppearanceNetwork  # noqa: E402


@pytest.mark.skipif(
    tuple(map(int, torch.__version__.split(".")[:2])) < (2, 13), reason="exported with PyTorch 2.13 and newer"
)
@pytest.mark.slow
def test_exported_file_matches_pytorch_at_another_size(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("isomer.recipes.appearance.network._BLOCKS", 2)  # all are alike
    torch.manual_seed(0)
    network = AppearanceNetwork().eval()
    file = tmp_path / "appearance.onnx"
    export_appearance(network, file)
    assert file.stat().st_size < 1.5 * sum(weights.numel() for weights in network.parameters()), "8-bit weights"
    assert str(Path(torch.__file__).parent).encode() not in file.read_bytes()

    random = np.random.default_rng(0)
    inputs = {"image": (1, 5 * 14, 7 * 14, 3), "details": (1, 5 * 4, 7 * 4, 6)}
    images = {name: random.integers(0, 256, shape, np.uint8) for name, shape in inputs.items()}
    session = onnxruntime.InferenceSession(file, providers=["CPUExecutionProvider"])
    (patches,) = session.run(None, images)
    with torch.inference_mode():
        expected = network(*map(torch.from_numpy, images.values())).numpy()
    assert patches.shape == (1, 5, 7, 4 + 384)
    assert np.corrcoef(patches.ravel(), expected.ravel())[0, 1] > 0.999
