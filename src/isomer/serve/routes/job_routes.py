"""Routes of jobs: submit a video, follow its job, remove it."""

import asyncio
import json
import time
from collections.abc import AsyncIterator, Callable
from enum import Enum
from fractions import Fraction
from typing import Annotated, Any

from fastapi import APIRouter, HTTPException, Query, Request, Response, status
from fastapi import Path as PathParameter
from fastapi.responses import FileResponse, StreamingResponse
from pydantic import BaseModel, BeforeValidator
from pydantic_core import from_json, to_json

from isomer.errors import InputError
from isomer.options import QUALITY_PRESETS, VideoOptions
from isomer.options.option_group import get_options
from isomer.options.spelling import read_number
from isomer.serve.job_queue import BackgroundKind, JobQueue
from isomer.serve.jobs import RANGE, UPLOADED, Job
from isomer.serve.routes.answers import Route, describe_body, describe_errors
from isomer.serve.routes.query import accept_spellings
from isomer.serve.routes.upload import get_upload_size, receive_bytes, receive_file, receive_form
from isomer.serve.workers.layer_images import render_layer

_MAX_SETTINGS_BYTES = 2**16
_POLL_SECONDS = 0.25
COMMENT_SECONDS = 15.0
"""Interval of comments in a stream of events, which keep proxies from closing it."""

_FILE = {"type": "string", "format": "binary"}
_UPLOAD = {
    "type": "object",
    "description": "One `video`, or its `frames` in order, all of one size.",
    "properties": {
        "video": {**_FILE, "description": "MP4, MOV, WebM, MKV, AVI, MPEG, GIF or another video"},
        "frames": {"type": "array", "items": _FILE, "description": "two or more PNGs or JPEGs"},
        "project": {"type": "array", "items": _FILE, "description": "project of the video: its zip, or its two files"},
    },
}

_SECONDS = BeforeValidator(lambda value: read_number(str(value), float, " seconds"))

QualityName = Enum("QualityName", {name: name for name in QUALITY_PRESETS}, type=str)  # type: ignore[misc]
type Quality = Annotated[
    QualityName, Query(description=get_options(VideoOptions)["quality"].description), accept_spellings("quality")
]
type Names = Annotated[bool, Query(description="find the objects with the detector, and name them")]
type Commercial = Annotated[bool, Query(description="refuse weights and projects that rule out commercial use")]
type Start = Annotated[
    float, Query(ge=0, allow_inf_nan=False, description="first second of the video to segment"), _SECONDS
]
type End = Annotated[
    float | None, Query(gt=0, allow_inf_nan=False, description="second to stop at (default: the end)"), _SECONDS
]
FPS = Annotated[
    str | None,
    Query(description="frames per second of `frames` or of raw video, such as 30000/1001 (default: 24)"),
    accept_spellings("fps"),
]
type Crop = Annotated[
    str | None, Query(description="X,Y,W,H: process only this part of the frame, in pixels"), accept_spellings("crop")
]
type At = Annotated[
    str | None,
    Query(
        pattern=r"^(0(\.\d{1,17})?|1(\.0{1,17})?),(0(\.\d{1,17})?|1(\.0{1,17})?)$",
        description="X,Y: follow the object at this point of the first frame, in fractions; later shots have their own",
    ),
]
type Hide = Annotated[
    bool, Query(description="draw the masks for hiding: of all people, or of the object `at` a point")
]


class JobList(BaseModel):
    """All jobs, the newest first."""

    jobs: list[Job]


class UploadedBackground(BaseModel):
    """Value of the parameter `background` for an uploaded file."""

    background: str


def find_job(queue: JobQueue, job_id: str) -> Job:
    """Return a job."""
    job = queue.store.get(job_id)
    if job is None:
        raise HTTPException(status.HTTP_404_NOT_FOUND, "no such job; it may have expired")
    return job


