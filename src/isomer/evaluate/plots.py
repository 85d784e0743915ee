"""Plots of an evaluation, with matplotlib (the extra `plots`)."""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import printable, require
from isomer.evaluate import MEASURES
from isomer.evaluate.reading import PredictionReader
from isomer.evaluate.results import Evaluation
from isomer.media.annotations.mask_interpreter import Mask
from isomer.media.writing.own_files import find_other_image
from isomer.media.writing.transaction import OutputTransaction
from isomer.system.files import report_write_errors

_LOWER_IS_BETTER = ("MAE", "T")
_WORST = 12
_MISSED, _FALSE, _RIGHT = (214, 96, 77), (244, 165, 30), (67, 147, 195)  # RGB
_TILE_WIDTH = 320


def save_plots(evaluation: Evaluation, folder: str | Path) -> list[Path]:
    """Write the plots of an evaluation as PNG files, all or none.

    `<measure>-bars.png`: all sequences and methods; `<measure>-<sequence>.png`: the first measure over time;
    `curves.png`: precision against recall, F and E against the threshold; `worst-<method>.png`: the twelve worst frames
    by the first measure, with missed and false pixels in color.
    """
    require("plots", "plots", "matplotlib")
    import matplotlib

    written: list[Path] = []
    plain_text = matplotlib.rc_context({"text.parse_math": False, "text.usetex": False})  # names may contain $
    with plain_text, OutputTransaction() as transaction, report_write_errors(Path(folder)):
        hidden = transaction.folder(Path(folder))
        for name, figure in _draw_plots(evaluation):
            figure.savefig(hidden / f"{name}.png", dpi=150, metadata={"Software": "Isomer"})
            written.append(Path(folder) / f"{name}.png")
    return written


def find_other_plot(folder: Path) -> Path | None:
    """Return an image that is not Isomer's and is named like a plot; the exact names need the evaluation."""
    names = [file.stem for prefix in (*MEASURES, "worst") for file in folder.glob(f"{prefix}-*.png")]
    return find_other_image(folder, ".png", ["curves", *names])


def _draw_plots(evaluation: Evaluation) -> Iterator[tuple[str, Any]]:
    """Yield the name and the figure of each plot."""
    for measure in evaluation.measures:
        yield f"{measure}-bars", _bars(evaluation, measure)
    first = evaluation.measures[0]
    for sequence in dict.fromkeys(name for result in evaluation.methods.values() for name in result.sequences):
        yield f"{first}-{sequence}", _timeline(evaluation, first, sequence)
    if next(iter(evaluation.methods.values())).curves:
        yield "curves", _curves(evaluation)
    for method in evaluation.methods:
        name = method.replace("/", "_").replace("\\", "_")
        yield f"worst-{name}", _worst(evaluation, first, method)


def _subplots(size: tuple[float, float], rows: int = 1, columns: int = 1) -> tuple[Any, list[Any]]:
    """Return a figure and its axes, without pyplot, whose backend and open figures are those of the user."""
    from matplotlib.figure import Figure

    figure = Figure(figsize=size, layout="constrained")
    return figure, list(figure.subplots(rows, columns, squeeze=False).flat)


def _add_legend(target: Any, artists: Sequence[Any], **options: Any) -> None:
    """Add a legend of all artists; matplotlib would leave out the labels that begin with an underscore."""
    legend = target.legend(artists, [""] * len(artists), fontsize=8, **options)
    for text, artist in zip(legend.get_texts(), artists, strict=True):
        text.set_text(printable(artist.get_label()))


def _bars(evaluation: Evaluation, measure: str) -> Any:
    """Draw the mean of a measure, one group of bars per sequence, best sequence first."""
    column = _column(evaluation, measure)
    methods = evaluation.methods
    names = list(dict.fromkeys(name for result in methods.values() for name in result.sequences))
    scores = np.array(
        [[r.sequences[n].scores[column] if n in r.sequences else np.nan for n in names] for r in methods.values()]
    )
    level = np.array([np.nanmean(column) if not np.isnan(column).all() else 0.0 for column in scores.T])
    order = np.argsort(level if measure in _LOWER_IS_BETTER else -level, kind="stable")
    figure, (axes,) = _subplots((max(6.0, 0.35 * len(names) * (len(methods) + 1) + 1), 4.5))
    width = 0.8 / len(methods)
    for index, (method, result) in enumerate(methods.items()):
        label = f"{method} (mean {result.mean[column]:.3f})"
        axes.bar(np.arange(len(names)) + (index + 0.5) * width - 0.4, scores[index][order], width, label=label)
    axes.set_xticks(np.arange(len(names)), [printable(names[i]) for i in order], rotation=45, ha="right")
    better = "lower" if measure in _LOWER_IS_BETTER else "higher"
    axes.set_ylabel(f"{column} ({better} is better)")
    axes.grid(axis="y", alpha=0.3)
    axes.set_axisbelow(True)
    return _finish(figure, axes, evaluation)


