"""Turn a line of text into glyphs, and draw them. HarfBuzz does both, in the same way on all systems."""

from functools import cache
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
import uharfbuzz as hb
from numpy.typing import NDArray
from uniseg.graphemecluster import grapheme_clusters

from isomer.errors import ArgumentError
from isomer.media.drawing.placement import PixelBox, paste
from isomer.media.drawing.titles.bidi import find_levels, order_visually
from isomer.media.drawing.titles.fallback import choose_faces, find_script
from isomer.media.drawing.titles.lines import TextLine
from isomer.media.writing.fonts import DEFAULT_FONT, FontFace, find_face, split_style
from isomer.options.colors import RGB

_EM = 2048  # units of a font size in which glyphs are measured
_BOLDER = 250  # weight by which a substitute font has to be lighter than the title's to be thickened
_THICKENING = 0.022  # of its strokes, in font sizes


class _Glyph(NamedTuple):
    """A visible glyph; its origin and its box (left, top, right, bottom) are in font sizes, and y points down."""

    face: FontFace
    number: int
    x: float
    y: float
    box: tuple[float, float, float, float]


class ShapedLettering:
    """The lettering of a text in a font, with installed fonts for what that one lacks.

    Raises:
        ArgumentError: The font cannot be read, or no font has one of the characters.
    """

    def __init__(self, text: str, font: str | Path | None) -> None:
        self._own = find_face(font or DEFAULT_FONT)
        self._faces = choose_faces(text, self._own, is_strict=bool(font and split_style(font)[0]))
        self._load, self._shape = cache(self._load_font), cache(self._shape_line)
        for cluster, face in self._faces.items():
            if cluster.isalnum() and not self._shape(TextLine(cluster, False))[1] and face == self._own and font:
                raise ArgumentError("title_font", font, f"has no outline for {cluster}; use another font")

    def measure(self, line: TextLine) -> float:
        """See `Lettering.measure`."""
        return self._shape(line)[0]

    def find_boxes(self, line: TextLine) -> NDArray[np.float64]:
        """See `Lettering.find_boxes`."""
        return np.array([glyph.box for glyph in self._shape(line)[1]], np.float64).reshape(-1, 4)

    def draw(self, image: NDArray[np.uint8], line: TextLine, x: float, y: float, pixels: float, rgb: RGB) -> None:
        """See `Lettering.draw`."""
        height, width = image.shape[:2]
        outlines, scale = hb.RasterDraw(), pixels / _EM
        outlines.extents = hb.RasterExtents(0, 0, width, height)
        for glyph in self._shape(line)[1]:
            font, origin = self._load(glyph.face), (x + glyph.x * pixels, y + glyph.y * pixels)
            transform = scale, 0, 0, -scale, *origin  # HarfBuzz's y points up, and its first row is the lowest
            corners = np.add(np.multiply(glyph.box, pixels), (x, y, x, y))
            if not (glyph.face.has_color and _draw_in_color(image, font, glyph.number, transform, corners, rgb)):
                outlines.transform = transform
                outlines.draw_glyph(font, glyph.number)
        ink = _to_array(outlines.render(), 1)
        _put_over(image, cv2.merge([cv2.convertScaleAbs(ink, alpha=value / 255) for value in (*rgb, 255)]))

    def _load_font(self, face: FontFace) -> hb.Font:
        font = face.load()
        font.scale = _EM, _EM
        if self._own.weight - face.weight >= _BOLDER and not face.has_color:
            font.synthetic_bold = _THICKENING, _THICKENING, True
        return font

    def _shape_line(self, line: TextLine) -> tuple[float, list[_Glyph]]:
        """Return the width and the glyphs of a line."""
        runs, glyphs, pen = self._split_runs(line), [], 0
        for position in order_visually([level for _, level, _, _ in runs]):
            face, level, start, end = runs[position]
            font, buffer = self._load(face), hb.Buffer()
            buffer.add_codepoints(list(map(ord, line.text)), start, end - start)  # letters join across runs
            buffer.direction, buffer.language = "rtl" if level % 2 else "ltr", "und"  # not the system's language
            buffer.guess_segment_properties()
            hb.shape(font, buffer)
            for info, place in zip(buffer.glyph_infos, buffer.glyph_positions, strict=True):
                x, y, extents = pen + place.x_offset, -place.y_offset, font.get_glyph_extents(info.codepoint)
                if info.codepoint and extents and extents.width and extents.height:
                    left, top = x + extents.x_bearing, y - extents.y_bearing
                    box = left / _EM, top / _EM, (left + extents.width) / _EM, (top - extents.height) / _EM
                    glyphs.append(_Glyph(face, info.codepoint, x / _EM, y / _EM, box))
                pen += place.x_advance
        return pen / _EM, glyphs

    def _split_runs(self, line: TextLine) -> list[tuple[FontFace, int, int, int]]:
        """Return the font, the level, the start and the end of each part that has one font, direction and script."""
        levels, clusters = find_levels(*line), list(grapheme_clusters(line.text))
        scripts = list(map(find_script, clusters))
        script, keys = next(filter(None, scripts), None), list[tuple[FontFace, int, "str | None"]]()
        for cluster, own_script in zip(clusters, scripts, strict=True):
            script = own_script or script
            keys += [(self._faces.get(cluster, self._own), levels[len(keys)], script)] * len(cluster)
        runs, start = [], 0
        for (face, level, _), group in groupby(keys):
            runs.append((face, level, start, start := start + len(list(group))))
        return runs


def _draw_in_color(
    image: NDArray[np.uint8],
    font: hb.Font,
    glyph: int,
    transform: tuple[float, ...],
    corners: NDArray[np.float64],
    rgb: RGB,
) -> bool:
    """Draw a glyph that is a PNG or has colored layers; return False if it is neither."""
    left, top, right, bottom = np.rint(corners).astype(int).tolist()
    width, height = max(right - left, 1), max(bottom - top, 1)
    if png := font.get_glyph_color_png(glyph).data:
        decoded = cv2.imdecode(np.frombuffer(png, np.uint8), cv2.IMREAD_UNCHANGED)
        if decoded is None or decoded.dtype != np.uint8 or decoded.shape[2:] != (4,):
            return False
        picture = cv2.cvtColor(decoded, cv2.COLOR_RGBA2mRGBA)
    else:
        painter = hb.RasterPaint()
        painter.transform, painter.foreground = transform, hb.Color(*rgb, 255)
        painter.extents = hb.RasterExtents(left, top, width, height)
        if not painter.paint_glyph_or_fail(font, glyph):
            return False
        picture = _to_array(painter.render(), 4)
    picture = cv2.cvtColor(picture, cv2.COLOR_BGRA2RGBA)
    window = image[max(top, 0) : max(top + height, 0), max(left, 0) : max(left + width, 0)]
    if window.size:
        _put_over(window, paste(picture, PixelBox(min(left, 0), min(top, 0), width, height), window.shape[1::-1]))
    return True


def _to_array(raster: hb.RasterImage, channels: int) -> NDArray[np.uint8]:
    _, _, width, height, stride = raster.extents
    rows = np.frombuffer(raster.buffer, np.uint8).reshape(height, stride)
    return np.ascontiguousarray(rows[:, : width * channels]).reshape(height, width, channels)


def _put_over(image: NDArray[np.uint8], front: cv2.typing.MatLike) -> None:
    """Put one image over another; both are RGBA whose colors are multiplied by alpha."""
    clear = cv2.merge([cv2.bitwise_not(cv2.extractChannel(front, 3))] * 4)
    image[:] = cv2.add(front, cv2.multiply(image, clear, scale=1 / 255))
