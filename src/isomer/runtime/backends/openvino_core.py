"""OpenVINO without telemetry and with one core per process; import `ov` from here only."""

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache
from io import BytesIO
from pathlib import Path
from typing import Any

import numpy as np

from isomer.runtime.cache import derive_folder, load_or_create
from isomer.runtime.machine import usable_cores


@contextmanager
def hide_packages(*packages: str) -> Iterator[None]:
    """Let imports of some packages fail, which OpenVINO takes as not installed."""
    modules: dict[str, Any] = sys.modules
    hidden = [name for name in packages if name not in modules]
    modules |= dict.fromkeys(hidden)
    try:
        yield
    finally:
        for name in hidden:
            del modules[name]


# On import, OpenVINO sends usage data to its developers. Its converter of models takes as long to load as all the rest.
with hide_packages("openvino_telemetry", "openvino.tools.ovc"):
    import openvino as ov

__all__ = [
    "choose_threads",
    "compile_model",
    "core",
    "fold_constants",
    "hide_packages",
    "ov",
    "skip_rounding",
    "to_float",
]

_COMPILED = "network.blob"
_MAPS_FILES = "2026"  # the version from which on OpenVINO loads a model without copying it


def _convert_model(*arguments: Any, **options: Any) -> ov.Model:
    with hide_packages("openvino_telemetry"):
        from openvino.tools.ovc import convert_model
    return convert_model(*arguments, **options)


if not hasattr(ov, "convert_model"):
    ov.convert_model = _convert_model  # also for other users of OpenVINO in this process


@cache
def core() -> ov.Core:
    """Return the core of this process.

    With two cores, the next Ctrl-C after their deletion is a segmentation fault: the thread that compiled networks in
    both keeps a deleted signal stack (OpenVINO 2026.4).
    """
    return ov.Core()


def choose_threads(threads: int | None) -> dict[str, object]:
    """Return the settings for so many threads on the processor; None for one per core.

    They are not pinned to cores. Other steps and processes use these too, and all threads of a network would spin while
    one of them waits for its core.
    """
    return {"ENABLE_CPU_PINNING": False} | ({"INFERENCE_NUM_THREADS": threads} if threads else {})


def compile_model(
    read: Callable[[], ov.Model], shapes: object, device: str, settings: dict[str, object], cache_folder: Path | None
) -> ov.CompiledModel:
    """Compile the model that `read` returns for these shapes; one from the cache takes less than half the time.

    OpenVINO's own cache is not used: it checks no file, and overwrites those that other processes have mapped.
    """
    device = device.upper().replace(":", ".")
    hardware = [core().get_property(device, name) for name in ("FULL_DEVICE_NAME", "OPTIMIZATION_CAPABILITIES")]
    return load_or_create(
        derive_folder(cache_folder, (shapes, hardware, settings, usable_cores())),
        lambda folder: _read_compiled(folder / _COMPILED, device, settings),
        lambda: core().compile_model(read(), device, settings),
        _write_compiled,
    )


def _read_compiled(file: Path, device: str, settings: dict[str, object]) -> ov.CompiledModel:
    """Load a compiled model. On the processor it reads its weights from the mapped file, which saves two copies."""
    if device != "CPU" or ov.__version__ < _MAPS_FILES:
        return core().import_model(BytesIO(file.read_bytes()), device, settings)
    mapped = ov.Tensor(np.asarray(np.memmap(file, np.uint8, "c")), shared_memory=True)
    return _MappedModel(core().import_model(mapped, device, settings), mapped)


class _MappedModel(ov.CompiledModel):  # type: ignore[misc]
    """A compiled model whose file stays mapped while it or one of its requests lives. OpenVINO does not see to that."""

    def __init__(self, compiled: ov.CompiledModel, mapped: ov.Tensor) -> None:
        super().__init__(compiled)
        self._mapped = mapped

    def create_infer_request(self) -> ov.InferRequest:
        request = super().create_infer_request()
        request.mapped_file = self._mapped
        return request


def _write_compiled(compiled: ov.CompiledModel, folder: Path) -> None:
    stream = BytesIO()  # without one, versions of OpenVINO return different types
    compiled.export_model(stream)
    (folder / _COMPILED).write_bytes(stream.getbuffer())


def fold_constants(model: ov.Model) -> ov.Model:
    """Convert constants stored as float16 or 8-bit integers to float32 once, instead of at every start or inference."""
    from openvino.passes import ConstantFolding, Manager

    passes = Manager()
    passes.register_pass(ConstantFolding())
    passes.run_passes(model)
    return model


def to_float(model: ov.Model) -> ov.Model:
    """Make a model compute in floating point, also one of ONNX that rounds its activations to 8 bits."""
    for node in model.get_ordered_ops():
        if node.get_type_name() == "FakeQuantize":
            skip_rounding(node)
    return fold_constants(model)


def skip_rounding(rounding: ov.Node) -> None:
    """Pass on the input of a QuantizeLinear of ONNX in place of the result of its DequantizeLinear."""

    def bypass(node: ov.Node) -> None:
        if node.get_type_name() == "Multiply":  # by the scale, the last step of DequantizeLinear
            node.output(0).replace(rounding.input_value(0))
            return
        for target in node.output(0).get_target_inputs():
            bypass(target.get_node())

    bypass(rounding)
