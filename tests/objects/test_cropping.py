"""With `crop`, only a window of the frame is segmented, and the result is placed in the full frame."""

from pathlib import Path

import numpy as np
import pytest
from numpy.typing import NDArray

from isomer import Segmenter, segment_video
from isomer.errors import ArgumentError
from isomer.media import open_frames
from isomer.media.images.files import read_gray, write_image

WINDOW = slice(24, 120), slice(40, 200)
CROP = "40,24,160,96"


def segmenter(weights: Path, **options: object) -> Segmenter:
    return Segmenter(weights, size=96, tracking=0, detail=0, backend="torch", device="cpu", **options)  # type: ignore[arg-type]


@pytest.mark.parametrize("edges", ["map", "refined"])
def test_crop_gives_the_result_of_the_cropped_video(images: list[NDArray[np.uint8]], weights: Path, edges: str) -> None:
    cropped_images = [image[WINDOW] for image in images]
    expected = list(segmenter(weights, edges=edges)(cropped_images))
    results = list(segmenter(weights, edges=edges, crop=CROP)(images))
    for image, cropped_result, result in zip(images, expected, results, strict=True):
        full_map = np.zeros(image.shape[:2], np.float32)
        full_map[WINDOW] = cropped_result.probability
        assert np.array_equal(result.image, image)
        assert np.abs(result.probability - full_map).mean() < 0.002
        assert np.mean(result.mask() != (full_map >= 0.5)) < 0.002  # its map is rounded once more


def test_matte_is_zero_outside_the_crop(images: list[NDArray[np.uint8]], weights: Path) -> None:
    for result in segmenter(weights, edges="matte", crop=(40, 24, 160, 96))(images[:4]):
        assert result.alpha[WINDOW].any()
        result.alpha[WINDOW] = 0
        assert not result.alpha.any()


def test_crop_works_with_tracking_and_a_frame_range(
    images: list[NDArray[np.uint8]], weights: Path, tmp_path: Path
) -> None:
    for index, image in enumerate(images):
        write_image(tmp_path / "shots" / f"{index}.png", image)
    options = {"model": weights, "size": 96, "backend": "torch", "device": "cpu", "tracking": 0, "detail": 0}
    options |= {"crop": CROP, "start": 2, "end": 6}
    formats = ["masks", "overlay"]
    masks, overlay = segment_video(tmp_path / "shots", tmp_path / "all", formats=formats, **options).outputs  # type: ignore[arg-type]
    assert open_frames(overlay).size == (256, 128)
    (tracked,) = segment_video(
        tmp_path / "shots", tmp_path / "kept", formats=["masks"], keep=["all"], **options
    ).outputs  # type: ignore[arg-type]
    assert sorted(path.name for path in masks.iterdir()) == [f"{index}.png" for index in range(2, 7)]
    for path in masks.iterdir():
        mask, tracked_mask = read_gray(path) > 0, read_gray(tracked / path.name) > 0
        assert mask[WINDOW].any()
        assert mask.sum() == mask[WINDOW].sum()
        assert np.mean(mask != tracked_mask) < 0.01  # stored maps have 8 bits


@pytest.mark.parametrize("crop", ["1,2,3", "a,b,c,d", "-1,0,64,64", "0,0,15,64"])
def test_crop_must_be_four_valid_numbers(crop: str, weights: Path) -> None:
    with pytest.raises(ArgumentError, match="must be X,Y,W,H: left, top, width and height"):
        segmenter(weights, crop=crop)


def test_crop_must_be_inside_the_frame(images: list[NDArray[np.uint8]], weights: Path) -> None:
    with pytest.raises(ArgumentError, match=r"^crop=200,0,64,64: must be inside the frame, which has 256x128 pixels$"):
        next(segmenter(weights, crop="200,0,64,64")(images))
