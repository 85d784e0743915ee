"""ONNX Runtime backend, for processors without OpenVINO."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.model.weights import find_checkpoint, find_graph
from isomer.runtime.backend import Backend
from isomer.runtime.cache import get_network_folder, load_or_create
from isomer.runtime.onnx_core import ort

if TYPE_CHECKING:
    from isomer.model.network import Isomer

_STRIDE = "stride"  # key in the metadata of the file


class OnnxBackend(Backend):
    """The network in ONNX Runtime on the CPU; see `Backend`, and `create_backend` for the models it runs."""

    def __init__(self, model: str | Path | Isomer):
        self._session = _load(model)
        self.workers = 1  # a call uses all cores
        self.stride = int(self._session.get_modelmeta().custom_metadata_map[_STRIDE])

    def start(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> Callable[[], NDArray[np.float32]]:
        """See `Backend`."""
        (probabilities,) = self._session.run(None, {"frames": frames, "flows": flows})
        return lambda: np.asarray(probabilities)


def _load(model: str | Path | Isomer) -> ort.InferenceSession:
    if not isinstance(model, (str, Path)):
        return _open(_convert(model))[1]
    if graph := find_graph(model):
        return _read(graph)
    checkpoint = find_checkpoint(model)
    return load_or_create(
        get_network_folder(checkpoint, ("onnx", "onnxscript", "torch")) if checkpoint else None,
        lambda folder: _open((folder / "network.onnx").read_bytes()),
        lambda: _open(_convert(model)),
        lambda network, folder: (folder / "network.onnx").write_bytes(network[0]),
    )[1]


def _read(path: Path) -> ort.InferenceSession:
    if not path.is_file():
        raise InputError(f"{path}: no such file; check the path")
    try:
        _, session = _open(path.read_bytes())
    except Exception as error:  # the errors of ONNX Runtime have no common base class
        raise InputError(f"{path}: not a readable ONNX file; export it again") from error
    if _STRIDE not in session.get_modelmeta().custom_metadata_map or session.get_inputs()[0].type != "tensor(uint8)":
        raise InputError(f"{path}: does not accept images; export it without raw=True")
    return session


def _open(network: bytes) -> tuple[bytes, ort.InferenceSession]:
    """Return the serialized network, and a session that runs it."""
    return network, ort.InferenceSession(network, providers=["CPUExecutionProvider"])


def _convert(model: str | Path | Isomer) -> bytes:
    from isomer.model.zoo import create_model

    network = create_model(model) if isinstance(model, (str, Path)) else model
    from isomer.runtime.conversion import create_graph, to_onnx

    serialized: bytes = to_onnx(create_graph(network)).model_proto.SerializeToString()
    return serialized
