"""Base class of the image encoders."""

from collections.abc import Mapping
from typing import ClassVar

from torch import Tensor, nn

# Layers of an ImageNet classifier after the last stage.
_CLASSIFIER = ("head.", "norm.", "classifier.")


class Encoder(nn.Module):
    """Encodes normalized images [B, 3, H, W] into four maps [B, C_i, H / s_i, W / s_i], s = 4, 8, 16, 32.

    Attributes:
        channels: Number of channels C_i of each map.
        stride: Height and width of the input have to be multiples of it.
        mean, std: Normalization of the input, per channel of RGB in [0, 1].
    """

    channels: ClassVar[tuple[int, int, int, int]]
    stride: ClassVar[int] = 32
    mean: ClassVar[tuple[float, float, float]]
    std: ClassVar[tuple[float, float, float]]

    def imagenet_state(self, state: Mapping[str, Tensor]) -> dict[str, Tensor]:
        """Convert the tensors of an ImageNet classifier, with the names of its authors, to those of this encoder.

        The caller checks the result: missing tensors stay missing, and unknown ones keep their names.
        """
        return {name: tensor for name, tensor in state.items() if not name.startswith(_CLASSIFIER)}
