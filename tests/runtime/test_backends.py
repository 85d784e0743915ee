import gc
import logging
import shutil
import subprocess
import sys
import weakref
from collections.abc import Callable
from pathlib import Path

import numpy as np
import pytest
from numpy.typing import NDArray
from optional_packages import import_or_skip
from stand_ins.packages import uninstall
from stand_ins.work import forbid_work

from isomer.datasets.synthetic.scene import Scene
from isomer.errors import InputError
from isomer.flow import flow_to_image
from isomer.model.network import Isomer
from isomer.pipeline import Segmenter
from isomer.runtime import create_backend
from isomer.runtime.backends.pytorch import TorchBackend
from isomer.runtime.exporting.export import export_network

type Image = NDArray[np.uint8]

_PACKAGES = {"openvino": ["openvino"], "onnx": ["onnxruntime", "onnx", "onnxscript"]}

BUNDLED = "isomer_dinov2"  # needs no conversion
with_conversion = pytest.mark.parametrize(
    "backend_name", ["openvino", pytest.param("onnx", marks=pytest.mark.slow)], indirect=True
)


@pytest.fixture(params=list(_PACKAGES))
def backend_name(request: pytest.FixtureRequest) -> str:
    for package in _PACKAGES[request.param]:
        import_or_skip(package)
    return str(request.param)


@pytest.fixture(scope="session")
def inputs(scene: Scene) -> tuple[Image, Image]:
    rendered = [scene.render(index)[0][:96, :160] for index in range(3)]
    flows = [flow_to_image(scene.flow(index, index + 1)[:96, :160]) for index in range(3)]
    return np.stack(rendered), np.stack(flows)


def region_similarity(first_maps: NDArray[np.float32], second_maps: NDArray[np.float32]) -> float:
    """Return J of the masks of all frames."""
    first, second = first_maps >= 0.5, second_maps >= 0.5
    return float((first & second).sum() / (first | second).sum())


@with_conversion
def test_masks_match_pytorch_for_any_size_and_batch(
    backend_name: str, weights: Path, network: Isomer, inputs: tuple[Image, Image]
) -> None:
    reference, backend = TorchBackend(network, "cpu"), create_backend(weights, backend_name)
    assert backend.stride == network.stride
    for part in (np.s_[:], np.s_[:1, :64, :96], np.s_[1:, :32, :160]):
        frames, flows = (np.ascontiguousarray(images[part]) for images in inputs)
        expected, actual = reference(frames, flows), backend(frames, flows)
        assert actual.dtype == np.float32
        assert actual.shape == frames.shape[:3]
        assert 0.02 < (expected >= 0.5).mean() < 0.98  # the masks are neither empty nor full
        np.testing.assert_allclose(actual, expected, atol=2e-2)
        assert region_similarity(actual, expected) >= 0.995


@with_conversion
def test_inputs_are_not_swapped(backend_name: str, weights: Path, inputs: tuple[Image, Image]) -> None:
    backend = create_backend(weights, backend_name)
    assert np.abs(backend(*inputs) - backend(*inputs[::-1])).max() > 0.1


@pytest.mark.heavy
def test_results_are_not_overwritten(backend_name: str, inputs: tuple[Image, Image]) -> None:
    backend = create_backend(BUNDLED, backend_name)
    first = backend(*inputs)
    first_copy = first.copy()
    assert (backend(*inputs[::-1]) != first_copy).any()
    np.testing.assert_array_equal(first, first_copy)


@pytest.mark.heavy
def test_deleting_a_backend_frees_its_network(backend_name: str, inputs: tuple[Image, Image]) -> None:
    """Without reference cycles, the garbage collector cannot delete a network while another thread uses OpenVINO."""
    backend = create_backend(BUNDLED, backend_name)
    backend(*inputs)
    reference_to_backend = weakref.ref(backend)
    gc.disable()
    try:
        del backend
        assert reference_to_backend() is None
    finally:
        gc.enable()


@with_conversion
def test_conversion_is_cached(backend_name: str, weights: Path, cache: Path, inputs: tuple[Image, Image]) -> None:
    first = create_backend(weights, backend_name)(*inputs)
    cache_entries = sorted(cache.iterdir())
    forbid_work("converting a network")
    np.testing.assert_array_equal(create_backend(weights, backend_name)(*inputs), first)
    assert sorted(cache.iterdir()) == cache_entries


@pytest.mark.heavy
def test_network_in_memory_is_not_cached(network: Isomer, cache: Path, inputs: tuple[Image, Image]) -> None:
    pytest.importorskip("openvino")
    before = sorted(cache.iterdir()) if cache.exists() else []
    actual = create_backend(network, "openvino")(*inputs)
    np.testing.assert_allclose(actual, TorchBackend(network, "cpu")(*inputs), atol=2e-2)
    assert (sorted(cache.iterdir()) if cache.exists() else []) == before


