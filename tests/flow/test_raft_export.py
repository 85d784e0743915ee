from pathlib import Path

import numpy as np
import pytest
from optional_packages import import_or_skip

from isomer.datasets.synthetic.scene import Scene

torch = pytest.importorskip("torch", reason="needs PyTorch")
onnxruntime = import_or_skip("onnxruntime")
pytest.importorskip("onnxscript")

from recipes.raft import RAFTSmall, export_raft  # noqa: E402


@pytest.mark.slow
def test_exported_file_matches_pytorch_and_contains_no_paths(tmp_path: Path, scene: Scene) -> None:
    torch.manual_seed(0)
    network = RAFTSmall().eval()
    export_raft(network, tmp_path / "raft.onnx")
    assert str(Path(torch.__file__).parent).encode() not in (tmp_path / "raft.onnx").read_bytes()
    session = onnxruntime.InferenceSession(tmp_path / "raft.onnx", providers=["CPUExecutionProvider"])
    images = np.stack([scene.render(index)[0][:64, :136] for index in (0, 2)])[:, None]
    for iterations in (0, 3):
        inputs = {"source": images[0], "target": images[1], "iterations": np.array(iterations)}
        (actual,) = session.run(None, inputs)
        with torch.inference_mode():
            source, target = torch.from_numpy(images).permute(0, 1, 4, 2, 3)
            expected = network(source, target, iterations).permute(0, 2, 3, 1).numpy()
        assert expected.any() == (iterations > 0)
        np.testing.assert_allclose(actual, expected, atol=1e-4)
