"""Jobs of format 1, which stored corrections but not their masks. Only they need the many modules of `_legacy`."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Collection, Iterable
from pathlib import Path
from typing import Any

from isomer.media import Frame, FrameSource
from isomer.media.images.files import read_gray
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime
from isomer.results import Results
from isomer.serve.jobs import RECORD, read_job
from isomer.serve.options import Limits
from isomer.serve.preview import Preview

_OLD_RECORD = "job-format-1.json"


def migrate_results(
    folder: Path, source: FrameSource, corrections: list[dict[str, Any]], threshold: float, limits: Limits
) -> None:
    """Write the results of a job of format 1; its files stay."""
    from isomer._legacy.jobs import migrate_job, store_job_maps

    shutil.copyfile(folder / RECORD, folder / _OLD_RECORD)  # the next change replaces the record
    if not (folder / "maps.zip").exists():  # the first release stored images
        with store_job_maps(folder) as store_map:
            for frame in source:
                values = read_gray(folder / "probabilities" / f"{frame.name}.png", limits.pixels)
                store_map(FrameTime(frame.index, frame.time), values)
    migrate_job(folder, source, _read_old_preview(folder), corrections, threshold)


def at_threshold(folder: Path, source: FrameSource, results: Results, threshold: float) -> Results:
    """Return the results for a threshold. Corrections of format 1 depend on it; if all are such, they are replayed."""
    if threshold == results.threshold or not (results.corrections and (folder / _OLD_RECORD).exists()):
        return results
    stored = read_job(folder / _OLD_RECORD).corrections[: len(results.corrections)]
    corrections = [Correction.from_dict(correction) for correction in stored]
    if [old.to_dict() for old in corrections] != [present.to_dict() for present in results.corrections]:
        return results
    from isomer._legacy.jobs import replay_job

    other = Results(threshold=threshold)
    replay_job(other, folder, source, _read_old_preview(folder), corrections)
    return other


def _read_old_preview(folder: Path) -> Callable[[Collection[int]], Iterable[Frame]]:
    """Return a reader of the frames on which the corrections were computed."""
    return lambda positions: Preview(folder / "preview.mp4").frames(positions)
