"""What an output hides and what it shows, in each frame of some results.

Hiding everybody needs the detector's search of whole frames. Results may lack it: those of a project or a job, of a
crop, or of a run whose IDs have to stay those that a user knows. They stay as they are, with their corrections. The
search gets results of its own, `Results.search`, and an output hides what either of the two hides.
"""

import warnings
from collections.abc import Collection, Generator, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import cached_property

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.masks import Mask
from isomer.media import Frame, LabelMap, SegmentedFrame
from isomer.media.labels import object_ids, resize_labels
from isomer.objects.carried_things import CarriedThings
from isomer.objects.geometry import coverage
from isomer.options import VideoOptions
from isomer.options.object_selector import FramePoint, list_names, parse_selector
from isomer.pipeline.results import Results
from isomer.pipeline.storage.store import Store

_MIN_OVERLAP = 0.5  # fraction of an object of the search that has to lie on objects of the results to be one of these
_MIN_PEER = 0.5  # area of a further person within one shown object, as a fraction of the largest; a child has less


def lacks_search(results: Results, options: VideoOptions) -> bool:
    """Return whether options hide all objects of a name that the detector has not searched the results' video for."""
    searched = (results if results.search is None else results.search).searched_names
    return options.hiding is not None and not options.hiding.names <= searched


@contextmanager
def add_search(frames: Iterable[Frame], results: Results, options: VideoOptions) -> Iterator[Results]:
    """Yield results with the search that some options need, which runs now if they lack it.

    Raises:
        InputError: The detector cannot be had, or the frames can be read only once.
    """
    if not lacks_search(results, options):
        yield results
        return
    if isinstance(frames, Iterator):
        raise InputError("frames: the search for what to hide reads them several times; pass isomer.open_frames(path)")
    assert options.hiding
    # Unlike its name, `all` is no error in a video without people.
    keep = ["all" if name == "person" else name for name in sorted(options.hiding.names)]
    everywhere = replace(options, keep=keep, drop=(), crop=None, objects=False, names=False)
    with Results(threshold=results.threshold) as search:
        with Store(frames, search, everywhere, only_selected=True) as store:
            store.fill()
        yield results.with_search(search)


class HiddenObjects:
    """The objects that some options hide, and those that `drop` exempts.

    Attributes:
        hidden: IDs of the hidden objects of the results themselves.

    Raises:
        ArgumentError: `keep` or `drop` names an object that does not exist.
    """

    def __init__(self, results: Results, options: VideoOptions) -> None:
        assert options.hiding
        assert not lacks_search(results, options), "see `add_search`"
        self._results, self._names = results, options.hiding.names
        keep, drop = options.keep or ["all"], options.drop
        if results.search is not None:
            (kept_points, keep), (dropped_points, drop) = _split_points(keep), _split_points(drop)
            # IDs and the like are those of the results, and mean nothing in the search.
            kept_there = [*kept_points, *list_names(keep), *(["all"] if "all" in keep else [])]
            dropped_there = [*dropped_points, *list_names(drop)]
            self._found, self._found_shown = results.search.objects.select_hidden(kept_there, dropped_there)
        self.hidden, self._shown = results.objects.select_hidden(keep, drop)
        self._chosen = results.objects.select([value for value in keep if _is_single(value)], ()) or set()

    def read_map(self, position: int, step: int) -> NDArray[np.uint8]:
        """Return the probability map of all that is hidden in a frame after some corrections, times 255."""
        values = self._results.at_step(step).read_selected(position, self.hidden)
        if (search := self._results.search) is not None:
            found = search.read_selected(position, self._found - self._find_exempt(search, position))
            values = np.maximum(found, cv2.resize(values, found.shape[::-1]))
        if self._things is None:
            return values
        return np.where(_resize_mask(self._find_held(position), values.shape), np.uint8(0), values)

    def read_shown(self, position: int) -> Mask | None:
        """Return the mask of those who are to be shown in a frame, of any size; None if `drop` exempts nobody."""
        shown = self._read_exempt(position)
        if shown is None or self._things is None:
            return shown
        return shown | _resize_mask(self._find_held(position), shown.shape)

    def _read_exempt(self, position: int) -> Mask | None:
        results, search = self._results, self._results.search
        maps = [results.read_selected(position, self._shown)] if self._shown else []
        if search is not None and self._found_shown:
            maps.append(search.read_selected(position, self._found_shown))
        if not maps:
            return None
        same_size = [cv2.resize(values, maps[-1].shape[::-1]) for values in maps]
        return np.asarray(np.max(same_size, axis=0) >= 255 * results.threshold)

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
        is_added = (labels != uncorrected) & np.isin(labels, list(self.hidden))
        held = _resize_mask(self._things.find_held(position, exempt), labels.shape)
        return np.asarray(held & ~is_added & ~np.isin(labels, list(self._chosen)))

    def _find_exempt(self, search: Results, position: int) -> set[int]:
        """Return the IDs of the search's objects that the results overrule in a frame.

        Somebody whom the search has named is exempt only as the one to show. Anything else is left to the results where
        they know it, so what a correction has removed stays removed.
        """
        labels = self._results.labels[position]
        found = resize_labels(search.labels[position], labels.shape)
        uncorrected = resize_labels(self._results.at_step(0).labels[position], labels.shape)
        is_left_out = ((labels > 0) | (uncorrected > 0)) & ~np.isin(labels, list(self.hidden))
        objects = [obj for obj in search.objects.objects if obj.id in object_ids(found)]
        named = [obj.id for obj in objects if obj.name in self._names]
        exempt = self._match_shown(labels, found, named)
        others = [obj for obj in objects if obj.id not in named]
        left_out = {obj.id for obj in others if coverage(is_left_out, found == obj.id) >= _MIN_OVERLAP}
        return exempt | left_out | {obj.id for obj in others if obj.holder in exempt}

    def _match_shown(self, labels: LabelMap, found: LabelMap, candidates: Collection[int]) -> set[int]:
        """Return those of some IDs in `found` that are a shown object of `labels`, not somebody whom that carries."""
        objects, matches = self._results.objects.objects, set[int]()
        for shown in (obj for obj in objects if obj.id in self._shown and obj.holder not in self._shown):
            mask = np.isin(labels, [obj.id for obj in objects if shown.id in (obj.id, obj.holder)])
            inside = [object_id for object_id in candidates if coverage(mask, found == object_id) >= _MIN_OVERLAP]
            areas = {object_id: np.count_nonzero((found == object_id) & (labels == shown.id)) for object_id in inside}
            matches |= {object_id for object_id in inside if areas[object_id] > _MIN_PEER * max(areas.values())}
        return matches


def warn_if_nothing_hidden(frames: Iterable[SegmentedFrame], threshold: float) -> Generator[SegmentedFrame]:
    """Yield the frames of an output that hides, then warn if none had an object."""
    has_object = False
    for frame in frames:
        has_object = has_object or bool(frame.mask(threshold).any())
        yield frame
        del frame  # large frames fill the memory
    if not has_object:
        warnings.warn("nothing was found to hide, so the output shows the video as it is", stacklevel=2)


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
