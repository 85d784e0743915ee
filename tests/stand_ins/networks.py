"""Networks that are quick, predictable or missing. Python's own calls take a `backend` as an argument instead."""

from collections.abc import Callable
from typing import Any

import cv2
import numpy as np

from isomer.errors import InputError
from isomer.runtime.networks.heads import CELLS
from stand_ins._patches import answer, empty_cache, fail, forbid, record, replace, replace_in_place, wrap

_MAIN_NETWORK = "isomer.runtime.create.create_backend"
_LOAD_GRAPH = "isomer.runtime.network.load_network"
_TRACKER = "isomer.runtime.networks.sam2.load_sam2"
_DETECTOR = "isomer.runtime.networks.detector.Detector"
_DETECTOR_CACHE = "isomer.runtime.networks.detector.load_detector"


def use_main_network(backend: object) -> None:
    """Let commands and batches segment with a backend, whatever their model is."""
    answer(_MAIN_NETWORK, backend)


def forbid_main_network() -> None:
    forbid(_MAIN_NETWORK)


def use_tracker(sam: object) -> None:
    """Track with a stand-in for SAM 2."""
    answer(_TRACKER, sam)


def forbid_tracker() -> None:
    forbid(_TRACKER)


def record_tracker_runtimes() -> list[Any]:
    """Return a list that gets the runtime for which SAM 2 is loaded."""
    return record(_TRACKER, lambda runtime: runtime)


def forbid_sam_encoder() -> None:
    forbid("isomer.runtime.networks.sam2.Sam2.encode")


def use_detector(detect: Callable[[np.ndarray], list[Any]]) -> None:
    """Let a function from an image to its detections be the detector."""
    empty_cache(_DETECTOR_CACHE)
    answer(f"{_DETECTOR}.__init__", None)
    replace(f"{_DETECTOR}.__call__", lambda _, image: detect(image))


def lose_detector() -> None:
    """Pretend that the detector cannot be downloaded."""
    empty_cache(_DETECTOR_CACHE)
    fail(f"{_DETECTOR}.__init__", InputError("cannot be downloaded"))


def forbid_detector() -> None:
    empty_cache(_DETECTOR_CACHE)
    forbid(f"{_DETECTOR}.__init__")


def use_red_heads() -> list[None]:
    """Take all that is red for a head; return a list that gets an item for each image."""

    def find_red(image: np.ndarray, _: object) -> np.ndarray:
        return cv2.resize((image[..., 0] // 2 > image[..., 2]).astype(np.float32), (CELLS, CELLS))

    name = "isomer.runtime.networks.heads.find_heads"
    replace(name, find_red)
    return record(name)


def use_graph(name: str, run: Callable[[dict[str, np.ndarray]], list[np.ndarray]]) -> list[Any]:
    """Let a function from inputs to outputs be a network of the package; return a list of the requested runtimes."""
    runtimes = []

    def load_stand_in(load: Callable[..., Any], requested: str, runtime: Any, *arguments: Any, **options: Any) -> Any:
        if requested != name:
            return load(requested, runtime, *arguments, **options)
        runtimes.append(runtime)
        return run

    wrap(_LOAD_GRAPH, load_stand_in)
    return runtimes


def record_graph_inputs(name: str) -> list[dict[str, np.ndarray]]:
    """Return a list that gets the inputs of each run of a network of the package that is loaded from now on."""
    calls = []

    def load_watched(load: Callable[..., Any], requested: str, *arguments: Any, **options: Any) -> Any:
        run = load(requested, *arguments, **options)
        return run if requested != name else lambda inputs: calls.append(inputs) or run(inputs)

    wrap(_LOAD_GRAPH, load_watched)
    return calls


def use_detail_network(refine: Callable[[np.ndarray], np.ndarray]) -> list[None]:
    """Let a function of the rough map add the detail; return a list that gets an item for each run."""
    name = "isomer.objects.filling.detail.DetailRefiner.__call__"
    replace(name, lambda _, image, rough, *__: refine(rough))
    return record(name)


def describe_objects_by_colors() -> None:
    """Tell who is who by colors instead of by the features of DINOv2."""

    def describe(image: np.ndarray) -> np.ndarray:
        return np.tile(cv2.resize(image, (16, 16)) - np.float32(100.5), 2)

    answer("isomer.objects.likeness.load_describer", describe)


def round_dinov2_input_like_opencv() -> None:
    """Give DINOv2 in PyTorch the pixels that its graph gets: OpenCV rounds them when it resizes, PyTorch does not."""
    import torch

    def compute_features(encoder: Any, images: torch.Tensor) -> torch.Tensor:
        frames = ((images + 1) * 127.5).round().byte().permute(0, 2, 3, 1).numpy()
        size = [side // 16 * 14 for side in frames.shape[2:0:-1]]
        pixels = np.stack([cv2.resize(frame, size) for frame in frames])
        return torch.cat(encoder.dinov2(torch.from_numpy(pixels).float()), -1)

    replace("isomer.model.encoders.frozen.FrozenDinov2.compute_features", compute_features)


def keep_every_region() -> None:
    """Keep the regions outside the main object in the maps of a run without the tracker."""
    replace_in_place("isomer.pipeline.maps.interpolated_frames.keep_main_object", np.copy)


def keep_maps_unrounded() -> None:
    """Let segmenters yield their maps without rounding to 8 bits."""
    replace_in_place("isomer.pipeline.maps.interpolated_frames.probability_to_uint8", lambda values: values)
    replace_in_place("isomer.edges.edge_refiner.probability_from_uint8", lambda values: values)


def fade_edges_in(window: tuple[slice, slice]) -> None:
    """Let the network of the edges lose two thirds of the alpha in a window."""

    def estimate_and_fade(estimate: Callable[..., Any], *arguments: object) -> object:
        alpha, is_far = estimate(*arguments)
        alpha[window] //= 3
        return alpha, is_far

    wrap("isomer.edges.edge_refiner.EdgeRefiner._estimate", estimate_and_fade)


def keep_edge_colors() -> None:
    """Take the colors of the image for those of the object, instead of estimated ones."""
    replace("isomer.media.drawing.foreground.cut_out", lambda image, alpha: image)


def let_search_choose(choose: Callable[[], list[Any]]) -> None:
    """Let a function return the choices of each search by names, which then needs no detector."""
    use_detector(lambda image: [])
    replace("isomer.pipeline.choosing.choose_objects", lambda *_: choose())


def unload_networks_of_server() -> None:
    """Pretend a new worker of the server, which has loaded nothing yet."""
    empty_cache("isomer.serve.workers.tasks._load_stream")
