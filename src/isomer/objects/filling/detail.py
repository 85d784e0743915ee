"""Add limbs, gaps and exact outlines to probability maps: a small network reads a close-up of each object."""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.warp import resize_map
from isomer.masks import Probability, to_probability
from isomer.media.images.decoded import DecodedImage, as_decoded
from isomer.media.images.resize import network_size
from isomer.objects.filling.close_ups import find_close_ups
from isomer.objects.filling.detail_inputs import KnownMap, read_motion, to_window
from isomer.runtime import Runtime
from isomer.runtime.machine import count_streams, usable_cores
from isomer.runtime.network import Inputs, NetworkFunction, load_network

_STRIDE = 32  # the side of a close-up is a multiple of it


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
            window = to_window(box, refined.shape)
            rounded = np.array([(side.start, side.stop) for side in window]).T / refined.shape
            close_up, part = image.resize(size, to_window(rounded, (height, width))), refined[window]
            motion = read_motion(close_up, rough, rounded, neighbors, known)
            inputs: Inputs = {
                "image": close_up[None],
                "rough": resize_map(part, *size)[None],
                **{name: values[None] for name, values in motion.items()},
                "share": np.array([part.size / refined.size], np.float32),
            }
            detailed = to_probability(resize_map(self._network(inputs)[0][0], *part.shape))
            part[:] = detailed + self._rough_weight * (part - detailed)
        return refined

    def warm_up(self) -> None:
        """Run the network once, because it is compiled at the first call."""
        self(np.zeros((1, 1, 3), np.uint8), np.ones((1, 1), np.float32))
