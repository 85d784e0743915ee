"""Results of the server with the real model, which must match those of the command line."""

import base64
import io
import json
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path
from typing import Any

import av
import cv2
import numpy as np
import pytest
from numpy.typing import NDArray
from optional_packages import import_or_skip
from PIL import Image, ImageFont
from serving import (
    JobQueue,
    Start,
    TestClient,
    as_files,
    create_app,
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
from stand_ins import workers
from stand_ins.work import record_edge_runtimes

from isomer.media import RenderOptions, SegmentedFrame, open_frames
from isomer.media.drawing import rendering
from isomer.media.images.files import encode_image
from isomer.media.writing.fonts import DEFAULT_FONT
from isomer.options import VideoOptions
from isomer.pipeline import find_objects, segment_video
from isomer.runtime import Runtime
from isomer.serve.jobs import Job
from isomer.serve.options import Limits
from isomer.serve.workers import frame_tasks


@pytest.fixture(scope="module")
def client(tmp_path_factory: pytest.TempPathFactory) -> Iterator[TestClient]:
    queue = JobQueue(tmp_path_factory.mktemp("server") / "jobs", Limits(), VideoOptions(size=256))
    with TestClient(create_app(queue), base_url="http://localhost") as client:
        client.folder = queue.store.path(Job(id=""))
        yield client


@pytest.fixture(scope="module")
def job(client: TestClient, clip: Path) -> dict[str, object]:
    return wait(client, submit(client, clip))


@pytest.fixture(scope="module")
def project(clip: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The project of the clip, from which the command writes outputs without segmenting again."""
    path = tmp_path_factory.mktemp("project") / "square.isomer.json"
    find_objects(clip, VideoOptions(size=256), path)
    return path


@pytest.fixture(scope="module")
def expected(project: Path) -> dict[str, bytes]:
    """Probability PNGs by name, as the command line writes them of a project."""
    return as_files(segment_video(project, project.with_name("maps"), formats=["probabilities"]))


def palette(data: bytes) -> NDArray[np.uint8]:
    return np.asarray(Image.open(io.BytesIO(data)))


def test_an_anamorphic_video_is_shown_in_its_shape(start: Start, tmp_path: Path) -> None:
    client = start(workers.segment_bright)
    path = encode(tmp_path / "dv.mp4", count=3, size=(96, 64), aspect="4/3")
    job = wait(client, submit(client, path))
    assert (job["width"], job["height"]) == (96, 64)
    address = f"/v1/jobs/{job['id']}"
    assert decode_video(client.get(f"{address}/preview").content)[0].shape == (2 * 64, 128, 3)
    with av.open(io.BytesIO(client.get(f"{address}/results/overlay").content)) as container:
        stream = container.streams.video[0]
        assert (stream.cctx.width, stream.cctx.height, stream.sample_aspect_ratio) == (96, 64, Fraction(4, 3))


def test_a_finished_job_reports_its_name_size_and_speed(job: dict[str, object]) -> None:
    assert (job["state"], job["error"], job["warning"]) == ("done", None, None)
    assert (job["name"], job["frames_done"], job["frames_total"]) == ("square.mp4", 10, 10)
    assert (job["width"], job["height"], job["fps"]) == (96, 64, 25.0)
    assert job["frames_per_second"] > 0


def test_probabilities_match_segment_video(
    client: TestClient, job: dict[str, object], expected: dict[str, bytes], clip: Path, tmp_path: Path
) -> None:
    response = client.get(f"/v1/jobs/{job['id']}/results/probabilities")
    assert response.headers["content-type"] == "application/zip"
    assert response.headers["content-disposition"] == 'attachment; filename="square_probabilities.zip"'
    assert unzip(response.content) == expected
    assert as_files(segment_video(clip, tmp_path / "maps", formats=["probabilities"], size=256)) == expected


@pytest.mark.parametrize(("threshold", "rounded"), [(0.3, 0.3), (0.496, 0.5)])
def test_masks_are_the_maps_at_the_threshold(
    client: TestClient, job: dict[str, object], expected: dict[str, bytes], threshold: float, rounded: float
) -> None:
    response = client.get(f"/v1/jobs/{job['id']}/results/masks", params={"threshold": threshold})
    masks = unzip(response.content)
    assert masks.keys() == expected.keys()
    for name, png in expected.items():
        np.testing.assert_array_equal(gray(masks[name]) == 255, gray(png) / 255 >= rounded)


def test_objects_are_tracked_in_the_stored_maps(
    client: TestClient, job: dict[str, object], expected: dict[str, bytes], project: Path, tmp_path: Path
) -> None:
    url = f"/v1/jobs/{job['id']}/results/palette"
    tracked_files, untracked_files = (
        unzip(client.get(url, params={"threshold": 0.3, "objects": tracks_objects}).content)
        for tracks_objects in (True, False)
    )
    summary = segment_video(project, tmp_path / "apart", formats=["palette"], objects=True, threshold=0.3)
    assert tracked_files == as_files(summary)
    for name, png in expected.items():
        np.testing.assert_array_equal(palette(untracked_files[name]), gray(png) / 255 >= 0.3)  # small regions included


@pytest.mark.parametrize(("selection", "covered"), [({}, 1), ({"keep": "all"}, 1), ({"drop": "largest"}, 0)])
def test_objects_are_chosen_in_the_stored_maps(
    client: TestClient, job: dict[str, object], selection: dict[str, str], covered: int
) -> None:
    files = unzip(client.get(f"/v1/jobs/{job['id']}/results/masks", params=selection).content)
    assert len(files) == 10
    for index, name in enumerate(sorted(files)):
        square = gray(files[name])[20:44, 8 + 4 * index : 32 + 4 * index] > 0
        assert square.mean() == pytest.approx(covered, abs=0.1), name


@pytest.mark.parametrize(
    ("selector", "problem"), [("him", "keep=him: must be an object ID"), ("77", "keep=77: no such object")]
)
def test_an_object_that_is_not_there_is_refused(
    client: TestClient, job: dict[str, object], selector: str, problem: str
) -> None:
    response = client.get(f"/v1/jobs/{job['id']}/results/masks", params={"keep": [selector]})
    assert response.status_code == 422
    assert response.json()["detail"].startswith(problem)


@pytest.mark.parametrize(
    "adjustment", [{"grow": 3}, {"shrink": 2}, {"fill_holes": True}, {"min_area": 400}, {"feather": 2.5}]
)
def test_adjustments_match_local_rendering(
    client: TestClient, job: dict[str, object], expected: dict[str, bytes], clip: Path, adjustment: dict[str, Any]
) -> None:
    kind = "cutouts" if "feather" in adjustment else "masks"
    files = unzip(client.get(f"/v1/jobs/{job['id']}/results/{kind}", params=adjustment).content)
    plain = unzip(client.get(f"/v1/jobs/{job['id']}/results/cutouts").content)
    render_options = RenderOptions(**adjustment)
    for frame in open_frames(clip):
        name = f"{frame.name}.png"
        probability, alpha = (np.float32(values / 255) for values in (gray(expected[name]), gray(plain[name])[..., 3]))
        segmented = SegmentedFrame.from_frame(frame, probability, alpha=alpha)
        expected_image = (
            rendering.render_matte(segmented, render_options)
            if kind == "cutouts"
            else rendering.render_mask(segmented, render_options)
        )
        actual_image = gray(files[name])
        np.testing.assert_array_equal(actual_image[..., 3] if kind == "cutouts" else actual_image, expected_image)


@pytest.mark.parametrize("adjustment", [{"grow": -1}, {"shrink": 101}, {"feather": "much"}, {"min_area": 0.5}])
def test_an_adjustment_out_of_range_is_refused(
    client: TestClient, job: dict[str, object], adjustment: dict[str, object]
) -> None:
    response = client.get(f"/v1/jobs/{job['id']}/results/masks", params=adjustment)
    assert response.status_code == 422
    ((name, value),) = adjustment.items()
    assert response.json()["detail"].startswith(f"{name}={value}: ")


def test_objects_are_listed_with_frame_counts_and_thumbnails(client: TestClient, job: dict[str, object]) -> None:
    address = f"/v1/jobs/{job['id']}"
    objects = client.get(f"{address}/objects").json()["objects"]
    palette_files = unzip(client.get(f"{address}/results/palette", params={"objects": True}).content)
    ids_per_frame = [set(np.unique(palette(data))) - {0} for data in palette_files.values()]
    assert {obj["number"] for obj in objects} == set().union(*ids_per_frame) != set()
    for obj in objects:
        assert obj["frames"] == sum(obj["number"] in object_ids for object_ids in ids_per_frame)
        head, _, image = obj["thumbnail"].partition(",")
        assert head == "data:image/jpeg;base64"
        assert Image.open(io.BytesIO(base64.b64decode(image))).size == (240, 144)


def test_the_preview_omits_dropped_objects(client: TestClient, job: dict[str, object]) -> None:
    address = f"/v1/jobs/{job['id']}"
    object_ids = [obj["number"] for obj in client.get(f"{address}/objects").json()["objects"]]
    full_preview = decode_video(client.get(f"{address}/preview").content)
    empty_preview = decode_video(client.get(f"{address}/preview", params={"drop": object_ids}).content)
    assert len(empty_preview) == len(full_preview)
    assert max(preview_image[64:].max() for preview_image in full_preview) > 200
    assert max(preview_image[64:].max() for preview_image in empty_preview) < 20


def test_videos_have_every_frame(client: TestClient, job: dict[str, object]) -> None:
    for kind, media_type in (("overlay", "video/mp4"), ("mask", "video/mp4"), ("cutout", "video/webm")):
        response = client.get(f"/v1/jobs/{job['id']}/results/{kind}")
        assert response.headers["content-type"] == media_type
        images = decode_video(response.content)
        assert (len(images), images[0].shape) == (10, (64, 96, 3))


def test_the_preview_shows_the_frame_above_its_probability_map(
    client: TestClient, job: dict[str, object], expected: dict[str, bytes], clip: Path
) -> None:
    preview = decode_video(client.get(f"/v1/jobs/{job['id']}/preview").content)
    originals = decode_video(clip.read_bytes())
    assert len(preview) == len(originals) == len(expected)
    for preview_image, original, name in zip(preview, originals, sorted(expected), strict=True):
        assert preview_image.shape == (128, 96, 3)
        assert np.abs(preview_image[:64].astype(int) - original).mean() < 8
        assert np.abs(preview_image[64:, :, 0].astype(int) - gray(expected[name])).mean() < 4


def test_events_end_with_the_result(start: Start, clip: Path) -> None:
    client = start(workers.segment_bright)
    job = submit(client, clip)
    with client.stream("GET", f"/v1/jobs/{job['id']}/events") as response:
        assert response.headers["content-type"].startswith("text/event-stream")
        events = [json.loads(line[6:]) for line in response.iter_lines() if line.startswith("data: ")]
    assert events[-1]["state"] == "done"
    counts = [event["frames_done"] for event in events]
    assert counts == sorted(counts)


@pytest.mark.heavy
def test_frames_are_taken_in_the_order_they_come(start: Start, tmp_path: Path) -> None:
    client = start(workers.segment_bright)
    images = moving_square(6)
    names = ["../../../b.png", f"{tmp_path}/a.png", "b.png", "b.png", "..", "C:\\z.png"]
    parts = [
        ("frames", (name, encode_image(image, (".png", ".jpg")[index % 2])))
        for index, (name, image) in enumerate(zip(names, images, strict=True))
    ]
    job = wait(client, client.post("/v1/jobs", files=parts).json())
    assert (job["state"], job["frames_total"], job["error"]) == ("done", 6, None)
    maps = unzip(client.get(f"/v1/jobs/{job['id']}/results/probabilities").content)
    assert sorted(maps) == [f"{index:05d}.png" for index in range(6)]
    preview = decode_video(client.get(f"/v1/jobs/{job['id']}/preview").content)
    for preview_image, image in zip(preview, images, strict=True):
        assert np.abs(preview_image[:64].astype(int) - image).mean() < 10


def test_a_removed_job_is_gone(start: Start, clip: Path) -> None:
    client = start(workers.quick)
    job = wait(client, submit(client, clip))
    assert client.delete(f"/v1/jobs/{job['id']}").status_code == 204
    for path in ("", "/events", "/preview", "/results/mask"):
        assert client.get(f"/v1/jobs/{job['id']}{path}").status_code == 404


@pytest.mark.heavy
def test_a_damaged_video_is_done_with_a_warning(client: TestClient, tmp_path: Path) -> None:
    cut = encode(tmp_path / "cut.mkv", fps=2)
    cut.write_bytes(cut.read_bytes()[: -cut.stat().st_size // 6])
    job = wait(client, submit(client, cut))
    assert job["state"] == "done"
    assert 2 <= job["frames_done"] < 10
    assert job["warning"].startswith("video: damaged after ")
    assert job["is_damaged"]


@pytest.mark.parametrize(
    ("background", "rgb"), [("white", (255, 255, 255)), ("Grey", (128, 128, 128)), ("#203040", (0x20, 0x30, 0x40))]
)
def test_a_composite_has_the_requested_background(
    client: TestClient, job: dict[str, object], background: str, rgb: tuple[int, int, int]
) -> None:
    url = f"/v1/jobs/{job['id']}/results/composites"
    png = unzip(client.get(url, params={"background": background, "threshold": 0.99}).content)["00000.png"]
    assert (cv2.cvtColor(gray(png), cv2.COLOR_BGR2RGB)[0, 0] == rgb).all()


@pytest.mark.parametrize("background", ["FILE", "video", "../video", "upload:../video", "blur:x", "white\nvideo", ""])
def test_a_file_on_the_server_is_refused_as_background(
    client: TestClient, job: dict[str, object], background: str, tmp_path: Path
) -> None:
    if background == "FILE":
        background = str(tmp_path / "beach.png")
        Path(background).write_bytes(encode_image(np.zeros((8, 8, 3), np.uint8)))
    response = client.get(f"/v1/jobs/{job['id']}/results/composite", params={"background": background})
    assert response.status_code == 422
    assert "background" in response.json()["detail"]


def test_a_query_takes_the_spellings_of_the_command(client: TestClient, job: dict[str, object], clip: Path) -> None:
    url = f"/v1/jobs/{job['id']}/results/cutouts"
    typed = {"keep": "ALL", "threshold": "0,6", "object_size": "60%", "outline": "4px", "edges": "Map", "grow": "1px"}
    meant = {"keep": "all", "threshold": 0.6, "object_size": 60, "outline": 4, "edges": "map", "grow": 1}
    assert unzip(client.get(url, params=typed).content) == unzip(client.get(url, params=meant).content)
    assert client.get(url, params={"threshold": "1,5"}).status_code == 422
    query = {"quality": "Fast", "end": "0,1s", "crop": "0,0,64px,48px"}
    other = wait(client, client.post("/v1/jobs", params=query, files={"video": clip.read_bytes()}).json())
    assert (other["state"], other["quality"], other["frames_done"]) == ("done", "fast", 3)


def test_a_background_can_be_uploaded(client: TestClient, job: dict[str, object], tmp_path: Path) -> None:
    address = f"/v1/jobs/{job['id']}"
    red = encode_image(np.full((64, 96, 3), (250, 10, 20), np.uint8))
    for content in (
        red,
        encode_images(tmp_path / "red.mp4", [np.full((64, 96, 3), (250, 10, 20), np.uint8)] * 3).read_bytes(),
    ):
        response = client.post(f"{address}/backgrounds", content=content)
        assert response.status_code == 201
        background = response.json()["background"]
        assert client.get(f"{address}/backgrounds/{background.partition(':')[2]}").content == content
        query = {"background": background, "threshold": 0.99}
        images = unzip(client.get(f"{address}/results/composites", params=query).content)
        assert len(images) == 10
        corner = cv2.cvtColor(gray(images["00009.png"]), cv2.COLOR_BGR2RGB)[0, 0]
        assert np.abs(corner.astype(int) - (250, 10, 20)).max() < 6


def test_a_bad_background_is_refused(client: TestClient, job: dict[str, object]) -> None:
    address = f"/v1/jobs/{job['id']}"
    before = client.get(address).json()["bytes"]
    response = client.post(f"{address}/backgrounds", content=b"just text")
    assert (response.status_code, response.json()["detail"].startswith("background: not an image")) == (422, True)
    assert client.get(address).json()["bytes"] == before
    response = client.get(f"{address}/results/composite", params={"background": "upload:0123"})
    assert (response.status_code, "no such file" in response.json()["detail"]) == (422, True)


def test_a_transparent_composite_video_is_refused_with_the_reason(client: TestClient, job: dict[str, object]) -> None:
    response = client.get(f"/v1/jobs/{job['id']}/results/composite", params={"background": "transparent"})
    assert response.status_code == 422
    assert "videos of this format have no alpha" in response.json()["detail"]


@pytest.mark.parametrize(
    ("source", "layers"),
    [
        ("project", {"title": "Größe\n50% & more", "title_color": "red", "title_place": "top"}),
        # For a video, the command holds frames back until it has placed the title.
        pytest.param("clip", {"title": "PASTA NIGHT"}, marks=pytest.mark.heavy),
        ("project", {"background": "blue", "object_size": 60, "object_place": "0.3,0.6"}),
        ("project", {"background": "blue", "sticker_side": 128, "outline": "5"}),
    ],
)
def test_layers_match_those_of_the_command(
    client: TestClient, job: dict, tmp_path: Path, request: pytest.FixtureRequest, source: str, layers: dict
) -> None:
    answer = client.get(f"/v1/jobs/{job['id']}/results/composites", params=layers)
    options = layers | {"size": 256} if source == "clip" else layers
    summary = segment_video(request.getfixturevalue(source), tmp_path, formats=["composites"], **options)
    assert unzip(answer.content) == as_files(summary)
    assert client.get(f"/v1/jobs/{job['id']}/results/masks", params=layers).status_code == 200


def test_a_sticker_for_a_messenger_is_the_commands(
    client: TestClient, job: dict, project: Path, tmp_path: Path
) -> None:
    address = f"/v1/jobs/{job['id']}/results"
    (path,) = segment_video(project, tmp_path, sticker_for="discord").outputs
    assert client.get(f"{address}/cutout-gif?sticker_for=discord&background=transparent").content == path.read_bytes()
    refused = client.get(f"{address}/overlay?sticker_for=discord")
    assert (refused.status_code, "has the format cutout-gif" in refused.json()["detail"]) == (422, True)


def test_a_title_has_the_same_place_in_its_layout_and_in_the_download(client: TestClient, job: dict) -> None:
    address, title = f"/v1/jobs/{job['id']}", {"title": "PASTA NIGHT"}
    layout = client.get(f"{address}/title", params=title).json()
    left, top, width, height = layout["box"]
    fixed = {"title_size": layout["size"], "title_place": f"{left + width / 2},{top + height / 2}"}
    chosen, given = (
        np.array(Image.open(io.BytesIO(max(unzip(answer.content).items())[1])))[..., 3] / 255
        for answer in (client.get(f"{address}/results/cutouts", params=title | extra) for extra in ({}, fixed))
    )
    assert abs(chosen - given).sum() < 0.1 * given.sum()


@pytest.mark.parametrize(
    ("query", "color"), [("white", "#000000"), ("transparent", "#ffffff"), ("white&title_color=white", "#ffffff")]
)
def test_the_layout_of_a_title_has_the_color_for_its_background(
    client: TestClient, job: dict, query: str, color: str
) -> None:
    assert client.get(f"/v1/jobs/{job['id']}/title?title=AB&background={query}").json()["color"] == color


def test_a_title_takes_an_uploaded_font_but_no_path(client: TestClient, job: dict) -> None:
    address, font = f"/v1/jobs/{job['id']}", ImageFont.load_default(20).font_bytes
    uploaded = client.post(f"{address}/backgrounds", content=font).json()["background"]
    own, default = (client.get(f"{address}/title?title=AB{query}").json() for query in (f"&title_font={uploaded}", ""))
    assert own["image"] != default["image"]
    assert client.get(f"{address}/title", params={"title": "A", "title_font": str(DEFAULT_FONT)}).status_code == 422
    assert "not a font" in client.post(f"{address}/backgrounds", content=font[:100]).json()["detail"]


def test_one_hidden_frame_is_that_of_the_download(start: Start, clip: Path) -> None:
    client = start(workers.segment_everybody)
    job = wait(client, submit(client, clip))
    images = unzip(client.get(f"/v1/jobs/{job['id']}/results/composites?background=pixelate&invert=true").content)
    for frame in 0, 7:
        single = client.get(f"/v1/jobs/{job['id']}/hidden/{frame}?background=pixelate").content
        assert np.array_equal(gray(single), gray(images[f"{frame:05d}.png"]))


@pytest.mark.heavy
def test_a_point_chooses_the_subject_of_a_job(client: TestClient, tmp_path: Path) -> None:
    video = {"video": ("two.mp4", encode_images(tmp_path / "two.mp4", two_squares(3)).read_bytes())}
    job = wait(client, client.post("/v1/jobs?at=0.79,0.39&quality=fast", files=video).json())
    assert [(mask[50, 152], mask[60, 46]) for mask in masks(client, job)] == [(255, 0)] * 3
    for query in "at=2,0", "at=0.5,0.5&names=true":
        assert client.post(f"/v1/jobs?{query}", files=video).status_code == 422


def test_a_single_cutout_runs_on_the_device_of_the_server(client: TestClient, job: dict) -> None:
    import_or_skip("onnxruntime")
    runtimes = record_edge_runtimes()
    folder = client.folder / job["id"]
    frame_tasks.render_frame(folder, Limits(), 0, VideoOptions(formats=["cutouts"], backend="onnx", device="cpu"))
    assert runtimes == [Runtime.from_options(VideoOptions(backend="onnx", device="cpu"))]
