"""The video of a project: its fingerprint, its stored paths, and the search for it after a move."""

import hashlib
import os
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path, PurePosixPath

from isomer.errors import InputError
from isomer.media.reading.folder import list_frame_files
from isomer.system.fingerprint import fingerprint

_EARLIER_BYTES = 2**16  # bytes at the start and at the end of a video that the sample of formats 1 and 2 covers
_SYSTEM_FILES = (".DS_Store", "Thumbs.db", "desktop.ini")  # that file managers put into a folder of frames
_MAX_DEPTH = 32  # parts of a stored path that is searched for, which limits the time


def sample_video(video: Path) -> str:
    """Return the number of bytes of a video or of the images in a folder, a hyphen, and their fingerprint."""
    files = list_frame_files(video)
    return f"{_count_bytes(files)}-{fingerprint(files=files)}"


def is_same_video(video: Path, sample: str) -> bool:
    """Return whether a video is the one of a sample. The search for it thus reads no file of another size."""
    size, hyphen, _ = sample.partition("-")
    if not hyphen:
        return _has_earlier_sample(video, sample)
    return size == str(_count_bytes(list_frame_files(video))) and sample == sample_video(video)


def _count_bytes(files: Sequence[Path]) -> int:
    return sum(file.stat().st_size for file in files)


def _has_earlier_sample(video: Path, sample: str) -> bool:
    """Return whether a video has a sample of formats 1 and 2: a hash of a file's ends, or of the names in a folder."""
    if not video.is_dir():
        with video.open("rb") as file:
            start, size = file.read(_EARLIER_BYTES), file.seek(0, 2)
            file.seek(max(0, size - _EARLIER_BYTES))
            return hashlib.sha256(start + str(size).encode() + file.read()).hexdigest() == sample
    names = [file.name for file in video.iterdir()]
    frames = [name for name in names if not _is_system_file(name)]
    spellings = [frames, *([unicodedata.normalize(form, name) for name in frames] for form in ("NFC", "NFD"))]
    return sample in map(_hash_names, [*spellings, names, *([*frames, name] for name in _SYSTEM_FILES)])


def describe_location(video: Path, folder: Path) -> tuple[str, str | None]:
    """Return the path of a video relative to a folder, and its absolute path.

    The first holds if both are moved, the second if the project is moved alone. A link keeps its name, which is also
    that of the outputs.
    """
    video, folder = video.parent.resolve() / video.name, folder.resolve()
    if video.anchor != folder.anchor:  # Windows has no relative path to another drive
        return video.as_posix(), None
    return Path(os.path.relpath(video, folder)).as_posix(), video.as_posix()


def search_video(folder: Path, stored_paths: Sequence[str], stem: str, sample: str) -> Path | None:
    """Return the video with a sample at one of its stored paths or near the project; None if missing.

    `folder` and `stem` are those of the project file. The stored paths are absolute, or relative to that folder.
    """
    return _find_sample(_list_candidates(folder, stored_paths, stem), sample)


def find_namesake(folder: Path, stem: str, sample: str) -> Path | None:
    """Return the video with a sample that lies beside a project and has its name; None if there is none."""
    if "-" not in sample:  # an earlier sample fits the masks of a video as well as its frames
        return None
    return _find_sample((entry for entry in _list_folder(folder) if stem in (entry.stem, entry.name)), sample)


def _find_sample(candidates: Iterable[Path], sample: str) -> Path | None:
    for candidate in candidates:
        with suppress(OSError, InputError, ValueError):  # ValueError: a name that no file can have
            if (candidate.is_file() or candidate.is_dir()) and is_same_video(candidate, sample):
                return candidate
    return None


def _list_candidates(folder: Path, stored_paths: Sequence[str], stem: str) -> Iterator[Path]:
    """Yield the places of a video, the likeliest first."""
    if any(len(Path(path).parts) > _MAX_DEPTH for path in stored_paths):
        return
    places = [_match_spelling(folder / path) for path in stored_paths]
    yield from places
    parts = PurePosixPath(stored_paths[-1]).parts
    bases = folder.resolve(), *folder.resolve().parents[:2]
    for start in range(1, len(parts)):  # an absolute path, whose beginning has changed for the project too
        moved = [_match_spelling(base.joinpath(*parts[start:])) for base in bases]
        yield from moved
        places += moved if start < len(parts) - 1 else []  # the folders above the project may have anything
    # The name of a folder counts: an earlier sample fits the masks of a video as well as its frames.
    for parent in dict.fromkeys([places[0].parent, folder, *(place.parent for place in places)]):
        entries = sorted(_list_folder(parent), key=lambda entry: entry.stem != stem)
        yield from (entry for entry in entries if entry.name == stem or not entry.is_dir())


def _match_spelling(path: Path) -> Path:
    """Return a path as it is spelled on disk: macOS and Windows ignore case, and macOS how accents are encoded."""
    if os.path.lexists(path) or path == path.parent:
        return path
    parent = _match_spelling(path.parent)
    return next((entry for entry in _list_folder(parent) if _fold(entry.name) == _fold(path.name)), parent / path.name)


def _list_folder(folder: Path) -> list[Path]:
    try:
        return sorted(folder.iterdir())
    except OSError, ValueError:
        return []


def _fold(name: str) -> str:
    return unicodedata.normalize("NFD", name).casefold()


def _is_system_file(name: str) -> bool:
    return name.startswith(".") or name in _SYSTEM_FILES


def _hash_names(names: Sequence[str]) -> str:
    return hashlib.sha256("\n".join(sorted(names)).encode(errors="surrogateescape")).hexdigest()
