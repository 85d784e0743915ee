"""Corrections as steps of results. A step has only the frames that it changes, so undo and redo need no network."""

from __future__ import annotations

from collections.abc import Collection

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.media.labels import extend_labels, resize_labels
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import objects_in, update_objects
from isomer.results.results import Results
from isomer.results.step import Step


def begin_step(results: Results, correction: Correction) -> Step:
    """Begin the step of a correction; undone steps can no longer be restored."""
    _describe_objects(results)
    results.drop_undone()
    results.steps.append(Step(correction, objects=results.steps[-1].objects))
    results.store_steps()
    return results.steps[-1]


def write_frame(
    results: Results,
    position: int,
    values: NDArray[np.uint8],
    labels: NDArray[np.uint8],
    drawn: Collection[int] | None = None,
) -> None:
    """Replace a frame in the last step.

    Args:
        results: The results.
        position: Position of the frame.
        values: Probability map of all objects times 255, uint8 [h, w] of any size.
        labels: Label map, uint8 [h, w].
        drawn: IDs of the objects that were drawn, which are no bystanders from now on; None for all objects.
    """
    main_values = None
    if drawn is not None and results.has_bystanders(position):
        before = resize_labels(results.main_maps[position], values.shape)
        owners = resize_labels(extend_labels(labels), values.shape)
        main_values = np.where(np.isin(owners, list(drawn)), values, np.minimum(values, before))
    results.store_frame(position, values, main_values, labels)


def commit_step(results: Results, *, is_complete: bool = True) -> None:
    """Describe the objects again and store the last step; `is_complete` if it has reached all frames."""
    _describe_objects(results)
    results.steps[-1].is_complete = is_complete
    results.store_steps()


def undo_step(results: Results) -> Correction:
    """Take back the last correction and return it; raises InputError if there is none."""
    if not (correction := results.steps[-1].correction):
        raise InputError("no correction to undo")
    _describe_objects(results)
    results.undone.insert(0, results.steps.pop())
    results.store_steps()
    return correction


def redo_step(results: Results) -> Correction:
    """Restore the correction that was undone last and return it; raises InputError if there is none."""
    if not (results.undone and (correction := results.undone[0].correction)):
        raise InputError("no correction to redo")
    _describe_objects(results)
    results.steps.append(results.undone.pop(0))
    results.steps[-1].is_described = False  # the step before may have reached more frames since
    commit_step(results, is_complete=results.steps[-1].is_complete)
    return correction


def count_emptied(results: Results, number: int) -> int:
    """Return the number of frames that had an object before a step, and have none after it."""
    before, after = (results.at_step(step).labels for step in (number - 1, number))
    return sum(bool(before[n].any() and not after[n].any()) for n in results.changed_positions(number))


def _describe_objects(results: Results) -> None:
    step, number, times = results.steps[-1], len(results.steps) - 1, results.frame_times
    if step.is_described:
        return
    if number:
        before = results.at_step(number - 1)
        clicked = step.correction.frame if step.correction else 0  # it comes first, as the best frame of a new object
        positions = sorted(results.changed_positions(number), key=lambda position: times[position].index != clicked)
        step.objects = update_objects(before.steps[-1].objects, times, before.labels, results.labels, positions)
    else:
        step.objects = objects_in(results.labels, times)
    step.is_described = True
