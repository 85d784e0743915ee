"""The order of text that mixes writing directions, by Unicode's bidirectional algorithm (UAX #9).

The marks U+200E, U+200F and U+061C count. Embeddings, overrides and isolates, which no keyboard has, are ignored.

HarfBuzz needs the level of each character. Of `python-bidi`, the compiled part returns only reordered text, and the
part in Python pairs no brackets: within Hebrew, it turns "abc (d)" into "(abc (d".
"""

import unicodedata
from collections.abc import Iterator, Sequence
from itertools import groupby

_IGNORED = {"BN", "LRE", "RLE", "LRO", "RLO", "PDF", "LRI", "RLI", "FSI", "PDI"}
_STRONG = {"L": "L", "R": "R", "EN": "R", "AN": "R"}  # the direction that a class gives to its neutral neighbors


def is_right_to_left(paragraph: str) -> bool:
    """Return whether the first letter of a paragraph is written from right to left."""
    return next((kind for kind in map(unicodedata.bidirectional, paragraph) if kind in ("L", "R", "AL")), "L") != "L"


def find_levels(text: str, is_rtl: bool) -> list[int]:
    """Return the embedding level of each character; those with an odd one run from right to left."""
    base = "R" if is_rtl else "L"
    kinds = _resolve_weak([unicodedata.bidirectional(character) or "L" for character in text], base)
    for start, end in sorted(_pair_brackets(text)):  # rule N0
        inside = {_STRONG.get(kind) for kind in kinds[start + 1 : end]} - {None}
        before = next((_STRONG[kind] for kind in reversed(kinds[:start]) if kind in _STRONG), base)
        if inside:
            kinds[start] = kinds[end] = base if base in inside else before
    for start, end in _find_spans([kind not in _STRONG for kind in kinds]):  # N1 and N2
        before, after = (_STRONG[kinds[index]] if 0 <= index < len(kinds) else base for index in (start - 1, end))
        kinds[start:end] = [before if before == after else base] * (end - start)
    return [1 if kind == "R" else 0 if kind == base else 2 for kind in kinds]


def order_visually(levels: Sequence[int]) -> list[int]:
    """Return the positions of items with these levels, from left to right."""
    order = list(range(len(levels)))
    for lowest in 2, 1:
        for start, end in _find_spans([level >= lowest for level in levels]):
            order[start:end] = order[start:end][::-1]
    return order


def _resolve_weak(kinds: list[str], base: str) -> list[str]:
    """Return the classes of characters after the rules W1 to W7, which are about marks and numbers."""
    letter, letters = base, []
    for index, kind in enumerate(kinds):
        if kind == "NSM" or kind in _IGNORED:
            kinds[index] = kinds[index - 1] if index else base
        else:
            letter = kind if kind in ("L", "R", "AL") else letter
            kinds[index] = "AN" if (kind, letter) == ("EN", "AL") else "R" if kind == "AL" else kind
        letters.append(letter)
    for index in range(1, len(kinds) - 1):
        if " ".join(kinds[index - 1 : index + 2]) in ("EN ES EN", "EN CS EN", "AN CS AN"):
            kinds[index] = kinds[index - 1]
    for start, end in _find_spans([kind == "ET" for kind in kinds]):
        if "EN" in kinds[max(start - 1, 0) : end + 1]:
            kinds[start:end] = ["EN"] * (end - start)
    return ["L" if (kind, letter) == ("EN", "L") else kind for kind, letter in zip(kinds, letters, strict=True)]


def _pair_brackets(text: str) -> Iterator[tuple[int, int]]:
    """Yield the positions of the opening and the closing bracket of each pair."""
    opened: list[tuple[str, int]] = []
    for index, character in enumerate(text):
        kind = unicodedata.category(character) if unicodedata.mirrored(character) else ""
        name = unicodedata.name(character, "").replace("LEFT", "RIGHT")
        if kind == "Ps":
            opened.append((name, index))
        elif kind == "Pe" and (depths := [depth for depth, (other, _) in enumerate(opened) if other == name]):
            yield opened[depths[-1]][1], index
            del opened[depths[-1] :]


def _find_spans(flags: Sequence[bool]) -> Iterator[tuple[int, int]]:
    """Yield the start and the end of each unbroken sequence of true flags."""
    start = 0
    for flag, group in groupby(flags):
        end = start + len(list(group))
        if flag:
            yield start, end
        start = end
