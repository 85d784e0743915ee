"""Weights from the Hub are checked and cached. A server of this test stands in for it."""

import hashlib
import os
import shutil
import socket
import ssl
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer
from types import SimpleNamespace
from urllib.request import HTTPRedirectHandler

import numpy as np
import pytest
from onnx import TensorProto, helper
from safetensors.numpy import save

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.runtime import Runtime, hub_client
from isomer.runtime.download import FOLDER_VARIABLE, fetch_weights
from isomer.runtime.network import load_network
from isomer.system.connections import create_tls_context
from isomer.weights import APACHE, NETWORKS, HubFile, NetworkSpec

MATRIX = np.random.default_rng(0).random((3, 200), np.float32)
CONTENT = save({"count": np.zeros(1, np.int64), "matrix": MATRIX})
FILE = HubFile("maker/tiny", "a" * 40, "model.safetensors", len(CONTENT), hashlib.sha256(CONTENT).hexdigest())


class Hub(BaseHTTPRequestHandler):
    """Redirects to the file under another host name, as the Hub does; `answers` has the next faults."""

    def do_GET(self):
        self.server.tokens.append(self.headers.get("Authorization"))
        if self.path == "/file":
            self.send_file(self.server.answers.pop(0) if self.server.answers else FILE.size)
        elif self.path == "/renamed":
            self.send_head(302, Location=f"http://localhost:{self.server.server_port}/file")
        else:
            is_known = self.server.content and self.path == f"/maker/tiny/resolve/{FILE.revision}/model.safetensors"
            self.send_head(308 if is_known else 403, Location="/renamed")

    def do_CONNECT(self):
        self.send_head(407)

    def send_file(self, answer):
        """Send so many bytes, or a status with the header Retry-After or others."""
        if isinstance(answer, tuple):
            self.send_head(answer[0], **answer[1] if isinstance(answer[1], dict) else {"Retry-After": answer[1]})
            return
        start = int(self.headers.get("Range", "bytes=0-")[6:-1]) if self.server.has_ranges else 0
        self.server.starts.append(start)
        self.send_head(206 if start else 200, **{"Content-Length": FILE.size - start})
        self.wfile.write(self.server.content[start : start + answer])

    def send_head(self, status, **headers):
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, str(value))
        self.end_headers()

    def log_message(self, *_):
        pass


@pytest.fixture(autouse=True)
def hub(cache, tmp_path, monkeypatch):
    with HTTPServer(("127.0.0.1", 0), Hub) as server:
        server.content, server.has_ranges = CONTENT, True
        server.answers, server.starts, server.tokens, server.pauses = [], [], [], []
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        for name in (FOLDER_VARIABLE, *(name for name in os.environ if name.startswith("HF_"))):
            monkeypatch.delenv(name, raising=False)
        monkeypatch.setenv("HF_ENDPOINT", f"http://127.0.0.1:{server.server_port}/")
        monkeypatch.setenv("no_proxy", "127.0.0.1,localhost")
        monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
        monkeypatch.setattr(hub_client, "time", SimpleNamespace(sleep=server.pauses.append, time=lambda: 0))
        monkeypatch.delattr(HTTPRedirectHandler, "http_error_308", raising=False)  # as in Python 3.10
        resolve = socket.getaddrinfo

        def resolve_server_only(host, port, *arguments, **options):
            if host not in ("127.0.0.1", "localhost") or port != server.server_port:
                pytest.fail(f"a request to {host}:{port}")
            return resolve("127.0.0.1", port, *arguments, **options)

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
    assert (fetch_weights(FILE)[1], hub.starts) == (CONTENT, [0])


def test_a_file_is_downloaded_once_and_again_if_the_cache_is_damaged(hub):
    path, content = fetch_weights(FILE)
    assert fetch_weights(FILE) == (path, content) == (path, CONTENT)
    assert hub.starts == [0]
    path.write_bytes(CONTENT[::-1])
    assert fetch_weights(FILE)[1] == CONTENT
    assert hub.starts == [0, 0]


def test_a_damaged_download_is_never_used_or_kept(hub, tmp_path):
    hub.content = CONTENT[::-1]
    with pytest.raises(InputError, match="arrived damaged"):
        fetch_weights(FILE)
    assert not [path for path in tmp_path.rglob("*") if path.is_file()]
    hub.content = CONTENT
    assert fetch_weights(FILE)[1] == CONTENT


@pytest.mark.parametrize("has_ranges", [True, False])
def test_a_download_goes_on_after_each_drop(hub, has_ranges):
    hub.answers, hub.has_ranges = [100, 200, 300, 400, 500], has_ranges
    path, content = fetch_weights(FILE)
    assert (content, hub.starts) == (CONTENT, [0, 100, 300, 600, 1000, 1500] if has_ranges else [0] * 6)
    assert list(path.parent.iterdir()) == [path]


@pytest.mark.parametrize(("beginning", "starts"), [(CONTENT, [100]), (CONTENT[::-1], [100, 0])], ids=["good", "bad"])
def test_the_next_run_goes_on_with_a_download(hub, beginning, starts):
    hub.content = beginning[:100]
    with pytest.raises(InputError, match=rf"\(the connection ended after 100 of {FILE.size} bytes\); try again"):
        fetch_weights(FILE)
    hub.content, hub.starts = CONTENT, []
    assert (fetch_weights(FILE)[1], hub.starts) == (CONTENT, starts)


