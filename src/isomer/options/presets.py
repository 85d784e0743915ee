"""The qualities: each is a set of values for the options that the user leaves open."""

from collections.abc import Callable
from dataclasses import KW_ONLY, dataclass
from typing import Any

from isomer.weights import DEFAULT_MODEL
from isomer.weights.metadata import Model

type FlowEstimator = Callable[..., Any]  # `isomer.flow.FlowEstimator`, whose module imports this one


@dataclass(frozen=True)
class QualityPreset:
    """Option values of one quality preset."""

    model: Model = DEFAULT_MODEL
    size: int = 384
    flow: str | FlowEstimator = "dis"
    key_interval: int = 48
    views: int = 1
    smoothing: float = 1.0
    precision: str = "auto"
    detail: int = 256
    tracking: int = 448
    _: KW_ONLY  # no option sets the others
    # weight of detail in the tracker's key frames; up to 0.5 it changes a mask only where SAM 2 is the less sure one
    key_detail: float = 0.0
    is_fine: bool = False  # whether the tracker's objects are drawn again, in more key frames with more pixels
    has_ropes: bool = False  # whether taut ropes and rods are sought
    has_faint_bystanders: bool = True  # whether the model leaves only a trace of them; its metadata decides


QUALITY_PRESETS = {
    "fast": QualityPreset(size=256, detail=192, tracking=0),
    "default": QualityPreset(),
    "best": QualityPreset(key_detail=0.35, is_fine=True, has_ropes=True),
}
"""Presets from fast to accurate; the README has their speed and accuracy."""
