"""A way of computing that is wrong or does not compile is noticed, replaced and remembered."""

import numpy as np
import pytest
from optional_packages import import_or_skip
from stand_ins import temporarily
from stand_ins.devices import bundle_only, pretend_arm
from stand_ins.machines import pretend_architecture
from stand_ins.packages import uninstall

from isomer.cli.checks.networks import check_networks
from isomer.cli.checks.result import CheckState
from isomer.errors import InputError
from isomer.runtime import Runtime, network, self_test
from isomer.runtime.network import load_network
from isomer.runtime.probes import PROBES, compare_samples, read_answer, take_samples
from isomer.runtime.ways import BundledGraph, Way, list_graphs, list_ways

GRAPH = BundledGraph("dinov2")
OTHER_INPUT = {"image": np.zeros((448, 448, 3), np.uint8)}


class Machine:
    """Stands in for the runtimes: its ways return the stored answer, unless they have a fault, and take given times."""

    def __init__(self):
        self.faults, self.seconds, self.probed = {}, {}, []
        self.clock = pretend_arm(self.load)

    def load(self, way):
        name = way.precision if way.backend == "openvino" else "onnx"

        def run(inputs):
            self.clock.advance(self.seconds.get(name, 0.1))
            is_probe, fault = inputs is not OTHER_INPUT, self.faults.get(name)
            if fault == "does not compile" or (fault == "fails for another shape" and not is_probe):
                raise RuntimeError("not supported")
            if fault == "no memory":
                raise MemoryError
            if not is_probe:
                return name
            self.probed.append(name)
            factor = {"wrong": -1, "not a number": np.nan}.get(fault, 1)
            return [factor * values for values in read_answer(str(GRAPH))]

        return run

    def run(self, precision="auto"):
        """Return the way that a new process uses."""
        return load_network("dinov2", Runtime(device="cpu", precision=precision))(OTHER_INPUT)


@pytest.fixture
def arm(monkeypatch, tmp_path, load_each_time):
    import_or_skip("onnxruntime")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    return Machine()


@pytest.mark.parametrize(
    ("seconds", "expected"),
    [
        ({"int8": 0.05}, "int8"),
        ({"float16": 0.05}, "float16"),
        ({"float32": 0.05}, "float32"),
        ({"float16": 0.09}, "int8"),
    ],
    ids=["int8", "float16", "float32", "too close to tell"],
)
def test_the_fastest_precision_is_taken_and_kept(arm, caplog, seconds, expected):
    arm.seconds = seconds
    assert arm.run() == expected
    arm.seconds, arm.probed = {expected: 9}, []
    assert (arm.run(), arm.probed, caplog.messages) == (expected, [], [])


def test_the_precision_of_the_user_wins(arm):
    arm.seconds = {"float16": 0.01}
    assert [arm.run(precision) for precision in ("auto", "int8", "float")] == ["float16", "int8", "float32"]


def test_nothing_is_timed_on_x86_or_without_a_cache(arm, monkeypatch, tmp_path):
    arm.seconds = {"float32": 0.01}
    with temporarily():
        pretend_architecture("x86_64")
        assert arm.run() == "int8"
    (tmp_path / "file").touch()
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "file"))
    assert (arm.run(), arm.probed) == ("int8", ["int8"] * 2)


@pytest.mark.parametrize("fault", ["wrong", "not a number", "does not compile"])
@pytest.mark.parametrize(("faulty", "expected"), [("int8", "float16"), ("int8 float16 float32", "onnx")])
def test_a_faulty_way_is_replaced_with_one_note(arm, caplog, fault, faulty, expected):
    arm.faults, arm.seconds = dict.fromkeys(faulty.split(), fault), {"int8": 0.01}
    assert [arm.run(), arm.run()] == [expected] * 2
    (note,) = caplog.messages
    assert note.startswith("dinov2: fails on this processor (OpenVINO in int8: ")


def test_a_way_that_fails_for_another_shape_is_replaced(arm, caplog):
    arm.faults = {"int8": "fails for another shape"}
    run = load_network("dinov2", Runtime(device="cpu"))
    assert [run(OTHER_INPUT), run(OTHER_INPUT)] == ["float16"] * 2
    assert len(caplog.messages) == 1


def test_without_a_working_way_the_error_names_the_other_backend(arm):
    uninstall("onnxruntime")
    arm.faults = dict.fromkeys(["int8", "float16", "float32"], "wrong")
    with pytest.raises(InputError, match=r"^dinov2: fails on this processor \(.*% off\); .*install .*\[onnx\]"):
        arm.run()


def test_a_lack_of_memory_is_not_held_against_a_way(arm):
    arm.faults = {"int8": "no memory"}
    with pytest.raises(MemoryError):
        arm.run()
    arm.faults = {}
    assert arm.run() == "int8"


def test_the_doctor_notices_a_way_that_has_become_wrong(arm):
    bundle_only(GRAPH)
    assert check_networks().state is CheckState.ok
    arm.faults = {"int8": "wrong"}
    result = check_networks()
    assert result.state is CheckState.wrong
    assert result.message.startswith("dinov2: its results are ")


def test_open_shapes_give_way_to_fixed_ones_before_another_backend():
    import_or_skip("onnxruntime")
    assert list_ways(BundledGraph("sam2", "decoder"), Runtime()) == [
        [Way("openvino", "cpu", "float32", has_open_shapes=True)],
        [Way("openvino", "cpu", "float32")],
        [Way("onnx", "cpu", "float32")],
    ]


@pytest.mark.parametrize("graph", list_graphs(), ids=str)
def test_every_graph_has_an_answer_that_a_constant_or_a_shuffle_misses(graph):
    answer = read_answer(str(graph))
    assert PROBES[str(graph)]()
    for wrong in [np.full_like(values, np.median(values)) for values in answer], [values[::-1] for values in answer]:
        assert compare_samples(str(graph), wrong) > max(self_test.TOLERANCES[name] for name in _list_precisions(graph))


def _list_precisions(graph):
    return ["float32", *["int8"] * bool(graph.int8_path), *["bfloat16"] * graph.allows_half]


def test_the_probe_of_the_decoder_shows_lost_kinds_of_points():
    """On Arm the embedding of the kinds was 0, as if all points were of one kind."""
    run, probe = load_network("sam2", Runtime(device="cpu"), "decoder"), PROBES["sam2_decoder"]()
    probe["points"][:, 2] = 1
    assert compare_samples("sam2_decoder", take_samples(run(probe))) > self_test.TOLERANCES["float32"]


@pytest.mark.heavy
def test_each_precision_has_its_own_compiled_network(monkeypatch, tmp_path):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    graph, probe = BundledGraph("sam2", "memory_attention"), PROBES["sam2_memory_attention"]()
    outputs = (network.prepare_graph(graph)(Way("openvino", "cpu", name))(probe) for name in ("int8", "float32"))
    rounded, exact = (compare_samples(str(graph), take_samples(values)) for values in outputs)
    assert exact < 0.01 < rounded
