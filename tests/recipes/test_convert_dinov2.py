from pathlib import Path

import numpy as np
import pytest
from optional_packages import import_or_skip
from stand_ins.limits import set_limits

torch = pytest.importorskip("torch", reason="needs PyTorch")
onnxruntime = import_or_skip("onnxruntime")
pytest.importorskip("onnxscript")

from isomer.model.encoders.dinov2 import DINOv2Small  # noqa: E402
from recipes.dinov2 import export_dinov2  # noqa: E402


@pytest.mark.slow
def test_exported_file_matches_pytorch_at_another_size(tmp_path: Path) -> None:
    set_limits(dinov2_blocks=2)  # all are alike
    torch.manual_seed(0)
    network, file = DINOv2Small().eval(), tmp_path / "dinov2.onnx"
    export_dinov2(network, file, [])
    assert file.stat().st_size < 1.5 * sum(weights.numel() for weights in network.parameters()), "8-bit weights"
    assert str(Path(torch.__file__).parent).encode() not in file.read_bytes()

    image = np.random.default_rng(0).integers(0, 256, (1, 5 * 14, 7 * 14, 3), np.uint8)
    (features,) = onnxruntime.InferenceSession(file, providers=["CPUExecutionProvider"]).run(None, {"image": image})
    with torch.inference_mode():
        expected = torch.cat(network(torch.from_numpy(image)), -1)
    assert np.corrcoef(features.ravel(), expected.ravel())[0, 1] > 0.999
