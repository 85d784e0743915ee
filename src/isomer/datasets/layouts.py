"""Finding the frames and masks of a dataset in the folder layouts in use."""

import re
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Literal

from isomer.datasets.images import list_folders, list_images
from isomer.datasets.masks import RECOGNIZE, MaskValues
from isomer.datasets.sequences import VideoSequence, find_flow_folders
from isomer.errors import InputError
from isomer.media.frame_names import match_masks, parse_frame_names

_S = "{sequence}"

LAYOUTS: dict[str, tuple[str, str]] = {
    "isomer": (f"{_S}/frames", f"{_S}/masks"),
    "images": (f"{_S}/images", f"{_S}/masks"),
    "davis": (f"JPEGImages/480p/{_S}", f"Annotations/480p/{_S}"),
    "davis-full": (f"JPEGImages/Full-Resolution/{_S}", f"Annotations/Full-Resolution/{_S}"),
    "davis-1080p": (f"JPEGImages/1080p/{_S}", f"Annotations/1080p/{_S}"),
    "davis-unsupervised": (f"JPEGImages/480p/{_S}", f"Annotations_unsupervised/480p/{_S}"),
    "davis-unsupervised-full": (
        f"JPEGImages/Full-Resolution/{_S}",
        f"Annotations_unsupervised/Full-Resolution/{_S}",
    ),
    "youtube-vos": (f"JPEGImages/{_S}", f"Annotations/{_S}"),
    "segtrack-v2": (f"JPEGImages/{_S}", f"GroundTruth/{_S}"),
    "davsod": (f"{_S}/Imgs", f"{_S}/GT_object_level"),
    "vsod": (f"{_S}/Imgs", f"{_S}/ground-truth"),
    "vsod-gt": (f"{_S}/Imgs", f"{_S}/GT"),
    "paper": (f"{_S}/Frame", f"{_S}/GT"),
    "vsod-folders": (f"Imgs/{_S}", f"GT/{_S}"),
    "frames-masks": (f"frames/{_S}", f"masks/{_S}"),
    "images-masks": (f"images/{_S}", f"masks/{_S}"),
    "fbms": (_S, f"{_S}/GroundTruth"),
    "fbms-gt": (_S, f"{_S}/GT"),
    "fbms-masks": (_S, f"{_S}/masks"),
}
"""Folders of the frames and the masks of a sequence, by layout.

`isomer` is what `isomer prepare` writes, `youtube-vos` also the layout of Long-Videos, `vsod` that of MCL and ViSal,
`paper` that of the published Isomer code. Upper and lower case, hyphens and underscores make no difference, nor do the
`_SYNONYMS`.
"""

# Not `images` for frames: `isomer prepare` writes single images to `images` and `masks`.
_SYNONYMS = {
    **dict.fromkeys(("frame", "img", "imgs", "jpegimages", "rgb"), "frames"),
    **dict.fromkeys(("annotation", "annotations", "groundtruth", "gt", "label", "labels", "mask"), "masks"),
}

type Purpose = Literal["train", "test"]

_SPLITS: dict[Purpose, tuple[str, ...]] = {"train": ("train",), "test": ("test", "val")}
"""Prefixes of the folders with the split for a purpose, the first choice first."""

_OBJECT = re.compile("[1-9][0-9]?")


type Folders = dict[str, Path]
"""Folders by the name of their sequence."""


