"""What only earlier releases had in `isomer.pipeline`, `Segmenter` and `Session`, and the maps of a `Stream`."""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple, TypeVar

import numpy as np
from numpy.typing import NDArray

from isomer.editing.carrying import carry_object
from isomer.flow import Flow
from isomer.flow.backward import add_backward_flow
from isomer.masks import Probability, probability_from_uint8
from isomer.media import Frame
from isomer.options import VideoOptions
from isomer.pipeline.store import Store, create_results
from isomer.results import Results
from isomer.stream.loop import MapTask

if TYPE_CHECKING:
    from isomer.editing.prompt import Prompt
    from isomer.editing.prompt_tracker import PromptTracker
    from isomer.editing.session import Session
    from isomer.pipeline import Segmenter
    from isomer.stream.checked_frames import CheckedFrames, Frames
    from isomer.stream.stream import Stream

_Item = TypeVar("_Item")
_Converted = TypeVar("_Converted")


class Prediction(NamedTuple):
    """A frame with its probability map, float32 [h, w], and the flow to the frame before."""

    frame: Frame
    probability: Probability
    flow: Flow | None


class Found(NamedTuple):
    """The same, with the field names of 0.2.0."""

    frame: Frame
    probability: Probability
    step: Flow | None


class StoredMaps(NamedTuple):
    """A frame with its maps times 255, of all objects and of the main ones, and the flow to the frame before."""

    frame: Frame
    values: NDArray[np.uint8]
    main_values: NDArray[np.uint8]
    flow: Flow | None

    def to_prediction(self) -> Prediction:
        """Return `values` as probabilities."""
        return Prediction(self.frame, probability_from_uint8(self.values), self.flow)


def predict(segmenter: Segmenter, frames: Frames) -> Generator[tuple[Frame, Probability], None, None]:
    """Yield each frame with its probability map."""
    return _convert(lambda frame: (frame, frame.probability), segmenter(frames))


def predict_stored_maps(
    segmenter: Segmenter, frames: Frames, *, flow: bool = True, bystanders: bool = True
) -> Generator[StoredMaps, None, None]:
    """Yield the maps of a video as results store them."""
    return draw_stored_maps(segmenter._stream, frames, flow=flow, bystanders=bystanders)


def draw_stored_maps(
    stream: Stream, frames: Frames, *, flow: bool = True, bystanders: bool = True
) -> Generator[StoredMaps, None, None]:
    """Do the same with a stream."""
    drawn = stream.draw_maps(frames, MapTask(has_objects=bystanders, has_flow=flow))
    return _convert(lambda maps: StoredMaps(maps.frame, maps.values, maps.main_values, maps.flow), drawn)


def predict_maps(segmenter: Segmenter, frames: Frames, *, flow: bool = True) -> Generator[Prediction, None, None]:
    """Yield the probability maps of all objects before they are resized, and the flow to the frame before."""
    if segmenter._options.uses_detector:
        return _read_maps(segmenter, segmenter._check(frames), flow)
    stream = predict_stored_maps(segmenter, frames, flow=flow)
    return _convert(StoredMaps.to_prediction, stream)


def find(segmenter: Segmenter, frames: Frames, *, steps: bool = True) -> Generator[Found, None, None]:
    """Do the same, with the names of 0.2.0."""
    return _convert(Found._make, predict_maps(segmenter, frames, flow=steps))


def segment_to_results(
    segmenter: Segmenter,
    frames: Iterable[Frame],
    results: Results,
    on_frame: Callable[[Frame], object] = lambda frame: None,
) -> None:
    """Segment a video, store its maps, and give its objects their IDs."""
    with Store(frames, results, segmenter._options, segmenter._stream) as store:
        store.fill(on_frame)


def detect_to_results(
    frames: Iterable[Frame],
    results: Results,
    options: VideoOptions,
    on_frame: Callable[[Frame], object] = lambda frame: None,
    on_progress: Callable[[float], object] = lambda fraction: None,
    *,
    only_selected: bool = False,
) -> None:
    """Do the same with names for the objects; `on_progress` gets the fraction of the work that is done."""
    options = options if options.uses_detector else replace(options, names=True)
    count = getattr(frames, "count", None)
    count = count if isinstance(count, int) else sum(1 for _ in frames)

    def report(frame: Frame) -> None:
        on_frame(frame)
        on_progress(min(len(results) / max(count, 1), 1))

    with Store(frames, results, options, only_selected=only_selected) as store:
        store.fill(report)


def tracker_at(session: Session, position: int) -> PromptTracker:
    """Return the tracker of a frame's shot."""
    return session._workspace.open_tracker(position)


def track_proposal(session: Session, prompts: Sequence[Prompt]) -> Iterator[int]:
    """Carry one object's prompts through their shot at once."""
    return carry_object(session._workspace, prompts, set(), set())


def _read_maps(segmenter: Segmenter, frames: CheckedFrames, has_flow: bool) -> Generator[Prediction, None, None]:
    with create_results(frames, segmenter._options, stream=segmenter._stream) as results:
        flows = add_backward_flow(frames) if has_flow else ((frame, None) for frame in frames)
        for (frame, flow), values in zip(flows, results.maps, strict=True):
            yield Prediction(frame, probability_from_uint8(values), flow)


def _convert(
    function: Callable[[_Item], _Converted], stream: Generator[_Item, None, None]
) -> Generator[_Converted, None, None]:
    """Like `map`, but closing the result ends the threads of the stream."""
    with closing(stream):
        yield from map(function, stream)
