"""Key frames, on which the network runs, with the intermediate frames before them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import ANCHOR_INTERVAL, Flow
from isomer.flow.backward import BackwardFlow
from isomer.flow.correspondence import Correspondence, KeyFrameInterval, KeyFrameMatcher
from isomer.masks import Probability
from isomer.media import Frame, LabelMap
from isomer.segment.network_input import NetworkInput, PreparedFrame
from isomer.spool import probability_from_uint8


class KeyFrame(NamedTuple):
    """A key frame.

    Attributes:
        frame: The frame.
        network_input: Input of the network; None where the probability map is known.
        interval: Intermediate frames since the key frame before; None at the start of a shot.
        flows: Flow to the frame before, of each intermediate frame and of the key frame.
        to_next: Correspondence to the next key frame of the shot, once `add_next` has waited for that.
        is_anchor: Whether the memory starts anew here, see `isomer.flow.ANCHOR_INTERVAL`.
    """

    frame: Frame
    network_input: NetworkInput | None
    interval: KeyFrameInterval | None
    flows: list[Flow | None]
    to_next: Correspondence | None = None
    is_anchor: bool = False


class Prediction(NamedTuple):
    """Probability map of a frame.

    Attributes:
        frame: The frame.
        probability: Probability map, float32 [h, w] in [0, 1], of any size.
        flow: Flow to the frame before, float32 [h, w, 2]; None at the start of a shot or if it was not requested.
    """

    frame: Frame
    probability: Probability
    flow: Flow | None


class FrameMaps(NamedTuple):
    """Probability maps of a frame times 255, uint8 [h, w] of any size. All outputs are made of these 8 bits.

    Attributes:
        frame: The frame.
        values: Map of all objects, if bystanders were requested; otherwise `main_values`.
        main_values: Map without bystanders.
        flow: Flow to the frame before, float32 [h, w, 2]; None at the start of a shot or if it was not requested.
        owners: ID of the most likely object at every pixel, uint8 [h, w] of `tracking_size`. Only the tracker sets it,
            if bystanders were requested; without it, objects get their IDs from the regions of the map and the flow.
        starts_shot: Whether the frame is the first of a shot; only the tracker sets it.
        names: Names that the detector has given to objects so far, by ID.
    """

    frame: Frame
    values: NDArray[np.uint8]
    main_values: NDArray[np.uint8]
    flow: Flow | None
    owners: LabelMap | None = None
    starts_shot: bool = False
    names: Mapping[int, str] = {}

    def to_labels(self, threshold: float) -> LabelMap:
        """Return the label map of a frame that has `owners`, at their size."""
        assert self.owners is not None
        values = cv2.resize(self.values, self.owners.shape[::-1], interpolation=cv2.INTER_AREA)
        return np.asarray(self.owners * (values >= 255 * threshold), np.uint8)

    def to_prediction(self) -> Prediction:
        """Return `values` as probabilities."""
        return Prediction(self.frame, probability_from_uint8(self.values), self.flow)


def group_by_key_frame(
    frames: Iterable[PreparedFrame], matcher: KeyFrameMatcher | None, backward_flow: BackwardFlow | None
) -> Iterator[KeyFrame]:
    """Yield the key frames of a video, each with the intermediate frames before it.

    Args:
        frames: Frames of the video.
        matcher: Matches key frames and the frames between them; None if neither smoothing nor interpolation needs it.
        backward_flow: Estimates `KeyFrame.flows`; None if they are not needed.
    """
    between: list[Frame] = []
    flows: list[Flow | None] = []
    for position, (frame, is_key, starts_shot, network_input) in enumerate(frames):
        flows.append(backward_flow(frame, starts_shot) if backward_flow else None)
        if is_key:
            interval = matcher(between, frame, starts_shot) if matcher else None
            yield KeyFrame(frame, network_input, interval, flows, is_anchor=position % ANCHOR_INTERVAL == 0)
            between, flows = [], []
        else:
            between.append(frame)
