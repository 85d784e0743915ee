"""Images and videos of all kinds, whatever their names."""

import io
import struct
from fractions import Fraction
from pathlib import Path

import av
import cv2
import numpy as np
import pytest
from encoded_videos import encode, moving_images
from numpy.typing import NDArray
from PIL import Image

from isomer.errors import ArgumentWarning, InputError
from isomer.media import open_frames
from isomer.media.detection import is_video
from isomer.media.images.files import encode_image, is_still_image, read_image

QUARTERS = np.zeros((60, 90, 3), np.uint8)
QUARTERS[:30, :45], QUARTERS[:30, 45:], QUARTERS[30:, :45] = (220, 40, 40), (40, 200, 60), (40, 60, 220)


def encode_quarters(codec: str, pixel_format: str) -> bytes:
    """Return an image as FFmpeg's encoder of the format writes it."""
    encoder = av.CodecContext.create(codec, "w")
    encoder.height, encoder.width = QUARTERS.shape[:2]
    encoder.pix_fmt, encoder.time_base = pixel_format, Fraction(1, 25)
    picture = av.VideoFrame.from_ndarray(QUARTERS, "rgb24").reformat(format=pixel_format)
    return b"".join(map(bytes, [*encoder.encode(picture), *encoder.encode(None)]))


@pytest.mark.parametrize(
    ("codec", "pixel_format", "suffix"),
    [
        ("tiff", "rgb24", ".tif"),
        ("targa", "bgr24", ".tga"),
        ("dpx", "gbrp10le", ".dpx"),
        ("jpeg2000", "rgb24", ".jp2"),
        ("ppm", "rgb24", ".ppm"),
        ("ppm", "rgb24", ".frame"),
        ("png", "rgb24", ".frame"),
    ],
)
def test_a_folder_may_have_images_of_any_format(tmp_path: Path, codec: str, pixel_format: str, suffix: str) -> None:
    for number in (86_400, 86_401):
        (tmp_path / f"shot_{number}{suffix}").write_bytes(encode_quarters(codec, pixel_format))
    (tmp_path / "notes.txt").write_text("none")
    frames = list(open_frames(tmp_path))
    assert [frame.name for frame in frames] == ["shot_86400", "shot_86401"]
    for frame in frames:
        assert np.abs(frame.image.astype(int) - QUARTERS).max() <= 3


def test_linear_exr_is_converted_to_srgb(tmp_path: Path) -> None:
    """A fifth of white is middle gray."""
    encoder = av.CodecContext.create("exr", "w")
    encoder.width, encoder.height, encoder.pix_fmt, encoder.time_base = 16, 8, "gbrpf32le", Fraction(1, 25)
    light = np.full((8, 16, 3), 0.2159, np.float32)
    (tmp_path / "a.exr").write_bytes(bytes(encoder.encode(av.VideoFrame.from_ndarray(light, "gbrpf32le"))[0]))
    assert np.abs(read_image(tmp_path / "a.exr").astype(int) - 128).max() <= 1


def box(kind: bytes, *parts: bytes) -> bytes:
    content = b"".join(parts)
    return struct.pack(">I", 8 + len(content)) + kind + content


def full_box(kind: bytes, version: int, *parts: bytes) -> bytes:
    return box(kind, bytes([version, 0, 0, 0]), *parts)


