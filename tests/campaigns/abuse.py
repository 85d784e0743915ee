"""Hostile clients: the server must refuse them, keep its limits and go on serving others."""

import contextlib
import json
import os
import re
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

import numpy as np
from mutation import mutate_bytes
from trial import MAX_MEMORY, Outcome, Verdict, orphans_of, processes_of

_TOKEN = "sesame"
_SECONDS = 120
_SHORT_TIMEOUT = 2  # seconds to wait for the response to a request that may be incomplete
_HEAD = b"POST /v1/jobs HTTP/1.1\r\nhost: localhost\r\nauthorization: bearer sesame\r\n"
_FORM = b"content-type: multipart/form-data; boundary=b\r\n"
_PART = b'--b\r\ncontent-disposition: form-data; name="video"; filename="v.mp4"\r\n\r\n'


@dataclass(frozen=True)
class Server:
    """A running server and a valid video for it."""

    port: int
    pid: int
    jobs: Path
    video: bytes

    def connect(self) -> socket.socket:
        """Open a connection."""
        return socket.create_connection(("127.0.0.1", self.port), timeout=_SECONDS)

    def ask(self, request: bytes, timeout: float = _SECONDS) -> tuple[int, bytes]:
        """Send bytes, whatever they are, and return the status and the body of the answer; 0 for none in time."""
        with self.connect() as connection:
            connection.settimeout(timeout)
            received = b""
            with contextlib.suppress(ConnectionError, TimeoutError):
                connection.sendall(request)
            with contextlib.suppress(ConnectionError, TimeoutError):
                while chunk := connection.recv(2**16):
                    received += chunk
        head, _, body = received.partition(b"\r\n\r\n")
        return int(head.split(b" ")[1]) if head.startswith(b"HTTP/1.1 ") else 0, body

    def get(
        self, path: str, method: str = "GET", headers: bytes = b"authorization: Bearer sesame\r\n"
    ) -> tuple[int, bytes]:
        """Send a well-formed request and return status and body."""
        all_headers = headers if b"host:" in headers else b"host: localhost\r\n" + headers
        return self.ask(f"{method} {path} HTTP/1.1\r\nconnection: close\r\n".encode() + all_headers + b"\r\n")

    def submit(self, video: bytes) -> tuple[int, bytes]:
        """Submit a video."""
        body = _PART + video + b"\r\n--b--\r\n"
        length = b"connection: close\r\ncontent-length: %d\r\n\r\n" % len(body)
        return self.ask(_HEAD + _FORM + length + body)


def idle(server: Server, random: np.random.Generator) -> str:
    """Open more connections than the limit, which send nothing or half a header."""
    with contextlib.ExitStack() as stack:
        for index in range(40):
            connection = stack.enter_context(server.connect())
            with contextlib.suppress(ConnectionError):
                connection.sendall((b"", b"GET", b"GET / HTTP/1.1\r\nhost: x\r\n")[index % 3])
        deadline = time.monotonic() + 40
        while server.get("/health")[0] != 200:
            if time.monotonic() > deadline:
                return "idle connections keep their places"
            time.sleep(0.5)
    return ""


def slow(server: Server, random: np.random.Generator) -> str:
    """A body that comes a byte at a time, for longer than an upload may take."""
    with server.connect() as connection:
        connection.sendall(_HEAD + _FORM + b"content-length: 100000\r\n\r\n")
        connection.settimeout(0.2)
        for byte in _PART + bytes(200):
            with contextlib.suppress(TimeoutError):
                if (response := connection.recv(100)) or response == b"":
                    return "" if response.startswith(b"HTTP/1.1 408") else f"answered {response!r}"
            with contextlib.suppress(ConnectionError):
                connection.sendall(bytes([byte]))
    return "a slow upload goes on"


def methods(server: Server, random: np.random.Generator) -> str:
    """Methods that clients make up do not fill the metrics."""
    for _ in range(100):
        server.get("/v1/jobs", "".join(chr(65 + letter) for letter in random.integers(0, 26, 12)))
    _, text = server.get("/metrics")
    return "" if len(text) < 20_000 else f"{len(text)} bytes of metrics"


