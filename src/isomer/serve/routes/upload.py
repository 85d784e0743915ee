"""Receives uploads: writes them to disk as they arrive, and limits their size and time."""

import asyncio
import unicodedata
from collections.abc import AsyncIterator
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, BinaryIO

from fastapi import HTTPException, Request, status
from python_multipart.exceptions import FormParserError
from python_multipart.multipart import MultipartParser, parse_options_header
from starlette.requests import ClientDisconnect

from isomer.serve.jobs import PROJECT_FILES
from isomer.serve.options import Limits

if TYPE_CHECKING:
    from python_multipart.multipart import MultipartCallbacks

_IMAGE_SUFFIXES = {b"\x89PNG\r\n\x1a\n": ".png", b"\xff\xd8\xff": ".jpg"}
"""Suffixes of image files by their first bytes."""
_SIGNATURE_BYTES = 8  # maximum length of these first bytes
_MAX_PROJECT_FILES = 2
_MAX_NAME = 120  # maximum number of characters of a displayed name
_MAX_NAME_BYTES = 200  # of the same in UTF-8: downloads are named after it, and file systems allow 255
_JOINERS = "\u200c\u200d"  # invisible, but part of Persian words and of emoji
_STALL_SECONDS = 30  # maximum time without data, after which the client seems to be gone


def get_upload_size(request: Request, limits: Limits) -> int:
    """Return the size of an upload in bytes as its header states it, or the maximum if it does not."""
    max_size = limits.upload_mib * 2**20
    stated = request.headers.get("content-length")
    if stated is None:
        return max_size
    if not stated.isdecimal():
        raise HTTPException(status.HTTP_400_BAD_REQUEST, "the content-length is not a number")
    if int(stated) > max_size:
        raise _too_large(limits)
    return int(stated)


async def receive_form(request: Request, folder: Path, limits: Limits) -> str:
    """Write the field `video` of a form to `folder/video`, or its fields `frames` to `folder/frames/00000.png`, ...

    Fields `project` go to `folder/project/1` and `2`. Return the name of the video for display. File names of clients
    are never used for files.
    """
    kind, options = parse_options_header(request.headers.get("content-type"))
    if kind != b"multipart/form-data" or not options.get(b"boundary"):
        detail = "send multipart/form-data with a file `video`, or files `frames`"
        raise HTTPException(status.HTTP_415_UNSUPPORTED_MEDIA_TYPE, detail)
    with closing(_Form(folder, limits)) as form:
        try:
            parser = MultipartParser(options[b"boundary"], form.get_callbacks())
            async for chunk in _read_body(request, limits):
                await asyncio.to_thread(parser.write, chunk)
            parser.finalize()
        except FormParserError as error:
            raise HTTPException(status.HTTP_400_BAD_REQUEST, "the form is broken or cut short") from error
        if not form.is_complete:
            raise HTTPException(status.HTTP_400_BAD_REQUEST, "the form is cut short")
    if not form.file_count:
        raise _refuse("the form has no file; send a `video`, or `frames`")
    return form.name


async def receive_file(request: Request, path: Path, limits: Limits) -> None:
    """Write the body of a request to a file."""
    with path.open("wb") as file:
        async for chunk in _read_body(request, limits):
            await asyncio.to_thread(file.write, chunk)


async def receive_bytes(request: Request, max_size: int, limits: Limits) -> bytes:
    """Return the body of a small request."""
    content = b""
    async for chunk in _read_body(request, limits):
        content += chunk
        if len(content) > max_size:
            raise HTTPException(status.HTTP_413_CONTENT_TOO_LARGE, f"more than {max_size} bytes; send less")
    return content


