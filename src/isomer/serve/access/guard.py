"""Access control: the token, the host name, and the origin and rate of requests."""

import math
import time
from collections import Counter
from collections.abc import Callable
from urllib.parse import SplitResult, urlsplit

from fastapi import HTTPException, Request, status

from isomer.serve.access.tokens import is_same_token
from isomer.serve.options import LOOPBACK, ServerOptions


def guard(token: str | None, server: ServerOptions) -> Callable[[Request], None]:
    """Return a dependency that refuses requests with 401 or 403.

    On loopback, only the server's own host names are accepted, which keeps other web pages from reaching it.
    """

    def check(request: Request) -> None:
        if token is not None:
            scheme, _, sent = request.headers.get("authorization", "").partition(" ")
            if scheme.lower() != "bearer" or not is_same_token(sent, token):
                detail = "a token is needed; send that of the server as Authorization: Bearer TOKEN"
                raise HTTPException(status.HTTP_401_UNAUTHORIZED, detail, {"WWW-Authenticate": "Bearer"})
        host = request.headers.get("host", "")
        if server.host in LOOPBACK and _split(f"//{host}").hostname not in (*LOOPBACK, *server.name):
            raise HTTPException(status.HTTP_403_FORBIDDEN, "not a host name of this server; add it with --name")
        # Pages of other sites can send forms to a server on this machine; browsers add their origin.
        origin = _split(request.headers.get("origin", f"//{host}"))
        if origin.netloc != host and origin.hostname not in server.name:
            raise HTTPException(status.HTTP_403_FORBIDDEN, "requests from pages of other sites are refused")

    return check


class RateLimit:
    """A dependency that refuses a client with 429 for the rest of a minute in which it has sent too many requests."""

    def __init__(self, per_minute: int, clock: Callable[[], float] = time.monotonic) -> None:
        self._per_minute, self._clock = per_minute, clock
        self._counts: Counter[str] = Counter()  # by address, of this minute only, which limits memory
        self._end = -math.inf

    async def check(self, request: Request) -> None:
        """Count a request."""
        now = self._clock()
        if now >= self._end:
            self._counts, self._end = Counter(), now + 60
        client = request.client.host if request.client else ""
        self._counts[client] += 1
        if self._counts[client] > self._per_minute:
            detail = f"more than {self._per_minute} requests in a minute (--requests-per-minute of the server); wait"
            headers = {"Retry-After": str(math.ceil(self._end - now))}
            raise HTTPException(status.HTTP_429_TOO_MANY_REQUESTS, detail, headers)


def _split(url: str) -> SplitResult:
    try:
        return urlsplit(url)
    except ValueError:  # for instance, an open bracket
        return urlsplit("")
