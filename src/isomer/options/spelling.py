"""Numbers and words as people type them. Each kind has one rule, for the command, Python, batches and the server."""

import re

# Spellings of units, by `Option.unit`.
_UNITS = {" pixels": ("px", "pixels", "pixel"), " percent": ("%", "percent"), " seconds": ("s",)}
_THOUSANDS = r"[1-9]\d{0,2},\d{3}"  # 1,000 is one to some people and a thousand to others
_AMERICAN = {"grey": "gray", "centre": "center"}


def read_number(text: str, kind: type, unit: str = "") -> object:
    """Return a text as an int or a float, or unchanged if it is none.

    It may have a decimal comma, and its unit. A float without a unit may be in percent: `60%` is 0.6.
    """
    digits = text.strip().lower()
    for spelling in _UNITS.get(unit, ()):
        digits = digits.removesuffix(spelling).rstrip()
    if kind is float and not unit and digits.endswith("%"):
        digits = digits.removesuffix("%").rstrip() + "e-2"
    if re.fullmatch(_THOUSANDS, digits):
        return text
    try:
        return kind(digits.replace(",", "."))
    except ValueError:
        return text


def spell_words(text: str) -> str:
    """Return a text in the manual's spelling: ` Top Left` becomes `top-left`, and `Grey: 4px` becomes `gray:4`."""
    text = text.strip().lower()
    for british, american in _AMERICAN.items():
        text = text.replace(british, american)
    text = re.sub(r"(?<=\d)\s*(px|pixels?|fps)\b", "", text)
    text = re.sub(r"\s*:\s*", ":", text)
    return re.sub(r"(?<=[a-z])[\s_]+(?=[a-z])", "-", text)
