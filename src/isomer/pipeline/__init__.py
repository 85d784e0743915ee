"""From a video to its results, and from these to outputs."""

from isomer.pipeline.outputs import read_results, segment_frames, select_maps, write_outputs
from isomer.pipeline.store import identify_objects, segment_to_results

__all__ = [
    "identify_objects",
    "read_results",
    "segment_frames",
    "segment_to_results",
    "select_maps",
    "write_outputs",
]
