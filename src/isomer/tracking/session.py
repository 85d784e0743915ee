"""A video, its results and the tracker: click, track, undo."""

from __future__ import annotations

from collections.abc import Generator, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property, partial
from numbers import Integral

import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError, InputError
from isomer.flow.key_frames import MAX_KEY_DISTANCE
from isomer.flow.shot import Shot
from isomer.masks import Mask, to_probability
from isomer.media import Frame
from isomer.media.annotations.rle import decode_rle
from isomer.media.labels import MAX_ID, object_ids
from isomer.networks.sam2 import load_sam2
from isomer.objects.corrections import Correction
from isomer.results import Results
from isomer.runtime import Runtime
from isomer.tracking.click_checks import ClickGuard, describe_excess, describe_outcome, is_click, warn
from isomer.tracking.clicks import ClickReader
from isomer.tracking.drawing import draw_tracked, track_erasure
from isomer.tracking.geometry import cell_at
from isomer.tracking.layers import Layers
from isomer.tracking.prompt import Effect, Prompt
from isomer.tracking.proposers import Proposer, propose_from_maps
from isomer.tracking.rules import RULES
from isomer.tracking.shots import read_images, store_empty_frames
from isomer.tracking.tracker import TrackedFrame, Tracker


class Session:
    """Select and correct the objects of a video with clicks; a context manager. One thread uses it at a time.

    A click that changes nothing, or much more than its part, gives a `UserWarning`: at once for its own frame, and at
    the end of `track` for the others.

    Args:
        frames: RGB images, uint8 [H, W, 3], in a list or an array; or `Frame`s that can be read again, such as
            `isomer.open_frames(path)`.
        results: Results of these frames, which the session changes; None to begin without objects.
        detail: Has no effect; earlier versions took it.
        key_interval: SAM 2 runs on at least every N-th frame; optical flow fills in the rest.
        runtime: Backend, device and precision of the networks.

    Raises:
        InputError: The frames are invalid.
    """

    def __init__(
        self,
        frames: Iterable[Frame] | Iterable[NDArray[np.uint8]],
        results: Results | None = None,
        *,
        detail: int = 256,
        key_interval: int = MAX_KEY_DISTANCE,
        runtime: Runtime = Runtime(),
    ) -> None:
        if isinstance(frames, (str, Iterator)) or not isinstance(frames, Iterable):
            raise ArgumentError(
                "frames", type(frames).__name__, "cannot be read again; pass a list or isomer.open_frames(path)"
            )
        self._frames, self._key_interval, self._runtime = frames, key_interval, runtime
        self._owns_results = results is None
        self.results = Results() if results is None else results
        if results is None:
            store_empty_frames(frames, self.results)
        self._positions = {frame.index: position for position, frame in enumerate(self.results.frame_times)}
        self._tracker: Tracker | None = None  # of the last shot, with its features
        self._work: Iterator[int] | None = None  # of `track`, which goes on where it was interrupted
        self._done = 0  # frames that this work has yielded

    def __enter__(self) -> Session:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Free the features, and delete the results unless they were passed in."""
        self._tracker = self._work = None
        if self._owns_results:
            self.results.close()

    def click(self, frame: int, x: float, y: float, *, remove: bool = False, object_id: int | None = None) -> Mask:
        """Add or remove the thing at a point, and return the mask of all objects in this frame, bool [H, W].

        Args:
            frame: Index of the frame.
            x: Distance from the left edge: in pixels if x and y are integers, otherwise as a fraction of the frame.
            y: Distance from the top edge.
            remove: Whether the point is off the object.
            object_id: ID of the object; None for the one that the thing belongs to, or a new one.

        Raises:
            InputError: There is no such frame, or the point is outside it.
        """
        height, width = self._frame_shape
        is_pixel = isinstance(x, Integral) and isinstance(y, Integral)
        point = (float(x + 0.5) / width, float(y + 0.5) / height) if is_pixel else (float(x), float(y))
        if not all(0 <= value <= 1 for value in point):
            problem = f"outside the frame of {width} x {height}; pass pixels as integers, or fractions from 0 to 1"
            raise ArgumentError("point", (x, y), problem)
        add, remove_points = ((), (point,)) if remove else ((point,), ())
        self.add(Correction(frame, add, remove_points, object_id=object_id))
        return self.mask(self._position_of(frame))

    def add(self, correction: Correction) -> int:
        """Apply a correction to its frame, and return the ID of its object, or 0; `track` changes the other frames.

        Raises:
            InputError: There is no such frame, or no free ID.
        """
        return self._add(correction, Effect.EXTEND)

    def select(self, frame: int, x: float, y: float, meaning: int = 0) -> int:
        """Return the ID of the one object at a point, given as fractions; it is added or split off if need be."""
        return self._add(Correction(frame, add=((x, y),), meaning=meaning), Effect.TRIM)

    def list_meanings(self, frame: int, x: float, y: float, *, remove: bool = False) -> list[Mask]:
        """Return the things that a click may mean, bool [h, w] each, in the order of `Correction.meaning`.

        The point is given as fractions. Nothing changes.
        """
        position, points = self._position_of(frame), ((x, y),)
        prompt = Prompt(position, 0, remove=points) if remove else Prompt(position, 0, add=points)
        return [candidate.mask for candidate in self._open_reader(position, 0).list_meanings(prompt)]

    def propose(self, proposer: Proposer) -> None:
        """Add the prompts that a proposer makes for each shot to the last step; `track` applies them."""
        for positions in self.results.shots:
            prompts = proposer(self._open_tracker(positions[0]).shot, self.results)
            self.results.steps[-1].prompts += [prompt.to_dict() for prompt in prompts]
        self.results.commit(is_complete=False)
        self._restart()

    def track(self) -> Iterator[int]:
        """Carry all new prompts through their shots, outward; yield the position of each frame once it is stored.

        Stop iterating to interrupt it; the next call does what is left.
        """
        if self.results.steps[-1].is_complete:
            return
        work = self._work = self._work or self._run(self._list_tasks())
        try:
            while self._work is work and (position := next(work, None)) is not None:
                self._done += 1
                yield position
        except (Exception, KeyboardInterrupt):
            self._restart()
            raise

    def finish(self) -> None:
        """Run `track` to its end."""
        for _ in self.track():
            pass

    @property
    def pending(self) -> int:
        """Number of frames that `track` has yet to yield, at most; a frame counts once per object."""
        return max(sum(len(self.results.shot_at(task[0].position)) for task in self._list_tasks()) - self._done, 0)

    def undo(self) -> bool:
        """Take back the last correction; return whether there was one."""
        if not self.results.corrections:
            return False
        self.results.undo()
        self._restart()
        return True

    def redo(self) -> bool:
        """Restore the correction that was undone last; return whether there was one."""
        if not self.results.undone:
            return False
        self.results.redo()
        self._restart()
        return True

    def prepare(self, position: int) -> Iterator[None]:
        """Compute the features of a frame, then of the key frames around it, for quicker clicks; yields after each."""
        tracker = self._open_tracker(position)
        return tracker.prepare(position, lambda other: self._read_layers(tracker, other).mask)

    def mask(self, position: int, object_id: int | None = None) -> Mask:
        """Return the mask of one object or of all in a frame as it is now, bool [H, W]."""
        layers = Layers(self.results, position, self._frame_shape)
        return layers.mask if object_id is None else layers.mask_of(object_id)

    def masks(self, object_id: int | None = None) -> Iterator[Mask]:
        """Finish tracking, then yield the mask of one object or of all in each frame, bool [H, W]."""
        self.finish()
        return (self.mask(position, object_id) for position in range(len(self.results)))

    # Corrections

    def _add(self, correction: Correction, effect: Effect) -> int:
        """Apply a correction whose points to add have this effect."""
        position = self._position_of(correction.frame)
        step = self.results.begin(correction)
        self._restart()
        used_ids = [*(obj.id for obj in step.objects), *(max(p.object_id, p.rest_id) for p in self._list_prompts())]
        free_id = 1 + max(used_ids, default=0)  # a correction adds one object at most
        problems = []
        try:
            for prompt in _split(correction, position):
                if any(_selects(Prompt.from_dict(earlier), prompt) for earlier in step.prompts):
                    continue
                hides_all = not prompt.object_id and prompt.mask is not None and not prompt.mask.any()
                for object_id in object_ids(self.results.labels[position]) if hides_all else [prompt.object_id]:
                    addressed = replace(prompt, object_id=object_id, effect=effect)
                    problems.append(self._apply(addressed, free_id, correction.meaning))
            if correction.redraw and not correction.changes_frame:
                self._propose_redrawing(position, correction.object_id)
        except BaseException:
            self.results.undo()
            self.results.undone.clear()
            raise
        self.results.commit(is_complete=False)
        if not step.prompts and correction.box:
            problems.append("the box changes nothing; draw a larger one")
        elif not step.prompts and correction.remove:
            subject = f"object {correction.object_id} is not" if correction.object_id else "no object is"
            problems.append(f"the click changes nothing, because {subject} at its point; click on the mask")
        for problem in filter(None, problems):
            warn(correction.frame, problem)
        return int(step.prompts[0]["object_id"]) if step.prompts else 0

    def _apply(self, prompt: Prompt, free_id: int, meaning: int) -> str | None:
        """Complete a user's prompt, store it in the last step, and change its frame; return a warning, if any."""
        reader = self._open_reader(prompt.position, free_id)
        if not (answer := reader.read(prompt, meaning)):
            return None
        layers, (complete, logits) = reader.layers, answer
        if complete.object_id > MAX_ID:
            raise InputError(f"no free object ID; correct one of the {MAX_ID} objects")
        probability = to_probability(2 * logits)
        if prompt.mask is not None and complete.mask is prompt.mask and prompt.mask.size >= logits.size:
            probability = prompt.mask.astype(np.float32)  # as it was painted, in all its detail
            layers = Layers(self.results, prompt.position, probability.shape)
        layers.draw(complete, probability)
        if prompt.mask is not None and not prompt.mask.any():  # the object is hidden in this frame only
            complete = replace(complete, effect=Effect.EXTEND)
        self.results.steps[-1].prompts.append(complete.to_dict())
        if not is_click(complete):
            return None
        return describe_excess(complete, layers, Layers(self.results, prompt.position, layers.mask.shape))

    def _open_reader(self, position: int, free_id: int) -> ClickReader:
        tracker = self._open_tracker(position)
        earlier = [prompt for prompt in self._list_prompts() if prompt.position == position]
        return ClickReader(tracker, self._read_layers(tracker, position), free_id, earlier)

    def _propose_redrawing(self, position: int, object_id: int | None) -> None:
        sizes = {obj.id: obj.area * obj.frames for obj in self.results.objects.objects}
        large = [n for n, size in sizes.items() if size >= RULES.bystander * max(sizes.values())]
        prompts = propose_from_maps(
            self._open_tracker(position).shot, self.results, [object_id] if object_id else large
        )
        self.results.steps[-1].prompts += [prompt.to_dict() for prompt in prompts]
        if not self.results.steps[-1].prompts:
            warn(*self._describe_unclear(position))

    def _describe_unclear(self, position: int) -> tuple[int, str]:
        return self.results.frame_times[position].index, "no clear object to redraw; add a point on it first"

    # Tracking

    def _list_prompts(self) -> list[Prompt]:
        return [Prompt.from_dict(prompt) for step in self.results.steps for prompt in step.prompts]

    def _list_tasks(self) -> list[list[Prompt]]:
        """Return the prompts that have not reached all frames, in groups of one step, shot and object."""
        steps = self.results.steps
        first = max((number + 1 for number, step in enumerate(steps) if step.is_complete), default=0)
        tasks: dict[tuple[int, range, int, int], list[Prompt]] = {}
        for number, step in enumerate(steps[first:], first):
            for order, prompt in enumerate(map(Prompt.from_dict, step.prompts)):
                is_click = step.correction is not None and prompt.rough is None
                key = number, self.results.shot_at(prompt.position), prompt.object_id, order if is_click else -1
                tasks.setdefault(key, []).append(prompt)
        # A later prompt that replaces the object makes tracking it from an earlier one needless.
        items = list(tasks.items())
        return [
            task
            for count, (key, task) in enumerate(items, 1)
            if task[0].source_id
            or task[0].rest_id
            or task[0].effect is Effect.ERASE
            or not any(other[1:3] == key[1:3] and later[0].effect is Effect.REPLACE for other, later in items[count:])
        ]

    def _run(self, tasks: Sequence[Sequence[Prompt]]) -> Iterator[int]:
        problems = []
        for count, task in enumerate(tasks, 1):
            # The frames of later corrections show these already.
            corrected = {later[0].position for later in tasks[count:] if _is_about(later[0], task[0])}
            problems += yield from self._run_task(task, corrected, {later[0].position for later in tasks[count:]})
        self.results.commit()
        self._restart()
        if (correction := self.results.steps[-1].correction) and (outcome := describe_outcome(self.results)):
            problems.append((correction.frame, outcome))
        for frame, problem in problems:
            warn(frame, problem)

    def _run_task(
        self, prompts: Sequence[Prompt], corrected: set[int], waiting: set[int]
    ) -> Generator[int, None, list[tuple[int, str]]]:
        """Track one object through its shot; later prompts wait in some frames, and have corrected it in some.

        Returns:
            Warnings, each with the index of its frame.
        """
        prompt = prompts[0]
        tracker = self._open_tracker(prompt.position)
        is_user = len(prompts) == 1 and prompt.mask is not None and len(self.results.steps) > 1
        known = [other for other in self._list_prompts() if other.position in tracker.shot.positions]
        earlier = [other for other in known if other.object_id == prompt.object_id and (other.add or other.remove)]
        fixed = corrected | self._find_painted(prompt.object_id) | ({prompt.position} if is_user else set())

        def read_mask(position: int) -> Mask:
            # Not of the object that a thing is split from: in a close-up of a group, SAM 2 goes over to a neighbor.
            return self._read_layers(tracker, position).mask_of(prompt.object_id)

        read_layers = partial(self._read_layers, tracker)
        if prompt.effect is Effect.ERASE:
            if prompt.mask is not None and prompt.position not in waiting:
                # An earlier correction that was tracked only after this click may have drawn the thing again.
                read_layers(prompt.position).draw(prompt, prompt.mask.astype(np.float32))
            frames = track_erasure(tracker, prompt, read_layers)
        else:
            frames = tracker.track(prompts, read_mask, earlier)
        guard = ClickGuard(prompt, read_layers)
        if is_user and is_click(prompt):
            frames = guard(frames)
        if is_user and prompt.mask is not None and not prompt.mask.any():
            nearest = sorted(tracker.shot.positions, key=lambda position: abs(position - prompt.position))
            positions = nearest if prompt.effect is Effect.REPLACE else nearest[:1]
            frames = (TrackedFrame(position, np.zeros((1, 1), np.float32)) for position in positions)
        painted = {self._positions[correction.frame] for correction in self.results.corrections if correction.mask}
        is_clear = False
        for position in draw_tracked(tracker.shot, self.results, prompt, frames, fixed, waiting | painted):
            is_clear = True
            yield position
        if not is_clear and len(self.results.steps) > 1:
            return [self._describe_unclear(prompt.position)]
        return [(self.results.frame_times[prompt.position].index, problem) for problem in guard.list_problems()]

    def _find_painted(self, object_id: int) -> set[int]:
        """Return the positions of the frames whose last correction of an object is a mask."""
        is_painted = {
            int(prompt["position"]): step.correction.mask is not None
            for step in self.results.steps
            for prompt in step.prompts
            if step.correction and prompt["object_id"] == object_id and not prompt["rough"]
        }
        return {position for position, value in is_painted.items() if value}

    def _restart(self) -> None:
        self._work, self._done = None, 0

    # Frames

    @cached_property
    def _frame_shape(self) -> tuple[int, ...]:
        return next(iter(read_images(self._frames, self.results.frame_times, range(1)))).shape[:2]

    def _position_of(self, index: int) -> int:
        if index not in self._positions:
            first, last = min(self._positions), max(self._positions)
            raise ArgumentError("frame", index, f"not among the segmented frames; use one of {first} to {last}")
        return self._positions[index]

    def _open_tracker(self, position: int) -> Tracker:
        if self._tracker is None or position not in self._tracker.shot.positions:
            shot = Shot(
                partial(read_images, self._frames, self.results.frame_times),
                self.results.shot_at(position),
                self._key_interval,
            )
            self._tracker = Tracker(load_sam2(self._runtime), shot)
        return self._tracker

    def _read_layers(self, tracker: Tracker, position: int) -> Layers:
        return Layers(self.results, position, tracker.shot.map_shape(position))


def _split(correction: Correction, position: int) -> Iterator[Prompt]:
    """Yield the prompts of a correction. Points that are given together may complete different objects."""
    object_id = correction.object_id or 0
    if correction.mask or correction.box:
        mask = decode_rle(**correction.mask) > 0 if correction.mask else None
        yield Prompt(position, object_id, correction.add, correction.remove, correction.box, mask)
        return
    if correction.add:
        groups = [correction.add] if object_id else [(point,) for point in correction.add]
        yield from (Prompt(position, object_id, points, correction.remove) for points in groups)
    yield from (Prompt(position, object_id, remove=(point,)) for point in correction.remove)


def _selects(earlier: Prompt, prompt: Prompt) -> bool:
    """Whether the mask of an earlier prompt has all points to add, which would only be tracked again."""
    mask = None if earlier.effect is Effect.ERASE else earlier.mask
    return mask is not None and bool(prompt.add) and all(mask[cell_at(point, mask.shape)] for point in prompt.add)


def _is_about(prompt: Prompt, other: Prompt) -> bool:
    return other.object_id in (prompt.object_id, prompt.source_id)
