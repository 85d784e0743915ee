"""Keep a click from changing what it does not mean, and warn if it changes nothing or much more than its part."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Collection, Iterable, Iterator

import numpy as np

from isomer.editing.layers import Layers
from isomer.editing.prompt import Effect, Prompt
from isomer.editing.prompt_tracker import TrackedFrame
from isomer.flow.warp import resize_map
from isomer.masks import Mask, touched_regions
from isomer.media.labels import object_ids
from isomer.objects.geometry import cell_at, coverage, depth_in
from isomer.results import Results
from isomer.results.history import count_emptied

NOTHING_TO_REDRAW = "no clear object to redraw; add a point on it first"

_MAX_GROWTH = 3  # factor by which a target's area may exceed that in the frames before
_LARGE_CHANGE = 0.25  # fraction of a frame's mask from which on a wrong change ruins the frame
_TAKEN_OVER = 0.8  # fraction of another object from which on the tracker has gone over to it
_MAX_IDLE_PIXELS = 50  # of a map; a click without a target still changes a disk of 29
_MAX_IDLE_CHANGE = 0.03  # fraction of a mask by which two outlines of the same objects differ


class CorrectionWarning(UserWarning):
    """A correction has changed nothing, or probably more than was meant."""


def warn(frame: int, problem: str) -> None:
    """Warn about the correction of the frame with this index."""
    warnings.warn(f"frame {frame}: {problem}", CorrectionWarning, stacklevel=3)


def list_other_objects(prompt: Prompt, layers: Layers) -> set[int]:
    """Return the IDs of the objects in the frame of a click that it is not about."""
    return set(object_ids(layers.owners * layers.mask)) - {prompt.object_id, prompt.source_id, prompt.rest_id}


def find_taken_over(target: Mask, layers: Layers, ids: Collection[int]) -> Mask:
    """Return the pixels of those of some objects that a tracked mask covers nearly whole."""
    return layers.mask_of(*(n for n in ids if coverage(target, layers.mask_of(n)) >= _TAKEN_OVER))


class ClickGuard:
    """Checks the tracked target of a click before it is drawn: from a part, SAM 2 may go over to anything around it.

    The prompt has the mask of the target, and its frame shows it already. `read_layers` returns a frame as it is now.
    """

    def __init__(self, prompt: Prompt, read_layers: Callable[[int], Layers]) -> None:
        self._prompt, self._read_layers = prompt, read_layers
        self._skipped = self._enlarged = 0  # numbers of frames

    def __call__(self, frames: Iterable[TrackedFrame]) -> Iterator[TrackedFrame]:
        """Yield the frames, outward from the click; they are empty where SAM 2 has gone over to something much larger.

        A target that comes closer grows too, but steadily, and together with what it is attached to.
        """
        prompt = self._prompt
        assert prompt.mask is not None
        first_area = largest_area = float(prompt.mask.mean())
        clicked = self._read_layers(prompt.position)
        others, first_share = list_other_objects(prompt, clicked), _measure_share(prompt.mask, clicked.mask)
        attached_ids = object_ids(clicked.owners * touched_regions(clicked.mask, prompt.mask))
        for position, probability, _ in frames:
            layers = self._read_layers(position)
            probability = resize_map(probability, *layers.mask.shape)
            if prompt.effect is Effect.EXTEND:
                probability = probability * ~find_taken_over(probability >= 0.5, layers, others)
            target = probability >= 0.5
            change = float(np.mean(target & (layers.mask if prompt.effect is Effect.ERASE else ~layers.mask)))
            is_large = change > _LARGE_CHANGE * layers.mask.mean() > 0
            area = float(target.mean())
            has_jumped = area > _MAX_GROWTH * largest_area
            has_spread = area > _MAX_GROWTH * first_area and (
                _measure_share(target, layers.mask) > _MAX_GROWTH * first_share
                or (prompt.effect is Effect.EXTEND and _is_detached(target, layers.mask_of(*attached_ids)))
            )
            if is_large and (has_jumped or has_spread):
                self._skipped += 1
                yield TrackedFrame(position, np.zeros_like(probability))
                continue
            self._enlarged += bool(is_large and change > _MAX_GROWTH * first_area)
            if not has_jumped:  # a jump that is harmless here may not be so later
                largest_area = max(largest_area, area)
            yield TrackedFrame(position, probability)

    def list_problems(self) -> Iterator[str]:
        """Yield what the user has to know about the frames so far."""
        if self._skipped:
            problem = f"the click leaves out {_count(self._skipped)}, where it would change much more than its part"
            yield f"{problem}; click there too"
        if self._enlarged:
            yield f"the click changes much more than its part in {_count(self._enlarged)}; undo it if that is wrong"


def describe_excess(prompt: Prompt, before: Layers, after: Layers) -> str | None:
    """Return a warning if a click has changed much more of its frame than the part at its point."""
    change = before.mask != after.mask
    if prompt.effect is Effect.EXTEND:
        area = np.count_nonzero(before.mask_of(prompt.object_id))
        if 0 < area < np.count_nonzero(change):
            return f"the click more than doubles object {prompt.object_id}; undo it if that is wrong"
    elif prompt.effect is Effect.ERASE and after.mask.any():  # `describe_outcome` counts the empty frames
        fraction, depth = coverage(change, before.mask), depth_in(change)
        is_central = depth[cell_at(prompt.add[0], depth.shape)] >= depth.max() / 2
        if fraction > (0.5 if is_central else _LARGE_CHANGE):
            return f"the click removes {100 * fraction:.0f} % of the mask; undo it if that is wrong"
    return None


def describe_outcome(results: Results) -> str | None:
    """Return a warning if the last correction, which has reached all frames, has emptied some or changed none."""
    number, step = len(results.steps) - 1, results.steps[-1]
    if not step.correction or step.correction.mask:  # a mask says exactly what is wanted
        return None
    if count := count_emptied(results, number):
        return f"the correction leaves no object in {count} of {len(results)} frames; undo it if that is wrong"
    prompts = [Prompt.from_dict(prompt) for prompt in step.prompts]
    if prompts and all(is_click(prompt) for prompt in prompts) and _is_idle(results, prompts):
        return "the click changes next to nothing; click into the middle of what is wrong, or use a box"
    return None


def is_click(prompt: Prompt) -> bool:
    """Whether a prompt is a user's point to add or to remove, and no selection, box or mask."""
    return prompt.effect in (Effect.EXTEND, Effect.ERASE) and bool(prompt.add) and prompt.mask is not None


