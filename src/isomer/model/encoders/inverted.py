"""Encoders of inverted residuals, with batch norms folded into the convolutions.

MobileNetV2 is that of Sandler et al., CVPR 2018. EfficientNet-Lite is that of Tan and Le, ICML 2019, with ReLU6 and
without squeeze-and-excitation.
"""

from collections.abc import Mapping
from typing import ClassVar, NamedTuple

import torch.nn.functional as F
from torch import Tensor, nn

from isomer.model.encoders.encoder import Encoder
from isomer.model.hidden import HiddenBlock

_EXPANSION = 6


class SameConv(nn.Conv2d):
    """Convolution with an odd kernel and TensorFlow's "SAME" padding, for even sizes.

    At stride 2 there is one more row of padding at the bottom and one more column at the right. The weights were
    trained so; symmetric padding would shift their features by half a cell.
    """

    def __init__(self, inputs: int, outputs: int, kernel: int = 1, stride: int = 1, groups: int = 1):
        padding = kernel // 2 if stride == 1 else 0
        super().__init__(inputs, outputs, kernel, stride, padding=padding, groups=groups)
        nn.init.kaiming_normal_(self.weight)
        assert self.bias is not None
        nn.init.zeros_(self.bias)

    def forward(self, x: Tensor) -> Tensor:
        """Convolve [B, C, H, W]; at stride 2 H and W are even."""
        if self.stride[0] == 2:
            after = self.kernel_size[0] // 2
            x = F.pad(x, (after - 1, after, after - 1, after))
        return super().forward(x)


class _Separable(nn.Module):
    def __init__(self, inputs: int, outputs: int):
        super().__init__()
        self.depthwise = SameConv(inputs, inputs, 3, groups=inputs)
        self.project = SameConv(inputs, outputs)

    def forward(self, x: Tensor) -> Tensor:
        z: Tensor = self.project(F.relu6(self.depthwise(x)))
        return z


class _InvertedResidual(HiddenBlock):
    def __init__(self, inputs: int, outputs: int, kernel: int, stride: int):
        super().__init__()
        hidden = _EXPANSION * inputs
        self.expand = SameConv(inputs, hidden)
        self.depthwise = SameConv(hidden, hidden, kernel, stride, groups=hidden)
        self.project = SameConv(hidden, outputs)
        self.residual = stride == 1 and inputs == outputs

    def hidden(self, x: Tensor) -> Tensor:
        return F.relu6(self.depthwise(F.relu6(self.expand(x))))

    def hidden_layers(self) -> tuple[SameConv, SameConv, SameConv]:
        return self.expand, self.depthwise, self.project

    def forward(self, x: Tensor) -> Tensor:
        z: Tensor = self.project(self.hidden(x))  # without activation, which would lose information in narrow maps
        return x + z if self.residual else z


class Group(NamedTuple):
    """Consecutive blocks with the same number of channels."""

    channels: int  # number of output channels
    kernel: int  # height and width of the depthwise kernels
    stride: int  # stride of the first block; the others have stride 1
    blocks: int


class InvertedResiduals(Encoder):
    """Stem, separable convolution and groups of inverted residuals; returns the last map of each stride."""

    groups: ClassVar[tuple[Group, ...]]

    def __init__(self) -> None:
        super().__init__()
        self.stem = SameConv(3, 32, 3, 2)
        blocks: list[nn.Module] = [_Separable(32, 16)]
        inputs = 16
        ends = []  # the last block of each stride
        for group in self.groups:
            if group.stride == 2:
                ends.append(len(blocks) - 1)
            for i in range(group.blocks):
                blocks.append(_InvertedResidual(inputs, group.channels, group.kernel, group.stride if i == 0 else 1))
                inputs = group.channels
        self.blocks = nn.ModuleList(blocks)
        self._outputs = (*ends[1:], len(blocks) - 1)

    def forward(self, image: Tensor) -> tuple[Tensor, Tensor, Tensor, Tensor]:
        """See `Encoder`."""
        x = F.relu6(self.stem(image))
        maps = []
        for i, block in enumerate(self.blocks):
            x = block(x)
            if i in self._outputs:
                maps.append(x)
        c1, c2, c3, c4 = maps
        return c1, c2, c3, c4


class MobileNetV2(InvertedResiduals):
    """MobileNetV2 1.0: four maps of 24, 32, 96 and 320 channels at strides 4, 8, 16 and 32."""

    channels = (24, 32, 96, 320)
    mean = (0.5, 0.5, 0.5)
    std = (0.5, 0.5, 0.5)
    groups = (
        Group(24, 3, 2, 2),
        Group(32, 3, 2, 3),
        Group(64, 3, 2, 4),
        Group(96, 3, 1, 3),
        Group(160, 3, 2, 3),
        Group(320, 3, 1, 1),
    )


# Names of a convolution here, and of the convolution and its batch norm in `efficientnet-lite0-pytorch-model`.
_LAYERS = {
    "stem": ("_conv_stem", "_bn0"),
    "expand": ("_expand_conv", "_bn0"),
    "depthwise": ("_depthwise_conv", "_bn1"),
    "project": ("_project_conv", "_bn2"),
}
_CLASSIFIER = ("_conv_head.", "_bn1.", "_fc.")
_EPSILON = 1e-3


class _EfficientNetLite(InvertedResiduals):
    mean = (127 / 255, 127 / 255, 127 / 255)
    std = (128 / 255, 128 / 255, 128 / 255)

    def imagenet_state(self, state: Mapping[str, Tensor]) -> dict[str, Tensor]:
        """Fold the batch norms into the convolutions; layers without all tensors are left out."""
        remaining = {name: tensor for name, tensor in state.items() if not name.startswith(_CLASSIFIER)}
        folded = {}
        for name, module in self.named_modules():
            if not isinstance(module, SameConv):
                continue
            block, _, layer = name.rpartition(".")
            convolution, norm = (f"_{block}.{part}" if block else part for part in _LAYERS[layer])
            remaining.pop(f"{norm}.num_batches_tracked", None)
            weight = remaining.pop(f"{convolution}.weight", None)
            statistics = [
                remaining.pop(f"{norm}.{part}", None) for part in ("weight", "bias", "running_mean", "running_var")
            ]
            if weight is None or any(value is None or value.shape != weight.shape[:1] for value in statistics):
                continue
            gain, offset, mean, variance = (value.double() for value in statistics if value is not None)
            gain = gain / (variance + _EPSILON).sqrt()
            folded[f"{name}.weight"] = (weight.double() * gain[:, None, None, None]).float()
            folded[f"{name}.bias"] = (offset - mean * gain).float()
        return folded | remaining


class EfficientNetLite0(_EfficientNetLite):
    """Four maps of 24, 40, 112 and 320 channels at strides 4, 8, 16 and 32."""

    channels = (24, 40, 112, 320)
    groups = (
        Group(24, 3, 2, 2),
        Group(40, 5, 2, 2),
        Group(80, 3, 2, 3),
        Group(112, 5, 1, 3),
        Group(192, 5, 2, 4),
        Group(320, 3, 1, 1),
    )


class EfficientNetLite2(_EfficientNetLite):
    """Four maps of 24, 48, 120 and 352 channels at strides 4, 8, 16 and 32; wider and deeper than Lite0."""

    channels = (24, 48, 120, 352)
    groups = (
        Group(24, 3, 2, 3),
        Group(48, 5, 2, 3),
        Group(88, 3, 2, 4),
        Group(120, 5, 1, 4),
        Group(208, 5, 2, 5),
        Group(352, 3, 1, 1),
    )
