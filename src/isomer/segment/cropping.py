"""Segment a part of each frame, and put the result back in its place."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

import numpy as np

from isomer.errors import ArgumentError
from isomer.flow import Flow
from isomer.flow.backward import BackwardFlow
from isomer.flow.warp import place_map, resize_map
from isomer.masks import Window
from isomer.media import Frame
from isomer.segment.key_frames import Prediction


@dataclass(frozen=True)
class CroppedFrame(Frame):
    """A part of a frame.

    Attributes:
        whole: The frame that it is a part of.
    """

    whole: Frame | None = field(default=None, repr=False)


def crop_frames(frames: Iterable[Frame], window: Window) -> Iterator[Frame]:
    """Yield a part of each frame.

    Raises:
        ArgumentError: The part is not inside the frame.
    """
    rows, columns = window
    for frame in frames:
        height, width = frame.image.shape[:2]
        if rows.stop > height or columns.stop > width:
            requested = f"{columns.start},{rows.start},{columns.stop - columns.start},{rows.stop - rows.start}"
            raise ArgumentError("crop", requested, f"must be inside the frame, which has {width}x{height} pixels")
        image = np.ascontiguousarray(frame.image[window])
        yield CroppedFrame(**{**vars(frame), "image": image, "whole": frame})
        del frame, image  # large frames fill the memory


def restore_prediction(prediction: Prediction, window: Window) -> Prediction:
    """Return the prediction of the whole frame from that of its part; the rest is certainly background."""
    whole = _whole_frame(prediction.frame)
    rows, columns = window
    part = resize_map(prediction.probability, rows.stop - rows.start, columns.stop - columns.start)
    return Prediction(whole, place_map(part, window, whole.image.shape[:2]), prediction.flow)


class WholeBackwardFlow(BackwardFlow):
    """Estimates the flow of whole frames from their parts."""

    def __call__(self, frame: Frame, starts_shot: bool) -> Flow | None:
        """Return the flow from the next frame to the one before; see `BackwardFlow`."""
        return super().__call__(_whole_frame(frame), starts_shot)


def _whole_frame(frame: Frame) -> Frame:
    assert isinstance(frame, CroppedFrame)
    assert frame.whole is not None
    return frame.whole
