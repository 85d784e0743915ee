"""Chart of the time per stage, with matplotlib (the extra `plots`)."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from isomer.system.replacing import GuardedTransaction


def plot_stages(summaries: Sequence[dict[str, Any]], path: str | Path) -> None:
    """Draw one stacked bar per summary (`Measurement.summary`): milliseconds per frame by stage."""
    from matplotlib.figure import Figure  # not pyplot, whose backend and open figures are those of the user

    figure = Figure(figsize=(9, 1.8 + 0.7 * len(summaries)), layout="constrained")
    axes = figure.subplots()
    names = list(summaries[0]["stages_of_all_frames_ms"])
    left = [0.0] * len(summaries)
    labels = [_describe(summary["configuration"]) for summary in summaries]
    for name in names:
        widths = [summary["stages_of_all_frames_ms"][name] for summary in summaries]
        axes.barh(range(len(summaries)), widths, left=left, label=name)
        left = [start + width for start, width in zip(left, widths, strict=True)]
    paths = [summary["path_ms"]["median"] for summary in summaries]
    axes.plot(paths, range(len(summaries)), "k|", markersize=24, label="pipeline, stages overlapping")
    axes.set_yticks(range(len(summaries)), labels)
    axes.invert_yaxis()
    axes.set_xlabel("ms per frame")
    figure.legend(ncols=5, loc="outside lower center", frameon=False)
    with GuardedTransaction() as transaction:
        figure.savefig(transaction.file(Path(path)), dpi=150)


def _describe(configuration: dict[str, Any]) -> str:
    return "{model}\n{backend}, size {size}, batch {batch}, key interval {key_interval}".format(**configuration)
