"""DINOv2 with a small Vision Transformer (Oquab et al., TMLR 2024), and its weights from the package."""

from functools import cache

import numpy as np
import torch
import torch.nn.functional as F
from numpy.typing import NDArray
from torch import Tensor, nn

from isomer.model.onnx_tensors import read_onnx_tensors
from isomer.weights import NETWORKS

PATCH = 14
"""Height and width in pixels of a patch."""
WIDTH = 384
"""Number of channels of a token."""
BLOCKS = 12
"""Number of transformer blocks."""
TRAINED_GRID = 37
"""Patches per side of the images that the position embeddings were trained on."""

_HEADS = 6
_MEAN, _STD = (0.485, 0.456, 0.406), (0.229, 0.224, 0.225)
_LINEAR_LAYERS = "attention", "projection", "hidden.0", "hidden.2"  # of a block, in the order in which they run


class TransformerBlock(nn.Module):
    """Self-attention and a feed-forward network, each with a norm before it."""

    def __init__(self, width: int, heads: int, expansion: int, epsilon: float = 1e-5) -> None:
        super().__init__()
        self.heads = heads
        self.norm1, self.norm2 = nn.LayerNorm(width, epsilon), nn.LayerNorm(width, epsilon)
        self.attention, self.projection = nn.Linear(width, 3 * width), nn.Linear(width, width)
        self.hidden = nn.Sequential(nn.Linear(width, expansion * width), nn.GELU(), nn.Linear(expansion * width, width))

    def forward(self, tokens: Tensor) -> Tensor:
        """Transform tokens [B, N, C]."""
        batch, count, width = tokens.shape
        heads = self.attention(self.norm1(tokens)).view(batch, count, 3, self.heads, width // self.heads)
        query, key, value = heads.permute(2, 0, 3, 1, 4)
        attended = F.scaled_dot_product_attention(query, key, value).transpose(1, 2).reshape(batch, count, width)
        tokens = tokens + self.projection(attended)
        output: Tensor = tokens + self.hidden(self.norm2(tokens))
        return output


class DINOv2Small(nn.Module):
    """The encoder with 12 blocks and 21 million parameters."""

    def __init__(self) -> None:
        super().__init__()
        self.patches = nn.Conv2d(3, WIDTH, PATCH, PATCH)
        self.class_token = nn.Parameter(torch.zeros(1, 1, WIDTH))
        self.positions = nn.Parameter(torch.zeros(1, WIDTH, TRAINED_GRID, TRAINED_GRID))
        self.blocks = nn.ModuleList(TransformerBlock(WIDTH, _HEADS, 4, 1e-6) for _ in range(BLOCKS))
        self.norm = nn.LayerNorm(WIDTH, 1e-6)

    def forward(self, images: Tensor) -> tuple[Tensor, Tensor]:
        """Return the tokens of the patches after block 8 and, normalized, after the last one.

        Args:
            images: RGB images in [0, 255], [B, 14 h, 14 w, 3].

        Returns:
            Two tensors [B, h, w, 384]. Tokens after block 8 tell things apart, the last ones kinds of things.
        """
        mean, std = (torch.tensor(values, device=images.device) * 255 for values in (_MEAN, _STD))
        grid = self.patches(((images.float() - mean) / std).permute(0, 3, 1, 2))
        batch, _, height, width = grid.shape
        positions = F.pad(self.positions, (2, 2, 2, 2), mode="replicate")
        rows, columns = (bicubic_weights(side).to(images.device) for side in (height, width))
        grid = grid + rows @ positions @ columns.T
        tokens = torch.cat([self.class_token.expand(batch, -1, -1), grid.flatten(2).transpose(1, 2)], 1)
        for block in self.blocks[:8]:
            tokens = block(tokens)
        middle = tokens
        for block in self.blocks[8:]:
            tokens = block(tokens)
        first, last = (output[:, 1:].reshape(batch, height, width, WIDTH) for output in (middle, self.norm(tokens)))
        return first, last


def bicubic_weights(size: int, known: int = TRAINED_GRID) -> Tensor:
    """Return the weights that resize `known` position embeddings, with two more at both ends, to `size` patches.

    `F.interpolate` computes the same, but OpenVINO needs seven seconds to compile it.
    """
    sources = (torch.arange(size) + 0.5) * known / size - 0.5  # OpenVINO cannot convert a quotient of two sizes
    distance = (sources[:, None] - torch.arange(-2, known + 2)).abs()
    near = (1.25 * distance - 2.25) * distance**2 + 1
    far = ((-0.75 * distance + 3.75) * distance - 6) * distance + 3
    return torch.where(distance <= 1, near, torch.where(distance < 2, far, 0.0))


def load_frozen_dinov2() -> DINOv2Small:
    """Return the encoder with the weights of `dinov2.onnx`, which no training changes and no checkpoint contains."""
    with torch.device("meta"):
        network = DINOv2Small()
    for name, values in _read_weights().items():
        path, _, attribute = name.rpartition(".")
        module = network.get_submodule(path)
        delattr(module, attribute)
        module.register_buffer(attribute, torch.from_numpy(values), persistent=False)
    return network


@cache
def _read_weights() -> dict[str, NDArray[np.float32]]:
    """Return the weights of the graph by their names in `DINOv2Small`.

    The package has no room for a second copy. In the graph, the matrices are 8-bit integers without the names of their
    layers, and the input of each is multiplied by a scale that makes it easier to round.
    """
    path = NETWORKS["dinov2"].locate(".onnx")
    assert path
    tensors = read_onnx_tensors(path)
    weights = {name.removeprefix("encoder."): values for name, values in tensors.items() if name.startswith("encoder.")}
    state = {name: values for name, values in weights.items() if name.endswith((".weight", ".bias"))}
    state["class_token"] = tensors["expand"]
    state["positions"] = weights["positions.int8"] * weights["positions.scale"][:, None, None]
    state["patches.weight"] = weights["patches.weight.int8"] * weights["patches.weight.scale"][:, None, None, None]
    layers = [f"blocks.{number}.{layer}" for number in range(BLOCKS) for layer in _LINEAR_LAYERS]
    matrices = [name.removeprefix("q_output_") for name in tensors if name.startswith("q_output_")]
    input_scales = [values for name, values in weights.items() if name.endswith("smooth_quant_scale")]
    for layer, matrix, input_scale in zip(layers, matrices, input_scales, strict=True):
        state[f"{layer}.weight"] = (tensors[f"q_output_{matrix}"] * tensors[f"scale_{matrix}"]).T * input_scale[0]
    return {name: np.array(values, np.float32, order="C") for name, values in state.items()}
