"""The cover: the area that is replaced to hide an object. It is generous, so that no face shows."""

import math
from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import reduce

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Mask
from isomer.media.drawing.layers import widen
from isomer.media.frame import find_runs
from isomer.media.matte import SoftAlpha
from isomer.media.segmented_frame import SegmentedFrame

_REACH = 3  # frames before and after a frame whose objects it covers too
COVER_CONTEXT = 2 * _REACH
"""Number of frames before and after a frame on which its cover depends."""
_MIN_ALPHA = 16  # of 255; pixels with less are too faint to show the object
_MARGIN_FRACTION = 50  # the margin is the frame's shorter side divided by this
_SHOWN_MARGIN_FRACTION = 180  # the same where the margin lies on somebody who is to be shown
_MIN_MARGIN = 4  # pixels; codecs spread color over some
_GRID_SIDE = 180  # cells along the frame's shorter side, in which regions are moved and measured
_MAX_REGIONS = 64  # of a frame that are moved, the largest ones; the others are covered where they are
_MIN_CELLS = 16  # of a region that is moved
_MAX_GROWTH = 4  # ratio of the areas of two regions up to which they may be one object
_SPEED_MARGIN = 0.5  # further margin, as a fraction of the distance that an object moves per frame
_DOUBT_MARGIN = 0.15  # further margin of an object that is missing in a frame, as a fraction of its side
_MAX_DOUBT = 0.35  # fraction of an object that a frame may lack before it is in `frames_to_check`
_MIN_CHECKED = 0.002  # area of such an object, as a fraction of the frame
_MAX_RUNS = 8  # of frames that a message names


