"""Optical flow in 16-bit PNGs, the format of the KITTI benchmark: steps of 1/64 pixel up to 512 pixels."""

from pathlib import Path

import cv2
import numpy as np

from isomer.errors import InputError
from isomer.flow import Flow
from isomer.media.images import png
from isomer.media.images.files import decode_unchanged, read_bytes
from isomer.media.writing.transaction import OutputTransaction
from isomer.system.files import report_write_errors


def write_kitti_flow(path: str | Path, flow: Flow) -> None:
    """Write a flow, float32 [H, W, 2] in pixels, as a 16-bit `.png`; all vectors are marked as valid.

    Raises:
        InputError: The file cannot be written.
    """
    with OutputTransaction() as transaction, report_write_errors(Path(path)):
        transaction.file(Path(path)).write_bytes(encode_kitti_flow(flow))


def encode_kitti_flow(flow: Flow) -> bytes:
    """Return the PNG that `write_kitti_flow` writes."""
    values = np.clip(np.rint(flow * 64.0) + 2**15, 0, 2**16 - 1)
    channels = [np.ones_like(values[..., 0]), values[..., 1], values[..., 0]]  # BGR: valid, y, x
    _, data = cv2.imencode(".png", np.stack(channels, -1).astype(np.uint16), [cv2.IMWRITE_PNG_COMPRESSION, 4])
    return png.add_signature(data.tobytes())


def read_kitti_flow(path: str | Path) -> Flow:
    """Read a flow, float32 [H, W, 2] in pixels; vectors that are marked as invalid are 0.

    Raises:
        InputError: The file is missing or no 16-bit PNG with three channels.
    """
    values = decode_unchanged(read_bytes(path), path)
    if values.dtype != np.uint16 or values.ndim != 3:
        raise InputError(f"{path}: not optical flow as a 16-bit PNG; compute it again with isomer prepare")
    flow = (np.asarray(values[..., :0:-1], np.float32) - 2**15) / 64
    flow[values[..., 0] == 0] = 0
    return np.asarray(flow, np.float32)
