"""What an output hides and what it shows, in each frame: all that either its results or their search hide."""

from collections.abc import Callable, Iterable, Sequence
from functools import cache, cached_property, partial

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.cover_results import CoverResults
from isomer.errors import ArgumentError
from isomer.masks import Mask
from isomer.media.labels import object_ids, resize_labels
from isomer.objects.carried_things import CarriedThings
from isomer.objects.geometry import coverage
from isomer.objects.tracked_object import TrackedObject
from isomer.options import VideoOptions
from isomer.options.object_selector import FramePoint, list_names, parse_selector
from isomer.pipeline.hiding.matching import (
    MIN_OVERLAP,
    find_counterparts,
    find_nearest_view,
    find_neighbors,
    match_people,
    read_label_pair,
)
from isomer.storage.results import Origin, Results

type Selectors = Sequence[str | int]
"""Values of `keep` or `drop`."""


def view_results(results: Results, options: VideoOptions) -> Results:
    """Return results as an output with some options reads them; see `CoverResults`."""
    return CoverResults(results) if options.hiding else results


def lacks_search(results: Results, options: VideoOptions) -> bool:
    """Return whether options hide objects, and the results were drawn for a cutout or not searched for their names."""
    if options.hiding is None:
        return False
    drawn = results if results.search is None else results.search
    return drawn.origin is Origin.CUTOUT or not options.hiding.names <= drawn.searched_names


