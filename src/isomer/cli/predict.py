"""Write the saliency maps of a dataset.

The dataset has the layout of DAVIS, YouTube-VOS, FBMS, DAVSOD or <sequence>/<frame>.jpg. The output is 8-bit gray
images, <sequence>/<frame>.png, for `isomer evaluate`. Run it again to resume.
"""

import argparse
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from isomer.cli._arguments import (
    add_json_argument,
    add_options,
    parse_options,
    print_next_step,
    print_result,
)
from isomer.cli._overwrite import add_overwrite_argument
from isomer.errors import ArgumentError, printable, require
from isomer.options import SegmenterOptions, VideoOptions
from isomer.options.option_group import get_options
from isomer.options.output_settings import output_settings, resume_options
from isomer.system.replacing import allow_overwriting
from isomer.system.stored_formats import PREDICTIONS

if TYPE_CHECKING:
    from isomer.pipeline.dataset import SequencePrediction

_OPTIONS = (*get_options(SegmenterOptions), "max_pixels", "keep", "drop", "commercial")
_FREE_AS_PUBLISHED = ("model", "device", "max_pixels")  # options that may have any value with --as-published
_FIXED_AS_PUBLISHED = {"flow": "raft", "size": 512, "backend": "torch", "precision": "float"}  # or only this one


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("dataset", type=Path, metavar="DATASET", help="dataset folder")
    parser.add_argument("-o", dest="out", type=Path, required=True, metavar="FOLDER", help="output folder")
    parser.add_argument(
        "--sequences", nargs="+", default=[], metavar="NAME", help="names, a list file or davis16-val (default: all)"
    )
    parser.add_argument(
        "--as-published",
        action="store_true",
        help="run exactly the inference of the paper's code, with the dataset's flow images; needs PyTorch",
    )
    add_overwrite_argument(parser, is_advanced=True)
    add_json_argument(parser)
    add_options(parser, VideoOptions, only=_OPTIONS)


def run(arguments: argparse.Namespace) -> int:
    """Predict each sequence and print a line about it."""
    options = parse_options(VideoOptions, arguments)
    predict = _predict_as_published if arguments.as_published else _predict
    sequences = []
    with allow_overwriting(arguments.overwrite):
        for sequence in predict(arguments, options):
            sequences.append(vars(sequence))
            if not (arguments.quiet or arguments.json):
                state = "already done" if sequence.skipped else "written"
                print(printable(f"{sequence.name}: {sequence.frames} maps {state} in {sequence.folder}"), flush=True)
    frames = sum(summary["frames"] for summary in sequences)
    print_result(arguments, f"{frames} maps of {len(sequences)} sequences in {arguments.out}", sequences=sequences)
    annotations = (arguments.dataset, "--protocol", "isomer") if arguments.as_published else ("ANNOTATIONS",)
    print_next_step(arguments, "to score them", "isomer", "evaluate", "zvos", arguments.out, *annotations)
    return 0


def _predict(arguments: argparse.Namespace, options: VideoOptions) -> Iterator[SequencePrediction]:
    """Run the whole pipeline on each sequence."""
    from isomer.datasets.flow_images import warn_of_flow_images
    from isomer.pipeline import Segmenter
    from isomer.pipeline.dataset import (
        PUBLISHED_KEY,
        SETTINGS,
        STATE_KEYS,
        check_dataset,
        other_settings,
        predict_dataset,
        read_settings,
    )
    from isomer.storage.inputs import fingerprint_model, list_own_model_files

    earlier = read_settings(arguments.out)
    if PUBLISHED_KEY in earlier:
        raise other_settings(arguments.out)
    if earlier:
        options = resume_options(options, earlier, arguments.out / SETTINGS, PREDICTIONS, STATE_KEYS)
    settings = output_settings(options, SegmenterOptions, ("ahead",))  # which does not change the maps
    choice = {
        name: value for name in ("keep", "drop", "commercial") if (value := getattr(options, name)) or name in earlier
    }
    settings |= {name: value if isinstance(value, bool) else list(value) for name, value in choice.items()}
    if earlier and choice.keys() - earlier.keys():
        raise other_settings(arguments.out)
    if list_own_model_files(options):
        settings["weights"] = fingerprint_model(options)
        if settings["weights"] == earlier.get("weights"):
            settings["model"] = earlier.get("model", settings["model"])  # the file may have moved
    folders = check_dataset(arguments.dataset, arguments.out, settings, arguments.sequences)
    warn_of_flow_images(folders.values(), "for the inference of the paper, add --as-published")
    segmenter = Segmenter(**options.as_dict(SegmenterOptions) | choice)
    return predict_dataset(
        arguments.dataset, arguments.out, segmenter, settings, arguments.sequences, options.max_pixels
    )


def _predict_as_published(arguments: argparse.Namespace, options: VideoOptions) -> Iterator[SequencePrediction]:
    """Run the inference of the paper's code on each sequence; refuse the options that would change it."""
    declared = get_options(VideoOptions)
    for name in _OPTIONS:
        value, option = getattr(arguments, name), declared[name]
        if name not in _FREE_AS_PUBLISHED and value not in (option.default, _FIXED_AS_PUBLISHED.get(name)):
            shown = "" if option.kind in (bool, tuple) else value
            raise ArgumentError(name, shown, "is no part of the paper's inference; leave it out, or --as-published")
    require("--as-published", "torch", "torch", "safetensors")
    from isomer.pipeline.published import predict_as_published

    return predict_as_published(
        arguments.dataset,
        arguments.out,
        arguments.model,
        arguments.sequences,
        device=options.device,
        uses_raft=options.flow == "raft",
        max_pixels=options.max_pixels,
    )
