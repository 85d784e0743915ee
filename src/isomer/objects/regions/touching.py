"""Divide a region between objects that touch."""

from dataclasses import dataclass, field

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import Flow
from isomer.masks import Window
from isomer.media import LabelMap
from isomer.media.labels import extend_labels
from isomer.objects.color_histogram import COLOR_COUNT, ColorIndices, normalize_counts

MIN_VISIBLE = 0.25
"""Fraction of an object that must be visible to find it by its pixels; otherwise it is assumed to move on."""

_MAX_MOTION = 4.0
"""Difference between the flow and the motion of an object, in pixels per frame, above which it counts the same."""
_MIN_FREQUENCY = 1e-3  # smallest frequency of a color: parts of an object may not have been visible yet
_SMOOTHING = (7, 7)  # pixels over which colors and motion are averaged


@dataclass
class ObjectState:
    """State of a tracked object."""

    # ID of the tracklet, an unbroken piece of the track. It changes where the identity of the object is uncertain: when
    # the object parts from another one that it touched, and when it was hidden
    tracklet: int
    # mask of the object when it last touched no other, bool [h, w]
    silhouette: NDArray[np.bool_] = field(default_factory=lambda: np.zeros((0, 0), bool))
    # top left pixel of the silhouette in the last frame, as (x, y)
    corner: NDArray[np.float64] = field(default_factory=lambda: np.zeros(2))
    motion: NDArray[np.float64] = field(default_factory=lambda: np.zeros(2))  # motion in pixels per frame, as (x, y)
    # pixels of each color while the object touched no other, float32 [COLOR_COUNT]
    color_counts: NDArray[np.float32] = field(default_factory=lambda: np.zeros(COLOR_COUNT, np.float32))
    is_alone: bool = True  # whether the object touches no other
    frames_hidden: int = 0  # frames since the object was last visible
    frames_apart: int = 0  # frames for which the object has consisted of several regions

    def __post_init__(self) -> None:
        self.track = self.tracklet  # unlike the object's ID, it is never used again for another object

    def measure_motion(self, flow: Flow) -> None:
        """Update the motion from the flow to the previous frame at the visible pixels, float32 [N, 2]."""
        if len(flow) and len(flow) >= MIN_VISIBLE * self.silhouette.sum():
            self.motion = -np.median(flow, axis=0).astype(np.float64)

    def place_silhouette(self, window: Window) -> NDArray[np.bool_]:
        """Return the silhouette in a window of the next frame, moved on by the motion: bool [h, w]."""
        x, y = np.rint(self.corner + self.motion).astype(int).tolist()
        rows, columns = window
        placed = np.zeros((rows.stop - rows.start, columns.stop - columns.start), bool)
        height, width = self.silhouette.shape
        top, bottom = max(y, rows.start), min(y + height, rows.stop)
        left, right = max(x, columns.start), min(x + width, columns.stop)
        if top < bottom and left < right:
            target = slice(top - rows.start, bottom - rows.start), slice(left - columns.start, right - columns.start)
            placed[target] = self.silhouette[top - y : bottom - y, left - x : right - x]
        return placed


def divide_region(
    touching: dict[int, ObjectState],
    window: Window,
    inside: NDArray[np.bool_],
    warped: LabelMap,
    flow: Flow,
    colors: ColorIndices,
) -> LabelMap:
    """Return the labels of a region that several objects share, uint8 [h, w]; all arrays are those of its window.

    A pixel belongs to the object with the most evidence: the nearest silhouette, the label of the previous frame, the
    motion and the colors around it.
    """
    seeds = np.zeros(inside.shape, np.uint8)
    for object_id, state in touching.items():
        state.measure_motion(flow[inside & (warped == object_id)])
        silhouette = state.place_silhouette(window) & inside
        for other in np.unique(seeds[silhouette]).tolist():
            both = silhouette & (seeds == other)
            if other == 0 or _is_in_front(object_id, other, touching, flow[both]):
                seeds[both] = object_id
    nearest = extend_labels(seeds) if seeds.any() else np.full(inside.shape, next(iter(touching)), np.uint8)
    pixel_count = np.maximum(cv2.blur(inside.astype(np.float32), _SMOOTHING), _MIN_FREQUENCY)
    evidence = []
    for object_id, state in touching.items():
        color = np.log(normalize_counts(state.color_counts) + _MIN_FREQUENCY)[colors]
        difference = np.linalg.norm(flow + state.motion.astype(np.float32), axis=-1)
        appearance = color - np.minimum(difference, _MAX_MOTION)
        location = (nearest == object_id).astype(np.float32) + (warped == object_id)
        evidence.append(cv2.blur(np.where(inside, appearance, 0), _SMOOTHING) / pixel_count + location)
    return np.asarray(np.array(list(touching), np.uint8)[np.argmax(evidence, axis=0)], np.uint8)


def _is_in_front(object_id: int, other: int, touching: dict[int, ObjectState], flow: Flow) -> bool:
    """Return whether an object hides another one where their silhouettes overlap, by the flow there, [N, 2]."""
    motion, other_motion = touching[object_id].motion, touching[other].motion
    visible_motion = -np.median(flow, axis=0)
    return bool(np.linalg.norm(visible_motion - motion) < np.linalg.norm(visible_motion - other_motion))
