"""The text of titles: fonts, their substitutes, writing directions and line breaks."""

import io
import subprocess
import sys
from pathlib import Path

import cv2
import numpy as np
import pytest
from fontTools.fontBuilder import FontBuilder
from fontTools.pens.ttGlyphPen import TTGlyphPen
from fontTools.ttLib import TTCollection, TTFont, newTable
from fontTools.ttLib.tables import sbixGlyph, sbixStrike
from fontTools.ttLib.tables.TupleVariation import TupleVariation
from PIL import Image
from stand_ins.machines import install_only_fonts_of, pretend_fonts_of_macos
from stand_ins.packages import uninstall

from isomer.errors import ArgumentError
from isomer.media.drawing.titles.bidi import find_levels, is_right_to_left, order_visually
from isomer.media.drawing.titles.block import open_lettering
from isomer.media.drawing.titles.lines import Paragraph, TextLine
from isomer.media.drawing.titles.title import Title
from isomer.media.writing import fonts
from isomer.media.writing.fonts import DEFAULT_FONT, list_font_names
from isomer.options.layer_options import LayerOptions

RED, WHITE = (255, 0, 0), (255, 255, 255)


def build_font(family: str, widths: dict[str, int], style: str = "Regular", weight: int = 400) -> FontBuilder:
    """Return a font in which each character is a bar of a width, in thousandths of the font size."""
    names, glyphs = {ord(character): f"u{ord(character):X}" for character in widths}, {}
    for name, width in {".notdef": 900, **dict(zip(names.values(), widths.values(), strict=True))}.items():
        pen = TTGlyphPen(None)
        pen.moveTo((0, 0))
        for point in (0, 700), (width, 700), (width, 0):
            pen.lineTo(point)
        pen.closePath()
        glyphs[name] = pen.glyph()
    builder = FontBuilder(1000)
    builder.setupGlyphOrder(list(glyphs))
    builder.setupCharacterMap(names)
    builder.setupGlyf(glyphs)
    builder.setupHorizontalMetrics(dict.fromkeys(glyphs, (1000, 0)))
    builder.setupHorizontalHeader(ascent=800, descent=-200)
    builder.setupNameTable({"familyName": family, "styleName": style})
    builder.setupOS2(usWeightClass=weight)
    builder.setupPost()
    return builder


@pytest.fixture
def installed(tmp_path: Path) -> Path:
    """Return the only folder of installed fonts; it has a collection, a variable font and a damaged file."""
    folder = tmp_path / "Schriften für Titel"
    folder.mkdir()
    install_only_fonts_of(folder)
    collection = TTCollection()
    collection.fonts = [
        build_font("Bars", {"A": 100, "猫": 100, "א": 100, "ב": 100}).font,
        build_font("Bars", {"A": 300, "猫": 300, "א": 200, "ב": 600}, "Bold", 700).font,
    ]
    collection.save(folder / "Pair.ttc")
    variable = build_font("Flex", {"A": 200})
    variable.setupFvar([("wght", 400, 400, 900, "Weight")], [{"location": {"wght": 900}, "stylename": "Black"}])
    moves = [(0, 0), (0, 0), (500, 0), (500, 0), *[(0, 0)] * 4]
    variable.setupGvar({"u41": [TupleVariation({"wght": (0, 1, 1)}, moves)]})
    variable.save(folder / "Flex.ttf")
    (folder / "damaged.ttf").write_bytes(b"ttcf" + b"\xff" * 100)
    return folder


def draw(text: str, font: str | Path | None = None) -> np.ndarray:
    """Return a white title with a font size of 100 pixels, RGBA."""
    options = LayerOptions(title=text, title_font=font, title_size=50, title_place="center")
    return Title(options).draw((1600, 200)).image


def find_widths(image: np.ndarray, rgb: tuple[int, int, int] = WHITE) -> list[int]:
    """Return the widths of the regions of a color, from left to right."""
    stats = cv2.connectedComponentsWithStats((abs(image[..., :3] - np.array(rgb)).max(2) < 100).view(np.uint8))[2]
    return [width for _, _, width, _, area in sorted(stats[1:].tolist()) if area > 20]


