"""Jobs with names and for commercial use."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import stand_ins
from serving import JobQueue, Start, TestClient, create_app, unzip, wait

from isomer.options import VideoOptions
from isomer.serve.options import Limits


@pytest.mark.parametrize("option", [None, "names", "commercial"])
def test_a_job_runs_with_the_detector_on_request(start: Start, clip: Path, option: str | None) -> None:
    client = start(stand_ins.segment_with_names)
    response = client.post("/v1/jobs", params={option: True} if option else {}, files={"video": clip.read_bytes()})
    job = wait(client, response.json())
    assert job["warning"] == f"names={option == 'names'} commercial={option == 'commercial'}"
    assert (job["names"], job["commercial"]) == (option == "names", option == "commercial")
    [listed] = client.get(f"/v1/jobs/{job['id']}/objects").json()["objects"]
    assert listed.get("category") == (option and "kite")


def test_a_commercial_server_has_only_commercial_jobs_and_projects(start: Start, clip: Path, tmp_path: Path) -> None:
    video = {"video": (clip.name, clip.read_bytes())}

    def create_project(client: TestClient) -> bytes:
        job = wait(client, client.post("/v1/jobs?commercial=false", files=video).json())
        return client.get(f"/v1/jobs/{job['id']}/project").content

    other = start(stand_ins.segment_with_names)
    queue = JobQueue(tmp_path / "commercial", Limits(), VideoOptions(commercial=True), stand_ins.segment_with_names)
    with TestClient(create_app(queue), base_url="http://localhost") as client:
        project = create_project(client)
        assert json.loads(unzip(project)["square.isomer.json"])["commercial"] is True
        response = client.post("/v1/jobs", files=video | {"project": ("project.zip", create_project(other))})
        assert (response.status_code, response.json()["detail"][:31]) == (422, "project: not for commercial use")
    assert other.post("/v1/jobs", files=video | {"project": ("project.zip", project)}).json()["commercial"] is True
