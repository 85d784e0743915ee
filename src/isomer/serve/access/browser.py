"""Opens a page in the user's browser, and keeps its token from the other users of the machine.

These can read a browser's command line for as long as it runs. So the browser gets an address that works only once, and
leads to the page. A private file could do that too, but sandboxed browsers, such as Ubuntu's, may not read it.
"""

import webbrowser
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from socketserver import TCPServer
from threading import Thread

from isomer.serve.access.tokens import create_token, is_same_token

_HOST = "127.0.0.1"


def open_in_browser(page: str) -> None:
    """Open the address of a page, which may have a token, without waiting for the browser."""
    redirection = _Redirection(page)
    Thread(target=redirection.serve_until_used, name="isomer-browser", daemon=True).start()
    Thread(target=webbrowser.open, args=(redirection.address,), daemon=True).start()


class _Redirection(TCPServer):
    """Answers one request after the other, so that only the first with the right path learns the page's address."""

    def __init__(self, page: str) -> None:
        super().__init__((_HOST, 0), _Handler)
        self.page, self.path, self.is_used = page, f"/{create_token()}", False
        self.address = f"http://{_HOST}:{self.server_address[1]}{self.path}"

    def serve_until_used(self) -> None:
        with self:
            while not self.is_used:
                self.handle_request()


class _Handler(BaseHTTPRequestHandler):
    timeout = 1  # seconds; browsers open spare connections, and send nothing on them
    server: _Redirection

    def do_GET(self) -> None:
        if not is_same_token(self.path, self.server.path):
            self.send_error(HTTPStatus.NOT_FOUND)
            return
        self.server.is_used = True
        self.send_response(HTTPStatus.SEE_OTHER)
        self.send_header("Location", self.server.page)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        """Print nothing."""
