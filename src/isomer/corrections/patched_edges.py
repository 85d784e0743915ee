"""Corrections in the alpha of a frame.

The edge network reads tiles and remembers earlier frames, so a small change of a map would change alpha a little in
many places. That is why it runs on the automatic map, and once more with all patches. Of that second run, only what has
the sign of a patch and lies near it counts.
"""

from collections.abc import Callable

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.painting import is_painted, paint_alpha
from isomer.corrections.parts import grow
from isomer.edges.edge_refiner import EdgeRefiner, RefineEdges
from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.warp import resize_map
from isomer.masks import Mask, create_disc, probability_from_uint8, touched_regions
from isomer.media import SegmentedFrame
from isomer.media.images.decoded import Image
from isomer.media.labels import extend_labels, resize_labels
from isomer.media.matte import Matte, SoftAlpha, to_alpha
from isomer.objects.corrections import Correction
from isomer.objects.geometry import cell_at, depth_in, distance_to, remove_thin
from isomer.objects.tracked_object import MapSequence
from isomer.storage import Results
from isomer.storage.patch import Patch

_NEAR, _FAR = 6, 12  # distances from a patch, in pixels of the map, between which its edges fade into the earlier ones
_THIN = 2  # pixels of the map from an outline, beyond which the edge network has no say in a patch
_FRINGE = 6  # the same in fur, whose strands reach further
_FUR = 80  # value of a map of hair from which on an added part is as soft as the network draws it
_HAIR_REACH = 12  # cells of that map, over which an answer holds for what is added beside it
_OPAQUE = 250  # alpha times 255
_MIN_PEAK = 64  # alpha times 255 that a thin thing needs somewhere across it to be made opaque
_RIM_VALUE = np.float32(100)  # of a patch, below which its edges fade
_INVISIBLE = 12  # alpha times 255 up to which a removed point is gone


