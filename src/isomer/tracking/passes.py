"""The tracker's loop over one shot. Within a pass no anchor waits for another one, and no interval does."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import cycle, pairwise

import numpy as np

from isomer.flow.network_input import VIEWS, View
from isomer.flow.warp import resize_map
from isomer.masks import Probability
from isomer.objects.cropping import locate_in_part
from isomer.objects.identities import Identities
from isomer.tracking.agreement import agree, sharpen
from isomer.tracking.anchors import spread_anchors, spread_between
from isomer.tracking.held_things import find_held_things
from isomer.tracking.ids import give_ids
from isomer.tracking.outlines import outline_point
from isomer.tracking.prompts import Search
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules
from isomer.tracking.single_objects import SingleObjects
from isomer.tracking.tracks import Anchor, Interval, RunPass, run_in_turn
from isomer.tracking.votes import PrepareVote, Vote, read_vote


@dataclass
class ShotTracker:
    """Finds the objects of one shot. What it yields depends only on the frames, so a run can begin anywhere.

    Attributes:
        finder: Runs SAM 2 on the frames.
        drawing_finder: The same, or one that reads more pixels of them.
        prepare_vote: Runs the main network on them.
        rules: The tuned numbers.
        search: The prompts of this shot.
        identities: Gives the objects their IDs; None for neither IDs nor bystanders.
        run: Runs a pass over some anchors.
    """

    finder: Finder
    drawing_finder: Finder
    prepare_vote: PrepareVote
    rules: Rules = Rules()
    search: Search = Search()
    identities: Identities | None = None
    run: RunPass = run_in_turn

    def track(self, positions: range, start: int = 0, before: Interval | None = None) -> Iterator[Interval]:
        """Yield the intervals between the anchors of some frames, in order, and then the last frame.

        Args:
            positions: The frames of the shot or, if it cannot be read ahead, those that have arrived.
            start: Position of the first frame that is needed.
            before: What it has yielded last for the earlier frames of the shot; that ends in the first of these.
        """
        if before is None:
            anchors = self._decide(spread_anchors(positions, self.rules))
        else:
            further = spread_between(positions[0], positions[-1], self.rules.max_spacing // 2, self.rules)
            anchors = [before.last, *self._decide([*further, positions[-1]], [before.last], before.trusted)]
        trusted = self._select_trusted(anchors, before.trusted if before else ())
        yield from self._fill_in(anchors, trusted, start)
        yield Interval(anchors[-1], anchors[-1], trusted)

    def _decide(
        self, positions: Sequence[int], ends: Sequence[Anchor] = (), trusted: Sequence[Reference] = ()
    ) -> list[Anchor]:
        """Return some new anchors with their objects, given the known anchors at their ends and trusted masks."""
        # The main network votes, and the votes agree on one mask of all main objects.
        votes, masks = self._collect_votes(positions)
        known = [*(end.agreed for end in ends), *trusted]
        agreed = agree(self.finder, masks, known, self.rules, self.run)
        if self.drawing_finder is not self.finder:
            agreed = sharpen(self.drawing_finder, agreed, known, self.rules, self.run)

        # What the objects hold is drawn on its own, and so is what a prompt shows.
        objects = SingleObjects(self.drawing_finder, agreed, ends, self.rules)
        objects.follow_known(self.run)
        if not objects.has_held_things:
            objects.add_held_things(find_held_things(self.drawing_finder, masks, agreed, self.rules, self.run))
        if self.search.point and not ends:
            objects.add_prompt(self._read_point())
        objects.add_detected(self.search.choices)

        # IDs divide the mask, and never change it.
        if self.identities:
            objects.divide_agreed()
            objects.add_bystanders({n: self._resize(add(values)) > 0.5 for n, (values, add) in votes.items()})
            objects.name_others(self.search.choices)
            give_ids(self.identities, self.finder.frames, objects.list_anchors())
        return objects.list_anchors()

    def _fill_in(self, anchors: Sequence[Anchor], trusted: Sequence[Reference], start: int) -> Iterator[Interval]:
        """Yield the intervals between some anchors. A long one gets anchors of its own, which decide the same way."""
        for first, last in pairwise(anchors):
            if last.position <= start:
                continue
            if further := self._place_anchors(first, last):
                inner = self._decide(further, [first, last], trusted)
                yield from self._fill_in([first, *inner, last], self._select_trusted(inner, trusted), start)
            else:
                yield Interval(first, last, trusted)

    def _place_anchors(self, first: Anchor, last: Anchor) -> list[int]:
        """Return the positions of further anchors between two. Each frame with a box of the detector becomes one."""
        rules, between = self.rules, range(first.position + 1, last.position)
        is_searching = self.search.has_votes and first.is_empty and last.is_empty
        spacing = rules.search_spacing if is_searching else rules.max_spacing
        sighted = {seen.position for choice in self.search.choices for seen in choice.obj.sightings}
        if self.search.point:
            sighted.add(self.search.point.position)
        needed = sorted(position for position in sighted if position in between)
        return spread_between(first.position, last.position, spacing, rules) or needed

    def _select_trusted(self, anchors: Iterable[Anchor], earlier: Sequence[Reference]) -> list[Reference]:
        """Return the masks that help to draw every frame, beside the two around it."""
        masks = [*earlier, *(anchor.agreed for anchor in anchors if anchor.agreed.is_visible)]
        return sorted(dict.fromkeys(masks), key=lambda mask: -mask.trust)[: self.rules.references - 2]

    def _collect_votes(self, positions: Sequence[int]) -> tuple[dict[int, Vote], list[Reference]]:
        """Return the votes of some anchors, and the main objects in each."""
        nothing = Vote(np.zeros(self.finder.shape, np.float32), np.asarray)

        def collect(anchor: tuple[int, Callable[[], Vote]]) -> tuple[Vote, Reference]:
            position, run_network = anchor
            vote = run_network()
            mask = read_vote(position, vote.probability, self.finder.shape, self.rules)
            if mask.is_visible:  # SAM 2 needs it next, and can read it while the main network has another anchor
                self.finder.read_close_up(position, mask.window)
            return vote, mask

        # In one view, all votes would share the network's mistakes. With the views in turn, SAM 2 evens these out.
        prepare = self.prepare_vote if self.search.has_votes else lambda position, view: lambda: nothing
        anchors = ((position, prepare(position, view)) for position, view in zip(positions, cycle(VIEWS)))
        results = self.run(collect, anchors)
        return {mask.position: vote for vote, mask in results}, [mask for _, mask in results]

    def _read_point(self) -> Reference:
        assert self.search.point
        point, position = self.search.point
        shown = self._resize(self.prepare_vote(position, View())().probability) > 0.5
        return outline_point(self.finder, position, locate_in_part(point, self.finder.frames.frame(position)), shown)

    def _resize(self, probability: Probability) -> Probability:
        return resize_map(probability, *self.finder.shape)
