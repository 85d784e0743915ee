"""Take the median of three maps along the flow, so that no part comes or goes for a single frame."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain

import cv2
import numpy as np

from isomer.edges.edge_memory import estimate_flow
from isomer.flow.warp import locate_sources, look_up, resize_part, warp_backward
from isomer.masks import find_window, probability_from_uint8
from isomer.media import Frame
from isomer.media.images.decoded import Image
from isomer.objects.frame_maps import FrameMaps, split_at_cuts
from isomer.runtime.networks.edges import compute_trust
from isomer.system.timing import timed

_PATCH = np.ones((3, 3), np.uint8)  # a thinner change of the mask is left to the edge network
_MARGIN = 16  # pixels around the objects that are computed


def take_medians(frames: Iterable[FrameMaps]) -> Iterator[FrameMaps]:
    """Yield the maps of a video, one frame late; the first and the last of each shot stay as they are."""
    for part, _ in split_at_cuts(frames):
        before = now = None
        for after in chain(part, [None]):
            if now:
                yield _take_median(now, before, after) if before and after else now
            before, now = now, after


@timed("smoothing")
def _take_median(now: FrameMaps, before: FrameMaps, after: FrameMaps) -> FrameMaps:
    """Return the maps of a frame, given its neighbors. The main objects are the same with and without bystanders."""
    three = now, before, after
    frames = [item.frame for item in three]
    values = main_values = _filter(frames, *(item.main_values for item in three))
    if any(item.values is not item.main_values for item in three):
        values = np.maximum(_filter(frames, *(item.values for item in three)), main_values)
    return now._replace(values=values, main_values=main_values)


def _filter(frames: Sequence[Frame], own: Image, *others: Image) -> Image:
    """Return the first map. Each of the others counts only as far as the flow shows the same picture in its frame."""
    if any(other.shape != own.shape for other in others):  # a blank frame
        return own
    if not any((cv2.erode(cv2.absdiff(other, own), _PATCH) > 127).any() for other in others):
        return own
    window = find_window(np.max([own, *others], 0) > 0, _MARGIN)
    gray, *grays = (frame.decoded.gray((-(-own.shape[1] // 2), -(-own.shape[0] // 2))) for frame in frames)
    carried, result = [], own.copy()
    for values, other_gray in zip(others, grays, strict=True):
        flow = estimate_flow(gray, other_gray)
        levels = compute_trust(gray, warp_backward(other_gray, flow))
        trust = resize_part(probability_from_uint8(levels), own.shape, window)
        moved = look_up(values, locate_sources(flow, own.shape, window))
        carried.append(cv2.blendLinear(moved, own[window], trust, 1 - trust))
    result[window] = np.clip(own[window], np.minimum(*carried), np.maximum(*carried))
    return result
