"""Converts SAM 2 to the four ONNX files behind `isomer.networks.sam2`.

    python -m isomer.recipes.sam2 facebook/sam2.1-hiera-tiny src/isomer/weights --images FOLDER

It needs the extras `export` and `int8` and the package `transformers`, whose layers these modules connect.
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator, Sequence
from pathlib import Path

import numpy as np
import torch
import torch.nn.functional as F
from numpy.typing import NDArray
from torch import Tensor, nn
from torch.export import Dim
from transformers import Sam2VideoConfig, Sam2VideoModel
from transformers.models.sam2.modeling_sam2 import Sam2MultiScaleAttention, do_pool
from transformers.models.sam2_video.modeling_sam2_video import get_1d_sine_pe

from isomer.media.images.resize import resize_image
from isomer.networks.sam2 import MASK_SIDE, SIDE, PointKind
from isomer.recipes.arguments import add_calibration_option, read_calibration_images, run_recipe
from isomer.runtime.conversion import export_onnx, name_nodes, store_as_int8, write_onnx
from isomer.runtime.network import Inputs
from isomer.runtime.quantization import quantize

NOTICE = (
    "SAM 2.1 (facebook/sam2.1-hiera-tiny), Copyright Meta Platforms, Inc. and affiliates, Apache License 2.0. "
    "Changed by the Isomer developers: converted to ONNX in four parts, for inputs of 448 x 448 pixels, "
    "with weights rounded to 8 bits."
)
"""Stored in the converted files, as section 4b of the license demands."""

_CELLS = SIDE // 16  # side of the coarsest features
_FLOAT = {"encoder": [r"(?!.*backbone\.blocks\.).*"], "memory_attention": []}  # nodes that take little time


def resize_config(config: Sam2VideoConfig) -> Sam2VideoConfig:
    """Change a config from the published 1024 x 1024 pixels to `SIDE`; no weight depends on the size."""
    config.image_size = config.prompt_encoder_config.image_size = SIDE
    config.memory_attention_rope_feat_sizes = [_CELLS, _CELLS]
    config.vision_config.backbone_feature_sizes = [[factor * _CELLS] * 2 for factor in (4, 2, 1)]
    return config


class _Part(nn.Module):
    def __init__(self, sam: Sam2VideoModel) -> None:
        super().__init__()
        self.sam = sam


class _WindowAttention(nn.Module):
    """The library's attention in windows [B, H, W, C], for speed with three projections in place of a split."""

    def __init__(self, attention: Sam2MultiScaleAttention) -> None:
        super().__init__()
        self.heads, self.stride, self.proj = attention.num_attention_heads, attention.query_stride, attention.proj
        self.projections = nn.ModuleList(nn.Linear(attention.dim, attention.dim_out) for _ in range(3))
        for name, values in attention.qkv.named_parameters():
            for projection, part in zip(self.projections, values.detach().chunk(3), strict=True):
                setattr(projection, name, nn.Parameter(part.clone()))

    def forward(self, hidden_states: Tensor, **_: object) -> Tensor:
        query, key, value = (projection(hidden_states.flatten(1, 2)) for projection in self.projections)
        query = do_pool(query.unflatten(1, hidden_states.shape[1:3]), self.stride)
        heads = (x.unflatten(2, (self.heads, -1)).transpose(1, 2) for x in (query.flatten(1, 2), key, value))
        attended: Tensor = self.proj(F.scaled_dot_product_attention(*heads).transpose(1, 2).flatten(2))
        return attended.view(query.shape)


class _OnTokens(nn.Module):
    """Applies layers to a grid [B, H, W, C] as a list of tokens, for which OpenVINO has faster integer kernels."""

    def __init__(self, layers: nn.Module) -> None:
        super().__init__()
        self.layers = layers

    def forward(self, grid: Tensor) -> Tensor:
        tokens: Tensor = self.layers(grid.flatten(1, 2))
        return tokens.view(grid.shape)


