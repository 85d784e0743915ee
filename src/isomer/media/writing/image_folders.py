"""Writers of one image per frame, in a folder or a zip."""

import warnings
import zipfile
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer.masks import WHOLE
from isomer.media.frame import Frame, Pixels, Source, get_source_color_space, pixel_aspect
from isomer.media.images import exr, png, tiff
from isomer.media.images.color import linear_light
from isomer.media.images.files import encode_image, encode_image16
from isomer.media.writing.frame_writer import FrameWriter, as_text
from isomer.media.writing.own_files import is_earlier_image
from isomer.system.files import FileTransaction


class ImageFolderWriter(FrameWriter):
    """Writes images to a folder, named after their frames.

    Unchanged images of an earlier run that are not written again are removed in the end. Other files stay, with a
    warning if there are images among them.
    """

    def __init__(
        self,
        path: Path,
        source: Source,
        transaction: FileTransaction,
        suffix: str,
        encode: Callable[[Any], bytes],
    ) -> None:
        self._suffix, self._encode = suffix, encode
        super().__init__(path, source, transaction)

    def _open(self, resources: ExitStack) -> None:
        self._folder = self._transaction.folder(self.path)
        self._unwritten = {file.name for file in self.path.glob(f"*{self._suffix}")}

    def _write_image(self, frame: Frame, image: Pixels) -> None:
        name = f"{frame.name}{self._suffix}"
        (self._folder / name).write_bytes(self._encode(image))
        self._unwritten.discard(name)

    def _finish(self) -> None:
        earlier = {name for name in self._unwritten if is_earlier_image(self.path / name)}
        for name in earlier:
            self._transaction.remove(self.path / name)
        if others := self._unwritten - earlier:
            message = f"{self.path}: contains other images, such as {min(others)}, which stay; use an empty folder"
            warnings.warn(message, stacklevel=2)


def open_png_folder(
    path: Path,
    source: Source,
    transaction: FileTransaction,
    *,
    encode: Callable[[Any], bytes] = encode_image,
) -> ImageFolderWriter:
    """Open a folder of PNGs."""

    def encode_signed(image: Pixels) -> bytes:
        return png.add_signature(encode(image))

    return ImageFolderWriter(path, source, transaction, ".png", encode_signed)


def open_png16_folder(path: Path, source: Source, transaction: FileTransaction) -> ImageFolderWriter:
    """Open a folder of 16-bit PNGs in the color space of the source."""
    encode = partial(encode_image16, tags=get_source_color_space(source))
    return open_png_folder(path, source, transaction, encode=encode)


class EXRFolderWriter(ImageFolderWriter):
    """Writes OpenEXR images: linear light of BT.709, in which 1 is the white of SDR, premultiplied."""

    def __init__(self, path: Path, source: Source, transaction: FileTransaction) -> None:
        encode = partial(exr.encode, pixel_aspect=float(pixel_aspect(source)))
        super().__init__(path, source, transaction, ".exr", encode)

    def _write_image(self, frame: Frame, image: NDArray[Any]) -> None:
        light = linear_light(np.ascontiguousarray(image[..., :3]), get_source_color_space(self._source))
        if frame.load_highlights is not None:
            light += frame.load_highlights()[getattr(frame, "viewport", None) or WHOLE]
        alpha = image[..., 3:].astype(np.float32) / np.iinfo(image.dtype).max
        super()._write_image(frame, np.concatenate((light * alpha, alpha), axis=2))


def open_tiff_folder(
    path: Path, source: Source, transaction: FileTransaction, *, premultiplied: bool = False
) -> ImageFolderWriter:
    """Open a folder of 16-bit RGBA TIFFs in the color space of the source."""
    encode = partial(tiff.encode, premultiplied=premultiplied, pixel_aspect=pixel_aspect(source))
    return ImageFolderWriter(path, source, transaction, ".tiff", encode)


class PNGZipWriter(FrameWriter):
    """Writes PNGs to a zip, named after their frames."""

    suffixes = (".zip",)

    def _open(self, resources: ExitStack) -> None:
        self._zip = resources.enter_context(zipfile.ZipFile(self._transaction.file(self.path), "w"))

    def _write_image(self, frame: Frame, image: Pixels) -> None:
        entry = zipfile.ZipInfo(as_text(f"{frame.name}.png"))  # dated 1980, so that equal masks give equal bytes
        entry.external_attr = 0o644 << 16
        self._zip.writestr(entry, encode_image(image))

    def _finish(self) -> None:
        self._zip.close()
