"""The stream: key frames, the network, smoothing, detail and edges."""

from isomer.segment.segmenter import Segmenter

__all__ = ["Segmenter"]
