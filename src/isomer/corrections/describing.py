"""The objects of a video after each of its corrections. Each patch is read once, however many share its frame."""

from dataclasses import replace
from typing import NamedTuple

import numpy as np

from isomer.media.labels import LabelMap, object_ids, resize_labels
from isomer.objects.geometry import Box, box_around
from isomer.objects.tracked_object import TrackedObject, add_object, describe_object, objects_in
from isomer.storage.results import Results


class _Change(NamedTuple):
    """What a step does to one object in one frame; areas are fractions of the frame."""

    old_area: float
    area: float
    box: Box


type _Changes = dict[int, dict[int, _Change]]  # of one step, by object ID and position


def describe_steps(results: Results) -> None:
    """Describe the objects again in all steps whose labels have changed."""
    first, *later = results.steps
    if not first.is_described:
        first.objects = objects_in(results.at_step(0).labels, results.frame_times)
    numbers = [number for number, step in enumerate(later, start=1) if not step.is_described]
    for number, changes in _measure_changes(results, numbers).items():
        correction = results.corrections[number - 1]
        # A new object has its best frame where it was marked.
        marked = results.position_of(correction.frame)
        objects = {
            n: add_object(n, results.frame_times[marked if marked in each else min(each)])
            for n, each in changes.items()
        }
        objects |= {obj.id: obj for obj in results.steps[number - 1].objects}
        updated = (_update(results.at_step(number), objects[n], changes.get(n, {})) for n in sorted(objects))
        results.steps[number].objects = [obj for obj in updated if obj]
    for step in results.steps:
        step.is_described = True


def _measure_changes(results: Results, numbers: list[int]) -> dict[int, _Changes]:
    """Return the changes of the steps with some numbers."""
    changed = {number: set(results.changed_positions(number)) for number in numbers}
    changes: dict[int, _Changes] = {number: {} for number in numbers}
    for position in sorted(set().union(*changed.values())):
        labels = results.at_step(numbers[0] - 1).labels[position]
        for number in range(numbers[0], numbers[-1] + 1):
            old, labels = labels, _apply_step(results, number, position, labels)
            if position not in changed.get(number, ()):
                continue
            differs = resize_labels(old, labels.shape) != labels
            for object_id in {*object_ids(resize_labels(old, labels.shape)[differs]), *object_ids(labels[differs])}:
                mask = labels == object_id
                change = _Change(float(np.mean(old == object_id)), float(mask.mean()), box_around(mask))
                changes[number].setdefault(object_id, {})[position] = change
    return changes


def _apply_step(results: Results, number: int, position: int, labels: LabelMap) -> LabelMap:
    """Return the labels of a frame after a step, given those before it."""
    if not results.steps[number].has_patches:
        return results.at_step(number).labels[position]
    patch = results.read_patch(number, position)
    return patch.apply_to_labels(labels) if patch else labels


def _update(after: Results, obj: TrackedObject, changes: dict[int, _Change]) -> TrackedObject | None:
    """Return an object with its changes in the last step of some results; None if nothing of it remains."""
    changes = {position: change for position, change in changes.items() if change.area != change.old_area}
    if not changes:
        return obj
    positions = {frame.index: position for position, frame in enumerate(after.frame_times)}
    visible = {n for first, last in obj.spans for n in range(positions[first], positions[last] + 1)} - changes.keys()
    visible |= {position for position, change in changes.items() if change.area}
    if not visible:
        return None

    old_best = best = positions[obj.best_frame]
    if best not in visible:
        best = max(visible, key=lambda n: (changes[n].area if n in changes else 0, -abs(n - old_best)))
    if best in changes:
        box = changes[best].box
    else:
        box = obj.box if best == old_best else box_around(after.labels[best] == obj.id)
    total = obj.area * obj.frames
    for change in changes.values():
        total += change.area - change.old_area
    described = describe_object(obj.id, visible, total, after.frame_times, best, box)
    return replace(described, name=obj.name, holder=obj.holder, probably=obj.probably)
