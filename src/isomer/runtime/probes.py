"""An input for each graph of the package, with the answer that a sound machine gives.

OpenVINO compiles a graph for each shape, which takes far longer than running it. So most inputs of the default
quality's graphs have the shapes of a 16:9 video: its first run then compiles them once, and uses what was tested.

`python -m recipes.answers` stores the answers again, which is needed after a change of weights or inputs.
"""

from collections.abc import Callable, Sequence
from functools import cache, partial
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer.weights import BUNDLED_WEIGHTS

type Inputs = dict[str, NDArray[Any]]

ANSWERS = BUNDLED_WEIGHTS / "answers.npz"
"""A rendered `image` of a car with its `mask`, and samples of each output under the name `GRAPH.NUMBER`."""

_SAMPLES = 512  # of an output, at most
_MAX_SCORES = 4  # an output with so few values is a list of scores, whose spread may be 0
_NOISE = 1e-3  # mean difference that is accepted in any case, for outputs that are nearly zero
_SHIFT = 3  # pixels by which the second image of a pair is moved


def read_answer(graph: str) -> list[NDArray[np.float32]]:
    """Return the stored `take_samples` of a graph's outputs for its probe."""
    return [values for name, values in _read_file().items() if name.startswith(f"{graph}.")]


def take_samples(outputs: Sequence[NDArray[np.float32]]) -> list[NDArray[np.float32]]:
    """Return some values of each output, from all over it."""
    picks = (np.random.RandomState(0).permutation(values.size)[:_SAMPLES] for values in outputs)
    return [values.ravel()[pick] for values, pick in zip(outputs, picks, strict=True)]


def compare_samples(graph: str, samples: Sequence[NDArray[np.float32]]) -> float:
    """Return the `measure_error` of a graph's samples. It is relative to their spread, or a constant could pass."""
    answer = read_answer(graph)
    centers = [np.median(values) if values.size > _MAX_SCORES else np.float32(0) for values in answer]
    actual, expected = ([x - center for x, center in zip(xs, centers, strict=True)] for xs in (samples, answer))
    return measure_error(actual, expected)


def measure_error(outputs: Sequence[NDArray[np.float32]], expected: Sequence[NDArray[np.float32]]) -> float:
    """Return the mean difference of the worst output, as a fraction of its mean size; infinite for NaN."""
    if [values.shape for values in outputs] != [values.shape for values in expected]:
        return float("inf")
    pairs = zip(outputs, expected, strict=True)
    errors = [(np.abs(actual - right).mean() - _NOISE) / (np.abs(right).mean() + _NOISE) for actual, right in pairs]
    return float(np.nan_to_num(np.max([0, *errors]), nan=np.inf, posinf=np.inf))


@cache
def _read_file() -> dict[str, NDArray[Any]]:
    with np.load(ANSWERS) as file:
        return dict(file)


def _resize(name: str, height: int, width: int) -> NDArray[Any]:
    """Return the stored image or mask at a size. Unlike OpenCV, this gives the same values on all processors."""
    values = _read_file()[name]
    rows, columns = np.arange(height) * values.shape[0] // height, np.arange(width) * values.shape[1] // width
    return np.ascontiguousarray(values[rows][:, columns])


_image, _mask = partial(_resize, "image"), partial(_resize, "mask")


def _probability(height: int, width: int) -> NDArray[np.float32]:
    return np.where(_mask(height, width), 0.9, 0.1).astype(np.float32)


def _features(rows: int, columns: int, channels: int, spread: float) -> NDArray[np.float32]:
    """Return random features [rows, columns, channels], which are alike on the car and alike beside it."""
    random = np.random.RandomState(channels)  # unlike newer generators, it gives the same numbers in all versions
    kinds, noise = random.normal(size=(2, channels)), random.normal(size=(rows, columns, channels))
    return np.asarray(spread * (0.9 * kinds[_mask(rows, columns).astype(int)] + 0.4 * noise), np.float32)


def _planes(side: int, channels: int, spread: float = 0.25) -> NDArray[np.float32]:
    return np.ascontiguousarray(_features(side, side, channels, spread).transpose(2, 0, 1)[None])


def _main_network() -> Inputs:
    flow = np.where(_mask(288, 512)[..., None], (255, 80, 80), 255).astype(np.uint8)
    return {"frames": _image(288, 512)[None], "flows": flow[None]}


def _detail() -> Inputs:
    cues = np.where(_mask(48, 48)[..., None], (200, 200, 30, 30), (30, 30, 200, 200)).astype(np.uint8)
    close_up = {"image": _image(96, 96)[None], "rough": _probability(96, 96)[None], "cues": cues[None]}
    signed, weight = 2 * _probability(48, 48) - 1, np.full((48, 48), 0.5, np.float32)  # weights are never negative
    close_up["keys"] = np.stack([signed, weight, weight, signed, weight, weight, signed])[None]
    return close_up | {"last": _probability(48, 48)[None] - 0.5, "share": np.array([0.3], np.float32)}


def _edges() -> Inputs:
    tile = np.dstack([_image(64, 64), 255 * _probability(64, 64)]).astype(np.uint8)
    tiles = np.stack([tile, tile[::-1]])
    return {"tiles": tiles, "last": tiles[..., [3, 3]].copy(), "hair": tiles[..., 3:].copy()}


def _sam2_decoder() -> Inputs:
    features = {"fine": _planes(56, 32, 0.1), "middle": _planes(28, 64), "coarse": _planes(14, 256)}
    points = np.array([(0.5, 0.5, 1), (0.1, 0.2, 0), (0.2, 0.3, 2), (0.8, 0.7, 3)], np.float32)
    return features | {"mask": np.zeros((56, 56), np.float32), "points": points[None]}


def _sam2_memory_attention() -> Inputs:
    """Return those of a small image: among more random cells, attention in integers comes close to the tolerance."""
    cells, pointers = _features(14, 14, 64, 0.6).reshape(-1, 64), _features(2, 1, 256, 0.6)[:, 0]
    memories = np.stack([cells, np.roll(cells, 1, 0)])
    return {"coarse": _planes(14, 256), "memories": memories, "pointers": pointers, "ages": np.arange(2, dtype="i8")}


def _raft() -> Inputs:
    image = _image(128, 128)[None]
    return {"source": image, "target": np.roll(image, _SHIFT, 2), "iterations": np.array(2, np.int64)}


def _detr() -> Inputs:
    pixels = _image(64, 96).transpose(2, 0, 1)[None] / np.float32(64) - 2
    return {"pixels": np.ascontiguousarray(pixels), "places": np.sin(_features(2, 3, 256, 1)).reshape(6, -1)}


PROBES: dict[str, Callable[[], Inputs]] = {
    "detr": _detr,
    "dinov2": lambda: {"image": _image(252, 448)[None]},
    "edges": _edges,
    "free_detail": _detail,
    # With the other sign the network sees nothing, and a map of zeros would hide its errors.
    "isomer_dinov2_fusion": lambda: _main_network() | {"features": _features(18, 32, 768, -1.7)[None]},
    "raft_small": _raft,
    "sam2_decoder": _sam2_decoder,
    "sam2_encoder": lambda: {"image": np.tile(_image(224, 224), (2, 2, 1))},
    "sam2_memory_attention": _sam2_memory_attention,
    "sam2_memory_encoder": lambda: {"coarse": _planes(28, 256), "mask": _probability(448, 448)},
}
"""Functions that create the input of each graph in the package, by the stem of its file."""
