"""Color profiles, light above white, and the alpha of inputs."""

import struct
import zlib
from fractions import Fraction
from pathlib import Path

import av
import cv2
import numpy as np
import pytest
from PIL import Image, ImageCms

from isomer.media import open_frames
from isomer.media.convert import convert_masks
from isomer.media.images import exr
from isomer.media.images.files import read_image, read_image16

SRGB = ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes()
SWAPPED = SRGB.replace(b"rXYZ", b"xXYZ").replace(b"bXYZ", b"rXYZ").replace(b"xXYZ", b"bXYZ")
"""A profile in which the first channel is blue and the third red."""


def write_full_masks(folder: Path) -> Path:
    folder.mkdir()
    for index in range(2):
        Image.new("L", (32, 16), 255).save(folder / f"{index:05d}.png")
    return folder


@pytest.mark.parametrize("suffix", [".jpg", ".png", ".tiff", ".webp"])
def test_color_profiles_are_applied(tmp_path: Path, suffix: str) -> None:
    path = tmp_path / f"photo{suffix}"
    for profile, expected in ((SRGB, (200, 90, 30)), (SWAPPED, (30, 90, 200))):
        Image.new("RGB", (16, 16), (200, 90, 30)).save(path, icc_profile=profile, quality=95)
        np.testing.assert_allclose(read_image(path)[8, 8], expected, atol=3)
        np.testing.assert_allclose(read_image16(path).image[8, 8] / 257, expected, atol=3)


def create_profile(tags: dict[bytes, bytes]) -> bytes:
    """Return the profile `SWAPPED` with other or more tags."""
    count = int.from_bytes(SWAPPED[128:132])
    table = struct.iter_unpack(">4sII", SWAPPED[132 : 132 + 12 * count])
    tags = {name: SWAPPED[start : start + size] for name, start, size in table} | tags
    entries, content = b"", b""
    for name, tag in tags.items():
        entries += struct.pack(">4sII", name, 132 + 12 * len(tags) + len(content), len(tag))
        content += tag + bytes(-len(tag) % 4)
    rest = SWAPPED[4:128] + len(tags).to_bytes(4) + entries + content
    return (4 + len(rest)).to_bytes(4) + rest


def create_curves(kind: bytes, layout: str, *numbers: float) -> dict[bytes, bytes]:
    return dict.fromkeys((b"rTRC", b"gTRC", b"bTRC"), kind + bytes(4) + struct.pack(layout, *map(round, numbers)))


def create_table() -> dict[bytes, bytes]:
    """Return a lut16Type whose eight corners have the XYZ of sRGB's, so that it states linear light."""
    primaries = np.array([[0.4361, 0.2225, 0.0139], [0.3851, 0.7169, 0.0971], [0.1431, 0.0606, 0.7141]])
    corners = np.rint(np.array(list(np.ndindex(2, 2, 2))) @ primaries * 2**15).astype(">u2").tobytes()
    ramps, matrix = struct.pack(">6H", *[0, 65535] * 3), (np.eye(3) * 2**16).astype(">i4").tobytes()
    return {b"A2B0": b"mft2" + bytes([0, 0, 0, 0, 3, 3, 2, 0]) + matrix + b"\0\2\0\2" + ramps + corners + ramps}


def write_png16(path: Path, image: np.ndarray, name: bytes, content: bytes) -> Path:
    """Write a 16-bit PNG with one more chunk after its header."""
    data = cv2.imencode(".png", image[..., ::-1])[1].tobytes()
    chunk = len(content).to_bytes(4) + name + content + zlib.crc32(name + content).to_bytes(4)
    path.write_bytes(data[:33] + chunk + data[33:])
    return path


