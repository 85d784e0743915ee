"""Base classes of the measures, and the pair of prediction and annotation that they measure."""

from abc import ABC, abstractmethod
from functools import cached_property
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.metrics import bits, sequence_score
from isomer.metrics.levels import LevelCounts, Scale, count_levels, stretched_scale
from isomer.metrics.sequence_score import SequenceScore

MASK_THRESHOLD = 128
"""Level above which a prediction is foreground, and an annotation is salient."""


class FramePair:
    """Prediction and annotation of a frame; shared results are computed when first used.

    Args:
        prediction: Gray map, uint8 [H, W].
        ground_truth: Annotation, uint8 or bool [H, W]. Foreground is above 0 for J, F and T, above 128 for the saliency
            measures.
        scale: Values of the levels for the saliency measures.

    Raises:
        InputError: The arrays differ in size or have another type.
    """

    def __init__(
        self, prediction: NDArray[np.uint8], ground_truth: NDArray[Any], scale: Scale = stretched_scale
    ) -> None:
        if ground_truth.dtype == np.bool_:
            ground_truth = ground_truth.astype(np.uint8) * np.uint8(255)
        for name, array in (("prediction", prediction), ("ground truth", ground_truth)):
            if array.ndim != 2 or array.dtype != np.uint8 or not array.size:
                raise InputError(f"{name}: {array.dtype} {list(array.shape)}; give a uint8 [H, W] array")
        if prediction.shape != ground_truth.shape:
            sizes = [f"{array.shape[1]}x{array.shape[0]}" for array in (prediction, ground_truth)]
            raise InputError(f"prediction: {sizes[0]} but its annotation is {sizes[1]}; resize it to that")
        self.prediction = np.ascontiguousarray(prediction)
        self.ground_truth: NDArray[np.uint8] = np.ascontiguousarray(ground_truth)
        self.scale = scale

    @property
    def shape(self) -> tuple[int, int]:
        """Height and width in pixels."""
        height, width = self.prediction.shape
        return height, width

    @cached_property
    def masks(self) -> bits.Words:
        """Packed masks of the prediction (> 128) and the annotation (> 0): uint64 [2, H, words]."""
        return bits.pack_above((self.prediction, self.ground_truth), (MASK_THRESHOLD, 0))

    @cached_property
    def salient(self) -> NDArray[np.uint8]:
        """Annotation of the saliency measures: uint8 [H, W], 0 or 255."""
        return np.asarray(cv2.threshold(self.ground_truth, MASK_THRESHOLD, 255, cv2.THRESH_BINARY)[1], np.uint8)

    @cached_property
    def levels(self) -> LevelCounts:
        """Number of pixels of each level inside and outside the salient object."""
        return count_levels(self.prediction, self.salient, self.scale)


class Measure[Result](ABC):
    """Measure of one sequence, computed frame by frame.

    Attributes:
        values: One value per frame so far; nan if the measure is not defined for the frame.
    """

    def __init__(self) -> None:
        self.values: list[float] = []

    def step(self, prediction: NDArray[np.uint8], ground_truth: NDArray[Any]) -> None:
        """Add a frame.

        Args:
            prediction: Gray map, uint8 [H, W].
            ground_truth: Annotation, uint8 or bool [H, W].

        Raises:
            InputError: The arrays differ in size or have another type.
        """
        self.step_pair(FramePair(prediction, ground_truth))

    def step_pair(self, pair: FramePair) -> None:
        """Add a frame that is shared with other measures."""
        self.values.append(self.measure(pair))

    @abstractmethod
    def measure(self, pair: FramePair) -> float:
        """Return the value of a frame, nan if the measure is not defined."""

    @abstractmethod
    def result(self) -> Result:
        """Return the score of the frames so far."""


class MeanMeasure(Measure[float]):
    """Measure whose score is the mean over the frames that have a value."""

    def result(self) -> float:
        """Return the mean over the frames so far; nan if none has a value."""
        return sequence_score.mean(self.values)


class SequenceMeasure(Measure[SequenceScore]):
    """Measure whose score is mean, recall and decay."""

    def result(self) -> SequenceScore:
        """Return mean, recall and decay of the frames so far."""
        return sequence_score.summarize(self.values)
