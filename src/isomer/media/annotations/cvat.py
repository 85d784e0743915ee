"""CVAT's XML: a track per object, with a shape for each frame in which it changes."""

import html
import math
import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any
from xml.etree.ElementTree import Element

import numpy as np
from numpy.typing import NDArray

from isomer.media.annotations.document import AnnotationWriter
from isomer.media.annotations.drawn_masks import (
    ID_ATTRIBUTE,
    Annotations,
    Segmentation,
    assign_object_ids,
    common_size,
    ellipse,
    frame_names,
    parse_object_id,
    rectangle,
)
from isomer.media.annotations.polygons import join_polygons, mask_to_polygons
from isomer.media.annotations.rle import encode_rle
from isomer.media.writing.frame_writer import as_text

_MAX_FRAMES = 1 << 20  # frames that a small file may ask for
_MAX_SHAPES = 1 << 24  # tracks times the frames in which they are visible
_NOT_XML = re.compile("[\x00-\x1f\ufffe\uffff]")  # characters that XML 1.0 cannot hold, even escaped
# A number from 0 to 255 in steps of 1, which is the same in a whole track. New tracks get 0, which stands for no ID.
_ID_DECLARATION = (
    f"<attribute><name>{ID_ATTRIBUTE}</name><mutable>False</mutable><input_type>number</input_type>"
    "<default_value>0</default_value><values>0\n255\n1</values></attribute>"
)


def read_cvat(root: Element) -> Annotations:
    """Read "CVAT for video 1.1" of a task or a job, or "CVAT for images 1.1".

    A shape stays until the next one of its track. The attribute `ID_ATTRIBUTE` gives its object. Without it,
    that is its track, and all shapes of images, which have no tracks, are one object.
    """
    if root.find("image") is not None:
        return _read_images(root)
    size = (int(_read_fact(root, "original_size/width")), int(_read_fact(root, "original_size/height")))
    tracks = list(root.iter("track"))
    if not tracks:
        raise ValueError("no tracks and no images")
    shapes_of = {track: sorted(track, key=_frame_number) for track in tracks}
    numbers = _frame_numbers(root, [_frame_number(shape) for shapes in shapes_of.values() for shape in shapes])
    object_ids = _identify_tracks(shapes_of, numbers)
    spans: list[tuple[slice, tuple[int, Segmentation]]] = []
    ignored: Counter[str] = Counter()
    for track, shapes in shapes_of.items():
        starts = [bisect_left(numbers, _frame_number(shape)) for shape in shapes]
        for shape, start, end in zip(shapes, starts, [*starts[1:], len(numbers)], strict=True):
            if shape.attrib.get("outside") == "1":
                continue
            segmentation = _read_shape(shape, size)
            if segmentation is None:
                ignored[shape.tag] += 1
                continue
            spans.append((slice(start, end), (object_ids[track], segmentation)))
    if sum(span.stop - span.start for span, _ in spans) > _MAX_SHAPES:
        raise ValueError(f"more than {_MAX_SHAPES} tracks times frames")
    objects: list[list[tuple[int, Segmentation]]] = [[] for _ in numbers]
    for span, obj in spans:
        for frame_objects in objects[span]:
            frame_objects.append(obj)
    return Annotations(size, [f"{number:05d}" for number in numbers], objects, ignored)


def _identify_tracks(shapes_of: dict[Element, list[Element]], numbers: range) -> dict[Element, int]:
    """Return the object ID of each track."""
    stated = {track: object_id for track in shapes_of if (object_id := _read_object_id(track))}
    track_ids = _read_track_ids({track: shapes for track, shapes in shapes_of.items() if track not in stated}, numbers)
    object_ids = assign_object_ids(sorted(track_ids.values()), taken=stated.values())
    return stated | {track: object_ids[track_id] for track, track_id in track_ids.items()}


