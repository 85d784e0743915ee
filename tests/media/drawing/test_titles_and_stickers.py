"""Typed titles, moved layers and stickers."""

from fractions import Fraction
from pathlib import Path

import av
import cv2
import numpy as np
import pytest
from PIL import Image, ImageDraw, ImageFont, ImageSequence

from isomer.cli.main import main
from isomer.masks import iou
from isomer.media import open_frames
from isomer.media.convert import convert_masks
from isomer.media.drawing.layers import draw_outline
from isomer.media.drawing.titles.title import Title
from isomer.media.writing.fonts import DEFAULT_FONT
from isomer.options.colors import parse_outline
from isomer.options.layer_options import LayerOptions

HEIGHT, WIDTH = 120, 200
ROWS, COLUMNS = np.mgrid[:HEIGHT, :WIDTH]
IS_BALL = np.array([np.hypot(COLUMNS - 50 - 10 * index, ROWS - 80) < 20 for index in range(4)])
NOTHING = np.zeros((360, 640), np.uint8)


@pytest.fixture(autouse=True)
def scene(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Write a red ball that rolls before a dark gray wall, and its masks, and work in their folder."""
    monkeypatch.chdir(tmp_path)
    for folder, images in {"frames": np.where(IS_BALL[..., None], (220, 0, 0), 40), "masks": 255 * IS_BALL}.items():
        Path(folder).mkdir()
        for index, image in enumerate(images):
            Image.fromarray(image.astype(np.uint8)).save(f"{folder}/{index:05d}.png")


def convert(name: str, **options: object) -> np.ndarray:
    [folder] = convert_masks("masks", "out", formats=[name], video="frames", **options).outputs
    return np.array([Image.open(path) for path in sorted(folder.iterdir())], int)


def find_box(mask: np.ndarray) -> tuple[int, ...]:
    return tuple(cv2.boundingRect(mask.view(np.uint8)))


def draw_letters(alpha: np.ndarray, aspect: Fraction = Fraction(1), **options: object) -> np.ndarray:
    layer = Title(LayerOptions(**options), aspect).render_cutout(alpha, in_planes=False)
    return (layer.colors[0].min(2) > 127) & (layer.alpha > 127)


@pytest.mark.parametrize("text", ["MY KITCHEN", "Größe 100%", "Привет", "upload:{0}"])
def test_a_title_has_the_letters_that_pillow_draws(text: str) -> None:
    letters = draw_letters(NOTHING, title=text, title_size=20, title_place="0.5,0.25")
    image = Image.new("L", (900, 200))
    ImageDraw.Draw(image).text((20, 20), text, 255, ImageFont.truetype(DEFAULT_FONT, 72))
    expected = np.array(image) > 127
    (x, y, width, height), (left, top, *sides) = find_box(letters), find_box(expected)
    assert [width, height] == pytest.approx(sides, abs=1)
    assert (x + width / 2, y + height / 2) == pytest.approx((320, 90), abs=4)
    assert iou(letters[y : y + height, x : x + width], expected[top : top + height, left : left + width]) > 0.85


@pytest.mark.parametrize("shape", [(360, 640), (640, 360), (90, 1000)])
@pytest.mark.parametrize("text", ["HI", "MY KITCHEN", "two\nlines", "A rather long title about a day in the yard"])
def test_a_title_is_large_and_inside_the_frame(shape: tuple[int, int], text: str) -> None:
    left, top, width, height = find_box(draw_letters(np.zeros(shape, np.uint8), title=text))
    assert min(left, top, shape[1] - left - width, shape[0] - top - height) > 0
    assert width > 0.7 * shape[1] or height > 0.25 * shape[0]


def test_a_title_keeps_out_of_the_way_of_the_object_and_of_wide_pixels() -> None:
    alpha = NOTHING.copy()
    alpha[:230, 200:440] = 255
    letters = draw_letters(alpha, title="MY KITCHEN")
    assert (alpha[letters] > 0).mean() < 0.15 < find_box(letters)[2] / 640
    square, wide = (find_box(draw_letters(NOTHING, Fraction(n), title="O", title_size=40))[2:] for n in (1, 2))
    assert (2 * wide[0], wide[1]) == pytest.approx(square, abs=2)


def test_a_title_lies_between_the_object_and_its_own_surroundings() -> None:
    images = convert("composites", title="WWW", title_color="blue", title_size=45, title_place="0.46,0.65")
    assert (images[IS_BALL] == (220, 0, 0)).all()
    assert (images[0, ROWS < 25] == 40).all()
    assert 0.05 < (images[..., 2] > 200).mean() < 0.5


@pytest.mark.parametrize(
    ("options", "box"),
    [
        ({"object_size": 50}, (65, 90, 20, 20)),  # it stays on the ground
        ({"object_size": 50, "object_place": "top-right"}, (115, 30, 20, 20)),
        ({"object_place": "0.75,0.25"}, (80, 30, 40, 40)),
        ({"object_place": "left"}, (10, 61, 39, 39)),  # without a size, the object itself is aligned
        ({"object_place": "top-right", "object_size": 100}, (151, 6, 39, 39)),
        ({"object_place": "center"}, (80, 40, 39, 39)),
        ({"object_size": 200, "object_place": "bottom-left"}, (61, 1, 79, 79)),
    ],
)
def test_the_object_is_moved_and_scaled_alike_in_all_outputs(options: dict, box: tuple[int, ...]) -> None:
    assert find_box(convert("composites", background="blue", **options)[0, ..., 0] > 110) == pytest.approx(box, abs=1)
    alpha = convert("cutouts", **options)[0, ..., 3]
    assert find_box(alpha > 127) == pytest.approx(box, abs=1)
    assert np.array_equal(convert("mattes", **options)[0], alpha)


def test_an_aligned_object_keeps_its_motion_but_stays_in_the_frame() -> None:
    boxes = [find_box(alpha > 127) for alpha in convert("mattes", object_place="right")]
    assert [(x, width) for x, _, width, _ in boxes] == [(151, 39), (161, 39), (161, 39), (161, 39)]


def test_a_place_that_moves_nothing_is_reported() -> None:
    for path in Path("masks").iterdir():
        Image.fromarray(np.uint8(255) * (ROWS > 60)).save(path)
    with pytest.warns(UserWarning, match="object_place: the object is there already, or fills the frame"):
        convert("mattes", object_place="left")


@pytest.mark.parametrize(
    ("words", "name", "codec"),
    [
        ("", "frames_overlay.mp4", "h264"),
        ("--background blue", "frames_composite.mp4", "h264"),
        ("--outline 3", "frames_cutout.webm", "vp9"),
        ("--background blue -o out.mov", "out.mov", "h264"),
        ("--title A -o out.mp4", "out.mp4", "h264"),
        ("--title A -o out.mov", "out.mov", "prores"),
        ("--outline 3 -o out.gif", "out.gif", "gif"),
    ],
)
def test_layers_choose_the_format_of_a_conversion(words: str, name: str, codec: str) -> None:
    assert main(["convert", "masks", "--video", "frames", *words.split()]) == 0
    with av.open(name) as video:
        assert video.streams.video[0].cctx.name == codec


def test_a_picture_behind_is_moved_and_scaled() -> None:
    Image.new("RGB", (40, 10), "blue").save("logo.png")
    image = convert("composites", behind="logo.png", behind_size=30, behind_place="top-right")[0]
    assert find_box(image[..., 2] > 200) == (140, 0, 60, 15)


@pytest.mark.parametrize(
    ("options", "rim", "scale"), [({"outline": "4", "sticker": True}, 4, 1), ({"sticker_side": 512}, 10, 6.9)]
)
def test_a_sticker_has_one_window_for_all_frames_with_room_for_its_rim(options: dict, rim: int, scale: float) -> None:
    images = convert("cutouts", **options)
    is_red, is_opaque = (images[..., 1] < 127) & (images[..., 3] > 127), images[..., 3] > 127
    assert images.shape[2] == options.get("sticker_side", 82)
    balls, wholes = (np.array([find_box(mask) for mask in masks]) for masks in (is_red, is_opaque))
    assert np.diff(balls[:, 0]) == pytest.approx([10 * scale] * 3, abs=1.5)
    assert wholes[:, 2:] - balls[:, 2:] == pytest.approx(np.full((4, 2), 2 * rim), abs=2)
    x, y, width, height = find_box(is_opaque.any(0))
    assert 1 <= min(x, y) <= max(x, y, images.shape[2] - x - width, images.shape[1] - y - height) <= rim


def test_a_sticker_is_an_animated_webp_unless_its_name_says_otherwise() -> None:
    for name in "sticker.webp", "sticker.webm":
        assert (
            main(["convert", "masks", "--video", "frames", "--sticker-side", "128", "--outline", "0", "-o", name]) == 0
        )
    with Image.open("sticker.webp") as sticker:
        images = [np.array(image.convert("RGBA")) for image in ImageSequence.Iterator(sticker)]
    assert (len(images), images[0].shape[1::-1]) == (4, open_frames("sticker.webm").size)
    assert images[0].shape[1] == 128
    assert (images[0][images[0][..., 3] > 250][:, 1] < 100).all()  # it has no white rim


@pytest.mark.parametrize("aspect", [1, 2, 0.75])
def test_a_rim_is_round_and_equally_wide_on_the_screen(aspect: float) -> None:
    rows, columns = np.mgrid[-100:100, -140:140]
    distance = np.hypot(aspect * columns, rows)
    rim = draw_outline(np.uint8(255) * (distance < 50), parse_outline("30"), False, aspect).alpha
    assert (rim[distance < 78.5] == 255).all()
    assert not rim[distance > 81].any()


def test_a_wide_rim_stays_round_near_the_edge_of_a_sticker() -> None:
    distance = np.hypot(*np.mgrid[-165:165, -165:165])
    rim = draw_outline(np.uint8(255) * (distance < 100), parse_outline("60"), False).alpha
    assert (rim[distance < 157] == 255).all()
    assert not rim[distance > 161].any()


@pytest.mark.parametrize(
    ("words", "problem"),
    [
        ("--title A\U0010fffd", "--title: no installed font has U+10FFFD; install"),
        ("--title A --title-font masks/00000.png", "not a font that can be read"),
        ("--title A --title-place middle-left", "must be top, bottom-left"),
        ("--title A --title-place nan,0", "must be fractions of the frame"),
        ("--title-size 20", "has no effect alone; add --title"),
        ("--title A --format masks", "--title: no chosen format shows it"),
        ("--object-size 50 --background blur", "--object-size: needs a new background"),
        ("--sticker --object-size 50", "a sticker is cropped to its object"),
        ("--sticker --format cutouts coco", "only cutouts and composites can be cropped"),
        ("--sticker-side 64 --outline 40", "is too wide for a sticker of 64 pixels"),
        ("--outline 300", "its width must be 1 to 200 pixels"),
        ("--rim 3", "did you mean --outline?"),
        ("--text A", "did you mean --title?"),
    ],
)
def test_bad_layers_are_refused_in_one_line(words: str, problem: str, capsys: pytest.CaptureFixture[str]) -> None:
    formats = [] if "--format" in words else ["--format", "composites"]  # repeated formats add up
    try:
        code = main(["convert", "masks", "--video", "frames", "-o", "out", *formats, *words.split()])
    except SystemExit as error:
        code = error.code
    (line,) = capsys.readouterr().err.splitlines()
    assert (code, problem in line) == (2, True), line
    assert not Path("out").exists()
