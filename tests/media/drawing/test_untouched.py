"""Outputs leave bars and a user's boxes as they are."""

from dataclasses import replace

import cv2
import numpy as np
import pytest
from barred_frames import (
    HEIGHT,
    LETTERBOX,
    PILLARBOX,
    WIDTH,
    WINDOWBOX,
    add_subtitle,
    scene,
    with_bars,
    with_blurred_bars,
)
from stand_ins.work import forbid_work

from isomer.cli.main import main
from isomer.errors import ArgumentWarning
from isomer.media import OUTPUT_FORMATS, RenderOptions, SegmentedFrame
from isomer.media.convert import convert_masks
from isomer.media.drawing.rendering import render_planes
from isomer.media.images.color import ColorSpace, Image16
from isomer.media.images.decoded import YUVImage
from isomer.media.images.yuv import Coding, to_planes
from isomer.options import VideoOptions

BOX, BOX_TEXT = np.s_[70:94, 30:130], "30,70,100,24"
MASK = np.zeros((HEIGHT, WIDTH), np.float32)
MASK[40:, 66:94] = 1  # it reaches into a lower bar
LOOKS = [
    {"background": "red"},
    {"background": "blur"},
    {"background": "pixelate"},
    {"background": "red", "object_size": 60},
    {"background": "red", "outline": "white:3", "grow": 2, "feather": 2},
    {"background": "red", "shrink": 3},
    {"title": "Hi", "title_size": 30, "title_place": "top"},
]


def segmented(image, picture=None, mask=MASK, in_planes=False):
    deep = Image16(image * np.uint16(256) + np.uint16(77), ColorSpace())
    pixels = YUVImage(to_planes(image), Coding()) if in_planes else image
    return SegmentedFrame(0, pixels, 0.0, "", 0.0, lambda: deep, probability=mask, picture=picture)


def render(name, frame, **options):
    return OUTPUT_FORMATS[name].render(frame, RenderOptions.from_options(VideoOptions(**options)))


def outside(image, *windows):
    is_outside = np.ones(image.shape[:2], bool)
    for window in windows:
        is_outside[window] = False
    return image[is_outside]


@pytest.mark.parametrize("look", LOOKS)
@pytest.mark.parametrize("name", ["composites", "hevc", "cutouts", "cutouts16", "mattes"])
@pytest.mark.parametrize("picture", [WINDOWBOX, np.s_[15:81, 0:WIDTH]])
def test_the_picture_is_drawn_as_if_it_were_the_frame(picture, name, look):
    image = add_subtitle(with_bars(picture, level=3))
    frame = segmented(image, picture)
    drawn = render(name, frame, **look)
    assert np.array_equal(drawn[picture], render(name, segmented(image[picture].copy(), mask=MASK[picture]), **look))
    bars = {"composites": image, "hevc": frame.load_image16().image}.get(name, np.zeros_like(drawn))
    assert np.array_equal(outside(drawn, picture), outside(bars, picture))


@pytest.mark.parametrize("look", LOOKS)
@pytest.mark.parametrize("name", ["composites", "hevc", "cutouts", "cutouts16", "overlay"])
@pytest.mark.parametrize("picture", [None, LETTERBOX])
def test_a_box_stays_as_it_was(picture, name, look):
    frame = segmented(add_subtitle(with_bars(picture or np.s_[:])), picture)
    drawn = render(name, frame, untouched=[BOX_TEXT, (1, 3, 5, 7)], **look)
    original = frame.load_image16().image if drawn.dtype == np.uint16 else frame.image
    for box in BOX, np.s_[3:10, 1:6]:
        assert np.array_equal(drawn[box][..., :3], original[box])
        assert (drawn[box][..., 3:] == np.iinfo(drawn.dtype).max).all()
    if look.get("background") not in ("blur", "pixelate") and "object_size" not in look:
        plain = render(name, frame, **look)
        assert np.array_equal(outside(drawn, BOX, np.s_[3:10, 1:6]), outside(plain, BOX, np.s_[3:10, 1:6]))


@pytest.mark.parametrize("name", ["composites", "hevc", "cutouts", "cutouts16", "mattes"])
@pytest.mark.parametrize("move", [{"object_place": "left"}, {"object_size": 70, "object_place": "0.3,0.4"}])
@pytest.mark.parametrize("picture", [None, LETTERBOX])
@pytest.mark.parametrize(
    "boxes",
    [
        [(50, 56, 70, 10)],
        [(50, 70, 70, 26)],
        [(84, 50, 16, 24)],
        [(50, 50, 70, 8), (50, 58, 70, 8)],
        [(120, 20, 20, 12)],
    ],
    ids=["across", "at the bottom", "tall", "two lines", "beside"],
)
def test_a_box_neither_travels_with_the_object_nor_leaves_a_hole_in_it(boxes, picture, move, name):
    clean = with_bars(picture or np.s_[:])
    clean[MASK > 0] = 200, 150, 120
    clean[80:] *= picture is None
    image, mask = clean.copy(), MASK.copy()
    for x, y, width, height in boxes:  # the networks take what is in the box for a part of the object
        image[y : y + height, x : x + width], mask[y : y + height, x : x + width] = (255, 255, 0), 1
    windows = [np.s_[y : y + height, x : x + width] for x, y, width, height in boxes]
    drawn = render(name, segmented(image, picture, mask), background="blue", untouched=boxes, **move)
    expected = render(name, segmented(clean, picture), background="blue", **move)
    is_wrong = outside(cv2.absdiff(drawn, expected), *windows) > np.iinfo(drawn.dtype).max // 8
    assert is_wrong.mean() < 0.001


