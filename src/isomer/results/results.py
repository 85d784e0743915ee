"""The results of a video on disk, in one layout for a temporary folder, a job, a shard and the zip of a project.

    frames.jsonl        [index, time] of each frame, a line each
    results.json        threshold, kind of edges, cuts and steps; missing until the objects have IDs
    maps/00000.png      probability map of all objects times 255
    main/00000.png      the same without bystanders, for frames that have some
    objects/00000.png   object IDs, at the size of `isomer.objects.video_objects.tracking_size`
    corrections/1/      the same three folders, with the frames that the first correction has changed

Each file appears whole, so that other threads and processes can read while one writes.
"""

from __future__ import annotations

import copy
import json
import shutil
import tempfile
import weakref
import zipfile
import zlib
from bisect import bisect_right
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError, brief, reason
from isomer.files import retry_while_open
from isomer.media.images.files import decode_gray, encode_image
from isomer.media.labels import extend_labels, resize_labels
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime, LazyMaps, MapSequence, TrackedObject, objects_in, update_objects
from isomer.objects.video_objects import VideoObjects

_FRAMES, _STATE = "frames.jsonl", "results.json"
_MAPS, _MAIN, _LABELS = "maps", "main", "objects"
_MAX_ENTRY_BYTES = 2**27  # unpacked size of a file in a zip, which limits memory
_DAMAGE = (OSError, EOFError, RuntimeError, zipfile.BadZipFile, zlib.error)  # errors of reading a folder or a zip


@dataclass
class Step:
    """The result of the network, or one correction of it.

    Attributes:
        correction: The correction; None in the first step.
        prompts: What the tracker has made of it, as JSON.
        objects: Objects of the video after this step.
        is_complete: Whether the step has reached all frames.
    """

    correction: Correction | None = None
    prompts: list[dict[str, Any]] = field(default_factory=list)
    objects: list[TrackedObject] = field(default_factory=list)
    is_complete: bool = False

    def renumber(self, frames: dict[int, FrameTime]) -> Step:
        """Return the step with other indices and times, given by the present index of each frame."""
        objects = [
            replace(
                obj,
                start=frames[obj.spans[0][0]].time,
                end=frames[obj.spans[-1][1]].time,
                spans=tuple((frames[first].index, frames[last].index) for first, last in obj.spans),
                best_frame=frames[obj.best_frame].index,
            )
            for obj in self.objects
        ]
        correction = self.correction and replace(self.correction, frame=frames[self.correction.frame].index)
        return replace(self, correction=correction, objects=objects)

    def to_dict(self) -> dict[str, Any]:
        """Return the step as in `results.json`."""
        correction = self.correction and self.correction.to_dict()
        return vars(self) | {"correction": correction, "objects": [obj.to_dict() for obj in self.objects]}

    @classmethod
    def from_dict(cls, content: dict[str, Any]) -> Step:
        """Create a step from the JSON of `to_dict`."""
        return cls(
            correction=content["correction"] and Correction.from_dict(content["correction"], holds=False),
            prompts=[dict(prompt) for prompt in content["prompts"]],
            objects=[TrackedObject.from_dict(obj) for obj in content["objects"]],
            is_complete=bool(content["is_complete"]),
        )


