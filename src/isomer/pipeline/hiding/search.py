"""The search for what an output hides, if its results were drawn for something else.

A cover needs masks that were drawn for hiding; see `isomer.options.hiding`. The results of a project or a job may have
been drawn for a cutout, and so are those of a run whose IDs have to stay the ones that a user knows. They stay as they
are, with their corrections. The search gets results of its own, `Results.search`.
"""

import logging
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from itertools import chain
from typing import NamedTuple

import cv2
import numpy as np

from isomer.corrections.object_tracker import TrackedFrame, WholeObjectTracker
from isomer.errors import InputError
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import probability_to_uint8
from isomer.media import Frame
from isomer.media.labels import MAX_ID, resize_labels
from isomer.objects.tracked_object import objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.pipeline.hiding.matching import find_counterparts, find_nearest_view
from isomer.pipeline.hiding.objects import HiddenObjects, lacks_search, view_results
from isomer.pipeline.store import Store
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import load_sam2
from isomer.storage import Results
from isomer.storage.shots import read_images
from isomer.system.steps import FOLLOWING, count_items, plan

_log = logging.getLogger(__name__)


class MissedObject(NamedTuple):
    """A chosen object that the search lacks in a shot, with the position of a frame that shows it."""

    object_id: int
    position: int


@contextmanager
def add_search(frames: Iterable[Frame], results: Results, options: VideoOptions) -> Iterator[Results]:
    """Yield `view_results` with the search that some options need, which runs now if they lack it.

    Raises:
        InputError: The detector cannot be had, or the frames can be read only once.
    """
    corrections, results = results.corrections, view_results(results, options)
    if results.corrections != corrections:
        _log.info("corrections: what they have removed from the cutout stays hidden; to show it, add drop=X,Y@T")
    if not lacks_search(results, options):
        yield results
        return
    with search_video(frames, results, options) as searched, add_missed(frames, searched, options) as completed:
        yield completed


@contextmanager
def search_video(frames: Iterable[Frame], results: Results, options: VideoOptions) -> Iterator[Results]:
    """Yield results with the part of the search that does not depend on which single objects are chosen."""
    if isinstance(frames, Iterator):
        raise InputError("frames: the search for what to hide reads them several times; pass isomer.open_frames(path)")
    assert options.hiding
    names = options.hiding.names
    # Unlike its name, `all` is no error in a video without people.
    keep = ["all" if name == "person" else name for name in sorted(names)]
    crop = None if names else options.crop
    unselected = replace(options, keep=keep, drop=(), crop=crop, objects=False, names=False)
    with Results(threshold=results.threshold) as search:
        with Store(frames, search, unselected, only_selected=True) as store:
            store.fill()
        yield results.with_search(search)


def list_missed(results: Results, options: VideoOptions) -> list[MissedObject]:
    """Return the chosen objects that the search has not found by itself, such as those that a user has added."""
    if results.search is None:
        return []
    chosen, missed = HiddenObjects(results, options).chosen, []
    for obj in (obj for obj in results.objects.objects if obj.id in chosen):
        best = results.position_of(obj.best_frame)
        for shot in results.shots:
            position = find_nearest_view(results, obj, best if best in shot else shot[len(shot) // 2])
            if position is not None and not find_counterparts(results, obj.id, position):
                missed.append(MissedObject(obj.id, position))
    return missed


@contextmanager
def add_missed(frames: Iterable[Frame], results: Results, options: VideoOptions) -> Iterator[Results]:
    """Yield results whose search also has the objects of `list_missed`, each tracked again from one of its masks."""
    if not (missed := list_missed(results, options)):
        yield results
        return
    assert results.search is not None
    with results.search.copy() as search:
        plan(FOLLOWING, sum(len(results.shot_at(position)) for _, position in missed))
        deque(count_items(FOLLOWING, _draw_missed(frames, results, search, missed, options)), maxlen=0)
        known = {obj.id: obj for obj in search.objects.objects}
        objects = [known.get(obj.id, obj) for obj in objects_in(search.labels, search.frame_times)]
        search.set_objects(VideoObjects(objects, search.frame_times, search.labels), search.cuts)
        yield results.with_search(search)


def _draw_missed(
    frames: Iterable[Frame], results: Results, search: Results, missed: Sequence[MissedObject], options: VideoOptions
) -> Iterator[int]:
    """Draw some objects of the results into the search, with new IDs; yield the position of each frame."""
    runtime = Runtime.from_options(options)
    first_id = 1 + max((obj.id for obj in search.objects.objects), default=0)
    new_ids: dict[int, int] = {}
    for object_id, position in missed:
        new_id = new_ids.setdefault(object_id, min(first_id + len(new_ids), MAX_ID))
        positions = results.shot_at(position)
        shot = Shot.from_images(partial(read_images, frames, results.frame_times), positions)
        tracker = WholeObjectTracker(load_sam2(runtime), shot, options.preset_values, runtime, is_for_hiding=True)
        mask = resize_labels(results.labels[position], shot.map_shape(position)) == object_id
        first = TrackedFrame(position, mask.astype(np.float32), None)
        earlier = tracker.track(mask, range(position, positions.start - 1, -1))
        later = tracker.track(mask, range(position, positions.stop))
        for tracked in chain([first], earlier, later):
            _add_object(search, tracked, new_id)
            yield tracked.position


def _add_object(results: Results, tracked: TrackedFrame, object_id: int) -> None:
    """Add an object to a stored frame."""
    position, main_values = tracked.position, results.main_maps[tracked.position]
    drawn = probability_to_uint8(resize_map(tracked.probability, *main_values.shape))
    values = np.maximum(cv2.resize(results.maps[position], drawn.shape[::-1]), drawn)
    labels = results.labels[position].copy()
    labels[resize_labels(drawn, labels.shape) >= 255 * results.threshold] = object_id
    results.store_frame(position, values, np.maximum(main_values, drawn), labels)
