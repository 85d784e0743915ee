"""Network that adds detail to a rough probability map, on a close-up of the object."""

from itertools import pairwise
from pathlib import Path

import torch
import torch.nn.functional as F
from torch import Tensor, nn

from isomer.model.checkpoint import load_encoder, load_weights
from isomer.model.encoders.inverted import EfficientNetLite0
from isomer.model.hidden import hidden_blocks, narrow
from isomer.objects.filling.detail_inputs import KEY_PLANES

_LAST_BLOCKS = (0, 2, 4, 10, 13)  # of the encoder at strides 2, 4, 8, 16 and 32
_CHANNELS = (16, 24, 40, 112, 192)  # of their outputs
_WIDTHS = (8, 24, 48, 64, 96)  # channels of the decoder at these strides
_UNGUIDED = 4  # first blocks of the encoder, which read only the image
_GUIDE = 16  # channels that describe the rough map, at stride 4
_CUES = 4  # see `isomer.flow.motion_cues`
_MOTION = (16, 32, 48, 64)  # channels that describe them, at strides 4 to 32
_EVIDENCE = 3  # maps that the network adds to its own logits, each with a weight that it estimates for every pixel
_UNCERTAINTY = 0.02  # the rough map is limited to this distance from 0 and 1, where logits are infinite


class DetailNetwork(nn.Module):
    """A U-Net on EfficientNet-Lite0. The rough map says which object is meant, image and motion where it ends.

    It also estimates how far the rough map and its own last result can be trusted in each place, and adds them.
    """

    def __init__(self, encoder: EfficientNetLite0) -> None:
        super().__init__()
        self.stem, self.blocks = encoder.stem, encoder.blocks[: _LAST_BLOCKS[-1] + 1]
        self.guide = nn.Conv2d(1, _GUIDE, 6, 4, 1)
        self.guide_evidence = _zero(nn.Conv2d(_EVIDENCE, _GUIDE, 2, 2, bias=False))
        self.guide_share = _zero(nn.Conv2d(1, _GUIDE, 1, bias=False))
        self.keys = nn.Sequential(nn.Conv2d(KEY_PLANES, 2 * _GUIDE, 2, 2), nn.ReLU())
        self.keys_to_guide, self.keys_to_motion = (_zero(nn.Conv2d(2 * _GUIDE, _GUIDE, 1)) for _ in range(2))
        self.to_encoder = _zero(nn.Conv2d(_GUIDE, _CHANNELS[2], 4, 2, 1, bias=False))
        self.cues = nn.Sequential(nn.Conv2d(_CUES, _GUIDE, 4, 2, 1, bias=False), nn.BatchNorm2d(_GUIDE))
        self.texture = nn.Conv2d(_CHANNELS[1], _GUIDE, 1)  # where there is none, motion does not show
        self.motion = nn.ModuleList([_convolution(2 * _GUIDE, _MOTION[0], 3)])
        self.motion.extend(_convolution(fine, coarse, 3, 2) for fine, coarse in pairwise(_MOTION))
        self.motion_to_encoder = _zero(nn.Conv2d(_MOTION[1], _CHANNELS[2], 1, bias=False))
        self.motion_to_decoder = nn.ModuleList(
            _zero(nn.Conv2d(*channels, 1, bias=False)) for channels in zip(_MOTION, _WIDTHS[1:], strict=True)
        )
        self.to_decoder = nn.ModuleList(nn.Conv2d(_GUIDE, width, 1) for width in _WIDTHS[1:])
        self.lateral = nn.ModuleList(map(_convolution, _CHANNELS, _WIDTHS, strict=False))
        self.narrow = nn.ModuleList(_convolution(coarse, fine) for fine, coarse in pairwise(_WIDTHS))
        self.mix = nn.ModuleList(_convolution(width, width, 3) for width in _WIDTHS)
        self.output = nn.Conv2d(_WIDTHS[0], 1, 3, padding=1)
        self.output_trust = _zero(nn.Conv2d(_WIDTHS[1], _EVIDENCE, 1))
        self.output_share = _zero(nn.Conv2d(1, _EVIDENCE, 1, bias=False))
        self.guide_maps, self.output_sum = _Evidence(), _WeightedSum()  # as layers, so that they can stay in float32

    def forward(self, image: Tensor, rough: Tensor, cues: Tensor, last: Tensor, keys: Tensor, share: Tensor) -> Tensor:
        """Return logits [B, H / 2, W / 2] for RGB images, uint8 [B, H, W, 3], and probabilities [B, H, W].

        Args:
            image: Close-ups; H and W are multiples of 32.
            rough: Their rough maps.
            cues: Motion cues, uint8 [B, H / 2, W / 2, 4].
            last: Result for another frame, moved along the flow, [B, H / 2, W / 2]: 1 is the object, -1 the background
                and 0 unknown.
            keys: The key frames around each frame, [B, KEY_PLANES, H / 2, W / 2]; 0 if it has none.
            share: Area of each close-up as a fraction of its frame, [B]. The rough map of a large one is more exact.
        """
        evidence, share = self.guide_maps(rough, last), share[:, None, None, None]
        keys = self.keys(keys)
        guide = self.guide(4 * rough[:, None] - 2) + self.guide_evidence(evidence) + self.guide_share(share)
        guide = F.relu(guide + self.keys_to_guide(keys))
        outputs = [F.relu6(self.stem((image.permute(0, 3, 1, 2).float() - 127) / 128))]
        for block in self.blocks[:_UNGUIDED]:
            outputs.append(block(outputs[-1]))
        motion = self._encode_motion(cues, keys, guide, outputs[1 + _LAST_BLOCKS[1]])
        outputs[-1] = outputs[-1] + self.to_encoder(guide) + self.motion_to_encoder(motion[1])
        for block in self.blocks[_UNGUIDED:]:
            outputs.append(block(outputs[-1]))
        maps = [lateral(outputs[1 + last]) for lateral, last in zip(self.lateral, _LAST_BLOCKS, strict=True)]
        for level, x in enumerate(motion):
            pooled = F.avg_pool2d(guide, 2**level) if level else guide
            maps[level + 1] = maps[level + 1] + self.to_decoder[level](pooled) + self.motion_to_decoder[level](x)
        quarter, half = self._decode(maps)
        logits: Tensor = self.output_sum(
            self.output(half), evidence, self.output_trust(quarter), self.output_share(share)
        )
        return logits

    def _encode_motion(self, cues: Tensor, keys: Tensor, guide: Tensor, features: Tensor) -> list[Tensor]:
        x = (
            self.cues(cues.permute(0, 3, 1, 2).float() / 128)
            + 0.05 * self.texture(features)
            + self.keys_to_motion(keys)
        )
        maps = [torch.cat([F.relu(x), guide], 1)]
        for layer in self.motion:
            maps.append(F.relu(layer(maps[-1])))
        return maps[1:]

    def _decode(self, maps: list[Tensor]) -> list[Tensor]:
        """Return the features at strides 4 and 2."""
        outputs = [F.relu(self.mix[-1](F.relu(maps[-1])))]
        for level in (3, 2, 1, 0):
            x = maps[level] + F.interpolate(self.narrow[level](outputs[-1]), scale_factor=2, mode="bilinear")
            outputs.append(F.relu(x + self.mix[level](F.relu(x))))
        return outputs[-2:]


