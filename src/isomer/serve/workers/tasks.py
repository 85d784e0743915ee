"""Tasks of the worker processes: check, segment and upgrade jobs; `result_tasks` has those that write results.

The folder of a job has

    job.json           its record, see `isomer.serve.jobs`
    video or frames/   the upload
    range.json         `start` and `end` in seconds, `fps`, `crop`, `at` and `hide` if given; or `frames` of a project
    project/           a project that was uploaded with the video
    masks/             its `isomer.storage.Results`
    preview/           the video of the page without corrections, see `isomer.serve.workers.preview`; frame times
    backgrounds/       uploaded backgrounds of composites
    outputs/           written results, in a folder for each list of corrections and each combination of options

Other files are those of format 1, which stay as they were.
"""

import itertools
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import Any

from isomer.errors import ArgumentError, InputError
from isomer.media import Frame, FrameSource
from isomer.media.drawing.background import Canvas, open_background
from isomer.media.drawing.titles.title import open_font
from isomer.media.images.files import is_still_image
from isomer.options import VideoOptions
from isomer.pipeline.migration import migrate_job
from isomer.pipeline.store import Store, load_stream, with_tracker
from isomer.pipeline.stream import Stream
from isomer.serve.jobs import PROJECT_FILES, RECORD, WORK
from isomer.serve.options import Limits
from isomer.serve.workers.preview import create_preview
from isomer.serve.workers.projects import check_project, import_project
from isomer.serve.workers.source import LimitedFrames, check_upload, check_video, open_upload, read_crop, read_stated
from isomer.serve.workers.worker_process import Report
from isomer.storage import Results
from isomer.storage.job import job_results
from isomer.system.damage import record_damage
from isomer.system.steps import WRITING, advance, plan
from isomer.tracking.prompts import ChosenPoint

_FONT_SIGNATURES = b"\0\1\0\0", b"OTTO", b"true", b"ttcf", b"wOFF", b"wOF2"

type JobFields = dict[str, Any]
"""New values for fields of a `Job`, by name."""


def load(options: VideoOptions) -> None:
    """Load the model, so that the first job does not wait for it."""
    if not options.uses_detector:
        _load_stream(options)


def check(folder: Path, limits: Limits) -> JobFields:
    """Check the upload of a job, and return the fields of the job that its header and its project state."""
    terms: JobFields = {}
    if (folder / PROJECT_FILES).exists():
        stored = check_project(folder, limits)
        terms = {"free_weights": stored.commercial, "quality": stored.quality}
    source = check_upload(folder, limits)
    return _describe_video(source, source.count) | terms


def check_background(path: Path, limits: Limits) -> None:
    """Check an upload that may be a layer of composites or the font of their title."""
    with path.open("rb") as file:
        is_font = file.read(4) in _FONT_SIGNATURES and file.read(4) != b"ftyp"  # an MP4 begins with a length
    (check_font if is_font else check_picture)(path, limits)


def check_font(path: Path, limits: Limits) -> None:
    """Check the uploaded font of a title."""
    try:
        open_font(path)
    except ArgumentError as error:
        raise InputError(f"background: {error.problem}") from error


def check_picture(path: Path, limits: Limits) -> None:
    """Check an uploaded layer of composites: an image or a video."""
    if is_still_image(path):  # it is decoded only once, so it may be a photograph, far larger than a frame
        try:
            open_background(path, VideoOptions.fit)
        except InputError as error:
            raise InputError(str(error).replace(str(path), "background")) from error
        return
    try:
        check_video(path, limits)
        open_background(path, VideoOptions.fit, Canvas(max_pixels=limits.pixels))
    except InputError as error:
        raise InputError(
            f"background: not an image, nor a video that can be read and has at most {limits.pixels} pixels (--pixels "
            "of the server); use PNG, JPEG or MP4"
        ) from error


def segment(
    folder: Path, options: VideoOptions, limits: Limits, report: Report, stream: Stream | None = None
) -> JobFields:
    """Segment the upload of a job, and write its results and its preview."""
    with record_damage() as damaged:
        if (folder / PROJECT_FILES).exists():
            fields = _restore(folder, options, limits)
        else:
            fields = _segment_upload(folder, options, limits, report, stream)
    return fields | {"is_damaged": bool(damaged)}


def _segment_upload(
    folder: Path, options: VideoOptions, limits: Limits, report: Report, stream: Stream | None
) -> JobFields:
    source = open_upload(folder, limits, audio=options.audio)
    stated, options = read_stated(folder), replace(options, crop=read_crop(folder))
    point = ChosenPoint(tuple(stated["at"])) if "at" in stated else None
    if point:
        options = with_tracker(options)
    if stated.get("hide"):
        options = replace(options, keep=() if point else ("all",), invert=True, background="blur")
    results, total = Results(job_results(folder), options.threshold), source.count
    report(0, total)
    stream = stream or _load_stream(options)
    with create_preview(folder, source, results) as add_to_preview:

        def show(frame: Frame) -> None:
            add_to_preview(frame)
            report(len(results), total)

        frames = LimitedFrames(source, limits)
        with Store(frames, results, options, stream, point=point, folder=folder / WORK) as store:
            store.fill(show)
    return _describe_video(source, len(results))


def _restore(folder: Path, options: VideoOptions, limits: Limits) -> JobFields:
    """Take the results of a job from its project, and write its preview."""
    restored, source = import_project(folder, limits), open_upload(folder, limits, audio=options.audio)
    return _describe_video(source, _write_preview(folder, source)) | restored


def _describe_video(source: FrameSource, count: int | None) -> JobFields:
    width, height = source.size
    return {"frames_total": count, "width": width, "height": height, "fps": float(source.fps)}


def upgrade(folder: Path, options: VideoOptions, limits: Limits) -> None:
    """Give a job of format 1 its results and a new preview."""
    source = open_upload(folder, limits, audio=True)
    if not job_results(folder).exists():
        migrate_job(folder / RECORD, source, options)
    _write_preview(folder, source)


def _write_preview(folder: Path, source: FrameSource) -> int:
    """Write the preview of a job whose results were not computed here; return the number of frames."""
    results = Results.open(job_results(folder)).at_step(0)
    total, count = len(results), 0
    plan(WRITING, total)
    with create_preview(folder, source, results) as add_to_preview:
        for count, frame in enumerate(itertools.islice(source, total), start=1):
            add_to_preview(frame)
            advance(WRITING, count)
        if count < total:
            raise InputError(f"video: has {count} frames, but its masks are of {total}; submit the original video")
    return count


_load_stream = lru_cache(maxsize=1)(load_stream)
