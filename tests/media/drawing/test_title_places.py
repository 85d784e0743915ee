"""A title is placed by all frames of a video."""

from pathlib import Path

import cv2
import numpy as np
import pytest
from PIL import Image
from stand_ins.limits import set_limits

from isomer.errors import ArgumentWarning
from isomer.media.convert import convert_masks
from isomer.media.drawing.titles.title import Title
from isomer.media.reading.source import open_frames
from isomer.options.layer_options import LayerOptions

ROWS, COLUMNS = np.mgrid[:90, :160]
IS_WALKER = np.array([(abs(COLUMNS - x) < 16) & (ROWS > 28) for x in (-50, 80, 90, 100, 110, 120, 130, -50)])


@pytest.fixture(autouse=True)
def scene(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Write somebody who enters after the first frame and walks to the right, and work in that folder."""
    monkeypatch.chdir(tmp_path)
    frames = 40 + 10 * np.arange(8)[:, None, None] * IS_WALKER
    for folder, images in {"frames": frames, "masks": 255 * IS_WALKER}.items():
        Path(folder).mkdir()
        for index, image in enumerate(images):
            Image.fromarray(image.astype(np.uint8)).save(f"{folder}/{index:05d}.png")


def convert(*formats: str, **options: object) -> list[np.ndarray]:
    folders = convert_masks("masks", "out", formats=formats, video="frames", **options).outputs
    return [np.array([Image.open(path) for path in sorted(folder.iterdir())], int) for folder in folders]


@pytest.mark.parametrize("max_samples", [256, 3])
def test_every_letter_can_be_read_in_every_frame_and_some_are_behind_the_object(max_samples: int) -> None:
    set_limits(frames_that_place_a_title=max_samples)
    [images] = convert("composites", title="HEH HEH HEH HEH", title_color="red")
    is_red = images[..., 0] - images[..., 1] > 127
    count, letters = cv2.connectedComponents(is_red[-1].view(np.uint8))
    visible = np.array([is_red[:, letters == letter].mean(1) for letter in range(1, count)])
    assert count > 8
    assert 0.55 < visible.min() < 0.95


def test_waiting_for_the_place_changes_no_frame_and_no_other_output() -> None:
    images, masks = convert("composites", "masks", title="HI")
    assert np.array_equal(masks > 0, IS_WALKER)
    assert images[1:-1, -1, :, 0].max(1).tolist() == [50, 60, 70, 80, 90, 100]


def test_the_title_of_a_sticker_is_placed_in_its_window() -> None:
    [images] = convert("cutouts", title="I", title_color="red", sticker=True, outline="0")
    shown = (images[..., 0] - images[..., 1] > 127).sum((1, 2))
    assert len(shown) == len(IS_WALKER)
    assert shown[0] == shown[-1] > 20


def draw(shape: tuple[int, int], **options: object) -> np.ndarray:
    """Return a title on a white wall, gray."""
    colors, alpha = Title(LayerOptions(**options)).render_cutout(np.zeros(shape, np.uint8), in_planes=False)
    return 255 - (255 - colors[0].min(2)) * (alpha / 255)


def test_a_title_keeps_clear_of_the_controls_over_a_vertical_video() -> None:
    rows = np.flatnonzero((draw((640, 360), title="Five things to know before you move", title_color="red") < 9).any(1))
    assert 0.1 * 640 < rows[0] < rows[-1] < 0.8 * 640


def test_white_letters_have_a_dark_rim_on_a_white_wall() -> None:
    image = draw((360, 640), title="I", title_size=40, title_place="center")
    assert image[180, 320] == 255
    assert max(image[180, :320].min(), image[180, 320:].min()) < 60


@pytest.mark.parametrize("place", [None, "left", "bottom-right"])
def test_a_title_that_is_too_large_is_reduced_to_the_frame(place: str | None) -> None:
    with pytest.warns(ArgumentWarning, match="too large for the frame"):
        image = draw((320, 180), title="WONDERFUL", title_size=30, title_place=place, title_color="red")
    columns = np.flatnonzero((image < 9).any(0))
    assert 2 <= columns[0] < 12
    assert 168 < columns[-1] <= 177


def test_a_given_center_stays_but_its_size_is_chosen_to_fit() -> None:
    columns = np.flatnonzero((draw((180, 320), title="HELLO", title_place="0.25,0.5", title_color="red") < 9).any(0))
    assert columns[0] > 0
    assert (columns[0] + columns[-1]) / 2 == pytest.approx(80, abs=2)
    with pytest.warns(ArgumentWarning, match="cuts off"):
        draw((180, 320), title="HELLO", title_place="0.1,0.5", title_size=30)


@pytest.mark.parametrize("name", ["composites", "composite"])
@pytest.mark.parametrize(
    ("top", "bottom", "options", "expected"),
    [
        (240, 60, {}, 0),  # a sky
        (60, 240, {}, 255),
        (240, 240, {"title_color": "white"}, 255),
        (240, 240, {"background": "#000080"}, 255),
        (60, 60, {"background": "#eeeeee"}, 0),
        (60, 60, {"behind": "bright.png"}, 0),
    ],
)
def test_the_default_color_stands_out_from_what_is_behind_the_letters(
    name: str, top: int, bottom: int, options: dict[str, str], expected: int
) -> None:
    for path in Path("frames").iterdir():
        Image.fromarray(np.where(ROWS < 45, top, bottom).astype(np.uint8)).save(path)
    Image.new("L", (160, 90), 240).save("bright.png")
    title = {"title": "HI", "title_size": 50, "title_place": "0.2,0.25", "video": "frames", **options}
    path, cutouts = convert_masks("masks", "out", formats=[name, "cutouts"], **title).outputs
    cutout = np.array(Image.open(min(cutouts.iterdir())))
    is_letter = cv2.erode((cutout.min(2) > 250).view(np.uint8), np.ones((3, 3))) > 0  # which stay white
    assert is_letter.sum() > 100
    assert next(iter(open_frames(path))).image[is_letter].mean() == pytest.approx(expected, abs=20)
