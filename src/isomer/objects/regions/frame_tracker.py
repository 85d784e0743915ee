"""Track objects from frame to frame along the optical flow."""

from collections.abc import Iterable, Iterator
from itertools import count

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import Flow
from isomer.media import LabelMap, SegmentedFrame
from isomer.objects.color_histogram import ColorIndices, count_colors, quantize_colors
from isomer.objects.regions.mask_regions import MaskRegions
from isomer.objects.regions.touching import MIN_VISIBLE, ObjectState, divide_region

_MIN_OVERLAP = 0.1
"""Fraction of the smaller of a region and an object that must coincide for the region to belong to the object."""


class ObjectTracker:
    """Gives every object of a stream of masks an ID that it keeps.

    Each connected region belongs to the object to which the flow leads back. A region without such an object is a new
    one. A region of several objects, which touch, is divided between them; when they part, each keeps its ID.

    The regions of one object keep its ID until they have been apart for longer than `patience`; then the smaller ones
    are new objects. An object that is hidden is assumed to move on; if it returns after more than `patience` frames, it
    gets a new ID.

    IDs go up from 1. After 255, the one that has not been used for the longest time is next. Of more than 255 objects
    in a frame the smallest get no label.

    Args:
        min_share: Regions that are smaller than this fraction of the frame get no label.
        patience: Number of frames.
    """

    def __init__(self, min_share: float = 0.0005, patience: int = 12) -> None:
        self._min_share = min_share
        self._patience = patience
        self._frame = 0
        self._last_seen = np.full(256, -1)  # frame in which each ID was last visible
        self.objects: dict[int, ObjectState] = {}  # by ID; without those that were hidden for too long
        self._labels: LabelMap | None = None  # of the previous frame
        self._next_tracklet = count(1)

    def step(self, mask: NDArray[np.uint8], flow: Flow | None, image: NDArray[np.uint8] | None = None) -> LabelMap:
        """Return the label map of the next frame, uint8 [H, W].

        Args:
            mask: Mask of all objects, uint8 [H, W], not 0 on objects; the size is the same in all frames.
            flow: Flow to the previous frame, float32 [h, w, 2] in pixels of its own grid. None in the first frame and
                after a cut: all objects are new.
            image: The frame, uint8 RGB of any size; without it colors do not help to divide regions.
        """
        if self._labels is None or flow is None:
            self.objects.clear()
            self._labels = np.zeros(mask.shape, np.uint8)
            flow = np.zeros((1, 1, 2), np.float32)
        flow = _resize_flow(flow, mask.shape)
        colors = np.zeros(mask.shape, np.uint16) if image is None else quantize_colors(image, mask.shape)
        warped = _warp_labels(self._labels, flow)
        regions = MaskRegions(mask, self._min_share)
        regions_by_object = self._assign_regions(regions, warped)
        labels = np.zeros(mask.shape, np.uint8)
        for region in regions.by_area:
            window, inside = regions.crop(region)
            owners = [object_id for object_id, assigned in regions_by_object.items() if region in assigned]
            if not owners and (object_id := self._add_object()):
                owners = [object_id]
                regions_by_object[object_id] = [region]
            if len(owners) == 1:
                labels[window][inside] = owners[0]
            elif owners:
                touching = {object_id: self.objects[object_id] for object_id in owners}
                divided = divide_region(touching, window, inside, warped[window], flow[window], colors[window])
                labels[window][inside] = divided[inside]
        self._separate_regions(regions, regions_by_object, labels)
        self._update_objects(regions, regions_by_object, labels, warped, flow, colors)
        self._labels = labels
        self._frame += 1
        return np.array(labels)

    def _assign_regions(self, regions: MaskRegions, warped: LabelMap) -> dict[int, list[int]]:
        """Return the regions of each object, the main region first."""
        overlap = regions.count_overlap(warped)
        sizes = np.zeros(256, np.int64)
        for object_id, state in self.objects.items():
            sizes[object_id] = state.silhouette.sum()
            if not state.is_alone and overlap[:, object_id].sum() < MIN_VISIBLE * sizes[object_id]:
                overlap[:, object_id] = regions.count_covered(state.place_silhouette(regions.whole_frame))
        belongs = (overlap > 0) & (overlap >= _MIN_OVERLAP * np.minimum(regions.areas[:, None], sizes))
        main_region = np.where(belongs, overlap, 0).argmax(axis=0)
        regions_by_object: dict[int, list[int]] = {}
        for region in regions.by_area:
            owners = np.flatnonzero(belongs[region])
            if len(owners) > 1:  # the flow is inexact: an object with its main region elsewhere only seems to touch
                main_owners = owners[main_region[owners] == region]
                owners = main_owners if len(main_owners) else owners[[overlap[region, owners].argmax()]]
            for object_id in owners.tolist():
                regions_by_object.setdefault(object_id, []).append(region)
        for object_id, assigned in regions_by_object.items():
            assigned.sort(key=lambda region: overlap[region, object_id], reverse=True)
        return regions_by_object

    def _add_object(self) -> int:
        """Add an object and return its ID, or 0 if all IDs are in use."""
        free = (object_id for object_id in range(1, 256) if object_id not in self.objects)
        object_id = min(free, key=lambda object_id: (self._last_seen[object_id], object_id), default=0)
        if object_id:
            self.objects[object_id] = ObjectState(next(self._next_tracklet))
        return object_id

    def _separate_regions(
        self, regions: MaskRegions, regions_by_object: dict[int, list[int]], labels: LabelMap
    ) -> None:
        """Make new objects of regions that have been apart from the main region for longer than `patience`."""
        for object_id, assigned in sorted(regions_by_object.items()):
            state = self.objects[object_id]
            state.frames_apart = state.frames_apart + 1 if len(assigned) > 1 else 0
            if state.frames_apart > self._patience:
                state.frames_apart = 0
                for region in assigned[1:]:
                    window, inside = regions.crop(region)
                    new_id = self._add_object()
                    labels[window][inside & (labels[window] == object_id)] = new_id
                    if new_id:
                        regions_by_object[new_id] = [region]
                regions_by_object[object_id] = assigned[:1]

    def _update_objects(
        self,
        regions: MaskRegions,
        regions_by_object: dict[int, list[int]],
        labels: LabelMap,
        warped: LabelMap,
        flow: Flow,
        colors: ColorIndices,
    ) -> None:
        """Update the state of all objects after a frame, and forget those that were hidden for too long."""
        all_assigned = [region for assigned in regions_by_object.values() for region in assigned]
        shared = {region for region in regions.by_area if all_assigned.count(region) > 1}
        for object_id, state in list(self.objects.items()):
            assigned = regions_by_object.get(object_id, [])
            is_alone = bool(assigned) and not shared & set(assigned)
            if is_alone and not state.is_alone:
                state.tracklet = next(self._next_tracklet)
            state.is_alone = is_alone
            window = regions.bounding_box(assigned)
            visible = labels[window] == object_id
            if is_alone:
                state.silhouette = visible
                state.corner = np.array((window[1].start, window[0].start), float)
                state.measure_motion(flow[window][visible & (warped[window] == object_id)])
                state.color_counts += count_colors(colors[window][visible])
            else:
                state.corner = state.corner + state.motion
            if visible.any():
                state.frames_hidden = 0
                self._last_seen[object_id] = self._frame
            else:
                state.frames_hidden += 1
                if state.frames_hidden > self._patience:
                    del self.objects[object_id]