def _read_object_id(element: Element) -> int:
    """Return the ID that a shape or the first shape of a track states; 0 if there is none."""
    return parse_object_id(element.findtext(f".//attribute[@name='{ID_ATTRIBUTE}']"))


def _read_track_ids(shapes_of: dict[Element, list[Element]], numbers: range) -> dict[Element, int]:
    """Return the ID of each track. CVAT exports each single shape as a track of one frame: these share one ID."""
    track_ids = {track: int(track.attrib["id"]) for track in shapes_of}
    singles: dict[Element, int] = {}
    for track, shapes in shapes_of.items():
        if shapes and all(shape.get("outside") == "1" for shape in shapes[1:]):
            start, end, *_ = *(bisect_left(numbers, _frame_number(shape)) for shape in shapes), len(numbers)
            if end - start == 1:
                singles[track] = start
    if len(set(singles.values())) < 3:  # so few may be objects that appear briefly
        return track_ids
    shared_id = 1 if len(singles) == len(track_ids) else min(track_ids[track] for track in singles)
    return track_ids | dict.fromkeys(singles, shared_id)


def _read_images(root: Element) -> Annotations:
    images = root.findall("image")
    size = common_size((int(image.attrib["width"]), int(image.attrib["height"])) for image in images)
    objects: list[list[tuple[int, Segmentation]]] = []
    ignored: Counter[str] = Counter()
    stated = {shape: _read_object_id(shape) for image in images for shape in image}
    other_id = assign_object_ids([1], taken=filter(None, stated.values()))[1]
    for image in images:
        shapes = {shape: _read_shape(shape, size) for shape in image if shape.tag != "tag"}
        objects.append([(stated[shape] or other_id, area) for shape, area in shapes.items() if area is not None])
        ignored.update(shape.tag for shape, segmentation in shapes.items() if segmentation is None)
    return Annotations(size, frame_names(image.attrib["name"] for image in images), objects, ignored)


def _read_fact(root: Element, name: str, default: str | None = None) -> str:
    """Return a fact about the task, which may be that of a project, or the job; some of a job stand beside it."""
    if len(tasks := root.findall("meta/project/tasks/task")) > 1:
        raise ValueError(f"it holds {len(tasks)} tasks, not one")
    parents = ("task/", "job/", "project/tasks/task/", "")
    texts = (root.findtext(f"meta/{parent}{name}") for parent in parents)
    text = next(filter(None, texts), default)
    if text is None:
        raise KeyError(name)
    return text


def _frame_number(shape: Element) -> int:
    number = int(shape.attrib["frame"])
    if number < 0:
        raise ValueError(f"frame {number}")
    return number


def _frame_numbers(root: Element, annotated: Sequence[int]) -> range:
    """Return the numbers of the frames, which are those of the video: 10, 15, 20 with start frame 10 and step 5."""
    count = int(_read_fact(root, "size"))
    if not 1 <= count <= _MAX_FRAMES:
        raise ValueError(f"{count} frames")
    start = int(_read_fact(root, "start_frame", "0"))
    stated_step = re.search(r"step\s*=\s*(\d+)", _read_fact(root, "frame_filter", ""))
    last = max(annotated, default=start)
    if last < start:  # numbered from the start frame
        return range(count)
    step = int(stated_step[1]) if stated_step else 1
    if not stated_step and last >= start + count:  # Isomer's files of a run with --stride once stated no step
        step = math.gcd(*(number - start for number in annotated))
    if step < 1 or last > start + count * step:  # a track may end right after the last frame
        raise ValueError(f"a shape in frame {last}, but only {count} frames")
    return range(start, start + count * step, step)


