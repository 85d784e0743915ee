"""Measure speed and memory.

It prints the time of each step of the pipeline. With the backends PyTorch and OpenVINO, it also prints the time of each
part of the network. With --against, it measures two sets of options in turn and prints the ratio of their times:
`isomer benchmark --against backend=torch`.
"""

import argparse
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

from isomer.cli._arguments import add_options, format_summary, parse_options, print_result
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite
from isomer.errors import InputError, require
from isomer.options import SegmenterOptions
from isomer.options.option_group import get_options


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    from isomer.cli.measuring import BenchmarkOptions

    parser.add_argument(
        "--video", type=Path, metavar="VIDEO", help="video to measure (default: a rendered one, 854x480)"
    )
    parser.add_argument(
        "--against",
        nargs="+",
        default=[],
        metavar="OPTION=VALUE",
        help="compare with a second run in which these options are changed",
    )
    parser.add_argument("--format", default="overlay", help="output to draw and write, as in isomer segment")
    add_options(parser, BenchmarkOptions)
    parser.add_argument("--plot", type=Path, metavar="FILE", help="save a chart")
    parser.add_argument(
        "--json", type=Path, nargs="?", const=True, metavar="FILE", help="print a JSON summary, or write it to FILE"
    )
    add_overwrite_argument(parser)
    add_options(parser, SegmenterOptions)


def run(arguments: argparse.Namespace) -> int:
    """Measure, print the result, and save the chart."""
    import tempfile

    from isomer.cli.measuring import BenchmarkOptions, benchmark, machine
    from isomer.cli.measuring.plot import plot_stages
    from isomer.system.files import undo_on_error
    from isomer.system.replacing import allow_overwriting, check_replaceable, save_file

    benchmark_options = parse_options(BenchmarkOptions, arguments)
    configurations = [parse_options(SegmenterOptions, arguments)]
    if arguments.against:
        configurations.append(replace(configurations[0], **_overrides(arguments.against)))
    if arguments.plot:
        require("the plot", "plots", "matplotlib")
    json_file = arguments.json if isinstance(arguments.json, Path) else None
    overwrite = confirm_overwrite(arguments, arguments.plot, json_file)
    with allow_overwriting(overwrite):
        check_replaceable(arguments.plot, json_file)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        video = arguments.video or _rendered(Path(folder), benchmark_options.frames)
        measurements = benchmark(
            configurations, video, benchmark_options.repeats, benchmark_options.rounds, arguments.format
        )
    summaries = [measurement.summary() for measurement in measurements]
    lines = [line for summary in summaries for line in _lines(summary)]
    figures = {"machine": machine(), "measurements": summaries}
    print_result(arguments, "\n".join(lines + _ratios(summaries)), **figures)
    with allow_overwriting(overwrite), undo_on_error(json_file):
        if json_file:
            save_file(json_file, format_summary(arguments, figures).encode())
        if arguments.plot:
            plot_stages(summaries, arguments.plot)
    return 0


def _overrides(pairs: list[str]) -> dict[str, Any]:
    known = get_options(SegmenterOptions)
    overrides = {}
    for pair in pairs:
        name, _, value = pair.partition("=")
        name = name.replace("-", "_")
        if name not in known:
            raise InputError(f"--against {pair}: must be OPTION=VALUE; OPTION is one of {', '.join(known)}")
        if known[name].kind is bool:
            overrides[name] = {"true": True, "false": False}.get(value.lower(), value)
        else:
            overrides[name] = known[name].respell(value)
    return overrides


def _rendered(folder: Path, frames: int) -> Path:
    import numpy as np

    from isomer.datasets.synthetic.car_scene import draw_scene
    from isomer.datasets.synthetic.clip import SceneSource, write_clip

    write_clip(SceneSource(draw_scene(np.random.default_rng(0)), frames), folder / "clip.mp4")
    return folder / "clip.mp4"


def _lines(summary: dict[str, Any]) -> Iterator[str]:
    yield ", ".join(f"{name} {value}" for name, value in summary["configuration"].items())
    width, height = summary["input_size"]
    size = ""
    if summary["parameters"] is not None:
        size = f": {summary['parameters'] / 1e6:.2f} M parameters, {summary['flops'] / 1e9:.2f} GFLOPs per frame"
    yield f"  network at {width}x{height}{size}"
    yield f"  {100 * summary['key_share']:.0f} % of the frames are key frames, the others interpolated"
    yield f"  {'stage':<22} {'median':>9} {'p95':>9} {'per frame':>9}  ms"
    for name, value in summary["stages_ms"].items():
        mean = summary["stages_of_all_frames_ms"][name]
        yield f"  {name:<22} {value['median']:9.2f} {value['p95']:9.2f} {mean:9.2f}"
    if summary["parts_ms"]:
        yield f"  {'part of the network':<22} {'median':>9} {'p95':>9}  ms"
    for name, value in summary["parts_ms"].items():
        yield f"  {name:<22} {value['median']:9.2f} {value['p95']:9.2f}"
    memory = "".join(
        f", peak memory of the {name} {peak / 1e9:.2f} GB" for name, peak in summary["peak_memory_bytes"].items()
    )
    yield f"  whole pipeline: {summary['frames_per_second']:.1f} frames/s{memory}"


def _ratios(summaries: list[dict[str, Any]]) -> list[str]:
    if len(summaries) < 2:
        return []
    network = [summary["stages_of_all_frames_ms"]["network"] for summary in summaries]
    path = [summary["path_ms"]["median"] for summary in summaries]
    return [f"second / first: network {network[1] / network[0]:.2f}, whole pipeline {path[1] / path[0]:.2f}"]
