"""Convert projects and jobs of format 1, which versions before 0.3.0 stored, into `Results`. Their files stay.

Format 1 keeps its arrays in zips, as `maps/00000.png` and `objects/00000.png`, and lists its corrections beside them:

    clip.isomer.zip        maps and labels of a project; one from the server also contains a `corrected-*.zip`
    clip.isomer.cache/     zips of the frames that its corrections have changed, and the converted results
    maps.zip               maps of a job, with the times of its frames; the oldest jobs have `probabilities/` instead
    objects-0.50.zip       labels and objects of a job at a threshold, if a client has asked for them
    corrected-0.50-*.zip   frames that its corrections have changed

Not every correction has its masks stored. The tracker applies those again that have none.
"""

import hashlib
import io
import json
import shutil
import zipfile
import zlib
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from itertools import count, product
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer.corrections.history import begin_step, commit_steps
from isomer.errors import InputError, reason
from isomer.flow.cuts import find_cuts
from isomer.media import FrameSource
from isomer.media.images.files import decode_gray, read_gray
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime, LazyMaps, MapSequence, TrackedObject
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.pipeline.store import finish_tracking, identify_objects, open_session
from isomer.storage import Results
from isomer.storage.job import job_results
from isomer.storage.project import SUFFIX, Project, default_project_path
from isomer.storage.result_files import DAMAGE, check_sizes
from isomer.system.files import FileTransaction, atomic_path, report_write_errors
from isomer.system.zips import open_zip

_LIST = "list.json"  # entry of a job's zip with the times of the frames, or with the objects

type _ReadCorrected = Callable[[str], bytes]
"""Returns the zip of corrected frames that has a digest in its name; raises one of `DAMAGE` if there is none."""


def migrate_project(path: Path, project: Project, frames: FrameSource, options: VideoOptions) -> Results:
    """Return the results of a project of format 1, with all its corrections. Its cache keeps them for the next run."""
    threshold, cache = project.options.threshold, path.with_suffix(".cache")
    with _open_zip(default_project_path(path)) as archive:
        checksum = zlib.crc32(str([project.sample, *(entry.CRC for entry in archive.infolist())]).encode())
        prefix = f"{checksum:08x}-{threshold}"
        if converted := _find_converted(cache.glob(f"format-2-{prefix}-*.zip"), project):
            return converted

        def read_corrected(digest: str) -> bytes:
            entry = f"corrected-{threshold}-{digest}.zip"
            if entry in archive.namelist():
                return archive.read(entry)
            return (cache / f"{prefix}-{digest}.zip").read_bytes()

        results, times = Results(threshold=threshold), project.frame_times
        for frame_time, values in zip(times, _open_maps(archive, "maps", len(times)), strict=True):
            results.append(frame_time, values)
        labels = _open_maps(archive, "objects", len(times))
        results.set_objects(VideoObjects(project.objects, times, labels), find_cuts(frames))
        corrections = json.loads(path.read_bytes())["corrections"]
        _add_corrections(results, frames, corrections, read_corrected, options)

    name = f"format-2-{prefix}-{zlib.crc32(json.dumps(corrections).encode()):08x}.zip"
    with suppress(OSError, InputError), atomic_path(cache / name) as temporary:  # the folder may be read-only
        results.save(temporary)
    return results


def back_up_project(path: Path, transaction: FileTransaction) -> Path:
    """Copy both files of a project of format 1 to a free name, and return that of the project file."""
    stem = path.name.removesuffix(SUFFIX)
    for number in count(1):
        ending = f"-{number}" if number > 1 else ""
        backup = path.with_name(f"{stem}.format-1{ending}{SUFFIX}")
        if not (backup.exists() or default_project_path(backup).exists()):
            break
    with report_write_errors(backup):
        shutil.copyfile(path, transaction.file(backup))
        shutil.copyfile(default_project_path(path), transaction.file(default_project_path(backup)))
    return backup


def migrate_job(record: Path, frames: FrameSource, options: VideoOptions) -> None:
    """Write the results of a job of format 1, given the path of its record. They appear whole."""
    folder, threshold = record.parent, f"{options.threshold:.2f}"
    shutil.copyfile(record, folder / "job-format-1.json")  # the next change replaces the record
    corrections = json.loads(record.read_bytes()).get("corrections", [])

    def read_corrected(digest: str) -> bytes:
        return (folder / f"corrected-{threshold}-{digest}.zip").read_bytes()

    unfinished = job_results(folder).with_suffix(".partial")
    try:
        results = Results(unfinished, options.threshold)
        _copy_job_maps(folder, frames, results, options.max_pixels)
        _copy_job_objects(folder / f"objects-{threshold}.zip", frames, results)
        _add_corrections(results, frames, corrections, read_corrected, options)
        unfinished.rename(job_results(folder))
    finally:
        shutil.rmtree(unfinished, ignore_errors=True)


def _find_converted(paths: Iterator[Path], project: Project) -> Results | None:
    """Return the results among some zips that have the frames and the corrections of a project."""
    for path in sorted(paths):
        with suppress(InputError):  # a damaged one is made again
            results = Results.open(path)
            has_same_frames = tuple(results.frame_times) == project.frame_times
            if has_same_frames and tuple(results.corrections) == project.corrections:
                return results
            results.close()
    return None


