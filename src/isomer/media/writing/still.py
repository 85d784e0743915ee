"""One frame of an output, as an image file."""

from contextlib import ExitStack
from functools import partial
from typing import Any

from isomer.errors import ArgumentError
from isomer.media.drawing.rendering import render_cutout, render_labels, render_labels_and_probabilities
from isomer.media.frame import Frame, Pixels, display_size, get_source_color_space
from isomer.media.images import png, tiff
from isomer.media.images.files import encode_image, encode_image16
from isomer.media.images.resize import resize_image
from isomer.media.writing.formats import OutputFormat, find_format
from isomer.media.writing.frame_writer import FrameWriter
from isomer.options import VideoOptions


def find_formats(options: VideoOptions) -> dict[str, OutputFormat]:
    """Return the formats of some options by name; with `frame`, each has the name of an image.

    Raises:
        InputError: There is no such format, or that image cannot hold it.
    """
    formats = {name: find_format(name) for name in options.formats}
    if options.frame is None:
        return formats
    for name, output in formats.items():
        kind = options.frame_type or ("tiff" if name == "tiff" else "png")
        has_alpha = output.render is render_cutout or (output.shows_background and options.background == "transparent")
        if output.render in (render_labels, render_labels_and_probabilities) or name == "exr":
            raise ArgumentError("formats", name, "has no image for frame=T; use a cutout, a composite or a mask")
        if output.needs_image16 and kind not in ("png", "tiff"):
            raise ArgumentError("formats", name, f"has 16 bits, which {kind} lacks; write a PNG or a TIFF")
        if has_alpha and kind == "jpg":
            raise ArgumentError("frame", options.frame, "a JPEG has no transparency; write a PNG, or add background=B")
        writer = partial(_StillWriter, kind=f".{kind}", has_16_bits=output.needs_image16)
        premultiplied = output.premultiplied and partial(writer, is_premultiplied=True)
        formats[name] = OutputFormat(output.render, writer, f"_{name}.{kind}", output.help, premultiplied)
    return formats


class _StillWriter(FrameWriter):
    """Writes the last frame that it gets, with square pixels."""

    def __init__(self, *arguments: Any, kind: str, has_16_bits: bool, is_premultiplied: bool = False) -> None:
        self._kind, self._has_16_bits, self._is_premultiplied = kind, has_16_bits, is_premultiplied
        super().__init__(*arguments)

    def _open(self, resources: ExitStack) -> None:
        self._file = self._transaction.file(self.path)

    def _write_image(self, frame: Frame, image: Pixels) -> None:
        self._image = image

    def _finish(self) -> None:
        image = resize_image(self._image, display_size(self._source))
        if self._kind == ".png":
            color_space = get_source_color_space(self._source)
            data = png.add_signature(encode_image16(image, color_space) if self._has_16_bits else encode_image(image))
        elif self._kind == ".tiff" and image.shape[2:] == (4,):
            data = tiff.encode(image, premultiplied=self._is_premultiplied)
        else:
            data = encode_image(image, self._kind)
        self._file.write_bytes(data)
