"""Inputs with transparent pixels: these are no object, with and without the cache."""

import shutil
from pathlib import Path

import av
import numpy as np
import pytest
from drawn_objects import RED, MovingBox, render_boxes
from PIL import Image

from isomer import segment_video

HIDDEN = np.s_[:, :50]  # half of the box is in there


def write_input(name: str, opaque_frames: int) -> None:
    images = []
    for frame, _ in render_boxes([MovingBox(RED, (70, 90), lambda index: (20 + index, 50))], 3):
        rgba = np.dstack([frame.image, np.full(frame.image.shape[:2], 255, np.uint8)])
        rgba[HIDDEN][..., 3] = 255 * (frame.index < opaque_frames)
        images.append(rgba)
    if name == "frames":
        Path(name).mkdir()
        for index, rgba in enumerate(images):
            Image.fromarray(rgba).save(f"{name}/{index}.png")
        return
    with av.open(name, "w") as container:
        stream = container.add_stream("prores_ks", rate=25)
        stream.cctx.height, stream.cctx.width, stream.cctx.pix_fmt = *images[0].shape[:2], "yuva444p10le"
        for rgba in images:
            container.mux(stream.encode(av.VideoFrame.from_ndarray(rgba, "rgba")))
        container.mux(stream.encode(None))


@pytest.mark.usefixtures("color_network")
@pytest.mark.parametrize(
    ("name", "opaque_frames", "edges", "output"),
    [("frames", 0, "refined", "masks"), ("frames", 1, "matte", "mattes"), ("clip.mov", 0, "refined", "masks")],
)
def test_transparent_pixels_are_no_object_in_any_run(name, opaque_frames, edges, output, tmp_path, monkeypatch):
    def run(reuse: bool) -> np.ndarray:
        shutil.rmtree("out", ignore_errors=True)
        segment_video(name, "out", formats=[output], edges=edges, quality="fast", reuse=reuse)
        return np.stack([Image.open(file) for file in sorted(Path("out").glob("*.png"))])

    monkeypatch.delenv("ISOMER_REUSE")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.chdir(tmp_path)
    write_input(name, opaque_frames)
    expected = run(reuse=False)
    assert expected[-1].any()
    assert not expected[-1][HIDDEN].any()
    for _ in range(2):
        np.testing.assert_array_equal(run(reuse=True), expected)
