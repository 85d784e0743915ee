"""Configuration of a network; does not need PyTorch."""

from collections.abc import Mapping
from dataclasses import dataclass, field, fields
from typing import Any, Literal, get_args

type EncoderName = Literal["mobilenet_v2", "efficientnet_lite0", "efficientnet_lite2", "mit_b0", "swin_tiny", "dinov2"]
type FusionName = Literal["isomer", "vanilla", "cst", "sgst", "published"]
type HeadName = Literal["mlp", "pyramid"]


@dataclass(frozen=True)
class IsomerConfig:
    """Architecture of a network.

    Args:
        encoder: Encoder of frame and flow. With `dinov2`, frozen DINOv2 gives the high stages of the frame, and all
            that is trained is narrow.
        fusion: Fusion modules of the four stages. `isomer`: CST, CST, SGST, SGST; `vanilla`, `cst` and `sgst`: one kind
            in all stages; `published`: as the published code computes it, whose SGST is its projection alone.
        head_width: Number of channels of the head.
        hidden: Number of hidden channels by block, for pruned blocks (see `isomer.training.pruning`).
        head: `mlp`, as in the paper, or `pyramid`, which refines its map stage by stage and is quicker to train.

    Raises:
        ValueError: The encoder, fusion or head is unknown, or `hidden` has other values.
    """

    encoder: EncoderName = "mobilenet_v2"
    fusion: FusionName = "isomer"
    head_width: int = 64
    hidden: dict[str, int] = field(default_factory=dict)
    head: HeadName = "mlp"

    def __post_init__(self) -> None:
        for key, alias in (("encoder", EncoderName), ("fusion", FusionName), ("head", HeadName)):
            names = get_args(alias.__value__)
            if (name := getattr(self, key)) not in names:
                raise ValueError(f"unknown {key} {name!r}; choose from {', '.join(names)}")
        if not isinstance(self.hidden, dict) or any(type(width) is not int for width in self.hidden.values()):
            raise ValueError(f"hidden is {self.hidden!r}, not a number for each of some blocks")

    def to_dict(self) -> dict[str, Any]:
        """Return the configuration for a checkpoint; its keys never change."""
        return {**vars(self), "hidden": dict(self.hidden)}

    @classmethod
    def from_dict(cls, content: Mapping[str, Any]) -> IsomerConfig:
        """Create a configuration from the result of `to_dict`; missing keys have their defaults."""
        return cls(**{entry.name: content[entry.name] for entry in fields(cls) if entry.name in content})
