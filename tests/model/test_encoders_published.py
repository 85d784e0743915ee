"""The two encoders of the paper, compared with `transformers`, dense attention and the published tensor names."""

import json
from copy import deepcopy
from functools import cache
from pathlib import Path

import pytest
import torch
import torch.nn.functional as F
from torch import Tensor, nn

from isomer.model.encoders.mit import MiTB0
from isomer.model.encoders.swin import SwinBlock, SwinTiny, _shift_mask
from isomer.model.encoders.transformer import DropPath, drop_path_rates

ENCODERS = {"mit_b0": MiTB0, "swin_tiny": SwinTiny}


def randomize(module: nn.Module, seed: int = 0) -> nn.Module:
    """Change all parameters, because biases of 0 and scales of 1 hide mistakes."""
    generator = torch.Generator().manual_seed(seed)
    with torch.no_grad():
        for parameter in module.parameters():
            parameter.add_(0.1 * torch.randn(parameter.shape, generator=generator))
    return module.eval()


@cache
def get_encoder(name: str) -> nn.Module:
    """Return an encoder with random weights, which tests share: initializing Swin takes longer than running it."""
    return randomize(ENCODERS[name]())


def image(height: int, width: int, batch: int = 1, seed: int = 1) -> Tensor:
    return torch.randn(batch, 3, height, width, generator=torch.Generator().manual_seed(seed))


def assert_maps_match(actual: tuple[Tensor, ...], expected: list[Tensor]) -> None:
    for stage, (actual_map, expected_map) in enumerate(zip(actual, expected, strict=True)):
        assert actual_map.shape == expected_map.shape
        scale = expected_map.abs().max().item()
        assert (actual_map - expected_map).abs().max().item() < 1e-4 * max(scale, 1.0), f"stage {stage + 1}"


# --- the names of the published checkpoint


@pytest.mark.parametrize("name", ENCODERS)
def test_tensor_names_and_shapes_match_the_published_weights(name: str, shared: Path) -> None:
    published = json.loads((shared / "reference" / f"state_dict_{name}.json").read_text())
    prefix = "backbone_x."
    expected = {key[len(prefix) :]: shape for key, shape in published.items() if key.startswith(prefix)}
    actual = {key: list(value.shape) for key, value in get_encoder(name).state_dict().items()}
    assert actual == expected


# --- against transformers


def _rename(key: str, renames: tuple[tuple[str, str], ...]) -> str:
    for old, new in renames:
        key = key.replace(old, new)
    return key


@torch.no_grad()
def test_mit_matches_transformers() -> None:
    transformers = pytest.importorskip("transformers", minversion="5.23")
    network = get_encoder("mit_b0")
    weights: dict[str, Tensor] = {}
    for key, value in network.state_dict().items():
        part, _, rest = key.partition(".")
        stage = f"stages.{int(part[-1]) - 1}"
        if part.startswith("patch_embed"):
            weights[f"{stage}.patch_embeddings.{rest.replace('norm', 'layer_norm')}"] = value
        elif part.startswith("norm"):
            weights[f"{stage}.layer_norm.{rest}"] = value
        elif ".attn.kv." in key:
            for name, half in zip(("k_proj", "v_proj"), value.chunk(2), strict=True):
                weights[f"{stage}.blocks.{rest.replace('attn.kv', f'attention.{name}')}"] = half
        else:
            renames = (
                ("attn.q", "attention.q_proj"),
                ("attn.proj", "attention.o_proj"),
                ("attn.sr", "attention.sequence_reduction.sequence_reduction"),
                ("attn.norm", "attention.sequence_reduction.layer_norm"),
                ("norm1", "layernorm_before"),
                ("norm2", "layernorm_after"),
            )
            weights[f"{stage}.blocks.{_rename(rest, renames)}"] = value
    reference = transformers.SegformerModel(transformers.SegformerConfig()).eval()
    reference.load_state_dict(weights)
    for size in ((64, 96), (160, 32)):
        x = image(*size, batch=2)
        assert_maps_match(network(x), list(reference(x, output_hidden_states=True).hidden_states))


