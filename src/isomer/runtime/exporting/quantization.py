"""Conversion of networks to 8-bit integers for OpenVINO, by post-training quantization with NNCF."""

import logging
import sys
import tempfile
from collections.abc import Iterable, Sequence
from contextlib import redirect_stdout
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError, require
from isomer.model.network import Isomer
from isomer.runtime import Backend, create_backend
from isomer.runtime.exporting.conversion import INPUTS, create_graph, to_openvino
from isomer.runtime.exporting.export import check_file, publish_files

if TYPE_CHECKING:
    import onnx
    import openvino as ov


type Sample = tuple[NDArray[np.uint8], NDArray[np.uint8]]
"""A frame and its flow image at the network's input size, uint8 [1, H, W, 3] each."""

_TEST_INTERVAL = 4  # every fourth sample is for the comparison

# Patterns for the names of nodes that stay in float32. In the depthwise convolutions of the feed-forward blocks NNCF
# confuses pixels with channels, which would limit the file to one size. The deeper blocks of MobileNetV2 amplify
# rounding errors: in integers, its probabilities are wrong by a third and more. With the first layers of EfficientNet
# in integers, edges move.
_FLOAT = [r".*dwconv.*"]
_FIRST_LAYERS = [r".*backbone_[xy]\.(stem|blocks\.0)[./].*"]
_FLOAT_OF_ENCODER = {
    "mobilenet_v2": [r".*backbone_[xy]\.blocks\.([7-9]|1\d)[./].*"],
    "efficientnet_lite0": _FIRST_LAYERS,
    "efficientnet_lite2": _FIRST_LAYERS,
}


class Agreement(NamedTuple):
    """Comparison of a quantized network with float32 in PyTorch, on frames that were not used for calibration."""

    frames: int
    difference: float  # mean absolute difference of the probabilities
    region_similarity: float  # mean J of both masks; 1 for a frame in which both are empty


def export_int8(network: Isomer, path: str | Path, samples: Iterable[Sample]) -> Agreement:
    """Write a network as an OpenVINO file with mostly 8-bit integers, for any batch and size; see `export_network`.

    About a hundred samples, similar to the later input, determine the ranges of the activations. Every fourth is for
    the comparison with float32 instead. They are read after the path has been checked.
    """
    path = Path(path)
    check_file(path, "openvino")
    require("a network in 8-bit integers", "int8", "nncf")
    from isomer.runtime.backends.openvino_core import ov

    samples = list(samples)
    if len(samples) < _TEST_INTERVAL:
        raise InputError(f"{len(samples)} frames are too few to calibrate on; give a few hundred")
    test_samples = samples[_TEST_INTERVAL - 1 :: _TEST_INTERVAL]
    del samples[_TEST_INTERVAL - 1 :: _TEST_INTERVAL]
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        temporary = Path(folder) / path.name
        float_nodes = [*_FLOAT, *_FLOAT_OF_ENCODER.get(network.config.encoder, [])]
        inputs = [dict(zip(INPUTS, sample, strict=True)) for sample in samples]
        quantized = quantize(to_openvino(create_graph(network)), inputs, float_nodes)
        ov.save_model(quantized, temporary, compress_to_fp16=False)
        backends = create_backend(network, "torch", "cpu"), create_backend(temporary, "openvino")
        agreement = _compare(*backends, test_samples)
        publish_files(temporary, path)
    return agreement


def quantize[Model: (ov.Model, onnx.ModelProto)](
    model: Model, samples: Sequence[dict[str, NDArray[Any]]], float_nodes: list[str], *, is_transformer: bool = False
) -> Model:
    """Return a model in 8-bit integers, but for the nodes whose names match; samples are its inputs by name."""
    from isomer.runtime.backends.openvino_core import hide_packages

    with hide_packages("openvino_telemetry"):  # with which NNCF sends usage data to its developers
        import nncf

    nncf.set_log_level(logging.ERROR)
    # Weights of seven bits: processors without VNNI add pairs of products in 16 bits, which could overflow.
    advanced = nncf.AdvancedQuantizationParameters(
        overflow_fix=nncf.OverflowFix.ENABLE, disable_bias_correction=is_transformer
    )
    with redirect_stdout(sys.stderr):  # it prints its progress
        quantized: Model = nncf.quantize(
            model,
            nncf.Dataset(samples),
            subset_size=len(samples),
            preset=nncf.QuantizationPreset.MIXED,
            model_type=nncf.ModelType.TRANSFORMER if is_transformer else None,
            advanced_parameters=advanced,
            ignored_scope=nncf.Scope(patterns=float_nodes, validate=False),
        )
    return quantized


def _compare(reference: Backend, quantized: Backend, samples: Sequence[Sample]) -> Agreement:
    differences, similarities = [], []
    for sample in samples:
        expected, actual = reference(*sample), quantized(*sample)
        differences.append(np.abs(expected - actual).mean())
        expected_mask, actual_mask = expected >= 0.5, actual >= 0.5
        union = np.count_nonzero(expected_mask | actual_mask)
        similarities.append(np.count_nonzero(expected_mask & actual_mask) / union if union else 1.0)
    return Agreement(len(samples), float(np.mean(differences)), float(np.mean(similarities)))
