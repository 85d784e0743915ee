"""Corrections in the alpha of a frame.

The edge network reads tiles and remembers earlier frames, so a small change of a map would change alpha a little in
many places. That is why it runs on the automatic map, and once more for each patch. Of that further run, only what has
the sign of the patch and lies near it counts.
"""

from collections.abc import Callable
from functools import cache

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.painting import is_painted, paint_alpha
from isomer.edges.edge_refiner import EdgeRefiner, RefineEdges
from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.warp import resize_map
from isomer.masks import Mask, create_disc, probability_from_uint8
from isomer.media import SegmentedFrame
from isomer.media.images.decoded import Image
from isomer.media.matte import Matte, SoftAlpha, to_alpha
from isomer.objects.corrections import Correction
from isomer.objects.geometry import cell_at, depth_in, distance_to
from isomer.objects.tracked_object import MapSequence
from isomer.storage import Results
from isomer.storage.patch import Patch

_NEAR, _FAR = 6, 12  # distances from a patch, in pixels of the map, between which its edges fade into the earlier ones
_THIN = 2  # pixels of the map from an outline, beyond which the edge network has no say in a patch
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
        self._results, self._select_maps, self._refiner = results, cache(select_maps), refiner
        has_network = refiner.edges != "map"  # an enlarged map changes only at its patches
        self._numbers = [number for number, step in enumerate(results.steps) if step.has_patches and has_network]
        in_maps = len(results.corrections) - len(self._numbers)  # releases before 0.8.0 made no patches
        self._painted_in_maps = [each for each in results.corrections[:in_maps] if is_painted(each) and has_network]
        self.unpatched_maps = select_maps(in_maps)
        self._refiners: dict[tuple[int, int], RefineEdges] = {}  # by a step, and the position that it expects next

    def __call__(self, segmented: SegmentedFrame, position: int) -> SegmentedFrame:
        """Return the frame at a position with its corrections."""
        results, index = self._results, self._results.frame_times[position].index
        corrections = {number: results.corrections[number - 1] for number in self._numbers}
        painted = {number: each for number, each in corrections.items() if each.frame == index and is_painted(each)}
        numbers = sorted(painted.keys() | (corrections.keys() & results.list_patching_steps(position)))
        painted_in_map = [each for each in self._painted_in_maps if each.frame == index]
        if not (numbers or painted_in_map):
            return segmented
        alpha, after = segmented.alpha_values(), self.unpatched_maps[position]
        for correction in painted_in_map:
            alpha = paint_alpha(alpha, correction, after >= 255 * results.threshold)
        strokes = []
        for number in numbers:
            before, after = after, self._select_maps(number)[position]
            shown = after >= 255 * results.threshold
            if number in painted:
                alpha = paint_alpha(alpha, painted[number], shown)
                strokes += [painted[number]] if painted[number].brush else []
                continue
            alpha = self._mend(alpha, segmented, number, position, before, after)
            if corrections[number].frame == index:
                alpha = _keep_points(alpha, corrections[number], results.read_patch(number, position), shown)
            for stroke in strokes:
                alpha = paint_alpha(alpha, stroke, shown)
        matte = Matte(alpha, after, _find_far(segmented, alpha))
        return SegmentedFrame.from_frame(
            segmented, matte, alpha=SoftAlpha(alpha) if self._refiner.edges == "matte" else None
        )

    def _mend(
        self, alpha: Image, frame: SegmentedFrame, number: int, position: int, before: Image, after: Image
    ) -> Image:
        """Return alpha with the edges of a step's patch, given the maps before and after it."""
        patch = self._results.read_patch(number, position)
        assert patch
        size, threshold = after.shape[::-1], 255 * self._results.threshold
        old, added, removed = (cv2.resize(plane, size) for plane in (before, patch.added, patch.removed))
        shown, was_shown = after >= threshold, old >= threshold
        # The map may have been right where the edges were wrong. A new ID changes what is shown without any values.
        raised, lowered = shown & ((added > 127) | ~was_shown), ~shown & ((removed > 127) | was_shown)
        if not (raised.any() or lowered.any()):
            return alpha
        if self._results.corrections[number - 1].brush and added.max() == 255:  # see `draw_shape`
            return np.maximum(alpha, _enlarge(np.minimum(added, after), alpha.shape))
        refine = self._refiners.pop((number, position), None)
        if refine is None or position % ANCHOR_INTERVAL == 0:
            refine = self._refiner.start_video(is_generous=True)
        self._refiners[number, position + 1] = refine
        refined = refine(frame, after, self._results.read_hair(position)).alpha_values()
        is_whole = any(target["is_whole"] for target in self._results.steps[number].targets or ())
        change = _obey(refined, shown, (added > 127) & (not is_whole), removed > 127) - alpha
        may_rise, may_fall = (_fall_off(each, _NEAR, _FAR) for each in (raised, lowered))
        if not is_whole:  # beside a thin thing, the network takes bits of the background for hair
            may_rise *= np.minimum(added / _RIM_VALUE, 1)
        may_rise, may_fall = resize_map(may_rise, *alpha.shape), resize_map(may_fall, *alpha.shape)
        return np.asarray(np.rint(alpha + np.where(change > 0, may_rise, may_fall) * change), np.uint8)


def _obey(alpha: Image, mask: Mask, added: Mask, removed: Mask) -> NDArray[np.float32]:
    """Return the alpha of the edge network, which may move the outline of a patch, but not overrule it.

    Left alone, the network makes a thin thing half transparent, and grows into a removed thing of the same color.
    """
    size, solid = alpha.shape[::-1], alpha.astype(np.float32)
    if (added & mask).any():
        core = resize_map(np.clip(depth_in(mask) - _THIN, 0, 1), *alpha.shape)
        peaks = cv2.dilate(solid, create_disc(_THIN * len(alpha) / len(mask)))
        opaque = np.maximum(solid * 255 / np.maximum(peaks, _MIN_PEAK), 255 * core)
        solid += cv2.resize(_fall_off(added & mask, 1, 3), size) * (opaque - solid)
    is_gone = _fall_off(removed, 0, 2) * (1 - _fall_off(mask, _THIN / 2, 2 * _THIN))
    return np.asarray(solid * (1 - cv2.resize(is_gone, size)), np.float32)


def _keep_points(alpha: Image, correction: Correction, patch: Patch | None, shown: Mask) -> Image:
    """Return alpha with the outline of the patch itself wherever the edge network has taken back a click."""
    assert patch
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
