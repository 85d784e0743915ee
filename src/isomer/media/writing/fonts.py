"""Find fonts: in a file, or by name among those that are installed. HarfBuzz reads them."""

import os
import re
import struct
import sys
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from isomer.errors import ArgumentError, suggestion
from isomer.system.files import suggest_file

if TYPE_CHECKING:
    import uharfbuzz

DEFAULT_FONT = Path(__file__).with_name("Inter-ExtraBold.otf")

_SUFFIXES = (".ttf", ".otf", ".ttc", ".otc")
_GLYPH_TABLES = {"glyf", "CFF ", "CFF2", "CBDT", "sbix"}  # a font with none of them cannot be drawn
_MACOS_SYSTEM = Path("/System/Library")
_REGULAR_WEIGHT = 400
_MAX_FACES = 256  # of a collection; a damaged one may state billions


class FontFace(NamedTuple):
    """One style of a font."""

    path: Path
    number: int  # its position in a collection
    axes: tuple[float, ...]  # values of the axes of a variable font; empty for its default
    family: str  # such as `Noto Sans`
    style: str  # such as `Bold Italic`
    weight: float  # 400 is regular, 700 is bold
    is_plain: bool  # whether it is upright and of normal width
    has_color: bool  # whether it has glyphs in color, as a font of emoji does

    @property
    def name(self) -> str:
        """Family and style, such as `Noto Sans Bold`."""
        return (
            self.family
            if self.style.lower() in ("", "regular", "book", "normal", "roman")
            else f"{self.family} {self.style}"
        )

    def load(self) -> uharfbuzz.Font:
        """Return it as a font of HarfBuzz."""
        import uharfbuzz as hb

        font = hb.Font(hb.Face(hb.Blob.from_file_path(self.path), self.number))
        if self.axes:
            font.set_var_coords_design(list(self.axes))
        return font


def has_harfbuzz() -> bool:
    """Return whether HarfBuzz is installed; it has no wheel for Windows on Arm."""
    return find_spec("uharfbuzz") is not None


def list_font_names() -> list[str]:
    """Return the sorted names of the installed fonts, each of which `title_font` accepts."""
    names = {_fold(face.name): face.name for face in reversed(list_faces())}
    return sorted(names.values(), key=str.casefold)


def list_faces() -> list[FontFace]:
    """Return all styles of the default font and of the installed fonts, always in the same order."""
    if not has_harfbuzz():
        return []
    faces = (face for path in _list_files() for face in _read_file(path))
    # macOS hides fonts with a dot, and its last resort has a box for every character.
    return [face for face in faces if not face.family.startswith((".", "LastResort", "Last Resort"))]


def find_face(font: str | Path) -> FontFace:
    """Return the font of a file, of `FILE:STYLE`, or of the name or file name of an installed font.

    Raises:
        ArgumentError: There is no such font, or it cannot be read.
    """
    file, style = split_style(font)
    if file is None:
        return _find_installed(str(font))
    if not (faces := _read_file(file)):
        raise ArgumentError("title_font", font, "not a font that can be read; give a TTF or OTF file")
    for face in faces:
        if not style or _fold(style) in (_fold(face.style), _fold(face.name)):
            return face
    styles = ", ".join(dict.fromkeys(face.style for face in faces))
    raise ArgumentError("title_font", font, f"no such style; use {styles}")


def split_style(font: str | Path) -> tuple[Path | None, str]:
    """Return the file and the style of `FILE` or `FILE:STYLE`; None if there is no such file."""
    file, _, style = str(font).rpartition(":")
    for path, name in (Path(font), ""), (Path(file), style):
        if path.is_file():
            return path, name
    return None, ""


def _find_installed(name: str) -> FontFace:
    faces, key = list_faces(), _fold(name)
    regular_first = sorted(faces, key=lambda face: (not face.is_plain, abs(face.weight - _REGULAR_WEIGHT)))
    matches = [face for face in faces if key in (_fold(face.name), _fold(face.family + face.style))]
    matches += [face for face in faces if key in (_fold(face.path.name), _fold(face.path.stem))]
    matches += [face for face in regular_first if key == _fold(face.family)]
    if matches:
        return matches[0]
    similar = suggestion(name, (face.name for face in faces))
    with suppress(OSError, ValueError):
        similar = suggest_file(Path(name)) or similar
    advice = "give the name of an installed font, or a TTF or OTF file"
    raise ArgumentError("title_font", name, f"no such font{similar}; {advice}")


