"""The IDs of the tracker's objects, and which of them each pixel has."""

from collections.abc import Collection, Mapping, Sequence

import numpy as np

from isomer.flow.frame_window import FrameWindow
from isomer.flow.warp import resize_map
from isomer.masks import Probability
from isomer.media import LabelMap
from isomer.media.labels import extend_labels
from isomer.objects.identities import Arrival, Identities
from isomer.tracking.tracks import Anchor, Track

_SURE, _SURE_STEP = 0.9, 0.001  # probability above which objects rank by size, and the difference of two ranks


def give_ids(identities: Identities, frames: FrameWindow, anchors: Sequence[Anchor]) -> None:
    """Give an ID to each object of some anchors that has none yet, in the order in which they appear."""
    tracks = list(anchors[0].objects)
    for anchor in anchors:
        is_last = anchor is anchors[-1]  # the example of an object need not be an anchor
        new = [track for track in tracks if not track.id and (is_last or anchor.objects[track].is_visible)]
        if new:
            arrivals = [_describe_arrival(frames, track) for track in new]
            present = [track.id for track in tracks if track.id]
            for track, object_id in zip(
                new, identities.recognize_once(str(anchor.position), arrivals, present), strict=True
            ):
                track.id = object_id
    identities.holders = identities.holders | {track.id: track.holder.id for track in tracks if track.holder}


def find_owners(
    maps: Mapping[Track, Probability], main: Probability, beside: Collection[Track], shape: tuple[int, int]
) -> LabelMap:
    """Return the ID of the most likely object at each pixel.

    Args:
        maps: Map of each object, the smallest object first.
        main: Map of the main mask.
        beside: Those of the objects that lie outside of that mask, at least in part.
        shape: Height and width of the result.
    """
    ids = np.array([track.id for track in maps], np.uint8)
    # Where several are sure, the smallest is in front: the mask of a lap may have the cat on it too.
    limits = _SURE - _SURE_STEP * np.arange(len(maps), dtype=np.float32)
    values = np.minimum([resize_map(probability, *shape) for probability in maps.values()], limits[:, None, None])
    likeliest = ids[values.argmax(0)]
    sure = np.where(values.max(0) >= 0.5, likeliest, 0)
    if not sure.any():
        return np.asarray(likeliest, np.uint8)

    # What no object claims goes to the nearest one. But a held thing does not go to a bystander.
    inside = np.where(np.isin(sure, [track.id for track in beside]), 0, sure)
    is_held = (sure == 0) & (resize_map(main, *shape) >= 0.5) & inside.any()
    return np.where(is_held, extend_labels(inside), extend_labels(sure))


def _describe_arrival(frames: FrameWindow, track: Track) -> Arrival:
    example = track.examples[0]
    return Arrival(frames.image(example.position), example.mask, track.name, is_thing=track.holder is not None)
