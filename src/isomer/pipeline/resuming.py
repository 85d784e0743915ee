"""What the stream needs to go on in the middle of a video, with exactly the maps of a run that was never stopped.

It goes on at an anchor. Every stage but the tracker has a bounded memory, so it only has to read some earlier frames
again. The tracker's memory has no bound, so its state is stored, without the networks and the frames. No pixels
reach the disk, because they may show whom the output hides: a state only names its frames, and they are read again.
"""

import math
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from itertools import islice
from pathlib import Path
from typing import NamedTuple

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.network_input import CandidateFrame, PreparedFrame
from isomer.masks import Probability
from isomer.media import Frame
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.identities import Identities
from isomer.objects.tracking.tracked_frames import MAX_DELAY, TrackerState
from isomer.options import QualityPreset
from isomer.pipeline.map_task import MapTask, SaveState
from isomer.pipeline.maps.key_intervals import KeyFrame
from isomer.pipeline.maps.main_maps import Voter
from isomer.pipeline.stream_networks import StreamNetworks
from isomer.system.records import list_given, load_record, save_record

_PACKAGES = "isomer.flow.", "isomer.runtime.networks.", "isomer.objects.", "isomer.pipeline."
_LINES_REACH = 64  # earlier frames on which the ropes of a frame depend
_MAX_INTERVAL = MAX_DELAY - TRACKING.look_ahead  # frames that the tracker finishes at once within a shot


def count_warm_up(preset: QualityPreset) -> int:
    """Return the number of frames that the stream has to read before the one at which it goes on."""
    return (4 if preset.has_ropes else 2) * ANCHOR_INTERVAL


class TrackerStart(NamedTuple):
    """Where the tracker begins.

    Attributes:
        state: Its state, which it changes from here on.
        candidates: The frames that it takes next.
        offer_state: Is offered the state before each frame; None if no states are saved.
        position_in_part: Position of the first map that it draws, counted from the last cut or restart.
        stored_frames: Number of its first maps that a stopped run has stored already.
    """

    state: TrackerState
    candidates: Iterator[CandidateFrame]
    offer_state: Callable[[TrackerState], None] | None
    position_in_part: int
    stored_frames: int


def start_tracker(
    candidates: Iterator[CandidateFrame], task: MapTask, networks: StreamNetworks, voter: Voter
) -> TrackerStart:
    """Return a new state of the tracker, or the task's saved one. The voter is turned off if the state needs none."""
    shared = {"propose": voter, "sam": networks.sam, "describe": networks.describe}
    first = task.first_position
    if task.state_file:
        state, candidates = _restore_state(task.state_file, candidates, first, shared)
    else:
        identities = Identities(networks.describe) if task.has_objects else None
        search = task.search._replace(is_generous=task.is_for_hiding)
        state = TrackerState(search, identities, first, first, first)
    voter.is_on = state.search.has_votes

    offer_state = None
    if task.save_state:
        offer_state = _create_saver(task.save_state, task.start, networks.preset, shared)
    position_in_part = state.finished - state.part_start
    stored_frames = max(task.start - state.finished, 0)
    return TrackerStart(state, candidates, offer_state, position_in_part, stored_frames)


def _create_saver(
    save: SaveState, start: int, preset: QualityPreset, shared: Mapping[str, object]
) -> Callable[[TrackerState], None]:
    """Return a function that is offered the tracker's state before each frame, and saves some.

    Args:
        save: Stores a state.
        start: Position at which this run has begun.
        preset: Values of the tracker.
        shared: The networks and functions to which a state may refer, by name.
    """
    reach, step = (_LINES_REACH, ANCHOR_INTERVAL) if preset.has_ropes else (1, 2 * ANCHOR_INTERVAL)  # 1: a median
    names = {id(value): name for name, value in shared.items()}

    def name(value: object) -> str | None:
        return _name_frame(value) if isinstance(value, (Frame, CandidateFrame)) else names.get(id(value))

    def offer(state: TrackerState) -> None:
        nonlocal start
        exact = state.finished + reach  # the first frame whose maps it would give exactly
        if exact + _MAX_INTERVAL > start + step:  # the next interval may end beyond that anchor
            start = math.ceil(exact / ANCHOR_INTERVAL) * ANCHOR_INTERVAL
            save(start, partial(save_record, value=state, packages=_PACKAGES, name=name))

    return offer


def _restore_state(
    file: Path, candidates: Iterator[CandidateFrame], first_position: int, shared: Mapping[str, object]
) -> tuple[TrackerState, Iterator[CandidateFrame]]:
    """Return a saved state, with the frames that wait in it, and the frames that it takes next."""
    numbered = enumerate(candidates, first_position)

    def provide(names: set[str]) -> dict[str, object]:
        found = dict(shared)
        while names - found.keys():
            _, candidate = next(numbered)
            found |= {name: item for item in (candidate, candidate.frame) if (name := _name_frame(item)) in names}
        return found

    state: TrackerState = load_record(file, _PACKAGES, provide)
    first = state.position
    return state, (candidate for position, candidate in numbered if position >= first)


def list_needed_frames(file: Path) -> list[int]:
    """Return the indices of the frames that `start_tracker` has to get for a saved state."""
    return [int(name.split()[1]) for name in list_given(file) if name.startswith(("frame ", "candidate "))]


def skip_to_anchor_before(frames: Iterator[PreparedFrame], task: MapTask) -> Iterator[PreparedFrame]:
    """Return the frames of a run without the tracker from one anchor before its start; no average reaches further."""
    return islice(frames, task.start - ANCHOR_INTERVAL - task.first_position, None)


def skip_to_second_anchor(keys: Iterator[tuple[KeyFrame, Probability]]) -> Iterator[tuple[KeyFrame, Probability]]:
    """Yield the key frames of a run without the tracker from their second anchor on, without the frames before it."""
    for key, probability in islice(keys, 1, None):
        if key.is_anchor:
            yield key._replace(distance=1), probability
            break
    yield from keys


def _name_frame(item: Frame | CandidateFrame) -> str:
    return f"frame {item.index}" if isinstance(item, Frame) else f"candidate {item.frame.index}"
