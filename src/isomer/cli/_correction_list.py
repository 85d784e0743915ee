"""The corrections of a project as `isomer correct` prints them."""

from pathlib import Path
from typing import TYPE_CHECKING, Any

from isomer.options import VideoOptions

if TYPE_CHECKING:
    from isomer.objects.corrections import Correction


def list_corrections(path: Path, options: VideoOptions) -> list[dict[str, Any]]:
    """Return an entry for each correction of a project, as `--json` prints it."""
    from isomer.corrections.history import list_changed_frames
    from isomer.pipeline import open_project

    with open_project(path, options) as opened:
        results, size = opened.results, opened.project.size
        return [
            {
                "number": number,
                "marks": _describe_marks(correction, size),
                "changed": list_changed_frames(results, number),
            }
            for number, correction in enumerate(results.corrections, start=1)
        ]


def describe_entry(entry: dict[str, Any]) -> str:
    """Return an entry of `list_corrections` as one line."""
    runs = [str(first) if first == last else f"{first} to {last}" for first, last in entry["changed"]]
    is_single = len(runs) == 1 and runs[0].isdecimal()
    frames = f"frame{'s' * (not is_single)} {', '.join(runs)}" if runs else "no frame"
    return f"correction {entry['number']} ({entry['marks']}): {frames}"


def _describe_marks(correction: Correction, size: tuple[int, int]) -> str:
    """Return what a user has marked, much as they would type it."""
    marks = [f"add {_format_point(point, size)}" for point in correction.add]
    marks += [f"remove {_format_point(point, size)}" for point in correction.remove]
    if stroke := correction.brush:
        further_points = ",..." if len(stroke.points) > 1 else ""
        marks.append(f"{'erase' if stroke.erase else 'paint'} {_format_point(stroke.points[0], size)}{further_points}")
    marks += [name for name in ("box", "mask", "redraw") if getattr(correction, name)]
    details = [f"meaning {correction.meaning + 1}"] if correction.meaning else []
    limits = {"object": correction.object_id, "start": correction.start, "end": correction.end}
    details += [f"{name} {value}" for name, value in limits.items() if value is not None]
    details += ["for a cover"] if correction.for_cover else []
    return ", ".join([f"{mark}@{correction.frame}" for mark in marks] + details)


def _format_point(point: tuple[float, float], size: tuple[int, int]) -> str:
    return ",".join(str(min(int(fraction * side), side - 1)) for fraction, side in zip(point, size, strict=True))
