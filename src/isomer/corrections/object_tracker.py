"""A whole object, tracked from its mask in one frame through a stored shot, as the tracker follows any prompt."""

from collections.abc import Callable, Iterator
from itertools import pairwise
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.flow.cuts import is_blank
from isomer.flow.shot import Shot
from isomer.masks import Mask, Probability, probability_from_uint8, touched_regions
from isomer.objects.filling.detail import DetailRefiner
from isomer.objects.filling.frame_detail import NetworkDetail
from isomer.options import QUALITY_PRESETS, QualityPreset
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import Sam2
from isomer.tracking.close_up import CloseUp, place_window
from isomer.tracking.drawing import IntervalDrawer
from isomer.tracking.following import Trail
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import choose_rules
from isomer.tracking.tracks import Anchor, Interval, Track

type ReadMask = Callable[[int], Mask]
"""Returns a mask of the frame at a position."""


class TrackedFrame(NamedTuple):
    """An object in one frame."""

    position: int
    probability: Probability  # float32 [h, w] of any size; 0 where the object is not visible
    hair: NDArray[np.uint8] | None  # see `FrameMaps.hair`


class WholeObjectTracker:
    """Tracks objects through the frames of one shot, from the marked frame outward, so that a user sees them grow.

    Args:
        sam: The network.
        shot: The frames.
        preset: Quality of the tracking; one without a tracker gets the usual close-ups.
        runtime: Backend, device and precision of the network for detail.
        is_for_hiding: Whether to keep rather too much of an object; see `isomer.options.hiding`.
    """

    def __init__(
        self,
        sam: Sam2,
        shot: Shot,
        preset: QualityPreset = QUALITY_PRESETS["default"],
        runtime: Runtime = Runtime(),
        *,
        is_for_hiding: bool = False,
    ) -> None:
        self.shot, self._rules = shot, choose_rules(preset, is_for_hiding)
        self._finder = Finder(shot, sam, self._rules.drawing_side, shot.positions[0])
        self._detail = NetworkDetail(DetailRefiner(preset.detail, runtime, is_parallel=True), preset.key_detail)

    def close_up(self, position: int, around: Mask) -> CloseUp:
        """Return the part of a frame around a mask of the shot's `map_shape`; the whole frame for an empty mask."""
        return self._finder.read_close_up(position, place_window(around))

    def track(self, mask: Mask, positions: range, read_stored: ReadMask | None = None) -> Iterator[TrackedFrame]:
        """Yield an object in all frames of some positions but the first.

        Args:
            mask: The object in the first frame, of the shot's `map_shape`.
            positions: The frames in the order of tracking, forward or backward.
            read_stored: Returns where the object is stored so far, if it is; it is sought there too.
        """
        if len(positions) < 2 or not mask.any():
            return
        track = Track([Reference.from_mask(positions[0], place_window(mask), mask)], is_main=True)
        drawer = IntervalDrawer(self._finder, self._detail, self._rules)
        for source, target in pairwise(self._follow(track, positions, read_stored)):
            if source.position < target.position:
                maps = drawer.draw(Interval(source, target), self.shot)[1:]
                maps += drawer.draw(Interval(target, target), self.shot)
            else:
                maps = drawer.draw(Interval(target, source), self.shot)[::-1]
            for item in maps:
                values = np.zeros_like(item.values) if is_blank(item.frame.decoded) else item.values
                yield TrackedFrame(item.frame.index, probability_from_uint8(values), item.hair)

    def _follow(self, track: Track, positions: range, read_stored: ReadMask | None) -> Iterator[Anchor]:
        """Yield the anchors of an object, the marked frame first."""
        last = last_visible = track.examples[0]
        for position in *positions[: -1 : self._rules.max_spacing // 2], positions[-1]:
            windows = {}
            if read_stored and last.is_visible:  # in a whole frame, SAM 2 may take a neighbor
                windows[position] = place_window(last.mask | touched_regions(read_stored(position), last.mask))
            known = {reference.position: reference for reference in (last_visible, last)}
            last = Trail(self._finder, track, known, self._rules, windows).follow(position)
            last_visible = last if last.is_visible else last_visible
            yield Anchor(self._finder.create_empty(position, last.window), {track: last})
