"""Results of a video on disk, and the places that keep them: project files and jobs."""

from isomer.pipeline.results.results import Results
from isomer.pipeline.results.step import Step

__all__ = ["Results", "Step"]