def find_finished_job(queue: JobQueue, job_id: str) -> Job:
    """Return a job that is done."""
    job = find_job(queue, job_id)
    job.check_done()
    return job


def create_job_router(queue: JobQueue, root_path: str, lists_jobs: bool) -> APIRouter:
    """Create the routes below `/v1/jobs`, except those of results and corrections."""
    router = APIRouter(prefix="/v1/jobs", route_class=Route)
    default_quality = QualityName(queue.options.quality)

    @router.post(
        "",
        status_code=status.HTTP_202_ACCEPTED,
        openapi_extra=describe_body("multipart/form-data", _UPLOAD),
        responses=describe_errors(
            {
                400: "the form is broken",
                408: "the upload took too long",
                413: "the upload is too large",
                415: "not a form",
                422: "not a video that can be segmented, or beyond the limits",
                429: "the queue is full; try again after `Retry-After` seconds",
                507: "the storage is full",
            }
        ),
    )
    async def submit(
        request: Request,
        response: Response,
        quality: Quality = default_quality,
        start: Start = 0.0,
        end: End = None,
        fps: FPS = None,
        crop: Crop = None,
        names: Names = queue.options.names,
        commercial: Commercial = queue.options.commercial,
        at: At = None,
        hide: Hide = False,
    ) -> Job:
        """Submit a video, or its frames, and get a job."""
        if end is not None and end <= start:
            raise InputError(f"end={end:g}: must be later than start={start:g}")
        VideoOptions(fps=fps, crop=crop)
        if at and (crop or names):
            raise InputError(f"at={at}: cannot be combined with crop or names; leave them out")
        point = at and [float(value) for value in at.split(",")]
        excerpt: dict[str, object] = {"start": start, "end": end, "keeps_held_frame": True}
        stated = excerpt if start > 0 or end is not None else {}
        stated |= {
            name: value for name, value in {"fps": fps, "crop": crop, "at": point, "hide": hide}.items() if value
        }
        async with queue.upload(get_upload_size(request, queue.limits)) as (job, folder):
            job.quality, job.names, job.commercial = quality.value, names, commercial or queue.options.commercial
            if stated:
                (folder / RANGE).write_text(json.dumps(stated), encoding="utf-8")
            job.name = await receive_form(request, folder, queue.limits)
        response.headers["Location"] = f"{root_path}/v1/jobs/{job.id}"
        return find_job(queue, job.id)

    async def list_jobs() -> JobList:
        """List the jobs; only `isomer demo` does."""
        return JobList(jobs=[find_job(queue, job.id) for job in queue.store][::-1])

    if lists_jobs:
        router.get("")(list_jobs)

    takes_settings: dict[str, Any] = {
        "status_code": status.HTTP_204_NO_CONTENT,
        "openapi_extra": describe_body("application/json", {"type": "object"}),
        "responses": describe_errors({413: "the settings are too large", 422: "not a JSON object"}),
    }

    @router.post("/{job_id}/settings", **takes_settings)
    async def save_settings(job_id: str, request: Request) -> None:
        """Replace the `settings` of a job, in which a client can keep the choices of its user."""
        settings = await _receive_settings(request, queue)
        queue.store.update(find_job(queue, job_id), settings=settings)

    @router.patch("/{job_id}/settings", **takes_settings)
    async def change_settings(job_id: str, request: Request) -> None:
        """Replace some keys of the `settings` of a job, and keep those that other clients have stored."""
        changes = await _receive_settings(request, queue)
        job = find_job(queue, job_id)
        settings = job.settings | changes
        if len(to_json(settings)) > _MAX_SETTINGS_BYTES:
            problem = f"would have more than {_MAX_SETTINGS_BYTES} bytes; store less"
            raise HTTPException(status.HTTP_413_CONTENT_TOO_LARGE, f"settings: {problem}")
        queue.store.update(job, settings=settings)

    @router.get("/{job_id}")
    async def poll(job_id: str) -> Job:
        """Get the state of a job."""
        return find_job(queue, job_id)

    @router.get(
        "/{job_id}/events",
        response_class=StreamingResponse,
        responses={200: {"content": {"text/event-stream": {}}, "description": "the job, after every change"}},
    )
    async def events(job_id: str) -> StreamingResponse:
        """Stream a job as server-sent events, one after every change, until its state is final."""
        headers = {"Cache-Control": "no-cache", "X-Accel-Buffering": "no"}  # nginx would buffer them
        stream = stream_events(queue.store.get, find_job(queue, job_id))
        return StreamingResponse(stream, media_type="text/event-stream", headers=headers)

    @router.delete("/{job_id}", status_code=status.HTTP_204_NO_CONTENT)
    async def remove(job_id: str) -> None:
        """Stop a job if it is running, and remove it with all its files."""
        await queue.remove(find_job(queue, job_id).id)

    @router.post(
        "/{job_id}/backgrounds",
        status_code=status.HTTP_201_CREATED,
        openapi_extra=describe_body("application/octet-stream", _FILE),
        responses=describe_errors(
            {
                409: "the job has failed or is lost",
                413: "the file is too large",
                422: "not an image, a video or a font that can be read",
                507: "the storage is full",
            }
        ),
    )
    async def add_background(
        job_id: str,
        request: Request,
        kind: Annotated[BackgroundKind | None, Query(description="refuse a file of the other kind")] = None,
    ) -> UploadedBackground:
        """Upload an image or a video as background of composites, or a font for their title; the job may still run."""
        job = find_job(queue, job_id)
        if job.state.is_final:
            job.check_done()
        async with queue.add_background(job, get_upload_size(request, queue.limits), kind) as path:
            await receive_file(request, path, queue.limits)
        return UploadedBackground(background=f"{UPLOADED}:{path.name}")

    @router.get("/{job_id}/backgrounds/{name}", response_class=FileResponse)
    async def background(job_id: str, name: Annotated[str, PathParameter(pattern="^[0-9a-f]+$")]) -> FileResponse:
        """Get an uploaded background."""
        path = queue.results.find_background(find_job(queue, job_id), name)
        return FileResponse(path, media_type="application/octet-stream")

    @router.get(
        "/{job_id}/backgrounds/{name}/image", response_class=Response, responses={200: {"content": {"image/png": {}}}}
    )
    async def background_image(
        job_id: str, name: Annotated[str, PathParameter(pattern="^[0-9a-f]+$")], frame: int = 0
    ) -> Response:
        """Get an uploaded background as results read it for a frame. `Isomer-Moves: true` says that it is a video."""
        job = find_job(queue, job_id)
        job.check_frame(frame)
        path, fps = queue.results.find_background(job, name), Fraction(job.fps or 1)
        image, is_moving = await queue.render(job, render_layer, path, frame, fps)
        return Response(image, media_type="image/png", headers={"Isomer-Moves": json.dumps(is_moving)})

    return router


async def _receive_settings(request: Request, queue: JobQueue) -> dict[str, Any]:
    content = await receive_bytes(request, _MAX_SETTINGS_BYTES, queue.limits)
    try:
        settings = from_json(content, allow_inf_nan=False)
    except ValueError:
        settings = None
    if not isinstance(settings, dict):
        raise InputError("settings: must be a JSON object")
    return settings


async def stream_events(get: Callable[[str], Job | None], job: Job | None) -> AsyncIterator[str]:
    """Yield a job as server-sent events after every change, and comments in between."""
    previous = None
    sent = time.monotonic()
    while job is not None:
        text = json.dumps(job.to_dict())
        if text != previous:
            previous, sent = text, time.monotonic()
            yield f"data: {text}\n\n"
        elif time.monotonic() - sent >= COMMENT_SECONDS:
            sent = time.monotonic()
            yield ": still here\n\n"
        if job.state.is_final:
            return
        await asyncio.sleep(_POLL_SECONDS)
        job = get(job.id)
