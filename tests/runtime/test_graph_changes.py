"""Changes to graphs keep their values, and remove what a device cannot take."""

from collections import Counter

import numpy as np
import pytest

from isomer.runtime.onnx_file import remove_rounding
from isomer.runtime.ways import list_graphs


@pytest.mark.heavy
@pytest.mark.parametrize("graph", [graph for graph in list_graphs() if graph.int8_path == graph.path], ids=str)
def test_no_rounding_is_left_when_onnx_runtime_divides_a_graph(graph, tmp_path, capfd):
    """It assigns the nodes to devices after its basic optimizations."""
    onnx = pytest.importorskip("onnx")
    from isomer.runtime.backends.onnx_core import ort

    model = remove_rounding(graph.path.read_bytes())
    onnx.checker.check_model(model)
    options = ort.SessionOptions()
    options.graph_optimization_level = ort.GraphOptimizationLevel.ORT_ENABLE_BASIC
    options.optimized_model_filepath = str(tmp_path / "basic.onnx")
    options.add_session_config_entry("session.disable_quant_qdq", "1")
    ort.InferenceSession(model, options, providers=["CPUExecutionProvider"])
    before, after = (Counter(n.op_type for n in onnx.load(p).graph.node) for p in (graph.path, tmp_path / "basic.onnx"))
    assert before["QuantizeLinear"] > 50
    assert after["QuantizeLinear"] == after["DequantizeLinear"] == 0
    assert capfd.readouterr().err == ""


def test_only_limits_that_limit_nothing_are_removed():
    pytest.importorskip("openvino")
    from isomer.runtime.backends.openvino_core import core, ov
    from isomer.runtime.backends.openvino_faults import remove_endless_limits

    ops, numbers = ov.opset13, ov.opset13.parameter([3], np.int64)
    limits = ops.minimum(np.int64(2**63 - 1), numbers), ops.minimum(numbers, np.int64(2))
    model = remove_endless_limits(ov.Model([ops.negative(limit) for limit in limits], [numbers]))
    assert sum(node.get_type_name() == "Minimum" for node in model.get_ops()) == 1
    results = core().compile_model(model, "CPU")(np.array([-1, 0, 3])).to_tuple()
    np.testing.assert_array_equal(results, [[1, 0, -3], [1, 0, -2]])


def test_the_conversions_that_fail_on_arm_are_replaced_by_the_same_values():
    pytest.importorskip("openvino")
    from isomer.runtime.backends.openvino_core import core, ov
    from isomer.runtime.backends.openvino_faults import avoid_joined_conversions

    ops, values = ov.opset13, np.array([-1, 0, 3])
    numbers = ops.parameter([3], np.int64)
    sources = ops.greater_equal(numbers, np.int64(0)), ops.maximum(numbers, np.int64(1))
    model = ov.Model([ops.multiply(ops.convert(source, "f32"), np.float32(0.5)) for source in sources], [numbers])
    model = avoid_joined_conversions(model)
    converted = {n.input_value(0).get_node().get_type_name() for n in model.get_ops() if n.get_type_name() == "Convert"}
    assert converted <= {"Parameter", "Constant"}
    np.testing.assert_array_equal(
        core().compile_model(model, "CPU")(values).to_tuple(), [[0, 0.5, 0.5], [0.5, 0.5, 1.5]]
    )
