"""Composes clips with known alpha for `edges.py`: rendered creatures, cut-out photographs that move, and keyed videos.

    python benchmarks/alpha_clips.py OUTPUT [--scenes 3] [--frames 12]
        [--mattes FOLDER] [--screens VIDEO ...] [--backgrounds FOLDER]

`--mattes` takes photographs in `images` with their true `alpha`. Their colors in soft pixels are estimates.
`--screens` takes videos with a green or blue screen, and puts each over a still, a drifting and a dark photograph.
Their alpha is a key, so single hairs are approximate.
"""

import argparse
from collections.abc import Iterable, Iterator, Sequence
from itertools import cycle, islice
from pathlib import Path

import av
import cv2
import numpy as np
from edge_scene import KINDS, draw_edge_scene
from numpy.typing import NDArray
from screen_key import key_screen

from isomer.datasets.synthetic.motion import similarity
from isomer.media import open_frames
from isomer.media.drawing.foreground import place_over
from isomer.media.images.files import read_gray, read_image
from isomer.media.images.yuv import to_planes, to_video_frame

type Image = NDArray[np.uint8]

_SIZE = 1280, 720
_FPS = 24
_SETTINGS = {"still": (0, 1.0), "drifting": (1, 1.0), "dark": (0, 0.2)}
"""Drift and brightness of the photograph behind a keyed video, by the end of the clip's name."""


def render_creature(seed: int, frames: int) -> Iterator[tuple[Image, Image]]:
    """Yield the images of a rendered scene with their alpha."""
    scene = draw_edge_scene(np.random.default_rng(seed), KINDS[seed % len(KINDS)])
    for time in range(frames):
        image, alpha, _ = scene.expose(time)
        yield image, np.rint(255 * alpha).astype(np.uint8)


def pan_background(background: Image, size: tuple[int, int], time: float) -> Image:
    """Return a view of (width, height) that drifts over a photograph while the time goes from -1 to 1."""
    width, height = size
    cover = 1.2 * max(width / background.shape[1], height / background.shape[0])
    middle = background.shape[1] / 2, background.shape[0] / 2
    pan = similarity(0, cover, middle, (width * (0.5 - 0.04 * time), height / 2))[:2]
    return cv2.warpAffine(background, pan, size, flags=cv2.INTER_CUBIC)


def replace_screen(
    cutouts: Sequence[tuple[Image, Image]], background: Image, drift: float, brightness: float
) -> Iterator[tuple[Image, Image]]:
    """Yield the results of `key_screen` over a photograph, with their alpha."""
    background = cv2.convertScaleAbs(background, alpha=brightness)
    for time, (colors, alpha) in zip(np.linspace(-drift, drift, len(cutouts)), cutouts, strict=True):
        yield place_over([colors], alpha, [pan_background(background, alpha.shape[::-1], time)])[0], alpha


def move_photograph(image: Image, alpha: Image, background: Image, frames: int) -> Iterator[tuple[Image, Image]]:
    """Yield the images of an object that sways before a drifting background, with their alpha."""
    (width, height), foot = _SIZE, (image.shape[1] / 2, image.shape[0])
    for time in np.linspace(-1, 1, frames):
        sway = similarity(0.04 * time, 0.9 * height / len(image), foot, (width * (0.5 + 0.05 * time), 1.03 * height))[
            :2
        ]
        moved = cv2.warpAffine(image, sway, _SIZE, flags=cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE)
        moved_alpha = cv2.warpAffine(alpha, sway, _SIZE)
        yield place_over([moved], moved_alpha, [pan_background(background, _SIZE, time)])[0], moved_alpha


def write_clip(path: Path, frames: Iterable[tuple[Image, Image]]) -> None:
    """Write the images as H.264, and their alpha without loss beside it."""
    with av.open(str(path), "w") as video, av.open(str(path.with_suffix(".alpha.mkv")), "w") as mattes:
        streams = video.add_stream("libx264", _FPS, {"crf": "18"}), mattes.add_stream("ffv1", _FPS)
        streams[0].cctx.colorspace, streams[1].cctx.pix_fmt = 1, "gray"  # BT.709
        for index, (image, alpha) in enumerate(frames):
            pictures = to_video_frame(to_planes(image)), av.VideoFrame.from_ndarray(alpha, "gray")
            for container, stream, picture in zip((video, mattes), streams, pictures, strict=True):
                if not index:
                    stream.cctx.height, stream.cctx.width = alpha.shape
                container.mux(stream.encode(picture))
        for container, stream in zip((video, mattes), streams, strict=True):
            container.mux(stream.encode(None))


def main(argv: Sequence[str] | None = None) -> None:
    """Write the clips."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("output", type=Path, help="folder for the clips")
    parser.add_argument("--scenes", type=int, default=3, help="number of rendered scenes")
    parser.add_argument("--mattes", type=Path, help="folder of photographs with true alpha")
    parser.add_argument("--screens", type=Path, nargs="+", default=[], metavar="VIDEO", help="videos to key")
    parser.add_argument("--backgrounds", type=Path, help="folder of photographs to put behind them")
    parser.add_argument("--frames", type=int, default=12, help="frames per clip")
    arguments = parser.parse_args(argv)
    if bool(arguments.mattes or arguments.screens) != bool(arguments.backgrounds):
        parser.error("--backgrounds: goes with --mattes or --screens; give both")
    arguments.output.mkdir(parents=True, exist_ok=True)
    for seed in range(arguments.scenes):
        write_clip(arguments.output / f"creature-{seed}.mp4", render_creature(seed, arguments.frames))
    if arguments.mattes:
        paths = (sorted(folder.iterdir()) for folder in (arguments.mattes / "images", arguments.backgrounds))
        for path, background in zip(*paths, strict=False):
            alpha = read_gray(arguments.mattes / "alpha" / f"{path.stem}.png")
            frames = move_photograph(read_image(path), alpha, read_image(background), arguments.frames)
            write_clip(arguments.output / f"{path.stem}.mp4", frames)
    if arguments.screens:
        backgrounds = cycle(sorted(arguments.backgrounds.iterdir()))
        for video in arguments.screens:
            cutouts = [key_screen(frame.image) for frame in islice(open_frames(video), arguments.frames)]
            for name, setting in _SETTINGS.items():
                frames = replace_screen(cutouts, read_image(next(backgrounds)), *setting)
                write_clip(arguments.output / f"{video.stem}-{name}.mp4", frames)


if __name__ == "__main__":
    main()
