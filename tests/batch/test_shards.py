"""The merged shards of a video equal the video segmented in one piece, byte for byte."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from itertools import pairwise
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from isomer.batch.inputs import Video
from isomer.batch.options import BatchOptions
from isomer.batch.shards import WARM_UP, RecordingFlow, Shard, ShardBoundaries, look_ahead, split
from isomer.batch.worker import BatchWorker, NeedsSharding, ShardResult, Task, VideoResult
from isomer.errors import ArgumentError
from isomer.flow import ANCHOR_INTERVAL, select_key_frames
from isomer.media import OUTPUT_FORMATS, Frame
from isomer.pipeline import segment_video
from isomer.runtime import Backend

WriteClip = Callable[[Path, Sequence[float]], Path]

OBJECT_FORMATS = ("overlay", "palette", "coco", "youtube-vis", "cvat", "prompts")  # keep object IDs


class MixingBackend(Backend):
    """A stand-in for the network whose maps change with every pixel of the frame and of the flow image."""

    stride, workers = 32, 1

    def start(self, frames: np.ndarray, flows: np.ndarray) -> Callable[[], np.ndarray]:
        maps = (frames[..., 0] / 255 + flows.sum(axis=-1) % 32 / 128) / 1.25
        return lambda: maps.astype(np.float32)


def read_files(folder: Path) -> dict[str, bytes]:
    return {str(f.relative_to(folder)): f.read_bytes() for f in folder.rglob("*") if f.is_file()}


def segment_in_shards(
    worker: BatchWorker, max_frames: int, video: Video, shard_folder: Path
) -> tuple[VideoResult, int]:
    """Segment a video in shards like a batch, but without Ray; return the result and the number of repairs."""
    sharding_request = worker.run(Task(video, "segment")).result
    assert isinstance(sharding_request, NeedsSharding)
    boundaries = ShardBoundaries(split(sharding_request.frames, max_frames))
    tasks, repairs = boundaries.shards, 0
    while tasks:
        for shard in tasks:
            shard_result = worker.run(Task(video, "segment_shard", (shard_folder, shard))).result
            assert isinstance(shard_result, ShardResult)
            boundaries.add(shard, shard_result.pairs)
        assert boundaries.complete
        tasks = boundaries.repairs()
        repairs += len(tasks)
    video_result = worker.run(Task(video, "merge_shards", (shard_folder,))).result
    assert isinstance(video_result, VideoResult)
    return video_result, repairs


@pytest.mark.parametrize(
    ("motion", "stride", "repairs", "extra_options"),
    [
        # Still, then at a speed at which any temporal step persists, until a jolt: shards guess it wrong.
        pytest.param([0.0] * 3 + [0.7] * 90 + [6.0] * 4 + [0.7] * 10, 1, 2, {}, id="guessed wrong"),
        pytest.param([3.0] * 30, 1, 0, {"smoothing": 0.0, "formats": tuple(OUTPUT_FORMATS)}, id="guessed right"),
        pytest.param([0.0] * 3 + [0.7] * 60, 1, 1, {"views": 2}, id="looks back as well"),
        pytest.param([0.0] * 3 + [0.7] * 60, 1, 1, {"appearance": 64}, id="second opinion"),
        pytest.param([0.0] * 6 + [0.35] * 150, 2, 1, {}, id="strided"),
        pytest.param([0.0] * 3 + [0.7] * 60, 1, 1, {"key_interval": 3, "max_step": 8}, id="longer steps"),
        pytest.param([0.0] * 3 + [0.7] * 60, 1, 1, {"objects": True, "formats": OBJECT_FORMATS}, id="objects"),
    ],
)
def test_merged_shards_equal_the_unsharded_video(
    motion: list[float],
    stride: int,
    repairs: int,
    extra_options: dict[str, Any],
    write_clip: WriteClip,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("isomer.segment.segmenter.create_backend", lambda *_, **__: MixingBackend())
    clip = write_clip(tmp_path / "clip.mp4", motion)
    options = {"size": 64, "detail": 0, "threshold": 0.4, "stride": stride}
    options |= {"formats": ("probabilities", "masks"), **extra_options}
    (tmp_path / "whole").mkdir()
    unsharded_result = segment_video(clip, tmp_path / "whole", **options)
    (tmp_path / "joined").mkdir()
    worker = BatchWorker(BatchOptions(shard=24, **options))
    worker.load()

    merged_result, repair_count = segment_in_shards(
        worker, 24, Video(clip, tmp_path / "joined" / "clip"), tmp_path / "parts"
    )

    assert repair_count >= repairs if repairs else repair_count == 0
    assert merged_result.frames == unsharded_result.frames == len(range(0, len(motion) + 1, stride))
    expected = read_files(tmp_path / "whole")
    assert any(np.frombuffer(data, np.uint8).size > 100 for data in expected.values())
    assert read_files(tmp_path / "joined") == expected
    assert not (tmp_path / "parts").exists()


class RandomFlow:
    """A flow estimator with random results that depend only on the indices of the two frames."""

    def __init__(self, seed: int, diagonal: float):
        self.seed, self.diagonal = seed, diagonal

    def __call__(self, source: Frame, target: Frame) -> np.ndarray:
        rng = np.random.default_rng((self.seed, source.index, target.index))
        fraction = rng.choice([0, 1 / 64, 1 / 30, 1], p=[0.04, 0.9, 0.03, 0.03])  # mostly a speed that keeps any step
        return np.full((16, 16, 2), fraction * self.diagonal, np.float32)


@settings(max_examples=40)
@given(
    seed=st.integers(0, 2**16),
    reach=st.sampled_from([(4, 6), (4, 1), (4, 5), (2, 12), (3, 6), (8, 4), (12, 3), (1, 12)]),
    cuts=st.sets(st.integers(1, 119), max_size=4),
    max_frames=st.integers(WARM_UP, 60),
)
def test_shards_pair_the_same_frames_as_the_whole_video_for_any_motion_and_cuts(
    seed: int, reach: tuple[int, int], cuts: set[int], max_frames: int
) -> None:
    """Tests only the rules for shard boundaries and repairs, without a network or a video."""
    max_step, key_interval = reach
    BatchOptions(max_step=max_step, key_interval=key_interval, shard=max_frames)  # must not raise
    colors = np.random.default_rng(seed).integers(0, 255, (len(cuts) + 1, 1, 1, 3), np.uint8)
    scenes = colors // 2 + np.random.default_rng(seed).integers(0, 32, (len(colors), 16, 16, 3), np.uint8)
    shots = np.searchsorted(sorted(cuts), np.arange(120), side="right")
    frames = [Frame(i, scenes[s], i / 24, "") for i, s in enumerate(shots)]

    def find_pairs(shard: Shard, earlier_pairs: list[int]) -> list[int]:
        flow = RecordingFlow(RandomFlow(seed, np.hypot(16, 16)), key_interval)
        flow.begin(shard.seam, shard.step)
        stop = None if shard.stop is None else shard.stop + look_ahead(max_step, key_interval)
        shard_frames = frames[max(0, shard.seam - WARM_UP) : stop]
        pairs: list[int] = []
        is_past_stop = False
        for frame, *_ in select_key_frames(shard_frames, flow, max_step, key_interval=key_interval):
            if frame.index < shard.seam or is_past_stop:
                continue
            pair = flow.pair(frame)
            if pair and earlier_pairs[len(pairs) : len(pairs) + 1] == [pair]:
                return pairs + earlier_pairs[len(pairs) :]
            pairs.append(pair)
            is_past_stop = bool(pair) and shard.stop is not None and frame.index > shard.stop
        return pairs

    boundaries = ShardBoundaries(split(120, max_frames))
    earlier_pairs: dict[int, list[int]] = {}
    tasks = boundaries.shards
    while tasks:
        for shard in tasks:
            earlier_pairs[shard.start] = find_pairs(shard, earlier_pairs.get(shard.start, []))
            boundaries.add(shard, earlier_pairs[shard.start])
        tasks = boundaries.repairs()
    expected = find_pairs(Shard(0, None), [])
    for shard in boundaries.shards:  # from the key frame before its first map to the one after its last
        actual = earlier_pairs[shard.start]
        assert actual == expected[shard.seam : shard.seam + len(actual)]
        assert shard.seam + len(actual) >= (120 if shard.stop is None else shard.stop + 1)


@given(frames=st.integers(2, 10**6), max_frames=st.integers(WARM_UP, 10**5))
def test_shards_cover_the_video_and_have_even_lengths(frames: int, max_frames: int) -> None:
    shards = split(frames, max_frames)
    assert shards[0].start == 0
    assert shards[-1].stop is None
    assert all(before.stop == after.start for before, after in pairwise(shards))
    lengths = [(shard.stop or frames) - shard.start for shard in shards]
    assert max(lengths) <= max_frames
    assert all(shard.start % ANCHOR_INTERVAL == 0 for shard in shards)
    anchors = [math.ceil(length / ANCHOR_INTERVAL) for length in lengths]
    assert max(anchors) - min(anchors) <= 1


@pytest.mark.parametrize(("max_step", "key_interval"), [(4, 7), (8, 5), (16, 1), (5, 6)])
def test_options_that_would_make_shards_differ_are_refused(max_step: int, key_interval: int) -> None:
    BatchOptions(max_step=max_step, key_interval=key_interval)
    with pytest.raises(ArgumentError, match="shard=24: key_interval or max_step is too large"):
        BatchOptions(max_step=max_step, key_interval=key_interval, shard=24)
