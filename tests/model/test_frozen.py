"""The network on frozen DINOv2."""

from pathlib import Path

import cv2
import numpy as np
import pytest
from optional_packages import import_or_skip

torch = pytest.importorskip("torch", reason="needs PyTorch")

from isomer.model.checkpoint import load_checkpoint, save_model  # noqa: E402
from isomer.model.config import IsomerConfig  # noqa: E402
from isomer.model.encoders.frozen import FrozenDinov2  # noqa: E402
from isomer.model.network import Isomer  # noqa: E402
from isomer.model.onnx_tensors import read_onnx_tensors  # noqa: E402
from isomer.model.zoo import create_model  # noqa: E402
from isomer.runtime import Runtime  # noqa: E402
from isomer.runtime.networks.dinov2 import Dinov2  # noqa: E402
from isomer.weights import BUNDLED_WEIGHTS  # noqa: E402


def test_tensors_are_those_that_onnx_reads() -> None:
    onnx = pytest.importorskip("onnx", reason="needs the package onnx")
    path = BUNDLED_WEIGHTS / "dinov2.onnx"
    expected = {tensor.name: onnx.numpy_helper.to_array(tensor) for tensor in onnx.load(path).graph.initializer}
    tensors = read_onnx_tensors(path)
    assert {name for name, values in expected.items() if values.dtype == np.float32} <= tensors.keys()
    assert all(np.array_equal(values, expected[name]) for name, values in tensors.items())


@pytest.mark.heavy
@torch.no_grad()
def test_features_are_those_of_the_graph_in_the_package() -> None:
    image = cv2.resize(np.random.default_rng(0).integers(256, size=(6, 8, 3), dtype=np.uint8), (128, 96))
    cv2.circle(image, (50, 40), 25, (250, 30, 30), -1)
    expected = torch.from_numpy(Dinov2(Runtime(precision="float"), 1)(cv2.resize(image, (112, 84)), 97))
    features = FrozenDinov2().compute_features(torch.from_numpy(image).permute(2, 0, 1)[None] / 127.5 - 1)[0]
    assert features.shape == expected.shape == (6, 8, 768)
    for half, expected_half in zip(features.split(384, -1), expected.split(384, -1), strict=True):
        assert (half - expected_half).norm() < 0.05 * expected_half.norm()  # OpenCV rounds the pixels


def test_the_default_model_has_one_architecture_with_and_without_its_weights() -> None:
    assert create_model("isomer_dinov2", pretrained=False).config == create_model("isomer_dinov2").config


@torch.no_grad()
@pytest.mark.parametrize("pretrained", [False, True])
def test_the_default_model_loads_a_state_dict_of_its_earlier_architecture(pretrained: bool, tmp_path: Path) -> None:
    earlier, (frame, flow) = Isomer(IsomerConfig("dinov2", head_width=32)).eval(), torch.rand(2, 1, 3, 64, 96)
    model = create_model("isomer_dinov2", pretrained)
    model.load_state_dict(earlier.state_dict())
    save_model(model, tmp_path / "model.safetensors")
    assert torch.equal(load_checkpoint(tmp_path / "model.safetensors")(frame, flow), earlier(frame, flow))


@torch.no_grad()
def test_given_features_replace_the_frozen_part() -> None:
    model, (frame, flow) = create_model("isomer_dinov2", pretrained=False), torch.rand(2, 1, 3, 64, 96)
    assert isinstance(model.backbone_x, FrozenDinov2)
    features = model.backbone_x.compute_features(frame)
    assert torch.equal(model(frame, flow, features), model(frame, flow))
    assert not torch.equal(model(frame, flow, features.flip(2)), model(frame, flow))


@torch.no_grad()
def test_a_checkpoint_lacks_dinov2_and_restores_the_network(tmp_path: Path) -> None:
    model, (frame, flow) = create_model("isomer_dinov2", pretrained=False), torch.rand(2, 1, 3, 40, 70)
    save_model(model, tmp_path / "model.safetensors")
    assert (tmp_path / "model.safetensors").stat().st_size < 5e6
    assert torch.equal(load_checkpoint(tmp_path / "model.safetensors")(frame, flow), model(frame, flow))


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["onnx", "openvino", "torch"])
def test_exported_files_match_pytorch(kind: str, tmp_path: Path) -> None:
    from isomer.runtime.exporting.export import FORMATS, export_network

    for package in FORMATS[kind].packages:
        import_or_skip(package)
    model = create_model("isomer_dinov2", pretrained=False)
    assert isinstance(model.backbone_x, FrozenDinov2)
    del model.backbone_x.dinov2.blocks[1:]  # all are alike
    assert export_network(model, tmp_path / f"model{FORMATS[kind].suffix}", kind) < 1e-3
