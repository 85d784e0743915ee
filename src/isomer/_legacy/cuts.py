"""The cuts of projects and jobs of format 1, in which a flash or a fade is one too."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import groupby
from operator import itemgetter
from typing import TypeVar

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import DISFlow, Flow
from isomer.media import Frame

_AnyFrame = TypeVar("_AnyFrame", bound=Frame)

_CUT_DISTANCE = 0.2  # Bhattacharyya distance between the color histograms of two frames above which there is a cut


def split_into_shots(frames: Iterable[_AnyFrame]) -> Iterator[tuple[int, _AnyFrame]]:
    """Yield each frame after the number of its shot; a new shot starts at every cut."""
    shot = 0
    previous = None
    for frame in frames:
        histogram = _compute_histogram(frame.image)
        if previous is not None and cv2.compareHist(previous, histogram, cv2.HISTCMP_BHATTACHARYYA) > _CUT_DISTANCE:
            shot += 1
        previous = histogram
        yield shot, frame


def _compute_histogram(image: NDArray[np.uint8]) -> NDArray[np.float32]:
    """Return the 8x8x8 color histogram of an RGB image [H, W, 3], computed on a thumbnail."""
    sampled = cv2.resize(image, (192, 192), interpolation=cv2.INTER_NEAREST)  # averaging all pixels takes far longer
    thumbnail = cv2.resize(sampled, (96, 96), interpolation=cv2.INTER_AREA)
    histogram = cv2.calcHist([thumbnail], [0, 1, 2], None, [8, 8, 8], [0, 256] * 3)
    return cv2.GaussianBlur(histogram.reshape(8, 64), (3, 3), 0).astype(np.float32, copy=False)


def add_backward_flow(frames: Iterable[_AnyFrame]) -> Iterator[tuple[_AnyFrame, Flow | None]]:
    """Yield each frame of a video with the flow to the frame before; None at the start of a shot."""
    dis = DISFlow("medium", short_side=256, refinements=0, stride=4)
    for _, shot in groupby(split_into_shots(frames), key=itemgetter(0)):
        previous = None
        for _, frame in shot:
            gray = dis.to_gray(frame.decoded)
            yield frame, None if previous is None else dis.estimate_gray(gray, previous)
            previous = gray
