"""Accuracy, steadiness, time and memory of `isomer segment` on whole videos, and sheets to look at.

    python benchmarks/whole.py FOLDER [--videos NAME ...] [--mattes FOLDER] [--sheet sheet.jpg]
        [--composites FOLDER --photo PHOTO] [OPTIONS OF isomer segment]

The folder has each video as `NAME.mp4` and its true masks as `NAME/<frame index>.png`, in which 255 must be kept, 0
must not, and 128 may be. The measures are in percent:

* *J* is the mean over the frames with a true mask,
* *flawed* the share of those in which a missing or an extra region holds a disk of 1.5 % of the diagonal: a hand, but
  not an outline,
* *pops* the share of all frames in which a disk of 1 % of the diagonal appears or vanishes, although the image has not
  changed there.

A video is *clean* if no frame is flawed and pops are at most 1. Each video runs in a new process, whose time includes
its start. The sheet shows the three worst frames and the largest pop of each video, with missing or vanished pixels in
blue and extra or new ones in red.
"""

import argparse
import csv
import json
import shlex
import sys
import tempfile
from collections.abc import Container, Iterable, Iterator, Sequence
from itertools import pairwise
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray
from speed import ISOMER, CommandRun, measure_command

from isomer.cli._arguments import add_options, parse_options
from isomer.errors import InputError
from isomer.media.images.files import read_gray, read_image
from isomer.options import SegmenterOptions

type Image = NDArray[Any]
"""uint8 [H, W, 3] in OpenCV's order, BGR."""
type Mask = NDArray[np.bool_]

_FLAW, _POP = 0.015, 0.01  # diameter of the disk that a flaw and a pop hold, as a fraction of the diagonal
_HAZE = 0.02  # the same for a half-transparent patch
_VISIBLE = 51  # alpha times 255 from which on a pixel belongs to a region, in the measure of specks
_MIN_SPECK = 12 / (1280**2 + 720**2)  # area of a speck, as a fraction of the diagonal squared
_MAX_SPECK = 0.003  # and as a fraction of the area of all regions
_SPECK_DISTANCE = 0.004  # from the larger regions, as a fraction of the diagonal
_SHARP = 2  # pixels from the outline within which alpha may be soft without being fringe
_FRINGE_STEP = 4  # frames from one that is scored for fringe to the next
_MIN_OUTLINE = 100  # pixels of outline that fringe is divided by at least
_NEAR = 2  # pixels by which a mask may miss a point on a held thing
_MAX_CHANGE = 10  # gray levels by which a pixel differs from its source in the frame before, if it has not changed
_MAX_CLEAN_POPS = 1.0  # percent of the frames
_WORST_FRAMES = 3  # of each video on the sheet
_COMPOSITE_STEP = 10  # frames from one composite to the next
_TILE = (400, 240)  # largest size of a frame on a sheet, as (width, height)
_SHEET_WIDTH = 2000  # pixels that a row of composites fills at most
_LINE = 16  # height of a label in pixels
_BLUE, _RED = (255, 90, 40), (40, 40, 255)


class Difference(NamedTuple):
    """The pixels that the mask of a frame lacks or has in excess, compared with the true mask or the frame before."""

    frame: int
    missing: Mask
    extra: Mask
    thickness: float  # diameter of the largest disk in them, as a fraction of the diagonal

    @property
    def is_flaw(self) -> bool:
        """Whether the pixels are more than a slightly wrong outline."""
        return self.thickness > _FLAW


class Scores(NamedTuple):
    """Scores of a video, or their means, in percent."""

    j: float
    flawed: float
    pops: float

    @property
    def is_clean(self) -> bool:
        """Whether the video could be delivered as it is."""
        return self.flawed == 0 and self.pops <= _MAX_CLEAN_POPS


