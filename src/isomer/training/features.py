"""DINOv2's features of frames, computed as in the package and kept on disk."""

import hashlib
from contextlib import suppress
from functools import cache
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.runtime import Runtime
from isomer.runtime.backends.shared_dinov2 import FrameFeatures
from isomer.system.files import atomic_path, report_write_errors


def load_features(frame: NDArray[np.uint8], folder: Path | None = None) -> NDArray[np.float16]:
    """Return the features of an RGB frame, uint8 [H, W, 3], as [H / 16, W / 16, 768].

    In the cache `folder`, a file is named after the pixels of its frame, so other data or another config cannot get
    wrong features. A missing or damaged file is computed again.
    """
    height, width = frame.shape[:2]
    path = folder and folder / f"{width}x{height}" / f"{hashlib.sha256(frame.tobytes()).hexdigest()[:32]}.npy"
    if path:
        with suppress(OSError, ValueError, EOFError):
            return np.asarray(np.load(path), np.float16)
    features = _load_dinov2(width, height)(frame).astype(np.float16)
    if path:
        with report_write_errors(path), atomic_path(path) as temporary, temporary.open("wb") as file:
            np.save(file, features)
    return features


@cache
def _load_dinov2(width: int, height: int) -> FrameFeatures:
    """Return DINOv2 for one size. A shared one keeps only a few sizes compiled, and would reload them all the time."""
    return FrameFeatures(Runtime(device="cpu"), threads=1)
