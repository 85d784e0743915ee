"""Choosing some of a dataset's sequences: by name, by a list, by a split."""

from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path, PurePosixPath

from isomer.errors import InputError, reason, suggestion
from isomer.media.images.files import IMAGE_SUFFIXES
from isomer.system.files import decode_text, unquote

DAVIS16_VAL = (
    "blackswan",
    "bmx-trees",
    "breakdance",
    "camel",
    "car-roundabout",
    "car-shadow",
    "cows",
    "dance-twirl",
    "dog",
    "drift-chicane",
    "drift-straight",
    "goat",
    "horsejump-high",
    "kite-surf",
    "libby",
    "motocross-jump",
    "paragliding-launch",
    "parkour",
    "scooter-black",
    "soapbox",
)
"""The 20 validation sequences of DAVIS-2016."""


def select_sequences[T](
    dataset: str | Path, sequences: Mapping[str, T], names: Sequence[str] = (), exclude: Sequence[str] = ()
) -> dict[str, T]:
    """Return the named sequences, by default all, without those to exclude, in the dataset's order.

    Names are those of sequences, `davis16-val`, or files for `read_split`.
    """
    selected = _resolve(dataset, sequences, names) if names else set(sequences)
    selected -= _resolve(dataset, sequences, exclude)
    if not selected:
        raise InputError(f"{', '.join(exclude)}: no other sequence is selected in {dataset}; exclude fewer")
    return {name: value for name, value in sequences.items() if name in selected}


def read_split(path: str | Path) -> list[str]:
    """Read the names of sequences from a text file.

    A line is the name of a sequence or of its folder, or starts with the path of one of its frames, as in the
    `ImageSets` of DAVIS. UTF-8 and UTF-16 are read.
    """
    try:
        lines = decode_text(Path(path).read_bytes()).splitlines()
    except (OSError, UnicodeDecodeError) as error:
        raise InputError(f"{path}: cannot be read as text ({reason(error)}); give a list of sequences") from error
    names = list(dict.fromkeys(_sequence_name(unquote(line)) for line in lines if unquote(line)))
    if not names:
        raise InputError(f"{path}: contains no names; give a list of sequences")
    return names


def _resolve[T](dataset: str | Path, sequences: Mapping[str, T], names: Iterable[str]) -> set[str]:
    selected: list[str] = []
    for name in names:
        if (folder := _sequence_name(name)) in sequences:
            selected.append(folder)
        elif name == "davis16-val":
            selected.extend(DAVIS16_VAL)
        elif Path(name).is_file():
            selected.extend(read_split(name))
        else:
            hint = suggestion(name, sequences)
            raise InputError(f"{name}: neither a sequence of {dataset} nor a file that lists some{hint}")
    # Names can contain spaces; in some lists they are the first of several columns.
    selected = [name if name in sequences else (name.split() or [name])[0] for name in selected]
    if missing := [name for name in selected if name not in sequences]:
        raise InputError(f"{dataset}: has no sequence {', '.join(missing)}; check the folder and the list")
    return set(selected)


def _sequence_name(line: str) -> str:
    """Return the name of a sequence from a line: `my dog`, `./goat/` or `/JPEGImages/480p/goat/00000.jpg ...`."""
    line = line.replace("\\", "/")
    for text in (*line.split()[:1], line):  # the first column, or a name with spaces
        path = PurePosixPath(text)
        if path.suffix.lower() in IMAGE_SUFFIXES and len(path.parts) > 1:
            return path.parent.name
    return PurePosixPath(line).name
