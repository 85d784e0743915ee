"""Routes of the results of finished jobs."""

import asyncio
from collections.abc import Callable
from dataclasses import replace
from enum import Enum
from typing import Annotated, Any

from fastapi import APIRouter, Depends, Query, status
from fastapi.responses import FileResponse, Response
from pydantic import BaseModel

from isomer.errors import ArgumentError
from isomer.media import OUTPUT_FORMATS
from isomer.options import MaskAdjustments, VideoOptions
from isomer.options.layer_options import LayerOptions
from isomer.options.option_group import get_options
from isomer.serve.errors import ConflictError, OutdatedError
from isomer.serve.job_queue import JobQueue
from isomer.serve.jobs import TIMES, Job, JobState, picture_path
from isomer.serve.outputs import ResultProgress
from isomer.serve.routes.answers import Route, describe_errors
from isomer.serve.routes.job_routes import find_finished_job, find_job
from isomer.serve.routes.query import read_options
from isomer.serve.workers import frame_tasks
from isomer.serve.workers.result_tasks import OBJECTS, PREVIEW, PROJECT, TIMELINE
from isomer.serve.workers.search import needs_search

_LAYERS = tuple(get_options(LayerOptions))
_PICTURE = (*get_options(MaskAdjustments), "edges", "keep", "drop")  # options of all results that show the object
_RESULT = (*_PICTURE, "objects", "background", *_LAYERS, "aspect")
_HIDING = {"invert": True, "background": "blur"}  # all covers hide the same masks

Kind = Enum("Kind", {name: name for name in OUTPUT_FORMATS}, type=str)  # type: ignore[misc]
type Hides = Annotated[
    bool, Query(description="take the masks of a result that hides the objects, which may need a search")
]
type Coordinate = Annotated[float, Query(ge=0, le=1, description="fraction of the frame's width or height")]


class FrameTimes(BaseModel):
    """Times of the frames of a job, in seconds."""

    times: list[float]


class ListedObject(BaseModel):
    """An object of a job, as `isomer objects --json` lists it; see docs/objects.md."""

    number: int
    category: str | None = None  # its name, if the detector has found it
    holder: int | None = None  # ID of the object that holds, wears or rides it
    probably: int | None = None  # ID of an earlier object that it is likely, but not surely, the same as
    frames: int
    start: float
    end: float
    spans: list[tuple[int, int]]
    area: float
    clearest: int
    box: tuple[float, float, float, float]
    is_shown: bool  # whether results have it without `keep` and `drop`
    thumbnail: str
    point: str | None = None  # selects it in place of its number, if only the search for what to hide has found it


class ObjectList(BaseModel):
    """The objects of a job."""

    objects: list[ListedObject]


class ObjectAtPoint(BaseModel):
    """ID of the object at a point, also of one that is left out; None on the background."""

    number: int | None


class Timeline(BaseModel):
    """The frames that begin a shot, those without an object, and those to check if the objects are hidden.

    `box` surrounds the objects of all frames, as x, y, width and height in fractions of the frame, and `boxes` those
    of each frame, if it has any. `pictures` has the box inside the bars of each frame, if it has any, and `blurred`
    the frames whose bars are blurred, which a new background replaces too. With `aspect`, `viewports` has the box
    that results show of each frame.
    """

    cuts: list[int]
    empty: list[int]
    to_check: list[int]
    box: tuple[float, float, float, float]
    boxes: list[tuple[float, float, float, float] | None]
    pictures: list[tuple[float, float, float, float] | None] = []
    blurred: list[int] = []
    viewports: list[tuple[float, float, float, float]] = []


class TitleLayout(BaseModel):
    """A title as results show it: its `title_size`, `title_color`, box in fractions of the frame, and PNG data URL.

    `picture` is the box inside the bars, to which `title_size` and `title_place` refer.
    """

    size: float
    color: str
    box: tuple[float, float, float, float]
    picture: tuple[float, float, float, float]
    image: str


class Thumbnail(BaseModel):
    """A small image of a frame, as a data URL."""

    frame: int
    image: str


class ThumbnailList(BaseModel):
    """Thumbnails in the order of their frames."""

    thumbnails: list[Thumbnail]


