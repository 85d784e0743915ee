"""Samples for the detail network. The pipeline's own flow and interpolation make their inputs, with their errors."""

from collections.abc import Sequence
from typing import cast

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.flow.correspondence import Correspondence, FlowStep, KeyFrameMatcher, match_interval
from isomer.flow.interpolation import Interpolator
from isomer.flow.warp import resize_map
from isomer.masks import Probability, probability_from_uint8, probability_to_uint8, to_probability
from isomer.media import Frame
from isomer.objects.filling.detail_inputs import KnownMap, read_motion
from isomer.training.augmentation import degrade
from recipes.detail.map_errors import repeat_errors, simulate_key, simulate_small, spoil
from recipes.detail.sample_pool import Samples
from recipes.detail.shots import BORDER, SIDE, Photo, Shot, cut_shot, stage_shot

_REAL = 0.15  # fraction of the samples that are of a real clip; there are few clips, and many photographs
_KEY = 0.28  # fraction that are key frames of the quality `fast`; the others lie between two key frames
_SMALL = 0.35  # fraction of those others that have a small close-up of SAM 2; the rest have only the flow
_DISTANCES = (1, 1, 1, 2, 2, 2, 3, 3, 4)  # from a frame to each key frame
_BOX = np.array([(BORDER, BORDER), (SIDE - BORDER, SIDE - BORDER)]) / SIDE
_CLOSE_UP = np.s_[BORDER:-BORDER, BORDER:-BORDER]
_SHOTS = 4  # that one call draws


class CloseUpSampler:
    """Draws samples from photographs, and from clips with a mask in every frame and at least nine frames."""

    def __init__(self, photos: Sequence[Photo], clips: Sequence[Sequence[Photo]]) -> None:
        self._photos, self._clips = photos, clips
        self._scenery = [photo.image for photo in photos] + [frame.image for clip in clips for frame in clip]

    def __call__(self, rng: np.random.Generator) -> Samples:
        """Return some samples: the network's inputs by name, with bytes in place of floats, and the `mask`."""
        samples = []
        for _ in range(_SHOTS):
            position, rest = rng.choice(_DISTANCES, 2).tolist()
            shot = self._draw_shot(rng, range(-position, rest + 1))
            # A shot takes most of the time, so it is used twice: its flow and its errors differ when it runs backward.
            backward = shot._replace(frames=shot.frames[::-1])
            samples += [_create_sample(rng, shot, position), _create_sample(rng, backward, rest)]
        return {name: np.stack([sample[name] for sample in samples]) for name in samples[0]}

    def _draw_shot(self, rng: np.random.Generator, times: Sequence[int]) -> Shot:
        if self._clips and rng.random() < _REAL:
            return cut_shot(rng, self._clips[int(rng.integers(len(self._clips)))], times)
        return stage_shot(rng, self._photos, self._scenery, times)


def _create_sample(rng: np.random.Generator, shot: Shot, position: int) -> Samples:
    """Return the sample of a shot, given the position of its present frame."""
    # A limb that is blurred to half of its opacity still counts.
    mask = np.asarray(cv2.convertScaleAbs(shot.present[..., 3].clip(40) - 40, alpha=1.7), np.uint8)
    rough, neighbors, known = (_as_key_frame if rng.random() < _KEY else _as_filled_frame)(rng, shot, position)
    image = np.ascontiguousarray(shot.present[_CLOSE_UP][..., :3])
    motion = read_motion(image, rough, _BOX, neighbors, known)
    return {
        "image": degrade(rng, image)[0],
        "rough": probability_to_uint8(resize_map(rough, SIDE, SIDE)[_CLOSE_UP]),
        "cues": motion["cues"],
        "last": np.rint(127 * motion["last"]).astype(np.int8),
        "keys": np.rint(127 * motion["keys"]).astype(np.int8),
        "share": np.array(shot.share, np.float32),
        "mask": mask[_CLOSE_UP],
    }


type _Maps = tuple[Probability, list[Correspondence], list[KnownMap]]
"""The rough map of a frame, the correspondences to its neighbors, and the known maps."""


def _as_key_frame(rng: np.random.Generator, shot: Shot, position: int) -> _Maps:
    """Return the maps of a frame that the main network has drawn, perhaps with the result of the key frame before."""
    rough = probability_from_uint8(spoil(rng, shot.rough, shot.share))
    if rng.random() < 0.12:  # a photograph, or the only frame of a shot
        return rough, [], []
    _, links, _ = _match(shot, position)
    before = repeat_errors(rng, simulate_key(rng, _get_mask(shot, 0)), _find_errors(rough, shot, position))
    known = [KnownMap(before, links[0])] if rng.random() < 0.7 else []
    return rough, links[: 1 if rng.random() < 0.2 else 2], known


def _as_filled_frame(rng: np.random.Generator, shot: Shot, position: int) -> _Maps:
    """Return the maps of a frame between the first and the last of a shot, as the filler makes them."""
    interpolator, links, to_previous = _match(shot, position)
    keys = [simulate_key(rng, _get_mask(shot, end)) for end in (0, -1)]
    pictures = [np.ascontiguousarray(shot.frames[end][..., :3]) for end in (0, -1)]
    known = [KnownMap(*parts) for parts in zip(keys, links, pictures, strict=True)]
    if rng.random() < _SMALL:
        carried = interpolator.blend(*interpolator.carry(8 * keys[0] - 4, 8 * keys[1] - 4))
        found = resize_map(simulate_small(rng, np.ascontiguousarray(shot.present[..., 3]), shot.others), *carried.shape)
        return to_probability(found + 1.2 * interpolator.between.measure_reliability() * carried), links, known
    rough = interpolator.draw_object(*keys, trusts_flow=rng.random() < 0.25)
    if rng.random() < 0.65:
        previous = simulate_key(rng, _get_mask(shot, position - 1))
        previous = repeat_errors(rng, previous, _find_errors(rough, shot, position)) if position > 1 else keys[0]
        known.append(KnownMap(previous, to_previous))
    return rough, links, known


def _match(shot: Shot, position: int) -> tuple[Interpolator, list[Correspondence], Correspondence]:
    """Return the interpolator of a frame, its links to both ends of the shot, and that to the frame before."""
    matcher = KeyFrameMatcher(0)
    grays = [np.asarray(cv2.cvtColor(frame, cv2.COLOR_RGBA2GRAY), np.uint8) for frame in shot.frames]
    no_frames = cast(list[Frame], [None] * (len(grays) - 2))  # only their flow is needed
    interval = match_interval(
        no_frames, grays, lambda later, earlier: FlowStep(matcher.link(grays[later], grays[earlier]), 2)
    )
    between = interval.between[position - 1]
    to_previous = matcher.link(grays[position], grays[position - 1])
    return Interpolator(between, grays[0].shape), [between.to_before, between.to_after], to_previous


def _get_mask(shot: Shot, position: int) -> Image:
    return np.ascontiguousarray(shot.frames[position][..., 3])


def _find_errors(rough: Probability, shot: Shot, position: int) -> Probability:
    """Return by how much a network that changes nothing would be wrong, at the size of the flow."""
    truth = probability_from_uint8(_get_mask(shot, position))
    return to_probability(8 * resize_map(rough, *truth.shape) - 4) - truth
