"""A damaged video gives the frames that it still has, and a script can tell."""

import json
from pathlib import Path

import pytest
from drawn_objects import BOXES, render_boxes
from encoded_videos import encode

from isomer import segment_video
from isomer.cli.main import main
from isomer.media import DamagedVideoWarning, open_frames
from isomer.media.convert import convert_masks

pytestmark = pytest.mark.usefixtures("color_network")

COUNT = 10
QUICK = ["--quality", "fast", "--edges", "map", "--json"]


@pytest.fixture(autouse=True)
def videos(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Write `whole.mkv`, and `cut.mkv`, which lacks its last third."""
    monkeypatch.chdir(tmp_path)
    images = [frame.image for frame, _ in render_boxes(BOXES, COUNT)]
    data = encode(Path("whole.mkv"), images, codec="mjpeg", pixel_format="yuvj420p").read_bytes()
    Path("cut.mkv").write_bytes(data[: len(data) * 2 // 3])


def test_the_output_is_short_and_the_exit_code_is_3(capsys: pytest.CaptureFixture[str]) -> None:
    for _ in range(2):  # the second run has stored masks
        with pytest.warns(DamagedVideoWarning, match=r"cut.mkv: damaged after \d+ frames"):
            assert main(["segment", "cut.mkv", "-o", "out.mp4", *QUICK]) == 3
        summary = json.loads(capsys.readouterr().out)
        assert summary["is_damaged"] is True
        assert 2 <= summary["frames"] == len(list(open_frames("out.mp4"))) < COUNT
    for whole in (["whole.mkv"], ["cut.mkv", "--end", str(summary["frames"] - 1)]):
        assert main(["segment", *whole, "-o", "out.mp4", *QUICK]) == 0
        assert "is_damaged" not in json.loads(capsys.readouterr().out)


@pytest.mark.filterwarnings("ignore")
def test_no_filter_of_warnings_hides_the_damage() -> None:
    assert not segment_video("whole.mkv", "whole.mp4", quality="fast", edges="map").is_damaged
    assert segment_video("cut.mkv", "masks", formats=["masks"], quality="fast", edges="map").is_damaged
    assert convert_masks("masks", "out.webm", video="cut.mkv").is_damaged
    assert main(["convert", "masks", "--video", "cut.mkv", "-o", "out.webm", "-q"]) == 3


@pytest.mark.filterwarnings("ignore")
def test_a_batch_remembers_the_damage(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["batch", "whole.mkv", "-o", "out", *QUICK]) == 0
    for done in (1, 0):
        capsys.readouterr()
        assert main(["batch", "cut.mkv", "-o", "out", *QUICK]) == 3
        summary = json.loads(capsys.readouterr().out)
        assert (summary["done"], summary["damaged"], summary["failed"]) == (done, 1, 0)
    records = json.loads(Path("out/manifest.json").read_bytes())["videos"]
    flags = {Path(video).name: record.get("is_damaged") for video, record in records.items()}
    assert flags == {"whole.mkv": None, "cut.mkv": True}
