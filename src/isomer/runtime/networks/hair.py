"""Maps of hair and fur, which a tile of the edge network is too small to tell from cloth.

One linear layer reads them from features that are computed anyway: those of SAM 2, or without the tracker of DINOv2.
"""

from functools import cache

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Probability, to_probability
from isomer.weights import NETWORKS

UNKNOWN_HAIR = 128
"""Value of a map of hair, times 255, where nothing is known."""

_POWER = 1.5  # lowers doubtful answers, which are mostly bare skin or dark cloth
_REACH = 1.0  # cells over which the object's answer spreads beyond its outline
_NEAR = np.ones((11, 11), np.uint8)  # pixels of a map of hair around an object, for which its answer holds
_OFFSET, _HAIR_OFFSET = 0.4, 1.2  # logit that is added to a finished map, and what hair adds to that


def read_hair(network: str, features: NDArray[np.float32]) -> Probability:
    """Return the probability of hair in each cell of a network's features; it means nothing away from an object."""
    layer = _load_layer(network)
    return to_probability(features @ layer[:-1] + layer[-1])


def find_hair_in_frame(features: NDArray[np.float32], objects: Probability) -> Probability:
    """Return the map of hair of a frame, given its features of DINOv2 and the map of its objects."""
    cells = cv2.resize(read_hair("dinov2", features), None, fx=2, fy=2)
    inside = cv2.resize(objects, cells.shape[::-1], interpolation=cv2.INTER_AREA)
    return forget_far_hair(widen_hair(cells, inside), inside)


def widen_hair(cells: cv2.typing.MatLike, inside: cv2.typing.MatLike) -> Probability:
    """Return a result of `read_hair` that holds beside the objects too, given the part of each cell that they have."""
    return np.asarray(cv2.dilate(spread_hair(cells * inside, inside), np.ones((3, 3), np.uint8)) ** _POWER, np.float32)


def spread_hair(hair: cv2.typing.MatLike, inside: cv2.typing.MatLike) -> Probability:
    """Return the share of hair in the object around each cell, given the part of each cell that they have.

    So a cell of the background gets the answer of the object beside it, whose strands it may show.
    """
    total, weight = (cv2.GaussianBlur(values, (0, 0), _REACH) for values in (hair, inside))
    return np.asarray(total / (weight + 1e-3), np.float32)


def forget_far_hair(hair: cv2.typing.MatLike, objects: cv2.typing.MatLike) -> Probability:
    """Return a map of hair that is unknown far from its objects, where a user may select others."""
    unknown, is_near = np.float32(UNKNOWN_HAIR / 255), cv2.dilate((objects > 0.1).astype(np.float32), _NEAR)
    return np.asarray(unknown + cv2.blur(is_near, (3, 3)) * (hair - unknown), np.float32)


def widen_map(probability: Probability, hair: Probability | None) -> Probability:
    """Return a finished map for the edge network. The outlines of the other networks run inside hair, fur and blur."""
    hair = np.full((1, 1), UNKNOWN_HAIR / 255, np.float32) if hair is None else hair
    raised = opencv.resize(np.exp(_OFFSET + _HAIR_OFFSET * hair), probability.shape[::-1])
    raised *= probability
    total = raised + 1
    total -= probability
    raised /= total
    return raised


@cache
def _load_layer(network: str) -> NDArray[np.float32]:
    return np.asarray(np.load(str(NETWORKS[network].locate("hair.npy"))), np.float32)
