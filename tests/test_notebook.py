"""The notebook runs from top to bottom, on a clip of a few frames."""

from pathlib import Path

import av
import pytest

from isomer.media import open_frames

EXAMPLES = Path(__file__).resolve().parents[1] / "examples"


@pytest.fixture
def clip(tmp_path: Path) -> Path:
    """Return a small clip with the first frames of the example."""
    path = tmp_path / "clip.mp4"
    source = open_frames(EXAMPLES / "clip.mp4")
    with av.open(str(path), "w") as container:
        stream = container.add_stream("libx264", rate=24)
        stream.cctx.width, stream.cctx.height, stream.cctx.pix_fmt = 256, 144, "yuv420p"
        for _, frame in zip(range(4), source, strict=False):
            image = av.VideoFrame.from_ndarray(frame.image, "rgb24")
            container.mux(stream.encode(image.reformat(256, 144)))
        container.mux(stream.encode())
    return path


@pytest.mark.heavy
def test_quickstart_runs(clip: Path) -> None:
    nbclient = pytest.importorskip("nbclient", reason="needs nbclient")
    nbformat = pytest.importorskip("nbformat", reason="needs nbformat")
    pytest.importorskip("ipykernel", reason="needs ipykernel")
    notebook = nbformat.read(EXAMPLES / "quickstart.ipynb", as_version=4)
    assert not any(cell.get("outputs") for cell in notebook.cells), "clear the outputs before committing"

    nbclient.NotebookClient(
        notebook, timeout=None, startup_timeout=1200, resources={"metadata": {"path": str(clip.parent)}}
    ).execute()

    outputs = [output for cell in notebook.cells for output in cell.get("outputs", [])]
    assert "4 frames in" in outputs[0]["text"]
    assert sum("image/png" in output.get("data", {}) for output in outputs) == 2
    assert len(list((clip.parent / "clip_masks").iterdir())) == 4
