"""Runs the application."""

from __future__ import annotations

import asyncio
import signal
import sys
import threading
import warnings
import webbrowser
from contextlib import suppress
from pathlib import Path

from isomer.errors import InputError, require
from isomer.options import VideoOptions
from isomer.serve.options import Limits, ServerOptions
from isomer.serve.ports import bind_port, report_port_errors

_PACKAGES = ("fastapi", "uvicorn", "python_multipart", "prometheus_client")


def serve(
    folder: Path,
    server: ServerOptions,
    limits: Limits,
    options: VideoOptions,
    *,
    token: str | None = None,
    opens_browser: bool = False,
    lists_jobs: bool = False,
) -> None:
    """Run the server with its jobs in a folder, until it is interrupted.

    `options` are those of the segmentation, and the defaults of results. Clients must send a `token`, if there is one,
    as `Authorization: Bearer <token>`, except for the page and `/health`. `lists_jobs` lets every client list the jobs,
    which suits the machine of a single user.

    Raises:
        InputError: The extra is missing, the port is taken, the folder cannot be used, or there is no such model.
    """
    require("the server", "serve", *_PACKAGES)
    import uvicorn

    from isomer.serve.app import create_app
    from isomer.serve.connection import create_config
    from isomer.serve.guard import LOOPBACK
    from isomer.serve.job_queue import JobQueue

    host = server.host
    if host not in LOOPBACK and token is None:
        warnings.warn(f"{host}: others on the network may use this server; give it a token", stacklevel=2)
    with bind_port(host, server.port) as bound:
        queue = JobQueue(folder, limits, options)
        app = create_app(queue, server, token=token, lists_jobs=lists_jobs)
        config = create_config(app, limits.connections)
        url = f"http://{f'[{host}]' if ':' in host else host}:{bound.getsockname()[1]}"

        async def run() -> None:
            try:
                await queue.load()
                with report_port_errors(host, server.port):
                    bound.listen()  # not before: who connected would wait for the model, and health checks time out
            except InputError:
                await queue.stop()
                raise
            print(f"serving on {url} (Ctrl-C stops)", flush=True)
            if opens_browser:  # it can connect: the socket listens already
                threading.Thread(target=webbrowser.open, args=(url,), daemon=True).start()
            await uvicorn.Server(config).serve(sockets=[bound])

        # An exit, unlike the signal, releases the folder and ends with code 0.
        handler = signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
        try:
            with suppress(KeyboardInterrupt):
                asyncio.run(run())
        finally:
            signal.signal(signal.SIGTERM, handler or signal.SIG_DFL)
