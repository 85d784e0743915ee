"""A job becomes a project, and a project a job."""

import io
import zipfile
from pathlib import Path

import numpy as np
import pytest
from serving import Start, as_files, encode, encode_images, gray, job_folders, masks, submit, two_squares, unzip, wait
from stand_ins import workers

from isomer import segment_video
from isomer.pipeline import open_project
from isomer.storage.project import read_project

CLICK = {"frame": 1, "remove": [[0.79, 0.36]]}  # on the right square


@pytest.mark.parametrize(
    ("query", "first", "count"), [pytest.param("", 0, 6, marks=pytest.mark.heavy), ("start=0.08&end=0.2", 2, 3)]
)
def test_a_project_has_the_masks_of_its_job_and_opens_again(
    start: Start, tmp_path: Path, query: str, first: int, count: int
) -> None:
    client = start(workers.segment_bright)
    video = encode_images(tmp_path / "two.mp4", two_squares(6))
    job = wait(client, client.post(f"/v1/jobs?{query}", files={"video": ("two.mp4", video.read_bytes())}).json())
    client.post(f"/v1/jobs/{job['id']}/corrections", json=CLICK)
    expected, download = masks(client, job), client.get(f"/v1/jobs/{job['id']}/project").content
    assert (len(expected), expected[:, 46, 152].any(), expected[:, 60, 40].all()) == (count, False, True)

    files = unzip(download)
    for name, data in files.items():
        (tmp_path / name).write_bytes(data)
    assert read_project(tmp_path / "two.isomer.json").corrections[0].frame == first + 1
    local = as_files(segment_video(tmp_path / "two.isomer.json", tmp_path / "out", formats=["masks"]))
    np.testing.assert_array_equal([gray(data) for _, data in sorted(local.items())], expected)

    for parts in ([download], list(files.values())[::-1]):
        form = [("video", video.read_bytes()), *(("project", part) for part in parts)]
        again = wait(client, client.post("/v1/jobs", files=form).json())
        assert (again["error"], again["corrections"]) == (None, [CLICK])
        np.testing.assert_array_equal(masks(client, again), expected)
    client.delete(f"/v1/jobs/{again['id']}/corrections/last")
    assert masks(client, again)[:, 46, 152].all()


@pytest.mark.heavy
def test_the_project_of_a_video_with_a_long_name_finds_it(start: Start, clip: Path, tmp_path: Path) -> None:
    client, video = start(workers.segment_bright), tmp_path / "home" / ("\u732b" * 82 + ".mp4")
    video.parent.mkdir()
    video.write_bytes(clip.read_bytes())
    job = wait(client, client.post("/v1/jobs", files={"video": (video.name, video.read_bytes())}).json())
    for name, data in unzip(client.get(f"/v1/jobs/{job['id']}/project").content).items():
        video.with_name(name).write_bytes(data)
    (project,) = video.parent.glob("*.json")
    with open_project(project) as opened:
        assert opened.frames.path == video


def test_a_bad_project_is_refused_at_once(start: Start, clip: Path, tmp_path: Path) -> None:
    client = start(workers.segment_bright, upload_mib=1)
    job = wait(client, submit(client, clip))
    project, video = client.get(f"/v1/jobs/{job['id']}/project").content, clip.read_bytes()
    large = io.BytesIO()
    with zipfile.ZipFile(large, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("a.isomer.zip", bytes(2**21))
    for query, video_data, parts, reason in (
        ("", encode(tmp_path / "other.mp4", count=9).read_bytes(), [project], "video: not the video of this project"),
        ("start=0.1", video, [project], "project: has its own frames"),
        ("", video, [project[:-30]], "project: is incomplete"),
        ("", video, [unzip(project)["square.isomer.zip"]], "project: is incomplete"),
        ("", video, [b"{}", b"{}"], "project: is incomplete"),
        ("", video, [large.getvalue()], "project: more than 1 MiB when unpacked"),
        ("", video, [project] * 3, "the form has another field"),
    ):
        response = client.post(f"/v1/jobs?{query}", files=[("video", video_data), *(("project", p) for p in parts)])
        assert (response.status_code, response.json()["detail"][: len(reason)]) == (422, reason)
    assert job_folders(tmp_path) == [job["id"]]
