"""Backgrounds as users type them."""

import re
from pathlib import Path

from isomer.options.colors import COLOR_PATTERN
from isomer.options.spelling import spell_words

EFFECTS = ("transparent", "original", "grayscale", "blur", "lens", "pixelate")
BUILT_IN_BACKGROUNDS = f"{'|'.join(EFFECTS)}|(blur|lens|pixelate):[0-9]{{1,4}}|{COLOR_PATTERN}"
"""Regular expression of the backgrounds that need no file."""


def is_file(background: str | Path) -> bool:
    """Whether a background is an image or a video."""
    return not re.fullmatch(BUILT_IN_BACKGROUNDS, str(background))


def find_effect(background: str | Path) -> str | None:
    """Return the name of a background that is neither a color nor a file, without its radius or size."""
    name = str(background).partition(":")[0]
    return name if name in EFFECTS and not is_file(background) else None


def spell_background(text: str) -> str:
    """Return a color or an effect in the manual's spelling. A file keeps its name, even if that is `Red`."""
    spelled = spell_words(text)
    is_misspelled = re.fullmatch(BUILT_IN_BACKGROUNDS, spelled) and not re.fullmatch(BUILT_IN_BACKGROUNDS, text)
    return spelled if is_misspelled and not Path(text).exists() else text
