"""A video, its results and the tracker: click, track, undo."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from numbers import Integral

import numpy as np
from numpy.typing import NDArray

from isomer.corrections.applying import apply_correction, find_lost_object
from isomer.corrections.history import (
    commit_steps,
    count_unchanged,
    delete_step,
    keep_listed,
    limit_step,
    list_changed_frames,
    redo_step,
    undo_step,
)
from isomer.corrections.layers import Layers
from isomer.corrections.painting import paint_alpha
from isomer.corrections.spreading import list_range, spread_target
from isomer.corrections.target import Target
from isomer.corrections.transfer import transfer_correction
from isomer.corrections.workspace import Workspace
from isomer.errors import ArgumentError
from isomer.masks import Mask
from isomer.media import Frame
from isomer.objects.corrections import Correction
from isomer.options import QualityPreset, SegmenterOptions
from isomer.runtime import Runtime
from isomer.storage import Results, Step
from isomer.storage.shots import store_empty_frames


@dataclass(eq=False)
class _Spreading:
    """A correction on its way through its frames. It goes on where it was interrupted."""

    number: int
    step: Step
    correction: Correction | None  # that the step had at the beginning
    frames: Iterator[tuple[int, bool]]  # see `Session._spread`
    count: int = 0  # frames so far, of all its targets
    is_on_last_target: bool = False
    finished: set[int] = field(default_factory=set)  # positions that it will not change again


class Session:
    """Select and correct the objects of a video with clicks; a context manager. One thread uses it at a time.

    A correction that changes nothing gives a `UserWarning`. Corrections have numbers from 1, in their order. An
    argument `frame` is the index of a frame in its video, and `position` counts the session's frames from 0; they are
    equal unless the frames are an excerpt.

    Args:
        frames: RGB images, uint8 [H, W, 3], in a list or an array; or `Frame`s that can be read again, such as
            `isomer.open_frames(path)`.
        results: Results of these frames, which the session changes; None to begin without objects.
        quality: Quality of the tracking: `fast`, `default` or `best`.
        detail: Size of the close-ups in which a network adds detail, 0 for none; None for that of the quality.
        key_interval: SAM 2 runs on at least every N-th frame; None for the interval of the quality.
        runtime: Backend, device and precision of the networks.

    Raises:
        InputError: The frames are invalid.
    """

    def __init__(
        self,
        frames: Iterable[Frame] | Iterable[NDArray[np.uint8]],
        results: Results | None = None,
        *,
        quality: str | QualityPreset = "default",
        detail: int | None = None,
        key_interval: int | None = None,
        runtime: Runtime = Runtime(),
    ) -> None:
        if isinstance(frames, (str, Iterator)) or not isinstance(frames, Iterable):
            raise ArgumentError(
                "frames", type(frames).__name__, "cannot be read again; pass a list or isomer.open_frames(path)"
            )
        preset = SegmenterOptions(quality=quality).preset_values if isinstance(quality, str) else quality
        preset = preset if detail is None else replace(preset, detail=detail)
        preset = preset if key_interval is None else replace(preset, key_interval=max(key_interval, 1))
        self._owns_results = results is None
        self.results = Results() if results is None else results
        if results is None:
            store_empty_frames(frames, self.results)
        self._workspace = Workspace(frames, self.results, preset, runtime)
        self._spreading: _Spreading | None = None

    def __enter__(self) -> Session:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Free the features, and delete the results unless they were passed in."""
        self._spreading = None
        self._workspace.close()
        if self._owns_results:
            self.results.close()

    def click(self, frame: int, x: float, y: float, *, remove: bool = False, object_id: int | None = None) -> Mask:
        """Add or remove what is at a point, and return the mask of all objects in this frame, bool [H, W].

        Args:
            frame: Index of the frame.
            x: Distance from the left edge: in pixels if x and y are integers, otherwise as a fraction of the frame.
            y: Distance from the top edge.
            remove: Whether the point is off the object.
            object_id: ID of the object; None for the one that the point belongs to, or a new one.

        Raises:
            InputError: There is no such frame, or the point is outside it.
        """
        height, width = self._workspace.frame_shape
        is_pixel = isinstance(x, Integral) and isinstance(y, Integral)
        point = (float(x + 0.5) / width, float(y + 0.5) / height) if is_pixel else (float(x), float(y))
        if not all(0 <= value <= 1 for value in point):
            problem = f"outside the frame of {width} x {height}; pass pixels as integers, or fractions from 0 to 1"
            raise ArgumentError("point", (x, y), problem)
        add, remove_points = ((), (point,)) if remove else ((point,), ())
        self.add(Correction(frame, add, remove_points, object_id=object_id))
        return self.mask(self.results.position_of(frame))

    def add(self, correction: Correction) -> int:
        """Apply a correction to its frame, and return the ID of its object, or 0; `track` changes the other frames.

        It is read in the frame as the earlier corrections leave it, so these are first tracked up to there.

        Raises:
            InputError: There is no such frame, its range does not include it, or there is no free ID.
        """
        return self.insert(len(self.results.steps), correction)

    def insert(self, number: int, correction: Correction) -> int:
        """Do what `add` does, but before the correction with a number. The later ones stay as they are."""
        if not correction.includes(correction.frame):
            raise ArgumentError("frame", correction.frame, "outside the correction's start and end; widen them")
        self._finish_after(number - 1)
        self._track_to(self.results.position_of(correction.frame))
        if not self.can_read(correction):
            self.finish()
        return self._apply(correction, number)

    def select(self, frame: int, x: float, y: float, meaning: int = 0) -> int:
        """Return the ID of the one object at a point, given as fractions; it is added or split off if need be."""
        return self.add(Correction(frame, add=((x, y),), meaning=meaning, select=True))

    def list_meanings(
        self, frame: int, x: float, y: float, *, remove: bool = False, select: bool = False, for_cover: bool = False
    ) -> list[Mask]:
        """Return the masks that a click may mean, bool [h, w] each, in the order of `Correction.meaning`.

        The point is given as fractions. With `select`, the meanings are those of `select`; for `for_cover`, see
        `Correction`. Nothing changes.
        """
        position = self.results.position_of(frame)
        self._track_to(position)
        click = self._workspace.seen_for(for_cover).read_click(position, (x, y), adds=not (remove or select))
        return click.wholes if select else [meaning.mask for meaning in click.list_meanings()]

    def track(self) -> Iterator[int]:
        """Carry all new corrections to their other frames, outward; yield the position of each once it is stored.

        Stop iterating to interrupt it; the next call does what is left.
        """
        self._renew_unfinished()
        while self._list_unfinished():
            if (position := self._advance()) is not None:
                yield position

    def finish(self) -> None:
        """Run `track` to its end."""
        for _ in self.track():
            pass

    @property
    def pending(self) -> int:
        """Number of frames that `track` has yet to yield, at most; a frame counts once per target."""
        results, spreading = self.results, self._find_spreading()
        counts = (len(results.steps[n].targets or ()) * len(list_range(results, n)) for n in self._list_unfinished())
        return max(sum(counts) - (spreading.count if spreading else 0), 0)

    @property
    def is_on_last_target(self) -> bool:
        """Whether `track` will not return to the frame that it has just yielded."""
        spreading = self._find_spreading()
        return len(self._list_unfinished()) <= 1 and (spreading is None or spreading.is_on_last_target)

    def has_reached(self, position: int) -> bool:
        """Return whether a frame has all corrections, so that `track` will not change it."""
        results, spreading = self.results, self._find_spreading()
        for number in self._list_unfinished():
            correction = results.corrections[number - 1]
            is_own_frame = correction.changes_frame and correction.frame == results.frame_times[position].index
            is_passed = spreading and spreading.number == number and position in spreading.finished
            if not (is_own_frame or is_passed) and position in list_range(results, number):
                return False
        return True

    def can_read(self, correction: Correction) -> bool:
        """Return whether the corrections have reached all frames on which the meaning of a new one depends."""
        position = self.results.position_of(correction.frame)
        if not self._list_unfinished():
            return True
        # Redrawing compares the frames of the shot, and so does adding an object that the frame may have lost.
        if not (correction.changes_frame and self.has_reached(position)):
            return False
        return not (correction.add and find_lost_object(self._workspace.seen_for(correction.for_cover), position))

    def is_finished_after(self, number: int) -> bool:
        """Return whether the corrections after one have reached all their frames."""
        return all(other <= number for other in self._list_unfinished())

    def undo(self) -> bool:
        """Take back the last correction; return whether there was one."""
        if not self.results.corrections:
            return False
        undo_step(self.results)
        return True

    def redo(self) -> bool:
        """Restore the correction that was undone last; return whether there was one."""
        if not self.results.undone:
            return False
        redo_step(self.results)
        return True

    def delete(self, number: int) -> None:
        """Delete any correction for good. The later ones stay as they are.

        Raises:
            InputError: There is no such correction.
        """
        self._finish_after(number)
        delete_step(self.results, number)

    def limit(self, number: int, start: int | None, end: int | None) -> None:
        """Give a correction another `Correction.start` and `end`; `track` carries it to frames that are new in it.

        Raises:
            InputError: There is no such correction, or the range does not include its frame.
        """
        self._finish_after(number)
        limit_step(self.results, number, start, end)

    def keep_only(self, corrections: Sequence[Correction]) -> list[int]:
        """Change the corrections until they follow a list; return the numbers of those to `insert`, in this order."""
        if (unchanged := count_unchanged(self.results, corrections)) < len(corrections):
            self._finish_after(unchanged + 1)
        return keep_listed(self.results, corrections)

    def take_over(self, stored: Results, number: int, chosen: Collection[int] = ()) -> None:
        """Add a correction of other results of the video as what it has meant there; see `transfer_correction`."""
        self.finish()
        transfer_correction(self._workspace, stored, number, chosen)

    def list_changed_frames(self, number: int) -> list[tuple[int, int]]:
        """Return the first and the last index of each run of frames that a correction has changed so far."""
        return list_changed_frames(self.results, number)

    def prepare(self, position: int) -> Iterator[None]:
        """Compute the features of a frame for quicker clicks, near its objects and then all over; yields after each."""
        mask = self._workspace.read_layers(position).mask
        for around in mask, np.zeros_like(mask):
            self._workspace.open_tracker(position).close_up(position, around)
            yield

    def mask(self, position: int, object_id: int | None = None) -> Mask:
        """Return the mask of one object or of all in a frame as it is now, bool [H, W]."""
        layers = Layers(self.results, position, self._workspace.frame_shape)
        mask = layers.mask
        for correction in self.results.corrections:
            if correction.mask and correction.frame == self.results.frame_times[position].index:
                # The map has fewer pixels than were painted.
                mask = paint_alpha(mask * np.uint8(255), correction, Layers(self.results, position).mask) > 127
        return mask if object_id is None else mask & (layers.owners == object_id)

    def masks(self, object_id: int | None = None) -> Iterator[Mask]:
        """Finish tracking, then yield the mask of one object or of all in each frame, bool [H, W]."""
        self.finish()
        return (self.mask(position, object_id) for position in range(len(self.results)))

    def _apply(self, correction: Correction, number: int) -> int:
        return apply_correction(self._workspace, correction, number)

    def _spread(self, number: int) -> Iterator[tuple[int, bool]]:
        """Carry a correction to its frames; yield each position, and whether it is that of the last target."""
        targets = self.results.steps[number].targets or []
        for content in targets:
            for position in spread_target(self._workspace, number, Target.from_dict(content)):
                yield position, content is targets[-1]

    def _advance(self) -> int | None:
        """Carry the first unfinished correction to one more frame, and return its position; None if it has ended."""
        number = self._list_unfinished()[0]
        step = self.results.steps[number]
        spreading = self._find_spreading() or _Spreading(number, step, step.correction, self._spread(number))
        self._spreading = None  # after an error, it begins again
        if (reached := next(spreading.frames, None)) is None:
            step.is_complete = True
            commit_steps(self.results)
            return None
        position, spreading.is_on_last_target = reached
        spreading.count += 1
        if spreading.is_on_last_target:
            spreading.finished.add(position)
        self._spreading = spreading
        return position

    def _find_spreading(self) -> _Spreading | None:
        """Return the interrupted work, unless its correction has been changed or is no longer the next one."""
        spreading = self._spreading
        if spreading is None or self._list_unfinished()[:1] != [spreading.number]:
            return None
        step = self.results.steps[spreading.number]
        return spreading if step is spreading.step and step.correction is spreading.correction else None

    def _list_unfinished(self) -> list[int]:
        return [number for number, step in enumerate(self.results.steps) if step.has_patches and not step.is_complete]

    def _track_to(self, position: int) -> None:
        self._renew_unfinished()
        while not self.has_reached(position):
            self._advance()

    def _finish_after(self, number: int) -> None:
        """Finish the corrections after one that is about to change. What they do must not depend on when that is."""
        if not self.is_finished_after(number):
            self.finish()

    def _renew_unfinished(self) -> None:
        """Apply the corrections again that were stopped halfway in results of format 2, which lack their targets."""
        steps, unfinished = self.results.steps, list[Correction]()
        while steps[-1].correction and not (steps[-1].has_patches or steps[-1].is_complete):
            unfinished.insert(0, steps[-1].correction)
            undo_step(self.results)
        for correction in unfinished:
            self.add(correction)
