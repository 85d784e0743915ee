"""Project files: the results of a video, the selected objects and the corrections of a user.

A project is two files side by side. `clip.isomer.json` is small and may be edited; docs/objects.md has its schema.
`clip.isomer.zip` has probability maps and labels, see `isomer.results.archive`.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from isomer.errors import ArgumentError, InputError, brief
from isomer.files import FileTransaction, report_write_errors
from isomer.formats import PROJECT, made_later
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime, TrackedObject
from isomer.options import VideoOptions

SUFFIX = ".isomer.json"


@dataclass(frozen=True)
class Project:
    """Content of a project file."""

    video: str  # path of the video or folder, relative to the folder of the project file
    size: tuple[int, int]  # size of the frames as (width, height)
    sample: str  # fingerprint of the video, see `isomer.results.project_writer.fingerprint`
    options: VideoOptions  # selection of frames and objects, and threshold; the file has no others
    frame_times: tuple[FrameTime, ...]  # index and time of each segmented frame
    objects: tuple[TrackedObject, ...]  # objects of the video, without corrections
    corrections: tuple[Correction, ...] = ()  # corrections in the order in which they are applied

    def completed(self, options: VideoOptions) -> VideoOptions:
        """Return the options, with values of the project where they have defaults."""
        stored = self.options
        if not (options.keep or options.drop):
            options = replace(options, keep=stored.keep, drop=stored.drop)
        if options.threshold == VideoOptions.threshold:
            options = replace(options, threshold=stored.threshold)
        return replace(options, stride=stored.stride, start=stored.start, end=stored.end)

    def to_dict(self) -> dict[str, Any]:
        """Return the content of the file; its keys never change."""
        options = self.options
        content = {
            **PROJECT.stamp,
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
        # Versions without these options read all other files.
        return content | {name: value for name in ("start", "end") if (value := getattr(options, name)) is not None}

    @classmethod
    def from_dict(cls, content: dict[str, Any]) -> Project:
        """Create a project from the content of its file."""
        options = VideoOptions(
            threshold=float(content["threshold"]),
            stride=int(content["stride"]),
            keep=content["keep"],
            drop=content["drop"],
            start=content.get("start"),
            end=content.get("end"),
        )
        if len(content["moments"]) < 2:
            raise ValueError('"moments" must have 2 or more entries')
        width, height = content["size"]
        return cls(
            video=str(content["video"]),
            size=(int(width), int(height)),
            sample=str(content["sample"]),
            options=options,
            frame_times=tuple(FrameTime(int(index), float(time)) for index, time in content["moments"]),
            objects=tuple(TrackedObject.from_dict(obj) for obj in content["objects"]),
            corrections=tuple(Correction.from_dict(correction, holds=False) for correction in content["corrections"]),
        )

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
        content = json.loads(path.read_bytes())
    except OSError as error:
        raise InputError(f"{path}: cannot be read ({error.strerror}); check the path") from error
    except UnicodeDecodeError as error:  # for instance the video itself
        raise InputError(f"{path}: not a project file; create one with isomer objects -o") from error
    except (ValueError, RecursionError) as error:
        raise InputError(f"{path}: not JSON ({brief(error)}); create it with isomer objects -o") from error
    if not isinstance(content, dict) or PROJECT.key not in content:
        raise InputError(f'{path}: not a project file (no "{PROJECT.key}"); create one with isomer objects -o')
    PROJECT.check(path, content)
    try:
        project = Project.from_dict(content)
    except (AttributeError, KeyError, OverflowError, TypeError, ValueError) as error:
        problem = f'no "{error.args[0]}"' if isinstance(error, KeyError) else brief(error)
        raise InputError(f"{path}: invalid project file ({problem}); fix it or create it again") from error
    if _has_unknown_keys(content, project.to_dict()):
        raise made_later(path)
    return project


def write_project(path: str | Path, project: Project) -> None:
    """Write a project file, without its zip."""
    path = Path(path)
    with FileTransaction() as transaction, report_write_errors(path):
        transaction.file(path).write_text(project.to_json(), encoding="utf-8")


def add_corrections(path: str | Path, corrections: Sequence[Correction] = (), *, undo: bool = False) -> Project:
    """Add corrections to a project file, or undo the last one.

    Args:
        path: Path of the project file.
        corrections: Corrections to add.
        undo: Whether to remove the last correction first.

    Returns:
        The changed project.

    Raises:
        InputError: There is no correction to undo, a frame is not in the project, or the file cannot be read or
            written.
        ArgumentError: A correction has the ID of no object and not the next free one.
    """
    project = read_project(path)
    if undo and not project.corrections:
        raise InputError(f"{path}: has no correction to undo")
    frames = {frame.index for frame in project.frame_times}
    for correction in corrections:
        if correction.frame not in frames:
            raise InputError(
                f"{path}: frame {correction.frame} is not in it; choose one of {min(frames)} to {max(frames)}"
            )
    project = replace(project, corrections=project.corrections[:-1] if undo else project.corrections)
    for correction in corrections:
        if correction.object_id is not None:
            _check_object_id(correction.object_id, project)
        project = replace(project, corrections=(*project.corrections, correction))
    write_project(path, project)
    return project


def _check_object_id(object_id: int, project: Project) -> None:
    """Raise an error unless an object has the ID or it is the next free one, that of a new object."""
    corrected = [correction.object_id for correction in project.corrections if correction.changes_frame]
    ids = {obj.id for obj in project.objects} | {known for known in corrected if known is not None}
    last = max(ids, default=0)
    next_free = last + 1 + corrected.count(None)  # a correction without an ID may have added an object
    if object_id not in ids and not last < object_id <= next_free:
        known = f"use 1 to {last}, or {last + 1} to add one" if last else "use 1 to add one"
        raise ArgumentError("object", object_id, f"no such object; {known}")


def _has_unknown_keys(content: dict[str, Any], known: dict[str, Any]) -> bool:
    """Return whether a file, or one of its objects or corrections, has a key that this version does not write."""
    pairs = [(content, known)]
    for name in ("objects", "corrections"):
        pairs += zip(content[name], known[name], strict=True)
    return any(entries.keys() - known_entries.keys() - {"redraw", "detail"} for entries, known_entries in pairs)


def _format_value(value: Any) -> str:
    """Format a value as JSON: objects and corrections on a line each, all else on one line."""
    if isinstance(value, tuple | list) and value and isinstance(value[0], dict):
        return "[\n" + ",\n".join(f"    {json.dumps(entry)}" for entry in value) + "\n  ]"
    return json.dumps(value)