@pytest.mark.filterwarnings("error::UserWarning")
@pytest.mark.parametrize(
    "tags",
    [
        {},
        create_curves(b"curv", ">I", 0),
        create_curves(b"curv", ">IH", 1, 1.8 * 256),
        create_curves(b"curv", ">I4H", 4, 0, 9000, 30_000, 65_535),
        create_curves(b"para", ">2Hi", 0, 0, 2.2 * 2**16),
        create_curves(b"para", ">2H4i", 2, 0, 2 * 2**16, 2**16, -(2**12), 2**12),
        create_table(),
    ],
    ids=["sRGB's curve", "linear", "gamma", "points", "power", "power with offsets", "table"],
)
def test_16_bit_images_with_a_profile_keep_their_depth(tmp_path: Path, tags: dict[bytes, bytes]) -> None:
    chunk = b"a\0\0" + zlib.compress(create_profile(tags))
    colors = np.random.default_rng(0).integers(20, 256, (70, 9, 3), np.uint16) * np.uint16(257)
    path = write_png16(tmp_path / "colors.png", colors, b"iCCP", chunk)
    np.testing.assert_allclose(read_image16(path).image / 257, read_image(path), atol=2)  # by Little CMS
    ramp = np.dstack([np.arange(30_000, 32_000, 4, np.uint16)] * 3)  # eight levels of 8 bits
    assert len(np.unique(read_image16(write_png16(path, ramp, b"iCCP", chunk)).image[..., 1])) > 400


def test_a_turned_16_bit_image_keeps_its_depth(tmp_path: Path) -> None:
    image, exif = np.random.default_rng(0).integers(0, 2**16, (4, 6, 3), np.uint16), Image.Exif()
    exif[0x0112] = 6  # to be turned clockwise
    write_png16(tmp_path / "photo.png", image, b"eXIf", exif.tobytes().removeprefix(b"Exif\0\0"))
    [frame] = open_frames(tmp_path, deep=True)
    assert np.array_equal(frame.load_image16().image, np.rot90(image, -1))


@pytest.mark.parametrize("shift", range(12))
def test_data_behind_the_directory_of_a_tiff_is_not_taken_for_its_size(tmp_path: Path, shift: int) -> None:
    false_width = struct.pack("<HHII", 256, 4, 1, 2**30)
    Image.new("RGB", (16, 8)).save(tmp_path / "photo.tiff", tiffinfo={700: bytes(shift) + 8 * false_width})
    assert read_image(tmp_path / "photo.tiff").shape == (8, 16, 3)


def test_a_damaged_profile_is_ignored_with_a_warning(tmp_path: Path) -> None:
    Image.new("RGB", (16, 16), (200, 90, 30)).save(tmp_path / "photo.png", icc_profile=SWAPPED[:150])
    with pytest.warns(UserWarning, match="color profile is damaged"):
        assert read_image(tmp_path / "photo.png")[8, 8].tolist() == [200, 90, 30]


def test_cmyk_is_converted_by_its_profile(tmp_path: Path) -> None:
    """In this profile, any mixture of inks without black is a gray of L* = 50."""
    identity = struct.pack(">9i", *(65536 * np.eye(3, dtype=int)).ravel())
    table = b"mft1" + bytes([0, 0, 0, 0, 4, 3, 2, 0]) + identity
    table += bytes(range(256)) * 4 + bytes([128, 128, 128, 0, 128, 128] * 8) + bytes(range(256)) * 3
    header = struct.pack(">I4xI12s12x4s88x", 144 + len(table), 0x02100000, b"prtrCMYKLab ", b"acsp")
    profile = header + struct.pack(">I4sII", 1, b"A2B0", 144, len(table)) + table
    Image.new("CMYK", (16, 16), (255, 0, 0, 0)).save(tmp_path / "print.jpg", icc_profile=profile)
    np.testing.assert_allclose(read_image(tmp_path / "print.jpg")[8, 8], [119] * 3, atol=3)


def test_exr_keeps_light_above_white_and_its_alpha(tmp_path: Path) -> None:
    (tmp_path / "plate").mkdir()
    light = np.full((16, 32, 4), (0.18, 0.18, 0.18, 1), np.float32)
    light[:, :8], light[:, 8:16] = (60, 4, 0.5, 1), (3, 2, 0.1, 0.5)
    for index in range(2):
        (tmp_path / "plate" / f"{index:05d}.exr").write_bytes(exr.encode(light))
    convert_masks(write_full_masks(tmp_path / "masks"), tmp_path / "out", formats=["exr"], video=tmp_path / "plate")
    with av.open(str(tmp_path / "out" / "00000.exr")) as file:
        picture = next(file.decode(video=0))
    dtype = np.float16 if "f16" in picture.format.name else np.float32
    green, blue, red, alpha = (np.frombuffer(plane, dtype).reshape(16, -1)[:, :32] for plane in picture.planes)
    np.testing.assert_allclose(np.dstack((red, green, blue, alpha)), light, rtol=0.02)


