"""Download one file from the Hugging Face Hub, also over a line that drops.

The Hub's own client would add 34 MB to every installation, and begins at byte 0 again after an interrupted run.
"""

from __future__ import annotations

import logging
import re
import ssl
import time
from collections.abc import Generator
from contextlib import ExitStack, closing
from email.message import Message
from email.utils import mktime_tz, parsedate_tz
from http import HTTPStatus
from http.client import HTTPException, InvalidURL
from pathlib import Path
from urllib.error import HTTPError, URLError
from urllib.parse import urlsplit
from urllib.request import BaseHandler, HTTPSHandler, Request, build_opener

from isomer.errors import reason
from isomer.runtime.hub_settings import get_endpoint, get_timeout, read_token
from isomer.system.connections import RedirectHandler, create_tls_context
from isomer.system.progress import show_progress
from isomer.system.steps import DOWNLOADING, advance
from isomer.weights import HUB, HubFile

_PAUSES = (1, 3)  # seconds after each attempt in a row that gets no further; then the download fails
_MAX_PAUSE = 300  # seconds that a server may ask to wait
_MEGABYTE = 10**6
_CHUNK = 2**16  # bytes that are read at once, and lost at most if the line drops
_PROXY_REMEDY = "check the proxy and its login in HTTPS_PROXY"

_log = logging.getLogger(__name__)


class DownloadError(Exception):
    """A download has failed; the text says why, and what the user can do.

    Attributes:
        pause: Seconds to wait at least before the next attempt; None if that would fail too.
    """

    def __init__(self, problem: str, remedy: str = "try again", pause: float | None = 0) -> None:
        super().__init__(f"({problem}); {remedy}")
        self.pause = pause


def download_rest(file: HubFile, part: Path) -> None:
    """Download the bytes of a file that `part` still lacks, and try again as long as the attempts make progress.

    Raises:
        DownloadError: The server cannot be reached, or refuses; `part` keeps what has arrived.
        OSError: `part` cannot be written.
    """
    pauses, max_size = iter(_PAUSES), _get_size(part)
    with show_progress(_log.isEnabledFor(logging.INFO)), ExitStack() as stack:
        stack.callback(advance, DOWNLOADING, 0, 0)  # a job may go on after a failed download
        while _get_size(part) < file.size:
            try:
                _append(file, part)
            except DownloadError as error:
                if _get_size(part) > max_size:
                    pauses, max_size = iter(_PAUSES), _get_size(part)
                    continue
                if error.pause is None or (pause := next(pauses, None)) is None:
                    raise
                if error.pause > pause:
                    _log.info("the server is busy; waiting %d s", error.pause)
                time.sleep(max(pause, error.pause))


def _get_size(part: Path) -> int:
    return part.stat().st_size if part.exists() else 0


def _append(file: HubFile, part: Path) -> None:
    """Request the rest of a file once, and store what arrives."""
    with closing(_request(file, _get_size(part))) as chunks:
        for position, chunk in chunks:
            with part.open("ab" if position else "wb") as output:
                output.write(chunk)
            advance(DOWNLOADING, (position + len(chunk)) // _MEGABYTE, -(-file.size // _MEGABYTE))


def _request(file: HubFile, start: int) -> Generator[tuple[int, bytes], None, None]:
    """Yield the chunks of a file with their positions: from `start`, or from 0 if the server has no ranges."""
    try:
        endpoint = get_endpoint()
        tls = HTTPSHandler(context=create_tls_context())
        opener = build_opener(tls, RedirectHandler, _TokenHandler(endpoint, read_token()))
        request = Request(endpoint + file.url.removeprefix(HUB), headers={"Range": f"bytes={start}-"} if start else {})
        with opener.open(request, timeout=get_timeout()) as response:
            position = start if response.status == HTTPStatus.PARTIAL_CONTENT else 0
            while position < file.size:
                if not (chunk := response.read(min(_CHUNK, file.size - position))):
                    raise DownloadError(f"the connection ended after {position} of {file.size} bytes")
                yield position, chunk
                position += len(chunk)
    except HTTPError as error:
        error.close()
        raise _describe_status(error.code, error.headers) from None
    except (InvalidURL, ValueError):  # their messages would quote a password or the token
        raise DownloadError("an invalid setting", "check HF_ENDPOINT, HF_TOKEN and the timeouts", None) from None
    except (OSError, HTTPException) as error:
        cause = error.reason if isinstance(error, URLError) else error
        raise _describe_failure(cause) from None


def _describe_failure(cause: BaseException | str) -> DownloadError:
    if isinstance(cause, ssl.SSLCertVerificationError):
        problem = f"a certificate cannot be verified: {cause.verify_message.rstrip('.')}"
        return DownloadError(problem, "behind a company's proxy, set SSL_CERT_FILE to its certificate", None)
    problem = cause if isinstance(cause, str) else reason(cause)
    if re.match("Tunnel connection failed: 40[37]", problem):  # `http.client` has no class for this
        return DownloadError(problem, _PROXY_REMEDY, None)
    return DownloadError(problem)


def _describe_status(status: int, headers: Message) -> DownloadError:
    problem, pause = f"HTTP status {status}", _parse_pause(headers.get("Retry-After", "").strip())
    # The Hub states the seconds until its limit ends in another header, which its other answers have too.
    if status == HTTPStatus.TOO_MANY_REQUESTS and (limit := re.search(r"\bt=(\d+)", headers.get("RateLimit", ""))):
        pause = max(pause, _parse_pause(limit[1]))
    if status == HTTPStatus.UNAUTHORIZED:
        return DownloadError(problem, "check HF_TOKEN, or set HF_HUB_DISABLE_IMPLICIT_TOKEN=1", None)
    if status == HTTPStatus.PROXY_AUTHENTICATION_REQUIRED:
        return DownloadError(problem, _PROXY_REMEDY, None)
    if pause > _MAX_PAUSE:
        return DownloadError(problem, f"try again in {pause / 60:.0f} minutes", None)
    return DownloadError(problem, pause=pause)


def _parse_pause(retry_after: str) -> float:
    """Return the seconds of the header Retry-After, a number or a date; 0 if it is neither."""
    try:
        if retry_after.isdecimal():
            return float(retry_after)
        return max(mktime_tz(date) - time.time(), 0) if (date := parsedate_tz(retry_after)) else 0
    except (OverflowError, ValueError):
        return 0


class _TokenHandler(BaseHandler):
    """Adds a token to the requests to one scheme, host and port: the Hub redirects to the servers of others."""

    def __init__(self, endpoint: str, token: str) -> None:
        self._origin, self._token = urlsplit(endpoint)[:2], token

    def http_request(self, request: Request) -> Request:
        if self._token and urlsplit(request.full_url)[:2] == self._origin:
            request.add_unredirected_header("Authorization", f"Bearer {self._token}")
        return request

    https_request = http_request
