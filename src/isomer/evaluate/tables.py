"""Evaluations as tables for the terminal, CSV, JSON and LaTeX. Each names its protocol."""

import csv
import io
import json
import math
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from isomer.errors import InputError, printable
from isomer.evaluate.results import Evaluation, MethodResult
from isomer.media.writing.transaction import OutputTransaction
from isomer.system.files import report_write_errors

_PERCENT = ("J&F", "J", "F", "T")
_LOWER_IS_BETTER = ("J-decay", "F-decay", "T-mean", "T-recall", "T-decay", "MAE")
_LATEX = {
    "J": r"\mathcal{J}",
    "F": r"\mathcal{F}",
    "T": r"\mathcal{T}",
    "J&F": r"\mathcal{J}\&\mathcal{F}",
    "MAE": r"\mathrm{MAE}",
    "S": r"S_\alpha",
    "Fbeta": r"F_\beta",
    "wFbeta": r"F^w_\beta",
    "E": r"E_\xi",
}


def format_table(evaluation: Evaluation, sequences: bool = True) -> str:
    """Return text for the terminal: the protocol, a table per method, the means of all methods, and the notes.

    J, F and T are in percent, the others are fractions.
    """
    lines = [f"protocol {evaluation.protocol.describe()}"]
    columns = evaluation.columns
    if sequences:
        for method, result in evaluation.methods.items():
            rows = [(name, str(frames), *_cells(scores, columns)) for name, frames, scores in _rows(result)]
            lines += ["", *_align((method, "frames", *columns), rows)]
    if not sequences or len(evaluation.methods) > 1:
        rows = [(name, *_cells(result.mean, columns)) for name, result in evaluation.methods.items()]
        lines += ["", *_align(("method", *columns), rows)]
    lines += [""] * bool(evaluation.notes) + [f"note: {printable(note)}" for note in evaluation.notes]
    return "\n".join(lines)


def check_formats(paths: list[Path]) -> None:
    """Raise InputError if the suffix of a path is not a table format."""
    for path in paths:
        if path.suffix.lower() not in _FORMATS:
            raise InputError(f"{path}: no table format; use one of {', '.join(_FORMATS)}")


def save(evaluation: Evaluation, *files: str | Path) -> None:
    """Write all scores as CSV or JSON, or the means as a LaTeX table (.csv, .json, .tex); all files or none.

    Raises:
        InputError: A file has another suffix or cannot be written, or another one would be lost.
    """
    paths = [Path(file) for file in files]
    check_formats(paths)
    with OutputTransaction() as transaction:
        for path in paths:
            text = _FORMATS[path.suffix.lower()](evaluation)
            with report_write_errors(path):
                transaction.file(path).write_text(text, encoding="utf-8")


def to_csv(evaluation: Evaluation) -> str:
    """Return a row per method and sequence and one per mean, with fractions in full precision."""
    out = io.StringIO()
    writer = csv.writer(out, lineterminator="\n")
    writer.writerow(("protocol", "method", "sequence", "frames", *evaluation.columns))
    protocol, columns = evaluation.protocol.name, evaluation.columns
    for method, result in evaluation.methods.items():
        for name, frames, scores in _rows(result):
            cells = ["" if math.isnan(scores[column]) else repr(scores[column]) for column in columns]
            writer.writerow((*map(_csv_text, (protocol, method, name)), frames, *cells))
    return out.getvalue()


def _csv_text(name: str) -> str:
    """Return a name as a cell that a spreadsheet does not take for a formula."""
    name = printable(name)
    return f"'{name}" if name.lstrip().startswith(("=", "+", "-", "@")) else name


def to_json(evaluation: Evaluation) -> str:
    """Return protocol, notes, means, curves, and the scores and values per frame of every sequence."""
    document = {
        "protocol": evaluation.protocol.as_dict() | {"description": evaluation.protocol.describe()},
        "measures": evaluation.measures,
        "notes": evaluation.notes,
        "methods": {name: _method_json(result) for name, result in evaluation.methods.items()},
    }
    return json.dumps(document, indent=1, allow_nan=False) + "\n"


