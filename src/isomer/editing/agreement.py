"""Stop tracking a correction where its result agrees with what is stored, so that it costs only what it changes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

import numpy as np

from isomer.editing.layers import Layers
from isomer.editing.prompt import Effect, Prompt
from isomer.editing.prompt_tracker import TrackedFrame
from isomer.media.labels import resize_labels
from isomer.objects.geometry import coverage, measure_thickness
from isomer.results import Results

_CALM_FRAMES = 12  # in a row that a correction leaves as they are, after which it ends on that side
# Thickness of a change that counts as none, as a fraction of that in the corrected frame, within limits that are
# fractions of the diagonal: SAM 2 never draws quite the same outline twice.
_TOLERANCE, _MIN_TOLERANCE, _MAX_TOLERANCE = 0.6, 0.008, 0.015


class AgreementWatch:
    """Watches the frames that a user's prompt changes, outward from its own, which shows it already.

    In maps that no tracker has drawn, an error comes and goes, so there a correction never ends early.
    `read_layers` returns the frame at a position as it is now.
    """

    def __init__(self, results: Results, prompt: Prompt, read_layers: Callable[[int], Layers]) -> None:
        self._prompt, self._read_layers, self._calm = prompt, read_layers, {1: 0, -1: 0}
        self._is_active = results.is_tracked and not prompt.source_id and _is_last(results, prompt)
        if self._is_active:
            now, earlier = read_layers(prompt.position), results.at_step(len(results.steps) - 2)
            before = Layers(earlier, prompt.position, now.mask.shape)
            is_main = resize_labels(earlier.main_maps[prompt.position], now.mask.shape) >= 255 * results.threshold
            # A new object has to reach all frames, and so has a bystander that becomes a main object.
            self._is_active = coverage(is_main, before.mask_of(prompt.object_id)) > 0.5
            change = _measure_change(before, now)
            self._tolerance = float(np.clip(_TOLERANCE * change, _MIN_TOLERANCE, _MAX_TOLERANCE))
            if prompt.effect is Effect.TRIM and change < _MAX_TOLERANCE:  # it selects an object as it is
                self._calm = dict.fromkeys(self._calm, _CALM_FRAMES)

    def is_reached(self, direction: int) -> bool:
        """Whether the later frames, for 1, or the earlier ones, for -1, may stay as they are."""
        return self._is_active and self._calm[direction] >= _CALM_FRAMES

    def watch(self, frames: Iterable[TrackedFrame]) -> Iterator[TrackedFrame]:
        """Yield the frames; each has to be drawn before the next is taken."""
        for frame in frames:
            direction = int(np.sign(frame.position - self._prompt.position))
            is_watched = self._is_active and direction and not self.is_reached(direction)
            before = self._read_layers(frame.position) if is_watched else None
            yield frame
            if before:
                is_visible = bool((frame.probability >= 0.5).any())  # a hidden target may come back
                is_calm = is_visible and _measure_change(before, self._read_layers(frame.position)) < self._tolerance
                self._calm[direction] = self._calm[direction] + 1 if is_calm else 0


def _is_last(results: Results, prompt: Prompt) -> bool:
    """Whether a prompt is all of the last step, and all steps before it have reached their frames."""
    *earlier, last = results.steps
    is_alone = len(last.prompts) == 1 and last.prompts[0]["position"] == prompt.position
    return bool(earlier) and earlier[-1].is_complete and is_alone


def _measure_change(before: Layers, after: Layers) -> float:
    return measure_thickness(before.owners * before.mask != after.owners * after.mask)
