"""Working on a job as the page does: while it runs, while a correction spreads, with a brush, on its timeline."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from serving import Start, TestClient, encode_images, gray, masks, submit, two_squares, unzip, wait
from stand_ins import workers
from waiting import attempts, wait_until

CLICK = {"frame": 4, "remove": [[0.37, 0.5]]}  # on the square of `clip`


def has_object(client: TestClient, address: str, frame: int, **params: object) -> bool:
    response = client.get(f"{address}/preview/{frame}", params=params)
    assert response.status_code == 200, response.text
    return bool((np.split(gray(response.content), 2)[1][..., 0] > 127).sum() > 50)


def wait_until_reached(client: TestClient, address: str, reached: list[list[int]]) -> dict[str, Any]:
    for _ in attempts():
        spread = client.get(f"{address}/corrections/progress").json()
        if spread["reached"] == reached:
            break
        assert (spread["error"], spread["is_complete"]) == (None, False)
    return spread


@pytest.fixture
def erasing(start: Start, clip: Path) -> tuple[TestClient, dict[str, Any], str]:
    client = start(workers.segment_bright, session=workers.Eraser)
    job = wait(client, submit(client, clip))
    return client, job, f"/v1/jobs/{job['id']}"


def test_a_click_answers_at_once_and_then_spreads_outward(erasing, tmp_path: Path) -> None:
    client, job, address = erasing
    client.post(f"{address}/corrections", json=CLICK)
    assert not has_object(client, address, 4)
    assert 0 < wait_until_reached(client, address, [[3, 5]])["progress"] < 1
    assert (has_object(client, address, 5), has_object(client, address, 9, wait=False)) == (False, True)
    workers.release(tmp_path / "jobs")
    assert not has_object(client, address, 9)
    assert not masks(client, job).any()
    spread = client.get(f"{address}/corrections/progress").json()
    assert spread == {"is_complete": True, "progress": 1, "reached": [[0, 9]], "error": None, "warning": None}


@pytest.mark.heavy
def test_a_new_click_interrupts_the_preview(erasing) -> None:
    client, _, address = erasing
    client.post(f"{address}/corrections", json=CLICK)
    wait_until_reached(client, address, [[3, 5]])
    with ThreadPoolExecutor(1) as pool:
        preview = pool.submit(client.get, f"{address}/preview?interruptible=true")
        for _ in attempts(pause=0):  # a click that comes before the request does not interrupt it
            if preview.done():
                break
            client.post(f"{address}/corrections", json=CLICK | {"frame": 5})
            wait_until_reached(client, address, [[5, 5]])
            client.delete(f"{address}/corrections/last")
    assert preview.result().status_code == 204


def test_a_click_waits_only_until_the_one_before_has_reached_its_frame(erasing, tmp_path: Path) -> None:
    client, _, address = erasing
    for _ in range(3):
        assert client.post(f"{address}/corrections", json=CLICK).status_code == 201
    with ThreadPoolExecutor(1) as pool:
        far_click = pool.submit(client.post, f"{address}/corrections", json=CLICK | {"frame": 8})
        # The server answers meanwhile.
        wait_until(lambda: client.get(f"{address}/corrections").json()["corrections"][0]["changed"] == [[3, 5]])
        assert not far_click.done()
        workers.release(tmp_path / "jobs")
    assert len(far_click.result().json()["corrections"]) == 4


def test_undo_and_redo_restore_the_masks_also_after_a_restart(erasing, start: Start, tmp_path: Path) -> None:
    client, job, address = erasing
    before = masks(client, job)
    client.post(f"{address}/corrections", json=CLICK)
    assert client.post(f"{address}/corrections/redo").status_code == 409
    assert client.delete(f"{address}/corrections/last").json()["undone"] == [CLICK]
    np.testing.assert_array_equal(masks(client, job), before)
    client.__exit__(None, None, None)
    workers.release(tmp_path / "jobs")
    client = start(workers.segment_bright, session=workers.Eraser)
    redone = client.post(f"{address}/corrections/redo").json()
    assert (redone["corrections"], redone["undone"]) == ([CLICK], [])
    assert before.any() > masks(client, job).any()
    client.delete(f"{address}/corrections/last")
    assert client.post(f"{address}/corrections", json=CLICK | {"frame": 1}).json()["undone"] == []


def test_a_correction_that_the_session_refuses_is_not_stored(erasing) -> None:
    client, job, address = erasing
    response = client.post(f"{address}/corrections", json=CLICK | {"number": 99})
    assert (response.status_code, response.json()["detail"]) == (422, "number=99: no such object")
    assert client.get(address).json()["corrections"] == []
    assert masks(client, job).any()


@pytest.mark.heavy
def test_a_job_that_is_removed_while_a_correction_spreads_leaves_no_file(erasing, tmp_path: Path) -> None:
    client, job, address = erasing
    client.post(f"{address}/corrections", json=CLICK)
    assert client.delete(address).status_code == 204
    workers.release(tmp_path / "jobs")
    client.__exit__(None, None, None)
    assert not (tmp_path / "jobs" / job["id"]).exists()


def test_features_are_prepared_on_request(erasing, tmp_path: Path) -> None:
    client, job, address = erasing
    assert client.post(f"{address}/corrections/prepare?frame=10").status_code == 422
    assert client.post(f"{address}/corrections/prepare?frame=6").status_code == 202
    wait_until((tmp_path / "jobs" / job["id"] / "prepared-7").exists)


@pytest.mark.heavy
def test_frames_can_be_seen_and_corrected_while_the_job_runs(start: Start, clip: Path, tmp_path: Path) -> None:
    client = start(workers.held, session=workers.Selector)
    job = submit(client, clip)
    assert (job["width"], job["fps"], job["frames_total"]) == (96, 25, 10)
    address = f"/v1/jobs/{job['id']}"
    for _ in attempts():
        job = client.get(address).json()
        if job["progress"] >= 0.5:
            break
        assert job["error"] is None
    assert (job["state"], job["step"], job["frames_done"], job["progress"]) == ("running", "segmenting", 5, 0.5)
    assert client.get(f"{address}/preview/5").status_code == 409
    assert has_object(client, address, 4)
    assert client.post(f"{address}/corrections", json=CLICK).status_code == 201
    assert (has_object(client, address, 4), has_object(client, address, 3)) == (False, True)
    workers.release(tmp_path / "jobs")
    assert wait(client, job).items() >= {"progress": 1, "step": None, "seconds_left": None}.items()
    assert not masks(client, job)[3:6].any()
    assert not list((tmp_path / "jobs").rglob("*.jpg"))


def test_a_brush_paints_and_erases_exactly_its_stroke(start: Start, tmp_path: Path) -> None:
    client = start(workers.segment_bright)
    job = wait(client, submit(client, encode_images(tmp_path / "two.mp4", two_squares(2))))
    address, expected = f"/v1/jobs/{job['id']}/corrections", masks(client, job, edges="map")[0] > 0
    rows, columns = np.indices(expected.shape)
    is_sure = np.ones_like(expected)
    for x, y, erase in ((36, 84, False), (150, 30, True)):  # below the left square, in the right one
        brush = {"points": [[(x + 0.5) / 192, (y + 0.5) / 128]], "radius": 6 / 128, "erase": erase}
        listed = client.post(address, json={"frame": 0, "brush": brush}).json()["corrections"][-1]
        assert listed["brush"]["points"] == brush["points"]
        distance = np.hypot(columns - x, rows - y)
        expected[distance <= 6], is_sure[abs(distance - 6) < 1.5] = not erase, False
    np.testing.assert_array_equal((masks(client, job, edges="map")[0] > 0)[is_sure], expected[is_sure])
    client.post(address, json={"frame": 0, "brush": brush | {"points": [[0.5, 0.95]]}})
    np.testing.assert_array_equal((masks(client, job, edges="map")[0] > 0)[is_sure], expected[is_sure])
    assert "changes nothing" in client.get(f"{address}/progress").json()["warning"]


def test_a_new_object_takes_nothing_from_the_cover(start: Start, tmp_path: Path) -> None:
    client = start(workers.segment_bright)
    job = wait(client, submit(client, encode_images(tmp_path / "two.mp4", two_squares(2))))
    address, selection = f"/v1/jobs/{job['id']}/corrections", {"keep": "all", "drop": 2, "edges": "map"}
    before = masks(client, job, **selection) > 0
    box, brush = [24 / 192, 64 / 128, 24 / 192, 12 / 128], {"points": [[150 / 191, 30 / 127]], "radius": 4 / 128}
    for change in {"box": box}, {"brush": brush}:  # in the left square, which is selected, and in the right one
        listed = client.post(address, json={"frame": 0, "new_object": True} | change).json()["corrections"]
    assert [correction["number"] for correction in listed] == [3, 4]
    after = masks(client, job, **selection) > 0
    assert after[before].mean() > 0.97
    assert (before[0, 30, 150], after[0, 30, 150], after[0, 50, 160]) == (False, True, False)
    erasing = {"frame": 0, "new_object": True, "brush": brush | {"erase": True}}
    assert client.post(address, json=erasing).status_code == 422


@pytest.mark.heavy
def test_bystanders_are_listed_and_shown_on_request(start: Start, tmp_path: Path) -> None:
    client = start(workers.with_bystanders)
    job = wait(client, submit(client, encode_images(tmp_path / "two.mp4", two_squares(6))))
    objects = client.get(f"/v1/jobs/{job['id']}/objects").json()["objects"]
    assert [(obj["number"], obj["is_shown"]) for obj in objects] == [(1, True), (2, False)]
    assert (masks(client, job)[0, 40, 150], masks(client, job, keep=[1, 2])[0, 40, 150]) == (0, 255)


def test_the_object_at_a_point_is_found_also_if_it_is_left_out(start: Start, tmp_path: Path) -> None:
    client = start(workers.with_bystanders)
    job = wait(client, submit(client, encode_images(tmp_path / "two.mp4", two_squares(2))))
    address = f"/v1/jobs/{job['id']}/objects/at"
    found = [client.get(address, params={"frame": 1, "x": x, "y": 0.35}).json()["number"] for x in (0.2, 0.5, 0.8, 1)]
    assert found == [1, None, 2, None]
    assert [client.get(f"{address}?{query}").status_code for query in ("frame=2", "x=1.5", "y=nan")] == [422] * 3


def test_a_point_is_outlined_and_its_thing_is_split_off(start: Start, tmp_path: Path) -> None:
    images = two_squares(2)
    for image in images:
        image[46:52, 50:140] = 230  # joins the squares
    client = start(workers.segment_bright)
    job = wait(client, submit(client, encode_images(tmp_path / "joined.mp4", images)))
    address, point = f"/v1/jobs/{job['id']}", {"frame": 0, "x": 0.8, "y": 0.3}
    [polygon] = client.get(f"{address}/corrections/meanings", params=point).json()["meanings"][0]
    corners = np.multiply([np.min(polygon, axis=0), np.max(polygon, axis=0)], (192, 128))
    np.testing.assert_allclose(corners, [[136, 24], [168, 56]], atol=2)
    assert client.get(f"{address}/corrections/meanings?frame=2").status_code == 422

    click = {"frame": 0, "add": [[0.8, 0.3]], "select": True}
    assert client.post(f"{address}/corrections", json=click | {"remove": [[0.2, 0.5]]}).status_code == 422
    assert client.post(f"{address}/corrections", json=click).json()["corrections"] == [click]
    object_id = client.get(f"{address}/objects/at", params=point).json()["number"]
    kept = masks(client, job, keep=[object_id])
    assert (kept[:, 40, 150].all(), kept[:, 60, 40].any()) == (True, False)
    for dropped, empty in ([object_id], []), ([1, object_id], [0, 1]):
        assert client.get(f"{address}/timeline", params={"drop": dropped}).json()["empty"] == empty


@pytest.mark.heavy
def test_the_timeline_has_thumbnails(start: Start, tmp_path: Path) -> None:
    images = two_squares(12)
    client = start(workers.segment_bright)
    address = f"/v1/jobs/{wait(client, submit(client, encode_images(tmp_path / 'two.mp4', images)))['id']}"
    timeline = client.get(f"{address}/timeline").json()
    assert (timeline["cuts"], timeline["empty"]) == ([], [])
    for count, frames in ((3, [2, 6, 10]), (100, list(range(12)))):
        thumbnails = client.get(f"{address}/thumbnails?count={count}").json()["thumbnails"]
        assert [thumbnail["frame"] for thumbnail in thumbnails] == frames


@pytest.mark.heavy
@pytest.mark.parametrize("params", [{"edges": "matte"}, {"feather": 2, "keep": [1]}])
def test_one_cutout_is_that_of_the_download(erasing, params: dict[str, Any]) -> None:
    client, _, address = erasing
    files = unzip(client.get(f"{address}/results/cutouts", params=params).content)
    for frame in (0, 6):
        image = gray(client.get(f"{address}/cutout/{frame}", params=params).content)
        np.testing.assert_array_equal(image, gray(files[f"{frame:05d}.png"]))


@pytest.mark.heavy
def test_the_progress_says_that_a_click_has_changed_nothing(start: Start, clip: Path) -> None:
    client = start(workers.segment_bright, session=workers.open_color_session)
    job = wait(client, submit(client, clip))
    address = f"/v1/jobs/{job['id']}/corrections"

    def read_warning() -> str | None:
        masks(client, job)  # waits for the tracking
        return client.get(f"{address}/progress").json()["warning"]

    client.post(address, json={"frame": 4, "remove": [[0.99, 0.01]]})
    assert read_warning() == "frame 4: the click changes nothing, because no object is at its point; click on the mask"
    client.delete(f"{address}/last")
    assert read_warning() is None
