"""Jobs of the server, and their records on disk."""

import json
import re
import secrets
import time
from collections.abc import Mapping
from dataclasses import dataclass, field, fields, replace
from enum import StrEnum
from pathlib import Path
from typing import Any

from isomer.errors import InputError, reason
from isomer.objects.corrections import RETIRED_KEYS
from isomer.options import VideoOptions
from isomer.serve.errors import ConflictError
from isomer.system.steps import Status
from isomer.system.stored_formats import SERVER_JOB, made_later

SCRATCH = ".scratch-"
"""Prefix of the folders in which results are written until they are complete."""

WORK = f"{SCRATCH}work"
"""Folder with the unfinished segmentation, with which a job goes on after a restart."""

RECORD, RANGE, PROJECT_FILES, BACKGROUNDS, OUTPUTS = "job.json", "range.json", "project", "backgrounds", "outputs"
PREVIEW_VIDEO, CHECKSUMS, TIMES = "preview/video.mp4", "preview/checksums.json", "preview/times.json"
"""Files in the folder of a job; see `isomer.serve.workers.tasks`."""

NEEDED_TO_RESUME = RECORD, RANGE, PROJECT_FILES, BACKGROUNDS, WORK, "preview", "video", "frames"
"""What stays in the folder of an unfinished job when the server restarts."""

CORRECTIONS, CORRECTION_BYTES = 1000, 50 * 2**20
"""Maximum number of a job's corrections, and of their bytes as JSON. With these, its project file can be read."""

UPLOADED = "upload"
"""Prefix of the IDs of uploaded backgrounds."""

ID = re.compile(r"[A-Za-z0-9_-]{22}")
"""Pattern of the IDs of jobs."""

_RETIRED_RECORD_KEYS = "corrections_hold", "corrections_follow"  # which records of format 1 may have
_MODEL_IS_GONE = "the job was submitted for a model that no longer comes with Isomer; it gets the server's model"


def picture_path(folder: Path, position: int) -> Path:
    """Return the file with a picture of the preview while a job runs."""
    return folder / "preview" / f"{position:05d}.jpg"


class JobState(StrEnum):
    """State of a job: `queued`, `running`, and finally `done`, `failed`, or `lost` after crashes of the server."""

    queued = "queued"
    running = "running"
    done = "done"
    failed = "failed"
    lost = "lost"

    @property
    def is_final(self) -> bool:
        """Whether the state is final."""
        return self not in (JobState.queued, JobState.running)


