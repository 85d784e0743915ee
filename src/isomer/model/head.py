"""The heads, which turn the fused maps of the four stages into logits at the input's size."""

import torch
import torch.nn.functional as F
from torch import Tensor, nn


class _Linear(nn.Module):
    """A linear layer over the channels of a map [B, C, H, W]."""

    def __init__(self, inputs: int, outputs: int):
        super().__init__()
        self.proj = nn.Linear(inputs, outputs)

    def forward(self, x: Tensor, kernel: Tensor) -> Tensor:
        """Project x [B, C, H, W], then by the 1x1 `kernel` [O, outputs]: [B, O, H, W]."""
        return F.conv2d(x, (kernel @ self.proj.weight)[:, :, None, None], kernel @ self.proj.bias)


class _ConvNormReLU(nn.Module):
    def __init__(self, inputs: int, outputs: int, kernel: int):
        super().__init__()
        self.conv = nn.Conv2d(inputs, outputs, kernel, padding=kernel // 2, bias=False)
        self.bn = nn.BatchNorm2d(outputs)

    def forward(self, x: Tensor) -> Tensor:
        return F.relu(self.bn(self.conv(x)))


def _enlarge(x: Tensor, factor: int) -> Tensor:
    return F.interpolate(x, scale_factor=factor, mode="bilinear", align_corners=False)


def _double(x: Tensor) -> Tensor:
    """Upsample one channel [B, 1, H, W] by 2, bilinearly: four pixels from each, weighted 9:3:3:1 with its neighbors.

    The result is that of `_enlarge(x, 2)`, which inference engines compute slowly for a single channel.
    """
    corner = x.new_tensor([[1, 3, 0], [3, 9, 0], [0, 0, 0]]) / 16
    corners = torch.stack([corner, corner.flip(1), corner.flip(0), corner.flip(0, 1)])[:, None]
    return F.pixel_shuffle(F.conv2d(F.pad(x, (1, 1, 1, 1), mode="replicate"), corners), 2)


def _alternate(layer: nn.Conv2d) -> None:
    layer.weight[:, 0::2], layer.weight[:, 1::2] = 1, -1


class Head(nn.Module):
    """The head of the paper: SegFormer's all-MLP head (Xie et al., NeurIPS 2021), with two 2x upsamplings."""

    def __init__(self, channels: tuple[int, int, int, int], width: int):
        super().__init__()
        self.linear_c1 = _Linear(channels[0], width)
        self.linear_c2 = _Linear(channels[1], width)
        self.linear_c3 = _Linear(channels[2], width)
        self.linear_c4 = _Linear(channels[3], width)
        self.linear_fuse = _ConvNormReLU(4 * width, width, 1)
        self.linear_project = _ConvNormReLU(width, width // 4, 3)
        self.linear_saliency_pred = nn.Conv2d(width // 4, 1, 1)

    @torch.no_grad()
    def enlarge_logits(self) -> None:
        """Start with logits of full range: the few channels of a narrow head take many steps to reach it."""
        _alternate(self.linear_saliency_pred)

    def forward(self, c1: Tensor, c2: Tensor, c3: Tensor, c4: Tensor) -> Tensor:
        """Return logits [B, 1, H, W] from maps [B, C_i, H / s_i, W / s_i], s = 4, 8, 16, 32."""
        # A 1x1 convolution commutes with upsampling and can be merged with the projection before it. So linear_fuse is
        # applied to each map at its own size, without a map of 4 x width channels.
        k4, k3, k2, k1 = self.linear_fuse.conv.weight.flatten(1).chunk(4, 1)
        x = (
            _enlarge(self.linear_c4(c4, k4), 8)
            + _enlarge(self.linear_c3(c3, k3), 4)
            + _enlarge(self.linear_c2(c2, k2), 2)
            + self.linear_c1(c1, k1)
        )
        x = F.relu(self.linear_fuse.bn(x))
        x = self.linear_project(_enlarge(x, 2))
        return _double(self.linear_saliency_pred(x))


class _Rung(nn.Module):
    """Doubles the resolution of a map, and merges the stage that has the new resolution into it."""

    def __init__(self, inputs: int, stage: int, outputs: int):
        super().__init__()
        self.narrow, self.spread = nn.Conv2d(inputs, outputs, 1), nn.Conv2d(inputs, 4 * outputs, 1, bias=False)
        nn.init.zeros_(self.spread.weight)  # it starts as bilinear upsampling, from which it learns faster
        self.project = nn.Conv2d(stage, outputs, 1)
        self.merge = _ConvNormReLU(outputs, outputs, 3)

    def forward(self, x: Tensor, stage: Tensor) -> Tensor:
        larger = _enlarge(self.narrow(x), 2) + F.pixel_shuffle(self.spread(x), 2)
        merged: Tensor = self.merge(larger + self.project(stage))
        return merged


class PyramidHead(nn.Module):
    """A head that refines its map stage by stage, from coarse to fine, with half as many channels each time.

    A cell learns what to give to each of its four quarters. So it can tell where in it a thin thing lies, which the
    bilinear upsampling of `Head` cannot.
    """

    def __init__(self, channels: tuple[int, int, int, int], width: int):
        super().__init__()
        widths = channels[3], width, max(width // 2, 1), max(width // 4, 1)
        self.rungs = nn.ModuleList(map(_Rung, widths[:3], channels[2::-1], widths[1:], strict=False))
        self.predict = nn.Conv2d(widths[3], 4, 1)

    @torch.no_grad()
    def enlarge_logits(self) -> None:
        """See `Head.enlarge_logits`."""
        _alternate(self.predict)

    def forward(self, c1: Tensor, c2: Tensor, c3: Tensor, c4: Tensor) -> Tensor:
        """See `Head.forward`."""
        x = c4
        for rung, stage in zip(self.rungs, (c3, c2, c1), strict=True):
            x = rung(x, stage)
        return _double(F.pixel_shuffle(self.predict(x), 2))
