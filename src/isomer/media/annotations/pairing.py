"""Masks together with the frames of their video."""

import warnings
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import cv2
import numpy as np

from isomer.errors import InputError
from isomer.media.annotations.source import MaskSource
from isomer.media.frame import Frame, FrameSource, display_size, get_exact_count
from isomer.media.frame_names import match_masks
from isomer.media.labels import resize_labels
from isomer.media.reading.folder import FolderSource
from isomer.media.reading.sampling import SampledFrames
from isomer.media.segmented_frame import SegmentedFrame

_SAME_SHAPE = 0.02  # relative difference of two aspect ratios that rounding of sizes explains


def trim_to_masks(masks: MaskSource, video: FrameSource) -> FrameSource:
    """Return the excerpt of a video from its first to its last frame with a mask, with the audio of that time."""
    positions = _match_names(masks.names, video)
    return _trim(video, positions) if positions else video


def _trim(video: FrameSource, positions: Mapping[int, object]) -> FrameSource:
    indices = sorted(positions)
    if indices[0] + 1 == get_exact_count(video):  # an excerpt needs two frames
        return video
    step = indices[-1] - indices[-2] if len(indices) > 1 else 2  # the last mask lasts as long as the one before
    return SampledFrames(video, start=indices[0], end=indices[-1] + step - 1)


def pair_with_video(masks: MaskSource, video: FrameSource) -> Iterator[SegmentedFrame]:
    """Yield the frames of a video with their masks, which are scaled to its size, with a warning.

    Unless there are as many masks as frames, their names tell which frames they belong to. A frame may then have
    several masks. Those without are left out, with a warning, and the frame before lasts longer.

    Raises:
        InputError: The aspect ratios differ, or the masks cannot be assigned to frames.
    """
    _check_size(masks, video)
    if positions := _match_names(masks.names, video):
        yield from _pair_some(masks, video, positions)
        return
    try:
        for frame, mask in zip(video, masks, strict=True):
            yield _combine(frame, mask, video.size)
    except ValueError as error:
        if isinstance(error, InputError):
            raise
        advice = "give one mask for each frame" if masks.names else "give images, whose names tell their frames"
        raise InputError(f"{masks.path}: not as many masks as {video.path} has frames; {advice}") from error


def _pair_some(
    masks: MaskSource, video: FrameSource, positions: Mapping[int, Sequence[str]]
) -> Iterator[SegmentedFrame]:
    mask_iterator = iter(masks)
    same_count = len({len(names) for names in positions.values()}) == 1
    waiting: SegmentedFrame | None = None  # until the next frame with a mask
    frame_count = get_exact_count(video)
    for frame in _trim(video, positions):
        if frame.index in positions:
            if waiting:
                yield waiting
            masks_of_frame = [next(mask_iterator) for _ in positions[frame.index]]
            waiting = _combine(frame, _join(masks_of_frame, same_count), video.size)
        elif waiting:
            waiting = replace(waiting, duration=waiting.duration + frame.duration)
    if waiting:
        yield waiting
    if next(mask_iterator, None) is not None:
        raise InputError(f"{masks.path}: more masks than {video.path} has frames; give one mask for each frame")
    if len(positions) < frame_count:
        names = [names[0] for names in positions.values()]
        listed = ", ".join(names if len(names) < 5 else [*names[:3], "...", names[-1]])
        message = f"{masks.path}: masks of {len(names)} of {frame_count} frames ({listed}); the others are left out"
        warnings.warn(message, stacklevel=3)


def _join(masks: Sequence[SegmentedFrame], are_objects: bool) -> SegmentedFrame:
    """Return the masks of one frame as one, with an ID for each if they are objects."""
    if len(masks) == 1:
        return masks[0]
    labels = np.zeros(masks[0].probability.shape, np.uint8) if are_objects else None
    for object_id, mask in enumerate(masks, start=1):
        if labels is not None:
            labels[mask.mask()] = object_id
    probability = np.asarray(np.maximum.reduce([mask.probability for mask in masks]), np.float32)
    return replace(masks[0], probability=probability, labels=labels)


def _check_size(masks: MaskSource, video: FrameSource) -> None:
    width, height = video.size
    if masks.size in (video.size, (width + width % 2, height + height % 2)):  # mask videos have even sides
        return
    mask_size, frame_size = (f"{width}x{height}" for width, height in (masks.size, video.size))
    ratio = masks.size[0] / masks.size[1]
    if not any(abs(ratio * height / width - 1) <= _SAME_SHAPE for width, height in (video.size, display_size(video))):
        raise InputError(f"{masks.path}: {mask_size} but the video is {frame_size}; give masks of its shape")
    warnings.warn(f"{masks.path}: masks of {mask_size} are scaled to the video's {frame_size}", stacklevel=3)


def _combine(frame: Frame, mask: SegmentedFrame, size: tuple[int, int]) -> SegmentedFrame:
    """Return a frame with its mask, of which the row and column that make sides even are removed."""
    width, height = size
    probability, labels = mask.probability, mask.labels
    if probability.shape[0] - height not in (0, height % 2) or probability.shape[1] - width not in (0, width % 2):
        probability = np.asarray(cv2.resize(probability, size, interpolation=cv2.INTER_LINEAR), np.float32)
        if labels is not None:
            labels = resize_labels(labels, (height, width))
    return SegmentedFrame.from_frame(
        frame, probability[:height, :width], None if labels is None else labels[:height, :width]
    )


def _match_names(names: Sequence[str] | None, video: FrameSource) -> dict[int, list[str]] | None:
    """Return the names of each frame's masks by its index; None if masks can only be paired with frames in order.

    Raises:
        InputError: The names contain several possible frame numbers.
    """
    if not names or len(names) == get_exact_count(video):
        return None
    files = {Path(f"{name}.png"): name for name in names}
    # The frames of a video have no names; ffmpeg counts images from 1.
    counted = ([f"{index + first:05d}" for index in range(get_exact_count(video))] for first in (0, 1))
    for stems in [[file.stem for file in video.files]] if isinstance(video, FolderSource) else counted:
        matched, others = match_masks(stems, list(files))
        if not others:
            indices = {stem: index for index, stem in enumerate(stems)}
            positions = {indices[stem]: [files[path] for path in paths] for stem, paths in matched.items()}
            is_in_order = [name for index in sorted(positions) for name in positions[index]] == list(names)
            return positions if is_in_order else None
    return None
