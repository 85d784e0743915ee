"""The masks of outputs that hide objects. `isomer.options.hiding` has the policy."""
