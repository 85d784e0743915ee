"""Tasks and sessions for tests of the server: each runs in the worker process in place of the real one."""

import os
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from itertools import islice
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer import Session
from isomer.corrections.history import begin_step, commit_steps
from isomer.corrections.painting import is_painted, read_painted
from isomer.corrections.spreading import list_range
from isomer.errors import InputError
from isomer.flow.backward import add_backward_flow
from isomer.masks import Mask
from isomer.media import Frame
from isomer.media.bars import mark_bars
from isomer.media.labels import extend_labels, resize_labels
from isomer.objects.corrections import Correction
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.geometry import cell_at, draw_box
from isomer.options import VideoOptions
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.store import open_session
from isomer.serve.options import Limits
from isomer.serve.workers import tasks
from isomer.serve.workers.result_tasks import ResultRequest, write_result
from isomer.serve.workers.tasks import JobFields
from isomer.serve.workers.worker_process import Report
from isomer.storage import Results, Step
from isomer.storage.job import job_results
from isomer.storage.patch import Patch
from stand_ins.color_sam import ColorSam
from stand_ins.networks import let_search_choose, use_tracker

type Values = NDArray[np.uint8]


class _Segmenter:
    """Segments each frame with a function."""

    tracks = False

    def __init__(self, predict: Callable[[Frame], Values], has_bystanders: bool = False) -> None:
        self._predict, self._has_bystanders = predict, has_bystanders

    def draw_maps(self, frames: Iterable[Frame], task: MapTask) -> Iterator[FrameMaps]:
        for frame, backward_flow in islice(add_backward_flow(frames), task.start - task.first_position, None):
            values = self._predict(frame)
            is_main = np.arange(values.shape[1]) < values.shape[1] * (2 / 3 if self._has_bystanders else 1)
            yield FrameMaps(frame, values, values * is_main, starts_shot=backward_flow is None)


class Selector(Session):
    """A session that needs no network: a correction changes its frame, and then all others of its range alike.

    A point to remove drops its object. A point to add, a box, a mask or a stroke adds these pixels to the object there,
    or to a new one. Undoing, deleting and limiting are those of the real session.
    """

    _splits = False
    _sides: tuple[float, ...] = (0.16,)  # of the squares that a point may mean, as fractions of the frame

    def __init__(self, frames: Any, results: Results, options: VideoOptions) -> None:
        super().__init__(frames, results)
        self._frames = frames

    def list_meanings(self, frame: int, x: float, y: float, **_: bool) -> list[Mask]:
        return [draw_box((x - side / 2, y - side / 2, side, side), (100, 100)) for side in self._sides]

    def prepare(self, position: int) -> Iterator[None]:
        yield

    def _apply(self, correction: Correction, number: int) -> int:
        results, position = self.results, self.results.position_of(correction.frame)
        labels = results.at_step(number - 1).labels[position]
        dropped = [int(labels[cell_at(point, labels.shape)]) for point in correction.remove]
        points = correction.brush.points if correction.brush else () if self._splits else correction.add
        clicked = [int(labels[cell_at(point, labels.shape)]) for point in points]
        new_id = 1 + max((obj.id for obj in results.objects.objects), default=0)
        object_id = correction.object_id or max(clicked, default=0) or new_id
        target = {"is_whole": True, "dropped": dropped, "object_id": object_id * (not dropped), "rest_id": 0}
        begin_step(results, correction, number).targets = [target]
        self._change(number, position)
        commit_steps(results)
        return object_id

    def _spread(self, number: int) -> Iterator[tuple[int, bool]]:
        for position in list_range(self.results, number):
            self._change(number, position)
            yield position, True

    def _change(self, number: int, position: int) -> None:
        before = self.results.at_step(number - 1)
        values = before.maps[position]
        old = resize_labels(extend_labels(before.labels[position]), values.shape) * (values > 127)
        new = self._draw(self.results.steps[number], old.copy())
        added, removed = ((new > 0) & (new != old)) * np.uint8(255), (old > 0) * (new == 0) * np.uint8(255)
        self.results.store_patch(number, position, Patch(added, removed, new * (new != old)))

    def _draw(self, step: Step, labels: Values) -> Values:
        correction, [target] = step.correction, step.targets
        labels[np.isin(labels, target["dropped"])] = 0
        if correction.mask:
            labels[labels == target["object_id"]] = 0
        if is_painted(correction):
            erases = correction.brush and correction.brush.erase
            labels[read_painted(correction, labels.shape)] = 0 if erases else target["object_id"]
        side = self._sides[correction.meaning % len(self._sides)]
        boxes = [(x - side / 2, y - side / 2, side, side) for x, y in correction.add]
        for box in filter(None, [*boxes, correction.box]):
            labels[draw_box(box, labels.shape)] = target["object_id"]
        return labels


class Eraser(Selector):
    """A session in which any correction empties its range. It spreads to three frames, then waits for `release`."""

    def list_meanings(self, frame: int, x: float, y: float, **_: bool) -> list[Mask]:
        return []

    def prepare(self, position: int) -> Iterator[None]:
        for other in (position, position + 1):
            (self._frames.path.parent / f"prepared-{other}").touch()
            yield

    def _apply(self, correction: Correction, number: int) -> int:
        if correction.object_id == 99:
            raise InputError("number=99: no such object")
        return super()._apply(correction, number)

    def _spread(self, number: int) -> Iterator[tuple[int, bool]]:
        clicked = self.results.corrections[number - 1].frame
        for count, position in enumerate(sorted(list_range(self.results, number), key=lambda n: abs(n - clicked))):
            while count == 3 and not (self._frames.path.parent.parent / "released").exists():
                time.sleep(0.02)
                yield clicked, True
            self._change(number, position)
            yield position, True

    def _draw(self, step: Step, labels: Values) -> Values:
        return 0 * labels


