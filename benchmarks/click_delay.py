"""Seconds from a click on the page to the corrected frame, and to the whole preview.

    python benchmarks/click_delay.py FRAMES

The video shows the folder of frames forward and backward, for ten seconds. Each click removes a point of the object.
"""

from __future__ import annotations

import argparse
import subprocess
import tempfile
import time
from itertools import cycle, islice
from pathlib import Path

import numpy as np
from fastapi.testclient import TestClient

from isomer.media.images.files import decode_gray
from isomer.options import VideoOptions
from isomer.serve.app import create_app
from isomer.serve.job_queue import JobQueue
from isomer.serve.options import Limits

_CLICKED = (20, 65, 110, 155, 200)  # frames


def write_video(frames: Path, path: Path) -> Path:
    """Encode the video."""
    images = [file.read_bytes() for file in sorted(frames.glob("*.jpg"))]
    command = ["ffmpeg", "-v", "error", "-r", "24", "-f", "image2pipe", "-i", "-", "-pix_fmt", "yuv420p", str(path)]
    subprocess.run(command, input=b"".join(islice(cycle(images + images[::-1]), 240)), check=True)
    return path


def find_point(picture: bytes) -> tuple[float, float]:
    """Return a point near the top of the object in a picture of the preview."""
    mask = np.split(decode_gray(picture, "preview"), 2)[1] > 127
    y, x = np.argwhere(mask)[mask.sum() // 50] / mask.shape
    return x, y


def main() -> None:
    """Print a row for each click."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("frames", type=Path, help="folder of JPEG images")
    arguments = parser.parse_args()
    with (
        tempfile.TemporaryDirectory() as folder,
        TestClient(create_app(JobQueue(Path(folder, "jobs"), Limits(), VideoOptions())), "http://localhost") as client,
    ):
        video = write_video(arguments.frames, Path(folder, "video.mp4")).read_bytes()
        job = "/v1/jobs/" + client.post("/v1/jobs", files={"video": video}).json()["id"]
        client.get(f"{job}/events")  # waits until the job is done
        client.get(f"{job}/objects")
        points = {frame: find_point(client.get(f"{job}/preview/{frame}").content) for frame in _CLICKED}
        print("| click | frame | whole preview |\n| --- | --- | --- |")
        for count, (frame, point) in enumerate(points.items(), start=1):
            start = time.perf_counter()
            client.post(f"{job}/corrections", json={"frame": frame, "remove": [point]}).raise_for_status()
            client.get(f"{job}/preview/{frame}").raise_for_status()
            first = time.perf_counter() - start
            client.get(f"{job}/preview").raise_for_status()
            print(f"| {count} | {first:.2f} | {time.perf_counter() - start:.1f} |")


if __name__ == "__main__":
    main()
