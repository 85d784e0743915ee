"""Worker of a batch: loads the model once, then runs tasks, which segment videos and shards."""

import logging
import os
import shutil
import time
from collections.abc import Callable, Generator, Iterable, Sequence
from contextlib import closing
from dataclasses import dataclass, replace
from itertools import islice
from pathlib import Path

from isomer.batch.inputs import Video
from isomer.batch.options import BatchOptions
from isomer.batch.shards import Shard
from isomer.errors import InputError
from isomer.flow import ANCHOR_INTERVAL
from isomer.media import OUTPUT_FORMATS, Frame, FrameSource, OutputFormat, open_frames
from isomer.media.frame import read_frames
from isomer.media.reading.sampling import SampledFrames
from isomer.media.writing.frames import FrameCount
from isomer.media.writing.still import find_formats
from isomer.objects.frame_maps import Beginnings, FrameMaps
from isomer.pipeline import identify_objects
from isomer.pipeline.corrected import find_corrected, write_corrected
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.points import resolve_points, select_at_points
from isomer.pipeline.store import append_maps, find_origin, load_stream
from isomer.pipeline.writing import segment_to_outputs, write_results
from isomer.runtime import Runtime
from isomer.storage import Results
from isomer.storage.reuse import compute_key
from isomer.storage.stored_parts import StoredWork, append_part, is_intact, list_parts, save_part
from isomer.system.damage import record_damage
from isomer.system.files import atomic_path, remove_partial_files, report_write_errors
from isomer.system.recorded_warnings import capture_warnings
from isomer.system.replacing import allow_overwriting

_log = logging.getLogger(__name__)


@dataclass
class Task:
    """A call of a worker's method for a video."""

    video: Video
    method: str  # name of the method of `BatchWorker`
    arguments: tuple[object, ...] = ()  # arguments of the method after the video
    crashes: int = 0  # number of workers that crashed on the task
    overwrite: bool = False  # whether its outputs may replace any file


@dataclass(frozen=True)
class VideoResult:
    """A finished video: the paths of its outputs, its number of frames, and whether damage has cost some."""

    outputs: tuple[str, ...]
    frames: int
    is_damaged: bool = False


@dataclass(frozen=True)
class NeedsSharding:
    """A video that is too long for one task, with its approximate number of frames."""

    frames: int


@dataclass(frozen=True)
class ShardResult:
    """A finished shard."""


@dataclass(frozen=True)
class Failure:
    """A task that would fail again, and its error."""

    error: str


type Result = VideoResult | NeedsSharding | ShardResult | Failure


@dataclass(frozen=True)
class Outcome:
    """Result of a task, its time in seconds, and the problems that did not stop it, one per line."""

    result: Result
    seconds: float
    warning: str | None