def _read_shape(shape: Element, size: tuple[int, int]) -> Segmentation | None:
    """Return a shape as COCO has it, or None if it has no area."""
    facts = shape.attrib
    rotation = float(facts.get("rotation", 0))
    if shape.tag == "polygon":
        corners = [[float(side) for side in corner.split(",")] for corner in facts["points"].split(";")]
        if not all(len(corner) == 2 and all(map(math.isfinite, corner)) for corner in corners):
            raise ValueError("a polygon with a corner that is no point")
        return [[side for corner in corners for side in corner]]
    if shape.tag == "box":
        left, top, right, bottom = (float(facts[name]) for name in ("xtl", "ytl", "xbr", "ybr"))
        return rectangle(left, top, right - left, bottom - top, rotation)
    if shape.tag == "ellipse":
        x, y, radius_x, radius_y = (float(facts[name]) for name in ("cx", "cy", "rx", "ry"))
        return ellipse(x, y, radius_x, radius_y, rotation)
    return _read_mask(facts, size) if shape.tag == "mask" else None


def _read_mask(facts: dict[str, str], size: tuple[int, int]) -> Segmentation:
    """Return a mask whose runs go along the rows of its box, first those of the background."""
    left, top, columns, rows = (int(facts[name]) for name in ("left", "top", "width", "height"))
    runs = [int(run) for run in facts["rle"].split(",")]
    width, height = size
    if min(left, top, columns, rows, *runs) < 0 or left + columns > width or top + rows > height:
        raise ValueError("a mask outside the frame")
    if sum(runs) != columns * rows:
        raise ValueError("a mask whose runs do not fill its box")
    mask = np.zeros((height, width), np.uint8)
    mask[top : top + rows, left : left + columns] = np.repeat(np.arange(len(runs)) % 2, runs).reshape(rows, columns)
    return encode_rle(mask)


class CVATWriter(AnnotationWriter):
    """Writes "CVAT for video 1.1" with a polygon per object and frame, whose parts are joined by cuts."""

    suffixes = (".xml",)

    def _describe(self, mask: NDArray[np.uint8]) -> dict[str, Any]:
        corners = join_polygons(mask_to_polygons(mask))
        return {"points": ";".join(f"{x:g},{y:g}" for x, y in corners.tolist())}

    def _parts(self) -> Iterator[str]:
        width, height = self._source.size
        yield '<?xml version="1.0" encoding="utf-8"?>\n<annotations>\n<version>1.1</version>\n<meta>\n<task>\n'
        name = html.escape(_NOT_XML.sub("?", as_text(self._source.path.name)), quote=False)
        yield f"<name>{name}</name>\n<size>{self._frame_count}</size>\n"
        yield f"<mode>interpolation</mode>\n{self._frame_range()}"
        label = f"<label><name>{{}}</name><type>polygon</type><attributes>{_ID_DECLARATION}</attributes></label>"
        yield f"<labels>{''.join(label.format(html.escape(text)) for text in self._list_labels())}</labels>\n"
        yield f"<original_size><width>{width}</width><height>{height}</height></original_size>\n</task>\n</meta>\n"
        for object_id in sorted(self._object_ids):
            yield f'<track id="{object_id}" label="{html.escape(self._label(object_id))}" source="file">\n'
            before = None
            for record in self._read_records():
                entries = record["objects"].get(str(object_id))
                if shown := entries or before:
                    yield (
                        f'<polygon frame="{record["index"]}" keyframe="1" outside="{int(not entries)}" occluded="0" '
                        f'points="{shown["points"]}" z_order="0">'
                        f'<attribute name="{ID_ATTRIBUTE}">{object_id}</attribute></polygon>\n'
                    )
                before = entries
            yield "</track>\n"
        yield "</annotations>\n"

    def _frame_range(self) -> str:
        """Return the entries that say which frames of the video the task has."""
        numbers = [record["index"] for record in self._read_records()]
        if not numbers:
            return ""
        step = numbers[1] - numbers[0] if len(numbers) > 1 else 1
        frame_filter = f"step={step}" if step > 1 else ""
        return (
            f"<start_frame>{numbers[0]}</start_frame>\n<stop_frame>{numbers[-1]}</stop_frame>\n"
            f"<frame_filter>{frame_filter}</frame_filter>\n"
        )
