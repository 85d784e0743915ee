"""Corrections through the API: their effect, validation and storage."""

import json
import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from serving import (
    Start,
    TestClient,
    as_files,
    decode_video,
    encode,
    encode_images,
    gray,
    masks,
    moving_square,
    submit,
    two_squares,
    unzip,
    wait,
)
from stand_ins import temporarily, workers
from stand_ins.disks import fill_disk
from stand_ins.limits import set_limits

from isomer.media.images.files import encode_image
from isomer.pipeline import segment_video
from isomer.pipeline.store import open_session
from isomer.serve.jobs import SCRATCH
from isomer.serve.routes.corrections import CorrectionRequest
from isomer.storage import Results
from isomer.storage.job import job_results
from isomer.storage.project import read_project

LENGTH, FRAME = 16, 13
POINT = 72 / 96, 32 / 64  # center of the square in that frame
CORRECTION = {"frame": FRAME, "remove": [POINT]}


@pytest.fixture(scope="module")
def video(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return encode(tmp_path_factory.mktemp("clip") / "long.mp4", count=LENGTH)


@pytest.fixture
def job(client: TestClient, video: Path) -> dict[str, Any]:
    return wait(client, submit(client, video))


@pytest.fixture(scope="module")
def address(client: TestClient, clip: Path) -> str:
    """Address of a job that stays without corrections."""
    return f"/v1/jobs/{wait(client, submit(client, clip))['id']}"


def test_a_correction_holds_through_the_shot_and_can_be_undone(client: TestClient, job: dict[str, Any]) -> None:
    address = f"/v1/jobs/{job['id']}"
    before, preview_before = masks(client, job), decode_video(client.get(f"{address}/preview").content)
    response = client.post(f"{address}/corrections", json=CORRECTION)
    assert (response.status_code, response.json()["corrections"]) == (201, [{"frame": FRAME, "remove": [list(POINT)]}])
    after = masks(client, job)
    assert (before[FRAME][32, 72], after[FRAME][32, 72]) == (255, 0)
    changed_in_masks = [index for index in range(LENGTH) if (before[index] != after[index]).any()]
    assert {FRAME - 1, FRAME, FRAME + 1} <= set(changed_in_masks)

    preview_after = decode_video(client.get(f"{address}/preview").content)
    assert len(preview_after) == LENGTH
    assert (preview_before[FRAME][64 + 32, 72, 0] > 127, preview_after[FRAME][64 + 32, 72, 0] > 127) == (True, False)
    changed_in_preview = [index for index in range(LENGTH) if (preview_before[index] != preview_after[index]).any()]
    assert set(changed_in_masks) <= set(changed_in_preview)
    assert (
        max(
            np.abs(image_before[:64].astype(int) - image_after[:64]).mean()
            for image_before, image_after in zip(preview_before, preview_after, strict=True)
        )
        < 4
    )

    response = client.delete(f"{address}/corrections/last")
    assert (response.status_code, response.json()["corrections"]) == (200, [])
    for image_before, image_after in zip(before, masks(client, job), strict=True):
        np.testing.assert_array_equal(image_before, image_after)
    response = client.delete(f"{address}/corrections/last")
    assert (response.status_code, response.json()["detail"]) == (409, "the job has no correction to undo")


@pytest.mark.heavy
def test_results_between_corrections_do_not_change_the_final_masks(start: Start, tmp_path: Path) -> None:
    """With SAM 2: data that is cached between corrections must not change the masks."""
    client = start(workers.segment_bright, session=open_session)
    video = encode_images(tmp_path / "two.mp4", two_squares(2))
    job, other_job = (wait(client, submit(client, video)) for _ in range(2))
    for kind, value in ("remove", 0), ("add", 255):
        item = {"frame": 1, kind: [[0.79, 0.32]]}
        assert client.post(f"/v1/jobs/{job['id']}/corrections", json=item).status_code == 201
        assert masks(client, job)[1, 40, 150] == value
        client.post(f"/v1/jobs/{other_job['id']}/corrections", json=item)
    np.testing.assert_array_equal(masks(client, job), masks(client, other_job))


def test_a_single_preview_frame_matches_the_preview_video(client, job):
    address = f"/v1/jobs/{job['id']}"
    for correction in CORRECTION, {"frame": 2, "box": [0.14, 0.28, 0.3, 0.44]}:  # around the square
        client.post(f"{address}/corrections", json=correction)
        preview_images = {n: gray(client.get(f"{address}/preview/{n}").content) for n in (correction["frame"], 0)}
        preview = decode_video(client.get(f"{address}/preview").content)
        for n, image in preview_images.items():
            assert np.abs(image[64:] - preview[n][64:].astype(int)).mean() < 2
    for n in -1, LENGTH:
        assert client.get(f"{address}/preview/{n}").json()["detail"].endswith("choose one of 0 to 15")


def test_an_added_object_is_listed_and_can_be_dropped(client: TestClient, job: dict[str, Any]) -> None:
    address = f"/v1/jobs/{job['id']}"
    object_ids = [obj["number"] for obj in client.get(f"{address}/objects").json()["objects"]]
    client.post(f"{address}/corrections", json={"frame": FRAME, "add": [[11 / 96, 54 / 64]]})
    objects = client.get(f"{address}/objects").json()["objects"]
    assert [obj["number"] for obj in objects] == [*object_ids, object_ids[-1] + 1]
    new_object = objects[-1]
    assert (new_object["frames"], new_object["thumbnail"].startswith("data:image/jpeg")) == (LENGTH, True)
    assert masks(client, job)[FRAME][54, 11] == 255
    assert masks(client, job, drop=[new_object["number"]])[FRAME][54, 11] == 0


def test_the_downloaded_project_gives_the_masks_of_the_server(
    client: TestClient, job: dict[str, Any], video: Path, tmp_path: Path
) -> None:
    address = f"/v1/jobs/{job['id']}"
    for correction in {"frame": 2, "add": [[0.1, 0.85]]}, CORRECTION:
        client.post(f"{address}/corrections", json=correction)
    response = client.get(f"{address}/project", params={"threshold": 0.4, "drop": ["2"]})
    assert response.headers["content-disposition"] == 'attachment; filename="long_project.zip"'
    for name, data in unzip(response.content).items():
        (tmp_path / name).write_bytes(data)
    shutil.copy(video, tmp_path / "long.mp4")
    path = tmp_path / "long.isomer.json"
    project = read_project(path)
    options = project.options
    assert (project.video, options.threshold, options.keep, options.drop) == ("long.mp4", 0.4, [], ["2"])
    assert [correction.remove for correction in project.corrections] == [(), (POINT,)]
    path.write_text(path.read_text().replace('"drop": ["2"]', '"drop": []'))
    actual = {
        name: gray(data) for name, data in as_files(segment_video(path, tmp_path / "m", formats=["masks"])).items()
    }
    server_masks = masks(client, job, threshold=0.4)
    np.testing.assert_array_equal([mask for _, mask in sorted(actual.items())], server_masks)
    assert actual[f"{FRAME:05d}.png"][32, 72] == 0


def test_a_job_of_uploaded_frames_has_no_project_file(client: TestClient) -> None:
    parts = [("frames", (f"{index}.png", encode_image(image))) for index, image in enumerate(moving_square(4))]
    job = wait(client, client.post("/v1/jobs", files=parts).json())
    response = client.get(f"/v1/jobs/{job['id']}/project")
    assert (response.status_code, response.json()["detail"].startswith("project: needs a video")) == (422, True)


@pytest.mark.heavy
@pytest.mark.parametrize("edges", ["map", "refined", "matte"])
def test_edges_match_segment_video(
    client: TestClient, job: dict[str, Any], video: Path, tmp_path: Path, edges: str
) -> None:
    address = f"/v1/jobs/{job['id']}"
    server_files = unzip(client.get(f"{address}/results/cutouts", params={"edges": edges}).content)
    shutil.copy(video, tmp_path / "long.mp4")
    for name, data in unzip(client.get(f"{address}/project").content).items():
        (tmp_path / name).write_bytes(data)
    local_files = as_files(
        segment_video(tmp_path / "long.isomer.json", tmp_path / "out", formats=["cutouts"], edges=edges)
    )
    assert server_files == local_files


def test_the_preview_has_the_requested_edges(client: TestClient, job: dict[str, Any]) -> None:
    refined, plain, matte = (
        client.get(f"/v1/jobs/{job['id']}/preview", params={"edges": edges}).content
        for edges in ("refined", "map", "matte")
    )
    assert refined == matte != plain
    assert len(decode_video(plain)) == LENGTH


@pytest.mark.parametrize(
    ("body", "status", "reason"),
    [
        (b"{", 400, "not JSON"),
        (b"", 400, "not JSON"),
        (b"[" * 5000, 400, "not JSON"),
        (b'{"frame": 1, "add": [[0.5, 0.5]]}' + b" " * 300_000, 413, "more than 262144 bytes"),
        ([], 422, "correction: "),
        ({"frame": 1}, 422, "correction: empty"),
        ({"add": [[0.5, 0.5]]}, 422, "frame: Field required"),
        ({"frame": -1, "add": [[0.5, 0.5]]}, 422, "frame: "),
        ({"frame": 10, "add": [[0.5, 0.5]]}, 422, "frame: 10 is not in the video; choose one of 0 to 9"),
        ({"frame": 10**30, "add": [[0.5, 0.5]]}, 422, "frame: "),
        ({"frame": True, "add": [[0.5, 0.5]]}, 422, "frame: "),
        ({"frame": 1, "add": [[1.5, 0.5]]}, 422, "add.0.0: "),
        ({"frame": 1, "add": [[0.5]]}, 422, "add.0.1: "),
        (b'{"frame": 1, "add": [[NaN, 0.5]]}', 422, "add.0.0: "),
        ({"frame": 1, "remove": [[0.5, 0.5]] * 65}, 422, "remove: "),
        ({"frame": 1, "box": [0.5, 0.5, 0.6, 0.1]}, 422, "its box must be within the frame"),
        ({"frame": 1, "box": [0.5, 0.5, 0.0, 0.1]}, 422, "its box must be within the frame"),
        ({"frame": 1, "add": [[0.5, 0.5]], "number": 256}, 422, "number: "),
        ({"frame": 1, "add": [[0.5, 0.5]], "mask": {}}, 422, "mask.size: "),
        ({"frame": 1, "mask": {"size": [4, 4], "counts": "3"}}, 422, "mask: its counts must add up"),
        ({"frame": 1, "mask": {"size": [4, 4], "counts": "~"}}, 422, "mask: "),
        ({"frame": 1, "mask": {"size": [9999, 4], "counts": "3"}}, 422, "mask.size.0: "),
        ({"frame": 1, "brush": {"points": [], "radius": 0.1}}, 422, "brush.points: "),
        ({"frame": 1, "add": [[0, 0]], "brush": {"points": [[0, 0]], "radius": 0.1}}, 422, "a brush comes alone"),
    ],
)
def test_an_invalid_correction_is_refused_in_one_line(
    client: TestClient, address: str, body: Any, status: int, reason: str
) -> None:
    content = {"content": body} if isinstance(body, bytes) else {"json": body}
    response = client.post(f"{address}/corrections", **content)
    assert response.status_code == status
    detail = response.json()["detail"]
    assert (reason in detail, len(detail) < 200, "\n" in detail) == (True, True, False)
    assert client.get(address).json()["corrections"] == []


def test_frames_that_are_not_segmented_take_no_correction(start: Start, clip: Path, tmp_path: Path) -> None:
    client = start(workers.endless)
    job = submit(client, clip)
    wait(client, job, "running")
    address = f"/v1/jobs/{job['id']}"
    for path in ("/project", "/times"):
        assert client.get(f"{address}{path}").status_code == 409
    assert client.post(f"{address}/corrections", json=CORRECTION).status_code == 409
    assert client.delete(f"{address}/corrections/last").status_code == 409
    client.delete(address)
    assert client.post(f"{address}/corrections", json=CORRECTION).status_code == 404
    assert client.delete(f"{address}/corrections/last").status_code == 404
    assert not (tmp_path / "jobs" / job["id"]).exists()


@pytest.mark.heavy
def test_corrections_survive_a_restart(start: Start, clip: Path, tmp_path: Path) -> None:
    client = start(workers.segment_bright, session=workers.Eraser)
    job = wait(client, submit(client, clip))
    correction = {"frame": 2, "add": [[0.25, 0.5]], "number": 3}
    client.post(f"/v1/jobs/{job['id']}/corrections", json=correction)
    client.__exit__(None, None, None)
    (job_file,) = tmp_path.glob("jobs/*/job.json")
    (job_file.parent / f"{SCRATCH}x").mkdir()  # as a server that was killed leaves
    restarted_client = start(workers.segment_bright, session=workers.Eraser)
    assert not list(tmp_path.glob(f"jobs/*/{SCRATCH}*"))
    assert restarted_client.get(f"/v1/jobs/{job['id']}").json()["corrections"] == [correction]


@pytest.mark.heavy
def test_large_corrections_reach_their_limit_sooner(start: Start, clip: Path) -> None:
    set_limits(correction_bytes_per_job=1500)
    client = start(workers.segment_bright, session=workers.Eraser)
    address = f"/v1/jobs/{wait(client, submit(client, clip))['id']}/corrections"
    large, small = ({"frame": 1, "remove": [[0.25, 0.5]] * count} for count in (64, 1))
    assert [client.post(address, json=each).status_code for each in (large, large, small)] == [201, 422, 201]


@pytest.mark.heavy
def test_concurrent_corrections_are_kept_up_to_the_limit(start: Start, clip: Path) -> None:
    set_limits(corrections_per_job=12)
    client = start(workers.segment_bright, session=workers.Eraser)
    job = wait(client, submit(client, clip))
    address = f"/v1/jobs/{job['id']}/corrections"
    corrections = [{"frame": 1, "remove": [[index / 100, 0.5]]} for index in range(16)]
    with ThreadPoolExecutor(8) as pool:
        responses = list(pool.map(lambda correction: client.post(address, json=correction), corrections))
    accepted = [
        correction for correction, response in zip(corrections, responses, strict=True) if response.status_code == 201
    ]
    assert len(accepted) == 12
    refusals = {response.json()["detail"] for response in responses if response.status_code != 201}
    assert refusals == {"correction: the job has 12, and takes no more; undo some"}
    stored_corrections = client.get(f"/v1/jobs/{job['id']}").json()["corrections"]
    assert sorted(stored_corrections, key=str) == sorted(accepted, key=str)


def test_a_correction_is_not_applied_on_a_full_disk(start: Start, clip: Path) -> None:
    client = start(workers.segment_bright, session=workers.Eraser)
    job = wait(client, submit(client, clip))
    address = f"/v1/jobs/{job['id']}"
    with temporarily():
        fill_disk("jobs")
        response = client.post(f"{address}/corrections", json={"frame": 1, "add": [[0.5, 0.5]]})
    assert (response.status_code, "storage is full" in response.json()["detail"]) == (507, True)
    assert client.get(address).json()["corrections"] == []


@pytest.mark.heavy
def test_a_shot_can_be_redrawn(start: Start, tmp_path: Path) -> None:
    client = start(workers.segment_bright)
    job = wait(client, submit(client, encode(tmp_path / "short.mp4", count=2)))
    address, before = f"/v1/jobs/{job['id']}", masks(client, job)
    assert client.post(f"{address}/corrections", json={"frame": 1, "redraw": True}).status_code == 201
    after = masks(client, job)
    assert np.not_equal(before, after).sum() < np.count_nonzero(after) / 4
    assert Results.open(job_results(tmp_path / "jobs" / job["id"])).changed_positions(1) == [0, 1]
    assert len(decode_video(client.get(f"{address}/preview").content)) == 2


def test_a_correction_may_have_all_keys_of_a_stored_project() -> None:
    stored = Path(__file__).parents[1] / "compat/stored/r3/project/redrawn.isomer.json"
    for content in json.loads(stored.read_bytes())["corrections"]:
        assert CorrectionRequest.model_validate_json(json.dumps(content)).frame == content["frame"]


@pytest.mark.heavy
@pytest.mark.parametrize(
    "correction",
    [
        {"add": [[0.5, 0.5]], "number": 2},
        {"box": [0.1, 0.1, 0.5, 0.5]},
        {"redraw": True},
    ],
)
def test_a_listed_correction_can_be_sent_again(client: TestClient, clip: Path, correction: dict) -> None:
    address = f"/v1/jobs/{wait(client, submit(client, clip))['id']}"
    client.post(f"{address}/corrections", json={"frame": 1} | correction)
    [listed_correction] = client.get(address).json()["corrections"]
    assert correction.items() <= listed_correction.items()
    assert client.post(f"{address}/corrections", json=listed_correction).status_code == 201
    assert client.get(address).json()["corrections"] == [listed_correction, listed_correction]
