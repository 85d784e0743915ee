"""Opening a zip whose table of contents can be trusted."""

import zipfile
from contextlib import ExitStack, suppress
from pathlib import Path

_ENTRY_START = b"PK\x01\x02"  # of each entry in the table of contents


def open_zip(path: Path) -> zipfile.ZipFile:
    """Open a zip for reading, and check its table of contents.

    The files in a zip have checksums, but the table has none. One wrong bit in it can give a file the name of another
    or hide the files after it, and `zipfile` reports neither.

    Raises:
        OSError: The file cannot be read.
        zipfile.BadZipFile: It is no zip, or it is damaged.
    """
    with ExitStack() as stack:
        try:
            archive = stack.enter_context(zipfile.ZipFile(path))
            for entry in archive.infolist():
                _check_entry(archive, entry)
        except (NotImplementedError, ValueError) as error:  # an impossible version, name or position
            raise zipfile.BadZipFile("its table of contents is damaged") from error
        stack.pop_all()
    return archive


def _check_entry(archive: zipfile.ZipFile, entry: zipfile.ZipInfo) -> None:
    if _ENTRY_START in entry.extra + entry.comment:  # a wrong length has swallowed the next entry
        raise zipfile.BadZipFile("its table of contents is damaged")
    with suppress(RuntimeError):  # an encrypted file, or an unknown compression, fails only whoever reads it
        archive.open(entry).close()  # this compares the name with the one that stands before the file
