"""The jobs of a server and their folders. Every change of a job is saved, logged and counted."""

import json
import logging
import os
import shutil
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from pathlib import Path

from isomer.errors import InputError
from isomer.serve.errors import StorageFullError, report_full_disk
from isomer.serve.jobs import ID, NEEDED_TO_RESUME, OUTPUTS, RECORD, SCRATCH, Job, JobState, picture_path, read_job
from isomer.serve.log import log_event
from isomer.serve.metrics import Metrics
from isomer.serve.options import Limits
from isomer.system.files import atomic_path, discard, lock_folder


class JobStore:
    """Jobs in the order of their uploads, each with a folder in `folder`, which only one server at a time can use."""

    def __init__(self, folder: Path, limits: Limits) -> None:
        self.limits = limits
        self.folder = folder
        self.max_bytes = limits.storage_mib * 2**20
        self._reserved_bytes = 0
        self._jobs: dict[str, Job] = {}
        self.metrics = Metrics(
            lambda: self.count(JobState.queued),
            lambda: self.count(JobState.running),
            lambda: self.stored_bytes,
            self.max_bytes,
        )
        self._lock = ExitStack()
        try:
            self._lock.enter_context(lock_folder(folder))
        except InputError as error:
            problem = str(error).rpartition(";")[0]
            raise InputError(f"{problem}; stop any other server that uses it, or choose another with --data") from error
        self._make_private()

    def _make_private(self) -> None:
        """Close the jobs that exist to other users, and their folder too, since its list has their IDs.

        A folder that also holds other files, such as a home folder, keeps its permissions.
        """
        entries = [entry for entry in self.folder.iterdir() if not entry.name.startswith(".")]
        folders = [entry for entry in entries if entry.is_dir() and ID.fullmatch(entry.name)]
        if len(folders) == len(entries):
            folders.append(self.folder)
        for folder in folders:
            with suppress(OSError):  # a mounted volume may have another owner, or no permissions at all
                folder.chmod(0o700)

    def close(self) -> None:
        """Release the folder for another server."""
        self._lock.close()

    def recover(self) -> list[Job]:
        """Add the jobs of an earlier server, oldest first, and return them; remove its incomplete uploads.

        Jobs of a later version or with a damaged record are left unchanged, and logged.
        """
        jobs = []
        for folder in self.folder.iterdir():
            if not (folder.is_dir() and ID.fullmatch(folder.name)):
                continue
            if not os.path.lexists(folder / RECORD):
                shutil.rmtree(folder, ignore_errors=True)
                continue
            try:
                jobs.append(read_job(folder / RECORD))
            except InputError as error:
                log_event(logging.ERROR, "job", id=folder.name, error=error)
        jobs.sort(key=lambda job: job.created)
        self._jobs = {job.id: job for job in jobs}
        return jobs

    def __iter__(self) -> Iterator[Job]:
        return iter(list(self._jobs.values()))

    def __contains__(self, job: Job) -> bool:
        return job.id in self._jobs

    def get(self, identifier: str) -> Job | None:
        """Return the present state of a job; None if there is no such job."""
        job = self._jobs.get(identifier)
        if job is None or job.state is not JobState.queued:
            return job
        queued = [other.id for other in self._jobs.values() if other.state is JobState.queued]
        return replace(job, position=queued.index(job.id) + 1)

    def pop(self, identifier: str) -> Job | None:
        """Remove and return a job; None if there is no such job. Its files stay."""
        return self._jobs.pop(identifier, None)

    def count(self, state: JobState) -> int:
        """Return the number of jobs in a state."""
        return sum(job.state is state for job in self._jobs.values())

    def path(self, job: Job) -> Path:
        """Return the folder of a job."""
        return self.folder / job.id

    def save(self, job: Job) -> None:
        """Replace the record of a job, and log its state."""
        with atomic_path(self.path(job) / RECORD) as temporary:
            temporary.write_text(job.to_json(), encoding="utf-8")
        failure = {} if job.error is None else {"error": job.error}
        log_event(logging.INFO, "job", id=job.id, state=job.state.value, bytes=job.bytes, **failure)

    def update(self, job: Job, **values: object) -> None:
        """Change fields of a job and save it; if that fails, it stays as it was."""
        job = self._jobs[job.id]  # `get` returns a copy of a queued one
        if job.expires is not None:  # somebody works on it, and would lose that work
            values["expires"] = self._find_expiry(time.time())
        with self.reserve(len(json.dumps(values))):
            self.save(replace(job, **values))  # type: ignore[arg-type]
        vars(job).update(values)

    def enqueue(self, job: Job) -> None:
        """Mark a job as queued; add it if it is new."""
        job.state, job.step, job.seconds_left = JobState.queued, None, None
        self.save(job)
        self._jobs[job.id] = job

    def begin(self, job: Job) -> None:
        """Mark a job as running."""
        job.state, job.attempts, job.started = JobState.running, job.attempts + 1, time.time()
        job.frames_done, job.progress = 0, 0.0
        self.save(job)
        self.metrics.waiting.observe(job.started - job.created)

    def advance(self, job: Job, done: int, total: int | None, rate: float | None) -> None:
        """Set the number of segmented frames of a job. It is not saved."""
        self.metrics.frames.inc(done - job.frames_done)
        job.frames_done, job.frames_total, job.frames_per_second = done, total, rate

    def finish(self, job: Job, state: JobState, error: str | None = None) -> None:
        """Set the final state of a job, save and count it. Removed jobs are skipped."""
        if job not in self:
            return
        self.end(job, state, error)
        self.save(job)
        self.metrics.jobs.labels(state.value).inc()
        if job.started is not None and job.finished is not None and state is JobState.done:
            self.metrics.running.observe(job.finished - job.started)

    def end(self, job: Job, state: JobState, error: str | None) -> None:
        """Set the final state of a job without saving it, as on a full disk."""
        job.state, job.error, job.finished = state, error, time.time()
        job.step = job.seconds_left = None
        job.expires = self._find_expiry(job.finished)

    def _find_expiry(self, last_change: float) -> float | None:
        return last_change + self.limits.retention_seconds if self.limits.retention_seconds else None

    @property
    def stored_bytes(self) -> int:
        """Size of the files of all jobs."""
        return sum(job.bytes for job in self._jobs.values())

    @property
    def free_bytes(self) -> int:
        """Disk space that can be reserved."""
        return max(0, self.max_bytes - self.stored_bytes - self._reserved_bytes)

    @contextmanager
    def reserve(self, size: int) -> Iterator[None]:
        """Reserve disk space in bytes while a file is written. Afterwards its real size counts."""
        if size > self.free_bytes:
            raise StorageFullError
        self._reserved_bytes += size
        try:
            with report_full_disk():
                yield
        finally:
            self._reserved_bytes -= size

    def measure(self, job: Job) -> None:
        """Set the `bytes` of a job."""
        total = 0
        for file in self.path(job).rglob("*"):
            with suppress(FileNotFoundError):  # a temporary file that was removed meanwhile
                total += file.stat().st_size
        job.bytes = total

    def sweep(self, job: Job) -> None:
        """Remove the files of results that were not completed."""
        for folder in self.path(job).glob(f"{SCRATCH}*"):
            shutil.rmtree(folder, ignore_errors=True)

    def remove_outputs(self, job: Job, keep: int = 0) -> None:
        """Remove written results, except those of the last few lists of corrections; they can be written again."""
        folders = sorted(self.path(job).glob(f"{OUTPUTS}/*"), key=lambda folder: -folder.stat().st_mtime_ns)
        for folder in folders[keep:]:
            shutil.rmtree(folder, ignore_errors=True)

    def remove_pictures(self, job: Job) -> None:
        """Remove the pictures of a job that no longer runs."""
        for path in picture_path(self.path(job), 0).parent.glob("*.jpg"):
            discard(path)  # a client may be reading it

    def clean(self, job: Job) -> None:
        """Remove the files of an incomplete segmentation, except those that are needed to go on with it."""
        for entry in self.path(job).iterdir():
            if entry.name in NEEDED_TO_RESUME:
                continue
            if entry.is_dir():
                shutil.rmtree(entry)
            else:
                entry.unlink()

    def remove_files(self, job: Job) -> None:
        """Remove the folder of a job."""
        shutil.rmtree(self.path(job), ignore_errors=True)
