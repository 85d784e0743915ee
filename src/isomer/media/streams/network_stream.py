"""A stream or a file at a URL as a source of frames, read by FFmpeg (PyAV). No name or message has its credentials."""

import logging
import os
import time
from collections.abc import Generator, Iterator
from contextlib import ExitStack, closing, suppress
from itertools import chain, count
from pathlib import Path
from threading import Event
from typing import Any
from urllib.parse import urlsplit

import av
from av import VideoFrame
from av.container import InputContainer

from isomer.errors import InputError
from isomer.media.frame import Frame
from isomer.media.images.color import RGBConverter
from isomer.media.reading.demux import decoder_options, fraction, lacks_times, select_video_stream
from isomer.media.reading.geometry import Cropping, FrameGeometry
from isomer.media.reading.timestamps import FrameTimestamps
from isomer.media.reading.truncation import TruncationCheck, mean_rate
from isomer.media.streams.pacing import Timing
from isomer.media.streams.tls_relay import TLS_PROTOCOLS, open_relay
from isomer.media.streams.web import NETWORK_ERRORS, WebClient, WebFile
from isomer.media.streams.web_session import is_local
from isomer.system.addresses import describe_address
from isomer.system.connections import InsecureConnectionError
from isomer.system.damage import report_damage

_TIMEOUT = 10.0  # seconds after which a silent stream counts as dropped
_RETRY_SECONDS = 0.5  # between two attempts to reconnect
_RECONNECT_SECONDS = 30.0  # after which a stream that has dropped counts as ended
_ENDLESS_LENGTHS = {2**bits - 1 for bits in (31, 32, 63, 64)}  # in bytes: the most that a camera can state
# What FFmpeg lets a file from the web refer to; with a file object it would allow local files too.
_WEB_PROTOCOLS = "http,rtp,tcp,udp,crypto,data"
# FFmpeg would accept any certificate, wherever a redirection or a nested address leads it.
_NO_TLS = {"protocol_blacklist": "tls"}

_log = logging.getLogger(__name__)


