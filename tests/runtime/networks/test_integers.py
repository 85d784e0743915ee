"""Networks in 8-bit integers. Versions of a runtime read one file differently, so `.ci/run lowest` runs these too."""

from pathlib import Path

import numpy as np
import pytest
from optional_packages import import_or_skip

from isomer.media import open_frames
from isomer.objects.filling.detail import DetailRefiner
from isomer.runtime import Runtime
from isomer.runtime.networks.dinov2 import Dinov2, create_input
from isomer.runtime.networks.sam2 import PointKind, Sam2
from isomer.weights import NETWORKS

IMAGE = next(iter(open_frames(Path(__file__).parents[3] / "examples" / "clip.mp4"))).image


def run_dinov2(runtime: Runtime) -> list[np.ndarray]:
    return [Dinov2(runtime)(IMAGE)[..., :384]]


def run_sam2(runtime: Runtime) -> list[np.ndarray]:
    sam = Sam2(runtime)
    features = sam.encode(IMAGE)
    memory = sam.memorize(features, sam.decode(features, [(0.5, 0.9, PointKind.INSIDE)])[0].logits)
    return [*features, sam.attend(features, [memory]).coarse]


def run_detail(runtime: Runtime) -> list[np.ndarray]:
    rough = np.zeros((36, 64), np.float32)
    rough[12:28, 8:30] = 0.9
    return [DetailRefiner(128, runtime)(IMAGE, rough)]


@pytest.mark.parametrize(
    ("run", "backend"),
    [
        pytest.param(run_dinov2, "openvino", marks=pytest.mark.heavy),
        pytest.param(run_dinov2, "onnx", marks=pytest.mark.heavy),
        pytest.param(run_sam2, "openvino", marks=pytest.mark.heavy),
        (run_detail, "openvino"),
    ],
)
def test_integers_agree_with_floating_point(run, backend: str) -> None:
    pytest.importorskip("openvino")
    import_or_skip({"onnx": "onnxruntime"}.get(backend, backend))
    expected, actual = run(Runtime("openvino", precision="float")), run(Runtime(backend, precision="int8"))
    for first, second in zip(expected, actual, strict=True):
        assert np.corrcoef(first.ravel(), second.ravel())[0, 1] > 0.98


@pytest.mark.heavy
def test_transposed_weights_become_convolutions_too() -> None:
    """ONNX stores those of layers on a plain list of tokens so, as in the memory attention."""
    pytest.importorskip("openvino")
    from isomer.runtime.backends.integer_matrices import to_convolutions
    from isomer.runtime.backends.openvino_core import core, to_float

    sam, path = Sam2(), NETWORKS["sam2"].locate("memory_attention.onnx")
    features = sam.encode(IMAGE)
    cells, pointer = sam.memorize(features, sam.decode(features, [(0.5, 0.9, PointKind.INSIDE)])[0].logits)
    inputs = [features.coarse.astype(np.float32), cells[None], pointer[None], np.zeros(1, np.int64)]
    converted = to_convolutions(core().read_model(path))
    assert sum(node.get_type_name() == "Convolution" for node in converted.get_ordered_ops()) >= 6 * 4
    models = to_float(core().read_model(path)), converted
    for model in models:  # as `load_network` does
        model.reshape({number: list(values.shape) for number, values in enumerate(inputs)})
    expected, actual = (
        core().compile_model(model, "CPU", {"INFERENCE_PRECISION_HINT": "f32"})(inputs)[0] for model in models
    )
    assert np.corrcoef(expected.ravel(), actual.ravel())[0, 1] > 0.99


@pytest.mark.heavy
def test_convolutions_compute_the_products_of_the_matrices() -> None:
    """Both forms are tested on any processor, whichever it runs."""
    pytest.importorskip("openvino")
    from isomer.runtime.backends.integer_matrices import to_convolutions
    from isomer.runtime.backends.openvino_core import core, to_float

    path, inputs = NETWORKS["dinov2"].locate(".onnx"), {"image": create_input(IMAGE, 112)}
    converted = to_convolutions(core().read_model(path))
    assert sum(node.get_type_name() == "Convolution" for node in converted.get_ordered_ops()) >= 4 * 12
    expected, actual = (
        core().compile_model(model, "CPU", {"INFERENCE_PRECISION_HINT": "f32"})(inputs)[0][..., :384]
        for model in (to_float(core().read_model(path)), converted)
    )
    assert np.corrcoef(expected.ravel(), actual.ravel())[0, 1] > 0.99


@pytest.mark.heavy
def test_attention_in_float_is_nearer_to_the_exact_result():
    """Arm runs this form."""
    pytest.importorskip("openvino")
    from isomer.runtime.backends.integer_matrices import keep_attention_in_float
    from isomer.runtime.backends.openvino_core import core, to_float

    sam, path = Sam2(), NETWORKS["sam2"].locate("memory_attention.onnx")
    features = sam.encode(IMAGE)
    cells, pointer = sam.memorize(features, sam.decode(features, [(0.5, 0.9, PointKind.INSIDE)])[0].logits)
    inputs = [features.coarse.astype(np.float32), np.stack([cells] * 2), np.stack([pointer] * 2), np.zeros(2, np.int64)]
    outputs = []
    for change in to_float, keep_attention_in_float, lambda model: model:
        model = change(core().read_model(path))
        model.reshape({number: list(values.shape) for number, values in enumerate(inputs)})
        outputs.append(core().compile_model(model, "CPU", {"INFERENCE_PRECISION_HINT": "f32"})(inputs)[0])
    unrounded, rounded = (np.abs(values - outputs[0]).mean() for values in outputs[1:])
    assert 0 < unrounded < 0.8 * rounded
