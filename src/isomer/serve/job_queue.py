"""The queue of the server: jobs from their upload to the removal of their files."""

import asyncio
import logging
import secrets
import time
import traceback
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any, Literal

from isomer.errors import InputError
from isomer.options import VideoOptions
from isomer.pipeline.store import open_session
from isomer.serve.editor import Editor
from isomer.serve.errors import INTERNAL_ERROR, QueueFullError, StorageFullError, report_full_disk
from isomer.serve.job_store import JobStore
from isomer.serve.jobs import BACKGROUNDS, PROJECT_FILES, Job, JobState
from isomer.serve.log import log_event
from isomer.serve.options import Limits
from isomer.serve.outputs import OutputCache
from isomer.serve.workers import edit_tasks, tasks
from isomer.serve.workers.client_warnings import gather_warnings
from isomer.serve.workers.worker_process import WorkerError, WorkerProcess
from isomer.system.files import discard

_ATTEMPTS = 2  # after which a job that crashes the server is lost

type BackgroundKind = Literal["picture", "font"]


class JobQueue:
    """Receives uploads, passes them to the workers, and removes old jobs.

    All methods run in the thread of the event loop. Four processes do the work, so that nothing waits for something
    much longer: one segments, one writes results, one corrects, and one checks uploads and draws single frames.
    """

    def __init__(
        self,
        folder: Path,
        limits: Limits,
        options: VideoOptions,
        segment: Callable[..., tasks.JobFields] = tasks.segment,
        open_session: edit_tasks.OpenSession = open_session,
    ) -> None:
        self.limits = limits
        self.options = options
        self._segmenting, self._writing, self._editing = (WorkerProcess(limits) for _ in range(3))
        self._brief = WorkerProcess(limits, "upload_seconds")
        self.store = JobStore(folder, limits)
        self._task = segment
        self._pending: asyncio.Queue[Job] = asyncio.Queue()
        self.metrics = self.store.metrics
        self.editor = Editor(self._editing, self.store, options, open_session)
        self.results = OutputCache(self._writing, self.store, self.editor, options)
        self._uploads = 0
        self._loops: list[asyncio.Task[None]] = []

    @property
    def is_alive(self) -> bool:
        """Whether jobs are processed."""
        return bool(self._loops) and not any(loop.done() for loop in self._loops)

    async def start(self) -> None:
        """Resume the jobs of an earlier server and start to work.

        A job that was running is queued again once. After the second crash it is lost.
        """
        for job in await asyncio.to_thread(self.store.recover):
            if job.state.is_final:
                await asyncio.to_thread(self._tidy, job)
                continue
            self.store.clean(job)
            if job.state is JobState.running and job.attempts >= _ATTEMPTS:
                self.store.finish(
                    job, JobState.lost, "the server stopped twice while it was segmented; submit it again"
                )
            else:
                self._put(job)
        self._loops = [asyncio.create_task(self._work()), asyncio.create_task(self._expire())]

    def _tidy(self, job: Job) -> None:
        """Remove the files of a finished job that can be written again; otherwise they would stay until it expires."""
        self.store.sweep(job)
        self.store.remove_pictures(job)
        self.store.remove_outputs(job)
        self.store.measure(job)

    async def stop(self) -> None:
        """Stop at once. A running job goes back into the queue for the next server."""
        for loop in self._loops:
            loop.cancel()
        await self.editor.stop()
        running = [job for job in self.store if job.state is JobState.running]
        for worker in self._segmenting, self._writing, self._editing, self._brief:
            await asyncio.to_thread(worker.close)
        await asyncio.gather(*self._loops, return_exceptions=True)
        await self.results.stop()
        for job in running:
            job.attempts -= 1
            self.store.enqueue(job)
        self.store.close()

    async def load(self) -> None:
        """Load the model."""
        model = self.options.preset_values.model
        try:
            await self._segmenting.run(None, tasks.load, self.options)
        except WorkerError as error:
            log_event(logging.ERROR, "load", model=model, error=error.details)
            raise InputError(f"{model}: could not be loaded; the log above says why") from error

    @asynccontextmanager
    async def upload(self, size: int) -> AsyncIterator[tuple[Job, Path]]:
        """Yield a new job and the folder for its upload. Then the upload is checked, and the job queued or removed.

        The job has a place in the queue from the start, so that no one uploads in vain.
        """
        if self._uploads + self.store.count(JobState.queued) >= self.limits.queue:
            raise QueueFullError
        with self.store.reserve(size):
            job = Job()
            folder = self.store.path(job)
            self._uploads += 1
            try:
                folder.mkdir()
                yield job, folder
                job.free_weights = self.options.has_free_weights  # unless a project brings its masks
                vars(job).update(await self._check(job, tasks.check, folder) or {})
                job.check_terms(self.options)
                await asyncio.to_thread(self.store.measure, job)
                job.created = time.time()
                self._put(job)
            finally:
                self._uploads -= 1
                if job not in self.store:
                    await asyncio.to_thread(self.store.remove_files, job)
        self.metrics.upload_bytes.inc(job.bytes)

    @asynccontextmanager
    async def add_background(self, job: Job, size: int, kind: BackgroundKind | None = None) -> AsyncIterator[Path]:
        """Yield the path for the background of a job's composites. Then the file is checked; a bad one is removed."""
        check = {"picture": tasks.check_picture, "font": tasks.check_font, None: tasks.check_background}[kind]
        path = self.store.path(job) / BACKGROUNDS / secrets.token_hex(8)
        with self.store.reserve(size):
            try:
                path.parent.mkdir(exist_ok=True)
                yield path
                await self._check(job, check, path)
            except BaseException:
                discard(path)
                raise
            await asyncio.to_thread(self.store.measure, job)

    async def _check(self, job: Job, task: Callable[..., Any], path: Path) -> Any:
        try:
            return await self._brief.run(self.store.path(job), task, path, self.limits)
        except WorkerError as error:
            log_event(logging.ERROR, "upload", id=job.id, error=error.details)
            raise InputError("video: crashed the decoder; upload another file") from error

    async def remove(self, identifier: str, reason: str | None = None) -> None:
        """Remove a job in any state with its files. It may be gone already. The reason is for log and metrics."""
        job = self.store.pop(identifier)
        if job is None:
            return
        reason = reason or ("removed" if job.state.is_final else "cancelled")
        log_event(logging.INFO, "job", id=job.id, state=reason)
        if reason != "removed":  # its final state was counted
            self.metrics.jobs.labels(reason).inc()
        self.results.cancel(job)
        for worker in self._segmenting, self._writing, self._brief:  # the fourth has the sessions of other jobs
            await asyncio.to_thread(worker.kill, self.store.path(job))
        await self.editor.forget(job)
        await asyncio.to_thread(self.store.remove_files, job)

    async def render(self, job: Job, task: Callable[..., Any], *arguments: object) -> Any:
        """Return what a task of `isomer.serve.workers.frame_tasks` returns for a finished job."""
        folder = await self.results.find_folder(job)
        try:
            return await self._brief.run(folder, task, folder, self.limits, *arguments)
        except WorkerError as error:
            log_event(logging.ERROR, "frame", id=job.id, error=error.details)
            raise InputError(f"frame: {error}") from error

    def _put(self, job: Job) -> None:
        """Add a job to the queue. If it is removed before its turn, it is skipped."""
        self.store.enqueue(job)
        self._pending.put_nowait(job)

    async def _work(self) -> None:
        """Segment jobs forever."""
        while True:
            job = await self._pending.get()
            if job in self.store:
                try:
                    with report_full_disk():
                        await self._segment(job)
                except StorageFullError as error:
                    self.store.end(job, JobState.failed, str(error))
                except Exception:  # the next job may work
                    log_event(logging.ERROR, "job", id=job.id, error=traceback.format_exc())
                    self.store.end(job, JobState.failed, INTERNAL_ERROR)
                await asyncio.to_thread(self.store.sweep, job)  # a job that has failed does not go on

    async def _segment(self, job: Job) -> None:
        self.store.begin(job)
        folder, rate = self.store.path(job), _Rate()
        try:
            if (folder / PROJECT_FILES).exists():  # it brings its masks and their terms, whatever the model is
                job.warning = None
            else:
                job.free_weights = self.options.has_free_weights
            with gather_warnings() as warnings:
                fields = await self._segmenting.run(
                    folder,
                    self._task,
                    folder,
                    replace(job.complete(self.options), names=job.names),
                    self.limits,
                    report=lambda done, total: self.store.advance(job, done, total, rate(done)),
                    on_status=job.take_status,
                )
        except InputError as error:
            self.store.finish(job, JobState.failed, str(error))
        except WorkerError as error:
            log_event(logging.ERROR, "job", id=job.id, error=error.details)
            self.store.finish(job, JobState.failed, str(error))
        else:
            warning = "\n".join(filter(None, (job.warning, *warnings))) or None
            vars(job).update({"warning": warning} | fields, frames_done=fields["frames_total"], progress=1.0)
            await asyncio.to_thread(self._tidy, job)
            self.store.finish(job, JobState.done)

    async def _expire(self) -> None:
        while True:
            now = time.time()
            for job in self.store:
                if job.expires is not None and job.expires <= now:
                    await self.remove(job.id, "expired")
            await asyncio.sleep(1)


class _Rate:
    """Frames per second since the first finished frame, without the time to start, which would distort it."""

    def __init__(self) -> None:
        self._first: tuple[float, int] | None = None

    def __call__(self, done: int) -> float | None:
        now = time.monotonic()
        if self._first is None and done:
            self._first = now, done
        if self._first is None or now <= self._first[0] or done <= self._first[1]:
            return None
        return round((done - self._first[1]) / (now - self._first[0]), 2)
