"""Ways around two faults of OpenVINO's plugin for Arm (2026.5), with which SAM 2 is wrong or does not compile.

The plugin joins a conversion to float with the operations beside it into one kernel. That kernel returns 0 for a
product with truth values, and cannot be built after a limit on integers.
"""

from __future__ import annotations

import numpy as np

from isomer.runtime.openvino_core import ov


def avoid_joined_conversions(model: ov.Model) -> ov.Model:
    """Rewrite both kinds of conversions. The values stay the same, so all processors run this form."""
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
