"""The application: the HTTP API below /v1, the page, health and metrics."""

import os
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from pathlib import Path

from fastapi import APIRouter, Depends, FastAPI, HTTPException, Request, Response, status
from fastapi.responses import FileResponse, JSONResponse
from fastapi.security import HTTPBearer
from fastapi.staticfiles import StaticFiles
from pydantic import BaseModel
from starlette.routing import Match, Mount
from starlette.types import Receive, Scope, Send

import isomer
from isomer.media.writing.fonts import list_font_names
from isomer.options.messengers import MESSENGERS
from isomer.serve.access.guard import RateLimit, guard
from isomer.serve.access.proxy import ProxyMiddleware
from isomer.serve.job_queue import JobQueue
from isomer.serve.options import ServerOptions
from isomer.serve.routes.answers import AnswerMiddleware, Route, add_error_handlers, describe_errors
from isomer.serve.routes.correction_routes import create_correction_router
from isomer.serve.routes.job_routes import create_job_router
from isomer.serve.routes.query import refuse_unknown_parameters
from isomer.serve.routes.result_routes import create_result_router
from isomer.weights import NETWORKS

PAGE = Path(__file__).parent / "page"
_METHODS = ("GET", "HEAD", "POST", "DELETE")
# Python asks the registry on Windows, where other programs may have entered text/plain: browsers then run no script.
_MEDIA_TYPES = {
    ".css": "text/css; charset=utf-8",
    ".html": "text/html; charset=utf-8",
    ".js": "text/javascript; charset=utf-8",
    ".jpg": "image/jpeg",
    ".mp4": "video/mp4",
    ".svg": "image/svg+xml",
}


class Health(BaseModel):
    """State of the server: `ok` or `stopped`."""

    status: str


class Weights(BaseModel):
    """A set of weights and its terms."""

    name: str
    purpose: str
    license: str


class MessengerLimits(BaseModel):
    """What a messenger accepts as a sticker. `format` is the kind of result to request; `side` is in pixels."""

    name: str
    format: str
    side: int
    is_square: bool
    max_bytes: int
    max_seconds: int
    upload: str  # how the file gets into the messenger


class ServerDescription(BaseModel):
    """Version, storage, weights and messengers of the server; only one that lists its jobs names its folder."""

    version: str
    lists_jobs: bool
    folder: str | None
    stored_bytes: int
    storage_limit_bytes: int
    retention_seconds: int | None
    weights: list[Weights]
    messengers: dict[str, MessengerLimits]  # by the value of `sticker_for`


class FontList(BaseModel):
    """Names of the fonts that are installed on the server, sorted."""

    fonts: list[str]


def create_app(
    queue: JobQueue, server: ServerOptions | None = None, *, token: str | None = None, lists_jobs: bool = False
) -> FastAPI:
    """Create the application, with which the queue starts and stops; see `isomer.serve.server.serve`."""
    server = server or ServerOptions()
    root_path = server.root_path.rstrip("/")

    @asynccontextmanager
    async def lifespan(_: FastAPI) -> AsyncIterator[None]:
        await queue.start()
        try:
            yield
        finally:
            await queue.stop()

    app = FastAPI(
        title="Isomer",
        description="Zero-shot video object segmentation: submit a video, get the mask of its main object.",
        version=isomer.__version__,
        lifespan=lifespan,
        servers=[{"url": root_path}] if root_path else None,
        openapi_url=None,  # pages of other sites could read FastAPI's own route
    )
    app.add_middleware(AnswerMiddleware, metrics=queue.metrics)
    app.add_middleware(ProxyMiddleware, root_path=root_path, proxies=server.forwarded_allow_ips)
    add_error_handlers(app)
    bearer = HTTPBearer(auto_error=False, description="Only a server on loopback can do without a token.")
    rate = RateLimit(queue.limits.requests_per_minute)  # first, so that it also slows down guessing the token
    checks = rate.check, bearer, guard(token, server), refuse_unknown_parameters
    dependencies = [Depends(check) for check in checks]
    guarded = APIRouter(dependencies=dependencies, responses=describe_errors({"default": "refused"}))
    guarded.include_router(create_job_router(queue, root_path, lists_jobs))
    guarded.include_router(create_correction_router(queue))
    guarded.include_router(create_result_router(queue))
    guarded.include_router(_create_service_router(queue, lists_jobs))
    app.include_router(guarded)
    app.include_router(_create_open_router(app, queue, guard(None, server)))
    app.mount("/", _Page(app))
    return app


