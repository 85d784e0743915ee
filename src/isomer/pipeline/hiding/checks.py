"""What a user has to know before an output that hides is written."""

import warnings
from collections.abc import Iterable

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.options import VideoOptions


def check_hidden(maps: Iterable[NDArray[np.uint8]], options: VideoOptions, name: str) -> None:
    """Make sure that an output hides something, and warn if that may be less than its user expects.

    Args:
        maps: Probability maps times 255 of what the output hides, one for each of its frames.
        options: Options of the output.
        name: Name of the video, for messages.

    Raises:
        InputError: The main object or a chosen one is to be hidden, and no frame has it.
    """
    assert options.hiding
    is_found = any(values.max() >= 255 * options.threshold for values in maps)
    if options.hiding.is_everybody:  # a video may well have nobody else in it
        if not is_found:
            warnings.warn(f"{name}: nothing was found to hide, so the output shows the video as it is", stacklevel=2)
    elif options.keep:
        if not is_found:
            raise InputError(f"{name}: the chosen object is in none of the frames; to hide everybody, use keep=all")
    elif is_found:
        warnings.warn(f"{name}: only the main object is hidden; to hide everybody, add keep=all", stacklevel=2)
    else:
        raise InputError(f"{name}: no main object found to hide; choose it with a point, or everybody with keep=all")
