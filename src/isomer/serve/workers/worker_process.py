"""A process for tasks that may crash, hang or need too much memory, without harm to the server.

`concurrent.futures` cannot end a single task, and gives up when a process dies.
"""

import asyncio
import multiprocessing
import os
import signal
import threading
import time
import traceback
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from pathlib import Path
from typing import Any

from isomer.errors import InputError
from isomer.options import VideoOptions
from isomer.serve.errors import INTERNAL_ERROR, OutdatedError, report_full_disk
from isomer.serve.options import Limits
from isomer.serve.workers.client_warnings import pass_on_warnings
from isomer.system.recorded_warnings import capture_warnings
from isomer.system.steps import Status, watch_job

type Report = Callable[..., None]
"""Receives the progress of a task as (done, total) in frames; total is None if it is unknown."""


class WorkerError(RuntimeError):
    """A task did not end as it should: it failed, took too long, or its process died.

    The message says so to clients; `details` are for the log.
    """

    def __init__(self, message: str, details: str = "") -> None:
        super().__init__(message)
        self.details = details or message


class WorkerProcess:
    """A process that runs one task at a time, in the order of the calls. If it dies, the next task starts a new one.

    `time_limit` names the field of `limits` that has the maximum time of a task.
    """

    def __init__(self, limits: Limits, time_limit: str = "job_seconds") -> None:
        self._limits, self._time_limit = limits, time_limit
        self._thread = ThreadPoolExecutor(1)  # exchanges messages with the process
        self._lock = threading.RLock()
        self._process: BaseProcess | None = None
        self._connection: Connection | None = None
        self._folder: Path | None = None  # of the job whose task runs
        self._is_closed = False

    async def run(
        self,
        folder: Path | None,
        task: Callable[..., Any],
        *arguments: object,
        report: Report | None = None,
        on_status: Callable[[Status], None] = lambda status: None,
        is_outdated: Callable[[], bool] = lambda: False,
    ) -> Any:
        """Run `task(*arguments)` in the process, pass on its warnings to the client, and return its result.

        Args:
            folder: Folder of the job that the task belongs to, if there is one.
            task: Function to call.
            *arguments: Its arguments.
            report: If given, the task gets one more argument: a function whose calls are passed on to this one.
            on_status: Receives the step, the done fraction and the time left of the whole task.
            is_outdated: Once it is true, reporting raises OutdatedError in the task, which keeps the process.

        Raises:
            InputError: The task raised it.
            WorkerError: The task did not end as it should.
        """
        loop = asyncio.get_running_loop()

        def forward(kind: str, *progress: Any) -> None:
            loop.call_soon_threadsafe(report if report and kind == "progress" else on_status, *progress)
            if kind == "progress" and is_outdated() and self._connection:
                self._connection.send(None)

        message = folder, task, arguments, report is not None
        result, warning_texts = await loop.run_in_executor(self._thread, self._run, folder, message, forward)
        pass_on_warnings(warning_texts)
        return result

    def kill(self, folder: Path) -> None:
        """End the running task if it belongs to the job of this folder."""
        with self._lock:  # so that no task of another job starts meanwhile
            if self._folder == folder:
                self._end_process()

    def close(self) -> None:
        """End the process and close its pipes; waiting tasks do not start."""
        self._thread.shutdown(wait=False, cancel_futures=True)
        with self._lock:
            self._is_closed = True
            self._end_process()
        self._thread.shutdown()  # it may still read from the pipes
        self._close_pipes()

    def _run(self, folder: Path | None, message: object, report: Report) -> Any:
        with self._lock:
            process, connection = self._start_process()
            self._folder = folder
        try:
            connection.send(message)
            return self._receive_result(process, connection, report)
        except (EOFError, OSError) as error:
            self._end_process()
            problem = f"the worker process died (exit code {process.exitcode}); the video may need too much memory"
            raise WorkerError(problem) from error
        finally:
            with self._lock:
                self._folder = None

    def _receive_result(self, process: BaseProcess, connection: Connection, report: Report) -> Any:
        seconds, flag = getattr(self._limits, self._time_limit), self._time_limit.replace("_", "-")
        deadline = time.monotonic() + seconds
        while True:
            remaining = deadline - time.monotonic()
            if remaining <= 0:
                self._end_process()
                remedy = "use a shorter or smaller video"
                raise WorkerError(f"took longer than {seconds:g} s (--{flag} of the server); {remedy}")
            # A dead process may have sent a result before, so the connection is read first.
            if connection not in wait([connection, process.sentinel], timeout=remaining):
                if process.is_alive():
                    continue
                raise EOFError
            kind, *content = connection.recv()
            if kind in ("progress", "status"):
                report(kind, *content)
            elif kind == "result":
                return content[0]
            else:
                raise content[0]

    def _start_process(self) -> tuple[BaseProcess, Connection]:
        """Return the process and the connection to it, new ones if it does not run."""
        if self._is_closed:
            raise WorkerError("the server stops")
        if self._process is None or self._connection is None or not self._process.is_alive():
            self._close_pipes()
            context = multiprocessing.get_context("spawn")  # a fork would copy locks that threads hold
            self._connection, other_end = context.Pipe()
            max_pixels = max(self._limits.pixels, VideoOptions.max_pixels)  # of a frame, and of a background
            self._process = context.Process(target=_run_tasks, args=(other_end, max_pixels), daemon=True)
            self._process.start()
            other_end.close()  # otherwise the connection would stay open when the process dies
        return self._process, self._connection

    def _end_process(self) -> None:
        with self._lock:
            if self._process is not None:
                self._process.kill()
                self._process.join()

    def _close_pipes(self) -> None:
        """Close the pipes to a process that has ended."""
        with self._lock:
            if self._connection is not None:
                self._connection.close()
            self._connection = self._process = None  # the object of the process closes its own when it is freed


