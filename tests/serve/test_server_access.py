"""Who can use the server, and which files it serves."""

import asyncio
from pathlib import Path
from types import SimpleNamespace

import pytest
from serving import (
    Start,
    submit,
    wait,
)
from stand_ins import workers
from stand_ins.machines import register_media_type
from waiting import attempts

from isomer.serve.access.guard import HTTPException, RateLimit
from isomer.serve.app import PAGE


def test_the_api_and_metrics_need_the_token(start: Start, clip: Path) -> None:
    client = start(workers.quick, token="sesame")
    for headers in ({}, {"authorization": "Bearer other"}, {"authorization": "Basic sesame"}):
        assert client.post("/v1/jobs", files={"frames": b""}, headers=headers).status_code == 401
        assert client.get("/v1/jobs/x", headers=headers).status_code == 401
        assert client.get("/metrics", headers=headers).status_code == 401
    assert client.get("/openapi.json").status_code == 200
    assert client.get("/openapi.json", headers={"origin": "http://evil.example"}).status_code == 403
    assert client.get("/health").status_code == 200
    assert client.get("/").status_code == 200
    for scheme in ("bearer", "BEARER", "Bearer "):
        assert client.get("/metrics", headers={"authorization": f"{scheme} sesame"}).status_code == 200
    client.headers["authorization"] = "Bearer sesame"
    assert wait(client, submit(client, clip))["state"] == "done"


def test_foreign_origins_and_hosts_are_refused(start: Start) -> None:
    client = start(workers.quick)
    for headers, status in (
        ({"origin": "http://localhost"}, 404),
        ({"host": "127.0.0.1:8000", "origin": "http://127.0.0.1:8000"}, 404),
        ({"host": "[::1]:8000"}, 404),
        ({"origin": "http://evil.example"}, 403),
        ({"origin": "null"}, 403),
        ({"origin": "http://localhost:3000"}, 403),
        ({"host": "evil.example"}, 403),
        ({"host": "[::1"}, 403),
        ({"host": "[::g]:8000"}, 403),
        ({"host": ""}, 403),
        ({"origin": "http://[::1"}, 403),
    ):
        assert (client.get("/v1/jobs/x", headers=headers).status_code, headers) == (status, headers)


def test_path_traversal_reaches_no_file(start: Start, tmp_path: Path, clip: Path) -> None:
    client = start(workers.quick)
    job = wait(client, submit(client, clip))
    secret = tmp_path / "jobs" / job["id"] / "job.json"
    assert secret.exists()
    for path in (
        f"/v1/jobs/{job['id']}%2Fjob.json",
        f"/v1/jobs/{job['id']}/results/..%2F..%2Fjob.json",
        f"/v1/jobs/..%2F{job['id']}",
        "/..%2Fapp.py",
        "/%2e%2e/app.py",
        "/..%5Capp.py",
    ):
        assert client.get(path).status_code in (404, 422)


def test_the_page_loads_nothing_from_elsewhere(start: Start) -> None:
    client = start(workers.quick)
    page = client.get("/")
    assert "default-src 'self'" in page.headers["content-security-policy"]
    names = [path.name for path in PAGE.iterdir() if path.is_file()]
    assert "page.js" in names
    for name in names:
        text = client.get(f"/{name}").text.replace("http://www.w3.org/2000/svg", "")
        assert "http:" not in text
        assert "https:" not in text


def test_media_types_do_not_depend_on_the_machine(start: Start) -> None:
    for suffix in (".js", ".css", ".html"):
        register_media_type(suffix, "text/plain")
    client = start(workers.quick)
    for path, media_type in (("/page.js", "text/javascript"), ("/page.css", "text/css"), ("/", "text/html")):
        assert client.get(path).headers["content-type"].startswith(media_type)


def test_too_many_requests_are_refused_also_with_a_wrong_token(start: Start) -> None:
    client = start(workers.quick, token="sesame", requests_per_minute=2)
    for _ in attempts(pause=0):
        if (response := client.get("/metrics")).status_code != 401:
            break
    assert (response.status_code, 0 < int(response.headers["retry-after"]) <= 60) == (429, True)
    assert client.get("/health").status_code == 200


def test_the_rate_is_counted_per_client_and_minute() -> None:
    def send(host: str) -> None:
        asyncio.run(limit.check(SimpleNamespace(client=SimpleNamespace(host=host))))

    limit = RateLimit(1, iter([0, 10, 20, 60]).__next__)
    send("a")
    send("b")
    with pytest.raises(HTTPException) as refusal:
        send("a")
    assert refusal.value.headers == {"Retry-After": "40"}
    send("a")
