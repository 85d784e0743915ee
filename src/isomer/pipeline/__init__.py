"""From a video to its results, and from these to outputs."""

from isomer.pipeline.arrays import read_segmented
from isomer.pipeline.objects import find_objects
from isomer.pipeline.outputs import read_results, segment_frames, select_maps, write_outputs
from isomer.pipeline.projects import add_corrections, open_project
from isomer.pipeline.segmenter import Segmenter
from isomer.pipeline.sheets.changes import draw_correction_sheet
from isomer.pipeline.store import create_results, identify_objects
from isomer.pipeline.video import Summary, segment_video

__all__ = [
    "Segmenter",
    "Summary",
    "add_corrections",
    "create_results",
    "draw_correction_sheet",
    "find_objects",
    "identify_objects",
    "open_project",
    "read_results",
    "read_segmented",
    "segment_frames",
    "segment_video",
    "select_maps",
    "write_outputs",
]
