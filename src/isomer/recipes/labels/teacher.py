"""SAM 2 for labelling: larger than the tracker, and with features that are kept for corrections."""

import hashlib
from contextlib import suppress
from pathlib import Path
from zipfile import BadZipFile

import numpy as np
from numpy.typing import NDArray

from isomer.runtime.network import NetworkFunction
from isomer.runtime.networks.sam2 import PLAIN_DECODER, SIDE_STEP, Features, Sam2
from isomer.system.files import atomic_path

# Sides of the input in pixels. They are multiples of the encoder's largest attention window.
_PACKAGED_SIDE, _PUBLISHED_SIDE = 3 * SIDE_STEP, 512


class Teacher(Sam2):
    """The packaged SAM 2 with more pixels, or a published one in PyTorch.

    Args:
        cache: Folder for the features of images, so that a corrected label needs only the decoder.
        model: Name on the Hugging Face Hub or a folder; it needs the package `transformers`.

    Attributes:
        side: Side in pixels of the square in which it reads an image.
    """

    def __init__(self, cache: Path, model: str | None = None) -> None:
        super().__init__()
        self._cache, self._model = cache, model or ""
        self.side = _PUBLISHED_SIDE if model else _PACKAGED_SIDE
        if model:
            from isomer.recipes.sam2_parts import load_parts

            parts = load_parts(model)
            self._large: dict[str, NetworkFunction] = parts | {PLAIN_DECODER: parts["decoder"]}

    def encode(self, image: NDArray[np.uint8], side: int = _PACKAGED_SIDE) -> Features:
        """Return the features of an RGB image, rounded to 16 bits like the stored ones."""
        key = hashlib.sha256(f"{self._model} {side} {image.shape}".encode() + image.tobytes()).hexdigest()
        path = self._cache / f"{key[:32]}.npz"
        with suppress(OSError, ValueError, BadZipFile), np.load(path) as stored:
            return Features(*(values.astype(np.float32) for values in stored.values()))
        halves = [values.astype(np.float16) for values in super().encode(image, side)]
        with atomic_path(path) as temporary, temporary.open("wb") as file:
            np.savez(file, *halves)
        return Features(*(values.astype(np.float32) for values in halves))
