import json
import sys
from fractions import Fraction
from pathlib import Path

import numpy as np
import pytest
import torch
from stand_ins.clocks import (
    DAY,
    let_compositing_take_a_day,
    let_timing_of_parts_take_a_day,
    report_openvino_node_times,
    stop_clock,
)
from stand_ins.scripts import measure_fusion_in_this_process
from stand_ins.shortcuts import benchmark_once
from torch import nn

from isomer.cli.benchmark import _overrides
from isomer.cli.main import main
from isomer.cli.measuring.parts import part_timer
from isomer.cli.measuring.pipeline import STAGES, benchmark, count_flops
from isomer.datasets.synthetic.clip import SceneSource, write_clip
from isomer.datasets.synthetic.scene import Scene
from isomer.model.fusion import FeedForward
from isomer.model.network import Isomer
from isomer.options import SegmenterOptions
from isomer.runtime import create_backend
from isomer.runtime.exporting.export import export_network
from isomer.system.timing import record_stages, timed, timed_items


@pytest.fixture
def clip(scene: Scene, tmp_path: Path) -> Path:
    write_clip(SceneSource(scene, 4, Fraction(25)), tmp_path / "clip.mp4")
    return tmp_path / "clip.mp4"


def test_flops_match_a_count_by_hooks() -> None:
    """The hooks count convolutions and linear layers only, not attention and the head."""
    network = Isomer().eval()
    flops = 0

    def count(module: nn.Module, _: object, output: torch.Tensor) -> None:
        nonlocal flops
        assert isinstance(module, (nn.Conv2d, nn.Linear))
        flops += 2 * output.numel() * module.weight[0].numel()

    def count_linear(block: FeedForward, _: object, output: torch.Tensor) -> None:  # its layers are not called
        nonlocal flops
        flops += 2 * output[0, 0].numel() * (block.linear1.weight.numel() + block.linear2.weight.numel())

    for module in network.modules():
        if isinstance(module, (nn.Conv2d, nn.Linear)):
            module.register_forward_hook(count)
        if isinstance(module, FeedForward):
            module.register_forward_hook(count_linear)
    with torch.no_grad():
        network(*torch.zeros(2, 1, 3, 64, 96))
    expected = flops  # the hooks stay active
    assert expected < count_flops(network, (96, 64)) < 1.3 * expected


def test_command_compares_two_configurations(weights: Path, clip: Path, capsys: pytest.CaptureFixture[str]) -> None:

    benchmark_once()  # for both forms of the report
    arguments = ["benchmark", "--video", clip, "--model", weights, "--size", 64, "--tracking=0", "--detail=0"]
    arguments += ["--backend", "torch", "--device", "cpu", "--repeats", 2]
    arguments += ["--against", "batch=2", "size=96", "key-interval=1"]
    arguments += ["--rounds", 1]
    assert main(list(map(str, arguments))) == 0
    output = capsys.readouterr().out
    assert "second / first: network" in output
    assert "frames/s" in output
    assert main([*map(str, arguments), "--json"]) == 0
    report = json.loads(capsys.readouterr().out)
    assert report["machine"]["versions"]["torch"].partition("+")[0] == torch.__version__.partition("+")[0]
    first, second = report["measurements"]
    assert set(first["stages_ms"]) == set(first["stages_of_all_frames_ms"]) == set(STAGES)
    assert 0 < first["key_share"] < 1 == second["key_share"]
    assert second["stages_of_all_frames_ms"]["interpolation"] == 0
    assert first["stages_of_all_frames_ms"]["interpolation"] > 0
    assert set(first["parts_ms"]) == {name for name, _ in Isomer().named_children()}
    assert first["parameters"] == sum(p.numel() for p in Isomer().parameters())
    assert (first["configuration"]["batch"], second["configuration"]["batch"]) == (1, 2)
    assert second["flops"] > first["flops"]
    assert second["peak_memory_bytes"]["process"] > 0


@pytest.mark.heavy
def test_openvino_reports_parts_and_runs_exported_files(
    network: Isomer, weights: Path, clip: Path, tmp_path: Path
) -> None:
    pytest.importorskip("openvino")
    export_network(network, tmp_path / "net.xml", "openvino")
    first, second = benchmark(
        [
            SegmenterOptions(model=str(weights), size=64, tracking=0, detail=0, backend="openvino"),
            SegmenterOptions(model=str(tmp_path / "net.xml"), size=64, tracking=0, detail=0),
        ],
        clip,
        repeats=30,
        rounds=1,
    )
    for result in (first, second):
        assert set(result.parts) == {name for name, _ in Isomer().named_children()}
        assert all(len(times) == 3 for times in result.parts.values())  # the clip has four frames
        counts = {stage: len(result.stages[stage]) for stage in STAGES}
        keys = round(4 * result.key_share)
        assert counts["network"] == counts["flow"] == keys == 4 - counts["interpolation"]
        assert counts["decode"] == counts["edges"] == counts["overlay and encode"] == 4
    assert (second.parameters, second.flops) == (None, None)
    assert first.parameters


