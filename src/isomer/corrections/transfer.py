"""Carry a stored correction over to other results of its video, such as those of another quality or of an excerpt.

Its click is not read again, because in other masks it may mean something else. What the click has meant is followed
through the new masks. A flaw also keeps its patches, so the frames that a user has seen mended stay mended.
"""

import warnings
from collections.abc import Collection
from dataclasses import replace

import numpy as np

from isomer.corrections.applying import find_free_id
from isomer.corrections.cover_results import CoverResults
from isomer.corrections.drawing import create_patch, draw_target
from isomer.corrections.history import add_patch, begin_step, commit_steps
from isomer.corrections.layers import Layers
from isomer.corrections.painting import is_painted, read_painted
from isomer.corrections.parts import split_flaws
from isomer.corrections.target import Change, Target
from isomer.corrections.workspace import Workspace
from isomer.flow.warp import resize_map
from isomer.masks import Mask, probability_from_uint8
from isomer.media.labels import MAX_ID, object_ids, resize_labels
from isomer.objects.corrections import Correction
from isomer.objects.geometry import coverage, subtract
from isomer.objects.rules import RULES
from isomer.storage import Results
from isomer.storage.patch import Patch

_MAX_VIEWS = 4  # frames in which the counterpart of an object is sought


def transfer_correction(workspace: Workspace, stored: Results, number: int, chosen: Collection[int] = ()) -> None:
    """Begin a step with the result of a stored correction, unless that does not reach the frames of the workspace.

    Args:
        workspace: The new results, whose steps are complete.
        stored: Results of the same video, whose steps are complete and have patches.
        number: Number of the correction in these.
        chosen: IDs of the one object that the new results were made for. No correction takes it away, or its ID.
    """
    correction = stored.corrections[number - 1]
    transfer = _Transfer(workspace, CoverResults(stored) if correction.for_cover else stored, number, chosen)
    if correction.is_empty_mask:
        transfer.add_empty_mask()
    else:
        transfer.add_result()
    commit_steps(workspace.results)


