"""Samples for the calibration of a quantized network."""

from pathlib import Path

import numpy as np
import pytest

from isomer.datasets.synthetic.clip import SceneSource, write_clip
from isomer.datasets.synthetic.scene import Scene
from isomer.errors import InputError
from isomer.media import open_frames
from isomer.model.network import Isomer
from isomer.pipeline import Segmenter
from isomer.pipeline.calibration import _select_evenly, calibration_samples


def test_samples_are_the_network_inputs_of_each_video(network: Isomer, scene: Scene, tmp_path: Path) -> None:
    videos = [tmp_path / f"{count}.mp4" for count in (2, 5)]
    for video in videos:
        write_clip(SceneSource(scene, int(video.stem)), video)
    samples = list(calibration_samples(network, videos))
    assert len(samples) == 7
    segmenter = Segmenter(network, backend="torch", device="cpu", key_interval=1, tracking=0, detail=0)
    expected = [network_input for video in videos for network_input in segmenter.network_inputs(open_frames(video))]
    for sample, network_input in zip(samples, expected, strict=True):
        assert sample[0].shape == sample[1].shape == (1, 256, 544, 3)
        np.testing.assert_array_equal(sample, network_input)


def test_every_video_is_opened_before_any_is_read(network: Isomer, scene: Scene, tmp_path: Path) -> None:
    write_clip(SceneSource(scene, 2), tmp_path / "good.mp4")
    with pytest.raises(InputError, match=r"missing\.mp4"):
        next(calibration_samples(network, [tmp_path / "good.mp4", tmp_path / "missing.mp4"]))


@pytest.mark.parametrize("count", [0, 1, 7, 8, 9, 16, 17, 100, 1000])
def test_samples_are_evenly_spaced(count: int) -> None:
    indices = _select_evenly(iter(range(count)), 8)
    assert indices == list(range(0, count, max(1, indices[1] if len(indices) > 1 else 1)))
    assert min(count, 5) <= len(indices) <= 8
