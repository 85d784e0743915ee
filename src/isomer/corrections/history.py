"""Corrections as steps of results. Undoing, restoring, deleting and shortening one needs no network."""

import warnings
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace

import cv2
import numpy as np

from isomer.corrections.describing import describe_steps
from isomer.errors import InputError
from isomer.media.frame import find_runs
from isomer.media.labels import resize_labels
from isomer.objects.corrections import Correction
from isomer.storage.patch import Patch
from isomer.storage.results import Results
from isomer.storage.step import Step

_MAX_DELETED = 100  # steps whose files are kept for `restore_step`


def begin_step(
    results: Results, correction: Correction, number: int | None = None, *, has_patches: bool = True
) -> Step:
    """Begin the step of a correction with a number, by default the last; undone steps can no longer be redone."""
    drop_undone(results)
    number = number or len(results.steps)
    folder = 1 + max(step.folder for step in (*results.steps, *results.deleted))
    step = Step(correction, folder, [] if has_patches else None, results.steps[number - 1].objects)
    results.remove_files(step)  # a crash may have left some
    _insert(results, number, step)
    return step


@contextmanager
def read_step(results: Results, number: int) -> Iterator[None]:
    """Hide the steps after a new one while its correction is read. After an error, the new one is gone."""
    step, later = results.steps[number], results.steps[number + 1 :]
    del results.steps[number + 1 :]
    try:
        yield
    except BaseException:
        results.steps.pop()
        results.remove_files(step)
        raise
    finally:
        results.steps += later
        commit_steps(results)


def add_patch(results: Results, number: int, position: int, patch: Patch) -> None:
    """Add to what a step changes in a frame."""
    stored = results.read_patch(number, position)
    results.store_patch(number, position, stored.join(patch) if stored else patch)


def commit_steps(results: Results) -> None:
    """Describe the objects again wherever labels have changed, and store the steps."""
    describe_steps(results)
    results.store_steps()


def undo_step(results: Results) -> None:
    """Take back the last correction; raises InputError if there is none."""
    if not results.corrections:
        raise InputError("no correction to undo")
    results.undone.insert(0, results.steps.pop())
    commit_steps(results)


def redo_step(results: Results) -> None:
    """Restore the correction that was undone last; raises InputError if there is none."""
    if not results.undone:
        raise InputError("no correction to redo")
    step = results.undone.pop(0)
    step.is_described &= not step.has_patches  # the steps before may have reached more frames since
    results.steps.append(step)
    commit_steps(results)


def delete_step(results: Results, number: int) -> None:
    """Delete a correction, given its number from 1. The later ones keep their patches."""
    check_number(number, len(results.corrections))
    drop_undone(results)
    if number < len(results.corrections):
        turn_into_patches(results, number)
    deleted = results.steps.pop(number)
    _mark_changed(results, number)
    _set_aside(results, [deleted])


def restore_step(results: Results, number: int, correction: Correction) -> None:
    """Put the step of a deleted or undone correction back so that it has a number, if it is still there."""
    drop_undone(results)
    for position, step in reversed(list(enumerate(results.deleted))):
        if _has_marks(step, correction):
            _insert(results, number, results.deleted.pop(position))
            _mark_changed(results, number)
            commit_steps(results)
            return


def limit_step(results: Results, number: int, start: int | None, end: int | None) -> None:
    """Give a correction another range. If that reaches further than it was followed, its step becomes incomplete."""
    check_number(number, len(results.corrections))
    step, indices = results.steps[number], [frame.index for frame in results.frame_times]
    assert step.correction
    old, new = step.correction, replace(step.correction, start=start, end=end)
    if not new.includes(new.frame):
        raise InputError(f"correction {number}: its range must include its frame, {new.frame}")
    drop_undone(results)
    turn_into_patches(results, number)
    changed = [indices[position] for position in results.changed_positions(number)] or [old.frame]
    reaches_earlier = start != old.start and (start is None or start < changed[0])
    reaches_later = end != old.end and (end is None or end > changed[-1])
    if (reaches_earlier or reaches_later) and not step.targets:
        problem = "has nothing to follow into further frames; make it again in a frame that has the flaw"
        warnings.warn(f"correction {number}: {problem}", stacklevel=3)
    # Without a limit, following may end sooner than it did. So that side is cleared, and followed again.
    first = old.frame if reaches_earlier else start
    last = old.frame if reaches_later else end
    kept = replace(old, start=first, end=last) if step.targets else new
    step.correction = new
    step.is_complete &= not (reaches_earlier or reaches_later)
    for position in results.changed_positions(number):
        if not kept.includes(indices[position]):
            results.store_patch(number, position, None)
            step.visible = step.visible and step.visible - {position}
    commit_steps(results)


