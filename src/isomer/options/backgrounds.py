"""Backgrounds as users type them."""

import re
from pathlib import Path

from isomer.options.colors import COLOR_PATTERN
from isomer.options.spelling import spell_words

EFFECTS = ("transparent", "original", "grayscale", "blur", "pixelate")
BUILT_IN_BACKGROUNDS = f"{'|'.join(EFFECTS)}|(blur|pixelate):[0-9]{{1,4}}|{COLOR_PATTERN}"
"""Regular expression of the backgrounds that need no file."""


def spell_background(text: str) -> str:
    """Return a color or an effect in the manual's spelling. A file keeps its name, even if that is `Red`."""
    spelled = spell_words(text)
    is_misspelled = re.fullmatch(BUILT_IN_BACKGROUNDS, spelled) and not re.fullmatch(BUILT_IN_BACKGROUNDS, text)
    return spelled if is_misspelled and not Path(text).exists() else text
