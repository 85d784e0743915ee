"""Bit depth and colors of outputs: SDR formats get tone-mapped HDR, the others keep its values and tags."""

from fractions import Fraction
from pathlib import Path
from typing import NamedTuple

import av
import cv2
import numpy as np
import pytest
from encoded_videos import encode, moving_images, quadrants
from numpy.typing import NDArray
from PIL import Image
from real_videos import with_filter
from stand_ins.networks import keep_edge_colors
from stand_ins.packages import ask_for_hevc_encoder
from test_color import HLG, PQ, TO_BT2020, hdr_code

from isomer import segment_video
from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS, RenderOptions, SegmentedFrame, open_frames, open_output
from isomer.media.drawing.background import open_background
from isomer.media.images import tiff
from isomer.media.images.color import ColorSpace, from_sdr, to_sdr
from isomer.media.images.files import read_image

SIZE = (96, 64)
SDR_WIDE = 14
"""Transfer of BT.2020 at 10 bits."""


def sdr_scene(seed: int = 0) -> NDArray[np.uint8]:
    """An SDR scene: soft shapes of all colors and levels."""
    rng = np.random.default_rng(seed)
    return cv2.resize(rng.integers(0, 256, (8, 12, 3), np.uint8), SIZE, interpolation=cv2.INTER_CUBIC)


def to_bt2020(image: NDArray[np.uint8], transfer: int) -> NDArray[np.uint16]:
    """An SDR image as R'G'B' of BT.2020, its white at 100 nits."""
    light = np.clip((image / 255) ** 2.4 @ TO_BT2020.T, 0, 1)
    code = light ** (1 / 2.4) if transfer == SDR_WIDE else hdr_code(100 * light, transfer)
    return np.rint(65535 * code).astype(np.uint16)


def write_video(
    path: Path,
    codes: list[NDArray[np.uint16]],
    tags: tuple[int, int, int],
    *,
    pixel_format: str = "yuv444p10le",
    full_range: bool = False,
) -> Path:
    """Write R'G'B' as lossless video with tags: primaries, transfer, matrix."""
    with av.open(str(path), "w") as file:
        stream = file.add_stream("ffv1", rate=Fraction(25))
        stream.cctx.height, stream.cctx.width = codes[0].shape[:2]
        stream.cctx.pix_fmt = pixel_format
        context = stream.cctx
        context.color_primaries, context.color_trc, context.colorspace = tags
        context.color_range = 2 if full_range else 1
        for code in codes:
            frame = av.VideoFrame.from_ndarray(code, "rgb48le")
            frame.colorspace = tags[2]
            frame = frame.reformat(
                format=pixel_format,
                dst_color_range=2 if full_range else 1,
                interpolation="BICUBIC",
                threads=1,
            )
            file.mux(stream.encode(frame))
        file.mux(stream.encode(None))
    return path


def write(
    format_name: str, video: Path, probability: float = 1, background: str = "green", *, premultiplied: bool = False
) -> Path:
    source = open_frames(video, deep=OUTPUT_FORMATS[format_name].needs_image16)
    render_options = RenderOptions(premultiplied=premultiplied)
    if OUTPUT_FORMATS[format_name].shows_background:
        render_options = RenderOptions(background=open_background(background, "cover"))
    with open_output(
        OUTPUT_FORMATS[format_name], OUTPUT_FORMATS[format_name].default_path(source), source, render_options
    ) as writer:
        for frame in source:
            writer.write(SegmentedFrame.from_frame(frame, np.full(frame.image.shape[:2], probability, np.float32)))
    return writer.path


class DecodedFrame(NamedTuple):
    """The first frame of a file: R'G'B' in its own color space, FFmpeg's frame, and its color tags."""

    code: NDArray[np.uint16]
    frame: av.VideoFrame
    tags: tuple[int, int, int]


def decode_first_frame(path: Path) -> DecodedFrame:
    with av.open(str(path)) as file:
        frame = next(file.decode(video=0))
    tags = frame.color_primaries, frame.color_trc, frame.colorspace
    frame.color_primaries = frame.color_trc = 2  # prevents a needless conversion by FFmpeg
    return DecodedFrame(frame.reformat(format="rgb48le", interpolation="BICUBIC", threads=1).to_ndarray(), frame, tags)


