"""Segment the object at a point, also if it is not the main one."""

from __future__ import annotations

import os
import time
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from isomer.errors import ArgumentError
from isomer.object_selector import parse_point
from isomer.objects.corrections import Correction
from isomer.objects.video_objects import position_of
from isomer.options import VideoOptions
from isomer.results.project import SUFFIX, add_corrections, is_project
from isomer.results.project_reader import FIXED_OPTIONS, ProjectReader
from isomer.segment.tracking import find_objects
from isomer.segment.video import Summary, segment_video


def segment_object_at(
    video: str | Path, output: str | Path | None, point: str, options: VideoOptions, *, progress: bool = False
) -> Summary:
    """Segment the object at a point and write the outputs.

    Args:
        video: Video file or folder of images.
        output: File or folder to write; by default next to the video.
        point: Point on the object with its time, such as `0.42,0.55@3.2s`.
        options: Options of the run, without `keep`, `drop` and `crop`.
        progress: Whether to show progress bars on standard error.

    Raises:
        InputError: The video, the point or an option is invalid; no output is written.
    """
    if is_project(video):
        raise ArgumentError("at", point, "not for project files; use isomer correct --add")
    if options.keep or options.drop or options.crop:
        raise ArgumentError("at", point, "cannot be combined with keep, drop or crop; leave them out")
    try:
        place = parse_point(point)
    except ValueError as error:
        raise ArgumentError("at", point, str(error)) from None
    defaults, started = VideoOptions(), time.perf_counter()
    with TemporaryDirectory() as folder:
        project = Path(folder) / f"video{SUFFIX}"
        objects = find_objects(video, options, project, progress=progress)
        with ProjectReader(project, VideoOptions(max_pixels=options.max_pixels)) as reader:
            frame_times = reader.objects.frame_times
            try:
                position = position_of(frame_times, place.time)
            except ValueError as error:
                raise ArgumentError("at", point, str(error)) from None
            object_id = reader.objects.find_object_at(position, place.x, place.y)
        if not object_id:
            object_id = max((obj.id for obj in objects), default=0) + 1
            correction = Correction(
                frame_times[position].index, add=((place.x, place.y),), object_id=object_id, redraw=True
            )
            add_corrections(project, [correction])
        # The project has the options that its results were made with.
        changeable = replace(options, keep=(object_id,), **{name: getattr(defaults, name) for name in FIXED_OPTIONS})
        summary = segment_video(project, output, **changeable.as_dict(VideoOptions), progress=progress)
    summary = replace(summary, seconds=time.perf_counter() - started)
    if output is None and not Path(video).is_absolute():  # the project has the absolute path of the video
        return replace(summary, outputs=tuple(Path(os.path.relpath(path)) for path in summary.outputs))
    return summary
