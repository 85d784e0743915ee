"""Project files: the results of a video, the selected objects and the corrections of a user.

A project is two files side by side. `clip.isomer.json` is small and may be edited; docs/objects.md has its schema.
`clip.isomer.zip` has the automatic masks and what each correction changes, see `isomer.storage.results`.
"""

import json
import re
import warnings
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import Any

from isomer.errors import InputError, brief, suggestion
from isomer.media import FrameSource
from isomer.objects.corrections import OPTIONAL_KEYS, RETIRED_KEYS, Correction
from isomer.objects.tracked_object import FrameTime, TrackedObject
from isomer.options import SegmenterOptions, VideoOptions
from isomer.options.option_group import get_options, is_given
from isomer.storage.project_video import describe_location, find_namesake, sample_video, search_video
from isomer.storage.results import Results
from isomer.system.files import FileTransaction, lock_file, report_write_errors
from isomer.system.stored_formats import PROJECT, PROJECT_FILE

SUFFIX = ".isomer.json"

# These options do not change the stored results: they choose the hardware, or edges, which are refined again.
_CHANGEABLE = ("backend", "device", "batch", "ahead", "edges")
_SEGMENTER_OPTIONS = tuple(name for name in get_options(SegmenterOptions) if name not in _CHANGEABLE)
FIXED_OPTIONS = (*_SEGMENTER_OPTIONS, "stride", "start", "end")
"""Options that a run on a project cannot change."""

_MAX_FILE_BYTES = 2**26  # size of a project file, which limits memory
_MAX_CORRECTIONS = 1000  # of a project; each one that its zip lacks is tracked
_MAX_POINTS = 256  # of a correction
_OPTIONAL = ("start", "end", "fps", "crop", "names", "commercial", "quality")  # in the file only if they are given

_locked: ContextVar[tuple[Path, ...]] = ContextVar("locked", default=())  # projects that this thread has locked


@dataclass(frozen=True)
class Project:
    """Content of a project file."""

    video: str  # path of the video or folder, relative to the folder of the project file
    size: tuple[int, int]  # size of the frames as (width, height)
    sample: str  # fingerprint of the video, see `sample_video`
    options: VideoOptions  # selection of frames and objects, threshold and quality; the file has no others
    frame_times: tuple[FrameTime, ...]  # index and time of each segmented frame
    objects: tuple[TrackedObject, ...]  # objects of the video, without corrections
    corrections: tuple[Correction, ...] = ()  # corrections in the order in which they are applied
    format: int = PROJECT.number  # format of the results in the zip
    absolute_video: str | None = None  # path of the video for a project that is moved alone
    # the other options that the segmentation was given, by name; they are only compared, so a file can load no model
    other_options: Mapping[str, object] = field(default_factory=dict)
    made_from: str | None = None  # fingerprint of the user's model, or of the masks that were converted

    def has_options(self, options: VideoOptions, names: Sequence[str]) -> bool:
        """Return whether the project was made with the same values of some options, in whatever spelling."""
        stored = _describe_options(self.options, names) | dict(self.other_options)
        given = _describe_options(options, names)
        return all(stored.get(name) == given.get(name) for name in names)

    def completed(self, options: VideoOptions) -> VideoOptions:
        """Return the options, with values of the project where they have defaults."""
        stored = self.options
        if not (options.keep or options.drop):
            options = replace(options, keep=stored.keep, drop=stored.drop)
        if not is_given(options.threshold):
            options = replace(options, threshold=stored.threshold)
        fixed = {name: getattr(stored, name) for name in ("stride", "start", "end", "crop")}
        return self.with_quality(replace(options, **fixed))

    def with_quality(self, options: VideoOptions) -> VideoOptions:
        """Return the options with the project's quality."""
        return replace(options, quality=self.options.quality)

    def find_correction(self, correction: Correction) -> int:
        """Return the number of the last correction with the same marks, whatever its range; 0 if there is none."""
        numbers = {each.format_marks(): number for number, each in enumerate(self.corrections, start=1)}
        return numbers.get(correction.format_marks(), 0)

    def with_corrections(self, corrections: Sequence[Correction]) -> Project:
        """Return the project in the present format with other corrections; ValueError if one is impossible."""
        if len(corrections) > _MAX_CORRECTIONS:
            raise ValueError(f"more than {_MAX_CORRECTIONS} corrections")
        frames = {frame.index for frame in self.frame_times}
        for correction in corrections:
            if correction.frame not in frames:
                raise ValueError(f"frame {correction.frame} is not in it; choose one of {min(frames)} to {max(frames)}")
            if not correction.includes(correction.frame):
                raise ValueError(f"the range of a correction must include its frame, {correction.frame}")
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
            **({"absolute_video": self.absolute_video} if self.absolute_video else {}),
            "size": self.size,
            "sample": self.sample,
            **({"made_from": self.made_from} if self.made_from else {}),
            "threshold": options.threshold,
            "stride": options.stride,
            "moments": [[frame.index, frame.time] for frame in self.frame_times],
            "objects": [obj.to_dict() for obj in self.objects],
            "keep": options.keep,
            "drop": options.drop,
            "corrections": [correction.to_dict() for correction in self.corrections],
            **({"options": self.other_options} if self.other_options else {}),
        }
        return content | {
            name: value for name in _OPTIONAL if (value := getattr(options, name)) != getattr(VideoOptions, name)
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
            absolute_video=str(content["absolute_video"]) if "absolute_video" in content else None,
            other_options={**content.get("options", {})},
            made_from=content.get("made_from"),
        )
        corrections = [Correction.from_dict(correction) for correction in content["corrections"]]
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


