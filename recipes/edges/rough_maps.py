"""The maps that Isomer gives for a scene, which the edge network learns to refine."""

from collections.abc import Callable, Sequence
from functools import cache

import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.flow.frame_window import HeldFrames
from isomer.masks import Mask, Probability, iou
from isomer.media import Frame
from isomer.objects.filling.filler import Filler
from isomer.objects.geometry import box_around, spread_points
from isomer.objects.tracking.close_up import CloseUp, place_window
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.track import Track
from isomer.pipeline import Segmenter
from isomer.runtime.networks.hair import widen_map
from isomer.runtime.networks.sam2 import SIDE, SMALL_SIDE, Memory, load_sam2

MapScene = Callable[[np.random.Generator, Sequence[Image], Mask], Sequence[Probability]]
"""Function from three frames, and the object's mask in the second, to the maps of the first two."""

_SIZES = 128, 192  # of the stream; they are small, because a scene is only a part of a frame
_SMALL = 0.75  # fraction of the scenes that get small close-ups, for the same reason
_KEYED = 0.3  # fraction whose second frame is a key frame; in the others it is filled in


def map_by_stream(rng: np.random.Generator, images: Sequence[Image], _: Mask) -> list[Probability]:
    """Return the maps of the quality `fast`; see `MapScene`."""
    return [frame.probability for frame in _load_stream(_SIZES[rng.integers(len(_SIZES))])(images)]


def map_by_tracker(rng: np.random.Generator, images: Sequence[Image], mask: Mask) -> list[Probability]:
    """Return the tracker's maps, with the mistakes of its memory and its flow; see `MapScene`."""
    side, last = SMALL_SIDE if rng.random() < _SMALL else SIDE, 1 if rng.random() < _KEYED else 2
    frames = HeldFrames(cached_frames=len(images))
    for position, image in enumerate(images):
        frames.add(position, Frame(position, image, 0.0, ""))
    # The first outline is of the mirror image, because in a video it shows the object from another side too.
    track = Track([_outline(np.ascontiguousarray(images[1][:, ::-1]), mask[:, ::-1].copy(), side)], {})
    tracker = KeyFrameTracker(load_sam2(), frames, side)
    tracker.advance([track], last, 0, mask)
    tracker.advance([track], 0, last, mask)
    keys = tracker.finish([track], 0), tracker.finish([track], last)
    filler = Filler()
    filled = [*filler(frames, *keys), filler.draw(frames, keys[1])]
    return [widen_map(united, hair) for united, _, hair in filled[:2]]


def _outline(image: Image, mask: Mask, side: int) -> Memory:
    """Return the memory of SAM 2's best outline of a mask."""
    close_up, points = CloseUp(load_sam2(), image, place_window(mask), mask.shape, side), spread_points(mask, 5)
    candidates = close_up.decode(points, box=box_around(mask)) + close_up.decode(points)
    return close_up.memorize(max(candidates, key=lambda candidate: iou(candidate.mask, mask)).logits)


@cache
def _load_stream(size: int) -> Segmenter:
    return Segmenter(quality="fast", size=size, detail=size, edges="map", ahead=0)
