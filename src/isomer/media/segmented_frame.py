"""A frame with its masks."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from importlib.util import find_spec
from typing import TYPE_CHECKING, Any, cast

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import MissingPackageError, for_this_python
from isomer.masks import Window, probability_from_uint8, probability_to_uint8
from isomer.media.frame import Frame
from isomer.media.labels import LabelMap, object_ids
from isomer.media.lazy import lazy_field
from isomer.media.matte import Matte, SoftAlpha, to_alpha
from isomer.options import VideoOptions
from isomer.options.object_names import CATEGORY_IDS

if TYPE_CHECKING:
    from supervision import Detections  # type: ignore[import-not-found, unused-ignore]

type SupervisionDetections = Detections  # so that `inspect.signature` works without that package


@dataclass(frozen=True, eq=False, kw_only=True)
class SegmentedFrame(Frame):
    """A frame with its probability map, its alpha and, if requested, labels.

    Attributes:
        probability: Probability of the main object, float32 [H, W] in [0, 1].
        labels: Object ID at each pixel, uint8 [H, W], 0 is background; None if objects are not told apart.
        alpha: Alpha of the object in cutouts, float32 [H, W] in [0, 1]; unless it is given, it follows from the edges.
        names: Name of each object ID of `label_map` that has one, such as `{1: "person"}`.
        starts_shot: Whether it is the first frame of the video, or the first after a cut.
        shown: Alpha of those who stay uncovered in an output that hides the objects, uint8 [H, W]; None for nobody.
        viewport: Rows and columns that outputs of another shape show, two slices; None for the whole frame.
    """

    probability: NDArray[np.float32] = field(repr=False)
    labels: LabelMap | None = field(default=None, repr=False)
    alpha: NDArray[np.float32] = field(default=cast("Any", None), repr=False)
    names: Mapping[int, str] = field(default_factory=dict, repr=False)
    starts_shot: bool = field(default=False, repr=False)
    shown: NDArray[np.uint8] | None = field(default=None, repr=False)
    viewport: Window | None = field(default=None, repr=False)

    @classmethod
    def from_frame(
        cls,
        frame: Frame,
        probability: NDArray[np.float32] | Matte,
        labels: LabelMap | None = None,
        alpha: NDArray[np.float32] | SoftAlpha | None = None,
    ) -> SegmentedFrame:
        """Return a frame with its maps; what is transparent in the input is no object."""
        if frame.input_alpha is not None:
            probability = probability.compute() if isinstance(probability, Matte) else probability
            if frame.input_alpha.shape == probability.shape:
                is_visible = frame.input_alpha > 0
                probability, labels = probability * is_visible, None if labels is None else labels * is_visible
        return cls(**{**vars(frame), "probability": probability, "labels": labels, "alpha": alpha})

    @classmethod
    def from_mask(cls, index: int, name: str, time: float, mask: LabelMap | NDArray[np.float32]) -> SegmentedFrame:
        """Return the label map or the probability map of a frame whose image is unknown, and black here."""
        labels = np.asarray(mask, np.uint8) if mask.dtype == np.uint8 else None
        probability = np.asarray(mask if labels is None else labels != 0, np.float32)
        black = np.broadcast_to(np.uint8(0), (*mask.shape, 3))
        return cls(index, black, time, name, probability=probability, labels=labels)

    def mask(self, threshold: float = VideoOptions.threshold) -> NDArray[np.bool_]:
        """Return the mask, bool [H, W]: the pixels whose probability is at least `threshold`, in (0, 1)."""
        matte = self._find_matte(threshold)
        return self.probability >= threshold if matte is None else matte.alpha > 127

    def alpha_values(self, threshold: float = VideoOptions.threshold) -> NDArray[np.uint8]:
        """Return the alpha of cutouts times 255, uint8 [H, W]; `threshold` moves edges that are no matte."""
        alpha = vars(self)["alpha"]
        if isinstance(alpha, SoftAlpha) and not alpha.is_edited:
            return alpha.alpha
        if alpha is not None:
            return probability_to_uint8(self.alpha)
        matte = self._find_matte(threshold)
        return to_alpha(self.probability, threshold) if matte is None else matte.alpha

    def _find_matte(self, threshold: float) -> Matte | None:
        """Return the `Matte` behind the probability map if there is one that is valid at this threshold; else None."""
        matte = vars(self)["probability"]
        is_known = isinstance(matte, Matte) and threshold == 0.5 and not matte.is_edited
        return matte if is_known else None

    def label_map(self, threshold: float = VideoOptions.threshold) -> LabelMap:
        """Return `labels`; if objects are not told apart, the mask is object 1."""
        return self.mask(threshold).view(np.uint8) if self.labels is None else self.labels

    def to_supervision(self, threshold: float = VideoOptions.threshold) -> SupervisionDetections:
        """Return the objects as detections of the package `supervision`.

        Args:
            threshold: Minimum probability of the object, in (0, 1), if objects are not told apart.

        Returns:
            `supervision.Detections` with a box, a mask and the object ID as `tracker_id` for each object. The
            confidence is the mean probability within the mask, the class is COCO's category of its name, or 0.

        Raises:
            MissingPackageError: The package is not installed.
        """
        if find_spec("supervision") is None:
            command = for_this_python("pip install supervision")
            raise MissingPackageError(f"to_supervision: needs supervision; run: {command}")
        from supervision import Detections

        labels = self.label_map(threshold)
        ids = object_ids(labels)
        masks = np.reshape([labels == object_id for object_id in ids], (-1, *labels.shape)).astype(bool)
        boxes = np.reshape([cv2.boundingRect(mask.view(np.uint8)) for mask in masks], (-1, 4)).astype(np.float32)
        boxes[:, 2:] += boxes[:, :2]
        return Detections(
            xyxy=boxes,
            mask=masks,
            confidence=np.array([self.probability[mask].mean() for mask in masks], np.float32),
            class_id=np.array([CATEGORY_IDS.get(self.names.get(object_id, ""), 0) for object_id in ids], int),
            tracker_id=np.array(ids, int),
        )


def _compute_alpha(frame: SegmentedFrame) -> NDArray[np.float32]:
    """Return the alpha of a frame that was given none."""
    matte = frame._find_matte(VideoOptions.threshold)
    return matte.soft_alpha if matte else probability_from_uint8(frame.alpha_values())


SegmentedFrame.probability, SegmentedFrame.alpha = lazy_field("probability"), lazy_field("alpha", _compute_alpha)
