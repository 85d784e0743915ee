"""Stages of the work that a test forbids, counts, leaves out or interrupts."""

import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, nullcontext
from importlib.machinery import ModuleSpec
from pkgutil import resolve_name
from types import SimpleNamespace
from typing import Any

from stand_ins._patches import answer, forbid, record, replace, replace_item, wrap

_STAGES = {
    "loading networks": "isomer.pipeline.stream.Stream.__init__",
    "segmenting": "isomer.pipeline.frames.video_threads.VideoThreads.__init__",
    "running the main network": "isomer.pipeline.maps.inference.BatchRunner.predict",
    "running DINOv2": "isomer.runtime.backends.shared_dinov2.FrameFeatures.__call__",
    "drawing from references": "isomer.runtime.networks.sam2.Sam2.attend",
    "estimating edges": "isomer.edges.edge_refiner.EdgeRefiner._estimate",
    "reading an image": "isomer.media.images.files.read_image",
    "decoding a packet": "isomer.media.reading.video.VideoSource._decode_packet",
    "converting a frame to RGB": "isomer.media.images.decoded.YUVImage.compute",
    "converting a matte to floats": "isomer.media.matte.Matte.compute",
    "hashing files": "isomer.system.fingerprint._read_contents",
    "migrating corrections": "isomer.pipeline.migration._add_corrections",
    "converting a network": "isomer.runtime.exporting.conversion.create_graph",
    "running a batch": "isomer.batch.run.segment_batch",
    "starting Ray": "isomer.batch.ray_workers.start_workers",
    "serving": "isomer.serve.server.serve",
    "benchmarking": "isomer.cli.measuring.pipeline.benchmark",
    "writing a synthetic clip": "isomer.datasets.synthetic.clip.write_clip",
    "loading features for training": "isomer.training.features.load_features",
    "computing features for training": "isomer.training.features._load_dinov2",
    "labelling": "isomer.recipes.labels.labeller.Labeller.__init__",
}
_BATCH_WORKER = "isomer.batch.worker.BatchWorker"


def forbid_work(*stages: str) -> None:
    """Fail the test if one of these `_STAGES` begins."""
    for stage in stages:
        forbid(_STAGES[stage])


def count_work(stage: str) -> list[None]:
    """Return a list that gets an item whenever one of the `_STAGES` begins."""
    return record(_STAGES[stage])


def record_refined_frames() -> list[int]:
    """Return a list that gets the index of each frame whose edges are computed."""
    return record("isomer.edges.edge_refiner.EdgeRefiner._refine", lambda _, frame, *__: frame.index)


def record_edge_runtimes() -> list[Any]:
    """Return a list that gets the runtime of each stage that draws edges."""
    return record("isomer.edges.edge_refiner.EdgeRefiner.__init__", lambda _, edges, runtime, *__, **___: runtime)


def record_parked_sizes() -> set[tuple[int, int]]:
    """Return a set that gets the sizes at which large frames are read while they wait on disk."""
    sizes = set()

    def park_and_note(park: Callable[..., Any], *arguments: object) -> object:
        small = park(*arguments)
        sizes.add(small.size)
        return small

    wrap("isomer.pipeline.frames.parking.FrameParking.park", park_and_note)
    return sizes


def record_statuses() -> list[Any]:
    """Return a list that gets the status of the job after each report of its work."""
    statuses = []

    def advance_and_note(advance: Callable[..., None], job: Any, *arguments: object) -> None:
        advance(job, *arguments)
        statuses.append(job.read_status())

    wrap("isomer.system.steps.JobProgress.advance", advance_and_note)
    return statuses


def finish_videos_at_once() -> None:
    """Let `isomer segment` succeed without reading or writing anything."""
    from isomer.pipeline import Summary

    answer("isomer.pipeline.video.write_video", Summary(outputs=[], frames=3, seconds=1))


def finish_batch_videos_at_once(action: Callable[[], object] = lambda: None) -> None:
    """Let a batch in this process call a function for each video, instead of loading networks and segmenting."""
    from isomer.batch.worker import VideoResult

    def segment(*_: object) -> VideoResult:
        action()
        return VideoResult((), 2)

    answer(f"{_BATCH_WORKER}.load", None)
    replace(f"{_BATCH_WORKER}.segment", segment)


def pretend_ray(error: Exception | None = None) -> list[object]:
    """Pretend a Ray that does no work, or fails to start; return a list that gets the tasks of each batch."""
    queues: list[object] = []

    def start_workers(*_: object) -> AbstractContextManager[Callable[[object], None]]:
        if error:
            raise error
        return nullcontext(queues.append)

    replace_item(sys.modules, "ray", SimpleNamespace(__spec__=ModuleSpec("ray", None)))
    replace(_STAGES["starting Ray"], start_workers)
    return queues


def stop_after_storing(count: int, error: type[BaseException]) -> list[int]:
    """Stop a run once, when it has stored so many frames; return a list that gets the index of each new frame."""
    indices = []

    def append_or_stop(append: Callable[..., None], maps: Any, *arguments: object) -> None:
        indices.append(maps.frame.index)
        if len(indices) == count + 1:
            raise error
        append(maps, *arguments)

    wrap("isomer.pipeline.store.append_maps", append_or_stop)
    return indices


def while_corrections_are_tracked(action: Callable[[], object]) -> None:
    """Run an action once in another thread, when a project has been read and its corrections are tracked."""
    actions = [action]

    def act_and_finish(finish: Callable[..., None], *arguments: object) -> None:
        if actions:
            with ThreadPoolExecutor(1) as pool:
                pool.submit(actions.pop()).result()
        finish(*arguments)

    wrap("isomer.pipeline.store.finish_tracking", act_and_finish)


def open_next_project_with(results: object) -> None:
    """Let the next reader of a project get these results instead of those in its file."""
    waiting = [results]
    wrap(
        "isomer.pipeline.projects._open_results",
        lambda open_results, *arguments: waiting.pop() if waiting else open_results(*arguments),
    )


def record_exports() -> list[tuple[Any, ...]]:
    """Return a list that gets network, path and format of each export, which writes nothing."""
    name = "isomer.runtime.exporting.export.export_network"
    answer(name, 0.0)
    return record(name, lambda *arguments, **_: arguments)


def use_gif_encoder(encode: Callable[..., bytes], estimate: Callable[..., float]) -> None:
    """Let stickers be encoded, and their size be estimated, by functions of images, frame rate and colors."""
    codecs = resolve_name("isomer.media.writing.messenger._CODECS")
    replace_item(codecs, "cutout-gif", codecs["cutout-gif"]._replace(encode=encode, estimate=estimate))
