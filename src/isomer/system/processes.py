"""Pools of worker processes, and workers that end with their parent."""

import _thread
import multiprocessing
import os
import signal
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from contextlib import contextmanager
from multiprocessing.connection import Connection
from typing import NoReturn

import cv2

from isomer.errors import ArgumentError, reason

STOP_SIGNALS = [getattr(signal, name) for name in ("SIGINT", "SIGTERM", "SIGHUP") if hasattr(signal, name)]
"""Signals that stop a run; Windows has no SIGHUP."""
_GRACE = 2.0  # seconds in which a worker can remove partial files


@contextmanager
def process_pool(workers: int, name: str) -> Iterator[ProcessPoolExecutor]:
    """Yield a pool of processes with one OpenCV thread each; an error in the context cancels waiting tasks."""
    receiver, sender = multiprocessing.Pipe(duplex=False)
    with receiver, sender, _create_pool(workers, name, receiver) as pool:
        try:
            yield pool
        except (BrokenProcessPool, SystemExit) as error:
            raise ArgumentError(
                name, workers, "a worker process was killed, perhaps for lack of memory; use fewer"
            ) from error
        except BaseException:
            pool.shutdown(wait=False, cancel_futures=True)
            sender.close()  # which ends the workers at once
            raise


def _create_pool(workers: int, name: str, parent: Connection) -> ProcessPoolExecutor:
    context = multiprocessing.get_context("spawn")  # OpenCV's threads do not survive a fork
    try:
        return ProcessPoolExecutor(workers, context, initializer=_start_worker, initargs=(parent,))
    except (OSError, NotImplementedError) as error:  # no semaphores, as without /dev/shm
        raise ArgumentError(name, workers, f"cannot start processes here ({reason(error)}); use 1") from error


def exit_with_parent(parent: Connection, grace: float = 0) -> None:
    """End this worker process when its parent ends, which closes the other end of a pipe.

    Args:
        parent: This end of the pipe.
        grace: Seconds between SIGTERM and the end, in which the worker can remove partial files; 0 for none.
    """

    def wait_for_parent() -> None:
        parent.poll(None)
        if grace:
            if hasattr(signal, "pthread_kill"):
                signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGTERM)
            else:  # does not interrupt a blocking call
                _thread.interrupt_main(signal.SIGTERM)
            time.sleep(grace)
        os._exit(0)

    threading.Thread(target=wait_for_parent, daemon=True).start()


def _start_worker(parent: Connection) -> None:
    for number in STOP_SIGNALS:
        if signal.getsignal(number) is not signal.SIG_IGN:  # nohup ignores some
            signal.signal(number, _exit_worker)
    exit_with_parent(parent, _GRACE)
    cv2.setNumThreads(1)


def _exit_worker(*_: object) -> NoReturn:
    """Raise SystemExit, so that partial files are removed; the pool passes it on as the result of the task."""
    for number in STOP_SIGNALS:  # more signals must not interrupt that
        signal.signal(number, signal.SIG_IGN)
    raise SystemExit(1)