def _run_tasks(connection: Connection, max_pixels: int) -> None:
    """Run tasks in the process until the server closes the connection."""
    # OpenCV reads it when it is loaded, and then refuses larger images by their header.
    os.environ["OPENCV_IO_MAX_IMAGE_PIXELS"] = str(max_pixels)
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C is for the server, which then ends this process

    lock = threading.Lock()  # the thread that reads frames reports too

    def report(*progress: object) -> None:
        with lock:
            if connection.poll():
                raise OutdatedError
            connection.send(("progress", *progress))

    def send_status(status: Status) -> None:
        with lock:
            connection.send(("status", status))

    with suppress(EOFError, BrokenPipeError):  # the server has ended
        while True:
            message = connection.recv()
            if message is None:  # was meant for the task before
                continue
            folder, task, arguments, has_report = message
            try:
                job_context: AbstractContextManager[list[str]] = _work_on_job(folder) if folder else nullcontext([])
                with report_full_disk(), watch_job(send_status), job_context as warning_texts:
                    result = task(*arguments, report) if has_report else task(*arguments)
                answer: tuple[str, object] = ("result", (result, warning_texts))
            except (InputError, OutdatedError) as error:
                answer = ("error", error)
            except BrokenPipeError:
                raise
            except Exception:
                answer = ("error", WorkerError(INTERNAL_ERROR, traceback.format_exc()))
            connection.send(answer)


@contextmanager
def _work_on_job(folder: Path) -> Iterator[list[str]]:
    """Yield a list that gets a task's warnings at its end. Clients read them and errors, so both lack the folder."""

    def describe(problem: Exception) -> str:
        return str(problem).replace(f"{folder}{os.sep}", "")

    texts: list[str] = []
    with capture_warnings() as captured:
        try:
            yield texts
        except InputError as error:
            raise InputError(describe(error)) from error
    texts += map(describe, captured)
