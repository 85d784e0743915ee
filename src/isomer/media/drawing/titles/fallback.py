"""Choose a font for each character: the title's own if it has the character, or else the best installed one."""

import sys
import unicodedata
from collections.abc import Iterable, Sequence
from functools import cache, cached_property

import uharfbuzz as hb
from uniseg.emoji import emoji, emoji_presentation
from uniseg.graphemecluster import grapheme_clusters

from isomer.errors import ArgumentError
from isomer.media.writing.fonts import FontFace, list_faces

_AS_TEXT, _AS_EMOJI = "\ufe0e", "\ufe0f"
_PREFERRED = (
    *("Inter", "Noto Sans", "Noto Color Emoji", "Source Han Sans"),
    *("Segoe UI", "Nirmala UI", "Leelawadee UI", "Microsoft YaHei", "Yu Gothic", "Malgun Gothic"),
    *("Apple Color Emoji", "PingFang", "Hiragino Sans", "Apple SD Gothic Neo", "Geeza Pro", "Kohinoor", "Arial"),
)
"""Beginnings of the names of families that suit a title."""

_CJK_SCRIPTS = {"Hani", "Hira", "Kana", "Hang", "Bopo"}
_REGIONS = {
    "Hira": {"JP", "Yu", "Meiryo", "W6"},
    "Hang": {"KR", "Malgun", "SD"},
    "Hani": {"SC", "YaHei", "GB"},
}
"""Words in the names of Japanese, Korean and Chinese fonts, which draw the same characters differently."""


def find_script(cluster: str) -> str | None:
    """Return the ISO 15924 code of a character's script; None for digits, punctuation and symbols."""
    buffer = hb.Buffer()
    buffer.add_str(cluster)
    buffer.guess_segment_properties()
    return buffer.script or None


def choose_faces(text: str, own: FontFace, is_strict: bool) -> dict[str, FontFace]:
    """Return the font of each grapheme cluster of a text; one font serves as much of a script as it can.

    Args:
        text: All lines of the title.
        own: The title's font.
        is_strict: Whether letters must come from it; emoji, digits and signs may come from any font.

    Raises:
        ArgumentError: No font has one of the characters.
    """
    clusters, catalog = list(dict.fromkeys(grapheme_clusters(text))), _Catalog(own, text)
    chosen = {cluster: own for cluster in clusters if catalog.covers(own, cluster)}
    if is_strict and (letters := [c for c in clusters if c not in chosen and c[0].isalpha() and not _is_emoji(c)]):
        problem = f"the font {own.family} has no {_list_characters(letters)}"
        raise ArgumentError("title", "", f"{problem}; use title_font=FILE with a font that has them")
    if not own.has_color and (emojis := list(filter(_is_emoji, clusters))):
        chosen |= catalog.assign(emojis, [face for face in catalog.faces if face.has_color])
    scripts: dict[str | None, list[str]] = {}
    for cluster in clusters:
        if cluster not in chosen:
            script = find_script(cluster)
            scripts.setdefault("Hani" if script in _CJK_SCRIPTS else script, []).append(cluster)
    for script in sorted(scripts, key=lambda script: script is None):
        if script is None:  # punctuation looks best in the font of its letters
            chosen |= catalog.assign(scripts[None], [face for face in chosen.values() if not face.has_color])
        chosen |= catalog.assign([cluster for cluster in scripts[script] if cluster not in chosen], catalog.faces)
    if missing := [cluster for cluster in clusters if cluster not in chosen]:
        advice = f"install {_suggest_font(missing[0])}, or use title_font=FILE with a font that has them"
        raise ArgumentError("title", "", f"no installed font has {_list_characters(missing)}; {advice}")
    return chosen


class _Catalog:
    """The installed fonts, which are read only when the title's own does not suffice."""

    def __init__(self, own: FontFace, text: str) -> None:
        self._own, self._load = own, cache(FontFace.load)
        scripts = {"Hira" if script == "Kana" else script for script in map(find_script, set(text))}
        self._region = next((words for script, words in _REGIONS.items() if script in scripts), set())

    @cached_property
    def faces(self) -> list[FontFace]:
        """The fonts, first those that look most like the title's."""

        def rank(face: FontFace) -> tuple[object, ...]:
            words = set(face.name.split())
            is_preferred = face.family.startswith(_PREFERRED) and not words & {"Mono", "Unicode"}
            distance = abs(face.weight - self._own.weight)
            return not face.is_plain, not is_preferred, not words & self._region, "Sans" not in words, distance

        return sorted(list_faces(), key=rank)

    def covers(self, face: FontFace, cluster: str) -> bool:
        """Return whether a font has all visible characters of a cluster, composed or in parts."""
        font = self._load(face)
        return any(
            all(font.get_nominal_glyph(ord(character)) or _is_invisible(character) for character in form)
            for form in (cluster, unicodedata.normalize("NFD", cluster))
        )

    def assign(self, clusters: Sequence[str], faces: Iterable[FontFace]) -> dict[str, FontFace]:
        """Return few fonts that have as many of some clusters as possible; of equal fonts, the first is taken."""
        chosen: dict[str, FontFace] = {}
        coverage = {face: {cluster for cluster in clusters if self.covers(face, cluster)} for face in faces}
        while any(coverage.values()):
            best = max(coverage, key=lambda face: len(coverage[face]))
            chosen |= dict.fromkeys(coverage[best], best)
            coverage = {face: covered - coverage[best] for face, covered in coverage.items()}
        return chosen


def _is_invisible(character: str) -> bool:
    is_selector = "VARIATION SELECTOR" in unicodedata.name(character, "")
    return is_selector or unicodedata.category(character) in ("Cf", "Zs")


def _is_emoji(cluster: str) -> bool:
    """Whether a cluster is shown in color; a digit or a plain heart is only if a selector or a modifier follows."""
    has_sign = _AS_EMOJI in cluster or any(map(emoji_presentation, cluster))
    return has_sign and _AS_TEXT not in cluster and emoji(cluster[0])


def _list_characters(clusters: Sequence[str]) -> str:
    names = (cluster if cluster[0].isprintable() else f"U+{ord(cluster[0]):04X}" for cluster in clusters[:8])
    return " ".join(names) + " ..." * (len(clusters) > 8)


def _suggest_font(cluster: str) -> str:
    """Return which font has a character, and on Linux its package."""
    script = find_script(cluster)
    if _is_emoji(cluster):
        font, package = "Noto Color Emoji", "fonts-noto-color-emoji"
    elif script in _CJK_SCRIPTS:
        font, package = "Noto Sans CJK", "fonts-noto-cjk"
    else:
        font, package = "the Noto font of this script", "fonts-noto-core"
    return f"{font} (the package {package} of Debian and Ubuntu)" if sys.platform == "linux" else font
