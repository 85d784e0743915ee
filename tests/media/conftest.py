from pathlib import Path

import pytest
from encoded_videos import encode, moving_images


@pytest.fixture
def clip(tmp_path: Path) -> Path:
    """Thirty frames of H.264 whose index comes first, as for the web."""
    return encode(tmp_path / "clip.mp4", moving_images(30), container={"movflags": "+faststart"})
