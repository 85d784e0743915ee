"""Uploads: which are refused, and that they leave no files."""

import socket
import struct
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import av
import pytest
from serving import (
    Start,
    TestClient,
    encode,
    job_folders,
    moving_square,
    submit,
    wait,
)
from stand_ins import workers

from isomer.media.images.files import encode_image


def png_header(width: int, height: int) -> bytes:
    """A PNG with almost no data whose header claims a size; a decoder would allocate all of it."""

    def chunk(kind: bytes, content: bytes) -> bytes:
        return struct.pack(">I4s", len(content), kind) + content + struct.pack(">I", zlib.crc32(kind + content))

    header = struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0)
    data = zlib.compress(bytes(10_000))
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + chunk(b"IDAT", data) + chunk(b"IEND", b"")


def write_mjpeg(path: Path, size: tuple[int, int], count: int) -> None:
    with av.open(str(path), "w") as container:
        stream = container.add_stream("mjpeg", rate=25)
        stream.cctx.width, stream.cctx.height, stream.cctx.pix_fmt = *size, "yuvj420p"
        for _ in range(count):
            container.mux(stream.encode(av.VideoFrame(*size, "yuvj420p")))
        container.mux(stream.encode(None))


@pytest.mark.parametrize(
    ("files", "reason"),
    [
        ({"video": b"just text"}, "not a video"),
        ({"video": b""}, "not a video"),
        ({"video": png_header(64, 64)}, "not a video"),
        ({"frames": b"GIF89a and so on"}, "neither PNG nor JPEG"),
        ({"frames": b""}, "empty"),
        ({"frames": png_header(100_000, 100_000)}, "pixels"),
        ({"other": b"x"}, "another field"),
        ([("video", b"x"), ("video", b"y")], "another field"),
        ([("video", b"x"), ("frames", png_header(64, 64))], "another field"),
        ([("frames", png_header(64, 64)), ("frames", png_header(64, 65))], "64x65"),
    ],
)
def test_bad_uploads_are_refused(start: Start, tmp_path: Path, files: Any, reason: str) -> None:
    client = start(workers.quick)
    response = client.post("/v1/jobs", files=files)
    assert response.status_code == 422
    assert reason in response.json()["detail"]
    assert str(tmp_path) not in response.text
    assert job_folders(tmp_path) == []


@pytest.mark.parametrize(
    "playlist",
    [
        "#EXTM3U\n#EXTINF:1,\n{address}\n",
        "ffconcat version 1.0\nfile {address}\n",
        "<?xml version='1.0'?><MPD><BaseURL>{address}</BaseURL></MPD>",
    ],
)
def test_playlists_are_refused_and_not_followed(start: Start, tmp_path: Path, clip: Path, playlist: str) -> None:
    client = start(workers.quick)
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.settimeout(0)
        for address in (clip.as_uri(), f"http://127.0.0.1:{listener.getsockname()[1]}/clip.mp4"):
            response = client.post("/v1/jobs", files={"video": playlist.format(address=address).encode()})
            assert (response.status_code, "not a video" in response.json()["detail"]) == (422, True)
        with pytest.raises(BlockingIOError):
            listener.accept()
    assert job_folders(tmp_path) == []


def test_broken_forms_are_refused(start: Start, tmp_path: Path, clip: Path) -> None:
    client = start(workers.quick)
    boundary = {"content-type": "multipart/form-data; boundary=b"}
    part = b'--b\r\ncontent-disposition: form-data; name="video"; filename="v"\r\n\r\n' + clip.read_bytes()
    for content, headers, status in (
        (part, boundary, 400),  # no end
        (b"nonsense", boundary, 400),
        (b"--b--\r\n", boundary, 422),
        (clip.read_bytes(), {"content-type": "video/mp4"}, 415),
        (clip.read_bytes(), {"content-type": "multipart/form-data"}, 415),
        (part, {**boundary, "content-length": "many"}, 400),
    ):
        response = client.post("/v1/jobs", content=content, headers=headers)
        assert (response.status_code, content[:20]) == (status, content[:20])
    assert job_folders(tmp_path) == []


def test_frames_and_pixels_are_limited(start: Start, tmp_path: Path, clip: Path) -> None:
    few_frames_client = start(workers.quick, frames=9)
    response = few_frames_client.post("/v1/jobs", files={"video": clip.read_bytes()})
    assert (response.status_code, response.json()["detail"]) == (
        422,
        "video: 10 frames, the maximum is 9 (--frames of the server); use a shorter video",
    )
    frames = [("frames", encode_image(image)) for image in moving_square(10)]
    assert few_frames_client.post("/v1/jobs", files=frames).status_code == 422
    assert few_frames_client.post("/v1/jobs", files=frames[:9]).status_code == 202
    few_pixels_client = start(workers.quick, folder=tmp_path / "small", pixels=96 * 64 - 1)
    response = few_pixels_client.post("/v1/jobs", files={"video": clip.read_bytes()})
    assert (response.status_code, "pixels" in response.text) == (422, True)


