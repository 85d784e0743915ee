"""Write a stream of segmented frames."""

import math
import warnings
from collections.abc import Collection, Generator, Iterable, Sequence
from contextlib import closing, suppress
from pathlib import Path
from typing import NamedTuple

from isomer.errors import InputError
from isomer.media.bars import report_bars
from isomer.media.drawing.cover import describe_check
from isomer.media.drawing.placement import PixelBox
from isomer.media.drawing.rendering import RenderOptions
from isomer.media.drawing.sticker import crop_to_sticker, fit_window
from isomer.media.frame import Frame, Source
from isomer.media.reading.pipe import is_input_pipe
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.formats import OutputFormat, OutputWriter, check_layers, open_outputs
from isomer.media.writing.pipe import is_output_pipe
from isomer.media.writing.title_pass import hold_back
from isomer.system.steps import FITTING, REFINING, WRITING, advance, count_items, get_job, plan_frames

_FRAMES_AHEAD = 4  # that may be segmented beyond the end of a sticker


class FrameCount(NamedTuple):
    """Number of written frames, and those that a user should look at."""

    total: int
    to_check: tuple[int, ...] | None  # see `report_frames_to_check`


def report_frames_to_check(writers: Iterable[OutputWriter], name: str) -> tuple[int, ...] | None:
    """Warn of the frames of a video's closed outputs in which a hidden object may show; return their indices.

    The result is None if no output hides anything.
    """
    indices = next((tuple(writer.frames_to_check) for writer in writers if writer.frames_to_check is not None), None)
    if indices:
        warnings.warn(f"{name}: {describe_check(indices)}", stacklevel=2)
    return indices


def write_all(
    outputs: Iterable[tuple[OutputFormat, Path]],
    source: Source,
    frames: Generator[SegmentedFrame],
    options: RenderOptions,
    images: Iterable[Frame],
) -> FrameCount:
    """Write frames to all outputs or, after an error, to none; a sticker or a title reads their `images` once more."""
    outputs = list(outputs)
    is_live = is_input_pipe(source.path) and any(is_output_pipe(path) for _, path in outputs)
    awaits_title = options.title and not options.title.is_placed and not (options.is_sticker or is_live)
    with closing(frames):
        frames = report_bars(frames, source.path.name)
        if options.is_sticker or awaits_title:
            plan_frames(REFINING, source)
            frames = _count_first_pass(frames)
        _plan_writing(source, len(outputs), options)
        if options.is_sticker:
            try_outputs(outputs, source, options)
            with closing(frames):  # a sticker for a messenger may end before them
                source, frames, options = crop_to_sticker(frames, source, images, options)
            advance(WRITING, 0, source.count)
        with open_outputs(outputs, source, options) as writers:
            waiting = writers
            if awaits_title:
                waiting = [writer for writer, (output, _) in zip(writers, outputs, strict=True) if output.shows_layers]
                others = [writer for writer in writers if writer not in waiting]
                frames = hold_back(frames, images, options, others)
            count = write_frames(frames, waiting)
    return FrameCount(count, report_frames_to_check(writers, source.path.name))


def _plan_writing(source: Source, output_count: int, options: RenderOptions) -> None:
    megapixels = 1 if options.is_sticker else max(math.prod(source.size) / 1e6, 0.5)
    plan_frames(WRITING, source if options.only_index is None else [options.only_index], output_count * megapixels)
    if options.messenger and (job := get_job()):
        count = math.ceil(options.messenger.max_seconds * source.fps)
        job.limit_frames(count + _FRAMES_AHEAD)
        job.plan(FITTING, 2, min(source.count or count, count))  # two encodings of that many frames


def _count_first_pass(frames: Generator[SegmentedFrame]) -> Generator[SegmentedFrame]:
    with closing(frames):
        yield from count_items(REFINING, frames)


def try_outputs(outputs: Sequence[tuple[OutputFormat, Path]], source: Source, options: RenderOptions) -> None:
    """Open and discard outputs, so that their errors come before the work that they have to wait for."""
    check_layers(options, [output for output, _ in outputs])
    if options.is_sticker:
        fit_window(PixelBox(0, 0, *source.size), source, options)
    if not any(is_output_pipe(path) for _, path in outputs):
        with warnings.catch_warnings(), suppress(GeneratorExit):
            warnings.simplefilter("ignore")
            with open_outputs(outputs, source, options):
                raise GeneratorExit  # after which no output appears


def write_frames(frames: Generator[SegmentedFrame], writers: Collection[OutputWriter]) -> int:
    """Write every frame to every writer, close the stream and return the number of frames."""
    count = 0
    with closing(frames):
        for frame in count_items(WRITING, frames):
            for writer in writers:
                writer.write(frame)
            count += 1
            del frame  # its memory is free while the next one is computed
    return count


def refuse_if_empty(frames: Iterable[SegmentedFrame], threshold: float, name: str) -> Generator[SegmentedFrame]:
    """Yield the frames of an output that hides, then raise InputError about `name` if all masks are empty."""
    has_object = False
    for frame in frames:
        has_object = has_object or bool(frame.mask(threshold).any())
        yield frame
        del frame
    if not has_object:
        raise InputError(f"{name}: all masks are empty, so nothing would be hidden; check the input and the threshold")


def warn_if_empty(
    frames: Iterable[SegmentedFrame], threshold: float, name: str = "video", lowest: float = 0.0
) -> Generator[SegmentedFrame]:
    """Yield the frames, then warn about `name` if all masks are empty.

    The message recommends no threshold below `lowest`, because a network is never certain that there is no object.
    """
    highest = 0.0
    for frame in frames:
        if highest < threshold:
            highest = threshold if frame.mask(threshold).any() else max(highest, float(frame.probability.max()))
        yield frame
        del frame
    if highest < threshold:
        lower = math.floor(highest * 1000) / 1000 or highest / 2
        advice = f" at threshold {threshold:g}; use threshold={lower:g}" if lower > lowest else ""
        if lowest and not advice:
            # It names the command, because a batch, a dataset and a project file take no such point.
            advice = "; choose the object with a point, such as isomer segment VIDEO --at 0.5,0.5@0"
        warnings.warn(f"{name}: no object found, all masks are empty{advice}", stacklevel=2)
