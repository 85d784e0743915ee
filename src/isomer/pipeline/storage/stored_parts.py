"""The work on a video, on disk. A part is a zip of the results of some frames, with their `Beginnings`.

A folder of such work has

    0.zip, 48.zip, ...   parts, each named after its first position; the shards of a batch are such parts too
    96.npz               the tracker's state, with which a run can go on at that position
    finished.zip         one part with all frames and their objects; it replaces the files above
    edges-0.zip, ...     the edges of the last output; see `stored_edges`
"""

import json
import logging
import zipfile
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from isomer.errors import ArgumentWarning, InputError
from isomer.flow import ANCHOR_INTERVAL
from isomer.media.images.files import decode_gray, encode_image
from isomer.objects.frame_maps import Beginnings, LateObject
from isomer.storage import Results
from isomer.storage.result_files import DAMAGE
from isomer.system.files import atomic_path, discard, report_write_errors
from isomer.system.zips import open_zip

EDGES = "edges"
"""What the names of the files of `stored_edges` begin with."""

_BEGINNINGS, _FINISHED, _STATE = "beginnings.json", "finished.zip", ".npz"
_BY_ID = "names", "holders", "guesses"

_log = logging.getLogger(__name__)


class StoredWork:
    """A folder with the work on one video. Damaged files count as missing, and a full disk only ends the storing.

    Without a folder, nothing is stored. Without `may_write`, the folder is another run's: only finished work is read.
    """

    def __init__(self, folder: Path | None = None, may_write: bool = True) -> None:
        self.folder, self.may_write = folder, may_write and folder is not None

    def restore_finished(self, results: Results, beginnings: Beginnings) -> bool:
        """Fill empty results if the work is finished, and return whether it is."""
        if self.folder is None or not is_intact(self.folder / _FINISHED):
            return False
        append_part(self.folder / _FINISHED, results, beginnings)
        return True

    def restore_parts(self, results: Results, beginnings: Beginnings) -> Path | None:
        """Fill empty results up to the last position at which a run can go on; return the tracker's state for it."""
        if not (self.folder and self.may_write):
            return None
        parts = list_parts(self.folder)
        states = ((stop, self.folder / f"{stop}{_STATE}") for stop in reversed(parts.values()))
        start, state = next((item for item in states if not results.is_tracked or is_intact(item[1])), (0, None))
        for path, stop in parts.items():
            if stop <= start:
                append_part(path, results, beginnings)
        return state if results.is_tracked else None

    def save_part(self, results: Results, beginnings: Beginnings) -> None:
        """Store the newest frames if they fill a part, and delete the states that have become needless."""
        start, stop = len(results) - ANCHOR_INTERVAL, len(results)
        if stop % ANCHOR_INTERVAL or not self.folder:
            return
        is_written = self._write(f"{start}.zip", lambda path: save_part(path, results, beginnings, start))
        if is_written and (self.folder / f"{stop}{_STATE}").exists():
            for file in self.folder.glob(f"[0-9]*{_STATE}"):
                if int(file.stem) < stop:
                    discard(file)

    def save_state(self, position: int, write: Callable[[Path], object]) -> None:
        """Store the tracker's state for a position, which the parts may not have reached yet."""
        self._write(f"{position}{_STATE}", write)

    def save_finished(self, results: Results, beginnings: Beginnings) -> None:
        """Store the results of the whole video in place of the parts."""
        if self._write(_FINISHED, lambda path: save_part(path, results, beginnings)):
            assert self.folder
            for file in self.folder.iterdir():
                if file.name != _FINISHED and EDGES not in file.name:  # also while it has a hidden name
                    discard(file)

    def _write(self, name: str, write: Callable[[Path], object]) -> bool:
        if self.folder and self.may_write:
            try:
                with atomic_path(self.folder / name) as temporary, report_write_errors(self.folder):
                    write(temporary)
            except (InputError, TypeError) as error:  # TypeError: a state that cannot be stored
                self.may_write = False
                _log.info("%s; the masks are not kept for the next run", str(error).partition(";")[0])
        return self.may_write


def save_part(path: Path, results: Results, beginnings: Beginnings, start: int = 0) -> None:
    """Write the frames of results from a position on; the positions of the beginnings are those in the video."""
    late = [(position, obj) for position, obj in beginnings.late if position >= start]
    listed = {
        "shots": [position for position in beginnings.shots if position >= start],
        "late": [position for position, _ in late],
        "late_ids": [obj.id for _, obj in late],
        "warnings": [warning.args for warning in beginnings.warnings],
    }
    results.save(path, start)
    with zipfile.ZipFile(path, "a") as files:
        files.writestr(_BEGINNINGS, json.dumps(listed | {name: getattr(beginnings, name) for name in _BY_ID}))
        for number, (_, obj) in enumerate(late):
            files.writestr(f"late/{number}.png", encode_image(obj.values))


def list_parts(folder: Path) -> dict[Path, int]:
    """Return the parts that follow each other from the first frame on, each with the position after its last."""
    stops, stop = dict[Path, int](), 0
    while (path := folder / f"{stop}.zip") not in stops and is_intact(path):
        with Results.open(path) as part:
            stops[path] = stop = stop + len(part)
    return stops


def append_part(path: Path, results: Results, beginnings: Beginnings) -> None:
    """Add the frames and the beginnings of a part to those of the parts before it."""
    with Results.open(path) as part:
        results.extend(part)
    with zipfile.ZipFile(path) as files:
        listed = json.loads(files.read(_BEGINNINGS))
        beginnings.shots += listed["shots"]
        for number, position in enumerate(listed["late"]):
            values = decode_gray(files.read(f"late/{number}.png"), str(path))
            beginnings.late.append((position, LateObject(values, listed["late_ids"][number])))
    for name in _BY_ID:
        getattr(beginnings, name).update((int(key), value) for key, value in listed[name].items())
    beginnings.warnings[:] = (
        (ArgumentWarning if len(texts) > 1 else UserWarning)(*texts) for texts in listed["warnings"]
    )


def is_intact(path: Path) -> bool:
    """Whether a zip exists, and neither its table of contents nor any of its files is damaged."""
    with suppress(*DAMAGE), open_zip(path) as files:
        return bool(files.namelist()) and files.testzip() is None
    return False
