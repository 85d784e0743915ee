import threading
import weakref
from collections.abc import Iterator
from itertools import count, islice

import cv2
import numpy as np
import pytest
import torch
import torch.nn.functional as F
from drawn_objects import ColorBackend
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.flow import DISFlow, flow_to_image, frames_with_flow, select_key_frames
from isomer.media import Frame
from isomer.media.images.resize import network_size, resize_image
from isomer.model.network import Isomer
from isomer.pipeline import Segmenter
from isomer.runtime.backends.pytorch import TorchBackend

type Image = NDArray[np.uint8]


def frames(images: list[Image]) -> list[Frame]:
    return [Frame(index, image, index / 24, f"{index:05d}") for index, image in enumerate(images)]


def segmenter(network: Isomer, **options: object) -> Segmenter:
    return Segmenter(network, size=96, device="cpu", tracking=0, detail=0, **options)  # type: ignore[arg-type]


def no_threads() -> bool:
    return not any(thread.name == "isomer-prefetch" for thread in threading.enumerate())


@pytest.mark.usefixtures("every_region")
@pytest.mark.usefixtures("unrounded")
def test_maps_equal_the_output_of_the_network(network: Isomer, images: list[Image]) -> None:
    """The reference processes each frame alone, resized by PyTorch and normalized in the test."""
    results = list(segmenter(network, key_interval=1, smoothing=0, edges="map")(images))
    assert [result.index for result in results] == list(range(len(images)))
    mean, std = (torch.tensor(values)[:, None, None] for values in (network.mean, network.std))
    for frame, flow in frames_with_flow(frames(images), DISFlow()):
        inputs = []
        for image in (frame.image, flow_to_image(flow)):
            pixels = torch.from_numpy(image).permute(2, 0, 1)[None].float()
            small = (F.interpolate(pixels, (64, 128), mode="area") + 0.5).floor()
            inputs.append((small / 255 - mean) / std)
        with torch.inference_mode():
            expected = F.interpolate(network(*inputs).sigmoid(), frame.image.shape[:2], mode="bilinear")[0, 0]
        actual = results[frame.index].probability
        assert actual.dtype == np.float32
        assert actual.shape == frame.image.shape[:2]
        np.testing.assert_allclose(actual, expected.numpy(), atol=1e-3)


@pytest.mark.heavy
@pytest.mark.parametrize(("batch", "ahead"), [(1, 0), (5, 2), (5, 0), (32, 1)])
@pytest.mark.usefixtures("unrounded")
def test_batch_size_and_prefetching_do_not_change_the_maps(
    network: Isomer, images: list[Image], batch: int, ahead: int
) -> None:
    expected = list(segmenter(network, edges="map")(images))
    actual = list(segmenter(network, batch=batch, ahead=ahead, edges="map")(images))
    for result, expected_result in zip(actual, expected, strict=True):
        assert result.index == expected_result.index
        np.testing.assert_allclose(result.probability, expected_result.probability, atol=1e-4)


@pytest.mark.heavy
@pytest.mark.usefixtures("every_region")
@pytest.mark.parametrize("views", [2, 4])
@pytest.mark.usefixtures("unrounded")
def test_views_are_averaged(network: Isomer, images: list[Image], views: int) -> None:
    """The reference runs the network on each image and flow; mirroring negates the flow in x."""
    images = images[:5]
    results = list(segmenter(network, views=views, batch=2, key_interval=1, smoothing=0, edges="map")(images))
    for motion in select_key_frames(frames(images), DISFlow(), both=True):
        forward, backward = motion.flows
        view_inputs = [(forward, False), (backward, True), (backward, False), (forward, True)][:views]
        maps = []
        for flow, mirror in view_inputs:
            image, flow = motion.frame.image, flow.copy()
            if mirror:
                image, flow = image[:, ::-1], flow[:, ::-1] * (-1, 1)
            small = [resize_image(np.ascontiguousarray(x), (128, 64)) for x in (image, flow_to_image(np.float32(flow)))]
            probability = TorchBackend(network, "cpu")(small[0][None], small[1][None])[0]
            maps.append(probability[:, ::-1] if mirror else probability)
        expected = cv2.resize(np.mean(maps, axis=0), motion.frame.image.shape[1::-1])
        np.testing.assert_allclose(results[motion.frame.index].probability, expected, atol=1e-4)


def test_the_same_input_gives_the_same_bytes(network: Isomer, images: list[Image]) -> None:
    first, second = (b"".join(result.probability.tobytes() for result in segmenter(network)(images)) for _ in range(2))
    assert first == second


@pytest.mark.heavy
def test_memory_does_not_grow_with_the_length(network: Isomer, images: list[Image]) -> None:
    image_refs: list[weakref.ref[Image]] = []
    alive_counts = []

    def endless() -> Iterator[Frame]:
        for index in count():
            image = images[index % len(images)].copy()
            image_refs.append(weakref.ref(image))
            yield Frame(index, image, index / 24, str(index))

    stream = segmenter(network)(endless())
    for _ in islice(stream, 120):
        alive_counts.append(sum(image() is not None for image in image_refs))
    stream.close()
    # 7 + 4 in the flow stage, 3 read ahead, up to 6 with each of the key frames between there and the caller.
    assert max(alive_counts) <= 48


def test_stopping_early_leaves_no_thread(network: Isomer, images: list[Image]) -> None:
    stream = segmenter(network)(images)
    next(stream)
    stream.close()
    assert no_threads()


@pytest.mark.parametrize("stage", ["frames", "flow", "network"])
def test_error_in_any_stage_is_raised_unchanged(network: Isomer, images: list[Image], stage: str) -> None:
    class OwnError(Exception):
        pass

    def raise_error(*_: object) -> NDArray[np.float32]:
        raise OwnError

    def source() -> Iterator[Frame]:
        yield from frames(images)
        if stage == "frames":
            raise OwnError

    class FailingBackend(ColorBackend):
        start = raise_error

    options = {"frames": {}, "flow": {"flow": raise_error}, "network": {"backend": FailingBackend()}}
    failing_segmenter = segmenter(network, **options[stage])
    with pytest.raises(OwnError):
        list(failing_segmenter(source()))
    assert no_threads()


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"size": 32}, "size=32: must be 64 to 4096 pixels$"),
        ({"views": 3}, "views=3: must be 1, 2 or 4"),
        ({"flow": "farneback"}, "flow=farneback: must be dis or raft"),
        ({"backend": "tensorrt"}, "backend=tensorrt: must be auto, openvino, onnx or torch"),
        ({"device": "cuda:99", "backend": "torch"}, "device=cuda:99: not available here"),
        ({"device": "cuda", "backend": "openvino"}, "device=cuda: not available in openvino here"),
        ({"model": "isomer_resnet"}, "isomer_resnet: unknown model"),
        ({"model": "missing.safetensors"}, "missing.safetensors: cannot be read"),
    ],
)
def test_impossible_options_are_refused(options: dict[str, object], message: str) -> None:
    with pytest.raises(InputError, match=message) as caught:
        Segmenter(**options)  # type: ignore[arg-type]
    assert "\n" not in str(caught.value)


@pytest.mark.parametrize(
    ("frame", "size", "expected"),
    [
        ((854, 480), 384, (512, 288)),
        ((480, 854), 384, (288, 512)),
        ((64, 64), 384, (384, 384)),
        ((4000, 16), 64, (1024, 32)),
    ],
)
def test_network_size_keeps_area_and_aspect(frame: tuple[int, int], size: int, expected: tuple[int, int]) -> None:
    assert network_size(*frame, size, 32) == expected
