"""Task of the worker process that writes the results of finished jobs."""

from __future__ import annotations

import base64
import errno
import json
import os
import shutil
import tempfile
import warnings
import zipfile
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer._legacy.jobs import CorrectionData, JobResults
from isomer._legacy.migration import migrate
from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS, Frame, FrameSource, RenderOptions, open_output
from isomer.media.images.files import encode_image
from isomer.media.reading.sampling import SampledFrames
from isomer.media.writing.stream import write_frames
from isomer.objects.contact_sheet import thumbnails
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import EditedMaps, MapSequence
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.pipeline import read_results
from isomer.results import Results
from isomer.results.project import SUFFIX, default_project_path, save_project
from isomer.serve.jobs import SCRATCH
from isomer.serve.options import Limits
from isomer.serve.preview import Preview, render_preview, stack_with_map
from isomer.serve.source import open_upload, read_crop, shorten_paths
from isomer.serve.worker_process import Report
from isomer.spool import probability_from_uint8, probability_to_uint8

PREVIEW, FRAME, OBJECTS, PROJECT = "preview", "frame", "objects", "project"
"""Kinds of results that are not in `isomer.media.OUTPUT_FORMATS`."""

_open_preview = lru_cache(maxsize=1)(Preview)  # mostly the next correction is of the same job


@dataclass(frozen=True)
class ResultRequest:
    """A result that a client requests."""

    kind: str  # key of `isomer.media.OUTPUT_FORMATS`, or one of the kinds above
    options: VideoOptions
    corrections: Sequence[CorrectionData]
    name: str  # name of the video for display
    frame: int | None = None  # index of the frame, for the kind `FRAME`


def write_result(
    folder: Path, request: ResultRequest, path: Path, limits: Limits, max_bytes: int, report: Report
) -> None:
    """Write a result of a job; one that is a folder becomes a zip."""
    options = replace(request.options, crop=read_crop(folder))
    request = replace(request, options=options)
    with (
        shorten_paths(folder),
        tempfile.TemporaryDirectory(dir=folder, prefix=SCRATCH) as scratch,
        warnings.catch_warnings(),
    ):
        warnings.simplefilter("ignore")  # the job has the warnings of its segmentation
        source = open_upload(folder, limits, audio=options.audio, image16=_needs_image16(request.kind))
        frame_bytes = count_pixel_bytes(request.kind) * source.size[0] * source.size[1]
        folder_bytes = 2 * folder.stat().st_size  # the two folders that lead to `path` take space too
        quota = _FolderQuota(Path(scratch), max_bytes - folder_bytes, frame_bytes)
        preview = _open_preview(folder / "preview.mp4")
        with JobResults(folder, source, options.threshold, preview.shots, report) as results:
            writer = _ResultWriter(request, source, results, preview, Path(scratch) / path.name)
            if request.kind in OUTPUT_FORMATS:
                writer.write_output(quota, report)
            elif request.kind == PREVIEW:
                writer.write_preview(report)
            else:
                {FRAME: writer.write_frame, OBJECTS: writer.write_objects, PROJECT: writer.write_project}[
                    request.kind
                ]()
        quota.check()  # encoders write their last frames at the end
        path.parent.mkdir(parents=True, exist_ok=True)
        writer.path.replace(path)


def count_pixel_bytes(kind: str) -> int:
    """Return the size of an uncompressed pixel of a result in bytes: red, green, blue and alpha."""
    return 8 if _needs_image16(kind) else 4


def _needs_image16(kind: str) -> bool:
    return kind in OUTPUT_FORMATS and OUTPUT_FORMATS[kind].needs_image16


