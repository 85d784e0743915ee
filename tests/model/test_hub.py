"""Sharing of networks with the Hugging Face Hub and torch.hub, without a connection."""

import json
from pathlib import Path

import numpy as np
import pytest
import torch
from stand_ins.web import forbid_connections, record_hub_uploads

import isomer
from isomer.errors import InputError
from isomer.model.checkpoint import load_checkpoint, save_model
from isomer.model.config import IsomerConfig
from isomer.model.network import Isomer

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture(autouse=True)
def offline() -> None:

    forbid_connections()


@pytest.fixture(scope="module")
def network() -> Isomer:
    torch.manual_seed(0)
    return Isomer(IsomerConfig("mit_b0", "vanilla", head_width=16)).eval()


def assert_equal(network: Isomer, expected: Isomer) -> None:
    assert network.config == expected.config
    assert not network.training
    inputs = torch.randn(2, 1, 3, 64, 64)
    with torch.inference_mode():
        torch.testing.assert_close(network(*inputs), expected(*inputs), rtol=0, atol=0)


class TestHuggingFace:
    @pytest.fixture(autouse=True)
    def _needs_the_extra(self) -> None:
        pytest.importorskip("huggingface_hub", reason="needs the extra hub")

    def test_other_weights_are_replaced_only_on_request(self, network: Isomer, tmp_path: Path) -> None:
        from isomer.model.hub import HubIsomer

        for name in "model.safetensors", "config.json":
            (tmp_path / name).write_text("mine")
        with pytest.raises(InputError, match="overwrite=True"):
            HubIsomer.from_network(network).save_pretrained(tmp_path)
        assert [path.read_text() for path in tmp_path.iterdir()] == ["mine", "mine"]
        HubIsomer.from_network(network).save_pretrained(tmp_path, overwrite=True)
        assert_equal(load_checkpoint(tmp_path / "model.safetensors"), network)

    def test_saved_network_loads(self, network: Isomer, tmp_path: Path) -> None:
        from isomer.model.hub import HubIsomer

        HubIsomer.from_network(network).save_pretrained(tmp_path)

        assert_equal(HubIsomer.from_pretrained(tmp_path), network)
        assert_equal(load_checkpoint(tmp_path / "model.safetensors"), network)
        assert json.loads((tmp_path / "config.json").read_text())["encoder"] == "mit_b0"
        assert "library_name: isomer-vos" in (tmp_path / "README.md").read_text()

    def test_files_of_save_model_load(self, network: Isomer, tmp_path: Path) -> None:
        from isomer.model.hub import HubIsomer

        save_model(network, tmp_path / "model.safetensors")
        shared = HubIsomer.from_pretrained(str(tmp_path))
        assert_equal(shared, network)
        shared.save_pretrained(tmp_path / "again")
        assert (tmp_path / "again" / "model.safetensors").read_bytes() == (tmp_path / "model.safetensors").read_bytes()

    def test_push_uploads_the_saved_files(self, network: Isomer, tmp_path: Path) -> None:

        from isomer.model.hub import HubIsomer

        pushed = record_hub_uploads()
        HubIsomer.from_network(network).push_to_hub("someone/isomer")

        save_model(network, tmp_path / "model.safetensors")
        assert pushed["someone/isomer"]["model.safetensors"] == (tmp_path / "model.safetensors").read_bytes()
        assert set(pushed["someone/isomer"]) == {"model.safetensors", "config.json", "README.md"}

    def test_invalid_files_are_refused(self, tmp_path: Path) -> None:
        from isomer.model.hub import HubIsomer

        with pytest.raises(InputError, match="cannot be read"):
            HubIsomer.from_pretrained(tmp_path)
        (tmp_path / "model.safetensors").write_text("no weights")
        with pytest.raises(InputError, match="contains no weights"):
            HubIsomer.from_pretrained(tmp_path)


class TestTorchHub:
    @pytest.mark.parametrize("name", isomer.list_models())
    def test_loads_by_name(self, name: str) -> None:
        with torch.device("meta"):
            model = torch.hub.load(str(ROOT), name, source="local", pretrained=False)
            expected = isomer.create_model(name, pretrained=False)
        assert model.config == expected.config

    def test_a_removed_model_gets_the_way_to_its_checkpoint(self) -> None:
        with pytest.raises(InputError, match=r"model=isomer_mobilenet_v2\.safetensors"):
            torch.hub.load(str(ROOT), "isomer_mobilenet_v2", source="local")

    def test_segments(self, tmp_path: Path) -> None:
        save_model(Isomer().eval(), tmp_path / "random.safetensors")
        segmenter = torch.hub.load(
            str(ROOT),
            "segmenter",
            str(tmp_path / "random.safetensors"),
            source="local",
            size=64,
            tracking=0,
            detail=0,
            backend="torch",
        )
        frames = np.random.default_rng(0).integers(0, 255, (3, 32, 48, 3), np.uint8)
        results = list(segmenter(frames))
        assert [result.index for result in results] == [0, 1, 2]
        assert {result.probability.shape for result in results} == {(32, 48)}
