"""Things on which the votes and SAM 2 disagree, such as a guest or a parked car. Each is taken or left as a whole."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain, pairwise
from statistics import fmean, median
from typing import NamedTuple

import numpy as np

from isomer.flow.correspondence import Correspondence
from isomer.flow.own_motion import measure_motion_against_surroundings
from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, iou, to_probability
from isomer.objects.geometry import coverage, draw_box, split_regions, subtract
from isomer.tracking.close_up import CERTAIN, WHOLE_FRAME, place_window
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules
from isomer.tracking.scenery import is_scenery
from isomer.tracking.tracks import RunPass

_STEP = 2  # frames over which motion is measured
_FLOW_NOISE = 0.001  # motion, as a fraction of the diagonal, that the flow shows for a thing at rest
_PARALLAX = 2 / 3  # fraction of its surroundings' motion by which that of scenery may differ
_SAME_PICTURE = 0.75  # mean confidence of the flow from which on a place has not changed
_MAX_REGIONS = 12  # of a mask that are examined one by one, which bounds the time
_MOST = 0.75  # fraction of the anchors


class Verdict(NamedTuple):
    """Whether a disputed thing is one of the objects, and its logits by the position of each anchor that shows it."""

    is_taken: bool
    sightings: Mapping[int, Logits]


class _Opinions(NamedTuple):
    """The two opinions about one anchor."""

    vote: Reference
    drawn: Reference


def drop_scraps(finder: Finder, vote: Reference, rules: Rules) -> Reference:
    """Return a vote without the small separate regions that rest while its subject moves, such as a railing.

    All votes may have them, so no dispute would arise.
    """
    regions = split_regions(vote.mask, 0)
    if len(regions) < 2 or rules.keeps_doubtful:
        return vote
    subject, *others = regions
    small = [region for region in others if np.count_nonzero(region) < rules.max_scrap * np.count_nonzero(subject)]
    scraps = [region for region in small[:_MAX_REGIONS] if _rests(finder, region, vote)]
    if not (scraps and moves_by_itself(finder, subject, vote)):
        return vote
    return replace(vote, logits=np.where(np.any(scraps, 0), -CERTAIN, vote.logits))


def judge_disputes(
    finder: Finder,
    votes: Sequence[Reference],
    drawn: Sequence[Reference],
    known: Sequence[Reference],
    rules: Rules,
    run: RunPass,
) -> list[Verdict]:
    """Return a verdict on each thing that an anchor's vote has and its drawn mask lacks, or the other way round.

    For the arguments, see `isomer.tracking.agreement.agree`.
    """
    anchors = {vote.position: _Opinions(vote, other) for vote, other in zip(votes, drawn, strict=True)}
    usual_area = measure_usual_area([*votes, *known])
    disputed = _find_disputed_regions(anchors, rules.min_area * usual_area, rules)
    disputed = chain(disputed, _find_successors(finder, drawn))
    regions = sorted(disputed, key=lambda region: -np.count_nonzero(region.mask))
    verdicts: list[Verdict] = []
    while regions and len(verdicts) < rules.max_disputes:
        search = partial(_search_anchor, finder, regions.pop(0))
        sightings = {found.position: found.logits for found in run(search, drawn) if found}
        regions = [region for region in regions if not _is_sighted(region, sightings, rules)]
        is_taken = (
            rules.keeps_doubtful
            or _is_taken_at_rest(sightings, anchors, ((end, search(end)) for end in known[:2]), rules)
            or _measure_moving_area(finder, sightings, anchors) > rules.moving_area * usual_area
        )
        if is_taken and not rules.keeps_doubtful:
            sightings = _drop_scenery(finder, sightings, anchors)
        verdicts.append(Verdict(is_taken, sightings))
    return verdicts


def apply_verdicts(anchors: Sequence[Reference], verdicts: Sequence[Verdict]) -> list[Reference]:
    """Return anchors without the things that are left, and with those that are taken."""
    changed = {anchor.position: anchor for anchor in anchors}
    for verdict in sorted(verdicts, key=lambda verdict: verdict.is_taken):
        change = _take if verdict.is_taken else _leave
        for position, thing in verdict.sightings.items():
            changed[position] = change(changed[position], thing)
    return list(changed.values())


def measure_usual_area(references: Sequence[Reference]) -> float:
    """Return the median area in pixels of those masks that are not empty, or 0."""
    return median([int(np.count_nonzero(item.mask)) for item in references if item.is_visible] or [0])


def _take(anchor: Reference, thing: Logits) -> Reference:
    """Return an anchor with a thing, and with a window that shows it."""
    if coverage(anchor.mask, thing > 0) > 0.5:  # the anchor's own close-up has drawn it more finely
        return anchor
    logits = np.maximum(anchor.logits, thing)
    is_outside = (thing > 0) & ~draw_box(anchor.window, thing.shape)
    window = place_window(logits > 0) if is_outside.any() else anchor.window
    return replace(anchor, window=window, logits=logits)


def _leave(anchor: Reference, thing: Logits) -> Reference:
    """Return an anchor without a thing."""
    is_removed = anchor.mask & ~subtract(anchor.mask, thing > 0)
    return replace(anchor, logits=np.where(is_removed, -CERTAIN, anchor.logits))


def _find_disputed_regions(anchors: Mapping[int, _Opinions], min_area: float, rules: Rules) -> Iterator[Reference]:
    """Yield the separate regions that only one of the two opinions about an anchor has, or only some anchors."""
    drawn_regions = [split_regions(anchor.drawn.mask, min_area) for anchor in anchors.values()]
    common = min(filter(None, drawn_regions), key=len, default=[])

    for (vote, drawn), regions in zip(anchors.values(), drawn_regions, strict=True):
        ranked = sorted(regions, key=lambda region: -max(_compare(region, other) for other in common))
        shared, further = ranked[: len(common)], ranked[len(common) :]
        voted_regions = split_regions(vote.mask, min_area)
        only_voted = [mask for mask in voted_regions if coverage(drawn.mask, mask) < rules.min_overlap]
        only_drawn = [mask for mask in shared if coverage(vote.mask, mask) < rules.min_overlap]
        for mask in *only_voted, *only_drawn, *further:
            yield Reference.from_mask(drawn.position, drawn.window, mask)


def _compare(region: Mask, other: Mask) -> float:
    """Return how likely the regions of two anchors are the same thing, by their places and sizes."""
    smaller, larger = sorted(int(np.count_nonzero(mask)) for mask in (region, other))
    return iou(region, other) + smaller / larger


def _find_successors(finder: Finder, drawn: Sequence[Reference]) -> Iterator[Reference]:
    """Yield the masks that are scenery in the next anchor. Once an object has left, the votes take a parked car."""
    visible = [anchor for anchor in drawn if anchor.is_visible]
    for one, other in chain(pairwise(visible), pairwise(reversed(visible))):
        if not (one.mask & other.mask).any() and is_scenery(finder.frames, other, [one]):
            yield other


def _search_anchor(finder: Finder, region: Reference, anchor: Reference) -> Reference | None:
    """Return the thing of a region in an anchor, if it is there."""
    if anchor.position == region.position:
        found = finder.find(region, [region], 1)
        return found if found.is_visible else None
    found = finder.find(finder.create_empty(anchor.position, WHOLE_FRAME), [region], 1)
    if not found.is_visible:
        return None

    # Where the thing is absent, SAM 2 may take another object for it. That one does not lead back to the thing.
    if coverage(anchor.mask, found.mask) > 0.5:
        back = finder.find(finder.create_empty(region.position, WHOLE_FRAME), [found], 1)
        if coverage(region.mask, back.mask) <= 0.5:
            return None
    return found


def _drop_scenery(
    finder: Finder, sightings: Mapping[int, Logits], anchors: Mapping[int, _Opinions]
) -> dict[int, Logits]:
    """Return the sightings of a thing without the scenery that SAM 2 takes for it, as a lamp post for a hammer."""
    things = [Reference(position, WHOLE_FRAME, logits) for position, logits in sightings.items()]
    voted = [thing for thing in things if coverage(anchors[thing.position].vote.mask, thing.mask) > 0.5]
    kept = dict(sightings)
    unconfirmed = [thing for thing in things if thing not in voted]
    for thing in unconfirmed:
        for region in split_regions(thing.mask, 0)[:_MAX_REGIONS]:
            if is_scenery(finder.frames, Reference.from_mask(thing.position, WHOLE_FRAME, region), voted):
                kept[thing.position] = np.where(region, -CERTAIN, kept[thing.position])
    return kept


def _is_sighted(region: Reference, sightings: Mapping[int, Logits], rules: Rules) -> bool:
    logits = sightings.get(region.position)
    return logits is not None and coverage(logits > 0, region.mask) > rules.min_overlap


def _is_taken_at_rest(
    sightings: Mapping[int, Logits],
    anchors: Mapping[int, _Opinions],
    in_known: Iterable[tuple[Reference, Reference | None]],
    rules: Rules,
) -> bool:
    """Whether a thing is taken even if it does not move, given also each known anchor with the thing in it."""
    for anchor, found in in_known:
        if found:  # it has been judged for the whole shot
            return coverage(anchor.mask, found.mask) > 0.5

    total, dominated = 0.0, 0
    for position, logits in sightings.items():
        (vote, drawn), mask = anchors[position], logits > 0
        total += fmean([to_probability(vote.logits[mask]).mean(), coverage(drawn.mask, mask)])
        dominated += coverage(mask, drawn.mask) > 0.5
    support = total / (len(sightings) + 1)  # as if one more anchor denied it, so that one alone is weak

    # However weak its votes are, the subject is what most anchors would be nearly empty without.
    visible = sum(anchor.drawn.is_visible for anchor in anchors.values())
    is_subject = len(sightings) > 1 and dominated >= _MOST * visible
    return support > rules.support_at_rest or is_subject


def _measure_moving_area(finder: Finder, sightings: Mapping[int, Logits], anchors: Mapping[int, _Opinions]) -> int:
    """Return the pixels of a thing that the votes show while it moves by itself, as scenery never does."""
    total = 0
    for position, logits in sightings.items():
        vote, mask = anchors[position].vote, logits > 0
        if coverage(vote.mask, mask) > 0.5 and moves_by_itself(finder, mask, vote):
            total += int(np.count_nonzero(vote.mask & mask))
    return total


def moves_by_itself(finder: Finder, mask: Mask, vote: Reference) -> bool:
    """Whether a mask in the frame of a vote moves against the background around it."""
    link = _link_to_neighbor(finder, vote.position) if mask.any() else None
    if link is None:
        return False
    own, surroundings = measure_motion_against_surroundings(link, mask, vote.mask)
    return own > max(_FLOW_NOISE, _PARALLAX * surroundings)


def _rests(finder: Finder, mask: Mask, vote: Reference) -> bool:
    """Whether a small mask is known to rest. The flow does not follow a thrown ball, but it notices the change."""
    link = _link_to_neighbor(finder, vote.position)
    if link is None or resize_map(link.confidence, *mask.shape)[mask].mean() < _SAME_PICTURE:
        return False
    return not moves_by_itself(finder, mask, vote)


def _link_to_neighbor(finder: Finder, position: int) -> Correspondence | None:
    others = [position + step for step in (_STEP, -_STEP, 1, -1) if position + step in finder.frames]
    return finder.frames.link(position, others[0]) if others else None