def find_videos(folder: Path, names: Sequence[str] = ()) -> list[Path]:
    """Return the videos of a folder that have true masks, or those of them with the given names."""
    videos = {path.stem: path for path in sorted(folder.glob("*.mp4")) if any(path.with_suffix("").glob("*.png"))}
    if not videos:
        raise InputError(f"{folder}: no videos with true masks; give a folder with NAME.mp4 and NAME/00000.png")
    if unknown := [name for name in names if name not in videos]:
        raise InputError(f"{', '.join(unknown)}: no such video; choose from {', '.join(videos)}")
    return [videos[name] for name in names or videos]


def segment(video: Path, mattes: Path, options: Sequence[str], program: Sequence[str] = ISOMER) -> CommandRun | None:
    """Write the mattes of a video into a folder, unless it exists.

    Returns:
        Time and memory of the run that wrote the mattes, which are saved beside the folder. None if they were written
        by another program.
    """
    record = mattes.with_name(f"{mattes.name}.json")
    if not mattes.exists():
        mattes.parent.mkdir(parents=True, exist_ok=True)
        run = measure_command(
            [*program, "segment", str(video), "-q", "--format", "mattes", "-o", str(mattes), *options]
        )
        record.write_text(json.dumps({"options": list(options), **run._asdict()}))
    if not record.exists():
        return None
    values = json.loads(record.read_text())
    if (earlier := values.pop("options")) != list(options):
        raise InputError(
            f"{mattes}: contains mattes made with {shlex.join(earlier) or 'no options'}; use another folder"
        )
    return CommandRun(**values)


def read_options(options: Sequence[str]) -> SegmenterOptions:
    """Return the options of `isomer segment` that set up the networks, to run these in this process."""
    parser = argparse.ArgumentParser(usage=argparse.SUPPRESS)
    add_options(parser, SegmenterOptions)
    arguments, others = parser.parse_known_args(options)
    if others:
        raise InputError(f"{shlex.join(others)}: not an option of the networks; leave it out")
    return parse_options(SegmenterOptions, arguments)


def read_images(video: Path) -> Iterator[Image]:
    """Yield the frames of a video, decoded by OpenCV so that the measure does not change with the measured program."""
    capture = cv2.VideoCapture(str(video))
    while (image := capture.read()[1]) is not None:
        yield image


def find_mattes(video: Path, mattes: Path) -> list[Path]:
    """Return the files of a video's mattes in a folder, in the order of the frames."""
    paths, sizes = sorted(mattes.rglob("*.png")), [image.shape[:2] for image in read_images(video)]
    if len(paths) != len(sizes) or len(sizes) < 2 or read_gray(paths[0]).shape != sizes[0]:
        raise InputError(f"{mattes}: must have one matte of the same size for each frame of {video}; remove the folder")
    return paths


def measure_thickness(region: Mask) -> float:
    """Return the diameter of the largest disk in a mask, as a fraction of the diagonal."""
    distances = cv2.distanceTransform(np.pad(region, 1).view(np.uint8), cv2.DIST_L2, 3)
    return 2 * float(distances.max()) / float(np.hypot(*region.shape))


def compare_with_truth(video: Path, masks: Sequence[Mask]) -> Iterator[tuple[float, Difference]]:
    """Yield J and the wrong pixels of each frame that has a true mask."""
    for path in sorted(video.with_suffix("").glob("*.png")):
        index = int(path.stem)
        yield compare_frame(index, masks[index], read_gray(path))


def compare_frame(index: int, mask: Mask, truth: NDArray[np.uint8]) -> tuple[float, Difference]:
    """Return J and the wrong pixels of one frame."""
    missing, extra = (truth == 255) & ~mask, (truth == 0) & mask
    j = 1 - np.count_nonzero(missing | extra) / (np.count_nonzero((truth == 255) | extra) or 1)
    return float(j), Difference(index, missing, extra, max(measure_thickness(missing), measure_thickness(extra)))


