"""The network: two encoders, one fusion module per stage, one head (Isomer, Yuan et al., ICCV 2023)."""

from dataclasses import replace

import torch.nn.functional as F
from torch import Tensor, nn

from isomer.model.config import HeadName, IsomerConfig
from isomer.model.encoders import ENCODERS, Encoder
from isomer.model.encoders.frozen import FrozenDinov2, SmallFlowEncoder
from isomer.model.fusion import CST, SGST, Projection, RepeatedSGST, Vanilla
from isomer.model.head import Head, PyramidHead
from isomer.model.hidden import narrow

_TOKENS = (121, 121, 121, 30)  # merged tokens of an SGST by stage, in 3 and 4 as published
_NARROW_DEPTHS = (1, 1, 2, 1)  # SGSTs in a row by stage, with DINOv2
_FUSIONS: dict[str, tuple[type[nn.Module], ...]] = {  # by stage
    "isomer": (CST, CST, SGST, SGST),
    "vanilla": (Vanilla, Vanilla, Vanilla, Vanilla),
    "cst": (CST, CST, CST, CST),
    "sgst": (SGST, SGST, SGST, SGST),
    "published": (CST, CST, Projection, Projection),
}


class Isomer(nn.Module):
    """Segment the main object from a frame and its optical-flow image.

    Args:
        config: The architecture.

    Raises:
        ValueError: `config.hidden` names an unknown block, or more channels than a block has.

    Attributes:
        mean, std: Normalization of both inputs, per channel of RGB in [0, 1].
        stride: Inputs whose sides are multiples of it need no padding.
        metadata: Information on the weights, such as their license; see `isomer.model.card`.
    """

    def __init__(self, config: IsomerConfig | None = None):
        super().__init__()
        self.config = config = config or IsomerConfig()
        self.metadata: dict[str, str] = {}
        is_narrow = config.encoder == "dinov2"
        self.backbone_x: Encoder = FrozenDinov2() if is_narrow else ENCODERS[config.encoder]()
        self.backbone_y: Encoder = SmallFlowEncoder() if is_narrow else ENCODERS[config.encoder]()
        self.mean, self.std = self.backbone_x.mean, self.backbone_x.std
        self.stride = self.backbone_x.stride
        channels = self.backbone_x.channels
        create = _create_narrow_fusion if is_narrow else _create_fusion
        stages = [create(fusion, channels[stage], stage) for stage, fusion in enumerate(_FUSIONS[config.fusion])]
        # Not a list, for the names in published checkpoints.
        self.fusion_module0, self.fusion_module1, self.fusion_module2, self.fusion_module3 = stages
        self.decode_head = self._create_head()
        if is_narrow:
            self.decode_head.enlarge_logits()
        narrow(self, config.hidden)

    def _replace_head(self, head: HeadName, width: int) -> None:
        """Give the network another head, with random weights."""
        self.config = replace(self.config, head=head, head_width=width)
        self.decode_head = self._create_head().to(next(self.decode_head.parameters())).train(self.training)

    def _create_head(self) -> Head | PyramidHead:
        return (Head if self.config.head == "mlp" else PyramidHead)(self.backbone_x.channels, self.config.head_width)

    def forward(self, frame: Tensor, flow: Tensor, features: Tensor | None = None) -> Tensor:
        """Return logits [B, 1, H, W] for a frame and its flow image, both [B, 3, H, W], normalized, any H, W.

        With the encoder `dinov2`, `features` spares its frozen part: the output of `dinov2.onnx` for the frame at 14/16
        of its size, [B, H / 16, W / 16, 768]. H and W are then multiples of the stride.
        """
        return self.forward_with_heat_maps(frame, flow, features)[0]

    def forward_with_heat_maps(
        self, frame: Tensor, flow: Tensor, features: Tensor | None = None
    ) -> tuple[Tensor, list[Tensor]]:
        """Return the logits and the heat-map logits [B, 1, H / s, W / s] of every SGST, for training."""
        height, width = frame.shape[2:]
        padding = (0, -width % self.stride, 0, -height % self.stride)
        if any(padding):
            frame = F.pad(frame, padding, mode="replicate")
            flow = F.pad(flow, padding, mode="replicate")
        appearance = self.backbone_x(frame) if features is None else self.backbone_x(frame, features)
        motion = self.backbone_y(flow)
        fusions = (self.fusion_module0, self.fusion_module1, self.fusion_module2, self.fusion_module3)
        fused, heat_maps = zip(*(f(x, y) for f, x, y in zip(fusions, appearance, motion, strict=True)), strict=True)
        logits = self.decode_head(*fused)[:, :, :height, :width]
        return logits, [heat for stage in heat_maps if stage is not None for heat in stage.split(1, 1)]


def _create_fusion(fusion: type[nn.Module], channels: int, stage: int) -> nn.Module:
    return SGST(channels, _TOKENS[stage]) if fusion is SGST else fusion(channels)


def _create_narrow_fusion(fusion: type[nn.Module], channels: int, stage: int) -> nn.Module:
    """Return a fusion module that is cheap to train on a CPU."""
    if fusion is SGST:
        return RepeatedSGST(SGST(channels, 32, heads=4, expansion=2) for _ in range(_NARROW_DEPTHS[stage]))
    return CST(channels, expansion=2) if fusion is CST else fusion(channels)
