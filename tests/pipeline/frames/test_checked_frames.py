"""Input of a Segmenter: anything but RGB images is refused with a remedy, and arrays can be reused."""

import multiprocessing
import sys
import threading
import weakref
from collections.abc import Callable, Iterator
from fractions import Fraction
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest
import torch
from numpy.typing import NDArray
from PIL import Image

from isomer.errors import InputError
from isomer.flow import DISFlow
from isomer.media import Frame
from isomer.media.images.files import write_image
from isomer.media.reading.sampling import SampledFrames
from isomer.model.network import Isomer
from isomer.pipeline import Segmenter
from isomer.pipeline.frames.checked_frames import open_capture, validate_frames

type RGBImage = NDArray[np.uint8]


@pytest.fixture(scope="module")
def segmenter(network: Isomer) -> Segmenter:
    return Segmenter(network, size=64, tracking=0, detail=0, device="cpu")


@pytest.fixture(scope="module")
def reference(segmenter: Segmenter, images: list[RGBImage]) -> list[NDArray[np.float32]]:
    return [result.probability for result in segmenter(images)]


# Invalid images: the conversion that makes one, the problem in the message, and the suggested code.
KINDS: dict[str, tuple[Callable[[RGBImage], object], str, str]] = {
    "float": (lambda image: image / 255, "float64", "(255 * image).round().astype(np.uint8)"),
    "float32": (lambda image: np.float32(image / 255), "float32", "(255 * image).round().astype(np.uint8)"),
    "uint16": (lambda image: image.astype(np.uint16) * 257, "uint16", "(image // 257).astype(np.uint8)"),
    "int64": (lambda image: image.astype(np.int64), "int64", "image.astype(np.uint8)"),
    "gray": (lambda image: image[..., 0], "gray, [128, 256]", "np.dstack([image] * 3)"),
    "one channel": (lambda image: image[..., :1], "gray, [128, 256, 1]", "np.dstack([image] * 3)"),
    "RGBA": (lambda image: np.dstack([image, image[..., 0]]), "four channels, [128, 256, 4]", "image[..., :3]"),
    "CHW": (lambda image: image.transpose(2, 0, 1), "channels first, [3, 128, 256]", "image.transpose(1, 2, 0)"),
    "PyTorch": (torch.from_numpy, "an object of type Tensor", "np.asarray(image)"),
    "two channels": (lambda image: image[..., :2], "an array [128, 256, 2]", ""),
    "nothing": (lambda image: image[:0], "an array [0, 256, 3]", ""),
    "a batch": (lambda image: image[None], "an array [1, 128, 256, 3]", ""),
    "a path": (lambda image: "frame.png", "an object of type str", ""),
}


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("in_frames", [False, True])
def test_error_for_an_invalid_image_names_the_problem_and_a_fix(
    kind: str, in_frames: bool, segmenter: Segmenter, images: list[RGBImage]
) -> None:
    convert, problem, code = KINDS[kind]
    inputs: list[Any] = [images[0], *map(convert, images[1:])]
    if in_frames:
        inputs = [Frame(index, image, float(index), str(index)) for index, image in enumerate(inputs)]
    with pytest.raises(InputError) as caught:
        list(segmenter(inputs))
    assert str(caught.value).startswith(f"frames[1]: {problem}; pass RGB images, uint8 [H, W, 3]")
    assert code in str(caught.value)


@pytest.mark.parametrize("kind", [kind for kind, (_, _, code) in KINDS.items() if code])
def test_suggested_fix_gives_a_valid_image(kind: str, images: list[RGBImage]) -> None:
    """The code in the message is run on the image that it is about."""
    convert, _, code = KINDS[kind]
    invalid_image: Any = convert(images[0])
    fixed_image = eval(code, {"image": invalid_image, "np": np})
    first, _ = validate_frames([fixed_image, fixed_image])
    is_gray = "gray" in kind or "channel" in kind
    np.testing.assert_array_equal(first.image, np.dstack([images[0][..., 0]] * 3) if is_gray else images[0])


@pytest.mark.parametrize(
    ("frames", "message"),
    [
        ("clip.mp4", r"frames=clip.mp4: a path; pass isomer.media.open_frames\(path\), or call segment_video"),
        (Path("clip.mp4"), "frames=clip.mp4: a path"),
        (None, "frames: an object of type NoneType; pass RGB images"),
        (np.zeros((64, 64, 3), np.uint8), r"frames: an array \[64, 64, 3\]; pass several images, uint8 \[N, H, W, 3\]"),
    ],
)
def test_input_that_is_not_frames_is_refused_at_once(frames: object, message: str, segmenter: Segmenter) -> None:
    with pytest.raises(InputError, match=message):
        segmenter(frames)  # type: ignore[arg-type]


def test_frames_must_have_one_size_and_be_at_least_two(segmenter: Segmenter, images: list[RGBImage]) -> None:
    with pytest.raises(InputError, match=r"^frames\[2\]: \[64, 256, 3\], but the frames before are \[128, 256, 3\]"):
        list(segmenter([images[0], images[1], images[2][:64]]))
    with pytest.raises(InputError, match=r"^frames: only one; motion needs at least two$"):
        list(segmenter(images[:1]))
    with pytest.raises(InputError, match=r"^frames: none"):
        list(segmenter(iter([])))


