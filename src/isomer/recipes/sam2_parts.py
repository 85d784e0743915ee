"""SAM 2 in PyTorch, in the four parts that `isomer.runtime.networks.sam2` runs.

It needs the package `transformers`, whose layers these modules connect.
"""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

import torch
import torch.nn.functional as F
from numpy.typing import NDArray
from torch import Tensor, nn
from transformers import Sam2VideoConfig, Sam2VideoModel
from transformers.models.sam2.modeling_sam2 import Sam2MultiScaleBlock
from transformers.models.sam2_video.modeling_sam2_video import Sam2VideoAttention, get_1d_sine_pe

from isomer.model.encoders.dinov2 import bicubic_weights
from isomer.runtime.network import Inputs, NetworkFunction
from isomer.runtime.networks.sam2 import SIDE, SIDE_STEP
from isomer.system.hub_timeouts import limit_hub_timeouts

CELLS = SIDE // 16
"""Side of the coarsest features."""


def resize_config(config: Sam2VideoConfig) -> Sam2VideoConfig:
    """Change a config from the published 1024 x 1024 pixels to `SIDE`; no weight depends on the size."""
    config.image_size = config.prompt_encoder_config.image_size = SIDE
    config.memory_attention_rope_feat_sizes = [CELLS, CELLS]
    config.vision_config.backbone_feature_sizes = [[factor * CELLS] * 2 for factor in (4, 2, 1)]
    return config


class _Part(nn.Module):
    def __init__(self, sam: Sam2VideoModel) -> None:
        super().__init__()
        self.sam = sam