def _fold(name: str) -> str:
    return re.sub(r"[\s_-]", "", name).casefold()


def list_font_folders() -> list[Path]:
    """Return the folders in which this system and its user install fonts."""
    home = Path(os.path.expanduser("~"))  # noqa: PTH111 (it does not fail for a user without a home)
    if sys.platform == "win32":
        local = Path(os.environ.get("LOCALAPPDATA") or home / "AppData/Local")
        return [local / "Microsoft/Windows/Fonts", Path(os.environ.get("WINDIR") or "C:/Windows") / "Fonts"]
    if sys.platform == "darwin":
        # The fonts that macOS downloads, such as PingFang from macOS 15 on; the folder's number changes with releases.
        downloaded = sorted(_MACOS_SYSTEM.glob("Assets*/com_apple_MobileAsset_Font*"), reverse=True)
        return [home / "Library/Fonts", Path("/Library/Fonts"), _MACOS_SYSTEM / "Fonts", *downloaded]
    own = os.environ.get("XDG_DATA_HOME") or home / ".local/share"
    shared = (os.environ.get("XDG_DATA_DIRS") or "/usr/local/share:/usr/share").split(":")
    return [home / ".fonts", *(Path(folder, "fonts") for folder in (own, *shared) if folder)]


def _list_files() -> Iterator[Path]:
    yield DEFAULT_FONT
    for folder in list_font_folders():
        paths = (Path(parent, name) for parent, _, names in os.walk(folder) for name in names)
        yield from sorted(path for path in paths if path.suffix.lower() in _SUFFIXES)


def _read_file(path: Path) -> tuple[FontFace, ...]:
    """Return the styles in a file, its default first; none if it is damaged."""
    import uharfbuzz as hb

    try:
        status = path.stat()
        return _read_faces(path, status.st_size, status.st_mtime_ns)
    except OSError, ValueError, struct.error, hb.HarfBuzzError:
        return ()


@lru_cache(maxsize=8192)
def _read_faces(path: Path, size: int, modified: int) -> tuple[FontFace, ...]:
    """Return the styles in a file; its size and time of modification keep the cache up to date."""
    import uharfbuzz as hb

    blob, faces = hb.Blob.from_file_path(path), []
    for number in range(min(hb.Face(blob).count, _MAX_FACES)):
        face = hb.Face(blob, number)
        if not (face.glyph_count and _GLYPH_TABLES & set(face.table_tags) and _is_complete(path, number, size)):
            continue
        font, ids = hb.Font(face), hb.OTNameIdPredefined
        family = face.get_name(ids.TYPOGRAPHIC_FAMILY) or face.get_name(ids.FONT_FAMILY) or path.stem
        styles = [((), face.get_name(ids.TYPOGRAPHIC_SUBFAMILY) or face.get_name(ids.FONT_SUBFAMILY))]
        styles += [(tuple(axes), face.get_name(name_id)) for name_id, _, axes in face.named_instances]
        has_color = bool(face.has_color_png or face.has_color_layers or face.has_color_paint)
        for axes, style in styles:
            if axes:
                font.set_var_coords_design(list(axes))
            weight, width, italic, slant = (
                font.get_style_value(hb.StyleTag[tag]) for tag in ("WEIGHT", "WIDTH", "ITALIC", "SLANT_ANGLE")
            )
            is_plain = width == 100 and not (italic or slant)
            faces.append(FontFace(path, number, axes, family, style or "", weight, is_plain, has_color))
    return tuple(faces)


def _is_complete(path: Path, number: int, size: int) -> bool:
    """Return whether all tables of a font end within its file; HarfBuzz would draw blanks for what is cut off."""
    with path.open("rb") as file:
        start = 0
        if file.read(4) == b"ttcf":
            file.seek(12 + 4 * number)
            (start,) = struct.unpack(">I", file.read(4))
        file.seek(start)
        (count,) = struct.unpack(">4xH6x", file.read(12))
        return all(offset + length <= size for offset, length in struct.iter_unpack(">8xII", file.read(16 * count)))
