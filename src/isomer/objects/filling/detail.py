"""Add limbs, gaps and exact outlines to probability maps: a small network reads a close-up of each object."""

from collections.abc import Sequence
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.motion_cues import CUES, compute_motion_cues
from isomer.flow.warp import pixel_grid, resize_map
from isomer.masks import Probability, Window, to_probability
from isomer.media.images.decoded import DecodedImage, as_decoded
from isomer.media.images.resize import downscale, network_size
from isomer.objects.filling.close_ups import Corners, find_close_ups
from isomer.runtime import Runtime
from isomer.runtime.machine import count_streams, usable_cores
from isomer.runtime.network import Inputs, NetworkFunction, load_network

_STRIDE = 32  # the side of a close-up is a multiple of it

KnownMap = tuple[Probability, Correspondence]
"""The refined map of another frame, and the correspondence to that frame."""


class DetailRefiner:
    """Refines the maps of frames; see `recipes.detail.network`.

    Args:
        size: Side of the close-ups in pixels, or 0 to change nothing. Maps get twice this size, or that of the frame.
        runtime: Backend, device and precision.
        is_parallel: Whether several threads call it at once, each for one core.
        rough_weight: Weight that the rough map keeps in the result.
    """

    def __init__(
        self,
        size: int,
        runtime: Runtime = Runtime(),
        *,
        is_parallel: bool = False,
        rough_weight: float = 0.0,
    ) -> None:
        self._rough_weight = np.float32(rough_weight)
        self._side, _ = network_size(1, 1, size, _STRIDE, fewest=2)
        streams = count_streams() if is_parallel else 1
        threads = streams if is_parallel else max(usable_cores() // 2, 1)  # the other stages need the rest
        self._network: NetworkFunction | None = None
        if size:
            self._network = load_network("free_detail", runtime, threads=threads, streams=streams, is_light=True)

    @property
    def is_on(self) -> bool:
        """Whether it changes maps."""
        return self._network is not None

    def __call__(
        self,
        image: DecodedImage | NDArray[np.uint8],
        rough: Probability,
        neighbors: Sequence[Correspondence] = (),
        known: Sequence[KnownMap] = (),
    ) -> Probability:
        """Return the refined map of an RGB image; all but the surroundings of its objects stays as it is.

        The correspondences to neighboring frames show the network what moves. With its own results for such frames,
        `known`, it keeps parts and outlines steady.
        """
        if self._network is None:
            return rough
        image = as_decoded(image)
        width, height = image.size
        columns, rows = min((width, height), network_size(width, height, max(2 * self._side, int(rough.size**0.5)), 1))
        refined, size = resize_map(rough, rows, columns), (self._side, self._side)
        for box in find_close_ups(rough >= 0.5):
            window = _to_window(box, refined.shape)
            rounded = np.array([(side.start, side.stop) for side in window]).T / refined.shape
            close_up, part = image.resize(size, _to_window(rounded, (height, width))), refined[window]
            cues = _crop_cues(neighbors, rough, rounded, self._side // 2)
            inputs: Inputs = {
                "image": close_up[None],
                "rough": resize_map(part, *size)[None],
                "cues": cues[None],
                "last": _carry_known(known, rounded, self._side // 2)[None],
                "share": np.array([part.size / refined.size], np.float32),
            }
            detailed = to_probability(resize_map(self._network(inputs)[0][0], *part.shape))
            part[:] = detailed + self._rough_weight * (part - detailed)
        return refined

    def warm_up(self) -> None:
        """Run the network once, because it is compiled at the first call."""
        self(np.zeros((1, 1, 3), np.uint8), np.ones((1, 1), np.float32))


def _crop_cues(neighbors: Sequence[Correspondence], rough: Probability, box: Corners, side: int) -> NDArray[np.uint8]:
    if not neighbors:
        return np.zeros((side, side, CUES), np.uint8)
    shape = neighbors[0].confidence.shape
    return downscale(compute_motion_cues(neighbors, resize_map(rough, *shape), _to_window(box, shape)), (side, side))


def _carry_known(known: Sequence[KnownMap], box: Corners, side: int) -> NDArray[np.float32]:
    """Return other frames' maps as they lie in a box: 1 is the object, -1 the background, 0 where the flow fails."""
    total, weights = np.zeros((2, side, side), np.float32)
    (top, left), (height, width) = box[0], (box[1] - box[0]) / side
    cells = (pixel_grid(side, side) + 0.5).transpose(2, 0, 1)
    x, y = float(left) + float(width) * cells[0], float(top) + float(height) * cells[1]
    for probability, (flow, confidence, _) in known:
        rows, columns = confidence.shape
        right, down = cv2.split(_look_up(flow, x, y))
        weight = _look_up(confidence, x, y)
        total += weight * (2 * _look_up(probability, x + right / columns, y + down / rows) - 1)
        weights += weight
    return np.asarray(total / np.maximum(weights, 1), np.float32)


def _look_up(values: NDArray[np.float32], x: NDArray[Any], y: NDArray[Any]) -> NDArray[np.float32]:
    """Return the values at positions that are fractions of the width and the height."""
    rows, columns = values.shape[:2]
    found = cv2.remap(values, x * columns - 0.5, y * rows - 0.5, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)
    return np.asarray(found, np.float32)


def _to_window(box: Corners, shape: tuple[int, ...]) -> Window:
    """Return the rows and columns of a box in an image of this shape, at least one of each."""
    (top, left), (bottom, right) = np.rint(box * shape).astype(int).tolist()
    bottom, right = max(bottom, 1), max(right, 1)
    return slice(min(top, bottom - 1), bottom), slice(min(left, right - 1), right)
