"""Apply corrections in their order."""

from __future__ import annotations

import warnings
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import groupby
from operator import itemgetter

from isomer._legacy.corrections.edited_maps import EditedMaps, LocatedCorrections, next_id
from isomer._legacy.corrections.fading_corrections import apply_fading_corrections
from isomer._legacy.corrections.redrawn_shots import ShotRedrawer
from isomer._legacy.corrections.shot_corrections import ShotCorrector
from isomer._legacy.corrections.shot_frames import ShotReader
from isomer.media import Frame
from isomer.media.labels import object_ids
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import MapSequence, TrackedObject, add_object, update_object
from isomer.objects.video_objects import VideoObjects


def apply_corrections(
    read_frames: Callable[[Collection[int]], Iterable[Frame]] | ShotReader,
    maps: MapSequence,
    objects: VideoObjects,
    corrections: Sequence[Correction],
    threshold: float,
    done: int = 0,
) -> tuple[EditedMaps, VideoObjects]:
    """Return the probability maps times 255 and the objects after some corrections.

    Args:
        read_frames: Reads frames of the video in order, at least those at the given positions.
        maps: Probability maps times 255, after the first `done` corrections.
        objects: Objects after these corrections.
        corrections: All corrections in their order. Of the new ones, only the last may redraw its shot.
        threshold: Minimum probability of an object.
        done: Number of corrections that were applied already.
    """
    reader = read_frames if isinstance(read_frames, ShotReader) else ShotReader(read_frames)
    times, known_ids = objects.frame_times, {obj.id for obj in objects.objects}
    positions = {frame.index: position for position, frame in enumerate(times)}
    edited = EditedMaps(maps)
    located = [(positions[c.frame], c) for c in corrections[done:] if c.frame in positions and c.changes_frame]
    for holds, run in groupby(located, lambda item: item[1].holds):
        correct = _correct_shots if holds else apply_fading_corrections
        objects = _update(objects, *correct(reader, edited, objects, list(run), threshold))
    last = corrections[-1]
    if last.redraw and last.frame in positions:
        labels = EditedMaps(objects.labels)
        shot = ShotRedrawer(reader.read_frames, times, positions[last.frame], edited, labels, threshold, last.detail)
        ids = {obj.id for obj in objects.objects if last.object_id in (None, obj.id)}
        # Together with the others, SAM 2 would lose an added object that is far from them.
        parts = filter(None, [ids & known_ids, *({added} for added in sorted(ids - known_ids))])
        if not sum(shot.redraw(part, corrections, is_added=not part & known_ids) for part in parts):
            warnings.warn(f"frame {last.frame}: no clear object to redraw; add a point on it first", stacklevel=2)
        objects = _update(objects, objects.objects, labels)
    return edited, objects


def _correct_shots(
    reader: ShotReader, maps: EditedMaps, objects: VideoObjects, corrections: LocatedCorrections, threshold: float
) -> tuple[Iterable[TrackedObject], EditedMaps]:
    """Change maps in whole shots by corrections, and return all objects and their new labels."""
    labels = EditedMaps(objects.labels)
    by_id, corrected = {obj.id: obj for obj in objects.objects}, {position for position, _ in corrections}
    shots = reader.read(objects.frame_times, corrected)
    shot_indices = {frame.position: index for index, frames in enumerate(shots) for frame in frames}
    remaining = Counter(shot_indices[position] for position, _ in corrections)
    correctors: dict[int, ShotCorrector] = {}  # a shot is in memory only from its first correction to its last
    for position, run in groupby(corrections, itemgetter(0)):
        index, follows = shot_indices[position], False
        if index not in correctors:
            shot = reader.add_features(shots[index], corrected)
            correctors[index] = ShotCorrector(shot, maps, objects.labels, threshold)
        for _, correction in run:
            remaining[index] -= 1
            follows |= correction.follows and correction.may_add
            for object_id in correctors[index].correct(position, correction, next_id(by_id)):
                by_id.setdefault(object_id, add_object(object_id, objects.frame_times[position]))
        if follows:
            correctors[index].follow_added_objects(position)
        if not remaining[index]:
            correctors.pop(index).write(maps, labels)
    return by_id.values(), labels


def _update(before: VideoObjects, objects: Iterable[TrackedObject], labels: EditedMaps) -> VideoObjects:
    """Return the objects that remain in changed labels."""
    changed: defaultdict[int, list[int]] = defaultdict(list)  # positions by object ID
    for position in sorted(labels.edited):
        old, new = before.labels[position], labels[position]
        for object_id in {*object_ids(old[old != new]), *object_ids(new[old != new])}:
            changed[object_id].append(position)
    updated = (
        update_object(obj, before.frame_times, before.labels, labels, changed[obj.id]) if obj.id in changed else obj
        for obj in objects
    )
    return VideoObjects([obj for obj in updated if obj is not None], before.frame_times, labels)
