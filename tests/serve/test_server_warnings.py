"""The warnings of jobs and results reach the client."""

import json
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from browsing import download, open_video, set_control, until
from restarting import Server
from serving import TestClient, submit, wait


def test_every_answer_with_a_result_has_its_warnings(client: TestClient, clip: Path) -> None:
    job = wait(client, submit(client, clip))
    url = f"/v1/jobs/{job['id']}/results/masks"
    with ThreadPoolExecutor(2) as pool:  # one writes the result, one waits for it, and the third finds it written
        responses = list(pool.map(lambda _: client.get(url, params={"drop": "all"}), range(3)))
    for response in responses:
        assert json.loads(response.headers["Isomer-Warnings"]) == ["keep and drop leave no object"]
    assert "Isomer-Warnings" not in client.get(url).headers
    assert job["warning"] is None


def test_a_job_has_the_warnings_of_its_segmentation(client: TestClient, clip: Path) -> None:
    response = client.post("/v1/jobs", params={"fps": 10}, files={"video": clip.read_bytes()})
    assert wait(client, response.json())["warning"].startswith("fps: ")


def test_the_page_shows_the_warnings_of_a_download(browser: Any, clip: Path, tmp_path: Path) -> None:
    with Server(tmp_path / "jobs") as server:
        open_video(browser, server.address, clip, "title")
        for name, value in {"title": "HELLO", "title_size": 30, "title_place": "0,0"}.items():
            set_control(browser, name, value)
        until(browser, "!document.querySelector('[data-layer=title]').hidden")
        download(browser, tmp_path / "downloads")
        assert "the frame cuts off the title" in until(browser, "document.getElementById('notice').textContent")
