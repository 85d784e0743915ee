"""Jobs from the queue to their end, through crashes and restarts."""

import json
import os
import shutil
import socket
import time
from pathlib import Path

import pytest
from serving import (
    Start,
    TestClient,
    job_folders,
    submit,
    wait,
)
from stand_ins import workers
from stand_ins.clocks import let_server_tasks_run_out_of_time, set_date_of_job_queue
from stand_ins.packages import uninstall
from stand_ins.servers import crash_worker_at_loading, instead_of_loading_the_model, serve_without_network
from waiting import wait_until

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.options import VideoOptions
from isomer.serve import server
from isomer.serve.options import Limits, ServerOptions


def test_a_full_queue_refuses_uploads_with_429(start: Start, clip: Path) -> None:
    client = start(workers.endless, queue=2)
    running = submit(client, clip)
    wait(client, running, "running")
    first, second = submit(client, clip), submit(client, clip)
    assert [client.get(f"/v1/jobs/{job['id']}").json()["position"] for job in (first, second)] == [1, 2]
    response = client.post("/v1/jobs", files={"video": clip.read_bytes()})
    assert response.status_code == 429
    assert int(response.headers["retry-after"]) > 0
    assert client.delete(f"/v1/jobs/{first['id']}").status_code == 204
    assert client.delete(f"/v1/jobs/{first['id']}").status_code == 404
    assert client.get(f"/v1/jobs/{second['id']}").json()["position"] == 1
    assert client.get(f"/v1/jobs/{running['id']}").json()["state"] == "running"
    submit(client, clip)


def test_a_running_job_can_be_stopped(start: Start, tmp_path: Path, clip: Path) -> None:
    client = start(workers.endless)
    stopped, following = submit(client, clip), submit(client, clip)
    wait(client, stopped, "running")
    assert client.get(f"/v1/jobs/{stopped['id']}/results/mask").status_code == 409
    assert client.delete(f"/v1/jobs/{stopped['id']}").status_code == 204
    wait(client, following, "running")
    assert job_folders(tmp_path) == [following["id"]]


def test_a_crash_costs_one_job(start: Start, clip: Path) -> None:
    client = start(workers.dying_at_first)
    crashed_job = wait(client, submit(client, clip))
    assert crashed_job["state"] == "failed"
    assert "died (exit code 9)" in crashed_job["error"]
    assert wait(client, submit(client, clip))["state"] == "done"
    assert client.get("/health").json() == {"status": "ok"}


@pytest.mark.heavy
def test_a_job_fails_at_its_time_limit(start: Start, clip: Path) -> None:
    client = start(workers.endless, job_seconds=1)
    job = wait(client, submit(client, clip))
    assert job["state"] == "failed"
    assert job["error"] == "took longer than 1 s (--job-seconds of the server); use a shorter or smaller video"


def test_a_frame_that_takes_too_long_names_its_own_limit(start: Start, clip: Path) -> None:
    client = start(workers.segment_bright)
    job = wait(client, submit(client, clip))
    let_server_tasks_run_out_of_time()
    assert "300 s (--upload-seconds of the server)" in client.get(f"/v1/jobs/{job['id']}/cutout/0").json()["detail"]


def test_jobs_expire(start: Start, tmp_path: Path, clip: Path) -> None:
    client = start(workers.quick, retention_seconds=5000)
    job = wait(client, submit(client, clip))
    assert job["expires"] - job["finished"] == pytest.approx(5000)
    set_date_of_job_queue(job["expires"])
    wait_until(lambda: client.get(f"/v1/jobs/{job['id']}").status_code == 404 and not job_folders(tmp_path))


def test_work_on_a_job_renews_its_time(start: Start, clip: Path) -> None:
    client = start(workers.quick, retention_seconds=5000)
    address = f"/v1/jobs/{wait(client, submit(client, clip))['id']}"
    time.sleep(0.05)
    changed = time.time()
    assert client.post(f"{address}/settings", json={"title": "mine"}).status_code == 204
    assert client.get(address).json()["expires"] >= changed + 5000


def test_clients_change_single_settings(client: TestClient, clip: Path) -> None:
    address = f"/v1/jobs/{submit(client, clip)['id']}"
    large = "x" * 40_000
    for changes, code in ({"title": "A", "a": large}, 204), ({"title": "B"}, 204), ({"b": large}, 413), ([], 422):
        assert client.patch(f"{address}/settings", json=changes).status_code == code
    assert client.get(address).json()["settings"] == {"title": "B", "a": large}


