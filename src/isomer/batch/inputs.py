"""Finds the videos of a batch, and where the outputs of each go."""

import glob
import json
import os
import re
import warnings
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS
from isomer.media.detection import is_video
from isomer.media.images.files import IMAGE_SUFFIXES
from isomer.media.reading.pipe import is_input_pipe
from isomer.storage.inputs import fingerprint_frames
from isomer.storage.project import has_corrections, project_beside
from isomer.system.files import decode_text, local_path, suggest_file, unquote
from isomer.system.fingerprint import fingerprint

MANIFEST = "manifest.json"
"""Name of the manifest in the output folder; see `isomer.batch.manifest`."""


@dataclass(frozen=True)
class Video:
    """One video of a batch."""

    path: Path  # absolute path of a video file or a folder of images
    target: Path  # absolute path of the outputs without their suffixes: `<target>_overlay.mp4` and so on


def fingerprint_video(video: Video, common_inputs: str) -> str:
    """Return the fingerprint of a video's frames and corrections, together with that of the inputs of all videos."""
    project = project_beside(video.path)
    try:
        frames = None if is_input_pipe(video.path) else fingerprint_frames(video.path)
        return fingerprint(common_inputs, frames, files=[project] if has_corrections(project) else [])
    except InputError, OSError, ValueError:  # its worker reports that, and the batch goes on
        return fingerprint(common_inputs)


def find_videos(inputs: Sequence[str | Path], output: str | Path) -> list[Video]:
    """Find the videos. Outputs get the same subfolders below `output` as the videos have in their folder.

    Outputs of earlier runs in such a folder are skipped with a warning.

    Args:
        inputs: Videos, folders that contain videos or folders of images, glob patterns, and lists: `.txt` files with
            one video or folder per line.
        output: Output folder of the batch; it is not searched.

    Raises:
        InputError: An input is missing or has no videos, or two videos would have the same outputs.
    """
    output = Path(output).absolute()
    named: list[Path] = []
    found: dict[Path, Path] = {}  # video -> its path below the folder it was found in
    for entry in _entries(inputs):
        if not entry.is_dir():
            named.append(entry)
            continue
        videos = _search(entry, output)
        if not videos:
            raise InputError(f"{entry}: no videos in this folder; give one with videos or images")
        if videos == [entry]:
            named.append(entry)
        else:
            found |= {video: video.relative_to(entry) for video in videos}
    found = _shorten_paths(named) | found

    videos_at: dict[Path, Path] = {}
    for path, relative in found.items():
        target = output / (relative if path.is_dir() else relative.with_suffix(""))
        if target in videos_at:
            raise InputError(
                f"{path}: would have the same outputs as {videos_at[target]}; rename one, or leave one out"
            )
        videos_at[target] = path
    return [Video(path, target) for target, path in videos_at.items()]


def _shorten_paths(videos: Sequence[Path]) -> dict[Path, Path]:
    """Return the paths of videos below their common folder.

    Drives of Windows have no common folder. If there are several, each gets a folder with its letter or its name.
    """
    folders: dict[Path, Path] = {}  # root of a drive -> common folder of its videos
    for video in videos:
        root = (video, *video.parents)[-1]
        folder = folders.get(root, video.parent)
        folders[root] = next(parent for parent in (folder, *folder.parents) if video.parent.is_relative_to(parent))
    paths = {}
    for video in videos:
        drive = re.findall(r"\w[^\\:]*", video.drive) if len(folders) > 1 else []
        paths[video] = Path(*drive, *video.relative_to(folders[(video, *video.parents)[-1]]).parts)
    return paths


