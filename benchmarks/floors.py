"""Check the scores and times that no release may fall below.

    python benchmarks/floors.py DATA [--qualities NAME ...] [--sets NAME ...] [--against COMMAND] [--outputs FOLDER]

DATA has the folders `whole`, `everyday`, `davis-dev`, `video/davis-train`, `alpha`, `fresh`, `hard`, `large`
and `clips`.
A score holds if it is worse than its floor by at most 0.5, or by 3 in *flawed* and *held*. The harm of corrections,
the number of unsteady videos and the lag of `best` have no tolerance.
With `--against`, the command of an installation of version 0.8.0, the limits on processor time are checked too, as the
set `time`; that needs `ffmpeg`. The exit code is 1 if a floor or a limit is broken.
"""

import argparse
import math
import shlex
import shutil
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from pathlib import Path
from statistics import fmean, median
from typing import NamedTuple

import corrections
import cv2
import edges
import everyday
import numpy as np
import points
import reuse
import speed
import steady
import whole

from isomer import Segmenter
from isomer.errors import InputError
from isomer.evaluate import evaluate_zvos
from isomer.evaluate.results import MethodResult

QUALITIES = {
    "default": [],
    "best": ["--quality", "best"],
    "fast": ["--quality", "fast"],
}
"""Options of `isomer segment`, by the name of a row of `FLOORS`."""

_WRONG_POINTS = {"held": 21.2, "touching": 3.5, "held and touching": 10.7}
"""Scores of 0.6.0 in the half for reporting of `points.py`."""

FLOORS = {
    "default": {
        "whole": {"J": 94.8, "flawed": 14, "pops": 2.3, "held": 81, "hazy": 6},
        "everyday": {"J": 95.0},
        "davis-dev": {"J&F": 89.2},
        "davis-train": {"J&F": 89.0},
        "alpha": {"edge": 9.5, "flicker": 10.2},
        "fresh": {"fringe": 30},
        "hard": {"specks": 6.4},
        "large": {"specks": 2.6},
        "points": {
            "wrong on held": _WRONG_POINTS["held"],
            "wrong on touching": _WRONG_POINTS["touching"],
            "wrong on held and touching": round(2 / 3 * _WRONG_POINTS["held and touching"], 1),
        },
        "reuse": {"second": 40},
        "steady": {"unsteady": 3},  # half of the videos of 0.7.0
        "clicks": {"J": 86, "flawed": 37, "harmed": 0.3, "worse": 5, "gaps": 0},
        "painting": {"J": 88, "flawed": 27, "harmed": 0.2, "worse": 5, "gaps": 0},
    },
    "best": {
        "whole": {"J": 94.8, "flawed": 9, "pops": 2.0, "held": 85},
        "everyday": {"J": 95.3},
        "davis-dev": {"J&F": 91.0},
        "beside-default": {"lag": 2},
        "alpha": {"edge": 8.3, "flicker": 8.8},
    },
    "fast": {
        "whole": {"J": 91.8, "flawed": 51, "pops": 15.9},
        "everyday": {"J": 93.1},
        "davis-dev": {"J&F": 84.3},
    },
}
"""Scores in percent, by quality, set and measure. Raise one whenever a release is clearly better."""

TIME_LIMITS = {quality: {"whole": 1.0, "presenter": 1.0} for quality in QUALITIES}
"""Processor time as a multiple of that of 0.8.0, by quality and job. The presenter is in HD, over a photograph."""

_FURTHER_OPTIONS = {("best", "alpha"): ["--edges", "matte"]}  # by quality and set
_HIGHER_IS_BETTER = ("J", "J&F", "held")
_TOLERANCE = 0.5  # points
_OTHER_TOLERANCES = {"flawed": 3.0, "held": 3.0, "harmed": 0.0, "worse": 0.0, "gaps": 0.0, "unsteady": 0.0, "lag": 0.0}
_PEOPLE = "talk-", "body-", "group-"  # how the names of the videos for fringe begin
_PRESENTER_FRAMES, _PRESENTER_PAIRS = 288, 3
_PATHS = {
    **dict.fromkeys(("davis-train", "beside-default", "clicks", "painting"), "video/davis-train"),
    "reuse": "whole",
    "presenter": "everyday/talk-plants.mp4",
    "points": ".",
    "steady": "large",
}
"""Paths in DATA, where they differ from the name of a set or job."""


