"""Project files: the results of a video, the selected objects and the corrections of a user.

A project is two files side by side. `clip.isomer.json` is small and may be edited; docs/objects.md has its schema.
`clip.isomer.zip` has the masks before and after each correction, see `isomer.results.results`.
"""

from __future__ import annotations

import hashlib
import json
import warnings
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from isomer.errors import InputError, brief, suggestion
from isomer.files import FileTransaction, report_write_errors
from isomer.formats import PROJECT, PROJECT_FILE
from isomer.media import FrameSource
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime, TrackedObject
from isomer.options import VideoOptions
from isomer.results.results import Results

SUFFIX = ".isomer.json"

_MAX_FILE_BYTES = 2**26  # size of a project file, which limits memory
_MAX_CORRECTIONS = 1000  # of a project; each one that its zip lacks is tracked
_MAX_POINTS = 256  # of a correction
_SAMPLE_BYTES = 2**16  # bytes at the start and at the end of a video that its fingerprint covers
_OPTIONAL = ("start", "end", "fps", "crop", "names", "commercial")  # options that are in the file only if given
_SYSTEM_FILES = (".DS_Store", "Thumbs.db", "desktop.ini")  # that file managers put into a folder of frames


@dataclass(frozen=True)
class Project:
    """Content of a project file."""

    video: str  # path of the video or folder, relative to the folder of the project file
    size: tuple[int, int]  # size of the frames as (width, height)
    sample: str  # fingerprint of the video, see `fingerprint`
    options: VideoOptions  # selection of frames and objects, and threshold; the file has no others
    frame_times: tuple[FrameTime, ...]  # index and time of each segmented frame
    objects: tuple[TrackedObject, ...]  # objects of the video, without corrections
    corrections: tuple[Correction, ...] = ()  # corrections in the order in which they are applied
    format: int = PROJECT.number  # format of the results in the zip

    def completed(self, options: VideoOptions) -> VideoOptions:
        """Return the options, with values of the project where they have defaults."""
        stored = self.options
        if not (options.keep or options.drop):
            options = replace(options, keep=stored.keep, drop=stored.drop)
        if options.threshold == VideoOptions.threshold:
            options = replace(options, threshold=stored.threshold)
        fixed = {name: getattr(stored, name) for name in ("stride", "start", "end", "crop")}
        return self.under_terms(replace(options, **fixed))

    def under_terms(self, options: VideoOptions) -> VideoOptions:
        """Return the options such that a project for commercial use stays one."""
        return options.for_commercial_use() if self.options.commercial else options

    def with_corrections(self, corrections: Sequence[Correction]) -> Project:
        """Return the project in the present format with other corrections; ValueError if one is impossible."""
        if len(corrections) > _MAX_CORRECTIONS:
            raise ValueError(f"more than {_MAX_CORRECTIONS} corrections")
        frames = {frame.index for frame in self.frame_times}
        for correction in corrections:
            if correction.frame not in frames:
                raise ValueError(f"frame {correction.frame} is not in it; choose one of {min(frames)} to {max(frames)}")
            if len(correction.add) + len(correction.remove) > _MAX_POINTS:
                raise ValueError(f"a correction of frame {correction.frame} has more than {_MAX_POINTS} points")
        return replace(self, corrections=tuple(corrections), format=PROJECT.number)

    def to_dict(self) -> dict[str, Any]:
        """Return the content of the file; its keys never change."""
        options = self.options
        content = {
            **PROJECT_FILE.stamp,
            **(PROJECT.stamp if self.format > 1 else {}),
            "video": self.video,
            "size": self.size,
            "sample": self.sample,
            "threshold": options.threshold,
            "stride": options.stride,
            "moments": [[frame.index, frame.time] for frame in self.frame_times],
            "objects": [obj.to_dict() for obj in self.objects],
            "keep": options.keep,
            "drop": options.drop,
            "corrections": [correction.to_dict() for correction in self.corrections],
        }
        return content | {
            name: value for name in _OPTIONAL if (value := getattr(options, name)) is not getattr(VideoOptions, name)
        }

    @classmethod
    def from_dict(cls, content: dict[str, Any]) -> Project:
        """Create a project from the content of its file."""
        optional: dict[str, Any] = {name: content[name] for name in _OPTIONAL if name in content}
        options = VideoOptions(
            threshold=float(content["threshold"]),
            stride=int(content["stride"]),
            keep=content["keep"],
            drop=content["drop"],
            **optional,
        )
        if len(content["moments"]) < 2:
            raise ValueError('"moments" must have 2 or more entries')
        width, height = content["size"]
        project = cls(
            video=str(content["video"]),
            size=(int(width), int(height)),
            sample=str(content["sample"]),
            options=options,
            frame_times=tuple(FrameTime(int(index), float(time)) for index, time in content["moments"]),
            objects=tuple(TrackedObject.from_dict(obj) for obj in content["objects"]),
        )
        corrections = [Correction.from_dict(correction, holds=False) for correction in content["corrections"]]
        if content.get(PROJECT.key, 1) == 1:  # which skipped corrections of other frames
            frames = {frame.index for frame in project.frame_times}
            for frame in {correction.frame for correction in corrections} - frames:
                warnings.warn(f"correction of frame {frame}: not a frame of the project; it is left out", stacklevel=2)
            corrections = [correction for correction in corrections if correction.frame in frames]
        return replace(project.with_corrections(corrections), format=content.get(PROJECT.key, 1))

    def to_json(self) -> str:
        """Return the text of the file."""
        lines = (f"  {json.dumps(key)}: {_format_value(value)}" for key, value in self.to_dict().items())
        return "{\n" + ",\n".join(lines) + "\n}\n"


