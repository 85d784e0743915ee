"""The object that each region of a painted mask belongs to: the one whose color it has, or else which it touches."""

from collections.abc import Collection

import numpy as np

from isomer.corrections.layers import Layers
from isomer.corrections.painting import read_colors
from isomer.corrections.parts import RIM, grow, select_touching
from isomer.masks import Mask, label_mask
from isomer.media.labels import LabelMap, extend_labels, object_ids
from isomer.objects.corrections import Correction
from isomer.objects.geometry import coverage
from isomer.objects.rules import RULES

_MAX_PART = 0.5  # area of a loose region that still belongs to an object, as a fraction of the object's


def assign_painted(layers: Layers, correction: Correction, painted: Mask, known_ids: Collection[int]) -> LabelMap:
    """Return the object ID of each painted pixel, uint8 [h, w]; 0 where it belongs to a new object, or is not painted.

    `known_ids` are the IDs of all objects of the video, also of those that this frame lacks.
    """
    shown = list_covered(layers, painted)
    colors = read_colors(correction, painted.shape)
    if len(colors) < 2 and (shown or not colors):  # beside no other, a color may be just any paint
        return _assign_by_touch(layers, painted, shown)
    stated_ids = [color.object_id for color in correction.mask_colors]
    areas = {n: [np.count_nonzero(pixels & layers.mask_of(n)) for pixels in colors] for n in shown}
    nearest_color = extend_labels(np.select(colors, np.arange(1, len(colors) + 1)).astype(np.uint8))
    labels = np.zeros(painted.shape, np.uint8)
    for index, stated_id in enumerate(stated_ids):
        pixels = painted & (nearest_color == index + 1)
        owners = [n for n in shown if np.argmax(areas[n]) == index and n not in stated_ids]
        if stated_id and stated_id in known_ids:
            labels[pixels] = stated_id
        elif len(owners) == 1:
            labels[pixels] = owners[0]
        elif owners or stated_id is None:
            labels[pixels] = _assign_by_touch(layers, pixels, owners)[pixels]
    return labels


def list_covered(layers: Layers, mask: Mask) -> list[int]:
    """Return the IDs of the objects that have much in common with a mask, by the number of these pixels."""
    counts = np.bincount(layers.owners[layers.mask & mask], minlength=1)
    ids = [int(n) for n in np.argsort(-counts, kind="stable") if n and counts[n]]
    return [n for n in ids if max(coverage(mask, own := layers.mask_of(n)), coverage(own, mask)) > RULES.min_share]


def _assign_by_touch(layers: Layers, painted: Mask, shown: list[int]) -> LabelMap:
    """Return the IDs for pixels of one color. The objects that it shows keep theirs, and get what is added to them."""
    kept = layers.owners * (painted & layers.mask_of(*shown))
    nearest = extend_labels(kept)
    labels = nearest * painted
    added = painted & (kept == 0)
    count, regions = label_mask(select_touching(added, added, kept > 0))  # rims would join those of two objects
    for region in (regions == number for number in range(1, count)):
        labels[region] = _find_owner(layers, region, kept, nearest)
    # Pixels of an object that the mask only grazes stay with it.
    return np.where(painted & layers.mask & (layers.owners > 0), layers.owners, labels)


def _find_owner(layers: Layers, region: Mask, kept: LabelMap, nearest: LabelMap) -> int:
    """Return the ID of the object that an added region belongs to; 0 if it is an object of its own."""
    around = grow(region, 2 * RIM)
    if touched := _find_most_frequent(kept[around]):
        return touched
    neighbor = layers.find_owner(around) or _find_most_frequent(nearest[region])
    return neighbor if region.sum() < _MAX_PART * layers.mask_of(neighbor).sum() else 0


def _find_most_frequent(labels: LabelMap) -> int:
    return max(object_ids(labels), key=lambda object_id: np.count_nonzero(labels == object_id), default=0)