def track_stream(frames: Iterable[tuple[SegmentedFrame, Flow | None]], threshold: float) -> Iterator[SegmentedFrame]:
    """Yield the frames with their `labels`, each as soon as it arrives."""
    tracker = ObjectTracker()
    for frame, flow in frames:
        labels = tracker.step(frame.mask(threshold).view(np.uint8), flow, frame.image)
        yield frame.replace(labels=labels)


def _resize_flow(flow: Flow, shape: tuple[int, ...]) -> Flow:
    """Resize a flow to (height, width) and scale its vectors to pixels of that size."""
    height, width = shape
    scale = np.array((width / flow.shape[1], height / flow.shape[0]), np.float32)
    if (scale == 1).all():
        return flow
    return np.asarray(cv2.resize(flow, (width, height)) * scale, np.float32)


def _warp_labels(labels: LabelMap, flow: Flow) -> LabelMap:
    """Return the labels of the previous frame at the pixels of this frame."""
    height, width = labels.shape
    x = flow[..., 0] + np.arange(width, dtype=np.float32)
    y = flow[..., 1] + np.arange(height, dtype=np.float32)[:, None]
    return np.asarray(cv2.remap(labels, x, y, cv2.INTER_NEAREST, borderMode=cv2.BORDER_CONSTANT), np.uint8)
