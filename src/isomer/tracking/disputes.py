"""Things on which the votes and SAM 2 disagree, such as a guest or a parked car. Each is taken or left as a whole."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from statistics import fmean, median
from typing import NamedTuple

import numpy as np

from isomer.flow.own_motion import measure_motion_against_surroundings
from isomer.masks import Logits, Mask, label_mask, to_probability
from isomer.objects.geometry import coverage, draw_box, subtract
from isomer.objects.tracking.close_up import CERTAIN, WHOLE_FRAME, place_window
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules

_STEP = 2  # frames over which motion is measured
_FLOW_NOISE = 0.001  # motion, as a fraction of the diagonal, that the flow shows for a thing at rest
_PARALLAX = 2 / 3  # fraction of its surroundings' motion by which that of scenery may differ


class Verdict(NamedTuple):
    """Whether a disputed thing is one of the objects, and its logits by the position of each anchor that shows it."""

    is_taken: bool
    sightings: Mapping[int, Logits]


class _Anchor(NamedTuple):
    """The two opinions about one frame."""

    vote: Reference
    drawn: Reference


def judge_disputes(
    finder: Finder, votes: Sequence[Reference], drawn: Sequence[Reference], rules: Rules
) -> list[Verdict]:
    """Return a verdict on each thing that an anchor's vote has and its drawn mask lacks, or the other way round."""
    anchors = {vote.position: _Anchor(vote, other) for vote, other in zip(votes, drawn, strict=True)}
    regions = sorted(_find_disputed_regions(anchors, rules), key=lambda region: -np.count_nonzero(region.mask))
    verdicts: list[Verdict] = []
    while regions and len(verdicts) < rules.max_disputes:
        sightings = _search_anchors(finder, regions.pop(0), anchors)
        regions = [region for region in regions if not _is_sighted(region, sightings, rules)]
        verdicts.append(Verdict(_is_taken(finder, sightings, anchors, rules), sightings))
    return verdicts


def apply_verdicts(anchors: Sequence[Reference], verdicts: Sequence[Verdict]) -> list[Reference]:
    """Return anchors without the things that are left, and with those that are taken."""
    changed = {anchor.position: anchor for anchor in anchors}
    for verdict in sorted(verdicts, key=lambda verdict: verdict.is_taken):
        change = _take if verdict.is_taken else _leave
        for position, thing in verdict.sightings.items():
            changed[position] = change(changed[position], thing)
    return list(changed.values())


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


def _find_disputed_regions(anchors: Mapping[int, _Anchor], rules: Rules) -> Iterator[Reference]:
    """Yield the separate regions that only one of the two opinions about an anchor has, or only some anchors."""
    areas = [int(np.count_nonzero(anchor.vote.mask)) for anchor in anchors.values() if anchor.vote.mask.any()]
    min_area = rules.min_area * median(areas or [0])
    drawn_regions = [_split(anchor.drawn.mask, min_area) for anchor in anchors.values()]
    fewest = min((len(regions) for regions in drawn_regions if regions), default=0)

    for (vote, drawn), regions in zip(anchors.values(), drawn_regions, strict=True):
        only_voted = [mask for mask in _split(vote.mask, min_area) if coverage(drawn.mask, mask) < rules.min_overlap]
        only_drawn = [mask for mask in regions[:fewest] if coverage(vote.mask, mask) < rules.min_overlap]
        for mask in *only_voted, *only_drawn, *regions[fewest:]:
            yield Reference.from_mask(drawn.position, drawn.window, mask)


def _split(mask: Mask, min_area: float) -> list[Mask]:
    """Return the connected regions of a mask that have more than an area in pixels, the largest first."""
    _, labels = label_mask(mask)
    areas = np.bincount(labels[mask])
    return [labels == label for label in np.argsort(-areas, kind="stable") if areas[label] > min_area]


def _search_anchors(finder: Finder, region: Reference, anchors: Mapping[int, _Anchor]) -> dict[int, Logits]:
    """Return the logits of a region's thing in the anchors in which SAM 2 finds it."""
    sightings = {}
    for position, anchor in anchors.items():
        anywhere = Reference.from_mask(position, WHOLE_FRAME, np.zeros(finder.shape, bool))
        found = finder.find(region if position == region.position else anywhere, [region], 1)
        # Where the thing is absent, SAM 2 may take the main object for it, which a verdict must never erase.
        is_main_object = coverage(found.mask, anchor.drawn.mask) > 0.5
        if found.mask.any() and not is_main_object:
            sightings[position] = found.logits
    return sightings


def _is_sighted(region: Reference, sightings: Mapping[int, Logits], rules: Rules) -> bool:
    logits = sightings.get(region.position)
    return logits is not None and coverage(logits > 0, region.mask) > rules.min_overlap


def _is_taken(finder: Finder, sightings: Mapping[int, Logits], anchors: Mapping[int, _Anchor], rules: Rules) -> bool:
    """Whether enough anchors show a thing. Fewer do if it moves by itself, as neither scenery nor furniture does."""
    masks = {position: logits > 0 for position, logits in sightings.items()}
    supports = {position: _measure_support(mask, anchors[position]) for position, mask in masks.items()}
    support = sum(supports.values()) / (len(supports) + 1)  # as if one more anchor denied it, so one alone is weak
    if support > rules.support_at_rest:
        return True
    if support <= rules.support_in_motion:
        return False

    # Only the anchors that show it count, because in the others SAM 2 may have found something else.
    shown = [position for position in masks if supports[position] > rules.min_overlap]
    moves = [_moves_by_itself(finder, masks[position], anchors[position].vote) for position in shown]
    return 2 * sum(moves) > len(moves)


def _measure_support(mask: Mask, anchor: _Anchor) -> float:
    """Return how much of a mask the two opinions about its anchor show, from 0 to 1."""
    voted = float(to_probability(anchor.vote.logits[mask]).mean())
    return fmean([voted, coverage(anchor.drawn.mask, mask)])


def _moves_by_itself(finder: Finder, mask: Mask, vote: Reference) -> bool:
    """Whether a mask in the frame of a vote moves against the background around it."""
    position = vote.position
    other = position + _STEP if position + _STEP in finder.frames else max(position - _STEP, 0)
    if other == position:
        return False
    own, surroundings = measure_motion_against_surroundings(finder.frames.link(position, other), mask, vote.mask)
    return own > max(_FLOW_NOISE, _PARALLAX * surroundings)