def find_pops(frames: Iterable[Image], masks: Sequence[Mask]) -> Iterator[Difference]:
    """Yield the changes of the mask that neither motion nor a change of the image explains."""
    flow = cv2.DISOpticalFlow.create(cv2.DISOPTICAL_FLOW_PRESET_FAST)
    rows, columns = np.indices(masks[0].shape, np.float32)
    images = (cv2.blur(image, (3, 3)) for image in frames)
    for index, (previous, image) in enumerate(pairwise(images), 1):
        mask, is_changed = masks[index], masks[index] != masks[index - 1]
        if measure_thickness(is_changed) <= _POP:  # a pop is a part of these pixels, so the flow is not needed
            continue
        gray, previous_gray = (cv2.cvtColor(colors, cv2.COLOR_BGR2GRAY) for colors in (image, previous))
        backward = flow.calc(gray, previous_gray, None)  # type: ignore[call-overload]
        x, y = columns + backward[..., 0], rows + backward[..., 1]
        change = cv2.absdiff(image, cv2.remap(previous, x, y, cv2.INTER_LINEAR)).max(axis=2)
        moved = cv2.remap(masks[index - 1].view(np.uint8), x, y, cv2.INTER_NEAREST) > 0
        popped = is_changed & (mask != moved) & (cv2.blur(change, (5, 5)) < _MAX_CHANGE)
        if (thickness := measure_thickness(popped)) > _POP:
            yield Difference(index, popped & ~mask, popped & mask, thickness)


def score(video: Path, mattes: Path) -> tuple[Scores, Image]:
    """Return the scores of the mattes of a video, and its row of the sheet."""
    masks = [read_gray(path) > 127 for path in find_mattes(video, mattes)]
    j, errors = zip(*compare_with_truth(video, masks), strict=True)
    pops = list(find_pops(read_images(video), masks))
    flawed = fmean(error.is_flaw for error in errors)
    scores = Scores(100 * fmean(j), 100 * flawed, 100 * len(pops) / (len(masks) - 1))

    shown = [("frame", error) for error in _thickest(errors, _WORST_FRAMES)]
    shown += [("pop at", pop) for pop in _thickest(pops, 1)]
    indices = {difference.frame for _, difference in shown}
    images = {index: image for index, image in enumerate(read_images(video)) if index in indices}
    tiles = [
        label(_tint(images[difference.frame], masks[difference.frame], difference), f"{kind} {difference.frame}")
        for kind, difference in shown
    ]
    return scores, label(np.hstack([_pad(tile, _TILE[0]) for tile in tiles]), video.stem, line=2)


def measure_haze(video: Path, mattes: Path) -> float:
    """Return the percentage of frames with a half-transparent patch that is thicker than most hair and motion blur."""
    alphas = map(read_gray, find_mattes(video, mattes))
    return 100 * fmean(measure_thickness((alpha > 12) & (alpha < 230)) > _HAZE for alpha in alphas)


def measure_fringe(video: Path, mattes: Path) -> float:
    """Return the half-transparent pixels away from the outline for each 100 pixels of it, in the median frame.

    Only the lower half of the object counts, where people have little hair.
    """
    scores = []
    for alpha in map(read_gray, find_mattes(video, mattes)[::_FRINGE_STEP]):
        mask = (alpha > 127).view(np.uint8)
        _, top, _, height = cv2.boundingRect(mask)
        outline = mask > cv2.erode(mask, np.ones((3, 3), np.uint8))
        is_near = cv2.morphologyEx(mask, cv2.MORPH_GRADIENT, np.ones((2 * _SHARP + 1,) * 2, np.uint8)) > 0
        fringe = (alpha > 12) & (alpha < 243) & ~is_near
        middle = top + height // 2
        scores.append(100 * np.count_nonzero(fringe[middle:]) / max(np.count_nonzero(outline[middle:]), _MIN_OUTLINE))
    return float(np.median(scores))


