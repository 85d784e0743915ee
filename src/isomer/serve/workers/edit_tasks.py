"""Tasks of the worker process that corrects jobs. It keeps a `Session` for each of the jobs that were corrected last.

The record of a job says which corrections it has. Each task first makes the session agree with it, so that nothing is
lost with the process, and then takes one short step, so that the next click never waits for long.
"""

import time
import warnings
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import cv2
import numpy as np

from isomer.corrections import applying
from isomer.corrections.history import has_listed, restore_step
from isomer.corrections.session import Session
from isomer.errors import InputError
from isomer.masks import Mask
from isomer.media import Frame
from isomer.media.frame import read_frames
from isomer.media.labels import MAX_ID
from isomer.objects.corrections import Correction
from isomer.objects.geometry import Point
from isomer.options import VideoOptions
from isomer.pipeline import identify_objects
from isomer.serve.options import Limits
from isomer.serve.workers.preview import encode_picture, reduce_frame, start_rendering
from isomer.serve.workers.source import open_upload
from isomer.storage import Results
from isomer.storage.job import job_results
from isomer.system.recorded_warnings import capture_warnings

MAX_SESSIONS = 4
"""Maximum number of open sessions, which limits memory and temporary files."""
_STEP_SECONDS = 0.05  # after which a step ends with its next frame
_TOLERANCE = 0.7  # distance by which an outline may differ from its mask, in pixels of the mask

type Outline = list[list[Point]]
"""Closed polygons around the regions of a mask and around their holes."""
type OpenSession = Callable[[Any, Results, VideoOptions], Session]
"""Function that opens a session on frames and their results."""


@dataclass(frozen=True)
class EditedJob:
    """What the tasks need of a job."""

    folder: Path
    corrections: Sequence[dict[str, Any]]  # as in its record
    options: VideoOptions
    limits: Limits
    open_session: OpenSession


class _Editing:
    """A session, and its work that goes on in the next step."""

    def __init__(self, job: EditedJob) -> None:
        frames = open_upload(job.folder, job.limits)
        self.session = job.open_session(frames, Results.open(job_results(job.folder)), job.options)
        self.preparing: tuple[int, Iterator[None]] | None = None
        self.warnings: list[Warning] = []  # about the last change of the corrections

    def follow(self, corrections: Sequence[dict[str, Any]]) -> None:
        """Change the corrections of the session until it has these."""
        listed = [Correction.from_dict(correction) for correction in corrections]
        if has_listed(self.session.results, listed):
            return
        self.preparing = None
        self.warnings.clear()
        for number in self.session.keep_only(listed):
            self.session.insert(number, listed[number - 1])


_editings: dict[Path, _Editing] = {}  # by the folder of the job; the one that was used last is the last


def apply(job: EditedJob) -> None:
    """Apply the corrections of a finished job to their own frames, and warn only if one changes nothing.

    `track` changes the other frames.
    """
    _run(job, lambda _: None)
    for warning in _editings[job.folder].warnings:
        if isinstance(warning, applying.CorrectionWarning):
            warnings.warn(warning, stacklevel=2)


def restore(job: EditedJob, number: int, correction: dict[str, Any]) -> None:
    """Put the step of a deleted correction back, before the record lists it. If it is gone, `apply` makes a new one."""
    _run(job, lambda editing: restore_step(editing.session.results, number, Correction.from_dict(correction)))


def track(job: EditedJob) -> tuple[list[int], int | None, str | None]:
    """Track the corrections through some more frames.

    Returns:
        Those that now have all corrections; how many are left, None at the end; and the warnings about the last
        change so far, as lines.
    """

    def step(editing: _Editing) -> tuple[list[int], int | None]:
        positions, end = [], time.monotonic() + _STEP_SECONDS
        for position in editing.session.track():
            if editing.session.is_on_last_target:
                positions.append(position)
            if time.monotonic() >= end:
                return positions, editing.session.pending
        return positions, None

    positions, pending = _run(job, step)
    return positions, pending, "\n".join(map(str, _editings[job.folder].warnings)) or None


def has_reached(job: EditedJob, position: int) -> bool:
    """Return whether a frame has all corrections, so that the meanings of a click there are final."""
    return _run(job, lambda editing: editing.session.has_reached(position))


