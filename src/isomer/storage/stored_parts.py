"""The work on a video, on disk. A part is a zip of the results of some frames, with their `Beginnings`.

A folder of such work has

    0.zip, 48.zip, ...   parts, each named after its first position; the shards of a batch are such parts too
    shots.note, ...      what else a run needs to go on; see `isomer.storage.notes.Notes`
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
from isomer.objects.frame_maps import Beginnings
from isomer.storage import Results
from isomer.storage.notes import Notes
from isomer.storage.result_files import DAMAGE
from isomer.system.files import atomic_path, discard, report_write_errors
from isomer.system.zips import open_zip

EDGES = "edges"
"""What the names of the files of `stored_edges` begin with."""

_BEGINNINGS, _FINISHED, _NOTE = "beginnings.json", "finished.zip", "note"
_BY_ID = "names", "holders", "guesses"

_log = logging.getLogger(__name__)


class StoredWork(Notes):
    """A folder with the work on one video. Damaged files count as missing, and a full disk only ends the storing.

    Without a folder, nothing is stored. Without `may_write`, the folder is another run's: only finished work is read.
    """

    def __init__(self, folder: Path | None = None, may_write: bool = True) -> None:
        self.folder, self.may_write = folder, may_write and folder is not None

    @property
    def is_finished(self) -> bool:
        """Whether it has the results of all frames."""
        return self.folder is not None and is_intact(self.folder / _FINISHED)

    def restore_finished(self, results: Results, beginnings: Beginnings) -> bool:
        """Fill empty results if the work is finished, and return whether it is."""
        if not (self.folder and self.is_finished):
            return False
        append_part(self.folder / _FINISHED, results, beginnings)
        return True

    def restore_parts(self, results: Results, beginnings: Beginnings) -> None:
        """Fill empty results with the frames of a stopped run."""
        if self.folder and self.may_write:
            for path in list_parts(self.folder):
                append_part(path, results, beginnings)

    def save_part(self, results: Results, beginnings: Beginnings) -> None:
        """Store the newest frames if they fill a part."""
        start = len(results) - ANCHOR_INTERVAL
        if len(results) % ANCHOR_INTERVAL == 0:
            self._write(f"{start}.zip", lambda path: save_part(path, results, beginnings, start))

    def read(self, name: str) -> bytes | None:
        """Return a note, or None if it is missing or damaged."""
        if self.folder and self.may_write:
            with suppress(*DAMAGE), open_zip(self.folder / f"{name}.{_NOTE}") as files:
                return files.read(_NOTE)
        return None

    def write(self, name: str, data: bytes) -> None:
        """Store a note, in a zip for the sake of its checksum."""

        def write_zip(path: Path) -> None:
            with zipfile.ZipFile(path, "w") as files:
                files.writestr(_NOTE, data)

        self._write(f"{name}.{_NOTE}", write_zip)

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
            except InputError as error:
                self.may_write = False
                _log.info("%s; the masks are not kept for the next run", str(error).partition(";")[0])
        return self.may_write


def save_part(path: Path, results: Results, beginnings: Beginnings, start: int = 0) -> None:
    """Write the frames of results from a position on; the positions of the beginnings are those in the video."""
    listed = {
        "shots": [position for position in beginnings.shots if position >= start],
        "warnings": [warning.args for warning in beginnings.warnings],
    }
    results.save(path, start)
    with zipfile.ZipFile(path, "a") as files:
        files.writestr(_BEGINNINGS, json.dumps(listed | {name: getattr(beginnings, name) for name in _BY_ID}))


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
