"""Label Studio's JSON: a task per frame, with a region for each object."""

import os
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any
from urllib.parse import parse_qs, quote, unquote, urlsplit

import numpy as np
from numpy.typing import NDArray

from isomer.media.annotations.document import OBJECT_LABEL, AnnotationWriter, json_array
from isomer.media.annotations.drawn_masks import (
    Annotations,
    Segmentation,
    assign_object_ids,
    common_size,
    ellipse,
    frame_names,
    rectangle,
)
from isomer.media.annotations.rle import decode_brush, encode_brush, encode_rle

_NOT_SHAPES = frozenset(
    {"choices", "datetime", "labels", "number", "pairwise", "rating", "relation", "taxonomy", "textarea"}
)
"""Types of results that describe an image or a region, but are no region."""


def read_label_studio(tasks: Sequence[dict[str, Any]], max_pixels: int) -> Annotations:
    """Read an export of Label Studio, in its long form (JSON) or its short one (JSON-MIN).

    Each task has the regions of its first annotation or, without one, of its first prediction. An object ID is the
    number that its label is; other labels are numbered in the order in which they appear.
    """
    images: list[str] = []
    sizes: set[tuple[int, int]] = set()
    ignored: Counter[str] = Counter()
    shapes: list[list[tuple[str, Segmentation]]] = []
    absent: list[int] = []
    for task in tasks:
        images.append(_image_name(task.get("data", task)))
        shapes.append([])
        labels: dict[str, str] = {}  # by region: a label may have a result of its own
        regions = _regions(task)
        if regions is None:
            absent.append(len(images) - 1)
            continue
        for region in regions:
            labels.update({str(region.get("id")): label for label in _labels(region["value"])})
        for region in regions:
            if region.get("type") in _NOT_SHAPES:
                continue
            size = (int(region.get("original_width", 0)), int(region.get("original_height", 0)))
            segmentation = _read_shape(region["value"], size, max_pixels)
            if segmentation is None:
                ignored[str(region.get("type", "region"))] += 1
                continue
            sizes.add(size)
            label = next(iter(_labels(region["value"])), labels.get(str(region.get("id")), OBJECT_LABEL))
            shapes[-1].append((label, segmentation))
    if ignored and not sizes:
        raise ValueError(f"only {', '.join(ignored)}, which cannot be read as masks")
    if absent and not sizes:
        raise ValueError("only the IDs of predictions, and no submitted task")
    object_ids = assign_object_ids(label for frame in shapes for label, _ in frame)
    objects = [[(object_ids[label], segmentation) for label, segmentation in frame] for frame in shapes]
    names = frame_names(images)
    return Annotations(common_size(sizes), names, objects, ignored, [names[position] for position in absent])


def _regions(task: dict[str, Any]) -> list[dict[str, Any]] | None:
    """Return the regions of a task; None if it has only a prediction, of which exports hold no more than the ID."""
    if "data" in task:
        annotations, predictions = task.get("annotations", ()), task.get("predictions", ())
        submitted = [annotation for annotation in annotations if not annotation.get("was_cancelled")]
        copies = [annotation.get("prediction") for annotation in annotations]  # what a skipped task has shown
        entries = (entry for entry in (*submitted, *predictions, *copies) if isinstance(entry, dict) and entry)
        return next((entry["result"] for entry in entries), None if predictions else [])
    # The short form has the regions in an entry with the name of the labels, each without `value`.
    lists = (value for value in task.values() if isinstance(value, list) and value and isinstance(value[0], dict))
    return [{**region, "value": region} for value in lists for region in value if "original_width" in region]


def _image_name(data: dict[str, Any]) -> str:
    """Return the name of the image from its address, which may be that of a local file."""
    texts = [value for value in data.values() if isinstance(value, str)]
    address = urlsplit(data["image"] if isinstance(data.get("image"), str) else texts[0])
    return unquote(next(iter(parse_qs(address.query).get("d", ())), address.path))


def _labels(value: dict[str, Any]) -> list[str]:
    return [str(label) for key, labels in value.items() if key.endswith("labels") for label in labels]


def _read_shape(value: dict[str, Any], size: tuple[int, int], max_pixels: int) -> Segmentation | None:
    """Return a shape as COCO has it, or None if it has no area; lengths are in percent of the image."""
    width, height = size
    if "rle" in value:
        if not 0 < width * height <= max_pixels:
            raise ValueError(f"an image of {width} x {height}, which is not 1 to {max_pixels} pixels")
        return encode_rle(decode_brush(bytes(value["rle"]), (height, width)))
    if "points" in value:
        return [[side for x, y in value["points"] for side in (x * width / 100, y * height / 100)]]
    if not {"x", "y"} <= value.keys():
        return None
    x, y, rotation = value["x"] * width / 100, value["y"] * height / 100, float(value.get("rotation", 0))
    if "radiusX" in value:
        return ellipse(x, y, value["radiusX"] * width / 100, value["radiusY"] * height / 100, rotation)
    if "height" in value:
        return rectangle(x, y, value["width"] * width / 100, value["height"] * height / 100, rotation, pivot=(x, y))
    return None


class LabelStudioWriter(AnnotationWriter):
    """Writes tasks with a prediction: a brush mask for each object, whose label is the object ID."""

    def _describe(self, mask: NDArray[np.uint8]) -> dict[str, Any]:
        return {"format": "rle", "rle": list(encode_brush(mask))}

    def _parts(self) -> Iterator[str]:
        yield from json_array(self._tasks())
        yield "\n"

    def _tasks(self) -> Iterator[dict[str, Any]]:
        width, height = self._source.size
        folder = quote(os.fsencode(self._source.path.stem))
        common = {
            "type": "brushlabels",
            "from_name": OBJECT_LABEL,
            "to_name": "image",
            "original_width": width,
            "original_height": height,
            "image_rotation": 0,
        }
        for record in self._read_records():
            regions = [
                {"id": object_id, **common, "value": {**brush, "brushlabels": [object_id]}}
                for object_id, brush in record["objects"].items()
            ]
            image = f"/data/local-files/?d={folder}/{quote(os.fsencode(record['name']))}.png"
            yield {"data": {"image": image}, "predictions": [{"model_version": "isomer", "result": regions}]}
