"""A server that stops and starts again."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import stand_ins
from serving import JobQueue, serve_queue

from isomer.options import VideoOptions
from isomer.serve.options import Limits


class Server:
    """A server that can be stopped and started again, at the same address, with its jobs; a context manager."""

    def __init__(
        self, folder: Path, segment: Callable[..., Any] = stand_ins.segment_bright, token: str | None = None
    ) -> None:
        self._folder, self._segment, self._token = folder, segment, token
        self._stack = ExitStack()
        self.address = "http://127.0.0.1:0"

    def __enter__(self) -> Server:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def start(self) -> None:
        queue = JobQueue(self._folder, Limits(), VideoOptions(), self._segment)
        port = int(self.address.rpartition(":")[2])
        self.address = self._stack.enter_context(serve_queue(queue, self._token, port))

    def stop(self) -> None:
        self._stack.close()

    def restart(self) -> None:
        self.stop()
        self.start()
