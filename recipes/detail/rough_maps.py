"""Stores the main network's maps of photographs, whose errors the detail network learns to mend.

    python -m recipes.detail.rough_maps --images FOLDER ...

Each folder has `images` and `masks`, and gets `rough`. The maps are predicted at small sizes, at which the network
makes about the errors that it makes on videos that it was not trained on.
"""

from pathlib import Path

import numpy as np

from isomer.datasets.masks import read_image_with_mask
from isomer.datasets.synthetic.motion import similarity
from isomer.datasets.synthetic.scene import Image
from isomer.flow import DISFlow, flow_to_image
from isomer.masks import probability_to_uint8
from isomer.media.images.files import write_image
from isomer.media.images.resize import resize_image
from isomer.recipes.arguments import run_recipe
from isomer.runtime import create_backend
from isomer.training.augmentation import warp_image
from isomer.weights import DEFAULT_MODEL
from recipes.data_options import create_parser, list_images

_SIZES = (96, 128, 160)  # of the network input for images, whose objects are larger than those of videos


class ImagePredictor:
    """Predicts the map of a still image, whose object it moves against the background for the flow.

    Args:
        generator: Draws the sizes and the motion.
    """

    def __init__(self, generator: np.random.Generator) -> None:
        self._backend = create_backend(DEFAULT_MODEL, precision="int8")
        self._flow, self._generator = DISFlow(), generator

    def __call__(self, image: Image, mask: Image) -> Image:
        """Return the map times 255 of an RGB image with a mask, as a small square."""
        side = int(self._generator.choice(_SIZES))
        first, alpha = resize_image(image, (side, side)), resize_image(mask, (side, side))
        moved = self._move(np.dstack([first, alpha]))
        second = np.where(moved[..., 3:] > 127, moved[..., :3], self._move(first))
        flow = flow_to_image(self._flow.estimate(first, second))
        return probability_to_uint8(self._backend(first[None], flow[None])[0])

    def _move(self, image: Image) -> Image:
        side, normal = len(image), self._generator.normal
        x, y = normal(side / 2, 0.02 * side, 2)
        return warp_image(image, similarity(normal(0, 0.03), 1, (side / 2, side / 2), (x, y)), (side, side))


def locate_rough_map(mask_file: Path) -> Path:
    """Return the file of a photograph's rough map."""
    return mask_file.parent.parent / "rough" / f"{mask_file.stem}.png"


def main() -> None:
    """Predict the maps."""
    parser = create_parser(__doc__, has_videos=False)
    files = list_images(parser, parser.parse_args())
    predict = ImagePredictor(np.random.default_rng(0))
    for image_file, mask_file in files:
        write_image(locate_rough_map(mask_file), predict(*read_image_with_mask(image_file, mask_file)))


if __name__ == "__main__":
    run_recipe(main)
