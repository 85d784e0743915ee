"""The anchors of a shot agree on its objects: SAM 2 draws each one from the others, so no single vote decides."""

from collections.abc import Sequence
from dataclasses import replace

from isomer.masks import iou
from isomer.tracking.disputes import apply_verdicts, judge_disputes
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules


def agree(finder: Finder, votes: Sequence[Reference], rules: Rules) -> list[Reference]:
    """Return the objects in the anchors of a shot, given the votes of these anchors in order."""
    drawn = _draw_from_others(finder, votes, rules)

    # SAM 2 copies a mistake that neighboring votes share. So what comes and goes is judged once, for the whole shot.
    verdicts = judge_disputes(finder, votes, drawn, rules)
    drawn = _rate(apply_verdicts(drawn, verdicts), votes)

    # Its own masks are better references than the votes, above all where both agree.
    for _ in range(rules.rounds - 1):
        drawn = _draw_from_others(finder, drawn, rules)
        drawn = _rate(apply_verdicts(drawn, verdicts), votes)
    return drawn


def _draw_from_others(finder: Finder, anchors: Sequence[Reference], rules: Rules) -> list[Reference]:
    """Return each anchor as SAM 2 draws it from the nearest and most trusted other ones."""
    drawn = []
    for index, anchor in enumerate(anchors):
        references = _rank_others(anchors, index, rules) or [anchor]  # a shot may have a single frame
        drawn.append(finder.find(anchor, references, rules.references))
    return drawn


def _rank_others(anchors: Sequence[Reference], index: int, rules: Rules) -> list[Reference]:
    """Return the anchors but one, the best reference for that one first."""
    others = [other for other in range(len(anchors)) if other != index]
    others.sort(key=lambda other: rules.distance_cost * abs(other - index) - anchors[other].trust)
    return [anchors[other] for other in others]


def _rate(anchors: Sequence[Reference], votes: Sequence[Reference]) -> list[Reference]:
    """Return anchors whose trust is their overlap with their votes."""
    return [replace(anchor, trust=iou(anchor.mask, vote.mask)) for anchor, vote in zip(anchors, votes, strict=True)]
