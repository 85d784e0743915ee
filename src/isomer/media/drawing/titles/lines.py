"""Break a paragraph into lines, at the places that Unicode's rules allow (UAX #14)."""

import re
from collections.abc import Callable
from itertools import pairwise
from typing import NamedTuple

from uniseg.graphemecluster import grapheme_clusters
from uniseg.linebreak import line_break_boundaries

from isomer.media.drawing.titles.bidi import is_right_to_left

_SOFT_HYPHEN = "\u00ad"
_MAX_WORD = 32  # characters; a longer word may break anywhere, or it would make the whole title tiny
# Unicode allows a break within Korean words and within Japanese ones in katakana, but a title reads badly with it.
_WITHIN_WORD = re.compile("(?<=[\uac00-\ud7a3])(?=[\uac00-\ud7a3])|(?<=[\u30a1-\u30fa\u30fc])(?=[\u30a1-\u30fa])")
# Thai and Lao have no spaces, and Unicode leaves their words to a dictionary. These vowels always begin a syllable.
_BEFORE_LEADING_VOWEL = re.compile("(?<=[\u0e01-\u0e3a\u0e45-\u0ebd\u0ec6-\u0ecd])(?=[\u0e40-\u0e44\u0ec0-\u0ec4])")


class TextLine(NamedTuple):
    """The text of a line, and whether its paragraph runs from right to left."""

    text: str
    is_rtl: bool


class Paragraph:
    """A text without line feeds; `measure` returns the width of a part of it."""

    def __init__(self, text: str, measure: Callable[[TextLine], float]) -> None:
        text, self._is_rtl = text.replace(_SOFT_HYPHEN, ""), is_right_to_left(text)
        breaks = {0, len(text), *line_break_boundaries(text)}
        breaks |= {match.start() for match in _BEFORE_LEADING_VOWEL.finditer(text)}
        ends = sorted(breaks - {match.start() for match in _WITHIN_WORD.finditer(text)})
        words = (list(grapheme_clusters(text[start:end])) for start, end in pairwise(ends))
        self._words = [part for word in words for part in (_divide(word) if len(word) > _MAX_WORD else ["".join(word)])]
        self._widths = [
            (measure(TextLine(word, self._is_rtl)), measure(TextLine(word.rstrip(), self._is_rtl)))
            for word in self._words
        ]

    def wrap(self, width: float) -> list[TextLine]:
        """Return the fewest lines of at most this width, of about equal lengths; a wider word gets its own line."""
        count = len(self._fill(width))
        narrower = (self._fill(width * step / 20) for step in range(10, 20))
        lines = next((lines for lines in narrower if len(lines) <= count), None) or self._fill(width)
        return [TextLine(line.rstrip(), self._is_rtl) for line in lines]

    def _fill(self, width: float) -> list[str]:
        lines, used = [""], 0.0
        for word, (with_spaces, without_spaces) in zip(self._words, self._widths, strict=True):
            if lines[-1] and used + without_spaces > width:
                lines, used = [*lines, ""], 0.0
            lines[-1] += word
            used += with_spaces
        return lines


def _divide(word: list[str]) -> list[str]:
    """Return the grapheme clusters of a word; its last two stay together, because the last may be a space."""
    return [*word[:-2], "".join(word[-2:])]
