"""Weights from the Hub are checked and cached. The real client talks to a server of this test."""

import hashlib
import socket
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import numpy as np
import pytest
from huggingface_hub import hf_hub_url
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
    def do_HEAD(self):
        is_known = self.server.content and FILE.url.endswith(self.path)
        self.send_response(200 if is_known else 403)
        for name, value in {"X-Repo-Commit": FILE.revision, "ETag": FILE.sha256, "Content-Length": FILE.size}.items():
            self.send_header(name, str(value))
        self.end_headers()

    def do_GET(self):
        if not FILE.url.endswith(self.path):
            self.send_error(404)
            return
        self.do_HEAD()
        self.server.downloads += 1
        self.wfile.write(self.server.content)

    def log_message(self, *_):
        pass


@pytest.fixture(autouse=True)
def hub(tmp_path, monkeypatch):
    with HTTPServer(("127.0.0.1", 0), Hub) as server:
        server.content, server.downloads = CONTENT, 0
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        address = f"http://127.0.0.1:{server.server_port}"
        monkeypatch.delenv(FOLDER_VARIABLE, raising=False)
        monkeypatch.setattr("huggingface_hub.constants.ENDPOINT", address)
        monkeypatch.setattr("huggingface_hub.constants.HF_HUB_OFFLINE", False)
        monkeypatch.setattr("huggingface_hub.constants.HF_HOME", str(tmp_path / "home"))
        monkeypatch.setattr("huggingface_hub.constants.HF_HUB_CACHE", str(tmp_path / "hub"))
        monkeypatch.setattr("huggingface_hub.constants.HF_HUB_DISABLE_IMPLICIT_TOKEN", True)
        template = address + "/{repo_id}/resolve/{revision}/{filename}"
        monkeypatch.setattr("huggingface_hub.constants.HUGGINGFACE_CO_URL_TEMPLATE", template)
        assert hf_hub_url(FILE.repository, FILE.name).startswith(address)
        resolve = socket.getaddrinfo

        def resolve_server_only(host, port, *arguments, **options):
            if (host, port) != server.server_address:
                pytest.fail(f"a request to {host}:{port}")
            return resolve(host, port, *arguments, **options)

        monkeypatch.setattr(socket, "getaddrinfo", resolve_server_only)
        yield server
        server.shutdown()


def test_a_file_is_downloaded_once_and_again_if_the_cache_is_damaged(hub):
    path, content = fetch_weights(FILE)
    assert fetch_weights(FILE) == (path, content) == (path, CONTENT)
    assert hub.downloads == 1
    path.write_bytes(CONTENT[::-1])
    assert fetch_weights(FILE)[1] == CONTENT
    assert hub.downloads == 2


def test_a_broken_download_is_never_used_or_kept(hub, tmp_path):
    hub.content = CONTENT[::-1]
    with pytest.raises(InputError, match="arrived damaged"):
        fetch_weights(FILE)
    assert not [path for path in tmp_path.rglob("*") if path.is_file() and path.read_bytes() == hub.content]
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
