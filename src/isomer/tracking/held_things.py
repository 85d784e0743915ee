"""What the objects hold, such as a racket. The votes show it, but SAM 2 drops it from the mask of its holder.

So it is drawn on its own: the anchors agree on what their votes show beyond that mask.
"""

from collections.abc import Sequence
from dataclasses import replace

import numpy as np

from isomer.masks import Mask
from isomer.objects.geometry import contact, coverage, split_regions, subtract
from isomer.tracking.agreement import draw_from_others
from isomer.tracking.disputes import measure_usual_area, moves_by_itself
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules
from isomer.tracking.tracks import RunPass


def find_held_things(
    finder: Finder, votes: Sequence[Reference], agreed: Sequence[Reference], rules: Rules, run: RunPass
) -> list[Reference]:
    """Return the held things in each of some anchors, as one mask; an empty list if there are none."""
    min_area, needed = rules.min_held_area * measure_usual_area(agreed), rules.held_votes
    extras = [_find_extra(vote, mask, min_area, rules) for vote, mask in zip(votes, agreed, strict=True)]
    if sum(extra.is_visible for extra in extras) < needed:
        return []

    drawn = draw_from_others(finder, extras, (), rules, run)
    things = [_rate(*opinions) for opinions in zip(drawn, votes, agreed, strict=True)]
    confirmed = [thing if thing.trust > 0.5 else _clear(finder, thing) for thing in things]
    gains = (subtract(thing.mask, holder.mask) for thing, holder in zip(confirmed, agreed, strict=True))
    if sum(np.count_nonzero(gain) > min_area for gain in gains) < needed:
        return []
    if not any(moves_by_itself(finder, thing.mask, vote) for thing, vote in zip(confirmed, votes, strict=True)):
        return []  # it is rather the edge of a chair

    # Where a vote has missed a thing, SAM 2 may still find it, from those anchors in which both agree.
    def draw(index: int) -> Reference:
        if confirmed[index].is_visible:
            return confirmed[index]
        nearest = sorted(confirmed, key=lambda other: abs(other.position - extras[index].position))
        found = finder.find(extras[index], nearest, rules.references)
        return found if _is_held(found.mask, agreed[index].mask) else _clear(finder, found)

    return run(draw, range(len(extras)))


def _find_extra(vote: Reference, agreed: Reference, min_area: float, rules: Rules) -> Reference:
    """Return what sticks out of a mask in its vote. Votes are coarse, so they also fill the gaps between limbs."""
    regions = split_regions(subtract(vote.mask, agreed.mask), min_area)
    sticking_out = [region for region in regions if 0 < contact(region, agreed.mask) < rules.max_contact]
    return Reference.from_mask(vote.position, agreed.window, np.any([np.zeros_like(vote.mask), *sticking_out], 0))


def _rate(thing: Reference, vote: Reference, agreed: Reference) -> Reference:
    """Return a thing whose trust is how much of what it adds to the agreed mask is in the vote."""
    is_holder = coverage(thing.mask, agreed.mask) > 0.5
    return replace(thing, trust=0.0 if is_holder else coverage(vote.mask, thing.mask & ~agreed.mask))


def _is_held(thing: Mask, holder: Mask) -> bool:
    """Whether a mask touches that of its holder, without being the holder again."""
    return bool(thing.any()) and contact(thing, holder) > 0 and coverage(thing, holder) < 0.5


def _clear(finder: Finder, thing: Reference) -> Reference:
    return finder.create_empty(thing.position, thing.window)
