"""Score masks or saliency maps against annotations."""

import argparse
from pathlib import Path

from isomer.cli._arguments import add_max_pixels, add_number, add_value_arguments, max_pixels_of, print_next_step
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument(
        "task", choices=("zvos", "vsod"), help="zvos: masks (J, F, T); vsod: saliency (MAE, S, F, E, weighted F)"
    )
    parser.add_argument(
        "predictions",
        nargs="+",
        type=Path,
        metavar="PREDICTIONS",
        help="folder with <sequence>/<frame>.png; one folder per method",
    )
    parser.add_argument("ground_truth", type=Path, metavar="GROUND_TRUTH", help="folder of annotations, such as DAVIS")
    parser.add_argument(
        "--protocol",
        help="evaluation protocol: davis, all-frames, isomer or vsod (default: davis for zvos, vsod for vsod)",
    )
    parser.add_argument(
        "--measures",
        nargs="+",
        metavar="MEASURE",
        help="J, F, T, MAE, S, Fbeta, wFbeta, E or all (default: J F for zvos, MAE S Fbeta E for vsod)",
    )
    parser.add_argument(
        "--sequences",
        nargs="+",
        default=[],
        metavar="NAME",
        help="names, a list file or davis16-val (default: all annotated sequences)",
    )
    parser.add_argument(
        "--missing",
        choices=("error", "zero", "skip"),
        default="error",
        help="frames without prediction: error, zero (empty mask) or skip (default: error)",
    )
    add_value_arguments(parser, "annotation")
    parser.add_argument(
        "--save", nargs="+", default=[], type=Path, metavar="FILE", help="save scores (.csv, .json, .tex)"
    )
    parser.add_argument("--plots", type=Path, metavar="FOLDER", help="save plots")
    add_overwrite_argument(parser)
    parser.add_argument("--summary", action="store_true", help="print means only")
    add_number(parser, "--workers", (1, 1024), "number of processes (default: one per core)")
    add_max_pixels(parser)


def run(arguments: argparse.Namespace) -> int:
    """Evaluate, print the scores and save the files."""
    from isomer.datasets.masks import MaskValues
    from isomer.errors import require
    from isomer.evaluate import MEASURES, evaluate_vsod, evaluate_zvos
    from isomer.evaluate.plots import find_other_plot, save_plots
    from isomer.evaluate.tables import check_formats, format_table, save
    from isomer.media.writing.own_files import check_outputs
    from isomer.runtime.machine import usable_cores
    from isomer.system.files import undo_on_error
    from isomer.system.replacing import allow_overwriting, refuse_foreign

    check_formats(arguments.save)
    if arguments.plots:
        require("plots", "plots", "matplotlib")
        if not arguments.overwrite:
            refuse_foreign(find_other_plot(arguments.plots))
    may_replace_tables = confirm_overwrite(arguments, *arguments.save)
    with allow_overwriting(may_replace_tables):
        check_outputs(*arguments.save)
    others = {}
    if arguments.protocol:
        others["protocol"] = arguments.protocol
    if arguments.measures:
        others["measures"] = list(MEASURES) if arguments.measures == ["all"] else arguments.measures
    evaluate = evaluate_zvos if arguments.task == "zvos" else evaluate_vsod
    evaluation = evaluate(
        arguments.predictions,
        arguments.ground_truth,
        sequences=arguments.sequences,
        missing=arguments.missing,
        workers=usable_cores() if arguments.workers is None else arguments.workers,
        max_pixels=max_pixels_of(arguments),
        values=MaskValues.parse(arguments.background, arguments.unknown),
        **others,
    )
    print(format_table(evaluation, sequences=not arguments.summary))
    with undo_on_error(*arguments.save):
        with allow_overwriting(may_replace_tables):
            save(evaluation, *arguments.save)
        if arguments.plots:
            with allow_overwriting(arguments.overwrite):
                save_plots(evaluation, arguments.plots)
    if files := [*arguments.save, *filter(None, [arguments.plots])]:
        print_next_step(arguments, f"wrote {', '.join(map(str, files))}")
    return 0
