"""The network of the second pass: a trained head on DINOv2."""
