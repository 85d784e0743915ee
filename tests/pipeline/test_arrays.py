"""Python gets the frames of a video with the alpha of its outputs, after its corrections."""

from dataclasses import replace
from pathlib import Path

import cv2
import numpy as np
import pytest
from flawed_results import IMAGES, ON_SHADOW, SHADOW, TRUTH, save_flawed_project

import isomer
from isomer.errors import InputError
from isomer.objects.corrections import Correction
from isomer.options import VideoOptions
from isomer.pipeline import add_corrections, find_objects

pytestmark = pytest.mark.usefixtures("color_sam", "color_network")


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return save_flawed_project(tmp_path)


def write_mattes(video, **options):
    isomer.segment_video(video, "mattes", formats=["mattes"], **options)
    return [cv2.imread(str(path), cv2.IMREAD_GRAYSCALE) for path in sorted(Path("mattes").glob("*.png"))]


@pytest.mark.parametrize(
    ("video", "options"),
    [
        ("clip.isomer.json", {}),
        ("clip.isomer.json", {"start": 4, "end": 6, "threshold": 0.3, "keep": [(100, 60, 4)]}),
        ("clip", {"fps": 24}),  # the masks of its project
        ("clip", {"quality": "fast", "stride": 2, "edges": "map"}),  # other masks
    ],
)
def test_frames_have_the_corrected_alpha_of_the_outputs(project, video, options):
    add_corrections(project, [Correction(4, remove=(ON_SHADOW,))])
    frames = list(isomer.read_segmented(video, **options))
    np.testing.assert_array_equal([np.rint(255 * frame.alpha) for frame in frames], write_mattes(video, **options))
    [corrected] = [frame for frame in frames if frame.index == 4]
    np.testing.assert_array_equal(corrected.image, IMAGES[4])
    assert corrected.alpha[TRUTH[4] == SHADOW].mean() < 0.1 < corrected.alpha.mean()


def test_a_video_without_a_project_is_segmented(project):
    project.unlink()
    alphas = [np.rint(255 * frame.alpha) for frame in isomer.read_segmented("clip", end=3)]
    np.testing.assert_array_equal(alphas, write_mattes("clip", end=3))


def test_a_segmenter_has_the_corrections_of_a_video(project):
    find_objects("clip", VideoOptions(quality="fast"), project, overwrite=True)
    segmenter, video = isomer.Segmenter(quality="fast"), isomer.open_frames("clip")

    def measure_shadow(frames):
        return [frame.alpha[TRUTH[5] == SHADOW].mean() for frame in frames][5]

    assert measure_shadow(segmenter(video)) > 0.9
    add_corrections(project, [Correction(5, remove=(ON_SHADOW,))])
    assert max(measure_shadow(segmenter(video)), segmenter.feed(video, measure_shadow)) < 0.1


@pytest.mark.parametrize("edges", ["map", "refined", "matte"])
def test_every_frame_has_alpha(edges):
    frame = next(isomer.Segmenter(quality="fast", edges=edges)(IMAGES[:2]))
    assert (frame.alpha.dtype, frame.alpha.shape) == (np.float32, TRUTH[0].shape)
    assert np.mean((frame.alpha > 0.5) == (TRUTH[0] > 0)) > 0.95
    np.testing.assert_array_equal(replace(frame, name="other").alpha_values(), frame.alpha_values())


def test_bad_arguments_are_refused_by_the_call():
    with pytest.raises(InputError, match="no such file"):
        isomer.read_segmented("missing.mp4")
    with pytest.raises(TypeError, match="background"):
        isomer.read_segmented("clip", background="blur")
