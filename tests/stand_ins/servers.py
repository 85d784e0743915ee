"""The server's own process; `stand_ins.workers` has the tasks of its workers."""

import multiprocessing
import socket
from collections.abc import Callable
from functools import partial
from threading import Event
from types import SimpleNamespace
from typing import Any

from stand_ins import workers
from stand_ins._patches import fail, replace, replace_in_place, wrap

_QUEUE = "isomer.serve.job_queue.JobQueue"
_WRITE_RESULT = "isomer.serve.workers.result_tasks.write_result"


def fork_workers(preloaded: str) -> None:
    """Fork workers from a process that has imported a module, where the system can."""
    if "forkserver" in multiprocessing.get_all_start_methods():
        context = multiprocessing.get_context("forkserver")
        context.set_forkserver_preload([preloaded])
        replace_in_place(
            "isomer.serve.workers.worker_process.multiprocessing", SimpleNamespace(get_context=lambda _: context)
        )


def instead_of_loading_the_model(action: Callable[[], object]) -> None:
    async def load(_: object) -> None:
        action()

    replace(f"{_QUEUE}.load", load)


def serve_without_network(use: Callable[[Any], object]) -> None:
    """Let a command's server hand its application to a function, and end; it binds only to this machine.

    It loads no model, and its jobs are `workers.quick`.
    """

    async def serve(server: Any, **_: object) -> None:
        use(server.config.app)

    instead_of_loading_the_model(lambda: None)
    wrap(f"{_QUEUE}.__init__", lambda create, *arguments: create(*arguments, segment=workers.quick))
    replace("isomer.serve.ports.bind_port", lambda *_: socket.create_server(("127.0.0.1", 0)))
    replace("uvicorn.Server.serve", serve)
    # uvicorn would close all log handlers, and that of TensorBoard, left by an earlier test, closes pytest's stream.
    replace("logging.config.dictConfig", lambda _: None)


def keep_idle_connections_in_uvicorn() -> None:
    """Keep uvicorn itself from closing a connection 5 s after an answer."""
    import uvicorn

    replace("uvicorn.Config", partial(uvicorn.Config, timeout_keep_alive=10**6))


def break_job_store() -> None:
    """Pretend a bug in the server, which every request for a job meets."""
    fail("isomer.serve.job_store.JobStore.get", ZeroDivisionError())


def crash_worker_at_loading() -> None:
    replace("isomer.serve.workers.tasks.load", workers.dying_at_load)


def hold_upload_checks() -> None:
    """Let the check of an upload wait for `workers.release`."""
    replace("isomer.serve.workers.tasks.check", workers.checking_when_released)


def hold_results() -> None:
    """Let the writing of a result report 3 of 10 frames, and wait for `workers.release`."""
    replace(_WRITE_RESULT, workers.writing_when_released)


def fill_disk_for_results() -> None:
    replace(_WRITE_RESULT, workers.fail_with_full_disk)


def keep_live_page_open(until: Event) -> None:
    """Let the page of `isomer live` outlast its source, by a minute at most."""
    wrap("isomer.serve.live_page.LivePage.close", lambda close, page: (until.wait(60), close(page)))
