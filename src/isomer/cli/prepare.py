"""Convert a dataset for training and compute its optical flow.

Videos become OUT/<sequence>/{frames,masks,flow}; with --stills, images become OUT/{images,masks}. Run it again to
resume. OUT may be IN, to add flow to converted sequences. Unreadable sequences are left out; the exit code is then 1.
"""

import argparse
from pathlib import Path

from isomer.cli._arguments import add_max_pixels, add_number, add_value_arguments, max_pixels_of, print_result


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("input", type=Path, metavar="IN", help="dataset folder")
    parser.add_argument("output", type=Path, metavar="OUT", help="output folder")
    parser.add_argument(
        "--layout",
        help="dataset layout: isomer, davis, davis-full, youtube-vos, segtrack-v2, davsod, vsod, fbms, or FRAMES:MASKS "
        "with {sequence} in both (default: detected)",
    )
    parser.add_argument(
        "--stills",
        metavar="IMAGES:MASKS",
        help="folders IMAGES:MASKS of single images, such as DUTS-TR-Image:DUTS-TR-Mask",
    )
    parser.add_argument("--split", type=Path, metavar="FILE", help="file that lists the sequences to convert")
    add_value_arguments(parser, "mask")
    parser.add_argument(
        "--flow", choices=("dis", "raft", "none"), default="dis", help="optical flow method or none (default: dis)"
    )
    add_number(
        parser,
        "--steps",
        (1, None),
        "compute the flow to the N-th next frame, written to flow, flow_2, flow_3, ... (default: 1)",
        nargs="+",
        default=[1],
    )
    add_number(parser, "--jobs", (1, 1024), "number of processes (default: %(default)s)", default=1)
    add_max_pixels(parser)


def run(arguments: argparse.Namespace) -> int:
    """Convert the dataset and print the totals."""
    from isomer.datasets.flow_images import warn_of_flow_images
    from isomer.datasets.layouts import find_sequences
    from isomer.datasets.masks import MaskValues
    from isomer.datasets.prepare import prepare_sequences, prepare_stills
    from isomer.datasets.splits import select_sequences
    from isomer.errors import InputError, printable
    from isomer.system.progress import Progress

    max_pixels = max_pixels_of(arguments)
    if arguments.stills:
        images, colon, masks = arguments.stills.partition(":")
        if not colon:
            raise InputError(f"--stills {arguments.stills}: write IMAGES:MASKS, two folders below {arguments.input}")
        folders = arguments.input / images, arguments.input / masks, arguments.output
        results = prepare_stills(*folders, arguments.jobs, max_pixels)
        total = None
    else:
        values = MaskValues.parse(arguments.background, arguments.unknown)
        by_name = {item.name: item for item in find_sequences(arguments.input, arguments.layout, values)}
        names = [str(arguments.split)] if arguments.split else []
        sequences = list(select_sequences(arguments.input, by_name, names).values())
        frame_folders = (sequence.frames[0].parent for sequence in sequences)
        warn_of_flow_images(frame_folders, "to train on them, use the dataset itself with data.as_published=true")
        flow = None if arguments.flow == "none" else arguments.flow
        steps = sorted(set(arguments.steps))
        results = prepare_sequences(sequences, arguments.output, flow, steps, arguments.jobs, max_pixels)
        total = len(sequences)

    done = []
    with Progress(total, "item", shown=not arguments.quiet) as progress:
        for item in results:
            done.append(item)
            progress.step()
    bad = [item for item in done if item.error]
    new = [item for item in done if item.frames]
    for item in bad:
        print(printable(f"left out {item.name}: {item.error}"))
    frames, masks, flows, odd = (sum(getattr(i, n) for i in done) for n in ("frames", "masks", "flows", "odd_masks"))
    there = len(done) - len(new) - len(bad)
    items = f"{len(new)} written, {there} there before, {len(bad)} left out"
    print_result(arguments, f"{items}: {frames} frames, {masks} masks, {flows} flows")
    if odd:
        print(f"{odd} masks have values other than 0 and 255, which count as object; see --background and --unknown")
    if new and sum(item.object_share for item in new) / len(new) > 0.6:
        print("objects cover more than 60 % of the masks; if this is the background, use --background")
    return 1 if bad else 0
