"""Connections that are slow or idle."""

import asyncio
import json
import socket
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

import httpx2
import pytest
from serving import JobQueue, job_folders, serve_app, serve_queue, submit, unzip, wait
from stand_ins import temporarily, workers
from stand_ins.limits import set_limits
from stand_ins.servers import hold_results, keep_idle_connections_in_uvicorn
from starlette.types import Receive, Scope, Send
from waiting import attempts, wait_until

from isomer.options import VideoOptions
from isomer.serve.jobs import Job, JobState
from isomer.serve.options import Limits
from isomer.serve.routes import job_routes


def test_a_slow_upload_times_out_and_frees_its_queue_slot(tmp_path: Path) -> None:
    queue = JobQueue(tmp_path / "jobs", Limits(queue=1, upload_seconds=1), VideoOptions(), workers.quick)
    with (
        serve_queue(queue) as address,
        socket.create_connection((urlsplit(address).hostname, urlsplit(address).port)) as slow,
    ):
        slow.sendall(
            b"POST /v1/jobs HTTP/1.1\r\nhost: localhost\r\ncontent-length: 100000\r\n"
            b"content-type: multipart/form-data; boundary=b\r\n\r\n--b\r\n"
        )
        assert slow.recv(64).startswith(b"HTTP/1.1 408 ")
        assert job_folders(tmp_path) == []
        # The only place in the queue is free again: otherwise the answer would be 429.
        assert httpx2.post(f"{address}/v1/jobs", files={"other": b""}, timeout=None).status_code != 429


@pytest.mark.heavy
def test_idle_connections_are_closed_to_free_their_slots() -> None:
    async def large(scope: Scope, receive: Receive, send: Send) -> None:
        size = 2**26 if scope["path"] == "/large" else 0
        await send({"type": "http.response.start", "status": 200, "headers": [(b"content-length", b"%d" % size)]})
        await send({"type": "http.response.body", "body": bytes(size)})

    def status(address: tuple[str, int]) -> bytes:
        with socket.create_connection(address) as client, suppress(ConnectionError):
            client.sendall(b"GET / HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n")
            return client.recv(64)[9:12]
        return b""  # closed as idle, on a slow machine

    set_limits(connection_check_seconds=0.2, request_head_seconds=0.2, unread_response_seconds=0.2)
    keep_idle_connections_in_uvicorn()
    request = b"GET %s HTTP/1.1\r\nhost: localhost\r\n"
    for sent_bytes in (
        b"",  # nothing at all
        b"GET",
        request % b"/",  # a head without its end
        request % b"/" + b"\r\n" + request % b"/",  # likewise, after an answer
        request % b"/" + b"content-length: 9\r\n\r\n",  # a body that no one asked for and that never comes
        request % b"/large" + b"\r\n",  # an answer that is not read
    ):
        with serve_app(large, connections=5) as address, ExitStack() as stack:
            idle = [stack.enter_context(socket.create_connection(address)) for _ in range(5)]
            if sent_bytes:
                for client in idle:
                    client.sendall(sent_bytes)
            wait_until(lambda: status(address) == b"200")


@pytest.mark.heavy
def test_a_slow_response_keeps_its_connection() -> None:
    async def slow(scope: Scope, receive: Receive, send: Send) -> None:
        with temporarily():  # only while it is the server's turn
            set_limits(request_head_seconds=0, unread_response_seconds=0)
            await asyncio.sleep(0.2)
        await send({"type": "http.response.start", "status": 200, "headers": [(b"content-length", b"4194304")]})
        await send({"type": "http.response.body", "body": bytes(2**22)})

    set_limits(connection_check_seconds=0.02)
    with serve_app(slow) as address, socket.create_connection(address) as client:
        client.sendall(b"GET / HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n")
        received = 0
        while chunk := client.recv(2**16):
            received += len(chunk)
    assert received > 2**22


@pytest.mark.heavy
def test_a_result_is_written_once_even_if_the_first_client_leaves(tmp_path: Path, clip: Path) -> None:
    hold_results()
    queue = JobQueue(tmp_path / "jobs", Limits(), VideoOptions(), workers.segment_bright)
    with serve_queue(queue) as address, httpx2.Client(base_url=address, timeout=None) as client:
        results = f"/v1/jobs/{wait(client, submit(client, clip))['id']}/results"
        with socket.create_connection((urlsplit(address).hostname, urlsplit(address).port)) as first:
            first.sendall(f"GET {results}/masks HTTP/1.1\r\nhost: localhost\r\n\r\n".encode())
            wait_until(lambda: client.get(results).json())
        assert client.get(results).json(), "writing ended when the client left"
        workers.release(tmp_path / "jobs")
        assert client.get(f"{results}/masks").status_code == 200
        assert 'isomer_results_total{kind="masks"} 1.0' in client.get("/metrics").text


@pytest.mark.heavy
def test_a_result_can_be_cancelled_while_it_is_written(tmp_path: Path, clip: Path) -> None:
    queue = JobQueue(tmp_path / "jobs", Limits(), VideoOptions(), workers.segment_bright)
    with serve_queue(queue) as address, httpx2.Client(base_url=address, timeout=None) as client:
        job = wait(client, submit(client, clip))
        results = f"/v1/jobs/{job['id']}/results"
        with ThreadPoolExecutor(1) as pool:
            with temporarily():
                hold_results()
                pending_request = pool.submit(client.get, f"{results}/masks")
                expected = {"kind": "masks", "frames_done": 3, "frames_total": 10}
                for _ in attempts():
                    if any(file.items() >= expected.items() for file in client.get(results).json()):
                        break
                    assert not pending_request.done()
            assert client.delete(f"{results}/masks").status_code == 204
            assert pending_request.result().json()["detail"] == "masks.zip: was cancelled; request it again"
        assert client.get(results).json() == []
        assert len(unzip(client.get(f"{results}/masks").content)) == 10


@pytest.mark.heavy
def test_a_request_that_waits_while_the_server_stops_gets_503_and_no_traceback(
    tmp_path: Path, clip: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    set_limits(server_stop_seconds=0)
    hold_results()
    queue = JobQueue(tmp_path / "jobs", Limits(), VideoOptions(), workers.segment_bright)
    with httpx2.Client(timeout=None) as client, ThreadPoolExecutor(1) as pool:
        with serve_queue(queue) as client.base_url:
            results = f"/v1/jobs/{wait(client, submit(client, clip))['id']}/results"
            request = pool.submit(client.get, f"{results}/masks")
            wait_until(lambda: client.get(results).json())
        assert request.result().status_code == 503
    assert "Traceback" not in capfd.readouterr().err


def test_a_stream_of_events_has_comments_while_nothing_changes() -> None:
    set_limits(event_comment_seconds=0)
    job = Job()
    states = iter([job, replace(job, state=JobState.done)])

    async def collect() -> list[str]:
        return [event async for event in job_routes.stream_events(lambda _: next(states), job)]

    first, comment, last = asyncio.run(collect())
    assert (first[:6], comment[0], json.loads(last.removeprefix("data: "))["state"]) == ("data: ", ":", "done")
