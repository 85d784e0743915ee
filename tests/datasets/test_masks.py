"""Values of mask files as datasets and tools write them."""

from pathlib import Path

import cv2
import numpy as np
import pytest
from numpy.typing import NDArray
from palettes import write_palette
from PIL import Image

from isomer.datasets.masks import RECOGNIZE, MaskReader, MaskValues, read_image_mask
from isomer.errors import InputError
from isomer.media.images.files import DAVIS_PALETTE, write_image

H, W = 40, 64


def regions() -> NDArray[np.uint8]:
    """Object IDs 1 and 2, and a border of 255 around object 1."""
    labels = np.zeros((H, W), np.uint8)
    labels[8:24, 8:24] = 255
    labels[10:22, 10:22] = 1
    labels[28:36, 40:60] = 2
    return labels


EXPECTED = np.where(regions() == 255, 128, np.where(regions() > 0, 255, 0))
WITHOUT_UNKNOWN = np.where(EXPECTED == 128, 0, EXPECTED)


def trimap(*paths: Path, values: MaskValues = RECOGNIZE) -> NDArray[np.uint8]:
    return MaskReader({path.stem: [path] for path in paths}, values).read_trimap(paths[0].stem)


def test_palette_index_255_is_unknown_beside_objects(tmp_path: Path) -> None:
    write_palette(tmp_path / "a.png", regions())
    np.testing.assert_array_equal(trimap(tmp_path / "a.png"), EXPECTED)
    write_palette(tmp_path / "b.png", np.where(regions() > 0, 255, 0).astype(np.uint8))
    np.testing.assert_array_equal(trimap(tmp_path / "b.png"), np.where(regions() > 0, 255, 0))


def test_black_is_the_background_wherever_a_palette_has_it(tmp_path: Path) -> None:
    palette = np.full((256, 3), 200, np.uint8)
    palette[3] = 0
    write_palette(tmp_path / "a.png", np.where(regions() == 1, 0, 3).astype(np.uint8), palette)
    np.testing.assert_array_equal(trimap(tmp_path / "a.png"), np.where(regions() == 1, 255, 0))


def test_gray_levels_are_read_as_object_ids(tmp_path: Path) -> None:
    write_image(tmp_path / "a.png", regions())
    np.testing.assert_array_equal(trimap(tmp_path / "a.png"), EXPECTED)
    write_image(tmp_path / "b.png", (regions() == 1).astype(np.uint8))
    np.testing.assert_array_equal(trimap(tmp_path / "b.png"), np.where(regions() == 1, 255, 0))


@pytest.mark.parametrize("object_id", [1, 7, 12])
def test_voc_colors_saved_as_gray_are_read_as_objects(object_id: int, tmp_path: Path) -> None:
    """Class 7 becomes 128, which is no unknown pixel then."""
    labels = np.where(regions() == 1, object_id, 0)
    Image.fromarray(DAVIS_PALETTE[labels]).convert("L").save(tmp_path / "a.png")
    np.testing.assert_array_equal(trimap(tmp_path / "a.png"), np.where(regions() == 1, 255, 0))


def test_128_is_unknown_beside_255(tmp_path: Path) -> None:
    write_image(tmp_path / "a.png", EXPECTED.astype(np.uint8))
    mask = MaskReader({"a": [tmp_path / "a.png"]}).read("a")
    np.testing.assert_array_equal(mask.levels, WITHOUT_UNKNOWN)
    np.testing.assert_array_equal(mask.unknown, EXPECTED == 128)


@pytest.mark.parametrize("suffix", [".ppm", ".png"])
def test_colored_objects_are_found_on_white_and_on_black(suffix: str, tmp_path: Path) -> None:
    colors = np.array([(255, 255, 255), (255, 0, 0), (0, 0, 255)], np.uint8)
    labels = np.where(regions() == 255, 0, regions())
    Image.fromarray(colors[labels]).save(tmp_path / f"a{suffix}")
    np.testing.assert_array_equal(trimap(tmp_path / f"a{suffix}"), WITHOUT_UNKNOWN)
    colors[0] = 0
    Image.fromarray(colors[labels]).save(tmp_path / f"b{suffix}")
    np.testing.assert_array_equal(trimap(tmp_path / f"b{suffix}"), WITHOUT_UNKNOWN)


