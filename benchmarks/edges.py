"""Errors of alpha on clips whose alpha is known, through the command and beside a peer; and enlarged edges.

    python benchmarks/edges.py FOLDER [--run OPTIONS ...] [--peer MODEL.onnx] [--sheet edges.png] [--mattes FOLDER]

The folder has each clip as `NAME.mp4` and its alpha as `NAME.alpha.mkv`; `alpha_clips.py` composes such clips. Each
`--run` gives the options of one row, such as `--run="--edges matte"`. The measures are in percent:

* *edge* is the mean error of alpha within 8 pixels of the true outline,
* *flicker* the same of its change from frame to frame,
* *spotted* the share of frames with a wrong spot, such as a hole, that holds a disk of a 60th of the frame's height.

The peer is RobustVideoMatting, which finds only people: `rvm_mobilenetv3_fp32.onnx` of its authors (GPL-3.0).
`--mattes` takes photographs in `images` with their true `alpha`, and prints the sum of the absolute errors in
thousands. Their map is the blurred true mask, so that only the edges are measured.
"""

import argparse
import shlex
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from pathlib import Path

import av
import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.cli.main import main as run_command
from isomer.edges.edge_refiner import EdgeRefiner
from isomer.errors import InputError
from isomer.media import Frame, open_frames
from isomer.media.images.files import read_gray, read_image
from isomer.options import EDGES

type Image = NDArray[np.uint8]
type Method = Callable[[Path], Iterator[Image]]
"""Function from a clip to its cutouts, RGBA."""

_NEAR = 8  # pixels from the true outline
_SPOTS = 60  # a spot is wrong if it holds a disk of the frame's height divided by this
_PEER_SIDE = 512  # longer side at which the peer runs, as its authors recommend
_CLOSE_UP, _ZOOM = 200, 2  # side of a close-up in pixels of the clip, and its enlargement


def find_clips(folder: Path) -> list[Path]:
    """Return the clips of a folder that have true alpha."""
    clips = [clip for clip in sorted(folder.glob("*.mp4")) if clip.with_suffix(".alpha.mkv").exists()]
    if not clips:
        raise InputError(f"{folder}: no such clips; give a folder with NAME.mp4 and NAME.alpha.mkv")
    return clips


def run_isomer(options: str, clip: Path) -> Iterator[Image]:
    """Yield the cutouts of the command."""
    with tempfile.TemporaryDirectory() as folder:
        out = Path(folder, "cutouts")
        if code := run_command(
            ["segment", str(clip), "-q", "--no-reuse", "--format", "cutouts", "-o", str(out), *shlex.split(options)]
        ):
            sys.exit(code)
        for path in sorted(out.glob("*.png")):
            yield cv2.cvtColor(cv2.imread(str(path), cv2.IMREAD_UNCHANGED), cv2.COLOR_BGRA2RGBA)


def run_peer(model: Path, clip: Path) -> Iterator[Image]:
    """Yield the cutouts of RobustVideoMatting."""
    from isomer.runtime.backends.onnx_core import open_session

    session, state = open_session(model, "cpu", None), [np.zeros((1, 1, 1, 1), np.float32)] * 4
    for frame in open_frames(clip):
        inputs = {f"r{number}i": values for number, values in enumerate(state, 1)} | {
            "src": frame.image.transpose(2, 0, 1)[None] / np.float32(255),
            "downsample_ratio": np.array([min(_PEER_SIDE / max(frame.size), 1)], np.float32),
        }
        colors, alpha, *state = session.run(None, inputs)
        yield np.rint(255 * np.concatenate([colors[0], alpha[0]]).transpose(1, 2, 0)).astype(np.uint8)


def read_truth(clip: Path) -> list[Image]:
    """Return the true alpha of each frame."""
    with av.open(str(clip.with_suffix(".alpha.mkv"))) as container:
        return [frame.to_ndarray(format="gray") for frame in container.decode(video=0)]


