"""Test clips, servers and client helpers."""

import io
import socket
import threading
import zipfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import av
import cv2
import numpy as np
import pytest
from numpy.typing import NDArray
from waiting import attempts

from isomer.pipeline import Summary

try:
    import uvicorn
    from fastapi.testclient import TestClient
    from starlette.types import ASGIApp

    from isomer.serve.access.connection import create_config
    from isomer.serve.app import create_app
    from isomer.serve.job_queue import JobQueue
except (ImportError, RuntimeError) as error:  # the test client raises the latter
    pytest.skip(f"the extra `serve` is not installed: {error}", allow_module_level=True)

type Start = Callable[..., TestClient]


def moving_square(count: int = 10, size: tuple[int, int] = (96, 64)) -> list[NDArray[np.uint8]]:
    """A bright square that crosses dim noise."""
    width, height = size
    noise = np.random.default_rng(0).integers(40, 90, (height, width, 3), np.uint8)
    images = []
    for index in range(count):
        image = noise.copy()
        left = 8 + 4 * (index % 16)
        image[20:44, left : left + 24] = (220, 180, 60)
        images.append(image)
    return images


def two_squares(count: int) -> list[NDArray[np.uint8]]:
    """An orange square on the left that goes to the right, and a blue one on the right that goes down: 192 x 128."""
    images = []
    for index, image in enumerate(moving_square(count, (192, 128))):
        image[20:44] = image[84:108]
        left, top = 16 + 2 * index, 24 + 2 * index
        image[40:80, left : left + 40] = (220, 180, 60)
        image[top : top + 32, 136:168] = (60, 90, 230)
        images.append(image)
    return images


def encode(path: Path, fps: int = 25, count: int = 10, size: tuple[int, int] = (96, 64), aspect: str = "1/1") -> Path:
    """Encode the moving square."""
    return encode_images(path, moving_square(count, size), fps, aspect)


def encode_images(path: Path, images: list[NDArray[np.uint8]], fps: int = 25, aspect: str = "1/1") -> Path:
    with av.open(str(path), "w") as container:
        stream = container.add_stream("libx264", rate=fps, options={"crf": "12", "aspect": aspect})
        stream.cctx.height, stream.cctx.width = images[0].shape[:2]
        stream.cctx.pix_fmt = "yuv420p"
        for image in images:
            container.mux(stream.encode(av.VideoFrame.from_ndarray(image, "rgb24")))
        container.mux(stream.encode(None))
    return path


def encode_with_tone(path: Path, fps: int = 25) -> Path:
    """Encode 4 s in which a bright bar moves by a pixel a frame, and a tone begins after 2 s."""
    with av.open(str(path), "w") as container:
        video, audio = container.add_stream("libx264", rate=fps), container.add_stream("aac", rate=48_000)
        video.cctx.width, video.cctx.height, video.cctx.pix_fmt = 128, 64, "yuv420p"
        audio.cctx.layout = "mono"
        for index in range(4 * fps):
            image = np.full((64, 128, 3), 40, np.uint8)
            image[:, index : index + 20] = 230
            container.mux(video.encode(av.VideoFrame.from_ndarray(image, "rgb24")))
        container.mux(video.encode(None))
        times = np.arange(4 * 48_000) / 48_000
        tone = np.where(times >= 2, np.sin(2 * np.pi * 440 * times), 0).astype(np.float32)
        for start in range(0, len(tone), 1024):
            frame = av.AudioFrame.from_ndarray(tone[None, start : start + 1024], "fltp", "mono")
            frame.sample_rate, frame.pts = 48_000, start
            container.mux(audio.encode(frame))
        container.mux(audio.encode(None))
    return path


@contextmanager
def serve_app(app: ASGIApp, connections: int = 128, port: int = 0) -> Iterator[tuple[str, int]]:
    """Serve an application on a real socket, for what a test client does not do; yields host and port."""
    listener = socket.create_server(("127.0.0.1", port))
    server = uvicorn.Server(create_config(app, connections))
    thread = threading.Thread(target=server.run, kwargs={"sockets": [listener]})
    thread.start()
    try:
        yield listener.getsockname()
    finally:
        server.should_exit = True
        thread.join()


@contextmanager
def serve_queue(queue: JobQueue, token: str | None = None, port: int = 0, lists_jobs: bool = False) -> Iterator[str]:
    """Serve a queue on a real socket; yields the address."""
    with serve_app(create_app(queue, token=token, lists_jobs=lists_jobs), port=port) as (host, port):
        yield f"http://{host}:{port}"


def submit(client: TestClient, video: Path) -> dict[str, Any]:
    with video.open("rb") as content:
        response = client.post("/v1/jobs", files={"video": (video.name, content)})
    assert response.status_code == 202, response.text
    return response.json()


def wait(client: TestClient, job: dict[str, Any], state: str = "final") -> dict[str, Any]:
    """Poll until a job is in a state."""
    for _ in attempts(pause=0.05):
        job = client.get(f"/v1/jobs/{job['id']}").json()
        if job["state"] in (state, "done", "failed", "lost"):
            break
    assert state in ("final", job["state"]), job
    return job


def job_folders(folder: Path) -> list[str]:
    """Return the names of the folders of jobs that a server of the fixture `start` has."""
    return [entry.name for entry in (folder / "jobs").iterdir() if entry.is_dir()]


def unzip(data: bytes) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        assert archive.testzip() is None
        return {name: archive.read(name) for name in archive.namelist()}


def gray(data: bytes) -> NDArray[np.uint8]:
    return cv2.imdecode(np.frombuffer(data, np.uint8), cv2.IMREAD_UNCHANGED)


def decode_video(data: bytes, pixel_format: str = "rgb24") -> list[NDArray[np.uint8]]:
    with av.open(io.BytesIO(data)) as container:
        return [frame.to_ndarray(format=pixel_format) for frame in container.decode(video=0)]


def as_files(summary: Summary) -> dict[str, bytes]:
    (folder,) = summary.outputs
    return {file.name: file.read_bytes() for file in folder.iterdir()}


def masks(client: TestClient, job: dict[str, Any], **params: object) -> NDArray[np.uint8]:
    response = client.get(f"/v1/jobs/{job['id']}/results/masks", params=params)
    assert response.status_code == 200, response.text
    return np.stack([gray(data) for _, data in sorted(unzip(response.content).items())])
