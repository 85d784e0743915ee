"""Task of the worker process that writes the results of finished jobs."""

import errno
import json
import os
import shutil
import tempfile
import zipfile
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass, replace
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import Any

import numpy as np

from isomer.masks import window_fractions
from isomer.media import OUTPUT_FORMATS, FrameSource, SegmentedFrame
from isomer.media.bars import has_blurred_bars
from isomer.media.drawing.cover import NeighborCover
from isomer.media.frame import read_frames
from isomer.media.images.files import encode_image
from isomer.media.labels import MAX_ID, resize_labels
from isomer.media.writing.still import find_formats
from isomer.objects.contact_sheet import thumbnails
from isomer.objects.geometry import box_around, depth_in
from isomer.objects.tracked_object import TrackedObject
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.pipeline import read_results, select_maps
from isomer.pipeline.hiding.objects import HiddenObjects
from isomer.pipeline.outputs import SegmentedFrames
from isomer.pipeline.sheets.changes import draw_correction_sheet
from isomer.pipeline.titles import fix_title
from isomer.pipeline.viewports import plan_viewports
from isomer.pipeline.writing import write_results
from isomer.serve.errors import OutdatedError
from isomer.serve.jobs import SCRATCH
from isomer.serve.options import Limits
from isomer.serve.workers.frame_tasks import to_data_url
from isomer.serve.workers.preview import open_preview, write_preview
from isomer.serve.workers.projects import export_project
from isomer.serve.workers.search import needs_search, open_results, store_search
from isomer.serve.workers.source import open_upload, read_crop
from isomer.serve.workers.worker_process import Report
from isomer.storage import Results
from isomer.storage.project import SUFFIX, default_project_path
from isomer.system.files import discard, retry_while_open

PREVIEW, OBJECTS, TIMELINE, PROJECT, SHEET = "preview", "objects", "timeline", "project", "sheet"
"""Kinds of results that are not in `isomer.media.OUTPUT_FORMATS`."""
_BOX_SHAPE = 512, 512  # of the mask in which the box of all objects is found


@dataclass(frozen=True)
class ResultRequest:
    """A result that a client requests."""

    kind: str  # key of `isomer.media.OUTPUT_FORMATS`, or one of the kinds above
    options: VideoOptions
    step: int  # number of corrections that it includes
    name: str  # name of the video for display


def write_result(
    folder: Path, request: ResultRequest, path: Path, limits: Limits, max_bytes: int, report: Report
) -> None:
    """Write a result of a job; one that is a folder becomes a zip."""
    options = replace(request.options, crop=read_crop(folder))
    if needs_search(folder, options):
        store_search(folder, options, limits)
    with tempfile.TemporaryDirectory(dir=folder, prefix=SCRATCH, ignore_cleanup_errors=True) as scratch:
        source = open_upload(folder, limits, audio=options.audio, image16=_needs_image16(request.kind))
        frame_bytes = count_pixel_bytes(request.kind) * source.size[0] * source.size[1]
        folder_bytes = 2 * folder.stat().st_size  # the two folders that lead to `path` take space too
        quota = _FolderQuota(Path(scratch), max_bytes - folder_bytes, frame_bytes)
        results = open_results(folder, options).at_step(request.step)
        if len(results.corrections) != request.step or not all(step.is_complete for step in results.steps):
            raise OutdatedError
        written = Path(scratch) / path.name
        if request.kind in OUTPUT_FORMATS:
            _write_output(written, source, results, options, partial(_read_and_count, quota, report))
        elif request.kind == PREVIEW:
            write_preview(written, folder, source, results, options, report)
        elif request.kind == OBJECTS:
            written.write_text(json.dumps({"objects": _list_objects(folder, results, options)}), encoding="utf-8")
        elif request.kind == TIMELINE:
            timeline = _describe_timeline(source, results, options)
            written.write_text(json.dumps(timeline), encoding="utf-8")
        elif request.kind == SHEET:
            written.write_bytes(encode_image(draw_correction_sheet(source, results, options)))
        else:
            project = written.with_name((Path(request.name).stem or "video") + SUFFIX)
            export_project(project, folder, results, options, limits, request.name)
            _move_to_zip([project, default_project_path(project)], written)
        quota.check()  # encoders write their last frames at the end
        path.parent.mkdir(parents=True, exist_ok=True)
        retry_while_open(lambda: written.replace(path))


def count_pixel_bytes(kind: str) -> int:
    """Return the size of an uncompressed pixel of a result in bytes: red, green, blue and alpha."""
    return 8 if _needs_image16(kind) else 4


def _needs_image16(kind: str) -> bool:
    return kind in OUTPUT_FORMATS and OUTPUT_FORMATS[kind].needs_image16


