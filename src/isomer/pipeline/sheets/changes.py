"""A sheet of frames that corrections have changed: the source with the marks, and the cutout before and after."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import groupby

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.history import list_visible_changes
from isomer.flow import ANCHOR_INTERVAL
from isomer.media import Frame, SegmentedFrame
from isomer.objects.contact_sheet import draw_text_row
from isomer.objects.corrections import Correction
from isomer.options import VideoOptions
from isomer.pipeline.outputs import refine_results
from isomer.pipeline.sheets.pictures import Grid, Picture, View, find_marked
from isomer.storage import Results

_MAX_FRAMES = 12  # on a sheet
_VISIBLE = 64  # difference of alpha, of 255, that a picture has to show


def draw_correction_sheet(
    frames: Iterable[Frame], results: Results, options: VideoOptions, first: int = 1
) -> NDArray[np.uint8]:
    """Return the sheet of the corrections from a number on, uint8 RGB [H, W, 3]."""
    corrections = results.corrections[first - 1 :]
    marked = {results.position_of(correction.frame) for correction in corrections}
    numbers = range(first, len(results.corrections) + 1)
    changed = {position for number in numbers for position in list_visible_changes(results, number)}
    if not marked:
        return draw_text_row("no frame has changed")
    positions = choose_positions(marked, changed)
    grid = Grid.fit(len(positions), group_size=3)
    before, after = (_read_frames(frames, each, options, positions) for each in (results.at_step(first - 1), results))
    return grid.draw([_draw_frame(old, new, corrections, grid.side) for old, new in zip(before, after, strict=True)])


def choose_positions(marked: Collection[int], changed: Collection[int]) -> list[int]:
    """Return the frames to show: those with marks, then the changed ones that are farthest from the chosen ones."""
    chosen = [min(marked)]
    for candidates in set(marked), set(changed):
        while len(chosen) < _MAX_FRAMES and (remaining := sorted(candidates.difference(chosen))):
            distances = np.abs(np.subtract.outer(remaining, chosen)).min(axis=1)
            is_end = np.isin(remaining, [min(candidates), max(candidates)])  # where a correction goes wrong most often
            chosen.append(remaining[np.lexsort((distances, is_end))[-1]])
    return sorted(chosen)


def _read_frames(
    frames: Iterable[Frame], results: Results, options: VideoOptions, positions: Sequence[int]
) -> Iterator[SegmentedFrame]:
    """Yield the frames at some positions. Edges begin afresh at each anchor, so whole intervals can be skipped."""
    for _, group in groupby(positions, lambda position: position // ANCHOR_INTERVAL):
        wanted = list(group)
        span = range(wanted[0], wanted[-1] + 1)
        refined = refine_results(frames, results, options, True, span)
        yield from (frame for position, frame in zip(span, refined, strict=True) if position in wanted)


def _draw_frame(
    before: SegmentedFrame, after: SegmentedFrame, corrections: Sequence[Correction], side: int
) -> dict[str, Picture]:
    """Return the three pictures of a frame by their captions."""
    old_alpha, new_alpha = before.alpha_values(), after.alpha_values()
    own = [correction for correction in corrections if correction.frame == after.index]
    differs = cv2.absdiff(old_alpha, new_alpha) > _VISIBLE
    view = View(differs | find_marked(own, differs.shape), side)
    source = view.show(after.image)
    for correction in own:
        view.draw_marks(source, correction)
    return {
        f"frame {after.index}": source,
        "before": view.show_cutout(after.image, old_alpha),
        "after" if differs.any() else "unchanged": view.show_cutout(after.image, new_alpha),
    }
