"""The intervals that the tracker has finished, and the maps of their frames. Several are filled at once."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

import numpy as np

from isomer.flow.frame_window import HeldFrames
from isomer.flow.warp import resize_map
from isomer.masks import probability_to_uint8, to_probability
from isomer.media import Frame, LabelMap
from isomer.objects.filling.filler import FilledFrame, Filler, FinishedFrame
from isomer.objects.frame_maps import FrameMaps, LateObject
from isomer.objects.tracking.track import Track
from isomer.objects.video_objects import label_shape
from isomer.runtime.networks.hair import widen_map

_SURE, _SURE_STEP = 0.9, 0.001  # probability above which objects rank by size, and the difference of two ranks


class Owner(NamedTuple):
    """An object's ID, and its rank by area from 0 for the smallest."""

    id: int
    rank: int


class Interval(NamedTuple):
    """The frames from one key frame to the next, without that; or a single frame. It shares nothing that changes.

    Attributes:
        frames: The frames, with their neighbors.
        keys: The key frames at its ends and any between them: of the main objects, then perhaps of the bystanders.
        starts_shot: Whether its first frame is the first of a shot.
        owners: The visible objects; None if no IDs are needed.
        names: Names of objects by ID.
        holders: See `FrameMaps.holders`.
        late: The objects that were found late, and begin in its first frame.
        guesses: See `FrameMaps.guesses`.
        is_restart: Whether tracking begins anew in its first frame; see `FrameMaps.is_restart`.
    """

    frames: HeldFrames
    keys: Sequence[Sequence[FinishedFrame]]
    starts_shot: bool
    owners: Mapping[Track, Owner] | None = None
    names: Mapping[int, str] = {}
    holders: Mapping[int, int] = {}
    late: Sequence[Track] = ()
    guesses: Mapping[int, int] = {}
    is_restart: bool = False

    @classmethod
    def create_empty(cls, frame: Frame, starts_shot: bool, has_objects: bool) -> Interval:
        """Return the interval of one frame without objects."""
        frames = HeldFrames(cached_frames=0)
        frames.add(0, frame)
        return cls(frames, [[FinishedFrame(0, {}, label_shape(frame))]], starts_shot, {} if has_objects else None)

    @property
    def positions(self) -> range:
        """Positions of its frames in their shot."""
        first, last = self.keys[0][0].position, self.keys[0][-1].position
        return range(first, max(last, first + 1))


def fill_interval(filler: Filler, interval: Interval) -> list[FrameMaps]:
    """Return the maps of an interval's frames."""
    groups = [_fill_group(filler, interval, keys) for keys in interval.keys]
    maps: list[FrameMaps] = []
    for position, (main, *bystanders) in zip(interval.positions, zip(*groups, strict=True), strict=True):
        widened = widen_map(main.united, main.hair)
        values = main_values = probability_to_uint8(widened)
        if any(others.united.any() for others in bystanders):
            values = probability_to_uint8(widened + widen_map(bystanders[0].united, bystanders[0].hair))
        frame, starts_shot = interval.frames.frame(position), interval.starts_shot and not maps
        owners = None if interval.owners is None else _find_owners(interval.owners, [main, *bystanders], frame)
        hair = None if main.hair is None else probability_to_uint8(main.hair)
        maps.append(
            FrameMaps(frame, values, main_values, starts_shot, owners, interval.names, interval.holders, hair=hair)
        )
    late = [_describe_late(interval, track) for track in interval.late]
    maps[0] = maps[0]._replace(late=late, is_restart=interval.is_restart)
    return [item._replace(guesses=interval.guesses) for item in maps]


def _describe_late(interval: Interval, track: Track) -> LateObject:
    values = probability_to_uint8(to_probability(interval.keys[0][0].logits[track]))
    return LateObject(values, interval.owners[track].id) if interval.owners else LateObject(values)


def _fill_group(filler: Filler, interval: Interval, keys: Sequence[FinishedFrame]) -> Iterator[FilledFrame]:
    owners = interval.owners or {}
    objects = [track for track in owners if len(owners) > 1 and any(track in key.logits for key in keys)]
    if len(keys) == 1:
        yield filler.draw(interval.frames, keys[0], objects)
    for first, last in pairwise(keys):
        yield from filler(interval.frames, first, last, objects)


def _find_owners(owners: Mapping[Track, Owner], groups: Sequence[FilledFrame], frame: Frame) -> LabelMap:
    """Return `FrameMaps.owners` of a frame."""
    ids, shape = np.array([owner.id for owner in owners.values()] or [0], np.uint8), label_shape(frame)
    if len(ids) == 1:
        return np.full(shape, ids[0])
    maps = {track: resize_map(values, *shape) for group in groups for track, values in group.objects.items()}
    # Where several are sure, the smallest is in front: the mask of a lap may have the cat on it too.
    limited = [np.minimum(maps[track], np.float32(_SURE - _SURE_STEP * owner.rank)) for track, owner in owners.items()]
    return np.asarray(ids[np.argmax(limited, 0)], np.uint8)
