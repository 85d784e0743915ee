"""Frames that stay in their planes give what they give as RGB."""

import pickle
from dataclasses import replace
from pathlib import Path

import av
import cv2
import numpy as np
import pytest
from drawn_objects import ColorBackend
from stand_ins.work import forbid_work

from isomer import Segmenter, segment_video
from isomer.media import OUTPUT_FORMATS, Frame, RenderOptions, SegmentedFrame, open_frames, open_output
from isomer.media.drawing.background import open_background
from isomer.media.drawing.rendering import render_planes
from isomer.media.images.color import RGBConverter
from isomer.media.images.decoded import RGBImage, YUVImage
from isomer.media.images.yuv import Coding, to_planes
from isomer.media.reading.geometry import Cropping, FrameGeometry

WIDTH, HEIGHT = 134, 90
ALPHA = cv2.GaussianBlur(cv2.circle(np.zeros((HEIGHT, WIDTH), np.uint8), (60, 44), 25, 255, -1), (0, 0), 2)
SCENE = cv2.resize(np.random.default_rng(0).integers(60, 200, (4, 5, 3), np.uint8), (WIDTH, HEIGHT))
CODINGS = [Coding(1), Coding(6), Coding(1, True), Coding(5, True), Coding(9)]


def write_video(path: Path, coding: Coding = CODINGS[0], image: np.ndarray = SCENE) -> Path:
    """Write three frames whose planes FFmpeg has converted."""
    with av.open(str(path), "w") as container:
        stream = container.add_stream("libx264", 24, {"qp": "0"})
        stream.cctx.width, stream.cctx.height = WIDTH, HEIGHT
        stream.cctx.colorspace, stream.cctx.color_range = coding.matrix, 1 + coding.is_full_range
        for index in range(3):
            frame = av.VideoFrame.from_ndarray(np.roll(image, index, 1), "rgb24")
            frame.colorspace = coding.matrix
            container.mux(stream.encode(frame.reformat(format="yuv420p", dst_color_range=1 + coding.is_full_range)))
        container.mux(stream.encode(None))
    return path


def read_first(path: Path) -> Frame:
    frame = next(iter(open_frames(path)))
    assert isinstance(frame.decoded, YUVImage)
    return frame


@pytest.mark.parametrize("coding", CODINGS)
def test_the_image_is_ffmpegs_and_smaller_ones_agree_with_it(coding: Coding, tmp_path: Path) -> None:
    frame = read_first(write_video(tmp_path / "clip.mp4", coding))
    with av.open(str(tmp_path / "clip.mp4")) as container:
        assert np.array_equal(frame.image, RGBConverter(WIDTH, HEIGHT)(next(container.decode(video=0))))
    planes, rgb, window = frame.decoded, RGBImage(SCENE), np.s_[11:71, 30:110]
    np.testing.assert_allclose(planes.resize((32, 20)), rgb.resize((32, 20)), atol=5)
    np.testing.assert_allclose(planes.resize((40, 30), window), rgb.resize((40, 30), window), atol=7)
    np.testing.assert_allclose(
        planes.gray((32, 20)), rgb.gray((32, 20)), atol=16
    )  # the matrices weigh colors otherwise
    for actual, expected in zip(planes.to_planes(), to_planes(SCENE), strict=True):
        np.testing.assert_allclose(actual, expected, atol=3)


@pytest.mark.parametrize("turn", range(8))
def test_turning_the_planes_is_turning_the_image(turn: int) -> None:
    planes = to_planes(np.random.default_rng(0).integers(0, 256, (HEIGHT, WIDTH, 3), np.uint8))
    geometry = FrameGeometry(av.VideoFrame(WIDTH, HEIGHT), Cropping(2, 4, 6, 0))
    geometry.is_transposed, geometry._flip_x, geometry._flip_y = (bool(turn & bit) for bit in (1, 2, 4))
    expected = geometry.apply(YUVImage(planes, Coding()).compute())
    assert np.array_equal(YUVImage(geometry.apply_to_planes(planes), Coding()).compute(), expected)


@pytest.mark.parametrize("coding", CODINGS[:3])
@pytest.mark.parametrize("name", ["overlay", "cutout", "composite:#3080c0", "composite:blur", "composite:clip.mp4"])
def test_outputs_in_planes_show_what_those_in_rgb_do(name: str, coding: Coding, tmp_path: Path) -> None:
    image = cv2.blendLinear(SCENE // 2 + 120, SCENE[::-1] // 2, ALPHA / np.float32(255), 1 - ALPHA / np.float32(255))
    frame = read_first(write_video(tmp_path / "clip.mp4", coding, image))
    segmented = SegmentedFrame.from_frame(frame, ALPHA / np.float32(255), alpha=ALPHA / np.float32(255))
    name, _, background = name.partition(":")
    options = RenderOptions(
        background=open_background(background.replace("clip", f"{tmp_path}/clip") or "red", "cover")
    )
    render = OUTPUT_FORMATS[name].render
    for actual, expected in zip(
        render_planes(render, segmented, options), to_planes(render(segmented, options)), strict=True
    ):
        assert np.percentile(cv2.absdiff(actual, expected), 93) <= 3  # others lie on hard outlines


@pytest.mark.heavy
@pytest.mark.parametrize("output", ["overlay.mp4", "composite.mp4", "cutout.webm"])
def test_the_usual_outputs_need_neither_rgb_nor_a_float_map_of_the_frame(output: str, tmp_path: Path) -> None:
    clip = write_video(
        tmp_path / "clip.mp4", image=np.where(ALPHA[..., None] > 127, np.uint8([200, 0, 0]), SCENE[..., :1])
    )
    forbid_work("converting a frame to RGB", "converting a matte to floats")
    options = {
        "formats": [output.partition(".")[0]],
        "backend": ColorBackend(),
        "size": 96,
        "tracking": 0,
        "detail": 64,
    }
    assert segment_video(clip, tmp_path / output, **options).frames == 3


def test_what_a_user_writes_into_a_frame_counts(tmp_path: Path) -> None:
    source = open_frames(write_video(tmp_path / "clip.mp4", image=np.dstack([SCENE[..., 0]] * 3)))
    frames = list(source)
    for frame in frames:
        frame.image[20:60, 40:90] = 200, 0, 0
    assert next(Segmenter(backend=ColorBackend(), size=96, tracking=0, detail=0)(frames)).mask()[25:55, 45:85].all()

    first = next(Segmenter(backend=ColorBackend(), size=96, tracking=0, detail=0)(source))
    first.image[:], first.probability[:, :50] = 255, 1
    with open_output(OUTPUT_FORMATS["composite"], tmp_path / "out.mp4", source) as writer:
        writer.write(first)
    written = next(iter(open_frames(tmp_path / "out.mp4"))).image
    assert written[:, :40].min() > 240
    assert written[:, 60:, 0].max() < 20  # the green background


def test_frames_can_be_replaced_and_pickled_as_dataclasses(tmp_path: Path) -> None:
    frame = read_first(write_video(tmp_path / "clip.mp4"))
    assert np.array_equal(pickle.loads(pickle.dumps(frame)).image, replace(frame, time=1.0).image)
    assert replace(frame, image=SCENE[:8]).size == (WIDTH, 8)
