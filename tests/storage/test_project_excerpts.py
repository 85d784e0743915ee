"""`start` and `end` on a project."""

from pathlib import Path

import numpy as np
import pytest
from PIL import Image

from isomer import segment_video
from isomer.cli.main import main
from isomer.media import open_frames


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a project of frames 4, 6, ..., 16 of 24 frames, with 10 per second, in which a ball rolls."""
    folder = tmp_path_factory.mktemp("excerpts")
    rows, columns = np.mgrid[:64, :128]
    for name in "frames", "masks":
        (folder / name).mkdir()
    for index in range(24):
        ball = np.uint8(255) * (np.hypot(columns - 20 - 4 * index, rows - 32) < 15)
        Image.fromarray(ball // 2 + 40).convert("RGB").save(folder / "frames" / f"{index:05d}.png")
        if index in range(4, 17, 2):
            Image.fromarray(ball).save(folder / "masks" / f"{index:05d}.png")
    path = folder / "clip.isomer.json"
    words = ["convert", folder / "masks", "--video", folder / "frames", "--fps", "10", "-o", path]
    assert main(list(map(str, words))) == 0
    return path


def read_files(folder: Path) -> dict[int, bytes]:
    return {int(path.stem): path.read_bytes() for path in sorted(folder.iterdir())}


@pytest.mark.parametrize(
    ("limits", "indices"),
    [({"start": 7, "end": 12}, [8, 10, 12]), ({"start": "1.2s"}, [12, 14, 16]), ({"end": "0.8s"}, [4, 6])],
)
def test_a_part_has_the_frames_of_the_whole(project: Path, tmp_path: Path, limits: dict, indices: list[int]) -> None:
    options = {"formats": ["mattes", "palette", "mask"], "objects": True}
    whole = segment_video(project, tmp_path / "whole", **options).outputs
    part = segment_video(project, tmp_path / "part", **options, **limits).outputs
    for whole_folder, part_folder in zip(whole[:2], part[:2], strict=True):
        assert read_files(part_folder) == {index: read_files(whole_folder)[index] for index in indices}
    assert [frame.time for frame in open_frames(part[2])] == pytest.approx(0.2 * np.arange(len(indices)))


@pytest.mark.parametrize(
    ("words", "problem"),
    [
        ("--start 2", "--start 2: the project has only frames 4 to 16 (0.40s to 1.60s)"),
        ("--start 20", "--start 20: the project has only frames 4 to 16"),
        ("--end 2s", "--end 2s: the project has only frames 4 to 16"),
        ("--start 7 --end 9", "--end 9: leaves fewer than two of the project's frames"),
    ],
)
def test_a_part_outside_is_refused(
    project: Path, tmp_path: Path, words: str, problem: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["segment", str(project), "-o", str(tmp_path / "out.mp4"), *words.split()]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert problem in line
    assert not list(tmp_path.iterdir())
