"""Loss of a training."""

from collections.abc import Sequence

import torch
import torch.nn.functional as F
from torch import Tensor


def segmentation_loss(
    logits: Tensor, target: Tensor, known: Tensor, iou: float = 1.0, boundary: float = 0.0, window: int = 31
) -> Tensor:
    """Sum binary cross-entropy and soft IoU over the known pixels, averaged over the batch.

    Args:
        logits: [B, 1, H, W].
        target: [B, 1, H, W] in [0, 1].
        known: [B, 1, H, W], 1 for known and 0 for unknown pixels.
        iou: Weight of the soft IoU.
        boundary: The weight of a pixel is 1 + `boundary` * |local mean of the target - target| (after Wei et al.,
            F3Net, AAAI 2020), which is largest at the object's boundary.
        window: Side in pixels of the square of that mean; an odd number.
    """
    weight = known
    if boundary:
        near = _local_mean(target, window)
        weight = known * (1 + boundary * (near - target).abs())
    cross_entropy = F.binary_cross_entropy_with_logits(logits, target, reduction="none")
    cross_entropy = (cross_entropy * weight).sum((1, 2, 3)) / weight.sum((1, 2, 3)).clamp(min=1)
    probability = logits.sigmoid()
    intersection = (weight * probability * target).sum((1, 2, 3))
    union = (weight * (probability + target)).sum((1, 2, 3)) - intersection
    return (cross_entropy + iou * (1 - (intersection + 1) / (union + 1))).mean()


def heat_map_loss(heat_maps: Sequence[Tensor], target: Tensor, known: Tensor) -> Tensor:
    """Average the cross-entropy of heat-map logits [B, 1, h, w] against the target's mean in each cell."""
    losses = []
    for heat in heat_maps:
        size = (heat.shape[2], heat.shape[3])
        weight = F.adaptive_avg_pool2d(known, size)
        fraction = F.adaptive_avg_pool2d(target * known, size) / weight.clamp(min=1e-6)
        loss = F.binary_cross_entropy_with_logits(heat, fraction, reduction="none")
        # Per sample, so that the mean over a batch does not depend on the number of processes.
        losses.append(((loss * weight).sum((1, 2, 3)) / weight.sum((1, 2, 3)).clamp(min=1)).mean())
    return sum(losses, start=target.new_zeros(())) / max(len(losses), 1)


def _local_mean(image: Tensor, window: int) -> Tensor:
    """Return the mean of the window around each pixel, as far as it is in the image."""
    image = image.transpose(0, 1).contiguous(memory_format=torch.channels_last)  # a CPU pools channels side by side
    for size in (1, window), (window, 1):  # much faster than one square
        image = F.avg_pool2d(image, size, 1, (size[0] // 2, size[1] // 2), count_include_pad=False)
    return image.transpose(0, 1).contiguous()