def _copy_job_maps(folder: Path, frames: FrameSource, results: Results, max_pixels: int) -> None:
    if not (folder / "maps.zip").exists():
        for frame in frames:
            values = read_gray(folder / "probabilities" / f"{frame.name}.png", max_pixels)
            results.append(FrameTime(frame.index, frame.time), values)
        return
    with _open_zip(folder / "maps.zip") as archive:
        times = json.loads(archive.read(_LIST))
        for (index, time), values in zip(times, _open_maps(archive, "maps", len(times)), strict=True):
            results.append(FrameTime(index, time), values)


def _copy_job_objects(path: Path, frames: FrameSource, results: Results) -> None:
    if not path.exists():  # then no client has seen an ID
        identify_objects(frames, results)
        return
    with _open_zip(path) as archive:
        labels = _open_maps(archive, "objects", len(results))
        results.set_objects(VideoObjects(_read_objects(archive), results.frame_times, labels), find_cuts(frames))


def _add_corrections(
    results: Results,
    frames: FrameSource,
    corrections: Sequence[dict[str, Any]],
    read_corrected: _ReadCorrected,
    options: VideoOptions,
) -> None:
    """Add a step for each correction, so that each can be undone."""
    indices = {frame_time.index for frame_time in results.frame_times}
    for number, content in enumerate(corrections, start=1):
        correction = Correction.from_dict(content)
        if correction.frame not in indices:  # format 1 skipped these
            continue
        if corrected := _find_corrected(corrections[:number], read_corrected):
            _copy_step(results, correction, corrected)
        else:
            _track_step(results, correction, frames, options)


def _track_step(results: Results, correction: Correction, frames: FrameSource, options: VideoOptions) -> None:
    """Apply a correction anew. Its step has whole frames, because a patch would also lie over those of later steps."""
    with results.copy() as tracked, open_session(frames, tracked, options) as session:
        session.add(correction)
        finish_tracking(session)
        step = begin_step(results, correction, has_patches=False)
        for position in tracked.changed_positions(len(tracked.corrections)):
            results.store_frame(position, tracked.maps[position], tracked.main_maps[position], tracked.labels[position])
    step.is_complete = True
    commit_steps(results)


def _find_corrected(corrections: Sequence[dict[str, Any]], read_corrected: _ReadCorrected) -> zipfile.ZipFile | None:
    """Return the zip of the frames that some corrections have changed, or None if it is missing or damaged."""
    # Its name depends on three switches, whose defaults differ between the versions.
    for holds, follows, detail in product((True, False), repeat=3):
        defaults = {"holds": holds, "follows": follows, "detail": detail}
        text = json.dumps([_spell_out(defaults | content) for content in corrections], sort_keys=True)
        digest = hashlib.sha256(text.encode()).hexdigest()[:16]
        with suppress(*DAMAGE, InputError):
            archive = zipfile.ZipFile(io.BytesIO(read_corrected(digest)))
            check_sizes(archive)
            if _LIST in archive.namelist() and archive.testzip() is None:
                return archive
    return None


def _spell_out(content: dict[str, Any]) -> dict[str, Any]:
    """Return a correction with the keys and the types from which format 1 computed its digests."""
    spelled = {key: content.get(key) for key in ("frame", "mask", "number", "holds")}
    for key in "add", "remove":
        spelled[key] = np.array(content.get(key, []), float).tolist()
    spelled["box"] = np.array(content["box"], float).tolist() if content.get("box") else None
    if content.get("redraw"):
        spelled["redraw"] = True
        if content["detail"]:
            spelled["detail"] = True
    elif content["follows"] and (spelled["add"] or spelled["box"] or spelled["mask"]):
        spelled["follows"] = True
    return spelled


def _copy_step(results: Results, correction: Correction, corrected: zipfile.ZipFile) -> None:
    """Add the step of a correction from a zip with the frames that differ from the automatic ones after it."""
    automatic = results.at_step(0)
    maps = _open_maps(corrected, "maps", len(results), automatic.maps)
    labels = _open_maps(corrected, "objects", len(results), automatic.labels)
    step = begin_step(results, correction, has_patches=False)
    for position, (values, label_map) in enumerate(zip(maps, labels, strict=True)):
        has_same_map = np.array_equal(values, results.maps[position])
        if not (has_same_map and np.array_equal(label_map, results.labels[position])):
            results.store_frame(position, values, None, label_map)
    step.objects, step.is_described, step.is_complete = _read_objects(corrected), True, True
    commit_steps(results)


@contextmanager
def _open_zip(path: Path) -> Iterator[zipfile.ZipFile]:
    try:
        archive = open_zip(path)
    except DAMAGE as error:
        raise InputError(f"{path}: cannot be read ({reason(error)}); segment the video again") from error
    with archive:
        check_sizes(archive)
        yield archive


def _open_maps(archive: zipfile.ZipFile, folder: str, length: int, fallback: MapSequence | None = None) -> MapSequence:
    """Return the arrays in a folder of a zip, uint8 [h, w] each; `fallback` has those of the frames that it lacks."""
    names = set(archive.namelist())

    def read(position: int) -> NDArray[np.uint8]:
        name = f"{folder}/{position:05d}.png"
        if fallback is not None and name not in names:
            return fallback[position]
        try:
            return decode_gray(archive.read(name), name)
        except (*DAMAGE, KeyError) as error:
            raise InputError(f"{archive.filename}: {name} is missing or damaged; segment the video again") from error

    return LazyMaps(length, read)


def _read_objects(archive: zipfile.ZipFile) -> list[TrackedObject]:
    return [TrackedObject.from_dict(obj) for obj in json.loads(archive.read(_LIST))]
