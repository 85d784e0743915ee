"""Writing of a sheet: one image that a command draws at the end of its work."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.media.images.files import check_image_suffix, encode_image
from isomer.media.writing.own_files import find_other_sheet
from isomer.system.files import report_write_errors
from isomer.system.replacing import GuardedTransaction, refuse_foreign


@contextmanager
def open_sheet(path: Path) -> Iterator[Callable[[NDArray[np.uint8]], None]]:
    """Yield a function that takes the image, uint8 RGB [H, W, 3]. The file appears when the context ends.

    Raises:
        InputError: The file cannot be written, or another one would be lost; if possible, before the work.
    """
    check_image_suffix(path)
    refuse_foreign(find_other_sheet(path))
    with GuardedTransaction() as transaction:
        hidden = transaction.file(path)

        def write(image: NDArray[np.uint8]) -> None:
            with report_write_errors(path):
                hidden.write_bytes(encode_image(image, path.suffix))

        yield write
