"""Objects that the tracker has found late are traced back through the stored frames, which are read again."""

from collections.abc import Iterable, Iterator
from functools import partial

import cv2
import numpy as np

from isomer.corrections.object_tracker import WholeObjectTracker
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import WHOLE, Probability, Window, probability_from_uint8, probability_to_uint8
from isomer.media import Frame
from isomer.media.images.decoded import Image
from isomer.media.images.resize import downscale
from isomer.media.labels import resize_labels
from isomer.objects.cropping import find_part
from isomer.objects.frame_maps import Beginnings, LateObject
from isomer.objects.geometry import coverage
from isomer.objects.rules import RULES
from isomer.objects.tracking.named import ChosenPoint
from isomer.options import VideoOptions
from isomer.pipeline.frames.checked_frames import CheckedFrames
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import load_sam2
from isomer.storage import Results
from isomer.storage.shots import read_images

_HAIR_REACH = 2  # pixels of a map of hair over which an object's own values spread beyond its outline


def trace_back(
    frames: Iterable[Frame],
    results: Results,
    beginnings: Beginnings,
    options: VideoOptions,
    point: ChosenPoint | None = None,
) -> Iterator[int]:
    """Draw each late object into the frames before its own; yield the position of each frame that changes."""
    for position, late in beginnings.late:
        yield from _trace_object(frames, results, position, late, options, bool(point and point.position == position))


def _trace_object(
    frames: Iterable[Frame], results: Results, position: int, late: LateObject, options: VideoOptions, is_chosen: bool
) -> Iterator[int]:
    """Trace one object back to the start of its shot, or to where it has entered.

    That also ends where the object jumps, or where a main object has its pixels already: SAM 2 has gone over to
    something else there. But one that a user has chosen is sought in all frames, as after a click.
    """
    positions = range(results.shot_at(position).start, position + 1)
    part = find_part(results.pictures[position], options.window)
    shot = Shot(partial(read_images, CheckedFrames(frames, part) if part else frames, results.frame_times), positions)
    runtime, shape, window = Runtime.from_options(options), shot.map_shape(position), part or WHOLE
    is_for_hiding = options.segments_for_hiding
    tracker = WholeObjectTracker(load_sam2(runtime), shot, options.preset_values, runtime, is_for_hiding=is_for_hiding)
    later = resize_map(probability_from_uint8(late.values), *shape) > 0.5
    for earlier, probability, hair in tracker.track(later, positions[::-1]):
        mask = resize_map(probability, *shape) > 0.5
        shown = resize_map(probability_from_uint8(results.main_maps[earlier][window]), *shape) > 0.5
        if not is_chosen and (not (mask & later).any() or coverage(shown, mask) > RULES.same_mask):
            return
        draw_object(results, earlier, probability, hair, late.id, window)
        later = mask
        yield earlier


def draw_object(
    results: Results, position: int, probability: Probability, hair: Image | None, object_id: int, window: Window
) -> None:
    """Add an object to a stored frame. Its maps do not depend on whether the results have IDs."""
    main_values = results.main_maps[position]
    drawn = np.zeros_like(main_values)
    drawn[window] = probability_to_uint8(resize_map(probability, *drawn[window].shape))
    values = np.maximum(cv2.resize(results.maps[position], drawn.shape[::-1]), drawn)
    if hair is not None and (stored := results.read_hair(position)) is not None:
        placed = np.zeros_like(drawn)
        placed[window] = cv2.resize(hair, drawn[window].shape[::-1])
        is_nearer = _spread(drawn, stored) > _spread(main_values, stored)
        results.store_hair(position, np.where(is_nearer, downscale(placed, stored.shape[::-1]), stored))
    labels = None
    if results.has_objects:
        labels = results.labels[position].copy()
        labels[resize_labels(drawn, labels.shape) >= 255 * results.threshold] = object_id
    results.store_frame(position, values, np.maximum(main_values, drawn), labels)


def _spread(values: Image, hair: Image) -> Image:
    """Return a map in the size of a map of hair, blurred so that it falls with the distance from its objects."""
    return np.asarray(cv2.GaussianBlur(downscale(values, hair.shape[::-1]), (0, 0), _HAIR_REACH), np.uint8)
