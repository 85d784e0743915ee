"""Whether an output hides objects, and which. Every way to an output asks `find_hiding`, by `VideoOptions.hiding`.

For a cover, a missed pixel is worse than a wrong one. So there is one policy for all that is hidden, in any quality:

- Its masks are *drawn for hiding* (`MapTask.is_for_hiding`): by the tracker, with many key frames that keep all that
  any network shows (`isomer.tracking.rules`), and without the guesses of bars and of a screen. Masks that were drawn
  for a cutout get a second run of that kind, the *search*; see `isomer.pipeline.hiding`.
- No frame is written before all are tracked, so that each shot is judged as a whole, also in a pipe.
- Nothing is written if the main object or a chosen one is not found.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from isomer.options.layer_options import LayerOptions
from isomer.options.object_selector import FramePoint, ObjectName, list_names, parse_selector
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
        is_everybody: Whether all people are hidden, apart from those that the user has exempted.
        has_ids: Whether IDs or words such as `largest` select objects. These are the objects of a run that hides
            nothing, as `isomer objects` lists them.
    """

    names: frozenset[str]
    is_everybody: bool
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
    has_ids = any(map(_stands_for_id, (*keep, *drop)))
    return Hiding(frozenset(names), "all" in hidden, has_ids)


def _stands_for_id(selector: str | int) -> bool:
    return selector != "all" and not isinstance(parse_selector(str(selector)), FramePoint | ObjectName)
