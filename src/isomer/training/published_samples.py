"""The training samples of the paper's code."""

from collections.abc import Sequence
from functools import lru_cache
from pathlib import Path

import numpy as np
from numpy.typing import NDArray
from PIL import Image

from isomer.datasets.flow_images import list_flow_images, pair_flow_images, read_stretched
from isomer.datasets.sequences import VideoSequence
from isomer.errors import InputError
from isomer.training.augmentation import distort_colors
from isomer.training.config import TrainConfig
from isomer.training.samples import Sample, TrainingSamples


class PublishedSamples(TrainingSamples):
    """Samples of whole frames with their stored flow images; see `TrainingSamples`.

    An epoch has each frame once, in a random order. Frame, flow image and mask are stretched to the sample's size, and
    half of the samples are mirrored. The colors of the frame are distorted. Those of the flow image never change, not
    even in a mirrored sample.
    """

    def __init__(self, videos: Sequence[VideoSequence], config: TrainConfig):
        super().__init__(None, (), (), config)  # no pairs of frames are needed
        self.videos = videos
        self._frames = [(video, frame, flow) for video in videos for frame, flow in list_published_frames(video)]

    @property
    def epoch_size(self) -> int:
        """Number of frames with a mask and a flow image."""
        return len(self._frames)

    def _draw(self, index: int, attempt: int, size: tuple[int, int]) -> Sample:
        rng = np.random.default_rng((self._config.seed, 0, index, attempt))
        epoch, position = divmod(index, self.epoch_size)
        if attempt:  # another frame replaces an unreadable one
            position = int(rng.integers(self.epoch_size))
        video, frame_path, flow_path = self._frames[_shuffle(self._config.seed, epoch, self.epoch_size)[position]]
        frame, flow = read_stretched(frame_path, size), read_stretched(flow_path, size)
        mask = np.array(Image.fromarray(video.mask(frame_path)).resize(size, Image.Resampling.NEAREST))
        if rng.random() < 0.5:
            frame, flow, mask = (np.ascontiguousarray(image[:, ::-1]) for image in (frame, flow, mask))
        return Sample(distort_colors(rng, frame), flow, mask, (str(frame_path), str(flow_path)))


def list_published_frames(video: VideoSequence) -> list[tuple[Path, Path]]:
    """List the annotated frames of a sequence, each with its flow image.

    Raises:
        InputError: The sequence has no flow images.
    """
    frame_folder = video.frames[0].parent
    flow_images = list_flow_images(frame_folder)
    if not flow_images:
        raise InputError(
            f"{frame_folder}: has no folder Flow with flow images beside it; use the authors' dataset, "
            "or data.as_published=false to estimate the flow"
        )
    return pair_flow_images([frame for frame in video.frames if frame.stem in video.masks], flow_images)


@lru_cache(maxsize=2)
def _shuffle(seed: int, epoch: int, count: int) -> NDArray[np.int64]:
    """Return the order of the frames in an epoch."""
    return np.random.default_rng((seed, 4, epoch)).permutation(count)
