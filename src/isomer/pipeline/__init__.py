"""From a video to its results, and from these to outputs."""

from isomer.pipeline.detection import detect_to_results
from isomer.pipeline.objects import find_objects
from isomer.pipeline.outputs import read_results, segment_frames, select_maps, write_outputs
from isomer.pipeline.projects import add_corrections, open_project
from isomer.pipeline.store import identify_objects, segment_to_results
from isomer.pipeline.video import Summary, segment_video

__all__ = [
    "Summary",
    "add_corrections",
    "detect_to_results",
    "find_objects",
    "identify_objects",
    "open_project",
    "read_results",
    "segment_frames",
    "segment_to_results",
    "segment_video",
    "select_maps",
    "write_outputs",
]
