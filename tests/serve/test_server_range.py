"""Jobs with a time range, a frame rate or a crop."""

from pathlib import Path

import av
import cv2
import numpy as np
import pytest
from barred_frames import PILLARBOX, with_bars
from serving import Start, TestClient, as_files, encode, encode_images, encode_with_tone, gray, submit, unzip, wait

from isomer.media import open_frames
from isomer.media.images.files import encode_image
from isomer.pipeline import segment_video

FPS = 25


def check_tone(path: Path) -> None:
    """Check that a tone lasts from 1 to 2 s."""
    with av.open(str(path)) as container:
        levels = [(frame.time, np.abs(frame.to_ndarray()).max()) for frame in container.decode(audio=0)]
    times = [time for time, level in levels if level > 0.3]
    assert (times[0], times[-1]) == (pytest.approx(1.0, abs=0.05), pytest.approx(2.0, abs=0.05))


def test_a_time_range_of_a_video_is_segmented(client: TestClient, tmp_path: Path) -> None:
    with encode_with_tone(tmp_path / "bar.mp4").open("rb") as content:
        response = client.post("/v1/jobs?start=1&end=3", files={"video": ("bar.mp4", content)})
    job = wait(client, response.json())
    assert (job["state"], job["frames_total"]) == ("done", 50)
    times = client.get(f"/v1/jobs/{job['id']}/times").json()["times"]
    assert times == pytest.approx(np.arange(50) / FPS, abs=1e-3)
    masks = unzip(client.get(f"/v1/jobs/{job['id']}/results/masks").content)
    assert sorted(masks) == [f"{frame_index:05d}.png" for frame_index in range(50)]
    edges = [int(np.flatnonzero(gray(masks[name])[32])[0]) for name in sorted(masks)]
    assert edges == pytest.approx(np.arange(25, 75), abs=1)

    # The tone begins 1 s after the first frame of the part.
    (tmp_path / "overlay.mp4").write_bytes(client.get(f"/v1/jobs/{job['id']}/results/overlay").content)
    check_tone(tmp_path / "overlay.mp4")
    for index, query in enumerate(("", "?drop=1")):  # the preview has it too, also when it is written again
        path = tmp_path / f"preview{index}.mp4"
        path.write_bytes(client.get(f"/v1/jobs/{job['id']}/preview{query}").content)
        check_tone(path)


def test_uploaded_frames_get_the_requested_frame_rate(client: TestClient) -> None:
    frames = [("frames", (f"{i}.png", encode_image(np.full((32, 48, 3), 60 * i, np.uint8)))) for i in range(3)]
    job = wait(client, client.post("/v1/jobs?fps=30000/1001", files=frames).json())
    assert (job["state"], job["fps"]) == ("done", pytest.approx(30000 / 1001))


@pytest.mark.heavy
def test_a_crop_matches_segment_video(start: Start, tmp_path: Path) -> None:
    clip = encode(tmp_path / "large.mp4", size=(192, 128))
    client = start()
    jobs = []
    for crop in ("8,0,96,64", "100,0,96,64"):
        with clip.open("rb") as content:
            response = client.post("/v1/jobs", params={"crop": crop}, files={"video": ("large.mp4", content)})
        jobs.append(wait(client, response.json()))
    assert jobs[0]["state"] == "done", jobs[0]["error"]
    assert jobs[1]["error"] == "crop=100,0,96,64: must be inside the frame, which has 192x128 pixels"
    masks = unzip(client.get(f"/v1/jobs/{jobs[0]['id']}/results/masks").content)
    options = {"formats": ["masks"], "size": 256, "crop": "8,0,96,64"}
    expected = as_files(segment_video(clip, tmp_path / "masks", **options))
    assert masks == expected
    assert all(gray(data).any() for data in masks.values())


@pytest.mark.heavy
def test_results_leave_bars_and_boxes_as_they_are(start: Start, tmp_path: Path) -> None:
    clip = encode_images(tmp_path / "bars.mp4", [with_bars(PILLARBOX)] * 3)
    client = start()
    url = f"/v1/jobs/{wait(client, submit(client, clip))['id']}"
    query = {"background": "red", "untouched": ["48,0,20,20", "0,0,9,9"]}
    composites = unzip(client.get(f"{url}/results/composites", params=query).content)
    composite, original = (
        cv2.imdecode(np.frombuffer(composites["00000.png"], np.uint8), 1),
        next(iter(open_frames(clip))),
    )
    assert np.array_equal(composite[:20, :68, ::-1], original.image[:20, :68])
    cutout = client.get(f"{url}/cutout/1", params={"invert": True, "untouched": "0,0,9,9"}).content
    alpha = cv2.imdecode(np.frombuffer(cutout, np.uint8), cv2.IMREAD_UNCHANGED)[..., 3]
    assert np.count_nonzero(alpha[:, :48]) == 81
    x, _, width, _ = client.get(f"{url}/title", params={"title": "HI THERE"}).json()["box"]
    assert 44 < 160 * x < 160 * (x + width) < 116
    refused = client.get(f"{url}/results/composites", params={"untouched": "150,0,20,20"})
    assert (refused.status_code, "must be inside the frame" in refused.text) == (422, True)


@pytest.mark.parametrize(
    ("query", "reason"),
    [
        ("fps=0", "must be a number above 0"),
        ("start=3&end=2", "must be later"),
        ("start=9", "has no frame from 9.0s"),
        ("start=x", "start=x"),
        ("end=inf", "end="),
        ("crop=1,2,3", "crop=1,2,3: must be X,Y,W,H"),
    ],
)
def test_an_invalid_range_rate_or_crop_is_refused(client: TestClient, clip: Path, query: str, reason: str) -> None:
    with clip.open("rb") as content:
        response = client.post(f"/v1/jobs?{query}", files={"video": ("clip.mp4", content)})
    job = response.json()
    detail = job["detail"] if response.status_code == 422 else wait(client, job)["error"]
    assert reason in detail
