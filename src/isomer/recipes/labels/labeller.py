"""The masks of a picture or a clip, from DETR's boxes, SAM 2 and the corrections of a review."""

from collections.abc import Sequence
from typing import NamedTuple

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.masks import Logits, Mask, iou, label_mask
from isomer.media.images.resize import resize_image
from isomer.objects.geometry import Box, Point, box_around, cell_at, coverage, draw_box, draw_points
from isomer.recipes.labels import subject
from isomer.recipes.labels.review import ANEW, CLOSE, Amendment, parse_correction
from isomer.recipes.labels.subject import DetectedThing
from isomer.recipes.labels.teacher import Teacher
from isomer.runtime.networks.detector import Detector
from isomer.runtime.networks.dinov2 import Dinov2
from isomer.tracking.close_up import CERTAIN, Candidate, CloseUp, place_window

KEPT = "kept"
"""The verdict on a file that has masks."""
MAX_STEP = 4
"""Frames that are stored after one with a mask, for its flow."""
# A network is compiled for each size of its input, which takes longer than to label a picture.
_SIZES = (640, 352), (544, 384), (448, 448), (384, 544)
_MIN_QUALITY, _MIN_STABILITY = 0.6, 0.6
_SPECK = 0.002  # fraction of a mask's area below which a hole or a loose region is noise
_SEAM = 1.5  # logits by which two things that touch are widened toward each other


class Label(NamedTuple):
    """The result for a clip or a picture."""

    masks: dict[int, Mask]  # by frame index, the middle frame first; none if the file is rejected
    things: Sequence[str] = ()  # names of what the masks show, the most important first
    verdict: str = KEPT  # or why it is rejected


class Labeller:
    """The networks that label."""

    def __init__(self, teacher: Teacher) -> None:
        self._detect, self._sam, self._dinov2 = Detector(), teacher, Dinov2()

    def __call__(self, kind: str, images: Sequence[Image], review: Sequence[str] = ()) -> Label:
        """Label a picture, or the middle frame of a clip and those of its ends that are stable."""
        middle, shape = max(len(images) - 2, 0) // 2, (images[0].shape[0], images[0].shape[1])
        ends = sorted({0, max(len(images) - MAX_STEP, 0)} - {middle})
        if kind == "none":
            return Label(dict.fromkeys([middle, *ends], np.zeros(shape, bool)))
        main, companions = self._find(kind, images[middle])
        corrections = [parse_correction(text) for text in review if text not in (ANEW, CLOSE)]
        if not main and not corrections:
            return Label({}, verdict="nothing found")
        window = _place_window([*main, *companions], corrections, shape)
        close_up = CloseUp(self._sam, images[middle], window, shape, self._sam.side)
        names, logits = [thing.name for thing in main], np.full(shape, -CERTAIN)
        if main and ANEW not in review:
            outlines = [_outline(close_up, box_around(thing.area)) for thing in main]
            if not review and (verdict := _judge(outlines)) != KEPT:
                return Label({}, names, verdict)
            for outline in outlines:
                logits = join(logits, outline.logits)
            for thing in companions:
                outline = _outline(close_up, box_around(thing.area))
                if subject.belongs(thing.name, outline.mask, logits > 0):
                    names, logits = [*names, thing.name], join(logits, outline.logits)
        for is_added, box, points in corrections:
            outline = _outline(close_up, box, points) if box else _outline_point(close_up, points[0])
            logits = join(logits, outline.logits) if is_added else np.minimum(logits, -outline.logits - _SEAM)
        mask = remove_specks(close_holes(logits > 0) if CLOSE in review else logits > 0)
        if not 0.004 < mask.mean() < 0.9:
            return Label({}, names, "too small or too large")
        masks, memories = {middle: mask}, [close_up.memorize(logits)] if ends else []
        for index in ends:
            close_up = CloseUp(self._sam, images[index], window, shape, self._sam.side)
            proposal = close_up.find(memories)
            if proposal and proposal.quality > 0.75 and not close_up.cuts_off(tracked := proposal.logits > 0):
                masks |= {index: remove_specks(tracked)} if 0.75 < tracked.sum() / mask.sum() < 1.33 else {}
        return Label(masks, names)

    def _find(self, kind: str, image: Image) -> tuple[list[DetectedThing], list[DetectedThing]]:
        """Return the main things of an image, and those that may belong to them."""
        shape = image.shape[0], image.shape[1]
        size = min(_SIZES, key=lambda size: abs(np.log(size[0] * shape[0] / (size[1] * shape[1]))))
        overview, salient = resize_image(image, size), np.zeros(shape, bool)
        if kind not in subject.CLASSES:
            salient = cv2.resize(subject.measure_salience(self._dinov2, overview), shape[::-1]) > 0.5
        things = [DetectedThing(each.name, each.score, draw_box(each.box, shape)) for each in self._detect(overview)]
        main = subject.find_things(kind, things, salient)
        return main, subject.find_companions(main, things)


