"""The maps that Isomer gives for a scene, which the edge network learns to refine."""

from collections.abc import Callable, Sequence
from functools import cache

import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.flow.frame_window import HeldFrames
from isomer.flow.interpolation import interpolate_frame
from isomer.masks import Mask, Probability, to_probability
from isomer.media import Frame
from isomer.pipeline import Segmenter
from isomer.runtime.networks.hair import widen_map
from isomer.runtime.networks.sam2 import SIDE, SMALL_SIDE, load_sam2
from isomer.tracking.close_up import place_window
from isomer.tracking.references import Finder, Reference

MapScene = Callable[[np.random.Generator, Sequence[Image], Mask], Sequence[Probability]]
"""Function from three frames, and the object's mask in the second, to the maps of the first two."""

_SIZES = 128, 192  # of the stream; they are small, because a scene is only a part of a frame
_HAIR_SHAPE = 48, 48  # of the map of hair
_SMALL = 0.75  # fraction of the scenes that get small close-ups, for the same reason
_KEYED = 0.3  # fraction whose second frame is a key frame; in the others it is filled in


def map_by_stream(rng: np.random.Generator, images: Sequence[Image], _: Mask) -> list[Probability]:
    """Return the maps of the quality `fast`; see `MapScene`."""
    return [frame.probability for frame in _load_stream(_SIZES[rng.integers(len(_SIZES))])(images)]


def map_by_tracker(rng: np.random.Generator, images: Sequence[Image], mask: Mask) -> list[Probability]:
    """Return the tracker's maps, with the mistakes of its memory and its flow; see `MapScene`."""
    # The reference is the mirror image, because in a video it shows the object from another side too.
    frames, mirrored = HeldFrames(cached_frames=len(images)), np.ascontiguousarray(mask[:, ::-1])
    for position, image in enumerate([*images, np.ascontiguousarray(images[1][:, ::-1])]):
        frames.add(position, Frame(position, image, 0.0, ""))
    finder, window = Finder(frames, load_sam2(), SMALL_SIDE if rng.random() < _SMALL else SIDE), place_window(mask)
    reference = Reference.from_mask(len(images), place_window(mirrored), mirrored)

    last = 1 if rng.random() < _KEYED else 2
    found = [finder.find(Reference.from_mask(position, window, mask), [reference], 1) for position in (0, last)]
    before, now = (to_probability(key.logits) for key in found)
    if last == 2:
        now = interpolate_frame(before, now, frames.between(0, 1, 2))
    hair = finder.read_close_up(0, found[0].window).find_hair(before, _HAIR_SHAPE)
    return [widen_map(before, hair), widen_map(now, hair)]


@cache
def _load_stream(size: int) -> Segmenter:
    return Segmenter(quality="fast", size=size, detail=size, edges="map", ahead=0)