class PatchedEdges:
    """Lays the patches of results over segmented frames, which come in order.

    Args:
        results: The results.
        select_maps: Returns the maps that the output shows, as they are after a number of corrections.
        refiner: It has refined the frames from `unpatched_maps`.

    Attributes:
        unpatched_maps: The maps from which the frames have to be refined.
    """

    def __init__(self, results: Results, select_maps: Callable[[int], MapSequence], refiner: EdgeRefiner) -> None:
        self._results, self._refiner = results, refiner
        has_network = refiner.edges != "map"  # an enlarged map changes only at its patches
        self._numbers = [number for number, step in enumerate(results.steps) if step.has_patches and has_network]
        in_maps = len(results.corrections) - len(self._numbers)  # releases before 0.8.0 made no patches
        self._painted_in_maps = [each for each in results.corrections[:in_maps] if is_painted(each) and has_network]
        self.unpatched_maps = select_maps(in_maps)
        self._patched_maps = select_maps(len(results.corrections))
        self._refiners: dict[int, RefineEdges] = {}  # by the position that it expects next

    def __call__(self, segmented: SegmentedFrame, position: int) -> SegmentedFrame:
        """Return the frame at a position with its corrections."""
        results, index = self._results, self._results.frame_times[position].index
        corrections = results.corrections
        patches = {number: patch for number in self._numbers if (patch := results.read_patch(number, position))}
        marks = {number: corrections[number - 1] for number in self._numbers if corrections[number - 1].frame == index}
        painted = [
            each for each in (*self._painted_in_maps, *marks.values()) if each.frame == index and is_painted(each)
        ]
        if not (patches or painted):
            return segmented

        after = self._patched_maps[position]
        changes, shown = _Changes(after.shape), after >= 255 * results.threshold
        for number, patch in patches.items():
            is_whole = any(target["is_whole"] for target in results.steps[number].targets or ())
            changes.add(patch, corrections[number - 1], is_whole, is_own_frame=number in marks)

        alpha = self._mend(segmented, position, after, changes)
        if changes.shapes.any():
            alpha = np.maximum(alpha, _enlarge(np.minimum(changes.shapes, after), alpha.shape))
        for number, correction in marks.items():
            if number in patches:
                alpha = _keep_points(alpha, correction, _limit(patches[number], after), shown)
        for correction in painted:
            alpha = paint_alpha(alpha, correction, shown)
        matte = Matte(alpha, after, _find_far(segmented, alpha))
        return SegmentedFrame.from_frame(
            segmented, matte, alpha=SoftAlpha(alpha) if self._refiner.edges == "matte" else None
        )

    def _mend(self, frame: SegmentedFrame, position: int, after: Image, changes: _Changes) -> Image:
        """Return the alpha of a frame with the network's edges for its patches, given its map after them."""
        alpha, threshold = frame.alpha_values(), 255 * self._results.threshold
        shown, was_shown = after >= threshold, cv2.resize(self.unpatched_maps[position], after.shape[::-1]) >= threshold
        is_added, is_removed = np.maximum(changes.flaws, changes.wholes) > 127, changes.removed > 127
        # The map may have been right where the edges were wrong. A new ID changes what is shown without any values.
        raised = shown & (is_added | ~(was_shown | changes.is_painted))
        lowered = ~shown & (is_removed | (was_shown & ~changes.is_painted))
        if not (raised.any() or lowered.any()):
            return alpha

        hair, is_flaw = self._results.read_hair(position), changes.flaws > 127
        is_fur = np.zeros_like(shown)
        if hair is not None and is_flaw.any():
            hair = _extend_hair(hair, was_shown & shown, is_flaw)
            is_fur = (cv2.resize(hair, after.shape[::-1]) >= _FUR) & grow(remove_thin(shown, 2 * _FRINGE), _FRINGE)
        refined = self._refine(frame, position, after, hair)
        change = _obey(refined, shown, is_flaw, is_fur, is_removed) - alpha

        # Beside a thin thing, the network takes bits of the background for hair.
        is_bare = raised & (changes.flaws > 0) & (changes.wholes <= 127) & ~is_fur
        may_rise = _fall_off(is_bare, _NEAR, _FAR) * np.minimum(changes.flaws / _RIM_VALUE, 1)
        may_rise = np.maximum(may_rise, _weigh_seam(alpha, shown, raised & is_flaw, is_fur))
        may_rise = resize_map(np.maximum(may_rise, _fall_off(raised & ~is_bare, _NEAR, _FAR)), *alpha.shape)
        may_fall = resize_map(_fall_off(lowered, _NEAR, _FAR), *alpha.shape)
        return np.asarray(np.rint(alpha + np.where(change > 0, may_rise, may_fall) * change), np.uint8)

    def _refine(self, frame: SegmentedFrame, position: int, values: Image, hair: Image | None) -> Image:
        """Run the edge network on a patched map, with its memory of the frame before if that had patches too."""
        refine = self._refiners.pop(position, None)
        if refine is None or position % ANCHOR_INTERVAL == 0:
            refine = self._refiner.start_video(is_generous=True)
        self._refiners = {position + 1: refine}
        return refine(frame, values, hair).alpha_values()


class _Changes:
    """What all patches of a frame do together; each plane is like one of a `Patch`."""

    def __init__(self, shape: tuple[int, ...]) -> None:
        self.flaws, self.wholes, self.shapes, self.removed = (np.zeros(shape, np.uint8) for _ in range(4))
        self.is_painted = np.zeros(shape, bool)  # where `paint_alpha` or a shape says what changes

    def add(self, patch: Patch, correction: Correction, is_whole: bool, is_own_frame: bool) -> None:
        """Take in the next patch, which overrules those before it."""
        added, removed = (cv2.resize(plane, self.removed.shape[::-1]) for plane in (patch.added, patch.removed))
        for plane in self.flaws, self.wholes, self.shapes:
            np.minimum(plane, 255 - removed, out=plane)
        np.minimum(self.removed, 255 - added, out=self.removed)

        keeps_shape = correction.brush and patch.added.max() == 255  # see `draw_shape`
        if keeps_shape or (is_own_frame and is_painted(correction)):
            self.is_painted |= (added > 0) | (removed > 0)
        if is_own_frame and correction.brush:
            return
        if is_own_frame and correction.mask:  # the outlines that it only repeats keep their edges
            added, removed = (plane * remove_thin(plane > 0, 2 * _THIN) for plane in (added, removed))
        plane = self.shapes if keeps_shape else self.wholes if is_whole else self.flaws
        np.maximum(plane, added, out=plane)
        np.maximum(self.removed, removed, out=self.removed)


