"""Segment many videos: one after the other in this process, or in parallel with Ray."""

import logging
import shutil
import warnings
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, ExitStack, nullcontext
from dataclasses import dataclass, replace
from functools import partial
from importlib.util import find_spec
from pathlib import Path

from isomer.batch.inputs import MANIFEST, find_videos
from isomer.batch.manifest import Manifest, VideoState, read_settings
from isomer.batch.options import BatchOptions, Resources
from isomer.batch.ray_workers import start_workers
from isomer.batch.task_queue import ProgressCallback, TaskQueue
from isomer.batch.worker import BatchWorker
from isomer.errors import InputError, how_to_install, require
from isomer.media import OUTPUT_FORMATS
from isomer.media.writing.formats import warn_unused_options
from isomer.media.writing.still import find_formats
from isomer.options.output_settings import has_removed_model, resume_options
from isomer.storage.inputs import fingerprint_model, fingerprint_program, list_layer_files
from isomer.system.files import lock_folder, remove_partial_files
from isomer.system.fingerprint import fingerprint
from isomer.system.recorded_warnings import record_warnings
from isomer.system.replacing import refuse_foreign
from isomer.system.stored_formats import BATCH_MANIFEST

_SHARD_FOLDER = ".isomer-parts"
_log = logging.getLogger(__name__)


@dataclass(frozen=True)
class BatchSummary:
    """Result of a batch.

    Attributes:
        done: Number of videos that this run segmented.
        failed: Number of videos that failed, in this run or in an earlier one without being tried again.
        skipped: Number of videos that an earlier run segmented.
        frames: Number of frames that this run segmented.
        manifest: File with the state of each video.
        warnings: The warnings of this run; the manifest keeps those of each video.
        damaged: Number of videos, done in this run or before, whose outputs lack frames that cannot be decoded.
    """

    done: int
    failed: int
    skipped: int
    frames: int
    manifest: Path
    warnings: tuple[str, ...] = ()
    damaged: int = 0


def segment_batch(
    inputs: Sequence[str | Path],
    output: str | Path,
    settings: BatchOptions | None = None,
    resources: Resources | None = None,
    *,
    retry_failed: bool = False,
    overwrite: bool = False,
    started: Callable[[int], object] = lambda videos: None,
    progress: ProgressCallback = lambda video, record, remaining: None,
) -> BatchSummary:
    """Segment many videos. The same call resumes a batch that was interrupted.

    A video that cannot be segmented does not stop the others. With Ray, several workers segment videos in parallel, and
    a video whose worker crashes is started again, `retries` times. One video without shards runs in this process,
    unless `resources` has an `address`, or other `cpus` or `retries` than the default. On a cluster all paths must mean
    the same on all machines.

    Args:
        inputs: Videos, folders, patterns and lists; see `isomer.batch.inputs.find_videos`.
        output: Folder for the outputs and `manifest.json`.
        settings: Options of the outputs.
        resources: Workers, and the cluster they run on.
        retry_failed: Try videos again that failed in an earlier run.
        overwrite: Whether outputs may replace files that somebody else has written or changed.
        started: Called with the number of videos to segment, once inputs and output are checked and Ray has started.
        progress: Called after each video with the video, its record and the number of remaining videos.

    Raises:
        InputError: The cluster cannot be reached, an input or option is invalid, another batch writes to the output
            folder, an output would replace another file, or Ray is not installed for `resources` that need it.
    """
    settings, resources = settings or BatchOptions(), resources or Resources()
    with record_warnings() as recorded, ExitStack() as stack:
        warn_unused_options(settings, [OUTPUT_FORMATS[name] for name in settings.formats])
        videos = find_videos(inputs, output)
        has_several_workers = (resources.workers or 1) > 1 and _has_several_tasks(len(videos), settings)
        if resources.address is not None or has_several_workers:
            require("several workers", "cluster", "ray")
        output = Path(output).absolute()
        stack.enter_context(lock_folder(output))
        if earlier_settings := read_settings(output / MANIFEST):
            settings = resume_options(settings, earlier_settings, output / MANIFEST, BATCH_MANIFEST)
        manifest = Manifest(output / MANIFEST, settings.output_settings())
        pending = manifest.open(videos, retry_failed=retry_failed, common_inputs=_fingerprint_common_inputs(settings))
        if not overwrite:
            for video in pending:
                for name, path in settings.output_paths(video).items():
                    refuse_foreign(find_formats(settings)[name].find_foreign(path, video.path))
        if pending:
            if has_removed_model(earlier_settings):
                problem = "was begun with a model that no longer comes with Isomer"
                remedy = f"finished videos stay, and the others get {settings.model or 'the default model'}"
                warnings.warn(f"{output}: {problem}; {remedy}", stacklevel=2)
            shards = output / _SHARD_FOLDER
            queue = TaskQueue(pending, manifest, settings.shard, resources.retries, shards, progress, overwrite)
            stack.callback(_clean_up, queue, manifest, settings)  # once the workers have ended
            with _choose_workers(len(pending), settings, resources) as run:
                started(len(pending))
                run(queue)
                shutil.rmtree(shards, ignore_errors=True)
    states = [manifest[video].state for video in videos]
    done = [manifest[video] for video in pending if manifest[video].state is VideoState.done]
    return BatchSummary(
        done=len(done),
        failed=states.count(VideoState.failed),
        skipped=states.count(VideoState.done) - len(done),
        frames=sum(record.frames for record in done),
        manifest=manifest.path,
        warnings=tuple(map(str, recorded)),
        damaged=sum(manifest[video].is_damaged for video in videos),
    )


def _fingerprint_common_inputs(settings: BatchOptions) -> str:
    """Return the fingerprint of the layers, the model and the program; the manifest compares the options."""
    try:
        return fingerprint(fingerprint_model(settings), fingerprint_program(), files=list_layer_files(settings))
    except OSError as error:
        raise InputError(f"{error.filename}: cannot be read ({error.strerror}); check its permissions") from error


def _has_several_tasks(video_count: int, settings: BatchOptions) -> bool:
    """Whether there is work for a second worker, or for one that replaces a worker that has crashed."""
    return video_count > 1 or settings.shard > 0


def _choose_workers(
    video_count: int, settings: BatchOptions, resources: Resources
) -> AbstractContextManager[Callable[[TaskQueue], None]]:
    """Return the workers of Ray if it is installed and of use, else this process; see `start_workers`."""
    has_ray_options = replace(resources, workers=None) != Resources()
    if find_spec("ray") is not None and (_has_several_tasks(video_count, settings) or has_ray_options):
        return start_workers(settings, resources)
    if video_count > 1 and resources.workers != 1:
        _log.info("one video after the other; for several at a time, %s", how_to_install("cluster"))
    return nullcontext(partial(_run_here, settings))


def _run_here(settings: BatchOptions, queue: TaskQueue) -> None:
    """Run all tasks in this process."""
    worker = BatchWorker(settings)
    worker.load()
    while queue:
        task = queue.next()
        queue.complete(task, worker.run(task))


def _clean_up(queue: TaskQueue, manifest: Manifest, settings: BatchOptions) -> None:
    """Remove partial outputs of interrupted workers, and write the manifest if any work was started."""
    for video in queue.started:
        if manifest[video].state is VideoState.pending:
            for path in settings.output_paths(video).values():
                remove_partial_files(path)
    if queue.started:
        manifest.save()
