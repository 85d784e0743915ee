"""Cropping, rotation and mirroring that a video file asks players to apply."""

import re
import struct
from typing import NamedTuple

import cv2
import numpy as np
from av import VideoFrame, VideoStream
from av.container import InputContainer
from av.sidedata.sidedata import SideData
from numpy.typing import NDArray

from isomer.masks import window_size
from isomer.media.frame import Sphere, Stereo
from isomer.media.images.decoded import halve_window
from isomer.media.images.yuv import Planes
from isomer.media.reading.demux import describe_stream

# By FFmpeg's numbers: AVSphericalProjection and AVStereo3DType
_PROJECTIONS = {0: "equirectangular", 1: "cubemap", 2: "equirectangular", 3: "equirectangular"}
_HALF_EQUIRECTANGULAR, _RECTILINEAR = 3, 4
_PACKINGS = {1: "side by side", 2: "top and bottom", 3: "frames", 4: "checkerboard", 6: "rows", 7: "columns"}


class Cropping(NamedTuple):
    """Columns and rows to remove at each side of a decoded frame."""

    left: int = 0
    right: int = 0
    top: int = 0
    bottom: int = 0


def read_cropping(container: InputContainer, stream: VideoStream) -> Cropping:
    """Return the cropping that a container states: Matroska's PixelCrop, or `clap` in MP4 and QuickTime."""
    stated = re.search(r"Frame Cropping: (\d+)/(\d+)/(\d+)/(\d+)", describe_stream(container, stream))
    return Cropping(*map(int, stated.groups())) if stated else Cropping()


def read_field_order(container: InputContainer, stream: VideoStream) -> str | None:
    """Return the field order that a container states; see `Presentation`."""
    first_field = re.search(r"\b(top|bottom) (?:coded )?first", describe_stream(container, stream).partition("\n")[0])
    return f"{first_field[1][0]}ff" if first_field else None


def read_sphere(stream: VideoStream) -> Sphere | None:
    """Return how the frames of a 360-degree video lie on a sphere; None for a flat video."""
    mapping = stream.cctx.coded_side_data.get("spherical")
    if mapping is None:
        return None
    kind, *angles, left, top, right, bottom, padding = struct.unpack_from("=4i5I", mapping)  # AVSphericalMapping
    if kind == _RECTILINEAR:
        return None
    if kind == _HALF_EQUIRECTANGULAR:
        left = right = 2**30  # a quarter of the circle
    yaw, pitch, roll = (angle / 2**16 for angle in angles)
    return Sphere(_PROJECTIONS.get(kind, "other"), (yaw, pitch, roll), (top, bottom, left, right), padding)


def read_stereo(stream: VideoStream, picture: VideoFrame) -> Stereo | None:
    """Return how the container or the first frame packs the images of two eyes; None if a frame is one image."""
    packing = stream.cctx.coded_side_data.get("stereo_3d") or picture.side_data.get("STEREO3D")
    if packing is None:
        return None
    kind, flags = struct.unpack_from("=2i", bytes(packing))  # AVStereo3D
    return Stereo(_PACKINGS[kind], is_right_first=bool(flags & 1)) if kind in _PACKINGS else None


class FrameGeometry:
    """Crops decoded images and turns them upright.

    The display matrix (a, b, u, c, d, v, x, y, w) maps a pixel to x' = a x + c y, y' = b x + d y.
    """

    def __init__(self, picture: VideoFrame, cropping: Cropping) -> None:
        matrix = picture.side_data.get("DISPLAYMATRIX")
        a, b, _, c, d = struct.unpack_from("=5i", bytes(matrix)) if isinstance(matrix, SideData) else (1, 0, 0, 0, 1)
        self.is_transposed = abs(b) > abs(a)
        self._flip_x, self._flip_y = (c < 0, b < 0) if self.is_transposed else (a < 0, d < 0)
        width, height = picture.width, picture.height
        if cropping.left + cropping.right >= width or cropping.top + cropping.bottom >= height:
            cropping = Cropping()  # nothing would remain, so the file is wrong
        self._window = np.s_[cropping.top : height - cropping.bottom, cropping.left : width - cropping.right]
        shown = window_size(self._window)
        self.keeps_rows = not (self.is_transposed or self._flip_y or cropping.top % 2)  # and so the field order
        self.keeps_planes = not any(side % 2 for side in cropping)  # else it splits pixels that share their chroma
        self.size = (shown[1], shown[0]) if self.is_transposed else shown

    def apply[Level: (np.uint8, np.uint16)](self, image: NDArray[Level]) -> NDArray[Level]:
        """Return the image [H, W, channels] cropped and upright, contiguous."""
        return np.ascontiguousarray(self._turn(image[self._window]))

    def apply_to_planes(self, planes: Planes) -> Planes:
        """Return the planes cropped, upright and contiguous; it needs `keeps_planes`.

        At the usual widths they stay in the decoder's memory, which it does not use again while they live.
        """
        luma, *chroma = planes
        cropped = luma[self._window], *(plane[halve_window(self._window)] for plane in chroma)
        return [np.ascontiguousarray(self._turn(plane)) for plane in cropped]

    def _turn[Level: (np.uint8, np.uint16)](self, image: NDArray[Level]) -> NDArray[Level]:
        # OpenCV is several times as fast as a copy of NumPy's views.
        turned = cv2.transpose(image) if self.is_transposed else image
        if self._flip_x or self._flip_y:
            turned = cv2.flip(turned, -1 if self._flip_x and self._flip_y else int(self._flip_x))
        return np.asarray(turned, image.dtype)
