"""Redraw the object of a shot with SAM 2, as the corrections so far describe it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice

import numpy as np
from numpy.typing import NDArray

from isomer._legacy.corrections.click_regions import find_cells
from isomer._legacy.corrections.close_up import CloseUp
from isomer._legacy.corrections.corrected_frame import CorrectedFrame
from isomer._legacy.corrections.detail import FormerDetailRefiner
from isomer._legacy.corrections.edited_maps import EditedMaps
from isomer._legacy.corrections.matching import FrameMatcher, interpolate, invert
from isomer._legacy.corrections.redrawing import Redrawer, replace_object
from isomer._legacy.corrections.references import Reference, nearest_memories, select_references
from isomer._legacy.corrections.shot_corrections import draw_box, most_frequent_id
from isomer._legacy.corrections.shot_frames import find_affected_frames
from isomer._legacy.cuts import split_into_shots
from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability, iou, probability_from_uint8, probability_to_uint8, to_logits
from isomer.media import Frame, LabelMap
from isomer.media.annotations.rle import decode_rle
from isomer.media.images.resize import downscale, network_size
from isomer.media.labels import extend_labels, resize_labels
from isomer.networks.sam2 import PointKind
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime
from isomer.runtime import Runtime
from isomer.system.spool import Spool
from isomer.system.steps import CORRECTING, advance

_SIZE = 512  # redrawn maps have about as many pixels as a square of this side
_KEY_INTERVAL = 2  # every second frame follows by optical flow
_SAME_OBJECT = 0.8  # IoU before and after the corrections of a frame, below which they ask for another object
_SPECK = 0.1  # fraction of the area of the largest reference


class ShotRedrawer:
    """Redraws a shot, as far as corrections reach.

    Args:
        read_frames: Reads frames of the video in order, at least those at the given positions.
        times: Index and time of all frames.
        position: Position of a frame of the shot.
        maps: Probability maps of the video times 255; they are changed.
        labels: Label maps of the video; they are changed.
        threshold: Minimum probability of an object.
        has_detail: Whether the detail network refines the frames without corrections.
    """

    def __init__(
        self,
        read_frames: Callable[[Collection[int]], Iterable[Frame]],
        times: Sequence[FrameTime],
        position: int,
        maps: EditedMaps,
        labels: EditedMaps,
        threshold: float,
        has_detail: bool,
    ) -> None:
        self._add_detail = FormerDetailRefiner(_SIZE // 2 if has_detail else 0, Runtime(precision="float"))
        self._read_frames, self._maps, self._labels, self._threshold = read_frames, maps, labels, threshold
        self._positions = {frame.index: n for n, frame in enumerate(times)}
        self._ids: list[int] = []  # of the objects that are being redrawn
        height, width = maps[position].shape
        self._max_size = network_size(width, height, 2 * _SIZE, 2)  # of images that wait on disk
        self._shape = network_size(width, height, _SIZE, 2)[::-1]
        frames = (frame for _, frame in self._read(find_affected_frames([position], len(times))))
        shots = {self._positions[frame.index]: shot for shot, frame in split_into_shots(frames)}
        self._shot = [n for n, shot in shots.items() if shot == shots[position]]

    def redraw(self, ids: Collection[int], corrections: Iterable[Correction], *, is_added: bool) -> bool:
        """Redraw some objects as one; return False, and change nothing, if the shot does not show them clearly.

        Args:
            ids: IDs of the objects, at least one.
            corrections: Corrections so far, also of other objects and shots.
            is_added: Whether corrections have added the object, so that the maps of other frames know little of it.
        """
        self._ids = list(ids)
        by_position = defaultdict(list)
        for correction in corrections:
            position = self._positions.get(correction.frame, -1)
            if position in self._shot and (own := self._restrict(correction, position, is_added)):
                by_position[position].append(own)
        references, corrected = self._create_references(by_position, is_added)
        if not references:
            return False
        keys = sorted({*self._shot[::_KEY_INTERVAL], self._shot[-1], *corrected})
        maps = {}
        for position, logits in self._draw(keys, Redrawer(references), corrected):
            maps[position] = probability_to_uint8(replace_object(self._read_map(position), logits))
            advance(CORRECTING, len(maps), len(keys))
        nearest = np.full_like(self._labels[keys[0]], min(ids))
        for frame, rough in self._interpolate(maps):
            position = self._positions[frame.index]
            probability = rough if position in corrected else self._add_detail(frame.image, rough)
            # Pixels get the ID of the nearest object that was there, or in the frame before if there was none.
            labels = self._labels[position] * np.isin(self._labels[position], self._ids)
            nearest = extend_labels(labels) if labels.any() else nearest
            self._write(position, probability, nearest)
        return True

    def _restrict(self, correction: Correction, position: int, is_added: bool) -> Correction | None:
        """Return the part of a correction that is about the objects, if there is one."""
        if correction.object_id is not None:
            return correction if correction.changes_frame and correction.object_id in self._ids else None
        labels = self._labels[position]
        cells = zip(correction.add, find_cells(correction.add, labels.shape), strict=True)
        own = replace(correction, add=tuple(point for point, cell in cells if labels[cell] in self._ids))
        area = draw_box(own.box or (0, 0, 0, 0), labels.shape)
        if own.mask:
            area = resize_labels(decode_rle(**own.mask).astype(np.uint8), labels.shape) > 0
        if most_frequent_id(labels[area]) not in (0, *self._ids):
            own = replace(own, box=None, mask=None)
        if is_added and not np.isin(labels, self._ids).any():
            return None  # the object may be there all the same
        return own if own.changes_frame else None

    def _create_references(
        self, corrections: Mapping[int, Sequence[Correction]], is_added: bool
    ) -> tuple[dict[int, Reference], dict[int, Logits]]:
        """Return the references, and the logits of the corrected frames, both by position."""
        frames = ((frame.image, self._read_map(position)) for position, frame in self._read(self._shot))
        selected = {}
        if not is_added:
            selected = {self._shot[n]: reference for n, reference in select_references(frames, len(self._shot)).items()}
        own: dict[int, Reference] = {}
        corrected = {}
        for position, frame in self._read(corrections):
            corrected_frame = self._combine(position, corrections[position])
            close_up, memories = CloseUp(frame.image, corrected_frame.area), nearest_memories(selected | own, position)
            proposal = close_up.find(memories) if memories else None
            corrected[position] = logits = corrected_frame.draw(
                frame.image, close_up, memories, proposal.logits if proposal else None
            )
            # Where the object is hidden, what remains of a removed one must not take its place.
            is_speck = any(np.mean(logits > 0) < _SPECK * area for _, area in selected.values())
            is_remainder = selected and corrected_frame.only_removes and (is_speck or not proposal)
            if (logits > 0).any() and not is_remainder:
                own[position] = Reference.create(CloseUp(frame.image, logits > 0), logits)
                if not proposal or iou(proposal.logits > 0, logits > 0) < _SAME_OBJECT:
                    selected = {}
        return selected | own, corrected

    def _combine(self, position: int, corrections: Sequence[Correction]) -> CorrectedFrame:
        """Combine the corrections of a frame."""
        probability = self._read_map(position)
        corrected_frame = CorrectedFrame(to_logits(probability))
        for correction in corrections:
            if correction.mask is not None:  # the map has it only coarsely
                area = resize_map(decode_rle(**correction.mask).astype(np.float32), *self._shape)
                labels = resize_labels(self._labels[position], self._shape)
                is_other = ~np.isin(labels, (0, most_frequent_id(labels[area > 0.5])))
                corrected_frame = CorrectedFrame(to_logits(np.maximum(area, is_other * probability)), is_painted=True)
            elif correction.box is not None:
                corrected_frame = CorrectedFrame(to_logits(probability), box=correction.box)
            corrected_frame.clicks += [(x, y, PointKind.INSIDE) for x, y in correction.add]
            corrected_frame.clicks += [(x, y, PointKind.OUTSIDE) for x, y in correction.remove]
        return corrected_frame

    def _draw(
        self, keys: Sequence[int], redraw: Redrawer, corrected: Mapping[int, Logits]
    ) -> Iterator[tuple[int, Logits]]:
        """Yield the logits of the key frames: backward from the first corrected one, then forward.

        Coming from the start of the shot instead, SAM 2 might follow something that looks like the object.
        """
        start = min((position for position, logits in corrected.items() if logits.max() > 0), default=keys[0])
        count = keys.index(start) + 1
        with Spool(np.uint8) as images:
            frames = ((position, frame.image) for position, frame in self._read(keys))
            for _, image in islice(frames, count):
                images.append(downscale(image, self._max_size) if image.shape[1] > self._max_size[0] else image)
            backward = ((keys[n], images[n]) for n in reversed(range(count)))
            for run in (backward, frames):
                for position, image in run:
                    if position in corrected:
                        redraw.skip(position, corrected[position] > 0)
                        yield position, corrected[position]
                    else:
                        yield position, redraw(position, image, self._read_map(position) >= 0.5)
                if start in corrected:
                    redraw.skip(start, corrected[start] > 0)

    def _interpolate(self, keys: Mapping[int, NDArray[np.uint8]]) -> Iterator[tuple[Frame, Probability]]:
        """Yield each frame with its map, from those of the key frames times 255."""
        matcher, before, gray_before = FrameMatcher(_SIZE), np.empty(0, np.float32), np.empty(0, np.uint8)
        between = None  # at most one frame lies between two key frames
        for position, frame in self._read(self._shot):
            if position not in keys:
                between = frame
                continue
            after, gray_after = probability_from_uint8(keys[position]), matcher.gray(frame)
            if between is not None:
                gray = matcher.gray(between)
                links = matcher.link(gray, gray_before), invert(matcher.link(gray_after, gray))
                yield between, interpolate(before, after, 0.5, *links)
            yield frame, after
            before, gray_before, between = after, gray_after, None

    def _read(self, positions: Collection[int]) -> Iterator[tuple[int, Frame]]:
        wanted = set(positions)
        numbered = ((self._positions[frame.index], frame) for frame in self._read_frames(sorted(wanted)))
        return islice(((position, frame) for position, frame in numbered if position in wanted), len(wanted))

    def _read_map(self, position: int) -> Probability:
        """Return the map of the object, changed so that its mask is that at the threshold 0.5."""
        probability = resize_map(probability_from_uint8(self._maps[position]), *self._shape)
        own = np.where(self._find_others(position, self._shape), 0, probability)
        return np.asarray(np.interp(own, (0, self._threshold, 1), (0, 0.5, 1)), np.float32)

    def _write(self, position: int, probability: Probability, ids: LabelMap) -> None:
        """Replace the object in the map and the labels of a frame."""
        old = resize_map(probability_from_uint8(self._maps[position]), *probability.shape)
        self._maps[position] = probability_to_uint8(
            np.maximum(probability, old * self._find_others(position, old.shape))
        )
        mask = resize_map(probability, *ids.shape) >= self._threshold
        others = self._labels[position] * self._find_others(position, ids.shape)
        self._labels[position] = np.where(mask, ids, others).astype(np.uint8)

    def _find_others(self, position: int, shape: tuple[int, ...]) -> Mask:
        """Return the pixels that are nearest to objects that are not redrawn."""
        return ~np.isin(resize_labels(extend_labels(self._labels[position]), shape), [0, *self._ids])