def forms(server: Server, random: np.random.Generator) -> str:
    """Broken forms."""
    good = _PART + server.video[:20_000] + b"\r\n--b--\r\n"
    for _ in range(15):
        body = mutate_bytes(good, random)
        length = (len(body), len(body) + 50, max(0, len(body) - 50), 10**12)[random.integers(4)]
        status, response_body = server.ask(
            _HEAD + _FORM + b"content-length: %d\r\n\r\n" % length + body, _SHORT_TIMEOUT
        )
        if status not in (0, 202, 400, 408, 413, 415, 422, 429, 507) or (
            status > 202 and not _is_detail(response_body)
        ):
            return f"{status} {response_body[:200]!r}"
    return ""


def requests(server: Server, random: np.random.Generator) -> str:
    """Broken requests."""
    query = b"GET /v1/jobs/x/results/masks?threshold=0.5 HTTP/1.1\r\n"
    good = query + b"host: localhost\r\nauthorization: Bearer sesame\r\n\r\n"
    for _ in range(60):
        status, response_body = server.ask(mutate_bytes(good, random), _SHORT_TIMEOUT)
        if status >= 500:
            return f"{status} {response_body[:200]!r}"
    return ""


def oversized(server: Server, random: np.random.Generator) -> str:
    """Uploads beyond the limit, announced and not."""
    status, response_body = server.ask(_HEAD + _FORM + b"content-length: 99999999\r\n\r\n", _SHORT_TIMEOUT)
    if status != 413 or b"--upload-mib" not in response_body:
        return f"{status} {response_body!r}"
    body = b"".join(b"%x\r\n%s\r\n" % (2**16, bytes(2**16)) for _ in range(40))
    status, response_body = server.ask(_HEAD + _FORM + b"transfer-encoding: chunked\r\n\r\n" + body, _SHORT_TIMEOUT)
    return "" if status in (0, 400, 413) else f"{status} {response_body!r}"


def tokens(server: Server, random: np.random.Generator) -> str:
    """Wrong tokens, and foreign hosts and origins."""
    for path in ("/v1/jobs/x", "/metrics", "/example.mp4"):
        for header in (
            b"",
            b"authorization: Bearer\r\n",
            b"authorization: Bearer \xff\r\n",
            b"authorization: Basic sesame\r\n",
        ):
            if server.get(path, headers=header)[0] != 401:
                return f"{path} with {header!r}"
    for header in (
        b"host: [::1\r\n",
        b"host: evil.example\r\n",
        b"host: localhost\r\norigin: https://evil.example\r\n",
    ):
        status, _ = server.get("/metrics", headers=header + b"authorization: bearer sesame\r\n")
        if status not in (400, 403):
            return f"{status} for {header!r}"
    return "" if server.get("/metrics", headers=b"authorization: bEARER sesame\r\n")[0] == 200 else "the token"


def values(server: Server, random: np.random.Generator) -> str:
    """Bad values of parameters get one detail."""
    for path in (
        "?threshold=0.612",
        "?threshold=nan",
        "?threshold=1e999",
        "?objects=x",
        "?threshold=",
        "?threshold=0.5" * 50,
    ):
        status, response_body = server.get(f"/v1/jobs/x/results/masks{path}")
        if status not in (404, 422) or not _is_detail(response_body):
            return f"{path}: {status} {response_body!r}"
    return ""


def videos(server: Server, random: np.random.Generator) -> str:
    """Broken videos: each is refused or its job ends."""
    for _ in range(5):
        status, response_body = server.submit(mutate_bytes(server.video, random))
        if status not in (202, 422, 429):
            return f"{status} {response_body!r}"
        if status == 202 and (state := _wait_for_final_state(server, json.loads(response_body)["id"])) not in (
            "done",
            "failed",
        ):
            return f"the job is {state}"
    return ""


