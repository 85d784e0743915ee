"""Files that clients fetch of finished jobs. Each is written once, when it is first requested."""

import asyncio
import hashlib
import json
import logging
import os
from collections.abc import AsyncIterator, Callable, Coroutine, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS
from isomer.media.writing.still import find_formats
from isomer.options import VideoOptions
from isomer.options.layer_options import LayerOptions
from isomer.options.option_group import is_given
from isomer.serve.editor import Editor
from isomer.serve.errors import OutdatedError, QueueFullError
from isomer.serve.job_store import JobStore
from isomer.serve.jobs import BACKGROUNDS, OUTPUTS, PREVIEW_VIDEO, TIMES, UPLOADED, Job, JobState
from isomer.serve.log import log_event
from isomer.serve.workers import result_tasks, tasks
from isomer.serve.workers.client_warnings import gather_warnings, keep_warnings, pass_on_kept_warnings
from isomer.serve.workers.result_tasks import OBJECTS, PREVIEW, PROJECT, SHEET, TIMELINE, ResultRequest
from isomer.serve.workers.worker_process import WorkerError, WorkerProcess
from isomer.system.files import discard
from isomer.system.steps import Status

_HEADER_BYTES = 2**20  # maximum size of the headers and indices of a result in bytes
_KEPT_STATES = 3  # number of lists of corrections whose results stay, so that undo and redo are quick


@dataclass
class ResultProgress:
    """Progress of a result that is being written; the last three fields cover all its steps, as those of a job do."""

    kind: str
    frames_done: int
    frames_total: int | None
    step: str
    progress: float | None
    seconds_left: int | None

    def take_frames(self, done: int, total: int | None) -> None:
        """Set the number of frames that are written, and that of all."""
        self.frames_done, self.frames_total = done, total

    def take_status(self, status: Status) -> None:
        """Set the step, the progress and the time left."""
        self.step, self.progress, self.seconds_left = status.step, status.fraction, status.seconds_left


class _Writing(NamedTuple):
    task: asyncio.Task[None]
    progress: ResultProgress


