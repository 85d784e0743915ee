"""Corrections through the API: their ranges, their list and their sheet, and deleting any of them."""

from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest
from serving import Start, TestClient, encode_images, gray, masks, submit, two_squares, wait
from stand_ins import workers

COUNT = 6
LEFT, RIGHT = {"frame": 2, "remove": [[40 / 192, 60 / 128]]}, {"frame": 3, "remove": [[152 / 192, 45 / 128]]}


class Job:
    """A finished job of two squares."""

    def __init__(self, client: TestClient, video: Path) -> None:
        self.client, self.record = client, wait(client, submit(client, video))
        self.address = f"/v1/jobs/{self.record['id']}/corrections"

    def send(self, method: str, path: str = "", body: object = None) -> Any:
        response = self.client.request(method, self.address + path, json=body)
        assert response.is_success, response.text
        return response.json()

    def list_removed(self) -> list[list[int]]:
        """Return the frames whose downloaded masks lack the left square, and those that lack the right one."""
        downloaded = masks(self.client, self.record, edges="map")
        return [np.flatnonzero(downloaded[:, row, column] == 0).tolist() for row, column in ((60, 40), (45, 152))]


@pytest.fixture(scope="module")
def video(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return encode_images(tmp_path_factory.mktemp("clip") / "two.mp4", two_squares(COUNT))


@pytest.fixture
def job(client: TestClient, video: Path) -> Job:
    return Job(client, video)


@pytest.fixture(scope="module")
def corrected_job(client: TestClient, video: Path) -> Job:
    """A job that stays with one correction."""
    job = Job(client, video)
    job.send("POST", body=LEFT | {"start": 1})
    return job


def test_the_real_session_limits_lists_and_deletes_also_after_a_restart(start: Start, video: Path) -> None:
    job = Job(start(workers.segment_bright), video)
    first, second = LEFT | {"start": 1, "end": 2}, RIGHT | {"start": 3}
    for correction in first, second:
        job.send("POST", body=correction)
    assert job.list_removed() == [[1, 2], [3, 4, 5]]
    assert job.send("GET")["corrections"] == [
        {"correction": first, "changed": [[1, 2]], "is_complete": True},
        {"correction": second, "changed": [[3, 5]], "is_complete": True},
    ]
    job.client.__exit__(None, None, None)
    job.client = start(workers.segment_bright)
    job.send("PATCH", "/1", {"end": 4})
    assert job.list_removed() == [[1, 2, 3, 4], [3, 4, 5]]
    assert job.send("DELETE", "/1")["corrections"] == [second]
    assert job.list_removed() == [[], [3, 4, 5]]


def test_a_limit_that_is_left_out_stays_and_null_takes_it_away(job: Job) -> None:
    job.send("POST", body=LEFT | {"start": 1, "end": 3})
    for limits, expected, frames in (
        ({"end": 2}, {"start": 1, "end": 2}, [1, 2]),
        ({"start": None}, {"end": 2}, [0, 1, 2]),
        ({"start": 0, "end": 99}, {"start": 0, "end": 99}, [*range(COUNT)]),
    ):
        assert job.send("PATCH", "/1", limits)["corrections"] == [LEFT | expected]
        assert job.list_removed() == [frames, []]


def test_undo_and_redo_keep_the_range_and_deleting_ends_redo(job: Job) -> None:
    for correction in LEFT, RIGHT:
        job.send("POST", body=correction)
    job.send("PATCH", "/2", {"start": 3, "end": 3})
    job.send("DELETE", "/last")
    job.send("POST", "/redo")
    assert job.list_removed() == [[*range(COUNT)], [3]]
    job.send("DELETE", "/last")
    assert job.send("DELETE", "/1")["undone"] == []
    assert job.client.post(f"{job.address}/redo").status_code == 409
    assert (job.list_removed(), job.send("GET")) == ([[], []], {"corrections": []})


@pytest.mark.parametrize("was_made", [True, False], ids=["kept", "gone, as after an update"])
def test_a_deleted_correction_returns_to_its_place(start: Start, video: Path, was_made: bool) -> None:
    job = Job(start(workers.segment_bright), video)
    painted = {"frame": 2, "brush": {"points": LEFT["remove"], "radius": 0.05}, "start": 2, "end": 2}
    for correction in [LEFT] * was_made + [painted]:
        job.send("POST", body=correction)
    if was_made:
        job.send("DELETE", "/1")
    assert job.send("POST", "/1/restore", LEFT)["corrections"] == [LEFT, painted]
    assert job.list_removed() == [[0, 1, 3, 4, 5], []]


def test_a_restored_correction_is_not_read_again(job: Job) -> None:
    """Its click would now be on nothing."""
    job.send("POST", body=LEFT)
    job.send("DELETE", "/last")
    job.send("POST", body=LEFT | {"frame": 1, "start": 1, "end": 2})
    job.send("POST", "/2/restore", LEFT)
    assert job.list_removed() == [[*range(COUNT)], []]


def test_the_sheet_has_three_pictures_of_each_changed_frame(job: Job) -> None:
    assert job.client.get(f"{job.address}/sheet").headers["content-type"] == "image/png"
    job.send("POST", body=LEFT | {"start": 2, "end": 2})
    one = gray(job.client.get(f"{job.address}/sheet").content)
    source, before, after = (np.ptp(third[..., [0, 2]], axis=2) > 100 for third in np.array_split(one, 3, axis=1))
    assert min(source.mean(), before.mean()) > 0.1 > 10 * after.mean()  # of orange
    job.send("PATCH", "/1", {"end": 4})
    is_drawn = (gray(job.client.get(f"{job.address}/sheet").content) < 250).any(axis=2)  # of pictures and captions
    areas = cv2.connectedComponentsWithStats(is_drawn.view(np.uint8))[2][1:, cv2.CC_STAT_AREA]
    assert np.count_nonzero(areas > 10_000) == 3 * 3


@pytest.mark.parametrize(
    ("method", "path", "body", "status", "reason"),
    [
        ("POST", "", RIGHT | {"start": 4}, 422, "its start and end must include its frame"),
        ("POST", "", RIGHT | {"end": 0}, 422, "its start and end must include its frame"),
        ("POST", "", RIGHT | {"start": -1}, 422, "start: "),
        ("POST", "", RIGHT | {"end": "3.2s"}, 422, "end: "),
        ("PATCH", "/1", {"start": 3}, 422, "correction 1: its range must include its frame, 2"),
        ("PATCH", "/1", {"end": 0}, 422, "correction 1: its range must include its frame, 2"),
        ("PATCH", "/1", {"end": 2.5}, 422, "end: "),
        ("PATCH", "/1", {"frame": 3}, 422, "frame: "),
        ("PATCH", "/1", None, 400, "not JSON"),
        ("PATCH", "/2", {"end": 4}, 422, "correction 2: no such correction; use 1"),
        ("POST", "/3/restore", RIGHT, 422, "correction 3: no such correction; use 1 to 2"),
        ("DELETE", "/0", None, 422, "correction 0: no such correction; use 1"),
        ("DELETE", "/2", None, 422, "correction 2: no such correction; use 1"),
    ],
)
def test_a_bad_range_or_number_is_refused_in_one_line(
    corrected_job: Job, method: str, path: str, body: object, status: int, reason: str
) -> None:
    response = corrected_job.client.request(method, corrected_job.address + path, json=body)
    assert response.status_code == status
    [line] = response.json()["detail"].splitlines()
    assert reason in line
    assert [entry["correction"] for entry in corrected_job.send("GET")["corrections"]] == [LEFT | {"start": 1}]


def test_a_job_that_is_not_done_has_no_list_and_no_sheet(start: Start, clip: Path) -> None:
    client = start(workers.endless)
    address = f"/v1/jobs/{wait(client, submit(client, clip), 'running')['id']}/corrections"
    assert [client.get(address + path).status_code for path in ("", "/sheet")] == [409, 409]
    assert client.delete(f"{address}/1").status_code == 422
