"""Limits of connections. Idle ones are closed, so that they do not use up the maximum number."""

import asyncio

import uvicorn
from starlette.types import ASGIApp
from uvicorn.protocols.http.h11_impl import H11Protocol

GRACE_SECONDS = 3
"""Maximum time that answers may still take when the server stops."""
TICK_SECONDS = 1.0
"""Interval at which connections are checked."""
HEAD_SECONDS = 10.0
"""Maximum time from the connection, or the last answer, to the end of the next request head."""
UNREAD_SECONDS = 30.0
"""Maximum time without progress while the client reads an answer."""


def create_config(app: ASGIApp, connections: int) -> uvicorn.Config:
    """Return the configuration of uvicorn for an application and a maximum number of connections."""
    return uvicorn.Config(
        app,
        http=_Connection,
        ws="none",
        log_level="warning",
        access_log=False,
        server_header=False,
        proxy_headers=False,  # uvicorn would trust any client on this machine
        limit_concurrency=connections + 1,  # uvicorn refuses the one that reaches the limit
        timeout_graceful_shutdown=GRACE_SECONDS,
    )


class _Connection(H11Protocol):
    """Connection that closes when the client neither sends a request nor reads an answer.

    The time-out of uvicorn covers only the silence after an answer.
    """

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        self._drained = 0
        self._waits_for: object = None
        self._deadline = 0.0
        self._watch()

    def connection_lost(self, exc: Exception | None) -> None:
        self._timer.cancel()
        super().connection_lost(exc)

    def resume_writing(self) -> None:
        self._drained += 1
        super().resume_writing()

    def _watch(self) -> None:
        waits_for, seconds = self._waiting()
        now = self.loop.time()
        if waits_for is None or waits_for != self._waits_for:
            self._waits_for, self._deadline = waits_for, now + seconds
        elif now >= self._deadline:
            self.transport.abort()  # closing it would wait until all is taken
        self._timer = self.loop.call_later(TICK_SECONDS, self._watch)

    def _waiting(self) -> tuple[object, float]:
        """Return the client's next step, None if the server does not wait for one, and the maximum time in seconds."""
        unread = self.transport.get_write_buffer_size()
        if unread:
            return (self._drained, unread), UNREAD_SECONDS
        if self.cycle is None or self.cycle.response_complete:
            return ("head", self.cycle), HEAD_SECONDS
        return None, 0
