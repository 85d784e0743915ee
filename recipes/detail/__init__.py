"""The network that adds limbs and exact outlines."""
