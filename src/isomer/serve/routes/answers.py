"""Answers that every route shares: errors as `{"detail": text}`, security headers, the request log."""

import asyncio
import json
import logging
import time
from collections.abc import Mapping
from typing import Any

from fastapi import FastAPI, Request, status
from fastapi.exceptions import RequestValidationError
from fastapi.responses import JSONResponse
from fastapi.routing import APIRoute
from pydantic import BaseModel
from starlette.datastructures import MutableHeaders
from starlette.routing import Match
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from isomer.errors import InputError, reword_pydantic
from isomer.serve.errors import INTERNAL_ERROR, ConflictError, QueueFullError, StorageFullError
from isomer.serve.log import log_event
from isomer.serve.metrics import Metrics
from isomer.serve.workers import client_warnings

_RETRY_SECONDS = 5
_HEADERS = {
    "Content-Security-Policy": "default-src 'self'; media-src 'self' blob:; img-src 'self' blob: data:; "
    "object-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Resource-Policy": "same-origin",
}


class Refusal(BaseModel):
    """Body of every error; the detail says what is wrong and what to do."""

    detail: str


def describe_errors(reasons: Mapping[int | str, str]) -> dict[int | str, dict[str, Any]]:
    """Return the OpenAPI description of errors, given their reasons by status."""
    return {code: {"description": reason, "model": Refusal} for code, reason in reasons.items()}


def describe_body(media_type: str, schema: Mapping[str, Any]) -> dict[str, Any]:
    """Return the OpenAPI description of the body of a request."""
    return {"requestBody": {"required": True, "content": {media_type: {"schema": schema}}}}


class Route(APIRoute):
    """A route that answers HEAD wherever it answers GET."""

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        """Return whether the route matches; see `starlette.routing.Route`."""
        return super().matches({**scope, "method": "GET"} if self._answers_head(scope) else scope)

    async def handle(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer a request; see `starlette.routing.Route`."""
        if self._answers_head(scope):
            await self.app(scope, receive, send)
        else:
            await super().handle(scope, receive, send)

    def _answers_head(self, scope: Scope) -> bool:
        return scope.get("method") == "HEAD" and "GET" in (self.methods or ())


class AnswerMiddleware:
    """Counts and logs answers, and adds their warnings and the headers that protect browsers."""

    def __init__(self, app: ASGIApp, metrics: Metrics) -> None:
        self._app = app
        self._metrics = metrics

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer a request."""
        start, is_answered = time.monotonic(), False

        async def send_with_headers(message: Message) -> None:
            nonlocal is_answered
            if message["type"] == "http.response.start":
                is_answered = True
                route = getattr(scope.get("route"), "path", "page")
                self._metrics.count_answer(scope["method"], route, message["status"])
                headers = MutableHeaders(scope=message)
                headers.update(_HEADERS)
                headers.setdefault("Cache-Control", "no-cache")  # previews and results follow corrections
                if warnings:
                    headers[client_warnings.HEADER] = json.dumps(warnings)  # with escapes, since a header is ASCII
                _log_request(scope, message["status"], time.monotonic() - start)
            await send(message)

        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        try:
            with client_warnings.gather_warnings() as warnings:
                await self._app(scope, receive, send_with_headers)
        except asyncio.CancelledError:  # the server stops while the request waits; uvicorn would log a traceback
            if not is_answered:
                refusal = JSONResponse({"detail": "the server stops; try again"}, status.HTTP_503_SERVICE_UNAVAILABLE)
                await refusal(scope, receive, send_with_headers)


def _log_request(scope: Scope, code: int, seconds: float) -> None:
    """Log a request; successful ones that only read, such as polls, at debug level."""
    is_read = scope["method"] in ("GET", "HEAD") and code < status.HTTP_400_BAD_REQUEST
    log_event(
        logging.DEBUG if is_read else logging.INFO,
        "request",
        client=(scope["client"] or ("",))[0],
        method=scope["method"],
        path=scope["path"],
        status=code,
        ms=round(1000 * seconds),
    )


def add_error_handlers(app: FastAPI) -> None:
    """Have an application answer errors with `Refusal`."""
    for kind in (InputError, ConflictError, QueueFullError, RequestValidationError, Exception):
        app.add_exception_handler(kind, _answer_error)


async def _answer_error(request: Request, error: Exception) -> JSONResponse:
    """Answer an error with its status and text; unexpected ones are in the log only."""
    match error:
        case QueueFullError():
            detail, headers = "the queue is full; try again in a while", {"Retry-After": str(_RETRY_SECONDS)}
            return JSONResponse({"detail": detail}, status.HTTP_429_TOO_MANY_REQUESTS, headers)
        case ConflictError():
            return JSONResponse({"detail": str(error)}, status.HTTP_409_CONFLICT)
        case StorageFullError():
            return JSONResponse({"detail": str(error)}, status.HTTP_507_INSUFFICIENT_STORAGE)
        case InputError():
            return JSONResponse({"detail": str(error)}, status.HTTP_422_UNPROCESSABLE_CONTENT)
        case RequestValidationError():
            first = error.errors()[0]
            name, value = first["loc"][-1], first["input"]
            if first["loc"][0] == "query" and not isinstance(value, list):
                value = request.query_params.get(name, value)  # as it was sent, not as it was respelled
            detail = f"{name}={value}: {reword_pydantic(first['msg'])}"
            return JSONResponse({"detail": detail}, status.HTTP_422_UNPROCESSABLE_CONTENT)
    return JSONResponse({"detail": INTERNAL_ERROR}, status.HTTP_500_INTERNAL_SERVER_ERROR)
