"""A job as a project, and a project as a job. A project counts frames as its video does, a job from its first one."""

import json
import zipfile
import zlib
from dataclasses import replace
from pathlib import Path
from typing import Any

from isomer.errors import InputError
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime
from isomer.options import VideoOptions
from isomer.pipeline import open_project
from isomer.serve.jobs import PROJECT_FILES, RANGE
from isomer.serve.options import Limits
from isomer.serve.workers.source import open_upload, read_stated
from isomer.storage import Results
from isomer.storage.job import job_results
from isomer.storage.project import SUFFIX, default_project_path, read_project, save_project
from isomer.storage.project_video import is_same_video
from isomer.system.files import discard, retry_while_open
from isomer.system.zips import open_zip

_PROJECT = Path(PROJECT_FILES, f"upload{SUFFIX}")
_REMEDY = f"send the zip of the page, or a file {SUFFIX} and the zip beside it"


def export_project(
    path: Path, folder: Path, results: Results, options: VideoOptions, limits: Limits, video_name: str
) -> None:
    """Write the two files of a project with the results of a job."""
    source, stated = open_upload(folder, limits, renumber=False), read_stated(folder)
    if source.path.is_dir():
        raise InputError("project: needs a video, but the job has images; submit a video")
    options = replace(options, fps=stated.get("fps"))
    if not stated.keys() & {"start", "frames"}:
        save_project(path, results, source, options, video_name)
        return
    times = [FrameTime(frame.index, frame.time) for frame in source]
    options = replace(options, start=times[0].index, end=times[-1].index, stride=times[1].index - times[0].index)
    with results.copy(frame_times=times) as renumbered:
        save_project(path, renumbered, source, options, video_name)


def check_project(folder: Path, limits: Limits) -> VideoOptions:
    """Check and unpack the project of an upload, give the job its frames and its crop, and return its options."""
    if read_stated(folder):
        raise InputError("project: has its own frames; leave out start, end, fps and crop")
    _unpack(folder / _PROJECT, limits)
    project = read_project(folder / _PROJECT)
    if not ((folder / "video").exists() and is_same_video(folder / "video", project.sample)):
        raise InputError("video: not the video of this project; choose the original file")
    options, times = project.options, project.frame_times
    stated: dict[str, Any] = {name: value for name in ("fps", "crop") if (value := getattr(options, name))}
    if (options.start, options.end, options.stride) != (None, None, 1):
        stated["frames"] = times[0].index, times[-1].index, options.stride
    (folder / RANGE).write_text(json.dumps(stated), encoding="utf-8")
    return options


def import_project(folder: Path, limits: Limits) -> dict[str, Any]:
    """Store the results of a checked project as those of its job; return the job's `corrections` and `settings`."""
    with open_project(folder / _PROJECT, VideoOptions(max_pixels=limits.pixels), video=folder / "video") as opened:
        stored, options = opened.results, opened.project.options
        start = stored.frame_times[0].time
        times = [FrameTime(position, frame.time - start) for position, frame in enumerate(stored.frame_times)]
        stored.has_rough_ids = False  # the page shows them, so they have to last
        results = stored.at_step(len(stored.corrections)).copy(job_results(folder), times)
        selected = stored.objects.select(options.keep, options.drop)
    dropped = None if selected is None else [obj.id for obj in results.objects.objects if obj.id not in selected]
    corrections = [_list_correction(correction) for correction in results.corrections]
    return {"corrections": corrections, "settings": {"threshold": options.threshold, "dropped": dropped}}


def _list_correction(correction: Correction) -> dict[str, Any]:
    """Return a correction as a client would have sent it."""
    content = json.loads(json.dumps(correction.to_dict()))
    defaults: dict[str, object] = {"add": [], "remove": [], "box": None, "mask": None, "number": None}
    return {key: value for key, value in content.items() if key not in defaults or value != defaults[key]}


def _unpack(path: Path, limits: Limits) -> None:
    """Make the two files of a project out of the uploaded ones. No name in a zip becomes that of a file."""
    files, results = sorted(path.parent.iterdir(), key=zipfile.is_zipfile), default_project_path(path)
    try:
        if len(files) == 1:
            with _open_zip(files[0], limits) as archive:
                for target, suffix in ((path, SUFFIX), (results, "".join(results.suffixes))):
                    [name] = (name for name in archive.namelist() if name.endswith(suffix) and "/." not in name)
                    target.write_bytes(archive.read(name))
            discard(files[0])
        else:
            retry_while_open(lambda: files[0].rename(path))
            retry_while_open(lambda: files[1].rename(results))
        _open_zip(results, limits).close()
    except InputError:
        raise
    except (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError, ValueError) as error:
        raise InputError(f"project: is incomplete; {_REMEDY}") from error


def _open_zip(path: Path, limits: Limits) -> zipfile.ZipFile:
    archive = open_zip(path)
    if sum(entry.file_size for entry in archive.infolist()) > limits.upload_mib * 2**20:
        archive.close()
        raise InputError(f"project: more than {limits.upload_mib} MiB when unpacked (--upload-mib of the server)")
    return archive
