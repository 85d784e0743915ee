"""Network that adds detail to a rough probability map, on a close-up of the object."""

from __future__ import annotations

from itertools import pairwise

import torch.nn.functional as F
from torch import Tensor, nn

from isomer.model.encoders.inverted import EfficientNetLite0

_LAST_BLOCKS = (0, 2, 4, 10, 13)  # of the encoder at strides 2, 4, 8, 16 and 32
_CHANNELS = (16, 24, 40, 112, 192)  # of their outputs
_WIDTHS = (8, 24, 48, 64, 96)  # channels of the decoder at these strides
_FROZEN = 4  # first blocks of the encoder; their gradients would take half of the time of a training
_GUIDE = 16  # channels that describe the rough map, at stride 4


class DetailNetwork(nn.Module):
    """A U-Net on EfficientNet-Lite0. The rough map says which object is meant, the image where it ends."""

    def __init__(self, encoder: EfficientNetLite0) -> None:
        super().__init__()
        self.stem, self.blocks = encoder.stem.requires_grad_(False), encoder.blocks[: _LAST_BLOCKS[-1] + 1]
        self.blocks[:_FROZEN].requires_grad_(False)
        for block in self.blocks:
            block.get_submodule("depthwise").requires_grad_(False)  # few weights, whose gradients are slow
        self.guide = nn.Conv2d(1, _GUIDE, 6, 4, 1)
        self.to_encoder = nn.Conv2d(_GUIDE, _CHANNELS[2], 4, 2, 1, bias=False)
        nn.init.zeros_(self.to_encoder.weight)  # the encoder starts as it was trained
        self.to_decoder = nn.ModuleList(nn.Conv2d(_GUIDE, width, 1) for width in _WIDTHS[1:])
        self.lateral = nn.ModuleList(map(_convolution, _CHANNELS, _WIDTHS))
        self.narrow = nn.ModuleList(_convolution(coarse, fine) for fine, coarse in pairwise(_WIDTHS))
        self.mix = nn.ModuleList(_convolution(width, width, 3) for width in _WIDTHS)
        self.output = nn.Conv2d(_WIDTHS[0], 1, 3, padding=1)

    def forward(self, image: Tensor, rough: Tensor) -> Tensor:
        """Return logits [B, H / 2, W / 2] for RGB images, uint8 [B, H, W, 3], and probabilities [B, H, W].

        H and W are multiples of 32.
        """
        guide = F.relu(self.guide(4 * rough[:, None] - 2))
        maps = [lateral(x) for lateral, x in zip(self.lateral, self._encode(image, guide), strict=True)]
        for level, to_decoder in enumerate(self.to_decoder):
            maps[level + 1] = maps[level + 1] + to_decoder(F.avg_pool2d(guide, 2**level) if level else guide)
        x = F.relu(self.mix[-1](F.relu(maps[-1])))
        for level in (3, 2, 1, 0):
            x = maps[level] + F.interpolate(self.narrow[level](x), scale_factor=2, mode="bilinear")
            x = F.relu(x + self.mix[level](F.relu(x)))
        logits: Tensor = self.output(x)[:, 0]
        return logits

    def _encode(self, image: Tensor, guide: Tensor) -> list[Tensor]:
        x = F.relu6(self.stem((image.permute(0, 3, 1, 2).float() - 127) / 128))
        maps = []
        for index, block in enumerate(self.blocks):
            x = block(x + self.to_encoder(guide) if index == _FROZEN else x)
            if index in _LAST_BLOCKS:
                maps.append(x)
        return maps


def _convolution(inputs: int, outputs: int, kernel: int = 1) -> nn.Module:
    return nn.Sequential(nn.Conv2d(inputs, outputs, kernel, padding=kernel // 2, bias=False), nn.BatchNorm2d(outputs))
