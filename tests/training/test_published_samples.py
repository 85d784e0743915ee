"""The configs of the paper, on data in the layout of its authors."""

import shutil
from collections import Counter
from pathlib import Path

import numpy as np
import pytest
from PIL import Image
from published_data import write_published_dataset

from isomer.errors import InputError
from isomer.training.augmentation import distort_colors
from isomer.training.build import build_model, build_samples, count_steps
from isomer.training.config import TrainConfig, load_config
from isomer.training.validation import Validator


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return write_published_dataset(tmp_path / "dataset", frames=4)


def load(root: Path, *overrides: str, name: str = "isomer_mit_b0_stage1") -> TrainConfig:
    return load_config(name, [f"data.root={root}", "data.sizes=[64]", *overrides])


def resize(path: str | Path, method: int = Image.BILINEAR) -> np.ndarray:
    with Image.open(path) as image:
        return np.array(image.resize((64, 64), method))


@pytest.mark.parametrize("encoder", ["swin_tiny", "mit_b0"])
@pytest.mark.parametrize(("stage", "steps"), [(1, 188), (2, 113)])  # 500 * 6 / 16 and 600 * 3 / 16, rounded up
def test_the_root_is_all_that_the_configs_need(root: Path, encoder: str, stage: int, steps: int) -> None:
    config = count_steps(load_config(f"isomer_{encoder}_stage{stage}", [f"data.root={root}"]))
    assert (config.model.fusion, config.optimizer.steps) == ("published", steps)
    assert build_samples(config)[0].frame.shape == (512, 512, 3)
    assert TrainConfig.model_validate_json(config.model_dump_json()).optimizer.steps == steps  # as a state stores it


def test_an_override_of_steps_or_epochs_replaces_the_other(root: Path, config_file: Path) -> None:
    assert count_steps(load(root, "optimizer.steps=7")).optimizer.steps == 7
    config = load_config(config_file, ["optimizer.epochs=2", "data.real=1"])
    assert count_steps(config).optimizer.steps == 9  # 6 videos of 3 pairs, in batches of 4


@pytest.mark.parametrize(
    ("overrides", "message"),
    [
        (["optimizer.steps=7", "optimizer.epochs=2"], "either steps or epochs"),
        (["optimizer.schedule=trapezoid", "optimizer.decay=189"], "more than the 188 steps"),
        (["data.recolor=0.5"], "recolor has no effect"),
        (["data.videos.0.weight=2"], "weights of videos must be 1"),
    ],
)
def test_keys_that_disagree_are_refused(root: Path, overrides: list[str], message: str) -> None:
    with pytest.raises(InputError, match=message):
        count_steps(load(root, *overrides))


def test_each_epoch_has_each_frame_once_with_its_flow_image(root: Path) -> None:
    samples = build_samples(load(root))
    epochs = [[samples[6 * epoch + index] for index in range(6)] for epoch in range(4)]
    expected = {
        (str(folder / f"Frame/{number:05}.jpg"), str(folder / f"Flow/flow_{number + 1:03}.png"))
        for folder in (root / "TrainSet/YoutubeVOS").iterdir()
        for number in range(3)
    }
    assert all({sample.sources for sample in epoch} == expected for epoch in epochs)
    assert len({tuple(sample.sources for sample in epoch) for epoch in epochs}) > 1

    directions = Counter()
    for sample in (sample for epoch in epochs for sample in epoch):
        frame, flow = map(Path, sample.sources)
        direction = 1 if sample.mask[:, :32].any() else -1
        directions[direction] += 1
        mask = resize(frame.parent.parent / "GT" / f"{frame.stem}.png", Image.NEAREST)
        assert np.array_equal(sample.mask, mask[:, ::direction])
        assert np.array_equal(sample.flow, resize(flow)[:, ::direction])
        assert np.corrcoef(sample.frame.sum(2).ravel(), resize(frame)[:, ::direction].sum(2).ravel())[0, 1] > 0.9
    assert min(directions[1], directions[-1]) >= 6


def test_colors_are_distorted_within_the_ranges_of_mmsegmentation() -> None:
    image = np.uint8([[[100, 100, 100], [60, 60, 60], [60, 120, 60]]])
    results = np.array([distort_colors(np.random.default_rng(seed), image)[0] for seed in range(600)], int)
    assert 0.03 < (results == image).all((1, 2)).mean() < 0.11  # each of four changes is left out half of the time
    contrast = (results[:, 0, 0] - results[:, 1, 0]) / 40
    assert (contrast.min(), contrast.max()) == pytest.approx((0.5, 1.5), abs=0.05)
    brightness = results[contrast == 1, 0, 0] - 100
    assert (brightness.min(), brightness.max()) == pytest.approx((-32, 32), abs=3)
    hues = np.array(Image.fromarray(np.uint8(results[None, :, 2])).convert("HSV"))[0, :, 0] / 255 * 360
    assert (hues.min(), hues.max()) == pytest.approx((120 - 36, 120 + 36), abs=5)


def test_validation_reads_the_flow_images(root: Path) -> None:
    config = load(root, "validation.size=[64, 64]", "validation.stride=2")
    validator = Validator(config.validation, root, as_published=True)
    (flow,) = validator.sequences["goat"][1].flows.values()
    assert np.array_equal(flow, resize(root / "TestSet/DAVIS/goat/Flow/flow_003.png"))


def test_an_unreadable_flow_image_is_skipped(root: Path) -> None:
    (root / "TrainSet/YoutubeVOS/0a/Flow/flow_002.png").write_bytes(b"")
    samples = build_samples(load(root))
    (message,) = {message for index in range(6) for message in samples[index].skipped}
    assert message.endswith("flow_002.png: not a readable image; replace it")


def test_missing_and_ignored_flow_images_are_named(root: Path) -> None:
    with pytest.warns(UserWarning, match="flow images are ignored; .*data.as_published=true") as caught:
        build_samples(load(root, "data.as_published=false"))
    assert len(caught) == 1
    (root / "TrainSet/YoutubeVOS/1b/Flow/flow_001.png").unlink()
    with pytest.raises(InputError, match="has 2 flow images for 4 masks"):
        build_samples(load(root))
    shutil.rmtree(root / "TrainSet/YoutubeVOS/1b/Flow")
    with pytest.raises(InputError, match="has no folder Flow"):
        build_samples(load(root))


def test_mit_b0_says_where_its_weights_are(root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(root)
    with pytest.raises(InputError, match=r"mit_b0\.pth: no such file; .*divenyuan/Isomer.*model\.encoder_weights="):
        build_model(load(root).model)
