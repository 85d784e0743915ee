"""GPUs, accelerators and processors that no machine of this project has."""

import sys
from collections.abc import Callable, Sequence
from importlib.machinery import ModuleSpec
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from stand_ins._patches import answer, empty_cache, fail, open_patch, replace, replace_in_place, replace_item, wrap
from stand_ins.clocks import stop_clock
from stand_ins.machines import pretend_architecture

_ONNX = "isomer.runtime.backends.onnx_core"


def pretend_gpu_driver(is_installed: bool = True) -> None:
    """Pretend a machine with or without the driver of a GPU. It is no Mac, where `auto` takes the processor."""
    answer("isomer.runtime.devices.has_gpu_driver", is_installed)
    replace_in_place("isomer.runtime.devices.sys", SimpleNamespace(platform="linux"))


def pretend_devices(*, openvino: Sequence[str] = (), onnx: Sequence[str] = ()) -> None:
    """Let OpenVINO and ONNX Runtime list these devices beside the processor."""
    answer("isomer.runtime.devices.list_openvino_devices", list(openvino))
    answer("isomer.runtime.devices.list_onnx_devices", list(onnx))


def pretend_cluster(gpus: int, reached_by: str = "") -> SimpleNamespace:
    """Pretend that Ray has 32 cores and GPUs, which `torch` or `onnxruntime` reach; return the stand-in for Ray."""
    ray = SimpleNamespace(cluster_resources=lambda: {"CPU": 32.0, "GPU": float(gpus)})
    cuda = SimpleNamespace(is_available=lambda: reached_by == "torch")
    replace_item(sys.modules, "ray", ray)
    replace_item(sys.modules, "torch", SimpleNamespace(cuda=cuda, __spec__=ModuleSpec("torch", None)))
    pretend_gpu_driver()
    pretend_devices(onnx=["cuda"] if reached_by == "onnxruntime" else [])
    return ray


def pretend_unusable_cuda_in_pytorch(cuda_version: str | None, message: str) -> None:
    """Pretend a PyTorch that is built for a version of CUDA, or for none, and cannot start it."""
    answer("isomer.runtime.backends.pytorch.best_device", "cpu")
    replace_in_place("torch.version.cuda", cuda_version)
    replace_in_place("torch.version.hip", None)
    fail("torch.cuda.init", RuntimeError(message))


def pretend_unusable_mac_gpu() -> None:
    """Let PyTorch list the GPU of a Mac, on which it cannot allocate anything."""
    answer("torch.backends.mps.is_available", True)


def run_device_on_processor(device: str) -> list[tuple[str, frozenset[str]]]:
    """Let ONNX Runtime compute on the processor what a device gets.

    Returns:
        A list that gets the file's name and the names of the inputs for each run. A graph in memory has no name.
    """
    runs = []

    def open_on_processor(
        open_session: Callable[..., Any], file: Path | bytes, name: str = "cpu", *arguments: Any, **options: Any
    ) -> Any:
        session = open_session(file, "cpu", *arguments, **options)
        run = session.run

        def run_and_note(outputs: list[str] | None, inputs: dict[str, Any]) -> Any:
            runs.append((getattr(file, "stem", ""), frozenset(inputs)))
            return run(outputs, inputs)

        if name == device:
            session.run = run_and_note
        return session

    wrap(f"{_ONNX}.open_session", open_on_processor)
    return runs


def compile_for_processor(device: str) -> list[Any]:
    """Let the processor be ONNX Runtime's provider of a device; return a list that gets each compiled session."""
    from isomer.runtime.backends.onnx_core import PROVIDERS

    sessions = []

    def create(create_session: Callable[..., Any], *arguments: Any, **options: Any) -> Any:
        sessions.append(create_session(*arguments, **options))
        return sessions[-1]

    replace_item(PROVIDERS, device, "CPUExecutionProvider")
    _preload_cuda_by(lambda: None)
    wrap("onnxruntime.InferenceSession", create)
    return sessions


def pretend_onnx_providers(on_step: Callable[[str, str, dict[str, str]], object]) -> None:
    """Let every provider of ONNX Runtime start, and compute nothing.

    `on_step` gets the step (`preload`, `create` or `run`), the provider and its settings.
    """

    def create_session(network: bytes, options: object, providers: list[Any], **_: object) -> SimpleNamespace:
        provider, settings = providers[0] if len(providers) > 1 else (providers[0], {})
        on_step("create", provider, settings)
        return SimpleNamespace(
            get_providers=lambda: [provider], get_inputs=list, run=lambda *_: on_step("run", provider, settings)
        )

    replace("onnxruntime.InferenceSession", create_session)
    _preload_cuda_by(lambda: on_step("preload", "CUDAExecutionProvider", {}))


def break_cuda(step: str, cause: str) -> None:
    """Let CUDA fail in a step (`preload`, `initialize_session` or `run`), and report it as ONNX Runtime does."""
    from onnxruntime.capi import onnxruntime_pybind11_state as native

    _preload_cuda_by(lambda: print(cause if step == "preload" else ""))
    if step != "preload":
        message = f"/onnxruntime_src/cuda_call.cc:129 {'onnxruntime::common::Status ' * 20}{cause} ; GPU=0 ; line=28"
        error = native.EPFail(message) if step == "run" else RuntimeError(message)
        answer("onnxruntime.InferenceSession.get_providers", ["CUDAExecutionProvider"])
        fail(f"{native.__name__}.InferenceSession.{step}", error)


def _preload_cuda_by(preload: Callable[[], object]) -> None:
    empty_cache(f"{_ONNX}._preload_cuda")
    open_patch().setattr("onnxruntime.preload_dlls", preload, raising=False)  # old versions lack it


def pretend_amx(folder: Path) -> None:
    """Pretend a processor with AMX, for which OpenVINO's compiler returns the settings that it is given."""
    (folder / "cpuinfo").write_text("flags: avx512f amx_bf16")
    replace("isomer.runtime.backends.openvino._CPU_FLAGS", folder / "cpuinfo")
    replace(
        "isomer.runtime.backends.openvino_core.compile_model", lambda read, shape, device, settings, folder: settings
    )


def pretend_arm(load: Callable[[Any], Callable[[Any], Any]]) -> Any:
    """Pretend an Arm processor with three precisions; return its clock, which stands still.

    `load` gets a way of computing, and returns a network whose outputs are the samples that the self-test compares.
    """
    pretend_architecture("arm64")
    answer("isomer.runtime.backends.openvino_core.ov.Core.get_property", ["FP32", "FP16", "INT8"])
    for backend in "openvino", "onnxruntime":
        replace(f"isomer.runtime.network._load_in_{backend}", lambda _, way, *threads: load(way))
    replace_in_place("isomer.runtime.self_test.take_samples", lambda outputs: outputs)
    return stop_clock()


def bundle_only(graph: object) -> None:
    """Pretend that the package has no other graph to test."""
    answer("isomer.runtime.ways.list_graphs", [graph])


def forget_missing_devices() -> None:
    """Pretend a new process, which has not yet told of any device that it cannot use."""
    empty_cache("isomer.runtime.network._note_missing_device")
