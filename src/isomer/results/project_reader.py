"""Read the results of a project."""

from __future__ import annotations

import zipfile
import zlib
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from itertools import islice
from pathlib import Path
from typing import Any

from isomer.errors import ArgumentError, InputError, reason
from isomer.media import Frame, open_frames
from isomer.media.reading.sampling import SampledFrames
from isomer.objects.shot_frames import ShotReader
from isomer.objects.tracked_object import MapSequence
from isomer.objects.video_objects import VideoObjects
from isomer.option_group import get_options
from isomer.options import SegmenterOptions, VideoOptions
from isomer.progress import Progress
from isomer.results.archive import open_stored_maps
from isomer.results.corrected import CorrectionCache
from isomer.results.project import Project, default_project_path, read_project
from isomer.results.project_writer import fingerprint

# These options do not change the stored results: they choose the hardware, or edges, which are refined again.
_CHANGEABLE = ("backend", "device", "batch", "ahead", "edges")
FIXED_OPTIONS = (*(name for name in get_options(SegmenterOptions) if name not in _CHANGEABLE), "stride", "start", "end")


class ProjectReader:
    """A project with its video and its results; a context manager.

    Raises:
        InputError: A file is missing or invalid, the video is not that of the project, or an option would change the
            stored results.
    """

    def __init__(self, path: str | Path, options: VideoOptions, *, deep: bool = False) -> None:
        self._path = Path(path)
        self.project = read_project(path)
        refuse_other_results(options, self.project, FIXED_OPTIONS)
        video = self._path.parent / self.project.video
        source = open_frames(video, options.max_pixels, fps=options.fps, audio=options.audio, deep=deep)
        if source.size != self.project.size or fingerprint(video) != self.project.sample:
            raise InputError(f"{video}: not the video of this project; restore the original file")
        stored = self.project.options
        self.source = SampledFrames(source, stored.stride, stored.start, stored.end)
        self._resources = ExitStack()

    def __enter__(self) -> ProjectReader:
        path = default_project_path(self._path)
        try:
            self._archive = archive = self._resources.enter_context(zipfile.ZipFile(path))
        except (OSError, zipfile.BadZipFile) as error:
            raise InputError(f"{path}: cannot be read ({reason(error)}); create the project again") from error
        frame_times = self.project.frame_times
        self._maps = open_stored_maps(archive, "maps", len(frame_times))
        labels = open_stored_maps(archive, "objects", len(frame_times))
        self._checksum = zlib.crc32(str([self.project.sample, *(entry.CRC for entry in archive.infolist())]).encode())
        self.objects = self._objects = VideoObjects(self.project.objects, frame_times, labels)
        return self

    def __exit__(self, *error: Any) -> None:
        self._resources.close()

    def maps(self, *, progress: bool = False) -> MapSequence:
        """Return the probability maps times 255, with corrections, and apply these to `objects`.

        `progress` shows that of shots that are redrawn on standard error.
        """
        project, threshold = self.project, self.project.options.threshold
        prefix = self._path.with_suffix(".cache") / f"{self._checksum:08x}-{threshold}"
        reader = ShotReader(lambda positions: islice(self.frames(), max(positions, default=-1) + 1))
        is_slow = any(correction.redraw for correction in project.corrections)
        with Progress(None, "key frame", shown=progress and is_slow) as bar:
            cache = CorrectionCache(prefix, reader, self._maps, self._objects, threshold, bar.report, self._archive)
            maps, self.objects = cache.apply(project.corrections)
        return maps

    def frames(self) -> Iterator[Frame]:
        """Yield the segmented frames."""
        expected, count = len(self.project.frame_times), 0
        for count, frame in enumerate(self.source, start=1):
            if count <= expected:
                yield frame
        if count != expected:
            raise InputError(
                f"{self.source.path}: has {count} frames, but {self._path.name} has {expected}; restore the original "
                "file or create the project again"
            )


def refuse_other_results(options: VideoOptions, project: Project, names: Sequence[str]) -> None:
    """Raise an error if an option of these names has neither its default nor the value of the project."""
    values, defaults, stored = (group.as_dict(VideoOptions) for group in (options, VideoOptions(), project.options))
    for name in names:
        if values[name] not in (defaults[name], stored[name]):
            raise ArgumentError(name, values[name], "cannot change in a project file; leave it out")
