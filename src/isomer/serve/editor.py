"""Corrections of jobs: each changes its own frame at once, and then spreads to the others in the background."""

import asyncio
import json
import logging
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from typing import Any

from isomer.corrections.history import check_number
from isomer.errors import InputError
from isomer.objects.geometry import Point
from isomer.options import VideoOptions
from isomer.serve.errors import ConflictError, OutdatedError
from isomer.serve.job_store import JobStore
from isomer.serve.jobs import CORRECTION_BYTES, CORRECTIONS, Job, JobState
from isomer.serve.log import log_event
from isomer.serve.workers import edit_tasks
from isomer.serve.workers.worker_process import WorkerError, WorkerProcess

_POLL_SECONDS = 0.02
_ASK_SECONDS = 0.2  # between two questions to the worker, which take time from its tracking


@dataclass
class Spread:
    """How far the last change of a job's corrections has come."""

    reached: set[int] = field(default_factory=set)  # frames
    progress: float = 0.0  # from 0 to 1; it only rises
    is_complete: bool = False
    error: str | None = None  # reason why it has stopped
    warning: str | None = None  # lines that say that it has changed nothing


class Editor:
    """Changes the corrections of jobs, and has a worker follow them in short steps; see `workers/edit_tasks.py`."""

    def __init__(
        self, worker: WorkerProcess, store: JobStore, options: VideoOptions, open_session: edit_tasks.OpenSession
    ) -> None:
        self._worker, self._store, self._options, self._open_session = worker, store, options, open_session
        self._turn = asyncio.Lock()  # held for one step; it is fair, so a click waits for one step at most
        # With more, jobs would close each other's sessions at every step.
        self._spreading = asyncio.Semaphore(edit_tasks.MAX_SESSIONS // 2)
        self._spreads: dict[str, Spread] = {}
        self._tasks: dict[str, asyncio.Task[None]] = {}  # that spread corrections, by job
        self._used: set[str] = set()  # jobs that may have a session
        self._preparing: tuple[Job, int] | None = None
        self._preparation: asyncio.Task[None] | None = None

    async def add(self, job: Job, correction: dict[str, Any]) -> None:
        """Add a correction, as `isomer.serve.routes.corrections.receive_correction` returns it."""
        job.check_frame(correction["frame"])
        async with self._take_turn_when(edit_tasks.can_read, job, correction):
            await self._admit(job, correction)
            corrections = [*job.corrections, correction]
            await self._change(job, corrections, [], {correction["frame"]}, is_revised=bool(job.undone))
        log_event(logging.INFO, "correction", id=job.id, frame=correction["frame"])
        self._store.metrics.corrections.inc()

    async def restore(self, job: Job, number: int, correction: dict[str, Any]) -> None:
        """Put a deleted correction back, given the number from 1 that it shall have."""
        job.check_frame(correction["frame"])
        async with self._take_turn_when(edit_tasks.is_finished_after, job, number - 1):
            check_number(number, len(job.corrections) + 1)
            await self._admit(job, correction)
            if job.state is JobState.done:
                await self._run(job, edit_tasks.restore, number, correction)
            corrections = [*job.corrections[: number - 1], correction, *job.corrections[number - 1 :]]
            await self._change(job, corrections, [], set(), is_revised=True)

    async def undo(self, job: Job) -> None:
        """Undo the last correction."""
        async with self._turn:
            if not job.corrections:
                raise ConflictError("the job has no correction to undo")
            await self._change(job, job.corrections[:-1], [job.corrections[-1], *job.undone], set())

    async def redo(self, job: Job) -> None:
        """Restore the correction that was undone last."""
        async with self._turn:
            if not job.undone:
                raise ConflictError("the job has no correction to redo")
            await self._change(job, [*job.corrections, job.undone[0]], job.undone[1:], {job.undone[0]["frame"]})

    async def delete(self, job: Job, number: int) -> None:
        """Delete any correction, given its number from 1."""
        async with self._take_turn_when(edit_tasks.is_finished_after, job, number):
            check_number(number, len(job.corrections))
            others = [*job.corrections[: number - 1], *job.corrections[number:]]
            await self._change(job, others, [], set(), is_revised=True)

    async def limit(self, job: Job, number: int, limits: dict[str, int | None]) -> None:
        """Change `start` or `end` of a correction, given its number from 1; None takes that limit away."""
        async with self._take_turn_when(edit_tasks.is_finished_after, job, number):
            check_number(number, len(job.corrections))
            correction = {
                key: value for key, value in (job.corrections[number - 1] | limits).items() if value is not None
            }
            if not correction.get("start", 0) <= correction["frame"] <= correction.get("end", correction["frame"]):
                raise InputError(f"correction {number}: its range must include its frame, {correction['frame']}")
            corrections = [*job.corrections[: number - 1], correction, *job.corrections[number:]]
            await self._change(job, corrections, [], set(), is_revised=True)

    async def list_changes(self, job: Job) -> list[dict[str, Any]]:
        """Return the corrections of a finished job as `isomer.serve.routes.correction_routes.ListedCorrection`."""
        self.get_spread(job)  # after a restart, they go on spreading
        async with self._turn:
            changes = await self._run(job, edit_tasks.list_changes) if job.corrections else []
            return [
                {"correction": correction, "changed": changed, "is_complete": is_complete}
                for correction, (changed, is_complete) in zip(job.corrections, changes, strict=True)
            ]

    def prepare(self, job: Job, frame: int) -> None:
        """Compute the features around a frame while the worker is idle. This replaces any earlier such request."""
        self._preparing = job, frame
        if self._preparation is None or self._preparation.done():
            self._preparation = asyncio.create_task(self._prepare())

    async def outline_meanings(
        self, job: Job, frame: int, point: Point, remove: bool, select: bool, for_cover: bool
    ) -> list[edit_tasks.Outline]:
        """Return the outlines of the things that a click on a finished job may mean, the likeliest first."""
        async with self._take_turn_when(edit_tasks.has_reached, job, frame):
            return list(await self._run(job, edit_tasks.outline_meanings, frame, point, remove, select, for_cover))

    async def render_provisionally(self, job: Job, frame: int) -> bytes:
        """Return the picture of a corrected frame of a running job, JPEG."""
        async with self._turn:
            return bytes(await self._run(job, edit_tasks.render_provisionally, frame))

    def get_spread(self, job: Job) -> Spread:
        """Return the spread of a finished job. After a restart, or corrections while the job ran, this starts it."""
        if job.id not in self._spreads:
            if not (job.corrections or job.undone):
                return Spread(progress=1.0, is_complete=True)
            self._start(job)
        return self._spreads[job.id]

    async def wait(self, job: Job, frame: int | None = None, *, interruptible: bool = False) -> None:
        """Wait until corrections reach a frame, or all. If `interruptible`, changing them raises OutdatedError."""
        corrections = job.corrections
        if self.get_spread(job).error:  # the cause, such as a full disk, may be gone
            self._start(job)
        while job in self._store:
            spread = self.get_spread(job)
            if interruptible and job.corrections is not corrections:
                raise OutdatedError
            if spread.is_complete or frame in spread.reached:
                return
            if spread.error:
                raise InputError(spread.error)
            await asyncio.sleep(_POLL_SECONDS)
        raise InputError("the job was removed")

    async def forget(self, job: Job) -> None:
        """Close the session of a removed job; afterwards nothing writes to its folder."""
        if job.id in self._used:
            async with self._turn:
                with suppress(WorkerError):  # the session has ended with the process
                    await self._worker.run(None, edit_tasks.close, self._store.path(job))
        self._used.discard(job.id)
        self._spreads.pop(job.id, None)

    async def stop(self) -> None:
        """Stop all work; the next server goes on with it."""
        tasks = [*self._tasks.values(), *filter(None, [self._preparation])]
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    @asynccontextmanager
    async def _take_turn_when(self, is_ready: Callable[..., bool], job: Job, argument: object) -> AsyncIterator[None]:
        """Take the turn once the corrections have spread far enough. The session would do that in one long step."""
        while True:
            async with self._turn:
                spread = self.get_spread(job) if job.state is JobState.done else None
                if not spread or spread.is_complete or spread.error or await self._run(job, is_ready, argument):
                    yield
                    return
            await asyncio.sleep(_ASK_SECONDS)

    async def _admit(self, job: Job, correction: dict[str, Any]) -> None:
        """Refuse a further correction if the job has no room for it, and give one of a new object its ID."""
        count = len(job.corrections)
        if count >= CORRECTIONS or len(json.dumps([*job.corrections, correction])) > CORRECTION_BYTES:
            raise InputError(f"correction: the job has {count}, and takes no more; undo some")
        if correction.pop("new_object", False):
            if job.state is not JobState.done:
                raise ConflictError("the job is running, so its objects have no IDs yet; wait until it is done")
            correction |= {"number": await self._run(job, edit_tasks.find_free_id), "select": True}

    async def _change(
        self,
        job: Job,
        corrections: list[dict[str, Any]],
        undone: list[dict[str, Any]],
        reached: set[int],
        is_revised: bool = False,
    ) -> None:
        self._check_exists(job)
        before = {"corrections": job.corrections, "undone": job.undone}
        self._store.update(job, corrections=corrections, undone=undone, revision=job.revision + is_revised)
        if job.state is not JobState.done:
            return
        spread = self._start(job)  # it waits for its turn
        try:
            await self._run(job, edit_tasks.apply)
        except InputError:
            if job in self._store:
                self._store.update(job, **before)
            raise
        spread.reached |= reached

    def _start(self, job: Job) -> Spread:
        self._spreads[job.id] = Spread()
        if job.id not in self._tasks:
            self._tasks[job.id] = asyncio.create_task(self._spread(job))
        return self._spreads[job.id]

    async def _spread(self, job: Job) -> None:
        """Track until the last change has reached all frames; a new one between two steps takes its place."""
        async with self._spreading:
            while True:
                async with self._turn:
                    spread = self._spreads.get(job.id, Spread())
                    await self._take_step(job, spread)
                    if spread.is_complete or spread.error:
                        del self._tasks[job.id]
                        break
        await asyncio.to_thread(self._store.measure, job)

    async def _take_step(self, job: Job, spread: Spread) -> None:
        try:
            frames, pending, spread.warning = await self._run(job, edit_tasks.track)
        except InputError as error:
            spread.error = str(error)
            return
        spread.reached.update(frames)
        count, spread.is_complete = len(spread.reached), pending is None
        spread.progress = 1.0 if pending is None else max(spread.progress, count / (count + pending + 1))

    async def _prepare(self) -> None:
        done = None
        while (request := self._preparing) and request is not done:
            if self._tasks:
                await asyncio.wait(list(self._tasks.values()))
                continue
            async with self._turn:
                try:
                    done = None if await self._run(request[0], edit_tasks.prepare, request[1]) else request
                except InputError:  # a click reports it
                    done = request

    async def _run(self, job: Job, task: Callable[..., Any], *arguments: object) -> Any:
        self._check_exists(job)
        self._used.add(job.id)
        folder, options = self._store.path(job), job.complete(self._options)
        edited = edit_tasks.EditedJob(folder, job.corrections, options, self._store.limits, self._open_session)
        try:
            return await self._worker.run(folder, task, edited, *arguments)
        except WorkerError as error:
            log_event(logging.ERROR, "correction", id=job.id, error=error.details)
            raise InputError(f"correction: {error}") from error

    def _check_exists(self, job: Job) -> None:
        if job not in self._store:
            raise InputError("the job was removed")
