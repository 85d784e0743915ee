"""Strokes of a brush, which become corrections with the whole mask of an object."""

from __future__ import annotations

from itertools import pairwise
from typing import Any

import cv2
import numpy as np

from isomer.errors import InputError
from isomer.flow.warp import resize_map
from isomer.masks import probability_from_uint8
from isomer.media.annotations.rle import encode_rle
from isomer.media.labels import extend_labels, resize_labels
from isomer.results import Results


def paint_stroke(correction: dict[str, Any], results: Results, position: int, size: tuple[int, int]) -> dict[str, Any]:
    """Replace the `brush` of a correction by the `mask` of the painted object; `size` is its (width, height).

    If the correction names no object, the stroke goes to the shown object nearest to most of it, or to a new one.
    """
    width, height = size
    brush, stroke = correction["brush"], np.zeros((height, width), np.uint8)
    points = [(round(x * (width - 1)), round(y * (height - 1))) for x, y in brush["points"]]
    for start, end in pairwise([points[0], *points]):
        cv2.line(stroke, start, end, 1, max(1, round(2 * brush["radius"] * height)))
    is_painted, is_erasing = stroke > 0, brush.get("erase", False)

    object_id, labels = correction.get("number"), results.labels[position]
    values = (results.maps if object_id else results.main_maps)[position]
    is_object = resize_map(probability_from_uint8(values), height, width) >= results.threshold
    owners = resize_labels(extend_labels(labels), (height, width)) * is_object
    candidates = (owners if is_erasing else extend_labels(owners))[is_painted]
    if object_id is None and candidates.any():
        object_id = int(np.bincount(candidates[candidates > 0]).argmax())
    if object_id is None and is_erasing:
        raise InputError("brush: touches no object; erase on one")

    mask = np.where(is_painted, not is_erasing, owners == object_id)
    others = {key: value for key, value in correction.items() if key != "brush"}
    return others | {"mask": dict(encode_rle(mask.view(np.uint8)))} | ({"number": object_id} if object_id else {})
