"""File names of frames and masks: which number counts the frames, and which mask belongs to which frame."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from isomer.errors import InputError

_NUMBER = re.compile(r"\d+(?:\.\d+)?")  # 12.033 is one number: a time in seconds
_LABEL_STUDIO = re.compile(r"task-\d+-annotation-\d+-by-")  # names of its brush masks, which have no frame


class FrameName(NamedTuple):
    """Position of a frame, read from its file name."""

    clip: tuple[object, ...]  # what distinguishes several clips in one folder, such as `a_` and `b_`
    number: int  # number of the frame in its clip
    key: str  # the name up to this number, in lower case: `0003` of `0003_480p`


def parse_frame_names(stems: Iterable[str]) -> dict[str, FrameName]:
    """Read the positions of the frames of one folder from their names without suffix.

    A name can contain other numbers, such as the size in `0003_480p`. The frame number is the one that differs from
    frame to frame.
    """
    names: dict[str, FrameName] = {}
    for pattern, group in _group_by_pattern(stems).items():
        rows = [_numbers(stem) for stem in group]
        columns = list(zip(*rows, strict=True))
        unique = [index for index, column in enumerate(columns) if len(set(column)) == len(column)]
        varying = [index for index, column in enumerate(columns) if len(set(column)) > 1]
        index = next(iter([*(unique if varying else []), *reversed(varying), *reversed(range(len(columns)))]), None)
        for stem, row in zip(group, rows, strict=True):
            if index is None:
                names[stem] = FrameName((pattern,), 0, stem.lower())
                continue
            clip = tuple(row[other] for other in varying if other != index and other not in unique)
            end = list(_NUMBER.finditer(stem))[index].end()
            names[stem] = FrameName((pattern, *clip), row[index], stem[:end].lower())
    return names


def match_masks(frames: Collection[str], masks: Sequence[Path]) -> tuple[dict[str, tuple[Path, ...]], list[Path]]:
    """Assign mask files to frames by their names.

    A mask has the name of its frame, perhaps with an addition (`0003_gt`, `0003_mask1`), or else another name with the
    number of the frame. A frame can have several masks, one per object.

    Returns:
        The mask files by frame name, and the files that belong to none of the frames.

    Raises:
        InputError: Two files of a folder have the same name, or names do not tell their frames.
    """
    if other := next(filter(_LABEL_STUDIO.match, (*frames, *(path.name for path in masks))), None):
        raise InputError(f"{other}: names a task of Label Studio, not a frame; export JSON and use isomer convert")
    _check_unique(masks)
    parsed = parse_frame_names(frames)
    keys = {name.key: stem for stem, name in parsed.items()} | {stem.lower(): stem for stem in frames}
    by_file: dict[Path, str | None] = {path: _find_key(path.stem.lower(), keys) for path in masks}
    if len({name.clip for name in parsed.values()}) == 1:
        by_number = {name.number: stem for stem, name in parsed.items()}
        others = [path for path, stem in by_file.items() if stem is None]
        by_file |= _match_numbers(others, by_number)
    matched: dict[str, tuple[Path, ...]] = {}
    for path, stem in by_file.items():
        if stem is not None:
            matched[stem] = (*matched.get(stem, ()), path)
    return matched, [path for path, stem in by_file.items() if stem is None]


def _check_unique(paths: Sequence[Path]) -> None:
    names: dict[Path, Path] = {}
    for path in paths:
        other = names.setdefault(path.with_suffix(""), path)
        if other != path:
            raise InputError(f"{path}: is a mask of the same frame as {other.name}; keep one of them")


def _find_key(stem: str, keys: dict[str, str]) -> str | None:
    """Return the frame whose name a mask's name starts with, or else contains between separators."""
    ends = [len(stem), *(match.end() for match in reversed(list(re.finditer(r"\d+|[^\W\d_]+", stem))))]
    for end in ends:
        if stem[:end] in keys:
            return keys[stem[:end]]
    starts = [match.start() for match in re.finditer(r"(?<![^\W_])[^\W_]", stem)]
    contained = {keys[part] for start in starts[1:] for end in ends if (part := stem[start:end]) in keys}
    return contained.pop() if len(contained) == 1 else None


def _match_numbers(masks: Sequence[Path], frames: Mapping[int, str]) -> dict[Path, str | None]:
    """Assign masks by the number in their names that takes the most different values of frame numbers."""
    matched: dict[Path, str | None] = {}
    for group in _group_by_pattern({path.stem for path in masks}).values():
        rows = {stem: _numbers(stem) for stem in group}
        columns = list(zip(*rows.values(), strict=True))
        counts = [len(frames.keys() & set(column)) for column in columns]
        best = [index for index, count in enumerate(counts) if count == max(counts)]
        if len({columns[index] for index in best}) > 1 and max(counts) > 1:
            raise InputError(f"{min(masks)}: several numbers could be that of the frame; name masks like their frames")
        matched |= {path: frames.get(rows[path.stem][best[-1]]) for path in masks if best and path.stem in rows}
    return matched


def _group_by_pattern(stems: Iterable[str]) -> dict[str, list[str]]:
    """Group names that differ in their numbers only."""
    groups = defaultdict(list)
    for stem in stems:
        groups[_NUMBER.sub("#", stem).lower()].append(stem)
    return groups


def _numbers(stem: str) -> tuple[int, ...]:
    return tuple(int(number.replace(".", "")) for number in _NUMBER.findall(stem))
