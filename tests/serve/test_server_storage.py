"""The limit of the storage, and a full disk."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from serving import (
    Start,
    job_folders,
    submit,
    wait,
)
from stand_ins import temporarily, workers
from stand_ins.disks import fill_disk
from stand_ins.servers import fill_disk_for_results


def test_small_uploads_fit_into_a_small_storage(start: Start, clip: Path) -> None:
    client = start(workers.segment_bright, storage_mib=8, upload_mib=512)
    assert wait(client, submit(client, clip))["state"] == "done"


def test_storage_is_limited(start: Start, clip: Path, tmp_path: Path) -> None:
    client = start(workers.quick, upload_mib=1, storage_mib=1)
    large = tmp_path / "large.mp4"
    large.write_bytes(clip.read_bytes() + bytes(600_000))  # there is room for one of them
    wait(client, submit(client, large))
    assert client.post("/v1/jobs", files={"video": large.read_bytes()}).status_code == 507


@pytest.mark.heavy
def test_concurrent_results_stay_within_the_storage_limit(start: Start, tmp_path: Path, clip: Path) -> None:
    client = start(workers.noisy, upload_mib=1, storage_mib=1)
    job = wait(client, submit(client, clip))
    results = f"/v1/jobs/{job['id']}/results/cutouts?threshold=0."

    def fetch(threshold: int) -> tuple[int, int]:
        response = client.get(f"{results}{threshold}")
        return response.status_code, len(response.content)

    with ThreadPoolExecutor(9) as pool:
        responses = list(pool.map(fetch, range(1, 10)))
    sizes = [size for status, size in responses if status == 200]
    assert sizes
    assert [status for status, _ in responses if status != 200] == [507] * (9 - len(sizes))
    assert 2**20 - 2 * max(sizes) < sum(file.stat().st_size for file in tmp_path.glob("jobs/*/**/*")) <= 2**20


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="no /dev/full here")
def test_a_full_disk_is_reported_for_uploads_results_and_jobs(start: Start, tmp_path: Path, clip: Path) -> None:
    client = start(workers.segment_bright)
    job = wait(client, submit(client, clip))

    full_disk_error = {"detail": "the storage is full; remove a video, or wait until old ones expire"}
    for files in "uploads", "jobs":
        with temporarily():
            fill_disk(files)
            response = client.post("/v1/jobs", files={"video": clip.read_bytes()})
        assert (response.status_code, response.json()) == (507, full_disk_error)
        assert job_folders(tmp_path) == [job["id"]]
    fill_disk_for_results()
    response = client.get(f"/v1/jobs/{job['id']}/results/masks")
    assert (response.status_code, response.json()) == (507, full_disk_error)
    failing_client = start(workers.fail_with_full_disk, folder=tmp_path / "other")
    failed_job = wait(failing_client, submit(failing_client, clip))
    assert (failed_job["state"], failed_job["error"]) == ("failed", full_disk_error["detail"])
