"""Conversion of a segmented frame for other libraries and older code."""

import numpy as np
import pytest
from stand_ins.packages import uninstall

from isomer.errors import MissingPackageError
from isomer.media import SegmentedFrame


def segmented_frame(labels: bool) -> SegmentedFrame:
    probability = np.zeros((20, 30), np.float32)
    probability[2:6, 3:9] = 0.9
    probability[10:18, 20:25] = 0.6
    label_map = np.zeros(probability.shape, np.uint8)
    label_map[2:6, 3:9] = 5
    label_map[10:18, 20:25] = 2
    black = np.zeros((20, 30, 3), np.uint8)
    return SegmentedFrame(0, black, 0.0, "00000", probability=probability, labels=label_map if labels else None)


def test_objects_become_detections_with_their_ids() -> None:
    supervision = pytest.importorskip("supervision", reason="it brings an OpenCV of its own")
    detections = segmented_frame(labels=True).to_supervision()
    assert isinstance(detections, supervision.Detections)
    assert detections.tracker_id.tolist() == [2, 5]
    assert detections.xyxy.tolist() == [[20, 10, 25, 18], [3, 2, 9, 6]]
    assert np.array_equal(detections.area, [40, 24])
    assert detections.confidence == pytest.approx([0.6, 0.9])
    assert detections.mask is not None
    assert detections.mask[1, 2:6, 3:9].all()
    assert len(detections[detections.tracker_id == 5]) == 1


@pytest.mark.parametrize(("threshold", "box"), [(0.5, [3, 2, 25, 18]), (0.7, [3, 2, 9, 6])])
def test_a_frame_without_labels_is_one_detection(threshold: float, box: list[int]) -> None:
    pytest.importorskip("supervision", reason="it brings an OpenCV of its own")
    detections = segmented_frame(labels=False).to_supervision(threshold)
    assert (detections.xyxy.tolist(), detections.tracker_id.tolist()) == ([box], [1])


def test_an_empty_mask_gives_no_detection() -> None:
    pytest.importorskip("supervision", reason="it brings an OpenCV of its own")
    detections = segmented_frame(labels=False).to_supervision(0.95)
    assert len(detections) == 0


def test_missing_supervision_is_reported_with_the_install_command() -> None:
    uninstall("supervision")
    with pytest.raises(MissingPackageError, match=r"needs supervision; run: .*pip install supervision"):
        segmented_frame(labels=True).to_supervision()
