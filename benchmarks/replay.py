"""Score the anchors on which the tracker agrees. The networks' answers are stored, so a replay is quick.

    python benchmarks/replay.py SET ... --store FOLDER [--videos NAME ...] [--rule NAME=VALUE ...] [--fill]
        [--sheet sheet.jpg]

A set has `NAME.mp4` with true masks in `NAME`, as `whole` does, or `NAME/frames` with `NAME/masks`, as `davis-train`
does. A video without true masks is only drawn on the sheet. Where few frames have a true mask, the nearest anchors are
moved to them. The measures are those of `whole.py`, but of SAM 2's masks, without filling and edges. So they compare
rules with each other, and not with an output of Isomer. `--fill` scores the maps of all frames instead, for the rules
of key frames; the flow and the detail network then run each time.

The store has the votes, and each answer of SAM 2 by its input: about 100 MB for a video. A rule takes time only where
it changes an input. Take a new store after a change of the weights or of the votes.
"""

import argparse
import hashlib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import fields, replace
from itertools import cycle
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple

import cv2
import numpy as np
import whole
from numpy.typing import NDArray

from isomer.flow.network_input import VIEWS, View
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import Logits, Probability, probability_from_uint8, to_logits
from isomer.media import Frame, open_frames
from isomer.media.images.files import read_gray
from isomer.objects.filling.frame_detail import NetworkDetail
from isomer.options import SegmenterOptions
from isomer.pipeline.frames.shot_list import split_into_spans
from isomer.pipeline.maps.main_maps import prepare_vote
from isomer.pipeline.stream_networks import StreamNetworks
from isomer.runtime.network import Inputs, NetworkFunction
from isomer.runtime.networks.sam2 import Sam2
from isomer.storage.inputs import fingerprint_frames
from isomer.system.files import atomic_path
from isomer.tracking.agreement import agree, sharpen
from isomer.tracking.anchors import spread_anchors
from isomer.tracking.drawing import IntervalDrawer
from isomer.tracking.held_things import find_held_things
from isomer.tracking.passes import ShotTracker
from isomer.tracking.references import Finder
from isomer.tracking.rules import Rules
from isomer.tracking.tracks import run_in_turn
from isomer.tracking.votes import Vote, read_vote

type Arrays = list[NDArray[Any]]

_TILES, _TILE = 8, (240, 200)  # anchors of a video on the sheet, and their largest size as (width, height)
_TINT = (200, 0, 200)  # of the background on the sheet


class Video(NamedTuple):
    """The frames of a video, and the files of its true masks by the index of their frame."""

    name: str
    path: Path
    truths: dict[int, Path]


def find_videos(folder: Path) -> Iterator[Video]:
    """Yield the videos of a set."""
    files = [(path.stem, path, path.with_suffix("")) for path in folder.glob("*.mp4")]
    sequences = [(path.parent.name, path, path.with_name("masks")) for path in folder.glob("*/frames")]
    for name, path, masks in sorted(files + sequences):
        yield Video(name, path, {int(mask.stem): mask for mask in masks.glob("*.png")})


def recall(file: Path, compute: Callable[[], Arrays]) -> Arrays:
    """Return the arrays in a file, which are computed if it does not exist yet."""
    if not file.exists():
        with atomic_path(file) as temporary, temporary.open("wb") as stream:
            np.savez(stream, *compute())
    with np.load(file) as arrays:
        return list(arrays.values())


class StoredSam(Sam2):
    """SAM 2, whose networks run only on inputs that a folder has no answer for."""

    def __init__(self, store: Path) -> None:
        super().__init__()
        self._store = store

    def _get_part(self, part: str, side: int) -> NetworkFunction:
        network = super()._get_part(part, side)

        def run(inputs: Inputs) -> Arrays:
            digest = hashlib.sha1(part.encode())
            for values in inputs.values():
                digest.update(np.ascontiguousarray(values))
            return recall(self._store / f"{digest.hexdigest()}.npz", lambda: network(inputs))

        return run


def place_anchors(positions: range, labelled: Sequence[int], rules: Rules) -> list[int]:
    """Return the first anchors of a shot; if few of its frames have a true mask, all of those are anchors."""
    anchors = spread_anchors(positions, rules)
    if len(labelled) == len(positions):
        return anchors
    nearest = {min(anchors, key=lambda anchor: abs(anchor - position)) for position in labelled}
    return sorted(set(anchors) - nearest | set(labelled))


