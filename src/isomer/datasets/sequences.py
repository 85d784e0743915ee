"""Videos with masks and stored optical flow, as folders of images."""

import warnings
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from itertools import pairwise
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.datasets.masks import RECOGNIZE, MaskReader, MaskValues
from isomer.errors import InputError
from isomer.flow import Flow
from isomer.flow.flo import read_flo
from isomer.flow.kitti import read_kitti_flow
from isomer.media.frame_names import parse_frame_names
from isomer.media.images.files import MAX_PIXELS
from isomer.system.stored_formats import PREPARED_DATA

ESTIMATOR_NOTE = "estimator.txt"
"""File beside stored flow with the name of its estimator: flow of two estimators must not mix."""

_FLOW_SUFFIXES = {".png", ".flo", ".txt"}  # and the note on the estimator

_MILLISECONDS = 10  # from this distance on, names can be rounded times: 33, 67, 100
_JITTER = 0.2  # fraction of a step by which these can be off


@dataclass(frozen=True)
class VideoSequence:
    """One video with masks."""

    name: str  # name of the sequence
    frames: tuple[Path, ...]  # image files of the frames, in order
    # mask files by the frame's name without suffix. A frame can have several files or none
    masks: dict[str, tuple[Path, ...]]
    # folders with stored flow by temporal step: `<frame>.png` (see `isomer.flow.kitti`) or `<frame>.flo` is the flow
    # from this frame to the one that many steps later. Some can be missing
    flow: Mapping[int, Path] = field(default_factory=dict)
    values: MaskValues = RECOGNIZE  # meaning of the mask values

    @cached_property
    def mask_reader(self) -> MaskReader:
        """Reader of the sequence's masks."""
        return MaskReader(self.masks, self.values)

    def mask(self, frame: Path, max_pixels: int = MAX_PIXELS) -> NDArray[np.uint8]:
        """Return the mask of a frame that has one, uint8 [H, W]: 255 object, 0 background, 128 unknown."""
        return self.mask_reader.read_trimap(frame.stem, max_pixels)

    def stored_flow(self, frame: Path, step: int) -> Flow | None:
        """Return the flow from a frame to the one `step` steps later, float32 [h, w, 2]; None if it is not stored."""
        if step not in self.flow:
            return None
        for suffix, read in ((".png", read_kitti_flow), (".flo", read_flo)):
            path = self.flow[step] / f"{frame.stem}{suffix}"
            if path.is_file():
                return read(path)
        return None

    def pairs(self, step: int) -> list[tuple[Path, Path]]:
        """List the pairs of frames that are `step` steps apart and whose first frame has a mask.

        The numbers in the file names tell how far apart frames are. One step is the smallest distance in a clip, so a
        video of which only every fifth frame is stored has pairs too.
        """
        names = parse_frame_names(frame.stem for frame in self.frames)
        clips: dict[tuple[object, ...], dict[int, Path]] = defaultdict(dict)
        for frame in self.frames:
            clips[names[frame.stem].clip][names[frame.stem].number] = frame
        return [pair for clip in clips.values() for pair in _pairs(clip, step) if pair[0].stem in self.masks]


def _pairs(clip: Mapping[int, Path], step: int) -> Iterator[tuple[Path, Path]]:
    """Yield the pairs of frames of a clip, given by number, that are `step` steps apart."""
    numbers = sorted(clip)
    unit = min((after - before for before, after in pairwise(numbers)), default=1)
    jitter = int(unit * _JITTER) if unit >= _MILLISECONDS else 0
    for number in numbers:
        target = number + step * unit
        near = numbers[bisect_left(numbers, target - jitter) : bisect_right(numbers, target + jitter)]
        if near:
            yield clip[number], clip[min(near, key=lambda other: abs(other - target))]


def flow_folder(sequence: Path, step: int) -> Path:
    """Return the folder for the flow of a temporal step in the layout `isomer`: `flow`, `flow_2`, `flow_3`."""
    return sequence / ("flow" if step == 1 else f"flow_{step}")


def find_flow_folders(frame_folder: Path, frames: Collection[str]) -> dict[int, Path]:
    """Find the folders with stored flow by temporal step; only the layout `isomer` has some."""
    if frame_folder.name != "frames":
        return {}
    sequence = frame_folder.parent
    steps = [1] + [int(path.name[5:]) for path in sequence.glob("flow_*") if path.name[5:].isdecimal()]
    folders = {step: folder for step in sorted(steps) if (folder := flow_folder(sequence, step)).is_dir()}
    for folder in folders.values():
        read_estimator(folder)
        if other := next((file for file in flo_files(folder) if file.stem not in frames), None):
            raise InputError(f"{other}: is flow without a frame in {frame_folder}; name it like its first frame")
        if other := next((file for file in folder.glob("[!.]*.*") if file.suffix not in _FLOW_SUFFIXES), None):
            warnings.warn(f"{folder}: ignores flow such as {other.name}; use .flo files or 16-bit PNGs", stacklevel=2)
    return folders


def flo_files(folder: Path) -> list[Path]:
    """List the `.flo` files of a folder."""
    return sorted(path for path in folder.glob("*.flo") if not path.name.startswith("."))


def read_estimator(folder: Path) -> str:
    """Return the name of the estimator of the flow in a folder; without a note, as version 0.2 left it, it is DIS."""
    note = folder / ESTIMATOR_NOTE
    if not note.is_file():
        return "dis"
    name, *lines = note.read_text(encoding="utf-8").strip().split("\n")  # these are `format 2` and so on
    entries = (line.partition(" ") for line in lines)
    PREPARED_DATA.check(note, {key: int(value) if value.isdecimal() else value for key, _, value in entries}, ())
    return name