@pytest.mark.parametrize("format_name", ["overlay", "composite", "cutout", "cutouts", "composites"])
@pytest.mark.parametrize("transfer", [PQ, HLG, SDR_WIDE])
def test_sdr_outputs_of_hdr_and_sdr_videos_match(tmp_path: Path, format_name: str, transfer: int) -> None:
    """Contrast and saturation of the output are within 10 % of those of the same scene in SDR."""
    images = []
    for name, code, tags in (
        ("sdr.mkv", sdr_scene().astype(np.uint16) * 257, (1, 1, 1)),
        ("hdr.mkv", to_bt2020(sdr_scene(), transfer), (9, transfer, 9)),
    ):
        path = write(format_name, write_video(tmp_path / name, [code] * 2, tags))
        image = read_image(path / "00000.png") if path.is_dir() else next(iter(open_frames(path))).image
        images.append(image.astype(float))
        if not path.is_dir():
            assert decode_first_frame(path).tags[1] in (1, 2)  # FFmpeg writes none into WebM
    sdr, hdr = images
    assert hdr.std() == pytest.approx(sdr.std(), rel=0.1)
    assert np.ptp(hdr, axis=2).mean() == pytest.approx(np.ptp(sdr, axis=2).mean(), rel=0.1)
    assert np.abs(hdr - sdr).mean() < 10


@pytest.mark.parametrize("format_name", ["prores", "hevc"])
@pytest.mark.parametrize("tags", [(9, PQ, 9), (9, HLG, 9), (9, SDR_WIDE, 9), (1, 1, 1), (6, 6, 6)])
@pytest.mark.parametrize("full_range", [False, True])
def test_prores_and_hevc_keep_bit_depth_and_colors(
    tmp_path: Path, format_name: str, tags: tuple[int, int, int], full_range: bool
) -> None:
    code = cv2.resize(to_bt2020(sdr_scene(), PQ), (192, 128))
    path = write(format_name, write_video(tmp_path / "a.mkv", [code] * 3, tags, full_range=full_range))
    actual, frame, actual_tags = decode_first_frame(path)
    assert actual_tags == tags
    assert frame.color_range == 1
    assert frame.format.components[0].bits >= 10
    assert len(np.unique(np.frombuffer(frame.planes[0], np.uint16))) > 256  # more levels than 8 bits have
    assert np.abs(actual.astype(int) - code).mean() < 65535 * 0.01


@pytest.mark.parametrize("pixel_format", ["yuv444p10le", "yuv422p12le", "yuv420p10le", "gbrp16le"])
@pytest.mark.parametrize("tags", [(9, PQ, 9), (12, 1, 1)])
def test_16_bit_cutouts_keep_every_bit_and_the_color_tags(
    tmp_path: Path, pixel_format: str, tags: tuple[int, int, int]
) -> None:
    video = write_video(tmp_path / "a.mkv", [to_bt2020(sdr_scene(), PQ)] * 2, tags, pixel_format=pixel_format)
    expected = decode_first_frame(video).code
    path = write("cutouts16", video) / "00000.png"
    rgba = cv2.cvtColor(cv2.imread(str(path), cv2.IMREAD_UNCHANGED), cv2.COLOR_BGRA2RGBA)
    assert rgba.dtype == np.uint16
    assert np.array_equal(rgba[..., :3], expected)
    assert (rgba[..., 3] == 65535).all()
    data = path.read_bytes()
    offset = data.index(b"cICP") + 4
    assert tuple(data[offset : offset + 4]) == (*tags[:2], 0, 1)  # PNG specification, 11.3.2.6: R'G'B' of full range
    assert data.index(b"cICP") < data.index(b"IDAT")
    assert decode_first_frame(path).tags[:2] == tags[:2]


