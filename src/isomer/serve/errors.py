"""Errors of the server."""

import errno
from collections.abc import Iterator
from contextlib import contextmanager

from isomer.errors import InputError

INTERNAL_ERROR = "internal error; the log of the server has the details"


class QueueFullError(RuntimeError):
    """The queue has its maximum number of jobs or results."""


class StorageFullError(InputError):
    """The storage limit is reached, or the disk is full."""

    def __init__(self, reason: str = "the storage is full; remove a video, or wait until old ones expire") -> None:
        super().__init__(reason)


class ConflictError(RuntimeError):
    """The state of a job does not allow a request."""


class OutdatedError(RuntimeError):
    """A result was not finished, because the corrections of its job have changed."""


@contextmanager
def report_full_disk() -> Iterator[None]:
    """Turn errors of a full disk or quota into `StorageFullError`."""
    try:
        yield
    except Exception as error:
        cause: BaseException | None = error
        while cause is not None:
            if isinstance(cause, OSError) and cause.errno in (errno.ENOSPC, errno.EDQUOT):
                raise StorageFullError from error
            cause = cause.__cause__
        raise
