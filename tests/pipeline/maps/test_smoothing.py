"""Averaging of the maps of neighboring key frames, on maps with known flow."""

import weakref
from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

import numpy as np
import pytest
from numpy.typing import NDArray

from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource
from isomer.flow.correspondence import Correspondence, KeyFrameInterval
from isomer.model.network import Isomer
from isomer.pipeline import Segmenter
from isomer.pipeline.maps.map_memory import PERSISTENCE
from isomer.pipeline.maps.smoothing import smooth

SHAPE = (40, 60)


class Key(NamedTuple):
    interval: KeyFrameInterval | None
    to_next: Correspondence | None = None
    frame: object = None
    is_anchor: bool = False


def correspondence(x: float = 0.0, confidence: float = 1.0, grid: int = 1) -> Correspondence:
    """A flow by `x` pixels of the map, on a grid `grid` times as coarse."""
    shape = (SHAPE[0] // grid, SHAPE[1] // grid)
    return Correspondence(np.full((*shape, 2), (x / grid, 0), np.float32), np.full(shape, confidence, np.float32))


def key_interval(forward: Correspondence, backward: Correspondence) -> KeyFrameInterval:
    return KeyFrameInterval(forward, backward, [])


def constant(value: float) -> NDArray[np.float32]:
    return np.full(SHAPE, value, np.float32)


def smooth_maps(
    keys: list[tuple[KeyFrameInterval | None, NDArray[np.float32]]], weight: float
) -> list[NDArray[np.float32]]:
    return [probability for _, probability in smooth([(Key(key_interval), p) for key_interval, p in keys], weight)]


def test_full_confidence_gives_the_mean_of_neighboring_maps_and_of_fading_earlier_ones() -> None:
    static_interval = key_interval(correspondence(), correspondence())
    keys = [(None, constant(0.2)), (static_interval, constant(0.8)), (static_interval, constant(0.5))]
    probabilities = smooth_maps(keys, 1)
    for probability, expected in zip(
        probabilities, (0.5, 0.5, (0.5 + 0.8 + PERSISTENCE * 0.2) / (2 + PERSISTENCE)), strict=True
    ):
        np.testing.assert_allclose(probability, expected, atol=1e-6)
        assert probability.dtype == np.float32


@pytest.mark.parametrize(("grid", "tolerance"), [(1, 1e-5), (2, 0.02)])
def test_neighboring_maps_are_warped_along_the_flow(grid: int, tolerance: float) -> None:
    """Everything moves 4 pixels per key frame, and only the middle one has the object."""
    moving_interval = key_interval(correspondence(4, grid=grid), correspondence(-4, grid=grid))
    rows, columns = np.mgrid[: SHAPE[0], : SHAPE[1]]
    blob = np.exp(-((rows - 15) ** 2 + (columns - 29) ** 2) / 50).astype(np.float32)
    first, middle, last = smooth_maps(
        [(None, constant(0)), (moving_interval, blob), (moving_interval, constant(0))], 0.5
    )
    inner = (slice(5, 35), slice(10, 50))
    np.testing.assert_allclose(first[inner], np.roll(blob, -4, axis=1)[inner] / 3, atol=tolerance)
    np.testing.assert_allclose(middle[inner], blob[inner] / 2, atol=1e-5)  # its neighbors are empty
    np.testing.assert_allclose(last[inner], np.roll(blob, 4, axis=1)[inner] / (3 + PERSISTENCE), atol=tolerance)


def test_neighbors_are_weighted_by_confidence() -> None:
    uncertain_interval = key_interval(correspondence(confidence=0), correspondence(confidence=0.25))
    first, second = smooth_maps([(None, constant(0)), (uncertain_interval, constant(1))], 2)
    np.testing.assert_allclose(first, 0)
    np.testing.assert_allclose(second, 1 / 1.5, atol=1e-6)


def test_an_object_at_rest_stays_when_the_network_misses_it_twice() -> None:
    static_interval = key_interval(correspondence(), correspondence())
    values = [0.9] * 5 + [0.1, 0.1] + [0.9] * 2
    maps = smooth_maps([(static_interval if index else None, constant(v)) for index, v in enumerate(values)], 1)
    assert min(probability.min() for probability in maps) > 0.5


def test_no_map_counts_from_the_second_anchor_after_it_on() -> None:
    static_interval = key_interval(correspondence(), correspondence())
    keys = [Key(static_interval if index else None, is_anchor=index % 3 == 0) for index in range(9)]
    maps = [p for _, p in smooth([(key, constant(index == 2)) for index, key in enumerate(keys)], 1)]
    assert [bool(probability.any()) for probability in maps] == [False] + [True] * 5 + [False] * 3


def test_maps_are_not_averaged_across_a_cut() -> None:
    static_interval = key_interval(correspondence(), correspondence())
    keys = [(None, constant(0)), (static_interval, constant(0)), (None, constant(1)), (static_interval, constant(1))]
    np.testing.assert_array_equal(smooth_maps(keys, 3), [p for _, p in keys])


def test_smoothing_holds_only_the_previous_key_frame() -> None:
    """Key frames hold their intermediate frames, which would fill the memory if they are large."""

    class DummyFrame:
        pass

    frame_refs: list[weakref.ref[DummyFrame]] = []
    alive: list[list[bool]] = []

    def keys() -> Iterator[tuple[Key, NDArray[np.float32]]]:
        for _ in range(4):
            alive.append([frame_ref() is not None for frame_ref in frame_refs])
            key = DummyFrame()
            frame_refs.append(weakref.ref(key))
            yield Key(key_interval(correspondence(), correspondence()), frame=key), constant(0.5)
            del key

    for key, _ in smooth(keys(), 1):
        del key
    assert alive == [[], [True], [False, True], [False, False, True]]


def test_no_frames_give_no_maps() -> None:
    assert smooth_maps([], 1) == []


def test_smoothing_reduces_the_change_between_frames(network: Isomer) -> None:
    frames = list(SceneSource(draw_scene(np.random.default_rng(0), (128, 96)), 8))

    def change(smoothing: float) -> float:
        segmenter = Segmenter(network, size=96, tracking=0, detail=0, device="cpu", key_interval=1, smoothing=smoothing)
        maps = [result.probability for result in segmenter(frames)]
        assert len(maps) == 8
        return float(np.mean([np.abs(a - b).mean() for a, b in pairwise(maps)]))

    assert change(1) < 0.8 * change(0)
