"""Turn a correction into prompts, and apply these to its own frame."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

import numpy as np

from isomer.editing.click_checks import NOTHING_TO_REDRAW, describe_excess, is_click, warn
from isomer.editing.clicks import ClickReader
from isomer.editing.layers import Layers
from isomer.editing.prompt import Effect, Prompt
from isomer.editing.workspace import Workspace
from isomer.errors import InputError
from isomer.masks import iou, to_probability
from isomer.media.annotations.rle import decode_rle
from isomer.media.labels import MAX_ID, object_ids
from isomer.objects.corrections import Correction
from isomer.objects.geometry import cell_at
from isomer.results import Results
from isomer.results.history import begin_step, commit_step, undo_step

_MIN_REDRAWN = 0.1  # size of an object that is redrawn without being named, as a fraction of the largest one's
_CENSUS = 48  # stored maps of a shot that stand for all, so that a long one takes no longer to judge
_PROMPTS = 4  # rough ones of an object in a shot; the tracker begins at one that the others confirm


def apply_correction(workspace: Workspace, correction: Correction, effect: Effect) -> int:
    """Begin the step of a correction, with `effect` for its points to add; return the ID of its object, or 0."""
    results = workspace.results
    position = results.position_of(correction.frame)
    step = begin_step(results, correction)
    used_ids = [*(obj.id for obj in step.objects), *(max(p.object_id, p.rest_id) for p in workspace.list_prompts())]
    free_id = 1 + max(used_ids, default=0)  # a correction adds one object at most
    problems = []
    try:
        for prompt in _split(correction, position):
            if any(_selects(Prompt.from_dict(earlier), prompt) for earlier in step.prompts):
                continue
            hides_all = not prompt.object_id and prompt.mask is not None and not prompt.mask.any()
            for object_id in object_ids(results.labels[position]) if hides_all else [prompt.object_id]:
                addressed = replace(prompt, object_id=object_id, effect=effect)
                problems.append(_apply(workspace, addressed, free_id, correction.meaning))
        if correction.redraw and not correction.changes_frame:
            step.prompts += [prompt.to_dict() for prompt in _propose(results, position, correction.object_id)]
            if not step.prompts:
                warn(correction.frame, NOTHING_TO_REDRAW)
    except BaseException:
        undo_step(results)
        results.undone.clear()
        raise
    commit_step(results, is_complete=False)
    if not step.prompts and correction.box:
        problems.append("the box changes nothing; draw a larger one")
    elif not step.prompts and correction.remove:
        subject = f"object {correction.object_id} is not" if correction.object_id else "no object is"
        problems.append(f"the click changes nothing, because {subject} at its point; click on the mask")
    for problem in filter(None, problems):
        warn(correction.frame, problem)
    return int(step.prompts[0]["object_id"]) if step.prompts else 0


def open_reader(workspace: Workspace, position: int, free_id: int) -> ClickReader:
    """Return the reader of the clicks in a frame; a new object gets the free ID."""
    tracker = workspace.open_tracker(position)
    earlier = [prompt for prompt in workspace.list_prompts() if prompt.position == position]
    return ClickReader(tracker, workspace.read_layers(tracker, position), free_id, earlier)


def _apply(workspace: Workspace, prompt: Prompt, free_id: int, meaning: int) -> str | None:
    """Complete a user's prompt, store it in the last step, and change its frame; return a warning, if any."""
    results, reader = workspace.results, open_reader(workspace, prompt.position, free_id)
    if not (answer := reader.read(prompt, meaning)):
        return None
    layers, (complete, logits) = reader.layers, answer
    if complete.object_id > MAX_ID:
        raise InputError(f"no free object ID; correct one of the {MAX_ID} objects")
    probability = to_probability(2 * logits)
    if prompt.mask is not None and complete.mask is prompt.mask and prompt.mask.size >= logits.size:
        probability = prompt.mask.astype(np.float32)  # as it was painted, in all its detail
        layers = Layers(results, prompt.position, probability.shape)
    layers.draw(complete, probability)
    if prompt.mask is not None and not prompt.mask.any():  # the object is hidden in this frame only
        complete = replace(complete, effect=Effect.EXTEND)
    results.steps[-1].prompts.append(complete.to_dict())
    if not is_click(complete):
        return None
    return describe_excess(complete, layers, Layers(results, prompt.position, layers.mask.shape))


def _propose(results: Results, position: int, object_id: int | None) -> Iterator[Prompt]:
    """Yield rough prompts that redraw one object in a frame's shot, or all large ones.

    The shot is divided into equal parts. In each part, an object's most certain map is its prompt.
    """
    sizes = {obj.id: obj.area * obj.frames for obj in results.objects.objects}
    large = [n for n, size in sizes.items() if size >= _MIN_REDRAWN * max(sizes.values())]
    shot = results.shot_at(position)
    for part in np.array_split(shot, min(_PROMPTS, len(shot))):
        samples = part[:: -(-len(shot) // _CENSUS)].tolist()
        frames = {n: Layers(results, n, results.labels[n].shape) for n in samples}
        for redrawn in [object_id] if object_id else large:
            maps = {n: layers.probability_of(redrawn) for n, layers in frames.items()}
            best, rough = max(maps.items(), key=lambda item: iou(item[1] > 0.8, item[1] > 0.2))
            if (rough > 0.5).any():
                yield Prompt(best, redrawn, rough=rough, effect=Effect.REDRAW)


def _split(correction: Correction, position: int) -> Iterator[Prompt]:
    """Yield the prompts of a correction. Points that are given together may complete different objects."""
    object_id = correction.object_id or 0
    if correction.mask or correction.box:
        mask = decode_rle(**correction.mask) > 0 if correction.mask else None
        yield Prompt(position, object_id, correction.add, correction.remove, correction.box, mask)
        return
    if correction.add:
        groups = [correction.add] if object_id else [(point,) for point in correction.add]
        yield from (Prompt(position, object_id, points, correction.remove) for points in groups)
    yield from (Prompt(position, object_id, remove=(point,)) for point in correction.remove)


def _selects(earlier: Prompt, prompt: Prompt) -> bool:
    """Whether the mask of an earlier prompt has all points to add, which would only be tracked again."""
    mask = None if earlier.effect is Effect.ERASE else earlier.mask
    return mask is not None and bool(prompt.add) and all(mask[cell_at(point, mask.shape)] for point in prompt.add)
