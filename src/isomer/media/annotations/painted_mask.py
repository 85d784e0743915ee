"""The mask of one frame, as a user has painted it."""

from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.media.annotations.mask_image import MaskImage, decode_mask, find_white, looks_inverted, measure_border
from isomer.media.annotations.mask_interpreter import MaskInterpreter, PhotographError
from isomer.media.images.files import read_bytes
from isomer.media.labels import LabelMap

_MIDTONES = 0.1, 0.9  # levels, as fractions of the brightest, that most pixels of a photograph have
_MAX_BORDER = 0.5  # fraction of the border that a cutout covers; an erased mask on black resembles a dark frame too
_SAME_COLORS = 24  # mean difference of 8-bit levels between a frame and a cutout of it with fewer colors, at most


class PaintedMask(NamedTuple):
    """The objects in one image."""

    labels: LabelMap  # a number for each color; 1 for a mask that does not tell objects apart
    states_ids: bool  # whether these numbers are object IDs that the file states


def read_painted_mask(path: Path, max_pixels: int, frame: NDArray[np.uint8] | None = None) -> PaintedMask:
    """Read the objects of one image. Of grays that are no IDs, the brightest counts as white.

    `frame` is the picture that was painted on, uint8 RGB [H, W, 3]. The colors of a cutout of it are no objects.

    Raises:
        InputError: The file is no image or a photograph, or it is unclear which pixels are the background.
    """
    image = decode_mask(read_bytes(path), path, max_pixels)
    if frame is not None and (cutout := _find_cutout(image, frame)) is not None:
        return PaintedMask(cutout.view(np.uint8), states_ids=False)
    interpreter = MaskInterpreter(lambda: [image], path)
    photograph = InputError(f"{path}: is a photograph, not a mask; paint the object on black")
    try:
        objects = interpreter.to_objects(image)
    except PhotographError:
        raise photograph from None
    if objects.dtype == np.uint8:
        mask = PaintedMask(np.asarray(objects, np.uint8), interpreter.states_ids(image))
    else:
        darkest, brightest = np.multiply(_MIDTONES, objects.max())
        if np.mean((objects > darkest) & (objects < brightest)) > 0.5:
            raise photograph
        mask = PaintedMask((objects > objects.max() / 2).astype(np.uint8), states_ids=False)
    if looks_inverted(mask.labels):
        problem = "the paint covers the border, so it may be the background"
        raise InputError(f"{path}: {problem}; paint the object white and the background black")
    interpreter.warn_of_guesses(also_usual=False)  # a painted mask is no faint probability map
    return mask


def _find_cutout(image: MaskImage, frame: NDArray[np.uint8]) -> NDArray[np.bool_] | None:
    """Return the opaque pixels of an image if they show the frame. Few flat colors would otherwise pass for paint."""
    if image.alpha is None:
        return None
    opaque = image.alpha > find_white(image.alpha) // 2
    if not opaque.any() or measure_border(opaque) > _MAX_BORDER:
        return None
    colors = cv2.resize(frame, opaque.shape[::-1], interpolation=cv2.INTER_AREA)
    return opaque if cv2.absdiff(image.rgb, colors)[opaque].mean() <= _SAME_COLORS else None
