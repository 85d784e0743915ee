"""`convert`, `correct` and `evaluate` find the same objects in a mask, however a program has saved it."""

import warnings
from collections.abc import Callable
from pathlib import Path

import cv2
import numpy as np
import pytest
from numpy.typing import NDArray
from PIL import Image

from isomer.datasets.masks import MaskReader
from isomer.errors import InputError
from isomer.media.annotations.painted_mask import read_painted_mask
from isomer.media.annotations.source import open_masks
from isomer.media.images.files import DAVIS_PALETTE, MAX_PIXELS

LABELS = np.zeros((72, 96), np.uint8)
LABELS[20:72, 10:40], LABELS[10:40, 55:85] = 1, 2
OBJECTS = LABELS > 0
RIM = (cv2.dilate(LABELS, np.ones((5, 5))) > 0) & ~OBJECTS
SPOT = np.zeros_like(OBJECTS)
SPOT[50:65, 55:80] = True
BLACK, WHITE, RED, BLUE = (0, 0, 0), (255, 255, 255), (237, 28, 36), (63, 72, 204)

pytestmark = pytest.mark.filterwarnings("ignore:.*read as")


def paint(*values: object, dtype: type = np.uint8) -> NDArray[np.uint8]:
    """Return an image with a value or color for the background and for each object."""
    return np.array(values, dtype)[LABELS]


def with_alpha(image: NDArray[np.uint8], alpha: NDArray[np.generic]) -> Image.Image:
    layer = Image.fromarray(image).convert("RGBA")
    layer.putalpha(Image.fromarray(alpha * np.uint8(255) if alpha.dtype == bool else alpha))
    return layer


def erased(image: NDArray[np.uint8]) -> Image.Image:
    """Return a mask in which an eraser has taken a wrong spot. Its color stays under the transparent pixels."""
    image = image.copy()
    image[SPOT] = image[30, 20]
    return with_alpha(image, ~SPOT)


def indexed(indices: NDArray[np.uint8], colors: object) -> Image.Image:
    image = Image.fromarray(indices)
    image.putpalette(np.array(colors, np.uint8).tobytes())
    return image


def soften(image: NDArray[np.uint8]) -> NDArray[np.uint8]:
    return cv2.GaussianBlur(image, (0, 0), 0.7)


def find_masks(folder: Path) -> dict[str, NDArray[np.bool_]]:
    """Return the mask of the first image of a folder, by the command that reads it."""
    files = sorted(folder.iterdir())
    return {
        "convert": next(iter(open_masks(folder))).mask(),
        "correct": read_painted_mask(files[0], MAX_PIXELS).labels > 0,
        "evaluate": MaskReader({file.stem: [file] for file in files}).read(files[0].stem).levels > 0,
    }


PHOTOGRAPH = np.random.default_rng(0).integers(0, 256, (*LABELS.shape, 3), np.uint8)
IN_A_BLACK_SUIT = PHOTOGRAPH * (np.arange(72) < 35)[:, None, None].astype(np.uint8)
SAVED: dict[str, Callable[[], Image.Image]] = {
    "IDs 1, 2 and void": lambda: Image.fromarray(np.where(RIM, np.uint8(255), LABELS)),
    "IDs with a gap": lambda: Image.fromarray(paint(0, 1, 3)),
    "IDs spread over the grays": lambda: Image.fromarray(paint(0, 85, 170)),
    "IDs 1 and 255": lambda: Image.fromarray(paint(0, 255, 1)),
    "IDs as RGB": lambda: Image.fromarray(LABELS).convert("RGB"),
    "IDs in the red channel": lambda: Image.fromarray(paint(BLACK, (1, 0, 0), (2, 0, 0))),
    "DAVIS as gray": lambda: indexed(LABELS, DAVIS_PALETTE).convert("L"),
    "trimap": lambda: Image.fromarray(np.where(RIM, np.uint8(128), paint(0, 255, 255))),
    "palette with void": lambda: indexed(np.where(RIM, np.uint8(255), LABELS), DAVIS_PALETTE),
    "palette with black last": lambda: indexed(paint(2, 0, 1), [RED, BLUE, BLACK]),
    "palette with white first": lambda: indexed(paint(1, 0, 0), [WHITE, BLACK]),
    "erased, white on black": lambda: erased(paint(0, 255, 255)),
    "erased, gray with alpha": lambda: erased(paint(0, 255, 255)).convert("LA"),
    "erased, then quantized": lambda: erased(paint(0, 255, 255)).quantize(),
    "erased, one color on black": lambda: erased(paint(BLACK, BLUE, BLUE)),
    "erased, colors on black": lambda: erased(paint(BLACK, RED, BLUE)),
    "erased, colors on white": lambda: erased(paint(WHITE, RED, BLUE)),
    "erased, IDs": lambda: erased(LABELS),
    "white layer, mended in black": lambda: with_alpha(paint(0, 255, 255), OBJECTS | SPOT),
    "black layer": lambda: with_alpha(paint(0, 0, 0), OBJECTS),
    "translucent colors": lambda: with_alpha(paint(WHITE, RED, BLUE), paint(0, 100, 100)),
    "cutout": lambda: with_alpha(PHOTOGRAPH, OBJECTS),
    "cutout in a black suit": lambda: with_alpha(IN_A_BLACK_SUIT, OBJECTS),
}


