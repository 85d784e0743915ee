"""The maps of all frames without the tracker: those of the key frames, interpolated and with detail."""

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence

from isomer.flow.correspondence import IntermediateFrames
from isomer.flow.warp import resize_map
from isomer.masks import Probability, probability_to_uint8
from isomer.media import Frame
from isomer.media.images.decoded import DecodedImage, as_decoded
from isomer.objects.faint_objects import add_faint_objects
from isomer.objects.filling.detail import DetailRefiner
from isomer.objects.filling.detail_inputs import KnownMap
from isomer.objects.filling.filler import FilledFrame, fill_frame
from isomer.objects.filling.frame_detail import NetworkDetail
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.main_object import keep_main_object
from isomer.pipeline.maps.key_intervals import KeyFrame
from isomer.runtime.networks.hair import widen_map
from isomer.system.timing import timed

type _Layers = Sequence[FilledFrame]
"""The maps of a frame: those of the main object, and then those of all objects if these differ."""


def interpolate_frames(
    key_frames: Iterable[tuple[KeyFrame, Probability]],
    refiner: DetailRefiner,
    bystanders: bool,
    fetch: Callable[[Frame], Frame],
    has_faint_bystanders: bool,
) -> Iterator[FrameMaps]:
    """Yield the maps of all frames.

    Key frames get detail. The frames between them are filled by `fill_frame`, as those of the tracker are.

    Args:
        key_frames: Key frames in order, each with its probability map.
        refiner: Adds the detail.
        bystanders: Whether the map of all objects is needed too.
        fetch: Returns a frame with its full image.
        has_faint_bystanders: Whether the maps have only a trace of them.
    """
    before: _Layers = []
    key_images: deque[DecodedImage] = deque(maxlen=2)  # small ones
    for key_frame, probability in key_frames:
        frame = fetch(key_frame.frame)
        main = keep_main_object(probability)
        after = [_draw_key_frame(key_frame, frame, main, before[0] if before else None, refiner)]
        if bystanders:
            everything = add_faint_objects(probability) if has_faint_bystanders else probability
            if everything is not main:
                after.append(_draw_key_frame(key_frame, frame, everything, before[-1] if before else None, refiner))
        key_images.append(as_decoded(frame.decoded.sample(after[0].united.shape[::-1])))
        if key_frame.interval and key_frame.distance > 1:
            yield from _fill_interval(key_frame.interval.between, before, after, [*key_images], refiner, fetch)
        yield _to_frame_maps(frame, after, key_frame.starts_shot)
        before = after
        del key_frame, frame  # they may be large


@timed("detail")
def _draw_key_frame(
    key_frame: KeyFrame, frame: Frame, rough: Probability, before: FilledFrame | None, refiner: DetailRefiner
) -> FilledFrame:
    """Return a rough map of a key frame with detail, given the frame's full image and the key frame before."""
    neighbors = [key_frame.to_next] if key_frame.to_next else []
    known: list[KnownMap] = []
    if key_frame.interval:
        neighbors.append(key_frame.interval.backward)
        if before and not key_frame.is_anchor:  # a shard may begin at an anchor
            known.append(KnownMap(before.united, key_frame.interval.backward))
    return FilledFrame(refiner(frame.decoded, rough, neighbors, known), {}, key_frame.hair)


def _fill_interval(
    frames: IntermediateFrames,
    before: _Layers,
    after: _Layers,
    key_images: Sequence[DecodedImage],
    refiner: DetailRefiner,
    fetch: Callable[[Frame], Frame],
) -> Iterator[FrameMaps]:
    """Yield the maps of the frames between two key frames."""
    detail = NetworkDetail(refiner, key_weight=0)
    before = [layer._replace(united=resize_map(layer.united, *after[0].united.shape)) for layer in before]
    ends = [(before[0], after[0])]
    if len(before) > 1 or len(after) > 1:
        ends.append((before[-1], after[-1]))
    for number in range(len(frames)):
        with timed("interpolation"):
            between = frames.take(number)
            between = between._replace(frame=fetch(between.frame), key_images=key_images)
            layers = [fill_frame(between, first, last, detail) for first, last in ends]
        yield _to_frame_maps(between.frame, layers)
        del between  # its frame may be large


def _to_frame_maps(frame: Frame, layers: _Layers, starts_shot: bool = False) -> FrameMaps:
    maps, hair = [layer.united for layer in layers], layers[0].hair
    if hair is not None:
        maps = [widen_map(united, hair) for united in maps]
    values = list(map(probability_to_uint8, maps))
    hair_values = None if hair is None else probability_to_uint8(hair)
    return FrameMaps(frame, values[-1], values[0], starts_shot, hair=hair_values)
