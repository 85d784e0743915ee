"""Train a network from a config file.

For instance: `isomer train finetune data.root=FOLDER optimizer.steps=200`. CONFIG is a YAML file, the name of one in
the package, or the `last.pt` of a run. Ctrl-C saves that file, from which --resume continues exactly. See
docs/training.md.
"""

import argparse
import os

from isomer.cli._arguments import TRAINING, add_config_arguments, print_next_step

NEEDS = TRAINING


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    add_config_arguments(parser)
    parser.add_argument("--resume", action="store_true", help="continue from the last checkpoint")
    parser.add_argument("--dry-run", action="store_true", help="check config and data only")


def run(arguments: argparse.Namespace) -> int:
    """Train the network, or only check the config."""
    from isomer.system.process_settings import keep_freed_memory
    from isomer.training.checkpoint import load_stored_config
    from isomer.training.config import load_config
    from isomer.training.dry_run import describe
    from isomer.training.loop import train

    load = load_stored_config if arguments.config.suffix == ".pt" else load_config
    config = load(arguments.config, arguments.overrides)
    if arguments.dry_run:
        for line in describe(config):
            print(line)
        return 0
    keep_freed_memory()
    is_complete = train(config, resume=arguments.resume)
    if os.environ.get("LOCAL_RANK", "0") != "0":  # each process of a training runs this command; the first one reports
        return 0 if is_complete else 130
    if not is_complete:
        print(f"stopped; isomer train --resume continues from {config.output / 'last.pt'}")
        return 130
    best = config.output / "best.safetensors"
    weights = best if config.validation is not None and best.exists() else config.output / "last.safetensors"
    print_next_step(arguments, f"wrote {weights}", "isomer", "segment", "--model", weights, "clip.mp4")
    return 0
