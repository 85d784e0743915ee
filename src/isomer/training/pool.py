"""Samples that share their frames: each use of a frame has another motion, and often other main objects."""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from isomer.datasets.sequences import VideoSequence
from isomer.datasets.synthetic.animation import choose_moving, render_next_frame, select_main_objects
from isomer.datasets.synthetic.composer import compose, compose_still
from isomer.datasets.synthetic.photographs import Photographs
from isomer.datasets.synthetic.scene import Image
from isomer.datasets.synthetic.scene_sampler import SceneSampler
from isomer.media.images.files import read_image
from isomer.training.augmentation import add_clutter, degrade, random_crop, random_object_point, recolor, warp_image
from isomer.training.config import TrainConfig
from isomer.training.features import load_features
from isomer.training.samples import Sample, TrainingSamples, draw_camera, estimate_flow_image, read_pair

_FIRST_FRAMES = 64  # size of the pool at the first step
# Further frames of all sizes that stay in use. A run that goes on without its cache computes only these again.
_MAX_FRAMES = 800
_DEGRADED = 0.5  # fraction of the flows that are estimated on frames with blur, noise or compression
_OVEREXPOSED = 0.1  # fraction of the frames in which light clothes lose their folds, and look like a white wall

# Two frames, the mask of all objects in the first, that of the main ones, and the files.
type _Pair = tuple[Image, Image, NDArray[np.uint8], NDArray[np.uint8], tuple[str, ...]]


class PooledSamples(TrainingSamples):
    """Samples whose frames come from a pool that gets a new one for every `data.reuse` samples; see `TrainingSamples`.

    A frame depends only on the seed, its size and its number in the pool, so its features can be cached. Its motion
    depends on the index of the sample. Without `has_features` the network computes the features itself.
    """

    def __init__(
        self,
        scenes: SceneSampler | None,
        videos: Sequence[VideoSequence],
        weights: Sequence[float],
        config: TrainConfig,
        *,
        has_features: bool,
    ):
        super().__init__(scenes, videos, weights, config)
        self._has_features = has_features
        names = [group.name for group in config.data.cutouts]
        self._photographs = None if scenes is None else Photographs(scenes, names)

    def _draw(self, index: int, attempt: int, size: tuple[int, int]) -> Sample:
        data, rng = self._config.data, np.random.default_rng((self._config.seed, 0, index, attempt))
        shapes = {1: data.wide, -1: data.tall, 0: 1 - data.wide - data.tall}
        fraction = shapes[int(np.sign(size[0] - size[1]))] / len(data.sizes)  # of the samples that have this size
        # Newer frames are likelier, so that the first ones are used at most twice as often as the mean.
        count = _FIRST_FRAMES + index * fraction / data.reuse
        retired = max(count - _FIRST_FRAMES - _MAX_FRAMES * fraction, 0)
        number = int(retired + (count - retired) * np.sqrt(rng.random()))
        frame_rng = np.random.default_rng((self._config.seed, 3, *size, number))
        is_frozen = rng.random() < data.drop_motion
        if self.videos and frame_rng.random() < data.real:
            first, second, objects, mask, sources = self._crop_video(frame_rng, rng, size)
        else:
            first, second, objects, mask, sources = self._compose(frame_rng, rng, size, is_frozen)
        pair = degrade(rng, first, second) if rng.random() < _DEGRADED else (first, second)
        flow = np.full_like(first, 255) if is_frozen else estimate_flow_image(*pair)
        (first,) = degrade(frame_rng, first)
        if frame_rng.random() < data.recolor:
            first = recolor(frame_rng, first, objects)
        if frame_rng.random() < _OVEREXPOSED:
            first = np.minimum(first * np.float32(frame_rng.uniform(1.3, 2.2)), 255).astype(np.uint8)
        if frame_rng.random() < data.clutter and self.scenes:
            texture = self.scenes.backgrounds[int(frame_rng.integers(len(self.scenes.backgrounds)))]
            first, visible = add_clutter(frame_rng, first, objects, read_image(texture))
            mask, sources = np.where(visible == objects, mask, 0).astype(np.uint8), (*sources, str(texture))
        if not self._has_features:
            return Sample(first, flow, mask, sources)
        return Sample(first, flow, mask, sources, features=load_features(first, data.cache and data.root / data.cache))

    def _compose(
        self, frame_rng: np.random.Generator, rng: np.random.Generator, size: tuple[int, int], is_frozen: bool
    ) -> _Pair:
        assert self._photographs is not None
        if frame_rng.random() < self._config.data.still:
            composition = compose_still(self._photographs, frame_rng, size)
        else:
            composition = compose(self._photographs, frame_rng, size, self._config.data.reflection)
        first, labels = composition.render()
        moving = set() if is_frozen else choose_moving(rng, composition)
        second = first if is_frozen else render_next_frame(rng, composition, moving)
        mask = select_main_objects(labels, composition.kinds, moving)
        return first, second, (labels > 0) * np.uint8(255), mask, composition.sources

    def _crop_video(self, frame_rng: np.random.Generator, rng: np.random.Generator, size: tuple[int, int]) -> _Pair:
        index = int(frame_rng.choice(len(self.videos), p=self._weights))
        video, by_step, data = self.videos[index], self._pairs[index], self._config.data
        nearest = by_step[min(by_step)]
        first_path = nearest[frame_rng.integers(len(nearest))][0]
        later = [second for pairs in by_step.values() for first, second in pairs if first == first_path]
        second_path = later[rng.integers(len(later))]
        first, second, mask = read_pair(video, first_path, second_path)
        focus = random_object_point(frame_rng, mask) if frame_rng.random() < data.close else None
        crop = random_crop(frame_rng, (mask.shape[1], mask.shape[0]), size, focus, data.zoom)
        mask = warp_image(mask, crop, size, nearest=True)
        second = warp_image(second, draw_camera(rng, size) @ crop, size)
        return warp_image(first, crop, size), second, mask, mask, (str(first_path), str(second_path))
