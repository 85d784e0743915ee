"""Base class of all writers, for videos, image folders and annotation files."""

import re
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import av

from isomer.errors import InputError
from isomer.media.frame import Frame, Pixels, Source
from isomer.media.writing.pipe import is_output_pipe, is_standard_output, report_output_errors
from isomer.system.files import FileTransaction


class FrameWriter(ABC):
    """Writes an image for each frame of a source, in order, to a file or a folder.

    It is a context manager: the output is complete when the context ends, and appears when the transaction ends. It is
    opened at once, so that an output that cannot be written is reported before any work. All methods raise InputError
    if the output cannot be written.
    """

    suffixes: tuple[str, ...] = ()  # allowed suffixes of the file, in lower case; empty for a folder

    def __init__(self, path: Path, source: Source, transaction: FileTransaction) -> None:
        self.path, self._source, self._transaction = path, source, transaction
        if not is_standard_output(path) and path.resolve() == source.path.resolve():
            raise InputError(f"{path}: is the input itself; choose another output")
        if self.suffixes and path.suffix.lower() not in self.suffixes and not is_output_pipe(path):
            raise InputError(f"{path}: not a format for this output; use {' or '.join(self.suffixes)}")
        with self._report_errors(), ExitStack() as resources:
            self._open(resources)
            self._resources = resources.pop_all()

    @abstractmethod
    def _open(self, resources: ExitStack) -> None:
        """Open the file or folder, which `resources` closes."""

    def write(self, frame: Frame, render: Callable[[], Pixels]) -> None:
        """Add a frame.

        Args:
            frame: The frame.
            render: Returns its image: gray [H, W], RGB [H, W, 3] or RGBA [H, W, 4], uint8 or uint16. It is not called
                if the format leaves the frame out.
        """
        image = render()
        with self._report_errors():
            self._write_image(frame, image)

    @abstractmethod
    def _write_image(self, frame: Frame, image: Pixels) -> None:
        """Write the image of a frame."""

    @abstractmethod
    def _finish(self) -> None:
        """Complete the output after the last frame."""

    def __enter__(self) -> FrameWriter:
        return self

    def __exit__(self, error: type[BaseException] | None, *_: object) -> None:
        with self._report_errors(), self._resources:
            if error is None:
                self._finish()

    @contextmanager
    def _report_errors(self) -> Iterator[None]:
        """Turn errors of the system and of FFmpeg into an InputError about the path."""
        with report_output_errors(self.path):
            try:
                yield
            except av.error.FFmpegError as error:
                raise OSError(error.errno, error.strerror) from error


def as_text(name: str) -> str:
    """Return the name of a frame as valid text: bytes of a file name that are not in its encoding become %XX."""
    return re.sub("[\udc80-\udcff]", lambda byte: f"%{ord(byte[0]) - 0xDC00:02X}", name)
