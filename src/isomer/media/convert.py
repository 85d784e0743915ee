"""Conversion of masks to other formats."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path
from typing import Unpack

from isomer.errors import InputError
from isomer.flow.cuts import split_into_shots
from isomer.media.annotations.mask_sequences import ImageMasks
from isomer.media.annotations.pairing import pair_with_video, trim_to_masks
from isomer.media.annotations.source import open_masks
from isomer.media.bars import mark_bars
from isomer.media.drawing.rendering import RenderOptions
from isomer.media.reading.source import open_frames
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.format_choice import choose_formats
from isomer.media.writing.formats import find_existing, find_format, output_paths, warn_unused_options
from isomer.media.writing.frames import refuse_if_empty, warn_if_empty, write_all
from isomer.options import MaskAdjustments, VideoOptions, parse_fps
from isomer.options.keywords import LayerKeywords, read_keywords, show_keywords
from isomer.options.option_group import is_given
from isomer.system.damage import record_damage
from isomer.system.replacing import allow_overwriting

_FORMATS = {
    "": "masks",
    ".gif": "gif",
    ".json": "youtube-vis",
    ".mkv": "mask",
    ".mov": "prores",
    ".mp4": "mask",
    ".webm": "cutout",
    ".webp": "webp",
    ".xml": "cvat",
    ".zip": "zip",
}
"""Default output format without layers, by the suffix of the output; "" is a folder."""


@dataclass(frozen=True)
class ConversionSummary:
    """Result of `convert_masks`; the attributes are those of `isomer.pipeline.Summary`."""

    outputs: tuple[Path, ...]
    frames: int
    frames_to_check: tuple[int, ...] | None
    replaced: tuple[Path, ...]
    is_damaged: bool = False


@show_keywords(LayerKeywords)
def convert_masks(
    masks: str | Path,
    output: str | Path | None = None,
    kind: str | None = None,
    *,
    formats: Sequence[str] = (),
    video: str | Path | None = None,
    fps: Fraction | float | str | None = None,
    adjustments: MaskAdjustments = MaskAdjustments(),  # noqa: B008 (it cannot change)
    background: str | Path = VideoOptions.background,
    fit: str = VideoOptions.fit,
    premultiplied: bool = VideoOptions.premultiplied,
    audio: bool = VideoOptions.audio,
    max_pixels: int = VideoOptions.max_pixels,
    overwrite: bool | None = None,
    threshold: float | None = None,
    bars: bool = VideoOptions.bars,
    **options: Unpack[LayerKeywords],
) -> ConversionSummary:
    """Write masks in other formats.

    Args:
        masks: Path of the masks; see `isomer.media.annotations.source.open_masks`.
        output: Path of the output; see `isomer.media.output_paths`. By default it is next to the video or, without one,
            next to the masks.
        kind: One output format, short for `formats=[kind]`.
        formats: Output formats, keys of `OUTPUT_FORMATS`. By default the suffix of `output`, `background` and the
            layers choose one.
        video: Path of the video or folder of images that the masks belong to, for overlays and cutouts. The outputs get
            its time stamps, frame names and audio.
        fps: Frames per second if neither masks nor video state them; 24 by default.
        adjustments: Adjustments of the masks. The threshold is for masks with gray levels.
        background: Background of composites; see `isomer.options.VideoOptions`, also for the next three.
        fit: How the background is fitted to the frame.
        premultiplied: Whether colors are multiplied by alpha, in formats with this choice.
        audio: Whether videos get the audio of `video`.
        max_pixels: Maximum number of pixels per frame of the masks, the video and the background.
        overwrite: Which existing files may be replaced; see `isomer.media.output_paths`.
        threshold: Threshold for masks with gray levels, in place of the one in `adjustments`.
        bars: Whether to find the black or blurred bars of `video`, and draw inside them.
        **options: Those of `isomer.options.layer_options.LayerOptions`.

    Returns:
        The `outputs` and the number of `frames`, with `frames_to_check`, `replaced` and `is_damaged` as in
        `isomer.pipeline.Summary`.

    Raises:
        InputError: An input, an output or an option is invalid; nothing is written.
    """
    if kind is not None:
        formats = [kind, *formats]
    if threshold is not None:
        adjustments = replace(adjustments, threshold=threshold)
    chosen = read_keywords(
        "convert_masks",
        options,
        LayerKeywords,
        **vars(adjustments),
        formats=list(formats) or VideoOptions.formats,
        background=background,
        fit=fit,
        premultiplied=premultiplied,
        audio=audio,
        bars=bars,
        max_pixels=max_pixels,
        fps=None if fps is None else str(fps),
    )
    rate = None if fps is None else parse_fps(str(fps))
    names = list(dict.fromkeys(_choose_formats(chosen, output, has_video=video is not None)))
    outputs = [find_format(name) for name in names]
    for name, output_format in zip(names, outputs, strict=True):
        if output_format.shows_video and video is None:
            raise InputError(f"{name}: shows the frames; add video=FILE")
    warn_unused_options(chosen, outputs)
    opened_masks = open_masks(masks, rate, max_pixels)
    image16 = any(output_format.needs_image16 for output_format in outputs)
    opened_video = None if video is None else open_frames(video, max_pixels, fps=rate, audio=audio, deep=image16)
    if opened_video is None and isinstance(opened_masks, ImageMasks):
        opened_masks.warn_of_clips()
    source = trim_to_masks(opened_masks, opened_video) if opened_video else opened_masks
    paths = output_paths(source, output, outputs, overwrite=overwrite)
    replaced = find_existing(paths)
    for path in paths:
        if path.resolve() == Path(masks).resolve():
            raise InputError(f"{path}: is the input itself; choose another output")
    frames = _mark_cuts(pair_with_video(opened_masks, opened_video)) if opened_video else iter(opened_masks)
    frames = mark_bars(frames) if opened_video and bars and not chosen.hiding else frames
    check_empty = refuse_if_empty if chosen.hiding else warn_if_empty
    frames = check_empty(frames, chosen.threshold, str(opened_masks.path))
    render_options = RenderOptions.from_options(chosen, source)
    with allow_overwriting(overwrite), record_damage() as damaged:
        count = write_all(zip(outputs, paths, strict=True), source, frames, render_options, opened_video or ())
    return ConversionSummary(paths, count.total, count.to_check, replaced, bool(damaged))


def _mark_cuts(frames: Iterable[SegmentedFrame]) -> Iterator[SegmentedFrame]:
    """Yield frames with `starts_shot`, because each shot has its own grade, place of the object and sticker crop."""
    previous = None
    for shot, _, frame in split_into_shots(frames):
        yield frame.replace(starts_shot=shot != previous)
        previous = shot


def _choose_formats(options: VideoOptions, output: str | Path | None, *, has_video: bool) -> Sequence[str]:
    """Return the formats as `isomer segment` chooses them if there are layers, and otherwise one for masks."""
    names = choose_formats(options, output).formats
    if options.formats is not VideoOptions.formats:
        return names
    has_layers = choose_formats(options, None).formats is not VideoOptions.formats
    if output is None:
        if not (has_video or has_layers):
            raise InputError("output: no output format; add a suffix or formats")
        return names
    suffix = "" if Path(output).is_dir() else Path(output).suffix.lower()
    if suffix not in _FORMATS:
        raise InputError(f"{output}: no format has this suffix; use another, or choose a format")
    is_cutout = suffix == ".mov" and not is_given(options.background)  # with a title too
    return names if has_layers and not is_cutout else [_FORMATS[suffix]]