class HiddenObjects:
    """The objects that some options hide, and those that `drop` exempts.

    Attributes:
        hidden: IDs of the hidden objects of the results themselves; None if the main object is hidden.
        chosen: IDs of those among them that `keep` chooses one by one, without drawn covers.

    Raises:
        ArgumentError: `keep` or `drop` names an object that does not exist.
    """

    def __init__(self, results: Results, options: VideoOptions) -> None:
        assert options.hiding
        assert not lacks_search(results, options), "see `add_search`"
        self._results, self._names = CoverResults(results), options.hiding.names
        self._found, self._found_shown, self._found_at_points = set[int](), set[int](), set[int]()
        self._shown, self._kept_singly, self.chosen = set[int](), set[int](), set[int]()
        self.hidden: set[int] | None = None
        if options.keep or options.drop:
            self._select(options.keep or ["all"], options.drop)

    def _select(self, keep: Selectors, drop: Selectors) -> None:
        results, search = self._results, self._results.search
        _check_names(keep, results)
        if search is not None:
            (kept_points, keep), (dropped_points, drop) = _split_points(keep), _split_points(drop)
            # IDs and the like are those of the results, and mean nothing in the search.
            kept_there = [*kept_points, *list_names(keep), *(["all"] if "all" in keep else [])]
            dropped_there = [*dropped_points, *list_names(drop)]
            self._found, self._found_shown = _select_hidden(search, kept_there, dropped_there)
            self._found_at_points, _ = _select_hidden(search, kept_points, ())
        self.hidden, exempt = _select_hidden(results, keep, drop)
        self._kept_singly = results.objects.select([value for value in keep if _is_single(value)], ()) or set()

        # A drawn cover lies on top of the objects. Leaving it out takes only that cover away, and shows nobody.
        covers = _find_drawn_covers(results)
        left_out = [number for number in covers if covers[number] not in self.hidden]
        self._shown = exempt - set(covers.values())
        self._results = results.with_choice(self.hidden, self._shown).without_steps(left_out)
        self.chosen = (self._kept_singly & self.hidden) - set(covers.values())

    def read_map(self, position: int, step: int) -> NDArray[np.uint8]:
        """Return the probability map of all that is hidden in a frame after some corrections, times 255."""
        results = self._results.at_step(step)
        values = results.main_maps[position] if self.hidden is None else results.read_selected(position, self.hidden)
        if results.search is not None:
            found = self._read_found(results.search, position)
            values = _unite(values, np.minimum(found, 255 - results.read_uncovered(position, found.shape)))
        if self._things is None:
            return values
        return _clear(values, self._find_held(position))

    def read_shown(self, position: int) -> Mask | None:
        """Return the mask of those who are to be shown in a frame, of any size; None if `drop` exempts nobody."""
        shown = self._read_exempt(position)
        if shown is None or self._things is None:
            return shown
        return shown | _resize_mask(self._find_held(position), shown.shape)

    def list_unlisted(self) -> list[TrackedObject]:
        """Return the hidden objects of the search for which no object of the results stands."""
        search = self._results.search
        if search is None:
            return []
        return [obj for obj in search.objects.objects if obj.id in self._found and not self._is_listed(search, obj)]

    def _is_listed(self, search: Results, obj: TrackedObject) -> bool:
        position = search.position_of(obj.best_frame)
        labels, found = read_label_pair(self._results, position)
        if obj.name not in self._names:
            return obj.holder is not None or coverage(labels > 0, found == obj.id) >= MIN_OVERLAP
        named = [other.id for other in search.objects.objects if other.name in self._names]
        return any(obj.id in match_people(self._results, listed, named, position) for listed in object_ids(labels))

    def _read_found(self, search: Results, position: int) -> NDArray[np.uint8]:
        """Return the map of what the search adds to the cover of a frame."""
        if self.hidden is None:
            return search.main_maps[position]
        values = search.read_selected(position, self._found - self._find_exempt(search, position))
        if counterparts := self._find_chosen(search, position):
            neighbors = find_neighbors(self._results, self.hidden, counterparts, position)
            values = np.maximum(values, _clear(search.read_selected(position, counterparts), neighbors))
        return values

    def _find_chosen(self, search: Results, position: int) -> set[int]:
        """Return the search's IDs of the chosen objects and their things, also where the results have lost one."""
        counterparts = set[int]()
        for obj in self._results.objects.objects:
            if obj.id not in self.chosen:
                continue
            if (view := find_nearest_view(self._results, obj, position)) is not None:
                counterparts |= self._find_counterparts(obj.id, view)
            # All that this frame has of a part may lie outside the results, such as a foot in a bar.
            for part in search.objects.objects:
                if part.id in self._find_counterparts(obj.id, self._best_positions[part.id]):
                    counterparts.add(part.id)
        things = {obj.id for obj in search.objects.objects if obj.holder in counterparts}
        return (counterparts | things) - self._found_shown

    @cached_property
    def _find_counterparts(self) -> Callable[[int, int], set[int]]:
        """`find_counterparts` for an ID and a position; all frames ask for the same few."""
        return cache(partial(find_counterparts, self._results))

    @cached_property
    def _best_positions(self) -> dict[int, int]:
        """Position of the best frame of each object of the search, by its ID."""
        search = self._results.search
        assert search is not None
        return {obj.id: search.position_of(obj.best_frame) for obj in search.objects.objects}

    def _read_exempt(self, position: int) -> Mask | None:
        results, search = self._results, self._results.search
        maps = [results.read_selected(position, self._shown)] if self._shown else []
        if search is not None and self._found_shown:
            maps.append(search.read_selected(position, self._found_shown))
        if not maps:
            return None
        return np.asarray(_unite(maps[0], maps[-1]) >= 255 * results.threshold)

    @cached_property
    def _things(self) -> CarriedThings | None:
        """The things that those to show may hold. Only a search for people tells them from a child."""
        searched = self._results if self._results.search is None else self._results.search
        if "person" not in searched.searched_names or self._read_exempt(0) is None:
            return None
        things = CarriedThings(searched.at_step(0).objects)
        return things if things.ids else None

    def _find_held(self, position: int) -> Mask:
        """Return what those to show hold in a frame, without what the user has chosen or painted to hide it."""
        labels, exempt = self._results.labels[position], self._read_exempt(position)
        assert self._things
        assert exempt is not None
        uncorrected = resize_labels(self._results.at_step(0).labels[position], labels.shape)
        is_added = (labels != uncorrected) & np.isin(labels, list(self.hidden or ()))
        held = _resize_mask(self._things.find_held(position, exempt), labels.shape)
        return np.asarray(held & ~is_added & ~np.isin(labels, list(self._kept_singly)))

    def _find_exempt(self, search: Results, position: int) -> set[int]:
        """Return the IDs of the search's objects that the results overrule in a frame.

        Somebody whom the search has named is exempt only as the one to show. Anything else is left to the results where
        they know it, so what the user has uncovered stays so. They never overrule a point on a part that they lack.
        """
        results = self._results
        labels, found = read_label_pair(results, position)
        uncorrected = resize_labels(results.at_step(0).labels[position], labels.shape)
        is_left_out = ((labels > 0) | (uncorrected > 0)) & ~np.isin(labels, list(self.hidden or ()))
        visible = object_ids(found)
        objects = [obj for obj in search.objects.objects if obj.id in visible]
        named = [obj.id for obj in objects if obj.name in self._names]
        exempt = set[int]()
        for shown in results.objects.objects:
            if shown.id in self._shown and shown.holder not in self._shown:
                exempt |= match_people(results, shown.id, named, position)
        others = [obj for obj in objects if obj.id not in named]
        left_out = {obj.id for obj in others if coverage(is_left_out, found == obj.id) >= MIN_OVERLAP}
        held = {obj.id for obj in others if obj.holder in exempt}
        return (exempt | left_out | held) - self._found_at_points