def to_latex(evaluation: Evaluation) -> str:
    """Return the means as a `tabular`, the best of each column in bold, with the protocol in a comment."""
    columns = evaluation.columns
    header = " & ".join(["Method", *(_latex_column(column) for column in columns)])
    best = {column: _best(evaluation, column) for column in columns}
    lines = [
        f"% protocol {evaluation.protocol.describe()}",
        *(f"% note: {printable(note)}" for note in evaluation.notes),
        rf"\begin{{tabular}}{{l{'c' * len(columns)}}}",
        r"\hline",
        rf"{header} \\",
        r"\hline",
    ]
    for method, result in evaluation.methods.items():
        cells = _cells(result.mean, columns)
        if len(evaluation.methods) > 1:
            cells = tuple(
                rf"\textbf{{{cell}}}" if cell == best[column] else cell
                for cell, column in zip(cells, columns, strict=True)
            )
        lines.append(" & ".join((_escape(method), *cells)) + r" \\")
    return "\n".join([*lines, r"\hline", r"\end{tabular}"]) + "\n"


_FORMATS = {".csv": to_csv, ".json": to_json, ".tex": to_latex}


def _rows(result: MethodResult) -> Iterator[tuple[str, int, dict[str, float]]]:
    """Yield name, number of frames and scores of each sequence, then those of the mean."""
    for name, sequence in result.sequences.items():
        yield name, len(sequence.frames), sequence.scores
    yield "mean", sum(len(sequence.frames) for sequence in result.sequences.values()), result.mean


def _method_json(result: MethodResult) -> dict[str, Any]:
    return {
        "mean": _finite(result.mean),
        "curves": {name: curve.tolist() for name, curve in result.curves.items()},
        "sequences": {
            name: {
                "scores": _finite(sequence.scores),
                "frames": sequence.frames,
                "values": {
                    measure: [None if math.isnan(value) else value for value in values]
                    for measure, values in sequence.values.items()
                },
            }
            for name, sequence in result.sequences.items()
        },
    }


def _finite(scores: dict[str, float]) -> dict[str, float | None]:
    return {column: None if math.isnan(value) else value for column, value in scores.items()}


def _cells(scores: dict[str, float], columns: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(_cell(column, scores[column]) for column in columns)


def _cell(column: str, value: float) -> str:
    if math.isnan(value):
        return "-"
    return f"{100 * value:.1f}" if column.partition("-")[0] in _PERCENT else f"{value:.3f}"


def _best(evaluation: Evaluation, column: str) -> str:
    values = [result.mean[column] for result in evaluation.methods.values()]
    values = [value for value in values if not math.isnan(value)]
    if not values:
        return ""
    return _cell(column, min(values) if column in _LOWER_IS_BETTER else max(values))


def _align(header: tuple[str, ...], rows: list[tuple[str, ...]]) -> list[str]:
    header, *rows = [tuple(map(printable, row)) for row in (header, *rows)]
    widths = [max(map(len, column)) for column in zip(header, *rows, strict=True)]
    return [
        "  ".join(
            cell.ljust(width) if index == 0 else cell.rjust(width)
            for index, (cell, width) in enumerate(zip(row, widths, strict=True))
        )
        for row in (header, *rows)
    ]


def _latex_column(column: str) -> str:
    measure, _, kind = column.partition("-")
    arrow = r"\downarrow" if column in _LOWER_IS_BETTER else r"\uparrow"
    label = rf"~\mathrm{{{kind}}}" if kind else ""
    return rf"${_LATEX[measure]}{label}{arrow}$"


def _escape(text: str) -> str:
    special = {"\\": r"\textbackslash{}", "~": r"\textasciitilde{}", "^": r"\textasciicircum{}"}
    special |= {"<": r"\textless{}", ">": r"\textgreater{}", "|": r"\textbar{}"}
    special |= {"[": "{[}", "*": "{*}"}  # the end of the row before would take them for its arguments
    return "".join(special.get(char, rf"\{char}" if char in "&%$#_{}" else char) for char in printable(text))