def _extend_hair(hair: Image, objects: Mask, added: Mask) -> Image:
    """Return a map of hair in which added pixels have the answer of the objects, as they have none.

    That is the nearest one, and further away their mean: one unsure cell must not give a whole sleeve fur.
    """
    on_objects, beside = (resize_labels(mask.view(np.uint8), hair.shape) for mask in (objects, grow(added, _FAR)))
    if not on_objects.any():
        return hair
    nearest, mean = extend_labels(np.maximum(hair, 1) * on_objects), np.average(hair, weights=on_objects)
    extended = mean + (nearest - mean) * _fall_off(on_objects > 0, 0, _HAIR_REACH)
    return np.asarray(np.where(beside, np.rint(extended), hair), np.uint8)


def _weigh_seam(alpha: Image, mask: Mask, added: Mask, is_fur: Mask) -> NDArray[np.float32]:
    """Return 1 inside a mask where the first run has faded out toward an added part, even if the map had not."""
    inside = np.clip(depth_in(mask) / _THIN - 1, 0, 1)
    is_faded = (cv2.resize(alpha, mask.shape[::-1], interpolation=cv2.INTER_AREA) < _OPAQUE) & (inside == 1) & ~is_fur
    return np.asarray(_fall_off(added | touched_regions(is_faded, added), 2 * _FAR, 3 * _FAR) * inside, np.float32)


def _obey(alpha: Image, mask: Mask, added: Mask, is_fur: Mask, removed: Mask) -> NDArray[np.float32]:
    """Return the alpha of the edge network, which may move the outline of a patch, but not overrule it.

    Left alone, the network makes a thin thing half transparent, and grows into a removed thing of the same color.
    """
    size, solid = alpha.shape[::-1], alpha.astype(np.float32)
    if (added & mask).any():
        depth = depth_in(mask)
        core = np.where(is_fur, depth / _FRINGE - 1, depth - _THIN).clip(0, 1)
        peaks = np.maximum(cv2.dilate(solid, create_disc(_THIN * len(alpha) / len(mask))), _MIN_PEAK)
        is_bare = resize_map(1 - _fall_off(is_fur, 0, _THIN), *alpha.shape)
        opaque = np.maximum(solid * (1 + is_bare * (255 / peaks - 1)), 255 * resize_map(core, *alpha.shape))
        solid += cv2.resize(_fall_off(added & mask, 1, 3), size) * (opaque - solid)
    is_gone = _fall_off(removed, 0, 2) * (1 - _fall_off(mask, _THIN / 2, 2 * _THIN))
    return np.asarray(solid * (1 - cv2.resize(is_gone, size)), np.float32)


def _limit(patch: Patch, after: Image) -> Patch:
    """Return what later corrections have left of a patch, given the map after them."""
    values = cv2.resize(after, patch.added.shape[::-1])
    return patch._replace(added=np.minimum(patch.added, values), removed=np.minimum(patch.removed, 255 - values))


def _keep_points(alpha: Image, correction: Correction, patch: Patch, shown: Mask) -> Image:
    """Return alpha with the outline of the patch itself wherever the edge network has taken back a click."""
    for points, plane, adds in (correction.add, patch.added, True), (correction.remove, patch.removed, False):
        is_in_map = [shown[cell_at(point, shown.shape)] == adds for point in points]
        values = (alpha[cell_at(point, alpha.shape)] for point in points)
        is_in_alpha = [value > 127 if adds else value <= _INVISIBLE for value in values]
        if np.greater(is_in_map, is_in_alpha).any():
            drawn = _enlarge(plane, alpha.shape)
            alpha = np.maximum(alpha, drawn) if adds else np.minimum(alpha, 255 - drawn)
    return alpha


def _enlarge(values: Image, shape: tuple[int, ...]) -> Image:
    return to_alpha(resize_map(probability_from_uint8(values), *shape), 0.5)


def _fall_off(pixels: Mask, near: float, far: float) -> NDArray[np.float32]:
    """Return 1 up to a distance from some pixels, and 0 from another distance on."""
    if not pixels.any():
        return np.zeros(pixels.shape, np.float32)
    return np.asarray(np.clip((far - distance_to(pixels)) / (far - near), 0, 1), np.float32)


def _find_far(unpatched: SegmentedFrame, alpha: Image) -> Image:
    """Return `Matte.is_far` for the corrected alpha of a frame."""
    matte = vars(unpatched)["probability"]
    if not isinstance(matte, Matte):  # the frame has transparent pixels
        return np.zeros_like(alpha)
    is_far = cv2.resize(matte.is_far, alpha.shape[::-1], interpolation=cv2.INTER_NEAREST)
    return np.asarray(is_far * (alpha == matte.alpha), np.uint8)
