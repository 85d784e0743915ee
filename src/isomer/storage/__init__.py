"""Results of a video on disk, and the places that keep them: project files and jobs."""

from isomer.storage.results import Results
from isomer.storage.step import Step

__all__ = ["Results", "Step"]