@pytest.mark.parametrize("kind", SAVED)
def test_all_commands_find_the_same_objects(kind: str, tmp_path: Path) -> None:
    SAVED[kind]().save(tmp_path / "0.png")
    for command, mask in find_masks(tmp_path).items():
        np.testing.assert_array_equal(mask, OBJECTS, command)


@pytest.mark.parametrize("colors", [(0, 255, 255), (BLACK, RED, BLUE)], ids=["white", "colors"])
def test_a_mask_with_soft_edges_may_be_erased_too(colors: tuple[object, ...], tmp_path: Path) -> None:
    with_alpha(soften(paint(*colors)), soften(~SPOT * np.uint8(255))).save(tmp_path / "0.png")
    for command, mask in find_masks(tmp_path).items():
        assert mask[OBJECTS].mean() > 0.97, command
        assert not mask[~OBJECTS & ~RIM].any(), command


@pytest.mark.parametrize("others", ["opaque", "cutouts"])
@pytest.mark.parametrize("mended", ["erased", "opaque", "all erased"])
def test_one_mended_frame_does_not_change_the_others(others: str, mended: str, tmp_path: Path) -> None:
    opaque = Image.fromarray(paint(BLACK, WHITE, WHITE))
    images = {"opaque": opaque, "cutouts": with_alpha(PHOTOGRAPH, OBJECTS), "erased": erased(paint(0, 255, 255))}
    images["all erased"] = with_alpha(paint(0, 255, 255), ~OBJECTS)
    for index, kind in enumerate([others, mended, others]):
        images[kind].save(tmp_path / f"{index}.png")
    expected = [OBJECTS, OBJECTS & (mended != "all erased"), OBJECTS]
    np.testing.assert_array_equal([frame.mask() for frame in open_masks(tmp_path)], expected)


@pytest.mark.parametrize(
    ("image", "ids"),
    [
        (Image.fromarray(np.where(SPOT, np.uint8(255), LABELS)), (1, 2, 255)),
        (Image.fromarray(paint(0, 7, 3)), (7, 3, 0)),
        (indexed(LABELS, DAVIS_PALETTE).convert("L"), (1, 2, 0)),
        (indexed(LABELS, DAVIS_PALETTE[[0, 5, 2]]), (5, 2, 0)),  # unused entries were dropped
        (indexed(paint(2, 1, 0), DAVIS_PALETTE[[2, 1, 0]]), (1, 2, 0)),
        (erased(DAVIS_PALETTE[paint(0, 4, 2)]), (4, 2, 0)),
    ],
)
def test_objects_keep_their_ids(image: Image.Image, ids: tuple[int, int, int], tmp_path: Path) -> None:
    image.save(tmp_path / "0.png")
    expected = np.where(SPOT, ids[2], paint(0, *ids[:2]))
    np.testing.assert_array_equal(next(iter(open_masks(tmp_path))).labels, expected)
    painted = read_painted_mask(tmp_path / "0.png", MAX_PIXELS)
    np.testing.assert_array_equal(painted.labels, expected)
    assert painted.states_ids


@pytest.mark.parametrize("steps", [256, 8])
@pytest.mark.parametrize("mode", ["L", "RGB"])
def test_probabilities_are_no_objects(mode: str, steps: int, tmp_path: Path) -> None:
    levels = cv2.GaussianBlur(paint(0, 255, 255), (0, 0), 5) // (256 // steps) * (256 // steps)
    Image.fromarray(levels).convert(mode).save(tmp_path / "0.png")
    with warnings.catch_warnings(action="error"):
        (frame,) = open_masks(tmp_path)
    assert frame.labels is None
    np.testing.assert_allclose(frame.probability, levels / 255, atol=1e-6)


