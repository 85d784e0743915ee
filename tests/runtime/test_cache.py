"""Networks run whatever happens to the files in the cache."""

import logging
import os
from collections.abc import Callable
from pathlib import Path

import numpy as np
import pytest
from optional_packages import import_or_skip
from stand_ins.limits import set_limits
from stand_ins.machines import remove_home

from isomer.runtime import create_backend
from isomer.runtime.cache import get_network_folder, load_or_create
from isomer.system.cache_folder import cache_folder


def truncate_files(folder: Path) -> None:
    for file in folder.iterdir():
        file.write_bytes(file.read_bytes()[: file.stat().st_size // 2])


def delete_files(folder: Path) -> None:
    for file in folder.iterdir():
        file.unlink()


def overwrite_weights(folder: Path) -> None:
    """Damage the largest file so that it can still be read."""
    file = max(folder.iterdir(), key=lambda file: file.stat().st_size)
    data = bytearray(file.read_bytes())
    data[len(data) // 2 : len(data) // 2 + 65536] = bytes(65536)
    file.unlink()  # a backend may have mapped it
    file.write_bytes(data)


@pytest.mark.heavy
@pytest.mark.parametrize("damage", [truncate_files, delete_files], ids=["truncated", "emptied"])
@pytest.mark.parametrize("backend", ["openvino", pytest.param("onnx", marks=pytest.mark.slow)])
def test_damaged_network_is_created_again(
    weights: Path,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    caplog: pytest.LogCaptureFixture,
    backend: str,
    damage: Callable[[Path], None],
) -> None:
    import_or_skip({"openvino": "openvino", "onnx": "onnxruntime"}[backend])
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    image = np.random.default_rng(0).integers(0, 256, (1, 64, 96, 3), np.uint8)
    expected = create_backend(weights, backend)(image, image)
    folder = min((tmp_path / "isomer").glob("*-*"))  # the converted network, not the compiled one
    damage(folder)
    caplog.set_level(logging.INFO, "isomer")
    np.testing.assert_array_equal(create_backend(weights, backend)(image, image), expected)
    np.testing.assert_array_equal(create_backend(weights, backend)(image, image), expected)
    messages = [record.getMessage() for record in caplog.records if record.name.startswith("isomer")]
    assert messages == [f"{folder}: damaged; created again"]


@pytest.mark.heavy
def test_damaged_compiled_network_is_compiled_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("openvino")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    image = np.random.default_rng(0).integers(0, 256, (1, 64, 96, 3), np.uint8)
    expected = create_backend("isomer_dinov2", "openvino")(image, image)
    for damage in (overwrite_weights, truncate_files):
        folders = list((tmp_path / "isomer").glob("*-*"))
        assert folders
        for folder in folders:
            damage(folder)
        np.testing.assert_array_equal(create_backend("isomer_dinov2", "openvino")(image, image), expected)


@pytest.mark.parametrize("place", [0, 4095, 300_000, 300_002], ids=["first", "end of a block", "rest", "last"])
def test_one_changed_bit_is_found(tmp_path: Path, place: int) -> None:
    content, folder = bytearray(np.random.default_rng(0).bytes(300_003)), tmp_path / "openvino-0"

    def load() -> bytes:
        return load_or_create(
            folder, lambda f: (f / "a").read_bytes(), lambda: b"new", lambda n, f: (f / "a").write_bytes(n)
        )

    load_or_create(folder, print, lambda: content, lambda network, new: (new / "a").write_bytes(network))
    assert load() == content
    content[place] ^= 1
    (folder / "a").write_bytes(content)
    assert load() == b"new"


def test_a_request_outlives_its_stored_network(tmp_path: Path) -> None:
    pytest.importorskip("openvino")
    from isomer.runtime.backends.openvino_core import compile_model, ov

    weights, inputs = np.arange(2**18, dtype=np.float32), ov.opset13.parameter([2**18], np.float32)
    model, settings = ov.Model([ov.opset13.add(inputs, weights)], [inputs]), {"INFERENCE_PRECISION_HINT": "f32"}
    request = compile_model(lambda: model, (), "cpu", settings, tmp_path / "openvino-0").create_infer_request()
    np.testing.assert_array_equal(request.infer([weights])[0], 2 * weights)


def test_network_is_created_each_time_if_the_disk_is_full(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    def raise_disk_full(network: str, folder: Path) -> None:
        raise OSError(28, "No space left on device")

    caplog.set_level(logging.INFO, "isomer")
    folder = tmp_path / "openvino-0"
    assert load_or_create(folder, lambda folder: "read", lambda: "made", raise_disk_full) == "made"
    assert caplog.messages == [f"{tmp_path}: cannot store the converted network there (No space left on device)"]
    assert list(tmp_path.iterdir()) == []
    assert load_or_create(None, lambda folder: "read", lambda: "made", raise_disk_full) == "made"


def test_the_first_run_gets_what_later_runs_will_read(tmp_path: Path) -> None:
    """OpenVINO has stored the memory attention wrongly on some processors; the self-test has to see that."""
    runs = [load_or_create(tmp_path / "openvino-0", lambda _: "wrong", lambda: "right", print) for _ in range(2)]
    assert runs == ["wrong", "wrong"]


def test_entry_of_a_faster_process_stays(tmp_path: Path) -> None:
    folder = tmp_path / "openvino-0"

    def write_after_other_process(network: str, new_folder: Path) -> None:
        folder.mkdir()
        (folder / "network").write_text("theirs")
        (new_folder / "network").write_text("ours")

    assert (
        load_or_create(
            folder, lambda folder: (folder / "network").read_text(), lambda: "made", write_after_other_process
        )
        == "made"
    )
    assert [path.name for path in tmp_path.iterdir()] == [folder.name]
    assert (folder / "network").read_text() == "theirs"


@pytest.mark.skipif(os.name == "nt", reason="a home is another thing on Windows")
def test_no_cache_folder_without_a_writable_home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:

    (tmp_path / "isomer").write_text("a file where the folder should be")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    assert cache_folder() is None
    assert get_network_folder(tmp_path / "isomer", ("numpy",)) is None
    monkeypatch.delenv("XDG_CACHE_HOME")
    monkeypatch.delenv("LOCALAPPDATA", raising=False)
    remove_home()
    assert cache_folder() is None


def test_no_entry_without_the_versions_of_packages(tmp_path: Path) -> None:
    """As in a frozen program."""
    (tmp_path / "weights.onnx").write_text("weights")
    assert get_network_folder(tmp_path / "weights.onnx", ("no-such-package",)) is None


def test_entry_depends_on_the_weights_beside_a_graph(tmp_path: Path) -> None:
    (tmp_path / "net.xml").write_text("graph")
    folders = set()
    for weights in ("old", "new"):
        (tmp_path / "net.bin").write_text(weights)
        folders.add(get_network_folder(tmp_path / "net.xml", ("numpy",)))
    assert len(folders) == 2


@pytest.mark.parametrize("location", ["net.onnx.data", "tensors/" + "long" * 40])
def test_entry_depends_on_the_external_data_of_a_graph(tmp_path: Path, location: str) -> None:
    onnx = pytest.importorskip("onnx")
    tensor = onnx.numpy_helper.from_array(np.zeros(4, np.float32), "weights")
    onnx.external_data_helper.set_external_data(tensor, location)
    graph = onnx.helper.make_graph([onnx.helper.make_node("Constant", [], ["y"], value=tensor)], "net", [], [])
    (tmp_path / "net.onnx").write_bytes(onnx.helper.make_model(graph).SerializeToString())
    (tmp_path / "tensors").mkdir()
    folders = []
    for weights in ("old", "new", "old"):
        (tmp_path / location).write_text(weights)
        folders.append(get_network_folder(tmp_path / "net.onnx", ("numpy",)))
    assert folders[0] == folders[2] != folders[1]


def test_the_entries_that_were_used_longest_ago_go_first(tmp_path: Path) -> None:
    def use(name: str, size: int = 1000) -> str:
        was_there = (tmp_path / name).exists()
        load_or_create(tmp_path / name, str, str, lambda _, new: (new / "net").write_bytes(bytes(size)))
        return "read" if was_there else "made"

    set_limits(compiled_networks_bytes=3500)
    killed, unfinished, kept = "." + 32 * "a", "." + 32 * "b", ["facebook--detr-1d5f", "tested-0"]
    for second, name in enumerate([*kept, "openvino-a", "openvino-b-1", "coreml-c"]):
        use(name)
        os.utime(tmp_path / name, (second, second))
    for name in killed, unfinished:
        (tmp_path / name).mkdir()
    os.utime(tmp_path / killed, (0, 0))
    assert (use("openvino-a"), use("onnx-d")) == ("read", "made")
    assert {path.name for path in tmp_path.iterdir()} == {*kept, unfinished, "openvino-a", "coreml-c", "onnx-d"}
    assert (use("onnx-e", 5000), use("onnx-e")) == ("made", "read")  # it is larger than the limit, but in use
    assert {path.name for path in tmp_path.iterdir()} == {*kept, unfinished, "onnx-e"}


def test_two_processes_at_once_use_the_entry_of_the_faster(tmp_path: Path) -> None:
    def use(create: Callable[[], str]) -> str:
        return load_or_create(
            tmp_path / "tested-0",
            lambda folder: (folder / "way").read_text(),
            create,
            lambda way, folder: (folder / "way").write_text(way),
        )

    assert use(lambda: use(lambda: "int8") and "float16") == "int8"
