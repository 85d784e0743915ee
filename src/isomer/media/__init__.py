"""Videos and image folders in as a lazy stream of RGB frames; masks, overlays and cut-outs out."""

from isomer.media.drawing.rendering import RenderOptions
from isomer.media.frame import Frame, FrameSource
from isomer.media.labels import LabelMap
from isomer.media.reading.source import open_frames
from isomer.media.reading.video import DamagedVideoWarning
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.formats import (
    OUTPUT_FORMATS,
    OutputFormat,
    OutputWriter,
    find_format,
    open_output,
    open_outputs,
    output_paths,
)

__all__ = [
    "OUTPUT_FORMATS",
    "DamagedVideoWarning",
    "Frame",
    "FrameSource",
    "LabelMap",
    "OutputFormat",
    "OutputWriter",
    "RenderOptions",
    "SegmentedFrame",
    "find_format",
    "open_frames",
    "open_output",
    "open_outputs",
    "output_paths",
]