class _Block(nn.Module):
    """The library's block for a list of tokens, [1, N, C], in the order of `_order_cells`.

    In that order a window and a pooled square are runs of tokens, so nothing has to be padded or moved. For speed it
    also has three projections in place of a split.
    """

    def __init__(self, block: Sam2MultiScaleBlock) -> None:
        super().__init__()
        self.block, attention = block, block.attn
        self.projections = nn.ModuleList(nn.Linear(attention.dim, attention.dim_out) for _ in range(3))
        for name, values in attention.qkv.named_parameters():
            for projection, part in zip(self.projections, values.detach().chunk(3), strict=True):
                setattr(projection, name, nn.Parameter(part.clone()))

    def forward(self, tokens: Tensor) -> Tensor:
        block, normed = self.block, self.block.layer_norm1(tokens)
        query, key, value = (projection(normed) for projection in self.projections)
        if block.dim != block.dim_out:
            tokens, query = _pool(block.proj(normed)), _pool(query)
        windows = normed.shape[1] // block.window_size**2 if block.window_size else 1
        heads = block.attn.num_attention_heads
        parts = (x.view(windows, -1, heads, block.dim_out // heads).transpose(1, 2) for x in (query, key, value))
        tokens = tokens + block.attn.proj(F.scaled_dot_product_attention(*parts).transpose(1, 2).reshape(tokens.shape))
        hidden: Tensor = block.mlp(block.layer_norm2(tokens))
        return tokens + hidden


class ImageEncoder(_Part):
    """From an RGB image, uint8 [S, S, 3], to features [1, C, S / s, S / s] at the strides s = 4, 8 and 16."""

    def __init__(self, sam: Sam2VideoModel) -> None:
        super().__init__(sam)
        self.blocks = nn.ModuleList(map(_Block, sam.vision_encoder.backbone.blocks))
        coarsest, coarse, middle, fine = sam.vision_encoder.neck.convs
        chains = (fine, sam.mask_decoder.conv_s0), (middle, sam.mask_decoder.conv_s1), (coarse,), (coarsest,)
        self.neck = nn.ModuleList(map(_join_layers, chains))

    def forward(self, image: Tensor) -> tuple[Tensor, Tensor, Tensor]:
        """Return the features."""
        backbone, count = self.sam.vision_encoder.backbone, image.shape[0] // SIDE_STEP
        grid = backbone.patch_embed(_normalize(image))
        tokens, stages = _to_tokens(grid + self._embed_places(grid.shape[1]), count), []
        for number, block in enumerate(self.blocks):
            tokens = block(tokens)
            stages += [tokens] if number in backbone.stage_ends else []
        fine, middle, coarse, coarsest = (layer(stage) for layer, stage in zip(self.neck, stages, strict=True))
        coarsest = coarsest + self.sam.no_memory_embedding
        coarse = (coarse.unflatten(1, (-1, 4)) + coarsest[:, :, None]).flatten(1, 2)
        return _to_grid(fine, count, 3), _to_grid(middle, count, 2), _to_grid(coarse, count, 1)

    def _embed_places(self, side: int) -> Tensor:
        backbone = self.sam.vision_encoder.backbone
        resize = bicubic_weights(side, backbone.pos_embed.shape[2])
        table, window = F.pad(backbone.pos_embed, (2, 2, 2, 2), mode="replicate"), backbone.pos_embed_window
        # NNCF takes no matrix product of two constants.
        places = torch.einsum("bcyj,xj->bcyx", torch.einsum("yi,bcij->bcyj", resize, table), resize)
        count = side // window.shape[2]
        return torch.permute(places + window.repeat(1, 1, count, count), (0, 2, 3, 1))


class Decoder(_Part):
    """From features, points and logits of a mask, all 0 for none, to four masks for each of B objects.

    Each object has its own coarse features, [B, C, h, w], and its own points, [B, N, 3].
    """

    def forward(self, fine: Tensor, middle: Tensor, coarse: Tensor, mask: Tensor, points: Tensor) -> tuple[Tensor, ...]:
        """Return logits, estimated IoU and object pointer of each mask, and the logit that the object is visible."""
        prompts, decoder, count = self.sam.prompt_encoder, self.sam.mask_decoder, coarse.shape[0]
        points = points[:, None]
        sparse, dense = prompts(points[..., :2] * SIDE - 0.5, points[..., 2].long(), None, mask[None, None])
        dense = torch.where(mask.abs().amax((0, 1)) > 0, dense, prompts.no_mask_embed.weight.view(-1, 1, 1))
        # The library's own call returns either the first mask or the three others.
        outputs = torch.cat(
            [output.weight for output in (decoder.obj_score_token, decoder.iou_token, decoder.mask_tokens)]
        )
        tokens = torch.cat([outputs.expand(count, -1, -1), sparse[:, 0]], 1)
        tokens, cells = self._exchange(tokens, (coarse + dense).flatten(2).mT, self._embed_places(coarse.shape[2]))
        visibility, quality, masks = tokens[:, 0], tokens[:, 1], tokens[:, 2:6]
        pixels = decoder.upscale_conv1(cells.mT.reshape(coarse.shape)) + middle
        pixels = F.gelu(decoder.upscale_conv2(F.gelu(_normalize_channels(decoder.upscale_layer_norm, pixels))) + fine)
        kernels = torch.stack([layer(masks[:, n]) for n, layer in enumerate(decoder.output_hypernetworks_mlps)], 1)
        return (
            (kernels @ pixels.flatten(2)).view(count, 4, *mask.shape),
            decoder.iou_prediction_head(quality),
            self.sam.object_pointer_proj(masks),
            decoder.pred_obj_score_head(visibility)[:, 0],
        )

    def _embed_places(self, side: int) -> Tensor:
        """Return the library's embedding of each cell, from the sines and cosines of its column and of its row."""
        frequencies = 2 * torch.pi * self.sam.shared_image_embedding.positional_embedding
        x, y = (((2 * torch.arange(side) + 1) / side - 1)[:, None] * values for values in frequencies)
        ahead, cos, sin = torch.cat([x.cos(), -x.sin()], 1), y.cos().repeat(1, 2), y.sin().repeat(1, 2)
        return torch.flatten(torch.cat([x.sin(), x.cos()], 1) * cos[:, None] + ahead * sin[:, None], 0, 1)

    def _exchange(self, prompt: Tensor, cells: Tensor, places: Tensor) -> tuple[Tensor, Tensor]:
        """Return the tokens, [B, T, C], and the cells, [B, N, C], after the library's two-way transformer."""
        transformer, tokens = self.sam.mask_decoder.transformer, prompt
        for layer in transformer.layers:
            placed = (tokens if layer.skip_first_layer_pe else tokens + prompt)[:, None]
            attended = layer.self_attn(placed, placed, tokens[:, None])[0][:, 0]
            tokens = layer.layer_norm1(attended if layer.skip_first_layer_pe else tokens + attended)
            keys = cells + places
            from_cells = _read_cells(layer.cross_attn_token_to_image, tokens + prompt, keys, cells)
            tokens = layer.layer_norm2(tokens + from_cells)
            tokens = layer.layer_norm3(tokens + layer.mlp(tokens))
            from_tokens = _read_tokens(layer.cross_attn_image_to_token, keys, tokens + prompt, tokens)
            cells = layer.layer_norm4(cells + from_tokens)
        tokens = tokens + _read_cells(transformer.final_attn_token_to_image, tokens + prompt, cells + places, cells)
        return transformer.layer_norm_final_attn(tokens), cells


class MemoryEncoder(_Part):
    """From the coarse features and the probability of the object, [S, S], to a memory [cells, 64]."""

    def forward(self, coarse: Tensor, mask: Tensor) -> Tensor:
        """Return the memory."""
        features = coarse - self.sam.no_memory_embedding.view(-1, 1, 1)
        memory: Tensor = self.sam.memory_encoder(features, 20 * mask[None, None] - 10)[0]
        return memory[0].flatten(1).T


class MemoryAttention(_Part):
    """From the coarse features and N memories with their pointers to features that are conditioned on the object.

    The attention is written out for speed: it averages the memories' 64 channels, and projects only the result to 256.
    """

    def forward(self, coarse: Tensor, memories: Tensor, pointers: Tensor, ages: Tensor) -> Tensor:
        """Return the features; `ages`, int64 [N], are 0 for a given mask, else its distance in frames, up to 6."""
        sam, side = self.sam, coarse.shape[2]
        angles = (_list_cells(side)[..., None] * sam.memory_attention.rotary_emb.inv_freq).flatten(1)
        rotate = partial(_rotate, angles.cos(), angles.sin())
        x = coarse[0].flatten(1).T + (0.1 * _embed_cells(side, 256) - sam.no_memory_embedding[0])
        memory_keys = memories + _embed_cells(side, 64) + sam.memory_temporal_positional_encoding[(ages + 6) % 7, 0]
        times = sam.temporal_positional_encoding_projection_layer(get_1d_sine_pe(ages.clamp(min=1) / 15, 256))
        pointer_keys = (pointers.view(-1, 4, 64) + times[:, None]).flatten(0, 1)
        values = torch.cat([memories.flatten(0, 1), pointers.view(-1, 64)])
        for layer in sam.memory_attention.layers:
            own, other, y = layer.self_attn, layer.cross_attn_image, layer.layer_norm1(x)
            x = x + own.o_proj(_attend(rotate(own.q_proj, y), rotate(own.k_proj, y), own.v_proj(y)))
            keys = [
                rotate(other.k_proj, memory_keys).flatten(0, 1),
                torch.cat(_halves(other.k_proj, pointer_keys), 1),
            ]
            queries = rotate(other.q_proj, layer.layer_norm2(x))
            x = x + other.o_proj(other.v_proj(_attend(queries, torch.cat(keys), values)))
            x = x + layer.linear2(F.relu(layer.linear1(layer.layer_norm3(x))))
        features: Tensor = sam.memory_attention.layer_norm(x)
        return features.T.reshape(coarse.shape)


def _order_cells(halvings: int) -> Tensor:
    """Return the token of each cell of a square of `SIDE_STEP` pixels, in a grid that is halved so often down to 7 x 7.

    The four cells that a halving pools are consecutive.
    """
    order = torch.arange(49).view(7, 7)
    for _ in range(halvings):
        order = (4 * order[:, None, :, None] + torch.arange(4).view(2, 1, 2)).flatten(0, 1).flatten(1)
    return order


_ORDERS = [_order_cells(halvings) for halvings in range(4)]
_FINEST_CELLS = _ORDERS[-1].flatten().argsort()  # the cell of each token


def _to_tokens(grid: Tensor, count: int) -> Tensor:
    """Return the finest grid, [1, S, S, C], of `count` x `count` such squares as tokens, [1, S * S, C]."""
    side = len(_ORDERS[-1])
    starts = side * torch.arange(count)
    rows, columns = starts[:, None, None] + _FINEST_CELLS // side, starts[:, None] + _FINEST_CELLS % side
    return grid.flatten(1, 2).index_select(1, (rows * grid.shape[1] + columns).flatten())


def _to_grid(tokens: Tensor, count: int, halvings: int) -> Tensor:
    """Return tokens as features, [1, C, S, S]."""
    order = _ORDERS[halvings]
    starts = order.numel() * torch.arange(count * count).view(count, 1, count, 1)
    cells = tokens.index_select(1, (starts + order[:, None]).flatten())
    return cells.transpose(1, 2).reshape(1, -1, count * len(order), count * len(order))


def _normalize(image: Tensor) -> Tensor:
    """Return an RGB image, uint8 [S, S, 3], as the encoder's input, [1, 3, S, S]."""
    pixels = (image.float() / 255 - torch.tensor([0.485, 0.456, 0.406])) / torch.tensor([0.229, 0.224, 0.225])
    return pixels.permute(2, 0, 1)[None]


def _pool(tokens: Tensor) -> Tensor:
    """Return the maximum of every four tokens. With a reduction, OpenVINO's attention in integers is wrong."""
    first, second, third, fourth = torch.split(tokens.reshape(1, -1, 4 * tokens.shape[2]), tokens.shape[2], 2)
    return torch.maximum(torch.maximum(first, second), torch.maximum(third, fourth))


def _join_layers(convolutions: Sequence[nn.Conv2d]) -> nn.Linear:
    """Return one layer for tokens in place of several convolutions of 1 x 1 pixels in a row."""
    layer = nn.Linear(convolutions[0].in_channels, convolutions[-1].out_channels)
    weight, bias = torch.eye(layer.in_features), torch.zeros(layer.in_features)
    for convolution in convolutions:
        matrix = convolution.weight.detach().flatten(1)
        weight, bias = matrix @ weight, F.linear(bias, matrix, convolution.bias).detach()
    layer.weight, layer.bias = nn.Parameter(weight), nn.Parameter(bias)
    return layer


def _list_cells(side: int) -> Tensor:
    """Return x and y of the cells of a square grid, row by row, float32 [side², 2]."""
    steps = torch.arange(side).float()
    return torch.stack([steps[None].expand(side, side), steps[:, None].expand(side, side)], -1).flatten(0, 1)


def _embed_cells(side: int, channels: int) -> Tensor:
    """Return sines and cosines of the row and of the column of each cell, [side², channels]."""
    x, y = (2 * torch.pi * (_list_cells(side) + 1) / side).unbind(1)
    angles = torch.stack([y, x], 1)[..., None] / 10_000 ** (torch.arange(channels // 4) / (channels // 4))
    return torch.stack([angles.sin(), angles.cos()], -1).flatten(1)


def _rotate(cos: Tensor, sin: Tensor, projection: nn.Linear, cells: Tensor) -> Tensor:
    """Project cells and apply the rotary position embedding; even channels come first, which no product changes."""
    even, odd = _halves(projection, cells)
    return torch.cat([even * cos - odd * sin, odd * cos + even * sin], -1)


def _halves(projection: nn.Linear, x: Tensor) -> list[Tensor]:
    return [F.linear(x, projection.weight[start::2], projection.bias[start::2]) for start in (0, 1)]


def _attend(queries: Tensor, keys: Tensor, values: Tensor) -> Tensor:
    scores = (queries / 16)[None, None] @ keys.T[None, None]  # in four dimensions OpenVINO fuses the three steps
    return (torch.softmax(scores, -1) @ values[None, None])[0, 0]


def _read_cells(attention: Sam2VideoAttention, queries: Tensor, keys: Tensor, cells: Tensor) -> Tensor:
    """Return the attention of a few tokens to many cells. For speed, all weights are applied to the tokens."""
    heads, channels = attention.num_attention_heads, cells.shape[2]
    key_weights = attention.k_proj.weight.view(heads, -1, channels)
    value_weights = attention.v_proj.weight.view(heads, -1, channels)
    queries = _split_heads(attention.scaling * attention.q_proj(queries), heads) @ key_weights
    means = torch.softmax(queries.flatten(1, 2) @ keys.mT, 2) @ cells  # the bias of the keys would cancel
    values = (means.view(queries.shape) @ value_weights.mT).transpose(1, 2).flatten(2)
    result: Tensor = attention.o_proj(values + attention.v_proj.bias)
    return result


def _read_tokens(attention: Sam2VideoAttention, queries: Tensor, keys: Tensor, tokens: Tensor) -> Tensor:
    """Return the attention of many cells to a few tokens, with the weights applied as in `_read_cells`."""
    heads, channels = attention.num_attention_heads, tokens.shape[2]
    keys = _split_heads(attention.scaling * attention.k_proj(keys), heads)
    offsets = (keys * attention.q_proj.bias.view(heads, 1, -1)).sum(3, keepdim=True)
    keys = keys @ attention.q_proj.weight.view(heads, -1, channels)
    scores = torch.unflatten(keys.flatten(1, 2) @ queries.mT, 1, (heads, -1)) + offsets
    values = _split_heads(attention.v_proj(tokens), heads) @ attention.o_proj.weight.T.reshape(heads, -1, channels)
    means = torch.softmax(scores, 2).flatten(1, 2).mT @ values.flatten(1, 2)
    return torch.add(means, attention.o_proj.bias)


def _split_heads(tokens: Tensor, heads: int) -> Tensor:
    return torch.unflatten(tokens, 2, (heads, -1)).transpose(1, 2)


def _normalize_channels(norm: nn.LayerNorm, pixels: Tensor) -> Tensor:
    """Return a layer norm of [B, C, H, W]. As convolutions, its means leave the order of the values as it is."""
    mean = torch.full((1, pixels.shape[1], 1, 1), 1 / pixels.shape[1])
    centered = pixels - F.conv2d(pixels, mean)
    spread = torch.sqrt(F.conv2d(centered * centered, mean) + norm.eps)
    return centered / spread * norm.weight[:, None, None] + norm.bias[:, None, None]


def load_published(model: str) -> Sam2VideoModel:
    """Return the SAM 2 of a name on the Hugging Face Hub or of a folder, for smaller images than the published ones."""
    limit_hub_timeouts()
    config = resize_config(Sam2VideoConfig.from_pretrained(model))
    return Sam2VideoModel.from_pretrained(model, config=config, use_safetensors=True).eval()


def load_parts(model: str) -> dict[str, NetworkFunction]:
    """Return the four parts of a published SAM 2 of any size as functions, without converting them."""
    sam = load_published(model)

    def encode(image: Tensor) -> tuple[Tensor, ...]:  # `ImageEncoder` knows only the windows of the smallest model
        fine, middle, coarse = sam.vision_encoder(_normalize(image)).fpn_hidden_states
        coarse = coarse + sam.no_memory_embedding.view(-1, 1, 1)
        return sam.mask_decoder.conv_s0(fine), sam.mask_decoder.conv_s1(middle), coarse

    @torch.no_grad()
    def run(part: Callable[..., Tensor | tuple[Tensor, ...]], inputs: Inputs) -> list[NDArray[Any]]:
        outputs = part(**{name: torch.from_numpy(values) for name, values in inputs.items()})
        return [values.numpy() for values in (outputs if isinstance(outputs, tuple) else [outputs])]

    modules = {"decoder": Decoder, "memory_encoder": MemoryEncoder, "memory_attention": MemoryAttention}
    return {"encoder": partial(run, encode)} | {name: partial(run, module(sam)) for name, module in modules.items()}
