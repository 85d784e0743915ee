"""Optical flow in Middlebury `.flo` files."""

import struct
from pathlib import Path

import numpy as np

from isomer.errors import InputError
from isomer.flow.estimator import Flow
from isomer.media import Frame
from isomer.media.images.files import read_bytes
from isomer.system.replacing import allow_overwriting, save_file

_HEADER = struct.Struct("<4sii")  # tag, width, height; then u and v of each pixel, float32, row by row
_TAG = b"PIEH"


def read_flo(path: str | Path) -> Flow:
    """Read a flow, float32 [H, W, 2].

    Raises:
        InputError: The file is missing or no `.flo` file.
    """
    data = read_bytes(path)
    tag, width, height = _HEADER.unpack(data[: _HEADER.size].ljust(_HEADER.size, b"\0"))
    if tag != _TAG or min(width, height) < 1 or len(data) < _HEADER.size + 8 * width * height:
        raise InputError(f"{path}: not a readable .flo file; compute the flow again")
    return np.frombuffer(data, "<f4", 2 * width * height, _HEADER.size).reshape(height, width, 2).astype(np.float32)


def write_flo(path: str | Path, flow: Flow, *, overwrite: bool = False) -> None:
    """Write a flow, float32 [H, W, 2]; with `overwrite`, also in place of a file that is not Isomer's.

    Raises:
        InputError: The file cannot be written, or another one would be lost.
    """
    height, width = flow.shape[:2]
    with allow_overwriting(overwrite):
        save_file(Path(path), _HEADER.pack(_TAG, width, height) + flow.astype("<f4").tobytes())


class FlowFiles:
    """Reads precomputed flow from `<folder>/<name of the source frame>.flo`.

    The files have the flow to the next frame, so this estimator needs `max_step=1` and no stride. The flow to the
    previous frame is the negated flow of that frame's file.
    """

    def __init__(self, folder: str | Path):
        self._folder = Path(folder)

    def __call__(self, source: Frame, target: Frame) -> Flow:
        """Return the stored flow from `source`, or the negated stored flow of `target` for a backward pair.

        Raises:
            InputError: The frames are not neighbors, or the file is missing or no `.flo` file.
        """
        if abs(target.index - source.index) != 1:
            raise InputError(
                f"{self._folder}: has no flow from frame {source.name} to {target.name}, only between neighbors; use "
                "max_step=1 and no stride"
            )
        if target.index < source.index:
            return -read_flo(self._folder / f"{target.name}.flo")
        return read_flo(self._folder / f"{source.name}.flo")
