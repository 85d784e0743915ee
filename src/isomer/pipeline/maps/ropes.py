"""Add taut ropes and rods to the tracker's maps. They are thinner than a pixel of SAM 2's masks.

One frame cannot tell a rope from a pole that passes. So a line is drawn if the frames around it show it clearly.
Most videos have no rope, so only a few frames are searched until one of them has a clear line.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, repeat

import cv2
import numpy as np

from isomer.flow.frame_window import HeldFrames
from isomer.flow.thin_lines import Line, find_lines
from isomer.objects.frame_maps import FrameMaps, split_at_cuts
from isomer.system.timing import timed

ROPES_REACH = 64
"""Earlier frames on which the ropes of a frame depend."""
_STEPS = -4, 4, -2, 2, -3, 3, -1, 1  # to the frames that show the backdrop; the first four in the shot count
_WITNESSES, _MIN_CLEAR = 10, 3  # frames on each side that are asked about a line, and those that have to show it
_TURN, _TURN_PER_FRAME = np.radians([6, 2.5])  # by which a rope's direction may differ between frames
_SHIFT, _SHIFT_PER_FRAME = 6, 4  # the same for its place, in pixels
_PROBE_INTERVAL, _PROBE_REACH = 4, 12  # frames between two that are always searched, and those around a find that are
_LEAD = max(_STEPS) + _PROBE_REACH  # later frames on which a frame's lines depend
_DELAY = _LEAD + _WITNESSES  # the same for its ropes


def add_ropes(frames: Iterable[FrameMaps], first: int = 0) -> Iterator[FrameMaps]:
    """Yield the maps of a video with ropes, given the position of the first; they depend on `ROPES_REACH` before."""
    for part, start in split_at_cuts(frames, first):
        yield from _add_to_part(part, start)


def _add_to_part(frames: Iterable[FrameMaps], start: int) -> Iterator[FrameMaps]:
    held, waiting = HeldFrames(cached_frames=4 * max(_STEPS) ** 2), dict[int, FrameMaps]()
    lines: dict[int, list[Line]] = {}  # of the frames that have been searched

    def search(position: int) -> list[Line]:
        if position not in lines:
            others = [position + step for step in _STEPS if position + step in held][:4]
            with timed("ropes"):
                lines[position] = find_lines(held, position, others, waiting[position].main_values > 127)
        return lines[position]

    last_needed = -1  # position up to which all frames are searched
    for position, maps in enumerate(chain(frames, repeat(None, _DELAY)), start):
        if maps:
            held.add(position, maps.frame)
            waiting[position] = maps
        ahead, behind, finished = position - max(_STEPS), position - _LEAD, position - _DELAY
        if ahead in waiting and ahead % _PROBE_INTERVAL == 0 and any(line.is_clear for line in search(ahead)):
            last_needed = ahead + _PROBE_REACH
        if behind in waiting and behind <= last_needed:
            search(behind)
        held.forget_before(behind + 1 + min(_STEPS))
        if finished in waiting:
            ropes = [line for line in lines.get(finished, ()) if _is_confirmed(line, finished, lines)]
            yield _draw(waiting.pop(finished), ropes)
            lines.pop(finished - _WITNESSES, None)


def _is_confirmed(line: Line, position: int, lines: Mapping[int, Sequence[Line]]) -> bool:
    witnesses = (
        any(other.is_clear and _are_alike(line, other, abs(number - position)) for other in others)
        for number, others in lines.items()
        if abs(number - position) <= _WITNESSES
    )
    return sum(witnesses) >= _MIN_CLEAR


def _are_alike(line: Line, other: Line, frames: int) -> bool:
    """Whether a line, or a piece of it, is another one some frames earlier or later."""
    direction, own = complex(*(other.end - other.start)), complex(*(line.end - line.start))
    aside = abs((complex(*(line.start - other.start)) / direction).imag * abs(direction))
    is_parallel = abs(np.angle(own / direction)) < _TURN + _TURN_PER_FRAME * frames
    return bool(is_parallel and aside < _SHIFT + _SHIFT_PER_FRAME * frames)


def _draw(maps: FrameMaps, lines: Sequence[Line]) -> FrameMaps:
    ropes = np.zeros_like(maps.main_values)
    for line in lines:
        cv2.line(ropes, line.start.tolist(), line.end.tolist(), 255)
        ropes[line.pixels[:, 1], line.pixels[:, 0]] = 255
    return maps.add(ropes)
