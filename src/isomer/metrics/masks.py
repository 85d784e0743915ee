"""Region similarity J and boundary accuracy F."""

import math

from isomer.metrics import bits
from isomer.metrics.measure import FramePair, SequenceMeasure

TOLERANCE = 0.008
"""Tolerated distance between boundaries, as a fraction of the image's diagonal."""


class RegionSimilarity(SequenceMeasure):
    """J: intersection over union of prediction (> 128) and annotation (> 0); 1 if both are empty.

    Perazzi et al., "A benchmark dataset and evaluation methodology for video object segmentation", CVPR 2016.
    """

    def measure(self, pair: FramePair) -> float:
        """Return J of a frame, in [0, 1]."""
        predicted, annotated = pair.masks
        union = bits.count(predicted | annotated)
        return bits.count(predicted & annotated) / union if union else 1.0


class BoundaryAccuracy(SequenceMeasure):
    """F: harmonic mean of the precision and recall of the predicted boundary, within a tolerance.

    The tolerance is 0.8 % of the image's diagonal, rounded up (8 px at 854x480). Perazzi et al., CVPR 2016,
    after Martin et al., PAMI 2004.
    """

    def measure(self, pair: FramePair) -> float:
        """Return F of a frame, in [0, 1]."""
        height, width = pair.shape
        radius = math.ceil(TOLERANCE * math.hypot(height, width))
        outlines = bits.crop(bits.boundaries(pair.masks, width))
        predicted, annotated = bits.count(outlines[0]), bits.count(outlines[1])
        if not predicted and not annotated:
            return 1.0
        if not predicted or not annotated:
            return 0.0
        near = bits.dilate_disk(outlines, radius)
        precision = bits.count(outlines[0] & near[1]) / predicted
        recall = bits.count(outlines[1] & near[0]) / annotated
        return 2 * precision * recall / (precision + recall) if precision + recall else 0.0
