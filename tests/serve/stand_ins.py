"""Segmentation tasks for tests of the queue: each runs in the worker process in place of the real one."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Callable
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer._legacy.jobs import store_job_maps
from isomer.errors import InputError
from isomer.media import open_output
from isomer.objects.tracked_object import FrameTime
from isomer.options import VideoOptions
from isomer.serve.options import Limits
from isomer.serve.preview import create_preview_format, render_preview
from isomer.serve.result_tasks import ResultRequest, write_result
from isomer.serve.source import open_upload
from isomer.serve.tasks import JobSummary
from isomer.serve.worker_process import Report


def quick(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobSummary:
    for frames_done in range(4):
        report(frames_done, 3)
    (folder / "preview.mp4").write_bytes(b"preview")
    return JobSummary(3, 96, 64, 25.0, None)


def noisy(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobSummary:
    """Store probability maps of noise, which hardly compress."""
    random = np.random.default_rng(0)
    return _segment_with(folder, limits, lambda image: random.integers(0, 256, image.shape[:2], np.uint8))


def segment_bright(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobSummary:
    """Segment the bright pixels."""
    return _segment_with(folder, limits, lambda image: np.where(image.max(2) > 150, 255, 0).astype(np.uint8))


def _segment_with(
    folder: Path, limits: Limits, predict: Callable[[NDArray[np.uint8]], NDArray[np.uint8]]
) -> JobSummary:
    source = open_upload(folder, limits, audio=True)
    times = []
    with (
        store_job_maps(folder) as store_map,
        open_output(create_preview_format(source), folder / "preview.mp4", source) as writer,
    ):
        for frame in source:
            probability = predict(frame.image)
            store_map(FrameTime(frame.index, frame.time), probability)
            writer.write(render_preview(frame, source, probability, "map"))
            times.append(frame.time)
    (folder / "times.json").write_text(json.dumps({"times": times}))
    return JobSummary(len(times), *source.size, float(source.fps), None)


def endless(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobSummary:
    report(0, None)
    (folder / "half-done").write_bytes(b"")
    time.sleep(600)
    raise AssertionError


def dying_at_first(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobSummary:
    """Take the process down, as a codec would, but only for the server's first job."""
    if len(list(folder.parent.glob("*/job.json"))) == 1:
        os._exit(9)
    return quick(folder, options, limits, report)


def fail_with_quality(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobSummary:
    """Fail with a message that names the requested quality."""
    raise InputError(f"quality {options.quality}, size {options.preset_values.size}")


def faulty(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobSummary:
    raise ZeroDivisionError("a secret of the server")


def fail_with_full_disk(*_: object) -> None:
    """Fail as on a full disk."""
    try:
        Path("/dev/full").write_bytes(b"x")
    except OSError as error:
        raise InputError("cannot be written") from error  # as writers of outputs do


def dying_at_load(options: VideoOptions, report: Report) -> None:
    os._exit(9)


def hold(folder: Path) -> None:
    """Wait until the test has called `release` with the folder of all jobs; `folder` is that of one."""
    while not (folder.parent / "released").exists():
        time.sleep(0.02)


def release(jobs: Path) -> None:
    (jobs / "released").touch()


def slow(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobSummary:
    """Segment the bright pixels, 3 s after reporting the first frame."""
    report(1, 10)
    time.sleep(3)
    return segment_bright(folder, options, limits, report)


def checking_slowly(folder: Path, limits: Limits, report: Report) -> None:
    time.sleep(3)


def writing_when_released(
    folder: Path, request: ResultRequest, path: Path, limits: Limits, max_bytes: int, report: Report
) -> None:
    report(3, 10)
    hold(folder)
    write_result(folder, request, path, limits, max_bytes, report)