def can_read(job: EditedJob, correction: dict[str, Any]) -> bool:
    """Return whether a new correction can be applied at once."""
    return _run(job, lambda editing: editing.session.can_read(Correction.from_dict(correction)))


def is_finished_after(job: EditedJob, number: int) -> bool:
    """Return whether the corrections after one are finished, so that it can be changed at once."""
    return _run(job, lambda editing: editing.session.is_finished_after(number))


def prepare(job: EditedJob, position: int) -> bool:
    """Compute the features of one more frame near a position; return whether there may be more."""

    def step(editing: _Editing) -> bool:
        if editing.preparing is None or editing.preparing[0] != position:
            editing.preparing = position, editing.session.prepare(position)
        return any(True for _ in editing.preparing[1])

    return _run(job, step)


def outline_meanings(
    job: EditedJob, position: int, point: Point, remove: bool, select: bool, for_cover: bool
) -> list[Outline]:
    """Return the outlines of the things that a click may mean, the likeliest first."""
    kinds = {"remove": remove, "select": select, "for_cover": for_cover}
    masks = _run(job, lambda editing: editing.session.list_meanings(position, *point, **kinds))
    return [_trace(mask) for mask in masks]


def find_free_id(job: EditedJob) -> int:
    """Return the ID for a new object of a finished job."""
    free_id = _run(job, lambda editing: applying.find_free_id(editing.session.results))
    if free_id > MAX_ID:
        raise InputError(f"new_object: the job has {MAX_ID} objects, and takes no more; undo some corrections")
    return free_id


def list_changes(job: EditedJob) -> list[tuple[list[tuple[int, int]], bool]]:
    """Return for each correction the runs of frames that it has changed so far, and whether these are all."""
    session = _run(job, lambda editing: editing.session)
    steps = enumerate(session.results.steps[1:], start=1)
    return [(session.list_changed_frames(number), step.is_complete) for number, step in steps]


def render_provisionally(job: EditedJob, position: int) -> bytes:
    """Return the picture of a corrected frame of a running job, JPEG."""
    frame, results = _correct_alone(job, position)
    source = open_upload(job.folder, job.limits)
    with results:
        return encode_picture(start_rendering(results, VideoOptions())(reduce_frame(frame, source), 0))


def close(folder: Path) -> None:
    """Close the session of a job, if it has one."""
    if editing := _editings.pop(folder, None):
        editing.session.close()


def _run[T](job: EditedJob, step: Callable[[_Editing], T]) -> T:
    """Take a step in the session of a job; after an error the next one begins with what is on disk."""
    with capture_warnings() as caught:
        editing = _editings.pop(job.folder) if job.folder in _editings else _Editing(job)
        _editings[job.folder] = editing  # last, as the one used most recently
        if len(_editings) > MAX_SESSIONS:
            close(next(iter(_editings)))
        try:
            editing.follow(job.corrections)
            result = step(editing)
        except BaseException:
            close(job.folder)
            raise
    editing.warnings += [warning for warning in caught if str(warning) not in map(str, editing.warnings)]
    return result


def _trace(mask: Mask) -> Outline:
    contours = cv2.findContours(mask.astype(np.uint8), cv2.RETR_LIST, cv2.CHAIN_APPROX_SIMPLE)[0]
    polygons = (cv2.approxPolyDP(contour, _TOLERANCE, closed=True)[:, 0] for contour in contours)
    return [np.round((polygon + 0.5) / mask.shape[::-1], 4).tolist() for polygon in polygons if len(polygon) > 2]


def _correct_alone(job: EditedJob, position: int) -> tuple[Frame, Results]:
    """Return a frame of a running job, and temporary results of only this frame with its corrections.

    Warnings about the corrections come later, when they are applied to the finished job.
    """
    [frame] = read_frames(open_upload(job.folder, job.limits), position, position + 1)
    growing, results = Results.open(job_results(job.folder)), Results(threshold=job.options.threshold)
    maps = growing.maps[position], growing.main_maps[position]
    results.append(growing.frame_times[position], *maps, growing.pictures[position], growing.read_hair(position))
    identify_objects([frame], results)
    with job.open_session([frame], results, job.options) as session:
        for correction in job.corrections:
            if correction["frame"] == position:
                session.add(Correction.from_dict(correction))
    return frame, results