class Replay:
    """Runs the agreement of the tracker, or all of it with `fills`, with the answers in a store."""

    def __init__(self, store: Path, rules: Rules, fills: bool = False) -> None:
        store.mkdir(parents=True, exist_ok=True)
        self._store, self._rules, self._fills = store, rules, fills
        self._networks, self._sam = StreamNetworks(SegmenterOptions()), StoredSam(store)

    def __call__(self, video: Video) -> Iterator[tuple[Frame, Logits]]:
        """Yield the anchors of a video with the logits of its objects."""
        key = fingerprint_frames(video.path)
        for span, frames in split_into_spans(open_frames(video.path)):
            if not span.is_blank:
                yield from self._replay_shot(list(frames), key, video)

    def _replay_shot(self, shot: Sequence[Frame], key: str, video: Video) -> Iterator[tuple[Frame, Logits]]:
        frames, rules = Shot(shot.__getitem__, range(len(shot))), self._rules
        finder = Finder(frames, self._sam, rules.side)

        def vote(position: int, view: View) -> Probability:
            file = self._store / f"{key}-{shot[position].index}-{VIEWS.index(view)}.npz"
            [values] = recall(file, lambda: [prepare_vote(self._networks, False, frames, position, view)().probability])
            return values

        if self._fills:
            yield from zip(shot, self._fill(finder, vote, len(shot)), strict=True)
            return
        labelled = [position for position, frame in enumerate(shot) if frame.index in video.truths]
        positions = place_anchors(range(len(shot)), labelled, rules)
        votes = [read_vote(n, vote(n, view), finder.shape, rules) for n, view in zip(positions, cycle(VIEWS))]
        anchors = agree(finder, votes, (), rules, run_in_turn)
        if rules.drawing_side != rules.side:
            anchors = sharpen(Finder(frames, self._sam, rules.drawing_side), anchors, (), rules, run_in_turn)
        things = find_held_things(finder, votes, anchors, rules, run_in_turn) or anchors
        for anchor, thing in zip(anchors, things, strict=True):
            yield shot[anchor.position], np.maximum(anchor.logits, thing.logits)

    def _fill(self, finder: Finder, vote: Callable[[int, View], Probability], length: int) -> Iterator[Logits]:
        tracker = ShotTracker(finder, finder, lambda n, view: lambda: Vote(vote(n, view), np.asarray), self._rules)
        drawer = IntervalDrawer(finder, NetworkDetail(self._networks.detail, key_weight=0), self._rules)
        for interval in tracker.track(range(length)):
            frames = Shot(finder.frames.frame, range(length), cached_frames=2 * self._rules.max_spacing)
            yield from (to_logits(probability_from_uint8(maps.values)) for maps in drawer.draw(interval, frames))


def score(video: Video, anchors: Sequence[tuple[Frame, Logits]]) -> tuple[float, float]:
    """Return J and *flawed* of the anchors that have a true mask, in percent."""
    overlaps, flaws = [], []
    for frame, logits in anchors:
        if frame.index in video.truths:
            truth = read_gray(video.truths[frame.index])
            j, error = whole.compare_frame(frame.index, resize_map(logits, *truth.shape) > 0, truth)
            overlaps.append(j)
            flaws.append(error.is_flaw)
    return 100 * fmean(overlaps), 100 * fmean(flaws)


def measure_pops(frames: Sequence[tuple[Frame, Logits]]) -> float:
    """Return *pops* of all frames of a video, in percent."""
    images = [cv2.cvtColor(frame.image, cv2.COLOR_RGB2BGR) for frame, _ in frames]
    masks = [resize_map(logits, *images[0].shape[:2]) > 0 for _, logits in frames]
    return 100 * len(list(whole.find_pops(images, masks))) / max(len(masks) - 1, 1)


def draw_row(video: Video, anchors: Sequence[tuple[Frame, Logits]]) -> whole.Image:
    """Return some anchors side by side, with a tinted background."""
    row = np.zeros((_TILE[1], _TILES * _TILE[0], 3), np.uint8)
    for column, index in enumerate(np.linspace(0, len(anchors) - 1, _TILES).round().astype(int)):
        frame, logits = anchors[index]
        tile = whole.fit(cv2.cvtColor(frame.image, cv2.COLOR_RGB2BGR), _TILE)
        height, width = tile.shape[:2]
        is_background = resize_map(logits, height, width) <= 0
        tile[is_background] = 0.3 * tile[is_background] + 0.7 * np.array(_TINT)
        left = column * _TILE[0]
        row[:height, left : left + width] = tile
    return whole.label(row, video.name)


def parse_rule(text: str) -> tuple[str, float]:
    """Return the name and the value of `NAME=VALUE`."""
    name, _, value = text.partition("=")
    types = {field.name: field.type for field in fields(Rules)}
    if name not in types:
        raise argparse.ArgumentTypeError(f"{name}: no such rule; use one of {', '.join(types)}")
    return name, types[name](value)


def _print_row(name: str, scores: Sequence[float]) -> None:
    print("|", " | ".join([name, *(f"{value:.1f}" for value in scores)]), "|", flush=True)


def main(argv: Sequence[str] | None = None) -> None:
    """Print a row for each video with true masks, and the means of each set."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sets", type=Path, nargs="+", metavar="SET", help="folders of videos")
    parser.add_argument("--store", type=Path, required=True, metavar="FOLDER", help="where the answers are kept")
    parser.add_argument("--videos", nargs="+", metavar="NAME", help="replay only these")
    parser.add_argument("--rule", type=parse_rule, action="append", default=[], metavar="NAME=VALUE", help="change it")
    parser.add_argument("--fill", action="store_true", help="score all frames, and their pops")
    parser.add_argument("--sheet", type=Path, metavar="FILE", help="draw some anchors of each video")
    arguments = parser.parse_args(argv)

    replay, rows = Replay(arguments.store, replace(Rules(), **dict(arguments.rule)), arguments.fill), []
    columns = ["video", "J", "flawed", *["pops"] * arguments.fill]
    print("|", " | ".join(columns), "|\n|" + " --- |" * len(columns))
    for folder in arguments.sets:
        scores = []
        for video in find_videos(folder):
            if arguments.videos and video.name not in arguments.videos:
                continue
            anchors = list(replay(video))
            if arguments.sheet:
                rows.append(draw_row(video, anchors))
            if video.truths:
                scores.append([*score(video, anchors), *([measure_pops(anchors)] if arguments.fill else [])])
                _print_row(video.name, scores[-1])
        if scores:
            _print_row(f"**{folder.name}**", np.mean(scores, 0).tolist())
    if rows:
        cv2.imwrite(str(arguments.sheet), np.vstack(rows))


if __name__ == "__main__":
    main()
