"""Slow work that is done once, or on something small, where a test is about something else."""

from collections.abc import Callable
from functools import cache, lru_cache
from pkgutil import resolve_name
from typing import Any

from stand_ins._patches import answer, bypass_cache, replace, wrap

_COMPILE = "isomer.runtime.backends.openvino._compile"
_LOAD = "isomer.runtime.network._load_in_openvino"
_BACKEND_CHECK = "isomer.cli.checks.self_test.check_backend"
_NETWORKS_CHECK = "isomer.cli.checks.networks.check_networks"

_cached = cache(cache)  # the same cached form of a function for all tests


def load_networks_once() -> None:
    replace(_COMPILE, lru_cache(12)(resolve_name(_COMPILE)))
    replace(_LOAD, cache(resolve_name(_LOAD)))


def load_networks_each_time() -> None:
    """Undo `load_networks_once`."""
    bypass_cache(_COMPILE)
    bypass_cache(_LOAD)


def convert_networks_once() -> None:
    """Convert each network once to ONNX, which takes half a minute, and once to OpenVINO."""
    converted = {}

    def convert_new(convert: Callable[[Any], Any], graph: Any) -> Any:
        weights = (hash(value.numpy().tobytes()) for value in graph.module.state_dict().values())
        key = convert, graph.output, *weights
        if key not in converted:
            converted[key] = convert(graph)
        return converted[key]

    wrap("isomer.runtime.exporting.conversion.to_onnx", convert_new)
    wrap("isomer.runtime.exporting.conversion.to_openvino", lambda convert, graph: convert_new(convert, graph).clone())


def export_an_addition() -> None:
    """Give the real writers of exports one addition in place of the network."""
    import torch

    from isomer.runtime.exporting.conversion import Graph

    class Addition(torch.nn.Module):
        def forward(self, frames: torch.Tensor, flows: torch.Tensor) -> torch.Tensor:
            return frames + flows

    graph = Graph(Addition().eval(), (torch.zeros(2, 64, 96), torch.ones(2, 64, 96)), 1, "sum", 32, "dinov2")
    answer("isomer.runtime.exporting.conversion.create_graph", graph)


def encode_images_once() -> None:
    """Let SAM 2 encode each image once: the features take most of its time."""
    features = {}

    def encode_new(encode: Callable[..., Any], sam: object, image: Any, *side: int, **options: int) -> Any:
        key = sam, *side, *options.values(), image.shape, image.tobytes()
        if key not in features:
            features[key] = encode(sam, image, *side, **options)
        return features[key]

    wrap("isomer.runtime.networks.sam2.Sam2.encode", encode_new)


def skip_self_test() -> None:
    """Leave out the doctor's test of the backends and networks, which takes seconds."""
    from isomer.cli.checks.result import CheckResult, CheckState

    replace(_BACKEND_CHECK, lambda name: CheckResult(name, CheckState.ok, "not tested"))
    answer(_NETWORKS_CHECK, CheckResult("networks", CheckState.ok, "not tested"))


def run_self_test_once() -> None:
    """Share the doctor's test of the backends and networks among the tests that only read its report."""
    for name in _BACKEND_CHECK, _NETWORKS_CHECK:
        replace(name, _cached(resolve_name(name)))


def start_commands_quickly() -> None:
    """Build the parser of each command once, and leave out the check of OpenCV."""
    replace("isomer.cli.main.build_parser", cache(resolve_name("isomer.cli.main.build_parser")))
    answer("isomer.cli.checks.installation.check_opencv", None)


def benchmark_once() -> None:
    """Let every run of `isomer benchmark` report the measurements of the first."""
    measurements = []

    def measure_once(benchmark: Callable[..., list[object]], *arguments: object) -> list[object]:
        if not measurements:
            measurements.extend(benchmark(*arguments))
        return measurements

    wrap("isomer.cli.measuring.pipeline.benchmark", measure_once)
