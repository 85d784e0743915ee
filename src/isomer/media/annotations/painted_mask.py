"""The mask of one frame, as a user has painted it."""

from pathlib import Path
from typing import NamedTuple

import numpy as np

from isomer.errors import InputError
from isomer.media.annotations.mask_image import decode_mask, looks_inverted
from isomer.media.annotations.mask_interpreter import MaskInterpreter, PhotographError
from isomer.media.images.files import read_bytes
from isomer.media.labels import LabelMap

_MIDTONES = 0.1, 0.9  # levels, as fractions of the brightest, that most pixels of a photograph have


class PaintedMask(NamedTuple):
    """The objects in one image."""

    labels: LabelMap  # a number for each color; 1 for a mask that does not tell objects apart
    states_ids: bool  # whether these numbers are object IDs that the file states


def read_painted_mask(path: Path, max_pixels: int) -> PaintedMask:
    """Read the objects of one image. Of grays that are no IDs, the brightest counts as white.

    Raises:
        InputError: The file is no image or a photograph, or it is unclear which pixels are the background.
    """
    image = decode_mask(read_bytes(path), path, max_pixels)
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