def test_a_busy_server_gets_its_time(hub):
    hub.answers = [(429, 3600)]
    with pytest.raises(InputError, match=r"\(HTTP status 429\); try again in 60 minutes"):
        fetch_weights(FILE)
    hub.answers = [(429, 20), (503, "Thu, 01 Jan 1970 00:00:45 GMT")]
    assert (fetch_weights(FILE)[1], hub.pauses) == (CONTENT, [20, 45])


def test_the_wait_that_the_hub_states_counts_only_for_its_limit(hub):
    hub.answers = [(429, {"RateLimit": '"resolvers";r=0;t=33'}), (503, {"RateLimit": '"resolvers";r=4999;t=290'})]
    assert fetch_weights(FILE)[1] == CONTENT
    assert hub.pauses[0] == 33 > hub.pauses[1]


def test_processes_share_one_download(hub):
    with ThreadPoolExecutor(3) as pool:
        assert {content for _, content in pool.map(fetch_weights, [FILE] * 3)} == {CONTENT}
    assert hub.starts == [0]


@pytest.mark.parametrize("variable", ["HF_TOKEN", "HF_HOME"])
def test_the_token_goes_to_the_endpoint_only(hub, tmp_path, monkeypatch, variable):
    (tmp_path / "token").write_text("secret\n")
    monkeypatch.setenv(variable, "secret" if variable == "HF_TOKEN" else str(tmp_path))
    fetch_weights(FILE)
    assert hub.tokens == ["Bearer secret", "Bearer secret", None]


@pytest.mark.parametrize(("name", "value"), [("HF_TOKEN", "sec\nret"), ("HF_ENDPOINT", "http://me:secret@127.0.0.1")])
def test_no_message_quotes_a_secret(monkeypatch, name, value):
    monkeypatch.setenv(name, value)
    with pytest.raises(InputError, match=f"check .*{name}") as caught:
        fetch_weights(FILE)
    assert "sec" not in str(caught.value)


def test_the_cache_of_the_hub_is_shared_with_its_client(hub, tmp_path, monkeypatch):
    client = pytest.importorskip("huggingface_hub")
    folder = tmp_path / "cache" / "huggingface"
    monkeypatch.setenv("HF_HOME", str(folder))
    path, _ = fetch_weights(FILE)
    assert client.try_to_load_from_cache(FILE.repository, FILE.name, folder / "hub", FILE.revision) == str(path)
    monkeypatch.delenv("HF_HOME")  # it was the default
    assert (fetch_weights(FILE)[0], hub.starts) == (path, [0])


def test_a_cache_of_an_earlier_version_is_read_even_if_it_is_read_only(hub, tmp_path, monkeypatch):
    monkeypatch.setenv("HF_HOME", str(tmp_path / "other"))
    monkeypatch.setattr(os, "access", lambda *_: False)  # permissions do not stop an administrator
    with pytest.raises(InputError, match="no writable cache folder"):
        fetch_weights(FILE)
    path = tmp_path / "cache/isomer/maker--tiny-aaaaaaaa/model.safetensors"
    path.write_bytes(CONTENT)
    assert fetch_weights(FILE) == (path, CONTENT)


def test_a_python_without_root_certificates_gets_some(tmp_path, monkeypatch):
    for name in ("SSL_CERT_FILE", "SSL_CERT_DIR"):
        monkeypatch.setenv(name, str(tmp_path / "missing"))
    assert create_tls_context(uses_system=False).cert_store_stats()["x509_ca"] > 50


@pytest.mark.heavy
@pytest.mark.skipif(not shutil.which("openssl"), reason="openssl makes the certificates")
def test_the_authority_of_a_company_is_accepted_once_it_is_trusted(hub, tmp_path, monkeypatch):
    def create_as_in_python_313(*arguments, **options):
        context = create_default_context(*arguments, **options)
        context.verify_flags |= ssl.VERIFY_X509_STRICT  # refuses this authority, which states no key usage
        return context

    create_default_context = ssl.create_default_context
    monkeypatch.setattr(ssl, "create_default_context", create_as_in_python_313)
    signed = "-CA company.pem -CAkey company.key -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1"
    for name, words in {"company": "", "hub": signed}.items():
        command = f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN={name} -keyout {name}.key -out {name}.pem"
        subprocess.run(f"{command} {words}".split(), cwd=tmp_path, check=True, capture_output=True)
    context, accept = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), hub.socket.accept
    context.load_cert_chain(tmp_path / "hub.pem", tmp_path / "hub.key")
    hub.get_request = lambda: (context.wrap_socket(accept()[0], server_side=True), ("127.0.0.1", 0))
    monkeypatch.setattr(Hub, "do_GET", lambda handler: handler.send_file(FILE.size))
    monkeypatch.setenv("HF_ENDPOINT", f"https://127.0.0.1:{hub.server_port}")
    with pytest.raises(InputError, match=r"cannot be verified: .+\); .*SSL_CERT_FILE"):
        fetch_weights(FILE)
    assert not hub.pauses
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "company.pem"))
    assert fetch_weights(FILE)[1] == CONTENT


@pytest.mark.parametrize("scheme", ["http", "https"])
def test_a_proxy_that_needs_a_login_is_named_and_not_asked_again(hub, monkeypatch, scheme):
    monkeypatch.setattr(Hub, "do_GET", Hub.do_CONNECT)
    monkeypatch.setenv(f"{scheme}_proxy", f"http://127.0.0.1:{hub.server_port}")
    monkeypatch.setenv("HF_ENDPOINT", f"{scheme}://hub.test")
    with pytest.raises(InputError, match=r"407.*\); check the proxy"):
        fetch_weights(FILE)
    assert not hub.pauses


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
    assert not hub.starts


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