def load_detail_network(weights: Path | None, encoder_weights: Path | None = None) -> DetailNetwork:
    """Return the network of a file, or a new one with ImageNet weights in its encoder.

    The file may be pruned, or of an earlier release: the layers that it lacks change nothing at first.
    """
    encoder = EfficientNetLite0()
    if encoder_weights:
        load_encoder(encoder, encoder_weights)
    network = DetailNetwork(encoder).eval()

    def fit(state: dict[str, Tensor]) -> dict[str, Tensor]:
        narrow(network, {name: len(state[f"{name}.expand.bias"]) for name in hidden_blocks(network)})
        return {name: state.get(name, values) for name, values in network.state_dict().items()}

    if weights:
        load_weights(network, weights, "the weights of a detail network", fit)
    return network


class _Evidence(nn.Module):
    def forward(self, rough: Tensor, last: Tensor) -> Tensor:
        """Return the logits of the rough map, their part that is certain of the object, and the last result."""
        halved = F.avg_pool2d(rough[:, None], 2).clamp(_UNCERTAINTY, 1 - _UNCERTAINTY)
        logits = torch.log(halved / (1 - halved))
        return torch.cat([logits, F.relu(logits - 2), 2 * last[:, None]], 1)


class _WeightedSum(nn.Module):
    def forward(self, logits: Tensor, evidence: Tensor, by_place: Tensor, by_share: Tensor) -> Tensor:
        """Return the logits with the evidence added; its weights have half its size."""
        return logits[:, 0] + (F.interpolate(by_place + by_share, scale_factor=2, mode="bilinear") * evidence).sum(1)


def _convolution(inputs: int, outputs: int, kernel: int = 1, stride: int = 1) -> nn.Module:
    return nn.Sequential(nn.Conv2d(inputs, outputs, kernel, stride, kernel // 2, bias=False), nn.BatchNorm2d(outputs))


def _zero(layer: nn.Conv2d) -> nn.Conv2d:
    """Return the layer with weights of 0, so that the layers that it feeds start as they were trained."""
    for parameter in layer.parameters():
        nn.init.zeros_(parameter)
    return layer
