"""Pass the corrections of a video to the shots that they change."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from operator import itemgetter
from typing import TYPE_CHECKING

from isomer.objects.close_up import Mask
from isomer.objects.shot_corrections import ShotCorrector
from isomer.objects.shot_frames import ShotReader
from isomer.objects.tracked_object import EditedMaps, MapSequence, add_object, next_id
from isomer.objects.video_objects import VideoObjects

if TYPE_CHECKING:
    from isomer.objects.corrections import Correction


class VideoCorrector:
    """Applies corrections, given with the positions of their frames, to whole shots or to the last frame."""

    def __init__(
        self,
        reader: ShotReader,
        maps: MapSequence,
        objects: VideoObjects,
        corrections: Sequence[tuple[int, Correction]],
        threshold: float,
    ) -> None:
        self._times, self._corrections = objects.frame_times, corrections
        shots = reader.read(self._times, {position for position, _ in corrections})
        self._shots = [ShotCorrector(shot, maps, objects.labels, threshold) for shot in shots]
        self.objects = {obj.id: obj for obj in objects.objects}  # with the added ones

    def write_shots(self, maps: EditedMaps, labels: EditedMaps, report: Callable[[int, int], object]) -> None:
        """Write the masks of all frames that the corrections change."""
        for _, shot, position, added in self._correct_frames():
            if added:
                shot.follow_added_objects(position, added, report)
        for shot in self._shots:
            shot.write(maps, labels, report)

    def write_last_frame(self, maps: EditedMaps, labels: EditedMaps) -> int:
        """Write only the last corrected frame, or the first with an added object; return the number of corrections."""
        for count, shot, position, added in self._correct_frames():
            if added or count == len(self._corrections):
                maps[position], labels[position] = shot.read_corrected_frame(position)
                return count
        return 0

    def _correct_frames(self) -> Iterator[tuple[int, ShotCorrector, int, dict[int, Mask]]]:
        """After each frame, yield the number of corrections so far, its shot, its position and objects to follow."""
        count = 0
        for position, run in groupby(self._corrections, itemgetter(0)):
            shot, follows = next(shot for shot in self._shots if position in shot), False
            for _, correction in run:
                count += 1
                follows |= correction.follows and correction.may_add
                for object_id in shot.correct(position, correction, next_id(self.objects)):
                    self.objects.setdefault(object_id, add_object(object_id, self._times[position]))
            yield count, shot, position, shot.find_added_objects(position) if follows else {}
