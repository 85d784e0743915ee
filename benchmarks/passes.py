"""Isomer with the tracker in passes, `isomer.tracking`, in place of today's tracker.

    python benchmarks/passes.py ARGUMENTS OF isomer

Filling and edges are those of the product. It gives the masks of a plain run only, without IDs, names, points or
hiding, and it holds a whole shot in memory.
"""

import os
from collections.abc import Iterable, Iterator, Sequence

from isomer.cli.main import console
from isomer.flow.frame_window import HeldFrames
from isomer.flow.network_input import CandidateFrame
from isomer.objects.filling.filler import FinishedFrame
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.tracked_intervals import Interval
from isomer.pipeline import stream
from isomer.pipeline.maps.main_maps import Voter
from isomer.runtime.networks.sam2 import Sam2
from isomer.tracking.passes import track_shot
from isomer.tracking.references import Finder, Reference

_FRAMES_WITH_FLOW = 120  # frames whose flow is kept


def split_shots(candidates: Iterable[CandidateFrame]) -> Iterator[list[CandidateFrame]]:
    """Yield the frames of each shot."""
    shot: list[CandidateFrame] = []
    for candidate in candidates:
        if candidate.starts_shot and shot:
            yield shot
            shot = []
        shot.append(candidate)
    yield shot


def hold_frames(shot: Sequence[CandidateFrame]) -> HeldFrames:
    """Return the frames of a shot by their positions in it."""
    frames = HeldFrames(_FRAMES_WITH_FLOW)
    for position, candidate in enumerate(shot):
        frames.add(position, candidate.frame)
    return frames


def track_frames(candidates: Iterable[CandidateFrame], vote: Voter, sam: Sam2, *_: object) -> Iterator[Interval]:
    """Yield the intervals between the key frames of a video, as today's tracker does."""
    for shot in split_shots(candidates):
        yield from _track_shot(shot, vote, sam)


def _track_shot(shot: Sequence[CandidateFrame], vote: Voter, sam: Sam2) -> Iterator[Interval]:
    frames = hold_frames(shot)
    finder, objects = Finder(frames, sam), Track([], {})

    def finish(key: Reference) -> FinishedFrame:
        if not key.mask.any():
            return FinishedFrame(key.position, {}, finder.shape)
        finished = FinishedFrame(key.position, {objects: key.logits}, finder.shape)
        finished.read_hair(finder.read_close_up(key.position, key.window))
        return finished

    def create_interval(*keys: FinishedFrame) -> Interval:
        start, end = keys[0].position, keys[-1].position
        return Interval(frames.copy(start, end), [keys], starts_shot=start == 0)

    keys = map(finish, track_shot(finder, len(shot), lambda position: vote(shot[position], False)))
    last = next(keys)
    for key in keys:
        yield create_interval(last, key)
        last = key
    yield create_interval(last)


if __name__ == "__main__":
    os.environ["ISOMER_REUSE"] = "0"  # or the two trackers would take each other's stored maps
    stream.track_frames = track_frames
    console()
