"""The qualities: each is a set of values for the options that the user leaves open."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import KW_ONLY, dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from isomer.weights import DEFAULT_MODEL, NETWORKS

if TYPE_CHECKING:
    from isomer.model.network import Isomer

FlowEstimator = Callable[..., Any]  # `isomer.flow.FlowEstimator`, whose module imports this one


@dataclass(frozen=True)
class QualityPreset:
    """Option values of one quality preset."""

    model: str | Path | Isomer = DEFAULT_MODEL
    size: int = 384
    flow: str | FlowEstimator = "dis"
    key_interval: int = 48
    views: int = 1
    smoothing: float = 1.0
    passes: int = 1
    precision: str = "auto"
    detail: int = 256
    appearance: int = 0
    tracking: int = 448
    _: KW_ONLY  # no option sets the others
    seeks_objects: bool = False  # whether the detector helps the tracker with first outlines
    # weight of detail in the tracker's key frames; up to 0.5 it changes a mask only where SAM 2 is the less sure one
    key_detail: float = 0.0
    memories: int = 1  # number of recent key frames by which the tracker finds an object
    has_dense_keys: bool = False  # whether the tracker takes many key frames instead of small close-ups between few
    has_ropes: bool = False  # whether taut ropes and rods are sought
    max_gap: float = 1.0  # disagreement of two key frames that filling may bridge, as a multiple of the usual one

    @property
    def detail_network(self) -> str:
        """Name of the weights for `detail`; each was trained on the mistakes of its own main network."""
        return "free_detail" if self.model == DEFAULT_MODEL else "detail"

    @property
    def rough_weight(self) -> float:
        """Weight that the model's maps keep beside detail, without the tracker. DINOv2 knows better what belongs."""
        return 0.4 if self.model == DEFAULT_MODEL and not self.tracking else 0.0

    @property
    def has_faint_bystanders(self) -> bool:
        """Whether the model's maps have only a trace of bystanders; see `isomer.stream.faint_objects`."""
        return self.model == DEFAULT_MODEL

    @property
    def non_commercial_weights(self) -> list[str]:
        """Names of the package's weights that these values load, and that rule out paid work."""
        sizes = {str(self.model): self.size, self.detail_network: self.detail, "appearance": self.appearance}
        used = [NETWORKS[name] for name, size in sizes.items() if size and name in NETWORKS]
        return [spec.name for spec in used if not spec.license.allows_commercial_use]


QUALITY_PRESETS = {
    "fast": QualityPreset(size=256, detail=192, tracking=0),
    "default": QualityPreset(),
    "best": QualityPreset(
        key_interval=12,
        passes=3,
        tracking=672,
        seeks_objects=True,
        key_detail=0.15,
        memories=3,
        max_gap=0.5,
        has_dense_keys=True,
        has_ropes=True,
    ),
}
"""Presets from fast to accurate; the README has their speed and accuracy."""
