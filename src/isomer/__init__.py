"""Isomer: zero-shot video object segmentation.

The names in `__all__` are imported when first used, so that `import isomer` is fast.
"""

from importlib import import_module
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from isomer.corrections.session import Session
    from isomer.evaluate import evaluate_vsod, evaluate_zvos
    from isomer.flow import FlowEstimator
    from isomer.media import SegmentedFrame, open_frames
    from isomer.model.checkpoint import load_checkpoint
    from isomer.model.zoo import create_model, list_models
    from isomer.pipeline import Segmenter, read_segmented, segment_video

__version__ = "0.8.0"

__all__ = [
    "FlowEstimator",
    "SegmentedFrame",
    "Segmenter",
    "Session",
    "__version__",
    "create_model",
    "evaluate_vsod",
    "evaluate_zvos",
    "list_models",
    "load_checkpoint",
    "open_frames",
    "read_segmented",
    "segment_video",
]

_MODULES = {
    "FlowEstimator": "isomer.flow",
    "SegmentedFrame": "isomer.media",
    "Segmenter": "isomer.pipeline",
    "Session": "isomer.corrections.session",
    "create_model": "isomer.model.zoo",
    "evaluate_vsod": "isomer.evaluate",
    "evaluate_zvos": "isomer.evaluate",
    "list_models": "isomer.model.zoo",
    "load_checkpoint": "isomer.model.checkpoint",
    "open_frames": "isomer.media",
    "read_segmented": "isomer.pipeline",
    "segment_video": "isomer.pipeline",
}


def __getattr__(name: str) -> object:
    if name not in _MODULES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    if name == "load_checkpoint":  # its module needs PyTorch
        from isomer.errors import require

        require("isomer.load_checkpoint", "torch", "torch", "safetensors")
    return getattr(import_module(_MODULES[name]), name)


def __dir__() -> list[str]:
    return sorted([*globals(), *__all__])