class Check(NamedTuple):
    """A measured value beside its floor or limit."""

    quality: str
    dataset: str
    measure: str
    value: float
    floor: float
    tolerance: float

    @property
    def is_broken(self) -> bool:
        """Whether the value is worse than the floor by more than the tolerance, or is not a number."""
        loss = self.floor - self.value if self.measure in _HIGHER_IS_BETTER else self.value - self.floor
        return not round(loss, 6) <= self.tolerance


def score_whole(folder: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return the scores of `whole.py`; *held* needs the file `held.tsv` beside the videos."""
    scores, hazy = [], []
    for video in whole.find_videos(folder):
        whole.segment(video, outputs / video.stem, options)
        scores.append(whole.score(video, outputs / video.stem)[0])
        hazy.append(whole.measure_haze(video, outputs / video.stem))
    held = whole.score_held(folder / "held.tsv", outputs) if (folder / "held.tsv").exists() else math.nan
    return dict(zip(("J", "flawed", "pops"), whole.average(scores), strict=True)) | {"held": held, "hazy": fmean(hazy)}


def score_everyday(folder: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return the J of `everyday.py`."""
    clips = whole.find_videos(folder)
    return {"J": 100 * fmean(everyday.score(clip, everyday.segment(clip, options)).j for clip in clips)}


def _evaluate_davis(folder: Path, options: list[str], outputs: Path) -> MethodResult:
    speed.measure_command([*speed.ISOMER, "predict", str(folder), "-q", "-o", str(outputs), *options])
    [method] = evaluate_zvos(outputs, folder).methods.values()
    return method


def _read_j_and_f(scores: Mapping[str, float]) -> float:
    return 50 * (scores["J-mean"] + scores["F-mean"])


def score_davis(folder: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return the J&F of `isomer predict` with the official protocol."""
    return {"J&F": _read_j_and_f(_evaluate_davis(folder, options, outputs).mean)}


def score_lag(folder: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return by how much the J&F is below that of the default, in the sequence in which that is most."""
    default = _evaluate_davis(folder, [], outputs.parent.with_name("default") / "davis-train").sequences
    own = _evaluate_davis(folder, options, outputs).sequences
    return {"lag": max(_read_j_and_f(default[name].scores) - _read_j_and_f(own[name].scores) for name in own)}


def score_steady(folder: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return the number of videos of `large` and `fresh` that `steady.py` finds unsteady, without the later run."""
    videos = sorted([*folder.glob("*.mp4"), *folder.with_name("fresh").glob("*.mp4")])
    segmenter = Segmenter()
    overlaps = [steady.measure(video, segmenter, folder=outputs, with_later=False) for video in videos]
    return {"unsteady": steady.count_unsteady(overlaps, with_later=False)}


def score_alpha(folder: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return the errors of `edges.py`."""
    rows = []
    for clip in edges.find_clips(folder):
        alphas = (cutout[..., 3] for cutout in edges.run_isomer(shlex.join(options), clip))
        rows.append(edges.score(alphas, edges.read_truth(clip)))
    edge, flicker, _ = np.mean(rows, 0)
    return {"edge": float(edge), "flicker": float(flicker)}


def score_fresh(folder: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return the mean fringe of the videos of people."""
    scores = []
    for video in sorted(path for path in folder.glob("*.mp4") if path.name.startswith(_PEOPLE)):
        whole.segment(video, outputs / video.stem, options)
        scores.append(whole.measure_fringe(video, outputs / video.stem))
    return {"fringe": fmean(scores) if scores else math.nan}


def score_specks(folder: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return the mean percentage of frames with a speck."""
    scores = []
    for video in sorted(folder.glob("*.mp4")):
        whole.segment(video, outputs / video.stem, options)
        scores.append(whole.measure_specks(video, outputs / video.stem))
    return {"specks": fmean(scores) if scores else math.nan}


def score_points(data: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return the wrong points of `points.py` in the half for reporting; it shares the mattes of `whole` and `fresh`."""
    labelled = points.read_points(data, ["reporting"])
    points.write_mattes(data, labelled, options, outputs.parent)
    scores = points.score(points.check_points(labelled, outputs.parent), "reporting")
    return {f"wrong on {name}": value for name, value in scores.items()}


def score_reuse(folder: Path, options: list[str], outputs: Path) -> dict[str, float]:
    """Return the processor time of second outputs, in percent of that of the first; see `reuse.py`."""
    first, second, _ = np.sum([reuse.measure(video, options) for video in whole.find_videos(folder)], 0)
    return {"second": float(100 * second / first)}


def score_corrections(folder: Path, options: list[str], outputs: Path, paints: bool) -> dict[str, float]:
    """Return the scores of `corrections.py` with the default options; clicks and painting share the first runs."""
    outcomes = corrections.mend_dataset(folder, corrections.SEQUENCES, outputs.parent / "first runs", paints=paints)
    return corrections.summarize(list(outcomes))


SETS: dict[str, Callable[[Path, list[str], Path], dict[str, float]]] = {
    "whole": score_whole,
    "everyday": score_everyday,
    "davis-dev": score_davis,
    "davis-train": score_davis,
    "alpha": score_alpha,
    "beside-default": score_lag,
    "steady": score_steady,
    "reuse": score_reuse,
    "fresh": score_fresh,
    "hard": score_specks,
    "large": score_specks,
    "points": score_points,
    "clicks": partial(score_corrections, paints=False),
    "painting": partial(score_corrections, paints=True),
}
"""Functions from the folder of a set, options and a folder for outputs to the scores by measure."""


def _warm_up(program: Sequence[str], video: Path, options: Sequence[str]) -> None:
    """Run a program on two frames, so that the timed run finds its compiled networks in the cache."""
    with tempfile.TemporaryDirectory() as folder:
        whole.segment(video, Path(folder, "mattes"), [*options, "--end", "2"], program)


def time_whole(videos: Path, quality: str, other: Sequence[str], outputs: Path) -> float:
    """Return the processor time for the videos of `whole`, as a multiple of that of another program."""
    programs = {outputs / "whole": speed.ISOMER, outputs / "against": other}
    seconds, options = dict.fromkeys(programs, 0.0), QUALITIES[quality]
    for video in whole.find_videos(videos):
        # The speed of a machine varies, so a time counts only beside that of the other program from the same minutes.
        is_paired = all((folder / f"{video.stem}.json").exists() for folder in programs)
        for folder, program in programs.items():
            if not is_paired:
                shutil.rmtree(folder / video.stem, ignore_errors=True)
                _warm_up(program, video, options)
            run = whole.segment(video, folder / video.stem, options, program)
            assert run is not None
            seconds[folder] += run.cpu_seconds
    ours, theirs = seconds.values()
    return ours / theirs


def time_presenter(clip: Path, quality: str, other: Sequence[str], outputs: Path) -> float:
    """Return the processor time of the job `background` of `speed.py`, as a multiple of that of another program."""
    job = speed.JOBS["background"]._replace(quality=quality)
    with tempfile.TemporaryDirectory() as folder:
        video, photo = Path(folder, "presenter.mp4"), Path(folder, "photo.jpg")
        speed.join_clips([clip], _PRESENTER_FRAMES, job.size, video)
        cv2.imwrite(str(photo), next(whole.read_images(video)))  # the time does not depend on what it shows
        arguments = speed.job_arguments(job, {"video": video, "photo": photo, "out": Path(folder, "out")})
        commands = [[*program, *arguments] for program in (speed.ISOMER, other)]
        for command in commands:
            speed.measure_command([*command, "--end", "2"])
        pairs = [[speed.measure_command(command).cpu_seconds for command in commands] for _ in range(_PRESENTER_PAIRS)]
    return median(ours / theirs for ours, theirs in pairs)


TIMED_JOBS: dict[str, Callable[[Path, str, Sequence[str], Path], float]] = {
    "whole": time_whole,
    "presenter": time_presenter,
}
"""Functions from the input of a job, a quality, another program and a folder for outputs to the ratio of the times."""


def _locate(data: Path, name: str) -> Path:
    return data / _PATHS.get(name, name)


def run_checks(
    data: Path, qualities: Sequence[str], sets: Sequence[str], other: Sequence[str], outputs: Path
) -> Iterator[Check]:
    """Measure, and yield each check as soon as its value is known."""
    for quality in qualities:
        if "time" in sets:  # first, because `whole` can then reuse its mattes
            for name, limit in TIME_LIMITS[quality].items():
                ratio = TIMED_JOBS[name](_locate(data, name), quality, other, outputs / quality)
                yield Check(quality, name, "times the other version", ratio, limit, 0.0)
        for name, floors in FLOORS[quality].items():
            if name in sets:
                options = QUALITIES[quality] + _FURTHER_OPTIONS.get((quality, name), [])
                scores = SETS[name](_locate(data, name), options, outputs / quality / name)
                for measure, floor in floors.items():
                    tolerance = _OTHER_TOLERANCES.get(measure, _TOLERANCE)
                    yield Check(quality, name, measure, scores[measure], floor, tolerance)


def check_input(data: Path, qualities: Sequence[str], sets: Sequence[str], other: Sequence[str]) -> None:
    """Raise `InputError` for what is missing, before hours of measuring."""
    names = [name for name in sets if any(name in FLOORS[quality] for quality in qualities)]
    if "time" in sets:
        if not other or not shutil.which(other[0]):
            raise InputError(
                "--against: no such command; give that of an installation of 0.8.0, such as old/bin/isomer"
            )
        names += [name for quality in qualities for name in TIME_LIMITS[quality]]
    if not names:
        raise InputError(f"--sets: no floors there for {', '.join(qualities)}; choose other sets or qualities")
    for name in names:
        if not (path := _locate(data, name)).exists():
            raise InputError(f"{path}: not found; give a folder with it, or choose other --sets")
    if "points" in names:
        points.read_points(data, ["reporting"])


def main(argv: Sequence[str] | None = None) -> int:
    """Print a row for each floor and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("data", type=Path, help="folder of the sets")
    parser.add_argument("--qualities", nargs="+", choices=QUALITIES, default=list(QUALITIES), help="check only these")
    parser.add_argument("--sets", nargs="+", choices=[*SETS, "time"], help="check only these")
    parser.add_argument("--against", type=shlex.split, default=[], metavar="COMMAND", help="`isomer` of version 0.8.0")
    parser.add_argument("--outputs", type=Path, metavar="FOLDER", help="keep mattes and maps here, and reuse them")
    arguments = parser.parse_args(argv)
    sets = arguments.sets or [*SETS, *(["time"] if arguments.against else [])]
    checks = []
    try:
        check_input(arguments.data, arguments.qualities, sets, arguments.against)
        print("| quality | set | measure | measured | floor | |\n|" + " --- |" * 6, flush=True)
        with tempfile.TemporaryDirectory() as temporary:
            outputs = arguments.outputs or Path(temporary)
            for check in run_checks(arguments.data, arguments.qualities, sets, arguments.against, outputs):
                checks.append(check)
                verdict = "**broken**" if check.is_broken else "holds"
                cells = *check[:3], f"{check.value:.2f}", f"{check.floor:g}", verdict
                print(f"| {' | '.join(cells)} |", flush=True)
    except InputError as error:
        print(error, file=sys.stderr)
        return 2
    broken = sum(check.is_broken for check in checks)
    print(f"\nBroken: {broken} of {len(checks)}.", *([] if "time" in sets else ["Processor time was not checked."]))
    return 1 if broken else 0


if __name__ == "__main__":
    sys.exit(main())
