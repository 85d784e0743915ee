"""Fusion of appearance and motion in each stage of the network (Isomer, ICCV 2023).

A fusion module takes appearance x and motion y, both [B, C, H, W]. It returns the fused map [B, C, H, W] and the logits
of a heat map [B, 1, H, W], or None if it has none.
"""

from collections import OrderedDict

import torch
import torch.nn.functional as F
from torch import Tensor, nn

from isomer.model.hidden import HiddenBlock


class CST(nn.Module):
    """Context-Sharing Transformer, for the two low-level stages.

    Low-level features of all queries share almost the same global context. So one attention map serves the whole image,
    and the cost is linear in the number of pixels (GCNet, Cao et al., ICCVW 2019).
    """

    def __init__(self, channels: int, expansion: int = 8):
        super().__init__()
        # Lists with one entry, for the names in published checkpoints.
        self.transformer_self_attention_layers = nn.ModuleList([ContextSharing(channels)])
        self.transformer_ffn_layers = nn.ModuleList([FeedForward(channels, expansion)])
        self.project = nn.Conv2d(2 * channels, channels, 1)

    def forward(self, x: Tensor, y: Tensor) -> tuple[Tensor, None]:
        """Return the fused map [B, C, H, W] and None: there is no heat map."""
        z = self.project(torch.cat([x, y], 1))
        z = self.transformer_self_attention_layers[0](z)
        return self.transformer_ffn_layers[0](z), None


class SGST(nn.Module):
    """Semantic Gathering-Scattering Transformer, for the two high-level stages: foreground and background are separate.

    A heat map h estimates the foreground. Pixels with h >= 0.5 attend to `tokens` merged foreground tokens, the others
    to as many background tokens, each branch with its own attention and feed-forward block. The paper gathers the
    pixels of each branch, transforms them and scatters them back. Here both branches process every pixel and a mask
    selects the results: the result is the same, without data-dependent shapes.

    Args:
        channels: Number of channels C.
        tokens: Number of merged keys and values of each branch.
        heads: Number of attention heads.
        expansion: Hidden channels of the feed-forward blocks, as a multiple of C.
    """

    def __init__(self, channels: int, tokens: int, heads: int = 8, expansion: int = 8):
        super().__init__()
        # A dict and lists with one entry, for the names in published checkpoints.
        self.generate_heat_map = nn.ModuleDict({"sal_conv": nn.Conv2d(channels, 1, 1)})
        self.fg_self_attention_layers = nn.ModuleList([AttentionLayer(channels, heads)])
        self.bg_self_attention_layers = nn.ModuleList([AttentionLayer(channels, heads)])
        self.fg_ffn_layers = nn.ModuleList([FeedForward(channels, expansion)])
        self.bg_ffn_layers = nn.ModuleList([FeedForward(channels, expansion)])
        self.fg_soft_weights = nn.Conv2d(channels, tokens, 1)
        self.bg_soft_weights = nn.Conv2d(channels, tokens, 1)
        self.project = nn.Conv2d(2 * channels, channels, 1)

    def forward(self, x: Tensor, y: Tensor) -> tuple[Tensor, Tensor]:
        """Return the fused map [B, C, H, W] and the heat map's logits [B, 1, H, W]."""
        z = self.project(torch.cat([x, y], 1))
        logits = self.generate_heat_map["sal_conv"](z)
        return self.gather_scatter(z, logits.sigmoid()), logits

    def gather_scatter(self, z: Tensor, heat: Tensor) -> Tensor:
        """Transform z [B, C, H, W] by a heat map [B, 1, H, W] in [0, 1]."""
        is_foreground = heat >= 0.5
        fg_tokens = _merge(heat * z, self.fg_soft_weights)
        bg_tokens = _merge((1 - heat) * z, self.bg_soft_weights)

        attended = torch.where(is_foreground, self.fg_self_attention_layers[0](z, fg_tokens), z)
        fg = self.fg_ffn_layers[0](attended)
        attended = torch.where(~is_foreground, self.bg_self_attention_layers[0](z, bg_tokens), z)
        bg = self.bg_ffn_layers[0](attended)
        return torch.where(is_foreground, fg, bg)


class RepeatedSGST(nn.ModuleList):
    """Several SGSTs in a row: each fuses the result of the one before with the motion again.

    Frozen features describe the frame but do not compare its objects, so the fusion has to.
    """

    def forward(self, x: Tensor, y: Tensor) -> tuple[Tensor, Tensor]:
        """Return the fused map [B, C, H, W] and the logits of all heat maps [B, N, H, W]."""
        heat_maps = []
        for sgst in self:
            fused, heat_map = sgst(x, y)
            x = x + fused
            heat_maps.append(heat_map)
        return x, torch.cat(heat_maps, 1)


class Projection(nn.Module):
    """The published SGST, which discards the results of its branches, so that only the projection is left."""

    def __init__(self, channels: int):
        super().__init__()
        self.project = nn.Conv2d(2 * channels, channels, 1)

    def forward(self, x: Tensor, y: Tensor) -> tuple[Tensor, None]:
        """Return the fused map [B, C, H, W] and None: there is no heat map."""
        return self.project(torch.cat([x, y], 1)), None


