"""The transaction through which outputs reach their files, folders and pipes."""

import shutil
from contextlib import ExitStack
from pathlib import Path
from typing import Any, BinaryIO

from isomer.errors import InputError
from isomer.media.writing.own_files import find_origin
from isomer.media.writing.pipe import is_output_pipe, is_standard_output, report_output_errors
from isomer.system.checksums import FileKind
from isomer.system.files import temporary_folder
from isomer.system.replacing import GuardedTransaction, Origin


class OutputTransaction(GuardedTransaction):
    """A transaction of outputs. A pipe among them gets its whole content in the end, from a temporary file."""

    kind = FileKind.OUTPUT

    def __init__(self) -> None:
        super().__init__()
        self._pipes = ExitStack()
        self._copies: list[tuple[Path, Path, BinaryIO]] = []

    def file(self, path: Path) -> Path:
        """See `FileTransaction.file`."""
        if not is_output_pipe(path):
            return super().file(path)
        is_standard = is_standard_output(path)
        with report_output_errors(path):
            # Opened at once, so that its reader gets an end also after an error.
            pipe = self._pipes.enter_context(open(1 if is_standard else path, "wb", closefd=not is_standard))  # noqa: SIM115
            copy = self._pipes.enter_context(temporary_folder()) / "output"
        self._copies.append((path, copy, pipe))
        return copy

    def folder(self, path: Path) -> Path:
        """See `FileTransaction.folder`."""
        if is_output_pipe(path):
            raise InputError(f"{path}: a pipe takes no folder of images; use a video such as cutout or matte, or zip")
        return super().folder(path)

    def find_origin(self, path: Path) -> Origin:
        """See `isomer.media.writing.own_files.find_origin`."""
        return find_origin(path)

    def __exit__(self, *error: Any) -> None:
        with self._pipes:
            super().__exit__(*error)
            for path, copy, pipe in self._copies if error[0] is None else ():
                with report_output_errors(path), copy.open("rb") as content, pipe:
                    shutil.copyfileobj(content, pipe)
