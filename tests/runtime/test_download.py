"""Weights from the Hub are checked and cached. A server of this test stands in for it."""

import hashlib
import os
import re
import shutil
import ssl
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer

import numpy as np
import pytest
from huggingface_hub import close_session, constants
from onnx import TensorProto, helper
from optional_packages import needs_onnxruntime
from safetensors.numpy import save
from stand_ins.clocks import skip_pauses
from stand_ins.web import (
    allow_only_local_port,
    go_offline,
    publish_network,
    set_hub_endpoint,
    set_hub_offline,
    set_hub_timeouts,
    use_certificate_store_of_python,
    use_hub_home,
    verify_certificates_like_python_313,
)

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.runtime import Runtime
from isomer.runtime.download import FOLDER_VARIABLE, fetch_weights
from isomer.runtime.network import load_network
from isomer.system.connections import create_tls_context
from isomer.system.steps import get_job, watch_job
from isomer.weights import HubFile

MATRIX = np.random.default_rng(0).random((3, 20_000), np.float32)
CONTENT = save({"count": np.zeros(1, np.int64), "matrix": MATRIX})
FILE = HubFile("maker/tiny", "a" * 40, "model.safetensors", len(CONTENT), hashlib.sha256(CONTENT).hexdigest())


class Hub(BaseHTTPRequestHandler):
    """Redirects to the file under another host name, as the Hub does; `answers` has the next faults."""

    def do_GET(self):
        self.server.requests.append((self.path, self.headers))
        if self.server.needs_login:
            self.do_CONNECT()
        elif self.path == "/file":
            self.send_file(self.server.answers.pop(0) if self.server.answers else FILE.size)
        elif self.server.content and re.fullmatch(f"/maker/tiny/resolve/.*/{self.server.file_name}", self.path):
            facts = {"X-Repo-Commit": FILE.revision, "X-Linked-Etag": FILE.sha256, "X-Linked-Size": FILE.size}
            self.send_head(302, Location=f"{self.server.storage}/file", **facts)
        elif self.server.content:
            self.send_head(404, **{"X-Error-Code": "EntryNotFound"})
        else:
            self.send_head(403)

    def do_HEAD(self):
        self.do_GET()

    def do_CONNECT(self):
        self.send_head(407)

    def send_file(self, answer):
        """Send so many bytes, or a status with the header Retry-After."""
        if isinstance(answer, tuple):
            self.send_head(answer[0], **{"Retry-After": answer[1]})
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
        server.content, server.has_ranges, server.needs_login = CONTENT, True, False
        server.file_name = FILE.name
        server.answers, server.starts, server.requests, server.pauses = [], [], [], []
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        for name in (FOLDER_VARIABLE, *(name for name in os.environ if name.startswith("HF_"))):
            monkeypatch.delenv(name, raising=False)
        server.storage = f"http://localhost:{server.server_port}"
        set_hub_endpoint(f"http://127.0.0.1:{server.server_port}")
        monkeypatch.setenv("no_proxy", "127.0.0.1,localhost")
        monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
        use_hub_home(tmp_path)
        skip_pauses(server.pauses.append)

        allow_only_local_port(server.server_port)
        yield server
        close_session()
        server.shutdown()


def test_a_timeout_may_be_as_good_as_endless(hub):
    set_hub_timeouts(10**10)
    assert fetch_weights(FILE)[1] == CONTENT


@pytest.mark.heavy
def test_a_network_of_the_hub_takes_an_endless_timeout_too(hub):
    from isomer.model.hub import HubIsomer

    set_hub_timeouts(10**10)
    with pytest.raises(InputError, match=FILE.name):  # it has arrived, but is no checkpoint
        HubIsomer.from_pretrained(FILE.repository, revision=FILE.revision)
    assert hub.starts == [0]


@pytest.mark.heavy
def test_the_recipe_of_sam_2_takes_an_endless_timeout_too(hub):
    from isomer.recipes.sam2_parts import load_published

    hub.file_name = "config.json"
    set_hub_timeouts(10**10)
    with pytest.raises(OSError, match="not a valid JSON file"):  # it has arrived, but is no config
        load_published(FILE.repository)


def test_offline_mode_uses_the_cache_only(hub):
    set_hub_offline(True)
    with pytest.raises(InputError, match=r"\(HF_HUB_OFFLINE is set\); unset it, or save "):
        fetch_weights(FILE)
    set_hub_offline(False)
    fetch_weights(FILE)
    set_hub_offline(True)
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
    assert not [path for path in tmp_path.rglob("*") if path.is_file() and path.stat().st_size == FILE.size]
    hub.content = CONTENT
    assert fetch_weights(FILE)[1] == CONTENT


@pytest.mark.parametrize("has_ranges", [True, False])
def test_a_download_goes_on_after_each_drop(hub, has_ranges, capfd):
    hub.answers, hub.has_ranges = [100_000, 100_000], has_ranges
    assert fetch_weights(FILE)[1] == CONTENT
    assert hub.starts == ([0, 2**16, 2**17] if has_ranges else [0, 0, 0])
    assert not capfd.readouterr().err


def test_a_busy_server_gets_its_time(hub):
    hub.answers = [(429, 20)]
    assert fetch_weights(FILE)[1] == CONTENT
    assert hub.pauses[0] >= 20


def test_a_machine_that_is_offline_does_not_wait(hub):

    go_offline()
    with pytest.raises(InputError, match=r"\(Name or service not known\); check the network"):
        fetch_weights(FILE)
    assert not hub.pauses


def test_a_failed_download_is_no_longer_a_step_of_the_job(hub):
    hub.answers = [100_000] + [0] * 9
    with watch_job(lambda _: None):
        with pytest.raises(InputError, match="try again"):
            fetch_weights(FILE)
        assert get_job().read_status().step == "finishing"


