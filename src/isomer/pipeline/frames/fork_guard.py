"""A guard against forked processes, in which a `Segmenter` would wait forever."""

import os

from isomer.errors import InputError

_process_id: int | None = None
"""ID of the process that created the first segmenter."""


def check_process() -> None:
    """Raise an error in a fork of a process that has created a segmenter.

    The fork lacks the threads of OpenCV and of the backend, but these libraries wait for them.

    Raises:
        InputError: This process is such a fork.
    """
    global _process_id
    _process_id = _process_id or os.getpid()
    if _process_id != os.getpid():
        raise InputError('Segmenter: does not work in a forked process; start it with the "spawn" method')
