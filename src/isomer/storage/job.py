"""The place of the results in the folder of a server job."""

from pathlib import Path


def job_results(folder: Path) -> Path:
    """Return the folder of a job's `Results`; one of format 1 has none before `isomer.pipeline.migration`."""
    return folder / "masks"
