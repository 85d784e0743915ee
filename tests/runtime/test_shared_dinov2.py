"""The default model, whose graph in the package takes the features of DINOv2."""

import numpy as np
import pytest
from optional_packages import needs_onnxruntime

from isomer.masks import iou
from isomer.media.images.resize import resize_image
from isomer.model.zoo import create_model
from isomer.runtime import create_backend


@pytest.mark.heavy
@pytest.mark.parametrize("name", ["openvino", pytest.param("onnx", marks=needs_onnxruntime)])
def test_both_graphs_together_give_the_maps_of_pytorch(scene, name):
    frames = np.stack([resize_image(scene.render(index)[0], (224, 128)) for index in (0, 5)])
    flows = np.full_like(frames, 255)
    expected = create_backend("isomer_dinov2", "torch", "cpu")(frames, flows)
    actual = create_backend("isomer_dinov2", name, "cpu")(frames, flows)
    assert np.abs(actual - expected).mean() < 0.005
    assert iou(actual > 0.5, expected > 0.5) > 0.95
    assert (expected > 0.5).any()


def test_what_is_trained_from_it_keeps_its_license():
    assert create_model("isomer_dinov2").metadata["license"] == "Apache-2.0"