class Vanilla(nn.Module):
    """Transformer whose pixels attend to all others, the baseline of the paper."""

    def __init__(self, channels: int, heads: int = 8):
        super().__init__()
        self.attention = AttentionLayer(channels, heads)
        self.ffn = FeedForward(channels)
        self.project = nn.Conv2d(2 * channels, channels, 1)

    def forward(self, x: Tensor, y: Tensor) -> tuple[Tensor, None]:
        """Return the fused map [B, C, H, W] and None: there is no heat map."""
        z = self.project(torch.cat([x, y], 1))
        z = self.attention(z, z.flatten(2).transpose(1, 2))
        return self.ffn(z), None


class ContextSharing(nn.Module):
    """Global context attention: z + transform(sum over pixels of softmax(w z) z)."""

    def __init__(self, channels: int, ratio: int = 16):
        super().__init__()
        hidden = channels * ratio  # the published network expands the channels here; GCNet reduces them
        self.conv_mask = nn.Conv2d(channels, 1, 1)
        self.channel_add_conv = nn.Sequential(
            nn.Conv2d(channels, hidden, 1),
            nn.LayerNorm([hidden, 1, 1]),
            nn.ReLU(),
            nn.Conv2d(hidden, channels, 1),
        )

    def forward(self, z: Tensor) -> Tensor:
        """Add the context to every pixel of [B, C, H, W]."""
        attention = self.conv_mask(z).flatten(2).softmax(-1)  # [B, 1, HW]
        context = z.flatten(2) @ attention.transpose(1, 2)  # [B, C, 1]
        transformed: Tensor = self.channel_add_conv(context.unsqueeze(-1))
        return z + transformed


class AttentionLayer(nn.Module):
    """norm(z + attention(z, tokens)): queries are the pixels of z, keys and values the tokens (post-norm)."""

    def __init__(self, channels: int, heads: int):
        super().__init__()
        self.self_attn = nn.MultiheadAttention(channels, heads)  # has the weights with their published names
        self.norm = nn.LayerNorm(channels)

    def forward(self, z: Tensor, tokens: Tensor) -> Tensor:
        """Transform z [B, C, H, W] with tokens [B, K, C]."""
        queries = z.flatten(2).transpose(1, 2)
        normed: Tensor = self.norm(queries + self._attend(queries, tokens))
        return normed.transpose(1, 2).view(z.shape)

    def _attend(self, queries: Tensor, tokens: Tensor) -> Tensor:
        # Not by nn.MultiheadAttention itself, with which torch.export would fix the batch size.
        weights, biases = self.self_attn.in_proj_weight.chunk(3), self.self_attn.in_proj_bias.chunk(3)
        q, k, v = (
            self._heads(F.linear(x, weight, bias))
            for x, weight, bias in zip((queries, tokens, tokens), weights, biases, strict=True)
        )
        attended = F.scaled_dot_product_attention(q, k, v).transpose(1, 2).flatten(2)
        projected: Tensor = self.self_attn.out_proj(attended)
        return projected

    def _heads(self, x: Tensor) -> Tensor:
        """Split [B, N, C] into [B, heads, N, C / heads]."""
        batch, count, channels = x.shape
        heads = self.self_attn.num_heads
        return x.view(batch, count, heads, channels // heads).transpose(1, 2)


class FeedForward(HiddenBlock):
    """norm(z + linear2(relu(dwconv(linear1(z))))) on a map [B, C, H, W] (SegFormer's Mix-FFN, post-norm).

    The linear layers are computed as 1x1 convolutions, so that inference engines keep one memory layout: a quarter
    faster than as tokens [B, HW, C], with the same result.
    """

    def __init__(self, channels: int, expansion: int = 8):
        super().__init__()
        hidden = channels * expansion
        self.linear1 = nn.Linear(channels, hidden)
        filters = nn.Conv2d(hidden, hidden, 3, padding=1, groups=hidden)
        self.dwconv = nn.Sequential(OrderedDict(dwconv=filters))  # for the name in published checkpoints
        self.linear2 = nn.Linear(hidden, channels)
        self.norm = nn.LayerNorm(channels)

    def hidden(self, z: Tensor) -> Tensor:
        """See `HiddenBlock`."""
        return F.relu(self.dwconv(_pointwise(self.linear1, z)))

    def hidden_layers(self) -> tuple[nn.Linear, nn.Conv2d, nn.Linear]:
        """See `HiddenBlock`."""
        filters = self.dwconv[0]
        assert isinstance(filters, nn.Conv2d)
        return self.linear1, filters, self.linear2

    def forward(self, z: Tensor) -> Tensor:
        """Transform [B, C, H, W]."""
        return _channel_norm(self.norm, z + _pointwise(self.linear2, self.hidden(z)))


def _merge(z: Tensor, soft_weights: nn.Conv2d) -> Tensor:
    """Merge the pixels of [B, C, H, W] softly into tokens [B, K, C]."""
    scores: Tensor = soft_weights(z)
    return scores.flatten(2).softmax(-1) @ z.flatten(2).transpose(1, 2)  # [B, K, HW] @ [B, HW, C]


def _pointwise(linear: nn.Linear, x: Tensor) -> Tensor:
    return F.conv2d(x, linear.weight[:, :, None, None], linear.bias)


def _channel_norm(norm: nn.LayerNorm, x: Tensor) -> Tensor:
    if x.dtype in (torch.float16, torch.bfloat16):
        x = x.float()  # as autocast does for norms
    # Runtimes may run an exported graph in float16, where the square of 256 overflows. A power of two changes no bit.
    x = (x - x.mean(1, keepdim=True)) / 8
    x = x * torch.rsqrt((x * x).mean(1, keepdim=True) + norm.eps / 64)
    return x * norm.weight[:, None, None] + norm.bias[:, None, None]
