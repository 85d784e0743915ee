"""Functions and methods of version 0.3.0 give what their replacements give."""

from __future__ import annotations

import numpy as np
import pytest

from isomer import Segmenter, Session, pipeline
from isomer.editing.prompt import Prompt
from isomer.media import Frame
from isomer.options import VideoOptions
from isomer.results import Results

pytestmark = pytest.mark.filterwarnings("ignore:.*deprecated:DeprecationWarning")


def draw_frames(count=4):
    images = 60 + np.random.default_rng(0).integers(0, 30, (1, 90, 160, 3), np.uint8).repeat(count, 0)
    for index, image in enumerate(images):
        image[30:60, 30 + 4 * index : 60 + 4 * index] = 220, 40, 40
    return [Frame(index, image, index / 25, f"{index:05d}") for index, image in enumerate(images)]


def test_frames_are_segmented_stored_and_read_with_the_earlier_arguments():
    frames, segmenter, options, calls = draw_frames(), Segmenter(quality="fast"), VideoOptions(quality="fast"), []
    expected = [frame.mask() for frame in segmenter(frames)]
    assert all(mask.any() for mask in expected)
    segmented = pipeline.segment_frames(segmenter, frames, options, lambda: calls.append("segmented"))
    np.testing.assert_array_equal([frame.mask() for frame in segmented], expected)
    with Results() as results:
        pipeline.segment_to_results(segmenter, frames, results)
        read = pipeline.read_results(frames, results, options, on_frame=lambda: calls.append("read"))
        np.testing.assert_array_equal([frame.mask() for frame in read], expected)
        stored = [(values, flow is None) for _, values, _, flow in segmenter.predict_stored_maps(frames)]
        np.testing.assert_array_equal([values for values, _ in stored], list(results.maps))
    assert [starts_shot for _, starts_shot in stored] == [True, False, False, False]
    assert calls == ["segmented"] * 4 + ["read"] * 4


def test_session_tracks_a_proposal_at_once(color_sam):
    frames = draw_frames()
    truth = [frame.image[..., 0] == 220 for frame in frames]
    with Session(frames) as session:
        assert session.tracker_at(2).shot.positions == range(4)
        assert sorted(session.track_proposal([Prompt(0, 1, mask=truth[0])])) == [0, 1, 2, 3]
        assert (session.mask(3) != truth[3]).mean() < 0.02
