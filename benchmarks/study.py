"""Does the paper's fusion pay? Trains the default network with each kind of fusion, and scores the results.

    python benchmarks/study.py DATA [--variants NAME ...] [--seeds 0 1] [--steps N] [--set KEY=VALUE ...]

DATA is the folder that configs/isomer_dinov2/label.sh creates. Runs with the same seed get the same samples. The scores
are of the last step, on the sequences of `davis-train`, which no run is trained on. The same command goes on after an
interruption, and prints the table of the runs in benchmarks/study.jsonl.
"""

import argparse
import json
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy import stats

from isomer.model.checkpoint import load_checkpoint
from isomer.training.config import TrainConfig, ValidationConfig, load_config
from isomer.training.features import load_features
from isomer.training.loop import train
from isomer.training.validation import Validator, measure

CONFIG = Path(__file__).parents[1] / "configs/isomer_dinov2.yaml"
VARIANTS = "isomer", "published", "vanilla"
_SCORED = ValidationConfig(path=Path("davis-train"), stride=5, size=(352, 192))


class Result(NamedTuple):
    """A finished run, with the J&F of each sequence in percent."""

    variant: str
    seed: int
    steps: int
    scores: dict[str, float]


def configure(variant: str, seed: int, steps: int, overrides: Sequence[str] = ()) -> TrainConfig:
    """Return the config of the default model for a short run, at the size of the quality `fast`."""
    short = [f"optimizer.steps={steps}", f"optimizer.decay={max(steps // 4, 1)}", "optimizer.ema=0.99"]
    run = [f"model.fusion={variant}", f"seed={seed}", f"output=runs/study/{variant}-{steps}-{seed}"]
    return load_config(CONFIG, [*short, *run, "data.sizes=[256]", "validation=null", *overrides])


@cache
def _load_frames(data: Path) -> Validator:
    """Load the frames that are scored, with the features of DINOv2, which all runs share."""
    validator = Validator(_SCORED, data)
    for frames in validator.sequences.values():
        frames[:] = [frame._replace(features=load_features(frame.image)) for frame in frames]
    return validator


def train_and_score(config: TrainConfig) -> Result:
    """Train a network, or go on with it, and score it."""
    if not train(config, resume=(config.output / "last.pt").exists()):
        raise SystemExit(130)  # Ctrl-C
    network = load_checkpoint(config.output / "last.safetensors").eval()
    sequences = _load_frames(config.data.root).sequences
    scores = {name: round(50 * sum(measure(network, frames, "DIS")), 2) for name, frames in sequences.items()}
    return Result(config.model.fusion, config.seed, config.optimizer.steps, scores)


def list_rows(results: Sequence[Result]) -> Iterator[str]:
    """Yield a table of the variants, with the seeds that all of them have finished."""
    runs = {(result.variant, result.seed): list(result.scores.values()) for result in results}
    variants = [name for name in VARIANTS if any(result.variant == name for result in results)]
    seeds = sorted({seed for _, seed in runs if all((name, seed) in runs for name in variants)})
    if not seeds:
        return
    scores = {name: np.array([runs[name, seed] for seed in seeds]) for name in variants}  # [seed, sequence]
    yield "| fusion | " + " | ".join(f"J&F, seed {seed}" for seed in seeds) + f" | difference to `{variants[0]}` |"
    yield "|" + " --- |" * (len(seeds) + 2)
    for name, values in scores.items():
        difference = "" if name == variants[0] else _format_interval((values - scores[variants[0]]).mean(0))
        yield f"| `{name}` | " + " | ".join(f"{mean:.1f}" for mean in values.mean(1)) + f" | {difference} |"


def _format_interval(differences: NDArray[np.float64]) -> str:
    """Return the mean of the differences with its 95 % confidence interval by Student's t."""
    mean, margin = differences.mean(), stats.t.ppf(0.975, len(differences) - 1) * stats.sem(differences)
    return f"{mean:+.1f} ({mean - margin:+.1f} to {mean + margin:+.1f})"


def main(argv: Sequence[str] | None = None) -> None:
    """Run the missing trainings and print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("data", type=Path, help="folder of the training data")
    parser.add_argument("--variants", nargs="*", choices=VARIANTS, default=list(VARIANTS), help="fusions to train")
    parser.add_argument("--seeds", nargs="+", type=int, default=[0, 1], help="random seeds")
    parser.add_argument("--steps", type=int, default=1400, help="steps of each run")
    parser.add_argument("--set", nargs="+", default=[], metavar="KEY=VALUE", help="changes of the config")
    parser.add_argument("--results", type=Path, default=Path(__file__).with_suffix(".jsonl"), help="finished runs")
    arguments = parser.parse_args(argv)
    lines = arguments.results.read_text().splitlines() if arguments.results.exists() else []
    results = [result for line in lines if (result := Result(**json.loads(line))).steps == arguments.steps]
    for seed in arguments.seeds:
        for variant in arguments.variants:
            if not any((result.variant, result.seed) == (variant, seed) for result in results):
                overrides = [f"data.root={arguments.data}", *arguments.set]
                results.append(train_and_score(configure(variant, seed, arguments.steps, overrides)))
                with arguments.results.open("a") as file:
                    print(json.dumps(results[-1]._asdict()), file=file)
    print("\n".join(list_rows(results)))


if __name__ == "__main__":
    main()