def test_no_telemetry_is_sent(hub):
    fetch_weights(FILE)
    assert {path.rpartition("/")[2] for path, _ in hub.requests} == {FILE.name, "file"}
    assert not [headers for _, headers in hub.requests if re.search("torch/|agent/", headers["User-Agent"])]
    assert not constants.HF_HUB_DISABLE_TELEMETRY  # which is the choice of the program that uses Isomer


def test_processes_share_one_download(hub):
    with ThreadPoolExecutor(3) as pool:
        assert {content for _, content in pool.map(fetch_weights, [FILE] * 3)} == {CONTENT}
    assert hub.starts == [0]


@pytest.mark.parametrize("is_stored", [False, True])
def test_no_token_is_sent_for_a_public_file(hub, monkeypatch, tmp_path, is_stored):
    if is_stored:
        (tmp_path / "token").write_text("secret")
    else:
        monkeypatch.setenv("HF_TOKEN", "secret")
    fetch_weights(FILE)
    assert {headers["Authorization"] for _, headers in hub.requests} == {None}


def test_no_message_quotes_a_secret(hub):
    hub.content = b""
    set_hub_endpoint(f"http://me:secret@127.0.0.1:{hub.server_port}")
    with pytest.raises(InputError, match="cannot be downloaded") as caught:
        fetch_weights(FILE)
    assert "sec" not in str(caught.value)


def test_a_cache_that_cannot_be_written_is_named(tmp_path):
    (tmp_path / "hub").touch()
    with pytest.raises(InputError, match="set HF_HUB_CACHE to a folder that can be written"):
        fetch_weights(FILE)


@pytest.mark.parametrize(
    "folder", ["cache/isomer/maker--tiny-aaaaaaaa", f"hub/models--maker--tiny/snapshots/{'a' * 40}"]
)
def test_the_download_of_an_earlier_version_is_used_unless_it_is_damaged(hub, tmp_path, folder):
    path = tmp_path / folder / FILE.name
    path.parent.mkdir(parents=True)
    path.write_bytes(CONTENT)
    assert fetch_weights(FILE) == (path, CONTENT)
    assert not hub.requests
    path.write_bytes(CONTENT[::-1])
    assert fetch_weights(FILE)[1] == CONTENT


def test_a_python_without_root_certificates_gets_some(tmp_path, monkeypatch):
    for name in ("SSL_CERT_FILE", "SSL_CERT_DIR"):
        monkeypatch.setenv(name, str(tmp_path / "missing"))
    use_certificate_store_of_python()
    assert create_tls_context().cert_store_stats()["x509_ca"] > 50


@pytest.mark.heavy
@pytest.mark.skipif(not shutil.which("openssl"), reason="openssl makes the certificates")
def test_the_authority_of_a_company_is_accepted_once_it_is_trusted_and_tls_is_kept(hub, tmp_path, monkeypatch):

    verify_certificates_like_python_313()
    names = "subjectAltName=IP:127.0.0.1,DNS:localhost"
    signed = f"-CA company.pem -CAkey company.key -addext basicConstraints=CA:FALSE -addext {names}"
    for name, words in {"company": "", "hub": signed}.items():
        command = f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN={name} -keyout {name}.key -out {name}.pem"
        subprocess.run(f"{command} {words}".split(), cwd=tmp_path, check=True, capture_output=True)
    context, accept = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), hub.socket.accept
    context.load_cert_chain(tmp_path / "hub.pem", tmp_path / "hub.key")
    hub.get_request = lambda: (context.wrap_socket(accept()[0], server_side=True), ("127.0.0.1", 0))
    set_hub_endpoint(f"https://127.0.0.1:{hub.server_port}")
    with pytest.raises(InputError, match=r"cannot be verified: .+\); .*SSL_CERT_FILE"):
        fetch_weights(FILE)
    assert not hub.pauses
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "company.pem"))
    with pytest.raises(InputError, match="from https to http"):
        fetch_weights(FILE)
    hub.storage = f"https://localhost:{hub.server_port}"
    assert fetch_weights(FILE)[1] == CONTENT


@pytest.mark.parametrize("scheme", ["http", "https"])
def test_a_proxy_that_needs_a_login_is_named_and_not_asked_again(hub, monkeypatch, scheme):
    hub.needs_login = True
    monkeypatch.setenv(f"{scheme}_proxy", f"http://127.0.0.1:{hub.server_port}")
    set_hub_endpoint(f"{scheme}://hub.test")
    with pytest.raises(InputError, match=r"407.*\); check the proxy"):
        fetch_weights(FILE)
    assert not hub.pauses


def test_the_command_prints_the_path_or_one_line_on_what_to_fetch_and_where_to_put_it(hub, capsys):
    publish_network("detr", FILE)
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


@pytest.mark.parametrize("backend", ["openvino", pytest.param("onnx", marks=needs_onnxruntime)])
def test_a_graph_computes_with_the_downloaded_tensors(backend, tmp_path):
    x, y = (helper.make_tensor_value_info(name, TensorProto.FLOAT, [1, n]) for name, n in {"x": 3, "y": 20_000}.items())
    graph = helper.make_graph([helper.make_node("MatMul", ["x", "matrix"], ["y"])], "tiny", [x], [y])
    model = helper.make_model(graph, ir_version=8, opset_imports=[helper.make_opsetid("", 17)])
    (tmp_path / "tiny.onnx").write_bytes(model.SerializeToString())
    publish_network("tiny", FILE, tmp_path / "tiny.onnx")
    values = np.float32([[1, 2, 3]])
    (output,) = load_network("tiny", Runtime(backend, "cpu"))({"x": values})
    np.testing.assert_allclose(output, values @ MATRIX, rtol=1e-5)