class _Form:
    """Writes the files of a form while it is parsed.

    Starlette's forms would first put them into the temporary folder, beyond the limit on storage, and a wrong field
    would be refused only after the whole upload.
    """

    def __init__(self, folder: Path, limits: Limits) -> None:
        self._folder = folder
        self._limits = limits
        self._header_name = self._header_value = b""
        self._headers: dict[bytes, bytes] = {}
        self._first_bytes = bytearray()
        self._file: BinaryIO | None = None
        self._is_image = False
        self._project_count = 0
        self.file_count = 0
        self.name = ""
        self.is_complete = False

    def close(self) -> None:
        if self._file is not None:
            self._file.close()

    def get_callbacks(self) -> MultipartCallbacks:
        return {
            "on_part_begin": self._headers.clear,
            "on_header_field": self._on_header_field,
            "on_header_value": self._on_header_value,
            "on_header_end": self._on_header_end,
            "on_headers_finished": self._on_headers_finished,
            "on_part_data": self._on_part_data,
            "on_part_end": self._on_part_end,
            "on_end": self._on_end,
        }

    def _on_header_field(self, data: bytes, start: int, end: int) -> None:
        self._header_name += data[start:end]

    def _on_header_value(self, data: bytes, start: int, end: int) -> None:
        self._header_value += data[start:end]

    def _on_header_end(self) -> None:
        self._headers[self._header_name.lower()] = self._header_value
        self._header_name = self._header_value = b""

    def _on_headers_finished(self) -> None:
        _, options = parse_options_header(self._headers.get(b"content-disposition"))
        field = options.get(b"name", b"")
        if field == b"project" and self._project_count < _MAX_PROJECT_FILES:
            self._project_count += 1
            (self._folder / PROJECT_FILES).mkdir(exist_ok=True)
            self._file = (self._folder / PROJECT_FILES / str(self._project_count)).open("wb")
            return
        follows_image, self._is_image = self._is_image, field == b"frames"
        if field not in (b"video", b"frames") or (self.file_count and not (follows_image and self._is_image)):
            raise _refuse("the form has another field; send one `video`, or `frames`, and nothing else")
        if self.file_count >= self._limits.frames:
            raise _refuse(f"more than {self._limits.frames} frames (--frames of the server); send fewer")
        if self._is_image:
            (self._folder / "frames").mkdir(exist_ok=True)
            self._first_bytes.clear()
            self.name = "frames"
        else:
            self.name = _create_display_name(options.get(b"filename", b""))
            self._file = (self._folder / "video").open("wb")
        self.file_count += 1

    def _on_part_data(self, data: bytes, start: int, end: int) -> None:
        content = data[start:end]
        if self._file is None:
            self._first_bytes += content
            if len(self._first_bytes) < _SIGNATURE_BYTES:
                return
            self._file = self._open_image()
            content = bytes(self._first_bytes)
        self._file.write(content)

    def _open_image(self) -> BinaryIO:
        for signature, suffix in _IMAGE_SUFFIXES.items():
            if self._first_bytes.startswith(signature):
                return (self._folder / "frames" / f"{self.file_count - 1:05d}{suffix}").open("wb")
        raise _refuse(f"frame {self.file_count - 1} is neither PNG nor JPEG; send one of these")

    def _on_part_end(self) -> None:
        if self._file is None:
            raise _refuse(f"frame {self.file_count - 1} is empty; send a PNG or JPEG")
        self._file.close()
        self._file = None

    def _on_end(self) -> None:
        self.is_complete = True


async def _read_body(request: Request, limits: Limits) -> AsyncIterator[bytes]:
    """Yield the body of a request; refuse it if it stalls, takes too long, is too large, or is cut short."""
    loop, seconds = asyncio.get_running_loop(), limits.upload_seconds
    deadline = loop.time() + seconds
    chunks, size = request.stream(), 0
    while True:
        try:
            chunk = await asyncio.wait_for(anext(chunks), min(deadline - loop.time(), _STALL_SECONDS))
        except StopAsyncIteration:
            return
        except ClientDisconnect as error:
            raise HTTPException(status.HTTP_400_BAD_REQUEST, "the request is cut short") from error
        except TimeoutError as error:
            detail = f"the upload stalled, or took longer than {seconds:g} s (--upload-seconds of the server)"
            raise HTTPException(status.HTTP_408_REQUEST_TIMEOUT, f"{detail}; send a smaller file") from error
        size += len(chunk)
        if size > limits.upload_mib * 2**20:
            raise _too_large(limits)
        yield chunk


def _create_display_name(file_name: bytes) -> str:
    """Return the name of an uploaded file for display, without its folders; a long one loses its middle."""
    text = file_name.decode("utf-8", "replace").replace("\\", "/").rpartition("/")[2]
    text = text.replace("%22", '"')  # browsers escape the quotation mark in forms
    text = "".join(character for character in text if _is_harmless(character))
    if len(text) > _MAX_NAME or len(text.encode()) > _MAX_NAME_BYTES:
        end = f"…{text[-19:]}"
        text = (
            text[: _MAX_NAME - len(end)].encode()[: _MAX_NAME_BYTES - len(end.encode())].decode(errors="ignore") + end
        )
    return text if text.strip(".") and not (text[0] == "." and text.count(".") == 1) else f"video{text}"


def _is_harmless(character: str) -> bool:
    """Whether a character is printable or a space, unlike those that control terminals or the direction of text."""
    return character.isprintable() or unicodedata.category(character) == "Zs" or character in _JOINERS


def _too_large(limits: Limits) -> HTTPException:
    detail = f"more than {limits.upload_mib} MiB (--upload-mib of the server); send a smaller file"
    return HTTPException(status.HTTP_413_CONTENT_TOO_LARGE, detail)


def _refuse(reason: str) -> HTTPException:
    return HTTPException(status.HTTP_422_UNPROCESSABLE_CONTENT, reason)