def has_speck(alpha: Image) -> bool:
    """Return whether a small region of alpha floats beside the larger ones. A few rightly do, such as a ball."""
    is_visible, diagonal = alpha >= _VISIBLE, np.hypot(*alpha.shape)
    _, labels, stats, _ = cv2.connectedComponentsWithStats(is_visible.view(np.uint8))
    areas = stats[:, cv2.CC_STAT_AREA]
    areas[0] = 0  # the background
    is_large = areas >= _MAX_SPECK * areas.sum()
    is_small = ~is_large & (areas >= _MIN_SPECK * diagonal**2)
    if not is_small.any():
        return False
    distances = cv2.distanceTransform((~is_large[labels]).view(np.uint8), cv2.DIST_L2, 3)
    is_small[labels[distances < _SPECK_DISTANCE * diagonal]] = False
    return bool(is_small.any())


def measure_specks(video: Path, mattes: Path) -> float:
    """Return the percentage of frames with a speck."""
    return 100 * fmean(has_speck(read_gray(path)) for path in find_mattes(video, mattes))


def is_point_right(mask: Mask, x: int, y: int, *, is_kept: bool) -> bool:
    """Return whether a mask comes near a point to keep, or leaves out one not to keep."""
    if is_kept:
        return bool(mask[max(y - _NEAR, 0) : y + _NEAR + 1, max(x - _NEAR, 0) : x + _NEAR + 1].any())
    return not mask[y, x]


def score_held(points: Path, mattes: Path) -> float:
    """Return the percentage of right points, averaged over the things; `mattes` has a folder for each video."""
    things: dict[tuple[str, str], list[bool]] = {}
    for point in csv.DictReader(points.read_text().splitlines(), delimiter="\t"):
        mask = read_gray(mattes / point["video"] / f"{int(point['frame']):05d}.png") > 127
        is_right = is_point_right(mask, int(point["x"]), int(point["y"]), is_kept=point["keep"] == "1")
        things.setdefault((point["video"], point["what"]), []).append(is_right)
    return 100 * fmean(map(fmean, things.values()))


def average(scores: Sequence[Scores]) -> Scores:
    """Return the means over videos."""
    return Scores(*map(fmean, zip(*scores, strict=True)))


def read_photo(path: Path) -> Image:
    """Return the image in a file."""
    return cv2.cvtColor(read_image(path), cv2.COLOR_RGB2BGR)


def draw_composites(
    video: Path, mattes: Path, photo: Image, indices: Container[int], size: tuple[int, int] = _TILE
) -> Iterator[Image]:
    """Yield some frames of a video over a photograph, numbered and resized to fit a size of (width, height)."""
    for index, (image, path) in enumerate(zip(read_images(video), find_mattes(video, mattes), strict=True)):
        if index in indices:
            alpha = read_gray(path)[..., None] / 255
            background = cv2.resize(photo, image.shape[1::-1], interpolation=cv2.INTER_AREA)
            composite = alpha * image + (1 - alpha) * background
            yield label(fit(composite.round().astype(np.uint8), size), str(index))


def arrange_tiles(tiles: Sequence[Image]) -> Image:
    """Return a sheet with images of one size, row by row."""
    columns = _SHEET_WIDTH // tiles[0].shape[1]
    return _stack([np.hstack(tiles[start : start + columns]) for start in range(0, len(tiles), columns)])


