"""Server jobs of format 1, and their migration.

The folder of a job has

    maps.zip               probability maps, index and time of each frame
    objects-0.50.zip       objects at this threshold, created when they are first requested
    corrected-0.50-*.zip   maps and labels that corrections changed, and the objects after them

in the format of `isomer._legacy.archive`, which project files share, so that outputs are those of the command line.
Corrections are applied to the small frames of the preview: their cost does not depend on the size of the video.
"""

from __future__ import annotations

import json
import shutil
import zipfile
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer._legacy.archive import LIST, create_archive, open_stored_maps, read_objects, store_maps, store_objects
from isomer._legacy.corrections.cache import CorrectionCache
from isomer._legacy.corrections.shot_frames import ShotReader
from isomer._legacy.cuts import add_backward_flow
from isomer._legacy.frozen import probability_from_uint8
from isomer._legacy.migration import migrate
from isomer.media import Frame, FrameSource, SegmentedFrame
from isomer.objects.corrections import Correction
from isomer.objects.regions.video_tracker import VideoTracker
from isomer.objects.tracked_object import FrameTime, MapSequence
from isomer.objects.video_objects import VideoObjects
from isomer.results import Results
from isomer.results.job import job_results

CorrectionData = Mapping[str, Any]
"""A correction as `isomer.objects.corrections.Correction.from_dict` takes it."""


def migrate_job(
    folder: Path,
    source: FrameSource,
    preview_frames: Callable[[Collection[int]], Iterable[Frame]],
    corrections: Sequence[CorrectionData],
    threshold: float,
    report: Callable[[int, int], object] = lambda count, total: None,
) -> None:
    """Write the `Results` of a job, with one step per correction. They appear whole, and the old files stay."""
    target = job_results(folder)
    unfinished = target.with_suffix(".partial")
    try:
        with JobResults(folder, source, threshold, ShotReader(preview_frames), report) as old:
            parsed = [Correction.from_dict(dict(correction)) for correction in corrections]
            migrate(Results(unfinished, threshold), source, old.open_cache(), parsed)
        unfinished.rename(target)
    finally:
        shutil.rmtree(unfinished, ignore_errors=True)


@contextmanager
def store_job_maps(folder: Path) -> Iterator[Callable[[FrameTime, NDArray[np.uint8]], None]]:
    """Yield a function that stores the next frame's time and its probability map times 255, uint8 [h, w].

    The file, `maps.zip` in the folder of the job, appears when the context ends without an error.
    """
    frame_times: list[FrameTime] = []
    with create_archive(folder / "maps.zip") as archive:

        def store(frame_time: FrameTime, values: NDArray[np.uint8]) -> None:
            store_maps(archive, "maps", [(len(frame_times), values)])
            frame_times.append(frame_time)

        yield store
        archive.writestr(LIST, json.dumps([[frame.index, frame.time] for frame in frame_times]))


class JobResults:
    """Results of a job; a context manager, in which `maps` has the probability maps times 255, uint8 [h, w] each."""

    def __init__(
        self,
        folder: Path,
        source: FrameSource,
        threshold: float,
        shots: ShotReader,
        report: Callable[[int, int], object] = lambda count, total: None,
    ) -> None:
        self._folder, self._source, self._threshold = folder, source, threshold
        self._shots, self._report = shots, report

    def __enter__(self) -> JobResults:
        with ExitStack() as resources:
            archive = resources.enter_context(zipfile.ZipFile(self._folder / "maps.zip"))
            self.frame_times = [FrameTime(index, time) for index, time in json.loads(archive.read(LIST))]
            self.maps: MapSequence = open_stored_maps(archive, "maps", len(self.frame_times))
            self._resources = resources.pop_all()
        return self

    def __exit__(self, *error: Any) -> None:
        self._resources.__exit__(*error)

    def objects(self) -> VideoObjects:
        """Return the objects; the first call at a threshold tracks them, which reads all frames."""
        path = self._folder / f"objects-{self._threshold:.2f}.zip"
        if not path.exists():
            self._track_objects(path)
        archive = self._resources.enter_context(zipfile.ZipFile(path))
        labels = open_stored_maps(archive, "objects", len(self.frame_times))
        return VideoObjects(read_objects(archive), self.frame_times, labels)

    def open_cache(self) -> CorrectionCache:
        """Return what applies corrections to the maps."""
        prefix = self._folder / f"corrected-{self._threshold:.2f}"
        return CorrectionCache(prefix, self._shots, self.maps, self.objects(), self._threshold, self._report)

    def _track_objects(self, path: Path) -> None:
        frames = (
            SegmentedFrame.from_frame(frame, probability_from_uint8(values))
            for frame, values in zip(self._source, self.maps, strict=True)
        )
        with VideoTracker(self._threshold) as tracker:
            objects = tracker.track(add_backward_flow(frames))
            with create_archive(path) as archive:
                store_maps(archive, "objects", enumerate(objects.labels))
                store_objects(archive, objects.objects)
