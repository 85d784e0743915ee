"""The server behind a reverse proxy: root path and forwarded headers."""

import json
import logging
import re
import socket
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection, parse_headers
from pathlib import Path
from socketserver import StreamRequestHandler, TCPServer

import pytest
from serving import JobQueue, create_app, serve_app
from stand_ins import workers

from isomer.errors import ArgumentError
from isomer.options import VideoOptions
from isomer.serve.options import Limits, ServerOptions

LOOPBACK = ("127.0.0.0/8",)


@contextmanager
def reverse_proxy(upstream: tuple[str, int], stripped_prefix: bytes, added_headers: bytes) -> Iterator[str]:
    """Run a proxy that takes one request per connection, strips a path prefix and adds header lines."""

    class Handler(StreamRequestHandler):
        def handle(self) -> None:
            request_line = self.rfile.readline().replace(b" " + stripped_prefix, b" ", 1)
            headers = parse_headers(self.rfile)
            lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items()).encode()
            body = self.rfile.read(int(headers.get("content-length", 0)))
            with socket.create_connection(upstream) as inner:
                inner.sendall(request_line + lines + b"connection: close\r\n" + added_headers + b"\r\n" + body)
                while chunk := inner.recv(2**16):
                    self.wfile.write(chunk)

    with TCPServer(("127.0.0.1", 0), Handler) as proxy:
        thread = threading.Thread(target=proxy.serve_forever, args=(0.01,))
        thread.start()
        try:
            yield f"http://127.0.0.1:{proxy.server_address[1]}"
        finally:
            proxy.shutdown()
            thread.join()


@pytest.fixture
def queue(tmp_path: Path) -> JobQueue:
    return JobQueue(tmp_path / "jobs", Limits(), VideoOptions(), workers.quick)


def fetch(url: str, data: bytes | None = None, **headers: str) -> tuple[int, str, dict[str, str]]:
    """Send a request without following redirects; return status, text and headers."""
    _, _, address, path = url.split("/", 3)
    with closing(HTTPConnection(address)) as connection:
        request_headers = {name.replace("_", "-"): value for name, value in headers.items()}
        connection.request("GET" if data is None else "POST", f"/{path}", data, request_headers)
        response = connection.getresponse()
        return response.status, response.read().decode(errors="replace"), dict(response.headers)


@pytest.mark.heavy
@pytest.mark.parametrize("stripped_prefix", [b"/isomer", b""], ids=["taken off", "passed on"])
def test_page_and_api_work_under_a_root_path(stripped_prefix: bytes, queue: JobQueue, clip: Path) -> None:
    app = create_app(queue, ServerOptions(root_path="/isomer", forwarded_allow_ips=LOOPBACK))
    with serve_app(app) as server_address, reverse_proxy(server_address, stripped_prefix, b"") as proxy_url:
        page = f"{proxy_url}/isomer/"
        _, text, _ = fetch(page)
        links = re.findall(r'(?:href|src)="([^"#]+)"', text)
        assert {"page.css", "page.js", "icon.svg"} <= set(links)
        for name in links:
            assert fetch(page + name)[0] == 200
        api = json.loads(fetch(page + "openapi.json")[1])
        assert api["servers"] == [{"url": "/isomer"}]
        body = b'--b\r\ncontent-disposition: form-data; name="video"\r\n\r\n%s\r\n--b--\r\n' % clip.read_bytes()
        status, job_json, headers = fetch(page + "v1/jobs", body, content_type="multipart/form-data; boundary=b")
        assert (status, headers["location"]) == (202, f"/isomer/v1/jobs/{json.loads(job_json)['id']}")
        _, events, headers = fetch(f"{proxy_url}{headers['location']}/events")
        assert (headers["x-accel-buffering"], '"state": "done"' in events) == ("no", True)


PUBLIC = b"x-forwarded-for: %s\r\nx-forwarded-proto: https\r\nx-forwarded-host: videos.example\r\n"


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("proxies", "forwarded_for", "client"),
    [
        ((), b"198.51.100.7", "127.0.0.1"),  # the proxy is not trusted
        (("10.0.0.5",), b"198.51.100.7", "127.0.0.1"),
        (LOOPBACK, b"198.51.100.7", "198.51.100.7"),
        (("::ffff:0:0/96", "127.0.0.1"), b"2001:db8::1", "2001:db8::1"),
        (LOOPBACK, b"6.6.6.6, 198.51.100.7, 127.0.0.9", "198.51.100.7"),  # the client sent the first one
        (LOOPBACK, b"127.0.0.8, 127.0.0.9", "127.0.0.8"),
    ],
)
def test_the_client_address_comes_only_from_a_trusted_proxy(
    proxies: tuple[str, ...], forwarded_for: bytes, client: str, queue: JobQueue, caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level(logging.INFO, "isomer")
    app = create_app(queue, ServerOptions(name=["videos.example"], forwarded_allow_ips=proxies))
    with serve_app(app) as server_address, reverse_proxy(server_address, b"", PUBLIC % forwarded_for) as proxy_url:
        assert fetch(f"{proxy_url}/v1/jobs/x")[0] == 404
    (line,) = (line for line in caplog.messages if line.startswith("request "))
    assert f"client={client} " in line


@pytest.mark.parametrize("is_trusted", [True, False])
def test_the_forwarded_host_is_a_valid_origin_only_from_a_trusted_proxy(is_trusted: bool, queue: JobQueue) -> None:
    app = create_app(queue, ServerOptions(host="videos.example", forwarded_allow_ips=LOOPBACK if is_trusted else ()))
    with serve_app(app) as server_address, reverse_proxy(server_address, b"", PUBLIC % b"198.51.100.7") as proxy_url:
        assert fetch(f"{proxy_url}/v1/jobs/x", origin="https://videos.example")[0] == (404 if is_trusted else 403)
        assert fetch(f"{proxy_url}/v1/jobs/x", origin="https://evil.example")[0] == 403


def test_redirections_lead_to_the_proxy(queue: JobQueue) -> None:
    app = create_app(queue, ServerOptions(root_path="/isomer", forwarded_allow_ips=LOOPBACK))
    with serve_app(app) as server_address, reverse_proxy(server_address, b"", PUBLIC % b"198.51.100.7") as proxy_url:
        status, _, headers = fetch(f"{proxy_url}/isomer")
    assert (status // 100, headers["location"]) == (3, "https://videos.example/isomer/")


def test_a_forwarded_host_must_be_an_allowed_name(queue: JobQueue) -> None:
    app = create_app(queue, ServerOptions(forwarded_allow_ips=LOOPBACK))
    with serve_app(app) as server_address, reverse_proxy(server_address, b"", PUBLIC % b"198.51.100.7") as proxy_url:
        assert fetch(f"{proxy_url}/v1/jobs/x")[0] == 403


@pytest.mark.parametrize(
    ("argument", "value"),
    [
        ("forwarded_allow_ips", ["proxy"]),
        ("forwarded_allow_ips", ["10.0.0.1/8"]),
        ("root_path", "isomer"),
        ("root_path", "/a b"),
        ("root_path", "https://videos.example/isomer"),
    ],
)
def test_invalid_proxy_options_are_refused(argument: str, value: object) -> None:
    with pytest.raises(ArgumentError, match=argument):
        ServerOptions(**{argument: value})