def write_image(path: Path, image: Image) -> None:
    """Write an image in the format of the path's suffix."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(cv2.imencode(path.suffix, image)[1].tobytes())


def _thickest(differences: Sequence[Difference], count: int) -> list[Difference]:
    return sorted(differences, key=lambda difference: -difference.thickness)[:count]


def _tint(image: Image, mask: Mask, difference: Difference) -> Image:
    """Return a tile in which the background is dark and the differing pixels are tinted."""
    tinted = np.where(mask[..., None], image, image // 3)
    for pixels, color in (difference.missing, _BLUE), (difference.extra, _RED):
        tinted[pixels] = 0.4 * image[pixels] + 0.6 * np.array(color)
    return fit(tinted, _TILE)


def fit(image: Image, size: tuple[int, int]) -> Image:
    """Return an image that is resized to fit a size of (width, height)."""
    scale = min(size[0] / image.shape[1], size[1] / image.shape[0])
    return cv2.resize(image, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)


def label(image: Image, text: str, line: int = 1) -> Image:
    """Write a text into the top left corner of an image, and return the image."""
    width = cv2.getTextSize(text, cv2.FONT_HERSHEY_PLAIN, 1, 1)[0][0]
    image[_LINE * (line - 1) : _LINE * line, : width + 6] = 0
    return cv2.putText(image, text, (3, _LINE * line - 4), cv2.FONT_HERSHEY_PLAIN, 1, (255, 255, 255))


def _pad(image: Image, width: int) -> Image:
    return np.pad(image, ((0, 0), (0, width - image.shape[1]), (0, 0)))


def _stack(rows: Sequence[Image]) -> Image:
    width = max(row.shape[1] for row in rows)
    return np.vstack([_pad(row, width) for row in rows])


def _print_row(name: str, scores: Scores, clean: str, runs: Sequence[CommandRun | None]) -> None:
    """Print scores, mean processor time and highest peak of memory; the last two only if all runs were measured."""
    measured, cost = [run for run in runs if run], " | "
    if len(measured) == len(runs):
        cost = f"{fmean(run.cpu_seconds for run in measured):.1f} | {max(run.peak_mb for run in measured):.0f}"
    print(f"| {name} | {scores.j:.1f} | {scores.flawed:.0f} | {scores.pops:.1f} | {clean} | {cost} |", flush=True)


def measure_videos(arguments: argparse.Namespace, options: Sequence[str], folder: Path) -> None:
    """Print the table and write the sheets; `folder` takes the mattes."""
    videos = find_videos(arguments.folder, arguments.videos)
    if bool(arguments.composites) != bool(arguments.photo):
        raise InputError("--composites and --photo: one needs the other; give both")
    if arguments.sheet and not cv2.haveImageWriter(str(arguments.sheet)):
        raise InputError(f"{arguments.sheet}: not the name of an image; end it with .jpg or .png")
    photo = read_photo(arguments.photo) if arguments.photo else None

    print("| video | J | flawed | pops | clean | processor s | peak MB |\n|" + " --- |" * 7, flush=True)
    runs, all_scores, rows = [], [], []
    for video in videos:
        mattes = folder / video.stem
        runs.append(segment(video, mattes, options))
        scores, row = score(video, mattes)
        all_scores.append(scores)
        rows.append(row)
        _print_row(video.stem, scores, "yes" if scores.is_clean else "", runs[-1:])
        if photo is not None:
            tiles = list(draw_composites(video, mattes, photo, range(0, sys.maxsize, _COMPOSITE_STEP)))
            write_image(arguments.composites / f"{video.stem}.jpg", arrange_tiles(tiles))
    clean = f"{sum(scores.is_clean for scores in all_scores)} of {len(videos)}"
    _print_row("**all**", average(all_scores), clean, runs)
    if arguments.sheet:
        write_image(arguments.sheet, _stack(rows))


def main(argv: Sequence[str] | None = None) -> int:
    """Measure the videos and return the exit code."""
    formatter = argparse.RawDescriptionHelpFormatter
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=formatter, allow_abbrev=False)
    parser.add_argument("folder", type=Path, help="videos with their true masks")
    parser.add_argument("--videos", nargs="+", default=[], metavar="NAME", help="measure only these videos")
    parser.add_argument("--mattes", type=Path, metavar="FOLDER", help="keep the mattes here, and reuse those in it")
    parser.add_argument("--sheet", type=Path, help="image file for the worst frames")
    parser.add_argument("--composites", type=Path, metavar="FOLDER", help="write sheets of every tenth frame here")
    parser.add_argument("--photo", type=Path, help="background of the composites")
    arguments, options = parser.parse_known_args(argv)
    try:
        with tempfile.TemporaryDirectory() as temporary:
            measure_videos(arguments, options, arguments.mattes or Path(temporary))
    except InputError as error:
        print(error, file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
