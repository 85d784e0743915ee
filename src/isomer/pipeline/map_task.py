"""What is asked of a `Stream` for one video."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from isomer.flow.shot import Shot
from isomer.masks import Window
from isomer.objects.detection.choice import Choice
from isomer.storage.notes import Notes
from isomer.tracking.prompts import Search


class MapTask(NamedTuple):
    """Which maps of a video are needed, and where to begin.

    Attributes:
        has_objects: Whether to draw all objects too, not only the main ones.
        has_flow: Whether to estimate the flow to the frame before.
        is_live: Whether each frame leaves at once, with the networks' newest result.
        search: The prompts for the tracker.
        choose_objects: Returns the `choices` of that search, given the shots. The video is then read several times.
        is_for_hiding: Whether the objects are to be hidden. The tracker keeps rather too much of them then, no guess
            of bars or a screen limits them, and a live map also has all that has changed since the networks read the
            frame. See `isomer.options.hiding`.
        start: Position of the first frame that gets a map, a multiple of `ANCHOR_INTERVAL`: for a shard, or after a
            stopped run. The maps are those of a run on all frames.
        first_position: Position of the first frame that the stream gets. The tracker gets all frames.
        pictures: `Frame.picture` of the first of these frames, if a stopped run has stored them.
        notes: What earlier runs have left, and where this one leaves its own.
    """

    has_objects: bool = False
    has_flow: bool = False
    is_live: bool = False
    search: Search = Search()
    choose_objects: Callable[[Sequence[Shot]], Sequence[Choice]] | None = None
    is_for_hiding: bool = False
    start: int = 0
    first_position: int = 0
    pictures: Sequence[Window | None] = ()
    notes: Notes = Notes()
