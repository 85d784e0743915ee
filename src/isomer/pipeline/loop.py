"""The three ways from the frames of a video to their maps, and everything that they remember; `stream` calls them."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from functools import partial
from itertools import chain, islice, repeat, starmap
from pathlib import Path
from typing import NamedTuple, TypeVar

import numpy as np
from numpy.typing import NDArray

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.correspondence import KeyFrameMatcher
from isomer.flow.network_input import CandidateFrame
from isomer.masks import Probability, Window, probability_to_uint8, window_size
from isomer.media import Frame
from isomer.media.frame import HD_FRAME, LARGE_FRAME
from isomer.objects.cropping import CroppedFrame
from isomer.objects.faint_objects import add_all_traces, add_faint_objects, add_twins
from isomer.objects.filling.filler import Filler
from isomer.objects.filling.frame_detail import TrackedDetail
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.main_object import keep_main_object
from isomer.objects.tracking.identities import Identities
from isomer.objects.tracking.named import Search
from isomer.objects.tracking.tracked_frames import TrackerState, track_frames
from isomer.objects.tracking.tracked_intervals import fill_interval
from isomer.options import SegmenterOptions
from isomer.pipeline.frames.parking import FrameParking
from isomer.pipeline.maps.interpolated_frames import interpolate_frames
from isomer.pipeline.maps.key_intervals import KeyFrame, group_by_key_frame
from isomer.pipeline.maps.live_frames import Request, follow_live
from isomer.pipeline.maps.map_memory import MapMemory
from isomer.pipeline.maps.median import take_medians
from isomer.pipeline.maps.ropes import add_ropes
from isomer.pipeline.maps.smoothing import smooth
from isomer.pipeline.resuming import SaveState, create_saver, restore_state, skip_to_second_anchor
from isomer.pipeline.stream_networks import StreamNetworks
from isomer.runtime.machine import count_workers, usable_cores
from isomer.system.prefetch import Stages
from isomer.system.timing import timed_items

_Item = TypeVar("_Item")


class MapTask(NamedTuple):
    """What is asked of the loop for one video."""

    has_objects: bool = False  # whether to draw all objects too, not only the main ones
    has_flow: bool = False  # whether to estimate the flow to the frame before
    is_live: bool = False  # whether each frame leaves at once, with the networks' newest result
    first_position: int = 0  # of the first frame in the video, for a shard
    search: Search = Search()  # what the detector has found, for the tracker
    # Whether the objects are to be hidden. No guess of bars or a screen limits them then, and a live map also has all
    # that has changed since the networks read the frame.
    is_for_hiding: bool = False
    start: int = 0  # anchor at which a stopped run goes on, or 0; the earlier frames get no maps, see `resuming`
    state_file: Path | None = None  # with the tracker's state for that anchor
    save_state: SaveState | None = None  # stores the states for later anchors
    pictures: Sequence[Window | None] = ()  # of the first frames, if a stopped run has stored them


class VideoLoop(Stages):
    """The state of one video: its threads, the memory of the networks, and the large frames that wait on disk.

    `track`, `interpolate` and `follow` are the three ways to draw its maps. They take the frames of `read_ahead`.
    """

    def __init__(self, networks: StreamNetworks, options: SegmenterOptions, task: MapTask, first: Frame) -> None:
        whole = first.whole if isinstance(first, CroppedFrame) else first  # bars may end
        pixels = math.prod(window_size(options.window) if options.window else whole.size)
        self._networks, self._task = networks, task
        self._preset = replace(options.preset_values, has_faint_bystanders=networks.has_faint_bystanders)
        self._max_step, self._pixels = options.max_step, pixels
        self._frames_ahead = 0 if task.is_live else options.ahead
        # A key frame holds the frames before it, so fewer of these wait if they are large.
        super().__init__((self._frames_ahead + 1) // 2 if pixels > HD_FRAME else self._frames_ahead)
        self._memory = MapMemory(self._preset.key_interval)
        self._parking: FrameParking | None = None
        if pixels > LARGE_FRAME and not task.is_live:
            if isinstance(self._preset.flow, str):
                parking = FrameParking(self._preset.size, is_tracked=networks.sam is not None)
                self._parking = self.enter_context(closing(parking))
            else:  # the estimators of users may need all pixels
                self.ahead = 0

    def read_ahead(self, frames: Iterator[Frame]) -> Iterator[Frame]:
        """Return the frames from a thread of their own; large ones are small until `_fetch`."""
        if self._parking:
            is_fetched = chain(repeat(False, self._task.start - self._task.first_position), repeat(True))
            frames = map(self._parking.park, frames, is_fetched)
        return self._queue(frames, self._frames_ahead)

    def hand_over(self, maps: Iterator[FrameMaps]) -> Iterator[FrameMaps]:
        """Return the maps from a thread of their own."""
        return self._queue(maps, 2 * self._frames_ahead)

    def track(self, frames: Iterator[Frame]) -> Iterator[FrameMaps]:
        """Let SAM 2 draw the objects for which the main network votes."""
        networks, preset, task = self._networks, self._preset, self._task
        assert networks.sam

        def propose(candidate: CandidateFrame) -> Probability:
            if not has_votes:
                return np.zeros((1, 1), np.float32)
            inputs = candidate.create_input()
            return self._memory.update(inputs, partial(networks.predict, inputs), backward=None, frames=0)

        candidates = self.prefetch(timed_items("cuts", networks.inputs.list_candidates(frames)))
        shared = {"propose": propose, "sam": networks.sam, "detect": networks.detect, "describe": networks.describe}
        first, identities = task.first_position, Identities(networks.describe) if task.has_objects else None
        state = TrackerState(task.search._replace(detect=networks.detect), identities, first, first, first)
        if task.state_file:
            state, candidates = restore_state(task.state_file, candidates, first, shared)
        first, is_generous, has_votes = state.finished, state.search.is_generous, state.search.has_votes
        in_part = first - state.part_start
        saver = task.save_state and create_saver(task.save_state, task.start, preset, shared)
        intervals = track_frames(candidates, propose, networks.sam, preset, state, saver)
        # Small close-ups may lose a limb that the flow would only smear, which is the better mistake for hiding.
        filler = Filler(TrackedDetail(networks.detail, preset.key_detail), None if is_generous else networks.sam)
        filled = self.map(partial(fill_interval, filler), timed_items("tracking", intervals), count_workers())
        maps: Iterator[FrameMaps] = chain.from_iterable(filled)
        if not is_generous:  # hiding keeps every part
            maps = take_medians(maps)
        if preset.has_ropes:
            maps = add_ropes(self.prefetch(maps), in_part)
        return (item._replace(frame=self._fetch(item.frame)) for item in islice(maps, max(task.start - first, 0), None))

    def interpolate(self, frames: Iterator[Frame]) -> Iterator[FrameMaps]:
        """Take the main network's maps of the key frames, and fill in the frames between them."""
        networks, preset = self._networks, self._preset

        def recall(key: KeyFrame, run_network: Callable[[], Probability]) -> tuple[KeyFrame, Probability]:
            def predict() -> Probability:
                rough, features = run_network(), networks.features
                return add_twins(rough, features.recall(key.network_input.images[0])) if features else rough

            backward = key.interval.backward if key.interval and not key.is_anchor else None
            probability = self._memory.update(key.network_input, predict, backward, key.distance)
            hair = self._memory.find_hair(key.network_input, networks.features) if networks.features else None
            return key._replace(hair=hair), probability

        needs_matches = preset.smoothing or preset.key_interval > 1 or preset.detail
        matcher = KeyFrameMatcher(preset.size) if needs_matches else None
        prepared = timed_items("cuts", networks.inputs.prepare(frames))
        if start := self._task.start:  # an average has no map from before the last anchor
            prepared = islice(prepared, start - ANCHOR_INTERVAL - self._task.first_position, None)
        keys = timed_items("matching", group_by_key_frame(prepared, matcher))
        if self._pixels <= HD_FRAME or usable_cores() > 2:  # else one more thread would only hold more frames
            keys = self.prefetch(keys)
        maps = starmap(recall, networks.main.run(keys))
        smoothed = self.prefetch(smooth(maps, preset.smoothing) if preset.smoothing else maps)
        smoothed = skip_to_second_anchor(smoothed) if start else smoothed
        has_objects = self._task.has_objects
        return interpolate_frames(smoothed, networks.detail, has_objects, self._fetch, preset.has_faint_bystanders)

    def follow(self, frames: Iterator[Frame]) -> Iterator[FrameMaps]:
        """Move the networks' newest map along the flow, while they work on a later frame."""
        networks, preset, has_objects = self._networks, self._preset, self._task.has_objects
        age = 0  # of the memory, in frames
        last: Probability | None = None
        hair: NDArray[np.uint8] | None = None  # the newest; it is coarse enough to hold for the next frames

        def predict(request: Request) -> Probability:
            nonlocal age, last, hair
            frame, earlier, backward, distance = request
            age = age + distance if backward and age + distance < ANCHOR_INTERVAL else 0
            inputs = networks.inputs.create_input(frame, earlier)
            rough = self._memory.update(inputs, partial(networks.predict, inputs), backward if age else None, distance)
            if networks.features:
                hair = probability_to_uint8(self._memory.find_hair(inputs, networks.features))
            if self._task.is_for_hiding:
                rough = add_all_traces(rough) if preset.has_faint_bystanders else rough
            elif not has_objects:
                rough = keep_main_object(rough)
            elif preset.has_faint_bystanders:
                rough = add_faint_objects(rough)
            known = [(last, backward)] if backward and age and last is not None else []
            last = networks.detail(frame.decoded, rough, [backward] if backward else [], known)
            return last

        maps = follow_live(frames, predict, KeyFrameMatcher(preset.size), self._max_step, self._task.is_for_hiding)
        return (item._replace(hair=hair) for item in self.enter_context(closing(maps)))

    def _fetch(self, frame: Frame) -> Frame:
        return self._parking.fetch(frame) if self._parking else frame.replace()

    def _queue(self, items: Iterator[_Item], ahead: int) -> Iterator[_Item]:
        return self.prefetch(items, min(ahead, 1) if self._pixels > LARGE_FRAME else ahead)
