"""Votes: the main network's maps of the anchors, which say what the objects are."""

from collections.abc import Callable
from typing import NamedTuple

from isomer.flow.network_input import View
from isomer.flow.warp import resize_map
from isomer.masks import Probability, to_logits
from isomer.objects.main_object import keep_main_object
from isomer.tracking.close_up import place_window
from isomer.tracking.references import Reference
from isomer.tracking.rules import Rules


class Vote(NamedTuple):
    """The main network's map of a frame, of any size, and what adds the bystanders, of which it has only traces."""

    probability: Probability
    add_bystanders: Callable[[Probability], Probability]


type PrepareVote = Callable[[int, View], Callable[[], Vote]]
"""Reads the frame at a position, and returns what runs the main network on a view of it, which any thread may call."""


def read_vote(position: int, probability: Probability, shape: tuple[int, int], rules: Rules) -> Reference:
    """Return the main objects in a map of the main network."""
    main = resize_map(keep_main_object(probability), *shape)
    return Reference(position, place_window(main > rules.possible), to_logits(main), is_vote=True)
