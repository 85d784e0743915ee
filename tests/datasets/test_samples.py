import shutil
from pathlib import Path

import cv2
import numpy as np
import pytest
import torch
from stand_ins.training import fix_augmentation

from isomer.datasets.layouts import find_sequences
from isomer.datasets.synthetic.clip import SceneSource, write_sequence
from isomer.datasets.synthetic.motion import similarity
from isomer.datasets.synthetic.scene_sampler import SceneSampler
from isomer.errors import InputError
from isomer.flow import flow_to_image
from isomer.flow.kitti import write_kitti_flow
from isomer.media.images.files import write_image
from isomer.training.config import DataConfig, OptimizerConfig, TrainConfig
from isomer.training.samples import TrainingSamples, collate


@pytest.fixture(scope="session")
def videos(stills: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = tmp_path_factory.mktemp("videos")
    sampler = SceneSampler([stills], [stills / "backgrounds"])
    for index in range(2):
        scene = sampler(np.random.default_rng(index + 20), (96, 72))
        write_sequence(SceneSource(scene, 4), root / f"{index}")
    return root


def create_samples(
    stills: Path, videos: Path | None = None, seed: int = 0, finish: int = 0, **options: object
) -> TrainingSamples:
    sampler = SceneSampler([stills], [stills / "backgrounds"])
    sequences = find_sequences(videos) if videos else []
    data = DataConfig.model_construct(**{"sizes": (64,), "real": 0.5, **options})  # type: ignore[arg-type]
    optimizer = OptimizerConfig(steps=100, batch=4, schedule="trapezoid", decay=100 - finish)
    config = TrainConfig.model_construct(data=data, optimizer=optimizer, seed=seed)
    return TrainingSamples(sampler, sequences, [1.0] * len(sequences), config)


def test_samples_depend_on_seed_and_index_only(stills: Path, videos: Path) -> None:
    first, second, other = (
        create_samples(stills, videos),
        create_samples(stills, videos),
        create_samples(stills, videos, seed=1),
    )
    forwards = [first[i] for i in range(6)]
    backwards = [second[i] for i in reversed(range(6))][::-1]
    for a, b in zip(forwards, backwards, strict=True):
        np.testing.assert_array_equal(a.frame, b.frame)
        np.testing.assert_array_equal(a.flow, b.flow)
        np.testing.assert_array_equal(a.mask, b.mask)
        assert a.sources == b.sources
    assert not np.array_equal(forwards[0].frame, other[0].frame)
    assert len({sample.frame.tobytes() for sample in forwards}) == 6


@pytest.mark.parametrize("size", [64, 320])  # the estimator shrinks frames of more than 256 pixels
def test_batches_have_the_documented_shapes(stills: Path, videos: Path, size: int) -> None:
    samples = create_samples(stills, videos, sizes=(size,))
    batch = collate([samples[i] for i in range(4)])
    assert batch.frame.shape == batch.flow.shape == (4, 3, size, size)
    assert batch.mask.shape == (4, 1, size, size)
    assert batch.frame.dtype == batch.flow.dtype == batch.mask.dtype == torch.uint8
    np.testing.assert_array_equal(batch.frame[2].permute(1, 2, 0), samples[2].frame)
    assert set(batch.mask.unique().tolist()) <= {0, 255}


def test_samples_of_a_step_have_the_same_size(stills: Path) -> None:
    samples = create_samples(stills, real=0.0, sizes=(48, 64, 80))
    sizes = [samples[i].frame.shape[0] for i in range(40)]
    steps = [sizes[i : i + 4] for i in range(0, 40, 4)]
    assert all(len(set(step)) == 1 for step in steps)
    assert set(sizes) == {48, 64, 80}


@pytest.mark.heavy
@pytest.mark.parametrize("real", [0.0, 1.0])
def test_wide_samples_have_about_as_many_pixels(stills: Path, videos: Path, real: float) -> None:
    square, wide = (
        create_samples(stills, videos, real=real, sizes=(128, 192), wide=fraction) for fraction in (0.0, 1.0)
    )
    for step in range(8):
        side, shape = square[4 * step].mask.shape[0], wide[4 * step].mask.shape
        assert shape == {128: (96, 160), 192: (128, 256)}[side]
    batch = collate([wide[i] for i in range(4)])
    assert batch.frame.shape[2:] == batch.flow.shape[2:] == batch.mask.shape[2:]
    mixed = create_samples(stills, real=0.0, sizes=(64,), wide=0.5)
    half = [mixed[4 * step].mask.shape for step in range(40)]
    assert 10 <= half.count((64, 64)) <= 30


def test_real_and_motionless_samples_have_the_configured_fractions(stills: Path, videos: Path) -> None:
    dataset = create_samples(stills, videos, real=0.25, drop_motion=0.3, motion_from_frame=0.2)
    samples = [dataset[i] for i in range(120)]
    real_count = sum(str(videos) in sample.sources[0] for sample in samples)
    white_count = sum(bool((sample.flow == 255).all()) for sample in samples)
    frame_as_flow_count = sum(np.array_equal(sample.flow, sample.frame) for sample in samples)
    assert 15 <= real_count <= 45
    assert 22 <= white_count <= 55
    assert 12 <= frame_as_flow_count <= 38


def test_appearance_can_be_dropped(stills: Path) -> None:
    flow_only_samples = create_samples(stills, real=0.0, drop_motion=0.0, motion_from_frame=0.0, drop_appearance=1.0)
    sample, full_sample = (
        flow_only_samples[3],
        create_samples(stills, real=0.0, drop_motion=0.0, motion_from_frame=0.0)[3],
    )
    assert len(np.unique(sample.frame)) == 1
    np.testing.assert_array_equal(sample.flow, full_sample.flow)


def test_exact_flow_comes_from_the_scene(stills: Path) -> None:
    samples = create_samples(stills, real=0.0, drop_motion=0.0, motion_from_frame=0.0, exact_flow=True)
    scene = samples.scenes(np.random.default_rng((0, 0, 7, 0)), (64, 64))  # type: ignore[misc]
    np.testing.assert_array_equal(samples[7].mask, scene.render(0)[1])
    np.testing.assert_array_equal(samples[7].flow, flow_to_image(scene.flow(0, 1)))


def test_stored_flow_is_used_and_transformed(stills: Path, videos: Path, tmp_path: Path) -> None:
    """With a constant flow stored, the flow image shows that vector, turned, scaled and mirrored."""
    folder = tmp_path / "one"
    shutil.copytree(videos / "0", folder / "0")
    samples = create_samples(stills, folder, real=1.0, drop_motion=0.0, motion_from_frame=0.0)
    levels = np.full((72, 96, 3), 2**15, np.uint16)
    levels[..., 0], levels[..., 2] = 1, 2**15 + 20 * 64  # 20 pixels to the right everywhere
    for path in (folder / "0/flow").iterdir():
        cv2.imwrite(str(path), levels)
    right, left = (flow_to_image(np.full((8, 8, 2), (x, 0), np.float32))[0, 0].astype(int) for x in (20, -20))
    directions = []
    for i in range(16):
        color = np.median(samples[i].flow.reshape(-1, 3), axis=0)
        distances = [np.abs(color - expected).max() for expected in (right, left)]
        assert min(distances) < 75  # the crop turns by some degrees, and the camera moves
        directions.append(int(np.argmin(distances)))
    assert set(directions) == {0, 1}


def store_vector(folder: Path, frames: Path, x: int) -> None:
    """Store a flow of (x, 0) for every frame, like `isomer prepare`."""
    for path in frames.iterdir():
        write_kitti_flow(folder / f"{path.stem}.png", np.full((72, 96, 2), (x, 0), np.float32))


def shows_vector(image: np.ndarray, x: int) -> bool:
    """Return whether a flow image shows about (x, 0) or, mirrored, (-x, 0)."""
    color = np.median(image.reshape(-1, 3), axis=0)
    expected = [flow_to_image(np.full((8, 8, 2), (sign * x, 0), np.float32))[0, 0].astype(int) for sign in (1, -1)]
    return min(np.abs(color - candidate).max() for candidate in expected) < 75


def test_stored_flow_is_used_for_each_temporal_step(stills: Path, videos: Path, tmp_path: Path) -> None:
    shutil.copytree(videos / "0", tmp_path / "0")
    shutil.rmtree(tmp_path / "0/flow")
    for step in (1, 2):
        store_vector(tmp_path / f"0/flow{'_2' if step == 2 else ''}", tmp_path / "0/frames", 20)
    (tmp_path / "0/flow_2/00000.png").unlink()  # a pair may lack it
    options = {"real": 1.0, "drop_motion": 0.0, "motion_from_frame": 0.0, "max_step": 3}
    stored, estimated = (
        create_samples(stills, tmp_path, **options),
        create_samples(stills, tmp_path, stored_flow=0.0, **options),
    )
    half = create_samples(stills, tmp_path, stored_flow=0.5, **options)
    pairs = set()
    for i in range(60):
        pair = tuple(int(Path(name).stem) for name in stored[i].sources)
        has_flow = pair[1] - pair[0] < 3 and pair != (0, 2)
        assert shows_vector(stored[i].flow, 20) == has_flow
        pairs.add(pair)
        assert not shows_vector(estimated[i].flow, 20)
    assert pairs == {(0, 1), (1, 2), (2, 3), (0, 2), (1, 3), (0, 3)}
    fraction = np.mean([shows_vector(half[i].flow, 20) for i in range(100)])
    assert 0.12 < fraction < 0.38  # half of those that have some


def test_stored_flow_is_warped_like_the_frames(stills: Path, videos: Path, tmp_path: Path) -> None:
    """The crop moves a pixel and the target of its vector; compared pixel by pixel."""
    shutil.copytree(videos / "0", tmp_path / "0")
    rng = np.random.default_rng(4)
    field = cv2.resize(rng.normal(0, 6, (3, 4, 2)).astype(np.float32), (96, 72), interpolation=cv2.INTER_CUBIC)
    for path in (tmp_path / "0/frames").iterdir():
        write_kitti_flow(tmp_path / "0/flow_2" / f"{path.stem}.png", field)
    crop = similarity(0.05, 1.3, (48, 36), (31.5, 31.5), mirror=True)
    camera = similarity(0.02, 1.01, (32, 32), (33.0, 31.0))
    flows = fix_augmentation(crop, camera)
    stored = create_samples(stills, tmp_path, real=1.0, max_step=2)
    steps = []
    for i in range(12):
        first, second = (int(Path(name).stem) for name in stored[i].sources)
        steps.append(second - first)
    vectors = flows[steps.index(2)]
    inverse = np.linalg.inv(crop)
    for v in range(4, 60, 7):
        for u in range(4, 60, 7):
            x, y, _ = inverse @ (u, v, 1)
            p = np.array([x, y, 1]) + np.append(field[round(y), round(x)], 0)
            expected = (camera @ crop @ p)[:2] - (u, v)
            np.testing.assert_allclose(vectors[v, u], expected, atol=0.8)  # between pixels the field changes


def test_finish_sizes_start_at_their_step(stills: Path) -> None:
    samples = create_samples(stills, real=0.0, sizes=(48, 64), finish_sizes=(80,), finish=3)
    sizes = [samples[4 * step].frame.shape[0] for step in range(8)]
    before = create_samples(stills, real=0.0, sizes=(48, 64))
    assert sizes[:3] == [before[4 * step].frame.shape[0] for step in range(3)]
    assert sizes[3:] == [80] * 5


def test_frames_without_an_object_are_used(stills: Path, videos: Path, tmp_path: Path) -> None:
    shutil.copytree(videos / "0", tmp_path / "0")
    for path in (tmp_path / "0/masks").iterdir():
        write_image(path, np.zeros((72, 96), np.uint8))
    sample = create_samples(stills, tmp_path, real=1.0)[0]
    assert not sample.mask.any()
    assert sample.skipped == ()


def test_unreadable_images_are_skipped_unless_strict(stills: Path, tmp_path: Path) -> None:
    shutil.copytree(stills, tmp_path / "bad")
    (tmp_path / "bad/images/2.png").write_bytes(b"\x89PNG broken")
    samples = create_samples(tmp_path / "bad", real=0.0)
    batch = collate([samples[i] for i in range(24)])
    assert batch.skipped
    assert all("images/2.png" in message for message in batch.skipped)
    assert not any("images/2.png" in name for sources in batch.sources for name in sources)
    strict = create_samples(tmp_path / "bad", real=0.0, strict=True)
    with pytest.raises(InputError, match=r"images/2\.png"):
        [strict[i] for i in range(24)]


def test_data_without_readable_images_give_an_error(stills: Path, tmp_path: Path) -> None:
    shutil.copytree(stills, tmp_path / "bad")
    for path in (tmp_path / "bad/images").iterdir():
        path.write_bytes(b"")
    with pytest.raises(InputError):
        create_samples(tmp_path / "bad", real=0.0, max_step=2)[0]


def test_pairs_have_all_temporal_steps(stills: Path, videos: Path) -> None:
    samples = create_samples(stills, videos, real=1.0, max_step=3)
    steps = set()
    for i in range(30):
        first, second = (int(Path(name).stem) for name in samples[i].sources)
        steps.add(second - first)
    assert steps == {1, 2, 3}


def test_tall_samples_are_wide_ones_turned(stills: Path, videos: Path) -> None:
    samples = create_samples(stills, videos, sizes=(128,), wide=0.5, tall=0.5)
    assert {samples[4 * step].mask.shape for step in range(8)} == {(96, 160), (160, 96)}


def test_still_samples_show_the_object_of_their_photograph(stills: Path) -> None:
    """The objects of the photographs have values of 90 to 217, their backgrounds of 0 to 255."""
    sampler = SceneSampler([stills], [stills / "backgrounds"])
    resting = 0
    for seed in range(20):
        scene = sampler.still(np.random.default_rng(seed), (72, 128))
        frame, mask = scene.render(0)
        inside = frame[cv2.erode(mask, np.ones((7, 7), np.uint8)) > 0]
        assert 90 <= inside.min() <= inside.max() <= 217
        assert len(scene.sources) == 1
        resting += np.abs(scene.flow(0, 1)).max() < 1e-3
    assert 0 < resting < 20


def test_still_selects_whole_photographs(stills: Path) -> None:
    still, moving = (create_samples(stills, real=0.0, still=fraction) for fraction in (1.0, 0.0))
    assert {len(still[i].sources) for i in range(12)} == {1}
    assert max(len(moving[i].sources) for i in range(12)) > 1
