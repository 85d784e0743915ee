"""Titles and backgrounds as other programs save them, and values that equal a default."""

import pickle
from fractions import Fraction
from pathlib import Path

import av
import numpy as np
import pytest
from PIL import Image, PngImagePlugin, features

from isomer.cli.main import build_parser
from isomer.errors import InputError
from isomer.media import RenderOptions, open_frames
from isomer.media.convert import convert_masks
from isomer.media.drawing.background import Canvas, ColorBackground, open_behind
from isomer.media.writing.format_choice import choose_formats
from isomer.options import VideoOptions
from isomer.options.option_group import is_given

ALPHA = np.zeros((32, 48), np.uint8)
ALPHA[8:16, 4:24] = 255
TITLE = Image.fromarray(np.dstack([ALPHA] * 4))


def save_palette_behind_metadata(path):
    text = PngImagePlugin.PngInfo()
    text.add_text("Comment", "x" * 100_000)
    TITLE.convert("L").convert("P").save(path, transparency=0, pnginfo=text)


def save_webm_with_a_tag_in_capitals(path):
    with av.open(str(path), "w") as file:
        stream = file.add_stream("libvpx-vp9", rate=25, options={"lossless": "1"})
        stream.cctx.width, stream.cctx.height, stream.cctx.pix_fmt = 48, 32, "yuva420p"
        for frame in [av.VideoFrame.from_ndarray(np.array(TITLE), "rgba") for _ in range(2)]:
            file.mux(stream.encode(frame))
        file.mux(stream.encode(None))
    with av.open(str(path)) as source, av.open(str(path.with_stem("copy")), "w") as copy:
        stream = copy.add_stream_from_template(source.streams.video[0])
        stream.metadata["ALPHA_MODE"] = "1"
        for packet in filter(lambda packet: packet.size, source.demux()):
            packet.stream = stream
            copy.mux(packet)
    path.with_stem("copy").replace(path)


def save_animated_avif(path):
    if "avif" not in features.get_supported_modules():
        pytest.skip("this Pillow writes no AVIF")
    TITLE.save(path, save_all=True, append_images=[TITLE.rotate(180)], duration=100, quality=100)


SAVERS = {
    "gray.png": lambda path: TITLE.convert("L").save(path, transparency=0),
    "bits.png": lambda path: TITLE.convert("1").save(path, transparency=0),
    "rgb.png": lambda path: TITLE.convert("RGB").save(path, transparency=(0, 0, 0)),
    "palette.png": save_palette_behind_metadata,
    "gray.tif": lambda path: TITLE.convert("LA").save(path),
    "title.bmp": TITLE.save,
    "title.webm": save_webm_with_a_tag_in_capitals,
    "title.avif": save_animated_avif,
}


@pytest.mark.parametrize("name", SAVERS)
def test_a_title_keeps_its_transparency(tmp_path, name):
    SAVERS[name](tmp_path / name)
    (colors,), alpha = open_behind(tmp_path / name, Canvas()).render_cutout(0, ALPHA.shape, in_planes=False)
    np.testing.assert_allclose(alpha, ALPHA, atol=4)
    assert colors[ALPHA > 0].min() > 240


def write_numbered(folder, count):
    folder.mkdir()
    for index in range(count):
        Image.new("RGB", (16, 16), (index,) * 3).save(folder / f"{index:03d}.png")
    return folder


@pytest.mark.parametrize(("fps", "step"), [(None, 1), (30, 1), (15, 2)])
def test_a_folder_plays_at_its_rate_although_the_times_of_the_video_jitter(tmp_path, fps, step):
    video = open_frames(write_numbered(tmp_path / "video", 2), fps=30)
    layer = RenderOptions.from_options(VideoOptions(behind=write_numbered(tmp_path / "a", 20), fps=fps), video).behind
    times = np.arange(20) / 30 + np.random.default_rng(0).uniform(-0.008, 0.008, 20)
    shown = [layer.render_cutout(time, (16, 16), in_planes=False).colors[0][0, 0, 0] for time in times]
    assert shown == [index // step for index in range(20)]


def test_a_drawing_is_refused_with_the_formats_that_work(tmp_path):
    (tmp_path / "a.svg").write_text('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"></svg>')
    with pytest.raises(InputError, match="save it as PNG"):
        open_behind(tmp_path / "a.svg", Canvas())


def test_the_default_color_counts_if_it_is_given(tmp_path):
    TITLE.save(tmp_path / "title.png")
    assert choose_formats(VideoOptions(background="#00ff00"), "a.mp4").formats == ["composite"]
    assert choose_formats(pickle.loads(pickle.dumps(VideoOptions())), None).formats == ("overlay",)
    options = VideoOptions(background="#00ff00", behind=tmp_path / "title.png")
    assert RenderOptions.from_options(options).background == ColorBackground((0, 255, 0))


@pytest.mark.parametrize(("name", "value"), [("background", "#00ff00"), ("threshold", "0.5")])
def test_the_command_tells_a_default_from_the_same_value(name, value):
    parse = build_parser("segment").parse_args
    assert not is_given(getattr(parse(["segment", "a.mp4"]), name))
    assert is_given(getattr(parse(["segment", "a.mp4", f"--{name}", value]), name))


@pytest.mark.skipif(Path("a:b").drive != "", reason="Windows has no colons in names")
def test_a_colon_in_a_relative_output_is_no_protocol(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("masks").mkdir()
    for index in range(2):
        Image.fromarray(ALPHA).save(f"masks/{index:05d}.png")
    convert_masks("masks", "take-10:15.mp4")
    assert open_frames(tmp_path / "take-10:15.mp4").fps == Fraction(24)
