"""Opening finished masks of any format; each format has a module of its own."""

import json
import math
from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import partial
from pathlib import Path
from typing import Any, Protocol
from xml.etree import ElementTree

from isomer.errors import InputError, brief
from isomer.media.annotations.archive import DOCUMENT_SUFFIXES, MaskArchive
from isomer.media.annotations.coco import read_coco, read_youtube_vis
from isomer.media.annotations.cvat import read_cvat
from isomer.media.annotations.drawn_masks import Annotations, DrawnMasks
from isomer.media.annotations.label_studio import read_label_studio
from isomer.media.annotations.mask_sequences import ImageMasks, VideoMasks
from isomer.media.frame import Source
from isomer.media.images.files import MAX_PIXELS, read_bytes
from isomer.media.reading.folder import DEFAULT_FPS, FolderSource, list_images
from isomer.media.segmented_frame import SegmentedFrame
from isomer.system.files import suggest_file


class MaskSource(Source, Protocol):
    """Finished masks as a stream. The images of the frames are black; they have labels if the format has objects."""

    @property
    def names(self) -> Sequence[str] | None:
        """Name of each frame; None for videos, whose frames have none."""

    def __iter__(self) -> Iterator[SegmentedFrame]: ...


def open_masks(path: str | Path, fps: Fraction | None = None, max_pixels: int = MAX_PIXELS) -> MaskSource:
    """Open masks of any format.

    Palette images are label maps. Of other images and of videos, the alpha channel is the probability if it is not
    constant; if it is, objects are told apart by color, and gray levels are the probability.

    Args:
        path: Path of a folder or zip of images, of a video, of COCO, YouTube-VIS or Label Studio JSON, of CVAT's XML,
            or of the zip in which an annotation tool exports one of these, also unpacked.
        fps: Frames per second of formats that state none, all but videos; 24 by default.
        max_pixels: Maximum number of pixels per frame.

    Raises:
        InputError: The path is missing or has another format, or frames are too large.
    """
    path, rate = Path(path), fps or DEFAULT_FPS
    if path.is_dir() and list_images(path):
        images = {file.stem: partial(read_bytes, file) for file in FolderSource(path, max_pixels=max_pixels).files}
        return ImageMasks(path, images, rate, max_pixels)
    if not path.exists():
        raise InputError(f"{path}: no such file or folder{suggest_file(path)}; check the path")
    if path.suffix.lower() in DOCUMENT_SUFFIXES:
        return _open_document(path, read_bytes(path), rate, max_pixels)
    if path.suffix.lower() != ".zip" and not path.is_dir():
        return VideoMasks(path, fps, max_pixels)
    archive = MaskArchive(path)
    document = archive.read_document()
    if document is not None:
        return _open_document(path, document, rate, max_pixels)
    return ImageMasks(path, archive.find_images(), rate, max_pixels)


def _open_document(path: Path, content: bytes, fps: Fraction, max_pixels: int) -> MaskSource:
    if b'"isomer-prompts"' in content[:100]:
        raise InputError(f"{path}: contains prompts, not masks; write those with isomer segment --format masks")
    is_xml = content.lstrip(b"\xef\xbb\xbf \t\r\n").startswith(b"<") or path.suffix.lower() == ".xml"
    name = "CVAT's XML" if is_xml else "COCO, YouTube-VIS or Label Studio JSON"
    try:
        annotations = read_cvat(ElementTree.fromstring(content)) if is_xml else _read_json(content, max_pixels)
        annotations.check()
    except KeyError as error:
        raise InputError(f"{path}: not {name} ({brief(error)} is missing); export it again") from error
    except (AttributeError, LookupError, OverflowError, RecursionError, SyntaxError, TypeError, ValueError) as error:
        # The XML parser raises a SyntaxError, and the readers raise the others for content of another shape.
        raise InputError(f"{path}: not {name} ({brief(error)}); export it again") from error
    width, height = annotations.size
    if width * height > max_pixels:  # a small file may ask for much memory
        size = brief(f"{width} x {height}")
        raise InputError(f"{path}: frames of {size}, which is more than {max_pixels} pixels; make them smaller")
    annotations.warn_ignored(path)
    return DrawnMasks(path, annotations, fps)


def _read_json(content: bytes, max_pixels: int) -> Annotations:
    document = json.loads(content, parse_float=_parse_number, parse_constant=_parse_number)
    if isinstance(document, dict) and "data" in document:  # one task of Label Studio
        document = [document]
    if isinstance(document, list) and document:
        return read_label_studio(document, max_pixels)
    if not isinstance(document, dict):
        raise TypeError("no object at its top")
    return read_youtube_vis(document) if "videos" in document else read_coco(document)


def _parse_number(text: str) -> Any:
    number = float(text)
    if not math.isfinite(number):
        raise ValueError(f"{text} is no number")
    return number