class _Transfer:
    """One correction on its way. Positions are those of the new results, unless their name says otherwise."""

    def __init__(self, workspace: Workspace, stored: Results, number: int, chosen: Collection[int]) -> None:
        self._correction, self._stored, self._number = stored.corrections[number - 1], stored, number
        self._results, self._chosen = workspace.results, chosen
        self._workspace = workspace.seen_for(self._correction.for_cover)
        self._step, self._free_id = len(self._results.steps), find_free_id(self._results)
        self._before = self._workspace.results.at_step(self._step - 1)
        self._indices = [frame.index for frame in self._results.frame_times]
        in_stored = {frame.index: position for position, frame in enumerate(stored.frame_times)}
        # The stored position of each frame that both results have
        self._shared = {n: in_stored[index] for n, index in enumerate(self._indices) if index in in_stored}
        changed = set(stored.changed_positions(number))
        self._changed = self._sort_by_distance([n for n, other in self._shared.items() if other in changed])
        self._ids = {0: 0}  # new IDs by the stored ones

    def add_empty_mask(self) -> None:
        """Begin the step of an empty mask, which needs nothing but its range."""
        correction = self._correction
        start, end = (correction.frame if limit is None else limit for limit in (correction.start, correction.end))
        included = self._sort_by_distance([n for n, index in enumerate(self._indices) if start <= index <= end])
        object_id = self._find_counterpart(correction.object_id) if correction.object_id else None
        if included and object_id != 0:
            moved = replace(correction, frame=self._indices[included[0]], start=start, end=end, object_id=object_id)
            target = Target(included[0], np.ones((1, 1), bool), Change.REMOVE, object_id or 0)
            begin_step(self._results, moved).targets = [target.to_dict()]

    def add_result(self) -> None:
        """Begin the step with its targets, and with the patches that need no tracking."""
        if not (self._correction.frame in self._indices or self._changed):
            self._warn_if_passed_over()
            return
        if self._takes_chosen():
            return
        stored_targets = [Target.from_dict(target) for target in self._stored.steps[self._number].targets or ()]
        placed = [piece for target in self._place_targets(stored_targets) for piece in self._spare_others(target)]
        targets = [target for each in placed if (target := self._give_new_ids(each))]
        correction = self._place_correction()
        position = self._results.position_of(correction.frame)
        targets = [target for target in targets if target.position in self._results.shot_at(position)]
        begin_step(self._results, correction).targets = [target.to_dict() for target in targets]

        if is_painted(correction):
            self._repaint(position)
        for target in targets:
            if target.is_whole or not is_painted(correction):
                self._store(target.position, draw_target(self._read_layers(target.position), target))
        # Whole objects are tracked with the outlines of the new results, which their patches would spoil.
        if not stored_targets or not all(target.is_whole for target in stored_targets):
            for other in self._changed:
                self._copy_patch(other)

    # Frames

    def _sort_by_distance(self, positions: list[int]) -> list[int]:
        return sorted(positions, key=lambda position: abs(self._indices[position] - self._correction.frame))

    def _read_layers(self, position: int) -> Layers:
        """Return a frame of the new results before the correction."""
        return self._workspace.read_layers(position, self._step - 1)

    def _read_stored(self, position: int, shape: tuple[int, ...]) -> tuple[Layers, Layers]:
        """Return a frame of the stored results before and after the correction."""
        before, after = self._stored.at_step(self._number - 1), self._stored.at_step(self._number)
        return Layers(before, self._shared[position], shape), Layers(after, self._shared[position], shape)

    def _place_correction(self) -> Correction:
        """Return the correction with its new ID; if its frame is missing, in the nearest changed one without marks."""
        correction = self._correction
        if correction.frame in self._indices:
            return replace(correction, object_id=self._ids.get(correction.object_id or 0) or None)
        frame = self._indices[self._changed[0]]
        return Correction(frame, start=correction.start, end=correction.end, for_cover=correction.for_cover)

    def _warn_if_passed_over(self) -> None:
        """Warn of a correction that may reach into the new results, although none of their frames is a changed one."""
        unknown = [
            n for n, index in enumerate(self._indices) if n not in self._shared and self._correction.includes(index)
        ]
        if not unknown:
            return
        index, times = self._indices[self._sort_by_distance(unknown)[0]], self._stored.frame_times
        nearest = min(range(len(times)), key=lambda position: abs(times[position].index - index))
        if self._stored.read_patch(self._number, nearest):
            problem = (
                f"its project lacks the frames of this run, so it is not used; include frame {self._correction.frame}"
            )
            warnings.warn(f"correction {self._number}: {problem}", stacklevel=2)

    # Targets

    def _place_targets(self, targets: list[Target]) -> list[Target]:
        """Return stored targets in frames of the new results; in place of a missing frame, the nearest changed one."""
        placed, moved = list[Target](), dict[object, Target]()
        for target in targets:
            index = self._stored.frame_times[target.position].index
            if index in self._indices:
                position = self._indices.index(index)
                mask = resize_labels(target.mask.view(np.uint8), self._read_layers(position).shape) > 0
                placed.append(replace(target, position=position, mask=mask))
                continue
            changes = ((position, self._read_change(target, position)) for position in self._changed)
            if nearest := next((change for change in changes if change[1].any()), None):
                # There, the flaws of one kind cannot be told apart.
                moved[target.change, target.object_id] = replace(target, position=nearest[0], mask=nearest[1])
        return [*placed, *moved.values()]

    def _read_change(self, target: Target, position: int) -> Mask:
        """Return what a stored target has become in another frame."""
        before, after = self._read_stored(position, self._read_layers(position).shape)
        if target.change is Change.REMOVE:
            return before.mask & ~after.mask
        own = after.mask_of(target.object_id)
        return own & ~before.main_mask if target.change is Change.ADD else own

    def _takes_chosen(self) -> bool:
        """Whether the correction removes most of the chosen object. Choosing it is the later word."""
        if not (self._chosen and self._changed):
            return False
        layers = self._read_layers(self._changed[0])
        before, after = self._read_stored(self._changed[0], layers.shape)
        return coverage(before.mask & ~after.mask, layers.mask_of(*self._chosen)) > 0.5

    def _give_new_ids(self, target: Target) -> Target | None:
        """Return a placed target with IDs of the new results; None if it does not concern them."""
        layers, change = self._read_layers(target.position), target.change
        if change is Change.REMOVE:
            object_id = target.object_id and self._find_counterpart(target.object_id)
            return replace(target, object_id=object_id) if object_id or not target.object_id else None
        if self._chosen and change in (Change.SELECT, Change.TAKE):
            return None
        if change is Change.SELECT:
            owner = layers.find_owner(target.mask)
            own = layers.mask_of(owner)
            if owner and coverage(subtract(own, target.mask), own) <= RULES.min_share:  # it has its own ID here
                return replace(target, object_id=owner, rest_id=self._take_free_id())
            return replace(target, object_id=self._take_free_id(), rest_id=0) if owner else None
        # An object that the correction has added may be one that the new results have found by themselves.
        is_found = change is not Change.TAKE and coverage(layers.mask, target.mask) > 0.5
        object_id = self._find_new_id(target.object_id, layers.find_owner(target.mask) if is_found else 0)
        return replace(target, object_id=object_id)

    def _spare_others(self, target: Target) -> list[Target]:
        """Return a target, or what it has added and removed if replacing would take others who now share its ID."""
        if target.change is not Change.REPLACE or target.position not in self._shared:
            return [target]
        layers = self._read_layers(target.position)
        before, after = self._read_stored(target.position, layers.shape)
        own = layers.mask_of(layers.find_owner(target.mask))
        if not any(coverage(own, after.mask_of(other)) > 0.5 for other in after.list_others(target.mask)):
            return [target]
        flaws = split_flaws(before.mask & ~after.mask, after.mask)
        return [replace(target, change=Change.ADD), *(Target(target.position, flaw, Change.REMOVE) for flaw in flaws)]

    # IDs

    def _find_new_id(self, object_id: int, found_id: int = 0) -> int:
        """Return the ID for what is added to a stored object: that of its counterpart, or a given or a free one."""
        if object_id not in self._ids:
            self._ids[object_id] = self._find_counterpart(object_id) or found_id or self._take_free_id()
        return self._ids[object_id]

    def _find_counterpart(self, object_id: int) -> int:
        """Return the ID of the new results' object that lies where a stored one does before the correction, or 0."""
        objects = self._stored.at_step(self._number - 1).objects.objects
        spans = [span for obj in objects if obj.id == object_id for span in obj.spans]
        visible = [n for n in self._shared if any(first <= self._indices[n] <= last for first, last in spans)]
        for position in self._sort_by_distance(visible)[:: len(visible) // _MAX_VIEWS + 1]:
            layers = Layers(self._before, position)
            stored = self._read_stored(position, layers.shape)[0].mask_of(object_id)
            own = layers.mask_of(owner := layers.find_owner(stored))
            if max(coverage(own, stored), coverage(stored, own)) > RULES.min_share:
                return owner
        return 0

    def _take_free_id(self) -> int:
        self._free_id += 1
        return min(self._free_id - 1, MAX_ID)

    # Patches

    def _store(self, position: int, patch: Patch) -> None:
        add_patch(self._results, self._step, position, patch)

    def _copy_patch(self, position: int) -> None:
        """Give a frame its stored patch, with the size and the IDs of the new results."""
        patch = self._stored.read_patch(self._number, self._shared[position])
        assert patch
        layers = Layers(self._before, position)
        added, removed = (resize_map(probability_from_uint8(plane), *layers.shape) for plane in patch[:2])
        owners = self._read_stored(position, layers.shape)[1].owners
        self._store(position, create_patch(layers, removed=removed))
        for object_id in object_ids(owners * (added > 0.5)):
            own = create_patch(layers, added * (owners == object_id), object_id=self._find_new_id(object_id))
            self._store(position, own)

    def _repaint(self, position: int) -> None:
        """Make a frame as it was stored wherever a stroke or a mask decides: under it, and in the objects of a mask."""
        if position not in self._shared:
            return
        layers = Layers(self._before, position)
        painted, (_, after) = read_painted(self._correction, layers.shape), self._read_stored(position, layers.shape)
        covered_ids = [n for n in object_ids(layers.owners * painted) if coverage(painted, layers.mask_of(n)) > 0.5]
        decided = painted if self._correction.brush else layers.mask_of(*covered_ids)
        self._store(position, create_patch(layers, removed=decided & ~after.mask & layers.mask))
        added = painted & after.main_mask & ~layers.main_mask
        for object_id in object_ids(after.owners * added):
            own = create_patch(layers, added & (after.owners == object_id), object_id=self._find_new_id(object_id))
            self._store(position, own)
