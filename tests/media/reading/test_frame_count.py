"""A number of frames that a file only implies decides nothing."""

from pathlib import Path

import cv2
import numpy as np
import pytest
from encoded_videos import encode, moving_images

from isomer.errors import InputError
from isomer.media import open_frames
from isomer.media.convert import convert_masks
from isomer.media.frame import get_exact_count
from isomer.media.reading.sampling import SampledFrames
from isomer.serve.options import Limits
from isomer.serve.workers.source import check_upload

COUNT = 6


@pytest.fixture(params=["longer audio", "pause", "no index"])
def video(tmp_path: Path, request: pytest.FixtureRequest) -> Path:
    """Return a video that implies another number of frames than it has."""
    name, settings = {
        "longer audio": ("clip.mkv", {"audio": True}),
        "pause": ("clip.mkv", {"times": [0, 0.04, 0.08, 0.12, 1, 1.04]}),
        "no index": ("clip.h264", {}),
    }[request.param]
    path = encode(tmp_path / name, moving_images(COUNT), **settings)
    assert open_frames(path).count != COUNT
    return path


def test_frames_are_counted(video: Path) -> None:
    assert get_exact_count(open_frames(video)) == COUNT
    assert get_exact_count(SampledFrames(open_frames(video), stride=2, start=1)) == 3
    with pytest.raises(InputError, match=f"with frames 0 to {COUNT - 1}"):
        SampledFrames(open_frames(video), start=COUNT)


@pytest.mark.filterwarnings("error::UserWarning")
@pytest.mark.parametrize("first_number", [0, 1])
def test_each_frame_gets_its_mask(video: Path, tmp_path: Path, first_number: int) -> None:
    masks = [np.tile(np.arange(96) // 16 == index, (64, 1)) * np.uint8(255) for index in range(COUNT)]
    (tmp_path / "masks").mkdir()
    for number, mask in enumerate(masks, start=first_number):
        cv2.imwrite(str(tmp_path / "masks" / f"{number:05d}.png"), mask)
    convert_masks(tmp_path / "masks", tmp_path / "out", formats=["masks"], video=video)
    for index, mask in enumerate(masks):
        assert np.array_equal(cv2.imread(str(tmp_path / "out" / f"{index:05d}.png"), cv2.IMREAD_GRAYSCALE), mask)


def test_a_server_takes_a_video_within_its_limit(video: Path, tmp_path: Path) -> None:
    video.rename(tmp_path / "video")
    assert len(list(check_upload(tmp_path, Limits(frames=COUNT)))) == COUNT
