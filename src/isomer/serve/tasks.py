"""Tasks of the worker processes: check, segment and upgrade jobs; `result_tasks` has those that write results.

The folder of a job has

    video or frames/   the upload
    range.json         `start` and `end` in seconds, frame rate `fps` and `crop`, as far as they are given
    maps.zip           the probability maps; objects and corrections are beside it, see `isomer._legacy.jobs`
    preview.mp4        the video of the page, see `isomer.serve.preview`
    times.json         times of the frames in seconds
    backgrounds/       uploaded backgrounds of composites
    results/           results, in a folder for each combination of options

The last argument of each task receives its progress.
"""

from __future__ import annotations

import json
import warnings
from collections.abc import Iterable
from contextlib import closing
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer._legacy.jobs import store_job_maps
from isomer.errors import InputError
from isomer.media import Frame, FrameSource, open_output
from isomer.media.images.files import is_still_image, read_gray
from isomer.media.writing.background import open_background
from isomer.objects.tracked_object import FrameTime
from isomer.options import SegmenterOptions, VideoOptions
from isomer.segment import Segmenter
from isomer.serve.options import Limits
from isomer.serve.preview import create_preview_format, render_preview
from isomer.serve.source import LimitedFrames, check_upload, check_video, open_upload, read_crop, shorten_paths
from isomer.serve.worker_process import Report
from isomer.spool import probability_to_uint8


@dataclass(frozen=True)
class JobSummary:
    """Properties of a segmented video."""

    frames: int
    width: int  # width of the frames in pixels
    height: int  # height of the frames in pixels
    fps: float  # frames per second
    warning: str | None  # problem with the video that did not stop its segmentation, or None


def load(options: VideoOptions, report: Report) -> None:
    """Load the model, so that the first job does not wait for it."""
    _load_segmenter(options)


def check(folder: Path, limits: Limits, report: Report) -> None:
    """Check the upload of a job; see `isomer.serve.source.check_upload`."""
    with shorten_paths(folder):
        check_upload(folder, limits)


def check_background(path: Path, limits: Limits, report: Report) -> None:
    """Check an uploaded background of composites."""
    try:
        if not is_still_image(path):
            check_video(path, limits)
        open_background(path, VideoOptions.fit, max_pixels=limits.pixels)
    except InputError as error:
        raise InputError(
            f"background: not an image or a video that can be read, or more than {limits.pixels} pixels (--pixels of "
            "the server); use PNG, JPEG or MP4"
        ) from error


def segment(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobSummary:
    """Segment the upload of a job, and write its maps, preview and frame times."""
    with shorten_paths(folder), warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        source = open_upload(folder, limits, audio=options.audio)
        report(0, source.count)
        options = replace(options, crop=read_crop(folder))
        with closing(_load_segmenter(options).predict_maps(LimitedFrames(source, limits), flow=False)) as predictions:
            maps = ((prediction.frame, probability_to_uint8(prediction.probability)) for prediction in predictions)
            count = _store(folder, source, maps, report)
    width, height = source.size
    warning = next((str(item.message) for item in caught if issubclass(item.category, UserWarning)), None)
    return JobSummary(count, width, height, float(source.fps), warning)


def upgrade(folder: Path, limits: Limits, report: Report) -> None:
    """Convert a job of version 0.2, whose maps are images in the folder `probabilities`, to the present files."""
    with shorten_paths(folder), warnings.catch_warnings():
        warnings.simplefilter("ignore")  # the job has the warnings of its segmentation
        source = open_upload(folder, limits)
        maps = ((frame, read_gray(folder / "probabilities" / f"{frame.name}.png", limits.pixels)) for frame in source)
        _store(folder, source, maps, report)


def _store(folder: Path, source: FrameSource, maps: Iterable[tuple[Frame, NDArray[np.uint8]]], report: Report) -> int:
    """Write preview, frame times and, last, the maps of a job; return the number of frames."""
    times = []
    with store_job_maps(folder) as store_map:
        with open_output(create_preview_format(source), folder / "preview.mp4", source) as preview_writer:
            for frame, values in maps:
                store_map(FrameTime(frame.index, frame.time), values)
                preview_writer.write(render_preview(frame, source, values, VideoOptions.edges))
                times.append(frame.time)
                report(len(times), source.count)
        (folder / "times.json").write_text(json.dumps({"times": times}), encoding="utf-8")
    return len(times)


@lru_cache(maxsize=1)
def _load_segmenter(options: VideoOptions) -> Segmenter:
    return Segmenter(**options.as_dict(SegmenterOptions))
