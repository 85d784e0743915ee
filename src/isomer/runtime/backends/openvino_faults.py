"""Ways around faults of OpenVINO with which networks are wrong or do not compile. They change no value."""

from itertools import permutations

import numpy as np

from isomer.runtime.backends.openvino_core import ov

_NO_LIMIT = np.iinfo(np.int64).max


def remove_endless_limits(model: ov.Model) -> ov.Model:
    """Remove limits at the largest integer, by which ONNX says that there is none.

    OpenVINO 2025.4, the last version for Macs with an Intel processor, cuts that number to 32 bits, which gives -1.
    """
    for node in model.get_ordered_ops():
        if node.get_type_name() == "Loop":
            remove_endless_limits(node.get_function())
        elif node.get_type_name() == "Minimum":
            for bound, value in permutations(node.input_values()):
                if bound.get_node().get_type_name() == "Constant" and np.all(bound.get_node().data == _NO_LIMIT):
                    node.output(0).replace(value)
    return model


def avoid_joined_conversions(model: ov.Model) -> ov.Model:
    """Rewrite two kinds of conversions to float, which the plugin for Arm (2026.5) joins with their neighbors.

    That kernel returns 0 for a product with truth values, and cannot be built after a limit on integers.
    """
    ops = ov.opset13
    for conversion in model.get_ordered_ops():
        if conversion.get_type_name() != "Convert" or conversion.get_element_type() != ov.Type.f32:
            continue
        value = conversion.input_value(0)
        source = value.get_node()
        if value.get_element_type() == ov.Type.boolean:
            conversion.output(0).replace(ops.select(value, np.float32(1), np.float32(0)).output(0))
        elif value.get_element_type().is_integral() and source.get_type_name() in ("Maximum", "Minimum"):
            limit = ops.maximum if source.get_type_name() == "Maximum" else ops.minimum
            conversion.output(0).replace(limit(*(ops.convert(part, "f32") for part in source.input_values())).output(0))
    model.validate_nodes_and_infer_types()
    return model
