"""Pass the corrections of a video to the shots that they change."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import groupby
from operator import itemgetter
from typing import TYPE_CHECKING, NamedTuple

from isomer._legacy.corrections.edited_maps import EditedMaps, next_id
from isomer._legacy.corrections.shot_corrections import ShotCorrector
from isomer._legacy.corrections.shot_frames import ShotReader
from isomer.masks import Mask
from isomer.objects.tracked_object import MapSequence, add_object
from isomer.objects.video_objects import VideoObjects

if TYPE_CHECKING:
    from isomer.objects.corrections import Correction


class _Step(NamedTuple):
    """A frame that was just corrected."""

    done: int  # number of corrections so far
    shot: ShotCorrector
    position: int
    added: dict[int, Mask]  # objects to follow, by ID
    ends_shot: bool  # whether no later correction is in the shot


class VideoCorrector:
    """Applies corrections, given with the positions of their frames, to whole shots."""

    def __init__(
        self,
        reader: ShotReader,
        maps: MapSequence,
        objects: VideoObjects,
        corrections: Sequence[tuple[int, Correction]],
        threshold: float,
    ) -> None:
        self._times, self._corrections = objects.frame_times, corrections
        self._reader, self._corrected = reader, {position for position, _ in corrections}
        self._create_corrector = partial(ShotCorrector, maps=maps, labels=objects.labels, threshold=threshold)
        self.objects = {obj.id: obj for obj in objects.objects}  # with the added ones

    def write_shots(self, maps: EditedMaps, labels: EditedMaps, report: Callable[[int, int], object]) -> None:
        """Write the masks of all frames that the corrections change."""
        for step in self._correct_frames():
            if step.added:
                step.shot.follow_added_objects(step.position, step.added, report)
            if step.ends_shot:
                step.shot.write(maps, labels, report)

    def _correct_frames(self) -> Iterator[_Step]:
        """Correct frame after frame. A shot is in memory only from its first correction to its last."""
        shots = self._reader.read(self._times, self._corrected)
        shot_indices = {frame.position: index for index, frames in enumerate(shots) for frame in frames}
        ends = {shot_indices[position]: count for count, (position, _) in enumerate(self._corrections, 1)}
        unfinished: dict[int, ShotCorrector] = {}
        count = 0
        for position, run in groupby(self._corrections, itemgetter(0)):
            index = shot_indices[position]
            if index not in unfinished:
                unfinished[index] = self._create_corrector(self._reader.add_features(shots[index], self._corrected))
            shot, follows = unfinished[index], False
            for _, correction in run:
                count += 1
                follows |= correction.follows and correction.may_add
                for object_id in shot.correct(position, correction, next_id(self.objects)):
                    self.objects.setdefault(object_id, add_object(object_id, self._times[position]))
            if ends_shot := count == ends[index]:
                del unfinished[index]
            yield _Step(count, shot, position, shot.find_added_objects(position) if follows else {}, ends_shot)