def project_beside(video: Path) -> Path:
    """Return the path of the project file that belongs to a video by its name: clip.isomer.json for clip.mp4."""
    video = video if video.name not in ("", "..") else video.resolve()
    return video.parent / ((video.name if video.is_dir() else video.stem) + SUFFIX)


def locate_project(given: Path) -> Path:
    """Return the path of the project file that a user means by that of a project file or of a video."""
    return given if is_project(given) or given.suffix == ".json" else project_beside(given)


def has_corrections(path: Path) -> bool:
    """Return whether there is a project file with corrections, even one that is invalid or of a later Isomer."""
    if not path.is_file():
        return False
    with suppress(OSError), path.open("rb") as file:
        text = file.read(_MAX_FILE_BYTES).replace(b"\0", b"")  # an editor may have saved it in UTF-16
        return bool(re.search(rb'"corrections"\s*:\s*\[\s*[^\s\]]', text))
    return True  # a file that cannot be read may have some


def default_project_path(project: Path) -> Path:
    """Return the path of the zip that belongs to a project file."""
    return project.with_name(project.name.removesuffix(".json") + ".zip")


def read_project(path: str | Path) -> Project:
    """Read a project file."""
    path = Path(path)
    try:
        with path.open("rb") as file:
            data = file.read(_MAX_FILE_BYTES + 1)
        content = json.loads(data, object_pairs_hook=partial(_to_dict, path)) if len(data) <= _MAX_FILE_BYTES else None
    except InputError:
        raise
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
    if "objects" not in content and content.get(PROJECT.key, 1) > 1:  # the way back from an edit that is refused
        with Results.open(default_project_path(path)) as results:
            content["objects"] = [obj.to_dict() for obj in results.listed_objects]
    try:
        project = Project.from_dict(content)
    except (AttributeError, KeyError, OverflowError, TypeError, ValueError) as error:
        problem = f'no "{error.args[0]}"' if isinstance(error, KeyError) else brief(error)
        raise InputError(f"{path}: invalid project file ({problem}); fix it or create it again") from error
    known = project.to_dict()
    _check_keys(path, content, {*known, *_OPTIONAL, PROJECT.key, "absolute_video", "options", "made_from"})
    for obj, known_obj in zip(content["objects"], known["objects"], strict=True):
        _check_keys(path, obj, {*known_obj, "category"})
    for correction in content["corrections"]:
        _check_keys(path, correction, {*Correction(0).to_dict(), *OPTIONAL_KEYS, *RETIRED_KEYS})
    if "\\" in project.video and not (path.parent / project.video).exists():  # earlier versions on Windows
        return replace(project, video=project.video.replace("\\", "/"))
    return project


