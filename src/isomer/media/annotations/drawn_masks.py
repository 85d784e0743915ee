"""Masks that are drawn from the shapes of an annotation file; what the readers of all such formats share."""

import re
import reprlib
import warnings
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from fractions import Fraction
from pathlib import Path, PurePosixPath
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError, brief
from isomer.media.annotations.polygons import polygons_to_mask
from isomer.media.annotations.rle import decode_rle
from isomer.media.segmented_frame import SegmentedFrame

_MAX_COORDINATE = 1e100  # largest coordinate of a corner, in pixels, so that what is computed from it stays finite
_MAX_NAME_BYTES = 250  # longest name of a frame: names of files have at most 255 bytes, with a suffix
_INVALID_CHARACTERS = re.compile("[\0-\x1f\x7f-\x9f\ud800-\udfff]")  # control characters, and half surrogates
_UPLOAD_PREFIX = re.compile("[0-9a-f]{8}-(?=.)")
"""Random digits that Label Studio puts before the name of every uploaded image."""

ID_ATTRIBUTE = "object_id"
"""Attribute of a shape that holds its object ID. CVAT keeps attributes, whereas it numbers tracks anew."""

type Segmentation = Any
"""Shape of an object as COCO has it: polygons [[x, y, x, y, ...], ...] or run lengths (`RLE`)."""


@dataclass
class Annotations:
    """Content of an annotation file, before masks are drawn."""

    size: tuple[int, int]  # size of all frames as (width, height)
    names: Sequence[str]  # name of each frame
    # for each frame, the (object ID, segmentation) of its objects, the front one last
    objects: Sequence[Sequence[tuple[int, Segmentation]]]
    # number of shapes without an area, such as points, by their type
    ignored: Counter[str] = field(default_factory=Counter)
    absent: Sequence[str] = ()  # names of the frames whose shapes the file only refers to

    def check(self) -> None:
        """Raise ValueError if the frames cannot be drawn."""
        if min(self.size) < 1:
            raise ValueError(f"frames of {self.size[0]}x{self.size[1]} pixels")
        if not self.names or len(set(self.names)) < len(self.names):
            raise ValueError("no frames, or two of one name")
        if self.ignored and not any(self.objects):
            raise ValueError(f"only {self._list_ignored()}, which have no area")

    def warn_ignored(self, path: Path) -> None:
        """Warn if the file has shapes without an area, or lacks those of some frames."""
        if self.ignored:
            message = f"{path}: ignores {self._list_ignored()}, which have no area; draw them as polygons"
            warnings.warn(message, stacklevel=2)
        if self.absent:
            names = ", ".join(self.absent[:5]) + (", ..." if len(self.absent) > 5 else "")
            problem = f"has only the IDs of the predictions for {names}, so these frames are empty"
            warnings.warn(f"{path}: {problem}; submit their tasks, and export it again", stacklevel=2)

    def _list_ignored(self) -> str:
        return ", ".join(f"{count} {brief(kind)}" for kind, count in self.ignored.items())


class DrawnMasks:
    """Masks of an annotation file, drawn frame by frame; see `isomer.media.annotations.source.MaskSource`."""

    def __init__(self, path: Path, annotations: Annotations, fps: Fraction) -> None:
        self.path, self.size, self.fps = path, annotations.size, fps
        self.names = annotations.names
        self.count: int | None = len(annotations.names)
        self._annotations = annotations

    def __iter__(self) -> Iterator[SegmentedFrame]:
        width, height = self.size
        for index, (name, objects) in enumerate(zip(self.names, self._annotations.objects, strict=True)):
            labels = np.zeros((height, width), np.uint8)
            for object_id, segmentation in objects:
                try:
                    mask = draw_segmentation(segmentation, (height, width))
                except (KeyError, OverflowError, TypeError, ValueError) as error:
                    raise InputError(
                        f"{self.path}: object {object_id} of {name}: {brief(error)}; export it again"
                    ) from error
                labels[mask != 0] = object_id
            yield SegmentedFrame.from_mask(index, name, float(index / self.fps), labels)


