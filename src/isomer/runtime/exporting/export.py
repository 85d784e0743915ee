"""Export of networks for other runtimes; each file is compared with PyTorch before it is published."""

import tempfile
import warnings
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import numpy as np
import torch
from numpy.typing import NDArray

from isomer.errors import InputError, require
from isomer.media.writing.own_files import sign_checkpoint
from isomer.media.writing.transaction import OutputTransaction
from isomer.model.checkpoint import load_checkpoint, read_metadata, save_model
from isomer.model.network import Isomer
from isomer.runtime.exporting.conversion import (
    INPUTS,
    Graph,
    create_graph,
    to_exported_program,
    to_onnx,
    to_openvino,
    write_with_shared_weights,
)
from isomer.system.files import report_write_errors

_TOLERANCE = 1e-3
type _Runner = Callable[[NDArray[np.generic], NDArray[np.generic]], NDArray[np.float32]]


class Format(NamedTuple):
    """An export format."""

    suffix: str
    packages: tuple[str, ...]  # required packages beside PyTorch
    any_batch: bool  # whether the file accepts batches of several images
    write: Callable[[Graph, Path], None]  # writes a graph to a path
    load: Callable[[Path], _Runner]  # reads the file into its runtime


def export_network(network: Isomer, path: str | Path, kind: str, *, processing: bool = True) -> float:
    """Write a network for another runtime, for images of any multiple of the stride.

    ONNX and OpenVINO files accept any batch; a `torch.export` program accepts one image at a time.

    Args:
        network: The network.
        path: Output file; OpenVINO writes the weights beside it, as `.bin`.
        kind: One of `FORMATS`.
        processing: Include pre- and post-processing: from uint8 images [B, H, W, 3] to probabilities [B, H, W].
            Otherwise from normalized float32 [B, 3, H, W] to logits [B, 1, H, W].

    Returns:
        Largest difference from the probabilities of PyTorch, over images of two sizes.

    Raises:
        InputError: The path has another suffix or cannot be written, or a package is missing.
        RuntimeError: The results differ from those of PyTorch; no file is written.
    """
    path = Path(path)
    check_file(path, kind)
    _, _, any_batch, write, load = FORMATS[kind]
    graph = create_graph(network, processing=processing)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        temporary = Path(folder) / path.name
        write(graph, temporary)
        return _check_and_publish(graph, temporary, path, load, 3 if any_batch else 1)


def export_package(checkpoint: Path, path: str | Path) -> float:
    """Write the files of a model in the package: a checkpoint in float16, and an ONNX file that refers to its weights.

    Return the largest difference between the probabilities of both; see `export_network`.
    """
    path = Path(path)
    check_file(path, "onnx")
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        temporary = Path(folder) / path.name
        weights = temporary.with_suffix(".safetensors")
        save_model(load_checkpoint(checkpoint), weights, read_metadata(checkpoint), half=True)
        weights.write_bytes(sign_checkpoint(weights.read_bytes()))
        graph = create_graph(load_checkpoint(weights))
        write_with_shared_weights(to_onnx(graph).model_proto, weights, temporary)
        return _check_and_publish(graph, temporary, path, _load_onnx, 3)


def check_file(path: Path, kind: str) -> None:
    """Raise InputError if a path does not have the suffix of a format, or a required package is missing."""
    suffix, packages, *_ = FORMATS[kind]
    if path.suffix != suffix:
        raise InputError(f"{path}: has another suffix than this format; use {suffix}")
    require(f"the format {kind}", "openvino" if kind == "openvino" else "export", *packages)


def _check_and_publish(
    graph: Graph, temporary: Path, path: Path, load: Callable[[Path], _Runner], largest_batch: int
) -> float:
    difference = _difference(graph, load(temporary), largest_batch)
    if not difference <= _TOLERANCE:  # also for NaN
        raise RuntimeError(f"the exported network differs from PyTorch's by {difference:.2g}")
    publish_files(temporary, path)
    return difference


def publish_files(temporary: Path, path: Path) -> None:
    """Copy the files beside `temporary` to the folder of `path`, all or none; raises InputError if that fails."""
    with OutputTransaction() as transaction, report_write_errors(path):
        for file in temporary.parent.iterdir():
            transaction.file(path.with_name(file.name)).write_bytes(file.read_bytes())


def _difference(graph: Graph, run: _Runner, largest_batch: int) -> float:
    """Return the largest difference between the probabilities of an exported network and those of PyTorch."""
    generator = torch.Generator().manual_seed(0)
    differences = []
    for batch, rows, columns in ((1, 5, 3), (largest_batch, 2, 4)):
        shape = list(graph.examples[0].shape)
        shape[0] = batch
        shape[graph.height : graph.height + 2] = rows * graph.stride, columns * graph.stride
        images = torch.rand(2, *shape, generator=generator)
        if graph.examples[0].dtype == torch.uint8:
            images = (images * 255).to(torch.uint8)
        with torch.no_grad():
            expected = graph.module(images[0], images[1])
        actual = torch.from_numpy(run(images[0].numpy(), images[1].numpy()))
        if graph.output == "logits":
            expected, actual = expected.sigmoid(), actual.sigmoid()
        differences.append((expected - actual).abs().max())
    return float(torch.stack(differences).max())


def _write_onnx(graph: Graph, path: Path) -> None:
    to_onnx(graph).save(path)


def _load_onnx(path: Path) -> _Runner:
    from isomer.runtime.backends.onnx_core import open_session

    session = open_session(path)
    return lambda frames, flows: np.asarray(session.run(None, dict(zip(INPUTS, (frames, flows), strict=True)))[0])


def _write_openvino(graph: Graph, path: Path) -> None:
    from isomer.runtime.backends.openvino_core import ov

    ov.save_model(to_openvino(graph), path, compress_to_fp16=False)


def _load_openvino(path: Path) -> _Runner:
    from isomer.runtime.backends.openvino_core import core

    compiled = core().compile_model(path, "CPU", {"INFERENCE_PRECISION_HINT": "f32"})
    return lambda frames, flows: np.asarray(compiled([frames, flows])[0])


def _write_torch(graph: Graph, path: Path) -> None:
    with warnings.catch_warnings():
        # PyTorch takes weights with channels last for incomplete ones; the file is checked afterwards.
        warnings.filterwarnings("ignore", "No complete tensor found")
        torch.export.save(to_exported_program(graph), path, extra_files={"isomer": ""})  # marks it as an output


def _load_torch(path: Path) -> _Runner:
    module = torch.export.load(path).module()

    def run(frames: NDArray[np.generic], flows: NDArray[np.generic]) -> NDArray[np.float32]:
        with torch.no_grad():
            output: NDArray[np.float32] = module(torch.from_numpy(frames), torch.from_numpy(flows)).numpy()
        return output

    return run


FORMATS = {
    "onnx": Format(".onnx", ("onnx", "onnxscript", "onnxruntime"), True, _write_onnx, _load_onnx),
    "openvino": Format(".xml", ("openvino",), True, _write_openvino, _load_openvino),
    "torch": Format(".pt2", (), False, _write_torch, _load_torch),
}
"""Formats by name."""
