"""Optical flow from each frame of a video to the frame before, along which objects are tracked."""

from collections.abc import Iterable, Iterator
from itertools import groupby
from operator import itemgetter

import numpy as np
from numpy.typing import NDArray

from isomer.flow.cuts import split_into_shots
from isomer.flow.dis import DISFlow
from isomer.flow.estimator import Flow
from isomer.media import Frame


class BackwardFlow:
    """Estimates the flow to the frame before.

    It is coarser than the flow that the network gets, takes half the time, and tracks objects as well.
    """

    def __init__(self) -> None:
        self._dis = DISFlow(refinements=0, stride=4)
        self._previous: NDArray[np.uint8] | None = None

    def __call__(self, frame: Frame, starts_shot: bool) -> Flow | None:
        """Return the flow from the next frame to the one before, float32 [h, w, 2]; None at the start of a shot."""
        previous, self._previous = self._previous, self._dis.to_gray(frame.decoded)
        return None if previous is None or starts_shot else self._dis.estimate_gray(self._previous, previous)


def add_backward_flow[AnyFrame: Frame](frames: Iterable[AnyFrame]) -> Iterator[tuple[AnyFrame, Flow | None]]:
    """Yield each frame of a video with the flow to the frame before; None at the start of a shot."""
    estimate = BackwardFlow()
    for _, shot in groupby(split_into_shots(frames), key=itemgetter(0)):
        for position, (*_, frame) in enumerate(shot):
            yield frame, estimate(frame, starts_shot=position == 0)
