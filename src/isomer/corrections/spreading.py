"""Carry a correction from its frame to the others in its range.

That depends only on its targets and on the steps before it. So it ends the same, however often it is interrupted.
"""

from collections.abc import Iterator
from itertools import chain, zip_longest

from isomer.corrections.drawing import draw_flaw, draw_nothing, draw_object, draw_shape, draw_target
from isomer.corrections.following import FlawFollower, StoredFrame
from isomer.corrections.history import add_patch
from isomer.corrections.layers import Layers
from isomer.corrections.marks import spare_marks
from isomer.corrections.parts import RIM, grow
from isomer.corrections.target import Change, Target
from isomer.corrections.witnesses import Mark
from isomer.corrections.workspace import Workspace
from isomer.flow.warp import resize_map
from isomer.masks import Mask
from isomer.objects.geometry import coverage, subtract
from isomer.storage import Results
from isomer.storage.patch import Patch

_CONSPICUOUS = 0.25  # probability or alpha from which on a leftover catches the eye
_TAKEN_BACK = 0.9  # fraction of a flaw that earlier corrections have made, from which on it is their mistake
_MAX_PARTNERS = 4  # earlier marks on one side that are compared with a new one

type _Patches = Iterator[tuple[int, Patch, bool]]  # with its position, and whether it can be seen


def spread_target(workspace: Workspace, number: int, target: Target) -> Iterator[int]:
    """Carry a target of the correction with a number outward; yield the position of each frame once it is stored."""
    workspace = workspace.seen_for(workspace.results.corrections[number - 1].for_cover)
    results = workspace.results
    positions, before = list_range(results, number), results.at_step(number - 1)

    def store(position: int, patch: Patch, is_visible: bool) -> None:
        add_patch(results, number, position, patch)
        if is_visible and (visible := results.steps[number].visible) is not None:
            visible.add(position)

    if results.corrections[number - 1].is_empty_mask:  # there is nothing to follow
        for position in positions:
            store(position, draw_nothing(Layers(before, position), target), is_visible=True)
            yield position
        return
    later, earlier = range(target.position, positions.stop), range(target.position, positions.start - 1, -1)
    sides = (_track_object if target.is_whole else _follow_flaw)(workspace, number, target, later, earlier)
    for position, patch, is_visible in filter(None, chain.from_iterable(zip_longest(*sides))):  # in turn
        if position in positions:
            store(position, spare_marks(patch, before, position, is_followed=True), is_visible)
            yield position


def list_range(results: Results, number: int) -> range:
    """Return the positions of the frames that a correction may change."""
    correction = results.corrections[number - 1]
    position = results.position_of(correction.frame)
    if correction.is_empty_mask:  # no flaw says where it ends, and it holds beyond a cut
        reach = range(
            position if correction.start is None else 0, position + 1 if correction.end is None else len(results)
        )
    else:
        reach = results.shot_at(position)
    included = [other for other in reach if correction.includes(results.frame_times[other].index)]
    return range(included[0], included[-1] + 1)


def _follow_flaw(workspace: Workspace, number: int, target: Target, later: range, earlier: range) -> list[_Patches]:
    """Return the patches of a flaw on both sides of its frame."""
    adds, correction = target.change is Change.ADD, workspace.results.corrections[number - 1]
    first = workspace.read_layers(target.position, number - 1)
    has_bystanders = not adds and coverage(~first.main_mask, first.mask & target.mask) > 0.5
    # What mends an earlier correction has no business where that has changed nothing.
    takes_back = not correction.brush and coverage(grow(first.corrected, RIM), target.mask) > _TAKEN_BACK

    def read_stored(position: int) -> StoredFrame:
        seen = workspace.read_seen(position, adds, number - 1, has_bystanders)
        changeable = seen.find_changeable(adds)
        if takes_back:
            changeable = changeable & grow(seen.corrected, 2 * RIM)
        conspicuous = changeable if adds else seen.probability >= _CONSPICUOUS
        # However sure the tracker is that nobody is there, a cover must not end for that.
        certainty = seen.measure_certainty(adds) * (not (adds and correction.for_cover))
        return StoredFrame(seen.main_mask if adds else seen.mask, changeable, conspicuous, seen.corrected, certainty)

    def create_mark(marked: Target) -> Mark:
        shot = workspace.open_tracker(marked.position).shot
        automatic, corrected = (workspace.read_layers(marked.position, n, has_bystanders).mask for n in (0, number))
        return Mark(workspace.sam, shot, marked.position, marked.mask, automatic, corrected, adds)

    def follow(positions: range, is_patient: bool) -> _Patches:
        others = map(create_mark, _list_earlier_flaws(workspace.results, number, target, positions))
        partner = next(filter(mark.is_same_flaw, others), None)
        keeps_shape, uncovers = adds and bool(correction.brush), correction.for_cover and not adds
        follower = FlawFollower(mark, read_stored, keeps_shape, partner, uncovers)
        for position, flaw, shape, is_visible in follower.follow(positions, is_patient):
            layers = workspace.read_layers(position, number - 1)
            if not adds and target.object_id:
                flaw = flaw & (layers.owners == target.object_id)
            patch = draw_flaw(layers, target, flaw) if shape is None else draw_shape(layers, target, shape)
            yield position, patch, is_visible

    if len(later) < 2 and len(earlier) < 2:
        return []
    mark = create_mark(target)
    return [follow(later[1:], correction.end is not None), follow(earlier[1:], correction.start is not None)]


def _list_earlier_flaws(results: Results, number: int, target: Target, positions: range) -> list[Target]:
    """Return the nearest flaws in some frames that the corrections before one have changed as it changes its target."""
    is_for_cover = results.corrections[number - 1].for_cover
    contents = [
        content
        for step, correction in zip(results.steps[1:number], results.corrections, strict=False)
        for content in step.targets or ()
        if correction.for_cover == is_for_cover and not correction.is_empty_mask
        if content["position"] in positions and content["change"] == target.change and not content["is_whole"]
    ]
    contents.sort(key=lambda content: abs(content["position"] - target.position))
    return [Target.from_dict(content) for content in contents[:_MAX_PARTNERS]]


def _track_object(workspace: Workspace, number: int, target: Target, later: range, earlier: range) -> list[_Patches]:
    """Return the patches of a whole object on both sides of its frame."""
    tracker, first = workspace.open_tracker(target.position), workspace.read_layers(target.position, number - 1)
    # If it vanishes, SAM 2 may go over to a neighbor. The objects that are apart from it here stay as they are.
    other_ids = first.list_others(target.mask)
    # A box that has cost its object nothing was not drawn to take a part away.
    correction = workspace.results.corrections[number - 1]
    keeps_limbs = bool(correction.box) and not subtract(first.mask_of(target.object_id), target.mask).any()

    def read_stored(position: int) -> Mask:
        return workspace.read_layers(position, number - 1).mask_of(target.object_id)

    def track(positions: range) -> _Patches:
        for position, probability, _ in tracker.track(target.mask, positions, read_stored):
            layers = workspace.read_layers(position, number - 1)
            resized = resize_map(probability, *layers.shape)
            patch = draw_object(layers, target, resized, layers.mask_of(*other_ids), keeps_limbs)
            yield position, patch, layers.is_changed_by(patch)

    sides = [track(later), track(earlier)]
    if not correction.changes_frame:  # redrawing has not changed any frame yet
        sides.insert(0, iter([(target.position, draw_target(first, target), True)]))
    return sides
