"""Points in the options of a batch mean what they mean for one video."""

from pathlib import Path

import numpy as np
import pytest
from drawn_objects import BOXES, render_boxes
from stand_ins.work import forbid_work

from isomer.batch import BatchOptions, segment_batch
from isomer.cli.main import main
from isomer.media.images.files import read_gray, write_image

pytestmark = pytest.mark.usefixtures("color_network", "color_sam")


@pytest.fixture
def truth(tmp_path: Path) -> list[np.ndarray]:
    """Write the frames of `clip`, and return their label maps."""
    rendered = list(render_boxes(BOXES, 4))
    for frame, _ in rendered:
        write_image(tmp_path / "clip" / f"{frame.name}.png", frame.image)
    return [labels for _, labels in rendered]


@pytest.mark.heavy
def test_a_point_in_pixels_selects_its_object(truth: list[np.ndarray], tmp_path: Path) -> None:
    y, x = (int(np.mean(values)) for values in np.nonzero(truth[2] == 2))
    options = BatchOptions(formats=("masks",), keep=(f"{x},{y}@2",), size=256, tracking=0, detail=0, edges="map")
    assert segment_batch([tmp_path / "clip"], tmp_path / "out", options).done == 1
    mask = read_gray(tmp_path / "out/clip_masks/00003.png") > 0
    assert (mask[truth[3] == 2].mean() > 0.8, mask[truth[3] == 1].any()) == (True, False)


@pytest.mark.parametrize(("point", "problem"), [("900,9@2", "outside the frame"), ("9,9@00:00:00:30", "00 to 23")])
def test_an_impossible_point_is_refused_before_the_work(
    point: str, problem: str, truth: list[np.ndarray], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    forbid_work("segmenting")
    assert (
        main(
            [
                "batch",
                str(tmp_path / "clip"),
                "-o",
                str(tmp_path / "out"),
                "--drop",
                point,
                "--tracking=0",
                "--detail=0",
            ]
        )
        == 1
    )
    assert problem in capsys.readouterr().err