@pytest.mark.heavy
def test_backend_works_without_a_cache_folder(
    weights: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, inputs: tuple[Image, Image]
) -> None:
    pytest.importorskip("openvino")
    (tmp_path / "isomer").write_text("a file where the folder should be")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    assert create_backend(weights, "openvino")(*inputs).shape == inputs[0].shape[:3]


def test_automatic_backend_is_logged_and_can_be_overridden(
    weights: Path, network: Isomer, caplog: pytest.LogCaptureFixture
) -> None:
    pytest.importorskip("openvino")
    caplog.set_level(logging.DEBUG, "isomer")
    assert type(create_backend(weights, device="cpu")).__name__ == "OpenVINOBackend"
    assert "openvino" in caplog.text
    assert isinstance(create_backend(weights, "torch", "cpu"), TorchBackend)
    assert isinstance(create_backend(network, device="cpu"), TorchBackend)


def test_error_names_the_extra_of_a_missing_package(weights: Path) -> None:

    uninstall("openvino", "onnxruntime")
    with pytest.raises(InputError, match=r'pip install ".+\[openvino\]"'):
        create_backend(weights, "openvino")
    assert isinstance(create_backend(weights, device="cpu"), TorchBackend)


@pytest.mark.heavy
def test_cached_network_needs_no_pytorch(weights: Path) -> None:
    pytest.importorskip("openvino")
    create_backend(weights, "openvino")
    code = (
        "import sys; from isomer import Segmenter;"
        f"Segmenter({str(weights)!r}, device='cpu', tracking=0, detail=0); sys.exit('torch' in sys.modules)"
    )
    assert subprocess.run([sys.executable, "-c", code], check=False).returncode == 0


@pytest.mark.heavy
def test_segmenters_match_in_both_backends(weights: Path, images: list[Image]) -> None:
    pytest.importorskip("openvino")
    # Random weights leave many pixels near the threshold, which bfloat16 on a processor with AMX would flip.
    options = {"size": 96, "device": "cpu", "precision": "float", "tracking": 0, "detail": 0}
    segmenters = (Segmenter(weights, backend=name, **options) for name in ("torch", "openvino"))
    maps = [np.stack([result.probability for result in segmenter(images)]) for segmenter in segmenters]
    assert region_similarity(*maps) >= 0.995


@pytest.mark.heavy
@pytest.mark.usefixtures("unrounded")
def test_interrupted_stream_does_not_affect_the_next_one(weights: Path, images: list[Image]) -> None:
    """The segmenter has started frames whose results are never read."""
    pytest.importorskip("openvino")
    options = {"size": 96, "tracking": 0, "detail": 0, "edges": "map"}
    segmenter = Segmenter(**options, backend=create_backend(weights, "openvino", workers=3))
    expected = list(Segmenter(weights, **options, backend="openvino", ahead=0)(images))
    for count in (1, 2, 3):
        stream = segmenter(images)
        for _ in range(count):
            next(stream)
        stream.close()
    for actual, expected_result in zip(segmenter(images), expected, strict=True):
        assert actual.index == expected_result.index
        np.testing.assert_allclose(actual.probability, expected_result.probability, atol=1e-4)


@pytest.fixture(scope="session")
def exported_file(network: Isomer, tmp_path_factory: pytest.TempPathFactory) -> Path:
    pytest.importorskip("openvino")
    path = tmp_path_factory.mktemp("exported") / "net.xml"
    export_network(network, path, "openvino")
    return path


@pytest.mark.heavy
def test_exported_file_works_as_a_model(exported_file: Path, network: Isomer, inputs: tuple[Image, Image]) -> None:
    expected = create_backend(network, "openvino")(*inputs)
    for model, name in ((exported_file, "auto"), (str(exported_file), "openvino")):
        np.testing.assert_array_equal(create_backend(model, name)(*inputs), expected)
    with pytest.raises(InputError, match=r"backend=torch: cannot run .*net\.xml, an OpenVINO file"):
        create_backend(exported_file, "torch")


@pytest.mark.parametrize(
    ("damage", "message"),
    [
        (lambda path: path.unlink(), "no such file"),
        (lambda path: path.with_suffix(".bin").unlink(), "with its .bin beside it"),
        (lambda path: path.write_text("no XML"), "not an OpenVINO file"),
        (lambda path: path.write_text(path.read_text().replace("stride", "pace")), "does not accept images"),
    ],
)
def test_invalid_files_are_refused(
    exported_file: Path, tmp_path: Path, damage: Callable[[Path], object], message: str
) -> None:
    for file in exported_file.parent.iterdir():
        shutil.copy(file, tmp_path)
    damage(tmp_path / exported_file.name)
    with pytest.raises(InputError, match=rf"net\.xml: .*{message}") as caught:
        create_backend(tmp_path / exported_file.name)
    assert "\n" not in str(caught.value)
