"""Place a title by the whole video: the outputs that show it wait until the object is known in all frames."""

import warnings
from collections.abc import Callable, Generator, Iterable, Sequence
from contextlib import closing
from copy import deepcopy
from dataclasses import replace
from operator import truediv
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.masks import WHOLE, Window, probability_to_uint8, window_size
from isomer.media.drawing.rendering import RenderOptions, render_matte
from isomer.media.drawing.titles.title import sketch
from isomer.media.frame import Frame
from isomer.media.images.decoded import Size
from isomer.media.matte import Matte, SoftAlpha
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.formats import OutputWriter
from isomer.options import MaskAdjustments
from isomer.system.spool import Spool

_MAX_SAMPLES = 256  # frames by which a title is placed; of a longer video, evenly spaced ones


def place_title(
    options: RenderOptions,
    size: Size,
    pictures: Sequence[Window | None],
    read_map: Callable[[int], NDArray[np.uint8]],
    cuts: Sequence[int],
) -> None:
    """Choose the size and the place of the title of some options, unless they are given.

    Args:
        options: Options with a title.
        size: Size of the video as (width, height).
        pictures: `Frame.picture` of each of its frames.
        read_map: Returns the probability map of the frame at a position, times 255 and of any size.
        cuts: Positions of the first frames of its shots.
    """
    assert options.title
    if options.title.is_placed or not pictures:
        return
    # Adjustments in pixels do not apply to a sketch, and an aligner must start anew for the outputs.
    moving = replace(options, **vars(MaskAdjustments()), aligner=deepcopy(options.aligner), untouched=())
    narrowest, step, alphas = window_size(choose_picture(pictures, size)), _find_step(len(pictures)), []
    boxes = np.zeros(size[::-1], np.uint8)
    for box in options.untouched:
        boxes[box] = 255
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # the outputs give the same warnings
        for position in range(0, len(pictures), step):
            values, picture = read_map(position), pictures[position]
            if picture:
                values = np.asarray(cv2.resize(values, size), np.uint8)[picture]
            is_object = sketch(values, narrowest) >= 255 * options.threshold
            frame = SegmentedFrame.from_mask(position, "", 0.0, is_object.view(np.uint8))
            starts_shot = any(position - step < cut <= position for cut in cuts)
            alpha = render_matte(frame.replace(starts_shot=starts_shot), moving)
            if options.untouched:  # boxes hide a title as the object does, but they do not move
                alpha = np.maximum(alpha, sketch(boxes[picture or WHOLE], narrowest))
            alphas.append(alpha)
    options.title.choose_place(alphas, narrowest)


def choose_picture(pictures: Sequence[Window | None], size: Size) -> Window:
    """Return the picture for which the title of a video is laid out: the narrowest, so that it fits all."""
    windows = (picture or (slice(0, size[1]), slice(0, size[0])) for picture in pictures)
    return min(windows, key=lambda window: truediv(*window_size(window)))


def _find_step(count: int) -> int:
    """Return the distance of the sampled frames of a video: a power of 2, so that it can grow with the video."""
    return 1 << ((count - 1) // _MAX_SAMPLES).bit_length()


def hold_back(
    frames: Generator[SegmentedFrame],
    images: Iterable[Frame],
    options: RenderOptions,
    others: Sequence[OutputWriter],
) -> Generator[SegmentedFrame]:
    """Read all frames and place the title, then yield the frames with their alpha alone.

    Args:
        frames: Frames of the video.
        images: Their images once more.
        options: Options with a title.
        others: Outputs without the title, which get the whole frames at once.
    """
    held: dict[int, tuple[Callable[[], NDArray[np.uint8]], dict[str, Any]]] = {}
    sketches: dict[int, NDArray[np.uint8]] = {}
    cuts, size = [], (0, 0)
    with Spool(np.uint8) as spool, closing(frames):
        for position, frame in enumerate(frames):
            for writer in others:
                writer.write(frame)
            frame, size, step = frame.with_edits(), frame.size, _find_step(position + 1)
            fields = {name: getattr(frame, name) for name in ("time", "duration", "name", "starts_shot", "picture")}
            held[frame.index] = spool.append(frame.alpha_values(options.threshold)), fields
            cuts += [position] * frame.starts_shot
            if position % step == 0:
                sketches = {sampled: values for sampled, values in sketches.items() if sampled % step == 0}
                sketches[position] = sketch(_find_map(frame), size)
            del frame  # its memory is free while the next one is computed
        place_title(options, size, [fields["picture"] for _, fields in held.values()], sketches.__getitem__, cuts)
        for image in images:
            if image.index in held:
                read_alpha, fields = held.pop(image.index)
                alpha = SoftAlpha(read_alpha())
                yield SegmentedFrame(**dict[str, Any](vars(image) | fields, probability=alpha, alpha=alpha))
            if not held:
                return
        if held:
            raise InputError("title: the video has changed since it was first read; run the command again")


def _find_map(frame: SegmentedFrame) -> NDArray[np.uint8]:
    """Return the map of a frame before its edges were refined, which is what the server places a title by."""
    probability = vars(frame)["probability"]
    return probability.values if isinstance(probability, Matte) else probability_to_uint8(frame.probability)
