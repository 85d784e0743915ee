"""Entry points of `torch.hub.load`, which fetches this repository instead of an installed package.

It finds them by their names here, so there is a function for each of `isomer.list_models`.
"""

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

# The hub puts the root of the repository there, and the package is in src. It stays: entries import when they are used.
sys.path.insert(0, str(Path(__file__).resolve().parent / "src"))

if TYPE_CHECKING:
    from isomer.model.network import Isomer
    from isomer.pipeline import Segmenter

dependencies = ["torch", "numpy", "cv2", "av", "PIL", "openvino", "safetensors"]


def isomer_efficientnet_lite2(pretrained: bool = True) -> Isomer:
    """Isomer with two EfficientNet-Lite2 encoders."""
    return _model("isomer_efficientnet_lite2", pretrained)


def isomer_dinov2(pretrained: bool = True) -> Isomer:
    """The default model, on the features of frozen DINOv2: a frame and its flow image in, logits out."""
    return _model("isomer_dinov2", pretrained)


def isomer_mit_b0(pretrained: bool = True) -> Isomer:
    """Isomer with two MiT-B0 encoders."""
    return _model("isomer_mit_b0", pretrained)


def isomer_swin_tiny(pretrained: bool = True) -> Isomer:
    """Isomer with two Swin-T encoders."""
    return _model("isomer_swin_tiny", pretrained)


def isomer_efficientnet_lite0(pretrained: bool = True) -> Isomer:
    """No longer in the package; the error says how to load its checkpoint."""
    return _model("isomer_efficientnet_lite0", pretrained)


def isomer_mobilenet_v2(pretrained: bool = True) -> Isomer:
    """No longer in the package; the error says how to load its checkpoint."""
    return _model("isomer_mobilenet_v2", pretrained)


def segmenter(*arguments: Any, **keywords: Any) -> Segmenter:
    """Return an `isomer.Segmenter`, which yields the frames of a video with their probability maps."""
    import isomer

    return isomer.Segmenter(*arguments, **keywords)


def _model(name: str, pretrained: bool) -> Isomer:
    import isomer

    return isomer.create_model(name, pretrained=pretrained)