@pytest.mark.parametrize("name", ["composites", "hevc"])
@pytest.mark.parametrize("picture", [PILLARBOX, np.s_[15:81, 0:WIDTH]])
def test_a_new_background_spans_blurred_bars_but_no_box(picture, name, tmp_path):
    cv2.imwrite(str(tmp_path / "new.png"), scene(seed=7))
    mask = np.zeros_like(MASK)
    mask[40:70, 66:94] = 1
    frame = segmented(with_blurred_bars(picture), picture, mask)
    for background in "red", tmp_path / "new.png":
        look = {"background": background, "untouched": ["2,2,20,8"]}
        assert np.array_equal(render(name, frame, **look), render(name, frame.replace(picture=None), **look))


def test_blurred_bars_stay_with_the_old_surroundings_and_are_transparent_without_any():
    frame = segmented(with_blurred_bars(PILLARBOX), PILLARBOX)
    drawn = render("composites", frame, background="blur")
    assert np.array_equal(outside(drawn, PILLARBOX), outside(frame.image, PILLARBOX))
    assert not outside(render("composites", frame, background="transparent"), PILLARBOX).any()


def test_a_logo_does_not_glow_out_of_its_box():
    image = np.full((HEIGHT, WIDTH, 3), 60, np.uint8)
    image[4:16, 4:30] = 255
    assert np.array_equal(render("composites", segmented(image), background="blur", untouched=["4,4,26,12"]), image)


@pytest.mark.parametrize("name", ["composite", "cutout", "overlay"])
@pytest.mark.parametrize("picture", [None, WINDOWBOX, np.s_[15:81, 0:WIDTH]])
@pytest.mark.parametrize("level", [2, 30], ids=["black bars", "other bars"])
def test_planes_show_what_rgb_does(level, picture, name):
    image = cv2.GaussianBlur(with_bars(picture or np.s_[:], level=level)[..., [1, 1, 1]].copy(), (3, 3), 0)
    options = RenderOptions.from_options(VideoOptions(background="white", untouched=[BOX_TEXT]))
    frame, renderer = segmented(image, picture, in_planes=True), OUTPUT_FORMATS[name].render
    before = [plane.copy() for plane in frame.decoded.planes]
    drawn, expected = render_planes(renderer, frame, options), renderer(frame, options)
    if isinstance(drawn, list):
        assert all(map(np.array_equal, before, frame.decoded.planes, strict=False))
        drawn = np.dstack([YUVImage(drawn[:3], Coding()).compute(), *drawn[3:]])
    else:
        assert picture[0].start % 2
    assert np.quantile(cv2.absdiff(drawn, expected), 0.97) <= 4


def test_masks_neither_grow_into_bars_nor_shrink_from_them_and_ignore_boxes():
    mask = np.zeros_like(MASK)
    mask[40:80, 66:94] = 1
    frame = segmented(with_bars(LETTERBOX), LETTERBOX, mask)
    for name in "masks", "palette":
        assert not outside(render(name, frame, grow=3), LETTERBOX).any()
        assert not outside(render(name, frame, invert=True), LETTERBOX).any()
        assert render(name, frame, shrink=3)[79, 80]
        assert np.array_equal(render(name, frame, untouched=[BOX_TEXT]) > 0, mask > 0)


@pytest.mark.parametrize("in_planes", [False, True])
@pytest.mark.parametrize("cover", ["pixelate", "red"])
def test_a_cover_wins_over_bars_and_boxes(in_planes, cover):
    frame = segmented(add_subtitle(with_bars(LETTERBOX)), LETTERBOX, in_planes=in_planes)
    plain = RenderOptions.from_options(VideoOptions(background=cover, invert=True))
    renderer = OUTPUT_FORMATS["composite"].render
    drawn = render_planes(renderer, frame, replace(plain, untouched=[BOX]))[0 if in_planes else np.s_[..., 0]]
    expected = render_planes(renderer, frame.replace(picture=None), plain)[0 if in_planes else np.s_[..., 0]]
    assert np.array_equal(drawn, expected)
    assert np.ptp(drawn[84:90, 72:78]) == 0 < np.ptp(frame.image[84:90, 72:78, 0])


