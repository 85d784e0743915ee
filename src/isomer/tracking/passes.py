"""The tracker's loop over one shot. Within a pass, no anchor and no interval waits for another one."""

import math
from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise

import numpy as np

from isomer.flow.cuts import is_blank
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Probability, to_logits, to_probability
from isomer.objects.main_object import keep_main_object
from isomer.objects.tracking.close_up import place_window
from isomer.objects.tracking.gaps import divide, measure_gap
from isomer.tracking.agreement import agree
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules

type Propose = Callable[[int], Probability]
"""Returns the main network's map of the frame at a position, float32 of any size."""


def track_shot(finder: Finder, length: int, propose: Propose, rules: Rules = Rules()) -> Iterator[Reference]:
    """Yield the key frames of a shot of `length` frames in order. The first and the last frame are among them."""
    positions = spread_anchors(length, rules)
    votes = [read_vote(finder, position, propose, rules) for position in positions]
    anchors = agree(finder, votes, rules)

    most_trusted = sorted(anchors, key=lambda anchor: -anchor.trust)[: rules.references - 2]
    yield anchors[0]
    for first, last in pairwise(anchors):
        yield from _add_key_frames(finder, first, last, most_trusted, rules)
        yield last


def spread_anchors(length: int, rules: Rules) -> list[int]:
    """Return the evenly spread positions of the frames that vote in a shot of `length` frames."""
    last = length - 1
    count = min(rules.anchors, 2 + last // rules.min_spacing)
    count = max(count, 1 + math.ceil(last / rules.max_spacing))
    return sorted({round(position) for position in np.linspace(0, last, count).tolist()})


def read_vote(finder: Finder, position: int, propose: Propose, rules: Rules) -> Reference:
    """Return the main network's opinion about a frame."""
    if is_blank(finder.frames.frame(position).decoded):  # the network takes most of such a frame for an object
        probability = np.zeros(finder.shape, np.float32)
    else:
        probability = resize_map(keep_main_object(propose(position)), *finder.shape)
    return Reference(position, place_window(probability > rules.possible), to_logits(probability))


def _add_key_frames(
    finder: Finder, first: Reference, last: Reference, most_trusted: Sequence[Reference], rules: Rules
) -> list[Reference]:
    """Return the key frames between two anchors that filling needs, because the flow alone would lose the objects."""
    keys = {first.position: first, last.position: last}

    def measure(start: int, end: int) -> float:
        maps = to_probability(keys[start].logits), to_probability(keys[end].logits)
        return measure_gap(finder.frames, start, end, *maps) / rules.max_gap

    def add(start: int, middle: int, end: int) -> None:
        keys[middle] = _draw_between(finder, middle, keys[start], keys[end], most_trusted, rules)

    def has_time(_gap: float) -> bool:
        return len(keys) - 2 < rules.max_added

    positions = divide(first.position, last.position, measure, add, has_time)
    return [keys[position] for position in positions[1:-1]]


def _draw_between(
    finder: Finder, position: int, before: Reference, after: Reference, most_trusted: Sequence[Reference], rules: Rules
) -> Reference:
    """Return a frame as SAM 2 draws it from the key frames on both sides, and from the best anchors of the shot."""
    expected = np.zeros(finder.shape, bool)
    for key in before, after:
        expected |= carry_map(key.logits, finder.frames.link(position, key.position).flow) > 0
    guess = Reference.from_mask(position, place_window(expected | before.mask | after.mask), expected)
    return finder.find(guess, [before, after, *most_trusted], rules.references)