def test_the_demo_keeps_jobs_and_settings_in_the_data_folder(
    tmp_path: Path, clip: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def use(app):
        with TestClient(app, base_url="http://localhost", headers={"Authorization": "Bearer secret"}) as client:
            address = f"/v1/jobs/{wait(client, submit(client, clip))['id']}"
            assert client.post(f"{address}/settings", content=b"[NaN]").status_code == 422
            assert client.post(f"{address}/settings", json={"run": len(runs)}).status_code == 204
            runs.append((client.get("/v1/jobs").json()["jobs"], client.get("/v1/server").json()))

    runs = []
    serve_without_network(use)
    monkeypatch.setenv("ISOMER_TOKEN", "secret")
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    for arguments in ([], ["--data", str(tmp_path / "isomer-demo")]):
        assert main(["demo", "--no-browser", "--verbose", *arguments]) == 0
    jobs, description = runs[-1]
    assert [(job["settings"], job["expires"]) for job in jobs] == [({"run": 1}, None), ({"run": 0}, None)]
    assert description["stored_bytes"] == sum(job["bytes"] for job in jobs) > 2 * clip.stat().st_size


def test_jobs_survive_a_restart(start: Start, tmp_path: Path, clip: Path) -> None:
    client = start(workers.endless)
    running, queued = submit(client, clip), submit(client, clip)
    wait(client, running, "running")
    client.__exit__(None, None, None)
    restarted_client = start(workers.quick)
    for job in (running, queued):
        finished = wait(restarted_client, job)
        assert (finished["state"], finished["attempts"]) == ("done", 1)
    assert not (tmp_path / "jobs" / running["id"] / "half-done").exists()


@pytest.mark.heavy
def test_jobs_survive_a_crash_once(start: Start, tmp_path: Path, clip: Path) -> None:
    client = start(workers.endless)
    job = submit(client, clip)
    wait(client, job, "running")
    upload = tmp_path / "jobs" / ("u" * 22)  # an upload that never ended
    upload.mkdir()
    # A copy of the folder at this time is what a crash would leave.
    for attempt, state in ((1, "done"), (2, "lost")):
        folder = tmp_path / f"after-{attempt}"
        shutil.copytree(tmp_path / "jobs", folder)
        record = folder / job["id"] / "job.json"
        job_data = json.loads(record.read_text())
        assert (job_data["state"], job_data["attempts"]) == ("running", 1)
        record.write_text(json.dumps({**job_data, "attempts": attempt}))
        after = wait(start(workers.quick, folder=folder), job)
        assert after["state"] == state
        assert (after["error"] is None) == (state == "done")
        assert not (folder / job["id"] / "half-done").exists()
        assert not (folder / upload.name).exists()


@pytest.mark.skipif(not Path("/proc/self/fd").exists(), reason="no list of open files here")
def test_a_server_leaves_no_pipes_open(start: Start, clip: Path) -> None:
    def count_open_files(client: TestClient) -> int:
        job = wait(client, submit(client, clip), "running")
        assert client.delete(f"/v1/jobs/{job['id']}").status_code == 204  # which ends the worker
        client.__exit__(None, None, None)
        return len(os.listdir("/proc/self/fd"))  # noqa: PTH208

    first, second = (count_open_files(start(workers.endless)) for _ in range(2))
    assert second <= first  # the first server may have started helper processes of multiprocessing


def test_a_second_server_cannot_use_the_same_folder(start: Start) -> None:
    client = start(workers.quick)
    with pytest.raises(InputError, match="another process"):
        start(workers.quick)
    client.__exit__(None, None, None)
    start(workers.quick)


def test_startup_errors_are_reported(tmp_path: Path) -> None:
    arguments = Limits(), VideoOptions(model="no_such_model")
    with pytest.raises(InputError, match="no_such_model"):
        server.serve(tmp_path / "jobs", ServerOptions(port=0), *arguments)
    with socket.create_server(("127.0.0.1", 0)) as occupied_socket, pytest.raises(InputError, match="choose another"):
        server.serve(tmp_path / "jobs", ServerOptions(port=occupied_socket.getsockname()[1]), *arguments)
    uninstall("uvicorn")
    with pytest.raises(InputError, match=r'pip install ".+\[serve\]"'):
        server.serve(tmp_path / "jobs", ServerOptions(port=0), *arguments)


def test_connections_are_refused_until_the_model_is_loaded(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = free.getsockname()

    def connect() -> None:
        with pytest.raises(ConnectionRefusedError):
            socket.create_connection(address, timeout=10)
        raise InputError("no client got in")

    instead_of_loading_the_model(connect)
    with pytest.raises(InputError, match="no client got in"):
        server.serve(tmp_path / "jobs", ServerOptions(port=address[1]), Limits(), VideoOptions())


def test_a_worker_crash_during_loading_is_reported(tmp_path: Path) -> None:
    crash_worker_at_loading()
    with pytest.raises(InputError, match="could not be loaded"):
        server.serve(tmp_path / "jobs", ServerOptions(port=0), Limits(), VideoOptions())
