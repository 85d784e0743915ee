"""Training samples: frame, flow image and mask, determined by the seed and the index of the sample."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor
from torch.utils.data import Dataset

from isomer.datasets.sequences import VideoSequence
from isomer.datasets.synthetic.motion import Matrix, Motion
from isomer.datasets.synthetic.scene import Image
from isomer.datasets.synthetic.scene_sampler import SceneSampler
from isomer.errors import InputError
from isomer.flow import DISFlow, Flow, flow_to_image
from isomer.media.images.files import read_image
from isomer.media.images.resize import network_size
from isomer.training.augmentation import (
    add_clutter,
    degrade,
    random_crop,
    random_object_point,
    recolor,
    reflect,
    warp_flow,
    warp_image,
)
from isomer.training.config import TrainConfig

_STRIDE = 32  # the sides of wide and tall samples are multiples of the encoders' largest stride
_ATTEMPTS = 10  # maximum number of unreadable images in a row

# Two frames, the mask of the first, the exact or stored flow if it is to be used, and the files.
type _Pair = tuple[Image, Image, NDArray[np.uint8], Flow | None, tuple[str, ...]]


@dataclass(frozen=True)
class Batch:
    """Samples of one size."""

    frame: Tensor  # RGB frames, uint8 [B, 3, H, W]
    flow: Tensor  # flow images, uint8 [B, 3, H, W]
    mask: Tensor  # masks, uint8 [B, 1, H, W]: 255 object, 0 background, 128 unknown
    sources: list[tuple[str, ...]]  # files that each sample was created from
    skipped: list[str]  # messages about unreadable images that were skipped
    features: Tensor | None = None  # those of DINOv2 for the frames, float16 [B, H / 16, W / 16, 768]

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle the images as arrays: PyTorch sends tensors through shared memory, which is small in Docker."""
        arrays = (image.permute(0, 2, 3, 1).numpy() for image in (self.frame, self.flow, self.mask))
        features = None if self.features is None else self.features.numpy()
        return _create_batch, (*arrays, self.sources, self.skipped, features)

    def pin_memory(self) -> Batch:
        """Return the batch in page-locked memory, so that a GPU can compute while it is copied."""
        images = (self.frame.pin_memory(), self.flow.pin_memory(), self.mask.pin_memory())
        return Batch(*images, self.sources, self.skipped, None if self.features is None else self.features.pin_memory())


def _create_batch(
    frame: NDArray[np.uint8],
    flow: NDArray[np.uint8],
    mask: NDArray[np.uint8],
    sources: list[tuple[str, ...]],
    skipped: list[str],
    features: NDArray[np.float16] | None,
) -> Batch:
    """Return the batch of images [B, H, W, C]."""
    # Channels stay last in memory, the fastest layout for convolutions on CPU and tensor cores.
    frames, flows, masks = (torch.from_numpy(image).permute(0, 3, 1, 2) for image in (frame, flow, mask))
    return Batch(frames, flows, masks, sources, skipped, None if features is None else torch.from_numpy(features))


@dataclass(frozen=True)
class Sample:
    """One entry of a `Batch`, with channels last."""

    frame: Image
    flow: Image
    mask: NDArray[np.uint8]
    sources: tuple[str, ...]
    skipped: tuple[str, ...] = ()
    features: NDArray[np.float16] | None = None


