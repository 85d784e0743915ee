"""Make a trained network smaller and faster.

It removes channels that the other channels can replace, and adjusts the remaining weights by least squares. It measures
the channels on the training samples of CONFIG, a config file of `isomer train`. See docs/training.md.
"""

import argparse
from pathlib import Path

from isomer.cli._arguments import TRAINING, add_config_arguments, add_number, print_result
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite

NEEDS = TRAINING


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    add_config_arguments(parser)
    parser.add_argument("--model", type=Path, required=True, metavar="FILE", help="weights to prune")
    parser.add_argument("-o", "--output", type=Path, required=True, metavar="FILE", help="output file (.safetensors)")
    parser.add_argument(
        "--tolerance",
        type=float,
        default=0.01,
        metavar="P",
        help="fraction of its output variance that a block may lose (default: %(default)s)",
    )
    add_number(parser, "--batches", (1, 10**4), "batches to measure on (default: %(default)s)", default=40)
    parser.add_argument(
        "--part",
        action="append",
        metavar="NAME",
        help="prune this module only, such as fusion_module0; repeat for several (default: all but backbone_x)",
    )
    parser.add_argument("--half", action="store_true", help="store the weights as float16")
    add_overwrite_argument(parser)


def run(arguments: argparse.Namespace) -> int:
    """Prune the network and print its size."""
    from isomer.errors import InputError
    from isomer.model.checkpoint import load_checkpoint, read_metadata, save_model
    from isomer.system.replacing import allow_overwriting, check_replaceable
    from isomer.training.config import load_config
    from isomer.training.pruning import prune, training_inputs

    if not 0 <= arguments.tolerance < 1:
        raise InputError(f"--tolerance {arguments.tolerance}: must be in [0, 1)")
    if arguments.output.suffix != ".safetensors":
        raise InputError(f"{arguments.output}: must end in .safetensors")
    overwrite = bool(confirm_overwrite(arguments, arguments.output))
    with allow_overwriting(overwrite):
        check_replaceable(arguments.output)
    config = load_config(arguments.config, arguments.overrides)
    model = load_checkpoint(arguments.model)
    inputs = training_inputs(config, model, arguments.batches)
    pruned = prune(model, inputs, arguments.tolerance, arguments.part)
    parts = f", {' '.join(arguments.part)}" if arguments.part else ""
    how = f"tolerance {arguments.tolerance}, {arguments.batches} batches, seed {config.seed}{parts}"
    metadata = read_metadata(arguments.model) | {"pruned": how}
    save_model(pruned, arguments.output, metadata, half=arguments.half, overwrite=overwrite)
    before, after = (sum(p.numel() for p in network.parameters()) for network in (model, pruned))
    print_result(arguments, f"{before:,} parameters became {after:,}: wrote {arguments.output}")
    return 0