def _create_service_router(queue: JobQueue, lists_jobs: bool) -> APIRouter:
    """Create the routes about the server itself."""
    router = APIRouter(route_class=Route)

    @router.get("/v1/server")
    async def describe() -> ServerDescription:
        """Get the version of the server, the disk space that its jobs use, its weights and its messengers."""
        return ServerDescription(
            version=isomer.__version__,
            lists_jobs=lists_jobs,
            folder=str(queue.store.folder.resolve()) if lists_jobs else None,
            stored_bytes=queue.store.stored_bytes,
            storage_limit_bytes=queue.store.max_bytes,
            retention_seconds=queue.limits.retention_seconds or None,
            weights=[Weights.model_validate(spec, from_attributes=True) for spec in NETWORKS.values()],
            messengers={key: MessengerLimits(**messenger._asdict()) for key, messenger in MESSENGERS.items()},
        )

    @router.get("/v1/fonts")
    def fonts() -> FontList:  # it reads files, so FastAPI has to run it in a thread
        """List the installed fonts, each of which is a value for `title_font`."""
        return FontList(fonts=list_font_names())

    as_text = {"content": {"text/plain": {"schema": {"type": "string"}}}}

    @router.get("/metrics", response_class=Response, responses={200: as_text})
    async def metrics() -> Response:
        """Get the metrics of the server in the text format of Prometheus."""
        return Response(queue.metrics.text(), media_type="text/plain; version=0.0.4; charset=utf-8")

    @router.get("/example.mp4", response_class=FileResponse)
    async def example() -> FileResponse:
        """Get a video to try."""
        return FileResponse(PAGE / "examples" / "car.mp4", media_type="video/mp4")

    return router


def _create_open_router(app: FastAPI, queue: JobQueue, check_host: Callable[[Request], None]) -> APIRouter:
    """Create the routes that need no token: they say nothing about the jobs."""
    router = APIRouter(route_class=Route)

    @router.get("/openapi.json", include_in_schema=False, dependencies=[Depends(check_host)])
    async def description() -> JSONResponse:
        return JSONResponse(app.openapi())

    @router.get("/health", responses={503: {"description": "jobs are not processed", "model": Health}})
    async def health(response: Response) -> Health:
        """Get whether the server processes jobs."""
        if not queue.is_alive:
            response.status_code = status.HTTP_503_SERVICE_UNAVAILABLE
        return Health(status="ok" if queue.is_alive else "stopped")

    return router


class _Page(StaticFiles):
    """Files of the page. A request whose route lacks its method gets here too, and is answered with 405."""

    def __init__(self, app: FastAPI) -> None:
        super().__init__(directory=PAGE, html=True)
        self._api = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer a request."""
        routes = [route for route in self._api.routes if not isinstance(route, Mount)]
        if any(route.matches(scope)[0] is Match.PARTIAL for route in routes):
            allowed = [
                method
                for method in _METHODS
                if any(route.matches({**scope, "method": method})[0] is Match.FULL for route in routes)
            ]
            raise HTTPException(status.HTTP_405_METHOD_NOT_ALLOWED, headers={"Allow": ", ".join(allowed)})
        await super().__call__(scope, receive, send)

    def file_response(
        self, full_path: str | os.PathLike[str], stat_result: os.stat_result, scope: Scope, status_code: int = 200
    ) -> Response:
        """Return a file, with a media type that does not depend on the machine."""
        response = super().file_response(full_path, stat_result, scope, status_code)
        if media_type := _MEDIA_TYPES.get(Path(full_path).suffix):
            response.headers["Content-Type"] = media_type
        return response
