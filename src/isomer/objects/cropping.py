"""Segment a part of each frame, and put the result back in its place."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from functools import partial

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Window, intersect_windows, window_box, window_size
from isomer.media import Frame
from isomer.media.labels import resize_labels
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.geometry import Point
from isomer.objects.video_objects import label_shape
from isomer.options.values import MIN_CROP, check_window


@dataclass(frozen=True, kw_only=True)
class CroppedFrame(Frame):
    """A part of a frame.

    Attributes:
        whole: The frame that it is a part of.
        window: Its rows and columns there.
    """

    whole: Frame = field(repr=False)
    window: Window = field(repr=False)


def find_part(picture: Window | None, crop: Window | None) -> Window | None:
    """Return what is segmented of a frame with this `Frame.picture`; None for all of it."""
    return intersect_windows(picture, crop) if picture and crop else picture or crop


def crop_frames(frames: Iterable[Frame], crop: Window | None) -> Iterator[Frame]:
    """Yield what is segmented of each frame: the part of its picture that is within the user's crop.

    Raises:
        ArgumentError: The crop is not inside the frame.
    """
    return map(partial(_crop_frame, crop), frames)


def _crop_frame(crop: Window | None, frame: Frame) -> Frame:
    if crop:
        check_window("crop", crop, frame.size)
        part = find_part(frame.picture, crop)
        if part is None or min(window_size(part)) < MIN_CROP:  # the user means the bar
            frame = frame.replace(picture=None)
    window = find_part(frame.picture, crop)
    return CroppedFrame(**vars(frame.crop(window)), whole=frame, window=window) if window else frame


def locate_in_part(point: Point, frame: Frame) -> Point:
    """Return a point of the whole frame in fractions of a frame that may be a part of it; or the nearest one there."""
    if not isinstance(frame, CroppedFrame):
        return point
    x, y = ((np.multiply(point, frame.whole.size) - window_box(frame.window)[:2]) / frame.size).clip(0, 1).tolist()
    return x, y


def restore_maps(maps: FrameMaps) -> FrameMaps:
    """Return the maps of the whole frame from those of its part; the rest is certainly background."""
    if not isinstance(maps.frame, CroppedFrame):
        return maps
    whole, window = maps.frame.whole, maps.frame.window
    main_values = place_in_frame(maps.main_values, window, whole)
    values = main_values if maps.values is maps.main_values else place_in_frame(maps.values, window, whole)
    owners = maps.owners
    if owners is not None:
        owners = resize_labels(place_in_frame(owners, window, whole, cv2.INTER_NEAREST), label_shape(whole))
    hair = maps.hair
    if hair is not None:
        size = np.ceil(np.multiply(hair.shape[::-1], whole.size) / maps.frame.size).astype(int).tolist()
        hair = np.asarray(cv2.resize(place_in_frame(hair, window, whole), size), np.uint8)
    return maps._replace(frame=whole, values=values, main_values=main_values, owners=owners, hair=hair)


def place_in_frame(
    values: NDArray[np.uint8], window: Window, frame: Frame, interpolation: int = cv2.INTER_LINEAR
) -> NDArray[np.uint8]:
    """Return a map of a window, of any size, as one of the whole frame."""
    placed = np.zeros(frame.size[::-1], np.uint8)
    placed[window] = cv2.resize(values, placed[window].shape[::-1], interpolation=interpolation)
    return placed
