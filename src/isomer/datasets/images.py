"""Images and folders of a dataset, without the files that other programs leave there."""

import os
from pathlib import Path

from isomer.errors import InputError, reason
from isomer.media.images.files import IMAGE_SUFFIXES
from isomer.media.reading.folder import natural_order

# Folders of the NAS of Synology and QNAP, and of macOS' zip files. Users' own names can begin with @ or # too.
_SYSTEM_FOLDERS = {
    *("@eaDir", "@tmp", "@sharebin", "#recycle", "#snapshot"),
    *("@Recycle", "@Recently-Snapshot", "@Transcode", "@__thumb", "__MACOSX"),
}


def list_images(folder: Path) -> list[Path]:
    """List the images of a folder in natural order; an empty list if there are none."""
    return _list(folder, is_folder=False)


def list_folders(folder: Path) -> list[Path]:
    """List the subfolders of a folder in natural order."""
    return _list(folder, is_folder=True)


def image_files(folder: Path) -> list[Path]:
    """List the images of a folder by name."""
    files = sorted(list_images(folder)) if folder.is_dir() else []
    if not files:
        raise InputError(f"{folder}: contains no images; give a folder of JPEG or PNG files")
    return files


def pair_with_masks(images: Path, masks: Path) -> list[tuple[Path, Path]]:
    """Pair the images of a folder with the masks in another one, which have the same names."""
    mask_by_stem = {path.stem: path for path in image_files(masks)}
    pairs = []
    for image in image_files(images):
        if image.stem not in mask_by_stem:
            raise InputError(f"{image}: has no mask in {masks}; add it or remove the image")
        pairs.append((image, mask_by_stem[image.stem]))
    return pairs


def _list(folder: Path, *, is_folder: bool) -> list[Path]:
    try:
        with os.scandir(folder) as entries:
            names = [
                entry.name
                for entry in entries
                if entry.is_dir() == is_folder and not entry.name.startswith(".") and entry.name not in _SYSTEM_FOLDERS
            ]
    except OSError as error:
        raise InputError(f"{folder}: cannot be read ({reason(error)}); check the path") from error
    paths = [folder / name for name in sorted(names, key=lambda name: (natural_order(name), name))]
    return paths if is_folder else [path for path in paths if path.suffix.lower() in IMAGE_SUFFIXES]