def test_the_names_of_all_styles_are_listed(installed: Path) -> None:
    assert list_font_names() == ["Bars", "Bars Bold", "Flex", "Flex Black", "Inter Extra Bold"]


@pytest.mark.parametrize(
    ("name", "width"),
    [
        ("Bars", 10),
        ("bars BOLD", 30),
        ("PAIR.TTC", 10),
        ("flex", 20),
        ("Flex-black", 70),
        ("{}/Pair.ttc", 10),
        ("{}/Pair.ttc:bold", 30),
        ("{}/Flex.ttf:Black", 70),
    ],
)
def test_a_style_is_chosen_by_name_in_any_case(installed: Path, name: str, width: int) -> None:
    assert find_widths(draw("A", name.format(installed))) == pytest.approx([width], abs=1)


def test_missing_characters_come_from_the_installed_font_of_the_nearest_weight(installed: Path) -> None:
    assert find_widths(draw("I猫")) == pytest.approx([*find_widths(draw("I")), 30], abs=1)
    assert find_widths(draw("A猫", "Flex")) == pytest.approx([20, 10], abs=1)


def test_hebrew_runs_from_right_to_left(installed: Path) -> None:
    [latin] = find_widths(draw("I"))
    assert find_widths(draw("I אב")) == pytest.approx([latin, 60, 20], abs=1)
    assert find_widths(draw("אב I")) == pytest.approx([latin, 60, 20], abs=1)


@pytest.mark.parametrize("table", ["COLR0", "COLR1", "sbix"])
def test_emoji_have_their_colors(installed: Path, table: str) -> None:
    builder = build_font("Pictures", {"❤": 500, "1": 500})
    if table == "sbix":  # as on macOS; Windows has the other two
        png, strike = io.BytesIO(), sbixStrike.Strike(ppem=20, resolution=72)
        Image.new("RGBA", (10, 14), RED).save(png, "PNG")
        strike.glyphs["u2764"] = sbixGlyph.Glyph(glyphName="u2764", graphicType="png ", imageData=png.getvalue())
        builder.font["sbix"] = newTable("sbix")
        builder.font["sbix"].strikes[20] = strike
    else:
        layer = {"Format": 10, "Glyph": "u31", "Paint": {"Format": 2, "PaletteIndex": 0, "Alpha": 1}}
        builder.setupCOLR({"u2764": layer if table == "COLR1" else [("u31", 0)]})
        builder.setupCPAL([[(1, 0, 0, 1)]])
    builder.save(installed / "pictures.ttf")
    for font in None, DEFAULT_FONT:
        image = draw("I ❤️ 1", font)
        assert find_widths(image, RED) == pytest.approx([50], abs=1)
        assert find_widths(image) == pytest.approx(find_widths(draw("I 1")), abs=1)
    assert not find_widths(draw("❤"), RED)  # without its selector, it is a letter of Inter


def test_letters_are_kerned() -> None:
    lettering = open_lettering("AV", None)
    a, v, both = (lettering.measure(TextLine(text, False)) for text in ("A", "V", "AV"))
    assert both < a + v - 0.03


@pytest.mark.parametrize(
    ("text", "font", "problem"),
    [
        ("犬 A", None, "no installed font has 犬; install Noto Sans CJK"),
        ("🍝", None, "no installed font has 🍝; install Noto Color Emoji"),
        ("\U0010fffd", None, r"no installed font has U\+10FFFD"),
        ("A猫", "{}/Flex.ttf", "the font Flex has no 猫; use title_font=FILE"),
        ("A", "Bars Bolt", r"no such font \(did you mean Bars Bold\?\)"),
        ("A", "x" * 5000, "no such font"),
        ("A", "{}", "no such font"),
        ("A", "{}/Pair.ttc:Thin", "no such style; use Regular, Bold"),
        ("A", "{}/damaged.ttf", "not a font that can be read"),
    ],
    ids=range(9),
)
def test_what_is_missing_is_named(installed: Path, text: str, font: str | None, problem: str) -> None:
    with pytest.raises(ArgumentError, match=problem):
        draw(text, font and font.format(installed))


