"""The merged shards of a video equal the video segmented in one piece, byte for byte."""

from collections.abc import Callable, Sequence
from itertools import pairwise
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest
from drawn_objects import RED, ColorBackend
from hypothesis import given, settings
from hypothesis import strategies as st
from stand_ins.networks import use_graph, use_main_network

from isomer.batch.inputs import Video
from isomer.batch.options import BatchOptions
from isomer.batch.shards import MIN_SHARD, Shard, split
from isomer.batch.worker import BatchWorker, NeedsSharding, ShardResult, Task, VideoResult
from isomer.media import OUTPUT_FORMATS, Frame
from isomer.pipeline import Segmenter, segment_video
from isomer.runtime import Backend

type WriteClip = Callable[[Path, Sequence[float]], Path]

OBJECT_FORMATS = ("overlay", "palette", "coco", "youtube-vis", "cvat", "prompts")  # keep object IDs


class MixingBackend(Backend):
    """A stand-in for the network whose maps change with every pixel of the frame and of the flow image."""

    stride, workers = 32, 1

    def start(self, frames: np.ndarray, flows: np.ndarray) -> Callable[[], np.ndarray]:
        maps = (frames[..., 0] / 255 + flows.sum(axis=-1) % 32 / 128) / 1.25
        return lambda: maps.astype(np.float32)


def read_files(folder: Path) -> dict[str, bytes]:
    return {str(f.relative_to(folder)): f.read_bytes() for f in folder.rglob("*") if f.is_file()}


def segment_in_shards(worker: BatchWorker, max_frames: int, video: Video, shard_folder: Path) -> VideoResult:
    """Segment a video in shards like a batch, but without Ray."""
    sharding_request = worker.run(Task(video, "segment")).result
    assert isinstance(sharding_request, NeedsSharding)
    for shard in split(sharding_request.frames, max_frames):
        assert worker.run(Task(video, "segment_shard", (shard_folder, shard))).result == ShardResult()
    video_result = worker.run(Task(video, "merge_shards", (shard_folder,))).result
    assert isinstance(video_result, VideoResult)
    return video_result


# Still, then at a speed at which any temporal step persists, until a jolt. The second half has a shard that seeks.
CHANGING = [0.0] * 3 + [0.7] * 150 + [6.0] * 4 + [0.7] * 40 + [0.0] * 100


@pytest.mark.parametrize(
    ("motion", "stride", "max_frames", "extra_options"),
    [
        pytest.param(CHANGING, 1, 150, {}, id="changing", marks=pytest.mark.heavy),
        pytest.param(
            [3.0] * 30,
            1,
            24,
            {"smoothing": 0.0, "formats": tuple(OUTPUT_FORMATS)},
            id="all formats",
            marks=pytest.mark.heavy,
        ),
        pytest.param(
            [0.0] * 6 + [0.35] * 590,
            2,
            150,
            {"views": 2, "max_step": 8},
            id="strided, looks back as well",
            marks=pytest.mark.heavy,
        ),
        pytest.param([3.0] * 30, 1, 24, {"aspect": "9:16"}, id="another shape"),
        pytest.param(
            [3.0] * 30, 1, 24, {"formats": ("composites", "masks"), "background": "#603010", "blend": 80}, id="blend"
        ),
        pytest.param([0.7] * 30, 1, 24, {"objects": True, "formats": OBJECT_FORMATS, "edges": "refined"}, id="objects"),
    ],
)
def test_merged_shards_equal_the_unsharded_video(
    motion: list[float],
    stride: int,
    max_frames: int,
    extra_options: dict[str, Any],
    write_clip: WriteClip,
    tmp_path: Path,
) -> None:
    use_main_network(MixingBackend())
    clip = write_clip(tmp_path / "clip.mp4", motion)
    options = {"size": 64, "tracking": 0, "detail": 0, "edges": "map", "threshold": 0.4, "stride": stride}
    options |= {"formats": ("probabilities", "masks"), **extra_options}
    (tmp_path / "whole").mkdir()
    unsharded_result = segment_video(clip, tmp_path / "whole", **options)
    (tmp_path / "joined").mkdir()
    worker = BatchWorker(BatchOptions(shard=max_frames, **options))
    worker.load()

    merged_result = segment_in_shards(worker, max_frames, Video(clip, tmp_path / "joined" / "clip"), tmp_path / "parts")

    assert merged_result.frames == unsharded_result.frames == len(range(0, len(motion) + 1, stride))
    expected = read_files(tmp_path / "whole")
    assert any(np.frombuffer(data, np.uint8).size > 100 for data in expected.values())
    assert read_files(tmp_path / "joined") == expected
    assert not (tmp_path / "parts").exists()


