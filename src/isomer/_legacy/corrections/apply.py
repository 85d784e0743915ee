"""Apply corrections in their order."""

from __future__ import annotations

import warnings
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import groupby, pairwise

from isomer._legacy.corrections.edited_maps import EditedMaps
from isomer._legacy.corrections.fading_corrections import REACH as FADING_REACH
from isomer._legacy.corrections.fading_corrections import apply_fading_corrections
from isomer._legacy.corrections.redrawn_shots import ShotRedrawer
from isomer._legacy.corrections.shot_frames import ShotReader, find_affected_frames
from isomer._legacy.corrections.video_corrector import VideoCorrector
from isomer._legacy.frozen import object_ids
from isomer.media import Frame
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import MapSequence, TrackedObject, update_object
from isomer.objects.video_objects import VideoObjects


def apply_corrections(
    read_frames: Callable[[Collection[int]], Iterable[Frame]] | ShotReader,
    maps: MapSequence,
    objects: VideoObjects,
    corrections: Sequence[Correction],
    threshold: float,
    *,
    done: int = 0,
    report: Callable[[int, int], object] = lambda count, total: None,
) -> tuple[EditedMaps, VideoObjects]:
    """Apply corrections, in their order, to probability maps times 255 and to objects; return both.

    `read_frames` reads frames of the video in order, at least those at the given positions. The labels of the returned
    objects are `EditedMaps`, too. The first `done` corrections are in the maps already. While a shot is changed,
    `report` is called with the number of its finished key frames and that of all.
    """
    reader = read_frames if isinstance(read_frames, ShotReader) else ShotReader(read_frames)
    times = objects.frame_times
    positions = {frame.index: position for position, frame in enumerate(times)}
    edited = EditedMaps(maps)
    ends = {count for count, correction in enumerate(corrections, start=1) if correction.redraw and count > done}
    for start, end in pairwise(sorted({done, *ends, len(corrections)})):
        known_ids = {obj.id for obj in objects.objects}
        located = [(positions[c.frame], c) for c in corrections[start:end] if c.frame in positions and c.changes_frame]
        for holds, run in groupby(located, lambda item: item[1].holds):
            group, labels = list(run), EditedMaps(objects.labels)
            if holds:
                corrector = VideoCorrector(reader, edited, objects, group, threshold)
                corrector.write_shots(edited, labels, report)
                objects = _update(objects, corrector.objects.values(), labels)
            else:
                frames = reader.read_frames(find_affected_frames(dict(group), len(times), FADING_REACH))
                objects = _update(
                    objects, apply_fading_corrections(frames, edited, labels, objects, group, threshold), labels
                )
        last = corrections[end - 1]
        if last.redraw and last.frame in positions:
            labels = EditedMaps(objects.labels)
            shot = ShotRedrawer(
                reader.read_frames, times, positions[last.frame], edited, labels, threshold, last.detail
            )
            ids = {obj.id for obj in objects.objects if last.object_id in (None, obj.id)}
            # Together with the others, SAM 2 would lose an added object that is far from them.
            parts = filter(None, [ids & known_ids, *({added} for added in sorted(ids - known_ids))])
            if not sum(shot.redraw(part, corrections[:end], report, is_added=not part & known_ids) for part in parts):
                warnings.warn(f"frame {last.frame}: no clear object to redraw; add a point on it first", stacklevel=2)
            objects = _update(objects, objects.objects, labels)
    return edited, objects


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