def heic(image: NDArray[np.uint8], side: int, quarter_turns: int = 0) -> bytes:
    """Return a photo as phones store it: a grid of HEVC tiles, item 1, and the tiles (ISO/IEC 23008-12)."""
    height, width = image.shape[:2]
    rows, columns = -(-height // side), -(-width // side)
    padded = np.pad(image, ((0, rows * side - height), (0, columns * side - width), (0, 0)), mode="edge")
    tiles = [padded[y * side :, x * side :][:side, :side] for y in range(rows) for x in range(columns)]
    buffer = io.BytesIO()
    with av.open(buffer, "w", format="mp4") as file:
        stream = file.add_stream("libx265", rate=1, options={"x265-params": "log-level=error:keyint=1:qp=10"})
        stream.cctx.width = stream.cctx.height = side
        stream.cctx.pix_fmt, stream.cctx.codec_tag = "yuv420p", "hvc1"
        for tile in tiles:
            picture = av.VideoFrame.from_ndarray(np.ascontiguousarray(tile), "rgb24")
            file.mux(stream.encode(picture.reformat(format="yuv420p")))
        file.mux(stream.encode(None))
    buffer.seek(0)
    with av.open(buffer) as file:
        setup = file.streams.video[0].cctx.extradata
        packets = [bytes(packet) for packet in file.demux(video=0) if packet.size]
    items = range(2, len(packets) + 2)
    sizes = [full_box(b"ispe", 0, struct.pack(">II", *size)) for size in ((side, side), (width, height))]
    properties = box(b"ipco", box(b"hvcC", setup), *sizes, box(b"irot", bytes([quarter_turns])))
    owners = [struct.pack(">HBBB", 1, 2, 3, 0x84), *(struct.pack(">HBBB", item, 2, 0x81, 2) for item in items)]
    names = [full_box(b"infe", 2, struct.pack(">HH4sB", 1, 0, b"grid", 0))]
    names += [full_box(b"infe", 2, struct.pack(">HH4sB", item, 0, b"hvc1", 0)) for item in items]
    grid = struct.pack(">BBBBHH", 0, 0, rows - 1, columns - 1, width, height)
    count = len(packets)

    def meta(start: int) -> bytes:
        locations = [struct.pack(">HHHHII", 1, 1, 0, 1, 0, len(grid))]
        for item, packet in zip(items, packets, strict=True):
            locations.append(struct.pack(">HHHHII", item, 0, 0, 1, start, len(packet)))
            start += len(packet)
        return full_box(
            b"meta",
            0,
            full_box(b"hdlr", 0, struct.pack(">I4s13s", 0, b"pict", b"")),
            full_box(b"pitm", 0, struct.pack(">H", 1)),
            full_box(b"iloc", 1, struct.pack(">BBH", 0x44, 0, count + 1), *locations),
            full_box(b"iinf", 0, struct.pack(">H", count + 1), *names),
            full_box(b"iref", 0, box(b"dimg", struct.pack(f">HH{count}H", 1, count, *items))),
            box(b"iprp", properties, full_box(b"ipma", 0, struct.pack(">I", count + 1), *owners)),
            box(b"idat", grid),
        )

    head = box(b"ftyp", b"heic", bytes(4), b"mif1heic")
    return head + meta(len(head) + len(meta(0)) + 8) + box(b"mdat", *packets)


@pytest.mark.parametrize("quarter_turns", [0, 1, 3])
def test_a_photo_in_tiles_is_read_whole(tmp_path: Path, quarter_turns: int) -> None:
    photo = np.kron(QUARTERS, np.ones((4, 4, 1), np.uint8))
    (tmp_path / "IMG_1.HEIC").write_bytes(heic(photo, 128, quarter_turns))
    image = read_image(tmp_path / "IMG_1.HEIC")
    expected = np.rot90(photo, quarter_turns)
    assert image.shape == expected.shape
    assert np.abs(image.astype(int) - expected).mean() < 3


def test_a_photo_without_an_image_is_refused(tmp_path: Path) -> None:
    head = box(b"ftyp", b"heic", bytes(4), b"mif1heic")
    (tmp_path / "a.heic").write_bytes(head + box(b"moov", box(b"mvhd", bytes(100))) + box(b"mdat", bytes(9)))
    with pytest.raises(InputError, match="not an image that can be read"):
        read_image(tmp_path / "a.heic")


def test_an_animated_webp_with_a_damaged_length_is_refused(tmp_path: Path) -> None:
    images = [Image.fromarray(image) for image in moving_images(3)]
    images[0].save(path := tmp_path / "a.webp", save_all=True, append_images=images[1:])
    before, name, after = path.read_bytes().rpartition(b"ANMF")
    path.write_bytes(before + name + bytes(4) + after[4:])
    with pytest.raises(InputError, match="damaged"):
        list(open_frames(path))


def test_an_invalid_frame_rate_is_refused(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="fps=0: must be a number above 0"):
        open_frames(tmp_path, fps=0)


def test_animated_images_are_videos(tmp_path: Path) -> None:
    images = [Image.fromarray(image) for image in moving_images(3)]
    for name in ("a.gif", "a.png", "a.webp"):
        images[0].save(tmp_path / name, save_all=True, append_images=images[1:], duration=100)
        assert is_video(tmp_path / name)
        assert not is_still_image(tmp_path / name)
        assert len(list(open_frames(tmp_path / name))) == 3
    (tmp_path / "b.png").write_bytes(encode_image(moving_images(1)[0]))
    assert is_still_image(tmp_path / "b.png")


@pytest.mark.parametrize("options", [{}, {"minimize_size": True}, {"kmax": 1}])
def test_an_animated_webp_has_the_frames_that_were_saved(tmp_path: Path, options: dict[str, bool]) -> None:
    """Parts of the frame that do not change are not stored again, and alpha blends images with earlier ones."""
    images = []
    for index, image in enumerate(moving_images(5)):
        alpha = np.zeros(image.shape[:2], np.uint8)
        alpha[10:40, 10 * index : 10 * index + 40] = (255, 128)[index % 2]
        images.append(Image.fromarray(np.dstack((image, alpha))))
    durations = [40, 40, 120, 40, 0]
    images[0].save(
        tmp_path / "a.webp", save_all=True, append_images=images[1:], duration=durations, lossless=True, **options
    )
    frames = open_frames(tmp_path / "a.webp")
    assert (frames.count, frames.size, frames.fps) == (5, (96, 64), Fraction(5000, 340))
    for frame, image, time in zip(frames, images, (0, 0.04, 0.08, 0.2, 0.24), strict=True):
        rgba = np.asarray(image)
        assert np.array_equal(frame.input_alpha, rgba[..., 3])
        assert np.array_equal(frame.image, rgba[..., :3] * (rgba[..., 3:] > 0))
        assert frame.time == pytest.approx(time)
    (tmp_path / "cut.webp").write_bytes((tmp_path / "a.webp").read_bytes()[:-8])
    with pytest.raises(InputError, match="damaged or incomplete"):
        open_frames(tmp_path / "cut.webp")


def test_a_video_is_detected_by_its_content(tmp_path: Path) -> None:
    encode(tmp_path / "a.mkv", moving_images(3)).rename(tmp_path / "recording.0001")
    assert is_video(tmp_path / "recording.0001")
    assert is_video(tmp_path / "damaged.MOD")
    with av.open(str(tmp_path / "sound.mka"), "w", format="matroska") as file:
        stream = file.add_stream("pcm_s16le", rate=8000, layout="mono")
        silence = av.AudioFrame.from_ndarray(np.zeros((1, 800), np.int16), "s16", "mono")
        silence.rate = 8000
        file.mux(stream.encode(silence))
    (tmp_path / "notes.txt").write_text("none")
    (tmp_path / "photo").write_bytes(cv2.imencode(".jpg", QUARTERS)[1].tobytes())
    assert not any(is_video(tmp_path / name) for name in ("sound.mka", "notes.txt", "photo", "missing"))


def insert_cropping(path: Path) -> None:
    """Add Matroska's PixelCrop to a file: 4 columns left, 2 right, 8 rows at the top, 16 at the bottom."""
    data, position, sizes = bytearray(path.read_bytes()), 0, []
    for element in ("18538067", "1654ae6b", "ae", "e0"):  # Segment, Tracks, TrackEntry, Video
        while True:
            start = position + 9 - data[position].bit_length()
            width = 9 - data[start].bit_length()
            size = int.from_bytes(data[start : start + width], "big") - (1 << 7 * width)
            if data[position:start].hex() == element:
                break
            position = start + width + size
        sizes.append((start, width, size))
        position = start + width
    cropping = bytes.fromhex("54aa8110 54bb8108 54cc8104 54dd8102")
    for start, width, size in sizes:
        data[start : start + width] = ((1 << 7 * width) + size + len(cropping)).to_bytes(width, "big")
    path.write_bytes(data[:position] + cropping + data[position:])


def test_cropping_of_the_container_is_applied(tmp_path: Path) -> None:
    path = encode(tmp_path / "a.mkv", moving_images(2), codec="ffv1", pixel_format="bgr0", options={})
    insert_cropping(path)
    source = open_frames(path)
    assert source.size == (90, 40)
    for frame, image in zip(source, moving_images(2), strict=True):
        assert np.array_equal(frame.image, image[8:48, 4:94])


def test_raw_streams_get_the_requested_frame_rate(tmp_path: Path) -> None:
    path = encode(tmp_path / "a.h264", moving_images(4))
    assert [frame.time for frame in open_frames(path, fps=Fraction(10))] == pytest.approx([0, 0.1, 0.2, 0.3])
    assert open_frames(path, fps=Fraction(10)).fps == 10


@pytest.mark.parametrize("rate", ["60000/1001", "24000/1001", "60", "25"])
def test_a_rate_of_matroska_is_exact(tmp_path: Path, rate: str) -> None:
    path = encode(tmp_path / "a.mkv", moving_images(6), fps=Fraction(rate))
    assert open_frames(path).fps == Fraction(rate)


def test_the_rate_of_a_video_cannot_change(tmp_path: Path) -> None:
    path = encode(tmp_path / "a.mkv", moving_images(2))
    with pytest.warns(ArgumentWarning, match="fps: has no effect on a.mkv, which has 25 frames/s"):
        assert open_frames(path, fps=10).fps == 25
