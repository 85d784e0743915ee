"""Scores compared with those of the official tools, for real predictions and edge cases."""

import json
from pathlib import Path

import numpy as np
import pytest

from isomer.evaluate import evaluate_zvos
from isomer.metrics import (
    MAE,
    BoundaryAccuracy,
    EMeasure,
    FMeasure,
    FramePair,
    RegionSimilarity,
    SMeasure,
    WeightedFMeasure,
)

SETS = ("osvos", "osvos_soft", "shiftblur", "corner")
COLUMNS = {
    "mae": "MAE",
    "sm": "S",
    "wfm": "wFbeta",
    "adpfm": "Fbeta-adaptive",
    "meanfm": "Fbeta-mean",
    "maxfm": "Fbeta-max",
    "adpem": "E-adaptive",
    "meanem": "E-mean",
    "maxem": "E-max",
}


def _evaluate(shared: Path, name: str, protocol: str, measures):
    return evaluate_zvos(
        shared / "metrics" / "predictions" / name,
        shared / "data" / "davis-dev",
        protocol,
        measures=measures,
    ).methods[name]


@pytest.fixture(scope="module")
def expected(shared: Path):
    file = shared / "metrics" / "expected.json"
    if not file.is_file():
        pytest.skip("no expected figures beside the checkout")
    return json.loads(file.read_text())["sets"]


@pytest.mark.heavy
@pytest.mark.parametrize("name", SETS)
def test_davis_protocol_matches_the_official_tools(shared: Path, expected, name):
    result = _evaluate(shared, name, "davis", ("J", "F", "MAE", "S", "Fbeta", "wFbeta", "E"))
    tools = expected[name]
    assert len(tools["davis_official"]["sequences"]) == len(result.sequences) == 6
    for sequence, sequence_scores in result.sequences.items():
        for measure, values in tools["davis_official"]["sequences"][sequence].items():
            for kind, value in values.items():
                assert sequence_scores.scores[f"{measure}-{kind}"] == pytest.approx(value, abs=1e-12, rel=0)
        values = dict(tools["pysodmetrics"]["sequences"][sequence])
        assert values.pop("frames") == len(sequence_scores.frames)
        assert values.keys() == COLUMNS.keys()
        for kind, value in values.items():
            assert sequence_scores.scores[COLUMNS[kind]] == pytest.approx(value, abs=1e-9, rel=0), (sequence, kind)
    assert result.mean["J-mean"] == pytest.approx(
        np.mean([f["J"]["mean"] for f in tools["davis_official"]["sequences"].values()]), abs=1e-12
    )


@pytest.mark.heavy
@pytest.mark.parametrize("name", ["osvos", "shiftblur", "corner"])
def test_all_frames_protocol_matches_the_official_tool(shared: Path, expected, name):
    result = _evaluate(shared, name, "all-frames", ("J", "F"))
    values = expected[name]["davis2017_evaluation_unsup_all_frames"]["sequences"]
    for sequence, sequence_scores in result.sequences.items():
        for measure in ("J", "F"):
            for kind, value in values[sequence][measure].items():
                assert sequence_scores.scores[f"{measure}-{kind}"] == pytest.approx(value, abs=1e-12, rel=0)


@pytest.mark.heavy
def test_published_protocol_takes_means_from_all_frames_and_the_rest_from_inner_ones(shared: Path, expected):
    result = _evaluate(shared, "osvos", "isomer", ("J", "F"))
    all_frames = expected["osvos"]["davis2017_evaluation_unsup_all_frames"]["sequences"]
    inner = expected["osvos"]["davis_official"]["sequences"]
    for sequence, sequence_scores in result.sequences.items():
        for measure in ("J", "F"):
            value = all_frames[sequence][measure]["mean"]
            assert sequence_scores.scores[f"{measure}-mean"] == pytest.approx(value, abs=1e-12, rel=0)
            for kind in ("recall", "decay"):
                value = inner[sequence][measure][kind]
                assert sequence_scores.scores[f"{measure}-{kind}"] == pytest.approx(value, abs=1e-12, rel=0)


def test_edge_cases_match_the_official_tools(shared: Path):
    file = shared / "metrics" / "edge_cases.json"
    if not file.is_file():
        pytest.skip("no edge cases beside the checkout")
    cases = json.loads(file.read_text())["cases"]
    arrays = np.load(file.with_suffix(".npz"))
    assert len(cases) >= 24
    for name, values in cases.items():
        measures = [m() for m in (MAE, SMeasure, WeightedFMeasure, FMeasure, EMeasure, RegionSimilarity)]
        measures.append(BoundaryAccuracy())
        pair = FramePair(arrays[f"{name}/pred"], arrays[f"{name}/gt"])
        for measure in measures:
            measure.step_pair(pair)
        mae, s, weighted, f, e, j, boundary = (measure.result() for measure in measures)
        actual = {
            "mae": mae,
            "sm": s,
            "wfm": weighted,
            "adpfm": f.adaptive,
            "meanfm": f.mean,
            "maxfm": f.max,
            "adpem": e.adaptive,
            "meanem": e.mean,
            "maxem": e.max,
        }
        assert values.keys() == actual.keys() | {"J", "F"}
        assert j.mean == pytest.approx(values["J"], abs=1e-12, rel=0), name
        assert boundary.mean == pytest.approx(values["F"], abs=1e-12, rel=0), name
        for kind, value in actual.items():
            assert value == pytest.approx(values[kind], abs=1e-9, rel=0, nan_ok=True), (name, kind)