@pytest.mark.heavy
@pytest.mark.parametrize("buffers", [1, 3])
@pytest.mark.parametrize("in_frames", [False, True])
def test_caller_can_reuse_its_image_buffers(
    buffers: int,
    in_frames: bool,
    segmenter: Segmenter,
    images: list[RGBImage],
    reference: list[NDArray[np.float32]],
) -> None:
    ring = np.empty((buffers, *images[0].shape), np.uint8)

    def refill_buffers() -> Iterator[Frame | RGBImage]:
        for index, image in enumerate(images):
            buffer = ring[index % buffers]
            buffer[:] = image
            yield Frame(index, buffer, float(index), str(index)) if in_frames else buffer

    probabilities = [result.probability for result in segmenter(refill_buffers())]
    np.testing.assert_array_equal(probabilities, reference)


def test_array_views_and_stacks_give_the_same_maps(
    segmenter: Segmenter, images: list[RGBImage], reference: list[NDArray[np.float32]]
) -> None:
    bgr = [np.ascontiguousarray(image[..., ::-1]) for image in images]
    probabilities = [result.probability for result in segmenter([image[..., ::-1] for image in bgr])]
    np.testing.assert_array_equal(probabilities, reference)
    probabilities = [result.probability for result in segmenter(np.stack(images))]
    np.testing.assert_array_equal(probabilities, reference)


def test_pillow_images_and_an_opencv_capture_are_frames(images: list[RGBImage], tmp_path: Path) -> None:
    for frame, image in zip(validate_frames(list(map(Image.fromarray, images))), images, strict=True):
        np.testing.assert_array_equal(frame.image, image)
    for index, image in enumerate(images):
        write_image(tmp_path / f"{index:03d}.png", image)
    capture = cv2.VideoCapture(str(tmp_path / "%03d.png"))
    for frame, image in zip(validate_frames(open_capture(capture)), images, strict=True):
        np.testing.assert_array_equal(frame.image, image)


class SingleThreadFlow:
    """A flow estimator that fails if two threads call it at once."""

    def __init__(self) -> None:
        self._estimate = DISFlow()
        self._busy = threading.Lock()

    def __call__(self, source: Frame, target: Frame) -> NDArray[np.float32]:
        assert self._busy.acquire(blocking=False)
        try:
            return self._estimate(source, target)
        finally:
            self._busy.release()


@pytest.mark.heavy
@pytest.mark.parametrize("flow", ["dis", SingleThreadFlow()])
def test_streams_in_several_threads_give_the_same_maps_as_one(
    flow: object, network: Isomer, images: list[RGBImage], reference: list[NDArray[np.float32]]
) -> None:
    shared_segmenter = Segmenter(network, size=64, tracking=0, detail=0, device="cpu", flow=flow)  # type: ignore[arg-type]
    probabilities: dict[int, list[NDArray[np.float32]]] = {}

    def work(index: int) -> None:
        probabilities[index] = [result.probability for result in shared_segmenter(images)]

    threads = [threading.Thread(target=work, args=(index,), daemon=True) for index in range(3)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert sorted(probabilities) == [0, 1, 2]
    for maps in probabilities.values():
        np.testing.assert_allclose(maps, reference, atol=1e-5)


@pytest.mark.heavy
@pytest.mark.parametrize("ahead", [0, 2])
def test_two_streams_in_turn_do_not_mix(ahead: int, network: Isomer, images: list[RGBImage]) -> None:
    segmenter = Segmenter(network, size=64, tracking=0, detail=0, device="cpu", ahead=ahead)
    orders = images, images[::-1]
    forward, backward = [[result.probability for result in segmenter(order)] for order in orders]
    for forward_result, backward_result in zip(*map(segmenter, orders), strict=True):
        np.testing.assert_allclose(forward_result.probability, forward[forward_result.index], atol=1e-5)
        np.testing.assert_allclose(backward_result.probability, backward[backward_result.index], atol=1e-5)


@pytest.mark.skipif(sys.platform != "linux", reason="forks")
@pytest.mark.parametrize("is_new", [False, True])
def test_a_fork_is_refused(is_new: bool, segmenter: Segmenter, network: Isomer, images: list[RGBImage]) -> None:
    """A forked process would wait forever for threads that it does not have."""

    def child() -> None:
        try:
            list((Segmenter(network) if is_new else segmenter)(images))
        except InputError as error:
            sys.exit(42 if "forked" in str(error) and "\n" not in str(error) else 1)

    process = multiprocessing.get_context("fork").Process(target=child)
    process.start()
    process.join()
    assert process.exitcode == 42


class DrawnSource:
    """A source that draws its frames, with weak references to all of their images."""

    path, size, fps, count = Path("clip.mp4"), (32, 24), Fraction(25), 6

    def __init__(self) -> None:
        self.images: list[weakref.ref[RGBImage]] = []

    def __iter__(self) -> Iterator[Frame]:
        for index in range(self.count):
            frame = Frame(index, np.full((24, 32, 3), index, np.uint8), float(index), str(index))
            self.images.append(weakref.ref(frame.image))
            yield frame


def test_no_frame_is_held_after_the_next_has_been_taken() -> None:
    """Large frames would fill the memory."""
    source = DrawnSource()
    frames = validate_frames(SampledFrames(source))
    copies: list[weakref.ref[RGBImage]] = []
    for _ in range(3):
        copies.append(weakref.ref(next(frames).image))
    assert [image() is None for image in source.images] == [True, True, False]  # the source's own loop has the third
    assert [image() is None for image in copies[:-1]] == [True, True]


def test_a_capture_that_is_not_open_is_an_error() -> None:
    with pytest.raises(InputError, match="VideoCapture is not open"):
        next(iter(open_capture(cv2.VideoCapture())))
