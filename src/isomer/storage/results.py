"""The results of a video on disk, in one layout for a temporary folder, a job, a shard and the zip of a project.

    frames.jsonl        [index, time] of each frame, a line each; with bars also [x, y, width, height] of its picture
    results.json        threshold, edges, origin, searched names, cuts and steps; missing until the objects have IDs
    maps/00000.png      probability map of all objects times 255
    main/00000.png      the same without bystanders, for frames that have some
    objects/00000.png   object IDs, at the size of `isomer.objects.video_objects.label_shape`
    hair/00000.png      coarse map of hair and fur times 255, if the tracker or the default model has run
    corrections/1/      the files of a correction: `patches/00000.png` for each frame that it changes, see `Patch`;
                        one of format 1 or 2 has these frames whole, in the first three folders

`result_files` and `packed_files` read and write these files. `isomer.corrections.history` adds the later steps.
"""

import copy
import json
import zipfile
from bisect import bisect_right
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from enum import StrEnum, auto
from functools import partial
from itertools import chain, pairwise, product, takewhile
from operator import eq
from pathlib import Path
from typing import Self

import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError, InputError, brief, reason
from isomer.masks import Window, probability_from_uint8, probability_to_uint8, window_box
from isomer.media.images.files import decode_gray, encode_image
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime, LazyMaps, MapSequence, TrackedObject
from isomer.objects.video_objects import VideoObjects
from isomer.options import parse_crop
from isomer.storage.packed_files import PackedFiles
from isomer.storage.patch import Patch
from isomer.storage.result_files import DAMAGE, ResultFiles
from isomer.storage.step import Step

_FRAMES, _STATE = "frames.jsonl", "results.json"
_MAPS, _MAIN, LABELS, _HAIR, _PATCHES = "maps", "main", "objects", "hair", "patches"


class Origin(StrEnum):
    """How the first maps of some results came about, which decides whether a cover can rely on them."""

    CUTOUT = auto()  # drawn for a clean outline, which may cost a limb
    HIDING = auto()  # drawn for hiding; see `isomer.options.hiding`
    IMPORT = auto()  # given by the user


