"""The single objects in some anchors: those of prompts, the parts of the agreed mask, and the bystanders.

None of them changes the agreed mask. They divide it, or lie beside it.
"""

import sys
from collections.abc import Iterator, Mapping, Sequence

import numpy as np

from isomer.errors import warn_about_maps
from isomer.masks import Logits, Mask
from isomer.objects.detection.choice import Choice, Role
from isomer.objects.detection.detected_objects import Sighting, is_same_box, kind_of
from isomer.objects.geometry import Box, box_around, compare_boxes, contact, coverage, draw_box, subtract
from isomer.tracking.close_up import WHOLE_FRAME, place_window
from isomer.tracking.disputes import measure_usual_area
from isomer.tracking.following import Trail
from isomer.tracking.outlines import find_core, outline_box, outline_region
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules
from isomer.tracking.tracks import Anchor, RunPass, Track

_MIN_VOTES = 2  # that have to show a bystander


class SingleObjects:
    """Collects the objects of some new anchors, and follows each through all of them.

    Args:
        finder: Runs SAM 2.
        agreed: The agreed masks of the anchors, in order.
        ends: The known anchors before and after them, if there are any.
        rules: The tuned numbers.

    Attributes:
        new: The objects that the known anchors do not have.
    """

    def __init__(self, finder: Finder, agreed: Sequence[Reference], ends: Sequence[Anchor], rules: Rules) -> None:
        self._finder, self._rules = finder, rules
        self._agreed = {reference.position: reference for reference in agreed}
        self._ends = ends
        self._usual_area = measure_usual_area([*agreed, *(end.agreed for end in ends)])
        self._windows = {reference.position: reference.window for reference in agreed if reference.is_visible}
        self._trails: dict[Track, Trail] = {}
        self.new: list[Track] = []

    def follow_known(self, run: RunPass) -> None:
        """Follow the objects of the known anchors. One of a prompt is sought even if neither shows it."""
        for track in dict.fromkeys(track for end in self._ends for track in end.objects):
            known = {end.position: end.objects[track] for end in self._ends if track in end.objects}
            known |= {item.position: item for item in track.examples if item.position in self._agreed}
            if (track.is_main and not track.is_held) or any(reference.is_visible for reference in known.values()):
                self._add_trail(track, known)
        run(lambda trail: trail.follow_all(list(self._agreed)), self._trails.values())

    @property
    def has_held_things(self) -> bool:
        """Whether the known anchors have some."""
        return any(track.is_held for track in self._trails)

    def add_held_things(self, things: Sequence[Reference]) -> None:
        """Add what the main objects hold, given its mask in each of the anchors."""
        if things:
            track = Track(sorted(things, key=lambda thing: -thing.trust)[:2], is_main=True, is_held=True)
            self.new.append(track)
            self._add_trail(track, {thing.position: thing for thing in things})

    def add_prompt(self, prompt: Reference) -> None:
        """Add the main object that a user has shown."""
        self._begin(Track([prompt], is_main=True))

    def add_detected(self, choices: Sequence[Choice]) -> None:
        """Begin each wanted object in its box, unless an object has that box already. So a lost one is found again."""
        for choice, sighting in self._list_sightings([choice for choice in choices if choice.role is not Role.OTHER]):
            position, box = sighting.position, sighting.detection.box
            alike = [track for track in self._trails if kind_of(track.name or "") == kind_of(choice.obj.name)]
            if any(compare_boxes(box, self._find_box(track, position)) >= self._rules.min_fit for track in alike):
                continue
            window = place_window(draw_box(box, self._finder.shape))
            prompt = Reference(position, window, outline_box(self._finder.read_close_up(position, window), box))
            if not prompt.is_visible or any(self._is_in(track, prompt) for track in alike):
                continue
            if lost := self._find_lost(choice, alike):
                self._trails[lost].known[position] = prompt
            else:
                frames = range(choice.after + 1, choice.before or sys.maxsize)
                self._begin(Track([prompt], choice.role is Role.MAIN, name=choice.obj.name, frames=frames))

    def divide_agreed(self) -> None:
        """Give each part of the agreed mask an object, beginning in the most trusted anchor."""
        for anchor in sorted(self._agreed.values(), key=lambda anchor: -anchor.trust):
            free = subtract(anchor.mask, self._unite(anchor.position))
            others = (trail.known[anchor.position] for track, trail in self._trails.items() if not track.is_held)
            is_first = not any((anchor.mask & other.mask).any() for other in others)  # then even a speck needs an ID
            for logits in self._outline_all(anchor.position, anchor.window, anchor.mask, free, is_first):
                part = Track([Reference(anchor.position, anchor.window, logits)], is_part=True)
                part.holder = self._find_holder(part.examples[0], self._rules.max_held_area)
                self._begin(part).complete(anchor.position)
        for track in self.new:
            if track.is_held:
                track.holder = self._find_holder(track.examples[0], max_area=1)

    def add_bystanders(self, votes: Mapping[int, Mask]) -> None:
        """Add the objects that several votes show beside the agreed mask, given these votes by position."""
        needed_votes = 1 if self._rules.keeps_doubtful else min(_MIN_VOTES, len(votes))
        refused = {position: self._agreed[position].mask for position in votes}
        for _ in range(2 * self._rules.max_bystanders):  # half of the tries may fail
            free = {n: subtract(vote, refused[n] | self._unite(n)) for n, vote in votes.items()}
            cores = {n: core for n in free if self._is_large(core := find_core(free[n], self._usual_area))}
            if len(cores) < max(needed_votes, 1):
                return
            if self._count_bystanders() >= self._rules.max_bystanders:
                problem = "more bystanders at a time than the tracker takes, so some get no ID"
                warn_about_maps(UserWarning(f"{problem}; select them by their name, such as person, or by a point"))
                return
            position = max(cores, key=lambda n: np.count_nonzero(cores[n]))
            refused[position] = refused[position] | cores[position]
            window = place_window(cores[position])
            logits = outline_region(self._finder.read_close_up(position, window), free[position], cores[position])
            trail = self._begin(track := Track([Reference(position, window, logits)]))
            if sum(coverage(free[n], trail.known[n].mask) > 0.5 for n in votes) < needed_votes:
                del self._trails[track], self.new[-1]

    def name_others(self, choices: Sequence[Choice]) -> None:
        """Give the remaining names to the new objects that have their boxes."""
        for choice, sighting in self._list_sightings(choices):
            for track in self.new:
                if track.name is None and is_same_box(sighting.detection.box, self._find_box(track, sighting.position)):
                    track.name = choice.obj.name

    def list_anchors(self) -> list[Anchor]:
        """Return the new anchors with their objects."""
        return [
            Anchor(agreed, {track: trail.known[position] for track, trail in self._trails.items()})
            for position, agreed in self._agreed.items()
        ]

    def _list_sightings(self, choices: Sequence[Choice]) -> list[tuple[Choice, Sighting]]:
        """Return the sightings in these anchors, the most prominent first.

        An object that is sighted only between them is taken from its best sighting, so that all of them have it.
        """
        anchors = {*self._agreed, *(end.position for end in self._ends)}
        first, last = min(anchors), max(anchors)
        in_anchors, between = [], []
        for choice in choices:
            sightings = [seen for seen in choice.obj.sightings if first <= seen.position <= last]
            in_anchors += [(choice, seen) for seen in sightings if seen.position in self._agreed]
            if sightings and choice.role is not Role.OTHER and anchors.isdisjoint(seen.position for seen in sightings):
                between.append((choice, max(sightings, key=lambda seen: seen.weight)))
        return sorted(in_anchors + between[: self._rules.max_parts], key=lambda item: -item[1].weight)

    def _find_lost(self, choice: Choice, alike: Sequence[Track]) -> Track | None:
        """Return the object that has the box of another sighting of a detected one, if any."""
        for track in alike:
            known = self._trails[track].known
            for position, detection, _ in choice.obj.sightings:
                if position in known and is_same_box(detection.box, box_around(known[position].mask)):
                    return track
        return None

    def _outline_all(self, position: int, window: Box, shown: Mask, free: Mask, is_first: bool) -> Iterator[Logits]:
        """Yield the logits of the objects in the free part of a mask, one whole at a time."""
        while free.any() and (is_first or self._has_room()):
            core = find_core(free, int(np.count_nonzero(shown)))
            if not (is_first or self._is_large(core)):
                return
            core = core if core.any() else free
            logits = outline_region(self._finder.read_close_up(position, window), shown, core)
            if coverage(free, logits > 0) > 0.5:
                yield logits
                free = subtract(free, self._unite(position) | (logits > 0))
            else:
                if is_first:  # SAM 2 can follow what it does not find by itself
                    yield Reference.from_mask(position, window, core).logits
                free = free & ~core
            is_first = False

    def _find_holder(self, part: Reference, max_area: float) -> Track | None:
        """Return an object on which a part borders, if the part has less than some fraction of its area."""
        for track, trail in self._trails.items():
            whole = trail.known[part.position].mask
            is_small = np.count_nonzero(part.mask) < max_area * np.count_nonzero(whole)
            if is_small and not (track.holder or track.is_held) and contact(part.mask, whole) > 0:
                return track
        return None

    def _begin(self, track: Track) -> Trail:
        self.new.append(track)
        self._add_trail(track, {track.examples[0].position: track.examples[0]})
        self._trails[track].follow_all(list(self._agreed))
        return self._trails[track]

    def _add_trail(self, track: Track, known: Mapping[int, Reference]) -> None:
        is_crowded = len(self._trails) >= self._rules.max_close_ups and not track.is_part
        windows = dict.fromkeys(self._agreed, WHOLE_FRAME) if is_crowded else self._windows
        self._trails[track] = Trail(self._finder, track, known, self._rules, windows)

    def _has_room(self) -> bool:
        return sum(track.is_part for track in self._trails) < self._rules.max_parts

    def _count_bystanders(self) -> int:
        return sum(not (track.name or track.is_part or track.is_main) for track in self._trails)

    def _is_large(self, region: Mask) -> bool:
        return bool(np.count_nonzero(region) > self._rules.min_area * self._usual_area)

    def _is_in(self, track: Track, prompt: Reference) -> bool:
        """Whether an object's mask is nearly that of a prompt, although their boxes differ."""
        mask = self._trails[track].follow(prompt.position).mask
        return min(coverage(mask, prompt.mask), coverage(prompt.mask, mask)) > self._rules.min_fit

    def _find_box(self, track: Track, position: int) -> Box:
        return box_around(self._trails[track].follow(position).mask)

    def _unite(self, position: int) -> Mask:
        masks = [trail.known[position].mask for trail in self._trails.values()]
        return np.asarray(np.any([np.zeros(self._finder.shape, bool), *masks], 0))
