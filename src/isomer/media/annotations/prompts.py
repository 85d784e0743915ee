"""Prompts for other segmenters and matting tools, as JSON: a box, points and a mask of each object."""

import json
from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.annotations.document import DocumentWriter, json_array
from isomer.media.annotations.rle import encode_rle
from isomer.media.frame import Frame, Pixels
from isomer.media.labels import LabelMap, object_ids
from isomer.media.writing.frame_writer import as_text

_VERSION = 1
_INTERVAL = 24  # frames from one with prompts of all objects to the next
_MAX_POINTS = 3  # maximum number of points on an object, and of those beside it
_MIN_REACH = 8.0  # pixels around a small object in which points beside it can be


class PromptWriter(DocumentWriter):
    """Writes a prompt of each object for the frame where it is most visible, and for every 24th frame.

    Images are uint8 [H, W, 2]: object IDs, and 255 times the probability.
    """

    _frame_count = 0

    def _open(self, resources: ExitStack) -> None:
        super()._open(resources)
        self._best: dict[int, tuple[float, int]] = {}  # by object ID: its highest score so far, and the frame

    def _write_image(self, frame: Frame, image: Pixels) -> None:
        labels, levels = image[..., 0], image[..., 1]
        is_due = self._frame_count % _INTERVAL == 0
        self._frame_count += 1
        for object_id in object_ids(labels):
            score = visibility_score(labels, levels, object_id)
            is_best = object_id not in self._best or score > self._best[object_id][0]
            if is_best:
                self._best[object_id] = score, frame.index
            if is_best or is_due:
                prompt = {
                    "object": object_id,
                    "frame": frame.index,
                    "name": as_text(frame.name),
                    "time": frame.time,
                    "clearness": score,
                    **create_prompt(labels, object_id),
                }
                self._add_record({"is_due": is_due, "prompt": prompt})

    def _prompts(self) -> Iterator[dict[str, Any]]:
        for record in self._read_records():
            prompt = record["prompt"]
            _, best_frame = self._best[prompt["object"]]
            if record["is_due"] or prompt["frame"] == best_frame:
                yield {**prompt, "is_clearest": prompt["frame"] == best_frame}

    def _parts(self) -> Iterator[str]:
        width, height = self._source.size
        name = as_text(self._source.path.name)
        video = {"name": name, "width": width, "height": height, "frames": self._frame_count}
        yield f'{{"format": "isomer-prompts", "version": {_VERSION},\n"video": {json.dumps(video)},\n"prompts": '
        yield from json_array(self._prompts())
        yield "}\n"


def create_prompt(labels: LabelMap, object_id: int) -> dict[str, Any]:
    """Describe an object of a label map for a segmenter.

    Returns:
        `box`: [left, top, right, bottom] in pixels; right and bottom are exclusive.
        `points`: [[x, y], ...] in pixels: first points on the object, then points near it, on no object.
        `point_labels`: 1 or 0 for each point, on or off the object.
        `mask`: `isomer.media.annotations.rle.RLE`.
    """
    mask = np.asarray(labels == object_id, np.uint8)
    x, y, width, height = cv2.boundingRect(mask)
    positive, depth = deepest_points(mask, _MAX_POINTS)
    is_near = _squared_distances(1 - mask) <= round(max(2 * depth, _MIN_REACH) ** 2)
    negative, _ = deepest_points(np.asarray(is_near & (labels == 0), np.uint8), _MAX_POINTS)
    return {
        "box": [x, y, x + width, y + height],
        "points": positive + negative,
        "point_labels": [1] * len(positive) + [0] * len(negative),
        "mask": encode_rle(mask),
    }


def visibility_score(labels: LabelMap, levels: NDArray[np.uint8], object_id: int) -> float:
    """Return the fraction of the frame that an object covers, times its mean probability; `levels` is 255 times that.

    The score is halved if the object touches the border of the frame, because it may continue outside.
    """
    mask = labels == object_id
    score = float(levels[mask].sum(dtype=np.int64)) / 255 / labels.size
    touches_border = any(edge.any() for edge in (mask[0], mask[-1], mask[:, 0], mask[:, -1]))
    return score / 2 if touches_border else score


def deepest_points(region: NDArray[np.uint8], count: int) -> tuple[list[list[int]], float]:
    """Choose points [x, y] deep inside a region and far from each other.

    Each is the pixel farthest from the border of the region and from the earlier points.

    Returns:
        Up to `count` points, and the distance of the first one from the border, in pixels.
    """
    x, y, width, height = cv2.boundingRect(region)
    remaining = np.pad(region[y : y + height, x : x + width], 1)
    points: list[list[int]] = []
    depth = 0.0
    while len(points) < count and remaining.any():
        squares = _squared_distances(remaining)
        row, column = (int(position) for position in np.unravel_index(np.argmax(squares), squares.shape))
        depth = depth or float(np.sqrt(squares[row, column]))
        points.append([x + column - 1, y + row - 1])
        remaining[row, column] = 0
    return points, depth


def _squared_distances(region: NDArray[np.uint8]) -> NDArray[np.int64]:
    """Return the squared distance of each pixel from the nearest 0, an integer: OpenCV's roots are not exact."""
    distances = cv2.distanceTransform(region, cv2.DIST_L2, cv2.DIST_MASK_PRECISE).astype(np.float64)
    return np.rint(distances**2).astype(np.int64)
