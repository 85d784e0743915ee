"""Selection of devices, with stand-ins: no machine of this project has one."""

import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Lock
from typing import Any

import numpy as np
import pytest
from drawn_objects import BOXES, render_boxes
from optional_packages import import_or_skip
from stand_ins.devices import (
    break_cuda,
    compile_for_processor,
    forget_missing_devices,
    pretend_amx,
    pretend_devices,
    pretend_gpu_driver,
    pretend_onnx_providers,
    pretend_unusable_mac_gpu,
    run_device_on_processor,
)
from stand_ins.networks import record_tracker_runtimes, use_graph

from isomer.batch import BatchOptions
from isomer.batch.worker import BatchWorker
from isomer.errors import InputError
from isomer.flow.warp import resize_map
from isomer.masks import iou
from isomer.pipeline import Segmenter
from isomer.runtime import Runtime, create_backend, devices
from isomer.runtime.machine import report_lack_of_memory
from isomer.runtime.network import load_network
from isomer.runtime.networks.edges import INPUT_CHANNELS
from isomer.runtime.networks.sam2 import SMALL_SIDE, Sam2
from isomer.runtime.probes import PROBES
from isomer.runtime.self_test import run_on_device
from isomer.weights import BUNDLED_WEIGHTS

type Patch = pytest.MonkeyPatch
IMAGES = np.random.default_rng(0).integers(0, 256, (1, 64, 64, 3), np.uint8)


@pytest.fixture
def all_devices() -> None:
    pretend_devices(openvino=["gpu", "gpu:1", "npu"], onnx=devices.ONNX_DEVICES)


@pytest.mark.parametrize(
    ("backend", "device", "expected"),
    [
        ("auto", "gpu:1", ("openvino", "gpu:1")),
        ("auto", "npu", ("openvino", "npu")),
        ("torch", "cuda:1", ("onnx", "cuda:1")),
        ("torch", "mps", ("onnx", "coreml")),
        ("onnx", "directml", ("onnx", "directml")),
        ("onnx", "cpu", ("onnx", "cpu")),
        ("onnx", "gpu", None),
        ("openvino", "cuda", None),
        ("auto", "gpu:2", None),
        ("auto", "cuda:x", None),
    ],
)
def test_a_device_selects_its_backend(all_devices: None, backend: str, device: str, expected: object) -> None:
    target = Runtime(backend, device).on_device()
    assert (target and (target.backend, target.device)) == expected


@pytest.mark.parametrize(("has_driver", "expected"), [(True, "cuda"), (False, "cpu")])
def test_auto_takes_cuda_or_the_processor(all_devices: None, has_driver: bool, expected: str) -> None:
    pretend_gpu_driver(has_driver)
    assert Runtime().on_device() == Runtime("onnx" if has_driver else "openvino", expected)


def test_a_missing_device_is_refused() -> None:
    with pytest.raises(InputError, match="device=npu:7: not available in openvino here; use cpu"):
        create_backend("isomer_dinov2", device="npu:7")


@pytest.mark.heavy
def test_the_device_reaches_main_network_detail_and_flow(all_devices: None) -> None:
    """The stand-in for CUDA is the processor."""
    import_or_skip("onnxruntime")

    runs = run_device_on_processor("cuda:1")

    segmenter = Segmenter(size=160, tracking=0, detail=64, flow="raft", backend="onnx", device="cuda:1", ahead=0)
    segmenter.warm_up(64, 64)
    assert len(list(segmenter([IMAGES[0], np.roll(IMAGES[0], 2, 0)]))) == 2
    # DINOv2 has no name: it comes as bytes, without its rounding.
    assert {name for name, _ in runs} == {"", "edges", "free_detail", "isomer_dinov2_fusion", "raft_small"}


def test_the_device_reaches_the_tracker(all_devices: None, color_network: None) -> None:
    import_or_skip("onnxruntime")
    runtimes = record_tracker_runtimes()
    Segmenter(tracking=448, detail=0, backend="onnx", device="cuda:1")
    assert [(runtime.backend, runtime.device) for runtime in runtimes] == [("onnx", "cuda:1")]


@pytest.mark.slow
def test_all_parts_of_sam2_run_on_the_device(all_devices: None, caplog: pytest.LogCaptureFixture) -> None:
    """The stand-in for CUDA is the processor, which gets the graphs that a device gets."""
    import_or_skip("onnxruntime")

    runs = run_device_on_processor("cuda:1")

    sam = Sam2(Runtime("onnx", "cuda:1"))
    (first, labels), *_, (last, truth) = render_boxes(BOXES, 20)
    memory = sam.memorize(sam.encode(first.image, SMALL_SIDE), (labels == 1) - np.float32(0.5))
    proposals = sam.decode(sam.attend(sam.encode(last.image, SMALL_SIDE), [memory]))
    logits = max(proposals, key=lambda proposal: proposal.quality).logits
    assert iou(resize_map(logits, *truth.shape) > 0, truth == 1) > 0.85
    assert len({inputs for _, inputs in runs}) == 4  # each part has other inputs
    assert caplog.messages == []  # the processor has not taken over