def is_project(path: str | Path) -> bool:
    """Return whether a path has the suffix of a project file."""
    return Path(path).name.endswith(SUFFIX)


def default_project_path(project: Path) -> Path:
    """Return the path of the zip that belongs to a project file."""
    return project.with_name(project.name.removesuffix(".json") + ".zip")


def read_project(path: str | Path) -> Project:
    """Read a project file."""
    path = Path(path)
    try:
        with path.open("rb") as file:
            data = file.read(_MAX_FILE_BYTES + 1)
        content = json.loads(data) if len(data) <= _MAX_FILE_BYTES else None
    except OSError as error:
        raise InputError(f"{path}: cannot be read ({error.strerror}); check the path") from error
    except UnicodeDecodeError as error:  # for instance the video itself
        raise InputError(f"{path}: not a project file; create one with isomer objects -o") from error
    except (ValueError, RecursionError) as error:
        raise InputError(f"{path}: not JSON ({brief(error)}); create it with isomer objects -o") from error
    if len(data) > _MAX_FILE_BYTES:
        raise InputError(f"{path}: more than {_MAX_FILE_BYTES >> 20} MiB; give a project file")
    if not isinstance(content, dict) or PROJECT_FILE.key not in content:
        raise InputError(f'{path}: not a project file (no "{PROJECT_FILE.key}"); create one with isomer objects -o')
    PROJECT_FILE.check(path, content)
    PROJECT.check(path, content)
    try:
        project = Project.from_dict(content)
    except (AttributeError, KeyError, OverflowError, TypeError, ValueError) as error:
        problem = f'no "{error.args[0]}"' if isinstance(error, KeyError) else brief(error)
        raise InputError(f"{path}: invalid project file ({problem}); fix it or create it again") from error
    known = project.to_dict()
    _check_keys(path, content, {*known, *_OPTIONAL, PROJECT.key})
    for obj, known_obj in zip(content["objects"], known["objects"], strict=True):
        _check_keys(path, obj, known_obj)
    for correction in content["corrections"]:
        _check_keys(path, correction, {*Correction(0).to_dict(), "redraw", "detail", "follows"})
    if "\\" in project.video and not (path.parent / project.video).exists():  # earlier versions on Windows
        return replace(project, video=project.video.replace("\\", "/"))
    return project


def save_project(
    path: Path, results: Results, source: FrameSource, options: VideoOptions, video: str | None = None
) -> Project:
    """Write a project with the results of a source; `video` is the path to store, by default that of the source."""
    texts: dict[str, Any] = {name: str(value) for name in ("fps", "crop") if (value := getattr(options, name))}
    project = Project(
        video=video or _relative_path(source.path, path.parent),
        size=source.size,
        sample=fingerprint(source.path),
        options=replace(options, **texts),
        frame_times=tuple(results.frame_times),
        objects=tuple(results.steps[0].objects),
        corrections=tuple(results.corrections),
    )
    with FileTransaction() as transaction:
        write_project_files(path, project, results, transaction)
    return project


def write_project_files(path: Path, project: Project, results: Results, transaction: FileTransaction) -> None:
    """Write the project file and its zip."""
    with report_write_errors(path):
        transaction.file(path).write_text(project.to_json(), encoding="utf-8")
        results.save(transaction.file(default_project_path(path)))


def fingerprint(video: Path) -> str:
    """Return the SHA-256 of the size, the start and the end of a video file, or of the file names in a folder."""
    if video.is_dir():
        return _hash_names([file.name for file in video.iterdir() if not _is_system_file(file.name)])
    with video.open("rb") as file:
        start, size = file.read(_SAMPLE_BYTES), file.seek(0, 2)
        file.seek(max(0, size - _SAMPLE_BYTES))
        return hashlib.sha256(start + str(size).encode() + file.read()).hexdigest()


def is_same_video(video: Path, sample: str) -> bool:
    """Return whether a video has a fingerprint; that of an earlier version covers the files of file managers too."""
    if fingerprint(video) == sample:
        return True
    names = [file.name for file in video.iterdir()] if video.is_dir() else []
    frames = [name for name in names if not _is_system_file(name)]
    return sample in map(_hash_names, [names, *([*frames, name] for name in _SYSTEM_FILES)])


def _is_system_file(name: str) -> bool:
    return name.startswith(".") or name in _SYSTEM_FILES


def _hash_names(names: Sequence[str]) -> str:
    return hashlib.sha256("\n".join(sorted(names)).encode(errors="surrogateescape")).hexdigest()


def _relative_path(video: Path, folder: Path) -> str:
    """Return the path of a video relative to a folder, or the absolute path if the video is not below the folder.

    A link keeps its name, which is also that of the outputs.
    """
    video, folder = video.parent.resolve() / video.name, folder.resolve()
    return (video.relative_to(folder) if video.is_relative_to(folder) else video).as_posix()


def _check_keys(path: Path, entries: dict[str, Any], known: Collection[str]) -> None:
    for key in sorted(entries.keys() - known):
        remedy = "correct it or, if the file was made by a later Isomer, update Isomer"
        raise InputError(f"{path}: unknown key {json.dumps(brief(key))}{suggestion(key, known)}; {remedy}")


def _format_value(value: Any) -> str:
    """Format a value as JSON: objects and corrections on a line each, all else on one line."""
    if isinstance(value, tuple | list) and value and isinstance(value[0], dict):
        return "[\n" + ",\n".join(f"    {json.dumps(entry)}" for entry in value) + "\n  ]"
    return json.dumps(value)
