"""Rendered scenes with exact masks and optical flow.

A `Scene` consists of moving layers. `car_scene` draws scenes for demonstrations and tests; `scene_sampler` creates them
from images with masks, for training. `clip` writes scenes as videos and datasets.
"""