class BatchWorker:
    """Segments one video or shard at a time, on these processor cores or on all."""

    def __init__(self, options: BatchOptions, cores: Sequence[int] = ()) -> None:
        if cores:
            os.sched_setaffinity(0, cores)
        self._options = options

    def load(self) -> None:
        """Load the model; raises InputError for all problems, because every worker has the same ones."""
        options = self._options
        try:
            self._stream = load_stream(options)
        except InputError:
            raise
        except Exception as error:  # of a backend's library
            raise InputError(f"the model cannot be loaded ({type(error).__name__}: {error})") from error

    def run(self, task: Task) -> Outcome:
        """Run a task; an error is part of its outcome."""
        start = time.perf_counter()
        with capture_warnings() as captured, allow_overwriting(task.overwrite):
            try:
                result: Result = getattr(self, task.method)(task.video, *task.arguments)
            except InputError as error:
                result = Failure(_name_video(task.video, str(error)))
            except Exception as error:  # one video must not end the batch
                _log.debug("", exc_info=True)
                result = Failure(_name_video(task.video, f"{type(error).__name__}: {error}"))
        return Outcome(result, time.perf_counter() - start, "\n".join(map(str, captured)) or None)

    def segment(self, video: Video) -> VideoResult | NeedsSharding:
        """Segment a video, unless it needs sharding."""
        frames = self._open(video)
        options = self._resolve_points(frames)
        if project := find_corrected(video.path):
            return self._write(video, lambda outputs: write_corrected(project, frames, outputs, options))
        is_tracked, count = options.preset_values.tracking > 0, frames.count or 0
        needs_whole = options.uses_detector or (is_tracked and options.needs_ids)  # shards have no common IDs
        can_split = not needs_whole and options.start is None and options.end is None and options.frame is None
        if can_split and 0 < options.shard < count:
            return NeedsSharding(count)
        return self._write(video, lambda outputs: segment_to_outputs(frames, outputs, options, self._stream))

    def segment_shard(self, video: Video, folder: Path, shard: Shard) -> ShardResult:
        """Segment the frames of a shard that `folder` does not have yet; see `isomer.batch.shards`."""
        options, archive = self._options, folder / f"{shard.start}.zip"
        if is_intact(archive):
            return ShardResult()
        folder.mkdir(parents=True, exist_ok=True)
        unfinished = folder / f"{shard.start}-{compute_key(options, None)}"
        unfinished.mkdir(exist_ok=True)
        work, beginnings = StoredWork(unfinished), Beginnings()
        with Results() as results:
            results.is_tracked = self._stream.tracks
            work.restore_parts(results, beginnings)
            with closing(self._draw_rest(video, replace(shard, start=shard.start + len(results)), folder)) as drawn:
                for maps in drawn:
                    append_maps(maps, results, beginnings)
                    work.save_part(results, beginnings)
            with atomic_path(archive) as temporary, report_write_errors(archive):
                save_part(temporary, results, beginnings.shift(shard.start))
        shutil.rmtree(unfinished, ignore_errors=True)
        return ShardResult()

    def _draw_rest(self, video: Video, shard: Shard, folder: Path) -> Generator[FrameMaps]:
        """Yield the maps of a shard. The shards in a folder share their list of the video's shots."""
        options, stride = self._options, self._options.stride
        task = MapTask(options.needs_ids, is_for_hiding=options.segments_for_hiding, notes=StoredWork(folder))
        source = open_frames(video.path, options.max_pixels, fps=options.fps)
        frames: Iterable[Frame]
        if self._stream.tracks:
            first = shard.start - shard.start % ANCHOR_INTERVAL
            frames, task = SampledFrames(source, stride), task._replace(start=first)
        else:
            first, stop = shard.needed
            frames = islice(read_frames(source, first * stride, stop and stop * stride), 0, None, stride)
        with closing(self._stream.draw_maps(frames, task._replace(first_position=first))) as drawn:
            yield from islice(drawn, shard.start - first, shard.stop and shard.stop - first)

    def merge_shards(self, video: Video, folder: Path) -> VideoResult:
        """Write the outputs of a video from its finished shards, and remove their folder."""
        frames = self._open(video)
        options = self._resolve_points(frames)
        with Results(threshold=options.threshold) as results:
            results.is_tracked, beginnings = self._stream.tracks, Beginnings()
            results.origin = find_origin(options)
            for archive in list_parts(folder):
                append_part(archive, results, beginnings)
            results.cuts = beginnings.cuts
            if options.needs_ids:
                identify_objects(frames, results, Runtime.from_options(options))
                options = select_at_points(frames, results, options)
            result = self._write(video, lambda outputs: write_results(frames, results, options, outputs, frames))
        shutil.rmtree(folder, ignore_errors=True)
        return result

    def _open(self, video: Video) -> SampledFrames:
        """Open a video with all that its outputs need."""
        options = self._options
        image16 = any(OUTPUT_FORMATS[name].needs_image16 for name in options.formats)
        source = open_frames(video.path, options.max_pixels, fps=options.fps, audio=options.audio, deep=image16)
        return SampledFrames(source, options.stride, options.start, options.end)

    def _resolve_points(self, frames: FrameSource) -> BatchOptions:
        """Return the options for one video, whose size and timecode give the points their meaning."""
        keep, drop = (resolve_points(name, getattr(self._options, name), frames) for name in ("keep", "drop"))
        return replace(self._options, keep=keep, drop=drop) if keep or drop else self._options

    def _write(self, video: Video, write: Callable[[list[tuple[OutputFormat, Path]]], FrameCount]) -> VideoResult:
        paths = self._options.output_paths(video)
        for path in paths.values():
            remove_partial_files(path)  # only one worker at a time writes it
        with record_damage() as damaged:
            count = write([(output, paths[name]) for name, output in find_formats(self._options).items()])
        return VideoResult(tuple(map(str, paths.values())), count.total, bool(damaged))


def _name_video(video: Video, error: str) -> str:
    """Return an error that begins with the path of its video."""
    name = str(video.path)
    return error if error.startswith(name) else f"{name}: {error}"
