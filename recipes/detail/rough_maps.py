"""Images with their true mask and a rough probability map, which has the errors that Isomer really makes."""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from isomer.datasets.sequences import VideoSequence
from isomer.datasets.synthetic.motion import similarity
from isomer.datasets.synthetic.scene import Image
from isomer.flow import DISFlow, flow_to_image
from isomer.flow.correspondence import KeyFrameMatcher
from isomer.flow.motion_cues import compute_motion_cues
from isomer.flow.warp import resize_map
from isomer.masks import probability_to_uint8
from isomer.media.images.files import read_image
from isomer.media.images.resize import resize_image
from isomer.pipeline import Segmenter
from isomer.runtime import create_backend
from isomer.training.augmentation import warp_image
from isomer.weights import DEFAULT_MODEL

_SIZES = (96, 128, 160, 192)  # of the network input for images, whose objects are larger than those of videos
_DISTANCES = (1, 1, 2, 2, 3, 4, 6)  # from a frame to the next key frame


class Example(NamedTuple):
    """An image with two masks of its size."""

    image: Image  # RGB, uint8 [H, W, 3]
    mask: Image  # 255 on the object, uint8 [H, W]
    rough: Image  # 255 times the predicted probability, uint8 [H, W]
    cues: Image | None = None  # see `compute_motion_cues`; None for a still image
    share: float = 1.0  # area of the image as a fraction of a frame that would get as exact a map


class ImagePredictor:
    """Predicts the map of a still image, whose object it moves against the background for the flow.

    Args:
        generator: Draws the sizes and the motion.
        model: The main network.
    """

    def __init__(self, generator: np.random.Generator, model: str = DEFAULT_MODEL) -> None:
        self._backend = create_backend(model, precision="int8")
        self._flow, self._generator = DISFlow(), generator

    def __call__(self, image: Image, mask: Image) -> Example:
        """Return the example of an image and its mask."""
        side = int(self._generator.choice(_SIZES))
        first, alpha = resize_image(image, (side, side)), resize_image(mask, (side, side))
        moved = self._move(np.dstack([first, alpha]))
        second = np.where(moved[..., 3:] > 127, moved[..., :3], self._move(first))
        flow = flow_to_image(self._flow.estimate(first, second))
        probability = self._backend(first[None], flow[None])[0]
        rough = probability_to_uint8(resize_map(probability, *mask.shape))
        return Example(image, mask, rough, share=min((side / _SIZES[-2]) ** 3, 1))

    def _move(self, image: Image) -> Image:
        side, normal = len(image), self._generator.normal
        x, y = normal(side / 2, 0.02 * side, 2)
        return warp_image(image, similarity(normal(0, 0.03), 1, (side / 2, side / 2), (x, y)), (side, side))


def predict_video(video: VideoSequence, segmenter: Segmenter, rng: np.random.Generator) -> Iterator[Example]:
    """Yield the examples of the frames that have a mask."""
    frames, matcher = list(segmenter(map(read_image, video.frames))), KeyFrameMatcher(0)
    grays = list(map(matcher.gray, frames))
    for index, (path, frame, gray) in enumerate(zip(video.frames, frames, grays, strict=True)):
        if path.stem in video.masks:
            others = index + rng.choice(_DISTANCES, 2) * (-1, 1)
            neighbors = [matcher.link(gray, grays[other]) for other in others if 0 <= other < len(grays)]
            cues = compute_motion_cues(neighbors, resize_map(frame.probability, *gray.shape))
            cues = resize_image(cues, (frame.image.shape[1], frame.image.shape[0]))
            yield Example(frame.image, video.mask(path), probability_to_uint8(frame.probability), cues)