@pytest.mark.heavy
def test_parts_sum_up_the_time_of_their_nodes_in_each_run(weights: Path) -> None:
    """The nodes are real, their times are not: 1, 5 and 3 seconds in three runs, of which OpenVINO reports means."""
    pytest.importorskip("openvino")

    counts = report_openvino_node_times([1, 3, 3])
    images = np.zeros((1, 96, 96, 3), np.uint8)
    time_parts = part_timer(create_backend(weights, "openvino"), images.shape)
    first, second, third = (sum(time_parts(images, images).values()) for _ in range(3))
    assert 0.5 * counts[0] < first <= counts[0]  # reorders between the parts belong to none
    assert (second, third) == (5 * first, 3 * first)


@pytest.mark.heavy
def test_timing_of_parts_does_not_slow_the_network(weights: Path, clip: Path) -> None:
    """Timing the parts slows the network; here the clock jumps by a day."""

    let_timing_of_parts_take_a_day({"head": 2.0})
    (result,) = benchmark(
        [SegmenterOptions(model=str(weights), size=64, tracking=0, detail=0, backend="torch", device="cpu")],
        clip,
        repeats=2,
        rounds=1,
    )
    assert result.parts == {"head": [2.0, 2.0]}
    assert max(result.stages["network"]) < DAY


def test_a_stage_is_timed_without_those_that_it_calls() -> None:
    clock = stop_clock()
    with record_stages() as stages, timed("outer"):
        for _ in timed_items("inner", map(clock.advance, (1, 2))):
            clock.advance(10)
    assert stages == {"inner": [1, 2], "outer": [20]}


@pytest.mark.heavy
def test_the_requested_format_is_measured(weights: Path, clip: Path) -> None:
    let_compositing_take_a_day()
    options = SegmenterOptions(model=str(weights), size=64, tracking=0, detail=0, backend="torch", device="cpu")
    (result,) = benchmark([options], clip, repeats=2, rounds=1, output_format="composite")
    assert min(*result.stages["overlay and encode"], *result.path) > DAY


@pytest.mark.heavy
def test_chart_is_written(tmp_path: Path) -> None:
    pytest.importorskip("matplotlib")
    from isomer.cli.measuring.plot import plot_stages

    stages = dict.fromkeys(STAGES, 1.0)
    settings = SegmenterOptions().as_dict(SegmenterOptions)
    path = {"median": 4.0, "p95": 5.0}
    summary = {"configuration": settings, "stages_of_all_frames_ms": stages, "path_ms": path}
    plot_stages([summary, summary], tmp_path / "stages.png")
    assert (tmp_path / "stages.png").read_bytes().startswith(b"\x89PNG")


@pytest.mark.parametrize(("text", "value"), [("False", False), ("false", False), ("True", True)])
def test_a_comparison_turns_a_switch_off_or_on(text: str, value: bool) -> None:
    assert _overrides([f"bars={text}"]) == {"bars": value}


@pytest.mark.parametrize(
    ("option", "message"),
    [
        ("speed=2", "--against speed=2: must be OPTION=VALUE"),
        ("size=big", "--size big: must be a whole number"),
        ("size=7", "--size 7: must be 64 to 4096"),
        ("batch=0", "--batch 0: must be 1 to 1024"),
        ("bars=never", "--bars never: must be True or False"),
    ],
)
def test_invalid_comparisons_are_refused(option: str, message: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["benchmark", "--frames", "2", "--backend", "torch", "--against", option]) == 2
    assert message in capsys.readouterr().err


@pytest.mark.parametrize(
    ("option", "number", "message"),
    [
        ("--repeats", "0", "--repeats 0: must be 1 to 1000000"),
        ("--rounds", "-1", "--rounds -1: must be 1 to 1000000"),
        ("--batch", "0", "--batch 0: must be 1 to 1024"),
        ("--frames", "1", "--frames 1: must be 2 to 1000000"),
        ("--size", "1000000", "--size 1000000: must be"),
    ],
)
def test_invalid_numbers_give_a_one_line_error(
    option: str, number: str, message: str, clip: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["benchmark", "--video", str(clip), option, number]) == 2
    output = [line for line in capsys.readouterr().err.splitlines() if message in line]
    assert len(output) == 1


def test_video_with_one_frame_is_refused(scene: Scene, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    write_clip(SceneSource(scene, 1, Fraction(25)), tmp_path / "one.mp4")
    assert main(["benchmark", "--video", str(tmp_path / "one.mp4")]) == 2
    assert "one.mp4: has only one frame; motion needs at least two" in capsys.readouterr().err


@pytest.mark.heavy
def test_fusion_benchmark_runs(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    import fusion

    measure_fusion_in_this_process()
    options = ["--sizes", "64", "--attentions", "fused", "--repeats", "1"]
    monkeypatch.setattr(sys, "argv", ["fusion.py", *options])
    fusion.main()
    rows = [line for line in capsys.readouterr().out.splitlines() if line.startswith("| dinov2")]
    assert [row.split("|")[4].strip() for row in rows] == ["isomer", "published", "vanilla"]
