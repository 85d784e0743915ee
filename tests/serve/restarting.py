"""A server for the page that stops and starts again."""

from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from serving import JobQueue, serve_queue
from stand_ins import workers

from isomer.options import VideoOptions
from isomer.serve.options import Limits


class Server:
    """A server with stand-ins for all networks, which keeps its jobs when it starts again; a context manager.

    It keeps its address too, unless it `is_demo`: then it has another port each time, and lists its jobs.
    """

    def __init__(
        self,
        folder: Path,
        segment: Callable[..., Any] = workers.segment_everybody,
        session: Callable[..., Any] = workers.Selector,
        *,
        token: str | None = None,
        is_demo: bool = False,
        **options: Any,
    ) -> None:
        limits = Limits(retention_seconds=0) if is_demo else Limits()
        self._create_queue = lambda: JobQueue(folder, limits, VideoOptions(**options), segment, session)
        self._token, self._is_demo, self._stack = token, is_demo, ExitStack()
        self.address = "http://127.0.0.1:0"

    def __enter__(self) -> Server:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def start(self) -> None:
        port = 0 if self._is_demo else int(self.address.rpartition(":")[2])
        self.address = self._stack.enter_context(serve_queue(self._create_queue(), self._token, port, self._is_demo))

    def stop(self) -> None:
        self._stack.close()