def _timeline(evaluation: Evaluation, measure: str, sequence: str) -> Any:
    """Draw a measure over the frames of one sequence."""
    figure, (axes,) = _subplots((8, 4))
    methods = evaluation.methods.items()
    results = {method: result.sequences[sequence] for method, result in methods if sequence in result.sequences}
    names = max((result.frames for result in results.values()), key=len)
    positions = {name: index for index, name in enumerate(names)}
    column = _column(evaluation, measure)
    for method, result in results.items():
        label = f"{method} ({column} {result.scores[column]:.3f})"
        x = [positions.get(name, np.nan) for name in result.frames]
        axes.plot(x, result.values[measure], marker=".", markersize=4, linewidth=1.2, label=label)
    shown = np.unique(np.linspace(0, len(names) - 1, 10).round().astype(int))
    axes.set_xticks(shown, [printable(names[i]) for i in shown])
    axes.set_xlabel(f"frame of {printable(sequence)}")
    axes.set_ylabel(measure)
    axes.set_ylim(0, None if measure in _LOWER_IS_BETTER else 1.02)
    axes.grid(alpha=0.3)
    return _finish(figure, axes, evaluation)


def _curves(evaluation: Evaluation) -> Any:
    """Draw precision against recall, and F and E against the threshold."""
    curves = next(iter(evaluation.methods.values())).curves
    panels = ["precision"] * ("precision" in curves) + [name for name in ("Fbeta", "E") if name in curves]
    figure, all_axes = _subplots((4.5 * len(panels), 4.5), 1, len(panels))
    thresholds = np.arange(255, -1, -1)
    for panel, axes in zip(panels, all_axes, strict=True):
        for method, result in evaluation.methods.items():
            if panel == "precision":
                axes.plot(result.curves["recall"], result.curves["precision"], label=method)
            else:
                axes.plot(thresholds, result.curves[panel], label=f"{method} (max {result.curves[panel].max():.3f})")
        axes.set_xlabel("recall" if panel == "precision" else "threshold (level)")
        axes.set_ylabel(panel)
        axes.set_ylim(0, 1.02)
        axes.grid(alpha=0.3)
        _add_legend(axes, axes.lines, loc="lower left" if panel == "precision" else "lower center")
    figure.suptitle(_caption(evaluation), fontsize=9)
    return figure


def _worst(evaluation: Evaluation, measure: str, method: str) -> Any:
    """Draw the worst frames of a method."""
    ranked = sorted(
        (value if measure in _LOWER_IS_BETTER else -value, sequence, index)
        for sequence, one in evaluation.methods[method].sequences.items()
        for index, value in enumerate(one.values[measure])
        if not np.isnan(value)
    )[::-1][:_WORST]
    columns = 4
    rows = max(1, -(-len(ranked) // columns))
    figure, all_axes = _subplots((3.2 * columns, 2.15 * rows + 0.6), rows, columns)
    for axes in all_axes:
        axes.axis("off")
    for axes, (_, sequence, index) in zip(all_axes, ranked, strict=False):
        one = evaluation.methods[method].sequences[sequence]
        axes.imshow(_draw_errors(one.files[index][0], one.annotations.read(one.frames[index])))
        title = f"{sequence} {one.frames[index]}   {measure} {one.values[measure][index]:.3f}"
        axes.set_title(printable(title), fontsize=9)
    title = f"{method}: worst frames by {measure}; blue found, red missed, orange falsely found. {_caption(evaluation)}"
    figure.suptitle(printable(title), fontsize=10)
    return figure


def _draw_errors(prediction_file: Path | None, annotation: Mask) -> NDArray[np.uint8]:
    """Return an image of the errors, uint8 RGB, at most 320 pixels wide."""
    annotated = annotation.levels > 0
    predicted = np.zeros_like(annotated)
    if prediction_file is not None:
        prediction = PredictionReader().read(prediction_file)
        height, width = annotated.shape
        predicted = cv2.resize(prediction, (width, height), interpolation=cv2.INTER_LINEAR) > 128
    if annotation.unknown is not None:
        predicted &= ~annotation.unknown
    image = np.full((*annotated.shape, 3), 32, np.uint8)
    image[predicted & annotated] = _RIGHT
    image[~predicted & annotated] = _MISSED
    image[predicted & ~annotated] = _FALSE
    scale = min(1.0, _TILE_WIDTH / image.shape[1])
    return np.asarray(cv2.resize(image, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA), np.uint8)


def _column(evaluation: Evaluation, measure: str) -> str:
    """Return the column of a measure in plots."""
    candidates = (measure, f"{measure}-max", f"{measure}-mean")
    return next(column for column in candidates if column in evaluation.columns)


def _finish(figure: Any, axes: Any, evaluation: Evaluation) -> Any:
    axes.set_title(_caption(evaluation), fontsize=9)
    _add_legend(figure, [*axes.containers, *axes.lines], loc="outside lower center", ncols=4)
    return figure


def _caption(evaluation: Evaluation) -> str:
    return f"protocol {evaluation.protocol.name}"
