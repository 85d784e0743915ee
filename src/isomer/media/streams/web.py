"""Files and streams over HTTP and HTTPS, as file objects for FFmpeg; `certificates` says why Python fetches them."""

import io
import os
import re
import time
from collections.abc import Callable
from contextlib import closing, suppress
from functools import partial
from urllib.request import urlopen

import av
import httpx2

from isomer.errors import reason
from isomer.media.streams import hls
from isomer.media.streams.web_session import WebSession
from isomer.system.connections import InsecureConnectionError, find_cause, refuse_downgrade
from isomer.system.files import temporary_folder

# HTTPX raises ImportError for a proxy of the kind SOCKS.
NETWORK_ERRORS = (httpx2.HTTPError, httpx2.InvalidURL, InsecureConnectionError, OSError, ValueError, ImportError)
"""What a wrong address, a broken connection or a faulty server raises."""
_HEAD_BYTES = 1024  # of the first read, within which FFmpeg goes back after the header of Motion JPEG
_MAX_BYTES = 2**28  # of a playlist, an encrypted segment or a file that needs ranges, which are read whole
_PAUSES = (0, 1, 3)  # seconds before each attempt in a row to get the rest of a file
_HEADERS = {
    "User-Agent": "Lavf/{}.{}.{}".format(*av.library_versions["libavformat"]),  # FFmpeg's
    "Accept": "*/*",
    "Accept-Encoding": "identity",
}


class WebFile:
    """A file or an endless stream at an address. If the connection breaks, the rest of a file is requested again.

    Args:
        fetch: Requests the bytes from a position on.
        on_break: Receives the error if the rest cannot be had; the file then ends.

    Attributes:
        name: The address after any redirection.
        size: Length in bytes; 0 if it is unknown.
        format: FFmpeg's name of the format, if the content alone may not tell it.
        playlist: The content with absolute addresses, if it is an HLS playlist; else empty.
        failure: The error by which it has ended early, if any.
        needs_ranges: Whether it cannot be played from its start, but the server sends it only from there.
    """

    def __init__(
        self, fetch: Callable[[int], httpx2.Response], on_break: Callable[[Exception], None] = lambda error: None
    ) -> None:
        self._fetch, self._on_break = fetch, on_break
        self._response = response = fetch(0)
        self._chunks = response.iter_bytes()
        self._buffer = bytearray()  # what has arrived from `_position` on
        self._position = 0
        self._version = _read_version(response)
        self.name, self.size, self.playlist = str(response.url), self._version[0], ""
        self.failure: Exception | None = None

        headers = response.headers
        has_ranges = response.status_code == httpx2.codes.PARTIAL_CONTENT or headers.get("Accept-Ranges") == "bytes"
        self._is_seekable = has_ranges and self.size > 0 and headers.get("Content-Encoding") != "gzip"
        is_multipart = headers.get("Content-Type", "").lower().startswith("multipart/x-mixed-replace")
        self.format = "mpjpeg" if is_multipart else None
        self._receive(_HEAD_BYTES)
        if self._buffer.startswith(hls.SIGNATURE):
            self._receive(_MAX_BYTES)
            self._response.close()
            if self.failure:
                raise self.failure
            self.playlist = hls.resolve_addresses(self._buffer.decode(errors="replace"), self.name)
            self._buffer, self._chunks = bytearray(self.playlist.encode()), iter(())
            self.format, self._is_seekable = "hls", False
        self.needs_ranges = not self._is_seekable and _has_index_at_end(bytes(self._buffer))

    def read_whole(self) -> io.BytesIO | None:
        """Return the file in memory; None if it is too large for that, or its download breaks off."""
        if self.size >= _MAX_BYTES:
            return None
        self._receive(_MAX_BYTES)
        data, self._buffer = self._buffer, bytearray()
        return None if self.failure or len(data) >= _MAX_BYTES else io.BytesIO(data)

    def read(self, count: int) -> bytes:
        """Return up to `count` bytes as soon as there are any, and none at the end."""
        self._receive(1)
        data = bytes(self._buffer[:count])
        del self._buffer[:count]
        self._position += len(data)
        return data

    def seekable(self) -> bool:
        """Return whether the server sends any range of the file."""
        return self._is_seekable

    def seek(self, offset: int, whence: int = os.SEEK_SET) -> int:
        """Move to a position; the next `read` requests it."""
        position = offset + (0, self._position, self.size)[whence]
        if position != self._position:
            self.close()
            self._buffer.clear()
            self._position = position
        return position

    def tell(self) -> int:
        """Return the position."""
        return self._position

    def close(self) -> None:
        """End the connection."""
        self._response.close()
        self._chunks = iter(())

    def _receive(self, count: int) -> None:
        """Fill the buffer with at least `count` bytes, unless the file ends before."""
        while len(self._buffer) < count and (chunk := self._receive_chunk()):
            self._buffer += chunk

    def _receive_chunk(self) -> bytes:
        """Return the bytes that follow those in the buffer; none at the end."""
        start = self._position + len(self._buffer)
        pauses = iter(_PAUSES if self._is_seekable else ())
        is_resumed = False
        while not self.failure:
            try:
                if not self._is_seekable or start >= self.size:
                    return next(self._chunks, b"")
                if self._response.is_closed:
                    self._response = self._fetch(start)
                    self._chunks = self._response.iter_bytes()
                    if is_resumed and _read_version(self._response) != self._version:
                        raise ValueError("the file has changed")
                if chunk := next(self._chunks, b""):
                    return chunk
                raise httpx2.RemoteProtocolError("the response ends before the file")
            except NETWORK_ERRORS as error:
                self.close()
                if (pause := next(pauses, None)) is None:
                    self.failure = error
                    self._on_break(error)
                else:
                    is_resumed = True
                    time.sleep(pause)
        return b""


