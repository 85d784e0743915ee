"""The encoders of `isomer_dinov2`: frozen DINOv2 for the high stages of the frame, a few convolutions for the rest."""

import torch
import torch.nn.functional as F
from torch import Tensor, nn

from isomer.model.encoders.dinov2 import PATCH, WIDTH, load_frozen_dinov2
from isomer.model.encoders.encoder import Encoder

CELL = 16
"""Stride of DINOv2's features in the input of the network, which is resized so that a cell becomes a patch."""


class _NarrowEncoder(Encoder):
    channels = (16, 32, 96, 96)
    mean = (0.5, 0.5, 0.5)
    std = (0.5, 0.5, 0.5)


class FrozenDinov2(_NarrowEncoder):
    """Encoder of the frame: convolutions at strides 4 and 8, projections of DINOv2's features at 16 and 32."""

    def __init__(self) -> None:
        super().__init__()
        c1, c2, c3, c4 = self.channels
        self.dinov2 = load_frozen_dinov2()
        self.stage1 = nn.Sequential(_convolution(3, c1, 4, 4), _convolution(c1, c1))
        self.stage2 = _convolution(c1, c2, 4, 2)
        self.dropout = nn.Dropout2d(0.1)  # a few thousand photographs are easy to learn by heart
        self.stage3 = nn.Sequential(nn.Conv2d(2 * WIDTH, 2 * c3, 1), nn.GELU(), nn.Conv2d(2 * c3, c3, 1))
        self.stage4 = nn.Conv2d(2 * WIDTH, c4, 1)

    def forward(self, image: Tensor, features: Tensor | None = None) -> tuple[Tensor, Tensor, Tensor, Tensor]:
        """See `Encoder`; `features` is the result of `compute_features`, if it is known."""
        features = self.compute_features(image) if features is None else features
        # Each half by itself, because the features after block 8 have another scale than the last ones.
        halves = [F.layer_norm(half, (WIDTH,)) for half in features.float().split(WIDTH, -1)]  # type: ignore[no-untyped-call]
        grid = self.dropout(torch.cat(halves, -1).permute(0, 3, 1, 2))
        fine = self.stage1(image)
        return fine, self.stage2(fine), self.stage3(grid), self.stage4(F.avg_pool2d(grid, 2))

    def compute_features(self, image: Tensor) -> Tensor:
        """Return what `dinov2.onnx` returns for normalized images [B, 3, H, W], [B, H / 16, W / 16, 768]."""
        size = [side // CELL * PATCH for side in image.shape[2:]]
        pixels = (F.interpolate(image, size, mode="bilinear", align_corners=False) + 1) * 127.5
        return torch.cat(self.dinov2(pixels.permute(0, 2, 3, 1)), -1)


class SmallFlowEncoder(_NarrowEncoder):
    """Encoder of the flow image, whose high stages also get the context of the stage above them."""

    def __init__(self) -> None:
        super().__init__()
        c1, c2, c3, c4 = self.channels
        self.stage1 = _convolution(6, c1, 4, 4)
        self.stage2 = nn.Sequential(_convolution(c1, c2, 4, 2), _convolution(c2, c2))
        self.stage3 = nn.Sequential(_convolution(c2, 48, 4, 2), _convolution(48, 48))
        self.stage4 = nn.Sequential(_convolution(48, 64, 4, 2), _convolution(64, 64), _convolution(64, c4))
        self.merge = _convolution(48 + c4, c3, 1)

    def forward(self, image: Tensor) -> tuple[Tensor, Tensor, Tensor, Tensor]:
        """See `Encoder`."""
        # The mean color is mostly the camera's motion, so the difference from it shows what moves by itself.
        c1 = self.stage1(torch.cat([image, image - image.mean((2, 3), keepdim=True)], 1))
        c2 = self.stage2(c1)
        c3 = self.stage3(c2)
        c4 = self.stage4(c3)
        context = F.interpolate(c4, scale_factor=2, mode="bilinear", align_corners=False)
        return c1, c2, self.merge(torch.cat([c3, context], 1)), c4


def _convolution(inputs: int, outputs: int, kernel: int = 3, stride: int = 1) -> nn.Sequential:
    """Return a convolution with norm and activation; even kernels keep the cells of a stride centered."""
    convolution = nn.Conv2d(inputs, outputs, kernel, stride, (kernel - stride) // 2, bias=False)
    return nn.Sequential(convolution, nn.BatchNorm2d(outputs), nn.ReLU(inplace=True))
