"""What follows from a model: its metadata decides, not its name or the way in which it is given."""

import shutil
from pathlib import Path

import numpy as np
import pytest
from drawn_objects import ColorBackend

from isomer import Segmenter
from isomer.cli.main import main
from isomer.errors import ArgumentError
from isomer.options import QUALITY_PRESETS, VideoOptions
from isomer.options.option_group import get_options
from isomer.weights import NETWORKS, REMOVED_MODELS

torch = pytest.importorskip("torch", reason="needs PyTorch")

from isomer.model.checkpoint import save_model  # noqa: E402
from isomer.model.config import IsomerConfig  # noqa: E402
from isomer.model.network import Isomer  # noqa: E402
from isomer.model.zoo import create_model  # noqa: E402


@pytest.fixture
def renamed_default(tmp_path: Path) -> Path:
    return Path(shutil.copy(NETWORKS["isomer_dinov2"].locate(".safetensors"), tmp_path / "mine.safetensors"))


@pytest.mark.parametrize("quality", QUALITY_PRESETS)
def test_giving_an_option_its_own_default_changes_nothing(quality: str) -> None:
    preset = QUALITY_PRESETS[quality]
    for name in vars(preset).keys() & get_options(VideoOptions).keys():
        assert VideoOptions(quality=quality, **{name: getattr(preset, name)}).preset_values == preset, name
    assert VideoOptions(quality=quality, commercial=True, objects=True).preset_values == preset


def test_models_and_backends_of_users_get_tracking_and_detail(weights: Path, network: Isomer) -> None:
    for own in {"model": weights}, {"model": network}, {"model": "mine.onnx"}, {"backend": ColorBackend()}:
        preset = VideoOptions(**own).preset_values
        assert (preset.tracking, preset.detail) == (448, 256)


def test_the_networks_of_the_paper_run_alone_unless_more_is_asked_for(tmp_path: Path) -> None:
    network = Isomer(IsomerConfig("mit_b0", "published", head_width=8))
    save_model(network, tmp_path / "converted.safetensors")
    torch.save({"backbone_x.norm.weight": torch.ones(1)}, tmp_path / "published.pth")
    for model in network, tmp_path / "converted.safetensors", str(tmp_path / "published.pth"):
        for given, expected in ({}, (0, 0)), ({"tracking": 448}, (448, 0)), ({"quality": "best"}, (448, 256)):
            preset = VideoOptions(model=model, **given).preset_values
            assert (preset.tracking, preset.detail) == expected


def test_commercial_use_needs_a_model_that_states_such_a_license(weights: Path, tmp_path: Path) -> None:
    trained_further = create_model("isomer_dinov2")
    save_model(trained_further, tmp_path / "free.safetensors")
    for model in None, trained_further, tmp_path / "free.safetensors":
        VideoOptions(model=model, commercial=True)
    save_model(trained_further, tmp_path / "restricted.safetensors", {"license": "CC-BY-NC-4.0"})
    for model in weights, tmp_path / "restricted.safetensors", "mine.onnx":
        with pytest.raises(ArgumentError, match=r"^model=.*: no license that allows paid work"):
            VideoOptions(model=model, commercial=True)


@pytest.mark.heavy
def test_a_checkpoint_gives_the_same_maps_under_any_name(renamed_default: Path, images: list[np.ndarray]) -> None:
    by_name, by_file = (
        [frame.probability for frame in Segmenter(model, quality="fast", size=128, backend="torch")(images[:2])]
        for model in ("isomer_dinov2", renamed_default)
    )
    assert np.max(by_name) > 0.5
    np.testing.assert_array_equal(by_file, by_name)


@pytest.mark.parametrize("name", REMOVED_MODELS)
@pytest.mark.parametrize("words", ["segment CLIP --model", "models", "export", "export --format package"])
def test_a_removed_model_gets_the_way_to_its_checkpoint(
    name: str, words: str, car_clip: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys
) -> None:
    monkeypatch.chdir(tmp_path)
    assert main([*(str(car_clip) if word == "CLIP" else word for word in words.split()), name]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert f"version 0.7.0 and give that file: --model {name}.safetensors" in line
    assert not list(tmp_path.iterdir())
