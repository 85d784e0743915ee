"""Routes of corrections: add, undo and redo them, and follow how they spread."""

from __future__ import annotations

from itertools import groupby

from fastapi import APIRouter, Request, Response, status
from pydantic import BaseModel

from isomer.serve.answers import Route, describe_body, describe_errors
from isomer.serve.corrections import describe_correction, receive_correction
from isomer.serve.edit_tasks import Outline
from isomer.serve.job_queue import JobQueue
from isomer.serve.job_routes import find_finished_job, find_job
from isomer.serve.jobs import Job, JobState
from isomer.serve.result_routes import Coordinate


class CorrectionProgress(BaseModel):
    """How far the last correction, undo or redo has come.

    `reached` has the first and last frame of each run. `warning` says if a click has changed nothing, or much more than
    its part.
    """

    is_complete: bool
    progress: float
    reached: list[tuple[int, int]]
    error: str | None
    warning: str | None = None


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

    @router.post(
        "",
        status_code=status.HTTP_201_CREATED,
        openapi_extra=describe_body("application/json", describe_correction()),
        responses=describe_errors(
            {
                400: "not JSON, or cut short",
                409: "the frame is not segmented yet",
                413: "the correction is too large",
                422: "not a correction, of a frame that the video does not have, or one too many",
                507: "the storage is full",
            }
        ),
    )
    async def correct(job_id: str, request: Request) -> Job:
        """Correct the object in one frame. Objects, preview and results then follow the correction."""
        find_job(queue, job_id)
        correction = await receive_correction(request, queue.limits)
        job = await find(job_id)
        await queue.editor.add(job, correction)
        return job

    @router.delete("/last", responses=describe_errors({409: "the job has no correction"}))
    async def undo(job_id: str) -> Job:
        """Undo the last correction."""
        job = await find(job_id)
        await queue.editor.undo(job)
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
        job_id: str, frame: int = 0, x: Coordinate = 0.5, y: Coordinate = 0.5, remove: bool = False
    ) -> Meanings:
        """Get the outlines of what a point to add, or to remove, may mean. Nothing changes."""
        find_finished_job(queue, job_id).check_frame(frame)
        return Meanings(meanings=await queue.editor.outline_meanings(await find(job_id), frame, (x, y), remove))

    @router.get("/progress")
    async def spread(job_id: str) -> CorrectionProgress:
        """Get the frames that the last correction, undo or redo has reached."""
        job = await find(job_id)
        if job.state is not JobState.done:
            return CorrectionProgress(is_complete=not job.corrections, progress=0, reached=[], error=None)
        state = queue.editor.get_spread(job)
        runs = (list(run) for _, run in groupby(enumerate(sorted(state.reached)), lambda item: item[1] - item[0]))
        return CorrectionProgress(**vars(state) | {"reached": [(run[0][1], run[-1][1]) for run in runs]})

    return router
