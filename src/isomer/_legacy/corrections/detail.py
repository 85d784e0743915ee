"""The detail network that corrections of format 1 were drawn with; a later one would change their masks."""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np
from numpy.typing import NDArray

from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability, to_logits, touched_regions
from isomer.objects.detail import DetailRefiner
from isomer.runtime import Runtime
from isomer.runtime.network import Inputs, NetworkFunction, load_network

_ROUGH_WEIGHT = 0.15  # of the logits of the rough map, which is based on motion and on the neighboring frames
_LARGE_WEIGHT = 2.0  # is added to it in a close-up of the whole frame, which shows no more than the other networks saw
_INSIDE, _INSIDE_WEIGHT = 2, 1.5  # logits above the first count more, or straps and badges would become holes
_NEAR = 0.35  # share of the frame from which on they do so fully; in small objects the rough map lacks true gaps
_BIAS = -0.5  # added to all logits: videos have more clutter around their objects than the photographs of the training
_SMALL = 0.2  # fraction of the largest close-up below which another object gets none
_FAINT = -1.0  # logit above which refining the edges may turn a pixel into the object


class FormerDetailRefiner(DetailRefiner):
    """Its network knows neither its last result nor the size of the close-up, so fixed weights mix in the rough map."""

    def _load(self, runtime: Runtime) -> NetworkFunction:
        return load_network("corrections", runtime, "detail")

    def _find_close_ups(self, mask: Mask) -> Iterator[NDArray[np.float64]]:
        boxes = list(super()._find_close_ups(mask))
        areas = [np.rint((box[1] - box[0]) * mask.shape).prod() for box in boxes]
        return (box for box, area in zip(boxes, areas, strict=True) if area >= _SMALL * areas[0])

    def _predict(self, network: NetworkFunction, inputs: Inputs, rough: Probability) -> Logits:
        logits = network({name: inputs[name] for name in ("image", "rough", "cues")})[0][0]
        return _combine(logits, resize_map(rough, *logits.shape), float(inputs["share"][0]))


def _combine(logits: Logits, rough: Probability, share: float) -> Logits:
    """Return the logits of a share of the frame with the evidence of the rough map, in the regions that it touches."""
    evidence = to_logits(rough)
    combined = logits + (_ROUGH_WEIGHT + _LARGE_WEIGHT * share**2) * evidence + _BIAS
    combined += _INSIDE_WEIGHT * min(share / _NEAR, 1) ** 2 * np.maximum(evidence - _INSIDE, 0)
    is_speck = (combined > _FAINT) & ~touched_regions(combined > _FAINT, rough >= 0.5)
    return np.where(is_speck, _FAINT - 1, combined).astype(np.float32)
