"""Find the shots in which a user should check who is who."""

from collections.abc import Iterable, Sequence

from isomer.objects.tracked_object import TrackedObject
from isomer.options import VideoOptions
from isomer.storage import Results

_MAX_NAMED = 8  # shots that a message names


def find_unsure_shots(results: Results, options: VideoOptions, selected: set[int]) -> list[range]:
    """Return the shots in which a hidden object resembles one to show, or that lack all objects to keep."""
    objects = results.objects
    if options.hiding and options.drop:
        alike = objects.add_alike({obj.id for obj in objects.objects} - selected) & selected
        return [shot for shot in results.shots if _shows(results, shot, alike)]
    has_searched_names = results.search is not None and results.search.searched_names
    if not (options.keep and selected and results.cuts) or "all" in options.keep or has_searched_names:
        return []
    return [shot for shot in results.shots if not _shows(results, shot, selected)]


def describe_unsure_shots(results: Results, options: VideoOptions, shots: Sequence[range]) -> str:
    """Return what a user should do about the result of `find_unsure_shots`."""
    spans = [f"{results.frame_times[shot[0]].index}-{results.frame_times[shot[-1]].index}" for shot in shots]
    rest = f" and {len(spans) - _MAX_NAMED} later shots" * (len(spans) > _MAX_NAMED)
    frames = f"frames {', '.join(spans[:_MAX_NAMED])}{rest}"
    if options.hiding and options.drop:
        return f"{frames}: somebody is hidden who may be one that you want to show; if so, add a point there to drop"
    return f"{frames}: the chosen object was not found; if it is there, give keep a point there too"


def _shows(results: Results, shot: range, ids: set[int]) -> bool:
    start, end = (results.frame_times[shot[n]].index for n in (0, -1))
    objects: Iterable[TrackedObject] = (obj for obj in results.objects.objects if obj.id in ids)
    return any(first <= end and start <= last for obj in objects for first, last in obj.spans)
