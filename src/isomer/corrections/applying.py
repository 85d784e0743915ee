"""Find the targets of a correction, and change its own frame."""

import math
import warnings
from collections.abc import Iterator

import numpy as np

from isomer.corrections.drawing import create_patch, draw_nothing, draw_target, find_limbs, give_id
from isomer.corrections.history import add_patch, begin_step, read_step
from isomer.corrections.layers import SAME_OBJECT, Layers
from isomer.corrections.marks import spare_marks
from isomer.corrections.painted_objects import assign_painted, list_covered
from isomer.corrections.painting import is_painted, read_painted
from isomer.corrections.parts import MAX_GAP, RIM, grow, split_flaws
from isomer.corrections.target import Change, Target
from isomer.corrections.workspace import Workspace
from isomer.errors import InputError
from isomer.masks import Mask, iou, to_logits, touched_regions
from isomer.media.labels import MAX_ID, LabelMap, object_ids, resize_labels
from isomer.objects.corrections import Correction
from isomer.objects.geometry import Point, cell_at, coverage, distance_to, draw_box, draw_points, remove_thin, subtract
from isomer.objects.rules import RULES
from isomer.storage import Results
from isomer.storage.patch import Patch
from isomer.tracking.outlines import outline_box

_MIN_REDRAWN = 0.1  # size of an object that is redrawn without being named, as a fraction of the largest one's
_MIN_WHOLE = 0.01  # area of a removed thing that is tracked as a whole object, as a fraction of the frame
_NEGLIGIBLE = 0.05  # area of the flaws that a mask mends, as a fraction of the objects that it leaves out
_MIN_FLAW = 0.25  # area of a painted flaw that is followed, as a fraction of the largest one of its mask
_MAX_FLAWS = 4  # of a mask, that are followed
_CENSUS = 48  # stored maps of a shot that stand for all, so that a long one takes no longer to judge


class CorrectionWarning(UserWarning):
    """A correction has changed nothing."""


def apply_correction(workspace: Workspace, correction: Correction, number: int) -> int:
    """Begin the step of a correction with a number, and patch its own frame; return the ID of its object, or 0."""
    results, seen = workspace.results, workspace.seen_for(correction.for_cover)
    position = results.position_of(correction.frame)
    reader = _CorrectionReader(seen, correction, number)
    step = begin_step(results, correction, number)
    with read_step(results, number):
        targets = reader.apply()
        step.targets = [target.to_dict() for target in targets]
        before, after = (seen.results.at_step(each).maps[position] for each in (number - 1, number))
        step.visible = {position} if targets or not np.array_equal(before, after) else set()
    if not step.visible:
        warnings.warn(f"frame {correction.frame}: {_explain_nothing(correction)}", CorrectionWarning, stacklevel=3)
    return next((target.object_id for target in targets if target.change is not Change.REMOVE), 0)


def find_free_id(results: Results) -> int:
    """Return the ID after all that any step has used, also one that has not reached all its frames."""
    targets = [target for step in results.steps for target in step.targets or ()]  # as JSON: masks take time
    used_ids = [obj.id for step in results.steps for obj in step.objects]
    used_ids += [max(target["object_id"], target["rest_id"]) for target in targets]
    return 1 + max(used_ids, default=0)


