"""What is asked of a `Stream` for one video."""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

from isomer.masks import Window
from isomer.objects.tracking.named import Search

type SaveState = Callable[[int, Callable[[Path], None]], object]
"""Takes the position at which a run can go on, and a function that writes the tracker's state for that to a file."""


class MapTask(NamedTuple):
    """Which maps of a video are needed, and where to begin.

    Attributes:
        has_objects: Whether to draw all objects too, not only the main ones.
        has_flow: Whether to estimate the flow to the frame before.
        is_live: Whether each frame leaves at once, with the networks' newest result.
        first_position: Position of the first frame in the video, for a shard.
        search: What the detector has found, for the tracker.
        is_for_hiding: Whether the objects are to be hidden. The tracker keeps rather too much of them then, no guess
            of bars or a screen limits them, and a live map also has all that has changed since the networks read the
            frame. See `isomer.options.hiding`.
        start: Anchor at which a stopped run goes on, or 0. The earlier frames get no maps; see `resuming.py`.
        state_file: File with the tracker's state for that anchor.
        save_state: Stores the states for later anchors.
        pictures: `Frame.picture` of the first frames, if a stopped run has stored them.
    """

    has_objects: bool = False
    has_flow: bool = False
    is_live: bool = False
    first_position: int = 0
    search: Search = Search()
    is_for_hiding: bool = False
    start: int = 0
    state_file: Path | None = None
    save_state: SaveState | None = None
    pictures: Sequence[Window | None] = ()