@pytest.mark.parametrize("transfer", [PQ, HLG, SDR_WIDE])
@pytest.mark.parametrize("size", [(96, 64), (33, 17)])
def test_exr_stores_linear_light(tmp_path: Path, transfer: int, size: tuple[int, int]) -> None:
    """As FFmpeg reads it: linear, of BT.709, premultiplied."""
    keep_edge_colors()
    image = cv2.resize(sdr_scene(), size)
    video = write_video(tmp_path / "a.mkv", [to_bt2020(image, transfer)] * 2, (9, transfer, 9), pixel_format="gbrp16le")
    path = write("exr", video, 0.6) / "00000.exr"
    with av.open(str(path)) as file:
        (frame,) = file.decode(video=0)
        assert frame.format.name == "gbrapf16le"
        assert (frame.width, frame.height) == size
    planes = [np.frombuffer(plane, "<f2").reshape(size[1], -1)[:, : size[0]] for plane in frame.planes]
    actual = np.dstack([planes[index] for index in (2, 0, 1, 3)]).astype(float)
    alpha = np.clip((0.6 - 0.5) * 127.5 / 0.25 + 127.5, 0, 255) // 1 / 255
    assert np.allclose(actual[..., 3], alpha, atol=2e-3)
    expected = (image / 255) ** 2.4 * alpha
    assert np.abs(actual[..., :3] - expected).max() < 0.02


PARTIAL_ALPHA = 178
"""8-bit alpha at a probability of 0.6: see `isomer.media.drawing.rendering.render_matte`."""


@pytest.mark.parametrize("premultiplied", [False, True])
@pytest.mark.parametrize("size", [(96, 64), (33, 17)])
def test_tiff_keeps_every_bit_and_tags_its_alpha_mode(
    tmp_path: Path, size: tuple[int, int], premultiplied: bool
) -> None:
    """As OpenCV, FFmpeg and Pillow read it."""
    keep_edge_colors()
    video = write_video(tmp_path / "a.mkv", [cv2.resize(to_bt2020(sdr_scene(), PQ), size)] * 2, (9, PQ, 9))
    path = write("tiff", video, 0.6, premultiplied=premultiplied) / "00001.tiff"
    rgba = cv2.cvtColor(cv2.imread(str(path), cv2.IMREAD_UNCHANGED), cv2.COLOR_BGRA2RGBA)
    assert rgba.dtype == np.uint16
    assert (rgba[..., 3] == PARTIAL_ALPHA * 257).all()
    colors = decode_first_frame(video).code * (PARTIAL_ALPHA / 255 if premultiplied else 1)
    assert np.abs(rgba[..., :3] - colors).max() <= 0.51
    with av.open(str(path)) as file:
        frame = next(file.decode(video=0))
        assert frame.format.name == "rgba64le"
        assert np.array_equal(frame.to_ndarray(), rgba)
    with Image.open(path) as image:
        tags = image.tag_v2
        assert (tags[338], tags[305]) == ((1 if premultiplied else 2,), "Isomer")  # TIFF 6.0: ExtraSamples, Software
        assert tags[282] == tags[283]  # square pixels


def test_tiff_stores_8_bit_images_and_the_pixel_aspect(tmp_path: Path) -> None:
    image = np.random.default_rng(0).integers(0, 256, (24, 32, 4), np.uint8)
    (tmp_path / "a.tiff").write_bytes(tiff.encode(image, pixel_aspect=Fraction(4, 3)))
    pixels = cv2.imread(str(tmp_path / "a.tiff"), cv2.IMREAD_UNCHANGED)
    assert np.array_equal(pixels, image[..., (2, 1, 0, 3)] * np.uint16(257))
    with Image.open(tmp_path / "a.tiff") as tiff_image:
        x_resolution, y_resolution = (tiff_image.tag_v2[tag] for tag in (282, 283))  # pixels per unit
        assert Fraction(float(y_resolution)) / Fraction(float(x_resolution)) == Fraction(4, 3)


def test_prores_is_premultiplied_on_request(tmp_path: Path) -> None:
    keep_edge_colors()
    video = write_video(tmp_path / "a.mkv", [cv2.resize(to_bt2020(sdr_scene(), PQ), (192, 128))] * 2, (9, PQ, 9))
    straight = decode_first_frame(write("prores", video, 0.6)).code
    multiplied = decode_first_frame(write("prores", video, 0.6, premultiplied=True)).code
    assert np.abs(multiplied - straight * (PARTIAL_ALPHA / 255)).mean() < 65535 * 0.005


