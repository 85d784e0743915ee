"""Timing of the parts of the network: encoders, fusion modules and head."""

import re
import time
from collections import defaultdict
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from importlib.util import find_spec
from typing import TYPE_CHECKING

import numpy as np
from numpy.typing import NDArray

from isomer.runtime import Backend

if TYPE_CHECKING:
    from isomer.runtime.backends.openvino import OpenVINOBackend
    from isomer.runtime.backends.pytorch import TorchBackend

type Images = NDArray[np.uint8]
type PartTimer = Callable[[Images, Images], dict[str, float]]
"""Function that runs a batch of frames and flow images, as a `Backend`, and returns the seconds by part."""

_PART = re.compile(r"\bnetwork\.(\w+)")  # a part in the names of an exported `Uint8Network`


def part_timer(backend: Backend, shape: tuple[int, ...]) -> PartTimer:
    """Return a function that times the parts of the network; its result is empty if the backend reports none."""
    if find_spec("torch"):
        from isomer.runtime.backends.pytorch import TorchBackend

        if isinstance(backend, TorchBackend):
            return partial(_time_in_pytorch, backend)
    if find_spec("openvino"):
        from isomer.runtime.backends.openvino import OpenVINOBackend

        if isinstance(backend, OpenVINOBackend):
            return _openvino_timer(backend, shape)
    return lambda frames, flows: {}


def _time_in_pytorch(backend: TorchBackend, frames: Images, flows: Images) -> dict[str, float]:
    """Time the modules of the network with hooks, which wait for the device and so slow the network down."""
    import torch

    times: dict[str, float] = defaultdict(float)

    def now() -> float:
        if backend.device.type == "cuda":
            torch.cuda.synchronize(backend.device)
        return time.perf_counter()

    def start(name: str, *_: object) -> None:
        times[name] -= now()

    def stop(name: str, *_: object) -> None:
        times[name] += now()

    with ExitStack() as hooks:
        for name, part in backend.network.named_children():
            hooks.enter_context(part.register_forward_pre_hook(partial(start, name)))
            hooks.enter_context(part.register_forward_hook(partial(stop, name)))
        backend(frames, flows)
    return dict(times)


def _openvino_timer(backend: OpenVINOBackend, shape: tuple[int, ...]) -> PartTimer:
    """Sum up the profile of OpenVINO's nodes by the part of the network they belong to."""
    compiled = backend.compile(shape, PERF_COUNT=True)
    request = compiled.create_infer_request()
    part_of: dict[str, str] = {}
    for node in compiled.get_runtime_model().get_ordered_ops():
        names = node.get_rt_info()["originalLayersNames"].value  # of all nodes that it was fused from
        if part := _PART.search(names):
            part_of[node.get_friendly_name()] = part[1]
    runs, totals = 0, defaultdict[str, float](float)

    def run(frames: Images, flows: Images) -> dict[str, float]:
        nonlocal runs, totals
        request.infer([frames, flows], share_inputs=True)
        runs += 1
        previous, totals = totals, defaultdict(float)
        for node in request.profiling_info:
            if part := part_of.get(node.node_name):
                totals[part] += node.real_time.total_seconds() * runs  # a mean over all runs so far
        return {part: total - previous[part] for part, total in totals.items()}

    return run