def find_lost_object(workspace: Workspace, position: int) -> int:
    """Return the ID of the largest object around a frame that has less than half of the usual mask, or else 0."""
    results = workspace.results
    nearest = sorted(results.shot_at(position), key=lambda other: abs(other - position))[:_CENSUS]
    frames = sorted((Layers(results, n, has_bystanders=False) for n in nearest), key=lambda each: each.mask.mean())
    usual = frames[len(frames) // 2]
    is_lost = workspace.read_layers(position).main_mask.mean() < usual.mask.mean() / 2
    return usual.find_owner(usual.mask) if is_lost else 0


def _explain_nothing(correction: Correction) -> str:
    if is_painted(correction):
        return "the correction changes nothing, because the frame already is as painted"
    if correction.box:
        return "the box changes nothing; draw a larger one"
    if correction.add:
        return "the click changes nothing, because an object already has its point; click on what is missing"
    if correction.remove:
        subject = f"object {correction.object_id} is not" if correction.object_id else "no object is"
        return f"the click changes nothing, because {subject} at its point; click on the mask"
    return "no clear object to redraw; add a point on it first"


class _CorrectionReader:
    """Reads one correction. Each of its parts is applied to the frame before the next one is read."""

    def __init__(self, workspace: Workspace, correction: Correction, number: int) -> None:
        results = workspace.results
        self._workspace, self._correction = workspace, correction
        self._position, self._step = results.position_of(correction.frame), number
        self._free_id = find_free_id(results)  # a correction adds one object at most
        self._takes = bool(correction.select and correction.object_id)

    def apply(self) -> list[Target]:
        """Store the patch of the corrected frame, and return the targets to follow."""
        correction, targets = self._correction, []
        if correction.brush:
            return self._paint_stroke()
        if correction.is_empty_mask:
            return self._clear_frame()
        if correction.mask:
            targets += self._paint_mask()
        if correction.box:
            return targets + self._draw(self._read_box())
        for point in correction.add:
            targets += self._draw(self._read_addition(point, targets))
        for point in correction.remove:
            targets += self._draw(self._read_removal(point))
        if correction.redraw and not correction.changes_frame:
            targets += self._list_redrawn()
        return targets

    def _draw(self, target: Target | None) -> list[Target]:
        """Add the patch of a target to its frame; return the target, if there is one."""
        if target is None:
            return []
        patch = draw_target(self._workspace.read_layers(self._position), target)
        self._store(spare_marks(patch, self._workspace.results, self._position, is_followed=False))
        return [target]

    def _store(self, patch: Patch) -> None:
        add_patch(self._workspace.results, self._step, self._position, patch)

    def _choose_id(self, known_id: int) -> int:
        """Return the ID that the user has given, or else a known one, or else the free one."""
        object_id = self._correction.object_id or known_id or self._free_id
        if object_id > MAX_ID:
            raise InputError(f"no free object ID; correct one of the {MAX_ID} objects")
        return object_id

    # Points and boxes

    def _read_addition(self, point: Point, earlier: list[Target]) -> Target | None:
        layers = self._workspace.read_layers(self._position)
        click = self._workspace.read_click(self._position, point, adds=not self._correction.select)
        cell, meaning = cell_at(point, layers.shape), self._correction.meaning
        if any(target.mask[cell] for target in earlier):  # another point on the same thing
            return None
        if self._correction.select or (click.selects and not self._correction.object_id):
            whole = click.wholes[meaning % len(click.wholes)]
            is_meant = self._correction.select or meaning or click.is_well_inside(whole)
            return self._select(layers, whole, cell) if is_meant else None
        if not (chosen := click.choose_meaning(meaning)):
            return None
        mask, is_whole = chosen
        if not is_whole:
            known_id = self._find_part_owner(layers, mask)
        elif known_id := find_lost_object(self._workspace, self._position):
            is_whole = False  # that an object is missing for a while is a flaw
        else:
            owner = layers.find_owner(mask)
            known_id = owner * (coverage(layers.mask_of(owner), mask) > 0.5)
        return Target(self._position, mask, Change.ADD, self._choose_id(known_id), is_whole)

    def _find_part_owner(self, layers: Layers, part: Mask) -> int:
        """Return the ID of the object that an added part touches, or of a much larger one nearby; 0 for none."""
        touched = layers.find_owner(grow(part, 2 * RIM))
        # What is covered near somebody who is shown must not be shown with them.
        if touched or self._correction.for_cover or not layers.main_mask.any():
            return touched
        gap = float(distance_to(layers.main_mask)[part].min())
        nearest = layers.find_owner(grow(part, gap + RIM) & layers.main_mask)
        area = np.count_nonzero(layers.mask_of(nearest))
        is_part = gap <= MAX_GAP * math.sqrt(area) and np.count_nonzero(part) < RULES.min_share * area
        return nearest if is_part else 0

    def _select(self, layers: Layers, whole: Mask, cell: tuple[int, int]) -> Target | None:
        """Return the target that gives a person or an item an ID which nothing else has."""
        if self._takes:
            return Target(self._position, whole, Change.TAKE, self._choose_id(0), is_whole=True)
        owner = layers.find_owner(whole)
        if not owner or not (layers.mask[cell] or coverage(layers.mask, whole) > 0.5):
            return Target(self._position, whole, Change.ADD, self._choose_id(0), is_whole=True)
        own = layers.mask_of(owner)
        if coverage(subtract(own, whole), own) > RULES.min_share:
            return Target(self._position, whole, Change.SELECT, self._choose_id(0), is_whole=True)
        if not self._correction.select:
            return None
        # It is alone here, but in other frames it may share its ID.
        return Target(self._position, whole, Change.SELECT, owner, is_whole=True, rest_id=self._choose_id(0))

    def _read_removal(self, point: Point) -> Target | None:
        click = self._workspace.read_click(self._position, point, adds=False)
        if not (chosen := click.choose_meaning(self._correction.meaning)):
            return None
        mask, is_whole = chosen
        layers, object_id = self._workspace.read_layers(self._position), self._correction.object_id or 0
        if object_id and layers.owners[cell_at(point, layers.shape)] != object_id:
            return None
        mask = mask & (layers.owners == object_id) if object_id else mask
        return Target(self._position, mask, Change.REMOVE, object_id, is_whole and _is_large(mask, layers))

    def _read_box(self) -> Target | None:
        correction, layers = self._correction, self._workspace.read_layers(self._position)
        assert correction.box
        if min(np.multiply(correction.box[2:], layers.shape[::-1])) < 1:  # a slip of the hand
            return None
        inside = draw_box(correction.box, layers.shape)
        close_up = self._workspace.open_tracker(self._position).close_up(self._position, inside)
        mask = outline_box(close_up, correction.box, correction.add, correction.remove) > 0
        mask = (mask | draw_points(correction.add, mask.shape)) & ~draw_points(correction.remove, mask.shape)
        if not mask.any():
            return None
        change = Change.TAKE if self._takes else Change.REPLACE
        known_id = next(iter(list_covered(layers, mask) or list_covered(layers, inside)), 0)
        if change is Change.REPLACE and not correction.remove:  # SAM 2 overlooks a dark arm, but the user has boxed it
            limbs = find_limbs(layers.mask_of(known_id), mask)
            mask |= limbs & ~touched_regions(limbs, ~inside)
        return Target(self._position, mask, change, self._choose_id(known_id), is_whole=True)

    # Strokes and masks

    def _paint_stroke(self) -> list[Target]:
        correction, layers = self._correction, Layers(self._workspace.results, self._position)
        assert correction.brush
        painted, adds = read_painted(correction, layers.shape), not correction.brush.erase
        if adds and self._takes:
            return self._take_painted(layers, painted)
        object_id = correction.object_id or 0
        if adds:
            object_id = self._choose_id(int(np.bincount(layers.owners[painted], minlength=1).argmax()))
        elif object_id:
            painted &= layers.owners == object_id
        seen, stroke = self._workspace.read_seen(self._position, adds), self._to_map(painted)
        # All of it counts, also where this frame is right: other frames may be wrong there, or this one later.
        self._store(create_patch(layers, painted & adds, painted & (not adds), object_id))
        if not (stroke & seen.find_changeable(adds)).any():
            return []
        return [Target(self._position, stroke, Change.ADD, object_id) if adds else self._erase(seen, stroke)]

    def _paint_mask(self) -> list[Target]:
        """Replace the objects that a mask shows. If it leaves these as they are, the others go."""
        correction, layers = self._correction, Layers(self._workspace.results, self._position)
        painted = read_painted(correction, layers.shape)
        if self._takes:
            return self._take_painted(layers, painted)
        labels = self._label_painted(layers, painted)
        own = layers.mask_of(*[correction.object_id] if correction.object_id else list_covered(layers, painted))
        added, erased = painted & ~layers.main_mask, own & ~painted
        recolored = painted & layers.mask & (labels != layers.owners) & (not correction.object_id)
        targets = self._list_painted(layers, labels, erased, recolored)
        others = layers.main_mask & ~own & ~painted
        is_unchanged = sum(target.mask.mean() for target in targets) < _NEGLIGIBLE * others.mean()
        if own.any() and is_unchanged and not correction.object_id:
            erased |= others
            targets = self._list_painted(layers, labels, erased, recolored)
        seam = painted & grow(remove_thin(added, 2 * RIM), 2 * RIM)  # the old outline would show as a line
        patch = create_patch(layers, added | seam, erased, int(labels.max()))
        is_labeled = (painted & ~layers.mask) | recolored
        self._store(patch._replace(ids=np.where(is_labeled, labels, patch.ids)))
        return targets

    def _label_painted(self, layers: Layers, painted: Mask) -> LabelMap:
        """Return the object ID of each pixel of a mask."""
        labels = np.zeros(layers.shape, np.uint8)
        if not self._correction.object_id:
            known_ids = [obj.id for obj in self._workspace.results.objects.objects]
            labels = assign_painted(layers, self._correction, painted, known_ids)
        if (is_new := painted & (labels == 0)).any():
            labels[is_new] = self._choose_id(0)
        return labels

    def _list_painted(self, layers: Layers, labels: LabelMap, erased: Mask, recolored: Mask) -> list[Target]:
        """Return the targets of a mask: whole objects that the frame lacks, flaws, and what goes to another object."""
        before = self._workspace.read_layers(self._position)
        # What merely repeats the outline of an output is no flaw, although the map has another.
        is_shown = self._workspace.read_alpha(self._position) > 0.5
        excess = self._to_map(erased) & (is_shown | ~before.main_mask)
        common, wholes, flaws = before.mask & ~excess, [], []
        for object_id in object_ids(labels):
            pixels = labels == object_id
            taken = remove_thin(self._to_map(pixels & recolored), 2 * RIM + 1)
            if not layers.mask_of(object_id).any():
                change = Change.TAKE if taken.any() else Change.ADD
                wholes.append(Target(self._position, self._to_map(pixels), change, object_id, is_whole=True))
                continue
            if taken.any():
                wholes.append(Target(self._position, taken, Change.TAKE, object_id, is_whole=True))
            missing = self._to_map(pixels & ~layers.main_mask) & ~is_shown
            flaws += [Target(self._position, flaw, Change.ADD, object_id) for flaw in split_flaws(missing, common)]
        flaws += [self._erase(before, flaw) for flaw in split_flaws(excess, common)]
        largest = sorted(flaws, key=lambda flaw: -flaw.mask.sum())[:_MAX_FLAWS]
        return wholes + [flaw for flaw in largest if flaw.mask.sum() >= _MIN_FLAW * largest[0].mask.sum()]

    def _clear_frame(self) -> list[Target]:
        layers = self._workspace.read_layers(self._position)
        target = Target(self._position, np.ones_like(layers.mask), Change.REMOVE, self._correction.object_id or 0)
        self._store(draw_nothing(Layers(self._workspace.results, self._position), target))
        return [target]

    def _take_painted(self, layers: Layers, painted: Mask) -> list[Target]:
        object_id = self._choose_id(0)
        self._store(give_id(create_patch(layers, added=painted), painted, object_id))
        return [Target(self._position, self._to_map(painted), Change.TAKE, object_id, is_whole=True)]

    def _erase(self, layers: Layers, erased: Mask) -> Target:
        """Return the target of pixels that are painted away."""
        lost = erased & layers.mask
        is_whole = iou(lost, layers.mask_of(layers.find_owner(lost))) > SAME_OBJECT and _is_large(lost, layers)
        return Target(
            self._position, lost if is_whole else erased, Change.REMOVE, self._correction.object_id or 0, is_whole
        )

    def _to_map(self, mask: Mask) -> Mask:
        shape = self._workspace.open_tracker(self._position).shot.map_shape(self._position)
        return resize_labels(mask.view(np.uint8), shape) > 0

    # Redrawing

    def _list_redrawn(self) -> Iterator[Target]:
        """Yield one object of the shot, or all large ones, each outlined anew in the frame with its surest map."""
        results, correction = self._workspace.results, self._correction
        sizes = {obj.id: obj.area * obj.frames for obj in results.objects.objects}
        large = [n for n, size in sizes.items() if size >= _MIN_REDRAWN * max(sizes.values())]
        positions = [n for n in results.shot_at(self._position) if correction.includes(results.frame_times[n].index)]
        frames = {n: self._workspace.read_layers(n) for n in positions[:: -(-len(positions) // _CENSUS)]}
        for object_id in [correction.object_id] if correction.object_id else large:
            maps = {n: layers.probability * (layers.owners == object_id) for n, layers in frames.items()}
            areas = {n: np.count_nonzero(layers.mask_of(object_id)) for n, layers in frames.items()}
            if not any(areas.values()):
                continue
            # A map of another size than usual has only a piece of the object, or a passer-by too.
            usual = float(np.median([area for area in areas.values() if area]))
            scores = {n: iou(maps[n] > 0.8, maps[n] > 0.2) * min(a / usual, usual / a) for n, a in areas.items() if a}
            best = max(scores, key=scores.__getitem__)
            rough = to_logits(maps[best]) - to_logits(np.full(1, results.threshold, np.float32))
            if (rough > 0).any():
                mask = self._workspace.open_tracker(best).close_up(best, rough > 0).outline(rough) > 0
                if mask.any():
                    yield Target(best, mask, Change.REPLACE, object_id, is_whole=True)


def _is_large(removed: Mask, layers: Layers) -> bool:
    """Whether the tracker of whole objects can be trusted with one. It would lose a small one to its neighbor."""
    return bool(coverage(removed, layers.mask) >= RULES.min_share and removed.mean() >= _MIN_WHOLE)
