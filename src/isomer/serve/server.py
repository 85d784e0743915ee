"""Runs the application."""

import asyncio
import os
import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from isomer.errors import InputError, require
from isomer.options import VideoOptions
from isomer.serve.access.tokens import add_token, create_token
from isomer.serve.options import Limits, ServerOptions
from isomer.serve.ports import bind_port, report_port_errors

_PACKAGES = ("fastapi", "uvicorn", "python_multipart", "prometheus_client")
_ALL_ADDRESSES = {"": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1"}  # with one of them that a browser can open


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

    `options` are those of the segmentation, and the defaults of results. Clients must send the `token` as
    `Authorization: Bearer <token>`, except for the page and `/health`. `lists_jobs` lets every client list the jobs.
    Such a server, and one that other machines can reach, also through a proxy, creates and prints a token if it is
    given none.

    Raises:
        InputError: The extra is missing, the port is taken, the folder cannot be used, or there is no such model.
    """
    require("the server", "serve", *_PACKAGES)
    import uvicorn

    from isomer.serve.access.browser import open_in_browser
    from isomer.serve.access.connection import create_config
    from isomer.serve.app import create_app
    from isomer.serve.job_queue import JobQueue

    host = server.host
    new_token = None
    if token is None and (lists_jobs or server.is_shared):
        token = new_token = create_token()
    with bind_port(host, server.port) as bound, _create_private_files():
        queue = JobQueue(folder, limits, options)
        app = create_app(queue, server, token=token, lists_jobs=lists_jobs)
        config = create_config(app, limits.connections)
        origin = _format_origin(host, bound.getsockname()[1])

        async def run() -> None:
            try:
                await queue.load()
                with report_port_errors(host, server.port):
                    bound.listen()  # not before: who connected would wait for the model, and health checks time out
            except InputError:
                await queue.stop()
                raise
            others = " and all other addresses of this machine" if host in _ALL_ADDRESSES else ""
            # The user's own token outlasts this run, so it stays out of logs.
            print(f"serving on {add_token(origin, new_token)}{others} (Ctrl-C stops)", flush=True)
            if opens_browser:  # it can connect: the socket listens already
                open_in_browser(add_token(origin, token))
            await uvicorn.Server(config).serve(sockets=[bound])

        # An exit, unlike the signal, releases the folder and ends with code 0.
        handler = signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
        try:
            with suppress(KeyboardInterrupt):
                asyncio.run(run())
        finally:
            signal.signal(signal.SIGTERM, handler or signal.SIG_DFL)


def _format_origin(host: str, port: int) -> str:
    """Return the address under which a browser on this machine reaches a server."""
    host = _ALL_ADDRESSES.get(host, host)
    return f"http://[{host}]:{port}" if ":" in host else f"http://{host}:{port}"


@contextmanager
def _create_private_files() -> Iterator[None]:
    """Close the new files and folders of this process and of its workers to other users."""
    previous = os.umask(0o077)
    try:
        yield
    finally:
        os.umask(previous)