def write_video(folder, images, mask=MASK):
    for name, frames in ("clip", images), ("masks", [np.dstack([255 * mask] * 3).astype(np.uint8)] * len(images)):
        (folder / name).mkdir()
        for index, image in enumerate(frames):
            cv2.imwrite(str(folder / name / f"{index:05d}.png"), image[..., ::-1])
    return {"masks": folder / "masks", "video": folder / "clip", "output": folder / "out"}


def read_images(folder):
    return [cv2.imread(str(path))[..., ::-1] for path in sorted(folder.iterdir())]


def test_converted_masks_stay_whole_and_their_composites_keep_the_bars(tmp_path):
    paths = write_video(tmp_path, [with_bars(LETTERBOX)] * 3)
    convert_masks(**paths, formats=["masks", "composites"], background="red")
    assert np.array_equal(read_images(tmp_path / "out" / "clip_masks")[0][..., 0] > 0, MASK > 0)
    assert not outside(read_images(tmp_path / "out" / "clip_composites")[0], LETTERBOX).any()
    convert_masks(**paths | {"output": tmp_path / "all"}, formats=["composites"], background="red", bars=False)
    assert read_images(tmp_path / "all")[0][0, 0].tolist() == [255, 0, 0]


def test_a_title_is_whole_within_the_bars_of_each_shot(tmp_path):
    pictures = [LETTERBOX] * 3 + [PILLARBOX] * 3
    paths = write_video(tmp_path, [with_bars(picture) for picture in pictures], 0 * MASK)
    with pytest.warns(UserWarning, match="no object found"):
        convert_masks(**paths, formats=["composites"], title="HI THERE", title_color="red")
    sizes = []
    for image, picture in zip(read_images(tmp_path / "out"), pictures, strict=True):
        assert not outside(image, picture).any()
        x, y, width, height = cv2.boundingRect((image[picture][..., 0] > 200).view(np.uint8))
        assert 0 < x < x + width < image[picture].shape[1]
        assert 0 < y < y + height < image[picture].shape[0]
        sizes.append(width)
    assert min(sizes) > 20


@pytest.mark.parametrize("move", [{}, {"object_size": 40, "background": "blue"}])
def test_a_title_avoids_a_box(move, tmp_path):
    paths = write_video(tmp_path, [scene()] * 2) | move
    convert_masks(**paths, formats=["composites"], title="HI", title_color="red", title_size=25)
    is_title = read_images(tmp_path / "out")[0][..., 0] > 200
    box = ",".join(map(str, cv2.boundingRect(is_title.view(np.uint8))))
    convert_masks(**paths, formats=["composites"], title="HI", title_color="red", title_size=25, untouched=[box])
    assert (read_images(tmp_path / "out")[0][..., 0] > 200).sum() > 0.7 * is_title.sum()


def test_a_sticker_has_nothing_of_the_bars(tmp_path):
    paths = write_video(tmp_path, [with_bars(LETTERBOX)] * 3)
    convert_masks(**paths, formats=["cutouts"], sticker=True, outline="0")
    alpha = cv2.imread(str(tmp_path / "out" / "00000.png"), cv2.IMREAD_UNCHANGED)[..., 3]
    assert cv2.boundingRect((alpha > 127).view(np.uint8))[2:] == (28, 40)


def test_the_flag_may_be_repeated(tmp_path):
    paths = write_video(tmp_path, [scene()] * 2, 0 * MASK + np.eye(HEIGHT, WIDTH, 60))
    command = ["convert", "--untouched", "0,0,8,8", str(paths["masks"]), "--untouched", BOX_TEXT, "-q"]
    assert main([*command, "--video", str(paths["video"]), "--format", "composites", "-o", str(paths["output"])]) == 0
    [image, _] = read_images(paths["output"])
    assert all(np.array_equal(image[box], scene()[box]) for box in (BOX, np.s_[:8, :8]))
    assert image[20, 4].tolist() == [0, 255, 0]


@pytest.mark.parametrize(
    ("box", "problem"),
    [
        ("0,90,160,7", "must be inside the frame, which has 160x96 pixels"),
        ("400,0,10,10", "must be inside the frame, which has 160x96 pixels"),
        ("0,0,0,5", "must be X,Y,W,H"),
        ("top", "must be X,Y,W,H"),
    ],
)
def test_a_bad_box_gets_one_line_before_any_work(box, problem, tmp_path, capsys, color_network):
    paths = write_video(tmp_path, [scene()] * 2)
    forbid_work("segmenting")
    assert main([str(paths["video"]), "--untouched", box, "--background", "blur", "-o", str(tmp_path / "a.mp4")]) == 2
    [line] = capsys.readouterr().err.splitlines()
    assert f"--untouched {box}: {problem}" in line
    assert not (tmp_path / "a.mp4").exists()


def test_a_box_that_no_output_shows_gets_a_warning(tmp_path):
    with pytest.warns(ArgumentWarning, match="untouched: has no effect on masks"):
        convert_masks(**write_video(tmp_path, [scene()] * 2), formats=["masks"], untouched=[BOX_TEXT])