def test_the_backend_and_the_device_of_a_batch_reach_the_flow(color_network: None) -> None:
    import_or_skip("onnxruntime")
    runtimes = use_graph("raft_small", lambda inputs: [])
    BatchWorker(BatchOptions(flow="raft", backend="onnx", device="cpu", tracking=0, detail=0, edges="map")).load()
    assert [(runtime.backend, runtime.device) for runtime in runtimes] == [("onnx", "cpu")]


@pytest.mark.parametrize(("precision", "expected"), [("float", "f32"), ("int8", "bf16")])
def test_full_precision_is_float32_with_amx_too(precision: str, expected: str, weights: Path, tmp_path: Path) -> None:
    pretend_amx(tmp_path)
    backend = create_backend(weights, "openvino", "cpu", precision=precision)
    assert backend.compile(IMAGES.shape)["INFERENCE_PRECISION_HINT"] == expected


def test_onnx_runtime_gets_what_cuda_and_coreml_need() -> None:
    import_or_skip("onnxruntime")
    from isomer.runtime.backends import onnx_core

    calls = []

    def note(step: str, provider: str, settings: dict[str, str]) -> None:
        if step == "preload":
            calls.append(step)
        elif step == "create" and provider != "CPUExecutionProvider":
            calls.append(settings)

    pretend_onnx_providers(note)
    for device in ("coreml", "cuda:1", "cuda"):
        onnx_core.open_session(b"", device).run(None, {})
    assert Path(calls[0].pop("ModelCacheDirectory")).is_dir()
    cuda = {"cudnn_conv_algo_search": "HEURISTIC", "arena_extend_strategy": "kSameAsRequested"}
    assert calls == [{"ModelFormat": "MLProgram"}, "preload", {"device_id": "1"} | cuda, cuda]


def test_a_device_that_does_not_start_gives_the_result_of_the_processor(
    all_devices: None, caplog: pytest.LogCaptureFixture
) -> None:
    pretend_devices(openvino=["gpu:7"])
    expected, actual = (load_network("edges", Runtime(device=device))(PROBES["edges"]()) for device in ("cpu", "gpu:7"))
    np.testing.assert_array_equal(actual, expected)
    (note,) = caplog.messages
    assert note.startswith("gpu:7: fails with edges (")


@pytest.mark.filterwarnings("ignore:Specified provider")
@pytest.mark.parametrize(
    ("step", "cause"),
    [
        ("initialize_session", "CUDA failure 35: CUDA driver version is insufficient for CUDA runtime version"),
        ("run", "CUDA error cudaErrorNoKernelImageForDevice:no kernel image is available"),
        ("preload", "Failed to load libcudnn.so.9: cannot open shared object file"),
    ],
)
def test_a_failure_of_cuda_is_named_and_leaves_standard_output_empty(
    step: str, cause: str, capsys: pytest.CaptureFixture[str], caplog: pytest.LogCaptureFixture
) -> None:
    import_or_skip("onnxruntime", minversion="1.23")
    from isomer.runtime.backends import onnx_core

    def load() -> Callable[..., Any]:
        return lambda _: session.run(None, {given.name: None for given in session.get_inputs()})

    session = onnx_core.open_session(BUNDLED_WEIGHTS / "edges.onnx", "cuda")
    break_cuda(step, cause)
    assert run_on_device("edges", "cuda", load, lambda: lambda _: [])({}) == []
    assert caplog.messages == [f"cuda: fails with edges ({cause}); the processor runs it"]
    assert not capsys.readouterr().out


def test_a_device_of_pytorch_alone_is_noted_once(caplog: pytest.LogCaptureFixture) -> None:
    forget_missing_devices()
    for name in ("free_detail", "raft_small"):
        load_network(name, Runtime("torch", "xpu"))
    assert len(caplog.messages) == 1