@pytest.mark.heavy
def test_merged_shards_know_their_cuts(tmp_path: Path) -> None:
    """An object is placed anew in each shot, also in one that begins with a shard."""
    use_main_network(ColorBackend())
    (clip := tmp_path / "clip").mkdir()
    for index in range(48):
        shot = int(index >= 24) + int(index >= 36)
        noise = np.random.default_rng(shot).integers(0, 100, (6, 10), np.uint8) + 70 * shot
        image = cv2.cvtColor(cv2.resize(noise, (160, 96), interpolation=cv2.INTER_NEAREST), cv2.COLOR_GRAY2BGR)
        image[30:70, 20 + 45 * shot :][:, :30] = RED[::-1]
        cv2.imwrite(str(clip / f"{index:05d}.png"), image)
    options = {"quality": "fast", "size": 128, "detail": 0, "edges": "map"}
    options |= {"formats": ("composites",), "background": "white", "object_place": "left"}
    worker = BatchWorker(BatchOptions(shard=24, **options))
    worker.load()

    [output] = segment_in_shards(worker, 24, Video(clip, tmp_path / "joined"), tmp_path / "parts").outputs

    lefts = [np.argmax(cv2.imread(str(path))[50, :, 0] < 128) for path in sorted(Path(output).iterdir())]
    assert len(lefts) == 48
    assert np.ptp(lefts) < 8


class RandomFlow:
    """A flow estimator with random results that depend only on the indices of the two frames."""

    def __init__(self, seed: int, diagonal: float):
        self.seed, self.diagonal = seed, diagonal

    def __call__(self, source: Frame, target: Frame) -> np.ndarray:
        rng = np.random.default_rng((self.seed, source.index, target.index))
        fraction = rng.choice([0, 1 / 64, 1 / 30, 1], p=[0.04, 0.9, 0.03, 0.03])  # mostly a speed that keeps any step
        return np.full((16, 16, 2), fraction * self.diagonal, np.float32)


@pytest.mark.heavy
@settings(max_examples=5)
@given(
    seed=st.integers(0, 2**16),
    reach=st.sampled_from([(4, 48), (4, 1), (4, 5), (2, 12), (8, 4), (16, 48), (1, 12)]),
    cuts=st.sets(st.integers(1, 239), max_size=4),
    start=st.integers(144, 200),
)
def test_a_shard_has_the_maps_of_the_whole_video_for_any_motion_and_cuts(
    seed: int, reach: tuple[int, int], cuts: set[int], start: int
) -> None:
    rng, (max_step, key_interval) = np.random.default_rng(seed), reach
    scenes = rng.integers(0, 128, (len(cuts) + 1, 1, 1, 3), np.uint8) + rng.integers(0, 32, (16, 16, 3), np.uint8)
    shots = np.searchsorted(sorted(cuts), np.arange(260), side="right")
    frames = [Frame(i, scenes[s] + np.uint8(i // 60 * 4 + i % 2), i / 24, "") for i, s in enumerate(shots)]
    options = {"size": 64, "tracking": 0, "detail": 0, "ahead": 0, "max_step": max_step, "key_interval": key_interval}
    segmenter = Segmenter(backend=MixingBackend(), flow=RandomFlow(seed, np.hypot(16, 16)), **options)
    shard = Shard(start, start + 4)

    def segment(some_frames: list[Frame]) -> list[bytes]:
        stream = segmenter._stream.draw_maps(some_frames)
        return [maps.values.tobytes() for maps in stream if shard.start <= maps.frame.index < shard.stop]

    assert shard.needed[0] > 0
    assert segment(frames[slice(*shard.needed)]) == segment(frames)


def test_the_detail_network_forgets_its_last_result_at_anchors_and_cuts() -> None:
    def count_runs(inputs: dict[str, np.ndarray]) -> list[np.ndarray]:
        return [2 * np.arctanh(0.99 * inputs["last"]) + 0.1]  # the logits of its last result, and a little more

    use_graph("free_detail", count_runs)
    texture = np.random.default_rng(0).integers(0, 32, (16, 16, 3), np.uint8)
    frames = [
        Frame(i, texture + np.uint8((200, 40, 40) if i < 180 else (90, 0, 0)) + i % 2 * 5, i / 24, "")
        for i in range(200)
    ]
    backend = MixingBackend()
    backend.start = lambda images, _: lambda: np.ones(images.shape[:3], np.float32)
    segmenter, shard = Segmenter(backend=backend, size=64, tracking=0, detail=64, ahead=0), Shard(160, 190)

    def segment(some_frames: list[Frame]) -> dict[int, int]:
        return {maps.frame.index: maps.values.max() for maps in segmenter._stream.draw_maps(some_frames)}

    whole, part = segment(frames), segment(frames[slice(*shard.needed)])
    assert shard.needed[0] > 0
    assert whole[0] == whole[144] == whole[180] < whole[168]
    assert all(part[index] == whole[index] for index in range(shard.start, shard.stop))


@given(frames=st.integers(2, 10**5), max_frames=st.integers(MIN_SHARD, 10**4))
def test_shards_cover_the_video_and_have_even_lengths(frames: int, max_frames: int) -> None:
    shards = split(frames, max_frames)
    assert shards[0].start == 0
    assert shards[-1].stop is None
    assert all(before.stop == after.start for before, after in pairwise(shards))
    lengths = [(shard.stop or frames) - shard.start for shard in shards]
    assert max(lengths) <= max_frames
    assert max(lengths) - min(lengths) <= 1