@dataclass(frozen=True)
class _ResultWriter:
    """Writes one result to `path`."""

    request: ResultRequest
    source: FrameSource
    results: JobResults
    preview: Preview
    path: Path

    def write_output(self, quota: _FolderQuota, report: Report) -> None:
        """Write an output format."""
        options = self.request.options

        def read_frames() -> Iterator[Frame]:
            for position, frame in enumerate(self.source):
                if position:
                    quota.add_frame()
                    report(position, self.source.count)
                yield frame

        output = OUTPUT_FORMATS[self.request.kind]
        target = self.path.with_name("images") if output.is_folder else self.path
        with (
            self._migrate() as results,
            open_output(output, target, self.source, RenderOptions.from_options(options, self.source)) as writer,
        ):
            write_frames(read_results(read_frames(), results, options), [writer])
        if output.is_folder:
            _move_to_zip(sorted(target.iterdir()), self.path)

    def write_objects(self) -> None:
        """Write the list of the objects as JSON, each with a thumbnail."""
        _, objects = self.results.corrected(self.request.corrections)
        images = thumbnails(objects, self.preview.frames({obj.best_frame for obj in objects.objects}))
        listed = []
        for obj in objects.objects:
            image = base64.b64encode(encode_image(images[obj.id], ".jpg")).decode()
            listed.append(obj.to_dict() | {"thumbnail": f"data:image/jpeg;base64,{image}"})
        self.path.write_text(json.dumps({"objects": listed}), encoding="utf-8")

    def write_preview(self, report: Report) -> None:
        """Write the preview with the corrections, the selected objects and the requested edges."""
        options, original = self.request.options, self.results.maps
        maps, objects = self._correct()
        selected = objects.select(options.keep, options.drop) if objects else None
        get_map = partial(_select, maps, objects, selected)
        changed: Collection[int] = range(len(original))
        if options.edges == VideoOptions.edges:  # those of the stored preview
            if selected is None:
                changed = maps.edited if isinstance(maps, EditedMaps) else ()
            changed = {position for position in changed if not np.array_equal(original[position], get_map(position))}
        self.preview.write_changed(self.path, self.source, changed, get_map, options.edges, report)

    def write_frame(self) -> None:
        """Write one picture of the preview."""
        options, position = self.request.options, self.request.frame or 0
        if not self.request.corrections:  # so that the first one need not wait for that
            self.preview.shots.read(self.results.frame_times, {position})
        maps, objects = self._correct()
        selected = objects.select(options.keep, options.drop) if objects else None
        [frame] = self.preview.frames({position})
        segmented = render_preview(frame, self.source, _select(maps, objects, selected, position), options.edges)
        self.path.write_bytes(encode_image(stack_with_map(segmented, self.source), self.path.suffix))

    def write_project(self) -> None:
        """Write a zip with the two files of a project."""
        if self.source.path.is_dir():
            raise InputError("project: needs a video, but the job has images; submit a video")
        if isinstance(self.source, SampledFrames):
            raise InputError("project: needs a whole video, but the job has a part of one; submit the whole video")
        request = self.request
        project = self.path.with_name((Path(request.name).stem or "video") + SUFFIX)
        with self._migrate() as results:
            save_project(project, results, self.source, request.options, request.name)
        _move_to_zip([project, default_project_path(project)], self.path)

    def _migrate(self) -> Results:
        results = Results(threshold=self.request.options.threshold)
        corrections = [Correction.from_dict(dict(correction)) for correction in self.request.corrections]
        migrate(results, self.source, self.results.open_cache(), corrections)
        return results

    def _correct(self) -> tuple[MapSequence, VideoObjects | None]:
        """Return the maps with the corrections of the job, and the objects if the result needs them."""
        if self.request.corrections:
            return self.results.corrected(self.request.corrections, self.request.frame)
        return self.results.maps, self.results.objects() if self.request.options.needs_tracking else None


def _select(
    maps: MapSequence, objects: VideoObjects | None, selected: set[int] | None, position: int
) -> NDArray[np.uint8]:
    """Return the map of a frame with the selected objects only."""
    if objects is None or selected is None:
        return maps[position]
    return probability_to_uint8(objects.remove_unselected(position, probability_from_uint8(maps[position]), selected))


class _FolderQuota:
    """Maximum size of a folder; measuring takes time, so this is done only when the folder may be full."""

    def __init__(self, folder: Path, max_bytes: int, frame_bytes: int) -> None:
        self._folder = folder
        self._max_bytes = self._free = max_bytes
        self._frame_bytes = frame_bytes

    def add_frame(self) -> None:
        """Count a frame that was written; see `check`."""
        self._free -= self._frame_bytes
        if self._free < 0:
            self.check()

    def check(self) -> None:
        """Measure the folder."""
        self._free = self._max_bytes - sum(file.stat().st_size for file in self._folder.rglob("*") if file.is_file())
        if self._free < 0:
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))


def _move_to_zip(files: Sequence[Path], path: Path) -> None:
    """Move files into a zip without compression, because they are compressed already."""
    with zipfile.ZipFile(path, "w", zipfile.ZIP_STORED) as archive:
        for file in files:
            # `ZipInfo` has a fixed date, so that the same masks give the same bytes.
            with archive.open(zipfile.ZipInfo(file.name), "w") as entry, file.open("rb") as content:
                shutil.copyfileobj(content, entry)
            file.unlink()  # saves the disk space of a second copy