def test_a_video_that_cannot_be_decoded_is_refused_with_the_reason(start: Start, clip: Path) -> None:
    client = start(workers.quick)
    for codec, message in (b"encv", "video: is encrypted"), (b"xyz1", "video: its codec"):
        response = client.post("/v1/jobs", files={"video": clip.read_bytes().replace(b"avc1", codec)})
        assert (response.status_code, message in response.text) == (422, True)


def test_a_header_that_lies_about_the_size_is_refused(start: Start, tmp_path: Path) -> None:
    path = tmp_path / "lying.avi"
    write_mjpeg(path, (640, 480), count=3)
    true_size, false_size = struct.pack("<II", 640, 480), struct.pack("<II", 64, 48)
    assert path.read_bytes().count(true_size) == 2
    path.write_bytes(path.read_bytes().replace(true_size, false_size))
    client = start(workers.quick, pixels=100_000)
    response = client.post("/v1/jobs", files={"video": path.read_bytes()})
    assert (response.status_code, "pixels" in response.text) == (422, True)


@pytest.mark.heavy
@pytest.mark.parametrize("size", [(128, 64), (1920, 1088)])
def test_frames_that_grow_midway_are_refused(start: Start, tmp_path: Path, size: tuple[int, int]) -> None:
    parts = [encode(tmp_path / "small.ts"), encode(tmp_path / "large.ts", size=size)]
    growing_video = tmp_path / "grows.ts"
    growing_video.write_bytes(b"".join(part.read_bytes() for part in parts))
    client = start(workers.segment_bright, pixels=96 * 64)
    job = wait(client, submit(client, growing_video))
    assert (job["state"], job["error"]) == (
        "failed",
        "video: has frames of more than 6144 pixels; make the video smaller",
    )


def test_a_header_with_too_few_frames_is_no_way_around_the_limit(start: Start, tmp_path: Path) -> None:
    path = tmp_path / "ten.avi"
    write_mjpeg(path, (64, 48), count=10)
    content = bytearray(path.read_bytes())
    for header, offset in ((b"avih", 24), (b"strh", 40)):
        struct.pack_into("<I", content, content.index(header) + offset, 3)
    path.write_bytes(content)
    client = start(workers.segment_bright, frames=5)
    job = wait(client, submit(client, path))
    assert (job["state"], job["error"].startswith("video: more than 5 frames")) == ("failed", True)


def test_large_uploads_are_refused(start: Start, tmp_path: Path) -> None:
    client = start(workers.quick, upload_mib=1)
    response = client.post("/v1/jobs", files={"video": bytes(2**20)})
    assert (response.status_code, "--upload-mib" in response.json()["detail"]) == (413, True)

    def chunked_body() -> Iterator[bytes]:
        yield b'--b\r\ncontent-disposition: form-data; name="video"\r\n\r\n'
        for _ in range(17):
            yield bytes(2**16)

    headers = {"content-type": "multipart/form-data; boundary=b"}
    assert client.post("/v1/jobs", content=chunked_body(), headers=headers).status_code == 413
    assert job_folders(tmp_path) == []


@pytest.mark.parametrize(
    ("query", "message"), [({}, "quality default, size 256"), ({"quality": "best"}, "quality best")]
)
def test_a_job_has_the_requested_quality(start: Start, clip: Path, query: dict[str, str], message: str) -> None:
    client = start(workers.fail_with_quality)
    with clip.open("rb") as content:
        job = client.post("/v1/jobs", params=query, files={"video": content}).json()
    assert job["quality"] == query.get("quality", "default")
    assert wait(client, job)["error"].startswith(message)


def test_an_unknown_quality_is_refused(start: Start, clip: Path, tmp_path: Path) -> None:
    client = start(workers.quick)
    with clip.open("rb") as content:
        response = client.post("/v1/jobs", params={"quality": "perfect"}, files={"video": content})
    assert response.status_code == 422
    assert "quality=perfect" in response.json()["detail"]
    assert job_folders(tmp_path) == []


@pytest.mark.parametrize(
    ("sent_name", "displayed_name"),
    [
        ("a%22b%22.mp4", 'a"b".mp4'),
        (".mp4", "video.mp4"),
        ("..", "video.."),
        (".a.mp4", ".a.mp4"),
        ("9.15\u202fAM\u202e\x1b.mov", "9.15\u202fAM.mov"),
        ("a" * 200 + ".mp4", "a" * 100 + "…" + "a" * 15 + ".mp4"),
    ],
)
def test_names_of_uploads_are_displayed(client: TestClient, clip: Path, sent_name: str, displayed_name: str) -> None:
    form = b'--x\r\nContent-Disposition: form-data; name="video"; filename="%s"\r\n\r\n%s\r\n--x--\r\n'
    headers = {"Content-Type": "multipart/form-data; boundary=x"}
    response = client.post("/v1/jobs", content=form % (sent_name.encode(), clip.read_bytes()), headers=headers)
    assert response.json()["name"] == displayed_name
