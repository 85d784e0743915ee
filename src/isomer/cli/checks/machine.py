"""Checks of the machine: GPU, cache folder and limits."""

import os
import shutil
import sys
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path

from isomer.cli.checks.result import CheckResult, CheckState
from isomer.errors import how_to_install, how_to_use_cuda
from isomer.runtime import machine
from isomer.runtime.devices import describe_failure
from isomer.weights import BUNDLED_WEIGHTS


def check_gpu() -> CheckResult:
    """Check whether ONNX Runtime can run the networks with CUDA, or else whether PyTorch can use a GPU."""
    from isomer.runtime.devices import has_gpu_driver, list_onnx_devices

    if not has_gpu_driver():
        return CheckResult("gpu", CheckState.absent, "no GPU driver found")
    if "cuda" in list_onnx_devices():
        return _check_cuda()
    if find_spec("torch") is None:
        remedy = f"for an NVIDIA GPU, {how_to_use_cuda()}"
        if sys.platform == "darwin":
            remedy = "try the device coreml" if find_spec("onnxruntime") else f"for CoreML, {how_to_install('onnx')}"
        return CheckResult("gpu", CheckState.absent, f"there is a GPU driver, but nothing uses it; {remedy}")
    import torch

    from isomer.runtime.backends.pytorch import best_device

    device = best_device()
    if device == "cuda":
        used = f"{torch.cuda.get_device_name()}, by PyTorch {torch.__version__}, for the main network only"
        return CheckResult("gpu", CheckState.ok, f"{used}; for all networks, {how_to_use_cuda()}")
    if device == "mps":
        return CheckResult("gpu", CheckState.ok, f"Apple's, by PyTorch {torch.__version__}")
    if torch.version.cuda is None and torch.version.hip is None:
        problem = f"PyTorch {torch.__version__} is built without GPU support; install the build for your GPU"
        return CheckResult("gpu", CheckState.absent, problem)
    return CheckResult("gpu", CheckState.wrong, f"PyTorch {torch.__version__} cannot use it: {_why_no_cuda()}")


def _check_cuda() -> CheckResult:
    """Run a network: that ONNX Runtime is built for CUDA does not mean that it finds the libraries."""
    from isomer.runtime.backends.onnx_core import open_session
    from isomer.runtime.probes import PROBES

    try:
        open_session(BUNDLED_WEIGHTS / "edges.onnx", "cuda").run(None, PROBES["edges"]())
    except Exception as error:  # the errors of ONNX Runtime have no common base class
        remedy = f'{how_to_use_cuda()}, or "onnxruntime-gpu[cuda,cudnn]<1.27" for a driver before 580'
        problem = f"ONNX Runtime cannot use CUDA ({describe_failure(error)}); check the driver, or {remedy}"
        return CheckResult("gpu", CheckState.wrong, problem)
    return CheckResult("gpu", CheckState.ok, "ONNX Runtime runs the networks with CUDA")


def check_cache() -> CheckResult:
    """Check the folder for converted and compiled networks, and its size."""
    from isomer.system.cache_folder import cache_folder

    folder = cache_folder()
    if folder is None:
        problem = "no writable folder, so every start compiles the network; set XDG_CACHE_HOME to one"
        return CheckResult("cache", CheckState.wrong, problem)
    size = 0
    for parent, _, names in os.walk(folder):
        with suppress(OSError):  # another process may just rename the entry that it has written
            size += sum(Path(parent, name).stat().st_size for name in names)
    free = shutil.disk_usage(folder).free
    return CheckResult(
        "cache",
        CheckState.ok,
        f"{folder}, writable, holds {_bytes(size)}, {_bytes(free)} free",
        {"folder": str(folder), "bytes": size, "free_bytes": free},
    )


def check_limits() -> CheckResult:
    """Report the limits of this process."""
    cores, memory = machine.usable_cores(), machine.memory_limit()
    files, size = machine.resource_limit("RLIMIT_NOFILE"), machine.resource_limit("RLIMIT_FSIZE")
    limits = {"cores": cores, "memory_bytes": memory, "open_files": files, "file_bytes": size}
    descriptions = [
        f"{cores} of {os.cpu_count()} cores",
        f"{_bytes(memory)} of memory" if memory else "memory unknown",
        f"{files:,} open files" if files else "any number of open files",
        f"files of {_bytes(size)}" if size else "files of any size",
    ]
    return CheckResult("limits", CheckState.ok, ", ".join(descriptions), limits)


def _why_no_cuda() -> str:
    """Return the first line of the error when CUDA or ROCm starts."""
    import torch

    try:
        torch.cuda.init()  # type: ignore[no-untyped-call]
    except (AssertionError, RuntimeError) as error:
        return str(error).splitlines()[0]
    return "no GPU found"


def _bytes(number: int) -> str:
    return f"{number / 1e9:.1f} GB" if number >= 1e9 else f"{number / 1e6:.1f} MB"
