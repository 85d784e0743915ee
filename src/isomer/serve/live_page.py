"""The page of `isomer live`: the newest frame with its alpha, for this machine's user alone. It needs no extra.

Frames travel as raw RGBA, which on loopback takes less time than any encoder with alpha.
"""

import os
from contextlib import suppress
from functools import partial
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingTCPServer
from threading import Condition, Lock, Thread
from typing import Any
from urllib.parse import parse_qsl

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media import OutputFormat, RenderOptions, SegmentedFrame
from isomer.media.drawing.cover import NeighborCover
from isomer.media.drawing.rendering import render_mask, render_overlay, render_probabilities
from isomer.serve.access.browser import open_in_browser
from isomer.serve.access.tokens import add_token, create_token, is_same_token, read_token
from isomer.serve.ports import report_port_errors

_HOST = "127.0.0.1"
_FOLDER = Path(__file__).with_name("live")
_FILES = {
    "/": ("index.html", "text/html; charset=utf-8"),
    "/live.js": ("live.js", "text/javascript"),
    "/live.css": ("live.css", "text/css"),
}
_HEADERS = {
    "Cache-Control": "no-store",
    "Content-Security-Policy": "default-src 'self'; img-src data:; frame-ancestors 'none'",
    "Cross-Origin-Resource-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
}
_MAX_WAIT = 2.0  # seconds that a request waits for a new frame
_POLL_SECONDS = 0.05  # within which the server notices its end


class LivePage:
    """Serves the page on a port of loopback, 0 for any, in threads of its own until it is closed.

    It shows the images of an output format; for annotations, the overlay. Frames are rendered when a viewer asks for
    them, so a slow viewer skips some and never delays the camera. Frames need the token in `url`. It is new in
    each run, unless `ISOMER_TOKEN` sets it: between runs, another user can take the port and learn it from an open tab.

    Raises:
        InputError: The port is taken.
    """

    def __init__(self, port: int, output_format: OutputFormat, options: RenderOptions) -> None:
        render = output_format.render
        is_picture = output_format.has_alpha or render in (render_mask, render_probabilities)
        self._render, self._options = render if is_picture else render_overlay, options
        hides_object = options.hides_object and output_format.shows_background
        self._cover = NeighborCover(options.threshold, waits=False) if hides_object else None
        self._frame: SegmentedFrame | None = None
        self._rendered: tuple[int, NDArray[np.uint8]] | None = None
        self._changed, self._rendering = Condition(), Lock()
        self.token = read_token() or create_token()
        with report_port_errors(_HOST, port):
            self._server = _Server((_HOST, port), partial(_Handler, self))
        self.url = add_token(f"http://{_HOST}:{self._server.server_address[1]}", self.token)
        Thread(target=self._server.serve_forever, args=(_POLL_SECONDS,), name="isomer-page", daemon=True).start()

    def open_browser(self) -> None:
        """Open the page in the browser, without waiting for it."""
        open_in_browser(self.url)

    def show(self, frame: SegmentedFrame) -> None:
        """Replace the frame of the page."""
        (frame,) = self._cover.add(frame) if self._cover else [frame]
        with self._changed:
            self._frame = frame
            self._changed.notify_all()

    def render_next(self, shown: str) -> tuple[int, NDArray[np.uint8]] | None:
        """Wait for another frame than that of an index; return its index and RGBA [H, W, 4], or None if none comes."""
        with self._changed:
            if not self._changed.wait_for(
                lambda: self._frame is not None and str(self._frame.index) != shown, _MAX_WAIT
            ):
                return None
        with self._rendering:
            frame = self._frame  # the newest, also after waiting for another viewer: a video behind it cannot go back
            assert frame is not None
            if self._rendered is None or self._rendered[0] != frame.index:
                self._rendered = frame.index, _to_rgba(self._render(frame, self._options))
            return self._rendered

    def close(self) -> None:
        """Stop serving."""
        self._server.shutdown()
        self._server.server_close()
        self._server.is_closed = True


def _to_rgba(image: NDArray[Any]) -> NDArray[np.uint8]:
    if image.shape[2:] != (4,):
        image = cv2.cvtColor(image, cv2.COLOR_GRAY2RGBA if image.ndim == 2 else cv2.COLOR_RGB2RGBA)
    return np.ascontiguousarray(image if image.dtype == np.uint8 else image >> 8, np.uint8)


class _Server(ThreadingTCPServer):
    daemon_threads = True
    allow_reuse_address = os.name == "posix"  # elsewhere it would let others have the port as well
    is_closed = False


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"  # one connection for all frames
    disable_nagle_algorithm = True
    timeout = 30
    server: _Server

    def __init__(self, page: LivePage, *arguments: Any) -> None:
        self._page = page
        with suppress(OSError):  # the viewer has left
            super().__init__(*arguments)

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        parameters = dict(parse_qsl(query))
        if self.server.is_closed:
            self.close_connection = True
        elif self.headers.get("Host", "").partition(":")[0] not in (_HOST, "localhost"):
            self._answer(HTTPStatus.FORBIDDEN)  # a page of another site, whose name now leads here
        elif path in _FILES:
            name, media_type = _FILES[path]
            self._answer(HTTPStatus.OK, (_FOLDER / name).read_bytes(), {"Content-Type": media_type})
        elif path != "/frame":
            self._answer(HTTPStatus.NOT_FOUND)
        elif not is_same_token(parameters.get("token", ""), self._page.token):
            self._answer(HTTPStatus.UNAUTHORIZED)
        elif rendered := self._page.render_next(parameters.get("shown", "")):
            index, image = rendered
            headers = {"Content-Type": "application/octet-stream", "Frame-Index": index, "Frame-Width": image.shape[1]}
            self._answer(HTTPStatus.OK, image.reshape(-1).data, headers)
        else:
            self._answer(HTTPStatus.NO_CONTENT)

    def _answer(
        self, status: HTTPStatus, body: bytes | memoryview = b"", headers: dict[str, Any] | None = None
    ) -> None:
        self.send_response(status)
        for name, value in (_HEADERS | (headers or {}) | {"Content-Length": len(body)}).items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any, **__: Any) -> None:
        """Log nothing: there is a request for each frame."""