def join(logits: Logits, other: Logits) -> Logits:
    """Return the logits of two things together, without the thin gap that SAM 2 leaves where they touch."""
    reach = np.ones((3, 3), np.uint8)
    is_seam = (cv2.dilate(logits, reach) > -_SEAM) & (cv2.dilate(other, reach) > -_SEAM)
    return np.asarray(np.maximum(logits, other) + 2 * _SEAM * is_seam, np.float32)


def close_holes(mask: Mask) -> Mask:
    """Return a mask without holes and narrow gaps. The lower border closes a hole too, as it cuts off a body."""
    disk = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (max(mask.shape) // 80 * 2 + 1,) * 2)
    outside = np.pad(
        cv2.morphologyEx(mask.view(np.uint8), cv2.MORPH_CLOSE, disk) == 0, ((1, 0), (1, 1)), constant_values=1
    )
    regions = label_mask(outside, connectivity=4)[1]
    return np.asarray(regions != regions[0, 0])[1:, 1:-1]


def remove_specks(mask: Mask) -> Mask:
    """Return a mask without its tiny holes and its tiny loose regions."""
    limit = _SPECK * np.count_nonzero(mask)
    for _ in range(2):  # the regions of the background, then those of the object
        _, regions, statistics, _ = cv2.connectedComponentsWithStats((~mask).view(np.uint8), connectivity=4)
        mask = ~mask & (statistics[:, cv2.CC_STAT_AREA] >= limit)[np.asarray(regions, np.int32)]
    return mask


def _place_window(things: Sequence[DetectedThing], corrections: Sequence[Amendment], shape: tuple[int, int]) -> Box:
    """Return the window of the things, whose features are stored, unless a correction adds something outside it."""
    areas = [np.zeros(shape, bool), *(thing.area for thing in things)]
    added = [draw_box(box, shape) if box else draw_points(at, shape) for is_added, box, at in corrections if is_added]
    window = place_window(np.any(areas, 0))
    is_inside = all(coverage(draw_box(window, shape), area) > 0.95 for area in added)
    return window if is_inside else place_window(np.any(areas + added, 0))


def _outline(close_up: CloseUp, box: Box, points: Sequence[Point] = ()) -> Candidate:
    """Return the one of SAM 2's masks for a box that fills it best."""
    x, y, width, height = box
    candidates = close_up.decode(points, box=box)
    if width * height > 0.45 and not points:  # for a large box alone, SAM 2 often returns the background
        candidates += close_up.decode([(x + width / 2, y + 0.6 * height)], box=box)
    shape = candidates[0].logits.shape
    area, middle = draw_box(box, shape), draw_box((x + 0.3 * width, y + 0.3 * height, 0.4 * width, 0.5 * height), shape)

    def rate(candidate: Candidate) -> float:
        fit = iou(draw_box(box_around(candidate.mask), shape), area)
        return candidate.quality * candidate.stability * fit * (0.6 + 0.4 * coverage(candidate.mask, middle))

    return max(candidates, key=rate)


def _outline_point(close_up: CloseUp, point: Point) -> Candidate:
    """Return the best of SAM 2's masks for a point, unless it is a large part of the picture."""

    def rate(candidate: Candidate) -> float:
        is_fit = candidate.mask[cell_at(point, candidate.mask.shape)] and candidate.mask.mean() < 0.2
        return candidate.quality * candidate.stability + bool(is_fit)

    return max(close_up.decode([point])[1:], key=rate)


def _judge(outlines: Sequence[Candidate]) -> str:
    """Return why the outlines of the main things are clearly poor, or `KEPT`."""
    areas = [np.count_nonzero(outline.mask) + 1 for outline in outlines]
    if np.average([outline.quality for outline in outlines], weights=areas) < _MIN_QUALITY:
        return "low quality"
    return "unstable" if np.average([each.stability for each in outlines], weights=areas) < _MIN_STABILITY else KEPT
