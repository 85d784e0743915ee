"""Options, stages and projects of earlier releases, through the names of those releases; see `test_old_media`."""

from __future__ import annotations

import json
from typing import Any

import cv2
import numpy as np
import pytest
from test_old_media import MASK, old

from isomer import Segmenter
from isomer.media import Frame
from isomer.options import VideoOptions

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")

WALL = cv2.GaussianBlur(np.random.default_rng(0).integers(60, 200, (96, 128), np.uint8), (0, 0), 1.5)
MASKS = [np.pad(np.ones((32, 32), bool), ((32, 32), (30 + 2 * n, 66 - 2 * n))) for n in range(6)]
FRAMES = [
    Frame(n, np.where(mask[..., None], np.uint8([220, 30, 30]), WALL[..., None]), n / 24, f"{n:05d}")
    for n, mask in enumerate(MASKS)
]
"""A red square that moves over a gray wall."""
QUICK = {"size": 128, "detail": 0, "tracking": 0, "edges": "map"}


def assert_square(probabilities: Any, minimum: float = 0.75) -> None:
    """Check that maps of any size, in [0, 1] or times 255, show the square of each frame."""
    for values, mask in zip(probabilities, MASKS, strict=True):
        found = cv2.resize(np.float32(values), mask.shape[::-1]) >= (128 if values.dtype == np.uint8 else 0.5)
        assert (found & mask).sum() / (found | mask).sum() > minimum


@pytest.fixture
def segmenter(color_network: None) -> Segmenter:
    return Segmenter(**QUICK)


def test_r2_options_are_settled() -> None:
    settings = old("cluster.Settings")(quality="fast", outputs=("cutout", "prompts"))
    assert (settings.settled.size, settings.follows_objects) == (256, False)
    assert settings.kept == ("cutouts", "masks", "probabilities")
    assert settings.made_with()["outputs"] == ["cutout", "prompts"]


def test_r2_doctor_says_what_it_finds() -> None:
    finding = old("doctor.machine.limits")()
    assert finding == old("doctor.Finding")(
        "limits", old("doctor.State").ok, says=finding.says, details=finding.details
    )
    assert next(old("doctor.examine")()).name == "packages"


def test_r2_project_has_its_fields() -> None:
    moments = tuple(old("segment.objects.video_objects.Moment")(n, n / 2) for n in range(2))
    project = old("segment.objects.project.Project")("a.mp4", (4, 2), "0", 0.3, 2, moments, (), keep=("1",))
    content = json.loads(project.text())
    assert [content[key] for key in ("threshold", "stride", "moments", "keep")] == [0.3, 2, [[0, 0], [1, 0.5]], ["1"]]


def test_r2_tracker_tells_its_tracklets() -> None:
    tracker = old("segment.objects.tracker.ObjectTracker")()
    tracker.step(MASK // 255, None)
    assert (np.flatnonzero(tracker.tracklets).tolist(), np.flatnonzero(tracker.alone).tolist()) == ([1], [1])


@pytest.mark.heavy
def test_find_yields_maps_and_steps(segmenter: Any) -> None:
    found = list(segmenter.find(FRAMES))
    assert_square(one.probability for one in found)
    assert [one.step is None for one in found] == [True] + [False] * 5


@pytest.mark.heavy
def test_stream_follows_and_predicts_without_its_crop(color_network: None) -> None:
    stream = old("segment.stream.Stream")(VideoOptions(**QUICK, crop="0,0,64,96"))
    assert_square(maps.values for maps in stream.without_crop().predict_maps(FRAMES))
    assert not any(frame.mask()[:, 64:].any() for frame in stream.follow(FRAMES))


def test_shot_interpolates() -> None:
    shot = old("flow.shot.Shot")(lambda positions: [FRAMES[n].image for n in positions], range(6))
    first, last = np.float32(MASKS[0]), np.float32(MASKS[5])
    assert_square([first, *shot.interpolate(0, first, 5, last).values(), last])
    assert shot.interpolate(0, first, 5, np.roll(last, 50, 1)) is None


def test_shot_has_key_frames() -> None:
    shot = old("flow.shot.Shot")(lambda positions: [FRAMES[n].image for n in positions], range(6), 2)
    assert (shot.key_positions, list(shot.keys_from(4, -1))) == ([0, 2, 4, 5], [2, 0])


def test_r2_sgst_leaves_undecided_pixels_alone() -> None:
    torch = pytest.importorskip("torch")
    z, heat = torch.arange(24.0).reshape(1, 8, 1, 3).sin(), torch.tensor([[[[0.1, 0.6, 0.9]]]])
    for sgst in old("model.sgst.SGST")(8, 2, 2, 0.8), old("model.sgst.SGST")(8, 2, threshold=0.8):
        assert (sgst.gather_scatter(z, heat) == z).all(1).flatten().tolist() == [False, True, False]