def quota(server: Server, random: np.random.Generator) -> str:
    """More results than the storage takes, asked for at the same time."""
    status, response_body = server.submit(server.video)
    if status != 202:
        return "" if status == 507 else f"{status} {response_body!r}"
    job = json.loads(response_body)["id"]
    if _wait_for_final_state(server, job) != "done":
        return "the job is not done"
    codes = [server.get(f"/v1/jobs/{job}/results/prores?threshold=0.{n:02d}")[0] for n in range(10, 90, 4)]
    stored_bytes = sum(file.stat().st_size for file in server.jobs.rglob("*") if file.is_file())
    if not set(codes) <= {200, 507} or stored_bytes > 3.2 * 2**20:
        return f"{codes}, {stored_bytes} bytes"
    server.get(f"/v1/jobs/{job}", "DELETE")
    return ""


ABUSES: dict[str, Callable[[Server, np.random.Generator], str]] = {
    abuse.__name__: abuse for abuse in (idle, slow, methods, forms, requests, oversized, tokens, values, videos, quota)
}
CASES = [(name,) for name in ABUSES]


def server(folder: Path, samples: Path, random: np.random.Generator, abuse: str) -> Verdict:
    """Abuse a server, check that it still segments a valid video, then stop it."""
    with _serving(folder, (samples / "clip.mp4").read_bytes()) as running_server:
        problem = ABUSES[abuse](running_server, random)
        log = (folder / "log").read_text(errors="replace")
        if problem:
            return Verdict(Outcome.wrong, problem)
        if "Traceback" in log:
            return Verdict(Outcome.traceback, log[-2000:])
        if not Path(f"/proc/{running_server.pid}").exists():
            return Verdict(Outcome.crash, log[-2000:])
        if (peak_bytes := _peak_memory(running_server.pid)) > MAX_MEMORY:
            return Verdict(Outcome.memory, f"{peak_bytes / 2**30:.1f} GB")
        time.sleep(1)
        status, answer = running_server.submit(running_server.video)
        if status != 202 or _wait_for_final_state(running_server, json.loads(answer)["id"]) != "done":
            return Verdict(Outcome.wrong, f"afterwards, a good video got {status} {answer!r}")
    orphans = orphans_of(running_server.pid)
    return Verdict(Outcome.leftovers, f"processes {orphans}") if orphans else Verdict(Outcome.right)


@contextlib.contextmanager
def _serving(folder: Path, video: bytes) -> Iterator[Server]:
    limits = ("--upload-mib", "1", "--storage-mib", "3", "--connections", "32", "--upload-seconds", "8", "--queue", "4")
    command = [sys.executable, "-m", "isomer.cli.main", "serve", "--port", "0", "--size", "64", *limits]
    with (folder / "log").open("w") as log:
        process = subprocess.Popen(
            [*command, "--data", "jobs"],
            cwd=folder,
            stdout=subprocess.PIPE,
            stderr=log,
            text=True,
            start_new_session=True,
            env=os.environ | {"ISOMER_TOKEN": _TOKEN},
        )
    try:
        assert process.stdout is not None
        port = re.search(r":(\d+) ", process.stdout.readline())
        assert port is not None, (folder / "log").read_text()
        yield Server(int(port[1]), process.pid, folder / "jobs", video)
    finally:
        process.send_signal(signal.SIGTERM)
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(30)
        process.kill()
        process.wait()


def _wait_for_final_state(server: Server, job: str) -> str:
    """Wait for the final state of a job and return it."""
    deadline = time.monotonic() + _SECONDS
    while time.monotonic() < deadline:
        status, response_body = server.get(f"/v1/jobs/{job}")
        if status == 200 and (state := json.loads(response_body)["state"]) not in ("queued", "running"):
            return str(state)
        time.sleep(0.2)
    return "without end"


def _is_detail(response_body: bytes) -> bool:
    try:
        document = json.loads(response_body)
    except ValueError:
        return response_body.startswith((b"Invalid HTTP", b"Service Unavailable"))
    return document.keys() == {"detail"} and isinstance(document["detail"], str)


def _peak_memory(session: int) -> int:
    """Return the highest peak memory of the processes of a session, in bytes."""
    peak_bytes = [0]
    for process in processes_of(session):
        with contextlib.suppress(OSError):
            peak_bytes += [
                1024 * int(n) for n in re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{process}/status").read_text())
            ]
    return max(peak_bytes)