class TrainingSamples(Dataset[Sample]):
    """Endless sequence of samples from synthetic scenes and real videos.

    Sample i depends only on (seed, i), not on the order, the worker or the process. DIS estimates the flow on the
    augmented pair of frames, unless the config selects stored or exact flow. All samples of a step have the same size.

    Args:
        scenes: Sampler of synthetic scenes; None if `data.real` is 1.
        videos: Real sequences; empty if `data.real` is 0.
        weights: How often each video is sampled, relative to the others.
        config: Config of the run.
    """

    def __init__(
        self,
        scenes: SceneSampler | None,
        videos: Sequence[VideoSequence],
        weights: Sequence[float],
        config: TrainConfig,
    ):
        self.scenes, self.videos, self._config = scenes, videos, config
        self._weights = np.asarray(weights, np.float64) / max(sum(weights), 1e-9)
        self._pairs = [
            {step: pairs for step in range(1, config.data.max_step + 1) if (pairs := video.pairs(step))}
            for video in videos
        ]
        for video, by_step in zip(videos, self._pairs, strict=True):
            if not by_step:
                raise InputError(f"{video.frames[0].parent}: no two consecutive frames; leave the sequence out")

    @property
    def epoch_size(self) -> int:
        """Number of samples in one pass over the videos: their pairs of consecutive frames."""
        return sum(len(by_step.get(1, ())) for by_step in self._pairs)

    def __getitem__(self, index: int) -> Sample:
        """Create a sample."""
        size = self._size(index // self._config.optimizer.batch)
        skipped: list[str] = []
        while True:
            try:
                return replace(self._draw(index, len(skipped), size), skipped=tuple(skipped))
            except InputError as error:
                skipped.append(str(error))
                if self._config.data.strict or len(skipped) == _ATTEMPTS:
                    raise

    def _size(self, step: int) -> tuple[int, int]:
        """Return the size of the samples of a step as (width, height)."""
        data, rng = self._config.data, np.random.default_rng((self._config.seed, 1, step))
        is_finish = bool(data.finish_sizes) and step >= self._config.optimizer.steps_before_decay
        sizes = data.finish_sizes if is_finish else data.sizes
        size = sizes[int(rng.integers(len(sizes)))]
        draw = rng.random()
        if draw < data.wide:
            return network_size(16, 9, size, _STRIDE)
        return network_size(9, 16, size, _STRIDE) if draw < data.wide + data.tall else (size, size)

    def _draw(self, index: int, attempt: int, size: tuple[int, int]) -> Sample:
        data, rng = self._config.data, np.random.default_rng((self._config.seed, 0, index, attempt))
        is_real = bool(self.videos) and rng.random() < data.real
        create_pair = self._create_real_pair if is_real else self._create_synthetic_pair
        first, second, mask, flow, sources = create_pair(rng, size)
        if flow is None and _happens(rng, data.reflection):  # a given flow would lack the mirror image
            first, second, mask = reflect(rng, first, second, mask)
        first, second = degrade(rng, first, second)
        image = estimate_flow_image(first, second) if flow is None else flow_to_image(flow)
        # Only the first frame has a mask, so these changes come after the flow.
        if _happens(rng, data.recolor):
            first = recolor(rng, first, mask)
        if _happens(rng, data.clutter) and self.scenes:
            texture = self.scenes.backgrounds[int(rng.integers(len(self.scenes.backgrounds)))]
            first, mask = add_clutter(rng, first, mask, read_image(texture))
            sources += (str(texture),)
        draw = rng.random()
        if draw < data.drop_motion:
            image = np.full_like(image, 255)
        elif draw < data.drop_motion + data.motion_from_frame:
            image = first
        elif draw < data.drop_motion + data.motion_from_frame + data.drop_appearance:
            first = np.full_like(first, 127)
        return Sample(first, image, mask, sources)

    def _create_synthetic_pair(self, rng: np.random.Generator, size: tuple[int, int]) -> _Pair:
        """Render two frames of a synthetic scene."""
        assert self.scenes is not None
        scene = self.scenes.still(rng, size) if _happens(rng, self._config.data.still) else self.scenes(rng, size)
        first, mask = scene.render(0)
        flow = scene.flow(0, 1) if self._config.data.exact_flow else None
        return first, scene.render(1)[0], mask, flow, scene.sources

    def _create_real_pair(self, rng: np.random.Generator, size: tuple[int, int]) -> _Pair:
        """Crop two frames of a video and add a random camera motion."""
        index = int(rng.choice(len(self.videos), p=self._weights))
        video, by_step = self.videos[index], self._pairs[index]
        step = list(by_step)[rng.integers(len(by_step))]
        first_path, second_path = by_step[step][rng.integers(len(by_step[step]))]
        first, second, mask = read_pair(video, first_path, second_path)

        height, width = mask.shape
        focus = random_object_point(rng, mask) if _happens(rng, self._config.data.close) else None
        crop = random_crop(rng, (width, height), size, focus, self._config.data.zoom)
        camera_matrix = draw_camera(rng, size)
        is_stored = rng.random() < self._config.data.stored_flow
        stored = video.stored_flow(first_path, step) if is_stored else None
        flow = None if stored is None else warp_flow(stored, (width, height), crop, size, camera_matrix)
        return (
            warp_image(first, crop, size),
            warp_image(second, camera_matrix @ crop, size),
            warp_image(mask, crop, size, nearest=True),
            flow,
            (str(first_path), str(second_path)),
        )


def read_pair(video: VideoSequence, first_path: Path, second_path: Path) -> tuple[Image, Image, NDArray[np.uint8]]:
    """Read two frames of a video, and the mask of the first."""
    first, second, mask = read_image(first_path), read_image(second_path), video.mask(first_path)
    if not first.shape[:2] == second.shape[:2] == mask.shape:
        raise InputError(f"{first_path}: differs in size from the next frame or its mask; replace it")
    return first, second, mask


def draw_camera(rng: np.random.Generator, size: tuple[int, int]) -> Matrix:
    """Return a random motion of the camera between two frames of a size (width, height), or none."""
    center = (size[0] / 2, size[1] / 2)
    if rng.random() >= 0.6:
        return Motion(center)(1)
    shift = (float(rng.normal(0, 0.015 * size[0])), float(rng.normal(0, 0.008 * size[1])))
    return Motion(center, shift, rng.normal(0, 0.005), rng.normal(0, 0.008))(1)


def estimate_flow_image(first: Image, second: Image) -> Image:
    """Return the image of DIS's flow between two frames, uint8 [H, W, 3] each."""
    image = flow_to_image(_flow_estimator().estimate(first, second))
    # For large frames the estimator returns a coarser grid.
    return cv2.resize(image, first.shape[1::-1], interpolation=cv2.INTER_LINEAR).astype(np.uint8, copy=False)


def _happens(rng: np.random.Generator, probability: float) -> bool:
    """Draw no number for a probability of 0, so that runs whose config lacks its key resume with the same samples."""
    return probability > 0 and rng.random() < probability


@cache
def _flow_estimator() -> DISFlow:
    return DISFlow()  # one per process, because OpenCV's objects cannot be sent to workers


def collate(samples: Sequence[Sample]) -> Batch:
    """Combine samples of one size into a batch."""
    frame, flow, mask = (np.stack([getattr(sample, name) for sample in samples]) for name in ("frame", "flow", "mask"))
    sources = [sample.sources for sample in samples]
    skipped = [message for sample in samples for message in sample.skipped]
    features = [sample.features for sample in samples if sample.features is not None]
    return _create_batch(frame, flow, mask[..., None], sources, skipped, np.stack(features) if features else None)
