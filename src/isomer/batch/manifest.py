"""The manifest of a batch: a file with the state of each video, from which a later run resumes."""

import json
import time
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from pathlib import Path
from typing import Any

from isomer.batch.inputs import Video, fingerprint_video
from isomer.errors import InputError
from isomer.options.output_settings import binding_settings, option_name
from isomer.system.files import atomic_path
from isomer.system.stored_formats import BATCH_MANIFEST, made_later

_KINDS: dict[str, tuple[type, ...]] = {
    **dict.fromkeys(("modified", "frames", "deaths"), (int,)),
    "seconds": (int, float),
    "outputs": (list,),
    "is_damaged": (bool,),
    **dict.fromkeys(("error", "warning", "inputs"), (str, type(None))),
}
_SAVE_INTERVAL = 1.0  # seconds: with thousands of videos, writing the file takes a while


class VideoState(StrEnum):
    """State of a video: `pending`, then `done` or `failed`."""

    pending = "pending"
    done = "done"
    failed = "failed"


@dataclass(frozen=True)
class VideoRecord:
    """State and statistics of one video."""

    state: VideoState = VideoState.pending
    modified: int = 0  # modification time of the video in ns since 1970, all that a record without `inputs` has
    outputs: list[str] = field(default_factory=list)  # paths of the written files and folders
    frames: int = 0  # number of segmented frames
    seconds: float = 0.0  # processing time, summed over workers
    deaths: int = 0  # number of workers that crashed on the video
    error: str | None = None  # why the video failed
    warning: str | None = None  # problem of a video that was segmented all the same
    inputs: str | None = None  # fingerprint of all that the outputs are made from; if it changes, they are made again
    is_damaged: bool = False  # whether its outputs lack frames that cannot be decoded

    def to_dict(self) -> dict[str, Any]:
        """Return the record for the manifest; the names of the fields are keys there, and never change."""
        content = vars(self) | {"state": self.state.value}
        return {key: value for key, value in content.items() if key not in ("inputs", "is_damaged") or value}


class Manifest:
    """The records of a batch, `{"format": 1, "settings": {...}, "videos": {path: record}}` in a JSON file.

    The file is always replaced as a whole. Records of videos that are not part of this run stay.

    Raises:
        InputError: The file is no manifest, a later version wrote it, or its batch has other settings.
    """

    def __init__(self, path: Path, settings: Mapping[str, object]) -> None:
        self.path = path
        stored, self._records = _read(path)
        self._settings = binding_settings(stored)
        added_later = {"commercial": False, "names": False}  # manifests of earlier versions lack these
        stored = added_later | self._settings if self._settings else {}
        for key, value in settings.items():
            if stored.get(key, value) != value:
                raise InputError(
                    f"{path.parent}: contains a batch with {option_name(key)}={_spell(stored[key])}, "
                    f"not {_spell(value)}; use another folder"
                )
        self._settings |= settings
        self._saved = 0.0

    def __getitem__(self, video: Video) -> VideoRecord:
        """Return the record of a video."""
        return self._records.get(str(video.path), VideoRecord())

    def open(self, videos: Iterable[Video], *, retry_failed: bool, common_inputs: str = "") -> list[Video]:
        """Add the videos of this run, and return those that have to be segmented.

        A video with unchanged inputs stays done as long as its outputs exist, and stays failed. `common_inputs` is the
        fingerprint of those inputs that all videos share.
        """
        pending = []
        for video in videos:
            record = self[video]
            modified = video.path.stat().st_mtime_ns if video.path.exists() else 0
            inputs = fingerprint_video(video, common_inputs)
            is_unchanged = record.inputs == inputs if record.inputs else record.modified == modified
            is_finished = is_unchanged and (
                (record.state is VideoState.done and all(Path(output).exists() for output in record.outputs))
                or (record.state is VideoState.failed and not retry_failed)
            )
            if not is_finished:
                record = VideoRecord(modified=modified)
                pending.append(video)
            self._records[str(video.path)] = replace(record, inputs=inputs)
        return pending

    def update(self, video: Video, **changes: object) -> VideoRecord:
        """Change fields of a record, and save the manifest unless it was saved less than a second ago."""
        record = self._records[str(video.path)] = replace(self[video], **changes)  # type: ignore[arg-type]
        if time.monotonic() - self._saved > _SAVE_INTERVAL:
            self.save()
        return record

    def save(self) -> None:
        """Write the file."""
        videos = {path: record.to_dict() for path, record in self._records.items()}
        text = json.dumps(BATCH_MANIFEST.stamp | {"settings": self._settings, "videos": videos}, indent=1)
        with atomic_path(self.path) as temporary:
            temporary.write_text(text + "\n", encoding="utf-8")
        self._saved = time.monotonic()


def read_settings(path: Path) -> dict[str, Any]:
    """Return the settings of a manifest; empty if there is no file."""
    return _read(path)[0]


def _spell(value: object) -> str:
    """Return a value as it is typed on a command line."""
    return " ".join(map(str, value)) if isinstance(value, list) else str(value)


def _read(path: Path) -> tuple[dict[str, Any], dict[str, VideoRecord]]:
    """Return the settings and the records of a manifest."""
    if not path.exists():
        return {}, {}
    try:
        content = json.loads(path.read_bytes())
        settings, videos = {**content["settings"]}, content["videos"]
        states = [record.get("state") for record in videos.values()]
        keys = {key for record in videos.values() for key in record}
    except (OSError, ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
        raise _no_manifest(path) from error
    BATCH_MANIFEST.check(path, content, ("settings", "videos"))
    if keys - vars(VideoRecord()).keys() or any(
        isinstance(state, str) and state not in set(VideoState) for state in states
    ):
        raise made_later(path)
    try:
        return settings, {video: _record(record) for video, record in videos.items()}
    except (ValueError, KeyError, TypeError) as error:
        raise _no_manifest(path) from error


def _no_manifest(path: Path) -> InputError:
    return InputError(f"{path}: not the manifest of a batch; use another folder")


def _record(content: dict[str, Any]) -> VideoRecord:
    """Return the record from its JSON. Invalid values raise KeyError, TypeError or ValueError."""
    record = VideoRecord(**dict[str, Any](content, state=VideoState(content["state"])))
    for key, value in record.to_dict().items():
        if key in _KINDS and not isinstance(value, _KINDS[key]):
            raise TypeError(key)
    if not all(isinstance(output, str) and "\0" not in output for output in record.outputs):
        raise TypeError("outputs")
    return record
