"""Go on in the middle of a video without the tracker, with exactly the maps of a run that was never stopped.

Every stage has a bounded memory, so it only has to read some earlier frames again.
"""

from collections.abc import Iterator
from itertools import islice

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.network_input import PreparedFrame
from isomer.masks import Probability
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.maps.key_intervals import KeyFrame

WARM_UP = 2 * ANCHOR_INTERVAL
"""Frames that the stream has to read before the one at which it goes on."""


def skip_to_anchor_before(frames: Iterator[PreparedFrame], task: MapTask) -> Iterator[PreparedFrame]:
    """Return the frames of a run without the tracker from one anchor before its start; no average reaches further."""
    return islice(frames, task.start - ANCHOR_INTERVAL - task.first_position, None)


def skip_to_second_anchor(keys: Iterator[tuple[KeyFrame, Probability]]) -> Iterator[tuple[KeyFrame, Probability]]:
    """Yield the key frames of a run without the tracker from their second anchor on, without the frames before it."""
    for key, probability in islice(keys, 1, None):
        if key.is_anchor:
            yield key._replace(distance=1), probability
            break
    yield from keys