def find_sequences(root: Path, layout: str | None = None, values: MaskValues | None = None) -> list[VideoSequence]:
    """Find the sequences that have frames and masks, to train on or to prepare.

    Args:
        root: Folder of a dataset or of one sequence. Of several splits in it, the one for training is taken.
        layout: A key of `LAYOUTS`, or `FRAMES:MASKS` with `{sequence}` in both. Recognized by default.
        values: Meaning of the mask values. Recognized by default.

    Returns:
        The sequences in natural order.

    Raises:
        InputError: There are no sequences, several splits could be meant, or the layout is unknown.
    """
    layouts = list(LAYOUTS.values()) if layout is None else [_parse_layout(layout)]

    def find(folder: Path) -> dict[str, tuple[Path, Path]]:
        for frames, masks in layouts:
            mask_folders = _expand(folder, masks)
            pairs = {n: (path, mask_folders[n]) for n, path in _expand(folder, frames).items() if n in mask_folders}
            itself = _expand_itself(folder, frames), _expand_itself(folder, masks)
            if itself[0] and itself[1] and not pairs:
                pairs = {folder.resolve().name: (itself[0], itself[1])}
            if found := {name: pair for name, pair in pairs.items() if list_images(pair[0])}:
                return found
        return {}

    found = _search(root, find, "train")
    if not found:
        raise InputError(
            f"{root}: no sequences with frames and masks found; name the layout ({', '.join(LAYOUTS)}, or FRAMES:MASKS)"
        )
    return [_open_sequence(name, frames, masks, values or RECOGNIZE) for name, (frames, masks) in found.items()]


def find_frame_folders(dataset: str | Path) -> Folders:
    """Find the folder of frames of every sequence; of several splits, the one for testing is taken."""
    templates = [frames for frames, _ in LAYOUTS.values() if frames != _S]
    return _find_test_folders(dataset, templates, "no sequences found; give a folder of <sequence>/<frame>.jpg")


def find_annotations(dataset: str | Path) -> dict[str, list[Path]]:
    """Find the mask files of every sequence, in natural order; a frame can have several. See `find_frame_folders`."""
    templates = [masks for _, masks in LAYOUTS.values()]
    folders = _find_test_folders(dataset, templates, "no images found; give a folder of <sequence>/<frame>.png")
    return {name: _list_masks(folder) for name, folder in folders.items()}


def _find_test_folders(dataset: str | Path, templates: Sequence[str], problem: str) -> Folders:
    folders = _search(Path(dataset), lambda folder: _find_images(folder, [*templates, _S]), "test")
    if not folders:
        raise InputError(f"{dataset}: {problem}, or a dataset such as DAVIS")
    return folders


def find_mask_files(folder: str | Path) -> dict[str, dict[str, Path]]:
    """Find the masks or saliency maps of every sequence, one file per frame, by the name of the frame."""
    sequences: dict[str, dict[str, Path]] = {}
    for sequence, files in find_annotations(folder).items():
        frames = sequences[sequence] = {}
        for file in files:
            other = frames.setdefault(frame_name(file), file)
            if other != file:
                raise InputError(f"{file}: is of the same frame as {other}; keep one of them")
    return sequences


def find_folder_beside(frame_folder: Path, name: str) -> Path | None:
    """Find another folder of a sequence that has its frames in a subfolder, such as `Flow` beside `Frame`."""
    return _descend(frame_folder.parent, [name]) if _fold(frame_folder.name) in ("frames", "images") else None


def frame_name(mask: Path) -> str:
    """Return the name of the frame of a mask, which FBMS marks with `_gt`."""
    return mask.stem.removesuffix("_gt").removesuffix("_GT")


def _parse_layout(layout: str) -> tuple[str, str]:
    if layout in LAYOUTS:
        return LAYOUTS[layout]
    frames, _, masks = layout.partition(":")
    if _S not in frames or _S not in masks:
        raise InputError(f"layout {layout}: unknown; choose from {', '.join(LAYOUTS)}, or write FRAMES:MASKS with {_S}")
    return frames, masks


def _search[Found](
    root: Path, find: Callable[[Path], dict[str, Found]], purpose: Purpose, *, is_inner: bool = False
) -> dict[str, Found]:
    """Search a folder, then the folders in it, where downloads have `train` or `Testset`."""
    if not root.is_dir():
        raise InputError(f"{root}: no such folder; check the path")
    if found := find(root):
        return found
    folders = list_folders(root)
    if is_inner and len(folders) != 1:
        return {}
    splits = {folder: found for folder in folders if (found := _search(folder, find, purpose, is_inner=True))}
    return splits[_choose_split(root, list(splits), purpose)] if splits else {}