def score(alphas: Iterable[Image], truths: Iterable[Image]) -> NDArray[np.float64]:
    """Return edge, flicker and spotted of a clip, in percent."""
    rows, before = [], None
    for alpha, truth in zip(alphas, truths, strict=True):
        error = (alpha.astype(np.float32) - truth) / 255
        is_near = cv2.morphologyEx((truth > 127).view(np.uint8), cv2.MORPH_GRADIENT, _disk(2 * _NEAR + 1)) > 0
        spots = cv2.erode((np.abs(error) > 0.5).view(np.uint8), _disk(max(len(truth) // _SPOTS, 1)), borderValue=0)
        flicker = np.nan if before is None else np.abs(error - before)[is_near].mean()
        rows.append((np.abs(error)[is_near].mean(), flicker, spots.any()))
        before = error
    return 100 * np.nanmean(rows, 0)


def _disk(diameter: int) -> Image:
    return cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (diameter, diameter))


def enlarge_edge(cutout: Image, truth: Image) -> Image:
    """Return the part of a cutout with the most soft pixels in truth, over black above and over white below."""
    side = min(_CLOSE_UP, *truth.shape)
    softness = cv2.blur(np.minimum(truth, 255 - truth).astype(np.float32), (side, side))
    center = np.unravel_index(softness.argmax(), truth.shape)
    top, left = np.clip(np.subtract(center, side // 2), 0, np.subtract(truth.shape, side))
    part = cutout[top : top + side, left : left + side]
    alpha = part[..., 3:] / 255
    both = np.vstack([alpha * part[..., :3] + (1 - alpha) * gray for gray in (0, 255)])
    return cv2.resize(both.round().astype(np.uint8), (_ZOOM * _CLOSE_UP, 2 * _ZOOM * _CLOSE_UP))


def score_clips(clips: list[Path], methods: dict[str, Method], sheet: Path | None) -> None:
    """Print a row for each method and clip; the sheet has a column for each method."""
    print("| | clip | edge | flicker | spotted |\n| --- | --- | --- | --- | --- |")
    columns = []
    for name, method in methods.items():
        rows, close_ups = {}, []
        for clip in clips:
            cutouts, truths = list(method(clip)), read_truth(clip)
            rows[clip.stem] = score((cutout[..., 3] for cutout in cutouts), truths)
            close_ups.append(enlarge_edge(cutouts[len(truths) // 2], truths[len(truths) // 2]))
        for clip_name, (edge, flicker, spotted) in (rows | {"**mean**": np.mean(list(rows.values()), 0)}).items():
            print(f"| {name} | {clip_name} | {edge:.1f} | {flicker:.1f} | {spotted:.0f} |", flush=True)
        columns.append(cv2.putText(np.vstack(close_ups), name, (6, 22), cv2.FONT_HERSHEY_PLAIN, 1.4, (255, 255, 0)))
    if sheet:
        cv2.imwrite(str(sheet), cv2.cvtColor(np.hstack(columns), cv2.COLOR_RGB2BGR))


def score_photographs(folder: Path) -> None:
    """Print the errors on photographs with true alpha."""
    print("\n| edges | photographs |\n| --- | --- |")
    for edges in EDGES:
        refine, sums = EdgeRefiner(edges), []
        for path in sorted((folder / "images").iterdir()):
            truth = read_gray(folder / "alpha" / f"{path.stem}.png")
            values = cv2.GaussianBlur((truth > 127) * np.uint8(255), (0, 0), max(truth.shape) / 250)
            alpha = refine(Frame(0, read_image(path), 0, path.stem), values).alpha_values()
            sums.append(cv2.norm(alpha, truth, cv2.NORM_L1) / 255 / 1000)
        print(f"| {edges} | {np.mean(sums):.2f} |")


def main() -> None:
    """Measure and print the tables."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="clips with their true alpha")
    parser.add_argument("--run", action="append", metavar="OPTIONS", help="options of a row (default: none, and matte)")
    parser.add_argument("--peer", type=Path, metavar="MODEL", help="ONNX file of RobustVideoMatting")
    parser.add_argument("--sheet", type=Path, help="image file for the enlarged edges")
    parser.add_argument("--mattes", type=Path, help="folder of photographs with true alpha")
    arguments = parser.parse_args()
    try:
        clips = find_clips(arguments.folder)
    except InputError as error:
        parser.error(str(error))
    methods = {options or "default": partial(run_isomer, options) for options in arguments.run or ("", "--edges matte")}
    peer = {"RobustVideoMatting": partial(run_peer, arguments.peer)} if arguments.peer else {}
    score_clips(clips, methods | peer, arguments.sheet)
    if arguments.mattes:
        score_photographs(arguments.mattes)


if __name__ == "__main__":
    main()
