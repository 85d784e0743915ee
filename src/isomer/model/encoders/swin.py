"""Swin Transformer, tiny.

Liu et al., Swin Transformer: Hierarchical Vision Transformer using Shifted Windows, ICCV 2021, arXiv:2103.14030.
Tensors have the names of the published ImageNet checkpoint (`swin_tiny_patch4_window7_224.pth`). As in the published
network, the outputs of the stages have no norm. As in the version for dense prediction, every second block shifts its
windows, even if one window covers the map.
"""

import re
from collections import OrderedDict
from collections.abc import Mapping
from functools import reduce

import torch
import torch.nn.functional as F
from torch import Tensor, nn

from isomer.model.encoders.encoder import Encoder
from isomer.model.encoders.transformer import DropPath, PatchEmbed, drop_path_rates

_WINDOW = 7
_SHIFT = _WINDOW // 2
_AREA = _WINDOW * _WINDOW
_MASKED = -100.0  # practically -inf after the softmax, but without nan in float16
_HUB_NAMES = {
    "swin.embeddings.patch_embeddings.projection.": "patch_embed.proj.",
    "swin.embeddings.norm.": "patch_embed.norm.",
    "swin.encoder.": "",
    "swin.layernorm.": "norm.",
    "classifier.": "head.",
    ".layernorm_before.": ".norm1.",
    ".layernorm_after.": ".norm2.",
    ".attention.self.query.": ".attn.qkv.",
    ".attention.self.": ".attn.",
    ".attention.output.dense.": ".attn.proj.",
    ".intermediate.dense.": ".mlp.fc1.",
    ".output.dense.": ".mlp.fc2.",
}
"""Parts of the tensors' names in `transformers`, with those of the authors; they are replaced in this order."""


