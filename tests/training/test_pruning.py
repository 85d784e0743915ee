"""Pruning, compared with an exhaustive search, and the command `isomer prune`."""

from pathlib import Path

import numpy as np
import pytest
import torch
from hypothesis import given, settings
from hypothesis import strategies as st
from safetensors import safe_open
from torch import Tensor

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.model.checkpoint import load_checkpoint, save_model
from isomer.model.config import IsomerConfig
from isomer.model.fusion import FeedForward
from isomer.model.hidden import hidden_blocks
from isomer.model.network import Isomer
from isomer.training.build import build_model
from isomer.training.config import load_config
from isomer.training.pruning import channels_to_keep, prune


def pairs(count: int = 2, side: int = 64) -> list[tuple[Tensor, Tensor]]:
    generator = torch.Generator().manual_seed(3)
    return [tuple(torch.randn(2, 2, 3, side, side, generator=generator)) for _ in range(count)]  # type: ignore[misc]


@pytest.fixture(scope="module")
def network() -> Isomer:
    torch.manual_seed(0)
    return Isomer(IsomerConfig(head_width=16)).eval()


@settings(max_examples=25, deadline=None)
@given(seed=st.integers(0, 10**6), tolerance=st.floats(0, 0.6))
def test_removed_channels_match_an_exhaustive_search(seed: int, tolerance: float) -> None:
    """The search fits the samples by least squares without each channel, and removes the least important one."""
    rng = np.random.default_rng(seed)
    samples = rng.normal(size=(200, 5)) @ rng.normal(size=(5, 16)) + 0.3 * rng.normal(size=(200, 16))
    samples -= samples.mean(0)
    weight = rng.normal(size=(3, 16))
    output = samples @ weight.T

    def error(channels: list[int]) -> float:
        fit = np.linalg.lstsq(samples[:, channels], output, rcond=None)[0]
        return float(np.square(samples[:, channels] @ fit - output).sum() / np.square(output).sum())

    remaining, removed = list(range(16)), []
    while len(remaining) > 1:
        least, worst = min((error([c for c in remaining if c != i]), i) for i in remaining)
        if least > tolerance:
            break
        remaining.remove(worst)
        removed.append(worst)
    while len(remaining) % 8:
        remaining.append(removed.pop())

    covariance = torch.from_numpy(samples.T @ samples / len(samples))
    assert channels_to_keep(torch.from_numpy(weight), covariance, tolerance).tolist() == sorted(remaining)


@torch.no_grad()
def test_redundant_channels_are_removed_without_changing_the_output(network: Isomer) -> None:
    network = load_copy(network)
    ffn = network.get_submodule("fusion_module1.transformer_ffn_layers.0")
    assert isinstance(ffn, FeedForward)
    for tensor in (ffn.linear1.weight, ffn.linear1.bias, ffn.dwconv.dwconv.weight, ffn.dwconv.dwconv.bias):
        assert tensor is not None
        tensor.copy_(tensor[:8].repeat(32, *[1] * (tensor.ndim - 1)))
    pruned = prune(network, pairs(), 0.01, ["fusion_module1"])
    assert pruned.config.hidden == {"fusion_module1.transformer_ffn_layers.0": 8}
    for inputs in pairs():
        torch.testing.assert_close(pruned(*inputs), network(*inputs), atol=2e-3, rtol=2e-3)


def load_copy(network: Isomer) -> Isomer:
    copy = Isomer(network.config).eval()
    copy.load_state_dict(network.state_dict())
    return copy


@torch.no_grad()
def test_higher_tolerance_removes_more_channels(network: Isomer) -> None:
    before = {name: value.clone() for name, value in network.state_dict().items()}
    parts = ["backbone_y.blocks.3", "fusion_module0"]
    errors, counts = [], []
    for tolerance in (1e-9, 0.02, 0.3):
        pruned = prune(network, pairs(), tolerance, parts)
        blocks = hidden_blocks(pruned)
        widths = {"backbone_y.blocks.3": 144, "fusion_module0.transformer_ffn_layers.0": 192} | pruned.config.hidden
        assert widths == {name: blocks[name].width for name in widths}
        counts.append(sum(widths.values()))
        errors.append(float((pruned(*pairs()[0]) - network(*pairs()[0])).square().mean()))
    assert errors[0] < 1e-6
    assert errors == sorted(errors)
    assert 144 + 192 >= counts[0] > counts[1] > counts[2]
    for name, value in network.state_dict().items():
        assert torch.equal(value, before[name])
    assert network.config.hidden == {}


@torch.no_grad()
def test_frame_encoder_is_not_pruned_by_default(network: Isomer) -> None:
    widths = dict.fromkeys(hidden_blocks(network), 32)  # the search takes long in wide blocks
    torch.manual_seed(0)
    pruned = prune(Isomer(IsomerConfig(head_width=16, hidden=dict(widths))).eval(), pairs(side=32), 0.9)
    narrowed = [name for name, block in hidden_blocks(pruned).items() if block.width < widths[name]]
    assert narrowed == [name for name in widths if not name.startswith("backbone_x")]


def test_part_without_hidden_channels_is_refused(network: Isomer) -> None:
    with pytest.raises(InputError, match=r"^decode_head: .*backbone_x, backbone_y, fusion_module0"):
        prune(network, pairs(), 0.1, ["fusion_module0", "decode_head"])


def test_command_writes_a_smaller_network_that_can_be_trained(
    config_file: Path, tmp_path: Path, network: Isomer
) -> None:
    start, output = tmp_path / "start.safetensors", tmp_path / "pruned.safetensors"
    save_model(network, start)
    command = ["prune", "--model", str(start), "-o", str(output), "--batches", "2", "--tolerance", "0.5", "--half"]
    command += ["--part", "fusion_module0", "--part", "backbone_y.blocks.1"]
    assert main([*command, str(config_file)]) == 0
    first = output.read_bytes()
    assert main([*command, str(config_file)]) == 0
    assert output.read_bytes() == first

    pruned = load_checkpoint(output)
    hidden = pruned.config.hidden
    assert list(hidden) == ["backbone_y.blocks.1", "fusion_module0.transformer_ffn_layers.0"]
    assert hidden["backbone_y.blocks.1"] < 96
    assert hidden["fusion_module0.transformer_ffn_layers.0"] < 192
    with safe_open(output, "pt") as file:
        assert "tolerance 0.5, 2 batches" in file.metadata()["isomer"]
    model = build_model(load_config(config_file, [f"model.init={output}"]).model)
    assert model.config == pruned.config
    assert model.training
    pruned_twice = prune(model.eval(), pairs(), 0.5, ["fusion_module1"])
    assert pruned_twice.config.hidden.keys() == hidden.keys() | {"fusion_module1.transformer_ffn_layers.0"}


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (["--tolerance", "1"], "--tolerance 1"),
        (["--batches", "0"], "--batches"),
        (["--part", "head"], "head: "),
        (["-o", "pruned.pth"], r"pruned.pth: must end in .safetensors"),
        (["--model", "none.safetensors"], "none.safetensors: "),
    ],
)
def test_command_refuses_invalid_options(
    config_file: Path,
    tmp_path: Path,
    network: Isomer,
    capsys: pytest.CaptureFixture[str],
    options: list[str],
    message: str,
) -> None:
    save_model(network, tmp_path / "start.safetensors")
    output = tmp_path / "pruned.safetensors"
    command = ["prune", "--model", str(tmp_path / "start.safetensors"), "-o", str(output), *options, str(config_file)]
    assert main(command) == 2
    assert capsys.readouterr().err.startswith(f"isomer: {message}")
    assert not output.exists()