@dataclass
class Job:
    """A video and the state of its segmentation; times are seconds since 1970.

    Attributes:
        id: ID of the job; clients that know it may fetch and remove the job.
        name: Name of the uploaded file, for display.
        quality: Name of the quality preset.
        state: State of the job.
        created: Time at which the upload was complete.
        started: Time at which the segmentation last began.
        finished: Time at which the state became final.
        expires: Time at which the job and its files are removed; None if they stay.
        attempts: Number of times the segmentation has begun; a second one follows a crash of the server.
        position: Position in the queue, from 1; None unless the job is queued.
        frames_done: Number of segmented frames.
        frames_total: Number of frames of the video, None if it is unknown.
        frames_per_second: Speed of the segmentation.
        width: Width of the frames in pixels, None if it is unknown.
        height: Height of the frames in pixels, None if it is unknown.
        fps: Frame rate of the video, None if it is unknown.
        error: Reason why the job failed or was lost.
        warning: Problem with the video that did not stop its segmentation.
        bytes: Size of all files of the job.
        corrections: Corrections by clients, in order; see `isomer.serve.routes.corrections`.
        undone: Corrections that can be redone, the next one first.
        revision: Rises whenever a correction is deleted, limited or replaced. With the list, it tells the masks apart.
        progress: Done fraction of the segmentation, which may read the video several times; it only rises.
        step: What the job does now, in words; None unless it runs.
        seconds_left: Time until it is done; None while that is not known.
        settings: Any JSON object that a client has stored.
        names: Whether the detector finds and names the objects.
        commercial: Whether weights that rule out commercial use are refused.
        free_weights: Whether its masks were made with weights that allow commercial use.
        is_damaged: Whether its results lack frames, because the video is damaged there.
    """

    id: str = field(default_factory=lambda: secrets.token_urlsafe(16))
    name: str = ""
    quality: str = VideoOptions.quality
    state: JobState = JobState.queued
    created: float = field(default_factory=time.time)
    started: float | None = None
    finished: float | None = None
    expires: float | None = None
    attempts: int = 0
    position: int | None = None
    frames_done: int = 0
    frames_total: int | None = None
    frames_per_second: float | None = None
    width: int | None = None
    height: int | None = None
    fps: float | None = None
    error: str | None = None
    warning: str | None = None
    bytes: int = 0
    corrections: list[dict[str, Any]] = field(default_factory=list)
    undone: list[dict[str, Any]] = field(default_factory=list)
    revision: int = 0
    progress: float = 0.0
    step: str | None = None
    seconds_left: int | None = None
    settings: dict[str, Any] = field(default_factory=dict)
    names: bool = False
    commercial: bool = False
    free_weights: bool = False
    is_damaged: bool = False

    def to_dict(self) -> dict[str, Any]:
        """Return the job as in its record and the API; the names of the fields are keys there, and never change."""
        return vars(self) | {"state": self.state.value}

    def to_json(self) -> str:
        """Return the text of the job's record."""
        return json.dumps(SERVER_JOB.stamp | self.to_dict())

    @classmethod
    def from_dict(cls, content: Mapping[str, Any]) -> Job:
        """Create a job from the result of `to_dict`, perhaps that of an earlier version with fewer keys."""
        values = {"quality": cls.quality, "settings": {}, "names": False, "commercial": False, **content}
        values |= {"step": None, "seconds_left": None}  # a stored job does not run
        values.setdefault("free_weights", values["commercial"])
        values.setdefault("revision", 0)
        values.setdefault("is_damaged", ": damaged after " in str(values["warning"]))
        values.setdefault("progress", float(values["state"] == JobState.done))
        values["state"] = JobState(values["state"])
        if "free_weights" not in content and not values["state"].is_final:  # of version 0.4.0 or earlier
            values["warning"] = _MODEL_IS_GONE
        for key in "corrections", "undone":
            values[key] = [_drop_retired_keys(correction) for correction in values.get(key, [])]
        return cls(**{key.name: values[key.name] for key in fields(cls)})

    def take_status(self, status: Status) -> None:
        """Set the step, the progress and the time left."""
        self.step, self.seconds_left = status.step, status.seconds_left
        self.progress = max(self.progress, round(status.fraction or 0, 3))

    @property
    def stem(self) -> str:
        """The name without its suffix."""
        return self.name.rpartition(".")[0] or self.name

    def complete(self, options: VideoOptions) -> VideoOptions:
        """Return the options of the server with the quality of this job."""
        self.check_terms(options)
        return replace(options, quality=self.quality)

    def check_terms(self, options: VideoOptions) -> None:
        """Raise an error if the job or the server is for commercial use, and the job's weights may rule that out."""
        if (self.commercial or options.commercial) and not self.free_weights:
            remedy = "submit the video without a project, to a server with the default model"
            raise InputError(f"job: its weights may rule out paid work; {remedy}")

    def check_done(self) -> None:
        """Raise an error unless the job is done."""
        if self.state is not JobState.done:
            raise ConflictError(f"the job is {self.state.value}, not done")

    def check_frame(self, index: int) -> None:
        """Raise an error if the video has no frame of this index, or if it is not segmented yet."""
        if self.state is JobState.running and 0 <= index < self.frames_done:
            return
        self.check_done()
        frames = self.frames_total or 0
        if not 0 <= index < frames:
            raise InputError(f"frame: {index} is not in the video; choose one of 0 to {frames - 1}")


def _drop_retired_keys(correction: Mapping[str, Any]) -> dict[str, Any]:
    """Return a stored correction as a client may send it again."""
    return {key: value for key, value in correction.items() if key not in RETIRED_KEYS}


def read_job(path: Path) -> Job:
    """Read the record of a job."""
    damaged = f"{path}: not readable as a job"
    try:
        content = dict(json.loads(path.read_text(encoding="utf-8")))
    except (OSError, ValueError, TypeError, RecursionError) as error:
        raise InputError(f"{damaged} ({reason(error)}); restore it, or remove its folder") from error
    SERVER_JOB.check(path, content, {*_RETIRED_RECORD_KEYS, *Job().to_dict()})
    if content.get("state") not in list(JobState):
        raise made_later(path)
    try:
        return Job.from_dict(content)
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        problem = f"it lacks {error}" if isinstance(error, KeyError) else reason(error)
        raise InputError(f"{damaged} ({problem}); restore it, or remove its folder") from error
