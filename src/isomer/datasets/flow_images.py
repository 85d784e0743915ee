"""The inputs of the paper's code: frames and stored flow images, paired and stretched as the authors do it."""

import io
import warnings
from collections.abc import Iterable, Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray
from PIL import Image

from isomer.datasets.images import list_images
from isomer.datasets.layouts import find_folder_beside
from isomer.errors import InputError
from isomer.media.detection import HEAD_BYTES
from isomer.media.frame_names import match_masks
from isomer.media.images import png
from isomer.media.images.files import MAX_PIXELS, read_bytes


def list_flow_images(frame_folder: Path) -> list[Path]:
    """List the images of the folder `Flow` beside a sequence's frames, sorted by name; empty if there are none."""
    folder = find_folder_beside(frame_folder, "Flow")
    images = _sort_by_name(list_images(folder)) if folder else []
    header = png.read_header(read_bytes(images[0], HEAD_BYTES)) if images else None
    has_vectors = header is not None and header.depth == 16  # such as those of `isomer prepare`
    return [] if has_vectors else images


def warn_of_flow_images(frame_folders: Iterable[Path], remedy: str) -> None:
    """Warn once if sequences have flow images, for a run that does not read them."""
    for folder in frame_folders:
        if images := list_flow_images(folder):
            warnings.warn(f"{images[0].parent}: the dataset's flow images are ignored; {remedy}", stacklevel=2)
            return


def list_annotated_frames(frame_folder: Path) -> list[Path]:
    """List the frames that have a mask in the folder `GT` beside them, sorted by name; all if there are no masks.

    Raises:
        InputError: A mask has no frame.
    """
    frames = {frame.stem: frame for frame in list_images(frame_folder)}
    mask_folder = find_folder_beside(frame_folder, "GT")
    masks, others = match_masks(frames, list_images(mask_folder) if mask_folder else [])
    if others:
        raise InputError(f"{others[0]}: is a mask without a frame in {frame_folder}; name masks like their frames")
    return _sort_by_name(frames[name] for name in masks or frames)


def pair_flow_images(frames: Iterable[Path], flow_images: Sequence[Path]) -> list[tuple[Path, Path]]:
    """Pair the annotated frames of a sequence with its flow images by their order, whatever their names are.

    The last frame usually has no flow image, and is then left out.
    """
    frames = _sort_by_name(frames)
    if len(flow_images) not in (len(frames), len(frames) - 1):
        warnings.warn(
            f"{flow_images[0].parent}: has {len(flow_images)} flow images for {len(frames)} masks, and they are paired "
            "in the order of their names; check that none is missing",
            stacklevel=2,
        )
    return list(zip(frames, flow_images, strict=False))


def read_rgb(path: Path, max_pixels: int = MAX_PIXELS) -> Image.Image:
    """Read an image with Pillow alone. Unlike `read_image`, it applies no orientation and no color profile."""
    try:
        image = Image.open(io.BytesIO(read_bytes(path)))
        if image.width * image.height > max_pixels:
            raise InputError(f"{path}: has more than {max_pixels} pixels; make it smaller")
        return image.convert("RGB")
    except InputError:
        raise
    except (OSError, SyntaxError, ValueError, Image.DecompressionBombError) as error:
        raise InputError(f"{path}: not a readable image; replace it") from error


def stretch(image: Image.Image, size: tuple[int, int]) -> NDArray[np.uint8]:
    """Resize an RGB image to (width, height) with Pillow's bilinear filter, uint8 [H, W, 3].

    That of OpenCV differs: it skips pixels when it shrinks an image.
    """
    return np.array(image.resize(size, Image.Resampling.BILINEAR))


def read_stretched(path: Path, size: tuple[int, int]) -> NDArray[np.uint8]:
    """Read a frame or a flow image, and stretch it to (width, height), uint8 [H, W, 3]."""
    return stretch(read_rgb(path), size)


def _sort_by_name(files: Iterable[Path]) -> list[Path]:
    """Sort as the authors' code does: by characters, not by numbers, and alike on all systems."""
    return sorted(files, key=lambda path: path.name)
