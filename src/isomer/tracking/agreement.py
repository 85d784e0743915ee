"""Some anchors agree on their objects: SAM 2 draws each one from the others, so no single vote decides."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import combinations

import numpy as np

from isomer.masks import iou
from isomer.objects.rules import RULES
from isomer.tracking.disputes import apply_verdicts, drop_scraps, judge_disputes
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules
from isomer.tracking.tracks import RunPass

_SURE = 4  # logit from which on a vote has its full say


def agree(
    finder: Finder, votes: Sequence[Reference], known: Sequence[Reference], rules: Rules, run: RunPass
) -> list[Reference]:
    """Return the mask of all main objects in some anchors.

    Args:
        finder: Runs SAM 2.
        votes: The votes of the anchors, in order.
        known: Masks of other anchors of the shot that have agreed already, the nearest first. They do not change.
        rules: The tuned numbers.
        run: Runs a pass over the anchors.
    """

    def conclude(drawn: Sequence[Reference]) -> list[Reference]:
        heeded = [_heed_vote(mask, vote, rules) for mask, vote in zip(drawn, votes, strict=True)]
        return [_rate(mask, vote, rules) for mask, vote in zip(apply_verdicts(heeded, verdicts), votes, strict=True)]

    votes = [drop_scraps(finder, vote, rules) for vote in votes]
    drawn = draw_from_others(finder, votes, known, rules, run)

    # SAM 2 copies a mistake that neighboring votes share. So what comes and goes is judged once, for all anchors.
    verdicts = judge_disputes(finder, votes, drawn, known, rules, run)
    agreed = conclude(drawn)

    # Its own masks are better references than the votes, unless these hardly differ and have nothing to mend.
    rounds = 1 if _are_alike(votes, rules) else min(rules.rounds, len(votes))
    for _ in range(rounds - 1):
        agreed = conclude(_draw_again(finder, agreed, known, rules, run))
    return agreed


def draw_from_others(
    finder: Finder, anchors: Sequence[Reference], known: Sequence[Reference], rules: Rules, run: RunPass
) -> list[Reference]:
    """Return each anchor as SAM 2 draws it from the other ones; see `agree`."""

    def draw(index: int) -> Reference:
        place = finder.create_empty(anchors[index].position, anchors[index].window)  # its own mask has no say
        return finder.find(place, _choose_references(anchors, index, known, rules), rules.references)

    run(finder.recall, [anchor for anchor in anchors if anchor.is_visible])
    return run(draw, range(len(anchors)))


def sharpen(
    finder: Finder, agreed: Sequence[Reference], known: Sequence[Reference], rules: Rules, run: RunPass
) -> list[Reference]:
    """Return agreed masks as a finder with more pixels draws them. One that would change much stays as it is.

    Each is drawn from the others again: given its own mask, SAM 2 would copy the coarse outline.
    """
    drawn = draw_from_others(finder, agreed, known, rules, run)
    pairs = zip(drawn, agreed, strict=True)
    return [replace(new, trust=old.trust) if iou(new.mask, old.mask) > RULES.same_mask else old for new, old in pairs]


def _draw_again(
    finder: Finder, agreed: Sequence[Reference], known: Sequence[Reference], rules: Rules, run: RunPass
) -> list[Reference]:
    """Return the masks of a further round, mixed with those of the last one: each has mistakes of its own."""
    drawn = draw_from_others(finder, agreed, known, rules, run)
    pairs = zip(drawn, agreed, strict=True)
    return [replace(new, logits=(1 - rules.inertia) * new.logits + rules.inertia * old.logits) for new, old in pairs]


def _are_alike(votes: Sequence[Reference], rules: Rules) -> bool:
    """Whether all votes show the same mask. That says little about them in a short shot, whose frames are alike."""
    is_long = bool(votes) and votes[-1].position - votes[0].position >= rules.calm_frames
    return is_long and all(iou(one.mask, other.mask) > RULES.same_mask for one, other in combinations(votes, 2))


def _choose_references(
    anchors: Sequence[Reference], index: int, known: Sequence[Reference], rules: Rules
) -> list[Reference]:
    """Return the references for one anchor, the best first: the nearest and most trusted others, and the known ones."""
    others = [other for other in range(len(anchors)) if other != index]
    others.sort(key=lambda other: rules.distance_cost * abs(other - index) - anchors[other].trust)
    half = rules.references // 2
    references = [*known[:half], *(anchors[other] for other in others), *known[half:]]
    return references or [anchors[index]]  # a shot may have a single frame


def _heed_vote(drawn: Reference, vote: Reference, rules: Rules) -> Reference:
    """Return a mask in which its own vote decides where SAM 2 is unsure."""
    say = vote.logits.clip(0 if rules.keeps_doubtful else -_SURE, _SURE) / _SURE
    return replace(drawn, logits=drawn.logits + rules.own_say * say)


def _rate(drawn: Reference, vote: Reference, rules: Rules) -> Reference:
    """Return a mask whose trust is its overlap with its vote."""
    logits = np.maximum(drawn.logits, vote.logits) if rules.keeps_doubtful else drawn.logits
    return replace(drawn, logits=logits, trust=iou(drawn.mask, vote.mask))