@pytest.mark.heavy
@torch.no_grad()
def test_swin_matches_transformers() -> None:
    transformers = pytest.importorskip("transformers", minversion="5.23")
    network = get_encoder("swin_tiny")
    renames = (
        ("patch_embed.proj", "embeddings.patch_embeddings.projection"),
        ("patch_embed.norm", "embeddings.norm"),
        ("layers.", "encoder.layers."),
        ("attn.proj", "attention.o_proj"),
        ("attn.relative", "attention.relative_position_bias.relative"),
        ("norm1", "layernorm_before"),
        ("norm2", "layernorm_after"),
    )
    weights: dict[str, Tensor] = {}
    for key, value in network.state_dict().items():
        name = _rename(key, renames)
        if "attn.qkv" in name:
            for projection, third in zip(("q_proj", "k_proj", "v_proj"), value.chunk(3), strict=True):
                weights[name.replace("attn.qkv", f"attention.{projection}")] = third
        else:
            weights[name] = value
    config = transformers.SwinConfig(depths=[2, 2, 6, 2], num_heads=[3, 6, 12, 24], image_size=256)
    reference = transformers.SwinModel(config, add_pooling_layer=False).eval()
    report = reference.load_state_dict(weights, strict=False)
    assert not report.unexpected_keys
    extra = ("layernorm.", "relative_position_index")  # the model's own output norm, and what is computed
    assert [key for key in report.missing_keys if not any(part in key for part in extra)] == []
    maps: list[Tensor] = []
    for stage in reference.encoder.layers:  # the stage's own output, before the merging
        stage.blocks[-1].register_forward_hook(
            lambda _module, _inputs, output: maps.append(output if isinstance(output, Tensor) else output[0])
        )
    height, width = 256, 320
    x = image(height, width)
    reference(x)
    sizes = [(height // stride, width // stride) for stride in (4, 8, 16, 32)]
    maps = [tokens.transpose(1, 2).unflatten(2, size) for tokens, size in zip(maps, sizes, strict=True)]
    assert_maps_match(network(x), maps)


# --- Swin's windows, compared with dense attention


def dense_window_attention(block: SwinBlock, x: Tensor, shift: int) -> Tensor:
    """Attention over all pairs of pixels, masked if they are in different cells of the shifted 7x7 grid.

    The map is padded with zeros to multiples of 7.
    """
    _, height, width, dim = x.shape
    x = F.pad(x, (0, 0, 0, -width % 7, 0, -height % 7))
    rows, columns = x.shape[1:3]
    positions = torch.cartesian_prod(torch.arange(rows), torch.arange(columns))
    cells = (positions - shift).div(7, rounding_mode="floor")
    together = (cells[:, None] == cells[None]).all(-1)
    offset = positions[:, None] - positions[None] + 6
    table = block.attn.relative_position_bias_table
    bias = table[(offset @ torch.tensor([13, 1])).where(together, 0)].permute(2, 0, 1)
    heads = block.attn.heads
    q, k, v = block.attn.qkv(x.flatten(1, 2)).unflatten(2, (3, heads, dim // heads)).permute(2, 0, 3, 1, 4)
    scores = q @ k.transpose(2, 3) / (dim // heads) ** 0.5 + bias
    out = scores.masked_fill(~together, -torch.inf).softmax(-1) @ v
    return block.attn.proj(out.transpose(1, 2).flatten(2)).unflatten(1, (rows, columns))[:, :height, :width]


@pytest.mark.parametrize("shifted", [False, True])
@pytest.mark.parametrize("size", [(7, 7), (1, 3), (8, 10), (14, 21), (16, 9)])
@torch.no_grad()
def test_swin_block_equals_dense_attention(size: tuple[int, int], shifted: bool) -> None:
    block = randomize(SwinBlock(24, 3, shifted=shifted, drop_path=0.0))
    assert isinstance(block, SwinBlock)
    x = torch.randn(2, *size, 24, generator=torch.Generator().manual_seed(3))
    attended = x + dense_window_attention(block, block.norm1(x), 3 if shifted else 0)
    expected = attended + block.mlp(block.norm2(attended))
    mask = _shift_mask(*(side + -side % 7 for side in size), like=x)
    torch.testing.assert_close(block(x, mask), expected, atol=1e-5, rtol=1e-5)


# --- both


@pytest.mark.parametrize("name", ENCODERS)
@pytest.mark.parametrize("size", [(32, 32), (64, 160), (224, 32)])
@torch.no_grad()
def test_maps_have_the_documented_shapes(name: str, size: tuple[int, int]) -> None:
    encoder = get_encoder(name)
    maps = encoder(image(*size, batch=2))
    height, width = size
    expected = [(2, c, height // s, width // s) for c, s in zip(encoder.channels, (4, 8, 16, 32), strict=True)]
    assert [tuple(m.shape) for m in maps] == expected
    assert all(m.isfinite().all() for m in maps)


@pytest.mark.parametrize("name", ENCODERS)
@torch.no_grad()
def test_result_does_not_depend_on_the_batch(name: str) -> None:
    encoder = get_encoder(name)
    batch = image(64, 96, batch=3)
    alone = encoder(batch[1:2])
    assert_maps_match(tuple(m[1:2] for m in encoder(batch)), list(alone))


@pytest.mark.parametrize("name", ENCODERS)
def test_all_parameters_have_gradients(name: str) -> None:
    encoder = deepcopy(get_encoder(name))
    sum(m.square().mean() for m in encoder(image(64, 64))).backward()
    assert [key for key, p in encoder.named_parameters() if p.grad is None] == []


@pytest.mark.parametrize("name", ENCODERS)
@torch.no_grad()
def test_drop_path_is_inactive_in_evaluation(name: str) -> None:
    encoder = ENCODERS[name](drop_path=0.5)
    x = image(32, 32)
    torch.manual_seed(0)
    first, second = encoder.train()(x)[3], encoder(x)[3]
    assert not torch.equal(first, second)
    assert torch.equal(encoder.eval()(x)[3], encoder(x)[3])


def test_drop_path_drops_whole_samples_and_keeps_the_mean() -> None:
    torch.manual_seed(0)
    out = DropPath(0.25)(torch.ones(20_000, 2, 3))
    assert out.unique().tolist() == pytest.approx([0.0, 4 / 3])
    assert torch.equal(out, out[:, :1, :1].expand_as(out))
    assert out.mean().item() == pytest.approx(1.0, abs=0.02)


def test_drop_path_rates_grow_linearly_over_all_blocks() -> None:
    rates = drop_path_rates((1, 2, 2), 0.2)
    assert [len(stage) for stage in rates] == [1, 2, 2]
    assert [*rates[0], *rates[1], *rates[2]] == pytest.approx([0.0, 0.05, 0.1, 0.15, 0.2])