class Splitter(Selector):
    """The same, but a point to add is always on a thing of its own, a small or a large one."""

    _splits, _sides = True, (0.16, 0.32)


def open_color_session(*arguments: Any) -> Session:
    """Open the real session, which tracks by colors instead of with SAM 2 for the rest of this process."""
    use_tracker(ColorSam())
    return open_session(*arguments)


def quick(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    for frames_done in range(4):
        report(frames_done, 3)
    return {"frames_total": 3, "width": 96, "height": 64, "fps": 25.0}


def noisy(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Store probability maps of noise, which hardly compress."""
    random = np.random.default_rng(0)
    segmenter = _Segmenter(lambda frame: random.integers(0, 256, frame.image.shape[:2], np.uint8))
    return tasks.segment(folder, options, limits, report, segmenter)


def segment_bright(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Segment the bright pixels."""
    return tasks.segment(folder, options, limits, report, _Segmenter(_find_bright))


def segment_everybody(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Segment the bright pixels, as a search for people would that needs no detector for the rest of this process."""
    let_search_choose(list)
    fields = segment_bright(folder, options, limits, report)
    _mark_as_searched(folder)
    return fields


def _mark_as_searched(folder: Path) -> None:
    results = Results.open(job_results(folder))
    results.searched_names = frozenset({"person"})
    results.store_steps()


def segment_in_bars(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Find the bars, and segment the red pixels."""

    class Segmenter(_Segmenter):
        def draw_maps(self, frames: Iterable[Frame], task: MapTask) -> Iterator[FrameMaps]:
            return super().draw_maps(mark_bars(frames), task)

    segmenter = Segmenter(lambda frame: (frame.image[..., 0] > 150) * np.uint8(255))
    return tasks.segment(folder, options, limits, report, segmenter)


def with_bystanders(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Segment the bright pixels; those in the right third are bystanders."""
    return tasks.segment(folder, options, limits, report, _Segmenter(_find_bright, has_bystanders=True))


def held(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Segment the bright pixels of five frames, and of the others after `release`."""

    def predict(frame: Frame) -> Values:
        if frame.index == 5:
            hold(folder)
        return _find_bright(frame)

    fields = tasks.segment(folder, options, limits, report, _Segmenter(predict))
    _mark_as_searched(folder)
    return fields


def held_late(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Segment the bright pixels of 52 frames, and of the others after `release`; note the index of each."""

    def predict(frame: Frame) -> Values:
        if frame.index == 52:
            hold(folder)
        with (folder.parent / "segmented").open("a") as file:
            print(frame.index, file=file)
        return _find_bright(frame)

    return tasks.segment(folder, options, limits, report, _Segmenter(predict))


def _find_bright(frame: Frame) -> Values:
    return np.where(frame.image.max(2) > 150, 255, 0).astype(np.uint8)


def endless(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    report(0, None)
    (folder / "half-done").write_bytes(b"")
    time.sleep(600)
    raise AssertionError


def dying_at_first(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Take the process down, as a codec would, but only for the server's first job."""
    if len(list(folder.parent.glob("*/job.json"))) == 1:
        os._exit(9)
    return quick(folder, options, limits, report)


def fail_with_quality(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Fail with a message that names the requested quality."""
    raise InputError(f"quality {options.quality}, size {options.preset_values.size}")


def segment_with_names(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    """Segment the bright pixels. With the detector each object is a kite, and the warning says which options ran."""
    fields = segment_bright(folder, replace(options, names=False), limits, report)
    results = Results.open(job_results(folder))
    if options.uses_detector:
        results.steps[0].objects = [replace(obj, name="kite") for obj in results.steps[0].objects]
        commit_steps(results)
    return fields | {"warning": f"names={options.names} commercial={options.commercial}"}


def faulty(folder: Path, options: VideoOptions, limits: Limits, report: Report) -> JobFields:
    raise ZeroDivisionError("a secret of the server")


def fail_with_full_disk(*_: object) -> None:
    """Fail as on a full disk."""
    try:
        Path("/dev/full").write_bytes(b"x")
    except OSError as error:
        raise InputError("cannot be written") from error  # as writers of outputs do


def dying_at_load(options: VideoOptions) -> None:
    os._exit(9)


def hold(folder: Path) -> None:
    """Wait until the test has called `release` with the folder of all jobs; `folder` is that of one."""
    while not (folder.parent / "released").exists():
        time.sleep(0.02)


def release(jobs: Path) -> None:
    (jobs / "released").touch()


def checking_when_released(folder: Path, limits: Limits) -> None:
    hold(folder)


def writing_when_released(
    folder: Path, request: ResultRequest, path: Path, limits: Limits, max_bytes: int, report: Report
) -> None:
    report(3, 10)
    hold(folder)
    write_result(folder, request, path, limits, max_bytes, report)