def draw_segmentation(segmentation: Segmentation, size: tuple[int, int]) -> NDArray[np.uint8]:
    """Return the mask of a shape, uint8 0/1 [H, W]; `size` is (height, width)."""
    if isinstance(segmentation, dict):
        if tuple(segmentation["size"]) != size:
            raise ValueError(f"a mask of {segmentation['size']}, not {list(size)}")
        return decode_rle(size, segmentation["counts"])
    polygons = [np.asarray(polygon, np.float64).reshape(-1, 2) for polygon in segmentation]
    if not all((abs(polygon) < _MAX_COORDINATE).all() for polygon in polygons):
        raise ValueError("a polygon with a corner at infinity")
    return polygons_to_mask(polygons, size)


def rectangle(
    left: float, top: float, width: float, height: float, degrees: float = 0, pivot: tuple[float, float] | None = None
) -> Segmentation:
    """Return a rectangle, rotated clockwise around a point, by default its center."""
    x = np.array([left, left + width, left + width, left])
    y = np.array([top, top, top + height, top + height])
    return [_rotate(x, y, degrees, pivot or (left + width / 2, top + height / 2))]


def ellipse(x: float, y: float, radius_x: float, radius_y: float, degrees: float = 0) -> Segmentation:
    """Return an ellipse around the center (x, y), rotated clockwise, as a polygon with a corner per degree."""
    angles = np.radians(np.arange(360))
    return [_rotate(x + radius_x * np.cos(angles), y + radius_y * np.sin(angles), degrees, (x, y))]


def _rotate(x: NDArray[np.float64], y: NDArray[np.float64], degrees: float, pivot: tuple[float, float]) -> list[float]:
    if degrees:
        dx, dy, angle = x - pivot[0], y - pivot[1], np.radians(degrees)
        x, y = (
            pivot[0] + dx * np.cos(angle) - dy * np.sin(angle),
            pivot[1] + dx * np.sin(angle) + dy * np.cos(angle),
        )
    return [float(value) for value in np.stack((x, y), axis=1).ravel()]


def assign_object_ids[Track: (int, str)](tracks: Iterable[Track], taken: Iterable[int] = ()) -> dict[Track, int]:
    """Map track IDs or labels to object IDs: the same numbers if all are 1 to 255, else numbers in their order.

    If other shapes state their IDs, these are `taken`, and the tracks get the free ones.
    """
    distinct, taken = list(dict.fromkeys(tracks)), set(taken)
    if len(distinct) + len(taken) > 255:
        raise ValueError(f"it holds {len(distinct) + len(taken)} objects, more than 255")
    if not taken and all(str(track).isdecimal() and 1 <= int(track) <= 255 for track in distinct):
        return {track: int(track) for track in distinct}
    return dict(zip(distinct, sorted(set(range(1, 256)) - taken), strict=False))


def parse_object_id(value: object) -> int:
    """Return the ID in the attribute `ID_ATTRIBUTE`, such as 3 for "3.0"; 0 if it holds none, as in a new shape."""
    number = str(value).strip().removesuffix(".0")
    return int(number) if re.fullmatch("[0-9]{1,3}", number) and int(number) <= 255 else 0


def frame_names(image_names: Iterable[str]) -> list[str]:
    """Return the names of frames from those of their images, without folders, suffix and Label Studio's prefix."""
    names = [frame_name(name) for name in image_names]
    if names and all(map(_UPLOAD_PREFIX.match, names)):
        return [_UPLOAD_PREFIX.sub("", name, count=1) for name in names]
    return names


def frame_name(image_name: str) -> str:
    """Return the name of a frame from that of its image; see `frame_names`."""
    stem = PurePosixPath(image_name.replace("\\", "/")).stem
    if stem in ("", ".", "..") or _INVALID_CHARACTERS.search(stem) or len(stem.encode()) > _MAX_NAME_BYTES:
        raise ValueError(f"an image named {reprlib.repr(image_name)}")
    return stem


def common_size(sizes: Iterable[tuple[int, int]]) -> tuple[int, int]:
    """Return the size that all frames have."""
    distinct = set(sizes)
    if len(distinct) != 1:
        raise ValueError(f"its images have {len(distinct)} sizes, not one")
    return distinct.pop()