def _to_windows(x: Tensor) -> Tensor:
    """Split [B, H, W, ...], with H and W multiples of 7, into windows [B, windows, 49, ...]."""
    batch, height, width = x.shape[:3]
    rest = x.shape[3:]
    x = x.reshape(batch, height // _WINDOW, _WINDOW, width // _WINDOW, _WINDOW, *rest)
    return x.transpose(2, 3).reshape(batch, -1, _AREA, *rest)


def _from_windows(windows: Tensor, height: int, width: int) -> Tensor:
    """Merge windows [B, windows, 49, C] into a map [B, H, W, C]; the inverse of `_to_windows`."""
    batch, channels = windows.shape[0], windows.shape[-1]
    x = windows.reshape(batch, height // _WINDOW, width // _WINDOW, _WINDOW, _WINDOW, channels)
    return x.transpose(2, 3).reshape(batch, height, width, channels)


def _shift_mask(height: int, width: int, like: Tensor) -> Tensor:
    """Return the attention mask of shifted windows, which combine pixels from opposite sides of the map.

    Returns:
        [windows, 1, 49, 49]: 0 for pairs of pixels from the same side, -100 for others.
    """

    def region(length: int) -> Tensor:
        position = torch.arange(length, device=like.device)
        return (position >= length - _WINDOW).long() + (position >= length - _SHIFT).long()

    regions = 3 * region(height)[:, None] + region(width)[None, :]
    windows = _to_windows(regions[None])[0]
    is_masked = windows[:, :, None] != windows[:, None, :]
    return is_masked.to(like.dtype)[:, None] * _MASKED


def _relative_position_index() -> Tensor:
    """Return the row of the bias table for each pair of positions in a window, int64 [49, 49]."""
    axis = torch.arange(_WINDOW)
    positions = torch.stack(torch.meshgrid(axis, axis, indexing="ij")).flatten(1)
    offset = positions[:, :, None] - positions[:, None, :] + _WINDOW - 1
    return offset[0] * (2 * _WINDOW - 1) + offset[1]


class WindowAttention(nn.Module):
    """Multi-head self-attention inside each window, with a learned bias for each relative position."""

    relative_position_index: Tensor

    def __init__(self, dim: int, heads: int) -> None:
        super().__init__()
        self.heads = heads
        self.relative_position_bias_table = nn.Parameter(torch.empty((2 * _WINDOW - 1) ** 2, heads))
        nn.init.trunc_normal_(self.relative_position_bias_table, std=0.02)
        self.register_buffer("relative_position_index", _relative_position_index(), persistent=False)
        self.qkv = nn.Linear(dim, 3 * dim)
        self.proj = nn.Linear(dim, dim)

    def forward(self, windows: Tensor, mask: Tensor | None) -> Tensor:
        """Transform [B, windows, 49, C]; `mask` is the result of `_shift_mask`, or None."""
        batch, count, area, dim = windows.shape
        bias = self.relative_position_bias_table[self.relative_position_index].permute(2, 0, 1)[None]
        if mask is not None:
            bias = bias + mask
        qkv = self.qkv(windows).reshape(batch, count, area, 3, self.heads, dim // self.heads)
        # Windows and heads share an axis, because fused kernels need four axes and the bias must broadcast over the
        # first.
        folded = bias.shape[0] * self.heads
        bias = bias.reshape(1, folded, area, area).to(windows.dtype)
        q, k, v = qkv.permute(3, 0, 1, 4, 2, 5).reshape(3, -1, folded, area, dim // self.heads).unbind(0)
        out = F.scaled_dot_product_attention(q, k, v, attn_mask=bias)
        out = out.reshape(batch, count, self.heads, area, dim // self.heads).transpose(2, 3)
        projected: Tensor = self.proj(out.reshape(batch, count, area, dim))
        return projected


class SwinBlock(nn.Module):
    """Pre-norm Transformer block, which attends within windows."""

    def __init__(self, dim: int, heads: int, shifted: bool, drop_path: float) -> None:
        super().__init__()
        self.shift = _SHIFT if shifted else 0
        self.norm1 = nn.LayerNorm(dim)
        self.attn = WindowAttention(dim, heads)
        self.norm2 = nn.LayerNorm(dim)
        layers = {"fc1": nn.Linear(dim, 4 * dim), "gelu": nn.GELU(), "fc2": nn.Linear(4 * dim, dim)}
        self.mlp = nn.Sequential(OrderedDict(layers))
        self.drop_path = DropPath(drop_path)

    def forward(self, x: Tensor, mask: Tensor) -> Tensor:
        """Transform [B, H, W, C]; `mask` is the result of `_shift_mask`, used if the windows are shifted."""
        x = x + self.drop_path(self._attend(self.norm1(x), mask))
        out: Tensor = x + self.drop_path(self.mlp(self.norm2(x)))
        return out

    def _attend(self, x: Tensor, mask: Tensor) -> Tensor:
        height, width = x.shape[1:3]
        x = F.pad(x, (0, 0, 0, -width % _WINDOW, 0, -height % _WINDOW))
        padded_height, padded_width = x.shape[1:3]
        if self.shift:
            x = x.roll((-self.shift, -self.shift), dims=(1, 2))
        windows = self.attn(_to_windows(x), mask if self.shift else None)
        x = _from_windows(windows, padded_height, padded_width)
        if self.shift:
            x = x.roll((self.shift, self.shift), dims=(1, 2))
        return x[:, :height, :width]


class PatchMerging(nn.Module):
    """Merges each 2x2 pixels into one with twice the channels."""

    def __init__(self, dim: int) -> None:
        super().__init__()
        self.norm = nn.LayerNorm(4 * dim)
        self.reduction = nn.Linear(4 * dim, 2 * dim, bias=False)

    def forward(self, x: Tensor) -> Tensor:
        """Convert [B, H, W, C] to [B, H / 2, W / 2, 2 C]."""
        corners = [x[:, row::2, column::2] for column in (0, 1) for row in (0, 1)]
        merged: Tensor = self.reduction(self.norm(torch.cat(corners, dim=-1)))
        return merged


class Stage(nn.Module):
    """Blocks at one resolution, every second one with shifted windows, and the downsampling to the next stage."""

    def __init__(self, dim: int, heads: int, drop_paths: list[float], last: bool) -> None:
        super().__init__()
        self.blocks = nn.ModuleList(
            SwinBlock(dim, heads, shifted=index % 2 == 1, drop_path=rate) for index, rate in enumerate(drop_paths)
        )
        self.downsample: nn.Module | None = None if last else PatchMerging(dim)

    def forward(self, x: Tensor) -> Tensor:
        """Transform [B, H, W, C], without the downsampling."""
        height, width = x.shape[1:3]
        mask = _shift_mask(height + -height % _WINDOW, width + -width % _WINDOW, like=x)
        for block in self.blocks:
            x = block(x, mask)
        return x


class SwinTiny(Encoder):
    """Swin-T: 27.5 M parameters."""

    channels = (96, 192, 384, 768)
    mean = (0.485, 0.456, 0.406)
    std = (0.229, 0.224, 0.225)

    def __init__(self, drop_path: float = 0.1) -> None:
        super().__init__()
        heads = (3, 6, 12, 24)
        rates = drop_path_rates((2, 2, 6, 2), drop_path)
        self.patch_embed = PatchEmbed(3, self.channels[0], 4, 4)
        self.layers = nn.ModuleList(
            Stage(dim, heads[stage], rates[stage], last=stage == 3) for stage, dim in enumerate(self.channels)
        )
        self.apply(_initialize)

    def forward(self, image: Tensor) -> tuple[Tensor, Tensor, Tensor, Tensor]:
        """See `Encoder`."""
        maps = []
        x = self.patch_embed(image)
        for stage in self.layers:
            assert isinstance(stage, Stage)
            x = stage(x)
            maps.append(x.permute(0, 3, 1, 2))
            if stage.downsample is not None:
                x = stage.downsample(x)
        return maps[0], maps[1], maps[2], maps[3]

    def imagenet_state(self, state: Mapping[str, Tensor]) -> dict[str, Tensor]:
        """See `Encoder`; it also takes the names of `transformers`, which keeps queries, keys and values apart."""
        renamed = {}
        for name, tensor in state.items():
            if ".self.query." in name:
                parts = (name.replace("query", part) for part in ("query", "key", "value"))
                tensor = torch.cat([state[part] for part in parts if part in state])
            if not re.search(r"\.self\.(key|value)\.", name):
                renamed[reduce(lambda text, pair: text.replace(*pair), _HUB_NAMES.items(), name)] = tensor
        return super().imagenet_state(renamed)


def _initialize(module: nn.Module) -> None:
    if isinstance(module, nn.Linear):
        nn.init.trunc_normal_(module.weight, std=0.02)
        if module.bias is not None:
            nn.init.zeros_(module.bias)