def keep_listed(results: Results, listed: Sequence[Correction]) -> list[int]:
    """Undo, redo, delete, move and limit steps until they follow a list of corrections, whatever their order was.

    Returns:
        The numbers of the listed corrections that have no step, because they are new or have been edited.
    """
    matches = _match_steps(results.steps[1:], listed)
    kept = [step for step in matches if step]
    folders = {step.folder for step in kept}
    for number in reversed(range(1, len(results.steps))):
        if results.steps[number].folder in folders:
            continue
        if number == len(results.steps) - 1:
            undo_step(results)
        else:
            delete_step(results, number)
    if [step.folder for step in results.steps[1:]] != [step.folder for step in kept]:
        turn_into_patches(results, 1)
        results.steps[1:] = kept
        _mark_changed(results, 1)
        drop_undone(results)
    missing = list[int]()
    for place, (correction, step) in enumerate(zip(listed, matches, strict=True), start=1):
        if step is None:
            if missing or place != len(results.steps) or not any(_has_marks(s, correction) for s in results.undone[:1]):
                missing.append(place)
                continue
            redo_step(results)
        number = place - len(missing)
        stored = results.corrections[number - 1]
        if (stored.start, stored.end) != (correction.start, correction.end):
            limit_step(results, number, correction.start, correction.end)
    return missing


def has_listed(results: Results, listed: Sequence[Correction]) -> bool:
    """Return whether results have the steps of these corrections, and no others."""
    return count_unchanged(results, listed) == len(listed) == len(results.corrections)


def count_unchanged(results: Results, listed: Sequence[Correction]) -> int:
    """Return how many corrections at the beginning of a list are those of the results, with the same ranges."""
    for count, (step, stored, correction) in enumerate(
        zip(results.steps[1:], results.corrections, listed, strict=False)
    ):
        if (stored.start, stored.end) != (correction.start, correction.end) or not _has_marks(step, correction):
            return count
    return min(len(results.corrections), len(listed))


def check_number(number: int, count: int) -> None:
    """Raise InputError unless a number is that of one of so many corrections."""
    if not 1 <= number <= count:
        remedy = {0: "there is none", 1: "use 1"}.get(count, f"use 1 to {count}")
        raise InputError(f"correction {number}: no such correction; {remedy}")


def list_visible_changes(results: Results, number: int) -> list[int]:
    """Return the positions of the frames that a correction has changed so that it can be seen."""
    visible = results.steps[number].visible
    return [position for position in results.changed_positions(number) if visible is None or position in visible]


def list_changed_frames(results: Results, number: int) -> list[tuple[int, int]]:
    """Return the first and the last index of each run of frames that a correction has visibly changed."""
    check_number(number, len(results.corrections))
    runs = find_runs(list_visible_changes(results, number))
    return [(results.frame_times[first].index, results.frame_times[last].index) for first, last in runs]


def _has_marks(step: Step, correction: Correction) -> bool:
    """Return whether a step is that of a correction, whatever its range."""
    assert step.correction
    if not step.targets and not step.correction.select:  # steps of format 2 did not store it
        correction = replace(correction, select=False)
    return correction.format_marks() == step.correction.format_marks()


def _match_steps(steps: Sequence[Step], listed: Sequence[Correction]) -> list[Step | None]:
    """Return the step of each listed correction, or None. Of equal ones, it is the next in the order."""
    unmatched, matches, start = list(steps), list[Step | None](), 0
    for correction in listed:
        in_order = [*range(start, len(unmatched)), *range(start)]
        found = next((n for n in in_order if _has_marks(unmatched[n], correction)), None)
        matches.append(None if found is None else unmatched.pop(found))
        start = start if found is None else found
    return matches


def _insert(results: Results, number: int, step: Step) -> None:
    turn_into_patches(results, number)
    results.steps.insert(number, step)
    _mark_changed(results, number + 1)


def _mark_changed(results: Results, first: int) -> None:
    """Have the next commit describe the objects of the steps from a number on."""
    for step in results.steps[first:]:
        step.is_described = False


def drop_undone(results: Results) -> None:
    """Delete the steps that could be redone."""
    dropped, results.undone = results.undone, []
    _set_aside(results, dropped[::-1])


def _set_aside(results: Results, steps: Sequence[Step]) -> None:
    """Keep deleted steps for `restore_step`, and commit. Whole frames would not fit over other steps, so they go."""
    deleted = [*results.deleted, *(step for step in steps if step.has_patches)]
    results.deleted = deleted[-_MAX_DELETED:]
    commit_steps(results)
    for step in [*deleted[:-_MAX_DELETED], *(step for step in steps if not step.has_patches)]:
        results.remove_files(step)


def turn_into_patches(results: Results, first: int) -> None:
    """Replace the whole frames of the corrections from a number on by their differences, which can stand alone."""
    for number in reversed(range(first, len(results.steps))):  # each is compared with the one before, as that is stored
        if not (step := results.steps[number]).has_patches:
            for position, patch in _compare_steps(results, number):
                results.store_patch(number, position, patch)
            step.targets, step.is_complete = [], True
            drop_undone(results)


def _compare_steps(results: Results, number: int) -> Iterator[tuple[int, Patch]]:
    before, after = results.at_step(number - 1), results.at_step(number)
    for position in results.changed_positions(number):
        values, main = after.maps[position], after.main_maps[position]
        size, shape = values.shape[::-1], values.shape
        old_values, old_main = cv2.resize(before.maps[position], size), cv2.resize(before.main_maps[position], size)
        labels, old_labels = resize_labels(after.labels[position], shape), resize_labels(before.labels[position], shape)
        is_raised = (values > old_values) | (cv2.resize(main, size) > old_main)
        removed = (255 - values) * (values < old_values)
        yield position, Patch(values * is_raised, np.asarray(removed, np.uint8), labels * (labels != old_labels))