class Results:
    """Probability maps, labels, objects, cuts and corrections of a video; a context manager. One writes at a time.

    Frames are addressed by their position, which counts the segmented frames from 0. Users give the index of a frame
    in its video; `position_of` converts it.

    Args:
        folder: Folder for the files, which replace earlier results there; None for a temporary one.
        threshold: Minimum probability of an object.

    Attributes:
        frame_times: Index and time of each frame.
        pictures: `Frame.picture` of each frame, within which it was segmented.
        cuts: Positions at which a shot begins, without 0.
        steps: The result of the stream, then each correction. Empty until the objects have IDs.
        undone: Steps that can be restored, the next one first.
        deleted: Steps that have been deleted or can no longer be redone, the latest last. A copy lacks them.
        is_tracked: Whether the tracker has drawn the maps of the first step.
        origin: How those maps came about.
        has_rough_ids: Whether the IDs only serve corrections; see `isomer.pipeline.first_results`.
        searched_names: Names for which the detector has searched all of each frame, so that such objects can be hidden.
        search: Results that were drawn for hiding, which an output needs beside these; see `isomer.pipeline.hiding`.
        edges_folder: Folder in the cache in which outputs keep their edges for the next run; None to keep none.
    """

    def __init__(self, folder: Path | None = None, threshold: float = 0.5) -> None:
        self._reset(ResultFiles(folder), threshold)
        for name in (_MAPS, _MAIN, LABELS, _HAIR, "corrections"):
            self._files.remove_folder(name)
        self._files.remove(_STATE)
        self._files.write(_FRAMES, b"")

    def _reset(self, files: ResultFiles, threshold: float) -> None:
        self._files, self._close, self.threshold = files, files.close, threshold
        self.frame_times: list[FrameTime] = []
        self.pictures: list[Window | None] = []
        self.cuts: list[int] = []
        self.steps: list[Step] = []
        self.undone: list[Step] = []
        self.deleted: list[Step] = []
        self.is_tracked = self.has_rough_ids = False
        self.origin = Origin.CUTOUT
        self.searched_names = frozenset[str]()
        self.search: Results | None = None
        self.edges_folder: Path | None = None
        self._skipped = frozenset[int]()  # numbers of the steps whose patches are not applied

    @classmethod
    def open(cls, path: Path) -> Results:
        """Open the frames that a folder has by now, or a zip, which is read-only.

        Raises:
            InputError: The results are missing or damaged.
        """
        results = cls.__new__(cls)
        try:
            results._reset(ResultFiles(path) if path.is_dir() else PackedFiles.open(path), 0.5)
            results._load()
        except InputError:
            raise
        except DAMAGE as error:
            raise InputError(f"{path}: cannot be read ({reason(error)}); segment the video again") from error
        except (AttributeError, KeyError, OverflowError, TypeError, ValueError) as error:
            raise InputError(f"{path}: invalid results ({brief(error)}); segment the video again") from error
        return results

    def _load(self) -> None:
        if _STATE in self._files:  # before the frames, which are complete if it exists
            state = json.loads(self._files.read(_STATE))
            self.threshold, self.cuts = float(state["threshold"]), [int(cut) for cut in state["cuts"]]
            steps = [Step.from_dict(step, number) for number, step in enumerate(state["steps"] + state["undone"])]
            self.steps, self.undone = steps[: len(state["steps"])], steps[len(state["steps"]) :]
            self.deleted = [Step.from_dict(step, 0) for step in state.get("deleted", ())]
            self.is_tracked = state.get("edges") == "tracked"
            self.has_rough_ids = bool(state.get("rough_ids"))
            self.searched_names = frozenset(state.get("searched", ()))
            self.origin = Origin(state.get("origin", Origin.HIDING if self.searched_names else Origin.CUTOUT))
        *lines, _unfinished = self._files.read(_FRAMES).split(b"\n")
        for index, time, *box in map(json.loads, lines):
            self.frame_times.append(FrameTime(int(index), float(time)))
            self.pictures.append(parse_crop(str(box[0])) if box else None)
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
        for name, data in source._read_files(source._list_files()):
            other._files.write(name, data)
        other._load()
        return other

    def draft(self) -> Results:
        """Return a temporary copy that is valid while these are open. Of a zip, it stores only what is changed."""
        if not isinstance(self._files, PackedFiles):
            return self.copy()
        other = Results.__new__(Results)
        other._reset(PackedFiles(self._files.archive, is_writable=True), self.threshold)
        other._files.write(_STATE, self._format_state())
        other._load()
        return other

    def save(self, path: Path, start: int = 0) -> None:
        """Write the results as a zip, or only their frames from a position on; the same results give the same bytes."""
        with path.open("wb") as file:
            if start:
                copied, rest = [], chain(self._read_frames(start, 0), [(_FRAMES, self._format_lines(start))])
            else:
                names = self._list_files()
                copied = self._files.copy_beginning([old for old, _ in takewhile(lambda pair: eq(*pair), names)], file)
                rest = chain(self._read_files(names[len(copied) :]))
            with zipfile.ZipFile(file, "w") as archive:
                archive.filelist += copied
                for name, data in rest:
                    archive.writestr(zipfile.ZipInfo(name), data)

    def close(self) -> None:
        """Close the zip, or delete the temporary folder."""
        self._close()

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
        return LazyMaps(len(self), partial(self._read, LABELS))

    @property
    def has_objects(self) -> bool:
        """Whether all frames are there and their objects have IDs."""
        return bool(self.steps)

    @property
    def objects(self) -> VideoObjects:
        """Objects as the last step describes them, with their labels."""
        return VideoObjects(self.steps[-1].objects, self.frame_times, self.labels)

    @property
    def listed_objects(self) -> tuple[TrackedObject, ...]:
        """Objects before all corrections, as a project file lists them; none while their IDs are rough."""
        return tuple(self.steps[0].objects) if self.steps and not self.has_rough_ids else ()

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

    def position_of(self, index: int) -> int:
        """Return the position of the frame with an index; raises ArgumentError if it was not segmented."""
        indices = [frame.index for frame in self.frame_times]
        if index not in indices:
            known = f"{min(indices)} to {max(indices)}"
            raise ArgumentError("frame", index, f"not among the segmented frames; use one of {known}")
        return indices.index(index)

    def read_selected(self, position: int, selected: Collection[int]) -> NDArray[np.uint8]:
        """Return a frame's map with only the objects of some IDs."""
        probability = probability_from_uint8(self.maps[position])
        return probability_to_uint8(self.objects.remove_unselected(position, probability, selected))

    def read_hair(self, position: int) -> NDArray[np.uint8] | None:
        """Return a frame's `FrameMaps.hair`, which no correction changes."""
        name = _file_name(0, _HAIR, position)
        return self._decode(name) if name in self._files else None

    def at_step(self, number: int | None) -> Self:
        """Return the results after so many corrections, for reading while these are open; None for all."""
        if number is None:
            return self
        view = copy.copy(self)
        view.steps, view.undone, view._close = self.steps[: number + 1], [], lambda: None
        return view

    def without_steps(self, numbers: Collection[int]) -> Self:
        """Return the results without the patches of some steps in their maps and labels, for reading."""
        view = copy.copy(self)
        view._skipped, view._close = self._skipped.union(numbers), lambda: None
        return view

    def with_search(self, search: Results) -> Results:
        """Return the results with a `search`, for reading while both are open."""
        view = copy.copy(self)
        view.search, view._close = search, lambda: None
        return view

    def changed_positions(self, number: int) -> list[int]:
        """Return the positions of the frames that a step has changed."""
        step = self._list_steps()[number]
        names = self._files.list_names(_step_folder(step.folder) + (_PATCHES if step.has_patches else _MAPS))
        return [position for position in range(len(self)) if f"{position:05d}.png" in names]

    def list_patching_steps(self, position: int) -> list[int]:
        """Return the numbers of the steps that have a patch for a frame."""
        patching = (number for number, step in enumerate(self.steps) if step.has_patches)
        return [n for n in patching if _file_name(self.steps[n].folder, _PATCHES, position) in self._files]

    def read_patch(self, number: int, position: int) -> Patch | None:
        """Return the patch of a step for a frame, if it has one."""
        name = _file_name(self.steps[number].folder, _PATCHES, position)
        return Patch.from_image(self._decode(name)) if name in self._files else None

    # Writing

    def append(
        self,
        frame_time: FrameTime,
        values: NDArray[np.uint8],
        main_values: NDArray[np.uint8] | None = None,
        picture: Window | None = None,
        hair: NDArray[np.uint8] | None = None,
    ) -> None:
        """Add a frame with its probability map times 255, and that without bystanders if it has some."""
        if hair is not None:
            self.store_hair(len(self), hair)
        self._store_maps(0, len(self), values, main_values)
        self._files.append(_FRAMES, _format_line(frame_time, picture))
        self.frame_times.append(frame_time)
        self.pictures.append(picture)

    def extend(self, other: Results) -> None:
        """Add the frames of results without corrections, and their objects if they have some."""
        for name, data in other._read_frames(0, len(self)):
            self._files.write(name, data)
        self._files.append(_FRAMES, other._format_lines())
        self.frame_times += other.frame_times
        self.pictures += other.pictures
        if other.has_objects:
            self.cuts, self.steps = other.cuts, other.steps
            self.store_steps()

    def store_labels(self, position: int, labels: NDArray[np.uint8]) -> None:
        """Give a frame its labels, before the objects are known."""
        self._files.write(_file_name(0, LABELS, position), encode_image(labels))

    def store_hair(self, position: int, hair: NDArray[np.uint8]) -> None:
        """Give a frame its map of hair, before any correction."""
        self._files.write(_file_name(0, _HAIR, position), encode_image(hair))

    def set_objects(self, objects: VideoObjects, cuts: Sequence[int]) -> None:
        """Add the objects and the cuts, after the last frame."""
        for position, labels in enumerate(objects.labels):
            self.store_labels(position, labels)
        self.cuts, self.steps = list(cuts), [Step(objects=list(objects.objects), is_complete=True)]
        self.store_steps()

    def rename_objects(self, names: Mapping[int, str | None]) -> None:
        """Give the objects of some IDs other names in all steps; a copy or `store_steps` stores them."""
        for step in (*self.steps, *self.undone):
            step.objects = [replace(obj, name=names.get(obj.id, obj.name)) for obj in step.objects]

    def store_frame(
        self,
        position: int,
        values: NDArray[np.uint8],
        main_values: NDArray[np.uint8] | None,
        labels: NDArray[np.uint8] | None,
    ) -> None:
        """Replace the maps and the labels of a frame in the last step, which has no patches."""
        step = self.steps[-1] if self.steps else Step()
        if labels is not None:  # results without objects have none
            self._files.write(_file_name(step.folder, LABELS, position), encode_image(labels))
            step.is_described = False
        self._store_maps(step.folder, position, values, main_values)

    def store_patch(self, number: int, position: int, patch: Patch | None) -> None:
        """Replace the patch of a step for a frame; None removes it."""
        name = _file_name(self.steps[number].folder, _PATCHES, position)
        if patch is None or patch.is_empty:
            self._files.remove(name)
        else:
            self._files.write(name, encode_image(patch.to_image()))
        for step in self.steps[number:]:
            step.is_described = False

    def store_steps(self) -> None:
        """Store `steps`, `undone` and `deleted` as they are now."""
        self._files.write(_STATE, self._format_state())

    def remove_files(self, step: Step) -> None:
        """Delete the patches or frames of a correction."""
        self._files.remove_folder(_step_folder(step.folder))

    # Files

    def _list_steps(self) -> list[Step]:
        """Return all steps that have files, also before the objects have IDs."""
        return [*self.steps, *self.undone] or [Step()]

    def _find(self, kind: str, position: int) -> str:
        """Return the name of a frame's file in the last step that has the whole frame."""
        if not 0 <= position < len(self):
            raise IndexError(position)
        folders = (step.folder for step in reversed(self.steps[1:]) if not step.has_patches)
        folder = next((n for n in folders if _file_name(n, _MAPS, position) in self._files), 0)
        if kind == _MAIN and _file_name(folder, _MAIN, position) not in self._files:
            kind = _MAPS
        return _file_name(folder, kind, position)

    def _read(self, kind: str, position: int) -> NDArray[np.uint8]:
        plane = self._read_unpatched(kind, position)
        for number, step in enumerate(self.steps):
            if step.has_patches and number not in self._skipped and (patch := self.read_patch(number, position)):
                plane = patch.apply_to_labels(plane) if kind == LABELS else patch.apply_to_map(plane)
        return plane

    def _read_unpatched(self, kind: str, position: int) -> NDArray[np.uint8]:
        return self._decode(self._find(kind, position))

    def _decode(self, name: str) -> NDArray[np.uint8]:
        return decode_gray(self._read_file(name), self._files.locate(name))

    def _read_file(self, name: str) -> bytes:
        try:
            return self._files.read(name)
        except (*DAMAGE, KeyError) as error:
            raise InputError(f"{self._files.locate(name)}: missing or damaged; segment the video again") from error

    def _list_files(self) -> list[tuple[str, str]]:
        """Return the name of each image of the layout, and that in a copy; a zip of somebody else may have others.

        The folders of the steps are numbered anew, so that a deleted correction leaves no trace.
        """
        names = []
        for number, step in enumerate(self._list_steps()):
            kinds = [_PATCHES] if step.has_patches else [_MAPS, _MAIN, LABELS, _HAIR]
            for position, kind in product(self.changed_positions(number), kinds):
                if (name := _file_name(step.folder, kind, position)) in self._files:
                    names.append((name, _file_name(number, kind, position)))
        return names

    def _read_files(self, names: Sequence[tuple[str, str]]) -> Iterator[tuple[str, bytes]]:
        """Yield the name and the content of the files of a copy: some of `_list_files`, then the two of text."""
        renumbered = copy.copy(self)
        steps = [replace(step, folder=number) for number, step in enumerate(self._list_steps())]
        renumbered.steps, renumbered.undone = steps[: len(self.steps)], steps[len(self.steps) :]
        renumbered.deleted = []
        for name, new_name in names:
            yield new_name, self._read_file(name)
        yield _FRAMES, self._format_lines()
        if self.has_objects:
            yield _STATE, renumbered._format_state()

    def _read_frames(self, start: int, new_start: int) -> Iterator[tuple[str, bytes]]:
        """Yield the name and content of the first step's files from `start` on; the names count from `new_start`."""
        for number, position in enumerate(range(start, len(self)), new_start):
            for kind in _MAIN, LABELS, _HAIR, _MAPS:
                if (name := _file_name(0, kind, position)) in self._files:
                    yield _file_name(0, kind, number), self._read_file(name)

    def _store_maps(
        self, number: int, position: int, values: NDArray[np.uint8], main_values: NDArray[np.uint8] | None
    ) -> None:
        if main_values is None or np.array_equal(values, main_values):
            self._files.remove(_file_name(number, _MAIN, position))
        else:
            self._files.write(_file_name(number, _MAIN, position), encode_image(main_values))
        self._files.write(_file_name(number, _MAPS, position), encode_image(values))  # last: readers look for this one

    def _format_lines(self, start: int = 0) -> bytes:
        return b"".join(map(_format_line, self.frame_times[start:], self.pictures[start:], strict=False))

    def _format_state(self) -> bytes:
        steps, undone = ([step.to_dict() for step in steps] for steps in (self.steps, self.undone))
        state = {"threshold": self.threshold, "cuts": self.cuts, "steps": steps, "undone": undone}
        state["edges"] = "tracked" if self.is_tracked else "network"
        if self.origin is not Origin.CUTOUT:
            state["origin"] = self.origin
        if self.has_rough_ids:
            state["rough_ids"] = True
        if self.deleted:
            state["deleted"] = [step.to_dict() for step in self.deleted]
        if self.searched_names:
            state["searched"] = sorted(self.searched_names)
        return json.dumps(state).encode()


def _format_line(frame_time: FrameTime, picture: Window | None) -> bytes:
    box = [window_box(picture)] if picture else []
    return f"{json.dumps([frame_time.index, frame_time.time, *box])}\n".encode()


def _step_folder(number: int) -> str:
    return f"corrections/{number}/" if number else ""


def _file_name(number: int, kind: str, position: int) -> str:
    return f"{_step_folder(number)}{kind}/{position:05d}.png"
