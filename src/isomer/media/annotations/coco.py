"""COCO JSON, with an annotation per object and frame, and YouTube-VIS JSON, with one per object."""

import json
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import repeat
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer.media.annotations.document import OBJECT_LABEL, AnnotationWriter, json_array
from isomer.media.annotations.drawn_masks import (
    ID_ATTRIBUTE,
    Annotations,
    Segmentation,
    assign_object_ids,
    common_size,
    frame_names,
    parse_object_id,
    rectangle,
)
from isomer.media.annotations.polygons import mask_to_polygons
from isomer.media.frame import Source
from isomer.media.writing.frame_writer import as_text
from isomer.options.object_names import CATEGORY_IDS

_OTHER_CATEGORY = max(CATEGORY_IDS.values()) + 1


def read_coco(document: dict[str, Any]) -> Annotations:
    """Read COCO; frames are in the order of `images`.

    The attribute `ID_ATTRIBUTE` or else `track_id` identifies an object over time. Without both, all annotations belong
    to one object.
    """
    images = document["images"]
    objects: dict[Any, list[tuple[int, Segmentation]]] = {image["id"]: [] for image in images}
    tracks = sorted(_track_id(annotation) for annotation in document["annotations"] if not _stated_id(annotation))
    object_ids = assign_object_ids(tracks, taken=filter(None, map(_stated_id, document["annotations"])))
    ignored: Counter[str] = Counter()
    for annotation in document["annotations"]:
        attributes = annotation.get("attributes") or {}  # where CVAT stores the rotation of a box
        shape = annotation.get("segmentation") or _box(annotation.get("bbox"), float(attributes.get("rotation") or 0))
        shapes = objects[annotation["image_id"]]
        if shape is None:
            ignored["annotations without segmentation and bbox"] += 1
        else:
            shapes.append((_stated_id(annotation) or object_ids[_track_id(annotation)], shape))
    size = common_size((int(image["width"]), int(image["height"])) for image in images)
    names = frame_names(image["file_name"] for image in images)
    return Annotations(size, names, [objects[image["id"]] for image in images], ignored)


def _stated_id(annotation: dict[str, Any]) -> int:
    return parse_object_id((annotation.get("attributes") or {}).get(ID_ATTRIBUTE))


def _track_id(annotation: dict[str, Any]) -> int:
    attributes = annotation.get("attributes") or {}  # where CVAT stores it
    return int(annotation.get("track_id", attributes.get("track_id", 1)))


def _box(box: Sequence[float] | None, degrees: float = 0) -> Segmentation | None:
    """Return the shape of a box [left, top, width, height], or None if there is none."""
    if not box:
        return None
    left, top, width, height = map(float, box)
    return rectangle(left, top, width, height, degrees)


def read_youtube_vis(document: dict[str, Any]) -> Annotations:
    """Read YouTube-VIS of one video; a box stands for an object without a segmentation."""
    if len(document["videos"]) != 1:
        raise ValueError(f"it holds {len(document['videos'])} videos, not one")
    (video,) = document["videos"]
    names = frame_names(video["file_names"])
    objects: list[list[tuple[int, Segmentation]]] = [[] for _ in names]
    tracks = document["annotations"]
    object_ids = assign_object_ids(sorted(int(track["id"]) for track in tracks))
    for track in tracks:
        boxes = track.get("bboxes") or repeat(None, len(names))
        for shapes, segmentation, box in zip(objects, track["segmentations"], boxes, strict=True):
            if shape := segmentation or _box(box):
                shapes.append((object_ids[int(track["id"])], shape))
    return Annotations((int(video["width"]), int(video["height"])), names, objects)


def _write_head(source: Source) -> str:
    """Return the first entries of a document; without `info`, pycocotools cannot load results."""
    information = {"description": as_text(source.path.name)}
    return f'{{"info": {json.dumps(information)},\n"licenses": [],\n'


def _number_categories(labels: Sequence[str]) -> dict[str, int]:
    """Return the ID of each label: that of the COCO dataset for a name, and 1 if no object has one."""
    if labels == [OBJECT_LABEL]:
        return {OBJECT_LABEL: 1}
    return {label: CATEGORY_IDS.get(label, _OTHER_CATEGORY) for label in labels}


def _write_categories(categories: dict[str, int]) -> str:
    """Return the last entry of a document."""
    entries = [{"id": number, "name": label, "supercategory": OBJECT_LABEL} for label, number in categories.items()]
    return f'"categories": {json.dumps(entries)}}}\n'


def _image_file(record: dict[str, Any]) -> str:
    """Return the name of the image of a frame, from its record."""
    return as_text(f"{record['name']}.png")


class COCOWriter(AnnotationWriter):
    """Writes COCO JSON with compressed run lengths.

    `track_id` is the object ID, which is the same in all frames; CVAT's libraries read it from `attributes`.
    """

    def _parts(self) -> Iterator[str]:
        yield _write_head(self._source)
        yield '"images": '
        yield from json_array(self._images())
        yield ',\n"annotations": '
        yield from json_array(self._annotations())
        yield ",\n" + _write_categories(_number_categories(self._list_labels()))

    def _images(self) -> Iterator[dict[str, Any]]:
        width, height = self._source.size
        for image_id, record in enumerate(self._read_records(), start=1):
            yield {"id": image_id, "file_name": _image_file(record), "width": width, "height": height}

    def _annotations(self) -> Iterator[dict[str, Any]]:
        annotation_id, categories = 0, _number_categories(self._list_labels())
        for image_id, record in enumerate(self._read_records(), start=1):
            for object_id, entries in record["objects"].items():
                annotation_id += 1
                category, track = categories[self._label(int(object_id))], {"track_id": int(object_id)}
                identity = {"id": annotation_id, "image_id": image_id, "category_id": category, **track}
                yield {**identity, **entries, "iscrowd": 0, "attributes": track}


class PolygonWriter(COCOWriter):
    """Writes COCO JSON with polygons, which annotation tools can edit; outlines are within a pixel of the mask's."""

    def _segmentation(self, mask: NDArray[np.uint8]) -> Any:
        return [polygon.ravel().tolist() for polygon in mask_to_polygons(mask)]


class YouTubeVISWriter(AnnotationWriter):
    """Writes YouTube-VIS JSON with compressed run lengths."""

    def _parts(self) -> Iterator[str]:
        width, height = self._source.size
        size = {"width": width, "height": height}
        yield _write_head(self._source)
        yield '"videos": [' + json.dumps({"id": 1, **size, "length": self._frame_count})[:-1] + ', "file_names": '
        yield from json_array(_image_file(record) for record in self._read_records())
        yield '}],\n"annotations": '
        separator, categories = "[", _number_categories(self._list_labels())
        for object_id in sorted(self._object_ids):
            identity = {
                "id": object_id,
                "video_id": 1,
                "category_id": categories[self._label(object_id)],
                "iscrowd": 0,
                **size,
            }
            yield separator + "\n" + json.dumps(identity)[:-1]
            for plural, key in (("segmentations", "segmentation"), ("bboxes", "bbox"), ("areas", "area")):
                yield f', "{plural}": '
                objects = (record["objects"].get(str(object_id)) for record in self._read_records())
                yield from json_array(entries and entries[key] for entries in objects)
            yield "}"
            separator = ","
        yield f"{'[]' if separator == '[' else ']'},\n{_write_categories(categories)}"