def test_black_objects_on_white_need_an_explicit_background(tmp_path: Path) -> None:
    paths = [tmp_path / f"{index}.png" for index in range(3)]
    for path in paths:
        write_image(path, (255 - WITHOUT_UNKNOWN).astype(np.uint8))
    with pytest.raises(InputError, match="use background=255 if so, or else background=0"):
        trimap(*paths)
    np.testing.assert_array_equal(trimap(*paths, values=MaskValues((255,))), WITHOUT_UNKNOWN)
    np.testing.assert_array_equal(trimap(*paths, values=MaskValues((0,))), 255 - WITHOUT_UNKNOWN)


def test_jpeg_leaves_no_ringing(tmp_path: Path) -> None:
    mask = WITHOUT_UNKNOWN.astype(np.uint8)
    cv2.imwrite(str(tmp_path / "a.jpg"), mask, [cv2.IMWRITE_JPEG_QUALITY, 60])
    assert len(np.unique(cv2.imread(str(tmp_path / "a.jpg"), 0))) > 10
    np.testing.assert_array_equal(trimap(tmp_path / "a.jpg"), mask)
    cv2.imwrite(str(tmp_path / "b.jpg"), mask // 255 * 60)
    with pytest.raises(InputError, match="save the masks as PNG"):
        trimap(tmp_path / "b.jpg")


@pytest.mark.parametrize("mode", ["RGBA", "LA"])
def test_varying_alpha_is_read_as_the_mask(mode: str, tmp_path: Path) -> None:
    mask = WITHOUT_UNKNOWN.astype(np.uint8)
    white = np.full_like(mask, 255)
    Image.merge(mode, [Image.fromarray(channel) for channel in (*[white] * (len(mode) - 1), mask)]).save(
        tmp_path / "a.png"
    )
    np.testing.assert_array_equal(trimap(tmp_path / "a.png"), mask)


def test_explicit_mask_values_override_the_detection(tmp_path: Path) -> None:
    write_image(tmp_path / "a.png", np.array([[0, 50, 85, 170, 255]], np.uint8))
    assert trimap(tmp_path / "a.png", values=MaskValues((0, 50), (85, 170))).tolist() == [[0, 0, 128, 128, 255]]
    assert trimap(tmp_path / "a.png", values=MaskValues(unknown=(170,))).tolist() == [[0, 255, 255, 128, 255]]


def test_files_of_a_frame_are_joined(tmp_path: Path) -> None:
    for name, value in (("a", 1), ("b", 2)):
        write_image(tmp_path / f"{name}.png", np.where(regions() == value, 255, 0).astype(np.uint8))
    reader = MaskReader({"frame": [tmp_path / "a.png", tmp_path / "b.png"]})
    np.testing.assert_array_equal(reader.read_trimap("frame"), WITHOUT_UNKNOWN)
    write_image(tmp_path / "b.png", np.zeros((H, W - 1), np.uint8))
    with pytest.raises(InputError, match=r"b\.png: differs in size from .*a\.png"):
        reader.read("frame")


def test_soft_edges_are_kept_in_sequences_and_thresholded_in_single_images(tmp_path: Path) -> None:
    soft = cv2.GaussianBlur(WITHOUT_UNKNOWN.astype(np.uint8), (5, 5), 0)
    write_image(tmp_path / "a.png", soft)
    reader = MaskReader({"a": [tmp_path / "a.png"]})
    np.testing.assert_array_equal(reader.read("a").levels, soft)
    assert reader.unclear_count == 1
    np.testing.assert_array_equal(read_image_mask(tmp_path / "a.png"), np.where(soft > 127, 255, 0))