def _has_index_at_end(head: bytes) -> bool:
    """Whether a file that begins with these bytes is an MP4 or QuickTime whose frames come before their index."""
    start = 0
    while head[start + 4 : start + 8] in (b"ftyp", b"free", b"skip", b"uuid", b"wide"):
        start += max(int.from_bytes(head[start : start + 4]), 8)
    is_padded = start > len(head)  # as by some cameras, so that the order is unknown
    return is_padded or head[start + 4 : start + 8] == b"mdat"


def _read_version(response: httpx2.Response) -> tuple[int, str | None]:
    """Return the length of the whole file in bytes, or 0, and what changes with its content."""
    headers = response.headers
    length = re.search(r"(?:^|/)(\d+)$", headers.get("Content-Range") or headers.get("Content-Length") or "")
    return int(length[1]) if length else 0, headers.get("ETag") or headers.get("Last-Modified")


class WebClient:
    """Opens the addresses of one stream.

    Args:
        timeout: Seconds after which a silent server counts as gone.
        on_loss: Receives the error if a segment, or the rest of it, cannot be had and is skipped.
    """

    def __init__(self, timeout: float, on_loss: Callable[[Exception], None]) -> None:
        self._session, self._on_loss = WebSession(timeout), on_loss
        self._playlist_url = httpx2.URL()  # once a playlist has come by HTTPS, all that follows has to

    def open(self, url: str, max_pixels: int) -> WebFile | None:
        """Open an address; of a master playlist, the best rendition that the server has, and no other.

        Returns:
            None for a server without TLS whose dialect of HTTP is left to FFmpeg, as that of some old cameras.

        Raises:
            Exception: One of `NETWORK_ERRORS`.
        """
        try:
            file = self._open_file(url)
        except httpx2.RemoteProtocolError:
            if httpx2.URL(url).scheme != "http":
                raise
            return None
        if not (renditions := hls.rank_renditions(file.playlist, max_pixels)):
            return file
        for rendition in renditions[:-1]:
            with suppress(*NETWORK_ERRORS):
                return self._open_file(rendition)
        return self._open_file(renditions[-1])

    def open_part(self, url: str, _flags: int, options: dict[str, str]) -> WebFile | io.BytesIO:
        """Open a segment, key or playlist for FFmpeg, as `io_open` of PyAV; one that cannot be had is empty."""
        address = re.sub("^crypto[+:]", "", url)
        start, end = int(options.get("offset", 0)), int(options.get("end_offset", 0))
        try:
            if url.startswith("data:"):
                with urlopen(url) as content:
                    return io.BytesIO(content.read())
            if address == url and not end:
                return self._open_file(url, self._on_loss)
            data = self._read_range(address, start, end)
            return io.BytesIO(data if address == url else _decrypt(data, options["key"], options["iv"]))
        except (*NETWORK_ERRORS, av.error.FFmpegError) as error:
            self._on_loss(error)
        return io.BytesIO()

    def explain(self, error: Exception) -> str | None:
        """Return `(CAUSE); REMEDY` for an error of the last request, without its address; None for other errors."""
        if isinstance(error, httpx2.HTTPStatusError):
            status = error.response.status_code
            if status == httpx2.codes.UNAUTHORIZED:
                return "(HTTP status 401); check the user name and the password"
            cause = f"HTTP status {status}"
            remedy = "check the address and the password" if status == httpx2.codes.FORBIDDEN else "check the address"
        elif isinstance(error, httpx2.RemoteProtocolError):
            cause, remedy = "the connection broke off", "check the network"
        elif isinstance(error, av.error.FFmpegError):
            return None
        elif isinstance(error, httpx2.NetworkError | httpx2.TimeoutException | httpx2.ProxyError | OSError):
            cause, remedy = reason(find_cause(error, OSError) or error), "check the address and the network"
        else:
            return None
        if self._session.used_proxy:
            return f"({cause}, through a proxy); check the address and the proxy, or put the host into NO_PROXY"
        return f"({cause}); {remedy}"

    def close(self) -> None:
        """End all connections."""
        self._session.close()

    def _open_file(self, url: str, on_break: Callable[[Exception], None] = lambda error: None) -> WebFile:
        file = WebFile(partial(self._fetch, url), on_break)
        if file.playlist:
            self._playlist_url = httpx2.URL(file.name)
        return file

    def _read_range(self, url: str, start: int, end: int) -> bytes:
        """Return the bytes from `start` to before `end`, or to the last one if that is 0."""
        count = min(end - start, _MAX_BYTES) if end else _MAX_BYTES
        data = bytearray()
        with closing(self._fetch(url, start, end)) as response:
            try:
                for chunk in response.iter_bytes():
                    data += chunk
                    if len(data) >= count:
                        break
            except httpx2.HTTPError as error:  # the frames that have arrived are still shown
                self._on_loss(error)
        return bytes(data[:count])

    def _fetch(self, url: str, start: int = 0, end: int = 0) -> httpx2.Response:
        target = httpx2.URL(url)
        refuse_downgrade(self._playlist_url, target)
        response = self._session.get(target, _HEADERS | {"Range": f"bytes={start}-{end - 1 if end else ''}"})
        if start and response.status_code != httpx2.codes.PARTIAL_CONTENT:
            response.close()
            raise ValueError("the server ignores ranges")
        return response


def _decrypt(data: bytes, key: str, vector: str) -> bytes:
    """Return a segment without its AES-128, which FFmpeg removes only from what it opens itself."""
    with temporary_folder() as folder:
        (path := folder / "segment").write_bytes(data)
        with av.open(f"crypto:{path}", format="data", container_options={"key": key, "iv": vector}) as container:
            return b"".join(bytes(packet) for packet in container.demux())
