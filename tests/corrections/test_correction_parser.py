"""Corrections as they are typed on the command line."""

from pathlib import Path

import cv2
import numpy as np
import pytest
from numpy.typing import NDArray
from PIL import Image, ImageOps

from isomer.corrections.parser import parse_corrections
from isomer.errors import InputError
from isomer.media.annotations.rle import decode_rle
from isomer.media.images.files import read_alpha
from isomer.objects.tracked_object import FrameTime

INSIDE = np.zeros((24, 32), np.uint8)
INSIDE[4:16, 8:20] = 255
NOISE = np.random.default_rng(0).integers(0, 256, (24, 32, 3), np.uint8)


@pytest.mark.parametrize(
    "image",
    [INSIDE, INSIDE // 255, np.dstack([INSIDE // 4, 0 * INSIDE, 0 * INSIDE]), np.dstack([NOISE, INSIDE])],
    ids=["white", "ones", "painted blue", "cutout"],
)
def test_masks_are_read_from_gray_color_and_alpha_images(image: NDArray[np.uint8], tmp_path: Path) -> None:
    cv2.imwrite(str(tmp_path / "mask.png"), image)
    (correction,) = parse_corrections([FrameTime(0, 0.0)], [("mask", f"{tmp_path / 'mask.png'}@0")])
    assert correction.mask is not None
    np.testing.assert_array_equal(decode_rle(**correction.mask) != 0, INSIDE != 0)


def test_photograph_is_refused_as_a_mask(tmp_path: Path) -> None:
    cv2.imwrite(str(tmp_path / "photo.png"), NOISE)
    with pytest.raises(InputError, match="is a photograph, not a mask"):
        parse_corrections([FrameTime(0, 0.0)], [("mask", f"{tmp_path / 'photo.png'}@0")])


@pytest.mark.parametrize("kind", ["gray", "16 bits", "palette", "colors", "on white"])
def test_all_objects_of_a_label_map_are_the_mask(kind: str, tmp_path: Path) -> None:
    labels = (INSIDE > 0) * np.uint8([1] * 12 + [2] * 4 + [3] * 16)
    colors = np.uint8([[255 * (kind == "on white")] * 3, (0, 0, 90), (255, 0, 0), (0, 128, 0)])
    image = Image.fromarray(
        {"gray": labels, "16 bits": labels * np.uint16(300), "palette": labels}.get(kind, colors[labels])
    )
    if kind == "palette":
        image.putpalette(colors.tobytes())
    image.save(tmp_path / "mask.png")
    (correction,) = parse_corrections([FrameTime(0, 0.0)], [("mask", f"{tmp_path / 'mask.png'}@0")], size=(64, 48))
    np.testing.assert_array_equal(decode_rle(**correction.mask) != 0, INSIDE != 0)
    with pytest.warns(UserWarning, match="32x24 but the video is 64x36; the mask is stretched"):
        parse_corrections([FrameTime(0, 0.0)], [("mask", f"{tmp_path / 'mask.png'}@0")], size=(64, 36))


@pytest.mark.parametrize("orientation", range(1, 9))
@pytest.mark.parametrize("kind", ["L.png", "P.png", "RGBA.png", "L.jpg", "RGBA.webp", "L.tiff"])
def test_a_mask_is_turned_as_a_viewer_shows_it(kind: str, orientation: int, tmp_path: Path) -> None:
    mode, path, exif = kind.partition(".")[0], tmp_path / kind, Image.Exif()
    exif[0x0112] = orientation
    image = Image.fromarray(np.dstack([NOISE, INSIDE]) if mode == "RGBA" else INSIDE).convert(mode)
    image.save(path, exif=exif, lossless=True)
    shown = Image.fromarray(INSIDE)
    shown.info["exif"] = exif.tobytes()
    expected = np.asarray(ImageOps.exif_transpose(shown))
    (correction,) = parse_corrections([FrameTime(0, 0.0)], [("mask", f"{path}@0")], size=expected.shape[::-1])
    np.testing.assert_array_equal(decode_rle(**correction.mask) != 0, expected != 0)
    if mode == "RGBA":
        np.testing.assert_array_equal(read_alpha(path, expected.shape), expected)


def test_an_index_after_the_last_frame_is_refused_with_the_first() -> None:
    with pytest.raises(InputError, match=r"after the last frame, 1, at 0\.04 s; frames count from 0"):
        parse_corrections([FrameTime(0, 0.0), FrameTime(1, 0.04)], [("add", "0.5,0.5@1001")])


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("add@1 add@1 remove@1", ["add add remove@1"]),
        ("remove@1 add@1", ["remove@1", "add@1"]),
        ("add@1 add@0 add@1", ["add@1", "add@0", "add@1"]),
        ("add@1 erase@1 add@1", ["add@1", "brush@1", "add@1"]),
        ("redraw@1 add@1", ["redraw@1", "add@1"]),
        ("remove@1 add@0 box@1 add@1", ["add remove box@1", "add@0"]),  # the points tell what is meant in the box
    ],
)
def test_marks_share_a_correction_only_if_their_order_stays(typed: str, expected: list[str]) -> None:
    values = {"box": "0.1,0.1,0.5,0.5@", "redraw": ""}
    words = [word.split("@") for word in typed.split()]
    marks = [(option, values.get(option, "0.3,0.3@") + frame) for option, frame in words]
    described = []
    for correction in parse_corrections([FrameTime(0, 0.0), FrameTime(1, 0.04)], marks):
        names = ["add"] * len(correction.add) + ["remove"] * len(correction.remove)
        names += [name for name in ("box", "brush", "redraw") if getattr(correction, name)]
        described.append(f"{' '.join(names)}@{correction.frame}")
    assert described == expected


@pytest.mark.parametrize("radius", ["10", "10px", "10,0", "0.05", "5%"])
@pytest.mark.parametrize("path", ["0,0,49,99", "0.005,0.0025,0.495,0.4975"])
def test_a_stroke_is_in_pixels_or_fractions(path: str, radius: str) -> None:
    [correction] = parse_corrections([FrameTime(0, 0.0)], [("erase", f"{path}@0")], radius=radius, size=(100, 200))
    assert correction.brush == (((0.005, 0.0025), (0.495, 0.4975)), 0.05, True)
