"""Log and metrics."""

import json
import logging
import re
from pathlib import Path

import pytest
from serving import (
    Start,
    submit,
    wait,
)
from stand_ins import workers


def test_metrics_count_jobs_frames_bytes_and_requests(start: Start, clip: Path) -> None:
    client = start(workers.quick)
    wait(client, submit(client, clip))
    client.get("/v1/jobs/unknown")
    text = client.get("/metrics").text
    for line in (
        'isomer_jobs_total{state="done"} 1.0',
        "isomer_frames_total 3.0",
        f"isomer_upload_bytes_total {clip.stat().st_size:.1f}",
        "isomer_jobs_queued 0.0",
        "isomer_job_running_seconds_count 1.0",
        'isomer_http_requests_total{method="GET",route="/v1/jobs/{job_id}",status="404"} 1.0',
    ):
        assert line in text.splitlines()


def test_unknown_http_methods_are_counted_together(start: Start) -> None:
    client = start(workers.quick)
    for method in ("GET", "PATCH", "MADE-UP", "A1", "A2"):
        client.request(method, "/v1/jobs")
    counts = re.findall(r'isomer_http_requests_total\{method="(.*?)",.*\} (.*)', client.get("/metrics").text)
    assert sorted(counts) == [("GET", "1.0"), ("PATCH", "1.0"), ("other", "3.0")]


def test_requests_and_jobs_are_logged_by_the_jobs_id(
    start: Start, clip: Path, caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level(logging.INFO, "isomer")
    client = start(workers.quick)
    job = wait(client, submit(client, clip))
    client.get("/v1/jobs/none")
    states = [line.split() for line in caplog.messages if line.startswith(f"job id={job['id']} ")]
    assert [state for _, _, state, *_ in states] == ["state=queued", "state=running", "state=done"]
    variable_fields = re.compile(r"ms=\d+ time=\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ")
    requests = [variable_fields.sub("ms=N time=T", line) for line in caplog.messages if line.startswith("request ")]
    assert requests == [  # without the requests that polled the job
        "request client=testclient method=POST path=/v1/jobs status=202 ms=N time=T",
        "request client=testclient method=GET path=/v1/jobs/none status=404 ms=N time=T",
    ]


def test_an_error_is_logged_as_one_line_with_the_job(
    start: Start, clip: Path, caplog: pytest.LogCaptureFixture
) -> None:
    client = start(workers.faulty)
    job = wait(client, submit(client, clip))
    (line,) = (record.getMessage() for record in caplog.records if record.levelno == logging.ERROR)
    assert line.startswith(f'job id={job["id"]} error="Traceback')
    assert "ZeroDivisionError: a secret of the server" in json.JSONDecoder().raw_decode(line.partition("error=")[2])[0]
    assert "\n" not in line


def test_an_internal_error_is_logged_but_hidden_from_the_client(
    start: Start, clip: Path, caplog: pytest.LogCaptureFixture
) -> None:
    client = start(workers.faulty)
    job = wait(client, submit(client, clip))
    assert (job["state"], "secret" in job["error"]) == ("failed", False)
    assert "a secret of the server" in caplog.text
