"""Routes of corrections: add, list, limit, delete, undo and redo them, and follow how they spread."""

from typing import Any

from fastapi import APIRouter, Request, Response, status
from fastapi.responses import FileResponse
from pydantic import BaseModel

from isomer.media.frame import find_runs
from isomer.serve.job_queue import JobQueue
from isomer.serve.jobs import Job, JobState
from isomer.serve.routes.answers import Route, describe_body, describe_errors
from isomer.serve.routes.corrections import RangeRequest, describe_correction, receive_correction, receive_range
from isomer.serve.routes.job_routes import find_finished_job, find_job
from isomer.serve.routes.result_routes import Coordinate, Hides
from isomer.serve.workers.edit_tasks import Outline
from isomer.serve.workers.result_tasks import SHEET


class CorrectionProgress(BaseModel):
    """How far the last correction, undo or redo has come.

    `reached` has the first and last frame of each run. `warning` says if a correction has changed nothing.
    """

    is_complete: bool
    progress: float
    reached: list[tuple[int, int]]
    error: str | None
    warning: str | None = None


class ListedCorrection(BaseModel):
    """A correction as it was sent, the first and last frame of each run that it has changed, and whether it is done."""

    correction: dict[str, Any]
    changed: list[tuple[int, int]]
    is_complete: bool


class CorrectionList(BaseModel):
    """The corrections of a job in order; their numbers count from 1."""

    corrections: list[ListedCorrection]


class Meanings(BaseModel):
    """The things that a click may mean, the likeliest first; each is a list of polygons of points x, y as fractions."""

    meanings: list[Outline]


def create_correction_router(queue: JobQueue) -> APIRouter:
    """Create the routes of corrections."""
    router = APIRouter(prefix="/v1/jobs/{job_id}/corrections", route_class=Route)

    async def find(job_id: str) -> Job:
        """Return a job that runs or is done."""
        job = find_job(queue, job_id)
        if job.state is not JobState.running:
            await queue.results.find_folder(find_finished_job(queue, job_id))  # before its corrections change
        return job

    takes_correction: dict[str, Any] = {
        "status_code": status.HTTP_201_CREATED,
        "openapi_extra": describe_body("application/json", describe_correction()),
        "responses": describe_errors(
            {
                400: "not JSON, or cut short",
                409: "the frame is not segmented yet",
                413: "the correction is too large",
                422: "not a correction, of a frame that the video does not have, or one too many",
                507: "the storage is full",
            }
        ),
    }

    @router.post("", **takes_correction)
    async def correct(job_id: str, request: Request) -> Job:
        """Correct the object in one frame. Objects, preview and results then follow the correction.

        If it changes nothing in a finished job, the header `Isomer-Warnings` has the reason.
        """
        find_job(queue, job_id)
        correction = await receive_correction(request, queue.limits)
        job = await find(job_id)
        await queue.editor.add(job, correction)
        return job

    @router.post("/{number:int}/restore", **takes_correction)
    async def restore(job_id: str, number: int, request: Request) -> Job:
        """Put a deleted correction back, so that it has a number from 1. It changes what it has changed before."""
        find_job(queue, job_id)
        correction = await receive_correction(request, queue.limits)
        job = await find(job_id)
        await queue.editor.restore(job, number, correction)
        return job

    @router.delete("/last", responses=describe_errors({409: "the job has no correction"}))
    async def undo(job_id: str) -> Job:
        """Undo the last correction."""
        job = await find(job_id)
        await queue.editor.undo(job)
        return job

    @router.get("", responses=describe_errors({409: "the job is not done"}))
    async def list_corrections(job_id: str) -> CorrectionList:
        """List the corrections, each with the frames that it has changed so far."""
        find_finished_job(queue, job_id)
        changes = await queue.editor.list_changes(await find(job_id))
        return CorrectionList(corrections=[ListedCorrection(**change) for change in changes])

    @router.get("/sheet", response_class=FileResponse, responses=describe_errors({409: "the job is not done"}))
    async def sheet(job_id: str) -> Any:
        """Get a picture of the frames that the corrections have changed, before and after them, PNG."""
        path = await queue.results.get(find_finished_job(queue, job_id), SHEET, {})
        return FileResponse(path, media_type="image/png")

    @router.delete("/{number:int}", responses=describe_errors({422: "the job has no such correction"}))
    async def delete(job_id: str, number: int) -> Job:
        """Delete any correction, given its number from 1. The others stay as they are."""
        job = await find(job_id)
        await queue.editor.delete(job, number)
        return job

    @router.patch(
        "/{number:int}",
        openapi_extra=describe_body("application/json", RangeRequest.model_json_schema()),
        responses=describe_errors(
            {400: "not JSON, or cut short", 422: "no such correction, or the range does not include its frame"}
        ),
    )
    async def limit(job_id: str, number: int, request: Request) -> Job:
        """Change the range of a correction, given its number from 1."""
        find_job(queue, job_id)
        limits = await receive_range(request, queue.limits)
        job = await find(job_id)
        await queue.editor.limit(job, number, limits)
        return job

    @router.post("/redo", responses=describe_errors({409: "the job has no undone correction"}))
    async def redo(job_id: str) -> Job:
        """Restore the correction that was undone last."""
        job = await find(job_id)
        await queue.editor.redo(job)
        return job

    @router.post("/prepare", status_code=status.HTTP_202_ACCEPTED, response_class=Response)
    async def prepare(job_id: str, frame: int = 0) -> None:
        """Compute what corrections near a frame need, while the server has none to track."""
        job = await find(job_id)
        job.check_frame(frame)
        if job.state is JobState.done:
            queue.editor.prepare(job, frame)

    @router.get("/meanings", responses=describe_errors({409: "the job is not done"}))
    async def meanings(
        job_id: str,
        frame: int = 0,
        x: Coordinate = 0.5,
        y: Coordinate = 0.5,
        remove: bool = False,
        select: bool = False,
        hide: Hides = False,
    ) -> Meanings:
        """Get the outlines of what a point to add, to remove or to select may mean. Nothing changes."""
        find_finished_job(queue, job_id).check_frame(frame)
        job = await find(job_id)
        return Meanings(meanings=await queue.editor.outline_meanings(job, frame, (x, y), remove, select, hide))

    @router.get("/progress")
    async def spread(job_id: str) -> CorrectionProgress:
        """Get the frames that the last correction, undo or redo has reached."""
        job = await find(job_id)
        if job.state is not JobState.done:
            return CorrectionProgress(is_complete=not job.corrections, progress=0, reached=[], error=None)
        state = queue.editor.get_spread(job)
        return CorrectionProgress(**dict[str, Any](vars(state), reached=find_runs(state.reached)))

    return router
