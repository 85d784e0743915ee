"""What a correction means in its own frame: which pixels change, and how."""

from dataclasses import dataclass
from enum import StrEnum
from typing import Any

import numpy as np

from isomer.masks import Mask
from isomer.media.annotations.rle import decode_rle, encode_rle


class Change(StrEnum):
    """What happens to the pixels of a target."""

    ADD = "add"
    REMOVE = "remove"
    SELECT = "select"  # they get the ID, and nothing else has it
    TAKE = "take"  # they are added, and get the ID even if another object has them
    REPLACE = "replace"  # they are added, and the other pixels of the object are removed


@dataclass(frozen=True, eq=False)
class Target:
    """A flaw or an object in one frame.

    Attributes:
        position: Position of the frame.
        mask: Its pixels, of the shot's `map_shape`.
        change: What happens to them.
        object_id: The ID that added or selected pixels get. Of removed ones, the only object that loses any; 0 for all.
        is_whole: Whether it is a whole object, which lasts through the shot, and not a flaw that may end.
        rest_id: ID for the pixels that had the ID of a selected object, and are not on it.
    """

    position: int
    mask: Mask
    change: Change
    object_id: int = 0
    is_whole: bool = False
    rest_id: int = 0

    def to_dict(self) -> dict[str, Any]:
        """Return the target as JSON, with the mask as run lengths."""
        return vars(self) | {"mask": encode_rle(self.mask.astype(np.uint8)), "change": self.change.value}

    @classmethod
    def from_dict(cls, content: dict[str, Any]) -> Target:
        """Create a target from the JSON of `to_dict`."""
        decoded: dict[str, Any] = {"mask": decode_rle(**content["mask"]) > 0, "change": Change(content["change"])}
        return cls(**content | decoded)