@pytest.mark.parametrize("damage", ["empty", "cut off", "no outlines"])
def test_a_damaged_font_is_refused(tmp_path: Path, damage: str) -> None:
    data = DEFAULT_FONT.read_bytes()
    entry = TTFont(io.BytesIO(data)).reader.tables["CFF "]
    blank = data[: entry.offset] + bytes(entry.length) + data[entry.offset + entry.length :]
    (tmp_path / "font.otf").write_bytes({"empty": b"", "cut off": data[:-5000], "no outlines": blank}[damage])
    with pytest.raises(ArgumentError, match=r"title_font=.*font\.otf: .*; "):
        draw("A", tmp_path / "font.otf")


@pytest.mark.parametrize(
    ("text", "parts"),
    [("سلم", "س ل م"), ("क्ष", "क् ष"), ("👨‍👩‍👧", "👨 👩"), ("👋🏽", "👋 👋")],
    ids=["Arabic", "Devanagari", "family", "skin tone"],
)
def test_the_fonts_of_the_system_join_characters(text: str, parts: str) -> None:
    try:
        lettering = open_lettering(f"{text} {parts}", None)
    except ArgumentError:
        pytest.skip("needs fonts such as fonts-noto-core and fonts-noto-color-emoji")
    apart = sum(lettering.measure(TextLine(part, False)) for part in parts.split())
    assert 0.3 < lettering.measure(TextLine(text, False)) < 0.9 * apart
    assert (draw(text)[..., :3].max(2) > 127).sum() > 500


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("a אב ג b", "a ג בא b"),
        ("אב 12.5% ג!", "!ג 12.5% בא"),
        ("אב abc 12", "abc 12 בא"),
        ("אב abc (d)", "abc (d) בא"),
        ("a (אב) 1", "a (בא) 1"),
        ("سل 1-2", "2-1 لس"),
    ],
    ids=range(6),
)
def test_mixed_directions_are_ordered_by_the_rules_of_unicode(text: str, shown: str) -> None:
    assert "".join(text[index] for index in order_visually(find_levels(text, is_right_to_left(text)))) == shown


@pytest.mark.parametrize(
    ("text", "width", "lines"),
    [
        ("one two three x", 13, ["one two", "three x"]),
        ("well-known", 6, ["well-", "known"]),
        ("a 10\u00a0km", 4, ["a", "10\u00a0km"]),
        ("你好，世界。", 2, ["你", "好，", "世", "界。"]),  # noqa: RUF001
        ("のラーメン", 3, ["の", "ラーメン"]),
        ("안녕하세요 여러분", 4, ["안녕하세요", "여러분"]),
        ("คนในโลก", 4, ["คนใน", "โลก"]),
        ("x" * 40, 25, ["x" * 20] * 2),
    ],
    ids=range(8),
)
def test_lines_break_where_the_script_allows_it(text: str, width: int, lines: list[str]) -> None:
    assert [line.text for line in Paragraph(text, lambda line: len(line.text)).wrap(width)] == lines


def test_without_harfbuzz_simple_text_is_drawn() -> None:
    expected = find_widths(draw("HI ❤ IH"))
    uninstall("uharfbuzz")
    assert find_widths(draw("HI ❤️ IH")) == pytest.approx(expected, abs=2)
    with pytest.raises(ArgumentError, match="א needs uharfbuzz"):
        draw("א")


def test_a_run_without_a_title_imports_no_library_for_text() -> None:
    code = "import sys, isomer.pipeline, isomer.media.convert; print({'uharfbuzz', 'uniseg'} & set(sys.modules))"
    assert subprocess.check_output([sys.executable, "-c", code], text=True).strip() == "set()"


@pytest.mark.parametrize("folder", ["AssetsV2/com_apple_MobileAsset_Font7", "AssetsV2/com_apple_MobileAsset_Font8"])
def test_the_fonts_that_macos_downloads_are_found(folder: str, tmp_path: Path) -> None:
    path = tmp_path / folder / "3419f2a4.asset/AssetData/PingFang.ttc"
    path.parent.mkdir(parents=True)
    build_font("PingFang Test", {"猫": 100}).save(path)
    pretend_fonts_of_macos(tmp_path)
    assert fonts.find_face("PingFang Test").path == path