class NetworkStream:
    """A `FrameSource` that is read once, and opened again if it drops; then its times begin at 0 again.

    Setting the event `stopped` ends the attempts to reconnect.

    Attributes:
        timing: How its frames relate to the clock.

    Raises:
        InputError: It cannot be opened, its host is not trusted, or its frames are too large; or, also
            during iteration, the download of a file breaks off for good.
    """

    count: int | None = None

    def __init__(self, url: str, max_pixels: int, stopped: Event) -> None:
        self._url, self._name, self._max_pixels, self._stopped = url, describe_address(url), max_pixels, stopped
        name = self._name.replace("/...", "").replace("/", "_")
        self.path = Path(name.replace(":", "_") if os.name == "nt" else name)
        self._scheme = url.partition(":")[0].lower()
        self._problems: list[str] = []
        self._has_begun = False
        self._file: WebFile | None = None
        self._pictures = self._connect()
        if (first := next(self._pictures, None)) is None:
            self._check_download()
            problem = f"{self._name}: cannot be opened; check the address, the password and the network"
            raise InputError(self._problems[0] if self._problems else problem)
        self._has_begun = True
        for problem in self._problems:
            _log.warning("%s", problem)
        self._first, (picture, _) = first, first
        if picture.width * picture.height > max_pixels:
            raise InputError(f"{self._name}: has frames of more than {max_pixels} pixels; choose a smaller stream")
        self._to_rgb, self._geometry = RGBConverter(picture.width, picture.height), FrameGeometry(picture, Cropping())
        self.size = self._geometry.size  # later frames are scaled to it, because outputs keep their size

    def __iter__(self) -> Iterator[Frame]:
        indices = count()
        first: tuple[VideoFrame, float] | None = self._first
        try:
            while first:
                for picture, seconds in chain([first], self._pictures):
                    index = next(indices)
                    yield Frame(index, self._geometry.apply(self._to_rgb(picture)), seconds, f"{index:05d}")
                if self._has_end:
                    self._check_download()
                    break
                first = self._reconnect()
        finally:
            self._pictures.close()

    def _check_download(self) -> None:
        if self._file and self._file.failure:
            raise InputError(f"{self._name}: the download broke off; check the network, or save the file first")

    def _connect(self) -> Generator[tuple[VideoFrame, float]]:
        """Yield the pictures of one connection with their times; errors end it, because their messages have the URL."""
        with suppress(av.error.FFmpegError, OSError, IndexError), ExitStack() as stack:
            if not (opened := self._open(stack)):
                return
            container, size = opened
            stream, is_playlist = select_video_stream(container, self.path), container.format.name in ("hls", "dash")
            self.fps = mean_rate(container, stream)
            is_endless = is_playlist or size in _ENDLESS_LENGTHS
            self._has_end = bool(container.duration) or (size > 0 and not is_endless)
            self.timing = Timing.UNTIMED if lacks_times(container) else Timing.REAL_TIME
            if self._has_end or is_playlist:  # which begins some segments before its end, so that it never runs dry
                self.timing = Timing.RECORDED if self._has_end else Timing.BROADCAST
            timestamps = FrameTimestamps(fraction(stream.time_base, 1), self.fps)
            truncation = TruncationCheck(container, stream)
            for packet in container.demux(stream):
                if packet.size:
                    truncation.add(packet)
                with suppress(av.error.InvalidDataError):  # a lost packet costs some frames, not the connection
                    for picture in stream.cctx.decode(packet):
                        yield picture, timestamps.read(picture)[0]
            if self._has_end and stream.duration and truncation.ends_early():
                self._check_download()
                report_damage(self.path)
                self._note(f"{self._name}: is shorter than it states, so frames are missing; check the file")

    def _open(self, stack: ExitStack) -> tuple[InputContainer, int] | None:
        """Return the container and its length in bytes, which is at most 0 for a stream; None if there is none."""
        common: dict[str, Any] = {"options": decoder_options(self._max_pixels), "timeout": _TIMEOUT}
        self._client = stack.enter_context(closing(WebClient(_TIMEOUT, self._note_loss)))
        try:
            is_web = self._scheme in ("http", "https")
            self._file = self._client.open(self._url, self._max_pixels) if is_web else None
            source: Any
            if self._file:
                source = stack.enter_context(closing(self._file))
                if self._file.needs_ranges and (source := self._file.read_whole()) is None:
                    problem = "its index is at its end, and the server sends no ranges of it"
                    self._note(f"{self._name}: {problem}; save the file first")
                    return None
                settings = {"protocol_whitelist": _WEB_PROTOCOLS}
                if self._file.format == "hls":
                    settings["http_persistent"] = "0"  # FFmpeg has no connection
                common |= {"format": self._file.format, "io_open": self._client.open_part}
            else:
                source, settings = self._prepare_for_ffmpeg(stack)
            container = stack.enter_context(av.open(source, "r", container_options=settings | _NO_TLS, **common))
            return container, self._file.size if self._file else container.size or 0
        except NETWORK_ERRORS as error:
            self._note_failure(error)
        return None

    def _prepare_for_ffmpeg(self, stack: ExitStack) -> tuple[str, dict[str, str]]:
        """Return the address and the options with which FFmpeg connects by itself."""
        url = self._url
        settings: dict[str, str] = {}
        if self._scheme in TLS_PROTOCOLS:
            url, settings = stack.enter_context(open_relay(url, _TIMEOUT, self._note_failure))
        if self._scheme == "rtsps":
            settings["rtsp_transport"] = "tcp"  # UDP would go past the relay
        elif self._scheme == "rtsp":
            settings["rtsp_flags"] = "prefer_tcp"  # UDP loses packets
        uses_http = urlsplit(url).scheme in ("http", "rtmpt", "rtmpte", "mmsh")  # PyAV warns of unused options
        if uses_http and os.environ.get("http_proxy") and is_local(urlsplit(url).hostname or ""):
            settings["http_proxy"] = ""  # FFmpeg reads that variable, in lower case
        return url, settings

    def _note_failure(self, error: Exception) -> None:
        if isinstance(error, InsecureConnectionError):
            self._note(str(error))
        elif not self._has_begun and (explanation := self._client.explain(error)):
            self._note(f"{self._name}: cannot be opened {explanation}")

    def _note_loss(self, error: Exception) -> None:
        explanation = self._client.explain(error) or "(it cannot be read); check the playlist"
        is_refusal = isinstance(error, InsecureConnectionError)
        self._note(str(error) if is_refusal else f"{self._name}: a part is missing {explanation}")

    def _note(self, problem: str) -> None:
        """Keep a problem for the error at the start. Later it is a warning, so that the outputs so far are kept."""
        if problem not in self._problems:
            self._problems.append(problem)
            if self._has_begun:
                _log.warning("%s", problem)

    def _reconnect(self) -> tuple[VideoFrame, float] | None:
        """Return the first picture of a new connection, or None if there is none in time."""
        _log.warning("%s: has dropped, so frames may be missing; reconnecting", self._name)
        end = time.monotonic() + _RECONNECT_SECONDS
        while not self._stopped.wait(_RETRY_SECONDS):
            self._pictures = self._connect()
            if first := next(self._pictures, None):
                return first
            if time.monotonic() > end:
                _log.warning("%s: no frames for %.0f s; it has ended", self._name, _RECONNECT_SECONDS)
                break
        return None