@pytest.mark.parametrize(
    ("on_device", "results", "notes"),
    [
        (lambda x: x * 1.01, [1.01, 2.02, 3.03], 0),
        (lambda x: x * 2, [1, 2, 3], 1),
        (lambda x: x * np.nan, [1, 2, 3], 1),
        (lambda x: {1: x * 1.01}[int(x[0])], [1.01, 2, 3], 1),
    ],
    ids=["rounds", "wrong", "not a number", "fails later"],
)
def test_self_test(
    on_device: Callable[[Any], Any], results: list[float], notes: int, caplog: pytest.LogCaptureFixture
) -> None:
    run = run_on_device(
        "net", "gpu", lambda: lambda inputs: [on_device(inputs["x"])], lambda: lambda inputs: [inputs["x"]]
    )
    assert [run({"x": np.array([x])})[0][0] for x in (1.0, 2.0, 3.0)] == pytest.approx(results)
    assert len(caplog.messages) == notes


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("Failed to allocate 2147483648 bytes of memory", MemoryError),
        ("std::bad_alloc", MemoryError),
        ("DefaultCPUAllocator: can't allocate memory", MemoryError),
        ("CUDA out of memory", MemoryError),
        ("shapes are incompatible", RuntimeError),
    ],
)
def test_failed_allocations_are_memory_errors(message: str, expected: type[Exception]) -> None:
    with pytest.raises(expected), report_lack_of_memory():
        raise RuntimeError(message)


def test_after_a_failed_self_test_the_processor_takes_its_usual_precision() -> None:
    def constant(value: float) -> Callable[[], Any]:
        return lambda: lambda _: [np.full(4, value, np.float32)]

    assert run_on_device("a", "cuda", constant(1), constant(2), constant(1))({})[0][0] == 1
    assert run_on_device("a", "cuda", constant(5), constant(2), constant(1))({})[0][0] == 2


@pytest.mark.heavy
def test_float_in_onnx_runtime_is_that_of_openvino() -> None:
    """A GPU runs the graph in this way, and the self-test compares it with OpenVINO."""
    import_or_skip("onnxruntime")
    inputs = {"image": IMAGES[:, :56, :56].copy()}
    first, second = (load_network("dinov2", Runtime(name, "cpu", "float"))(inputs)[0] for name in ("onnx", "openvino"))
    assert np.abs(first - second).mean() < 1e-3 * np.abs(second).mean()


@pytest.mark.filterwarnings("ignore:Duplicate provider")
@pytest.mark.parametrize("device", ["directml", "cuda"])
def test_threads_take_turns_where_a_library_needs_it(device: str) -> None:
    import_or_skip("onnxruntime")
    from isomer.runtime.backends import onnx_core

    is_busy, collisions, output = Lock(), [], sys.stdout

    def work(step: str, provider: str, _: object) -> None:
        if step == "preload" or provider == "DmlExecutionProvider":
            collisions.append(is_busy.locked())
            with is_busy:
                time.sleep(0.02)

    pretend_onnx_providers(work)
    with ThreadPoolExecutor(4) as threads:
        list(threads.map(lambda _: onnx_core.open_session(b"", device).run(None, {}), range(4)))
    assert collisions == [False] * (8 if device == "directml" else 1)
    assert sys.stdout is output


def test_the_norm_of_a_graph_does_not_overflow_in_float16() -> None:
    torch = pytest.importorskip("torch")
    from torch.fx.experimental.proxy_tensor import make_fx

    from isomer.model.fusion import _channel_norm

    norm, values = torch.nn.LayerNorm(8), 600 * torch.randn(1, 8, 2, 2, generator=torch.Generator().manual_seed(0))
    with torch.no_grad():
        graph = make_fx(lambda x: _channel_norm(norm, x))(values)
        expected = norm(values.movedim(1, 3)).movedim(3, 1)
        torch.testing.assert_close(graph(values.half()).float(), expected, atol=0.01, rtol=0)


@pytest.mark.filterwarnings("ignore:Duplicate provider")
@pytest.mark.parametrize("device", ["cuda", "coreml", "directml"])
def test_a_device_compiles_each_shape_once(device: str, monkeypatch: Patch, tmp_path: Path) -> None:
    """The stand-in for the device is the processor."""
    import_or_skip("onnxruntime")
    from isomer.runtime.backends import onnx_core

    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    session = onnx_core.open_session(BUNDLED_WEIGHTS / "edges.onnx", device)
    created = compile_for_processor(device)
    counts = [1, 2, 3, 4, 5, 6]
    for count in counts * 2:
        inputs = {name: np.zeros((count, 64, 64, channels), np.uint8) for name, channels in INPUT_CHANNELS.items()}
        assert len(session.run(None, inputs)[0]) == count
    assert [fixed.get_inputs()[0].shape for fixed in created] == [[count, 64, 64, 4] for count in counts]
    assert len(list(tmp_path.glob("isomer/coreml-*"))) == (len(counts) if device == "coreml" else 0)


def test_auto_passes_over_a_device_that_cannot_allocate() -> None:
    pytest.importorskip("torch")
    from isomer.runtime.backends.pytorch import best_device

    if best_device() != "cpu":
        pytest.skip("a GPU works here")
    pretend_unusable_mac_gpu()
    assert best_device() == "cpu"