def _is_idle(results: Results, prompts: Iterable[Prompt]) -> bool:
    """Whether the last step has added no object, and changed no more than a speck or an outline in any frame."""
    before = results.at_step(len(results.steps) - 2)
    if {obj.id for obj in results.steps[-1].objects} - {obj.id for obj in before.steps[-1].objects}:
        return False

    def read_masks(position: int) -> Iterator[tuple[Mask, Mask]]:
        for old, new in (before.main_maps, results.main_maps), (before.maps, results.maps):
            values = new[position]
            yield resize_map(old[position].astype(np.float32), *values.shape) >= level, values >= level

    def was_shown(prompt: Prompt) -> bool:
        mask = before.main_maps[prompt.position] >= level
        return prompt.effect is Effect.EXTEND and all(mask[cell_at(point, mask.shape)] for point in prompt.add)

    level = 255 * results.threshold
    # A small change is meant if it is at the point. A point on an object changes its outline in any case.
    fraction = _MAX_IDLE_CHANGE if all(map(was_shown, prompts)) else 0
    return all(
        np.count_nonzero(old != new) <= max(_MAX_IDLE_PIXELS, fraction * np.count_nonzero(old))
        for position in results.changed_positions(len(results.steps) - 1)
        for old, new in read_masks(position)
    )


def _measure_share(target: Mask, shown: Mask) -> float:
    """Return the area of a target as a fraction of that of the target and all regions that it touches."""
    return coverage(target, touched_regions(shown | target, target))


def _is_detached(target: Mask, attached: Mask) -> bool:
    """Whether an added part is larger than the objects that it touched at the click, and is mostly outside of them.

    Then SAM 2 has probably jumped to the scenery. The check for sudden growth misses that, because the intermediate
    frames are interpolated, so the part seems to grow steadily.
    """
    return bool(0 < np.count_nonzero(attached) < np.count_nonzero(target)) and coverage(target, attached) < 0.5


def _count(frames: int) -> str:
    return f"{frames} frame{'s' * (frames != 1)}"
