"""The inputs of the paper's code: frames and stored flow images, paired and stretched as the authors do it."""

import io
import re
import warnings
from collections.abc import Iterable, Sequence
from itertools import pairwise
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
    """List the images of the folder `Flow` beside a sequence's frames, in natural order; empty if there are none."""
    folder = find_folder_beside(frame_folder, "Flow")
    images = list_images(folder) if folder else []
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
    """List the frames that have a mask in the folder `GT` beside them, in natural order; all if there are no masks.

    Raises:
        InputError: A mask has no frame.
    """
    frames = {frame.stem: frame for frame in list_images(frame_folder)}
    mask_folder = find_folder_beside(frame_folder, "GT")
    masks, others = match_masks(frames, list_images(mask_folder) if mask_folder else [])
    if others:
        raise InputError(f"{others[0]}: is a mask without a frame in {frame_folder}; name masks like their frames")
    return [frame for name, frame in frames.items() if name in (masks or frames)]


def pair_flow_images(frames: Sequence[Path], flow_images: Sequence[Path]) -> list[tuple[Path, Path]]:
    """Pair the annotated frames of a sequence with its flow images, both in natural order.

    The last frame usually has no flow image, and is then left out.

    Raises:
        InputError: The counts or the names show that a frame would get the flow of another.
    """
    folder, remedy = flow_images[0].parent, "give each annotated frame a flow image of its name"
    if len(flow_images) not in (len(frames), len(frames) - 1):
        raise InputError(f"{folder}: has {len(flow_images)} flow images for {len(frames)} masks; {remedy}")
    pairs = list(zip(frames, flow_images, strict=False))
    if mismatch := _find_mismatch(pairs):
        frame, flow = mismatch
        raise InputError(f"{folder}: frame {frame.name} would get the flow image {flow.name}; {remedy}")
    return pairs


def _find_mismatch(pairs: Sequence[tuple[Path, Path]]) -> tuple[Path, Path] | None:
    """Return the first frame and flow image whose names do not fit, if there are any."""
    frames, flow_images = zip(*pairs, strict=True)
    if {flow.stem for flow in flow_images} <= {frame.stem for frame in list_images(frames[0].parent)}:
        return next(((frame, flow) for frame, flow in pairs if frame.stem != flow.stem), None)
    # Otherwise they may count from another start, but must advance as the frames do.
    frame_steps, flow_steps = _list_steps(frames), _list_steps(flow_images)
    if frame_steps is None or flow_steps is None:
        return None
    if 1 not in frame_steps and set(flow_steps) == {1}:  # few frames have a mask, and their flow images are counted
        return None
    steps = zip(pairs[1:], frame_steps, flow_steps, strict=True)
    return next((pair for pair, frame_step, flow_step in steps if frame_step != flow_step), None)


def _list_steps(files: Sequence[Path]) -> list[int] | None:
    """Return by how much the number in each name exceeds that of the one before; None if no number tells them apart."""
    numbers = [[int(digits) for digits in re.findall(r"\d+", file.stem)] for file in files]
    counting = next((column for column in zip(*numbers, strict=False) if len(set(column)) == len(files)), None)
    return None if counting is None else [later - earlier for earlier, later in pairwise(counting)]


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
