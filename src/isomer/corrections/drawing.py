"""Turn the pixels that a correction changes in a frame into a patch, with the soft outlines of the automatic maps."""

import math

import cv2
import numpy as np

from isomer.corrections.layers import FAINT, Layers
from isomer.corrections.parts import MAX_GAP, RIM, SCRAP, find_pinholes, find_scraps, grow
from isomer.corrections.target import Change, Target
from isomer.flow.warp import resize_map
from isomer.masks import Mask, Probability, label_mask, probability_to_uint8, touched_regions
from isomer.media.labels import LabelMap, resize_labels
from isomer.objects.geometry import distance_to, subtract
from isomer.objects.rules import RULES
from isomer.runtime.networks.hair import widen_map
from isomer.storage.patch import Patch, Values

_SOFTNESS = 1.0  # deviation in pixels of the blur of an outline
_HALO = 12  # distance in pixels up to which the faint rim of a removed thing goes with it
_MIN_VALUE = 8  # of a plane, times 255; less changes nothing, so that a patch ends somewhere
_MAX_VALUE = 254  # where a map goes from 0 to 255 at once, the edges keep its steps
_SURE = np.float32(0.9)  # lowest probability in an added flaw
_SOLID = 0.97  # probability below which the edge network may cut into a mask
_MAX_SEAM = 40  # width in pixels over which a mask may fade toward what it lacks

type _Pixels = Probability | Mask | None


def draw_target(layers: Layers, target: Target) -> Patch:
    """Return the patch of a target for its own frame."""
    if target.is_whole:
        return draw_object(layers, target, soften(target.mask), layers.mask_of(*layers.list_others(target.mask)))
    return draw_flaw(layers, target, target.mask)


def draw_flaw(layers: Layers, target: Target, flaw: Mask) -> Patch:
    """Return the patch that adds or removes the pixels of a flaw in a frame."""
    if target.change is Change.ADD:
        part = flaw | _find_seam(layers, flaw)
        added = soften(part | find_pinholes(part, layers.main_mask))
        added = np.maximum(added, _SURE * flaw)  # a blur would leave a thin thing unsure
        return create_patch(layers, added=added, object_id=target.object_id)
    scraps = find_scraps(layers.mask_of(layers.find_owner(flaw)) & ~flaw, flaw, SCRAP * np.count_nonzero(flaw))
    return create_patch(layers, removed=_cover_removed(layers, flaw | scraps))


def draw_shape(layers: Layers, target: Target, shape: Probability) -> Patch:
    """Return the patch of a moved stroke. It alone reaches 255, which keeps the edge network from its outline."""
    patch = create_patch(layers, added=shape, object_id=target.object_id)
    patch.added[patch.added == patch.added.max()] = 255
    return patch


def draw_nothing(layers: Layers, target: Target) -> Patch:
    """Return the patch of an empty mask, which removes the target's object from a frame, or else all that it has."""
    if target.object_id:
        return create_patch(layers, removed=_cover_removed(layers, layers.mask_of(target.object_id)))
    return create_patch(layers, removed=np.full(layers.shape, layers.probability.max() >= FAINT))


def draw_object(
    layers: Layers, target: Target, probability: Probability, spared: Mask, keeps_limbs: bool = False
) -> Patch:
    """Return the patch for a whole object that the tracker has found in a frame; `spared` has other objects.

    If it `keeps_limbs`, an object that is replaced loses none of `find_limbs`.
    """
    tracked = probability >= 0.5
    if target.change is Change.ADD:
        return create_patch(layers, added=probability, object_id=target.object_id)
    if target.change is Change.TAKE:
        return give_id(create_patch(layers, added=probability), tracked, target.object_id)
    if target.change is Change.REPLACE:
        lost = layers.mask_of(target.object_id) & ~tracked & tracked.any()  # a hidden object leaves the frame alone
        if keeps_limbs:
            lost &= ~find_limbs(lost, tracked)
        removed = _cover_removed(layers, lost, tracked)
        return create_patch(layers, probability, np.minimum(removed, 1 - probability), target.object_id)
    claimed = claim_pixels(layers.mask & ~spared, tracked)
    claimed |= _find_loose_parts(layers, claimed)
    if target.change is Change.REMOVE:
        return create_patch(layers, removed=_cover_removed(layers, claimed))
    # A selected bystander becomes a main object.
    patch = create_patch(layers, added=layers.probability * grow(claimed & ~layers.main_mask, RIM))
    rest = layers.mask_of(target.object_id) & ~claimed & claimed.any()
    ids = np.where(claimed, target.object_id, rest * target.rest_id) * (~claimed | (layers.owners != target.object_id))
    return patch._replace(ids=resize_labels(ids.astype(np.uint8), layers.stored_shape))