def _entries(inputs: Sequence[str | Path]) -> list[Path]:
    """Expand lists and glob patterns to absolute paths that exist."""
    entries: list[Path] = []
    for entry in map(str, inputs):
        path = local_path(entry)
        if path.suffix.lower() == ".txt" and path.is_file():
            entries += _lines(path)  # missing videos fail one by one, without stopping the others
        elif path.exists():
            entries.append(path.absolute())
        elif matches := sorted(glob.glob(entry, recursive=True)):  # noqa: PTH207 (may be absolute)
            entries += [Path(match).absolute() for match in matches]
        else:
            raise InputError(f"{entry}: no such file or folder{suggest_file(path)}; check the path or the pattern")
    if not entries:
        raise InputError(f"{', '.join(map(str, inputs))}: names no videos; give videos, folders or patterns")
    return list(dict.fromkeys(entries))


def _lines(path: Path) -> list[Path]:
    """Read the paths in a list, which are relative to it, so that it means the same from anywhere."""
    try:
        lines = decode_text(path.read_bytes()).splitlines()
    except (OSError, UnicodeDecodeError) as error:
        raise InputError(f"{path}: cannot be read; give a text file with one video per line") from error
    return [path.parent.absolute() / unquote(line) for line in lines if unquote(line)]


def _search(folder: Path, output: Path) -> list[Path]:
    """Return all videos below a folder, in the order of their names.

    A folder with images and without videos counts as one video, and its subfolders are not searched.
    """
    videos: list[Path] = []
    left_out: list[Path] = []
    listed: set[Path] = set()
    for here, folders, files in _walk(folder, output):
        listed |= _outputs_listed(here / MANIFEST)
        files = sorted(name for name in files if not name.startswith("."))
        images = [name for name in files if Path(name).suffix.lower() in IMAGE_SUFFIXES]
        others = {*files} - {*images[1:]}  # one image is enough to find out whether all are animated
        if images and not any(is_video(here / name) for name in others):  # beside videos they are covers
            (left_out if here in listed else videos).append(here)
            folders.clear()
            continue
        files = [name for name in files if is_video(here / name)]
        folders[:] = sorted(name for name in folders if not name.startswith(".") and (here / name) != output)
        earlier = _outputs_among([*files, *folders])
        left_out += [here / name for name in (*files, *folders) if name in earlier]
        videos += [here / name for name in files if name not in earlier]
        folders[:] = [name for name in folders if name not in earlier]
    left_out += [video for video in videos if video in listed]
    if left_out:
        warnings.warn(f"{folder}: left out {len(left_out)} earlier outputs, such as {left_out[0].name}", stacklevel=2)
    return [video for video in videos if video not in listed]


def _walk(folder: Path, output: Path) -> Iterator[tuple[Path, list[str], list[str]]]:
    """Walk a folder as `os.walk` does, but follow links and skip the output folder.

    Each folder is yielded once. Those that are reached only through links come last.
    """
    seen = {os.path.realpath(output)} - {os.path.realpath(folder)}
    waiting = [folder]
    while waiting:
        for parent, folders, files in os.walk(waiting.pop(0)):
            here, real = Path(parent), os.path.realpath(parent)
            if real in seen:
                folders.clear()
                continue
            seen.add(real)
            yield here, folders, files
            waiting += [here / name for name in folders if (here / name).is_symlink()]


def _outputs_listed(manifest: Path) -> set[Path]:
    """Return the outputs that the manifest of a batch lists; none if the file is missing or no manifest."""
    try:
        videos = json.loads(manifest.read_text(encoding="utf-8"))["videos"]
        return {Path(output) for record in videos.values() for output in record["outputs"]}
    except OSError, ValueError, KeyError, TypeError, AttributeError, RecursionError:
        return set()


def _outputs_among(names: Sequence[str]) -> set[str]:
    """Return the names in a folder that look like outputs of other entries: clip_overlay.mp4 beside clip.mp4."""
    stems = {Path(name).stem for name in names} | set(names)  # of files and folders
    suffixes = [output.suffix for output in OUTPUT_FORMATS.values()]
    plain = {name: re.sub(r"-\d+(?=(\.\w+)?$)", "", name) for name in names}  # without the number of a free name
    return {
        name
        for name, text in plain.items()
        if any(text.endswith(suffix) and text.removesuffix(suffix) in stems for suffix in suffixes)
    }