class Encoder(_Part):
    """From an RGB image, uint8 [S, S, 3], to features [1, C, S / s, S / s] at the strides s = 4, 8 and 16."""

    def __init__(self, sam: Sam2VideoModel) -> None:
        super().__init__(sam)
        # OpenVINO takes half a minute to resize the position embedding, and no time for the same as products.
        backbone = sam.vision_encoder.backbone
        resize = F.interpolate(torch.eye(7)[None, None], (MASK_SIDE, 7), mode="bicubic")[0, 0]
        backbone._get_pos_embed = lambda _: (
            # NNCF takes no matrix product of two constants.
            torch.einsum("bcyj,xj->bcyx", torch.einsum("yi,bcij->bcyj", resize, backbone.pos_embed), resize)
            + backbone.pos_embed_window.tile(MASK_SIDE // 8, MASK_SIDE // 8)
        ).permute(0, 2, 3, 1)
        for block in backbone.blocks:
            if not isinstance(block.attn, _WindowAttention):
                block.attn, block.mlp = _WindowAttention(block.attn), _OnTokens(block.mlp)

    def forward(self, image: Tensor) -> tuple[Tensor, Tensor, Tensor]:
        """Return the features."""
        pixels = (image.float() / 255 - torch.tensor([0.485, 0.456, 0.406])) / torch.tensor([0.229, 0.224, 0.225])
        fine, middle, coarse = self.sam.vision_encoder(pixels.permute(2, 0, 1)[None]).fpn_hidden_states
        decoder = self.sam.mask_decoder
        return decoder.conv_s0(fine), decoder.conv_s1(middle), coarse + self.sam.no_memory_embedding.view(-1, 1, 1)


class Decoder(_Part):
    """From features, points [N, 3] and logits of a mask, all 0 for none, to four masks."""

    def forward(self, fine: Tensor, middle: Tensor, coarse: Tensor, mask: Tensor, points: Tensor) -> tuple[Tensor, ...]:
        """Return logits, estimated IoU and object pointer of each mask, and the logit that the object is visible."""
        prompts, decoder = self.sam.prompt_encoder, self.sam.mask_decoder
        points = points[None, None]
        sparse, dense = prompts(points[..., :2] * SIDE - 0.5, points[..., 2].long(), None, mask[None, None])
        dense = torch.where(mask.abs().amax((0, 1)) > 0, dense, prompts.no_mask_embed.weight.view(-1, 1, 1))
        # The library's own call returns either the first mask or the three others.
        outputs = (decoder.obj_score_token, decoder.iou_token, decoder.mask_tokens)
        tokens = torch.cat([*(output.weight for output in outputs), sparse[0, 0]])[None, None]
        tokens, cells = decoder.transformer(
            tokens, coarse + dense, self.sam.get_image_wide_positional_embeddings(), None
        )
        visibility, quality, masks = tokens[0, 0, :1], tokens[0, 0, 1:2], tokens[0, 0, 2:6]
        pixels = decoder.upscale_conv1(cells.transpose(2, 3).reshape(coarse.shape)) + middle
        pixels = F.gelu(decoder.upscale_conv2(F.gelu(decoder.upscale_layer_norm(pixels))) + fine)
        kernels = torch.cat([layer(masks[n : n + 1]) for n, layer in enumerate(decoder.output_hypernetworks_mlps)])
        return (
            (kernels @ pixels[0].flatten(1)).view(4, MASK_SIDE, MASK_SIDE),
            decoder.iou_prediction_head(quality)[0],
            self.sam.object_pointer_proj(masks),
            decoder.pred_obj_score_head(visibility)[0],
        )


class MemoryEncoder(_Part):
    """From the coarse features and the probability of the object, [S, S], to a memory [cells, 64]."""

    def forward(self, coarse: Tensor, mask: Tensor) -> Tensor:
        """Return the memory."""
        features = coarse - self.sam.no_memory_embedding.view(-1, 1, 1)
        memory: Tensor = self.sam.memory_encoder(features, 20 * mask[None, None] - 10)[0]
        return memory[0].flatten(1).T


class MemoryAttention(_Part):
    """From the coarse features and N memories with their pointers to features that know the object.

    The attention is written out for speed: it averages the memories' 64 channels, and projects only the result to 256.
    """

    def __init__(self, sam: Sam2VideoModel) -> None:
        super().__init__(sam)
        self.places, self.memory_places = (
            module.position_encoding((1, 1, _CELLS, _CELLS), "cpu", torch.float32)[0].flatten(1).T
            for module in (sam.vision_encoder.neck, sam.memory_encoder)
        )
        angles = sam.memory_attention.rotary_emb(self.places, sam.memory_attention.position_ids)
        self.cos, self.sin = (values.reshape(_CELLS**2, -1)[:, ::2].contiguous() for values in angles)

    def forward(self, coarse: Tensor, memories: Tensor, pointers: Tensor, ages: Tensor) -> Tensor:
        """Return the features; `ages`, int64 [N], are 0 for a given mask, else its distance in frames, up to 6."""
        sam = self.sam
        x = coarse[0].flatten(1).T + (0.1 * self.places - sam.no_memory_embedding[0])
        memory_keys = memories + self.memory_places + sam.memory_temporal_positional_encoding[(ages + 6) % 7, 0]
        times = sam.temporal_positional_encoding_projection_layer(get_1d_sine_pe(ages.clamp(min=1) / 15, 256))
        pointer_keys = (pointers.view(-1, 4, 64) + times[:, None]).flatten(0, 1)
        values = torch.cat([memories.flatten(0, 1), pointers.view(-1, 64)])
        for layer in sam.memory_attention.layers:
            own, other, y = layer.self_attn, layer.cross_attn_image, layer.layer_norm1(x)
            x = x + own.o_proj(_attend(self._rotate(own.q_proj, y), self._rotate(own.k_proj, y), own.v_proj(y)))
            keys = [
                self._rotate(other.k_proj, memory_keys).flatten(0, 1),
                torch.cat(_halves(other.k_proj, pointer_keys), 1),
            ]
            queries = self._rotate(other.q_proj, layer.layer_norm2(x))
            x = x + other.o_proj(other.v_proj(_attend(queries, torch.cat(keys), values)))
            x = x + layer.linear2(F.relu(layer.linear1(layer.layer_norm3(x))))
        features: Tensor = sam.memory_attention.layer_norm(x)
        return features.T.reshape(coarse.shape)

    def _rotate(self, projection: nn.Linear, cells: Tensor) -> Tensor:
        """Project cells and apply the rotary position embedding; even channels come first, which no product changes."""
        even, odd = _halves(projection, cells)
        return torch.cat([even * self.cos - odd * self.sin, odd * self.cos + even * self.sin], -1)


def _halves(projection: nn.Linear, x: Tensor) -> list[Tensor]:
    return [F.linear(x, projection.weight[start::2], projection.bias[start::2]) for start in (0, 1)]


def _attend(queries: Tensor, keys: Tensor, values: Tensor) -> Tensor:
    scores = (queries / 16)[None, None] @ keys.T[None, None]  # in four dimensions OpenVINO fuses the three steps
    return (torch.softmax(scores, -1) @ values[None, None])[0, 0]


def _remember(sam: Sam2VideoModel, images: Sequence[Inputs]) -> Iterator[Inputs]:
    """Yield inputs of the memory attention: each image with the thing at its center, and those of earlier images."""
    memories, pointers, center = [], [], torch.tensor([(0.5, 0.5, PointKind.INSIDE), (0, 0, PointKind.NOTHING)])
    for inputs in images:
        fine, middle, coarse = Encoder(sam)(torch.from_numpy(inputs["image"]))
        logits, _, pointer, _ = Decoder(sam)(fine, middle, coarse, torch.zeros(MASK_SIDE, MASK_SIDE), center)
        mask = F.interpolate(logits[None], (SIDE, SIDE), mode="bilinear")[0, -1].sigmoid()
        memories.append(MemoryEncoder(sam)(coarse, mask))
        pointers.append(pointer[-1])
        recent = {"coarse": coarse, "memories": torch.stack(memories[-2:]), "pointers": torch.stack(pointers[-2:])}
        yield {name: values.numpy() for name, values in recent.items()} | {"ages": np.arange(len(memories[-2:]))}


@torch.no_grad()
def export_sam2(sam: Sam2VideoModel, folder: Path, images: Sequence[NDArray[np.uint8]] = ()) -> None:
    """Write the four ONNX files with 8-bit weights; with RGB images to calibrate on, two compute with them."""
    encoder_samples = [{"image": resize_image(image, (SIDE, SIDE))} for image in images]
    samples = {"encoder": encoder_samples, "memory_attention": list(_remember(sam, encoder_samples))}

    def write(name: str, part: _Part, outputs: str, fixed: dict[str, Tensor], **lists: Tensor) -> None:
        sizes = [None] * len(fixed) + [{0: Dim.DYNAMIC}] * len(lists)
        model = export_onnx(part.eval(), fixed | lists, sizes, *outputs.split()).model_proto
        if samples.get(name):
            name_nodes(model.graph)
            model = quantize(model, samples[name], _FLOAT[name], is_transformer=True)
        store_as_int8(model)
        model.doc_string = NOTICE
        write_onnx(model, folder / f"sam2_{name}.onnx")

    image = torch.zeros(SIDE, SIDE, 3, dtype=torch.uint8)
    fine, middle, coarse = (features.contiguous() for features in Encoder(sam)(image))
    write("encoder", Encoder(sam), "fine middle coarse", {"image": image})
    prompt = {"fine": fine, "middle": middle, "coarse": coarse, "mask": torch.zeros(MASK_SIDE, MASK_SIDE)}
    write("decoder", Decoder(sam), "logits qualities pointers visibility", prompt, points=torch.zeros(3, 3))
    write("memory_encoder", MemoryEncoder(sam), "memory", {"coarse": coarse, "mask": torch.zeros(SIDE, SIDE)})
    memories = {"memories": torch.zeros(3, _CELLS**2, 64), "pointers": torch.zeros(3, 256), "ages": torch.arange(3)}
    write("memory_attention", MemoryAttention(sam), "features", {"coarse": coarse}, **memories)


def main() -> None:
    """Convert the weights."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("model", help="name on the Hugging Face Hub, or a folder with its files")
    parser.add_argument("out", type=Path, help="output folder")
    add_calibration_option(parser)
    arguments = parser.parse_args()
    images = read_calibration_images(arguments)
    config = resize_config(Sam2VideoConfig.from_pretrained(arguments.model))
    sam = Sam2VideoModel.from_pretrained(arguments.model, config=config, use_safetensors=True)
    export_sam2(sam, arguments.out, images)


if __name__ == "__main__":
    run_recipe(main)
