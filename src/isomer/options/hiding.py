"""Whether an output hides objects, and which. Every way to an output asks `find_hiding`, by `VideoOptions.hiding`."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from isomer.options.layer_options import LayerOptions
from isomer.options.object_selector import list_names, parse_selector
from isomer.options.option_group import is_given

COMPOSITE_FORMATS = frozenset({"composite", "composites", "hevc"})
"""The output formats that show a background."""

_NO_COVERS = "original", "grayscale", "transparent"  # backgrounds that put nothing in the place of an object


@dataclass(frozen=True)
class Hiding:
    """What the composites of a run hide.

    Attributes:
        names: Names of which every object is hidden, so the detector has to search all of each frame for them. Empty
            if only the main object is hidden, or single ones that the user has chosen.
        has_ids: Whether IDs select objects. They are those of a run that hides nothing, as `isomer objects` lists them.
    """

    names: frozenset[str]
    has_ids: bool


def find_hiding(
    layers: LayerOptions,
    background: str | Path,
    formats: Sequence[str],
    keep: Sequence[str | int],
    drop: Sequence[str | int],
) -> Hiding | None:
    """Return what some options hide; None unless an effect, a color, an image or a video replaces the objects."""
    if is_given(background):
        has_cover = background not in _NO_COVERS
    else:  # the default is a color, except under a title or a logo, where it is the frame itself
        has_cover = not layers.has_layer_behind and not COMPOSITE_FORMATS.isdisjoint(formats)
    if not (layers.invert and has_cover):
        return None
    hidden = keep or (["all"] if drop else [])
    names = list_names("person" if selector == "all" else selector for selector in hidden)
    has_ids = any(isinstance(parse_selector(str(selector)), int) for selector in (*keep, *drop))
    return Hiding(frozenset(names), has_ids)
