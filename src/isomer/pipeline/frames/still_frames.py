"""Frames that need no probability map of their own: blank ones, and those that repeat an earlier frame."""

from collections.abc import Iterable, Iterator

import numpy as np

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.cuts import is_blank, is_repeated_frame
from isomer.objects.frame_maps import FrameMaps


def settle_maps(frames: Iterable[FrameMaps]) -> Iterator[FrameMaps]:
    """Yield the maps of a video, empty for blank frames, and unchanged for as long as the image is.

    The network marks almost all of a flat frame as object, and the motion of other frames moves the outline in one that
    stands still.
    """
    held: FrameMaps | None = None  # the first of the equal frames, so that a slow change adds up
    for position, maps in enumerate(frames):
        held = held if position % ANCHOR_INTERVAL else None  # a shard does not know where it began
        if is_blank(maps.frame.decoded):
            empty = np.zeros_like(maps.values)
            yield maps._replace(values=empty, main_values=empty)
        elif held and is_repeated_frame(held.frame, maps.frame):
            yield maps._replace(values=held.values, main_values=held.main_values, owners=held.owners, hair=held.hair)
        else:
            held = maps
            yield maps