def create_result_router(queue: JobQueue) -> APIRouter:
    """Create the routes of the results of finished jobs."""
    router = APIRouter(prefix="/v1/jobs/{job_id}", route_class=Route)

    def take(*names: str, required: str = "", **defaults: Any) -> Any:
        return Depends(read_options(names, replace(queue.options, **defaults), required))

    def take_with_hiding(*names: str) -> Any:
        def read(values: dict[str, Any] = take(*names), hide: Hides = False) -> dict[str, Any]:  # noqa: B008
            return values | _HIDING if hide else values

        return Depends(read)

    preview_options = take_with_hiding("threshold", "keep", "drop", "edges")
    object_options = take_with_hiding("threshold", "keep", "drop")
    project_options, timeline_options = take("threshold", "keep", "drop"), take_with_hiding("keep", "drop", "aspect")
    cutout_options = take(*_PICTURE, "invert", "outline", "untouched")
    hidden_options = take(*_PICTURE, "background", background="blur")
    title_names = (
        name for name in _LAYERS if name.startswith(("title", "object_", "invert", "untouched", "sticker", "outline"))
    )
    title_options = take("keep", "drop", "background", "aspect", *title_names, required="title")
    frame_options, result_options = take(*_RESULT), take(*_RESULT, "frame", "frame_type")

    def find(job_id: str) -> Job:
        return find_finished_job(queue, job_id)

    @router.get("/preview", response_class=FileResponse, responses={204: {"description": "it was interrupted"}})
    async def preview(job_id: str, interruptible: bool = False, values: dict[str, Any] = preview_options) -> Any:
        """Get the video of the page: each frame above its probability map, H.264.

        If it is `interruptible` and the corrections change while it is written, the answer is 204.
        """
        try:
            path = await queue.results.get(find(job_id), PREVIEW, values, interruptible=interruptible)
        except OutdatedError:
            return Response(status_code=status.HTTP_204_NO_CONTENT)
        return FileResponse(path, media_type="video/mp4")

    async def render(job_id: str, frame: int, task: Callable[..., bytes], values: dict[str, Any], wait: bool) -> Any:
        job = find(job_id)
        job.check_frame(frame)
        await queue.results.find_folder(job)
        options = replace(job.complete(queue.options), **queue.results.find_uploads(job, {"objects": False} | values))
        await search(job, options, is_provisional=not wait)
        if wait:
            await queue.editor.wait(job, frame)
        return await queue.render(job, task, frame, options)

    async def search(job: Job, options: VideoOptions, is_provisional: bool = False) -> None:
        """Wait for the search that options need. It is too long for a single frame's task, so a timeline runs it."""
        if await asyncio.to_thread(needs_search, queue.store.path(job), options, is_provisional=is_provisional):
            await queue.results.get(job, TIMELINE, {"keep": options.keep, "drop": options.drop} | _HIDING)

    @router.get("/preview/{frame}", response_class=Response, responses={200: {"content": {"image/jpeg": {}}}})
    async def preview_frame(
        job_id: str, frame: int, wait: bool = True, values: dict[str, Any] = preview_options
    ) -> Response:
        """Get one picture of the preview, also while the job runs; with `wait`, once corrections have reached it."""
        job = find_job(queue, job_id)
        job.check_frame(frame)
        if job.state is JobState.done:
            picture = await render(job_id, frame, frame_tasks.render_picture, values, wait)
        elif any(correction["frame"] == frame for correction in job.corrections):
            picture = await queue.editor.render_provisionally(job, frame)
        else:
            try:
                picture = picture_path(queue.store.path(job), frame).read_bytes()
            except FileNotFoundError:
                raise ConflictError("the job is running, and keeps only its newest pictures; wait") from None
        return Response(picture, media_type="image/jpeg")

    @router.get("/frames/{frame}/{kind}", response_class=Response, responses={200: {"content": {"image/png": {}}}})
    async def paused_frame(job_id: str, frame: int, kind: Kind, values: dict[str, Any] = frame_options) -> Response:
        """Get one frame of a result as a PNG, without waiting for downloads or storing it."""
        values = vars(queue.results.choose_options(find(job_id), kind.value, values))
        return Response(await render(job_id, frame, frame_tasks.render_frame, values, True), media_type="image/png")

    @router.get("/cutout/{frame}", response_class=Response, responses={200: {"content": {"image/png": {}}}})
    async def cutout(job_id: str, frame: int, values: dict[str, Any] = cutout_options) -> Response:
        """Get one frame of the result `cutouts`, RGBA of the video's size."""
        values = values | {"formats": ["cutouts"]}
        return Response(await render(job_id, frame, frame_tasks.render_frame, values, True), media_type="image/png")

    @router.get("/hidden/{frame}", response_class=Response, responses={200: {"content": {"image/png": {}}}})
    async def hidden(job_id: str, frame: int, values: dict[str, Any] = hidden_options) -> Response:
        """Get one frame of the result `composites` with `invert`, for a background that hides the objects."""
        values = values | {"invert": True, "formats": ["composites"]}
        if not VideoOptions.from_dict(values).hiding:
            raise ArgumentError("background", values["background"], "hides nothing; use blur, pixelate or a color")
        return Response(await render(job_id, frame, frame_tasks.render_frame, values, True), media_type="image/png")

    @router.get("/title")
    async def title(job_id: str, values: dict[str, Any] = title_options) -> TitleLayout:
        """Get a title with the size and the place that it has in results; the job may still be running."""
        job = find_job(queue, job_id)
        job.check_frame(0)
        if job.state is not JobState.done:  # it has no IDs yet, and cannot be searched
            values = values | {"keep": (), "drop": (), "invert": False}
        options = VideoOptions(**queue.results.find_uploads(job, values))
        await search(job, options)
        return TitleLayout(**await queue.render(job, frame_tasks.arrange_title, options))

    @router.get("/thumbnails")
    async def thumbnails(job_id: str, count: Annotated[int, Query(ge=1, le=100)] = 24) -> ThumbnailList:
        """Get small images of evenly spaced frames."""
        return ThumbnailList(thumbnails=await queue.render(find(job_id), frame_tasks.render_thumbnails, count))

    @router.get("/timeline", response_model=Timeline)
    async def timeline(job_id: str, values: dict[str, Any] = timeline_options) -> Any:
        """Get the cuts of the video, the frames to check first, and those that show no object."""
        return FileResponse(await queue.results.get(find(job_id), TIMELINE, values), media_type="application/json")

    @router.get("/times", response_model=FrameTimes)
    async def times(job_id: str) -> Any:
        """Get the times of the frames in seconds."""
        return FileResponse(await queue.results.find_folder(find(job_id)) / TIMES, media_type="application/json")

    @router.get("/objects", response_model=ObjectList)
    async def objects(job_id: str, values: dict[str, Any] = object_options) -> Any:
        """List the objects as `isomer objects --json` does, each with a `thumbnail`, a data URL.

        With `hide`, the list also has all others that a result with this `keep` and `drop` covers.
        """
        return FileResponse(await queue.results.get(find(job_id), OBJECTS, values), media_type="application/json")

    @router.get("/objects/at")
    async def object_at(
        job_id: str, frame: int = 0, x: Coordinate = 0.5, y: Coordinate = 0.5, hide: Hides = False
    ) -> ObjectAtPoint:
        """Get the object at a point of a frame as it is now, without waiting for corrections to spread."""
        job = find(job_id)
        job.check_frame(frame)
        return ObjectAtPoint(number=await queue.render(job, frame_tasks.find_object, frame, (x, y), hide))

    @router.get("/project", response_class=FileResponse)
    async def project(job_id: str, values: dict[str, Any] = project_options) -> Any:
        """Get a zip of the project file, for `isomer segment` and `isomer correct` beside the video."""
        job = find(job_id)
        path = await queue.results.get(job, PROJECT, values)
        return FileResponse(path, filename=f"{job.stem}_project.zip")

    @router.get("/results")
    async def progress(job_id: str) -> list[ResultProgress]:
        """List the results that are being written."""
        return queue.results.get_progress(find(job_id))

    @router.delete("/results/{kind}", status_code=status.HTTP_204_NO_CONTENT)
    async def cancel(job_id: str, kind: Kind) -> None:
        """Stop writing a result. Finished ones stay."""
        queue.results.cancel(find(job_id), kind.value)

    @router.get(
        "/results/{kind}",
        response_class=FileResponse,
        responses=describe_errors(
            {
                409: "the job is not done",
                422: "no such format, an invalid value, or the result cannot be written",
                429: "too many results are being written",
                507: "the storage is full",
            }
        ),
    )
    async def result(job_id: str, kind: Kind, values: dict[str, Any] = result_options) -> Any:
        """Get a result, a video or a zip of images. The first request waits until it is written."""
        job = find(job_id)
        path = await queue.results.get(job, kind.value, values)
        return FileResponse(path, filename=f"{job.stem}_{path.name}")

    return router