def find_video(path: Path, project: Project) -> Path:
    """Return the video of the project file at `path`, also if it was moved, renamed or copied with it.

    If there is none, return the path in the file.
    """
    stated, stem = path.parent / project.video, path.name.removesuffix(SUFFIX)
    if project_beside(stated) != path and (copy := find_namesake(path.parent, stem, project.sample)):
        return copy
    if stated.exists():
        return stated.parent.resolve() / stated.name if project.video.startswith("../") else stated
    stored_paths = [project.video, *filter(None, [project.absolute_video])]
    return search_video(path.parent, stored_paths, stem, project.sample) or stated


@contextmanager
def lock_project(path: Path) -> Iterator[None]:
    """Keep other commands and threads from changing a project; this thread may lock it again.

    Raises:
        InputError: Another one has the lock, or the project cannot be written.
    """
    with ExitStack() as stack:
        if path not in _locked.get():
            with report_write_errors(path):
                with suppress(FileNotFoundError):
                    path.lstat()  # a name that is too long is refused before the work
                if not stack.enter_context(lock_file(path)):
                    raise InputError(f"{path}: another command is changing it; try again when that has ended")
            stack.callback(_locked.reset, _locked.set((*_locked.get(), path)))
        yield


def save_project(
    path: Path,
    results: Results,
    source: FrameSource,
    options: VideoOptions,
    video: str | None = None,
    *,
    made_from: str | None = None,
) -> Project:
    """Write a project with the results of a source; `video` is the path to store, by default that of the source."""
    texts: dict[str, Any] = {name: str(value) for name in ("fps", "crop") if (value := getattr(options, name))}
    video, absolute_video = (video, None) if video else describe_location(source.path, path.parent)
    project = Project(
        video=video,
        absolute_video=absolute_video,
        size=source.size,
        sample=sample_video(source.path),
        options=replace(options, **texts),
        frame_times=tuple(results.frame_times),
        objects=results.listed_objects,
        corrections=tuple(results.corrections),
        other_options=_describe_options(options, [name for name in _SEGMENTER_OPTIONS if name not in _OPTIONAL]),
        made_from=made_from,
    )
    with lock_project(path), FileTransaction() as transaction, report_write_errors(path):
        transaction.file(path).write_text(project.to_json(), encoding="utf-8")
        results.save(transaction.file(default_project_path(path)))
    return project


def _describe_options(options: VideoOptions, names: Sequence[str]) -> dict[str, object]:
    """Return those of some options that do not have their defaults, each in one spelling."""
    return {
        name: declaration.normalize(value)
        for name, declaration in get_options(VideoOptions).items()
        if name in names and (value := getattr(options, name)) != declaration.default
    }


def _to_dict(path: Path, entries: list[tuple[str, Any]]) -> dict[str, Any]:
    """Return an object of JSON, whose parser would drop all but the last value of a key."""
    for key, count in Counter(key for key, _ in entries).items():
        if count > 1:
            raise InputError(f"{path}: has the key {json.dumps(brief(key))} twice; keep one")
    return dict(entries)


def _check_keys(path: Path, entries: dict[str, Any], known: Collection[str]) -> None:
    for key in sorted(entries.keys() - known):
        remedy = "correct it or, if the file was made by a later Isomer, update Isomer"
        raise InputError(f"{path}: unknown key {json.dumps(brief(key))}{suggestion(key, known)}; {remedy}")


def _format_value(value: Any) -> str:
    """Format a value as JSON: objects and corrections on a line each, all else on one line."""
    if isinstance(value, tuple | list) and value and isinstance(value[0], dict):
        return "[\n" + ",\n".join(f"    {json.dumps(entry)}" for entry in value) + "\n  ]"
    return json.dumps(value)
