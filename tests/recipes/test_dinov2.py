"""DINOv2 against its published formula, step by step on published names."""

import math

import pytest

torch = pytest.importorskip("torch", reason="needs PyTorch")

from isomer.model.encoders.dinov2 import DINOv2Small  # noqa: E402
from recipes.dinov2 import convert_published  # noqa: E402

WIDTH, HEADS, GRID = 384, 6, 37


def draw_published_tensors() -> dict[str, torch.Tensor]:
    shapes = {
        "embeddings.cls_token": (1, 1, WIDTH),
        "embeddings.position_embeddings": (1, 1 + GRID**2, WIDTH),
        "embeddings.patch_embeddings.projection.weight": (WIDTH, 3, 14, 14),
        "embeddings.patch_embeddings.projection.bias": (WIDTH,),
        "layernorm.weight": (WIDTH,),
        "layernorm.bias": (WIDTH,),
    }
    for block in range(12):
        name = f"encoder.layer.{block}."
        for layer in ("query", "key", "value"):
            shapes |= linear(f"{name}attention.attention.{layer}", WIDTH, WIDTH)
        shapes |= linear(f"{name}attention.output.dense", WIDTH, WIDTH)
        shapes |= linear(f"{name}mlp.fc1", WIDTH, 4 * WIDTH) | linear(f"{name}mlp.fc2", 4 * WIDTH, WIDTH)
        shapes |= {f"{name}{norm}.{part}": (WIDTH,) for norm in ("norm1", "norm2") for part in ("weight", "bias")}
        shapes |= {f"{name}layer_scale{index}.lambda1": (WIDTH,) for index in (1, 2)}
    return {name: torch.randn(shape) * 0.05 for name, shape in shapes.items()}


def linear(name: str, inputs: int, outputs: int) -> dict[str, tuple[int, ...]]:
    return {f"{name}.weight": (outputs, inputs), f"{name}.bias": (outputs,)}


def published_block(tokens: torch.Tensor, tensors: dict[str, torch.Tensor], block: int) -> torch.Tensor:
    def layer(name: str, values: torch.Tensor) -> torch.Tensor:
        prefix = f"encoder.layer.{block}.{name}"
        return values @ tensors[f"{prefix}.weight"].T + tensors[f"{prefix}.bias"]

    def norm(name: str, values: torch.Tensor) -> torch.Tensor:
        centered = values - values.mean(-1, keepdim=True)
        scaled = centered / (centered.square().mean(-1, keepdim=True) + 1e-6).sqrt()
        prefix = f"encoder.layer.{block}.{name}"
        return scaled * tensors[f"{prefix}.weight"] + tensors[f"{prefix}.bias"]

    normed, heads = norm("norm1", tokens), []
    query, key, value = (layer(f"attention.attention.{name}", normed) for name in ("query", "key", "value"))
    for head in range(HEADS):
        part = slice(head * WIDTH // HEADS, (head + 1) * WIDTH // HEADS)
        scores = query[:, part] @ key[:, part].T / math.sqrt(WIDTH // HEADS)
        heads.append(scores.softmax(-1) @ value[:, part])
    scale1, scale2 = (tensors[f"encoder.layer.{block}.layer_scale{index}.lambda1"] for index in (1, 2))
    tokens = tokens + scale1 * layer("attention.output.dense", torch.cat(heads, 1))
    return tokens + scale2 * layer("mlp.fc2", torch.nn.functional.gelu(layer("mlp.fc1", norm("norm2", tokens))))


@pytest.mark.slow
def test_features_are_those_of_the_published_blocks() -> None:
    torch.manual_seed(0)
    tensors = draw_published_tensors()
    network = DINOv2Small().eval()
    network.load_state_dict(convert_published(tensors))
    image = torch.randint(256, (1, 14 * GRID, 14 * GRID, 3), dtype=torch.uint8)  # the trained size: positions as stored
    normalized = (image / 255 - torch.tensor([0.485, 0.456, 0.406])) / torch.tensor([0.229, 0.224, 0.225])
    with torch.inference_mode():
        middle, last = network(image)
        patches = network.patches(normalized.permute(0, 3, 1, 2)).flatten(2).transpose(1, 2)[0]
        tokens = torch.cat([tensors["embeddings.cls_token"][0], patches]) + tensors["embeddings.position_embeddings"][0]
        for block in range(8):
            tokens = published_block(tokens, tensors, block)
    assert middle.shape == last.shape == (1, GRID, GRID, WIDTH)
    torch.testing.assert_close(middle.reshape(-1, WIDTH), tokens[1:], atol=1e-3, rtol=1e-3)
