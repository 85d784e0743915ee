"""The appearance network: a trained head on DINOv2."""