def test_a_matte_that_was_shrunk_to_a_palette_stays_soft(tmp_path: Path) -> None:
    levels = cv2.GaussianBlur(paint(0, 255, 255), (0, 0), 5)
    indexed(255 - levels, np.arange(255, -1, -1).repeat(3)).save(tmp_path / "0.png")
    np.testing.assert_allclose(next(iter(open_masks(tmp_path))).probability, levels / 255, atol=1e-6)


def test_scores_take_grays_as_they_are_unless_datasets_have_a_convention(tmp_path: Path) -> None:
    """The measures of saliency count levels above 128, whatever `convert` makes of the others."""
    Image.fromarray(paint(0, 85, 255)).save(tmp_path / "0.png")
    np.testing.assert_array_equal(MaskReader({"0": [tmp_path / "0.png"]}).read("0").levels, paint(0, 85, 255))


@pytest.mark.parametrize(
    ("image", "cause"),
    [
        (with_alpha(paint(0, 0, 0), ~OBJECTS), "black with a transparent hole"),
        (Image.fromarray(np.where(LABELS == 2, np.uint8(0), np.uint8(255))), "covers the border"),
    ],
)
def test_an_ambiguous_correction_is_refused(image: Image.Image, cause: str, tmp_path: Path) -> None:
    image.save(tmp_path / "0.png")
    with pytest.raises(InputError, match=cause):
        read_painted_mask(tmp_path / "0.png", MAX_PIXELS)


@pytest.mark.parametrize(
    ("image", "guess"),
    [
        (SAVED["trimap"](), "gray value 128 lines the objects"),
        (SAVED["white layer, mended in black"](), "black on a transparent background is read as background"),
        (Image.fromarray(paint(0, 255, 16)), "gray value 16 is read as background"),
        (Image.fromarray(np.where(LABELS == 2, np.uint8(0), np.uint8(255))), "the objects cover the border"),
    ],
)
def test_a_guess_is_named(image: Image.Image, guess: str, tmp_path: Path) -> None:
    image.save(tmp_path / "0.png")
    with pytest.warns(UserWarning, match=guess):
        list(open_masks(tmp_path))


@pytest.mark.parametrize("has_palette", [False, True])
def test_a_posterized_cutout_is_one_mask(has_palette: bool, tmp_path: Path) -> None:
    patches = np.random.default_rng(0).integers(1, 5, (18, 24), np.uint8).repeat(4, 0).repeat(4, 1)
    image = indexed(patches * OBJECTS, [WHITE, BLACK, RED, BLUE, (200, 170, 140)])
    image.info["transparency"] = 0
    (image if has_palette else image.convert("RGBA")).save(tmp_path / "0.png")
    for command, mask in find_masks(tmp_path).items():
        np.testing.assert_array_equal(mask, OBJECTS, command)
    assert read_painted_mask(tmp_path / "0.png", MAX_PIXELS).labels.max() == 1


def test_paint_behind_a_fence_stays_an_object(tmp_path: Path) -> None:
    labels = np.where(OBJECTS & (np.indices(LABELS.shape) % 8 < 3).any(axis=0), np.uint8(3), LABELS)
    with_alpha(DAVIS_PALETTE[labels], OBJECTS).save(tmp_path / "0.png")
    np.testing.assert_array_equal(read_painted_mask(tmp_path / "0.png", MAX_PIXELS).labels, labels)


def test_flat_colors_are_no_objects_if_the_frame_has_them(tmp_path: Path) -> None:
    cartoon = paint(WHITE, RED, BLACK)
    with_alpha(cartoon & 0xE0, OBJECTS).save(tmp_path / "0.png")
    np.testing.assert_array_equal(read_painted_mask(tmp_path / "0.png", MAX_PIXELS, cartoon).labels, OBJECTS)
    with_alpha(paint(WHITE, BLUE, RED), OBJECTS).save(tmp_path / "0.png")
    assert read_painted_mask(tmp_path / "0.png", MAX_PIXELS, cartoon).labels.max() == 2


def test_an_erased_mask_is_no_cutout_of_a_dark_frame(tmp_path: Path) -> None:
    night = paint(BLACK, WHITE, WHITE)
    erased(night).save(tmp_path / "0.png")
    np.testing.assert_array_equal(read_painted_mask(tmp_path / "0.png", MAX_PIXELS, night).labels, OBJECTS)
