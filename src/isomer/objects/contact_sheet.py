"""A contact sheet of the objects of a video: a thumbnail, the ID and a bar of the times of each."""

from collections.abc import Iterable, Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media import Frame
from isomer.media.drawing.overlay import draw_rgb, tint_objects
from isomer.media.images.files import DAVIS_PALETTE
from isomer.objects.tracked_object import TrackedObject
from isomer.objects.video_objects import VideoObjects, upsample_labels

_WIDTH = 960
_THUMBNAIL_WIDTH, _THUMBNAIL_HEIGHT = 240, 144
_GAP = 12  # sizes in pixels
_MARGIN = 0.15  # margin around the bounding box of an object, as a fraction of the longer side
_WHITE, _DARK_GRAY, _LIGHT_GRAY = (255, 255, 255), (40, 40, 40), (225, 225, 225)


def contact_sheet(objects: VideoObjects, frames: Iterable[Frame]) -> NDArray[np.uint8]:
    """Return a contact sheet, uint8 RGB [H, W, 3], with one row per object; their best frames are enough."""
    images = thumbnails(objects, frames)
    last_index = objects.frame_times[-1].index if objects.frame_times else 0
    rows = [_draw_row(obj, images[obj.id], last_index) for obj in objects.objects]
    return np.concatenate(rows or [draw_text_row("no object found")])


def thumbnails(objects: VideoObjects, frames: Iterable[Frame]) -> dict[int, NDArray[np.uint8]]:
    """Return a thumbnail of each object in its best frame, uint8 RGB [144, 240, 3], by object ID.

    The arguments are those of `contact_sheet`.
    """
    position_by_index = {frame.index: position for position, frame in enumerate(objects.frame_times)}
    return {
        obj.id: _draw_thumbnail(frame, objects.labels[position_by_index[frame.index]], obj)
        for frame in frames
        for obj in objects.objects
        if obj.best_frame == frame.index
    }


def _draw_thumbnail(frame: Frame, labels: NDArray[np.uint8], obj: TrackedObject) -> NDArray[np.uint8]:
    """Crop a frame to a tinted object and fit it into a thumbnail."""
    height, width = frame.image.shape[:2]
    x, y, box_width, box_height = obj.box
    margin = _MARGIN * max(box_width, box_height)
    left, right = (int(np.clip(edge, 0, 1) * width) for edge in (x - margin, x + box_width + margin))
    top, bottom = (int(np.clip(edge, 0, 1) * height) for edge in (y - margin, y + box_height + margin))
    frame_labels = upsample_labels(labels, np.ones((height, width), bool))
    object_labels = np.where(frame_labels == obj.id, frame_labels, 0).astype(np.uint8)
    overlay = draw_rgb(frame.image, tint_objects(object_labels))
    cropped = overlay[top : max(bottom, top + 1), left : max(right, left + 1)]
    scale = min(_THUMBNAIL_WIDTH / cropped.shape[1], _THUMBNAIL_HEIGHT / cropped.shape[0])
    size = max(1, round(cropped.shape[1] * scale)), max(1, round(cropped.shape[0] * scale))
    resized = cv2.resize(cropped, size, interpolation=cv2.INTER_AREA if scale < 1 else cv2.INTER_LINEAR)
    thumbnail = np.full((_THUMBNAIL_HEIGHT, _THUMBNAIL_WIDTH, 3), _LIGHT_GRAY, np.uint8)
    top, left = (_THUMBNAIL_HEIGHT - size[1]) // 2, (_THUMBNAIL_WIDTH - size[0]) // 2
    thumbnail[top : top + size[1], left : left + size[0]] = resized
    return thumbnail


def _draw_row(obj: TrackedObject, thumbnail: NDArray[np.uint8], last_index: int) -> NDArray[np.uint8]:
    row = np.full((_THUMBNAIL_HEIGHT + 2 * _GAP, _WIDTH, 3), _WHITE, np.uint8)
    row[_GAP : _GAP + _THUMBNAIL_HEIGHT, _GAP : _GAP + _THUMBNAIL_WIDTH] = thumbnail
    left, right = _THUMBNAIL_WIDTH + 3 * _GAP, _WIDTH - 2 * _GAP
    write_text(row, obj.title, (left, _GAP + 40), 1.3)
    details = f"{obj.start:.1f} s to {obj.end:.1f} s, {obj.frames} frames, {100 * obj.area:.1f} % of the frame"
    write_text(row, details, (left, _GAP + 76), 0.55)
    top, bottom = _GAP + 100, _GAP + 120
    cv2.rectangle(row, (left, top), (right, bottom), _LIGHT_GRAY, -1)
    for first, last in obj.spans:
        start, end = (left + round((right - left) * index / (last_index + 1)) for index in (first, last + 1))
        cv2.rectangle(row, (start, top), (max(end - 1, start), bottom), DAVIS_PALETTE[obj.id].tolist(), -1)
    return row


def draw_text_row(text: str) -> NDArray[np.uint8]:
    """Return a sheet that has only a text."""
    row = np.full((_THUMBNAIL_HEIGHT, _WIDTH, 3), _WHITE, np.uint8)
    write_text(row, text, (_GAP, _THUMBNAIL_HEIGHT // 2), 0.7)
    return row


def write_text(image: NDArray[np.uint8], text: str, position: Sequence[int], scale: float) -> None:
    """Write a caption into a sheet; the position is that of its lower left corner."""
    x, y = position
    cv2.putText(image, text, (x, y), cv2.FONT_HERSHEY_SIMPLEX, scale, _DARK_GRAY, round(2 * scale), cv2.LINE_AA)
