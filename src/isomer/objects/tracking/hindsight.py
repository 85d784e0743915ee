"""Later key frames decide about the parts that SAM 2 is unsure of.

Otherwise a part appears only when SAM 2 has made up its mind, although it was there all along.
"""

from collections.abc import Mapping, Sequence
from itertools import pairwise, takewhile

import numpy as np

from isomer.flow.frame_window import FrameWindow
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Logits
from isomer.objects.tracking.close_up import MAX_SAY

_LATER_KEYS = 4  # number of later key frames that have a say in one
_WEIGHT = 3  # of a later key frame, as a multiple of that of an earlier one, which SAM 2 has in its memory already


class Hindsight:
    """Revises the logits of objects, where the flow shows the same picture in later key frames.

    Args:
        frames: The frames of the shot.
        inertia: Weight of an object's last logits in its next ones.
        only_adds: Whether no pixel may be taken from an object, because it is to be hidden.
    """

    def __init__(self, frames: FrameWindow, inertia: np.float32, only_adds: bool) -> None:
        self._frames, self._weight, self._only_adds = frames, _WEIGHT * inertia, only_adds

    def revise(self, logits: Mapping[int, Logits], keys: Sequence[int]) -> Logits:
        """Return an object's logits in the first of some key frames, given its logits by position."""
        visible = list(takewhile(logits.__contains__, keys[: _LATER_KEYS + 1]))
        own, joint = logits[visible[0]], logits[visible[-1]]
        for later, position in pairwise(reversed(visible)):
            flow, confidence, _ = self._frames.link(position, later)
            weight = self._weight * resize_map(confidence, *own.shape)
            joint = logits[position] + weight * carry_map(joint, flow).clip(-MAX_SAY, MAX_SAY)
        # The surer of both counts. If logits of the right sign just stayed, the old outline would show as a thin line.
        revised = np.where(joint > 0, np.maximum(own, joint / 2), np.minimum(own, joint / 2))
        return np.asarray(np.maximum(own, revised) if self._only_adds else revised, np.float32)