@dataclass(eq=False)
class OutputCache:
    """Results of finished jobs."""

    worker: WorkerProcess
    store: JobStore
    editor: Editor
    options: VideoOptions  # of results, where clients do not choose

    def __post_init__(self) -> None:
        self._writing: dict[Path, _Writing] = {}
        self._lock = asyncio.Lock()

    async def stop(self) -> None:
        """Wait until no file is being written; the worker must be closed."""
        await asyncio.gather(*(task for task, _ in self._writing.values()), return_exceptions=True)

    def get_progress(self, job: Job) -> list[ResultProgress]:
        """Return the progress of the results of a job that are being written, one per kind."""
        return list({progress.kind: progress for _, progress in self._find_unfinished(job)}.values())

    def cancel(self, job: Job, kind: str | None = None) -> None:
        """Stop writing the results of a job, or only those of one kind."""
        for task, progress in self._find_unfinished(job):
            if kind in (None, progress.kind):
                task.cancel()

    def _find_unfinished(self, job: Job) -> list[_Writing]:
        return [writing for path, writing in self._writing.items() if self.store.path(job) / OUTPUTS in path.parents]

    def find_background(self, job: Job, name: str, option: str = "background") -> Path:
        """Return the file of an uploaded background; `option` is the parameter that names it."""
        path = self.store.path(job) / BACKGROUNDS / name
        if not path.is_file():
            raise InputError(f"{option}={UPLOADED}:{name}: no such file; upload it again")
        return path

    async def get(self, job: Job, kind: str, values: Mapping[str, Any], *, interruptible: bool = False) -> Path:
        """Return the file of a result with all corrections. If `interruptible`, changing them raises OutdatedError."""
        folder = await self.find_folder(job)
        options = self.choose_options(job, kind, values)
        while True:
            await self.editor.wait(job, interruptible=interruptible)
            corrections = job.corrections
            if (
                kind == PREVIEW
                and not (corrections or options.needs_all_frames)
                and options.edges == VideoOptions.edges
            ):
                return folder / PREVIEW_VIDEO
            settings = _digest([vars(options), options.has_layer_behind and is_given(options.background)])
            name = kind + _result_suffix(kind, options)
            path = folder / OUTPUTS / _digest([corrections, job.revision]) / settings / name
            if path.exists() and path not in self._writing:
                pass_on_kept_warnings(path)
                return path
            if len(self._writing) > self.store.limits.queue:
                raise QueueFullError
            request = ResultRequest(kind, options, len(corrections), job.name)
            try:
                await self._write_once(path, partial(self._write, job, corrections, request, path, interruptible))
            except OutdatedError:
                if interruptible and job.corrections is not corrections:
                    raise
            else:
                pass_on_kept_warnings(path)
                return path

    def find_uploads(self, job: Job, values: Mapping[str, Any]) -> dict[str, Any]:
        """Return the values of options with the files of a job in place of the IDs of their uploads."""
        uploads = {option: str(values.get(option)).partition(":") for option in ("background", "behind", "title_font")}
        return dict(values) | {
            option: self.find_background(job, name, option)
            for option, (source, _, name) in uploads.items()
            if source == UPLOADED
        }

    def choose_options(self, job: Job, kind: str, values: Mapping[str, Any]) -> VideoOptions:
        """Return the options of a result. Those that do not change it have their defaults, so it is written once."""
        values = {"objects": False, "names": False, **self.find_uploads(job, values)}
        if output := OUTPUT_FORMATS.get(kind):
            values["formats"] = (kind,)
            if not output.shows_background:
                values |= {name: getattr(VideoOptions, name) for name in ("background", "defocus", "blend")}
        options = replace(job.complete(self.options), **values)
        if output:
            if not output.shows_layers:
                shown = ["invert", *["object_size", "object_place"] * output.has_alpha]
                shown += ["untouched"] * output.shows_boxes
                options = replace(options, **vars(LayerOptions()) | {name: getattr(options, name) for name in shown})
        elif kind == PROJECT:
            if job.free_weights:  # then its masks are not those of a model with other terms, which the server may have
                options = replace(options, commercial=True, model=options.model if options.has_free_weights else None)
        else:
            edges = "map" if options.edges == "map" else VideoOptions.edges  # the preview has no matte
            options = replace(options, threshold=VideoOptions.threshold, edges=edges)
        return options

    async def _write_once(self, path: Path, write: Callable[[], Coroutine[Any, Any, None]]) -> None:
        """Write a file, or wait for it if another request has begun to write it."""
        if path not in self._writing:
            progress = ResultProgress(path.stem, 0, None, "starting", None, None)
            self._writing[path] = _Writing(asyncio.create_task(write()), progress)
            self._writing[path].task.add_done_callback(lambda _: self._writing.pop(path))
        task = self._writing[path].task
        try:
            await asyncio.wait([task])  # awaiting the task itself would cancel it together with this request
            task.result()
        except asyncio.CancelledError:
            if not task.cancelled():
                raise
            raise InputError(f"{path.name}: was cancelled; request it again") from None
        except WorkerError as error:
            log_event(logging.ERROR, "result", path=path, error=error.details)
            raise InputError(f"{path.name}: {error}") from error

    async def find_folder(self, job: Job) -> Path:
        """Return the folder of a job; a finished one of format 1 is converted first."""
        job.check_terms(self.options)  # all work on a finished job begins here
        folder = self.store.path(job)
        if job.state is JobState.done and not (folder / TIMES).exists():
            await self._write_once(folder / "job", lambda: self._upgrade(job))
        return folder

    async def _write(
        self, job: Job, corrections: list[dict[str, Any]], request: ResultRequest, path: Path, interruptible: bool
    ) -> None:
        revision = job.revision

        def is_outdated() -> bool:
            """Return whether the result is not needed, or the masks that it is made of have been replaced."""
            if job.revision != revision:
                return True
            if interruptible:
                return job.corrections is not corrections
            steps = [*job.corrections, *job.undone][: len(corrections)]
            return [*map(id, steps)] != [*map(id, corrections)]

        folder, progress = self.store.path(job), self._writing[path].progress
        async with self._reserve_storage(job, request.kind) as max_bytes:
            arguments = folder, request, path, self.store.limits, max_bytes
            try:
                with gather_warnings() as warnings:
                    await self.worker.run(
                        folder,
                        result_tasks.write_result,
                        *arguments,
                        report=progress.take_frames,
                        on_status=progress.take_status,
                        is_outdated=is_outdated,
                    )
            except asyncio.CancelledError:
                await asyncio.to_thread(self.worker.kill, folder)
                raise
            if is_outdated():
                discard(path)
                raise OutdatedError
            keep_warnings(path, warnings)
            os.utime(path.parents[1])
            await asyncio.to_thread(self.store.remove_outputs, job, _KEPT_STATES)
        self.store.metrics.results.labels(request.kind).inc()

    async def _upgrade(self, job: Job) -> None:
        async with self._reserve_storage(job, PREVIEW):
            folder = self.store.path(job)
            await self.worker.run(folder, tasks.upgrade, folder, job.complete(self.options), self.store.limits)
            await asyncio.to_thread(self.store.remove_pictures, job)

    @asynccontextmanager
    async def _reserve_storage(self, job: Job, kind: str) -> AsyncIterator[int]:
        """Reserve disk space while a file is written; yield its maximum size in bytes."""
        async with self._lock:  # the size of each file must be known before the next one begins
            pixels = (job.frames_total or 0) * (job.width or 0) * (job.height or 0)
            # An uncompressed result, and audio and the like of the upload.
            size = job.bytes + _HEADER_BYTES + result_tasks.count_pixel_bytes(kind) * pixels
            max_bytes = min(size, self.store.free_bytes)
            with self.store.reserve(max_bytes):
                try:
                    yield max_bytes
                finally:
                    await asyncio.to_thread(self.store.sweep, job)
                    await asyncio.to_thread(self.store.measure, job)


def _digest(content: object) -> str:
    """Return a hash of some content, as the name of a folder."""
    return hashlib.sha256(json.dumps(content, sort_keys=True, default=str).encode()).hexdigest()[:16]


def _result_suffix(kind: str, options: VideoOptions) -> str:
    """Return the suffix of a result's file, that of a zip for a folder."""
    if kind in (TIMELINE, OBJECTS):
        return ".json"
    suffix = {PREVIEW: ".mp4", PROJECT: ".zip", SHEET: ".png"}.get(kind)
    return suffix or Path(find_formats(options)[kind].suffix).suffix or ".zip"