def keyed_image() -> np.ndarray:
    image = np.full((16, 32, 4), (220, 30, 30, 255), np.uint8)
    image[:, :8], image[:, 8:16, 3] = (0, 255, 0, 0), 128
    return image


@pytest.mark.parametrize("name", ["frames", "clip.mov", "clip.webm", "clip.webp"])
def test_what_is_transparent_in_the_input_stays_so(tmp_path: Path, name: str) -> None:
    path, images = tmp_path / name, [keyed_image(), keyed_image()[:, ::-1].copy()]
    if name == "frames":
        path.mkdir()
        for index, image in enumerate(images):
            Image.fromarray(image).save(path / f"{index:05d}.png")
    elif name == "clip.webp":
        Image.fromarray(images[0]).save(path, save_all=True, append_images=[Image.fromarray(images[1])], lossless=True)
    else:
        codec, pixel_format = ("qtrle", "argb") if name == "clip.mov" else ("libvpx-vp9", "yuva420p")
        with av.open(str(path), "w") as file:
            stream = file.add_stream(codec, rate=25, width=32, height=16, pix_fmt=pixel_format)
            for image in images:
                file.mux(stream.encode(av.VideoFrame.from_ndarray(image, "rgba")))
            file.mux(stream.encode(None))
    convert_masks(write_full_masks(tmp_path / "masks"), tmp_path / "out", formats=["cutouts"], video=path)
    alpha = np.array(Image.open(tmp_path / "out" / "00000.png"))[8, [3, 12, 24], 3]
    np.testing.assert_allclose(alpha, [0, 128, 255], atol=6)
    assert next(iter(open_frames(path))).image.shape == (16, 32, 3)


def test_hidden_colors_of_a_background_stay_hidden(tmp_path: Path) -> None:
    Image.fromarray(keyed_image()).save(tmp_path / "logo.png")
    masks = tmp_path / "masks"
    masks.mkdir()
    for index in range(2):
        Image.fromarray(np.pad(np.full((2, 2), 255, np.uint8), ((14, 0), (30, 0)))).save(masks / f"{index:05d}.png")
    convert_masks(masks, tmp_path / "out", formats=["composites"], video=masks, background=tmp_path / "logo.png")
    colors = np.array(Image.open(tmp_path / "out" / "00000.png"))[2, [3, 12, 20], :3]
    np.testing.assert_allclose(colors, [(0, 0, 0), (110, 15, 15), (220, 30, 30)], atol=1)


@pytest.mark.parametrize("suffix", [".avif", ".dpx", ".jp2", ".tga", ".tiff", ".webp"])
def test_alpha_is_read_from_every_format(tmp_path: Path, suffix: str) -> None:
    path = tmp_path / f"00000{suffix}"
    if suffix == ".dpx":
        encoder = av.CodecContext.create("dpx", "w")
        encoder.width, encoder.height, encoder.pix_fmt, encoder.time_base = 32, 16, "rgba", Fraction(1, 24)
        path.write_bytes(bytes(encoder.encode(av.VideoFrame.from_ndarray(keyed_image(), "rgba"))[0]))
    elif suffix in Image.registered_extensions():
        Image.fromarray(keyed_image()).save(path, quality=100)
    else:
        pytest.skip("needs a newer Pillow")
    (frame,) = open_frames(tmp_path)
    np.testing.assert_allclose(frame.input_alpha[8, [3, 12, 24]], [0, 128, 255], atol=3)
    np.testing.assert_allclose(frame.image[8, [12, 24]], [(220, 30, 30)] * 2, atol=6)


@pytest.mark.parametrize("premultiplied", [False, True])
def test_a_cutout_in_tiff_is_read_with_the_colors_that_were_written(tmp_path: Path, premultiplied: bool) -> None:
    (tmp_path / "keyed").mkdir()
    for index in range(2):
        Image.fromarray(keyed_image()).save(tmp_path / "keyed" / f"{index:05d}.png")
    masks, out = write_full_masks(tmp_path / "masks"), tmp_path / "out"
    convert_masks(masks, out, formats=["tiff"], video=tmp_path / "keyed", premultiplied=premultiplied)
    frame, _ = open_frames(out, deep=True)
    for image in (frame.image, frame.load_image16().image / 257):
        np.testing.assert_allclose(image[8, [12, 24]], [(220, 30, 30)] * 2, atol=2)