def _read_and_count(
    quota: _FolderQuota, report: Report, source: FrameSource, *arguments: Any, positions: range | None
) -> SegmentedFrames:
    """Yield the frames of `read_results`, and count those that have been written."""
    with closing(read_results(source, *arguments, keeps_network=True, positions=positions)) as frames:
        for position, frame in enumerate(frames):
            if position:
                quota.add_frame()
                report(position, source.count)
            yield frame


def _write_output(
    path: Path, source: FrameSource, results: Results, options: VideoOptions, read: Callable[..., SegmentedFrames]
) -> None:
    [output] = find_formats(options).values()
    target = path.with_name("images") if output.is_folder else path
    write_results(source, results, fix_title(source, results, options), [(output, target)], source, read=read)
    if output.is_folder:
        _move_to_zip(sorted(target.iterdir()), path)


def _list_objects(folder: Path, results: Results, options: VideoOptions) -> list[dict[str, object]]:
    """Return the objects, then the others that options hide, as `isomer.serve.routes.result_routes.ListedObject`."""
    listed = _describe_objects(folder, results, results.objects.objects)
    if (search := results.search) is None:
        return listed
    others = HiddenObjects(results, options).list_unlisted()
    for obj, description in zip(others, _describe_objects(folder, search, others), strict=True):
        own_values = {"number": MAX_ID + obj.id, "holder": None, "probably": None, "is_shown": False}
        listed.append(description | own_values | {"point": _find_point(obj, search)})
    return listed


def _describe_objects(folder: Path, results: Results, objects: Sequence[TrackedObject]) -> list[dict[str, object]]:
    frames = open_preview(folder).frames({obj.best_frame for obj in objects})
    images = thumbnails(VideoObjects(objects, results.frame_times, results.labels), frames)
    return [
        obj.to_dict() | {"is_shown": _is_shown(obj, results), "thumbnail": to_data_url(images[obj.id])}
        for obj in objects
    ]


def _find_point(obj: TrackedObject, results: Results) -> str:
    """Return the innermost point of an object in its best frame, as a value of `keep` or `drop`."""
    mask = results.labels[obj.best_frame] == obj.id
    row, column = np.unravel_index(depth_in(mask).argmax(), mask.shape)
    return f"{(column + 0.5) / mask.shape[1]:.4f},{(row + 0.5) / mask.shape[0]:.4f}@{obj.best_frame}"


def _is_shown(obj: TrackedObject, results: Results) -> bool:
    """Return whether most of an object is in the masks without a selection, in its best frame."""
    values = results.main_maps[obj.best_frame]
    inside = values[resize_labels(results.labels[obj.best_frame], values.shape) == obj.id]
    return bool(2 * (inside >= 255 * results.threshold).sum() > inside.size)


def _describe_timeline(source: FrameSource, results: Results, options: VideoOptions) -> dict[str, object]:
    """Return the timeline as `isomer.serve.routes.result_routes.Timeline`."""
    maps = select_maps(results, options)
    cover, empty, union = NeighborCover(0.5), [], np.zeros(_BOX_SHAPE, bool)
    boxes, layers = [], [results] if results.search is None else [results, results.search]
    shape = results.labels[0].shape  # those of the maps differ
    for position, values in enumerate(maps):
        mask = values >= 255 * results.threshold
        if not any(resize_labels(layer.labels[position], mask.shape)[mask].any() for layer in layers):  # only specks
            empty.append(position)
        boxes.append(box_around(mask) if mask.any() else None)
        union |= resize_labels(mask.view(np.uint8), _BOX_SHAPE) > 0
        frame = SegmentedFrame.from_mask(position, "", 0.0, resize_labels(mask.view(np.uint8), shape))
        cover.add(frame.replace(starts_shot=position in results.cuts))
    deque(cover.flush(), maxlen=0)
    viewports = plan_viewports(source, results, options, results.shots if options.aspect else [])
    return {
        "cuts": results.cuts,
        "empty": empty,
        "to_check": cover.frames_to_check,
        "box": box_around(union if union.any() else ~union),
        "boxes": boxes,
        "pictures": [picture and window_fractions(picture, source.size) for picture in results.pictures],
        "blurred": list(_find_blurred_bars(source, results)),
        "viewports": [window_fractions(viewport, source.size) for viewport in viewports.values()],
    }


def _find_blurred_bars(source: FrameSource, results: Results) -> Iterator[int]:
    """Yield the positions of the frames with blurred bars. To save time, one frame stands for its shot."""
    for start, stop in pairwise([0, *results.cuts, len(results)]):  # bars change only at cuts
        middle = (start + stop) // 2
        if picture := results.pictures[middle]:
            [frame] = read_frames(source, middle, middle + 1)
            if has_blurred_bars(frame.replace(picture=picture)):
                yield from range(start, stop)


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
            discard(file)  # saves the disk space of a second copy