def render_cover(alpha: NDArray[np.uint8], shown: NDArray[np.uint8] | None) -> NDArray[np.uint8]:
    """Return an alpha that is opaque on an object, on its soft edges and on a margin, but spares `shown`."""
    margin = max(_MIN_MARGIN, round(min(alpha.shape) / _MARGIN_FRACTION))
    cover = widen(alpha >= _MIN_ALPHA, margin, fade=margin // 2)
    return cover if shown is None else np.minimum(cover, ~shown)


def mark_shown(frame: SegmentedFrame, mask: Mask, threshold: float) -> SegmentedFrame:
    """Return a frame whose cover spares a mask of any size, except on the frame's own objects and right beside them."""
    shown = opencv.resize(mask * np.uint8(255), frame.size)
    margin = max(_MIN_MARGIN, round(min(frame.size) / _SHOWN_MARGIN_FRACTION))
    hidden = widen(frame.alpha_values(threshold) >= _MIN_ALPHA, margin, fade=margin // 2)
    return frame.replace(shown=np.minimum(shown, ~hidden))


def measure_cover(cover: NDArray[np.uint8]) -> float:
    """Return the diameter in pixels of the largest circle in a cover, which no face in it exceeds.

    An object goes on beyond the frame, so the circle may too.
    """
    scale = min(_GRID_SIDE / min(cover.shape), 1)
    size = max(round(cover.shape[1] * scale), 1), max(round(cover.shape[0] * scale), 1)
    cells = cv2.resize(cover, size, interpolation=cv2.INTER_NEAREST) > 127
    radius = float(cv2.distanceTransform(cells.view(np.uint8), cv2.DIST_L2, cv2.DIST_MASK_3).max())
    return float(min(2 * radius / scale, 2 * min(cover.shape)))


@dataclass
class _Region:
    """Connected cells of one frame; the center is (x, y) in cells, and the velocity is in cells per frame."""

    mask: Mask
    area: int
    center: NDArray[np.float64]
    velocity: NDArray[np.float64] | None = None


@dataclass
class _FrameObjects:
    """The objects of one frame."""

    alpha: NDArray[np.uint8]
    cells: Mask
    regions: list[_Region]


class NeighborCover:
    """Adds the objects of its neighbors to each frame, swept along their motion, in case the frame has missed them.

    Args:
        threshold: Minimum probability of the object.
        waits: Whether a frame waits for the following ones; if not, it gets the objects of earlier ones alone.

    Attributes:
        frames_to_check: Indices of the finished frames that have no object, or lack much of a neighbor's.
    """

    def __init__(self, threshold: float, waits: bool = True) -> None:
        self.frames_to_check: list[int] = []
        self._threshold, self._delay = threshold, (_REACH + 1) * waits  # the last frame only tells velocities
        self._waiting: deque[SegmentedFrame] = deque()
        self._shown: deque[_FrameObjects] = deque()  # of the last finished frames, then of the waiting ones

    def add(self, frame: SegmentedFrame) -> list[SegmentedFrame]:
        """Take the next frame, and return those that are finished with it. Nothing is covered across a cut."""
        finished = list(self.flush()) if frame.starts_shot else []
        if frame.starts_shot:
            self._shown.clear()
        shown = _find_regions(frame.alpha_values(self._threshold))
        for region in shown.regions:
            _match(region, list(self._shown)[-_REACH:])
        self._waiting.append(frame)
        self._shown.append(shown)
        return [*finished, self._finish_next()] if len(self._waiting) > self._delay else finished

    def flush(self) -> Iterator[SegmentedFrame]:
        """Yield the frames that still wait, after the last one."""
        while self._waiting:
            yield self._finish_next()

    def _finish_next(self) -> SegmentedFrame:
        own = len(self._shown) - len(self._waiting)
        frame, here = self._waiting.popleft(), self._shown[own]
        swept, needs_check = np.zeros(here.cells.shape, np.uint8), not here.cells.any()
        neighbors = list(self._shown)[: own + _REACH + 1]
        for position, shown in enumerate(neighbors):
            for region in shown.regions:
                velocity = np.zeros(2) if region.velocity is None else region.velocity
                offset = velocity * (own - position)
                doubt = np.count_nonzero(_shift(region.mask, offset) & ~here.cells) / region.area
                margin = _SPEED_MARGIN * math.hypot(*velocity) + _DOUBT_MARGIN * doubt * math.sqrt(region.area)
                if margin >= 1:  # less is within the margin of `render_cover`
                    swept |= widen(_sweep(region.mask, offset), int(margin), fade=1)
                is_large = region.area >= _MIN_CHECKED * swept.size
                needs_check |= bool(is_large and doubt > _MAX_DOUBT and abs(own - position) == 1)
        if needs_check:
            self.frames_to_check.append(frame.index)
        alphas = [opencv.resize(swept, frame.size), *(shown.alpha for shown in neighbors)]
        if own == _REACH:
            self._shown.popleft()
        return frame.replace(alpha=SoftAlpha(reduce(np.maximum, alphas)))


def describe_check(indices: Sequence[int]) -> str:
    """Return what a user should do with a video that hides objects, given some `frames_to_check`."""
    runs = find_runs(indices)
    named = [str(first) if first == last else f"{first}-{last}" for first, last in runs[:_MAX_RUNS]]
    rest = sum(last - first + 1 for first, last in runs[_MAX_RUNS:])
    frames = f"frame{'s' * (len(indices) > 1)} {', '.join(named)}{f' and {rest} later ones' * bool(rest)}"
    return f"check {frames} before you publish: a hidden object appears, vanishes or is missing there"


def _find_regions(alpha: NDArray[np.uint8]) -> _FrameObjects:
    scale = min(_GRID_SIDE / min(alpha.shape), 1)
    size = max(round(alpha.shape[1] * scale), 1), max(round(alpha.shape[0] * scale), 1)
    cells = opencv.resize(alpha, size, interpolation=cv2.INTER_AREA) >= _MIN_ALPHA
    _, labels, statistics, centers = cv2.connectedComponentsWithStats(cells.view(np.uint8))
    areas = statistics[:, cv2.CC_STAT_AREA]
    largest = 1 + np.argsort(-areas[1:], kind="stable")[:_MAX_REGIONS]
    regions = [_Region(labels == n, int(areas[n]), np.array(centers[n])) for n in largest if areas[n] >= _MIN_CELLS]
    return _FrameObjects(alpha, cells, regions)


def _match(region: _Region, earlier: Sequence[_FrameObjects]) -> None:
    """Give a region its velocity, by the nearest similar one in the latest frame that has one within its reach."""

    def measure_distance(other: _Region) -> float:
        return math.dist(region.center, other.center)

    for frames, shown in enumerate(reversed(earlier), 1):
        similar = (other for other in shown.regions if 1 / _MAX_GROWTH <= other.area / region.area <= _MAX_GROWTH)
        nearest = min(similar, key=measure_distance, default=None)
        if nearest and measure_distance(nearest) <= frames * math.sqrt(max(region.area, nearest.area)):
            # The center of two people jumps when they touch or part, although neither moves.
            offsets = np.zeros(2), region.center - nearest.center
            offset = max(offsets, key=lambda offset: np.count_nonzero(_shift(region.mask, -offset) & shown.cells))
            region.velocity = offset / frames
            if nearest.velocity is None or frames > 1:  # it leads into the frames that have missed the object
                nearest.velocity = region.velocity
            return


def _shift(mask: Mask, offset: NDArray[np.float64]) -> Mask:
    matrix = np.column_stack([np.eye(2), np.rint(offset)])
    return opencv.warp_affine(mask.view(np.uint8), matrix, mask.shape[::-1], flags=cv2.INTER_NEAREST) > 0


def _sweep(mask: Mask, offset: NDArray[np.float64]) -> Mask:
    """Return all cells that a mask passes when it moves by an offset (x, y); halving the offset takes few steps."""
    while math.hypot(*offset) > 1:
        offset = offset / 2
        mask = mask | _shift(mask, offset)
    return mask
