"""Jobs with names and for commercial use."""

import json
from pathlib import Path

import pytest
from serving import JobQueue, Start, TestClient, create_app, submit, unzip, wait
from stand_ins import workers

from isomer.options import VideoOptions
from isomer.serve.options import Limits


def start_with(options: VideoOptions, folder: Path, task=workers.segment_with_names) -> TestClient:
    return TestClient(create_app(JobQueue(folder, Limits(), options, task)), base_url="http://localhost")


COMMERCIAL, RESTRICTED = VideoOptions(commercial=True), VideoOptions(model="mine.onnx")
REFUSAL = "job: its weights may rule out paid work"


@pytest.mark.parametrize("option", [None, "names", "commercial"])
def test_only_names_turn_the_detector_on(start: Start, clip: Path, option: str | None) -> None:
    client = start(workers.segment_with_names)
    response = client.post("/v1/jobs", params={option: True} if option else {}, files={"video": clip.read_bytes()})
    job = wait(client, response.json())
    assert job["warning"] == f"names={option == 'names'} commercial=False"
    assert (job["names"], job["commercial"]) == (option == "names", option == "commercial")
    [listed] = client.get(f"/v1/jobs/{job['id']}/objects").json()["objects"]
    assert listed.get("category") == ("kite" if option == "names" else None)


def test_a_commercial_server_has_only_commercial_jobs_and_projects(start: Start, clip: Path, tmp_path: Path) -> None:
    video = {"video": (clip.name, clip.read_bytes())}

    def create_project(client: TestClient) -> bytes:
        job = wait(client, client.post("/v1/jobs?commercial=false", files=video).json())
        return client.get(f"/v1/jobs/{job['id']}/project").content

    with start_with(COMMERCIAL, tmp_path / "one") as client, start_with(RESTRICTED, tmp_path / "other") as other:
        for project in create_project(client), create_project(start(workers.segment_with_names)):
            assert json.loads(unzip(project)["square.isomer.json"])["commercial"] is True
            job = other.post("/v1/jobs", files=video | {"project": ("project.zip", project)}).json()
            assert job["free_weights"] is True
        files = video | {"project": ("project.zip", create_project(other))}
        refused = [other.post("/v1/jobs?commercial=true", files=upload) for upload in (files, video)]
        for response in client.post("/v1/jobs", files=files), *refused:
            assert (response.status_code, response.json()["detail"].partition(";")[0]) == (422, REFUSAL)


@pytest.mark.heavy
def test_a_commercial_server_takes_over_the_jobs_of_the_default(clip: Path, tmp_path: Path) -> None:
    with start_with(VideoOptions(), tmp_path / "jobs") as client:
        job = wait(client, submit(client, clip))
    assert (job["commercial"], job["free_weights"]) == (False, True)
    with start_with(COMMERCIAL, tmp_path / "jobs") as client:
        assert client.get(f"/v1/jobs/{job['id']}/results/masks").status_code == 200


@pytest.mark.heavy
def test_a_commercial_server_runs_no_other_weights_for_earlier_jobs(start: Start, clip: Path, tmp_path: Path) -> None:
    client = start_with(RESTRICTED, tmp_path / "jobs", workers.held).__enter__()
    workers.release(tmp_path / "jobs")
    address = f"/v1/jobs/{wait(client, submit(client, clip))['id']}"
    files = {"video": clip.read_bytes(), "project": client.get(f"{address}/project").content}
    (tmp_path / "jobs" / "released").unlink()
    unfinished, imported = submit(client, clip), client.post("/v1/jobs", files=files).json()
    client.__exit__(None, None, None)

    with start_with(COMMERCIAL, tmp_path / "jobs") as client:
        job = wait(client, unfinished)
        assert (job["free_weights"], job["warning"]) == (True, "names=False commercial=True")
        assert wait(client, imported)["error"].startswith(REFUSAL)
        paths = "results/masks", "preview/0", "project", "corrections/meanings", "corrections/progress"
        responses = [client.get(f"{address}/{path}") for path in paths]
        responses.append(client.post(f"{address}/corrections", json={"frame": 0, "add": [[0.2, 0.5]]}))
        refusals = {(response.status_code, response.json()["detail"].partition(";")[0]) for response in responses}
        assert refusals == {(422, REFUSAL)}
        assert client.get(address).json()["commercial"] is False
    assert start().get(f"{address}/results/masks").status_code == 200