class Results:
    """Probability maps, labels, objects, cuts and corrections of a video; a context manager. One writes at a time.

    A position counts the segmented frames from 0.

    Args:
        folder: Folder for the files, which replace earlier results there; None for a temporary one.
        threshold: Minimum probability of an object.

    Attributes:
        frame_times: Index and time of each frame.
        cuts: Positions at which a shot begins, without 0.
        steps: The result of the network, then each correction. Empty until the objects have IDs.
        undone: Steps that `redo` can restore, the next one first.
        has_old_edges: Whether a version up to 0.3.0 made the results; they keep its edges, and so their masks.
        is_tracked: Whether the tracker has drawn the maps of the first step, which decides the weights for the edges.
    """

    _release: Callable[[], object]

    def __init__(self, folder: Path | None = None, threshold: float = 0.5) -> None:
        self._reset(folder or Path(tempfile.mkdtemp(prefix="isomer-")), threshold)
        if folder is None:
            self._release = weakref.finalize(self, shutil.rmtree, self._folder, ignore_errors=True)
        for name in (_MAPS, _MAIN, _LABELS, "corrections"):
            shutil.rmtree(self._folder / name, ignore_errors=True)
        self._remove(_STATE)
        self._store(_FRAMES, b"")

    def _reset(self, root: Path | zipfile.Path, threshold: float) -> None:
        self.threshold = threshold
        self.frame_times: list[FrameTime] = []
        self.cuts: list[int] = []
        self.steps: list[Step] = []
        self.undone: list[Step] = []
        self.has_old_edges = self.is_tracked = False
        self._root = root
        self._release = lambda: None
        self._is_described = True  # whether the objects of the last step agree with its labels

    @classmethod
    def open(cls, path: Path) -> Results:
        """Open the frames that a folder has by now, or a zip, which is read-only.

        Raises:
            InputError: The results are missing or damaged.
        """
        results = cls.__new__(cls)
        try:
            if path.is_dir():
                results._reset(path, 0.5)
            else:
                archive = zipfile.ZipFile(path)
                results._reset(zipfile.Path(archive), 0.5)
                results._release = weakref.finalize(results, archive.close)
                check_sizes(archive)
            results._load()
        except InputError:
            raise
        except _DAMAGE as error:
            raise InputError(f"{path}: cannot be read ({reason(error)}); segment the video again") from error
        except (AttributeError, KeyError, OverflowError, TypeError, ValueError) as error:
            raise InputError(f"{path}: invalid results ({brief(error)}); segment the video again") from error
        return results

    def _load(self) -> None:
        if (self._root / _STATE).exists():  # before the frames, which are complete if it exists
            state = json.loads(retry_while_open((self._root / _STATE).read_bytes))
            self.threshold, self.cuts = float(state["threshold"]), [int(cut) for cut in state["cuts"]]
            self.steps, self.undone = ([Step.from_dict(step) for step in state[key]] for key in ("steps", "undone"))
            self.has_old_edges, self.is_tracked = "edges" not in state, state.get("edges") == "tracked"
            self._is_described = self.steps[-1].is_complete if self.steps else True
        *lines, _unfinished = (self._root / _FRAMES).read_bytes().split(b"\n")
        self.frame_times = [FrameTime(int(index), float(time)) for index, time in map(json.loads, lines)]
        if self.cuts and not all(self.shots):
            raise ValueError("cuts outside the video")

    def copy(self, folder: Path | None = None, frame_times: Sequence[FrameTime] | None = None) -> Results:
        """Return the same results in another folder or in a temporary one; with `frame_times`, numbered anew."""
        source = copy.copy(self)
        if frame_times is not None:
            frames = {old.index: new for old, new in zip(self.frame_times, frame_times, strict=True)}
            source.frame_times = list(frame_times)
            source.steps = [step.renumber(frames) for step in self.steps]
            source.undone = [step.renumber(frames) for step in self.undone]
        other = Results(folder, self.threshold)
        for name, data in source._read_files():
            other._store(name, data)
        other._load()
        return other

    def save(self, path: Path) -> None:
        """Write the results as a zip; the same results give the same bytes."""
        with zipfile.ZipFile(path, "w") as archive:
            for name, data in self._read_files():
                archive.writestr(zipfile.ZipInfo(name), data)

    def close(self) -> None:
        """Close the zip, or delete the temporary folder."""
        self._release()

    def __enter__(self) -> Results:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    # Reading

    def __len__(self) -> int:
        return len(self.frame_times)

    @property
    def maps(self) -> MapSequence:
        """Probability maps of all objects times 255, uint8 [h, w] of any size."""
        return LazyMaps(len(self), partial(self._read, _MAPS))

    @property
    def main_maps(self) -> MapSequence:
        """The same maps without bystanders; outputs show these unless objects are selected."""
        return LazyMaps(len(self), partial(self._read, _MAIN))

    @property
    def labels(self) -> MapSequence:
        """Label maps, uint8 [h, w]."""
        return LazyMaps(len(self), partial(self._read, _LABELS))

    @property
    def has_objects(self) -> bool:
        """Whether all frames are there and their objects have IDs."""
        return bool(self.steps)

    @property
    def objects(self) -> VideoObjects:
        """Objects as of the last `commit`, with their labels."""
        return VideoObjects(self.steps[-1].objects, self.frame_times, self.labels)

    @property
    def corrections(self) -> list[Correction]:
        """Corrections in their order, without those that were undone."""
        return [step.correction for step in self.steps if step.correction]

    @property
    def shots(self) -> list[range]:
        """Positions of the frames of each shot."""
        return [range(start, stop) for start, stop in pairwise([0, *self.cuts, len(self)])]

    def shot_at(self, position: int) -> range:
        """Return the positions of the shot that has a frame."""
        return self.shots[bisect_right(self.cuts, position)]

    def at_step(self, number: int) -> Results:
        """Return the results after this number of corrections, for reading while these are open."""
        view = copy.copy(self)
        view.steps, view.undone, view._release = self.steps[: number + 1], [], lambda: None
        return view

    def changed_positions(self, number: int) -> list[int]:
        """Return the positions of the frames that a step has written."""
        folder = self._root / f"{_step_folder(number)}{_MAPS}/"
        names = {file.name for file in folder.iterdir()} if folder.exists() else ()
        return [position for position in range(len(self)) if f"{position:05d}.png" in names]

    def count_emptied(self, number: int) -> int:
        """Return the number of frames that had an object before a step, and have none after it."""
        before, after = (self.at_step(step).labels for step in (number - 1, number))
        return sum(bool(before[n].any() and not after[n].any()) for n in self.changed_positions(number))

    # Writing

    def append(
        self, frame_time: FrameTime, values: NDArray[np.uint8], main_values: NDArray[np.uint8] | None = None
    ) -> None:
        """Add a frame with its probability map times 255, and that without bystanders if it has some."""
        self._store_maps(0, len(self), values, main_values)
        with self._report_full_disk(), (self._folder / _FRAMES).open("ab") as file:
            file.write(_format_line(frame_time))
        self.frame_times.append(frame_time)

    def set_objects(self, objects: VideoObjects, cuts: Sequence[int]) -> None:
        """Add the objects and the cuts, after the last frame."""
        for position, labels in enumerate(objects.labels):
            self._store(_file_name(0, _LABELS, position), encode_image(labels))
        self.cuts, self.steps = list(cuts), [Step(objects=list(objects.objects), is_complete=True)]
        self._store_state()

    def rename_objects(self, names: Mapping[int, str | None]) -> None:
        """Give the objects of some IDs other names in all steps; a copy or the next `commit` stores them."""
        for step in (*self.steps, *self.undone):
            step.objects = [replace(obj, name=names.get(obj.id, obj.name)) for obj in step.objects]

    def begin(self, correction: Correction) -> Step:
        """Begin the step of a correction; undone steps can no longer be restored."""
        self._describe_objects()
        last, dropped, self.undone = self.steps[-1], len(self.undone), []
        self._store_state()
        for number in range(len(self.steps), len(self.steps) + dropped + 1):  # a crash may have left one more
            shutil.rmtree(self._folder / _step_folder(number), ignore_errors=True)
        self.steps.append(Step(correction, objects=last.objects))
        self._store_state()
        return self.steps[-1]

    def write(
        self, position: int, values: NDArray[np.uint8], labels: NDArray[np.uint8], drawn: Collection[int] | None = None
    ) -> None:
        """Replace a frame in the last step.

        Args:
            position: Position of the frame.
            values: Probability map of all objects times 255, uint8 [h, w] of any size.
            labels: Label map, uint8 [h, w].
            drawn: IDs of the objects that were drawn, which are no bystanders from now on; None for all objects.
        """
        main_values = None
        if drawn is not None and self._find(_MAIN, position) != self._find(_MAPS, position):
            before = resize_labels(self.main_maps[position], values.shape)
            owners = resize_labels(extend_labels(labels) if labels.any() else labels, values.shape)
            main_values = np.where(np.isin(owners, list(drawn)), values, np.minimum(values, before))
        number = len(self.steps) - 1
        self._store(_file_name(number, _LABELS, position), encode_image(labels))
        self._store_maps(number, position, values, main_values)
        self._is_described = False

    def commit(self, *, is_complete: bool = True) -> None:
        """Describe the objects again and store the last step; `is_complete` if it has reached all frames."""
        self._describe_objects()
        self.steps[-1].is_complete = is_complete
        self._store_state()

    def undo(self) -> Correction:
        """Take back the last correction and return it.

        Raises:
            InputError: There is none.
        """
        if not (correction := self.steps[-1].correction):
            raise InputError("no correction to undo")
        self._describe_objects()
        self.undone.insert(0, self.steps.pop())
        self._store_state()
        return correction

    def redo(self) -> Correction:
        """Restore the correction that was undone last and return it.

        Raises:
            InputError: There is none.
        """
        if not (self.undone and (correction := self.undone[0].correction)):
            raise InputError("no correction to redo")
        self._describe_objects()
        self.steps.append(self.undone.pop(0))
        self._is_described = False  # the step before may have reached more frames since
        self.commit(is_complete=self.steps[-1].is_complete)
        return correction

    def _describe_objects(self) -> None:
        if self._is_described:
            return
        number = len(self.steps) - 1
        if number:
            before, correction = self.at_step(number - 1), self.steps[-1].correction
            clicked = correction.frame if correction else 0  # it comes first, as the best frame of a new object
            positions = sorted(self.changed_positions(number), key=lambda n: self.frame_times[n].index != clicked)
            self.steps[-1].objects = update_objects(
                before.steps[-1].objects, self.frame_times, before.labels, self.labels, positions
            )
        else:
            self.steps[-1].objects = objects_in(self.labels, self.frame_times)
        self._is_described = True

    # Files

    @property
    def _folder(self) -> Path:
        assert isinstance(self._root, Path), "results in a zip are read-only; change a copy"
        return self._root

    def _find(self, kind: str, position: int) -> str:
        """Return the name of a frame's file in the last step that has changed the frame."""
        if not 0 <= position < len(self):
            raise IndexError(position)
        numbers = range(len(self.steps) - 1, 0, -1)
        number = next((n for n in numbers if (self._root / _file_name(n, _MAPS, position)).exists()), 0)
        if kind == _MAIN and not (self._root / _file_name(number, _MAIN, position)).exists():
            kind = _MAPS
        return _file_name(number, kind, position)

    def _read(self, kind: str, position: int) -> NDArray[np.uint8]:
        name = self._find(kind, position)
        return decode_gray(self._read_file(name), str(self._root / name))

    def _read_file(self, name: str) -> bytes:
        try:
            return retry_while_open((self._root / name).read_bytes)
        except (*_DAMAGE, KeyError) as error:
            raise InputError(f"{self._root / name}: missing or damaged; segment the video again") from error

    def _read_files(self) -> Iterator[tuple[str, bytes]]:
        """Yield the name and the content of each file."""
        yield from ((name, self._read_file(name)) for name in self._list_files())
        yield _FRAMES, b"".join(map(_format_line, self.frame_times))
        if self.has_objects:
            yield _STATE, self._format_state()

    def _list_files(self) -> Iterator[str]:
        """Yield the names of all maps and label maps; a zip of somebody else may have others."""
        for number in range(max(len(self.steps) + len(self.undone), 1)):
            for position in self.changed_positions(number):
                names = (_file_name(number, kind, position) for kind in (_MAPS, _MAIN, _LABELS))
                yield from (name for name in names if (self._root / name).exists())

    def _store_maps(
        self, number: int, position: int, values: NDArray[np.uint8], main_values: NDArray[np.uint8] | None
    ) -> None:
        if main_values is None or np.array_equal(values, main_values):
            self._remove(_file_name(number, _MAIN, position))
        else:
            self._store(_file_name(number, _MAIN, position), encode_image(main_values))
        self._store(_file_name(number, _MAPS, position), encode_image(values))  # last: readers look for this one

    def _store_state(self) -> None:
        self._store(_STATE, self._format_state())

    def _format_state(self) -> bytes:
        steps, undone = ([step.to_dict() for step in steps] for steps in (self.steps, self.undone))
        state = {"threshold": self.threshold, "cuts": self.cuts, "steps": steps, "undone": undone}
        edges = "tracked" if self.is_tracked else "network"
        return json.dumps(state if self.has_old_edges else state | {"edges": edges}).encode()

    def _store(self, name: str, data: bytes) -> None:
        # Not `atomic_path`, which searches the folder for abandoned files: here that would be once per frame.
        path = self._folder / name
        partial_path = path.with_suffix(".partial")
        with self._report_full_disk():
            path.parent.mkdir(parents=True, exist_ok=True)
            partial_path.write_bytes(data)
            retry_while_open(lambda: partial_path.replace(path))

    def _remove(self, name: str) -> None:
        retry_while_open(lambda: (self._folder / name).unlink(missing_ok=True))

    @contextmanager
    def _report_full_disk(self) -> Iterator[None]:
        """Turn an error in a temporary folder into an InputError; the owner of another folder knows the remedy."""
        try:
            yield
        except OSError as error:
            if not isinstance(self._release, weakref.finalize):
                raise
            raise InputError(
                f"{self._folder.parent}: no space for temporary files ({error.strerror}); free some, or set TMPDIR"
            ) from error


def check_sizes(archive: zipfile.ZipFile) -> None:
    """Raise InputError if a file in a zip of results is too large to unpack."""
    for entry in archive.infolist():
        if entry.file_size > _MAX_ENTRY_BYTES:
            problem = f"unpacks to more than {_MAX_ENTRY_BYTES >> 20} MiB"
            raise InputError(f"{archive.filename}: {brief(entry.filename)} {problem}; create the project again")


def _format_line(frame_time: FrameTime) -> bytes:
    return f"{json.dumps([frame_time.index, frame_time.time])}\n".encode()


def _step_folder(number: int) -> str:
    return f"corrections/{number}/" if number else ""


def _file_name(number: int, kind: str, position: int) -> str:
    return f"{_step_folder(number)}{kind}/{position:05d}.png"
