import json
import os
from pathlib import Path

STORED = Path(__file__).with_name("stored")


def pytest_configure() -> None:
    """Give the stored videos the times that their batch knows them by: version control keeps none."""
    for video, record in json.loads((STORED / "batch/manifest.json").read_text())["videos"].items():
        os.utime(STORED / "videos" / Path(video).name, ns=(record["modified"], record["modified"]))
