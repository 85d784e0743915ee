"""Refine the edges of a stream of segmented frames."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import Flow
from isomer.flow.warp import place_map, warp_backward
from isomer.masks import Window
from isomer.media import SegmentedFrame
from isomer.segment.edges.guided_filter import Plane
from isomer.segment.edges.refinement import EdgeRefiner

_MAX_WEIGHT = 0.8
"""Weight of the previous frame's alpha where both frames are equal; the weight of the frame's own alpha is 1."""
_DIFFERENCE = 12.0
"""Gray levels, averaged over 3 x 3 pixels, at which the weight is exp(-1) times the largest."""
_WEIGHTS = (_MAX_WEIGHT * np.exp(-np.square(np.arange(256) / _DIFFERENCE))).astype(np.float32)
_ROWS = 128
"""Rows that are processed at once, to save memory with large frames."""


def refine_edges(
    frames: Iterable[tuple[SegmentedFrame, Flow | None]], edges: str, window: Window | None = None
) -> Iterator[tuple[SegmentedFrame, Flow | None]]:
    """Yield the frames with refined edges.

    Args:
        frames: Frames in order, each with the flow to the frame before, float32 [h, w, 2], which only `matte` needs;
            None at the start of a shot.
        edges: Kind of edges, see `isomer.options.SegmenterOptions.edges`.
        window: Part of the frame that has the edges; None for the whole frame.
    """
    if edges == "map":
        return iter(frames)
    smoother = MatteSmoother() if edges == "matte" else None
    window = window or (slice(None), slice(None))

    def refine(item: tuple[SegmentedFrame, Flow | None]) -> tuple[SegmentedFrame, Flow | None]:
        frame, flow = item
        size = frame.probability.shape
        refiner = EdgeRefiner(np.ascontiguousarray(frame.image[window]), frame.probability[window])
        alpha = None
        if smoother:
            alpha = smoother(frame.image, place_map(refiner.opacity(), window, size), flow)
            alpha = place_map(alpha[window], window, size)  # smoothing moves some of it out of the window
        return replace(frame, probability=place_map(refiner.refined(), window, size), alpha=alpha), flow

    return map(refine, frames)


class MatteSmoother:
    """Averages the alpha of each frame with that of the frame before, along the flow, where both frames look alike.

    It uses the unsmoothed alpha of the frame before, so that a shard of a video has the same alpha as the whole.
    """

    def __init__(self) -> None:
        self._previous: tuple[NDArray[np.uint8], Plane] | None = None

    def __call__(self, image: NDArray[np.uint8], alpha: Plane, flow: Flow | None) -> Plane:
        """Return the smoothed alpha of the next frame, float32 [H, W] in [0, 1].

        Args:
            image: The frame, uint8 RGB [H, W, 3].
            alpha: Its alpha, float32 [H, W] in [0, 1].
            flow: Flow to the frame before, float32 [h, w, 2] in pixels of its own grid; None at the start of a shot.
        """
        gray = np.asarray(cv2.cvtColor(image, cv2.COLOR_RGB2GRAY), np.uint8)
        previous, self._previous = self._previous, (gray, alpha)
        if previous is None or flow is None:
            return alpha
        previous_gray, previous_alpha = previous
        height, width = alpha.shape
        scale = np.array((width / flow.shape[1], height / flow.shape[0]), np.float32)
        resized = np.asarray(cv2.resize(flow, (width, height)), np.float32)
        result = np.empty_like(alpha)
        for top in range(0, height, _ROWS):
            rows = slice(top, top + _ROWS)
            flow_rows = resized[rows] * scale + np.array((0, top), np.float32)
            difference = cv2.blur(cv2.absdiff(gray[rows], warp_backward(previous_gray, flow_rows)), (3, 3))
            weight = cv2.LUT(difference, _WEIGHTS)
            result[rows] = (alpha[rows] + weight * warp_backward(previous_alpha, flow_rows)) / (1 + weight)
        return result
