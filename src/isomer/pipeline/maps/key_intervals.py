"""Key frames, on which the network runs, with the intermediate frames before them."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.correspondence import Correspondence, KeyFrameInterval, KeyFrameMatcher
from isomer.flow.network_input import NetworkInput, PreparedFrame
from isomer.masks import Probability
from isomer.media import Frame


class KeyFrame(NamedTuple):
    """A key frame.

    Attributes:
        frame: The frame.
        network_input: Input of the network.
        interval: Intermediate frames since the key frame before; None at the start of a shot.
        distance: Number of frames since the key frame before.
        starts_shot: Whether it is the first frame of a shot.
        is_anchor: Whether the memory starts anew here, see `isomer.flow.ANCHOR_INTERVAL`.
        to_next: Correspondence to the next key frame of the shot, once `add_next` has waited for that.
        hair: Its coarse map of hair and fur, once the network has run; None if the model does not tell.
    """

    frame: Frame
    network_input: NetworkInput
    interval: KeyFrameInterval | None
    distance: int
    starts_shot: bool
    is_anchor: bool
    to_next: Correspondence | None = None
    hair: Probability | None = None


def group_by_key_frame(frames: Iterable[PreparedFrame], matcher: KeyFrameMatcher | None) -> Iterator[KeyFrame]:
    """Yield the key frames of a video, each with the intermediate frames before it.

    Args:
        frames: Frames of the video.
        matcher: Matches key frames and the frames between them; None if neither smoothing nor interpolation needs it.
    """
    between: list[Frame] = []
    for position, (frame, is_key, starts_shot, network_input) in enumerate(frames):
        if is_key:
            assert network_input is not None
            interval = matcher(between, frame, starts_shot) if matcher else None
            is_anchor = position % ANCHOR_INTERVAL == 0
            yield KeyFrame(frame, network_input, interval, len(between) + 1, starts_shot, is_anchor)
            between = []
        else:
            between.append(frame)
