"""The maps of all frames of an interval. Intervals share nothing that changes, so several are drawn side by side."""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from itertools import pairwise, repeat

import numpy as np

from isomer.flow.frame_window import FrameWindow
from isomer.masks import Probability, probability_to_uint8
from isomer.media import Frame, LabelMap
from isomer.objects.filling.filler import Detail, FilledFrame
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.geometry import subtract
from isomer.objects.video_objects import label_shape
from isomer.runtime.networks.hair import widen_map
from isomer.system.once import RecentValues
from isomer.tracking.filler import Filler, KeyFrame
from isomer.tracking.ids import find_owners
from isomer.tracking.key_frames import add_key_frames, create_key_frame
from isomer.tracking.references import Finder
from isomer.tracking.rules import Rules
from isomer.tracking.tracks import Anchor, Interval, Track

_AGREED = Track((), is_main=True)  # stands for the agreed mask, which is drawn as one object
_KEPT_ANCHORS = 24  # whose key frames are kept for the next interval, counted for each group of objects


class IntervalDrawer:
    """Draws the intervals of one shot, in any thread.

    Args:
        finder: Runs SAM 2 with the rules' `drawing_side`.
        detail: Refines the maps.
        rules: The tuned numbers.
        has_ids: Whether the maps get `owners`.
    """

    def __init__(self, finder: Finder, detail: Detail, rules: Rules, has_ids: bool = False) -> None:
        self._finder, self._detail, self._rules, self._has_ids = finder, detail, rules, has_ids
        self._anchors = RecentValues[KeyFrame](_KEPT_ANCHORS)

    def draw(self, interval: Interval, frames: FrameWindow) -> list[FrameMaps]:
        """Return the maps of an interval, given its frames with their two neighbors, which no other thread uses."""
        tracks = _list_visible(interval)
        prompted = [track for track in tracks if track.is_main]
        beside = [track for track in tracks if not track.is_main and self._lies_beside(track, interval)]
        inside = [track for track in tracks if track not in prompted + beside]

        # The main mask is drawn on its own, so that it is the same with and without the other objects.
        main = self._fill(interval, frames, [_AGREED, *prompted], self._detail)
        others = self._fill(interval, frames, beside, self._detail) if beside else repeat(None)
        parts = self._fill(interval, frames, inside, Detail()) if len(inside) > 1 else repeat(None)

        maps = []
        for position, *groups in zip(interval.positions, main, others, parts, strict=False):
            frame = frames.frame(position)
            owners = _find_owners(frame, groups, tracks, beside) if self._has_ids else None
            maps.append(_combine(frame, *groups[:2])._replace(owners=owners))
        return maps

    def _lies_beside(self, track: Track, interval: Interval) -> bool:
        """Whether an object has pixels that the agreed mask may lack."""
        if track.is_part:
            return False
        ends = (anchor for anchor in (interval.first, interval.last) if track in anchor.objects)
        return self._rules.keeps_doubtful or any(
            subtract(end.objects[track].mask, end.agreed.mask).any() for end in ends
        )

    def _fill(
        self, interval: Interval, frames: FrameWindow, tracks: Sequence[Track], detail: Detail
    ) -> Iterator[FilledFrame]:
        """Yield the frames of an interval with a group of objects, which share their key frames and close-ups."""
        examples = {track: interval.trusted if track is _AGREED else track.examples for track in tracks}
        first, last = (self._read_anchor(anchor, tracks) for anchor in (interval.first, interval.last))
        single = [track for track in tracks if self._has_ids and track is not _AGREED]

        # A small close-up may lose a limb that the flow would only smear, so hiding does without.
        filler = Filler(detail, None if self._rules.keeps_doubtful else self._finder.sam, self._rules.max_flow_gap)
        if first.position == last.position:
            yield filler.draw(frames, first, single)
            return
        for start, end in pairwise(add_key_frames(self._finder, frames, first, last, examples, self._rules)):
            yield from filler(frames, start, end, single)

    def _read_anchor(self, anchor: Anchor, tracks: Sequence[Track]) -> KeyFrame:
        """Return the key frame of a group of objects in an anchor."""
        known = {_AGREED: anchor.agreed, **anchor.objects}
        objects = {track: known[track] for track in tracks if track in known}
        create = partial(create_key_frame, self._finder, anchor.position, objects)
        return self._anchors.get((anchor.position, *objects), create)


def _list_visible(interval: Interval) -> list[Track]:
    """Return the objects that one of the anchors shows, the smallest first."""
    areas: dict[Track, int] = {}
    for anchor in interval.first, interval.last:
        for track, reference in anchor.objects.items():
            areas[track] = max(areas.get(track, 0), int(np.count_nonzero(reference.mask)))
    return sorted(filter(areas.get, areas), key=areas.__getitem__)


def _combine(frame: Frame, main: FilledFrame | None, others: FilledFrame | None) -> FrameMaps:
    assert main
    widened = widen_map(main.united, main.hair)
    values = main_values = probability_to_uint8(widened)
    if others and others.united.any():
        values = probability_to_uint8(np.minimum(widened + widen_map(others.united, others.hair), 1))
    return FrameMaps(frame, values, main_values, hair=None if main.hair is None else probability_to_uint8(main.hair))


def _find_owners(
    frame: Frame, groups: Sequence[FilledFrame | None], tracks: Sequence[Track], beside: Sequence[Track]
) -> LabelMap:
    if len(tracks) < 2:
        return np.full(label_shape(frame), tracks[0].id if tracks else 0, np.uint8)
    main = groups[0]
    assert main
    drawn = {track: values for group in groups if group for track, values in group.objects.items()}
    maps: Mapping[Track, Probability] = {
        track: drawn.get(track, main.united) for track in tracks
    }  # or is the only part
    return find_owners(maps, main.united, beside, label_shape(frame))