def _select_hidden(results: Results, keep: Selectors, drop: Selectors) -> tuple[set[int], set[int]]:
    """Return `VideoObjects.select_hidden`, except that an empty `keep` hides nothing."""
    hidden, exempt = results.objects.select_hidden(keep, drop)
    return hidden if keep else set(), exempt


def _check_names(keep: Selectors, results: Results) -> None:
    """Raise ArgumentError if neither some results nor their search have an object of a name to hide."""
    searched = [] if results.search is None else results.search.objects.objects
    known = {obj.name for obj in (*results.objects.objects, *searched)}
    if missing := sorted(set(list_names(keep)) - known):
        raise ArgumentError("keep", missing[0], f"no {missing[0]} found; use a point")


def _find_drawn_covers(results: Results) -> dict[int, int]:
    """Return the IDs of the objects that a box or a stroke has created, by the number of its step."""
    covers = {}
    for number, correction in enumerate(results.corrections, start=1):
        earlier_ids = {obj.id for obj in results.steps[number - 1].objects}
        if (correction.box or correction.brush) and correction.object_id and correction.object_id not in earlier_ids:
            covers[number] = correction.object_id
    return covers


def _unite(values: NDArray[np.uint8], others: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Return the maximum of two maps, at the size of the larger one."""
    smaller, larger = sorted((values, others), key=np.size)
    return np.asarray(np.maximum(larger, cv2.resize(smaller, larger.shape[::-1])), np.uint8)


def _clear(values: NDArray[np.uint8], mask: Mask) -> NDArray[np.uint8]:
    return np.where(_resize_mask(mask, values.shape), np.uint8(0), values)


def _resize_mask(mask: Mask, shape: tuple[int, ...]) -> Mask:
    return resize_labels(mask.view(np.uint8), shape) > 0


def _is_single(selector: str | int) -> bool:
    """Return whether a value of `keep` chooses one object."""
    return selector != "all" and not list_names([selector])


def _split_points(selectors: Iterable[str | int]) -> tuple[list[str | int], list[str | int]]:
    """Return the points among some values of `keep` or `drop`, and the other values."""
    points, others = list[str | int](), list[str | int]()
    for selector in selectors:
        (points if isinstance(parse_selector(str(selector)), FramePoint) else others).append(selector)
    return points, others
