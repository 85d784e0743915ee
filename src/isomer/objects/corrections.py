"""Corrections of masks by a user."""

from __future__ import annotations

import warnings
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import groupby, pairwise
from typing import Any

from isomer.media import Frame
from isomer.media.annotations.rle import decode_rle
from isomer.media.labels import object_ids
from isomer.objects.fading_corrections import REACH as FADING_REACH
from isomer.objects.fading_corrections import apply_fading_corrections
from isomer.objects.redrawn_shots import ShotRedrawer
from isomer.objects.shot_frames import ShotReader, find_affected_frames
from isomer.objects.tracked_object import EditedMaps, MapSequence, TrackedObject, update_object
from isomer.objects.video_corrector import VideoCorrector
from isomer.objects.video_objects import VideoObjects

__all__ = ["Correction", "EditedMaps", "apply_corrections"]


@dataclass(frozen=True)
class Correction:
    """A user's correction of one frame.

    Attributes:
        frame: Index of the frame.
        add: Points on the object as (x, y), fractions of the frame.
        remove: Points off the object.
        box: Box around the whole object as (x, y, width, height), fractions of the frame.
        mask: Mask of the object, run lengths as in COCO: {"size": [h, w], "counts": ...}.
        object_id: ID of the object to correct; None for the one that it touches, or a new one.
        holds: Whether the correction holds through the shot. Those of versions up to 0.2 fade within a dozen frames.
        redraw: Whether SAM 2 then redraws the object in the whole shot, from all corrections so far. That is more
            accurate, and takes about a minute per 100 frames on two cores.
        detail: Whether the detail network refines what SAM 2 draws. Corrections that are stored without it have none.
        follows: Whether an object that it adds is followed through the shot. In projects without the key it is not.
    """

    frame: int
    add: tuple[tuple[float, float], ...] = ()
    remove: tuple[tuple[float, float], ...] = ()
    box: tuple[float, float, float, float] | None = None
    mask: dict[str, Any] | None = None
    object_id: int | None = None
    holds: bool = True
    redraw: bool = False
    detail: bool = True
    follows: bool = True

    @property
    def changes_frame(self) -> bool:
        """Whether it has points, a box or a mask."""
        return bool(self.add or self.remove or self.box or self.mask)

    @property
    def may_add(self) -> bool:
        """Whether it may add an object, and does not leave following that to SAM 2."""
        return bool(self.add or self.box or self.mask) and not self.redraw

    def to_dict(self) -> dict[str, Any]:
        """Return the correction as in project files; the keys never change."""
        keys = {"object_id": "number"}  # the others are the names of the fields
        # Versions without these read all files that do not need them.
        is_needed = {
            "redraw": self.redraw,
            "detail": self.redraw and self.detail,
            "follows": self.may_add and self.follows,
        }
        return {keys.get(name, name): value for name, value in vars(self).items() if is_needed.get(name, True)}

    @classmethod
    def from_dict(cls, content: dict[str, Any], *, holds: bool = True) -> Correction:
        """Create a correction from `to_dict` or its JSON; `holds` is the default of the keys `holds` and `follows`."""
        box, mask, number = content.get("box"), content.get("mask"), content.get("number")
        if mask is not None:
            decode_rle(mask["size"], mask["counts"])
        correction = cls(
            frame=int(content["frame"]),
            add=tuple((float(x), float(y)) for x, y in content.get("add", ())),
            remove=tuple((float(x), float(y)) for x, y in content.get("remove", ())),
            box=None if box is None else _box(*map(float, box)),
            mask=mask,
            object_id=None if number is None else int(number),
            holds=bool(content.get("holds", holds)),
            redraw=bool(content.get("redraw")),
            detail=bool(content.get("detail", not content.get("redraw"))),
        )
        if any(
            not 0 <= value <= 1
            for point in (*correction.add, *correction.remove, correction.box or ())
            for value in point
        ):
            raise ValueError("a correction outside the frame; give points and boxes as fractions of it, from 0 to 1")
        if number is not None and not 1 <= int(number) <= 255:
            raise ValueError("object IDs must be 1 to 255")
        return replace(correction, follows=bool(content.get("follows", holds or not correction.may_add)))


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


def _box(x: float, y: float, width: float, height: float) -> tuple[float, float, float, float]:
    if not (width > 0 and height > 0 and x + width <= 1 and y + height <= 1):
        raise ValueError("a box outside the frame; give x, y, width and height as fractions of it")
    return x, y, width, height