def give_id(patch: Patch, pixels: Mask, object_id: int) -> Patch:
    """Return a patch that also gives some pixels an ID, whichever they have."""
    return patch._replace(ids=np.maximum(patch.ids, resize_labels(pixels * np.uint8(object_id), patch.ids.shape)))


def claim_pixels(stored: Mask, tracked: Mask) -> Mask:
    """Return the pixels of a stored mask that belong to a tracked object, whose outline is never quite the same."""
    rest = subtract(stored, tracked)
    claimed = stored & ~rest
    return claimed | find_scraps(rest, claimed, SCRAP * np.count_nonzero(claimed))


def find_limbs(stored: Mask, tracked: Mask) -> Mask:
    """Return the small regions of a stored mask that a tracked object lacks, but that border on it."""
    rest = subtract(stored, tracked)
    limbs = find_scraps(rest, grow(tracked, RIM), SCRAP * np.count_nonzero(tracked))
    return stored & ~tracked & (limbs | ~rest)


def soften(mask: Mask) -> Probability:
    """Return a mask as a map like those of the tracker."""
    return widen_map(_blur(mask), None)


def create_patch(layers: Layers, added: _Pixels = None, removed: _Pixels = None, object_id: int = 0) -> Patch:
    """Return a patch of the size of the stored map. Added pixels get an ID, but no object loses any of its own."""
    planes = [_to_plane(change, layers.stored_shape) for change in (added, removed)]
    ids: LabelMap = np.zeros(layers.shape, np.uint8)
    if added is not None and object_id:
        new = (added >= 0.5) & ~layers.mask
        # A pixel belongs to the nearest label, so the objects get labels for their rims before the new ones come near.
        rims = layers.mask & grow(new, 2 * RIM)
        ids[rims] = np.where(layers.owners > 0, layers.owners, object_id)[rims]
        ids[new] = object_id
    return Patch(planes[0], planes[1], resize_labels(ids, layers.stored_shape))


def _find_seam(layers: Layers, added: Mask) -> Mask:
    """Return the pixels of the mask in which it has faded toward an added part. They would show as a line or a hole."""
    mask = layers.main_mask
    seam = mask & grow(added, 2 * RIM)
    unsure = mask & (layers.probability < _SOLID) & grow(added, _MAX_SEAM) & (distance_to(~(mask | added)) > RIM)
    return seam | touched_regions(unsure, seam)


def _find_loose_parts(layers: Layers, claimed: Mask) -> Mask:
    """Return the parts of an object that the tracker has missed: added ones, and scraps such as a separate hand."""
    if not claimed.any():
        return claimed
    rest, area = layers.mask_of(layers.find_owner(claimed)) & ~claimed, np.count_nonzero(claimed)
    loose = rest & layers.added
    if not layers.is_for_cover:  # there a scrap may be a stranger, who must not be shown with the object
        loose |= find_scraps(rest, grow(claimed, MAX_GAP * math.sqrt(area)), SCRAP * area)
    count, regions = label_mask(loose)
    parts = np.zeros_like(claimed)
    if count == 1:
        return parts
    others = subtract(rest & ~loose, claimed)  # that share its ID
    distance = distance_to(claimed)
    for region in (regions == number for number in range(1, count)):
        is_nearest = not (others & grow(region, distance[region].min())).any()
        if is_nearest and np.count_nonzero(region) < RULES.min_share * area:
            parts |= region
    return parts


def _cover_removed(layers: Layers, removed: Mask, staying: Mask | None = None) -> Probability:
    """Return 1 on removed pixels and on what is faint around them, up to where the rest is nearer."""
    rest = layers.mask & ~removed if staying is None else (layers.mask & ~removed) | staying
    if not removed.any():
        return np.zeros(layers.shape, np.float32)
    distance = distance_to(removed)
    halo, is_nearer = distance <= _HALO, distance < distance_to(rest)
    return _blur(is_nearer & (halo | grow(touched_regions(layers.leftovers & is_nearer, halo), 2 * RIM)))


def _blur(mask: Mask) -> Probability:
    return np.asarray(cv2.GaussianBlur(mask.astype(np.float32), (0, 0), _SOFTNESS).clip(0, 1), np.float32)


def _to_plane(change: _Pixels, shape: tuple[int, ...]) -> Values:
    if change is None:
        return np.zeros(shape, np.uint8)
    values = probability_to_uint8(resize_map(change.astype(np.float32), *shape))
    return np.asarray(np.minimum(values, _MAX_VALUE) * (values >= _MIN_VALUE), np.uint8)
