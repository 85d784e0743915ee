"""The key frames of an interval: its two anchors, and the frames between them in which filling would lose an object."""

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

import numpy as np

from isomer.flow.correspondence import Correspondence
from isomer.flow.frame_window import FrameWindow
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Logits
from isomer.objects.geometry import coverage, split_regions
from isomer.tracking.close_up import place_window
from isomer.tracking.filler import KeyFrame
from isomer.tracking.gaps import divide, measure_gap
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules
from isomer.tracking.scenery import is_scenery
from isomer.tracking.tracks import Track

_MAX_SAY = 3  # logit up to which a neighbor counts, so that it cannot outweigh what SAM 2 is sure of

type Examples = Mapping[Track, Sequence[Reference]]
"""For each of some objects, the references that help to draw it in every frame."""


def add_key_frames(
    finder: Finder, frames: FrameWindow, first: KeyFrame, last: KeyFrame, examples: Examples, rules: Rules
) -> list[KeyFrame]:
    """Return the key frames from one to a later one, with these two; `frames` has all frames between them."""
    keys = {first.position: first, last.position: last}
    length = last.position - first.position

    def add(start: int, middle: int, end: int) -> None:
        keys[middle] = _draw_between(finder, frames, middle, keys[start], keys[end], examples, rules)

    def measure(start: int, end: int) -> float:
        gap = measure_gap(frames, start, end, keys[start].united, keys[end].united)
        return gap * max((end - start) / rules.gap_frames, 1) / rules.max_gap

    if first.references or last.references:
        count = math.ceil(length / rules.max_distance)
        for start, middle, end in _bisect([first.position + length * index // count for index in range(count + 1)]):
            add(start, middle, end)
    max_keys = 2 + math.ceil(length / rules.frames_per_key)
    divide(sorted(keys), measure, add, has_time=lambda: len(keys) < max_keys)
    return [keys[position] for position in sorted(keys)]


def _bisect(positions: Sequence[int]) -> Iterator[tuple[int, int, int]]:
    """Yield each position but the outer two, between two that have come before it."""
    if len(positions) > 2:
        half = len(positions) // 2
        yield positions[0], positions[half], positions[-1]
        yield from _bisect(positions[: half + 1])
        yield from _bisect(positions[half:])


def _draw_between(
    finder: Finder,
    frames: FrameWindow,
    position: int,
    before: KeyFrame,
    after: KeyFrame,
    examples: Examples,
    rules: Rules,
) -> KeyFrame:
    """Return a frame as SAM 2 draws it from the key frames on both sides. All objects share one close-up."""
    links = {key.position: frames.link(position, key.position) for key in (before, after)}
    tracks = {**before.references, **after.references}
    carried = {
        track: [carry_map(key.limit_logits(track), links[key.position].flow) for key in (before, after)]
        for track in tracks
    }
    expected = {track: np.maximum(*pair) > 0 for track, pair in carried.items()}
    window = place_window(np.any([*expected.values(), before.united > 0.5, after.united > 0.5], 0))

    objects = {}
    for track in tracks:
        near = [key.references[track] for key in (before, after) if track in key.references]
        guess = Reference.from_mask(position, window, expected[track])
        is_subject = track.is_main and not track.is_held  # others are not worth the time of more references
        found = finder.find(guess, [*near, *examples[track]], rules.references if is_subject else 2)
        if not found.is_visible and is_subject:  # the examples may show another part of a long shot
            found = finder.find(guess, near, len(near))

        if not found.is_visible:
            found = guess if rules.keeps_doubtful else found
        elif len(near) == 2:
            found = _heed_neighbors(found, carried[track], links.values(), rules)
        elif not rules.keeps_doubtful and is_scenery(frames, found, near):  # it comes or goes, and may not be there
            found = finder.create_empty(position, window)
        objects[track] = _add_lost_regions(finder, found, near, links, rules) if is_subject else found
    return create_key_frame(finder, position, objects)


def _heed_neighbors(
    found: Reference, carried: Sequence[Logits], links: Iterable[Correspondence], rules: Rules
) -> Reference:
    """Return a find in which a part that SAM 2 is unsure of stays as it is, where the picture is the same."""
    say = np.zeros_like(found.logits)
    for logits, link in zip(carried, links, strict=True):
        say += resize_map(link.confidence, *say.shape) * logits.clip(0 if rules.keeps_doubtful else -_MAX_SAY, _MAX_SAY)
    return replace(found, logits=found.logits + rules.smoothing / (1 + rules.smoothing) * say)


def _add_lost_regions(
    finder: Finder, found: Reference, near: Sequence[Reference], links: Mapping[int, Correspondence], rules: Rules
) -> Reference:
    """Return a find with the separate regions of its neighbors that it lacks. Few references show who comes or goes."""
    for neighbor in near:
        regions = split_regions(neighbor.mask, rules.min_area * int(np.count_nonzero(neighbor.mask)))
        for region in regions[: rules.max_lost] if len(regions) > 1 else ():
            example = Reference.from_mask(neighbor.position, neighbor.window, region)
            expected = carry_map(example.logits, links[neighbor.position].flow) > 0
            if coverage(found.mask, expected) < rules.min_overlap:
                thing = finder.find(Reference.from_mask(found.position, found.window, expected), [example], 1)
                if thing.is_visible and coverage(found.mask, thing.mask) < rules.min_overlap:
                    found = replace(found, logits=np.maximum(found.logits, thing.logits))
    return found


def create_key_frame(finder: Finder, position: int, objects: Mapping[Track, Reference]) -> KeyFrame:
    """Return the key frame of some objects, with their hair."""
    key = KeyFrame(position, objects, finder.shape)
    if key.references:
        largest = max(key.references.values(), key=lambda reference: reference.window[2] * reference.window[3])
        key.read_hair(finder.read_close_up(position, largest.window))
    return key