@pytest.mark.parametrize("format_names", [["cutouts"], ["exr"], ["masks", "overlay"]])
def test_premultiplied_is_refused_if_no_format_supports_it(clip: Path, tmp_path: Path, format_names: list[str]) -> None:
    with pytest.raises(InputError, match="premultiplied: not supported by these formats; use prores or tiff") as error:
        segment_video(clip, tmp_path / "out", formats=format_names, premultiplied=True)
    assert "\n" not in str(error.value)
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize("background", ["#c04080", "blur"])
@pytest.mark.parametrize("transfer", [PQ, HLG])
def test_a_background_has_its_color_in_hdr(tmp_path: Path, background: str, transfer: int) -> None:
    image = np.full((64, 96, 3), (0xC0, 0x40, 0x80), np.uint8)
    path = write(
        "hevc", write_video(tmp_path / "a.mkv", [to_bt2020(image, transfer)] * 3, (9, transfer, 9)), 0, background
    )
    actual, _, actual_tags = decode_first_frame(path)
    assert actual_tags == (9, transfer, 9)
    assert np.abs(actual.astype(int) - to_bt2020(image, transfer)).max() < 65535 * 0.02


@pytest.mark.parametrize(
    "tags",
    [ColorSpace(9, PQ, 9), ColorSpace(9, HLG, 9), ColorSpace(9, SDR_WIDE, 9), ColorSpace(12, 1, 1), ColorSpace()],
)
def test_sdr_survives_a_round_trip_through_other_color_spaces(tags: ColorSpace) -> None:
    image = np.minimum(sdr_scene(), 230)  # tone mapping changes values above the knee
    error = np.abs(to_sdr(from_sdr(image, tags), tags).astype(int) - image)
    assert error.max() <= 4  # of the darkest codes
    assert error.mean() < 0.05


def test_an_8_bit_video_has_no_image16(clip: Path) -> None:
    source = open_frames(clip, deep=True)
    assert source.tags == ColorSpace()
    assert next(iter(source)).load_image16 is None


def test_image16_is_offered_only_on_request(tmp_path: Path) -> None:
    source = open_frames(write_video(tmp_path / "a.mkv", [to_bt2020(sdr_scene(), PQ)] * 2, (9, PQ, 9)))
    assert source.tags == ColorSpace()
    assert next(iter(source)).load_image16 is None


@pytest.mark.parametrize("channels", [1, 3, 4])
def test_16_bit_input_images_keep_their_values(tmp_path: Path, channels: int) -> None:
    folder = tmp_path / "frames"
    folder.mkdir()
    pixels = np.random.default_rng(0).integers(0, 65536, (24, 32, channels), np.uint16)
    for name in "ab":
        cv2.imwrite(str(folder / f"{name}.png"), pixels.squeeze())
    actual = cv2.imread(str(write("cutouts16", folder) / "a.png"), cv2.IMREAD_UNCHANGED)
    assert np.array_equal(actual[..., :3], np.broadcast_to(pixels[..., :3], (24, 32, 3)))


@pytest.mark.parametrize("degrees", [0, 90, 180, 270])
def test_image16_is_rotated_like_the_frame(tmp_path: Path, degrees: int) -> None:
    video = encode(tmp_path / "a.mp4", [quadrants(96, 64)] * 3, pixel_format="yuv420p10le", options={"crf": "4"})
    sei = f"h264_metadata=display_orientation=insert:rotate={degrees}"
    frame = next(iter(open_frames(with_filter(tmp_path / "b.mp4", video, sei), deep=True)))
    assert frame.image.shape == ((96, 64, 3) if degrees % 180 else (64, 96, 3))
    assert frame.load_image16 is not None
    assert np.abs((frame.load_image16().image >> 8).astype(int) - frame.image).mean() <= 2


def test_hevc_has_the_format_and_tag_that_apple_players_need(tmp_path: Path) -> None:
    path = write("hevc", encode(tmp_path / "a.mkv", moving_images(5), codec="ffv1", options={}))
    with av.open(str(path)) as file:
        context = file.streams.video[0].cctx
        assert (context.name, context.pix_fmt, context.codec_tag) == ("hevc", "yuv420p10le", "hvc1")
        assert len(list(file.decode(video=0))) == 5


def test_a_missing_encoder_is_reported(clip: Path) -> None:
    from isomer.errors import InputError

    ask_for_hevc_encoder("libx999")
    with (
        pytest.raises(InputError, match=r"a\.mp4: PyAV's FFmpeg has no encoder libx999 here; install PyAV's own wheel"),
        open_output(OUTPUT_FORMATS["hevc"], clip.with_name("a.mp4"), open_frames(clip)),
    ):
        pass
