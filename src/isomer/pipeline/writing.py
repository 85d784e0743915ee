"""Write the outputs of a video or one frame of them: from its results, or while it is segmented."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import cast

from isomer.media import Frame, FrameSource, OutputFormat, RenderOptions
from isomer.media.reading.pipe import is_input_pipe
from isomer.media.writing.frames import FrameCount, try_outputs, write_all
from isomer.media.writing.pipe import is_output_pipe
from isomer.options import VideoOptions
from isomer.pipeline.hiding.search import add_search
from isomer.pipeline.outputs import SegmentedFrames, feed_frames, read_results, segment_frames, write_outputs
from isomer.pipeline.selection import Correct, open_selection
from isomer.pipeline.still import locate_frame, read_still, select_context
from isomer.pipeline.stream import Stream
from isomer.pipeline.titles import fix_title
from isomer.pipeline.viewports import add_viewports, crop_source
from isomer.storage import Results

type Outputs = Sequence[tuple[OutputFormat, Path]]


def segment_to_outputs(
    frames: FrameSource,
    outputs: Outputs,
    options: VideoOptions,
    stream: Stream | None = None,
    at: str | None = None,
    correct: Correct | None = None,
) -> FrameCount:
    """Segment a video and write its outputs; see `feed_frames` and `open_selection`."""
    if correct or options.aspect is not None or options.frame is not None:
        try_outputs(outputs, frames, RenderOptions.from_options(options, frames))
        shorten = None if options.frame is None else partial(select_context, frames, options, at)
        with open_selection(frames, options, stream, at, correct, shorten) as selection:
            return write_results(*selection, outputs, frames)
    write = partial(write_outputs, frames, outputs=outputs, options=options)
    if at or is_input_pipe(frames.path) or any(is_output_pipe(path) for _, path in outputs):  # which take nothing back
        return write(segment_frames(frames, options, stream, at))
    return feed_frames(frames, write, options, stream)


def write_results(
    frames: Iterable[Frame],
    results: Results,
    options: VideoOptions,
    outputs: Outputs,
    source: FrameSource,
    positions: range | None = None,
    read: Callable[..., SegmentedFrames] = read_results,
) -> FrameCount:
    """Write outputs from the results of some frames, which `read` turns into segmented ones as `read_results` does.

    The outputs have the properties and the frames of `source`, which are those at `positions` of the results.
    """
    if options.aspect is None and options.frame is None:
        return write_outputs(source, read(frames, results, options, positions=positions), outputs, options)
    times = [results.frame_times[position] for position in positions or range(len(results))]
    is_complete = frames is source or positions is not None
    index = None if options.frame is None else locate_frame(source, options.frame, times=times if is_complete else ())
    frames = cast("FrameSource", frames)  # a crop and a title depend on all of them, not only on those of `source`
    with add_search(frames, results, options) as results:
        render_options = RenderOptions.from_options(fix_title(frames, results, options), source)
        if index is None:
            segmented = read(frames, results, options, positions=positions)
        else:
            render_options = replace(render_options, only_index=index)
            segmented = read_still(partial(read, frames), source, results, options, index, positions)
        segmented = add_viewports(segmented, frames, results, options)
        count = write_all(outputs, crop_source(source, results, options), segmented, render_options, source)
    return count if index is None else count._replace(total=1)