def _choose_split(root: Path, folders: Sequence[Path], purpose: Purpose) -> Path:
    for prefix in _SPLITS[purpose]:
        same = [folder for folder in folders if folder.name.lower() == prefix]
        similar = same or [folder for folder in folders if folder.name.lower().startswith(prefix)]
        if len(similar) == 1:
            return similar[0]
    if len(folders) > 1:
        names = ", ".join(folder.name for folder in folders)
        raise InputError(f"{root}: contains several datasets ({names}); give the folder of one of them")
    return folders[0]


def _find_images(root: Path, templates: Iterable[str]) -> Folders:
    """Return the folders of the first template that leads to images, or the folder itself if it contains some."""
    for template in templates:
        folders = _expand(root, template)
        flat = {name for name, folder in folders.items() if list_images(folder)}
        apart = {name for name in folders.keys() - flat if _has_object_folders(folders[name])}
        if flat or (apart and template != _S):
            return {name: folder for name, folder in folders.items() if name in flat | apart}
        if (folder := _expand_itself(root, template)) and list_images(folder):
            return {root.resolve().name: folder}
    return {}


def _expand(root: Path, template: str) -> Folders:
    """Return the folders that a template with `{sequence}` stands for.

    The root can also be a folder on the way, such as `DAVIS/Annotations`.
    """
    above, below = _split_template(template)
    names = [_fold(part) for part in root.resolve().parts]
    for skipped in range(len(above) + 1):
        if names[len(names) - skipped :] != [_fold(part) for part in above[:skipped]]:
            continue
        parent = _descend(root, above[skipped:])
        children = list_folders(parent) if parent else []
        if folders := {child.name: folder for child in children if (folder := _descend(child, below))}:
            return folders
    return {}


def _expand_itself(root: Path, template: str) -> Path | None:
    """Return the folder that a template stands for if the root is the sequence."""
    above, below = _split_template(template)
    return None if above else _descend(root, below)


def _split_template(template: str) -> tuple[list[str], list[str]]:
    above, _, below = template.partition(_S)
    return above.split("/")[:-1], below.split("/")[1:]


def _descend(folder: Path, parts: Iterable[str]) -> Path | None:
    """Return a folder below another one, whatever the case and the hyphens of its name; None if there is none."""
    for part in parts:
        exact = [folder / part] if (folder / part).is_dir() else []
        same = exact or [child for child in list_folders(folder) if _fold(child.name) == _fold(part)]
        if not same:
            return None
        folder = same[0]
    return folder


def _fold(name: str) -> str:
    folded = name.lower().replace("-", "").replace("_", "")
    return _SYNONYMS.get(folded, folded)


def _has_object_folders(folder: Path) -> bool:
    """Whether a folder has one folder of masks per object, 1, 2, ..., as some sequences of SegTrack v2 have."""
    children = list_folders(folder)
    return bool(children) and all(_OBJECT.fullmatch(child.name) and list_images(child) for child in children)


def _list_masks(folder: Path) -> list[Path]:
    return list_images(folder) or [file for child in list_folders(folder) for file in list_images(child)]


def _open_sequence(name: str, frame_folder: Path, mask_folder: Path, values: MaskValues) -> VideoSequence:
    frames, files = list_images(frame_folder), _list_masks(mask_folder)
    if not files:
        raise InputError(f"{mask_folder}: contains no masks; complete the dataset")
    names = parse_frame_names(frame.stem for frame in frames)
    frames.sort(key=lambda path: (names[path.stem].clip, names[path.stem].number, path.name))
    masks, others = match_masks(names, files)
    if others:
        raise InputError(f"{others[0]}: is a mask without a frame in {frame_folder}; name masks like their frames")
    return VideoSequence(name, tuple(frames), masks, find_flow_folders(frame_folder, names), values)
