"""Inputs of the network: each key frame with a color image of its optical flow."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial
from itertools import chain, islice
from threading import Lock
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentWarning, warn_about_maps
from isomer.flow import Flow, FlowEstimator, flow_to_image
from isomer.flow.frame_window import FrameWindow
from isomer.flow.key_frames import MAX_STEP, FlowEnds, create_rough_flow, is_slow, select_key_frames
from isomer.media import Frame
from isomer.media.images.resize import network_size, resize_image
from isomer.options import QualityPreset
from isomer.system.timing import timed

_MAX_DINOV2_SIZE = 1024  # side in pixels of DINOv2's input; its time grows with the square of the pixels


class NetworkInput(NamedTuple):
    """Views of a frame, uint8 [V, h, w, 3]; every second one is mirrored."""

    images: NDArray[np.uint8]
    flows: NDArray[np.uint8]


class View(NamedTuple):
    """How the network is shown a frame. Whether it takes a doubtful thing often depends on that alone."""

    is_mirrored: bool = False
    is_backward: bool = False

    def turn[Value: np.generic](self, picture: NDArray[Value]) -> NDArray[Value]:
        """Return an image in this view, or a map of this view as the frame has it."""
        return np.ascontiguousarray(picture[:, ::-1]) if self.is_mirrored else picture

    def turn_flow(self, flow: Flow) -> Flow:
        """Return a flow in this view."""
        flow = -flow if self.is_backward else flow
        return mirror_flow(flow) if self.is_mirrored else flow


VIEWS = View(), View(is_mirrored=True, is_backward=True), View(is_mirrored=True), View(is_backward=True)
"""All views, in the order in which the anchors of a shot get them."""


class PreparedFrame(NamedTuple):
    """A frame with the input of the network.

    Attributes:
        frame: The frame.
        is_key: Whether it is a key frame.
        starts_shot: Whether it is the first frame of a shot.
        network_input: Input of a key frame; None for other frames.
    """

    frame: Frame
    is_key: bool
    starts_shot: bool
    network_input: NetworkInput | None


class InputBuilder:
    """Selects the key frames of videos and creates their network inputs.

    Args:
        estimator: Optical flow; one thread at a time uses it.
        preset: Size of the inputs, number of views and distance of the key frames.
        stride: Number of which width and height are multiples.
        max_step: Largest temporal step of the flow.
    """

    def __init__(self, estimator: FlowEstimator, preset: QualityPreset, stride: int, max_step: int) -> None:
        self._estimator, self._lock = estimator, Lock()
        self._size, self._stride, self._views = preset.size, stride, preset.views
        self._steps = sorted({min(2**power, max_step) for power in range(MAX_STEP.bit_length())})
        self._select_key_frames = partial(
            select_key_frames,
            max_step=max_step,
            both=preset.views > 1,
            key_interval=preset.key_interval,
            is_sparse=preset.detail > 0 or preset.tracking > 0,
        )

    def prepare(self, frames: Iterable[Frame]) -> Iterator[PreparedFrame]:
        """Yield all frames of a video, key frames with their network input."""
        for motion in self._select_key_frames(frames, self._estimate):
            is_key = bool(motion.flows)
            network_input = self._create_input(motion.frame, motion.flows) if is_key else None
            yield PreparedFrame(motion.frame, is_key, motion.starts_shot, network_input)

    def create_in_shot(self, frames: FrameWindow, position: int, view: View = View()) -> NetworkInput:
        """Return the network input of any frame of a shot. A rough flow finds the temporal step that shows motion."""
        rough = timed("flow")(create_rough_flow().__call__)
        for step in self._steps:
            if step == self._steps[-1] or not is_slow(next(_find_flow_ends(frames, position, step)).estimate(rough)):
                break
        pairs = islice(_find_flow_ends(frames, position, step), self._views)
        flows = [pair.estimate(self._estimate) for pair in pairs]
        return self._create_input(frames.frame(position), (flows[0], flows[-1]), view)

    def list_needed(self, shot: range, position: int) -> set[int]:
        """Return the positions of the frames that `create_in_shot` may read."""
        offsets = (_find_offsets(shot, position, step)[: self._views] for step in self._steps)
        return {position + offset for offset in chain([0], *offsets)}

    def create_input(self, frame: Frame, earlier: Frame) -> NetworkInput:
        """Return the network input of a frame that has no later one yet; `earlier` may be the frame itself."""
        flow = -self._estimate(frame, earlier)
        return self._create_input(frame, (flow, flow))

    def network_size(self, width: int, height: int) -> tuple[int, int]:
        """Return the size (width, height) of the network input for frames of this size."""
        return network_size(width, height, self._size, self._stride)

    @timed("flow")
    def _estimate(self, source: Frame, target: Frame) -> Flow:
        with self._lock:
            return self._estimator(source, target)

    @timed("resize")
    def _create_input(self, frame: Frame, estimated: tuple[Flow, ...], view: View = View()) -> NetworkInput:
        size = self.network_size(*frame.size)
        image, estimated = view.turn(frame.decoded.resize(size)), tuple(map(view.turn_flow, estimated))
        images, flows = [image], [estimated[0]]
        if self._views > 1:
            forward, backward = estimated
            images = [image, np.ascontiguousarray(image[:, ::-1])] * 2
            flows = [forward, mirror_flow(backward), backward, mirror_flow(forward)]
        with timed("flow colours"):
            flow_images = [resize_image(flow_to_image(flow), size) for flow in flows[: self._views]]
        return NetworkInput(np.stack(images[: self._views]), np.stack(flow_images))


def _find_flow_ends(frames: FrameWindow, position: int, step: int) -> Iterator[FlowEnds]:
    """Return a frame with a later and an earlier one, as far as its shot has them; the one further away first."""
    offsets = _find_offsets(frames, position, step)
    return (FlowEnds(frames.frame(position), frames.frame(position + n), n) for n in offsets)


def _find_offsets(shot: FrameWindow | range, position: int, step: int) -> list[int]:
    offsets = [
        next((direction * n for n in range(step, 0, -1) if position + direction * n in shot), 0)
        for direction in (1, -1)
    ]
    return sorted(filter(None, offsets), key=abs, reverse=True) or [0]


def limit_size(preset: QualityPreset) -> QualityPreset:
    """Return the values with a size at which DINOv2 ends in a reasonable time; warn if that is a smaller one."""
    if preset.size <= _MAX_DINOV2_SIZE:
        return preset
    problem = f"{preset.size} is lowered to {_MAX_DINOV2_SIZE}, the limit of this model"
    warn_about_maps(ArgumentWarning("size", f"{problem}; to find smaller objects, crop the video"))
    return replace(preset, size=_MAX_DINOV2_SIZE)


def mirror_flow(flow: Flow) -> Flow:
    """Return the flow of the mirrored frames."""
    return np.ascontiguousarray(flow[:, ::-1] * np.array([-1, 1], np.float32))
