"""Weights from the Hub are checked and cached. A server of this test stands in for it."""

import hashlib
import socket
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import numpy as np
import pytest
from onnx import TensorProto, helper
from safetensors.numpy import save

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.runtime import Runtime
from isomer.runtime.download import FOLDER_VARIABLE, fetch_weights
from isomer.runtime.network import load_network
from isomer.weights import APACHE, NETWORKS, HubFile, NetworkSpec

MATRIX = np.random.default_rng(0).random((3, 200), np.float32)
CONTENT = save({"count": np.zeros(1, np.int64), "matrix": MATRIX})
FILE = HubFile("maker/tiny", "a" * 40, "model.safetensors", len(CONTENT), hashlib.sha256(CONTENT).hexdigest())


class Hub(BaseHTTPRequestHandler):
    """Redirects to the file, as the Hub does."""

    def do_GET(self):
        if self.path == "/file":
            self.server.downloads += 1
            self.send_response(200)
            self.send_header("Content-Length", str(FILE.size))
            self.end_headers()
            self.wfile.write(self.server.content)
        else:
            is_known = self.server.content and self.path == f"/maker/tiny/resolve/{FILE.revision}/model.safetensors"
            self.send_response(302 if is_known else 403)
            self.send_header("Location", "/file")
            self.end_headers()

    def log_message(self, *_):
        pass


@pytest.fixture(autouse=True)
def hub(cache, tmp_path, monkeypatch):
    with HTTPServer(("127.0.0.1", 0), Hub) as server:
        server.content, server.downloads = CONTENT, 0
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        for name in (FOLDER_VARIABLE, "HF_HUB_OFFLINE"):
            monkeypatch.delenv(name, raising=False)
        monkeypatch.setenv("HF_ENDPOINT", f"http://127.0.0.1:{server.server_port}/")
        monkeypatch.setenv("no_proxy", "127.0.0.1")
        monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
        monkeypatch.setattr("isomer.runtime.download._PAUSES", (0, 0))
        resolve = socket.getaddrinfo

        def resolve_server_only(host, port, *arguments, **options):
            if (host, port) != server.server_address:
                pytest.fail(f"a request to {host}:{port}")
            return resolve(host, port, *arguments, **options)

        monkeypatch.setattr(socket, "getaddrinfo", resolve_server_only)
        yield server
        server.shutdown()


def test_offline_mode_uses_the_cache_only(hub, monkeypatch):
    monkeypatch.setenv("HF_HUB_OFFLINE", "1")
    with pytest.raises(InputError, match=r"\(HF_HUB_OFFLINE is set\); unset it, or save "):
        fetch_weights(FILE)
    monkeypatch.setenv("HF_HUB_OFFLINE", "0")
    fetch_weights(FILE)
    monkeypatch.setenv("HF_HUB_OFFLINE", "1")
    assert (fetch_weights(FILE)[1], hub.downloads) == (CONTENT, 1)


def test_a_file_is_downloaded_once_and_again_if_the_cache_is_damaged(hub):
    path, content = fetch_weights(FILE)
    assert fetch_weights(FILE) == (path, content) == (path, CONTENT)
    assert hub.downloads == 1
    path.write_bytes(CONTENT[::-1])
    assert fetch_weights(FILE)[1] == CONTENT
    assert hub.downloads == 2


@pytest.mark.parametrize("broken", [CONTENT[::-1], CONTENT[:100]], ids=["changed", "cut"])
def test_a_broken_download_is_never_used_or_kept(hub, tmp_path, broken):
    hub.content = broken
    with pytest.raises(InputError, match="arrived damaged"):
        fetch_weights(FILE)
    assert not [path for path in tmp_path.rglob("*") if path.is_file()]
    hub.content = CONTENT
    assert fetch_weights(FILE)[1] == CONTENT


def test_the_command_prints_the_path_or_one_line_on_what_to_fetch_and_where_to_put_it(hub, monkeypatch, capsys):
    monkeypatch.setitem(NETWORKS, "detr", NetworkSpec("detr", "", APACHE, (), 0, hub=FILE))
    hub.content = b""
    assert main(["models", "download", "-q"]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert f"save {FILE.url} in a folder and set {FOLDER_VARIABLE}" in line
    hub.content = CONTENT
    assert main(["models", "download", "-q"]) == 0
    assert capsys.readouterr() == (f"{fetch_weights(FILE)[0]}\n", "")


def test_a_folder_of_the_user_is_checked_and_replaces_the_hub(hub, tmp_path, monkeypatch):
    monkeypatch.setenv(FOLDER_VARIABLE, str(tmp_path))
    with pytest.raises(InputError, match="no such file; save https"):
        fetch_weights(FILE)
    (tmp_path / FILE.name).write_bytes(CONTENT[::-1])
    with pytest.raises(InputError, match="damaged or another file"):
        fetch_weights(FILE)
    (tmp_path / FILE.name).write_bytes(CONTENT)
    assert fetch_weights(FILE)[1] == CONTENT
    assert hub.downloads == 0


@pytest.mark.parametrize("backend", ["openvino", "onnx"])
def test_a_graph_computes_with_the_downloaded_tensors(backend, tmp_path, monkeypatch):
    x, y = (helper.make_tensor_value_info(name, TensorProto.FLOAT, [1, n]) for name, n in {"x": 3, "y": 200}.items())
    graph = helper.make_graph([helper.make_node("MatMul", ["x", "matrix"], ["y"])], "tiny", [x], [y])
    model = helper.make_model(graph, ir_version=8, opset_imports=[helper.make_opsetid("", 17)])
    (tmp_path / "tiny.onnx").write_bytes(model.SerializeToString())
    monkeypatch.setitem(NETWORKS, "tiny", NetworkSpec("tiny", "", APACHE, (str(tmp_path / "tiny.onnx"),), 0, hub=FILE))
    values = np.float32([[1, 2, 3]])
    (output,) = load_network("tiny", Runtime(backend, "cpu"))({"x": values})
    np.testing.assert_allclose(output, values @ MATRIX, rtol=1e-5)
